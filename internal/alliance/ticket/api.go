package ticket

import (
	"encoding/json"
	"time"
)

// MaxRequest is the most bytes of a request, as JSON or as a form. Both may spend 12 bytes on a character.
const MaxRequest = 64 << 10

// Submission is the body of POST /api/v1/complaints.
type Submission struct {
	About string `json:"about"` // as Ticket.Record
	Text  string `json:"text"`
}

// Issued is the answer to a Submission.
type Issued struct {
	Hash   string `json:"hash"`
	Ticket string `json:"ticket"` // the ticket file
}

// TrayType is the DSSE payload type of a TrayRequest.
const TrayType = "application/vnd.cityproof.tray.v1+json"

// TrayRequest is what an officer signs for POST /api/v1/tray.
type TrayRequest struct {
	Log   string    `json:"log"` // the origin
	At    time.Time `json:"at"`
	After string    `json:"after,omitempty"` // Next of the page before
	// Erase is the hash of a complaint whose text is to be deleted. The answer is then an empty page.
	Erase string `json:"erase,omitempty"`
	// Waiting asks for the batches that lack a second signature, one on each page, and not for complaints.
	Waiting bool `json:"waiting,omitempty"`
	// Reject is the ID of such a batch, which is to be deleted. The answer is then an empty page.
	Reject string `json:"reject,omitempty"`
	// Stop is a stoplist.Request, which the offline verifier need not link.
	Stop json.RawMessage `json:"stop,omitempty"`
	// Cards is a card.Request. The answer of a node that keeps no cards has none.
	Cards json.RawMessage `json:"cards,omitempty"`
	// Saved asks the node to finish its erasures, and then to run a whole round of its backup.
	Saved bool `json:"saved,omitempty"`
}

// Saving is how far a node has come with a request for Saved. The answer of an older node has none.
type Saving string

// The answers. The sender asks again until it gets IsSaved.
const (
	IsErasing Saving = "erasing" // the log still has a text whose erasure is ordered
	IsSaving  Saving = "saving"  // its backup or its pages may still have one
	IsSaved   Saving = "saved"   // none of them has
)

// StopListKey is the gRPC metadata key, and the HTTP header, under which a batch names the digest of the stop
// list against which it was checked. ReasonStopList is the node's refusal if its own list has another.
const (
	StopListKey    = "cityproof-stop-list"
	ReasonStopList = "STOP_LIST_CHANGED"
)

// PageSize is the most letters of a TrayPage.
const PageSize = 100

// TrayPage is the answer to a TrayRequest, oldest day first.
type TrayPage struct {
	Letters []Letter        `json:"letters"`
	Batch   Batch           `json:"batch,omitempty"`
	Next    string          `json:"next,omitempty"`  // empty on the last page
	Stop    json.RawMessage `json:"stop,omitempty"`  // a stoplist.Page
	Cards   json.RawMessage `json:"cards,omitempty"` // a card.Page
	Saved   Saving          `json:"saved,omitempty"`
}

// Letter is a complaint as an officer reads it. It lacks the salt, so it proves nothing to others.
type Letter struct {
	About      string `json:"about"` // "dep/17"
	Hash       string `json:"hash"`
	ReceivedOn string `json:"received_on"`
	DueOn      string `json:"due_on"`
	AnsweredOn string `json:"answered_on,omitempty"`
	Text       string `json:"text"` // empty if it is erased or damaged
}
