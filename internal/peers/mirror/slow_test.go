package mirror_test

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cityproof/cityproof/internal/peers/mirror"
	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// slow is a hostile source: what it answers late, it answers just before the caller gives up.
type slow struct {
	*source
	entries, files time.Duration // until it answers
	lie            bool          // it has no file
}

// almost is a little less than what client.HTTPOptions.Timeout is.
const almost = 29 * time.Second

func wait(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(d):
		return nil
	}
}

func (s *slow) Bundle(ctx context.Context, index uint64, width int) ([][]byte, error) {
	if err := wait(ctx, s.entries); err != nil {
		return nil, err
	}
	return s.source.Bundle(ctx, index, width)
}

func (s *slow) File(ctx context.Context, sum [sha256.Size]byte) ([]byte, error) {
	if err := wait(ctx, s.files); err != nil {
		return nil, err
	}
	if s.lie {
		return nil, errors.New("not here")
	}
	return s.source.File(ctx, sum)
}

func (s *slow) String() string { return "the hostile mirror" }

// T-45: a node that lost its disk fills itself from mirrors. One that ranks first and is slow on purpose costs a few minutes, however
// many declarations there are.
func TestT45SlowMirrorHoldsUpNoRecovery(t *testing.T) {
	for name, bad := range map[string]slow{
		"each file comes late":          {files: almost},
		"each file fails late":          {files: almost, lie: true},
		"all files are missing at once": {lie: true},
		"entries come late":             {entries: almost},
		"nothing comes":                 {entries: 1000 * time.Hour},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := newWorld(t)
				w.log.Declare(600, "officer-1")
				size, root := w.log.Head()
				bad.source = &source{Log: w.log}
				known, _ := w.Mirrored(w.city.Origin)
				known.Sources = []mirror.Source{&bad, &source{Log: w.log, bulk: true}}
				begun := time.Now()
				if err := mirror.Follow(t.Context(), w.copied(), checkpoint.Checkpoint{Origin: w.city.Origin, Size: size, Root: root}, known); err != nil {
					t.Fatal(err)
				}
				if took := time.Since(begun); took > 2*time.Minute {
					t.Errorf("with a good mirror behind it, 600 declarations took %v", took)
				}
			})
		})
	}
}

// A source that is merely slow gives a log whole, in as many turns as it needs.
func TestSlowSourceGivesAllInTheEnd(t *testing.T) {
	testenv.Long(t)
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		w.log.Declare(600, "officer-1")
		size, root := w.log.Head()
		known, _ := w.Mirrored(w.city.Origin)
		known.Sources = []mirror.Source{&slow{source: &source{Log: w.log}, files: time.Second}}
		head := checkpoint.Checkpoint{Origin: w.city.Origin, Size: size, Root: root}
		if err := mirror.Follow(t.Context(), w.copied(), head, known); err != nil {
			t.Fatal(err)
		}
		if owed, err := w.copied().Owed(size, nil); owed.Entries+owed.Files != 0 || err != nil {
			t.Errorf("the copy lacks %+v, %v", owed, err)
		}
	})
}

// What is slow for a mirror says nothing against the log, as long as something comes; each call goes on where the last one ended.
func TestT17SlowAnswerIsNoChallenge(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		w.log.Declare(300, "officer-1")
		w.sources = []mirror.Source{&slow{source: &source{Log: w.log}, files: time.Second}}
		calls := 1
		for ; w.follow() != nil; calls++ {
			if c := w.mirror.Challenges(); len(c) != 0 || calls > 20 {
				t.Fatalf("after %d calls the challenges are %+v", calls, c)
			}
		}
		if calls == 1 || w.cosigned() != 300 {
			t.Errorf("after %d calls size %d is cosigned, want several calls and 300", calls, w.cosigned())
		}
	})
}

