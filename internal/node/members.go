package node

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"golang.org/x/sync/semaphore"

	"github.com/cityproof/cityproof/internal/audit/network"
	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/federation"
	"github.com/cityproof/cityproof/internal/node/growing"
	"github.com/cityproof/cityproof/internal/node/outbox"
	"github.com/cityproof/cityproof/internal/node/wake"
)

// members are the open logs of one node.
type members struct {
	cfg       *config.Config
	logger    *slog.Logger
	network   network.Network
	all       growing.List[*member]
	sites     growing.List[*site]    // of those that are cities' logs
	alliances []*federation.Alliance // each of them once
	roots     []string               // the path of each alliance's root.json
	outbox    *outbox.Outbox
	rounds    *semaphore.Weighted // see roundsAtOnce
	self      *ownPort            // nil unless the node runs a pilot
	backup    backupAtStart
	cache     *pebbledb.Cache // of the small stores; nil before the first
}

// openMembers opens all members of a node's own file, or none.
// logs holds the logs that are in a store, by
// origin.
func openMembers(ctx context.Context, cfg *config.Config, logs map[string]*shared, self *ownPort, saved backupAtStart, opts Options) (*members, error) {
	ms := &members{cfg: cfg, logger: opts.Logger, network: opts.Network, self: self, backup: saved, rounds: semaphore.NewWeighted(roundsAtOnce), outbox: outbox.New(cfg, opts.Logger)}
	for _, mc := range cfg.Members {
		if _, err := ms.open(ctx, mc, logs); err != nil {
			return nil, errors.Join(err, ms.close())
		}
	}
	for _, a := range ms.alliances {
		if err := a.Connect(ctx); err != nil {
			return nil, errors.Join(err, ms.close())
		}
	}
	return ms, nil
}

// open opens one member, or leaves nothing of it. Make one call at a time.
func (ms *members) open(ctx context.Context, cfg config.Member, logs map[string]*shared) (*member, error) {
	m := &member{cfg: cfg, whole: ms.cfg, logger: ms.logger, network: ms.network, outbox: ms.outbox, backup: ms.backup, store: ms.storeOf(cfg), changed: wake.New(), news: wake.New()}
	if cfg.Folder != "" {
		m.rounds = ms.rounds
	}
	if err := m.open(ctx, logs, ms.chooseRole); err != nil {
		return nil, errors.Join(fmt.Errorf("opening %s: %w", cfg.City, err), m.close())
	}
	ms.all.Add(m)
	if m.site != nil {
		m.site.setRemind(cfg.Remind)
		ms.sites.Add(m.site)
	}
	return m, nil
}

const (
	// smallMemTable is for a hosted city. Pebble reserves as much on the disk for each write-ahead file,
	// and even a quiet log fills its memtables in the end.
	smallMemTable = 64 << 10
	// roundsAtOnce is how many of a pilot's towns have their heads cosigned at a time. After a start
	// all want that at once, and each holds its requests in memory.
	roundsAtOnce = 16
	// smallStoresCache is shared by all of them. Their memtables count against it.
	smallStoresCache = 96 << 20
)

func (ms *members) storeOf(cfg config.Member) pebbledb.Options {
	if cfg.Folder == "" && cfg.HostedBy == "" {
		return pebbledb.Options{Logger: ms.logger}
	}
	if ms.cache == nil {
		ms.cache = pebbledb.NewCache(smallStoresCache)
	}
	return pebbledb.Options{Logger: ms.logger, MemTableSize: smallMemTable, Cache: ms.cache}
}

func (ms *members) close() error {
	var errs []error
	for _, m := range slices.Backward(ms.all.All()) {
		errs = append(errs, m.close())
	}
	if ms.cache != nil {
		ms.cache.Unref()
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
		Client: peerClient(ms.network, m.whole.Peers),
		Dial:   peerDialer(ms.network, m.whole.Peers),
		Alert:  ms.outbox.Alarm,
		Logger: m.logger,
	}
	if ms.self != nil && m.cfg.Root == m.whole.Members[0].Root {
		opts.Client.Transport = hostTransport{ms.self, opts.Client.Transport, func() bool { return ms.alliances[0].Root().IsPilot() }}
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
