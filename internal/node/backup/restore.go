package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/node/rescue"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/profile"
)

const (
	// scratchDir is in the new folder from the first write of a restore to its last.
	scratchDir = ".cityproof-restoring"
	// unpacking is the config.Mark until package rescue sets its own. It keeps a node from starting.
	unpacking = "restore"
	// NoDesks is a value of Restoring.DesksOf.
	NoDesks = "none"

	otherCopy     = "nothing was changed; use another copy of the backup's folder. cityproof-node help backups says how to save what is left of this one"
	otherLogs     = "nothing was changed; use another copy of the backup's folder, or give --logs-from an archive of the pilot, or the address of a copy"
	otherRootKeys = "nothing was changed; use another copy of the backup's folder, or give --root-keys a folder with this pilot's root keys"
)

// Restoring describes a restore.
type Restoring struct {
	// Folder is the backup's, and Dir the new node's Home: empty, or that of an interrupted restore.
	Folder, Dir string
	// IsPackaged says that Dir is the folder of the packaged service, where every kind of node has node/node.yaml.
	IsPackaged bool
	Sheet      *Sheet
	Desks      Desks
	// DesksOf is the day of an older copy of the desks, or NoDesks; empty: the newest.
	DesksOf string
	// RootKeysFrom is a folder with root keys that take the place of the backup's; empty: none.
	RootKeysFrom string
	// Passphrase opens saved root keys, if the restore must choose among several.
	Passphrase signingkey.Passphrase
	// Rescue is completed and passed on. Its Backup, if set, takes the place of the folder's logs.
	Rescue rescue.Options
}

// Restored says what Restore has done.
type Restored struct {
	// Restored is that of a pilot, or of a node's first lone log. MoreLone has those of its others.
	*rescue.Restored
	MoreLone []*rescue.Restored `json:"more_lone_logs,omitempty"`
	// Members are the node's members of an alliance.
	Members []rescue.Rekeyed `json:"members,omitempty"`
	// Host is set for the host of a grown alliance, whose root holders must sign the file Recovery.
	Host     *rescue.Recovered `json:"host,omitempty"`
	Recovery string            `json:"recovery,omitempty"`
	// Desks is the time of the copy of the desks, or zero.
	Desks time.Time `json:"desks_of,omitzero"`
	// File is the new node.yaml.
	File string `json:"config"`
}

// restore is one run of Restore.
type restore struct {
	Restoring
	store      *store
	file       string // the new node.yaml
	hostsTowns bool   // It is of a pilot or a grown host.
	desks      *saved
}

// Restore makes a node from a backup. If the backup is refused, Dir is as it was. No node starts in
// Dir until it has succeeded, and it can be run again until then.
func Restore(ctx context.Context, o Restoring) (_ *Restored, err error) {
	defer func() { err = rescue.BlameMachine(err) }()
	if o.Folder, err = filepath.Abs(o.Folder); err != nil {
		return nil, err
	}
	r := &restore{Restoring: o}
	if r.store, err = openWith(ctx, o.Folder, o.Sheet); err != nil {
		return nil, err
	}
	defer r.store.close()
	if isRunning(o.Folder) {
		return nil, office.Refusal.Of(fmt.Errorf("a node is running, and backs itself up into %s", o.Folder),
			"nothing was changed. To rehearse a restore, run cityproof-node check-backups --sheet FILE. If that node is to be replaced, stop it for good first")
	}

	if err := r.fitToKind(); err != nil {
		return nil, err
	}
	if err := r.checkDir(); err != nil {
		return nil, err
	}
	if err := r.verifyCopies(); err != nil {
		return nil, err
	}
	isNewDir := !exists(r.Dir)
	if err := os.MkdirAll(r.scratch(), 0o700); err != nil {
		return nil, office.Refusal.Of(err, "nothing was changed; give --dir a folder that you may write")
	}
	// The scratch folder's lock keeps a second restore out, because package rescue takes that of Dir.
	own, err := lockStore(ctx, r.scratch(), 0)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", r.Dir, err)
	}
	defer own.close()
	if err := r.checkDir(); err != nil { // Another restore may have finished while this one waited.
		_ = os.Remove(own.dir) // It is empty.
		return nil, err
	}
	out, err := r.run(ctx)
	if err != nil && rescue.IsInterrupted(r.file) {
		return nil, err
	}
	if err != nil {
		if left := r.clear(); left != nil {
			return nil, errors.Join(err, left)
		}
	}
	_ = os.RemoveAll(r.scratch()) // It counts for nothing in a node without a mark.
	if err != nil && isNewDir {
		_ = os.Remove(r.Dir) // It is empty.
	}
	return out, err
}

