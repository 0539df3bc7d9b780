package rescue

import (
	"bytes"
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/proto"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/hosting"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/peers/mirror"
	"github.com/cityproof/cityproof/internal/peers/peerstore"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

const otherCopy = "nothing was changed; use another copy of the backup"

var errGrown = errors.New("the pilot has become an alliance, so its root keys decide nothing any more")

// pilotRestore is one restore of a pilot. Until install, it writes only to folders that it removes again.
type pilotRestore struct {
	*council
	cfg     *config.Config
	out     Restored
	scratch string
	unique  string
	// isRehearsal keeps all writes in scratch.
	isRehearsal bool

	heads *heads
	store *mirrorstore.Store
	later []proven
	logs  []*restoredLog // the registry's comes first
	kept  []stored       // of the members that the pilot does not serve
}

// restoredLog is a log that goes on.
type restoredLog struct {
	*successor
	member *roster.Member // nil for the registry
	file   string         // its configuration
	data   string         // where it is staged
	end    roster.End
	erased int
	// hasRecords says that it holds texts which its city could have erased since.
	hasRecords bool
}

func restorePilot(ctx context.Context, o Options, cfg *config.Config) (_ *Restored, err error) {
	own := cfg.Members[0]
	r := &pilotRestore{council: &council{Options: o}, cfg: cfg, scratch: own.Mirror + staged, unique: hosting.Unique()}
	lock, err := pilot.Lock(filepath.Dir(cfg.Cities))
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, r.removeStaged(), lock.Close()) }()
	if err := o.checkLost(own.Mirror, own.State); err != nil {
		return nil, err
	}
	if err := r.takeBack(); err != nil {
		return nil, err
	}
	if err := r.prepare(ctx); err != nil {
		return nil, err
	}
	err = o.whileMarked(restoring,
		r.sortFolders,
		r.install,
		r.listEnded,
		func() error { return r.keepCopies(ctx) },
		func() error { return o.readdress(cfg) },
		r.removeStaged,
		r.noteHandOut,
		func() error { return r.handOut(cfg) })
	if err != nil {
		return nil, err
	}
	_ = os.Remove(r.handOutNote()) // It counts for nothing without the mark.
	r.out.MayLackErasures = r.kept != nil || slices.ContainsFunc(r.logs, func(l *restoredLog) bool { return l.hasRecords })
	r.out.IsPilot, r.out.Logs, r.out.Fingerprint = true, len(r.roster.Members())+1, r.roster.Root().ID.String()
	return &r.out, nil
}

// prepare is the first half of a restore, and all of a check. It finds whatever is wrong with a backup.
func (r *pilotRestore) prepare(ctx context.Context) error {
	for _, step := range []func(context.Context) error{r.readBackup, r.learn, r.plan, r.rebuild} {
		if err := step(ctx); err != nil {
			return err
		}
	}
	if r.isRehearsal && r.RootKeys == nil {
		return nil
	}
	return r.declare(ctx)
}

// stage says where a log's data are built, and refuses to replace any that are there.
func (r *pilotRestore) stage(l *restoredLog, m config.Member) error {
	if r.isRehearsal {
		return nil
	}
	l.data = m.Data + staged
	return r.checkLost(m.Data, m.State)
}

// removeStaged removes the copy of the backup, and any staged data that was not installed.
func (r *pilotRestore) removeStaged() (err error) {
	if r.store != nil {
		_ = r.store.Close() // It is a copy.
		r.store = nil
	}
	for _, l := range r.logs {
		err = errors.Join(err, os.RemoveAll(l.data))
	}
	return errors.Join(err, os.RemoveAll(r.scratch))
}

