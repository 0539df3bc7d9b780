package crossing

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/membership"
)

// hostKeys replace the pilot's: those of the witness, of the mirror, and the registry's two.
type hostKeys [4]*signingkey.Key

// keyPlace is where one of the hostKeys belongs: the member in node.yaml, its setting, and a file beside node.yaml.
type keyPlace struct {
	member        int
	setting, file string
}

func keyPlaces() [len(hostKeys{})]keyPlace {
	return [...]keyPlace{
		{0, "witness", "keys/witness"}, {0, "mirror", "keys/mirror"},
		{1, "next_log_ed25519", "registry/keys/log-ed25519"}, {1, "next_log_mldsa44", "registry/keys/log-mldsa44"},
	}
}

// name has the crossing's number, because a restore in between may have used the keys of an earlier attempt.
func (p keyPlace) name(version int64) string { return fmt.Sprintf("%s-%d.key", p.file, version) }

func makeKeys() (keys hostKeys, err error) {
	for i, role := range []signingkey.Role{signingkey.Witness, signingkey.Mirror} {
		if keys[i], err = signingkey.Generate(role, string(role), signingkey.Ed25519); err != nil {
			return keys, err
		}
	}
	log, err := membership.NewLogKeys()
	copy(keys[2:], log)
	return keys, err
}

// openKeys reads the keys of an earlier attempt, and saves new ones for the rest.
func (h *Host) openKeys() (hostKeys, error) {
	keys, err := makeKeys()
	if err != nil {
		return keys, err
	}
	for i, place := range keyPlaces() {
		settings := h.cfg.Members[place.member].Keys
		file := filepath.Join(filepath.Dir(pilot.ConfigFile(h.dir)), place.name(h.Root.Version+1))
		saved, err := signingkey.ReadFile(file, folder.Passphrase(settings))
		if errors.Is(err, fs.ErrNotExist) {
			saved, err = keys[i], folder.WriteKey(settings, file, keys[i])
		}
		if err != nil {
			return keys, err
		}
		keys[i] = saved
	}
	return keys, nil
}

// Draft seals the running pilot, and returns the crossing with the signatures of the pilot's root keys.
// A second call with the same plan returns the same version.
func (h *Host) Draft(ctx context.Context, p Plan, holders []*signingkey.Key) (*root.Root, error) {
	if err := h.checkUnfinished(); err != nil {
		return nil, err
	}
	keys, err := h.openKeys()
	if err != nil {
		return nil, err
	}
	if err := h.enterHost(ctx, p, keys, holders); err != nil {
		return nil, err
	}
	seal, err := h.seal(ctx)
	if err != nil {
		return nil, err
	}
	in, err := h.user.AwaitRegistry(ctx, h.Root, 1)
	if err != nil {
		return nil, err
	}
	v, err := h.draft(p, in.Roster, keys, seal)
	if err != nil {
		return nil, office.Refusal.Of(err, thawHint)
	}
	if err := in.CheckSeal(v); err != nil {
		return nil, office.Refusal.Of(err, thawHint)
	}
	// Two drafts on one seal could both be signed, and part the partners.
	if earlier, err := folder.ReadRoot(h.files.Draft); err == nil && !earlier.Same(v) {
		return nil, office.Refusal.Of(errors.New("there is a draft with other partners or keys"), thawHint)
	}
	for _, key := range holders {
		if v, err = v.Sign(h.Root, key.Signer()); err != nil {
			return nil, err
		}
	}
	if err := h.savePlan(p); err != nil {
		return nil, err
	}
	return v, folder.WriteRoot(h.files.Draft, v)
}

const thawHint = "the pilot stays sealed. Open it with cityproof-node grow --thaw, and begin again"

// hostEntry returns the host's entry as the alliance needs it.
func (h *Host) hostEntry(p Plan, r *roster.Roster, keys hostKeys) (*act.Member, error) {
	e := proto.CloneOf(r.Member(h.cfg.Members[0].City).Entry)
	e.Grpc = &p.GRPC
	if err := membership.PutKeys(e, keys[:2]...); err != nil {
		return nil, err
	}
	return act.NewMember(e)
}

