package rescue

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/hosting"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/membership"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Options of Restore and Move.
type Options struct {
	// File is the node's configuration, from the safe copy of its settings.
	File string
	// URL is a new address, or empty.
	URL string
	// Backup is a folder of saved logs, one that the command backup wrote up to 0.9.0, a pilot's archive, or the address of its follower.
	Backup string
	// Listed is what a signed list says of that folder, or nil. A backup with fewer entries is refused, and
	// the loss begins at the list's time.
	Listed *Saved
	// IsRepeated says that an interrupted restore may have written into the folders of the data and the state.
	IsRepeated bool
	// Receipts names files and folders with receipts from after the backup.
	Receipts []string
	// RootKeys opens those of a pilot.
	RootKeys func() ([]*signingkey.Key, error)
	// OtherLogs and OtherRootKeys are the hints for when those are refused; empty: those of a restore by hand.
	OtherLogs, OtherRootKeys string
	User                     *profile.Profile
	// Progress counts the logs.
	Progress func(done, total uint64)
}

// Restored says what Restore has done.
type Restored struct {
	Loss    root.Loss `json:"loss"`
	Logs    int       `json:"logs"`
	Entries uint64    `json:"entries"`
	// Erased counts the later erasures that were applied, and Retired the officers' keys.
	Erased  int `json:"erased"`
	Retired int `json:"retired_keys"`
	// Uninvited are the cities that had a folder, and are no members by the backup.
	Uninvited []string `json:"to_invite_again,omitempty"`
	// Ended has their invitations.
	Ended []hosting.Ended `json:"ended_invitations,omitempty"`
	// MayLackErasures is false if the logs hold no record, so that no lost erasure can matter.
	MayLackErasures bool `json:"may_lack_erasures"`
	// Fingerprint is that of the new root.json or trust.json.
	Fingerprint string `json:"fingerprint"`
	IsPilot     bool   `json:"is_pilot"`
}

// restoring is the Mark of a restore, and staged ends the name of what it has not put in place yet.
const restoring, staged = "restore --after-loss", ".restoring"

// IsInterrupted reports whether Restore has begun to change the folder of a configuration file, and
// must be run again.
func IsInterrupted(file string) bool { return config.Unfinished(file) == restoring }

// Restore makes a pilot or a lone node go on from a backup. Only a follower needs the network.
func Restore(ctx context.Context, o Options) (_ *Restored, err error) {
	defer func() { err = BlameMachine(err) }()
	cfg, err := config.LoadFile(o.File)
	switch {
	case err != nil:
		return nil, office.Misuse.Of(err, "first put the settings and keys back from their safe copy")
	case cfg.Cities != "":
		return restorePilot(ctx, o, cfg)
	case len(cfg.Members) > 1 || cfg.Members[0].Root != "" || cfg.Store.IsSet():
		return nil, office.Misuse.Of(errors.New("--after-loss is for a pilot, or for a node with one log, in no alliance and no store"),
			"other nodes get back what they lost: see cityproof-node help runbook#when-something-is-lost")
	}
	return restoreLone(ctx, o, cfg)
}

// checkLost refuses to replace folders that hold anything, unless an interrupted restore has made them.
func (o Options) checkLost(dirs ...string) error {
	for _, dir := range dirs {
		if files, _ := userfile.ReadOwnDir(dir); len(files) > 0 && !o.IsRepeated && config.Unfinished(o.File) != restoring {
			return office.Refusal.Of(fmt.Errorf("%s is not empty, and may be newer than the backup", dir),
				"nothing was changed. If the restore has finished, start the node. Otherwise restore in a new folder that holds only the keys and settings")
		}
	}
	return nil
}

// needSettings makes a town's folder if the safe copy of the settings is older than its admission.
func (o Options) needSettings(host *config.Config, id, file string) error {
	if _, err := os.Stat(file); err == nil {
		return nil
	}
	o.User.Warn(profile.Warning{Code: "settings-lost", Text: "the safe copy has no settings of " + id +
		", so it gets the default ones. Its records are restored, but it gets no reminders until you put its mail address into " + file + " again."})
	request := client.InviteRequest{City: id, At: o.User.Now()}
	if _, err := os.Stat(filepath.Dir(file)); err != nil {
		return hosting.MakePilotCity(host, request)
	}

	// Its other files were saved, such as its stop list, so only the settings of a new folder are taken.
	aside := *host
	var err error
	if aside.Cities, err = os.MkdirTemp(host.Cities, "."); err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(aside.Cities) }() // A hidden folder is no city's.
	if err := hosting.MakePilotCity(&aside, request); err != nil {
		return err
	}
	return os.Rename(filepath.Join(aside.Cities, id, "node.yaml"), file)
}

