package ticket

import "github.com/cityproof/cityproof/internal/register/stoplist"

const (
	// StopPageSize is the most entries of a StopPage.
	StopPageSize = 2000
	// MaxStopBytes bounds the entries of a StopRequest, as JSON. In its envelope it then fits MaxRequest.
	MaxStopBytes = 44_000
)

// StopRequest adds entries to the stop list in the tray, or else reads it.
type StopRequest struct {
	Add []stoplist.Entry `json:"add,omitempty"`
	// Mend says that the node now has all entries of a whole list, so that a damaged one can be set aside.
	Mend bool `json:"mend,omitempty"`
	// Digest is that of the sender's list. If the node's has the same, its answer has no entries.
	Digest string `json:"digest,omitempty"`
	After  string `json:"after,omitempty"` // Next of the page before
}

// StopPage is the answer to a StopRequest. One that adds or mends gets no entries.
type StopPage struct {
	Digest  string           `json:"digest"`
	Entries []stoplist.Entry `json:"entries,omitempty"` // in the order of their IDs
	Next    string           `json:"next,omitempty"`    // empty on the last page
	// IsDamaged says that the node's list may have lost entries.
	IsDamaged bool `json:"damaged,omitempty"`
}
