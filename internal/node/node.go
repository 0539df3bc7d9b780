package node

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"
	"google.golang.org/grpc"

	"github.com/cityproof/cityproof/internal/audit/network"
	"github.com/cityproof/cityproof/internal/node/backup"
	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/growing"
	"github.com/cityproof/cityproof/internal/node/https"
	"github.com/cityproof/cityproof/internal/node/telemetry"
	"github.com/cityproof/cityproof/internal/serve/priority"
	"github.com/cityproof/cityproof/internal/serve/tileserver"
	"github.com/cityproof/cityproof/internal/serve/web"
)

// Options are what a node gets from its process.
type Options struct {
	Version string
	Logger  *slog.Logger
	Level   *slog.LevelVar
	// Network is where the node listens and calls other nodes; nil is the machine's.
	Network network.Network
	// Reload tells (SIGHUP) when to read trust and certificates again; may be nil.
	Reload <-chan os.Signal
	// Ready is called once the public ports answer; its error ends the node. May be
	// nil. It is called again whenever the node has opened its logs anew.
	Ready func(Addresses) error
	// Desks answers for the host name of Config.Desks. It is nil unless Config.DesksFolder is set.
	Desks Desks
	// DesksBackup lets a pilot back up the gate that it runs.
	DesksBackup backup.Desks

	started *config.Snapshot // nil for a configuration without a file
}

// Addresses are what a running node listens on, with the ports that the kernel
// chose.
type Addresses struct {
	HTTP string `json:"http"`
	GRPC string `json:"grpc"`
}

// stopTimeout is how long requests under way may take once the node was told to
// stop.
const stopTimeout = 15 * time.Second

// Run opens the members, serves them until ctx ends, and closes them. It returns
// nil after an orderly end.
func Run(ctx context.Context, cfg *config.Config, opts Options) error {
	for _, warning := range cfg.Warnings() {
		opts.Logger.Warn("the configuration is of the first release", slog.String("advice", warning))
	}
	if cfg.File() != "" {
		opts.started = cfg.Snapshot()
	}
	for {
		err := runOnce(ctx, cfg, opts)
		if !errors.Is(err, errRoomAgain) && !errors.Is(err, backup.ErrReadable) {
			return err
		}
		if ctx.Err() != nil {
			return nil
		}
		opts.Logger.Info("the node opens its stores again", slog.Any("why", err))
	}
}

func runOnce(ctx context.Context, cfg *config.Config, opts Options) error {
	if cfg.Store.IsSet() {
		return runShared(ctx, cfg, opts)
	}
	if err := folder.CheckEmbedded(cfg.WithoutCities()); err != nil {
		return err
	}
	if cfg.Cities != "" {
		return runPilot(ctx, cfg, opts)
	}
	n := newNode(cfg, opts)
	if err := n.awaitRoot(ctx); err != nil || ctx.Err() != nil {
		return err
	}
	return n.run(ctx, nil)
}

func newNode(cfg *config.Config, opts Options) *node {
	n := &node{cfg: cfg, opts: opts, metrics: telemetry.New(opts.Version), gate: priority.New()}
	n.metrics.WatchConditions(n.conditions.Counts)
	if opts.started != nil {
		server := n.server()
		n.conditions.Watch(func(r *condition.Report) { reportWaitingSettings(r, opts.started, server) })
	}
	return n
}

// run serves the members. logs holds the logs that are in a store, by origin.
func (n *node) run(ctx context.Context, logs map[string]*shared) (err error) {
	directory, err := folder.Directory(n.cfg)
	if err != nil {
		return err
	}
	saved := n.openBackup(ctx)
	if n.members, err = openMembers(ctx, n.cfg, logs, n.self, saved, n.opts); err != nil {
		n.backup.Close(ctx)
		return n.backup.Explain(err)
	}
	defer func() {
		n.backup.Close(ctx)
		err = errors.Join(n.backup.Explain(err), n.members.close())
	}()
	n.indexers = n.openIndexes(directory)
	defer func() {
		for _, x := range n.indexers {
			err = errors.Join(err, x.index.Close())
		}
	}()
	return n.serve(ctx)
}

