package mirror

import (
	"errors"
	"log/slog"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
)

// What did not fit is not fetched again until the log has more room, later that day or on the next.
func TestT45StoppedLogGoesOnWhenItHasMoreRoom(t *testing.T) {
	store, err := mirrorstore.Open(t.TempDir(), mirrorstore.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = store.Close() })
	log, err := store.Log([32]byte{1})
	if err != nil {
		t.Fatal(err)
	}
	const origin, tried = "town.example/log", 1000
	noon := time.Date(2027, 1, 1, 12, 0, 0, 0, time.UTC)
	for name, c := range map[string]struct {
		room    int64
		later   time.Duration
		stopped bool
	}{
		"less room":    {tried - 1, time.Hour, true},
		"as much room": {tried, time.Hour, true},
		"more room":    {tried + 1, time.Hour, false},
		"the next day": {tried, 12 * time.Hour, false},
	} {
		now := noon
		b := newBounds(Limits{DailyBytes: c.room}, nil, func() time.Time { return now }, slog.New(slog.DiscardHandler))
		b.exhaust(origin, tried)
		now = now.Add(c.later)
		left, _, err := b.left(log, origin, false)
		var limit *LimitError
		if errors.As(err, &limit) != c.stopped || !c.stopped && left != c.room {
			t.Errorf("%s: left = %d, %v; want it stopped: %v", name, left, err, c.stopped)
		}
	}
}
