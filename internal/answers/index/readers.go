package index

import (
	"context"
	"sync"
	"time"
)

const (
	// readers is the number of concurrent Reads. Each has a page cache of 1 MiB.
	readers = 3
	// maxWait is how long Read waits for a connection.
	maxWait = 5 * time.Second
)

// readerPool lends the connections of Read. It gives the one that came back last, whose cache is
// the most likely to have the pages that are needed.
type readerPool struct {
	lent chan struct{} // has an element for each Read under way

	mu   sync.Mutex // guards idle
	idle []*conn
}

// take waits for a turn. It returns nil if the caller must connect.
func (p *readerPool) take(ctx context.Context) (c *conn, err error) {
	select {
	case p.lent <- struct{}{}:
	case <-time.After(maxWait):
		return nil, ErrUnavailable
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if last := len(p.idle) - 1; last >= 0 {
		c, p.idle = p.idle[last], p.idle[:last]
	}
	return c, nil
}

// put ends a turn. c is nil if there is no connection to keep.
func (p *readerPool) put(c *conn) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if c != nil {
		p.idle = append(p.idle, c)
	}
	<-p.lent
}

// close closes the connections. None may be lent.
func (p *readerPool) close() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, c := range p.idle {
		c.close()
	}
	p.idle = nil
}

// answerAhead asks what every page asks first after a write, so that no reader waits for it. The
// answers are remembered for their snapshot like any others. It gives way if all connections are
// busy, and leaves an error to the next reader, who will meet it too.
func (x *Index) answerAhead(ctx context.Context) {
	if len(x.readers.lent) == readers {
		return
	}
	_ = x.Read(ctx, "", func(v *View) error {
		v.IsBehind(ctx)
		v.memberOrganisations(ctx)
		_, _ = v.CitiesByID(ctx)
		_, _ = v.Contents(ctx)
		_, _ = v.Registers(ctx)
		v.importedListings(ctx) // Comparing them can take long, and must not hold up the next write.
		if _, wasAsked := x.perLog.Load(joinedKey{sharedNamesQuestion, true}); wasAsked {
			_, _ = v.SharedNames(ctx) // The home page and the search box need them.
		}
		_, err := v.FirstDay(ctx) // The view keeps its first error.
		return err
	})
}