// What is damaged is mended though the first source is slow on purpose.
func TestSlowSourceHoldsUpNoMending(t *testing.T) {
	testenv.Variant(t)
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		var sums [][sha256.Size]byte
		for range 8 {
			sums = append(sums, w.log.Declare(1, "officer-1"))
		}
		w.mustFollow()
		for _, sum := range sums {
			w.lose('b', sum[:])
		}
		hostile := &slow{source: &source{Log: w.log}, files: almost, lie: true}
		w.sources = []mirror.Source{hostile, &source{Log: w.log}}
		w.scrub()
		begun := time.Now()
		w.heal()
		if s := w.mirror.State(); s.Found != 8 || s.Damaged != 0 || time.Since(begun) > 2*time.Minute {
			t.Errorf("after %v: %+v, want 8 found and none left", time.Since(begun), s)
		}
	})
}

// T-45: 300 requests with a head whose entries nobody hands out keep a mirror from cosigning no other log.
func TestT45LogThatAnswersNothingDelaysNoOther(t *testing.T) {
	w := newWorld(t)
	w.log.Declare(5, "officer-1")
	w.mustFollow()
	hostile := &slow{source: &source{Log: w.log}, entries: 1000 * time.Hour}
	w.sources = []mirror.Source{hostile}
	last, _ := w.log.Checkpoint(t.Context())
	w.log.Declare(1, "officer-1")
	tree := &alliancetest.Tree{}
	for _, e := range w.log.Entries {
		tree.Leaves = append(tree.Leaves, proof.LeafHash(e))
	}
	note, _ := w.log.Checkpoint(t.Context())

	ctx, cancel := context.WithCancel(t.Context())
	handler := w.handler()
	post := func(origin string, r witness.Request) *httptest.ResponseRecorder {
		path := fmt.Sprintf("/mirror/%x/add-checkpoint", sha256.Sum256([]byte(origin)))
		rec := httptest.NewRecorder()
		handler.ServeHTTP(rec, httptest.NewRequestWithContext(ctx, http.MethodPost, path, bytes.NewReader(r.Format())))
		return rec
	}
	answers := make(chan *httptest.ResponseRecorder, 300)
	for range 300 {
		go func() {
			answers <- post(w.city.Origin, witness.Request{Old: 5, Proof: tree.Consistency(5, 6), Note: note})
		}()
	}
	for range 296 {
		if a := <-answers; a.Code != http.StatusServiceUnavailable || !strings.Contains(a.Body.String(), "other heads") {
			t.Fatalf("%d %s, want 503 at once", a.Code, a.Body)
		}
	}
	busan := alliancetest.NewLog(t, alliancetest.NewCity(t, "kr-busan"))
	busan.Declare(3, "officer-1")
	w.places = map[string][]mirror.Source{busan.City.Origin: {&source{Log: busan}}}
	other, _ := busan.Checkpoint(t.Context())
	if a := post(busan.City.Origin, witness.Request{Note: other}); a.Code != http.StatusOK {
		t.Errorf("another log: %d %s, want 200", a.Code, a.Body)
	}
	if a := post(w.city.Origin, witness.Request{Old: 5, Note: last}); a.Code != http.StatusOK {
		t.Errorf("the last head of the same log: %d %s, want 200", a.Code, a.Body)
	}
	cancel()
	for range 4 {
		if a := <-answers; a.Code != http.StatusServiceUnavailable {
			t.Errorf("what waited: %d %s, want 503", a.Code, a.Body)
		}
	}
}

// A mirror signs nothing that it does not hold, also if it did so once: after a damage it fetches the copy again first.
func TestLastHeadIsSignedAnewOnlyWithItsCopy(t *testing.T) {
	w := newWorld(t)
	w.log.Declare(5, "officer-1")
	w.mustFollow()
	w.rot('h', nil, 50)
	note, _ := w.log.Checkpoint(t.Context())
	r := (&witness.Request{Old: 5, Note: note}).Format()
	sources := w.sources
	w.sources = []mirror.Source{&withholder{source: &source{Log: w.log}, drop: "entries"}}
	var refused *witness.RefusedError
	if _, err := w.mirror.AddCheckpoint(t.Context(), r); !errors.As(err, &refused) || refused.Status != http.StatusServiceUnavailable {
		t.Errorf("without the copy: %v, want 503", err)
	}
	w.sources = sources
	if _, err := w.mirror.AddCheckpoint(t.Context(), r); err != nil {
		t.Errorf("with the source there again: %v", err)
	}
	if size, _ := w.copied().Head(); size != 5 {
		t.Errorf("the copy has size %d, want 5", size)
	}
}
