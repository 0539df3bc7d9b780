package watch_test

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/watch"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// slowFiles is a node that takes some time for each of the registry's files.
type slowFiles struct {
	client.Getter
	delay time.Duration
}

func (s slowFiles) Get(ctx context.Context, path string, limit int) ([]byte, error) {
	if strings.HasPrefix(path, "bodies/bundle/") || strings.HasPrefix(path, "tile/entries/") {
		select {
		case <-time.After(s.delay):
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	return s.Getter.Get(ctx, path, limit)
}

func TestOnlySilenceEndsAReplayOfTheRegistry(t *testing.T) {
	testenv.Variant(t)
	n := newWorld(t, city)
	for n.Roster.Size() < 520 {
		n.Anchor()
	}
	// Three bundles and their files take 54 s, which is more than a whole poll is given.
	for delay, want := range map[time.Duration]bool{9 * time.Second: true, time.Hour: false} {
		synctest.Test(t, func(t *testing.T) {
			w := n.watcher(watch.Options{Members: []string{city}, Open: func(base string) (client.Getter, error) {
				get, err := n.Open(base)
				return slowFiles{get, delay}, err
			}})
			ctx, cancel := context.WithTimeout(t.Context(), 10*time.Minute)
			defer cancel()
			if err := w.Round(ctx); err != nil || w.Current() != want {
				t.Errorf("with %v for each bundle, Round = %v and has read the registry: %v, want %v", delay, err, w.Current(), want)
			}
		})
	}
}
