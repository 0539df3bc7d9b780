package federation

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"os"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/peers/cosigning"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// pollRegistry polls for new versions of root.json and new registry entries until ctx ends.
func (a *Alliance) pollRegistry(ctx context.Context) {
	failed := 0 // times in a row
	for {
		began := time.Now()
		err := a.Update(ctx)
		if note := a.follower.Unfinished(); note != nil {
			if err := a.finish(ctx, note); err != nil {
				a.logger.Debug("the registry's newest head is not final", slog.Any("err", err))
			}
		}
		if ctx.Err() != nil {
			return
		}
		if a.Freshness().KnowsNewestRoot() == nil {
			_ = a.checkClock(compareEvery) // Ready tells the result.
		}
		witnesses := max(len(a.follower.Root().Witnesses), root.MinWitnesses) // Warn only after each of them had its turn.
		if err != nil {
			failed++
			if failed == witnesses {
				a.logger.Warn("the registry can't be followed", slog.Any("err", err))
			}
		} else if failed >= witnesses {
			a.logger.Info("the registry is followed again")
		}
		if err == nil {
			failed = 0
		}
		wait := a.poll
		joining := slices.ContainsFunc(a.local.All(), func(h *Local) bool { return !h.cfg.Registry && h.cfg.Folder == "" && !h.cfg.Follow && h.Entry() == nil })
		fresh := a.Freshness()
		if joining || !fresh.KnowsMembers() || fresh.KnowsNewestRoot() != nil || a.follower.State().Note == nil {
			wait = min(wait, beginPoll) // others wait for this node, or it for them
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(wait):
		case <-a.hurry:
			time.Sleep(min(wait, beginPoll) - time.Since(began)) // Strangers can cause this.
		}
	}
}

// finish makes a registry head final that this node has checked. Its witness and mirror already
// obey that head, while other nodes learn only final ones. The registry's node could otherwise keep
// them apart for ever, and so stop a city that changes a key.
func (a *Alliance) finish(ctx context.Context, note []byte) error {
	ctx, cancel := context.WithTimeout(ctx, followTimeout)
	defer cancel()
	v := a.follower.Root()
	if _, err := v.Final(note, registryKeys(v)); err != nil {
		// Check has verified the note, so trimming can't fail. Without enough lines the witnesses
		// refuse it.
		bare, _ := checkpoint.OnlyBy(note, v.Log[:]...)
		lines, _ := checkpoint.FormatSignatures(registryMirrorLines(v, note))
		signed, err := a.collect(ctx, WitnessesOf(v), v.Terms.Quorum, v.Terms.Quorum, cosigning.Head{Note: bare, Held: slices.Concat(bare, lines)})
		if err != nil {
			return err
		}
		note = signed[0]
	}
	defer a.wakeAll() // keys may have changed
	return a.followTo(ctx, a.registrySource(), note)
}

// beginPoll is the polling interval of a node that does not know the registry yet.
const beginPoll = time.Second

// followTimeout bounds one attempt to catch up with the registry.
const followTimeout = time.Minute

// Update fetches new versions of root.json and the registry's newest final head.
func (a *Alliance) Update(ctx context.Context) error {
	select {
	case a.looking <- struct{}{}:
	case <-ctx.Done():
		return ctx.Err()
	}
	defer func() { <-a.looking }()
	// Only here: if refresh did this too, strangers could use up the honest witnesses' turns.
	a.turn.Add(1)
	return a.look(ctx)
}

// Refresh polls the registry when a declaration comes with an unknown key, which may just have been
// added. Strangers can trigger it at most once a second.
func (a *Alliance) Refresh(key declaration.KeyID) {
	ctx, cancel := context.WithTimeout(context.Background(), refreshTimeout)
	defer cancel()
	select {
	case a.looking <- struct{}{}:
	case <-ctx.Done():
		return
	}
	defer func() { <-a.looking }()
	if key == a.unknownKey && time.Since(a.lastPoll) < a.poll {
		return
	}
	time.Sleep(beginPoll - time.Since(a.lastPoll))
	a.unknownKey = key
	if err := a.look(ctx); err != nil {
		a.logger.Debug("the registry can't be followed", slog.Any("err", err))
	}
}

// refreshTimeout bounds how long a publisher waits for a look at the registry.
const refreshTimeout = 3 * time.Second

