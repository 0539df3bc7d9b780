package audit

import (
	"context"
	"errors"

	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// ErrNoAnchor means that no anchor covers an entry yet, or that the first one is too far away.
var ErrNoAnchor = errors.New("no anchor dates the entry")

// maxDateSearch limits the bytes that FindDate reads, because any visitor of a node can start a search.
const maxDateSearch = 8 << 20

// FindDate returns an entry's date proof under the first anchor that covers it.
func FindDate(ctx context.Context, tree *tile.Tree, index uint64) ([]byte, error) {
	anchor, err := anchorOf(ctx, tree, index)
	if err != nil {
		return nil, err
	}
	return DateProof(ctx, tree, index, anchor)
}

// anchorOf returns the first anchor that claims to cover an entry.
func anchorOf(ctx context.Context, tree *tile.Tree, index uint64) (tile.Entry, error) {
	read := 0
	for e, err := range tree.Entries(ctx, index) {
		if err != nil || index < Covers(e) {
			return e, err
		}
		if read += len(e.Bytes); read > maxDateSearch {
			break
		}
	}
	return tile.Entry{}, ErrNoAnchor
}

// Covers returns how many entries e claims to date, or 0 if it is no anchor. It checks no signature:
// receipt.Dater does that.
func Covers(e tile.Entry) uint64 {
	if !entry.IsAnchor(e.Bytes) {
		return 0
	}
	head, err := checkpoint.Unverified(e.Bytes)
	if err != nil || head.Size > e.Index {
		return 0
	}
	return head.Size
}

// DateProof returns the tlog-proof of an entry under an anchor that covers it.
func DateProof(ctx context.Context, tree *tile.Tree, index uint64, anchor tile.Entry) ([]byte, error) {
	path, err := tree.EarlierProof(ctx, index, Covers(anchor))
	if err != nil {
		return nil, err
	}
	return (&proof.TLogProof{Index: index, Path: path, Checkpoint: anchor.Bytes}).Format()
}