func (r *restore) scratch() string { return filepath.Join(r.Dir, scratchDir) }

// fitToKind says where the settings of this backup's node go, and refuses the options that are only for a pilot.
func (r *restore) fitToKind() error {
	r.hostsTowns = r.store.list.newest(partKeys).Registry != ""
	if r.hostsTowns {
		r.file = pilot.ConfigFile(r.Dir)
		return nil
	}

	if r.IsPackaged {
		r.Dir = filepath.Dir(pilot.ConfigFile(r.Dir))
	}
	r.file = filepath.Join(r.Dir, settingsFile)
	if r.DesksOf != "" || r.RootKeysFrom != "" || r.Rescue.Backup != "" {
		return office.Misuse.Of(fmt.Errorf("the backup in %s is not a pilot's", r.Folder), "nothing was changed; leave out --desks-of, --root-keys and --logs-from")
	}
	return nil
}

// openWith opens a folder with a sheet, and says which of the two is wrong.
func openWith(ctx context.Context, dir string, sheet *Sheet) (*store, error) {
	s, err := openStore(ctx, dir, sheet.signer, lockTimeout)
	switch {
	case errors.Is(err, errOtherSigner):
		return nil, office.Refusal.Of(fmt.Errorf("%w than the sheet names", err), "nothing was changed; this is another node's sheet or folder, or somebody has replaced the backup")
	case errors.Is(err, errNoList), errors.Is(err, fs.ErrNotExist):
		return nil, office.Refusal.Of(err, "nothing was changed; name the folder that the node was given with set-backup")
	case err != nil:
		return nil, office.Refusal.Of(err, otherCopy)
	}
	keys := s.list.newest(partKeys)
	switch err = s.checkListIsNewest(); {
	case err != nil:
		err = office.Refusal.Of(err, otherCopy)
	case keys == nil:
		err = office.Refusal.Of(fmt.Errorf("the backup in %s has no keys and settings", dir), otherCopy)
	case keys.Recipient != sheet.recipient():
		err = office.Refusal.Of(fmt.Errorf("the backup in %s is encrypted for another sheet of this node", dir), "nothing was changed; use the sheet that was the newest on "+dayOf(keys.Made))
	default:
		return s, nil
	}
	s.close()
	return nil, err
}

// checkDir accepts an empty folder, and that of an interrupted restore.
func (r *restore) checkDir() error {
	if IsWithin(r.Dir, r.Folder) || IsWithin(r.Folder, r.Dir) {
		return office.Misuse.Of(errors.New("the new node and its backup need separate folders"), "nothing was changed; give --dir another folder")
	}
	entries, err := userfile.ReadOwnDir(r.Dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return office.Refusal.Of(err, "nothing was changed; give --dir a folder that you may write")
	}
	isBegun := !exists(r.file) && !exists(filepath.Join(filepath.Dir(r.file), "state"))
	isUnfinished := isBegun || config.Unfinished(r.file) != ""
	if len(entries) == 0 || isUnfinished && exists(r.scratch()) {
		return nil
	}
	return office.Refusal.Of(fmt.Errorf("%s is not empty, and may be newer than the backup", r.Dir),
		"nothing was changed. If a restore has finished there, start the node. Otherwise give --dir a new folder")
}

// keyCopies returns the copies of keys that a sheet opens and a restore needs, the oldest first.
func (l list) keyCopies(recipient string) []saved {
	return slices.DeleteFunc(slices.Clone(l.Copies), func(c saved) bool {
		return c.Part != partKeys && c.Part != partRootKeys || c.Recipient != recipient || !l.isNewest(c)
	})
}

// unpackKeys writes the files of copies that are tar files into a folder.
func (s *store) unpackKeys(copies []saved, sheet *Sheet, dir, scratch string) error {
	for _, c := range copies {
		if err := s.decrypt(c, sheet, scratch, func(plain io.Reader) error { return rescue.Untar(plain, dir) }); err != nil {
			return err
		}
	}
	return nil
}

