package demo

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"
)

func TestDemoWaitsWhileLogsMove(t *testing.T) {
	for name, c := range map[string]struct {
		movesFor, takes time.Duration
		want            error
	}{
		"a slow machine gets there":    {10 * patience, 10 * patience, nil},
		"a standstill ends the wait":   {3 * patience, 10 * patience, context.DeadlineExceeded},
		"anchors alone end it at last": {2 * longestWait, 2 * longestWait, context.DeadlineExceeded},
	} {
		synctest.Test(t, func(t *testing.T) {
			begun := time.Now()
			sizes := func(context.Context) []uint64 { return []uint64{uint64(min(time.Since(begun), c.movesFor))} }
			err := await(t.Context(), sizes, func(context.Context) (bool, error) {
				if time.Since(begun) < c.takes {
					return false, context.DeadlineExceeded
				}
				return true, nil
			})
			if !errors.Is(err, c.want) {
				t.Errorf("%s: await() = %v, want %v", name, err, c.want)
			}
		})
	}
}
