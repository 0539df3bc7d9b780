package node

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/telemetry"
	"github.com/cityproof/cityproof/internal/peers/cosigning"
	"github.com/cityproof/cityproof/internal/peers/gossipnet"
	"github.com/cityproof/cityproof/internal/peers/mirror"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// alliance is what this node knows of its alliance, for all logs that it keeps: the versions of root.json, the registry, the places
// of other nodes.
type alliance struct {
	logs        []*member // whose logs this node keeps; the first one gossips, and its mirror is read
	follower    *registry.Follower
	versions    versions
	peers       *http.Client
	places      *places
	collector   *cosigning.Collector
	gossip      *gossipnet.Engine // nil: the first member has no TLS key
	certificate tls.Certificate   // of gossip
	evidence    *accusations

	cfg    *config.Config
	poll   time.Duration
	logger *slog.Logger

	turn atomic.Uint64 // which witness is asked next for the registry's newest head

	looking  chan struct{}     // has an element while the registry is asked for news; guards the following
	looked   time.Time         // when that ended last
	stranger declaration.KeyID // the key for which it was asked last

	beats  heartbeats
	asked  finals // final heads of other members' logs
	claims claims
}

// joinAlliance opens the alliance of a member, or gives it the one that another member of this node is in.
func (m *member) joinAlliance(others []*member, whole *config.Config, logger *slog.Logger) error {
	if m.cfg.Root == "" {
		return nil
	}
	for _, o := range others {
		if o.alliance != nil && o.cfg.Root == m.cfg.Root {
			m.alliance = o.alliance
			m.alliance.logs = append(m.alliance.logs, m)
			return nil
		}
	}
	a := &alliance{logs: []*member{m}, cfg: whole, poll: time.Duration(whole.Peers.Poll), looking: make(chan struct{}, 1), claims: newClaims(), logger: logger, peers: peerClient(whole.Peers)}
	a.places = &places{transport: mirror.Metered(a.peers.Transport), webs: map[string]*client.Web{}}
	a.collector = cosigning.New(a.peers, 0)
	var err error
	if a.follower, err = a.versions.open(m.cfg); err != nil {
		return err
	}
	m.alliance = a
	return a.openEvidence(m.cfg.State, alerts(whole.Alerts, logger))
}

// speaker is the member whose keys this node shows to others.
func (a *alliance) speaker() *member { return a.logs[0] }

// roster is the registry as far as it is final.
func (a *alliance) roster() *roster.Roster { return a.follower.Roster() }

// registryOrigin is the name of the registry, as the newest root.json has it.
func (a *alliance) registryOrigin() string { return a.follower.Root().Terms.Registry.Origin }

// run takes part in the alliance until ctx ends.
func (a *alliance) run(ctx context.Context) {
	var g sync.WaitGroup
	g.Go(func() { a.follow(ctx) })
	g.Go(func() { a.listen(ctx) })
	g.Go(func() { a.lookInto(ctx) })
	g.Go(func() { a.evidence.submitAll(ctx) })
	if a.gossip != nil {
		g.Go(func() { a.gossip.Run(ctx) })
	}
	for _, m := range a.logs {
		g.Go(func() { m.recover(ctx) })
		g.Go(func() { m.cosign(ctx) })
		if m.mirror != nil {
			g.Go(func() { m.mirrorLogs(ctx) })
			g.Go(func() { m.keepCopies(ctx, a.cfg.Scrub) })
		}
	}
	g.Wait()
}

// follow asks for news of root.json and the registry.
func (a *alliance) follow(ctx context.Context) {
	a.begin(ctx, true)
	failed := 0 // times in a row
	for {
		err := a.update(ctx)
		if ctx.Err() != nil {
			return
		}
		witnesses := len(a.follower.Root().Witnesses) // each time another one was asked
		if err != nil {
			if failed++; failed == witnesses {
				a.logger.Warn("the registry can't be followed", slog.Any("err", err))
			}
		} else if failed >= witnesses {
			a.logger.Info("the registry is followed again")
		}
		if err == nil {
			failed = 0
		}
		wait := a.poll
		joining := slices.ContainsFunc(a.logs, func(m *member) bool { return !m.cfg.Registry && m.own() == nil })
		if joining || a.current() != nil || a.follower.State().Note == nil {
			wait = min(wait, beginPoll) // others wait for this node, or it for them
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(wait):
		}
	}
}

// beginPoll is how often a node asks that has just started and does not know the registry yet.
const beginPoll = time.Second

// followTimeout bounds one look at the registry at one place: a slow server costs this long.
const followTimeout = time.Minute

// update takes the next versions of root.json, and the newest final head of the registry: from this node's own registry, or from
// the registry's node and one of the witnesses, each time another one. So one that shows old heads delays nobody for long.
func (a *alliance) update(ctx context.Context) error {
	select {
	case a.looking <- struct{}{}:
	case <-ctx.Done():
		return ctx.Err()
	}
	defer func() { <-a.looking }()
	return a.look(ctx)
}

// refresh looks for news of the registry where somebody shows an officer's key that it does not have here: it may have been admitted a
// moment ago. Strangers make a node look once a second, and once in a while for each key.
func (a *alliance) refresh(key declaration.KeyID) {
	ctx, cancel := context.WithTimeout(context.Background(), refreshTimeout)
	defer cancel()
	select {
	case a.looking <- struct{}{}:
	case <-ctx.Done():
		return
	}
	defer func() { <-a.looking }()
	if key == a.stranger && time.Since(a.looked) < a.poll {
		return
	}
	time.Sleep(beginPoll - time.Since(a.looked))
	a.stranger = key
	if err := a.look(ctx); err != nil {
		a.logger.Debug("the registry can't be followed", slog.Any("err", err))
	}
}

