package client

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
)

// KnownEvidence is a proof as a node lists it. Only Evidence can be verified; don't trust the other fields.
type KnownEvidence struct {
	Key      string `json:"key"`
	Evidence []byte `json:"evidence"`
}

// EvidencePath is where a node serves that list.
const EvidencePath = "api/v1/evidence"

// MaxEvidenceList limits a node's list of evidence, in bytes.
const MaxEvidenceList = 16 << 20

// maxEvidence limits the proofs that are read of that list.
const maxEvidence = 4096

// Evidence fetches the proofs of misbehaviour that a node keeps.
func Evidence(ctx context.Context, node Getter) ([]KnownEvidence, error) {
	b, err := node.Get(ctx, EvidencePath, MaxEvidenceList)
	if err != nil {
		return nil, err
	}
	list, err := ParseEvidenceList(b)
	if err != nil {
		return nil, fmt.Errorf("the list of evidence from %s: %w", node, err)
	}
	return list, nil
}

// ParseEvidenceList parses what a node serves at /api/v1/evidence.
func ParseEvidenceList(b []byte) ([]KnownEvidence, error) {
	var list struct {
		Evidence [maxEvidence]KnownEvidence `json:"evidence"` // A slice would grow to many times the size of the text.
	}
	if err := json.Unmarshal(b, &list); err != nil {
		return nil, err
	}
	return slices.Clone(slices.DeleteFunc(list.Evidence[:], func(k KnownEvidence) bool { return k.Evidence == nil })), nil
}
