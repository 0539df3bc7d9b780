package node

import (
	"context"
	"net"
	"net/http"

	"golang.org/x/sync/errgroup"
	"google.golang.org/grpc"

	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/serve/grpcapi"
	"github.com/cityproof/cityproof/internal/serve/look"
	"github.com/cityproof/cityproof/internal/serve/tileserver"
)

// launcher takes open members into service, at the start of a node or while it runs.
type launcher struct {
	node  *node
	group *errgroup.Group
	api   *api
	conn  *grpc.ClientConn // to api
	mux   *http.ServeMux
	files *tileserver.Server
	// serving is closed once the ports answer. A member's rounds need them.
	serving chan struct{}
}

// launchAll returns the handler of the public HTTP port.
func (l *launcher) launchAll(ctx context.Context, addr net.Addr) (http.Handler, error) {
	n := l.node
	n.tried.node = n
	newHealth(n, addr).routes(l.mux)
	n.metrics.WatchMessages(n.members.outbox.Failing)
	l.mux.HandleFunc("GET /robots.txt", n.serveRobots)
	l.mux.Handle("GET "+look.SecurityTxtPath, n.securityTxt(n.cfg.Members[0]))
	for _, m := range n.members.all.All() {
		if err := l.launch(ctx, m); err != nil {
			return nil, err
		}
	}
	l.launchBackup(ctx)
	if n.cfg.Cities == "" {
		return n.publicHandler(l.mux), nil
	}
	n.towns = &towns{node: n, sites: map[string]*site{}, launch: func(s *site) error { return l.launchTown(ctx, s) }}
	n.metrics.WatchClosedCities(n.towns.closedNames)
	n.routeInvitations(ctx, l.mux)
	if err := n.towns.look(ctx); err != nil {
		return nil, err
	}
	l.group.Go(func() error { return n.towns.keep(ctx) })
	if registry, ok := n.members.all.All()[1].role.(*registryRole); ok && registry.backup.unread == nil {
		s := &sealer{members: n.members, registry: registry, files: folder.CrossingOf(n.cfg.Members[0])}
		l.group.Go(func() error { s.run(ctx); return nil })
		l.group.Go(func() error { s.answerProbes(ctx); return nil })
	}
	return n.publicHandler(l.mux), nil
}

func (l *launcher) launchTown(ctx context.Context, s *site) error {
	n := l.node
	s.index, s.judge = n.indexers[0].index, n.indexers[0].judge
	n.mounts.Add(mountOf(s.cfg))
	if n.inviter != nil {
		n.inviter.routeAdmission(l.mux, s)
	}
	return l.launch(ctx, s.member)
}

// launch gives a member its routes, its metrics and its control socket, and starts its work.
func (l *launcher) launch(ctx context.Context, m *member) error {
	n := l.node
	l.files.Ledger(l.mux, m.cfg.BasePath, m.ledger)
	m.role.routes(l.mux, l.files, n.gate)
	if s := m.site; s != nil { // A registry takes files at its own address.
		l.api.members.Add(grpcapi.Member{Ledger: s.ledger, Publishers: s.role.publishers, Earlier: s.role.earlier, Final: s.finalHead})
		if err := n.siteRoutes(ctx, l.mux, l.conn, s); err != nil {
			return err
		}
	}
	n.watch(m)
	control, err := n.openControl(ctx, m.cfg)
	if err != nil {
		return err
	}
	if control != nil {
		context.AfterFunc(ctx, control.stop)
		l.group.Go(func() error { return control.serve(control.Listener) })
	}
	l.group.Go(func() error {
		select {
		case <-l.serving:
			l.work(ctx, m)
		case <-ctx.Done():
		}
		return nil
	})
	return nil
}

func (l *launcher) work(ctx context.Context, m *member) {
	g := l.group
	g.Go(func() error { m.runScrub(ctx); return nil })
	maySign := m.backup.unread == nil
	if maySign {
		g.Go(func() error { m.role.run(ctx); return nil })
	}
	if maySign && m.shared != nil {
		g.Go(func() error { m.flush(ctx, m.logger); return nil })
	}
	if m.shared != nil {
		g.Go(func() error { return m.stepDownOnHalt(ctx) })
	}
	if m.site != nil {
		g.Go(func() error { m.site.run(ctx); return nil })
	}
}
