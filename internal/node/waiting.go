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
	return w.Put(id, b, func([]byte) bool { return false })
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