// unpackDesks restores a copy of the desks into a gate's folder that does not exist yet.
func (s *store) unpackDesks(ctx context.Context, c saved, sheet *Sheet, desks Desks, dir, scratch string) error {
	file := filepath.Join(scratch, "desks.zip")
	defer func() { _ = os.Remove(file) }() // It goes with scratch at the latest.
	err := s.decrypt(c, sheet, scratch, func(plain io.Reader) error {
		return durable.Replace(file, 0o600, func(w io.Writer) error {
			_, err := io.Copy(w, plain)
			return err
		})
	})
	if err != nil {
		return err
	}
	return desks.Restore(ctx, dir, file)
}

// keyCopies leaves out the root keys if they come from elsewhere.
func (r *restore) keyCopies() []saved {
	return slices.DeleteFunc(r.store.list.keyCopies(r.Sheet.recipient()), func(c saved) bool { return c.Part == partRootKeys && r.RootKeysFrom != "" })
}

// verifyCopies chooses the copy of the desks, and compares all that will be unpacked with the list.
func (r *restore) verifyCopies() error {
	for _, c := range r.keyCopies() {
		if err := r.store.verify(c); err != nil && c.Part == partRootKeys {
			return office.Refusal.Of(err, otherRootKeys)
		} else if err != nil {
			return office.Refusal.Of(err, otherCopy)
		}
	}
	r.desks = r.store.list.desksOf(r.DesksOf)
	if r.desks == nil && r.DesksOf != "" && r.DesksOf != NoDesks {
		return office.Misuse.Of(fmt.Errorf("the backup has no desks of %.20q", r.DesksOf), r.otherDesks())
	}
	if r.desks == nil {
		return nil
	}
	if err := r.verifyDesks(*r.desks); err != nil {
		return office.Refusal.Of(err, r.otherDesks())
	}
	return nil
}

// desksOf returns the last copy of the desks of a day, or of all days if that is empty, or nil.
func (l list) desksOf(day string) *saved {
	for _, c := range slices.Backward(l.Copies) {
		if c.Part == partDesks && (day == "" || day == dayOf(c.Made)) {
			return &c
		}
	}
	return nil
}

func (r *restore) verifyDesks(c saved) error {
	if c.Recipient != r.Sheet.recipient() {
		return fmt.Errorf("%s is encrypted for an earlier sheet", c.File)
	}
	return r.store.verify(c)
}

// otherDesks returns a hint with the values of --desks-of that would work.
func (r *restore) otherDesks() string {
	var days []string
	for _, c := range r.store.list.Copies {
		if day := dayOf(c.Made); c.Part == partDesks && r.store.list.desksOf(day).File == c.File && r.verifyDesks(c) == nil {
			days = append(days, day)
		}
	}
	const hint = "nothing was changed; use another copy of the backup's folder, or "
	if days == nil {
		return hint + "go on without the desks and their drafts by --desks-of " + NoDesks + ": this folder has no whole copy of them"
	}
	return hint + "give --desks-of one of " + strings.Join(append(days, NoDesks), ", ")
}

func (r *restore) run(ctx context.Context) (*Restored, error) {
	o := r.Rescue
	o.File = r.file
	o.IsRepeated = !slices.Contains([]string{"", unpacking}, config.Unfinished(r.file))
	if !r.hostsTowns || !rescue.IsInterrupted(r.file) { // A pilot's second half goes on from what it has changed.
		if err := r.unpack(ctx); err != nil {
			return nil, err
		}
	}
	cfg, err := config.LoadFile(r.file)
	if err != nil {
		return nil, err
	}

	out := &Restored{File: r.file}
	if r.desks != nil {
		out.Desks = r.desks.Made
	}
	newest, _ := folder.NewestRoot(cfg.Members[0]) // A lone node has none, and package rescue reports a pilot's.
	switch {
	case !r.hostsTowns:
		err = r.finishNode(ctx, o, out)
	case newest.IsGrown():
		err = r.finishHost(ctx, o, out)
	default:
		err = r.finishPilot(ctx, o, out)
	}
	if err != nil {
		return nil, err
	}

	r.warnOfDesks(cfg)
	return out, nil
}

