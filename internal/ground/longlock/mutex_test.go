package longlock_test

import (
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cityproof/cityproof/internal/ground/longlock"
)

func TestHoldersTakeTurnsWhileTheClockRuns(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var m longlock.Mutex
		var all sync.WaitGroup
		begun := time.Now()
		for range 3 {
			all.Go(func() {
				m.Lock()
				defer m.Unlock()
				time.Sleep(time.Hour)
			})
		}
		all.Wait()
		if took := time.Since(begun); took != 3*time.Hour {
			t.Errorf("three holders of an hour each took %v of the fake clock, want 3h", took)
		}
	})
}

func TestOnceValueIsMadeOnceForAllWhoWait(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		calls := 0
		get := longlock.OnceValue(func() int {
			time.Sleep(time.Hour)
			calls++
			return calls
		})
		var all sync.WaitGroup
		for range 3 {
			all.Go(func() {
				if got := get(); got != 1 {
					t.Errorf("get() = %d, want 1", got)
				}
			})
		}
		all.Wait()
	})
}