// whileMarked runs steps that leave the folder unusable until all are done.
func (o Options) whileMarked(command string, steps ...func() error) error {
	err := durable.WriteFile(config.Mark(o.File), []byte(command), 0o600)
	for i := 0; i < len(steps) && err == nil; i++ {
		err = steps[i]()
	}
	if err != nil {
		return err
	}
	if err := os.Remove(config.Mark(o.File)); err != nil {
		return err
	}
	if err := durable.SyncDir(filepath.Dir(o.File)); err != nil {
		// Without the mark, a restore that has reported a failure could not be run again.
		return errors.Join(err, durable.WriteFile(config.Mark(o.File), []byte(command), 0o600))
	}
	return nil
}

// lossSince returns the period in whole minutes. It begins a little before the backup, whose heads lack
// what was not final yet.
func (o Options) lossSince(backup time.Time) (root.Loss, error) {
	l := root.Loss{From: backup.UTC().Add(-time.Minute / 2).Truncate(time.Minute), To: o.User.Now().UTC().Add(time.Minute).Truncate(time.Minute)}
	if l.To.Before(l.From) {
		return l, office.Misuse.Of(fmt.Errorf("the backup is of %s, which is later than this machine's time", backup.UTC().Format(time.RFC3339)), "set the clock")
	}
	return l, nil
}

// firstNumber leaves room for the records that were lost now, and in earlier losses.
func firstNumber(next uint32, earlierLosses int) uint32 {
	const step = 100_000
	next = max(next, uint32(earlierLosses)*step) //nolint:gosec // few
	return min((next+step/2)/step*step+step+1, declaration.MaxNumber)
}

// successor is a log under its new origin.
type successor struct {
	origin string
	keys   []*signingkey.Key // the log's two, and then those of the roles
	first  uint32
	trust  *receipt.Trust // nil for the registry
}

func newSuccessor(origin string, roles ...signingkey.Role) (*successor, error) {
	s := &successor{origin: origin}
	var err error
	if s.keys, err = membership.NewLogKeys(); err != nil {
		return nil, err
	}
	for _, role := range roles {
		key, err := signingkey.Generate(role, string(role), signingkey.Ed25519)
		if err != nil {
			return nil, err
		}
		s.keys = append(s.keys, key)
	}
	return s, declaration.CheckOrigin(origin)
}

// nodeRoles are those of a member's other keys. Nobody knows what the witness and the mirror signed
// last, and a new node key ends all invitations.
func nodeRoles() []signingkey.Role {
	return []signingkey.Role{signingkey.Witness, signingkey.Mirror, signingkey.Node, signingkey.TLS}
}

func (s *successor) verifiers() (all []*checkpoint.Verifier) {
	for _, key := range s.keys[:2] {
		text, _ := membership.LogVKey(s.origin, key) // newSuccessor has checked the origin.
		v, _ := checkpoint.ParseVerifier(*text)
		all = append(all, v)
	}
	return all
}

// install gives the member at a place in a configuration file its keys, a new state and its settings.
func (s *successor) install(file string, place int, m config.Member) error {
	paths := []string{m.Keys.LogEd25519, m.Keys.LogMLDSA44, m.Keys.Witness, m.Keys.Mirror, m.Keys.Node, m.Keys.TLS}
	for i, key := range s.keys {
		if err := folder.WriteKey(m.Keys, paths[i], key); err != nil {
			return err
		}
	}
	// The list of erasures stays, because a run that is repeated begins with the backup again.
	if err := errors.Join(empty(m.State, ledger.ErasedPath(m.State)), os.RemoveAll(m.Index)); err != nil {
		return err
	}
	state, err := signingkey.MakeState(m.State)
	if err != nil {
		return err
	}
	if err := errors.Join(state.MadeFor(s.keys[0]), state.Close()); err != nil {
		return err
	}
	at := fmt.Sprintf("members.%d.", place)
	settings := map[string]any{at + "keys.next_log_ed25519": nil, at + "keys.next_log_mldsa44": nil}
	if origin, _ := m.Origin(); origin != s.origin { // LoadFile has checked it.
		settings[at+"origin"] = s.origin
		settings[at+"log_name"] = nil
	}
	if s.trust != nil {
		s.trust.Origin, s.trust.Log, settings[at+"first_number"] = s.origin, s.verifiers(), s.first
		if err := folder.WriteTrust(m.Trust, s.trust); err != nil {
			return err
		}
	}
	return config.Edit(file, settings)
}

// empty removes what a folder holds, apart from some paths. The folder itself may be a disk's mount point.
func empty(dir string, except ...string) (err error) {
	files, _ := os.ReadDir(dir) // It may be missing.
	for _, f := range files {
		if path := filepath.Join(dir, f.Name()); !slices.Contains(except, path) {
			err = errors.Join(err, os.RemoveAll(path))
		}
	}
	return err
}
