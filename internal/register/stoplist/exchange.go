package stoplist

// This file has what a folder and the node's tray say to each other.

const (
	// PageSize is the most entries of a Page.
	PageSize = 2000
	// MaxRequest bounds the entries of a Request, as JSON. In its envelope it then fits the tray's limit.
	MaxRequest = 44_000
)

// Request adds entries to the stop list in the tray, or else reads it.
type Request struct {
	Add []Entry `json:"add,omitempty"`
	// Mend says that the node now has all entries of a whole list, so that a damaged one can be set aside.
	Mend bool `json:"mend,omitempty"`
	// Digest is that of the sender's list. If the node's has the same, its answer has no entries.
	Digest string `json:"digest,omitempty"`
	After  string `json:"after,omitempty"` // Next of the page before
}

// Page is the answer to a Request. One that adds or mends gets no entries.
type Page struct {
	Digest  string  `json:"digest"`
	Entries []Entry `json:"entries,omitempty"` // in the order of their IDs
	Next    string  `json:"next,omitempty"`    // empty on the last page
	// IsDamaged says that the node's list may have lost entries.
	IsDamaged bool `json:"damaged,omitempty"`
}
