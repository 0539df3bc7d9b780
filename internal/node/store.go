package node

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"time"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ledger/trillianstore"
	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/wake"
	"github.com/cityproof/cityproof/internal/peers/peerstore"
)

const (
	// storeTick is how often the writer renews its lease and tries failed writes again.
	storeTick = time.Second
	// Prefixes of names in the store's state.
	headPrefix, rootPrefix = "head/", "root/"
)

// shared is a member's log in a store, while this node is its writer.
type shared struct {
	*trillianstore.Writer
	lease *trillianstore.Lease // nil while the log is being moved there
	state map[string][]byte    // as the last writer left it
	// askFirst is set if the node must ask the witnesses for their newest head before the log
	// signs.
	askFirst bool
	stuck    atomic.Bool // the last Flush has failed
}

// trouble says why nothing can be signed now, or returns "". s may be nil.
func (s *shared) trouble() string {
	switch {
	case s.inDoubt() && s.lease.Unconfirmed():
		return trillianstore.ErrUnconfirmed.Error()
	case s.inDoubt():
		return "its database does not answer, and another machine may have taken over"
	case s != nil && s.stuck.Load():
		return "its store does not confirm writes: the node's log says why"
	}
	return ""
}

// inDoubt reports whether another machine may be the writer by now. s may be nil.
func (s *shared) inDoubt() bool { return s != nil && s.lease != nil && !s.lease.Held() }

// put stores state for the next writer. A witness waits for it, and a request must not cancel it
// halfway.
func (s *shared) put(name string, value []byte) error {
	return s.Put(context.Background(), name, value)
}

// shareHeads makes a witness's store agree with the heads that earlier writers signed.
func (s *shared) shareHeads(peers *peerstore.Store) error {
	heads := map[[sha256.Size]byte][]byte{}
	for name, value := range s.state {
		if text, ok := strings.CutPrefix(name, headPrefix); ok {
			key, err := hex.DecodeString(text)
			if err != nil || len(key) != sha256.Size {
				return fmt.Errorf("the store has a head named %q", name)
			}
			heads[[sha256.Size]byte(key)] = value
		}
	}
	return peers.Share(heads, func(key [sha256.Size]byte, value []byte) error {
		return s.put(headPrefix+hex.EncodeToString(key[:]), value)
	})
}

// PutRoot implements federation.RootStore.
func (s *shared) PutRoot(name string, file []byte) error { return s.put(rootPrefix+name, file) }

// ShareRoots makes a state directory and the store hold the same versions of root.json.
func (s *shared) ShareRoots(dir string) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	files, err := filepath.Glob(filepath.Join(dir, "*.json"))
	for _, file := range files {
		if name := rootPrefix + filepath.Base(file); err == nil && s.state[name] == nil {
			if s.state[name], err = os.ReadFile(file); err == nil {
				err = s.put(name, s.state[name])
			}
		}
	}
	for name, value := range s.state {
		if err == nil && strings.HasPrefix(name, rootPrefix) {
			err = durable.WriteFile(filepath.Join(dir, filepath.Base(name)), value, 0o600)
		}
	}
	return err
}

// flush repeats failed writes to the store until ctx ends.
func (m *member) flush(ctx context.Context, logger *slog.Logger) {
	for said := ""; ctx.Err() == nil; wake.Wait(ctx, storeTick, nil) {
		err := m.ledger.Flush(ctx)
		m.shared.stuck.Store(err != nil)
		switch {
		case err == nil && said != "":
			logger.Info("the store confirms writes again", slog.String("origin", m.origin))
			said = ""
		case err != nil && ctx.Err() == nil && err.Error() != said && !errors.Is(err, trillianstore.ErrFenced):
			logger.Error("the store does not confirm writes", slog.String("origin", m.origin), slog.Any("err", err))
			said = err.Error()
		}
	}
}

