package lone_test

import (
	"context"
	"crypto/mldsa"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cityproof/cityproof/internal/peers/lone"
	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/policy"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

const (
	origin = "kanaalstad.example/log"
	perDay = 24
)

// city is a log, and a network in memory with the witnesses a, b and c.
type city struct {
	t       *testing.T
	signer  *checkpoint.Signer
	keys    []*checkpoint.Verifier
	history *alliancetest.Tree
	lines   string // of the witnesses in a policy
	mux     *http.ServeMux
	file    string
	changed chan struct{}

	mu               sync.Mutex // guards the following
	published, final []byte
	asked            map[string][]time.Time // by witness
	fault            map[string]string      // by witness: "down" or "forges"
}

func newCity(t *testing.T) *city {
	c := &city{
		t: t, history: alliancetest.NewTree(200, "a"), mux: http.NewServeMux(), file: filepath.Join(t.TempDir(), "asked"),
		changed: make(chan struct{}, 1), asked: map[string][]time.Time{}, fault: map[string]string{},
		signer: must(checkpoint.NewSigner(origin, checkpoint.TypeEd25519, alliancetest.Key(origin))),
	}
	c.keys = []*checkpoint.Verifier{must(checkpoint.NewVerifier(c.signer.Key()))}
	for _, name := range []string{"a", "b", "c"} {
		s := must(checkpoint.NewSigner(name, checkpoint.TypeEd25519Cosignature, alliancetest.Key(name)))
		signers := []*checkpoint.Signer{s}
		if name == "c" { // It answers with two lines, and the policy names the second.
			s = must(checkpoint.NewSigner(name, checkpoint.TypeMLDSA44, must(mldsa.GenerateKey(mldsa.MLDSA44()))))
			signers = append(signers, s)
		}
		c.mux.Handle("POST "+name+"/add-checkpoint", outsider(signers))
		c.lines += fmt.Sprintf("witness %s %s https://%[1]s\n", name, checkpoint.FormatVKey(s.Key()))
	}
	return c
}

// outsider stands for somebody else's witness. Package integration tries real ones, which can't run on a fake clock.
func outsider(signers []*checkpoint.Signer) http.HandlerFunc {
	last := checkpoint.Checkpoint{Root: proof.EmptyRoot()}
	return func(w http.ResponseWriter, req *http.Request) {
		r := must(witness.ParseRequest(must(io.ReadAll(req.Body))))
		head := must(checkpoint.Unverified(r.Note))
		switch {
		case r.Old != last.Size:
			http.Error(w, fmt.Sprint(last.Size), http.StatusConflict)
		case proof.VerifyConsistency(last.Size, head.Size, last.Root, head.Root, r.Proof) != nil:
			w.WriteHeader(http.StatusUnprocessableEntity)
		default:
			last = head
			for _, s := range signers {
				sig := must(s.Sign(must(checkpoint.ParseNote(r.Note)).Text, time.Now()))
				_, _ = w.Write(must(checkpoint.FormatSignatures([]checkpoint.Signature{sig})))
			}
		}
	}
}

func (c *city) ConsistencyProof(_ context.Context, old, size uint64) ([]proof.Hash, error) {
	return c.history.Consistency(old, size), nil
}

func (c *city) Heads() (published, final []byte) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.published, c.final
}

func (c *city) Finalize(_ context.Context, note []byte) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.final = note
	return nil
}

func (c *city) RoundTrip(r *http.Request) (*http.Response, error) {
	c.mu.Lock()
	c.asked[r.Host] = append(c.asked[r.Host], time.Now())
	fault := c.fault[r.Host]
	c.mu.Unlock()
	if fault == "down" {
		return nil, http.ErrServerClosed
	}
	w := httptest.NewRecorder()
	c.mux.ServeHTTP(w, r)
	if line := w.Body.Bytes(); fault == "forges" && w.Code == http.StatusOK {
		copy(line[len(line)-20:], "AAAAAAAA")
	}
	return w.Result(), nil
}

// run starts an asker that wants a number of the witnesses.
func (c *city) run(quorum int) (stop func()) {
	p := must(policy.Parse(fmt.Appendf(nil, "%sgroup g %d a b c\nquorum g", c.lines, quorum)))
	a := must(lone.New(lone.Options{Log: c, Keys: c.keys, Policy: p, PerDay: perDay, File: c.file, Transport: c}))
	ctx, cancel := context.WithCancel(c.t.Context())
	var g sync.WaitGroup
	g.Go(func() { a.Run(ctx, c.changed) })
	synctest.Wait()
	return func() { cancel(); g.Wait() }
}

func (c *city) grow(size uint64) {
	c.mu.Lock()
	c.published = must(checkpoint.Sign(checkpoint.Checkpoint{Origin: origin, Size: size, Root: c.history.Root(size)}, time.Now(), c.signer))
	c.mu.Unlock()
	c.changed <- struct{}{}
	synctest.Wait()
}

func (c *city) setFaults(faults map[string]string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.fault = faults
}

// after lets time pass, and wants a final head of a size with the lines of these witnesses.
func (c *city) after(d time.Duration, size uint64, by string) {
	c.t.Helper()
	<-time.After(d)
	synctest.Wait()
	_, final := c.Heads()
	head, _ := checkpoint.Unverified(final)
	got := ""
	for _, name := range []string{"a", "b", "c"} {
		got += strings.Repeat(name, strings.Count(string(final), "— "+name+" "))
	}
	if head.Size != size || got != by {
		c.t.Errorf("size %d is final by %q, want %d by %q", head.Size, got, size, by)
	}
}

// TestDailyRateHoldsAcrossRestarts has a log grow far more often than it may ask. After a restart a round takes two requests.
func TestDailyRateHoldsAcrossRestarts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCity(t)
		stop := c.run(3)
		c.grow(1)
		c.after(0, 1, "abc")
		for size := uint64(2); size <= 200; size++ {
			<-time.After(15 * time.Minute)
			if size%10 == 0 {
				stop()
				stop = c.run(3)
			}
			c.grow(size)
		}
		c.after(4*time.Hour, 200, "abc")
		asked := len(c.asked["a"])
		c.after(48*time.Hour, 200, "abc")
		stop()
		times := c.asked["a"]
		if len(times) != asked || asked < 3*perDay/2 {
			t.Errorf("%d requests in two busy days and %d in two quiet ones, want most of %d and none", asked, len(times)-asked, 2*perDay)
		}
		for i := perDay; i < len(times); i++ {
			if d := times[i].Sub(times[i-perDay]); d < 24*time.Hour {
				t.Fatalf("%d requests within %v, want at most %d a day", perDay+1, d, perDay)
			}
		}
	})
}

func TestI10OnlyAQuorumOfTrueCosignaturesIsFinal(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCity(t)
		c.setFaults(map[string]string{"b": "forges", "c": "down"})
		stop := c.run(2)
		c.grow(5)
		c.after(time.Hour, 0, "")
		c.setFaults(map[string]string{"b": "forges"})
		c.after(4*time.Hour, 5, "ac")
		if n := len(c.asked["a"]); n != 1 {
			t.Errorf("the witness that signed at once was asked %d times", n)
		}
		stop()

		c.setFaults(nil)
		defer c.run(3)() // The stored head does not meet this policy.
		c.after(4*time.Hour, 5, "abc")
	})
}