// readBackup replays the registry in a copy of the backup, because opening a store changes it.
func (r *pilotRestore) readBackup(ctx context.Context) error {
	first, err := folder.ReadRoot(r.cfg.Members[0].Root)
	if err = errors.Join(err, os.RemoveAll(r.scratch)); err != nil {
		return err
	}
	if r.heads, err = r.copyBackup(ctx, first); err != nil {
		return office.Refusal.Of(err, cmp.Or(r.OtherLogs, "nothing was changed; name the folder with the saved logs, or another copy of it"))
	}
	if err := r.compareWithList(r.heads); err != nil {
		return err
	}
	if r.store, err = mirrorstore.Open(filepath.Join(r.scratch, logsDir), mirrorstore.Options{}); err != nil {
		return r.damaged("", err)
	}
	log, err := r.heads.open(ctx, r.store, "")
	if r.roster = new(roster.Roster); err == nil {
		err = registry.Replay(ctx, r.roster, stored{Log: log}, r.heads.head(""))
	}
	if err == nil && (r.roster.Size() == 0 || !r.roster.Roots()[0].Same(first)) {
		err = errors.New("it is that of another pilot")
	}
	if err != nil {
		return r.damaged("", err)
	}

	r.dropUnvouchedHeads()
	r.out.Loss, err = r.lossSince(r.heads.Made)
	return err
}

// dropUnvouchedHeads lets a log end at its final head, unless the pilot goes on serving it, and the registry knows the
// keys of its newest one.
func (r *pilotRestore) dropUnvouchedHeads() {
	maps.DeleteFunc(r.heads.Signed, func(id, note string) bool {
		member := r.roster.Member(id)
		if id == "" {
			return false // Each of its entries was verified.
		}
		if member == nil || !r.serves(member) || r.roster.ByOrigin(headIn([]byte(note)).Origin) != member {
			return true
		}

		keys, err := r.roster.LogKeys([]byte(note))
		if err == nil {
			_, err = checkpoint.Verify([]byte(note), keys, nil)
		}
		return err != nil
	})
}

func (r *pilotRestore) copyBackup(ctx context.Context, first *root.Root) (*heads, error) {
	v, err := r.firstVersionIn(ctx, r.Backup)
	if err != nil && strings.Contains(r.Backup, "://") {
		return nil, err
	}
	if err == nil {
		if !v.Same(first) {
			return nil, fmt.Errorf("%s is a copy of another pilot", r.Backup)
		}
		if _, err := Backup(ctx, Source{First: first, Place: r.Backup, IsCopy: true, Nodes: r.User.Nodes, Now: r.User.Now, Progress: r.Progress}, r.scratch); err != nil {
			return nil, fmt.Errorf("reading %s: %w", r.Backup, err)
		}
		return readPilotHeads(r.scratch, first)
	}

	h, err := copyBackup(r.Backup, r.scratch)
	if err != nil {
		return nil, err
	}
	return h, h.checkPilot(r.Backup, first.ID.String())
}

// firstVersionIn reads version 1 of root.json from an archive or a follower. A backup has none.
func (r *pilotRestore) firstVersionIn(ctx context.Context, place string) (*root.Root, error) {
	from, err := r.User.Nodes.Open(place)
	if err != nil {
		return nil, err
	}
	return client.GetRoot(ctx, from, 1)
}

func (o Options) damaged(id string, err error) error {
	if MachineFault(err) != nil || errors.Is(err, context.Canceled) {
		return err
	}
	return office.Refusal.Of(fmt.Errorf("the backup in %s is damaged or cut short: the log of %s: %w", o.Backup, logName(id), err), cmp.Or(o.OtherLogs, otherCopy))
}

// compareWithList refuses logs that are older than the signed list, and gives them its time.
func (o Options) compareWithList(h *heads) error {
	if o.Listed == nil {
		return nil
	}
	if got := h.entries(); got < o.Listed.Entries {
		return office.Refusal.Of(fmt.Errorf("the logs in %s have %d entries, and the signed list counts %d, so they are an older copy", o.Backup, got, o.Listed.Entries),
			cmp.Or(o.OtherLogs, otherCopy))
	}
	h.Made = o.Listed.Made
	return nil
}

