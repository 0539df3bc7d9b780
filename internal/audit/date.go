package audit

import (
	"context"
	"errors"

	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// ErrNoAnchor means that the search found no anchor that covers an entry.
var ErrNoAnchor = errors.New("no anchor dates the entry")

// Dater makes the date proofs of one log. It checks no signature: receipt.VerifyDate does that.
type Dater struct {
	Log  tile.Log
	Head checkpoint.Checkpoint
	// Within limits how many entries a search reads. Zero means no limit.
	Within uint64

	// The last search began at from. Its anchor, or the lack of one, holds for the entries below to.
	from, to uint64
	anchor   []byte
	tree     *tile.Tree
}

// Prove returns the tlog-proof of an entry under the first anchor that covers it. If it is called for each entry in
// order, it reads the log about once.
func (d *Dater) Prove(ctx context.Context, index uint64) ([]byte, error) {
	if index >= d.Head.Size {
		return nil, ErrNoAnchor
	}
	if index < d.from || index >= d.to {
		if err := d.search(ctx, index); err != nil {
			return nil, err
		}
	}
	if d.anchor == nil {
		return nil, ErrNoAnchor
	}
	path, err := d.tree.EarlierProof(ctx, index, d.to)
	if err != nil {
		return nil, err
	}
	return (&proof.TLogProof{Index: index, Path: path, Checkpoint: d.anchor}).Format()
}

func (d *Dater) search(ctx context.Context, index uint64) error {
	d.tree = tile.NewTree(d.Log, d.Head.Size, d.Head.Root)
	for e, err := range d.tree.Entries(ctx, index) {
		if err != nil {
			return err
		}
		if d.Within > 0 && e.Index-index > d.Within {
			return ErrNoAnchor
		}
		if !entry.IsAnchor(e.Bytes) {
			continue
		}
		if head, err := checkpoint.Unverified(e.Bytes); err == nil && index < head.Size && head.Size <= e.Index {
			d.from, d.to, d.anchor = index, head.Size, e.Bytes
			return nil
		}
	}
	d.from, d.to, d.anchor = index, d.Head.Size, nil
	return nil
}
