package ledger

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// metaFinal is the key of the newest final note.
var metaFinal = append([]byte{pebbledb.PrefixMeta}, "final"...)

// Finalize stores a published head with its cosignatures, which the caller has verified. Receipts then use it. It
// ignores older heads, but accepts fresher cosignatures for the same head.
func (l *Ledger) Finalize(ctx context.Context, note []byte) error {
	c, err := parseStoredNote(note)
	if err != nil {
		return err
	}
	l.finalizing.Lock()
	defer l.finalizing.Unlock()
	if f := l.final.Load(); f != nil && c.Size < f.Checkpoint.Size {
		return nil
	}
	if err := l.checkFinal(ctx, c); err != nil {
		return err
	}
	// Hourly cosignatures would be most of what a quiet log writes. After a start they are fetched again.
	if f := l.final.Load(); f == nil || !differInTimeOnly(f.Note, note) {
		if err := l.db.Note(metaFinal, note); err != nil {
			return err
		}
	}
	l.final.Store(&Published{c, note})
	return nil
}

// differInTimeOnly reports whether the same keys have signed the same text in two valid notes.
func differInTimeOnly(a, b []byte) bool {
	one, _ := checkpoint.ParseNote(a)
	other, _ := checkpoint.ParseNote(b)
	sameKey := func(x, y checkpoint.Signature) bool { return x.Name == y.Name && x.KeyID == y.KeyID }
	return one.Text == other.Text && slices.EqualFunc(one.Sigs, other.Sigs, sameKey)
}

// Final returns the newest final head; nil before the first.
func (l *Ledger) Final() *Published { return l.final.Load() }

// openFinal loads the final head of the last run. It drops a head that the data lacks, for example after a restore.
func (l *Ledger) openFinal(ctx context.Context) error {
	note, err := l.db.Get(metaFinal)
	if errors.Is(err, pebble.ErrNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	c, err := parseStoredNote(note)
	if err != nil {
		return err
	}
	if l.checkFinal(ctx, c) == nil {
		l.final.Store(&Published{c, note})
	}
	return nil
}

// checkFinal checks that a head is one of this log's, and published.
func (l *Ledger) checkFinal(ctx context.Context, c checkpoint.Checkpoint) error {
	p := l.Published()
	if c.Origin != l.origin || p == nil || c.Size > p.Checkpoint.Size {
		return fmt.Errorf("the head of %s at size %d is not published here", c.Origin, c.Size)
	}
	root, err := l.log.Root(ctx, c.Size)
	if err != nil {
		return err
	}
	if root != c.Root {
		return fmt.Errorf("the final head of size %d has another root than this log", c.Size)
	}
	return nil
}

// covering is the head to prove a leaf by: the final one if it covers the leaf, else
// the published one; nil if neither does.
func (l *Ledger) covering(index uint64) *Published {
	for _, p := range []*Published{l.Final(), l.Published()} {
		if p != nil && index < p.Checkpoint.Size {
			return p
		}
	}
	return nil
}