// refreshTimeout bounds how long a publisher waits for a look at the registry.
const refreshTimeout = 3 * time.Second

func (a *alliance) look(ctx context.Context) error {
	defer func() { a.looked = time.Now() }()
	version := a.follower.Root().Version
	if err := a.findVersions(ctx); err != nil {
		return err
	}
	defer func() {
		if a.follower.Root().Version != version {
			a.news()
		}
	}()
	before := a.roster()
	for _, m := range a.logs {
		if m.door != nil {
			err := a.followOwn(ctx, m)
			a.begin(ctx, false)
			return err
		}
	}
	v := a.follower.Root()
	nodes := []string{v.Terms.Registry.URL}
	if n := uint64(len(v.Witnesses)); n > 0 {
		nodes = append(nodes, v.Witnesses[a.turn.Add(1)%n].URL)
	}
	var errs []error
	for _, node := range nodes {
		if err := a.followAt(ctx, node); err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", node, err))
		}
	}
	if a.roster() != before && a.roster().Size() != before.Size() {
		a.news() // keys may have changed
	}
	if len(errs) < len(nodes) {
		return nil
	}
	a.begin(ctx, false)
	return errors.Join(errs...)
}

// begin reads the registry as its keys signed it, where this process knows nothing of it and no head is final. That is so after a start
// while the witnesses are new: they ask those of before first, and by the registry nodes know each other. With here it reads this node's own
// copy alone, so that officers can publish while the network is gone.
func (a *alliance) begin(ctx context.Context, here bool) {
	if a.follower.Newest().Root() != nil {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, followTimeout)
	defer cancel()
	for _, src := range a.registrySource() {
		if _, away := src.(*client.LogReader); away && here {
			continue
		}
		if shows, ok := src.(mirror.Checkpointer); ok {
			note, err := shows.Checkpoint(ctx)
			if err == nil && note != nil && a.follower.Check(ctx, a.registrySource(), note) == nil {
				return
			}
		}
	}
}

// followOwn follows the registry that this node keeps.
func (a *alliance) followOwn(ctx context.Context, m *member) error {
	f := m.ledger.Final()
	if f == nil || m.lost() {
		return nil
	}
	return a.take(ctx, ownLog{m.ledger}, f.Note)
}

// followAt asks a node for the registry's newest final head, and reads what is new.
func (a *alliance) followAt(ctx context.Context, node string) error {
	ctx, cancel := context.WithTimeout(ctx, followTimeout)
	defer cancel()
	web, err := a.places.web(node)
	if err != nil {
		return err
	}
	f, err := client.GetFinal(ctx, web, a.registryOrigin())
	if err != nil {
		return err
	}
	return a.take(ctx, a.registrySource(), f.Checkpoint)
}

// take follows the registry to a final head. Two histories are told to gossip, which makes evidence of them.
func (a *alliance) take(ctx context.Context, src registry.Source, note []byte) error {
	err := a.follower.Follow(ctx, src, note)
	var fork *registry.ForkError
	if errors.As(err, &fork) {
		a.logger.Error("ALARM: the registry shows two histories", slog.Any("err", fork))
		a.seen(a.follower.State().Note)
		a.seen(fork.Note)
	}
	return err
}

// registrySource reads the registry where it lies: this node's own copy first, then its own node and the witnesses' mirrors.
func (a *alliance) registrySource() anyOf { return a.registryOf(a.follower.Root()) }

// registryOf reads the registry that a version of root.json names.
func (a *alliance) registryOf(v *root.Root) anyOf {
	out := anyOf{}
	origin := v.Terms.Registry.Origin
	for _, m := range a.logs {
		switch {
		case m.origin == origin:
			out = append(out, ownLog{m.ledger})
		case m.mirror != nil:
			out = append(out, ownCopy{m, origin})
		}
	}
	urls := []string{v.Terms.Registry.URL + "/log"}
	for _, w := range a.follower.Root().Witnesses {
		urls = append(urls, client.MirrorURL(w.URL, origin))
	}
	for _, url := range urls {
		if r, err := a.places.reader(url); err == nil {
			out = append(out, r)
		}
	}
	return out
}

// news wakes those who have logs cosigned.
func (a *alliance) news() {
	for _, m := range a.logs {
		m.wake()
	}
}

// own is a member's entry; nil while it is no member, or where its log is another one. A node that starts while it can reach nobody knows
// the registry from its own copy.
func (m *member) own() *roster.Member {
	r := m.alliance.roster()
	if r.Root() == nil {
		r = m.alliance.follower.Newest()
	}
	e := r.Member(m.cfg.City)
	if m.cfg.Registry || e == nil || e.Origin() != m.origin {
		return nil
	}
	return e
}

// metrics is a member's part in the alliance in numbers.
func (m *member) allianceMetrics() telemetry.AllianceState {
	a := m.alliance
	s := telemetry.AllianceState{
		RegistrySize: a.roster().Size(), Evidence: len(a.evidence.store.Items()),
		Anchored: uint64(m.anchored.Load()), //nolint:gosec // a clock's
	}
	if f := m.ledger.Final(); f != nil {
		s.FinalSize = f.Checkpoint.Size
	}
	return s
}