// learn reads what is known of the time after the backup. Readers who have a version of root.json that
// it misses could never follow.
func (r *pilotRestore) learn(context.Context) (err error) {
	var found []*root.Root
	for _, dir := range append([]string{filepath.Dir(r.cfg.Members[0].Root), pilot.Workspace(filepath.Dir(r.cfg.Cities)), r.User.ConfigFile("")}, r.Receipts...) {
		names, _ := fs.Glob(os.DirFS(dir), "root*.json") // The pattern is well formed.
		for _, name := range names {
			if v, err := folder.ReadRoot(filepath.Join(dir, name)); err == nil {
				found = append(found, v)
			}
		}
	}
	if slices.ContainsFunc(append(found, r.roster.Root()), func(v *root.Root) bool { return v.IsGrown() && v.Terms.Alliance == r.roster.Root().Terms.Alliance }) {
		return office.Refusal.Of(errGrown, "nothing was changed, and no loss need be declared: cityproof-node recover-host gets all that was final back from the partners")
	}
	for _, v := range root.After(r.roster.Roots(), found)[len(r.roster.Roots()):] {
		if err := r.enter(v.Format()); err != nil {
			return err
		}
	}
	r.later, err = r.readReceipts(func(got *receipt.Receipt) (v *receipt.Verdict) {
		for _, version := range slices.Backward(r.roster.Roots()) {
			if v = orNil(receipt.VerifyIn(got, version)); v != nil {
				return v
			}
		}
		head, _ := checkpoint.Unverified(got.Proof.Checkpoint)
		if m := r.roster.ByOrigin(head.Origin); m != nil { // Its officer did not wait for the witness.
			if t, err := receipt.TrustIn(m); err == nil {
				return orNil(receipt.Verify(got, t))
			}
		}
		return nil
	}, r.officersOf)
	return err
}

func (r *pilotRestore) officersOf(city string) []ed25519.PublicKey {
	if m := r.roster.Member(city); m != nil {
		return m.Officers()
	}
	return nil
}

// plan makes the new keys of each log. An origin keeps its host, which also names the log's witness.
func (r *pilotRestore) plan(ctx context.Context) error {
	host := strings.TrimSuffix(r.roster.Root().Terms.Alliance, "/registry/log")
	s, err := newSuccessor(host + "/" + r.out.Loss.Part(r.unique) + "/registry/log")
	if err != nil {
		return err
	}
	r.logs = []*restoredLog{{successor: s, file: r.File, data: filepath.Join(r.scratch, "registry"+staged)}}
	if err := r.stage(r.logs[0], r.cfg.Members[1]); err != nil {
		return err
	}
	for _, m := range r.roster.Members() {
		if !r.serves(m) {
			if err := r.planCopy(ctx, m); err != nil {
				return r.damaged(m.ID(), err)
			}
			continue
		}
		l := &restoredLog{member: m, file: filepath.Join(r.cfg.Cities, m.ID(), "node.yaml"), data: filepath.Join(r.scratch, m.ID())}
		if m.ID() == r.cfg.Members[0].City {
			l.file = r.File
		}
		if l.successor, err = newSuccessor(act.Host(m.Origin())+"/log-"+r.unique, nodeRoles()...); err != nil {
			return err
		}
		if err := r.readSettings(l); err != nil {
			return err
		}
		l.trust, r.logs = &receipt.Trust{City: m.ID()}, append(r.logs, l)
	}
	return nil
}

// readSettings leaves a member without settings to install, which makes them.
func (r *pilotRestore) readSettings(l *restoredLog) error {
	own, err := config.LoadFile(l.file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return office.Refusal.Of(err, "nothing was changed; mend that file, or move its folder away: the town is then restored with the default settings")
	}
	l.first = own.Members[0].FirstNumber
	return r.stage(l, own.Members[0])
}

// verified returns a log of the backup whose head the pilot has signed, without the texts that it has erased.
func (r *pilotRestore) verified(ctx context.Context, id string) (*mirrorstore.Log, error) {
	note, isListed := r.heads.Final[id]
	keys, err := r.roster.LogKeys([]byte(note))
	if !isListed || note != "" && (err != nil || r.roster.ByOrigin(headIn([]byte(note)).Origin) != r.roster.Member(id) ||
		!slices.ContainsFunc(r.roster.Roots(), func(v *root.Root) bool { _, err := v.Final([]byte(note), keys); return err == nil })) {
		return nil, errors.New("it has no head that the pilot has signed")
	}
	log, err := r.heads.open(ctx, r.store, id)
	if err != nil {
		return nil, err
	}
	return log, mirror.EraseNow(ctx, log, r.roster.Member(id))
}

