package mirrorstore

import (
	"context"
	"fmt"

	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Every read is checked against the tree: entries against their leaf hashes, and each tile against the one above, up to
// the right edge in memory.

// Tile implements tile.Source, of what is stored. A tile that is not part of the tree is a *DamagedError.
func (l *Log) Tile(_ context.Context, level int, index uint64, width int) ([]proof.Hash, error) {
	if hashes, ok := l.edgeTile(level, index); ok {
		if width > len(hashes) {
			return nil, fmt.Errorf("tile %d of level %d is beyond the end of the copy", index, level)
		}
		return hashes[:width], nil
	}
	hashes, err := l.full(level, index)
	if err != nil {
		return nil, err
	}
	return hashes[:width], nil
}

// edgeTile returns the hashes of the unfinished tile of a level, if that is what is asked for.
func (l *Log) edgeTile(level int, index uint64) ([]proof.Hash, bool) {
	l.mu.RLock()
	defer l.mu.RUnlock()
	if level >= tile.Levels-1 || l.edge.Size()>>(tile.Height*(level+1)) != index {
		return nil, false
	}
	return l.edge.Partial(level), true
}

// full returns a full tile that has the hash that the tree has for it.
func (l *Log) full(level int, n uint64) ([]proof.Hash, error) {
	want, err := l.above(level, n)
	if err != nil {
		return nil, err
	}
	hashes, err := l.storedTile(level, n)
	if err != nil {
		return nil, err
	}
	if tile.Hash(hashes) != want {
		return nil, &DamagedError{Part{Kind: Tile, Level: level, Index: n}, "it does not have the hash that the tree above has for it"}
	}
	return hashes, nil
}

// above returns the hash that the tree has for full tile n of a level.
func (l *Log) above(level int, n uint64) (proof.Hash, error) {
	if size, _ := l.Head(); level < 0 || n >= size>>(tile.Height*(level+1)) { // Without this, the way up need not end.
		return proof.Hash{}, fmt.Errorf("tile %d of level %d is beyond the end of the copy", n, level)
	}
	up, i := n/tile.FullWidth, n%tile.FullWidth
	if hashes, ok := l.edgeTile(level+1, up); ok {
		if i >= uint64(len(hashes)) {
			return proof.Hash{}, fmt.Errorf("tile %d of level %d is beyond the end of the copy", n, level)
		}
		return hashes[i], nil
	}
	hashes, err := l.full(level+1, up)
	if err != nil {
		return proof.Hash{}, err
	}
	return hashes[i], nil
}

// storedTile reads a full tile as it is stored.
func (l *Log) storedTile(level int, n uint64) ([]proof.Hash, error) {
	v, ok, err := l.get(l.tileKey(level, n))
	if err != nil {
		return nil, fmt.Errorf("tile %d of level %d: %w", n, level, err)
	}
	hashes, err := tile.ParseTile(v, tile.FullWidth)
	if !ok || err != nil {
		return nil, &DamagedError{Part{Kind: Tile, Level: level, Index: n}, "it is missing or cut short"}
	}
	return hashes, nil
}

// Bundle implements tile.Log. It returns a *DamagedError if the stored entries are not those of the tree.
func (l *Log) Bundle(_ context.Context, index uint64, width int) ([][]byte, error) {
	entries, err := l.bundle(index)
	if err != nil {
		return nil, err
	}
	if width > len(entries) {
		return nil, fmt.Errorf("entry bundle %d is beyond the end of the copy", index)
	}
	return entries[:width], nil
}

// bundle returns all entries of a bundle, checked against the tree.
func (l *Log) bundle(index uint64) ([][]byte, error) {
	entries, err := l.storedBundle(index)
	if err != nil {
		return nil, err
	}
	hashes, ok := l.edgeTile(0, index)
	if !ok {
		if hashes, err = l.full(0, index); err != nil {
			return nil, err
		}
	}
	for i, e := range entries {
		if i >= len(hashes) || proof.LeafHash(e) != hashes[i] {
			return nil, &DamagedError{Part{Kind: Bundle, Index: index}, fmt.Sprintf("entry %d does not have the leaf hash of the tree", index*tile.FullWidth+uint64(i))}
		}
	}
	return entries, nil
}

// storedBundle returns the entries of a bundle, unchecked.
func (l *Log) storedBundle(index uint64) (entries [][]byte, err error) {
	l.mu.RLock()
	size, b := l.edge.Size(), l.partial
	l.mu.RUnlock()
	id, ok := tile.At(0, index, size)
	if !ok {
		return nil, fmt.Errorf("entry bundle %d is beyond the end of the copy", index)
	}
	if id.Width == tile.FullWidth {
		if b, _, err = l.get(l.numbered(kindEntries, index)); err != nil {
			return nil, fmt.Errorf("entry bundle %d: %w", index, err)
		}
	}
	if entries, err = tile.ParseBundle(b, id.Width); err != nil {
		return nil, &DamagedError{Part{Kind: Bundle, Index: index}, "it is missing or cut short"}
	}
	return entries, nil
}

// Entry returns the entry at an index below the size; it is compared with the tree as Bundle's are.
func (l *Log) Entry(index uint64) ([]byte, error) {
	width := int(index%tile.FullWidth) + 1
	entries, err := l.Bundle(context.Background(), index/tile.FullWidth, width)
	if err != nil {
		return nil, err
	}
	return entries[width-1], nil
}
