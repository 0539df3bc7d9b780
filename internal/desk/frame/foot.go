package frame

import (
	"context"
	"sync"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/look"
)

const (
	footLife    = time.Minute     // after which the node is asked again
	footRetry   = 5 * time.Second // takes its place until the node has answered once
	footTimeout = 2 * time.Second // that a page waits for it
)

// Foot is what stands below a private page: who runs the city's node, and the links of the city's
// public pages. It is the node's word. The zero value shows nothing.
type Foot struct {
	Operator string // a name, or empty
	Links    look.Links
}

// OperatorName returns the name as a phrase, or nil.
func (f Foot) OperatorName() words.Phrase {
	if f.Operator == "" {
		return nil
	}
	return words.Shorten(words.Own(f.Operator, ""), words.NameChars)
}

// FootCache remembers the foot of one node. Its zero value is ready.
type FootCache struct {
	mu      sync.Mutex // guards the following
	foot    Foot
	isKnown bool
	asked   time.Time
}

// Get returns the foot, and whether the node has ever told it. While the node does not answer, the
// last foot stays.
func (c *FootCache) Get(ctx context.Context, now time.Time, ask func(context.Context) (client.About, error)) (_ Foot, isKnown bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if age := now.Sub(c.asked).Abs(); age < footRetry || c.isKnown && age < footLife {
		return c.foot, c.isKnown
	}
	c.asked = now
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), footTimeout) // Other pages get this answer too.
	defer cancel()
	if about, err := ask(ctx); err == nil {
		c.foot, c.isKnown = Foot{about.Operator, look.LinksIn(about.Links)}, true
	}
	return c.foot, c.isKnown
}
