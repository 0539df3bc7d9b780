package client_test

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/cityproof/cityproof/api/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// liar is a server that has the log's keys, and shows what a test tells it to.
type liar struct {
	*alliancetest.Log
	reader *client.Log

	mu     sync.Mutex // guards the log and the following
	path   string     // files below it are changed
	status int        // their status; with 200 they have a flipped bit
}

func newLiar(t *testing.T) *liar {
	t.Helper()
	n := alliancetest.NewInternet(t)
	l := &liar{Log: n.Logs[towntest.City]}
	files, err := n.Open(l.City.Entry.GetHttp())
	must(t, err)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		l.mu.Lock()
		defer l.mu.Unlock()
		b, err := files.Get(r.Context(), r.URL.Path[1:], 1<<20)
		if err != nil {
			w.WriteHeader(http.StatusNotFound)
		} else if l.path != "" && strings.HasPrefix(r.URL.Path, l.path) {
			b = bytes.Clone(b)
			b[len(b)/2] ^= 1
			w.WriteHeader(l.status)
		}
		_, _ = bytes.NewReader(b).WriteTo(w)
	}))
	t.Cleanup(server.Close)
	trust, err := receipt.TrustIn(n.Roster.Member(towntest.City))
	must(t, err)
	file, err := trust.Format()
	must(t, err)
	l.reader = open(t, client.Options{Node: server.URL, Trust: file})
	return l
}

func (l *liar) change(f func(*liar)) {
	l.mu.Lock()
	defer l.mu.Unlock()
	f(l)
}

func declare(n int) func(*liar) { return func(l *liar) { l.Declare(n, "officer-1") } }

func follow(t *testing.T, log *client.Log, from []byte) (all []client.Entry, to []byte, err error) {
	to, err = log.Follow(t.Context(), from, func(e client.Entry) error {
		all = append(all, e)
		return nil
	})
	return all, to, err
}

func TestEachEntryIsAcceptedOnceWhereverTheReaderStops(t *testing.T) {
	testenv.Variant(t)
	l, random, stop := newLiar(t), rand.New(rand.NewPCG(1, 2)), errors.New("stop")
	var position []byte
	var next uint64
	for round := 20; round >= 0; round-- {
		l.change(declare(random.IntN(35)))
		var err error
		position, err = l.reader.Follow(t.Context(), position, func(e client.Entry) error {
			if e.Index != next || e.Witnessed || !bytes.Equal(e.Body, l.FileOf(int(next))) {
				t.Fatalf("got %+v, want entry %d without witnesses", e, next)
			}
			if round > 0 && random.IntN(20) == 0 {
				return stop
			}
			next++
			return nil
		})
		if !errors.Is(err, stop) {
			must(t, err)
		}
	}
	if int(next) != len(l.Entries) {
		t.Errorf("accepted %d of %d entries", next, len(l.Entries))
	}
	for _, damaged := range [][]byte{position[:len(position)/2], []byte("{}"), []byte(`{"log":{"base":3}}`)} {
		if all, _, err := follow(t, l.reader, damaged); err == nil || all != nil {
			t.Errorf("Follow(%.20q) gave %d entries and %v", damaged, len(all), err)
		}
	}
}

func TestI10NoLieIsFollowed(t *testing.T) {
	l := newLiar(t)
	l.change(declare(3))
	_, position, err := follow(t, l.reader, nil)
	must(t, err)
	l.change(declare(2))
	honest := l.GoOn(l.City, 5)
	serve := func(path string, status int) func(*liar) { return func(l *liar) { l.path, l.status = path, status } }
	for _, tc := range []struct {
		name    string
		isFalse bool
		lie     func(*liar)
	}{
		{"a changed head", true, serve("/log/checkpoint", 200)},
		{"a changed tile", true, serve("/log/tile/0", 200)},
		{"a changed entry", true, serve("/log/tile/entries", 200)},
		{"a changed body", true, serve("/log/bodies", 200)},
		{"a hidden body", false, serve("/log/bodies", 404)},
		{"an erasure without a notice", false, serve("/log/bodies", 410)},
		{"an older head", false, func(l *liar) { *l.Log = *l.GoOn(l.City, 2) }},
		{"another history", true, func(l *liar) {
			*l.Log = *l.GoOn(l.City, 1)
			for _, e := range slices.Backward(honest.Entries[1:]) {
				l.Append(e)
			}
		}},
		{"a stranger's entry", false, func(l *liar) { l.Declare(1, "stranger") }},
		{"an entry of a later type", false, func(l *liar) {
			e, err := declaration.Sign("application/vnd.cityproof.later.v1+json", []byte("{}"), alliancetest.Key(l.City.ID+" officer-1"))
			must(t, err)
			l.Append(e.Format())
		}},
	} {
		l.change(tc.lie)
		all, after, err := follow(t, l.reader, position)
		if all != nil || err == nil || errors.Is(err, client.ErrFalse) != tc.isFalse {
			t.Errorf("%s gave %d entries and %v", tc.name, len(all), err)
		}
		l.change(func(l *liar) { l.path, *l.Log = "", *honest.GoOn(l.City, 5) })
		if all, _, err = follow(t, l.reader, after); err != nil || len(all) != 2 {
			t.Errorf("after %s, an honest server gave %d entries and %v, want 2", tc.name, len(all), err)
		}
	}
}
