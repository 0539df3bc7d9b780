package mirror_test

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/peers/mirror"
	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

// ask shows the log's head to the mirror, as the log's node does.
func (w *world) ask(ctx context.Context) error {
	_, err := w.mirror.AddCheckpoint(ctx, (&witness.Request{Note: must(w.log.Checkpoint(ctx))}).Format())
	return err
}

// late is a source that has an attachment only when it is asked the second time.
type late struct {
	stalling
	asked *atomic.Int32
}

func (s late) Attachment(ctx context.Context, sum [sha256.Size]byte) ([]byte, error) {
	if s.asked.Add(1) == 1 {
		return nil, errors.New("not yet")
	}
	return s.stalling.Attachment(ctx, sum)
}

func TestEntriesDroppedDuringARequestAreNotSigned(t *testing.T) {
	w := newWorld(t)
	w.attached("dep/1", 1, []byte("a report"))
	honest := w.sources[0].(*source)
	drop := func() {
		if err := w.mirror.Still(w.city.Origin, func(signed uint64) error { return w.copied().Cut(t.Context(), signed) }); err != nil {
			t.Error(err)
		}
	}
	w.sources = []mirror.Source{late{stalling{honest, drop}, new(atomic.Int32)}}
	err := w.ask(t.Context())
	if held, _ := w.copied().Head(); w.cosigned() > held || err == nil {
		t.Fatalf("the mirror signed size %d and holds %d entries: %v", w.cosigned(), held, err)
	}
	w.sources = []mirror.Source{honest}
	if err := w.ask(t.Context()); err != nil {
		t.Errorf("asking again: %v", err)
	}
}

// addFiles appends entries with files of a size.
func addFiles(log *alliancetest.Log, n, size int) {
	for range n {
		file := fmt.Append(bytes.Repeat([]byte("x"), size), len(log.Entries))
		log.Append((&entry.Registry{File: sha256.Sum256(file)}).Format(), file)
	}
}

// Each day the log shows a new branch that is larger than its daily limit, and makes other entries final.
func TestBranchThatEatsTheDailyLimitKeepsNothingOut(t *testing.T) {
	w := newWorld(t)
	w.close()
	w.limits = mirror.Limits{DailyBytes: 1 << 20}
	w.open()
	w.log.Declare(1, "officer-1")
	w.mustFollow()
	honest := w.sources[0]
	for day := range 4 {
		yesterday := len(w.log.Entries)
		branch := w.log.GoOn(w.city, uint64(yesterday))
		addFiles(branch, 30, 100<<10)
		w.log.Declare(40, "officer-1")
		w.sources = []mirror.Source{&source{Log: branch}, honest}
		for range 3 {
			_ = w.follow()
		}
		if w.cosigned() < uint64(yesterday) {
			t.Fatalf("on day %d the mirror has signed size %d, and %d was final the day before", day, w.cosigned(), yesterday)
		}
		w.now = w.now.Add(24 * time.Hour)
	}
}

// wired is a source whose files count as bytes from the network. Its first request for entries hangs.
type wired struct {
	*source
	hung chan struct{}
	once *atomic.Bool
}

func (s wired) Bundle(ctx context.Context, index uint64, width int) ([][]byte, error) {
	if !s.once.Swap(true) {
		close(s.hung)
		<-ctx.Done()
		return nil, ctx.Err()
	}
	return s.source.Bundle(ctx, index, width)
}

func (s wired) File(ctx context.Context, sum [sha256.Size]byte) ([]byte, error) {
	resp, err := mirror.Metered(answer(s.Log.Files[sum])).RoundTrip(must(http.NewRequestWithContext(ctx, http.MethodGet, "/", nil)))
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	return io.ReadAll(resp.Body)
}

type answer []byte

func (a answer) RoundTrip(*http.Request) (*http.Response, error) {
	return &http.Response{Body: io.NopCloser(bytes.NewReader(a))}, nil
}

func TestHangingRequestKeepsNoPollSmall(t *testing.T) {
	w := newWorld(t)
	addFiles(w.log, 20, 256<<10)
	s := wired{&source{Log: w.log}, make(chan struct{}), new(atomic.Bool)}
	w.sources = []mirror.Source{s}
	ctx, hangUp := context.WithCancel(t.Context())
	ended := make(chan error)
	go func() { ended <- w.ask(ctx) }()
	<-s.hung
	if err := w.follow(); w.cosigned() != 20 {
		t.Errorf("while a request hangs, a poll signs size %d, want 20: %v", w.cosigned(), err)
	}
	hangUp()
	if err := <-ended; err != nil {
		t.Log("the request that hung:", err)
	}
}
