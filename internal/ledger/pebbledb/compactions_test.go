package pebbledb

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2"
)

// backlog is a database with at most one compaction that waits.
type backlog struct {
	allowed, asked atomic.Int64
	waiting        atomic.Bool
}

func (b *backlog) GetAllowedWithoutPermission() int           { return int(b.allowed.Load()) }
func (b *backlog) Schedule(pebble.CompactionGrantHandle) bool { return b.waiting.Swap(false) }

func (b *backlog) GetWaitingCompaction() (bool, pebble.WaitingCompaction) {
	b.asked.Add(1)
	return b.waiting.Load(), pebble.WaitingCompaction{}
}

func TestCompactionsArePolledOnlyWhileOneWaits(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, db := newCompactions(nil), &backlog{}
		c.Register(1, db)
		defer c.Unregister()
		db.waiting.Store(true)
		if allowed, _ := c.TrySchedule(); allowed {
			t.Fatal("a compaction started although none is allowed")
		}
		time.Sleep(time.Second)
		db.allowed.Store(1) // Pebble does not report this.
		time.Sleep(time.Second)
		if db.waiting.Load() {
			t.Fatal("the compaction still waits")
		}
		before := db.asked.Load()
		time.Sleep(time.Minute)
		if n := db.asked.Load() - before; n > 0 {
			t.Errorf("an idle database was asked %d times", n)
		}
	})
}
