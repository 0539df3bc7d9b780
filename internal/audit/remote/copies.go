package remote

import (
	"bytes"
	"context"
	"crypto/sha256"
	"sync"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/ground/longlock"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Copies reads one log from the places that serve it. It reads tiles and entries from the current
// place, and the caller, who verifies them, moves on with Next. It takes a body or an attachment
// from the quickest place that has it. It is safe for concurrent use.
type Copies struct {
	mu       longlock.Mutex // guards the following
	places   []func() (*client.LogReader, error)
	current  int
	quickest Quickest

	bundle tile.ID // the last entry bundle
	asked  int     // bodies since then
	files  map[[sha256.Size]byte][]byte
	served [][sha256.Size]byte

	room    int // bytes that may still be kept
	tiles   map[part][]proof.Hash
	bundles map[part][][]byte
}

// part is a tile or a bundle as one place served it. Nothing has verified it.
type part struct {
	tile.ID
	place int
}

// Keep makes c remember about so many bytes of tiles and entries, for a caller that reads the log
// more than once. They must then not be modified.
func (c *Copies) Keep(size int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.room, c.tiles, c.bundles = size, map[part][]proof.Hash{}, map[part][][]byte{}
}

// CopiesAt returns the copies of a log at the given nodes. Each is looked for, within ctx, when it
// is first needed.
func CopiesAt(ctx context.Context, open func(string) (client.Getter, error), nodes []string, origin string) *Copies {
	c := &Copies{}
	for _, node := range nodes {
		c.places = append(c.places, sync.OnceValues(func() (*client.LogReader, error) {
			log, _, err := client.LogAt(ctx, open, node, origin)
			return log, err
		}))
	}
	return c
}

// OneCopy returns the Copies of a log that has only one.
func OneCopy(log *client.LogReader) *Copies {
	place := func() (*client.LogReader, error) { return log, nil }
	return &Copies{places: []func() (*client.LogReader, error){place}}
}

// Rewind goes back to the first place, and reports whether there is one.
func (c *Copies) Rewind() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.current = 0
	return len(c.places) > 0
}

// Next moves on to the next place, and reports whether there is one.
func (c *Copies) Next() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.current+1 >= len(c.places) {
		return false
	}
	c.current++
	return true
}

// Tile implements tile.Log.
func (c *Copies) Tile(ctx context.Context, level int, n uint64, width int) ([]proof.Hash, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	log, err := c.places[c.current]()
	if err != nil {
		return nil, err
	}
	id := part{tile.ID{Level: level, Index: n, Width: width}, c.current}
	if hashes, ok := c.tiles[id]; ok {
		return hashes, nil
	}
	hashes, err := log.Tile(ctx, level, n, width)
	if err == nil && c.room > 0 {
		c.tiles[id], c.room = hashes, c.room-width*sha256.Size
	}
	return hashes, err
}

// Bundle implements tile.Log.
func (c *Copies) Bundle(ctx context.Context, n uint64, width int) ([][]byte, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	log, err := c.places[c.current]()
	if err != nil {
		return nil, err
	}
	if id := (tile.ID{Index: n, Width: width}); id != c.bundle {
		c.bundle, c.asked, c.files = id, 0, map[[sha256.Size]byte][]byte{}
	}
	id := part{c.bundle, c.current}
	if entries, ok := c.bundles[id]; ok {
		return entries, nil
	}
	entries, err := log.Bundle(ctx, n, width)
	if err == nil && c.room > 0 {
		c.bundles[id] = entries
		for _, e := range entries {
			c.room -= len(e)
		}
	}
	return entries, err
}

// fewBodies is how many bodies of a bundle are fetched one by one, before all are fetched together.
const fewBodies = 2

// File returns the body with a hash.
func (c *Copies) File(ctx context.Context, sum [sha256.Size]byte) (body []byte, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.asked++
	if c.asked == fewBodies+1 && c.files != nil {
		if log, err := c.places[c.quickest.First(len(c.places))](); err == nil {
			files, _ := log.Files(ctx, c.bundle.Index, c.bundle.Width) // Servers need not offer them.
			for _, f := range files {
				c.files[sha256.Sum256(f)] = bytes.Clone(f)
			}
		}
	}
	if body = c.files[sum]; body != nil {
		// Keep only the last bodies, which the index may ask for again in its next turn.
		c.served = append(c.served, sum)
		if len(c.served) > 16 {
			delete(c.files, c.served[0])
			c.served = c.served[1:]
		}
		return body, nil
	}
	return c.first(ctx, func(log *client.LogReader) ([]byte, error) { return log.File(ctx, sum) })
}

// first returns a file from any place that has it.
func (c *Copies) first(ctx context.Context, get func(*client.LogReader) ([]byte, error)) ([]byte, error) {
	return c.quickest.Get(ctx, len(c.places), 0, func(_ context.Context, i int) (file []byte, err error) {
		log, err := c.places[i]()
		if err == nil {
			file, err = get(log)
		}
		if client.IsAway(err) { // Each further body would cost a timeout.
			c.places[i] = func() (*client.LogReader, error) { return nil, err }
		}
		return file, err
	})
}

// LaterErasures returns what all places that answer list as such, unverified.
func (c *Copies) LaterErasures(ctx context.Context) (receipts [][]byte) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, place := range c.places {
		if log, err := place(); err == nil {
			listed, _ := log.LaterErasures(ctx) // Their texts then count as missing.
			receipts = append(receipts, listed...)
		}
	}
	return receipts
}

// Attachment returns the attachment with a hash.
func (c *Copies) Attachment(ctx context.Context, sum [sha256.Size]byte) ([]byte, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.first(ctx, func(log *client.LogReader) ([]byte, error) { return log.Attachment(ctx, sum) })
}
