package tile

import (
	"context"
	"fmt"
	"iter"
	"maps"

	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Bundles gives the entries of a log.
type Bundles interface {
	// Bundle returns the first width entries of an entry bundle.
	Bundle(ctx context.Context, index uint64, width int) ([][]byte, error)
}

// Log is a place that has a log's tiles and entries: a node's own log, its copy of another, or a URL.
type Log interface {
	Source
	Bundles
}

// LeafHashes returns the leaf hash of each entry.
func LeafHashes(entries [][]byte) []proof.Hash {
	hashes := make([]proof.Hash, len(entries))
	for i, e := range entries {
		hashes[i] = proof.LeafHash(e)
	}
	return hashes
}

// Hash returns the hash that stands for a full tile in the tile above it.
func Hash(hashes []proof.Hash) proof.Hash {
	var r proof.Range
	for _, h := range hashes {
		r.Append(h)
	}
	return r.Root()
}

// Tree reads an untrusted Log and verifies what it reads against a trusted root. It is not safe for concurrent use.
type Tree struct {
	size  uint64
	root  proof.Hash
	tiles cache
}

// NewTree returns a reader of the tree with the given size and root.
func NewTree(log Log, size uint64, root proof.Hash) *Tree {
	return &Tree{size, root, cache{log, map[ID]*Expanded{}}}
}

// Entry is an entry that was proven to be in a Tree.
type Entry struct {
	Index uint64
	Leaf  proof.Hash
	Bytes []byte
}

// Entries yields the entries from an index to the end of the tree, and stops after an error. If the log returned wrong
// entries or tiles, the error wraps proof.ErrMismatch.
func (t *Tree) Entries(ctx context.Context, from uint64) iter.Seq2[Entry, error] {
	return func(yield func(Entry, error) bool) {
		for next := from; next < t.size; {
			entries, leaves, err := t.bundle(ctx, next/FullWidth)
			if err != nil {
				yield(Entry{}, fmt.Errorf("entry bundle %d: %w", next/FullWidth, err))
				return
			}
			for i := next % FullWidth; i < uint64(len(entries)); i, next = i+1, next+1 {
				if !yield(Entry{next, leaves[i], entries[i]}, nil) {
					return
				}
			}
		}
	}
}

func (t *Tree) bundle(ctx context.Context, index uint64) ([][]byte, []proof.Hash, error) {
	id, _ := At(0, index, t.size)
	entries, err := t.tiles.log.Bundle(ctx, index, id.Width)
	if err != nil {
		return nil, nil, err
	}
	if len(entries) != id.Width {
		return nil, nil, fmt.Errorf("%w: %d entries, want %d", proof.ErrMismatch, len(entries), id.Width)
	}
	if len(t.tiles.known) >= maxCached { // The tiles above and to the right are needed again.
		maps.DeleteFunc(t.tiles.known, func(old ID, _ *Expanded) bool {
			return old.Level == 0 && old.Width == FullWidth && old.Index+1 != index || (old.Index+1)<<(Height*old.Level) < index
		})
	}
	// The path of the first entry is computed from the other entries of the bundle, so it proves them all.
	leaves, first := LeafHashes(entries), index*FullWidth
	t.tiles.known[id] = NewExpanded(leaves)
	path, err := InclusionProof(ctx, t.tiles, first, t.size)
	if err != nil {
		return nil, nil, err
	}
	return entries, leaves, proof.VerifyInclusion(first, t.size, leaves[0], path, t.root)
}

// VerifyPrefix checks that the tree begins with the tree of the given size and root.
func (t *Tree) VerifyPrefix(ctx context.Context, size uint64, root proof.Hash) error {
	path, err := ConsistencyProof(ctx, t.tiles, size, t.size)
	if err != nil {
		return err
	}
	return proof.VerifyConsistency(size, t.size, root, t.root, path)
}

// Prefix returns the verified subtrees over the first size entries.
func (t *Tree) Prefix(ctx context.Context, size uint64) (proof.Range, error) {
	hashes, err := prefixSubtrees(ctx, t.tiles, size, t.size)
	if err != nil {
		return proof.Range{}, err
	}
	r, _ := proof.NewRange(size, hashes) // It has one hash for each bit of size.
	if err := t.VerifyPrefix(ctx, size, r.Root()); err != nil {
		return proof.Range{}, err
	}
	return r, nil
}

// Proof builds an entry's inclusion proof. It keeps the tiles for the next one, and verifying the proof checks them.
func (t *Tree) Proof(ctx context.Context, index uint64) ([]proof.Hash, error) {
	if len(t.tiles.known) >= maxCached {
		clear(t.tiles.known)
	}
	return InclusionProof(ctx, t.tiles, index, t.size)
}

// EarlierProof builds an entry's inclusion proof in an earlier size of the tree. Unlike InclusionProof it reads only the
// tiles of this size, because a copy of the log may have no others. Verifying the proof checks them.
func (t *Tree) EarlierProof(ctx context.Context, index, size uint64) ([]proof.Hash, error) {
	return InclusionProof(ctx, prefixes{t}, index, size)
}

// prefixes cuts the tiles of earlier sizes from those of a Tree.
type prefixes struct{ *Tree }

func (p prefixes) Tile(ctx context.Context, level int, index uint64, width int) ([]proof.Hash, error) {
	id, ok := At(level, index, p.size)
	if !ok || id.Width < width {
		return nil, fmt.Errorf("a tree of size %d does not reach that far", p.size)
	}
	hashes, err := p.tiles.Tile(ctx, level, index, id.Width)
	return hashes[:min(width, len(hashes))], err
}

// maxCached is about how many tiles a Tree remembers: 2 MiB.
const maxCached = 256

// cache remembers tiles, unverified, so that successive proofs don't fetch them again.
type cache struct {
	log   Log
	known map[ID]*Expanded
}

// Tile implements Source.
func (c cache) Tile(ctx context.Context, level int, index uint64, width int) ([]proof.Hash, error) {
	nodes, err := c.Expanded(ctx, level, index, width)
	if err != nil {
		return nil, err
	}
	return nodes.Hashes(), nil
}

// Expanded implements ExpandedSource.
func (c cache) Expanded(ctx context.Context, level int, index uint64, width int) (*Expanded, error) {
	id := ID{Level: level, Index: index, Width: width}
	if nodes, ok := c.known[id]; ok {
		return nodes, nil
	}
	nodes, err := (&reader{src: c.log}).read(ctx, id)
	if err == nil {
		c.known[id] = nodes
	}
	return nodes, err
}