// node is a running server.
type node struct {
	cfg     *config.Config
	opts    Options
	members *members
	metrics *telemetry.Metrics
	gate    *priority.Gate // for readers on all public ports
	tls     *https.Certificates

	conditions condition.List             // what is wrong with it
	backup     *backup.Runner             // nil on a standby
	mail       atomic.Pointer[mailTrial]  // nil until the list is kept
	desks      atomic.Pointer[desksTrial] // nil unless it serves desks
	tried      pagesTrial                 // says whether its pages are served

	heldPort *heldPort // a pilot's web port, which outlives the node; otherwise nil
	self     *ownPort  // reaches heldPort

	indexers []*indexer
	copies   []config.Member // of a standby, which opens no members
	mounts   growing.List[mount]
	towns    *towns    // nil unless it runs a pilot
	inviter  *inviter  // likewise
	home     *web.Site // the first member's pages
}

func (n *node) watch(m *member) {
	if m.site != nil {
		n.metrics.WatchPages(m.origin, m.site.index.Available)
	}
	n.metrics.WatchScrub(m.origin, m.scrubState)
	n.metrics.WatchDisk(m.origin, m.freeBytes)
	m.role.watch(n.metrics)
	n.metrics.WatchLog(m.origin, func() telemetry.LogState {
		size, published, queued := m.ledger.State()
		return telemetry.LogState{Size: size, PublishedSize: published, QueuedLeaves: queued, ReadOnly: m.ledger.ReadOnly() != "" && !m.hasLeftHost()}
	})
}

