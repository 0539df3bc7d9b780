package node

import (
	"context"
	"log/slog"
	"strings"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/peers/cosigning"
)

// claims tracks witnesses and mirrors that say they have signed a larger head than they were shown. They may lie, so a
// claim without a head to back it must never delay a publisher.
type claims struct {
	open chan *cosigning.AheadError // to be looked into

	mu      sync.Mutex // guards doubted
	doubted map[string]time.Time
}

// doubtFor is how long a witness's claims are ignored after it failed to back one.
const doubtFor = 10 * time.Minute

func newClaims() claims {
	return claims{open: make(chan *cosigning.AheadError, 16), doubted: map[string]time.Time{}}
}

func (c *claims) add(e *cosigning.AheadError) {
	select {
	case c.open <- e:
	default: // it will say so again
	}
}

func (c *claims) doubt(e *cosigning.AheadError) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.doubted[e.URL] = time.Now()
}

func (c *claims) believed(e *cosigning.AheadError) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return time.Since(c.doubted[e.URL]) > doubtFor
}

// checkClaims fetches the heads that others claim to have of this node's logs, until ctx ends. A head that this node did
// not sign raises an alarm. Usually a mirror has simply fetched a newer head on its own.
func (a *alliance) checkClaims(ctx context.Context) {
	for {
		var e *cosigning.AheadError
		select {
		case <-ctx.Done():
			return
		case e = <-a.claims.open:
		}
		if !a.claims.believed(e) || a.local.own(e.Origin) == nil {
			continue // another's log has grown
		}
		asking, cancel := context.WithTimeout(ctx, askAhead)
		note, err := a.cosignedBy(asking, e)
		cancel()
		if err != nil && ctx.Err() == nil {
			a.claims.doubt(e)
			a.logger.Warn("a witness says that it has seen more of this log than there is, and does not show it", slog.Any("says", e), slog.Any("err", err))
		}
		if err == nil {
			a.onOwnHead(note)
		}
	}
}

// cosignedBy reads the head of a log that a witness or mirror cosigned last.
func (a *alliance) cosignedBy(ctx context.Context, e *cosigning.AheadError) ([]byte, error) {
	url := e.URL
	if node, ok := strings.CutSuffix(url, "/witness"); ok { // A mirror's URL already names the log.
		url = client.WitnessURL(node, e.Origin)
	}
	r, err := a.places.reader(url)
	if err != nil {
		return nil, err
	}
	return r.Checkpoint(ctx)
}
