package federation

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/peers/mirror"
	"github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

const (
	// mirrorAll is the largest number of members at which every member still mirrors every log.
	mirrorAll = 100
	// gracePolls is for how many polls mirrors still take entries by a key that was stopped or
	// replaced. What an honest node accepted just before must reach all of them, or its log would
	// get no further final head.
	gracePolls = 12
)

// OpenMirror returns the city's mirror, which keeps its copies in a store. Call it after
// OpenWitness.
func (l *Local) OpenMirror(copies *mirrorstore.Store, signer *checkpoint.Signer) (_ *mirror.Mirror, err error) {
	a := l.alliance
	limits := a.cfg.Mirror
	l.copies = copies
	l.mirror, err = mirror.New(mirror.Options{
		Store:    copies,
		Heads:    l.peers,
		Signer:   signer,
		Logs:     mirrored{l},
		Ready:    l.mirrorReady,
		Seen:     a.seen,
		Conflict: a.conflict,
		Signed:   a.news.Tell,
		Shown:    l.witnessedNote,
		Hidden:   l.isDropped,
		Now:      a.cfg.Now,
		Logger:   a.logger,
		Limits: mirror.Limits{
			DailyBytes:     limits.DailyBytesPerLog,
			DiskBytes:      limits.MaxDiskBytes,
			BytesPerSecond: limits.MaxBytesPerSecond,
		},
	})
	return l.mirror, err
}

// mirrorReady says why the mirror may sign nothing now.
func (l *Local) mirrorReady() error {
	if err := l.Ready(); err != nil {
		return err
	}
	return l.alliance.Freshness().MayMirror()
}

// witnessedNote is the newest head of a log that the member's witness cosigned.
func (l *Local) witnessedNote(origin string) ([]byte, error) {
	if l.witness == nil {
		return nil, nil
	}
	note, _, err := l.witness.Checkpoint(originHash(origin))
	return note, err
}

// mirrored selects the logs that a member mirrors. Witnesses and followers mirror all. Above mirrorAll members,
// other members mirror only those that the operator names or that they already have.
type mirrored struct{ local *Local }

// Origins implements mirror.Logs.
func (l mirrored) Origins() []string {
	a := l.local.alliance
	all := []string{a.registryOrigin()}
	r := a.Roster()
	members := r.Members() // This includes former members, whose final entries must stay available.
	slices.SortFunc(members, func(x, y *roster.Member) int {
		return cmp.Compare(r.Statuses(x.ID())[0].Index, r.Statuses(y.ID())[0].Index)
	})
	for _, m := range members {
		all = append(all, m.Origin())
	}
	if a.follower.Root().Witness(l.local.cfg.City) == nil && !l.local.cfg.Follow && len(members) > mirrorAll {
		all = slices.DeleteFunc(all, func(o string) bool {
			return o != a.registryOrigin() && !slices.Contains(a.cfg.Mirror.Logs, o) && !l.copied(o)
		})
	}
	return slices.DeleteFunc(all, l.skips)
}

// skips reports whether a log is left to other members' mirrors. That is the member's own, unless
// it is a pilot's witness, whose mirror is the only one that counts, or has been one and so has that copy.
func (l mirrored) skips(origin string) bool {
	v := l.local.alliance.follower.Root()
	return origin == l.local.origin && !l.local.alliance.isHost() && (!v.IsPilot() || v.Witness(l.local.cfg.City) == nil)
}

// copied reports whether there is a copy of a log. An error counts as yes.
func (l mirrored) copied(origin string) bool {
	log, err := l.local.copies.Find(originHash(origin))
	return log != nil || err != nil
}

