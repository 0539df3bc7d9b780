package client

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
)

// OwnHeadsPath is where a node serves the heads of all members' logs that it writes itself.
const OwnHeadsPath = "own-heads"

// OwnHeads is that answer. Nothing in it is verified.
type OwnHeads struct {
	Logs []OwnHead `json:"logs"`
	// Alliance is a text that changes with the registry's final head, with root.json and with the node's evidence.
	Alliance string `json:"alliance,omitempty"`
}

// OwnHead has the signed heads of one log. A log that has no final head is left out.
type OwnHead struct {
	// Final lacks the authority, which a reader who has replayed the registry can make.
	Final string `json:"final"`
	// Newest is the log's checkpoint. It is empty if that is the head of Final.
	Newest string `json:"newest,omitempty"`
}

// Limits of that answer. A reader asks for any further logs one by one.
const (
	maxOwnHeadsBytes = 16 << 20
	maxOwnHeads      = 1024
)

// GetOwnHeads asks a node for its OwnHeads. Static copies lack them.
func GetOwnHeads(ctx context.Context, node Getter) (*OwnHeads, error) {
	b, err := node.Get(ctx, OwnHeadsPath, maxOwnHeadsBytes)
	if err != nil {
		return nil, err
	}
	var in struct {
		Logs     [maxOwnHeads]OwnHead `json:"logs"` // A slice could grow to many times the size of the text.
		Alliance string               `json:"alliance"`
	}
	if err := json.Unmarshal(b, &in); err != nil {
		return nil, fmt.Errorf("the heads from %s: %w", node, err)
	}
	return &OwnHeads{slices.DeleteFunc(in.Logs[:], func(h OwnHead) bool { return h.Final == "" }), in.Alliance}, nil
}
