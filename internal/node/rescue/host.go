package rescue

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"google.golang.org/protobuf/proto"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/hosting"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/membership"
)

const recovering = "recover-host"

// Recovered says what RecoverHost has prepared.
type Recovered struct {
	Batch *membership.Batch `json:"-"`
	// Hidden are the folders of towns that are no members, or no longer run here.
	Hidden []string `json:"set_aside,omitempty"`
}

// hostRecovery is one run of RecoverHost.
type hostRecovery struct {
	Options
	Recovered
	cfg    *config.Config
	roster *roster.Roster
	draft  root.Draft
}

// RecoverHost prepares the safe copy of a grown alliance's host to go on after a lost disk. Nobody knows
// what its keys signed last, so every log, the witness and the mirror get new ones. It writes what the
// root holders must sign into the file out. The node then fetches each log from the partners' mirrors.
func RecoverHost(ctx context.Context, o Options, out string) (_ *Recovered, err error) {
	cfg, err := config.LoadFile(o.File)
	if err != nil || cfg.Cities == "" {
		return nil, office.Misuse.Of(cmp.Or(err, fmt.Errorf("%s is no host's", o.File)), "first put the settings and keys back from their safe copy")
	}
	lock, err := pilot.Lock(filepath.Dir(cfg.Cities))
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, lock.Close()) }()
	if err := o.checkHostIsLost(cfg); err != nil {
		return nil, err
	}
	r := &hostRecovery{Options: o, cfg: cfg, Recovered: Recovered{Batch: new(membership.Batch)}}
	if err := r.askPartners(ctx); err != nil {
		return nil, err
	}
	return &r.Recovered, o.whileMarked(recovering, r.hideOthers, r.rekeyRegistry, r.rekeyMembers, func() error { return r.writeBatch(out) })
}

func (o Options) checkHostIsLost(cfg *config.Config) error {
	if config.Unfinished(o.File) == recovering {
		return nil
	}
	all, err := cfg.WithCities()
	if errors.Is(err, fs.ErrNotExist) {
		all = cfg
	} else if err != nil {
		return err
	}
	for _, m := range all.Members {
		if err := o.checkLost(m.Data, m.State); err != nil {
			return err
		}
	}
	return all.Unread
}

func (r *hostRecovery) askPartners(ctx context.Context) error {
	v, err := folder.NewestRoot(r.cfg.Members[0])
	if err != nil {
		return err
	}
	if !v.IsGrown() {
		return office.Misuse.Of(errors.New("this folder has only a pilot's root.json"), "a pilot goes on with cityproof-node restore --after-loss. "+
			"If it has grown since this copy, get the later versions from a partner, and put them here as "+folder.VersionFile(r.cfg.Members[0], v.Version+1)+" and so on")
	}
	newest, err := r.User.NewestRoot(ctx, folder.VersionFile(r.cfg.Members[0], v.Version))
	if err != nil {
		return err
	}
	versions, err := r.User.AllRoots(ctx, newest)
	if err != nil {
		return err
	}
	if origin, _ := r.cfg.Members[1].Origin(); origin != newest.Terms.Registry.Origin {
		return office.Refusal.Of(fmt.Errorf("the registry is %s, and this copy of the settings has %s", newest.Terms.Registry.Origin, origin), "nothing was changed; use a newer copy")
	}
	r.draft = membership.NextVersion(newest)
	_, r.roster, err = r.User.Nodes.LastRegistry(ctx, versions)
	return err
}

func (r *hostRecovery) runsHere(m *roster.Member) bool {
	host := r.cfg.Members[0].City
	return m != nil && !m.Left && (m.ID() == host || m.SharesProcess && m.Entry.GetOperator() == host)
}

func (r *hostRecovery) hideOthers() error {
	if err := os.MkdirAll(r.cfg.Cities, 0o700); err != nil {
		return err
	}
	folders, err := r.cfg.CityFolders()
	if err != nil {
		return err
	}
	for _, dir := range folders.Served {
		id := filepath.Base(dir)
		if r.runsHere(r.roster.Member(id)) {
			continue
		}
		if err := os.Rename(dir, filepath.Join(r.cfg.Cities, "."+id+"-"+hosting.Unique())); err != nil {
			return err
		}
		r.Hidden = append(r.Hidden, id)
	}
	return nil
}

