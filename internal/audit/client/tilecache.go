package client

import (
	"context"
	"sync"

	"github.com/cityproof/cityproof/internal/ground/longlock"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// maxCachedTiles is how many tiles one list keeps. Each takes about 9 KiB.
const maxCachedTiles = 1024

// tileCache fetches each hash tile once for the proofs of one list. It verifies nothing, and is safe
// for concurrent use. After a tile could not be read it asks for no other, so a node whose files are
// out of reach delays a list only once.
type tileCache struct {
	log *LogReader

	// mu guards tiles and failure.
	mu      sync.Mutex
	tiles   map[tile.ID]func() *tile.Expanded // nil from the function means that failure is set
	failure error
}

// newTileCache returns nil if no web address of the node is known.
func (c *Client) newTileCache() *tileCache {
	log, err := c.Files()
	if err != nil {
		return nil
	}
	return &tileCache{log: log, tiles: map[tile.ID]func() *tile.Expanded{}}
}

// Tile implements tile.Source.
func (c *tileCache) Tile(ctx context.Context, level int, index uint64, width int) ([]proof.Hash, error) {
	nodes, err := c.Expanded(ctx, level, index, width)
	if err != nil {
		return nil, err
	}
	return nodes.Hashes(), nil
}

// Expanded implements tile.ExpandedSource.
func (c *tileCache) Expanded(ctx context.Context, level int, index uint64, width int) (*tile.Expanded, error) {
	if nodes := c.fetcher(ctx, tile.ID{Level: level, Index: index, Width: width})(); nodes != nil {
		return nodes, nil
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	return nil, c.failure
}

// fetcher returns the function that all who need a tile share.
func (c *tileCache) fetcher(ctx context.Context, id tile.ID) func() *tile.Expanded {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.failure != nil {
		return func() *tile.Expanded { return nil }
	}
	if fetch, ok := c.tiles[id]; ok {
		return fetch
	}

	if len(c.tiles) == maxCachedTiles {
		clear(c.tiles)
	}
	c.tiles[id] = longlock.OnceValue(func() *tile.Expanded {
		hashes, err := c.log.Tile(ctx, id.Level, id.Index, id.Width)
		if err != nil {
			c.mu.Lock()
			defer c.mu.Unlock()
			c.failure = err
			return nil
		}
		return tile.NewExpanded(hashes)
	})
	return c.tiles[id]
}
