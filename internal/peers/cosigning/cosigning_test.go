package cosigning_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/peers/cosigning"
	"github.com/cityproof/cityproof/internal/peers/peerstore"
	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

const (
	origin   = "kanaalstad.example/log"
	registry = "secretariat.example/registry/log"
)

// city is a log with real witnesses on loopback. They know the registry's log as well.
type city struct {
	t         testing.TB
	log       *checkpoint.Signer
	registry  *checkpoint.Signer
	history   *alliancetest.Tree
	witnesses []cosigning.Witness
	now       func() time.Time // of the witnesses that are added next
}

// Log implements witness.Logs.
func (c *city) Log(name string) (witness.Log, bool) {
	for _, s := range []*checkpoint.Signer{c.log, c.registry} {
		if s.Key().Name == name {
			return witness.Log{Keys: [][]*checkpoint.Verifier{{verifier(c.t, s)}}}, true
		}
	}
	return witness.Log{}, false
}

// ConsistencyProof implements cosigning.Prover.
func (c *city) ConsistencyProof(_ context.Context, old, size uint64) ([]proof.Hash, error) {
	return c.history.Consistency(old, size), nil
}

func newCity(t testing.TB, witnesses int) *city {
	t.Helper()
	c := &city{t: t, history: alliancetest.NewTree(300, "a"), now: time.Now}
	c.log, c.registry = signer(t, origin, checkpoint.TypeEd25519), signer(t, registry, checkpoint.TypeEd25519)
	for i := range witnesses {
		c.add(fmt.Sprintf("w%d.example/witness", i), func(h http.Handler) http.Handler { return h })
	}
	return c
}

func verifier(t testing.TB, s *checkpoint.Signer) *checkpoint.Verifier {
	t.Helper()
	v, err := checkpoint.NewVerifier(s.Key())
	if err != nil {
		t.Fatal(err)
	}
	return v
}

