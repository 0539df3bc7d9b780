package node

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/ledger/logstore"
	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/ledger/trillianstore"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/outbox"
	"github.com/cityproof/cityproof/internal/node/wake"
	"github.com/cityproof/cityproof/internal/serve/tileserver"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// standbyPoll is how often a standby looks for new entries and for a free lease.
const standbyPoll = 500 * time.Millisecond

// standby keeps copies of a node's logs up to date while another machine writes them.
type standby struct {
	cfg    *config.Config
	store  *trillianstore.Store
	logger *slog.Logger
	copies []*logCopy
}

// logCopy is one member's log on a standby.
type logCopy struct {
	*ledger.Copy
	cfg     config.Member
	origin  string
	machine string // empty until the store is known to have the log
	state   *signingkey.State
	db      *pebbledb.DB
	log     *logstore.Log
	stale   bool // the data must go
	retired bool
}

func openStandby(ctx context.Context, cfg *config.Config, store *trillianstore.Store, logger *slog.Logger) (*standby, error) {
	s := &standby{cfg: cfg, store: store, logger: logger}
	for _, m := range cfg.Members {
		c := &logCopy{cfg: m}
		s.copies = append(s.copies, c)
		if err := c.open(ctx, logger); err != nil {
			return nil, errors.Join(fmt.Errorf("opening %s: %w", m.City, err), s.close())
		}
	}
	return s, nil
}

func (c *logCopy) open(ctx context.Context, logger *slog.Logger) (err error) {
	if c.origin, err = c.cfg.Origin(); err != nil {
		return err
	}
	if c.state, err = signingkey.OpenState(c.cfg.State); errors.Is(err, signingkey.ErrLocked) {
		return fmt.Errorf("%w: is this node running?", err)
	} else if err != nil {
		return err
	}
	if err = os.RemoveAll(c.staleDir()); err != nil {
		return err
	}
	if c.db, err = pebbledb.Open(c.cfg.Data, pebbledb.Options{Logger: logger}); err != nil {
		return err
	}
	if c.log, err = logstore.Open(c.db, logstore.Options{PureIdentity: true, Logger: logger}); err != nil {
		return fmt.Errorf("%w: move %s away, and the node copies the log from the store", err, c.cfg.Data)
	}
	c.Copy, err = ledger.OpenCopy(ctx, c.origin, c.db, c.log, c.state.Last(), logger)
	return err
}

func (c *logCopy) staleDir() string { return c.cfg.Data + ".stale" }

// close closes the copies, and throws the stale ones away.
func (s *standby) close() (err error) {
	for _, c := range s.copies {
		if c.log != nil {
			c.log.Close()
		}
		if c.db != nil {
			err = errors.Join(err, c.db.Close())
		}
		if c.stale {
			s.logger.Warn("the copy on this disk is made again", slog.String("origin", c.origin), slog.Any("why", ledger.ErrStale))
			// A crash must not leave half of it.
			err = errors.Join(err, os.Rename(c.cfg.Data, c.staleDir()))
		}
		if c.state != nil {
			err = errors.Join(err, c.state.Close())
		}
	}
	return err
}

// enrol names this machine. With a store, a copied or empty state directory is safe to use, but
// needs a name of its own.
func (c *logCopy) enrol() (err error) {
	if c.machine, err = folder.Machine(c.cfg); err != nil || c.machine != "" && c.state.Foreign() == nil {
		return err
	}
	c.machine = newMachineName()
	if err := errors.Join(folder.SetMachine(c.cfg, c.machine), c.state.Close()); err != nil {
		return err
	}
	c.state = nil
	if _, _, err = signingkey.Adopt(c.cfg.State); err == nil {
		c.state, err = signingkey.OpenState(c.cfg.State)
	}
	return err
}

func newMachineName() string {
	host, _ := os.Hostname() // It only helps the operator.
	return host + "/" + rand.Text()[:12]
}

