package node

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/node/outbox"

	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/federation"
	"github.com/cityproof/cityproof/internal/node/wake"
)

// members are the open logs of one node.
type members struct {
	all       []*member
	sites     []*site                // of those that are cities' logs
	alliances []*federation.Alliance // each of them once
	roots     []string               // the path of each alliance's root.json
	outbox    *outbox.Outbox
	self      *ownPort // nil unless the node runs a pilot
}

// openMembers opens all members of a node, or none. logs holds the logs that are in a store, by
// origin.
func openMembers(ctx context.Context, cfg *config.Config, logs map[string]*shared, self *ownPort, logger *slog.Logger) (*members, error) {
	ms := &members{self: self, outbox: outbox.New(cfg, logger)}
	for _, mc := range cfg.Members {
		m := &member{cfg: mc, whole: cfg, logger: logger, outbox: ms.outbox, changed: wake.New(), news: wake.New()}
		ms.all = append(ms.all, m)
		if err := m.open(ctx, logs, ms.chooseRole); err != nil {
			return nil, errors.Join(fmt.Errorf("opening %s: %w", mc.City, err), ms.close())
		}
	}
	for _, a := range ms.alliances {
		if err := a.Connect(ctx); err != nil {
			return nil, errors.Join(err, ms.close())
		}
	}
	return ms, nil
}

func (ms *members) close() error {
	var errs []error
	for _, m := range slices.Backward(ms.all) {
		errs = append(errs, m.close())
	}
	return errors.Join(errs...)
}

// join enters a member's log into its alliance. logKeys is nil for a registry.
func (ms *members) join(m *member, logKeys [][]string) (*allied, error) {
	a, err := ms.allianceOf(m)
	if err != nil {
		return nil, err
	}
	m.news = a.News()
	local := a.Add(federation.LocalOptions{
		Config:  m.cfg,
		Origin:  m.origin,
		LogKeys: logKeys,
		Wake:    m.wake,
		Fit:     m.fit,
		OwnHead: m.foreignHead,
	})
	joined := &allied{member: m, alliance: a, local: local}
	if a.Root().IsPilot() {
		joined.said = time.Now() // Its only witness starts with it, so the first rounds always fail.
	}
	return joined, nil
}

// allianceOf returns a member's alliance. Members with the same root.json share one, and the first
// of them opens it.
func (ms *members) allianceOf(m *member) (*federation.Alliance, error) {
	if i := slices.Index(ms.roots, m.cfg.Root); i >= 0 {
		return ms.alliances[i], nil
	}
	opts := federation.Options{
		First:  m.cfg,
		Config: m.whole,
		Client: peerClient(m.whole.Peers),
		Dial:   peerDialer(m.whole.Peers).DialContext,
		Alert:  ms.outbox.Alarm,
		Logger: m.logger,
	}
	if ms.self != nil && m.cfg.Root == m.whole.Members[0].Root {
		opts.Client.Transport, opts.Dial = ms.self, dialNobody
	}
	if m.shared != nil {
		opts.Store = m.shared
	}
	a, err := federation.Open(opts)
	if err != nil {
		return nil, err
	}
	ms.alliances = append(ms.alliances, a)
	ms.roots = append(ms.roots, m.cfg.Root)
	return a, nil
}