func (r *restore) finishNode(ctx context.Context, o rescue.Options, out *Restored) (err error) {
	o.OtherLogs = otherCopy
	o.Listed = r.store.list.Logs
	o.Backup = r.store.path(partLogs)
	if r.store.list.ReplacesEarlier && o.Listed == nil {
		o.OtherLogs = "nothing was changed; the folder still has the backup of an earlier release: see cityproof-node help backups#backups-of-earlier-releases"
	}

	var lone []*rescue.Restored
	lone, out.Members, err = rescue.RestoreNode(ctx, o, r.scratch())
	if len(lone) > 0 {
		out.Restored = lone[0]
		out.MoreLone = lone[1:]
	}
	return err
}

func (r *restore) finishHost(ctx context.Context, o rescue.Options, out *Restored) (err error) {
	if o.URL != "" || o.Backup != "" {
		return office.Misuse.Of(errors.New("this pilot has become an alliance, so it keeps its address, and its partners have the logs"),
			"nothing was changed; leave out --url and --logs-from")
	}
	out.Recovery = filepath.Join(r.Dir, "recovery.json")
	out.Host, err = rescue.RecoverHost(ctx, o, out.Recovery)
	return err
}

// beginLogsAnew drops the folder's logs, because the restored pilot does not continue them.
func (r *restore) beginLogsAnew() error {
	cfg, err := config.LoadFile(r.file)
	if err != nil {
		return err
	}
	signer, err := readSigner(cfg)
	if err != nil {
		return err
	}

	if err := os.RemoveAll(r.store.path(partLogs)); err != nil {
		return err
	}
	next := r.store.list
	next.Logs = nil
	return r.store.commit(next, signer)
}

func (r *restore) finishPilot(ctx context.Context, o rescue.Options, out *Restored) (err error) {
	o.OtherRootKeys = otherRootKeys
	o.OtherLogs = "nothing was changed; correct --logs-from, which takes an archive of this pilot, or the address of a copy"
	if o.Backup == "" {
		o.OtherLogs = otherLogs
		if o.Listed = r.store.list.Logs; o.Listed == nil {
			return office.Refusal.Of(fmt.Errorf("the backup in %s has no logs, because the pilot has never run with it", r.Folder), otherLogs)
		}
		if o.Backup, err = r.store.logs(); err != nil {
			return office.Refusal.Of(err, otherLogs)
		}
	}
	if !exists(pilot.KeyFile(r.Dir, "root-1")) || !exists(pilot.KeyFile(r.Dir, "root-2")) {
		return office.Refusal.Of(errors.New("the restore lacks the root keys"), "nothing was changed; give --root-keys the secretariat's folder with root-1.key and root-2.key")
	}
	if out.Restored, err = rescue.Restore(ctx, o); err != nil || r.Rescue.Backup == "" {
		return err
	}

	if err := r.beginLogsAnew(); err != nil {
		r.warn("logs-stay", "the logs in %s could not be begun anew: %v. Before you start the pilot, run cityproof-node set-backup none, and then set-backup with an empty folder.", r.Folder, err)
	}
	return nil
}

// desksDir is where the desks are restored, also if the pilot had stopped serving them.
func (r *restore) desksDir(cfg *config.Config) string {
	return cmp.Or(cfg.DesksFolder, filepath.Join(r.Dir, "desks"))
}

// warnOfDesks says so if the officers will not find their desks.
func (r *restore) warnOfDesks(cfg *config.Config) {
	if r.desks == nil {
		if cfg.DesksFolder != "" && r.DesksOf != NoDesks {
			r.warn("desks-lost", "the backup has no copy of the desks, so they begin empty. That is right if no city had one yet.")
		}
		return
	}
	if cfg.DesksFolder == "" {
		r.warn("desks-not-served", "the pilot had stopped serving its desks, and does not serve them. Their copy of %s is restored in %s. "+
			"To serve them, start the pilot with --serve-desks. If they went on elsewhere, that copy is out of date: delete it.", condition.Time(r.desks.Made), r.desksDir(cfg))
	}
	if len(r.desks.LeftOut) > 0 {
		r.warn("desks-lost", "the copy of the desks lacks links and unusable names, such as %.200q.", r.desks.LeftOut)
	}
}

func (r *restore) warn(code, format string, args ...any) {
	r.Rescue.User.Warn(profile.Warning{Code: code, Text: fmt.Sprintf(format, args...)})
}