func (n *node) serve(ctx context.Context) error {
	if err := n.openCertificates(); err != nil {
		return err
	}
	httpListener, err := n.listenHTTP(ctx)
	if err != nil {
		return err
	}
	grpcListener, err := n.listen(ctx, n.cfg.GRPC.Listen)
	if err != nil {
		return errors.Join(err, httpListener.Close())
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	g, ctx := errgroup.WithContext(ctx)
	if err = n.start(ctx, g, httpListener, grpcListener); err != nil {
		cancel()
		return errors.Join(err, g.Wait(), httpListener.Close(), grpcListener.Close())
	}
	n.opts.Logger.Info("node is up", slog.String("http", httpListener.Addr().String()), slog.String("grpc", grpcListener.Addr().String()))
	if n.opts.Ready != nil {
		g.Go(func() error {
			return n.opts.Ready(Addresses{httpListener.Addr().String(), grpcListener.Addr().String()})
		})
	}
	err = g.Wait()
	if errors.Is(err, errStopped) {
		n.opts.Logger.Info("node has stopped")
		return nil
	}
	return err
}

// errStopped ends the group when the node was told to stop.
var errStopped = errors.New("stopped")

func (n *node) start(ctx context.Context, g *errgroup.Group, httpListener, grpcListener net.Listener) error {
	api := n.newAPI(grpcListener.Addr().String())
	conn, inProcess, err := api.dial()
	if err != nil {
		return err
	}
	l := &launcher{node: n, group: g, api: api, conn: conn, mux: http.NewServeMux(), files: tileserver.New(n.gate, n.opts.Logger), serving: make(chan struct{})}
	handler, err := l.launchAll(ctx, httpListener.Addr())
	if err != nil {
		return err
	}
	privates, err := n.openPrivate(ctx)
	if err != nil {
		return err
	}
	// The setup is complete. Only serving can fail now.
	g.Go(func() error { return api.internal.Serve(inProcess) })
	g.Go(func() error { return api.public.Serve(grpcListener) })
	public := n.httpServer(n.routeDesks(handler))
	g.Go(func() error { return serveHTTP(public, n.tls.Wrap(httpListener)) })
	for _, p := range privates {
		g.Go(func() error { return p.serve(p.Listener) })
	}
	g.Go(func() error { return n.reloads(ctx) })
	g.Go(func() error { n.tls.Keep(ctx); return nil })
	n.conditions.Watch(n.tls.Report)
	g.Go(func() error { n.members.outbox.Run(ctx); return nil })
	n.watchMembers()
	n.startTrials(ctx, g, httpListener.Addr())
	g.Go(func() error { n.keepConditions(ctx, n.members.outbox); return nil })
	g.Go(func() error { return n.members.awaitRoom(ctx) })
	close(l.serving)
	for _, x := range n.indexers {
		g.Go(func() error { x.run(ctx); return nil })
		g.Go(func() error { x.judge.Keep(ctx, n.gate.Yield); return nil })
	}
	for _, a := range n.members.alliances {
		g.Go(func() error { a.Run(ctx); return nil })
	}
	g.Go(func() error {
		<-ctx.Done()
		api.setServing(false)
		stop, cancel := context.WithTimeout(context.WithoutCancel(ctx), stopTimeout)
		defer cancel()
		err := public.Shutdown(stop)
		for _, p := range privates {
			p.stop()
		}
		_ = conn.Close()
		stopGRPC(stop, api.public)
		stopGRPC(stop, api.internal)
		if err != nil {
			return errors.Join(fmt.Errorf("stopping: %w", err), public.Close())
		}
		return errStopped
	})
	return nil
}

// serveWhile serves a handler on the HTTP port, and the metrics, while f runs. The context of f
// ends if serving fails.
func (n *node) serveWhile(ctx context.Context, handler http.Handler, f func(context.Context, net.Addr) error) (err error) {
	if err := n.openCertificates(); err != nil {
		return err
	}
	l, err := n.listen(ctx, n.cfg.HTTP.Listen)
	if err != nil {
		return err
	}
	privates, err := n.openPrivate(ctx)
	if err != nil {
		return errors.Join(err, l.Close())
	}
	server := n.httpServer(handler)
	g, ctx := errgroup.WithContext(ctx)
	g.Go(func() error { return serveHTTP(server, n.tls.Wrap(l)) })
	for _, p := range privates {
		g.Go(func() error { return p.serve(p.Listener) })
	}
	g.Go(func() error {
		err := f(ctx, l.Addr())
		for _, p := range privates {
			p.stop()
		}
		// A slow reader must not hold up a takeover.
		stop, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Second)
		defer cancel()
		_ = server.Shutdown(stop) // Close ends what is left.
		return errors.Join(err, server.Close())
	})
	return g.Wait()
}

// serveHTTP serves until Shutdown.
func serveHTTP(s *http.Server, l net.Listener) error {
	// Peers leave connections without a request when a round ends early. Shutdown would wait five
	// seconds for those.
	var unused sync.Map
	s.ConnState = func(c net.Conn, state http.ConnState) {
		if state == http.StateNew {
			unused.Store(c, nil)
		} else {
			unused.Delete(c)
		}
	}
	s.RegisterOnShutdown(func() {
		for c := range unused.Range {
			_ = c.(net.Conn).Close()
		}
	})
	if err := s.Serve(l); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

func stopGRPC(ctx context.Context, s *grpc.Server) {
	done := make(chan struct{})
	go func() {
		s.GracefulStop()
		close(done)
	}()
	select {
	case <-done:
	case <-ctx.Done():
		s.Stop()
		<-done
	}
}

func (n *node) reloads(ctx context.Context) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-n.opts.Reload:
		}
		for _, m := range n.members.all.All() {
			m.wake() // An anchor is due if the clock was moved.
		}
		for _, s := range n.members.sites.All() {
			s.reload()
		}
		if err := n.tls.Reload(); err != nil {
			n.opts.Logger.Error("reading certificates again; the old ones stay in force", slog.Any("err", err))
		}
	}
}
