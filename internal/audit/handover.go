package audit

import (
	"cmp"
	"context"
	"errors"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Handovers finds the proofs that carry the dates of one log past changes of witnesses. It is not
// safe for concurrent use.
type Handovers struct {
	*tile.Tree
	dater receipt.Dater
	// head stands in for an anchor by today's witnesses, in a log that has none yet or is frozen.
	head  tile.Entry
	found map[int]tile.Entry // the last result of successor, by the version that it follows
}

// NewHandovers reads a member's log under a head that is final by the last of versions.
func NewHandovers(log tile.Log, note []byte, m *roster.Member, versions []*root.Root) *Handovers {
	head, _ := checkpoint.Unverified(note) // The caller has verified it.
	return &Handovers{tile.NewTree(log, head.Size, head.Root), receipt.Dater{Versions: versions, Member: m}, tile.Entry{Index: head.Size, Bytes: note}, map[int]tile.Entry{}}
}

// Date returns an entry's date proof, or "" if no anchor covers it, and adds to dates what that needs.
func (h *Handovers) Date(ctx context.Context, index uint64, dates *receipt.Dates) (string, error) {
	anchor, err := anchorOf(ctx, h.Tree, index)
	if errors.Is(err, ErrNoAnchor) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	file, err := DateProof(ctx, h.Tree, index, anchor)
	return string(file), cmp.Or(err, h.Confirm(ctx, anchor, dates))
}

// Confirm adds to dates the proof of an anchor under one of the next witnesses, and so on up to today's.
func (h *Handovers) Confirm(ctx context.Context, anchor tile.Entry, dates *receipt.Dates) error {
	for anchor.Index < h.head.Index {
		_, by := h.dater.Final(anchor.Bytes)
		if by < 0 || by == len(h.dater.Versions)-1 {
			break
		}
		next, err := h.successor(ctx, anchor, by)
		if err != nil {
			return err
		}
		if next.Index == h.head.Index && h.dater.Confirms(anchor.Leaf, dates) {
			break // A frozen log's head is signed anew each time, so an earlier renewal has the better one.
		}
		file, err := DateProof(ctx, h.Tree, anchor.Index, next)
		if err != nil {
			return err
		}
		delete(dates.Proofs, anchor.Leaf.String())
		dates.Add(anchor.Leaf, string(file))
		anchor = next
	}
	return nil
}

// successor returns the first anchor that covers old and is final by a later version. Years of
// entries may lie between them, so it bisects. A log whose anchors are out of order may get a later one.
func (h *Handovers) successor(ctx context.Context, old tile.Entry, version int) (tile.Entry, error) {
	if known := h.found[version]; old.Index < Covers(known) {
		return known, nil
	}
	best := h.head
	for low, high := old.Index, h.head.Index; low < high; {
		middle := low + (high-low)/2
		anchor, err := anchorOf(ctx, h.Tree, middle)
		switch _, by := h.dater.Final(anchor.Bytes); {
		case errors.Is(err, ErrNoAnchor):
			high = middle
		case err != nil:
			return best, err
		case by > version:
			best, high = anchor, middle
		default:
			low = Covers(anchor)
		}
	}
	h.found[version] = best
	return best, nil
}

// Enclose gives dates all versions of root.json, if there is more than one.
func (h *Handovers) Enclose(dates *receipt.Dates) {
	if dates.Roots = nil; len(h.dater.Versions) > 1 {
		for _, v := range h.dater.Versions {
			file, _ := v.Format() // It was parsed from these bytes.
			dates.Roots = append(dates.Roots, string(file))
		}
	}
}
