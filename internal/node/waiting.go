package node

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/ledger/tray"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/publication"
)

// waiting is the part of a city's tray that holds the batches which lack a second officer's signature.
type waiting struct{ *tray.Box }

func newWaiting(m config.Member, now func() time.Time) waiting {
	return waiting{&tray.Box{Dir: filepath.Join(m.Tray, "waiting"), Most: ticket.MaxBatches, Kept: ledger.MaxWait, Now: now}}
}

// hold implements ledger.Options.Hold.
func (w waiting) hold(submissions []ledger.Submission) error {
	var batch ticket.Batch
	for _, s := range submissions {
		batch = append(batch, ticket.Declaration(s))
	}
	id, err := batch.ID()
	if err != nil {
		return err
	}
	b, err := json.Marshal(batch)
	if err != nil {
		return err
	}
	if len(b) > ticket.MaxBatchBytes {
		return &ledger.MalformedError{Err: fmt.Errorf("a batch that waits for a second signature has at most %d bytes: split it", ticket.MaxBatchBytes)}
	}
	if err := w.checkFree(id, batch); err != nil {
		return err
	}
	return w.Put(id, b, func([]byte) bool { return false })
}

// revision names the place that a statement takes in its record's chain.
type revision struct {
	subject declaration.Subject
	number  uint32
}

func revisionsOf(batch ticket.Batch) (out []revision) {
	for _, d := range batch {
		if s, err := declaration.ParseSigned(d.Envelope); err == nil {
			out = append(out, revision{s.Statement.Subject, s.Statement.Revision})
		}
	}
	return out
}

// checkFree refuses a batch that takes the same place as one that waits. Only one of them could ever be published, and
// both officers would find that out days later.
func (w waiting) checkFree(id string, batch ticket.Batch) error {
	mine := map[revision]bool{}
	for _, r := range revisionsOf(batch) {
		mine[r] = true
	}
	others, err := w.Names()
	for _, other := range slices.DeleteFunc(others, func(other string) bool { return other == id }) {
		var held ticket.Batch
		if b, err := w.Get(other); err != nil || json.Unmarshal(b, &held) != nil {
			continue // It has just gone.
		}
		if slices.ContainsFunc(revisionsOf(held), func(r revision) bool { return mine[r] }) {
			return &ledger.RefusedError{Results: [][]publication.Result{{{
				Rule: "tray", Level: publication.Reject, Message: "Another change waits for its second signature, and only one can wait at a time.",
				Hint: "Ask a colleague to sign or reject that one first. Then sign this one again.",
			}}}}
		}
	}
	return err
}

// page returns the first batch whose id comes after another. It deletes those that it finds in the log, because an
// erasure there would not reach the tray's copy.
func (w waiting) page(l *ledger.Ledger, after string) (page ticket.TrayPage, err error) {
	ids, err := w.Names()
	slices.Sort(ids)
	for _, id := range slices.DeleteFunc(ids, func(id string) bool { return id <= after }) {
		var batch ticket.Batch
		b, err := w.Get(id)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		} else if err != nil {
			return page, err
		}
		if json.Unmarshal(b, &batch) == nil && slices.ContainsFunc(batch, func(d ticket.Declaration) bool { return !l.Has(d.Envelope) }) {
			return ticket.TrayPage{Batch: batch, Next: id}, nil
		}
		if err := w.Remove(id); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return page, err
		}
	}
	return page, err
}

// sweep deletes the batches that have expired or are in the log.
func (w waiting) sweep(l *ledger.Ledger) error {
	for after := ""; ; {
		page, err := w.page(l, after)
		if after = page.Next; err != nil || after == "" {
			return err
		}
	}
}
