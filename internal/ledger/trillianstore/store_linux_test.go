package trillianstore_test

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"net"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/trillian"
	"google.golang.org/grpc"

	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/ledger/trillianstore"
	"github.com/cityproof/cityproof/internal/testkit/postgres"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

const origin = "town.example/log"

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// world is a real PostgreSQL with a fake of Trillian, and one empty log. Package integration has the real Trillian.
type world struct {
	*trillianstore.Store
	t    *testing.T
	db   *postgres.Server
	tree *fakeTrillian
	down atomic.Bool // Trillian
}

func newWorld(t *testing.T) *world {
	t.Helper()
	t.Parallel()
	w := &world{t: t, db: postgres.Start(t), tree: &fakeTrillian{}}
	server := grpc.NewServer(grpc.UnaryInterceptor(func(ctx context.Context, req any, _ *grpc.UnaryServerInfo, next grpc.UnaryHandler) (any, error) {
		if w.down.Load() {
			return nil, errors.New("down")
		}
		return next(ctx, req)
	}))
	trillian.RegisterTrillianLogServer(server, w.tree)
	trillian.RegisterTrillianAdminServer(server, w.tree)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	check(t, err)
	go func() { _ = server.Serve(l) }()
	w.Store, err = trillianstore.Open(trillianstore.Options{Database: postgres.URL(w.db), Trillian: l.Addr().String()})
	check(t, err)
	t.Cleanup(func() {
		check(t, w.Close())
		server.Stop()
	})
	created, err := w.Create(t.Context(), origin, "a")
	check(t, err)
	if _, err := w.Log(t.Context(), origin); !errors.Is(err, trillianstore.ErrNoLog) {
		t.Fatalf("before the move is finished, Log = %v", err)
	}
	check(t, created.Finish(t.Context()))
	return w
}

// take makes a machine the writer, as if the last lease had ended.
func (w *world) take(machine string) (*trillianstore.Lease, *trillianstore.Writer) {
	w.t.Helper()
	w.db.Exec("UPDATE cityproof_log SET until = now()")
	lease, err := w.Take(w.t.Context(), trillianstore.Claim{Origin: origin, Machine: machine, TakeOver: true})
	check(w.t, err)
	writer, err := lease.Writer(w.t.Context(), origin)
	check(w.t, err)
	return lease, writer
}

// commitOf returns the commit that adds all but the first few entries. Each is its own body.
func commitOf(first int, entries ...string) ledger.Commit {
	c := ledger.Commit{First: uint64(first)}
	var tree proof.Range
	for _, e := range entries {
		tree.Append(proof.LeafHash([]byte(e)))
		c.Leaves = append(c.Leaves, ledger.Leaf{Entry: []byte(e), Void: e == "void", Erases: e == "notice"})
	}
	c.Leaves, c.Root = c.Leaves[first:], tree.Root()
	c.Files = func(yield func(ledger.File, error) bool) {
		for i := first; i < len(entries); i++ {
			if !yield(ledger.File{Sum: sha256.Sum256([]byte(entries[i])), Entry: uint64(i), Content: []byte(entries[i])}, nil) {
				return
			}
		}
	}
	return c
}

func (w *world) files() (out string) {
	w.t.Helper()
	log, err := w.Log(w.t.Context(), origin)
	check(w.t, err)
	for index := range uint64(10) {
		for f, err := range log.Files(w.t.Context(), index, index+1) {
			check(w.t, err)
			out += fmt.Sprintf("%d:%s ", index, f.Content)
		}
	}
	return out
}