func signer(t testing.TB, name string, typ checkpoint.KeyType) *checkpoint.Signer {
	t.Helper()
	s, err := checkpoint.NewSigner(name, typ, alliancetest.Key(name))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// add starts a witness; front may change what it is asked and answers.
func (c *city) add(name string, front func(http.Handler) http.Handler) {
	c.t.Helper()
	s := signer(c.t, name, checkpoint.TypeEd25519Cosignature)
	store, err := peerstore.Open(c.t.TempDir(), []string{checkpoint.FormatVKey(s.Key())}, peerstore.Options{})
	if err != nil {
		c.t.Fatal(err)
	}
	w, err := witness.New(witness.Options{Logs: c, Store: store, Signer: s, Now: c.now, Rate: 1e9, Burst: 1 << 30})
	if err != nil {
		c.t.Fatal(err)
	}
	mux := http.NewServeMux()
	witness.NewHandler(w, slog.New(slog.DiscardHandler)).Routes(mux, "")
	srv := httptest.NewServer(front(mux))
	c.t.Cleanup(func() {
		srv.Close()
		if err := store.Close(); err != nil {
			c.t.Error(err)
		}
	})
	c.witnesses = append(c.witnesses, cosigning.Witness{Key: verifier(c.t, s), URL: srv.URL + "/witness"})
}

func (c *city) note(log *checkpoint.Signer, h *alliancetest.Tree, size uint64) []byte {
	c.t.Helper()
	b, err := checkpoint.Sign(checkpoint.Checkpoint{Origin: log.Key().Name, Size: size, Root: h.Root(size)}, time.Now(), log)
	if err != nil {
		c.t.Fatal(err)
	}
	return b
}

// round shows the log's head of a size, and checks that what is said of the note is true.
func (c *city) round(col *cosigning.Collector, size uint64) *cosigning.Round {
	c.t.Helper()
	want := root.Quorum(len(c.witnesses))
	r, err := col.Collect(c.t.Context(), c.witnesses, want, cosigning.Head{Note: c.note(c.log, c.history, size), Prover: c})
	if err != nil {
		c.t.Fatal(err)
	}
	if v := c.verified(c.log, r.Notes[0]); len(v.Cosignatures) != r.Signed || v.Checkpoint.Size != size {
		c.t.Fatalf("the note of size %d has %d cosignatures, want %d of size %d", v.Checkpoint.Size, len(v.Cosignatures), r.Signed, size)
	}
	if r.Signed > want || r.Signed+len(r.Missing) != len(c.witnesses) {
		c.t.Fatalf("%d of %d signed, want %d; missing %v", r.Signed, len(c.witnesses), want, r.Missing)
	}
	return r
}

// final reports whether a quorum has signed.
func (c *city) final(r *cosigning.Round) bool { return r.Signed >= root.Quorum(len(c.witnesses)) }

// verified checks a note by its log's key and those of the witnesses.
func (c *city) verified(log *checkpoint.Signer, note []byte) *checkpoint.Verified {
	c.t.Helper()
	var keys []*checkpoint.Verifier
	for _, w := range c.witnesses {
		keys = append(keys, w.Key)
	}
	v, err := checkpoint.Verify(note, []*checkpoint.Verifier{verifier(c.t, log)}, keys)
	if err != nil {
		c.t.Fatalf("%v\n%s", err, note)
	}
	return v
}

func TestRoundsFollowTheLog(t *testing.T) {
	c := newCity(t, 13)
	col := cosigning.New(nil, 0)
	for _, size := range []uint64{0, 1, 5, 5, 100, 299} {
		if r := c.round(col, size); !c.final(r) {
			t.Errorf("size %d is not final: %v", size, r.Missing)
		}
	}
	// Another process of this log, which knows nothing, is told where the witnesses stand.
	if r := c.round(cosigning.New(nil, 0), 300); !c.final(r) {
		t.Errorf("a new collector: %v", r.Missing)
	}
}

// TestNothingIsFinalBelowTheQuorum: four witnesses of which two are away, and then one.
func TestNothingIsFinalBelowTheQuorum(t *testing.T) {
	c := newCity(t, 2)
	away := true
	down := func(h http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if away {
				http.Error(w, "closed on Mondays", http.StatusServiceUnavailable)
				return
			}
			h.ServeHTTP(w, r)
		})
	}
	c.add("down.example/witness", down)
	c.witnesses = append(c.witnesses, cosigning.Witness{Key: verifier(t, signer(t, "gone.example/witness", checkpoint.TypeEd25519Cosignature)), URL: "http://127.0.0.1:1"})
	col := cosigning.New(nil, 0)
	r := c.round(col, 7)
	if c.final(r) || r.Signed != 2 || !strings.Contains(r.Missing["down.example/witness"].Error(), "Mondays") || r.Missing["gone.example/witness"] == nil {
		t.Errorf("with two of four: %+v", r)
	}
	away = false
	if r := c.round(col, 9); !c.final(r) || r.Signed != 3 {
		t.Errorf("with three of four: %+v", r)
	}
}

// TestSlowWitnessHoldsNothingUp: a head is final when the quorum has it; and a round ends though one never answers.
func TestSlowWitnessHoldsNothingUp(t *testing.T) {
	c := newCity(t, 3)
	release := make(chan struct{})
	c.add("slow.example/witness", func(http.Handler) http.Handler {
		return http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			select {
			case <-r.Context().Done():
			case <-release:
			}
		})
	})
	defer close(release)
	if r := c.round(cosigning.New(nil, time.Minute), 7); !c.final(r) || r.Missing["slow.example/witness"] == nil {
		t.Errorf("with three of four and one that never answers: %+v", r)
	}
	c.witnesses = append(c.witnesses[:1], c.witnesses[3])
	if r := c.round(cosigning.New(nil, 50*time.Millisecond), 8); c.final(r) || !errors.Is(r.Missing["slow.example/witness"], context.DeadlineExceeded) {
		t.Errorf("with one of two: %+v", r)
	}
}

