package index_test

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// counted is a source that counts how often each part is fetched.
type counted struct {
	index.Source
	mu    sync.Mutex // guards times
	times map[string]int
}

func (c *counted) count(part ...any) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.times[fmt.Sprint(part...)]++
}

func (c *counted) Tile(ctx context.Context, level int, n uint64, width int) ([]proof.Hash, error) {
	c.count("tile ", level, n)
	return c.Source.Tile(ctx, level, n, width)
}

func (c *counted) Bundle(ctx context.Context, n uint64, width int) ([][]byte, error) {
	c.count("bundle ", n)
	return c.Source.Bundle(ctx, n, width)
}

func (c *counted) File(ctx context.Context, sum [sha256.Size]byte) ([]byte, error) {
	c.count("body ", sum)
	return c.Source.File(ctx, sum)
}

// counting returns the world's logs, and the counter of the first.
func (w *world) counting() ([]index.Log, *counted) {
	logs, c := w.all(), &counted{Source: w.log, times: map[string]int{}}
	logs[0].Source = c
	return logs, c
}

func TestEachPartIsFetchedOnce(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	for n := range 6 {
		w.publish(fmt.Sprint("dep/", n+1), camera(strings.Repeat("long ", 1000*n), "use/1"))
		for range 50 {
			w.log.Append([]byte("{junk"))
		}
		w.anchor(w.log)
	}
	logs, c := w.counting()
	must(t, index.UpdateInTurns(t.Context(), w.x, logs, 0))
	for part, n := range c.times {
		w.want("the requests for "+part, n, "1")
	}
	w.want("the number of bodies, bundles and tiles", len(c.times), "10")
	w.wantRebuilt()
}

func TestUpdateGoesOnFromWhatIsStored(t *testing.T) {
	testenv.Variant(t)
	for _, between := range []string{"an interruption", "another program"} {
		t.Run(between, func(t *testing.T) {
			w := newWorld(t)
			w.log.Declare(12, "officer-1")
			w.anchor(w.log)
			other := index.Open(w.dir, w.opts)
			defer other.Close()
			ctx, interrupt := context.WithCancel(t.Context())
			defer interrupt()
			var done uint64
			w.opts.Worked = func(_ context.Context, _ time.Duration, n uint64) {
				if done += n; between == "an interruption" {
					interrupt()
				} else {
					must(t, other.Update(ctx, w.all()))
				}
			}
			w.reopen()
			if err := index.UpdateInTurns(ctx, w.x, w.all(), 0); !errors.Is(err, ctx.Err()) || done == 0 || done > 11 {
				t.Fatalf("the first update read %d entries, and gave %v", done, err)
			}
			w.opts.Worked = nil
			w.reopen()
			logs, c := w.counting()
			must(t, w.x.Update(t.Context(), logs))
			w.want("further requests for the first body", c.times[fmt.Sprint("body ", sha256.Sum256(w.log.FileOf(0)))], "0")
			w.wantRebuilt()
		})
	}
}

func TestDamagedProgressAccusesNobody(t *testing.T) {
	testenv.Variant(t)
	w := plaza(t)
	for _, harm := range []string{"'$.Root', 'AAAA'", "'$.Root', '" + proof.Hash{1}.String() + "'", "'$.Size', 1", "'$.Next', 1"} {
		index.Exec(t, w.x, "UPDATE city SET progress = json_set(progress, "+harm+") WHERE tree_size > 0")
		if err := w.x.Update(t.Context(), w.all()); !index.IsDamage(err) {
			t.Errorf("Update after %s = %v, want damage", harm, err)
		}
		w.update()
	}
}
