package loglist_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/peers/loglist"
	"github.com/cityproof/cityproof/internal/peers/peerstore"
	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func signer(origin, key string) *checkpoint.Signer {
	return must(checkpoint.NewSigner(origin, checkpoint.TypeEd25519, alliancetest.Key(key)))
}

func vkey(origin, key string) string {
	return "vkey " + checkpoint.FormatVKey(signer(origin, key).Key()) + "\n"
}

const header = "logs/v0\n"

var sample = "#\n# List: testing\n\n" + header +
	vkey("a", "a") + "origin none\nqpd 86400000\nbastion https://bastion.example/\ncontact a (at) example\n\n" +
	vkey("b", "b") + "contact b\r\nlater unknown\nqpd 24\norigin b\n" +
	vkey("c", "c") + "origin another name\nqpd 24\n" +
	vkey("d", "d") + "qpd 0\n" + vkey("e", "e") + "vkey f+00000000+AAAA\nqpd 1\n"

func TestParse(t *testing.T) {
	logs, unusable, err := loglist.Parse([]byte(sample))
	want := []loglist.Entry{{Key: signer("a", "a").Key(), PerDay: 86400}, {Key: signer("b", "b").Key(), PerDay: 24}}
	if diff := cmp.Diff(want, logs); diff != "" || unusable != 4 || err != nil {
		t.Errorf("Parse: %d unusable, %v, want 4; %s", unusable, err, diff)
	}
	for _, text := range []string{"", "<html>", "logs/v1\n", vkey("a", "a") + header} {
		if _, _, err := loglist.Parse([]byte(text)); err == nil {
			t.Errorf("Parse(%q) succeeds", text)
		}
	}
}

func FuzzParse(f *testing.F) {
	f.Add([]byte(sample))
	f.Fuzz(func(t *testing.T, b []byte) {
		logs, _, _ := loglist.Parse(b)
		again, unusable, err := loglist.Parse(loglist.Format(logs))
		if diff := cmp.Diff(logs, again); diff != "" || unusable != 0 || err != nil {
			t.Errorf("after Format: %d unusable, %v; %s", unusable, err, diff)
		}
	})
}

// network serves one list.
type network struct {
	t    *testing.T
	file string

	mu       sync.Mutex // guards the following
	list     func() io.Reader
	reserved string
}

func newNetwork(t *testing.T, list string) *network {
	n := &network{t: t, file: filepath.Join(t.TempDir(), "logs")}
	n.serve(list, "ours")
	return n
}

func (n *network) serve(list, reserved string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.list, n.reserved = func() io.Reader { return strings.NewReader(list) }, reserved
}

func (n *network) RoundTrip(*http.Request) (*http.Response, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	return &http.Response{StatusCode: http.StatusOK, Body: io.NopCloser(n.list())}, nil
}

func (n *network) options() loglist.Options {
	return loglist.Options{File: n.file, URLs: []string{"https://list.example"}, Transport: n, Reserved: func(origin string) bool {
		n.mu.Lock()
		defer n.mu.Unlock()
		return origin == n.reserved
	}}
}

func (n *network) start() (s *loglist.Set, stop func()) {
	s = must(loglist.Open(n.options()))
	ctx, cancel := context.WithCancel(n.t.Context())
	var g sync.WaitGroup
	g.Go(func() { s.Run(ctx) })
	synctest.Wait()
	return s, func() { cancel(); g.Wait() }
}

func TestListOnlyAddsLogs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const qpd = "qpd 5\n"
		n := newNetwork(t, header+vkey("a", "a")+qpd+vkey("a", "thief")+qpd+vkey("b", "b")+qpd+vkey("ours", "ours")+qpd)
		s, stop := n.start()
		has := func(when, want string) {
			t.Helper()
			synctest.Wait()
			var got []string
			for _, origin := range []string{"a", "b", "c", "ours"} {
				if log, ok := s.Log(origin); ok && log.Keys[0][0].Key().Equal(signer(origin, origin).Key()) {
					got = append(got, origin)
				} else if ok {
					got = append(got, "stolen")
				}
			}
			if strings.Join(got, " ") != want {
				t.Errorf("%s the logs are %q, want %q", when, got, want)
			}
		}
		has("at first", "a b")
		n.serve(header+vkey("a", "thief")+qpd+vkey("c", "c")+qpd, "")
		<-time.After(23 * time.Hour)
		has("before the day is over", "a b")
		<-time.After(time.Hour)
		has("after a day", "a b c")
		stop()
		s, stop = n.start()
		has("after a restart", "a b c")
		n.serve("", "b")
		has("after b has joined the alliance", "a c")
		stop()

		damaged := strings.Replace(string(must(os.ReadFile(n.file))), "vkey a+", "vkey x+", 1)
		if err := os.WriteFile(n.file, []byte(damaged), 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := loglist.Open(n.options()); err == nil {
			t.Error("Open forgets a damaged log, which a list could then replace")
		}
	})
}

