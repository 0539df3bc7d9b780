package mirror_test

import (
	"bytes"
	"context"
	"log/slog"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/peers/mirror"
	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/serve/priority"
	"github.com/cityproof/cityproof/internal/serve/tileserver"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// followInSteps grows a log past its first bundle, and has a mirror follow it over HTTP after each
// step. It returns the paths of the requests for entries and bodies, and all the answers.
func followInSteps(t *testing.T, servesTails bool) (w *world, paths []string, sent []byte) {
	w, second, mux := newWorld(t), newWorld(t), http.NewServeMux()
	tileserver.New(priority.New(), slog.New(slog.DiscardHandler)).Mirror(mux, "", w.mirror)
	var mu sync.Mutex // guards paths and sent
	server := httptest.NewServer(http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		answer := httptest.NewRecorder()
		if r.Header.Del("Accept-Encoding"); servesTails || !strings.Contains(r.URL.Path, "/from/") {
			mux.ServeHTTP(answer, r)
		} else {
			answer.WriteHeader(http.StatusBadRequest) // as a released node does
		}
		mu.Lock()
		defer mu.Unlock()
		if !strings.HasSuffix(r.URL.Path, "/checkpoint") {
			paths, sent = append(paths, r.URL.Path), append(sent, answer.Body.Bytes()...)
		}
		rw.WriteHeader(answer.Code)
		_, _ = answer.Body.WriteTo(rw)
	}))
	defer server.Close()
	web, err := client.NewWeb(client.MirrorURL(server.URL, w.city.Origin), client.HTTPOptions{Tries: 1})
	if err != nil {
		t.Fatal(err)
	}
	defer web.Close()
	second.sources = []mirror.Source{client.NewLogReader(web)}
	for r := rand.New(rand.NewPCG(1, 2)); len(w.log.Entries) < tile.FullWidth+30; {
		w.log.Declare(1+r.IntN(2)*r.IntN(60), "officer-1")
		for _, each := range []*world{w, second} {
			if err := each.follow(); err != nil || each.cosigned() != uint64(len(w.log.Entries)) {
				t.Fatalf("size %d of %d is cosigned: %v", each.cosigned(), len(w.log.Entries), err)
			}
		}
	}
	return w, paths, sent
}

func TestMirrorIsSentEachEntryAndBodyOnce(t *testing.T) {
	testenv.Variant(t)
	w, paths, sent := followInSteps(t, true)
	for i, e := range w.log.Entries {
		if n, m := bytes.Count(sent, e), bytes.Count(sent, w.log.FileOf(i)); n != 1 || m != 1 {
			t.Fatalf("entry %d was sent %d times and its body %d times, want once", i, n, m)
		}
	}
	if bundles := strings.Count(strings.Join(paths, " "), "/bodies/bundle/"); len(paths) != 2*bundles {
		t.Errorf("want two requests for each bundle, and got %q", paths)
	}
}

func TestServerWithoutTailsIsAskedForThemOnce(t *testing.T) {
	testenv.Variant(t)
	_, paths, _ := followInSteps(t, false)
	if n := strings.Count(strings.Join(paths, " "), "/from/"); n < 1 || n > 2 {
		t.Errorf("%d requests were for tails, want only those of one head", n)
	}
}

// farSource takes 200 ms for a bundle's bodies.
type farSource struct {
	*source
	asked atomic.Int64
}

func (s *farSource) Files(ctx context.Context, index uint64, width int) ([][]byte, error) {
	s.asked.Add(1)
	if time.Sleep(200 * time.Millisecond); ctx.Err() != nil {
		return nil, ctx.Err()
	}
	return s.source.Files(ctx, index, width)
}

func (s *farSource) File(ctx context.Context, _ [32]byte) ([]byte, error) { return nil, ctx.Err() }

func TestFetchServesAllWhoAskEvenIfTheFirstHangsUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		far := &farSource{source: &source{Log: w.log, bulk: true}}
		w.sources = []mirror.Source{far}
		w.log.Declare(1, "officer-1")
		note, _ := w.log.Checkpoint(t.Context())
		impatient, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
		defer cancel()
		var first sync.WaitGroup
		first.Go(func() { _, _ = w.mirror.AddCheckpoint(impatient, (&witness.Request{Note: note}).Format()) })
		synctest.Wait()
		_ = w.follow() // Either of the two may be the one that signs.
		if first.Wait(); far.asked.Load() != 1 || w.cosigned() != 1 {
			t.Errorf("size %d is cosigned after %d fetches, want 1 and 1", w.cosigned(), far.asked.Load())
		}
	})
}