// A head that grows is not waited for once too many witnesses have signed a larger one: the silent one would take the whole round.
func TestRoundOverAGrownHeadEndsAtOnce(t *testing.T) {
	c := newCity(t, 3)
	if r := c.round(cosigning.New(nil, 0), 50); !c.final(r) {
		t.Fatal(r.Missing)
	}
	c.add("silent.example/witness", func(http.Handler) http.Handler {
		return http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			_, _ = io.Copy(io.Discard, r.Body) // else nobody notices that the asker went away
			<-r.Context().Done()
		})
	})
	r, err := cosigning.New(nil, time.Hour).Collect(t.Context(), c.witnesses, 3, cosigning.Head{Note: c.note(c.log, c.history, 20), Prover: c, Grows: true})
	var ahead *cosigning.AheadError
	if err != nil || r.Signed != 0 || !errors.As(errors.Join(slices.Collect(maps.Values(r.Missing))...), &ahead) || ahead.Size != 50 {
		t.Errorf("a round over an old head: %+v, %v", r, err)
	}
}

// TestLyingWitnesses: none of their answers counts, and none does harm.
func TestLyingWitnesses(t *testing.T) {
	answer := func(code int, body string) func(http.Handler) http.Handler {
		return func(http.Handler) http.Handler {
			return http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				w.WriteHeader(code)
				_, _ = w.Write([]byte(body))
			})
		}
	}
	c := newCity(t, 1)
	another := signer(t, "another.example/witness", checkpoint.TypeEd25519Cosignature)
	signed := func(s *checkpoint.Signer, size uint64) string {
		return string(line(t, s, (&witness.Request{Note: c.note(c.log, c.history, size)}).Format(), time.Now()))
	}
	for name, front := range map[string]func(http.Handler) http.Handler{
		"another-key":   answer(200, signed(another, 7)),
		"another-head":  answer(200, signed(signer(t, "another-head.example/witness", checkpoint.TypeEd25519Cosignature), 6)),
		"nothing":       answer(200, ""),
		"garbage":       answer(200, "— a\n"),
		"endless":       answer(200, strings.Repeat("x", 1<<20)),
		"no-size":       answer(409, "seven\n"),
		"no-line":       answer(409, "7"),
		"same-conflict": answer(409, "3\n"),
		"redirect":      answer(302, ""),
	} {
		c.add(name+".example/witness", front)
	}
	if r := c.round(cosigning.New(nil, 0), 7); r.Signed != 1 {
		t.Errorf("with one honest witness: %+v", r)
	}
}

// TestT20WitnessThatIsAhead is an alarm: it has seen a larger head of this log than the log has.
func TestT20WitnessThatIsAhead(t *testing.T) {
	c := newCity(t, 4)
	if r := c.round(cosigning.New(nil, 0), 50); !c.final(r) {
		t.Fatal(r.Missing)
	}
	r := c.round(cosigning.New(nil, 0), 20) // of an old copy of the data
	alarms := 0
	for name, err := range r.Missing {
		if errors.Is(err, context.Canceled) {
			continue
		}
		var ahead *cosigning.AheadError
		if !errors.As(err, &ahead) || ahead.Size != 50 || ahead.Own != 20 || ahead.Origin != origin {
			t.Errorf("%s: %v, want that it is at size 50", name, err)
		}
		alarms++
	}
	if alarms < 2 || !r.Refused { // The round ends as soon as a quorum is out of reach.
		t.Errorf("%d witnesses give the alarm, want at least 2; refused: %t", alarms, r.Refused)
	}
}

// TestT15ForkIsNotCosigned: witnesses that saw one history cosign no other.
func TestT15ForkIsNotCosigned(t *testing.T) {
	c := newCity(t, 4)
	if r := c.round(cosigning.New(nil, 0), 50); !c.final(r) {
		t.Fatal(r.Missing)
	}
	c.history = alliancetest.NewTree(300, "b")
	if r := c.round(cosigning.New(nil, 0), 60); c.final(r) {
		t.Errorf("a fork is final: %+v", r)
	}
}

// both shows a head of the log, and then one of the registry.
func (c *city) both(want int) *cosigning.Round {
	c.t.Helper()
	r, err := cosigning.New(nil, 0).Collect(c.t.Context(), c.witnesses, want,
		cosigning.Head{Note: c.note(c.log, c.history, 7), Prover: c}, cosigning.Head{Note: c.note(c.registry, c.history, 9), Prover: c})
	if err != nil {
		c.t.Fatal(err)
	}
	return r
}