// keepLease renews a lease until it is lost or released.
func keepLease(ctx context.Context, lease *trillianstore.Lease, logger *slog.Logger) (release func()) {
	// Requests under way need the lease while the node stops.
	renewing, stop := context.WithCancel(context.WithoutCancel(ctx))
	done := make(chan struct{})
	go func() {
		defer close(done)
		tick := time.NewTicker(storeTick)
		defer tick.Stop()
		for failing := false; ; {
			select {
			case <-renewing.Done():
				return
			case <-lease.Lost():
				return
			case <-tick.C:
			}
			was := lease.Unconfirmed()
			err := lease.Renew(renewing)
			if err != nil && (!failing || was != lease.Unconfirmed()) && renewing.Err() == nil && !errors.Is(err, trillianstore.ErrFenced) {
				logger.Error("the database does not renew the lease", slog.Any("err", err))
			} else if err == nil && failing {
				logger.Info("the database renews the lease again")
			}
			failing = err != nil
		}
	}()
	return func() {
		stop()
		<-done
		_ = lease.Release(context.WithoutCancel(ctx)) // It ends by itself otherwise.
	}
}

// runShared runs a node whose logs are in a store. It is a standby until it gets the lease, and
// again when it loses it.
func runShared(ctx context.Context, cfg *config.Config, opts Options) (err error) {
	store, err := folder.OpenStore(cfg.Store)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, store.Close()) }()
	for err == nil && ctx.Err() == nil {
		var t *term
		if t, err = newNode(cfg, opts).standBy(ctx, store); t == nil {
			continue
		}
		if isAlone(ctx, store) {
			opts.Logger.Warn("the database has no synchronous standby: if it is lost, only the nodes' own disks have the log")
		}
		opts.Logger.Info("this node is the writer")
		if err == nil {
			n := newNode(cfg, opts)
			n.metrics.WatchStore(func() bool { return isAlone(ctx, store) })
			n.conditions.Watch(aloneSource(func() bool { return isAlone(ctx, store) }))
			err = t.run(ctx, n)
		}
		t.release()
	}
	return err
}

// isAlone reports whether the database says that it has no synchronous standby. Other alerts cover
// one that does not answer.
func isAlone(ctx context.Context, store *trillianstore.Store) bool {
	ctx, cancel := context.WithTimeout(ctx, storeTick)
	defer cancel()
	replicated, err := store.IsReplicated(ctx)
	return err == nil && !replicated
}

// aloneSource asks the database once a minute.
func aloneSource(ask func() bool) condition.Source {
	var asked time.Time
	var alone bool
	return func(r *condition.Report) {
		if time.Since(asked) >= time.Minute {
			asked = time.Now()
			alone = ask()
		}
		if alone {
			r.Add(condition.StoreAlone, "", "It confirms writes that no second server has. Start its standby. See cityproof-node help runbook#cityproofstorealone.")
		}
	}
}

// term is the time for which this node holds the lease.
type term struct {
	logs    map[string]*shared // by origin
	lost    <-chan struct{}
	release func()
}

// run runs a node until ctx ends or the lease is lost.
func (t *term) run(ctx context.Context, n *node) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	done := make(chan error, 1)
	go func() { done <- n.run(ctx, t.logs) }()
	select {
	case err := <-done:
		if !errors.Is(err, trillianstore.ErrFenced) {
			return err
		}
	case <-t.lost:
		cancel()
		if err := <-done; err != nil {
			n.opts.Logger.Warn("stopping", slog.Any("err", err))
		}
	}
	n.opts.Logger.Error("this node is no longer the writer", slog.Any("err", trillianstore.ErrFenced))
	return nil
}

// stepDownOnHalt ends the node once a member's disk has failed, so that a standby takes over.
func (m *member) stepDownOnHalt(ctx context.Context) error {
	select {
	case <-ctx.Done():
		return nil
	case <-m.db.Halted():
		return fmt.Errorf("stopping %s so that a standby can take over: %w", m.origin, m.db.Err())
	}
}
