package peerstore

import (
	"crypto/sha256"
	"sync"

	"github.com/cityproof/cityproof/internal/ground/longlock"
)

// turns is a lock per origin. It keeps only origins that are in use, because strangers can ask for any origin.
type turns struct {
	mu   sync.Mutex // guards the following, and users in it
	held map[[sha256.Size]byte]*turn
}

type turn struct {
	longlock.Mutex
	users int // who hold it or wait for it
}

// take locks an origin and returns the function that unlocks it.
func (ts *turns) take(origin [sha256.Size]byte) (end func()) {
	ts.mu.Lock()
	t := ts.held[origin]
	if t == nil {
		if ts.held == nil {
			ts.held = map[[sha256.Size]byte]*turn{}
		}
		t = &turn{}
		ts.held[origin] = t
	}
	t.users++
	ts.mu.Unlock()
	t.Lock()
	return func() {
		t.Unlock()
		ts.mu.Lock()
		defer ts.mu.Unlock()
		if t.users--; t.users == 0 {
			delete(ts.held, origin)
		}
	}
}
