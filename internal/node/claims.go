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

// claims are what witnesses and mirrors say of larger heads than they were shown. Some lie: nothing that a publisher waits for may rest
// on a claim that nobody can show.
type claims struct {
	open chan *cosigning.AheadError // to be looked into

	mu      sync.Mutex // guards doubted
	doubted map[string]time.Time
}

// doubtFor is for how long a claim does not count of one who could not show the last one.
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

// lookInto asks witnesses and mirrors that have cosigned more of a log of this node than they were shown for that head, until ctx ends. One
// that the node did not sign is an alarm; a mirror that has followed the log by itself shows one of this node's own.
func (a *alliance) lookInto(ctx context.Context) {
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
	if node, ok := strings.CutSuffix(url, "/witness"); ok { // a mirror's names the log already
		url = client.WitnessURL(node, e.Origin)
	}
	r, err := a.places.reader(url)
	if err != nil {
		return nil, err
	}
	return r.Checkpoint(ctx)
}