// follow brings a copy up to a head of the store, and keeps the store's note as the last signed
// one.
func (c *logCopy) follow(ctx context.Context, log *trillianstore.Log, head checkpoint.Checkpoint) error {
	err := c.Follow(ctx, log, head, log.Signed)
	if c.stale = errors.Is(err, ledger.ErrStale); err != nil {
		return err
	}
	note, last := c.Ledger().Published(), c.state.Last()
	if last == nil {
		return c.state.Swap(note.Note)
	}
	own, err := checkpoint.Unverified(last)
	if err != nil || own.Size > note.Checkpoint.Size || bytes.Equal(last, note.Note) {
		return err
	}
	if root, err := c.log.Root(ctx, own.Size); err != nil || root != own.Root {
		return errors.Join(err, fmt.Errorf("this machine has signed another root at size %d than the store has: see cityproof-node help runbook#two-histories", own.Size))
	}
	return c.state.Swap(note.Note)
}

// update follows the signed part of every log. It returns why this node can't be their writer now,
// or "".
func (s *standby) update(ctx context.Context) (why string, err error) {
	for _, c := range s.copies {
		ask, cancel := context.WithTimeout(ctx, trillianstore.LeaseTime)
		log, err := s.store.Log(ask, c.origin)
		cancel()
		if errors.Is(err, trillianstore.ErrNoLog) {
			err = fmt.Errorf("%w: check store.database, or stop the node that has the log and run cityproof-node move-store --to trillian there. "+
				"If you have moved the log back to this disk, remove store: from the settings", err)
		}
		if err == nil && c.machine == "" {
			if err = c.enrol(); err != nil {
				return "", fmt.Errorf("%w: %w", errState, err)
			}
		}
		var signed checkpoint.Checkpoint
		if err == nil {
			signed, err = checkpoint.Unverified(log.Signed)
		}
		if err == nil {
			err = c.follow(ctx, log, signed)
		}
		if err == nil && log.Holder != c.machine && !c.retired {
			err = folder.Retire(c.cfg)
			c.retired = err == nil
		}
		switch {
		case err != nil:
			return "", fmt.Errorf("%s: %w", c.origin, err)
		case log.Leased:
			why = "another machine is the writer"
		case why == "" && c.cfg.Root == "" && log.Holder != c.machine:
			why = writerGone + ", and no witness can say what this lone log signed last: to take over here, run cityproof-node adopt"
		}
	}
	return why, nil
}

// writerGone begins a standby's reason if no machine has the lease.
const writerGone = "the writer is gone"

// errState ends a standby.
var errState = errors.New("preparing the state directory")

// take takes the lease, and copies what the last writer had decided and not signed.
func (s *standby) take(ctx context.Context) (_ *term, err error) {
	var claims []trillianstore.Claim
	for _, c := range s.copies {
		claims = append(claims, trillianstore.Claim{Origin: c.origin, Machine: c.machine, TakeOver: c.cfg.Root != ""})
	}
	lease, err := s.store.Take(ctx, claims...)
	if err != nil {
		return nil, err
	}
	t := &term{logs: map[string]*shared{}, lost: lease.Lost(), release: keepLease(ctx, lease, s.logger)}
	for _, c := range s.copies {
		log := &shared{lease: lease, askFirst: c.cfg.Root != ""}
		if log.Writer, err = lease.Writer(ctx, c.origin); err == nil {
			err = c.follow(ctx, log.Log, log.Head)
		}
		if err == nil {
			log.state, err = log.State(ctx)
		}
		if err == nil {
			c.retired, err = false, folder.SetWriter(c.cfg, s.cfg.Now())
		}
		if err != nil {
			t.release()
			return nil, fmt.Errorf("taking over %s: %w", c.origin, err)
		}
		t.logs[c.origin] = log
	}
	return t, nil
}

