package federation

import (
	"fmt"
	"sync"
	"time"
)

// strandedAfter is how long no other witness may answer before a node says that it is stranded.
const strandedAfter = 30 * time.Second

// contact notices that the witnesses which a node knows are gone.
type contact struct {
	mu     sync.Mutex // guards the following
	since  time.Time  // of the first question in a row that no witness answered
	vain   int        // the number of those questions
	looked time.Time  // when the other members were last asked
}

// note records how many witnesses were asked and how many answered. lacking says that those were too
// few. It reports whether the other members should be asked now, which is at most once in a pause.
func (c *contact) note(asked, answered int, lacking bool, pause time.Duration) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.vain == 0 {
		c.since = time.Now()
	}
	if c.vain += asked; answered > 0 {
		c.vain = 0
	}
	if !lacking && c.vain < 2 || time.Since(c.looked) < pause { // One witness that is away is no cause.
		return false
	}
	c.looked = time.Now()
	return true
}

// Trouble says what this node's operator must mend before it can play its part again, or returns nil.
func (a *Alliance) Trouble() error {
	for _, l := range a.local.All() {
		if err := l.signedAhead(); err != nil {
			return fmt.Errorf("the witness of %s: %w", l.cfg.City, err)
		}
	}
	return a.whyStranded()
}

// whyStranded returns an error if no other witness has answered for a while.
func (a *Alliance) whyStranded() error {
	v, c := a.Root(), &a.contact
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.vain < len(v.Witnesses) || time.Since(c.since) < strandedAfter {
		return nil
	}
	return fmt.Errorf("no other witness of root.json, version %d, answers, and no known member has a newer version. Check this node's network. "+
		"If the witnesses have been replaced, get the newest root.json from a current member, compare its fingerprint, "+
		"put it in the place of this node's, and restart the node", v.Version)
}