func (a *Alliance) look(ctx context.Context) error {
	defer func() { a.lastPoll = time.Now() }()
	if err := a.findVersions(ctx); err != nil {
		return err
	}
	defer func() {
		if a.Freshness().KnowsNewestRoot() == nil && ctx.Err() == nil {
			a.learned.note(func(f *Freshness) { f.looked = true })
		}
		// Gossip may have brought it between two polls.
		if version := a.follower.Root().Version; version != a.polled {
			a.polled = version
			a.wakeAll()
		}
	}()
	before := a.Roster()
	for _, m := range a.local.All() {
		// A node whose registry has moved away follows the new one.
		if m.origin == a.registryOrigin() && !m.lost() {
			err := a.followOwn(ctx, m)
			a.readSignedRegistry(ctx)
			return err
		}
	}
	err := a.askAround(ctx)
	if a.Roster().Size() != before.Size() {
		a.wakeAll() // keys may have changed
	}
	if err == nil {
		return nil
	}
	a.readSignedRegistry(ctx)
	if origin := a.registryOrigin(); a.local.own(origin) != nil {
		resumeLostRegistry(ctx, a.follower, a.nodes, a.remoteURLs(a.follower.Root().Witnesses), a.CopiesOf(origin))
	}
	return err
}

// readStoredRegistry replays the registry from this node's disk, so that officers can publish while
// the network is down.
func (a *Alliance) readStoredRegistry(ctx context.Context) {
	var src registry.Sources
	for _, v := range a.registries() {
		if log, err := a.local.log(v.Terms.Registry.Origin); err == nil {
			src = append(src, storedLog{log})
		}
	}
	a.resume(ctx, src)
	if note := a.local.note(a.registryOrigin()); note != nil && a.follower.Directory().Root() == nil {
		_ = a.follower.Assume(ctx, src, note) // Polling goes on without it.
	}
}

// resume returns to the registry heads of the last run: the final one, and the one that a local
// witness signed last. It ignores errors, because the copy may be lost; polling then tries again,
// and KnowsMembers is false until it succeeds.
func (a *Alliance) resume(ctx context.Context, src registry.Source) {
	if note, err := os.ReadFile(a.finalFile()); err == nil {
		if head, err := checkpoint.Unverified(note); err == nil {
			a.learned.note(func(f *Freshness) { f.saved = cmp.Or(f.saved, head.Size) })
		}
		_ = a.follower.Resume(ctx, src, note)
	}
	for _, h := range a.local.All() {
		if h.witness == nil {
			continue
		}
		if note, ok, _ := h.witness.Checkpoint(originHash(a.registryOrigin())); ok {
			if head, err := checkpoint.Unverified(note); err == nil && a.follower.Check(ctx, src, note) != nil {
				a.learned.note(func(f *Freshness) { f.signedBefore = &head })
				a.checkLater(note)
			}
		}
	}
}

// finalFile holds the registry's newest final head. Without it, no node would know one after all
// have restarted while the registry's node is away.
func (a *Alliance) finalFile() string { return folder.RegistryHeadFile(a.versions.first) }

// saveFinal writes finalFile if the registry has grown.
func (a *Alliance) saveFinal() {
	st := a.follower.State()
	// The next poll catches up.
	if a.learned.get().saved >= st.Roster.Size() || !a.saving.TryLock() {
		return
	}
	defer a.saving.Unlock()
	st = a.follower.State()
	if err := durable.WriteFile(a.finalFile(), st.Note, 0o600); err != nil {
		a.logger.Error("saving the registry's final head", slog.Any("err", err))
	}
	a.learned.note(func(f *Freshness) { f.saved = st.Roster.Size() })
	a.cacheRegistry()
}

// checkLater queues a registry head that a quorum of mirrors holds and that could not be replayed
// in time.
func (a *Alliance) checkLater(note []byte) {
	select {
	case a.unchecked <- note:
	default: // Another head is waiting, and this one will be shown again.
	}
}

// checkQueued replays the queued heads without a deadline, until ctx ends. Otherwise a slow source
// could keep this node behind for ever: a replay that is cancelled keeps no progress.
func (a *Alliance) checkQueued(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case note := <-a.unchecked:
			if err := a.follower.Check(ctx, a.registrySource(), note); err != nil {
				a.logger.Debug("the registry can't be replayed", slog.Any("err", err))
			}
		}
	}
}

