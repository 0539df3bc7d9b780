package gossipnet_test

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/peer"

	gossipv1 "github.com/cityproof/cityproof/api/cityproof/gossip/v1"
	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/peers/gossip"
	"github.com/cityproof/cityproof/internal/peers/gossipnet"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// alone is an engine that reaches nobody, of the first city of an alliance.
func alone(t *testing.T, a *alliancetest.Alliance, edit func(*gossipnet.Options)) *gossipnet.Engine {
	t.Helper()
	cert, err := gossipnet.Certificate(alliancetest.Key("xx-secretariat tls"))
	if err != nil {
		t.Fatal(err)
	}
	opts := gossipnet.Options{
		Self: "xx-secretariat", Roster: func() *roster.Roster { return a.Roster }, Certificate: cert, Origins: []string{a.Cities["xx-secretariat"].Origin},
		Dial: func(context.Context, string) (net.Conn, error) { return nil, errors.New("nobody is there") },
		Prove: func(context.Context, string, gossip.Question) (*proof.Hash, []proof.Hash, error) {
			return nil, nil, errors.New("nobody answers")
		},
	}
	edit(&opts)
	return gossipnet.New(opts)
}

func found(t *testing.T) *alliancetest.Alliance {
	t.Helper()
	var cities []*alliancetest.City
	for _, id := range []string{"xx-secretariat", "nl-kanaalstad", "jp-minato", "kr-busan"} {
		cities = append(cities, alliancetest.NewCity(t, id))
	}
	return alliancetest.Found(t, cities...)
}

// soon fails the test if f does not return.
func soon(t *testing.T, what string, f func()) {
	t.Helper()
	done := make(chan struct{})
	go func() { defer close(done); f() }()
	select {
	case <-done:
	case <-time.After(10 * time.Second):
		t.Fatalf("%s: others wait", what)
	}
}

// copied is a log of which a node holds a copy up to a size.
type copied struct {
	log     *alliancetest.City
	history *alliancetest.Tree
	size    uint64
}

func (c *copied) serve(t *testing.T, o *gossipnet.Options) {
	o.Held = func(origin string) []byte {
		if origin != c.log.Origin || c.size == 0 {
			return nil
		}
		return c.log.Note(t, c.size, c.history.Root(c.size), alliancetest.FoundedAt)
	}
	o.RootHere = func(_ context.Context, _ string, size uint64) (proof.Hash, error) { return c.history.Root(size), nil }
	o.ProveHere = func(_ context.Context, _ string, small, large uint64) ([]proof.Hash, error) {
		return c.history.Consistency(small, large), nil
	}
}

// T-15: a head of another history is evidence once this node's own copy covers it, whoever else answers.
func TestT15HeadsAreComparedWithTheOwnCopy(t *testing.T) {
	a := found(t)
	log, fork := a.Cities["kr-busan"], alliancetest.NewTree(60, "fork")
	for name, c := range map[string]struct{ before, shown uint64 }{
		"a smaller head at once":              {50, 30},
		"a larger one when the copy is there": {20, 30},
		"one that came before the copy":       {0, 30},
	} {
		held := &copied{log, alliancetest.NewTree(60, "truth"), c.before}
		var proofs []gossip.Proof
		e := alone(t, a, func(o *gossipnet.Options) {
			held.serve(t, o)
			o.Evidence = func(p gossip.Proof) { proofs = append(proofs, p) }
		})
		e.Grown(log.Origin)
		e.Learn(log.Note(t, c.shown, fork.Root(c.shown), alliancetest.FoundedAt))
		if got := len(proofs); got != 0 != (c.before > c.shown) {
			t.Errorf("%s: %d proofs at size %d", name, got, c.before)
		}
		held.size = 60
		e.Grown(log.Origin)
		if len(proofs) != 1 {
			t.Fatalf("%s: %d proofs, want 1", name, len(proofs))
		}
		p, err := evidence.Parse(proofs[0].Bytes)
		if err != nil {
			t.Fatal(err)
		}
		if f, err := p.Verify(a.Roster.EvidenceKeys()); err != nil || f.Kind != evidence.Rewritten || f.Accused != evidence.AccusedLog {
			t.Errorf("%s: the proof says %v, %v", name, f, err)
		}
	}
}

// asMember is the context of a call by a member of the alliance.
func asMember(t *testing.T, id string) context.Context {
	t.Helper()
	shown, err := gossipnet.Certificate(alliancetest.Key(id + " tls"))
	if err != nil {
		t.Fatal(err)
	}
	cert, err := x509.ParseCertificate(shown.Certificate[0])
	if err != nil {
		t.Fatal(err)
	}
	state := tls.ConnectionState{ServerName: "gossip.cityproof.invalid", PeerCertificates: []*x509.Certificate{cert}}
	return peer.NewContext(t.Context(), &peer.Peer{AuthInfo: credentials.TLSInfo{State: state}})
}