func (r *hostRecovery) rekeyRegistry() error {
	terms := &r.draft.Terms.Registry
	s, err := newSuccessor(terms.Origin)
	if err != nil {
		return err
	}
	terms.VKeys = (&receipt.Trust{Log: s.verifiers()}).VKeys()
	return s.installAsLost(r.File, 1)
}

func (r *hostRecovery) rekeyMembers() error {
	members := slices.DeleteFunc(r.roster.Members(), func(m *roster.Member) bool { return !r.runsHere(m) })
	for i, m := range members {
		r.Progress(uint64(i), uint64(len(members)))
		rekey := r.rekeyTown
		if !m.SharesProcess {
			rekey = r.rekeyHost
		}
		if err := rekey(m); err != nil {
			return fmt.Errorf("%s: %w", m.ID(), err)
		}
	}
	return nil
}

func (r *hostRecovery) rekeyTown(m *roster.Member) error {
	file := filepath.Join(r.cfg.Cities, m.ID(), "node.yaml")
	if err := r.needSettings(r.cfg, m.ID(), file); err != nil {
		return err
	}
	_, err := r.rekey(m, file)
	return err
}

func (r *hostRecovery) rekeyHost(m *roster.Member) error {
	e, err := r.rekey(m, r.File, signingkey.Witness, signingkey.Mirror)
	if err != nil {
		return err
	}
	t := &r.draft.Terms
	if i := slices.IndexFunc(t.Witnesses, func(w root.Party) bool { return w.Member == m.ID() }); i >= 0 {
		t.Witnesses[i].Witness, t.Witnesses[i].Mirror, t.WitnessesSince = e.GetWitnessVkey(), e.GetMirrorVkey(), r.draft.Version
	}
	if err := config.Edit(r.File, r.cfg.GossipSettings(e.GetGrpc())); err != nil { // The copy may be older than the crossing.
		return err
	}
	return openFirstHeads(r.cfg.Members[0])
}

// rekey gives a member new keys for its log and for some roles, and adds the act about them to the batch.
func (r *hostRecovery) rekey(m *roster.Member, file string, roles ...signingkey.Role) (*registryv1.Member, error) {
	s, err := newSuccessor(m.Origin(), roles...)
	if err != nil {
		return nil, err
	}
	s.trust = &receipt.Trust{City: m.ID()}
	if err := s.installAsLost(file, 0); err != nil {
		return nil, err
	}
	own, err := config.LoadFile(file)
	if err != nil {
		return nil, err
	}
	if err := r.warnUnread(admin.RefillTray(own.Members[0], r.Receipts)); err != nil {
		return nil, err
	}

	e := proto.CloneOf(m.Entry)
	if err := membership.PutKeys(e, s.keys...); err != nil {
		return nil, err
	}
	p := &membership.Paper{What: membership.ActOn(r.User.Now(), r.roster, m, act.Change, e, r.roster.LostDiskReason())}
	if p.New, p.What.Checkpoint, err = membership.Possession(m.Origin(), s.keys, r.User.Now()); err != nil {
		return nil, err
	}
	before, err := act.Sign(m.Act, p.New[0]) // An envelope needs some signature.
	if err != nil {
		return nil, err
	}
	r.Batch.Changes = append(r.Batch.Changes, membership.Change{Before: before, Paper: p})
	return e, p.Sign(nil)
}

// installAsLost is install for a log that signs nothing before the witnesses have said where it stands.
func (s *successor) installAsLost(file string, place int) error {
	cfg, err := config.LoadFile(file)
	if err != nil {
		return err
	}
	m := cfg.Members[place]
	s.first = m.FirstNumber
	if err := s.install(file, place, m); err != nil {
		return err
	}
	return durable.WriteFile(folder.LostMark(m), nil, 0o600)
}

func (r *hostRecovery) writeBatch(out string) (err error) {
	if err := folder.GiveVersions(r.cfg.Members[0], r.roster.Roots()[1:]...); err != nil {
		return err
	}
	if r.Batch.Root, err = root.New(r.draft); err != nil {
		return err
	}
	text, err := r.Batch.Format()
	if err != nil {
		return err
	}
	return durable.WriteFile(out, text, 0o644)
}