// enterHost changes that entry before the seal, while the keys that may do so are at hand. The pilot's
// witness goes on with its old keys, because root.json decides.
func (h *Host) enterHost(ctx context.Context, p Plan, keys hostKeys, holders []*signingkey.Key) error {
	in, err := h.user.AwaitRegistry(ctx, h.Root, 1)
	if err != nil {
		return err
	}
	next, err := h.hostEntry(p, in.Roster, keys)
	if err != nil {
		return err
	}
	own := in.Member(next.ID())
	if own.Equal(next) {
		return nil
	}
	if h.files.Stage() != folder.Open {
		return office.Refusal.Of(fmt.Errorf("the pilot was sealed with --grpc %s", own.Entry.GetGrpc()), thawHint)
	}
	paper := &membership.Paper{What: membership.ActOn(h.user.Now(), in.Roster, own, act.Change, next.Entry, "The pilot prepares to become an alliance.")}
	if !own.Witness.Equal(next.Witness) {
		paper.New = membership.Signers(keys[:2])
	}
	entered, err := paper.Advance(ctx, h.user, in, holders...)
	if err == nil && !entered {
		return office.Refusal.Of(errors.New("too few of the pilot's root keys are here"), "put them into secretariat/keys, as root-1.key and so on")
	}
	return err
}

// sealTimeout is how long the node may take to anchor all its logs.
const sealTimeout = 5 * time.Minute

func (h *Host) seal(ctx context.Context) (seal folder.Seal, err error) {
	if h.files.Stage() == folder.Open {
		if err := remove(h.files.Seal, h.files.Draft, h.files.Plan); err != nil {
			return seal, err
		}
		if err := durable.WriteFile(h.files.Closing, nil, 0o600); err != nil {
			return seal, err
		}
	}
	if !await(ctx, sealTimeout, func() bool { return h.files.Stage() == folder.Sealed }) {
		return seal, office.Outage.Of(errors.New("the pilot has not sealed its logs, and makes nothing final meanwhile"),
			"its log says why; it must run this release. Run the command again, or give up with cityproof-node grow --thaw")
	}
	b, err := os.ReadFile(h.files.Seal)
	if err != nil {
		return seal, err
	}
	err = json.Unmarshal(b, &seal)
	return seal, err
}

// poll is the pause between two looks at what the node does.
const poll = 250 * time.Millisecond

func (h *Host) draft(p Plan, r *roster.Roster, keys hostKeys, seal folder.Seal) (*root.Root, error) {
	own, err := h.hostEntry(p, r, keys)
	if err != nil {
		return nil, err
	}
	d := membership.NextVersion(h.Root)
	d.Expires, d.Keys, d.Threshold = seal.At.AddDate(1, 0, 0), p.RootKeys, majority(p.RootKeys)
	t := &d.Terms
	t.Grown, t.Sealed, t.Heads = d.Version, seal.At.UTC().Format(time.RFC3339), seal.Heads
	t.Witnesses = []root.Party{membership.PartyOf(own)}
	for _, request := range p.Partners {
		t.Witnesses = append(t.Witnesses, membership.PartyOf(request.Member))
	}
	root.SortWitnesses(t.Witnesses)
	t.WitnessesSince, t.Quorum = d.Version, root.Quorum(len(t.Witnesses))
	t.Secretariat = root.Secretariat{Threshold: majority(p.SecretariatKeys)}
	for _, key := range p.SecretariatKeys {
		t.Secretariat.Keys = append(t.Secretariat.Keys, key)
	}
	slices.SortFunc(t.Secretariat.Keys, bytes.Compare)
	t.Registry.VKeys = nil
	for _, key := range keys[2:] {
		vkey, err := membership.LogVKey(t.Registry.Origin, key)
		if err != nil {
			return nil, err
		}
		t.Registry.VKeys = append(t.Registry.VKeys, *vkey)
	}
	v, err := root.New(d)
	if err != nil {
		return nil, err
	}
	if len(v.Keys) != len(p.RootKeys) {
		return nil, errors.New("a root key is given twice")
	}
	if err := h.Root.CheckNext(v); err != nil {
		return nil, err
	}
	return v, r.CheckDraft(v)
}

func remove(files ...string) error {
	for _, file := range files {
		if err := os.Remove(file); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return durable.SyncDir(filepath.Dir(files[0]))
}
