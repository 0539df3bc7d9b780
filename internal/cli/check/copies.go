package check

import (
	"bytes"
	"context"
	"crypto/sha256"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// copies implements index.Source over the places that serve one log. It reads tiles and entries from the current place, and
// a body from the first place that has it.
type copies struct {
	mu      sync.Mutex // guards the following
	places  []func() (*client.LogReader, error)
	current int
	quick   int // the place that is asked first for a file

	bundle tile.ID // the last entry bundle
	asked  int     // bodies since then
	files  map[[sha256.Size]byte][]byte
	served [][sha256.Size]byte
}

// copiesAt returns the copies of a log at the given nodes.
func copiesAt(ctx context.Context, a *app.App, nodes []string, origin string) *copies {
	c := &copies{}
	for _, node := range nodes {
		c.places = append(c.places, sync.OnceValues(func() (*client.LogReader, error) {
			log, _, err := client.LogAt(ctx, a.Nodes.Open, node, origin)
			return log, err
		}))
	}
	return c
}

// next moves on to the next place, and reports whether there is one.
func (c *copies) next() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.current+1 >= len(c.places) {
		return false
	}
	c.current++
	return true
}

// Tile implements tile.Log.
func (c *copies) Tile(ctx context.Context, level int, n uint64, width int) ([]proof.Hash, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	log, err := c.places[c.current]()
	if err != nil {
		return nil, err
	}
	return log.Tile(ctx, level, n, width)
}

// Bundle implements tile.Log.
func (c *copies) Bundle(ctx context.Context, n uint64, width int) ([][]byte, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	log, err := c.places[c.current]()
	if err != nil {
		return nil, err
	}
	if id := (tile.ID{Index: n, Width: width}); id != c.bundle {
		c.bundle, c.asked, c.files = id, 0, map[[sha256.Size]byte][]byte{}
	}
	return log.Bundle(ctx, n, width)
}

// fewBodies is how many bodies of a bundle are fetched one by one, before all are fetched together.
const fewBodies = 2

// File implements index.Source.
func (c *copies) File(ctx context.Context, sum [sha256.Size]byte) (body []byte, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.asked++; c.asked == fewBodies+1 && c.files != nil {
		if log, err := c.places[c.quick](); err == nil {
			files, _ := log.Files(ctx, c.bundle.Index, c.bundle.Width) // Servers need not offer them.
			for _, f := range files {
				c.files[sha256.Sum256(f)] = bytes.Clone(f)
			}
		}
	}
	if body = c.files[sum]; body != nil {
		// Keep only the last bodies, which the index may ask for again in its next turn.
		if c.served = append(c.served, sum); len(c.served) > 16 {
			delete(c.files, c.served[0])
			c.served = c.served[1:]
		}
		return body, nil
	}
	return c.first(func(log *client.LogReader) ([]byte, error) { return log.File(ctx, sum) })
}

// slowFile is how long a place may take for a file and still be asked first for the next one.
const slowFile = time.Second

// first returns a file from any place that has it. A log chooses how many files it has, so its node must not delay each.
func (c *copies) first(get func(*client.LogReader) ([]byte, error)) (body []byte, last error) {
	for n := range c.places {
		i, began := (c.quick+n)%len(c.places), time.Now()
		log, err := c.places[i]()
		if err == nil {
			body, err = get(log)
		}
		if err == nil {
			if c.quick = i; time.Since(began) > slowFile {
				c.quick = (i + 1) % len(c.places)
			}
			return body, nil
		}
		if i == len(c.places)-1 {
			last = err
		}
		if client.IsAway(err) { // Each further body would cost a timeout.
			c.places[i] = func() (*client.LogReader, error) { return nil, err }
		}
	}
	return nil, last
}

// Attachment implements index.Source.
func (c *copies) Attachment(ctx context.Context, sum [sha256.Size]byte) ([]byte, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.first(func(log *client.LogReader) ([]byte, error) { return log.Attachment(ctx, sum) })
}
