package local

import (
	"context"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
)

// heldFor is how long an index waits for its next use. A program that is left open then has its
// memory back, and Windows lets others delete the file.
const heldFor = 10 * time.Minute

// Held keeps an index open from one Use to the next, with the rules that SQLite has planned on it.
// Each Use still checks the heads and brings the index up to date. The zero value is ready.
type Held struct {
	mu     sync.Mutex // guards the following
	index  *index.Index
	expiry *time.Timer
}

// Close closes the index that is held, if there is one.
func (h *Held) Close() { h.put(nil) }

// open returns the held index if that is still good, and else a new one.
func (h *Held) open(ctx context.Context, dir string, opts index.Options) *index.Index {
	if x := h.swap(nil); x != nil {
		if x.Resume(ctx, dir, opts) {
			return x
		}
		_ = x.Close() // It is only a cache.
	}
	return index.Open(dir, opts)
}

// put is like swap, but closes what that returns.
func (h *Held) put(x *index.Index) {
	if before := h.swap(x); before != nil {
		_ = before.Close()
	}
}

// swap holds x, and returns the index that was held. Either may be nil. A nil Held returns x itself.
func (h *Held) swap(x *index.Index) *index.Index {
	if h == nil {
		return x
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	before := h.index
	if before != nil {
		h.expiry.Stop()
	}
	h.index = x
	if x != nil {
		h.expiry = time.AfterFunc(heldFor, h.Close)
	}
	return before
}