// A receipt needs witnesses that signed the registry's head no earlier than the log's, by their own clocks: who signs it earlier is
// asked again.
func TestSecondHeadIsSignedNoEarlierThanTheFirst(t *testing.T) {
	c := newCity(t, 0)
	for i := range 4 {
		var ticks atomic.Int64 // each signature has a second of its own
		c.now = func() time.Time { return time.Unix(1795500000+ticks.Add(1), 0) }
		signed, asked := make(chan struct{}), atomic.Int64{}
		c.add(fmt.Sprintf("w%d.example/witness", i), func(h http.Handler) http.Handler {
			return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				b, err := io.ReadAll(r.Body)
				if err != nil {
					t.Error(err)
				}
				r.Body = io.NopCloser(bytes.NewReader(b))
				if !bytes.Contains(b, []byte(registry)) {
					<-signed // the registry's head has an earlier second
				}
				h.ServeHTTP(w, r)
				if bytes.Contains(b, []byte(registry)) && asked.Add(1) == 1 {
					close(signed)
				}
			})
		})
	}
	r := c.both(4)
	if r.Signed != 4 {
		t.Fatalf("%d of 4 signed both: %v", r.Signed, r.Missing)
	}
	first, second := c.verified(c.log, r.Notes[0]), c.verified(c.registry, r.Notes[1])
	for i, s := range first.Cosignatures {
		then := second.Cosignatures[i]
		if !then.Key.Equal(s.Key) || then.Timestamp < s.Timestamp {
			t.Errorf("%s signed the log at %d, and %s the registry at %d", s.Key.Name, s.Timestamp, then.Key.Name, then.Timestamp)
		}
	}
}

// A witness whose clock went back still shows in which order it signed: no time is before one that it signed for any log.
func TestWitnessWhoseClockWentBackShowsTheOrder(t *testing.T) {
	c := newCity(t, 1)
	var now atomic.Int64
	now.Store(1795500000)
	c.now = func() time.Time { return time.Unix(now.Load(), 0) }
	c.add("back.example/witness", func(h http.Handler) http.Handler { return h })
	c.round(cosigning.New(nil, 0), 7)
	now.Add(-60)
	if r := c.both(2); r.Signed != 2 {
		t.Errorf("%d of 2 signed both: %v", r.Signed, r.Missing)
	}
}

// One that shows no order doesn't count.
func TestWitnessThatShowsNoOrderDoesNotCount(t *testing.T) {
	c := newCity(t, 1)
	liar := signer(t, "liar.example/witness", checkpoint.TypeEd25519Cosignature)
	c.add(liar.Key().Name, func(http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			b, err := io.ReadAll(r.Body)
			if err != nil {
				t.Error(err)
			}
			at := time.Now()
			if bytes.Contains(b, []byte(registry)) {
				at = at.Add(-time.Minute)
			}
			_, _ = w.Write(line(t, liar, b, at))
		})
	})
	r := c.both(2)
	if err := r.Missing[liar.Key().Name]; r.Signed != 1 || err == nil || !strings.Contains(err.Error(), "earlier time") {
		t.Errorf("%d signed, missing %v, want one that signs in order", r.Signed, r.Missing)
	}
	if n := len(c.verified(c.log, r.Notes[0]).Cosignatures); n != 1 {
		t.Errorf("the log's note has %d cosignatures, want 1", n)
	}
}

