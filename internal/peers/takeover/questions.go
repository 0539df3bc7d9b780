package takeover

import (
	"context"
	"crypto/sha256"
	"sync"
	"time"
)

// Questions shares and remembers the answers of old witnesses, which never change. So one log's requests can't use up this
// node's quota at a witness, and a witness that is slow to answer or fail outlasts no asker. The zero value is ready.
type Questions struct {
	mu  sync.Mutex // guards all
	all map[[sha256.Size]byte]*question
}

type question struct {
	done  chan struct{} // closed once the following are set
	note  []byte
	err   error
	stale time.Time // when a failure may be retried
}

// Ask returns the answer to the question with a key. ask runs on if ctx ends, so it must have a deadline of its own.
func (qs *Questions) Ask(ctx context.Context, key [sha256.Size]byte, ask func() ([]byte, error)) ([]byte, error) {
	qs.mu.Lock()
	q := qs.all[key]
	if q == nil || q.expired() {
		if qs.all == nil {
			qs.all = map[[sha256.Size]byte]*question{}
		}
		q = &question{done: make(chan struct{})}
		qs.all[key] = q
		go q.run(ask)
	}
	qs.mu.Unlock()
	select {
	case <-q.done:
		return q.note, q.err
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func (q *question) run(ask func() ([]byte, error)) {
	defer close(q.done)
	began := time.Now()
	q.note, q.err = ask()
	// A slow failure is kept until its askers, who have given up, come back.
	q.stale = time.Now().Add(6 * time.Since(began))
}

func (q *question) expired() bool {
	select {
	case <-q.done:
		return q.err != nil && !time.Now().Before(q.stale)
	default:
		return false
	}
}