// Mirrored implements mirror.Logs.
func (l mirrored) Mirrored(origin string) (mirror.Log, bool) {
	a := l.local.alliance
	known, ok := a.known(origin)
	if !ok || l.skips(origin) {
		return mirror.Log{}, false
	}
	if origin != a.registryOrigin() && a.Roster().ByOrigin(origin) == nil {
		// An admission that is not final may yet be dropped, but what a mirror has signed under an
		// origin stays.
		if _, err := a.local.log(origin); err != nil {
			a.hurry.Tell()
			return mirror.Log{}, false
		}
	}
	log := mirror.Log{Log: known}
	if m := a.follower.Newest().ByOrigin(origin); m != nil {
		log = a.describeForMirror(m)
		log.Log = known
		log.Barred = a.follower.Newest().StoppedBefore(m, a.cfg.Now().Add(-gracePolls*a.poll).Unix())
	}
	log.Begin = func(ctx context.Context, c checkpoint.Checkpoint, _ bool) error { return a.wasFinal(ctx, c, known) }
	log.Final = func(ctx context.Context) ([]byte, error) {
		f, err := a.Final(ctx, origin)
		if err != nil {
			return nil, err
		}
		return f.Checkpoint, nil // This node has collected and checked the signatures itself.
	}
	log.FinalElsewhere = func(ctx context.Context) []byte { return a.finalElsewhere(ctx, origin) }
	log.Registry = origin == a.registryOrigin()
	if log.Registry {
		if r := a.Roster(); r.Root() != nil && r.Root().Terms.Registry.Origin != origin && !hasLossAfter(a.follower.Versions(), r.Root()) {
			log.Inherited.Size = r.Size()
			log.Inherited.Root = r.TreeRoot()
		}
		log.Check = func(ctx context.Context, note []byte, signed uint64) error {
			return a.follower.CheckVersion(ctx, a.registrySource(), note, a.settled(), signed)
		}
	}
	for _, url := range append(a.placesOf(origin), l.local.formerMirrors(origin)...) {
		// not an address that this node may not reach
		if src, err := a.nodes.Reader(url); err == nil {
			log.Sources = append(log.Sources, src)
		}
	}
	if log.Frozen != "" || len(log.Replaced) > 0 {
		for _, w := range a.follower.Root().Witnesses {
			if src, err := a.nodes.Reader(client.WitnessURL(w.URL, origin)); err == nil {
				log.Witnesses = append(log.Witnesses, src)
			}
		}
	}
	if a.gossip != nil {
		log.Heard = func() uint64 { return a.gossip.Size(origin) }
	}
	return log, true
}

// formerMirrors returns the copies of a log at the previous witnesses, until this one has taken the
// log over. Its last final entries may be only there.
func (l *Local) formerMirrors(origin string) (urls []string) {
	v := l.alliance.follower.Root()
	if _, pending := l.takingOver.Load(origin); pending {
		if old := l.alliance.follower.Version(v.Terms.WitnessesSince - 1); old != nil {
			for _, w := range old.Witnesses {
				if v.Witness(w.Member) == nil {
					urls = append(urls, client.MirrorURL(w.URL, origin))
				}
			}
		}
	}
	return urls
}

// wasFinal checks that a head of a frozen log is final. A member that joined later may then copy
// and witness it.
func (a *Alliance) wasFinal(ctx context.Context, c checkpoint.Checkpoint, log witness.Log) error {
	v := a.follower.Root()
	errs := []error{fmt.Errorf("no witness shows that size %d of %s, which must not grow, is final", c.Size, c.Origin)}
	for f, err := range remote.Finals(ctx, a.nodes.Web, a.remoteURLs(v.Witnesses), c.Origin, remote.Limits{AtOnce: 1}) {
		if err != nil {
			errs = append(errs, err)
			continue
		}
		if head := finalBy(v, slices.Concat(log.Keys, log.Replaced), f.Checkpoint); head != nil && head.Size == c.Size && head.Root == c.Root {
			return nil
		}
	}
	return errors.Join(errs...)
}

// describeForMirror returns what a mirror must know about a member's log.
func (a *Alliance) describeForMirror(m *roster.Member) mirror.Log {
	log := mirror.Log{Member: m}
	clock := a.Roster().Clock()
	if last, ok := clock.Last(); ok {
		log.RegistryTime = last.Time
	}
	log.AnchoredAt = func(anchor []byte) (int64, error) {
		keys, err := m.LogKeys(anchor)
		if err != nil {
			return 0, err
		}
		// With former witnesses' keys, a city could skip the wait for an erasure.
		f, err := a.follower.Root().Final(anchor, keys[:1])
		if err != nil {
			return 0, err
		}
		return f.Time(), nil
	}
	return log
}
