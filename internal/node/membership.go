package node

import (
	"context"
	"log/slog"
	"slices"
	"sync"

	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/telemetry"
)

// allianceFor returns the alliance of a member, or nil if it is in none. Members with the same root.json share one.
func allianceFor(m *member, others []*member, whole *config.Config, logger *slog.Logger) (*alliance, error) {
	if m.cfg.Root == "" {
		return nil, nil
	}
	for _, o := range others {
		if o.cfg.Root == m.cfg.Root {
			return o.alliance, nil
		}
	}
	return openAlliance(m.cfg, m.shared, whole, logger)
}

// alliancesOf returns each alliance of the members once.
func alliancesOf(members []*member) (out []*alliance) {
	for _, m := range members {
		if m.alliance != nil && !slices.Contains(out, m.alliance) {
			out = append(out, m.alliance)
		}
	}
	return out
}

// connect gives an alliance the holdings of its members, once all of them are open.
func connect(ctx context.Context, a *alliance, all []*member) error {
	members := slices.DeleteFunc(slices.Clone(all), func(m *member) bool { return m.alliance != a })
	for _, m := range members {
		a.local = append(a.local, &m.holding)
	}
	a.onOwnHead = func(note []byte) {
		for _, m := range members {
			m.foreignHead(note)
		}
	}
	// This must happen before the ports open. Until the registry is read, trust.json decides who may publish, and it
	// may still list a key that was retired long ago.
	a.readStoredRegistry(ctx)
	return a.openGossip()
}

// run does the member's background work until ctx ends.
func (m *member) run(ctx context.Context) {
	var g sync.WaitGroup
	g.Go(func() { m.runScrub(ctx) })
	if m.complaints != nil {
		g.Go(func() { m.complaints.run(ctx) })
	}
	if m.alliance != nil {
		g.Go(func() { m.recover(ctx) })
		g.Go(func() { m.cosign(ctx) })
	}
	if m.outside != nil {
		g.Go(func() { m.outside.Run(ctx, m.changed) })
	}
	if m.listed != nil {
		g.Go(func() { m.listed.Run(ctx) })
	}
	if m.mirror != nil {
		g.Go(func() { m.mirrorLogs(ctx) })
		g.Go(func() { m.keepCopies(ctx, m.alliance.cfg.Scrub) })
	}
	g.Wait()
}

// own returns the member's entry in the registry, or nil.
func (m *member) own() *roster.Member { return m.alliance.entryOf(&m.holding) }

// allianceMetrics returns a member's part in the alliance in numbers.
func (m *member) allianceMetrics() telemetry.AllianceState {
	a := m.alliance
	s := telemetry.AllianceState{
		RegistrySize: a.roster().Size(), Evidence: len(a.evidence.Items()),
		Anchored: uint64(m.anchored.Load()), //nolint:gosec // a clock's
	}
	v := a.follower.Root()
	w := v.Witness(m.cfg.City) // Any other member needs the same keys to copy logs.
	if !m.cfg.Registry && (m.witness == nil || w != nil && (!w.Key.Key().Equal(m.witness.Key()) || m.peers.Err() != nil || m.ready() != nil)) {
		s.WitnessDown = 1
	}
	s.SpareWitnesses = len(v.Witnesses) - v.Terms.Quorum
	if w != nil {
		s.SpareWitnesses -= s.WitnessDown
	}
	for _, url := range a.remoteURLs(v.Witnesses) {
		if silent, _ := a.silent.Load(url); silent == true {
			s.SpareWitnesses--
		}
	}
	if f := m.ledger.Final(); f != nil {
		s.FinalSize = f.Checkpoint.Size
	}
	return s
}
