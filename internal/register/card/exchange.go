package card

import "crypto/ed25519"

// This file has what a folder and the node's tray say to each other.

const (
	// WritePageSize is the most bytes of a sealed card in one Request. Encoded twice, they still fit
	// the tray's limit.
	WritePageSize = 32 << 10
	// ReadPageSize is the most bytes of a sealed card in one Page.
	ReadPageSize = 1 << 20
)

// Request reads or writes a page of a card. With neither, it asks for the list of all cards.
type Request struct {
	Read  *Part  `json:"read,omitempty"`
	Write *Write `json:"write,omitempty"`
}

// Part names a place in one sealed card.
type Part struct {
	ID     ID     `json:"id"`
	Digest string `json:"digest"`
	Offset int    `json:"offset"`
}

// Write is one page of a sealed card. The pages come in order.
type Write struct {
	Part
	Data []byte `json:"data"`
	// Size is that of the whole sealed card. The page that reaches it is the last.
	Size int `json:"size"`
	// Replaces is the digest of the card that the node must have, or empty if it must have no whole one.
	Replaces string `json:"replaces,omitempty"`
	// IsRestored has the node mark the card as one that may be outdated.
	IsRestored bool `json:"restored,omitempty"`
}

// Listed describes a card in the tray, by the node's word.
type Listed struct {
	ID ID `json:"id"`
	// Version may be 0 for a damaged card.
	Version uint64 `json:"version"`
	// Digest is empty for a damaged card.
	Digest     string `json:"digest,omitempty"`
	Size       int    `json:"size,omitempty"`
	IsRestored bool   `json:"restored,omitempty"`
}

// Page is the answer to a Request.
type Page struct {
	// Cards and Officers answer a request for the list. The officers are those of today.
	Cards    []Listed            `json:"cards,omitempty"`
	Officers []ed25519.PublicKey `json:"officers,omitempty"`
	// Data answers a Read.
	Data []byte `json:"data,omitempty"`
	// IsChanged says that the node has another card than the request names, and has done nothing.
	IsChanged bool `json:"changed,omitempty"`
	// IsFull says that the card would take the city beyond its bounds, and was not stored.
	IsFull bool `json:"full,omitempty"`
}