// await follows the logs until this node has their lease. It returns nil if ctx ends, or if a copy
// must be made again.
func (s *standby) await(ctx context.Context, say func(why string, isTrouble bool)) (*term, error) {
	unfit := admin.Check(s.cfg) // A node that can't sign must not keep the lease from one that can.
	if unfit != nil {
		s.logger.Warn("this node only reads, and will not take over", slog.Any("why", unfit))
	}
	_, err := os.Stat(s.cfg.Members[0].Keys.LogEd25519)
	lacksSomeKeys := unfit != nil && err == nil // A machine with some keys is meant to take over.
	for said := ""; ctx.Err() == nil; wake.Wait(ctx, standbyPoll, nil) {
		why, err := s.update(ctx)
		if why == "" && unfit != nil {
			why = writerGone
		}
		if unfit != nil {
			why += ", and this node lacks the keys to take over"
		}
		if err == nil && why == "" {
			var t *term
			if t, err = s.take(ctx); err == nil {
				return t, nil
			} else if errors.Is(err, trillianstore.ErrLeased) {
				continue
			}
		}
		if errors.Is(err, errState) || errors.Is(err, pebbledb.ErrHalted) {
			return nil, err
		}
		if errors.Is(err, ledger.ErrStale) || ctx.Err() != nil {
			break
		}
		if err != nil {
			say(publicCause(err), true)
			if why = err.Error(); why != said {
				s.logger.Error("the standby can't follow the store", slog.Any("err", err))
			}
		} else if say(why, lacksSomeKeys); why != said {
			s.logger.Info("this node is a standby", slog.String("why", why))
		}
		said = why
	}
	return nil, nil
}

// publicCause describes a standby's error for visitors. The error itself can name private hosts, so
// only the log has it.
func publicCause(err error) string {
	if errors.Is(err, trillianstore.ErrUnconfirmed) {
		return trillianstore.ErrUnconfirmed.Error()
	}
	return "it can't follow its store: see the node's error output"
}

// standBy serves the logs' own files until await returns. Pages, the API and the witness need the
// writer.
func (n *node) standBy(ctx context.Context, store *trillianstore.Store) (t *term, err error) {
	s, err := openStandby(ctx, n.cfg, store, n.opts.Logger)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, s.close()) }()
	var why atomic.Pointer[string]
	var troubled atomic.Bool
	why.Store(new("it is copying the log"))
	n.metrics.WatchStandby(troubled.Load)
	defer n.watchStandby(ctx, func() (string, bool) { return *why.Load(), troubled.Load() })()
	mux, files := http.NewServeMux(), tileserver.New(n.gate, n.opts.Logger)
	unavailable := func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Cache-Control", "no-store")
		http.Error(w, "this node is a standby: "+*why.Load(), http.StatusServiceUnavailable)
	}
	for _, c := range s.copies {
		files.Standby(mux, c.cfg.BasePath, c.Ledger())
		n.copies = append(n.copies, c.cfg)
	}
	mux.HandleFunc("GET /healthz", serveAlive)
	mux.HandleFunc("/", unavailable)
	err = n.serveWhile(ctx, n.publicHandler(mux), func(serving context.Context, addr net.Addr) (err error) {
		if n.opts.Ready != nil {
			if err := n.opts.Ready(Addresses{HTTP: addr.String()}); err != nil {
				return err
			}
		}
		t, err = s.await(serving, func(text string, isTrouble bool) { why.Store(&text); troubled.Store(isTrouble) })
		return err
	})
	return t, err
}

// watchStandby keeps a standby's list of conditions until stop is called.
func (n *node) watchStandby(ctx context.Context, state func() (why string, isTrouble bool)) (stop func()) {
	server := n.server()
	n.conditions.Watch(func(r *condition.Report) {
		switch why, isTrouble := state(); {
		case strings.HasPrefix(why, writerGone):
			r.Add(condition.NoWriter, "", "Nobody can publish: "+why+". See cityproof-node help runbook#cityproofnowriter.")
		case isTrouble:
			r.Add(condition.StandbyStuck, "", sentence(why)+" "+server.Output())
		default:
			r.Note("This node is a standby: " + why + ".")
		}
	})
	ctx, cancel := context.WithCancel(ctx)
	box := outbox.New(n.cfg, n.opts.Logger)
	var g sync.WaitGroup
	g.Go(func() { box.Run(ctx) })
	g.Go(func() { n.keepConditions(ctx, box) })
	return func() {
		cancel()
		g.Wait()
	}
}
