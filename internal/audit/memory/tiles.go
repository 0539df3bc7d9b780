package memory

import (
	"context"
	"errors"

	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Reach is by how many entries a head may be smaller than a remembered one, and still be compared
// with it although no server has that history any more.
const Reach = 4096

// Tiles are the hash tiles over the last Reach entries of a tree. A partial tile stands under the
// path of the full one.
type Tiles map[string][]byte

func pathOf(level int, index uint64) string {
	return tile.ID{Level: level, Index: index, Width: tile.FullWidth}.Path()
}

// Tile implements tile.Source.
func (t Tiles) Tile(_ context.Context, level int, index uint64, width int) ([]proof.Hash, error) {
	b, size := t[pathOf(level, index)], width*len(proof.Hash{})
	if len(b) < size {
		return nil, errors.New("the tile is not remembered")
	}
	return tile.ParseTile(b[:size], width)
}

// Extend returns the verified Tiles of a head. It asks src only for those that t lacks.
func (t Tiles) Extend(ctx context.Context, src tile.Source, head checkpoint.Checkpoint) (Tiles, error) {
	out, first := Tiles{}, head.Size-min(head.Size, Reach+1)
	for level := tile.Levels - 1; level >= 0; level-- {
		for index := first >> (tile.Height * (level + 1)); ; index++ {
			id, ok := tile.At(level, index, head.Size)
			if !ok {
				break
			}
			hashes, err := t.Tile(ctx, level, index, id.Width)
			if err != nil || !out.covers(ctx, id, hashes) {
				if hashes, err = src.Tile(ctx, level, index, id.Width); err != nil {
					return nil, err
				}
				if id.Width == tile.FullWidth && !out.covers(ctx, id, hashes) {
					return nil, proof.ErrMismatch
				}
			}
			out[pathOf(level, index)] = tile.AppendTile(nil, hashes)
		}
	}
	if root, err := tile.Root(ctx, out, head.Size); err != nil || root != head.Root { // That checks the partial tiles.
		return nil, proof.ErrMismatch
	}
	return out, nil
}

// covers reports whether the tile above a full tile has its hash.
func (t Tiles) covers(ctx context.Context, id tile.ID, hashes []proof.Hash) bool {
	at := int(id.Index % tile.FullWidth)
	above, err := t.Tile(ctx, id.Level+1, id.Index/tile.FullWidth, at+1)
	return err == nil && above[at] == tile.Hash(hashes)
}