func TestI2FormerWriterStoresNothing(t *testing.T) {
	w, ctx := newWorld(t), t.Context()
	lease, former := w.take("a")
	check(t, former.Commit(ctx, commitOf(0, "one")))
	if _, err := w.Take(ctx, trillianstore.Claim{Origin: origin, Machine: "b", TakeOver: true}); lease.Held() && !errors.Is(err, trillianstore.ErrLeased) {
		t.Fatalf("while the lease lasts, Take = %v", err)
	}
	_, next := w.take("b")
	for what, err := range map[string]error{
		"Commit": former.Commit(ctx, commitOf(1, "one", "two")),
		"Swap":   former.Swap(ctx, []byte("a note")),
		"Put":    former.Put(ctx, "head", []byte("a head")),
		"Erase":  former.Erase(ctx, ledger.File{Sum: sha256.Sum256([]byte("one")), ErasedBy: new(uint64(1))}),
		"Drop":   former.Drop(ctx),
		"Renew":  lease.Renew(ctx),
	} {
		if !errors.Is(err, trillianstore.ErrFenced) {
			t.Errorf("%s = %v, want ErrFenced", what, err)
		}
	}
	<-lease.Lost()
	state, err := next.State(ctx)
	if files := w.files(); err != nil || len(state) > 0 || files != "0:one " {
		t.Errorf("the store has the state %q and the files %q: %v", state, files, err)
	}
	check(t, next.Commit(ctx, commitOf(1, "one", "other")))
}

func TestOnlyTheLastWriterTakesALoneLog(t *testing.T) {
	w := newWorld(t)
	if _, err := w.Take(t.Context(), trillianstore.Claim{Origin: origin, Machine: "b"}); !errors.Is(err, trillianstore.ErrLeased) {
		t.Errorf("another machine: %v", err)
	}
	_, err := w.Take(t.Context(), trillianstore.Claim{Origin: origin, Machine: "a"})
	check(t, err)
}

func TestNextWriterFinishesWhatWasDecided(t *testing.T) {
	w := newWorld(t)
	_, dying := w.take("a")
	w.down.Store(true)
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan error)
	go func() { done <- dying.Commit(ctx, commitOf(0, "void", "notice", "void")) }()
	w.db.Await("SELECT size = 3 FROM cityproof_log")
	cancel()
	if err := <-done; err == nil {
		t.Fatal("a commit ends without Trillian")
	}
	w.down.Store(false)
	_, next := w.take("b")
	leaves, err := next.Leaves(t.Context(), 0, 10)
	if got := fmt.Sprint(leaves); err != nil || got != fmt.Sprint(commitOf(0, "void", "notice", "void").Leaves) {
		t.Errorf("Leaves = %s, %v", got, err)
	}
}

// A commit that is cancelled while it waits for the standby looks like a success, and so does a retry that writes nothing.
func TestI1CommitCountsOnlyOnceTheStandbyHasIt(t *testing.T) {
	w := newWorld(t)
	_, writer := w.take("a")
	standby := w.db.Standby(true)
	standby.Crash()
	done := make(chan error)
	go func() { done <- writer.Commit(t.Context(), commitOf(0, "one")) }()
	for range 2 { // Each round finds a new transaction waiting.
		w.db.Await("SELECT bool_or(pg_cancel_backend(pid)) IS TRUE FROM pg_stat_activity WHERE wait_event = 'SyncRep'")
		w.db.Await("SELECT size = 1 FROM cityproof_log")
		select {
		case err := <-done:
			t.Fatalf("without the standby, Commit = %v", err)
		case <-time.After(300 * time.Millisecond):
		}
	}
	if len(w.tree.all()) != 0 {
		t.Error("Trillian was told of a commit that may be lost")
	}
	standby.Restart()
	check(t, <-done)
	standby.Await("SELECT size = 1 FROM cityproof_log")
}

func TestCommitFailsIfTrillianHasOtherEntries(t *testing.T) {
	w := newWorld(t)
	_, writer := w.take("a")
	_, err := w.tree.AddSequencedLeaves(t.Context(), &trillian.AddSequencedLeavesRequest{Leaves: []*trillian.LogLeaf{{LeafValue: []byte("a stranger's")}}})
	check(t, err)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	if err := writer.Commit(ctx, commitOf(0, "one")); !errors.As(err, new(*trillianstore.RootError)) {
		t.Errorf("Commit = %v, want a *RootError", err)
	}
}
