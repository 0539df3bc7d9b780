package client

import (
	"context"
	"encoding/json"
	"fmt"
)

// KnownEvidence is a proof as a node lists it. Only Evidence can be verified; don't trust the other fields.
type KnownEvidence struct {
	Key      string `json:"key"`
	Evidence []byte `json:"evidence"`
}

// maxEvidenceList limits a node's list of evidence, in bytes.
const maxEvidenceList = 16 << 20

// Evidence fetches the proofs of misbehaviour that a node keeps.
func Evidence(ctx context.Context, node Getter) ([]KnownEvidence, error) {
	b, err := node.Get(ctx, "api/v1/evidence", maxEvidenceList)
	if err != nil {
		return nil, err
	}
	var list struct {
		Evidence []KnownEvidence `json:"evidence"`
	}
	if err := json.Unmarshal(b, &list); err != nil {
		return nil, fmt.Errorf("the list of evidence from %s: %w", node, err)
	}
	return list.Evidence, nil
}
