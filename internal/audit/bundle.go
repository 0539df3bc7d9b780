package audit

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// bundle is a bundle of leaves in the pipeline. The receiver must wait for ready before reading the other fields.
type bundle struct {
	first uint64 // index of its first leaf
	width int
	want  *proof.Hash // root of a full bundle; nil: its leaf hashes are those of last
	last  []proof.Hash

	ready   chan struct{} // closed when the following are set
	trouble trouble       // fine, or why the entries are not there
	orphan  bool          // set with trouble if the bundle's root is unknown too
	tile    trouble       // fine, or what is wrong with the hash tile over it
	leaves  []leaf
}

// leaf is one entry, parsed and checked in isolation.
type leaf struct {
	index   uint64
	hash    proof.Hash
	signed  *declaration.Signed // of a statement, else nil
	anchor  *anchor             // of an anchor, else nil
	list    *ticket.List        // of a list of complaints, else nil
	former  bool                // see entry.IsFormer
	id      identity
	void    string // why it belongs to no chain
	late    bool   // signed by an ended key: it stays in its chain and is otherwise ignored
	pending bool   // by a key that was stopped and has no end yet
	newer   string // why this program can't tell
}

// identity is a prefix of a statement's identity. It is long enough to rule out accidental collisions and useful
// deliberate ones.
type identity [16]byte

// ahead limits the bundles in memory.
const ahead = 16

// bundles starts the stage that reads and checks bundles side by side. They come
// out in the order of the log.
func (a *auditor) bundles(ctx context.Context, group *errgroup.Group, head client.Head, edge *spine) <-chan *bundle {
	work := make(chan *bundle)
	out := make(chan *bundle, ahead)
	group.Go(func() error {
		defer close(out)
		defer close(work)
		for first := uint64(0); first < head.Size; first += tile.FullWidth {
			b, err := edge.next(ctx, first)
			if err != nil {
				return err
			}
			// Send to out first, because its capacity limits the bundles in memory.
			if !send(ctx, out, b) {
				return ctx.Err()
			}
			if b.trouble != fine {
				close(b.ready)
			} else if !send(ctx, work, b) {
				return ctx.Err()
			}
		}
		return nil
	})
	for range max(a.opts.Workers, ahead) {
		group.Go(func() error {
			for b := range work {
				if err := a.read(ctx, b); err != nil {
					return err
				}
				close(b.ready)
			}
			return nil
		})
	}
	return out
}

// send gives up when ctx ends.
func send[T any](ctx context.Context, ch chan<- T, v T) bool {
	select {
	case ch <- v:
		return true
	case <-ctx.Done():
		return false
	}
}

// next describes the bundle that begins at first.
func (s *spine) next(ctx context.Context, first uint64) (*bundle, error) {
	b := &bundle{first: first, width: tile.FullWidth, ready: make(chan struct{})}
	if left := s.size - first; left < tile.FullWidth {
		b.width, b.last = int(left), s.last
		return b, nil
	}
	want, t, err := s.bundle(ctx, first/tile.FullWidth)
	b.want, b.trouble, b.orphan = &want, t, t != fine
	return b, err
}

// read fetches a bundle's entries, verifies them against the tree, and checks each.
func (a *auditor) read(ctx context.Context, b *bundle) error {
	index := b.first / tile.FullWidth
	id := tile.ID{Entries: true, Index: index, Width: b.width}
	var hashes []proof.Hash
	entries, t, err := from(ctx, a.sources, id.Path(), func(r *client.LogReader) ([][]byte, error) {
		entries, err := r.Bundle(ctx, index, b.width)
		if err != nil {
			return nil, err
		}
		if hashes = tile.LeafHashes(entries); !b.holds(hashes) {
			return nil, &client.DamagedError{From: r.String(), Path: id.Path(), Err: errTree}
		}
		return entries, nil
	})
	if b.trouble = t; t != fine || err != nil {
		return err
	}
	if b.tile, err = a.checkTile(ctx, index, hashes); err != nil {
		return err
	}
	b.leaves = make([]leaf, len(entries))
	for i, e := range entries {
		b.leaves[i] = a.checkEntry(b.first+uint64(i), hashes[i], e)
	}

	// Verify here, beside the other bundles, the anchors that are sure not to be idle.
	for i, l := range b.leaves {
		mayBeIdle := l.anchor.coversAll() && b.leaves[max(i-1, 0)].anchor.coversAll() && b.leaves[min(i+1, len(entries)-1)].anchor.coversAll()
		if l.anchor != nil && !(a.opts.SkipIdle && mayBeIdle) {
			_, _ = l.anchor.verify() // It keeps its result.
		}
	}
	return nil
}