// What reads a disk or tells somebody may take long: nobody else waits for it.
func TestNobodyWaitsForASlowDisk(t *testing.T) {
	a := found(t)
	log, truth, fork := a.Cities["kr-busan"], alliancetest.NewTree(60, "truth"), alliancetest.NewTree(60, "fork")
	for name, slow := range map[string]func(o *gossipnet.Options, wait func()){
		"Held": func(o *gossipnet.Options, wait func()) {
			held := o.Held
			o.Held = func(origin string) []byte { wait(); return held(origin) }
		},
		"RootHere": func(o *gossipnet.Options, wait func()) {
			o.RootHere = func(context.Context, string, uint64) (proof.Hash, error) { wait(); return truth.Root(30), nil }
		},
		"Kept":     func(o *gossipnet.Options, wait func()) { o.Kept = func(string) [][]byte { wait(); return nil } },
		"Evidence": func(o *gossipnet.Options, wait func()) { o.Evidence = func(gossip.Proof) { wait() } },
		"Own": func(o *gossipnet.Options, wait func()) {
			o.Origins, o.Own = []string{log.Origin}, func([]byte) { wait() }
		},
	} {
		waiting, release := make(chan struct{}, 10), make(chan struct{})
		e := alone(t, a, func(o *gossipnet.Options) {
			(&copied{log, truth, 60}).serve(t, o)
			slow(o, func() { waiting <- struct{}{}; <-release })
		})
		ctx, done := asMember(t, "jp-minato"), make(chan error, 1)
		go func() {
			e.Grown(log.Origin)
			e.Learn(log.Note(t, 30, fork.Root(30), alliancetest.FoundedAt))
			_, err := gossipnet.NewServer(e).GetHead(ctx, &gossipv1.GetHeadRequest{Origin: log.Origin})
			done <- err
		}()
		soon(t, name+" is called", func() { <-waiting })
		soon(t, name, func() { e.Size("") })
		close(release)
		if err := <-done; err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// A log whose proofs do not come holds up no other log's, however many heads of it are shown.
func TestSlowLogHoldsUpNoOther(t *testing.T) {
	a := found(t)
	slow, quick := a.Cities["kr-busan"], a.Cities["jp-minato"]
	asked := make(chan string, 100)
	e := alone(t, a, func(o *gossipnet.Options) {
		o.Prove = func(ctx context.Context, origin string, _ gossip.Question) (*proof.Hash, []proof.Hash, error) {
			asked <- origin
			if origin == slow.Origin {
				<-ctx.Done()
			}
			return nil, nil, errors.New("there is no proof")
		}
	})
	for size := uint64(1); size < 60; size++ {
		e.Learn(slow.Note(t, size, proof.Hash{byte(size)}, alliancetest.FoundedAt))
	}
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan struct{})
	go func() { defer close(done); e.Run(ctx) }()
	soon(t, "the slow log", func() {
		for <-asked != slow.Origin {
		}
	})
	for size := uint64(1); size < 4; size++ {
		e.Learn(quick.Note(t, size, proof.Hash{byte(size)}, alliancetest.FoundedAt))
	}
	soon(t, "the other log", func() {
		for <-asked != quick.Origin {
		}
	})
	cancel()
	<-done
}

// A node that has not read the registry yet knows nobody, and says so.
func TestWithoutARosterNobodyIsKnown(t *testing.T) {
	a := found(t)
	e := alone(t, a, func(o *gossipnet.Options) { o.Roster = func() *roster.Roster { return nil } })
	log := a.Cities["kr-busan"]
	e.Learn(log.Note(t, 3, proof.Hash{3}, alliancetest.FoundedAt))
	if e.Known(alliancetest.Public("kr-busan tls")) {
		t.Error("a member is known")
	}
	if note, err := e.Head(t.Context(), log.ID, log.Origin, nil); err == nil {
		t.Errorf("Head = %q, want an error", note)
	}
}

// A city that lost its disk recovers the head that GetHead names. A thief can show a larger one.
func TestI2GetHeadPrefersWhatThisNodeSigned(t *testing.T) {
	a := found(t)
	log := a.Cities["kr-busan"]
	signed := log.Note(t, 5, proof.Hash{5}, alliancetest.FoundedAt)
	e := alone(t, a, func(o *gossipnet.Options) { o.Kept = func(string) [][]byte { return [][]byte{signed} } })
	e.Learn(log.Note(t, 9, proof.Hash{9}, alliancetest.FoundedAt))
	got, err := gossipnet.NewServer(e).GetHead(asMember(t, "jp-minato"), &gossipv1.GetHeadRequest{Origin: log.Origin})
	if head, _ := checkpoint.Unverified(got.GetNote()); err != nil || head.Size != 5 {
		t.Errorf("GetHead = size %d, %v, want 5", head.Size, err)
	}
}

func TestHeadOpensNoConnectionAfterRunHasReturned(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := found(t)
		var calls atomic.Int64
		e := alone(t, a, func(o *gossipnet.Options) {
			o.Dial = func(context.Context, string) (net.Conn, error) {
				calls.Add(1)
				return nil, errors.New("nobody is there")
			}
		})
		callsForAHead := func() int64 {
			synctest.Wait()
			before := calls.Load()
			if _, err := e.Head(t.Context(), "nl-kanaalstad", a.Cities["jp-minato"].Origin, nil); err == nil {
				t.Error("Head succeeded without a peer")
			}
			return calls.Load() - before
		}
		if callsForAHead() == 0 {
			t.Error("Head called nobody before the engine had stopped")
		}
		ctx, cancel := context.WithCancel(t.Context())
		cancel()
		e.Run(ctx)
		if n := callsForAHead(); n != 0 {
			t.Fatalf("Head opened %d connections after Run had returned, want none", n)
		}
	})
}