// readSignedRegistry replays the registry up to a head that need not be final, while none is final
// under the newest root.json. New witnesses need that after a restart: no head is final before they
// have asked the old ones, whose keys are in the registry.
func (a *Alliance) readSignedRegistry(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, followTimeout)
	defer cancel()
	if a.follower.State().Note == nil {
		var src registry.Sources
		for _, v := range a.registries() {
			src = append(src, a.registryOf(v)...)
		}
		a.resume(ctx, src)
	}
	for _, src := range a.registrySource() {
		if a.follower.IsCurrent(a.Roster()) {
			return
		}
		note := a.local.note(a.registryOrigin())
		if other, ok := src.(*client.LogReader); ok {
			asking, cancel := context.WithTimeout(ctx, askTimeout)
			note, _ = other.Checkpoint(asking)
			cancel()
		}
		// The first source may show an old one.
		if head, _ := checkpoint.Unverified(note); head.Size > a.follower.Directory().Size() {
			_ = a.follower.Assume(ctx, a.registrySource(), note) // The next source may do.
		}
	}
}

// followOwn follows the registry that this node keeps.
func (a *Alliance) followOwn(ctx context.Context, m *Local) error {
	f := m.ledger.Final()
	if f == nil {
		return nil
	}
	err := a.followTo(ctx, storedLog{m.ledger}, f.Note)
	if err == nil {
		a.learned.note(func(f *Freshness) { f.vouched = true })
	}
	return err
}

// askAround asks other nodes for the registry's newest final head, and follows the newest one.
// After a start it asks all witnesses, and later one in turn.
func (a *Alliance) askAround(ctx context.Context) error {
	v := a.follower.Root()
	urls := []string{v.Terms.Registry.URL}
	everyWitness := a.Freshness().asksEveryWitness()
	turn := a.turn.Load() % uint64(len(v.Witnesses))
	for i, w := range v.Witnesses {
		if everyWitness || uint64(i) == turn {
			urls = append(urls, w.URL)
		}
	}
	ctx, cancel := context.WithTimeout(ctx, followTimeout)
	defer cancel()
	var errs []error
	followed := 0
	others := a.remoteURLs(v.Witnesses)
	unheard := slices.Clone(others)
	for f, err := range remote.Finals(ctx, a.nodes.Web, urls, v.Terms.Registry.Origin, remote.Limits{Timeout: askTimeout}) {
		if err == nil {
			if err = a.followTo(ctx, a.registrySource(), f.Checkpoint); err != nil {
				a.noteMissed(v, f.Checkpoint)
			}
		}
		if err != nil {
			errs = append(errs, err)
			continue
		}
		followed++
		unheard = slices.DeleteFunc(unheard, func(url string) bool { return url == f.From })
	}
	for _, url := range others {
		if slices.Contains(urls, url) {
			a.silent.Store(url, slices.Contains(unheard, url))
		}
	}
	if len(others)-len(unheard) > v.Corrupt() {
		a.learned.note(func(f *Freshness) { f.vouched = true })
	}
	if followed > v.Terms.Quorum { // One answer may be the registry's own.
		a.learned.note(func(f *Freshness) { f.heardQuorum = true })
	}
	if followed > 0 {
		return nil
	}
	return errors.Join(errs...)
}

// noteMissed remembers a head of the registry that could not be followed. Only a final head counts:
// the registry's keys alone can sign any size, and would stop every node with it.
func (a *Alliance) noteMissed(v *root.Root, note []byte) {
	final, err := v.Final(note, registryKeys(v))
	if err != nil || final.Head.Size < a.learned.get().missed {
		return
	}
	a.learned.note(func(f *Freshness) { f.missed = final.Head.Size })
	a.checkLater(note)
}

// followTo follows the registry to a final head. If it finds a fork, it hands both heads to gossip,
// which builds the evidence.
func (a *Alliance) followTo(ctx context.Context, src registry.Source, note []byte) error {
	if err := a.copyRegistry(ctx, note); err != nil {
		return err
	}
	before := a.Roster()
	err := a.follower.Follow(ctx, src, note)
	if a.Roster().TreeRoot() != before.TreeRoot() {
		a.news.Tell()
	}
	if len(a.Roster().Roots()) != len(before.Roots()) {
		a.noteLoss()
	}
	a.saveFinal()
	var fork *registry.ForkError
	if errors.As(err, &fork) {
		a.logger.Error("ALARM: the registry shows two histories", slog.Any("err", fork))
		a.seen(a.follower.State().Note)
		a.seen(fork.Note)
	}
	return err
}