func (r *pilotRestore) planCopy(ctx context.Context, m *roster.Member) (err error) {
	s := stored{note: []byte(r.heads.Final[m.ID()]), mirrored: mirror.Log{Member: m}}
	if s.Log, err = r.verified(ctx, m.ID()); err != nil || len(s.note) == 0 {
		return err
	}
	s.mirrored.Keys, s.mirrored.Replaced, err = m.SigningKeys(m.Origin())
	r.kept = append(r.kept, s)
	return errors.Join(err, readAll(ctx, s.Log, r.heads.head(m.ID())))
}

// rebuild stages the data of each log.
func (r *pilotRestore) rebuild(ctx context.Context) error {
	var g errgroup.Group
	g.SetLimit(runtime.GOMAXPROCS(0))
	for i, l := range r.logs {
		r.Progress(uint64(i), uint64(len(r.logs)))
		g.Go(func() error {
			if err := errors.Join(os.RemoveAll(l.data), os.MkdirAll(filepath.Dir(l.data), 0o700)); err != nil {
				return err
			}
			return ledger.WithOffline(l.data, func(data ledger.Offline) error { return r.fill(ctx, l, data) })
		})
	}
	return g.Wait()
}

func (r *pilotRestore) fill(ctx context.Context, l *restoredLog, data ledger.Offline) error {
	id := ""
	if l.member != nil {
		id = l.member.ID()
	}
	log, err := r.verified(ctx, id)
	if err == nil {
		err = data.Fill(ctx, log, r.heads.head(id), l.member)
	}
	if err != nil {
		return r.damaged(id, err)
	}
	erased, next, err := r.carryErasures(ctx, data, id, r.later, func(s *declaration.Signed, index uint64) bool { return l.member.Judge(s, index) == roster.Valid })
	l.erased, l.first = erased, firstNumber(max(next, l.first), len(root.Losses(r.roster.Roots())))
	l.end.Size, l.end.Root = data.Head()
	if err == nil && l.member != nil {
		l.hasRecords, err = data.HasRecords()
	}
	return err
}

// declare signs two versions of root.json, because one that moves the registry must keep the witness. The
// first brings the new witness and tells it where to begin, and the second declares the loss. Then each
// member's log moves.
func (r *pilotRestore) declare(ctx context.Context) error {
	if err := r.convene(r.cfg); err != nil {
		return err
	}
	d, entries := r.nextVersion(), map[*restoredLog]*registryv1.Member{}
	for _, l := range r.logs[1:] {
		e := r.atAddress(l.member)
		e.Origin, entries[l] = &l.origin, e
		if err := membership.PutKeys(e, l.keys...); err != nil {
			return err
		}
		if w := &d.Terms.Witnesses[0]; w.Member == e.GetId() {
			w.Witness, w.Mirror, d.Terms.WitnessesSince = e.GetWitnessVkey(), e.GetMirrorVkey(), d.Version
		}
	}
	named := map[string]string{d.Terms.Registry.Origin: ""}
	for _, s := range r.kept {
		named[s.mirrored.Member.Origin()] = s.mirrored.Member.ID()
	}
	for _, origin := range slices.Sorted(maps.Keys(named)) {
		head := r.heads.head(named[origin])
		d.Terms.Heads = append(d.Terms.Heads, root.HeadAt(origin, head.Size, head.Root))
	}
	if err := r.enter(membership.SignVersion(d, r.holders)); err != nil {
		return err
	}
	d = r.nextVersion()
	d.Terms.Registry.Origin, d.Terms.Registry.VKeys = r.logs[0].origin, (&receipt.Trust{Log: r.logs[0].verifiers()}).VKeys()
	if err := r.enter(membership.SignVersion(d, r.holders)); err != nil {
		return err
	}
	for _, l := range r.logs[1:] {
		end := &registryv1.LogHead{Origin: new(l.member.Origin()), Size: &l.end.Size, Root: l.end.Root[:]}
		if err := r.decide(act.Move, entries[l], "The pilot was "+r.out.Loss.String()+".", end, l.keys...); err != nil {
			return err
		}
		if err := r.retire(l); err != nil {
			return err
		}
		r.out.Entries, r.out.Erased = r.out.Entries+l.end.Size, r.out.Erased+l.erased
	}
	return ledger.WithOffline(r.logs[0].data, func(data ledger.Offline) error { return r.write(ctx, data) })
}