// holds reports whether leaf hashes belong to the signed tree.
func (b *bundle) holds(hashes []proof.Hash) bool {
	if b.want == nil {
		return slices.Equal(hashes, b.last)
	}
	return tile.Hash(hashes) == *b.want
}

// checkTile compares a bundle's hash tile with its leaves. The audit does not need the tile, but clients that build
// proofs do.
func (a *auditor) checkTile(ctx context.Context, index uint64, hashes []proof.Hash) (trouble, error) {
	id := tile.ID{Index: index, Width: len(hashes)}
	_, t, err := from(ctx, a.sources, id.Path(), func(r *client.LogReader) (struct{}, error) {
		got, err := r.Tile(ctx, 0, index, len(hashes))
		if err == nil && !slices.Equal(got, hashes) {
			err = &client.DamagedError{From: r.String(), Path: id.Path(), Err: errTree}
		}
		return struct{}{}, err
	})
	return t, err
}

// checkEntry parses one entry and runs the checks that need no other entry.
func (a *auditor) checkEntry(index uint64, hash proof.Hash, b []byte) leaf {
	l := leaf{index: index, hash: hash}
	var err error
	switch {
	case entry.IsAnchor(b):
		l.anchor, err = a.readAnchor(index, b)
	case ticket.IsList(b):
		l.list, err = ticket.ParseList(b)
	default:
		err = a.readStatement(&l, b)
	}
	var newer *declaration.UnknownSchemaError
	switch {
	case errors.As(err, &newer):
		l.newer = err.Error()
	case err != nil:
		l.void = err.Error()
	}
	return l
}

// ownTypes is the prefix of this project's payload types. Later versions may add types.
const ownTypes = "application/vnd.cityproof."

func (a *auditor) readStatement(l *leaf, b []byte) error {
	envelope, err := declaration.ParseEnvelope(b)
	if err != nil {
		return err
	}
	if entry.IsFormer(envelope) {
		l.former = true
		return nil
	}
	if !strings.HasPrefix(envelope.PayloadType, ownTypes) || envelope.PayloadType == act.PayloadType || envelope.PayloadType == ticket.TrayType {
		return fmt.Errorf("the payload type %.100q does not belong in a city's log", envelope.PayloadType)
	}
	err = a.opts.Verified.envelope(l.hash, envelope, func(id declaration.KeyID) (ed25519.PublicKey, bool) {
		key, ok := a.opts.Trust.Publisher(id, l.index)
		if a.member != nil {
			l.pending = l.pending || a.member.Pending(id)
			if !ok {
				key, ok = a.opts.Trust.Ended(id, l.index)
				l.late = l.late || ok
			}
		}
		return key, ok
	})
	if err != nil {
		return err
	}
	if envelope.PayloadType != declaration.PayloadType { // Only an officer can make an entry that needs a newer program.
		l.newer = "an entry of type " + envelope.PayloadType
		return nil
	}
	st, err := declaration.ParseStatement(envelope.Payload)
	if err != nil {
		return err
	}
	if err := st.CheckPlace(a.opts.Trust.OriginAt(l.index), a.opts.Trust.City); err != nil {
		return err
	}
	sum := envelope.Identity()
	l.signed, l.id = &declaration.Signed{Envelope: envelope, Statement: st}, identity(sum[:])
	return nil
}
