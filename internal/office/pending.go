package office

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// pending is the file NAME.pending, which holds signed records. It is written before they are sent and removed
// after their receipts are saved, or when an ErasureAct ends. If an answer is lost, the next run sends the same bytes, and the node returns
// the index that they already have.
type pending struct {
	Version int           `json:"version"`
	Node    string        `json:"node"`
	Source  string        `json:"source_sha256"` // hash of the source file, to detect changes
	Records []pendingItem `json:"records"`
	Done    int           `json:"done"`           // number of records that have receipts
	Held    bool          `json:"held,omitempty"` // the node has put the rest into its tray

	// Version 1 stores neither of these.
	Total   int      `json:"total,omitempty"`   // number of records, signed or not
	Consent []string `json:"consent,omitempty"` // see consentTo
	// LeftOut has the keys of the table's rows that got no tick.
	LeftOut []string `json:"left_out,omitempty"`

	of      []*draft.Draft // the drafts of the records after Done; nil if an earlier run signed them
	arrived bool           // the records after Done are known to be in the log
}

type pendingItem struct {
	Name     string `json:"name"` // of the record, for its receipt
	Envelope []byte `json:"envelope"`
	Body     []byte `json:"body"`

	// Version 1 stores neither of these: it has the source's drafts in order, and then their notices.
	Draft int     `json:"draft,omitempty"` // place in the source, from 1; 0 for the notice of a change
	Entry *uint64 `json:"entry,omitempty"` // index, once it has a receipt
	// Receipt is what follows NAME in the path of that receipt. Only an erasure has it.
	Receipt string `json:"receipt,omitempty"`

	verified proof.Hash // as in draft.Submission; never read from a file
}

const (
	extPending     = ".pending"
	pendingVersion = 1
	// pendingInBatches is the version for a source that takes several batches. A program that took
	// its records for the source's first ones would publish some twice.
	pendingInBatches = 2
)

// publicFile is the mode of pending files and receipts, which hold nothing that is not published.
const publicFile = 0o644

func (p *pending) submissions(from, to int) []draft.Submission {
	var out []draft.Submission
	for _, r := range p.Records[from:to] {
		out = append(out, draft.Submission{Envelope: r.Envelope, Body: r.Body, Verified: r.verified})
	}
	return out
}

func sourceHash(data []byte) string { return fmt.Sprintf("%x", sha256.Sum256(data)) }

// readPending reads a pending file. It returns nil if there is none.
func readPending(path string) (*pending, error) {
	b, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	p := &pending{}
	// With a path for a name, its receipt would leave the folder.
	isBad := func(r pendingItem) bool {
		return strings.ContainsAny(r.Name, `/\`) || strings.Contains(r.Receipt, "..") || r.Draft < 0
	}
	err = json.Unmarshal(b, p)
	isKnown := p.Version == pendingVersion || p.Version == pendingInBatches && p.Total > 0
	if err != nil || !isKnown || p.Done > len(p.Records) || p.Done < 0 || slices.ContainsFunc(p.Records, isBad) {
		return nil, misuse(fmt.Errorf("%s can't be read", path),
			"look with cityproof show whether its declarations are in the log; if not, remove the file and publish again")
	}
	if p.Version == pendingVersion {
		for i := range p.Records {
			p.Records[i].Draft = i + 1
		}
	}
	return p, nil
}

// dropOpen forgets the records without a receipt, which are known not to be in the log.
func (p *pending) dropOpen() { p.Records, p.Held = p.Records[:p.Done], false }

// write saves the file, or removes it if it has no records.
func (p *pending) write(path string) error {
	if len(p.Records) == 0 {
		return os.Remove(path)
	}
	stored := *p
	if p.Version == pendingVersion {
		stored.Total, stored.Records = 0, nil
		for _, r := range p.Records {
			stored.Records = append(stored.Records, pendingItem{Name: r.Name, Envelope: r.Envelope, Body: r.Body})
		}
	}
	b, err := json.Marshal(stored)
	if err != nil {
		return err
	}
	return durable.WriteFile(path, b, publicFile)
}
