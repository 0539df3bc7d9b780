package node

import (
	"context"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/node/backup"
)

// launchBackup starts a pilot's own backup, and reports on it.
func (l *launcher) launchBackup(ctx context.Context) {
	n := l.node
	ownPort := hostTransport{own: n.self, isPilot: func() bool { return true }}
	nodes := remote.New(client.HTTPOptions{Transport: ownPort, Patient: true})
	runner := backup.NewRunner(backup.Options{Config: n.cfg, Nodes: nodes, Sizes: n.logSizes, Desks: n.opts.DesksBackup})
	n.metrics.WatchBackup(runner.Good)
	n.conditions.Watch(runner.Report)
	l.group.Go(func() error {
		select {
		case <-l.serving:
			n.backup.Store(runner)
			runner.Run(ctx)
			n.backup.Store(nil)
		case <-ctx.Done():
		}
		return nil
	})
}

// untilBackedUp returns a context that ends after ctx, once a pilot has saved its logs a last time.
func (n *node) untilBackedUp(ctx context.Context) (context.Context, context.CancelFunc) {
	later, cancel := context.WithCancel(context.WithoutCancel(ctx))
	release := context.AfterFunc(ctx, func() {
		if runner := n.backup.Load(); runner != nil {
			runner.CatchUp()
		}
		cancel()
	})
	return later, func() {
		release()
		cancel()
	}
}

func (n *node) logSizes() map[string]uint64 {
	sizes := map[string]uint64{}
	for _, m := range n.members.all.All() {
		id := m.cfg.City
		if m.cfg.Registry {
			id = ""
		}
		sizes[id], _, _ = m.ledger.State()
	}
	return sizes
}