// line is what a witness answers to a request that it signs at a time.
func line(t *testing.T, s *checkpoint.Signer, request []byte, at time.Time) []byte {
	t.Helper()
	r, err := witness.ParseRequest(request)
	if err != nil {
		t.Fatal(err)
	}
	n, err := checkpoint.ParseNote(r.Note)
	if err != nil {
		t.Fatal(err)
	}
	sig, err := s.Sign(n.Text, at)
	if err != nil {
		t.Fatal(err)
	}
	b, err := checkpoint.FormatSignatures([]checkpoint.Signature{sig})
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// A witness that refuses one of the heads signs neither for this round.
func TestBothHeadsOrNone(t *testing.T) {
	c := newCity(t, 2)
	c.add("half.example/witness", func(h http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if b, _ := io.ReadAll(r.Body); bytes.Contains(b, []byte(registry)) {
				http.Error(w, "not this one", http.StatusForbidden)
			} else {
				r.Body = io.NopCloser(bytes.NewReader(b))
				h.ServeHTTP(w, r)
			}
		})
	})
	r := c.both(3)
	if r.Signed != 2 || r.Missing["half.example/witness"] == nil {
		t.Errorf("%d signed, missing %v, want 2", r.Signed, r.Missing)
	}
	for i, log := range []*checkpoint.Signer{c.log, c.registry} {
		if n := len(c.verified(log, r.Notes[i]).Cosignatures); n != 2 {
			t.Errorf("the note of %s has %d cosignatures, want 2", log.Key().Name, n)
		}
	}
}

// A note has room for 16 lines: with 15 witnesses and two lines of the log, one stays out.
func TestNoteHasRoomForSixteenLines(t *testing.T) {
	c := newCity(t, 15)
	note, err := checkpoint.Sign(checkpoint.Checkpoint{Origin: origin, Size: 7, Root: c.history.Root(7)}, time.Now(), c.log, alliancetest.NewCity(t, "nl-kanaalstad").Log(t)[1])
	if err != nil {
		t.Fatal(err)
	}
	r, err := cosigning.New(nil, 0).Collect(t.Context(), c.witnesses, len(c.witnesses), cosigning.Head{Note: note, Prover: c})
	if err != nil {
		t.Fatal(err)
	}
	if r.Signed != 14 || len(r.Missing) != 1 {
		t.Errorf("%d signed, missing %v, want 14 and one that is not needed", r.Signed, r.Missing)
	}
	if _, err := cosigning.New(nil, 0).Collect(t.Context(), c.witnesses, 1, cosigning.Head{Note: []byte("no note"), Prover: c}); err == nil {
		t.Error("something that is no note was shown")
	}
}

// BenchmarkFinal has one round after another with 13 witnesses on loopback, all on this machine's disk: p50 and p99 of the
// time until the quorum has cosigned.
func BenchmarkFinal(b *testing.B) {
	c := newCity(b, 13)
	c.history = alliancetest.NewTree(b.N+1, "bench")
	col := cosigning.New(nil, 0)
	notes := make([][]byte, b.N)
	for i := range notes {
		notes[i] = c.note(c.log, c.history, uint64(i+1))
	}
	var took []time.Duration
	b.ResetTimer()
	for _, note := range notes {
		begun := time.Now()
		r, err := col.Collect(b.Context(), c.witnesses, root.Quorum(13), cosigning.Head{Note: note, Prover: c})
		if err != nil || !c.final(r) {
			b.Fatal(err, r)
		}
		took = append(took, time.Since(begun))
	}
	b.StopTimer()
	slices.Sort(took)
	b.ReportMetric(float64(took[len(took)/2].Microseconds())/1000, "p50-ms")
	b.ReportMetric(float64(took[len(took)*99/100].Microseconds())/1000, "p99-ms")
}

// behind is a copy of a log that lacks its newest entries.
type behind struct{}

func (behind) ConsistencyProof(context.Context, uint64, uint64) ([]proof.Hash, error) {
	return nil, io.ErrUnexpectedEOF
}

func TestCopyThatIsBehindLearnsTheFinalHead(t *testing.T) {
	c := newCity(t, 4)
	stale, own := cosigning.New(nil, time.Minute), cosigning.New(nil, time.Minute)
	all := func(col *cosigning.Collector, size uint64, p cosigning.Prover) {
		t.Helper()
		r, err := col.Collect(t.Context(), c.witnesses, 4, cosigning.Head{Note: c.note(c.log, c.history, size), Prover: p})
		if err != nil || r.Signed != 4 {
			t.Fatalf("size %d: %v, %v", size, err, r.Missing)
		}
	}
	all(stale, 2, c)
	all(own, 9, c)
	all(stale, 9, behind{})
}
