package remote

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

func TestSpareSourceIsAskedOnlyAfterTheOthersOrAPause(t *testing.T) {
	for second, want := range map[time.Duration]time.Duration{time.Second: time.Second, time.Minute: 3 * time.Second} {
		synctest.Test(t, func(t *testing.T) {
			begun := time.Now()
			ask := func(_ context.Context, takes time.Duration) (time.Duration, error) {
				defer time.Sleep(takes)
				return time.Since(begun), nil
			}
			var asked []time.Duration
			for at, err := range Ask(t.Context(), []time.Duration{0, second, 0}, Limits{AtOnce: 2, Spare: 3 * time.Second}, ask) {
				if err != nil {
					t.Fatal(err)
				}
				asked = append(asked, at)
			}
			slices.Sort(asked)
			if !slices.Equal(asked, []time.Duration{0, 0, want}) {
				t.Errorf("if the second takes %v, they are asked after %v; want the third after %v", second, asked, want)
			}
		})
	}
}