// endless reads as blank lines for ever.
type endless struct{}

func (endless) Read(b []byte) (int, error) { return copy(b, strings.Repeat("\n", len(b))), nil }

func TestI8ListIsBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var list strings.Builder
		list.WriteString(header)
		key := alliancetest.Public("one for all")
		for i := range loglist.MaxLogs + 1 {
			fmt.Fprintf(&list, "vkey %s\nqpd 1\n", checkpoint.FormatVKey(checkpoint.VKey{Name: fmt.Sprint(i), Type: checkpoint.TypeEd25519, Key: key}))
		}
		n := newNetwork(t, "")
		n.list = func() io.Reader { return io.MultiReader(strings.NewReader(list.String()), endless{}) }
		s, stop := n.start()
		defer stop()
		if s.Len() != 0 {
			t.Errorf("%d logs were taken from an endless list", s.Len())
		}
		n.serve(list.String(), "")
		for _, d := range []time.Duration{time.Hour, 24 * time.Hour} {
			<-time.After(d)
			if synctest.Wait(); s.Len() != 4000 {
				t.Errorf("%v later there are %d logs, want 4000", d, s.Len())
			}
		}
	})
}

func TestI8ListedLogsKeepTheirRates(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		list := header + vkey("slow", "slow") + "qpd 2\n"
		for i := range 30 {
			list += vkey(fmt.Sprint(i), fmt.Sprint(i)) + "qpd 86400\n"
		}
		s, stop := newNetwork(t, list).start()
		defer stop()
		key := must(checkpoint.NewSigner("w", checkpoint.TypeEd25519Cosignature, alliancetest.Key("w")))
		store := must(peerstore.Open(t.TempDir(), []string{checkpoint.FormatVKey(key.Key())}, peerstore.Options{}))
		defer store.Close()
		w, tree := must(witness.New(witness.Options{Logs: s, Store: store, Signer: key})), alliancetest.NewTree(3, "a")
		lines := map[string]bool{}
		// signs shows a head and returns 1 if it got a new cosignature. The only refusal that it accepts is 429 for a larger head.
		signs := func(origin string, old, size uint64) int {
			r := witness.Request{Old: old, Note: must(checkpoint.Sign(checkpoint.Checkpoint{Origin: origin, Size: size, Root: tree.Root(size)}, time.Now(), signer(origin, origin)))}
			if 0 < old && old < size {
				r.Proof = tree.Consistency(old, size)
			}
			line, err := w.AddCheckpoint(t.Context(), r.Format())
			var refused *witness.RefusedError
			if err != nil && (old == size || !errors.As(err, &refused) || refused.Status != http.StatusTooManyRequests || refused.RetryAfter <= 0) {
				t.Fatalf("%s from %d to %d: %v", origin, old, size, err)
			}
			if err != nil || lines[string(line)] {
				return 0
			}
			lines[string(line)] = true
			return 1
		}
		many := func(from, to int, old, size uint64) (n int) {
			for i := from; i < to; i++ {
				n += signs(fmt.Sprint(i), old, size)
			}
			return n
		}
		if n := many(0, 30, 0, 1); n != 10 {
			t.Errorf("%d of 30 logs were cosigned in one instant, want 10", n)
		}
		<-time.After(time.Second)
		if again, grown := many(0, 10, 1, 1), many(10, 30, 0, 1); again != 5 || grown != 5 {
			t.Errorf("a second later %d old heads were signed again and then %d new ones, want 5 and 5", again, grown)
		}
		<-time.After(time.Second)
		if n := signs("slow", 0, 1) + signs("slow", 1, 2) + signs("slow", 2, 3); n != 2 {
			t.Errorf("a log with qpd 2 grew %d times at once", n)
		}
		<-time.After(13 * time.Hour)
		if signs("slow", 2, 3) != 1 {
			t.Error("a log with qpd 2 can't grow after half a day")
		}
	})
}
