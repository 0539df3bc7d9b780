package pebbledb

import (
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2"
)

// compactions replaces Pebble's scheduler with one that stops when the database halts. Pebble retries a failed
// compaction at once and for ever, which would keep a core busy.
type compactions struct {
	halted <-chan struct{}
	db     pebble.DBForCompaction
	news   chan struct{} // signals that another compaction may be able to start
	quit   chan struct{}
	ended  chan struct{}

	mu      sync.Mutex // guards running
	running int
}

var _ pebble.CompactionScheduler = (*compactions)(nil)

// sample is the interval for polling the allowed concurrency, since Pebble does not report every change. It is polled only
// while a compaction waits, so that an idle node sleeps.
const sample = 100 * time.Millisecond

func newCompactions(halted <-chan struct{}) *compactions {
	return &compactions{halted: halted, news: make(chan struct{}, 1), quit: make(chan struct{}), ended: make(chan struct{})}
}

// Register implements pebble.CompactionScheduler.
func (c *compactions) Register(_ int, db pebble.DBForCompaction) {
	c.db = db
	go c.grant()
}

// Unregister implements pebble.CompactionScheduler: when it returns, nothing is called any more.
func (c *compactions) Unregister() {
	close(c.quit)
	<-c.ended
}

// UpdateGetAllowedWithoutPermission implements pebble.CompactionScheduler.
func (c *compactions) UpdateGetAllowedWithoutPermission() { c.look() }

func (c *compactions) look() {
	select {
	case c.news <- struct{}{}:
	default: // a wake-up is already pending
	}
}

// TrySchedule implements pebble.CompactionScheduler. A refused compaction waits for grant.
func (c *compactions) TrySchedule() (bool, pebble.CompactionGrantHandle) {
	allowed := c.begin()
	if !allowed {
		c.look()
	}
	return allowed, granted{c}
}

func (c *compactions) begin() bool {
	select {
	case <-c.halted:
		return false
	default:
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.running >= c.db.GetAllowedWithoutPermission() {
		return false
	}
	c.running++
	return true
}

func (c *compactions) end() {
	c.mu.Lock()
	c.running--
	c.mu.Unlock()
	c.look()
}

// grant starts waiting compactions as soon as they are allowed.
func (c *compactions) grant() {
	defer close(c.ended)
	var again <-chan time.Time
	for {
		select {
		case <-c.quit:
			return
		case <-c.halted:
			<-c.quit
			return
		case <-c.news:
		case <-again:
		}
		for again = nil; ; {
			if waiting, _ := c.db.GetWaitingCompaction(); !waiting {
				break
			}
			if !c.begin() {
				again = time.After(sample)
				break
			}
			if !c.db.Schedule(granted{c}) { // It no longer waits, but another may have been refused meanwhile.
				c.end()
				break
			}
		}
	}
}

// granted is the permission to run one compaction.
type granted struct{ c *compactions }

// Started, MeasureCPU, CumulativeStats and Done implement pebble.CompactionGrantHandle.
func (granted) Started()                                          {}
func (granted) MeasureCPU(pebble.CompactionGoroutineKind)         {}
func (granted) CumulativeStats(pebble.CompactionGrantHandleStats) {}
func (g granted) Done()                                           { g.c.end() }