// retire stops the keys again that a city had retired after the backup. An entry must keep one officer,
// so the last key is ended only in trust.json, which the door obeys too.
func (r *pilotRestore) retire(l *restoredLog) error {
	keys, e := retired(l.member, r.later), proto.CloneOf(r.roster.Member(l.member.ID()).Entry)
	for _, key := range keys {
		l.trust.Publishers = append(l.trust.Publishers, receipt.Publisher{Key: key, ToSize: &l.end.Size})
		e.Publishers = slices.DeleteFunc(e.Publishers, func(p *registryv1.PublisherKey) bool { return bytes.Equal(p.GetKey(), key) })
	}
	if r.out.Retired += len(keys); len(e.Publishers) == 0 {
		r.User.Warn(profile.Warning{Code: "no-officer", Text: "all keys of " + e.GetId() + " in the backup were retired since, so its node takes none of them. " +
			"Its officer asks again with cityproof key request --replaces, and the root keys sign that."})
	} else if len(keys) > 0 {
		return r.decide(act.Change, e, "The city had retired this key after the backup.", nil)
	}
	return nil
}

// sortFolders hides the folders of cities that are no members, and leaves those to themselves that have
// joined an alliance.
func (r *pilotRestore) sortFolders() error {
	if err := os.MkdirAll(r.cfg.Cities, 0o700); err != nil {
		return err
	}
	folders, err := r.cfg.CityFolders()
	if err != nil {
		return err
	}
	for _, dir := range folders.Served {
		id := filepath.Base(dir)
		if m := r.roster.Member(id); m == nil {
			err = hosting.EndInvitation(r.cfg, id)
		} else if m.Left {
			err = durable.WriteFile(filepath.Join(dir, config.LeftMark), nil, 0o600)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// listEnded also finds the invitations that an interrupted run has ended.
func (r *pilotRestore) listEnded() (err error) {
	r.out.Ended, err = hosting.EndedInvitations(r.cfg)
	for _, e := range r.out.Ended {
		r.out.Uninvited = append(r.out.Uninvited, e.City)
	}
	return err
}

func (r *pilotRestore) install() error {
	for _, l := range r.logs {
		if l.member != nil {
			if err := r.needSettings(r.cfg, l.member.ID(), l.file); err != nil {
				return err
			}
		}
		own, err := config.LoadFile(l.file)
		if err != nil {
			return err
		}
		place := 0
		if l.member == nil {
			place = 1
		}
		if err := putInPlace(l.data, own.Members[place].Data); err != nil {
			return err
		}
		if err := r.warnUnread(admin.RefillTray(own.Members[place], r.Receipts)); err != nil {
			return err
		}
		if err := l.install(l.file, place, own.Members[place]); err != nil {
			return err
		}
	}
	if err := empty(r.cfg.Members[0].Mirror); err != nil {
		return err
	}
	return r.keepVersions(r.cfg)
}

// keepCopies gives the new mirror the logs that no node of the pilot serves, so that they are still audited.
func (r *pilotRestore) keepCopies(ctx context.Context) (err error) {
	cfg, err := config.LoadFile(r.File)
	if err != nil || r.kept == nil {
		return err
	}
	own, w := cfg.Members[0], r.roster.Root().Witnesses[0]
	opts := mirror.Options{Now: r.User.Now}
	if opts.Signer, err = folder.Cosigner(own, signingkey.Mirror, own.Keys.Mirror); err != nil {
		return err
	}
	if opts.Heads, err = peerstore.Open(own.State, []string{w.Witness, w.Mirror}, peerstore.Options{}); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, opts.Heads.Close()) }()
	if opts.Store, err = mirrorstore.Open(own.Mirror, mirrorstore.Options{}); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, opts.Store.Close()) }()
	for _, s := range r.kept {
		opts.Logs = s
		m, err := mirror.New(opts)
		if err != nil {
			return err
		}
		log, err := opts.Store.Log(sha256.Sum256([]byte(s.Origins()[0])))
		if err != nil {
			return err
		}
		if err := m.Follow(ctx, s.Origins()[0]); err != nil {
			return err
		}
		if err := log.SetFinal(s.note); err != nil {
			return err
		}
	}
	return nil
}
