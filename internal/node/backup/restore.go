package backup

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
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
	// Folder is the backup's, and Dir the new pilot's: empty, or that of an interrupted restore.
	Folder, Dir string
	Sheet       *Sheet
	Desks       Desks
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
	// Restored is nil for the host of a grown alliance, which needs rescue.RecoverHost next.
	*rescue.Restored
	// Desks is the time of the copy of the desks, or zero.
	Desks time.Time `json:"desks_of,omitzero"`
}

// restore is one run of Restore.
type restore struct {
	Restoring
	store *store
	file  string // the new node.yaml
	desks *saved
}

// Restore makes a pilot from a backup. If the backup is refused, Dir is as it was. No node starts in
// Dir until it has succeeded, and it can be run again until then.
func Restore(ctx context.Context, o Restoring) (_ *Restored, err error) {
	defer func() { err = rescue.BlameMachine(err) }()
	if o.Folder, err = filepath.Abs(o.Folder); err != nil {
		return nil, err
	}
	r := &restore{Restoring: o, file: pilot.ConfigFile(o.Dir)}
	if err := r.checkDir(); err != nil {
		return nil, err
	}
	if r.store, err = openWith(ctx, o.Folder, o.Sheet); err != nil {
		return nil, err
	}
	defer r.store.close()
	if err := r.verifyCopies(); err != nil {
		return nil, err
	}
	isNewDir := !exists(o.Dir)
	if err := os.MkdirAll(filepath.Join(o.Dir, scratchDir), 0o700); err != nil {
		return nil, office.Refusal.Of(err, "nothing was changed; give --dir a folder that you may write")
	}
	// The scratch folder's lock keeps a second restore out, because package rescue takes that of Dir.
	own, err := lockStore(ctx, filepath.Join(o.Dir, scratchDir), 0)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", o.Dir, err)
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
	_ = os.RemoveAll(filepath.Join(o.Dir, scratchDir)) // It counts for nothing in a pilot without a mark.
	if err != nil && isNewDir {
		_ = os.Remove(o.Dir) // It is empty.
	}
	return out, err
}

// openWith opens a folder with a sheet, and says which of the two is wrong.
func openWith(ctx context.Context, dir string, sheet *Sheet) (*store, error) {
	s, err := openStore(ctx, dir, sheet.signer, lockTimeout)
	switch {
	case errors.Is(err, errOtherSigner):
		return nil, office.Refusal.Of(fmt.Errorf("%w than the sheet names", err), "nothing was changed; this is another pilot's sheet or folder, or somebody has replaced the backup")
	case errors.Is(err, errNoList), errors.Is(err, fs.ErrNotExist):
		return nil, office.Refusal.Of(err, "nothing was changed; name the folder that the pilot was given with --backup")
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
		err = office.Refusal.Of(fmt.Errorf("the backup in %s is encrypted for another sheet of this pilot", dir), "nothing was changed; use the sheet that was the newest on "+dayOf(keys.Made))
	default:
		return s, nil
	}
	s.close()
	return nil, err
}

// checkDir accepts an empty folder, and that of an interrupted restore.
func (r *restore) checkDir() error {
	if IsWithin(r.Dir, r.Folder) || IsWithin(r.Folder, r.Dir) {
		return office.Misuse.Of(errors.New("the new pilot and its backup need separate folders"), "nothing was changed; give --dir another folder")
	}
	entries, err := userfile.ReadOwnDir(r.Dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return office.Refusal.Of(err, "nothing was changed; give --dir a folder that you may write")
	}
	isBegun := !exists(r.file) && !exists(filepath.Join(r.Dir, "node", "state"))
	isUnfinished := isBegun || config.Unfinished(r.file) == unpacking || rescue.IsInterrupted(r.file)
	if len(entries) == 0 || isUnfinished && exists(filepath.Join(r.Dir, scratchDir)) {
		return nil
	}
	return office.Refusal.Of(fmt.Errorf("%s is not empty, and may be newer than the backup", r.Dir),
		"nothing was changed. If a restore has finished there, start the pilot. Otherwise give --dir a new folder")
}

// keyCopies returns the copies of keys that a sheet opens and a restore needs, the oldest first.
func (l list) keyCopies(recipient string) []saved {
	return slices.DeleteFunc(slices.Clone(l.Copies), func(c saved) bool { return c.Part == partDesks || c.Recipient != recipient || !l.isNewest(c) })
}

// unpackKeys writes the keys, the settings and the root keys into a folder.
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
	if !rescue.IsInterrupted(r.file) { // Otherwise all is unpacked.
		if err := r.unpack(ctx); err != nil {
			return nil, err
		}
	}
	cfg, err := config.LoadFile(r.file)
	if err != nil {
		return nil, err
	}
	out := &Restored{}
	if r.desks != nil {
		out.Desks = r.desks.Made
	}
	if v, err := folder.NewestRoot(cfg.Members[0]); err == nil && v.IsGrown() {
		r.warnOfDesks(cfg)
		return out, os.Remove(config.Mark(r.file))
	}
	o := r.Rescue
	o.File = r.file
	o.OtherRootKeys = otherRootKeys
	o.OtherLogs = "nothing was changed; correct --logs-from, which takes an archive of this pilot, or the address of a copy"
	if o.Backup == "" {
		o.OtherLogs = otherLogs
		if o.Listed = r.store.list.Logs; o.Listed == nil {
			return nil, office.Refusal.Of(fmt.Errorf("the backup in %s has no logs, because the pilot has never run with it", r.Folder), otherLogs)
		}
		if o.Backup, err = r.store.logs(); err != nil {
			return nil, office.Refusal.Of(err, otherLogs)
		}
	}
	if !exists(pilot.KeyFile(r.Dir, "root-1")) || !exists(pilot.KeyFile(r.Dir, "root-2")) {
		return nil, office.Refusal.Of(errors.New("the restore lacks the root keys"), "nothing was changed; give --root-keys the secretariat's folder with root-1.key and root-2.key")
	}
	if out.Restored, err = rescue.Restore(ctx, o); err != nil {
		return nil, err
	}
	r.warnOfDesks(cfg)
	return out, nil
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

// clear removes what a restore has written, but for scratchDir. The settings go first, so that what
// is left after a kill counts as unfinished.
func (r *restore) clear() error {
	if err := os.Remove(r.file); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	entries, err := userfile.ReadOwnDir(r.Dir)
	for _, e := range entries {
		err = errors.Join(err, os.RemoveAll(filepath.Join(r.Dir, e.Name())))
	}
	return err
}

func (r *restore) unpack(ctx context.Context) error {
	scratch := filepath.Join(r.Dir, scratchDir)
	if err := r.clear(); err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(r.file), 0o700); err != nil {
		return err
	}
	if err := durable.WriteFile(config.Mark(r.file), []byte(unpacking), 0o600); err != nil {
		return err
	}
	if err := r.store.unpackKeys(r.keyCopies(), r.Sheet, r.Dir, scratch); err != nil {
		return err
	}
	if err := r.mend(ctx, *r.store.list.newest(partKeys), r.Dir); err != nil {
		return err
	}
	if err := r.takeRootKeys(); err != nil {
		return office.Misuse.Of(err, "nothing was changed; correct --root-keys")
	}
	cfg, err := r.settle()
	if err != nil {
		return err
	}
	if err := r.chooseRootKeys(cfg, scratch); err != nil {
		return err
	}
	if r.desks == nil {
		return nil
	}
	if err := r.store.unpackDesks(ctx, *r.desks, r.Sheet, r.Desks, r.desksDir(cfg), scratch); err != nil {
		return err
	}
	return r.mend(ctx, *r.desks, filepath.Join(r.desksDir(cfg), "cities"))
}

func (r *restore) chooseRootKeys(cfg *config.Config, scratch string) error {
	if r.RootKeysFrom != "" {
		return nil
	}
	newest, err := folder.NewestRoot(cfg.Members[0])
	if err != nil {
		return err
	}
	said, err := rootKeyChoice{store: r.store, sheet: r.Sheet, newest: newest, passphrase: r.Passphrase, dir: r.Dir, scratch: scratch}.choose()
	for _, text := range said {
		r.warn("other-root-key", "%s", text)
	}
	return err
}

func (r *restore) takeRootKeys() error {
	if r.RootKeysFrom == "" {
		return nil
	}
	keys := files{}
	if err := keys.addFolder(rootKeysDir, r.RootKeysFrom); err != nil {
		return err
	}
	maps.DeleteFunc(keys, func(name, _ string) bool { return filepath.Ext(name) != ".key" })
	var packed bytes.Buffer
	if _, err := keys.pack(&packed); err != nil {
		return err
	}
	return rescue.Untar(&packed, r.Dir)
}

// settle fits the unpacked settings to this machine.
func (r *restore) settle() (*config.Config, error) {
	cfg, err := config.LoadFile(r.file)
	if err != nil {
		return nil, err
	}
	// The cities are unpacked in Dir. A gate's folder elsewhere could hold links, or another gate's files.
	settings := map[string]any{"backup.folder": r.Folder, "cities": "../cities"}
	if cfg.DesksFolder != "" && !IsWithin(cfg.DesksFolder, r.Dir) {
		settings["desks_folder"] = "../desks"
	}
	if err := config.Edit(r.file, settings); err != nil {
		return nil, err
	}
	if err := os.MkdirAll(filepath.Join(r.Dir, "cities"), 0o700); err != nil {
		return nil, err
	}
	if cfg, err = config.LoadFile(r.file); err != nil {
		return nil, err
	}
	dirs, err := nodeDirs(r.Dir, cfg)
	if err != nil {
		return nil, err
	}
	for _, dir := range dirs {
		if err := r.findNamedFiles(dir); err != nil {
			return nil, err
		}
		if err := r.findTray(dir); err != nil {
			return nil, err
		}
	}
	return cfg, nil
}

// findNamedFiles points each setting whose file this machine lacks at the saved copy, and removes the other copies.
func (r *restore) findNamedFiles(dir string) error {
	file := filepath.Join(dir, "node.yaml")
	cfg, err := config.LoadFile(file)
	if err != nil {
		return nil //nolint:nilerr // Package rescue reports it, if the town is served.
	}
	settings := map[string]any{}
	for setting, named := range namedFiles(cfg) {
		copied := filepath.Join(namedDir, setting, filepath.Base(named))
		switch {
		case IsWithin(named, filepath.Join(dir, namedDir)):
		case exists(named):
			err = errors.Join(err, os.RemoveAll(filepath.Join(dir, namedDir, setting)))
		case exists(filepath.Join(dir, copied)):
			settings[setting] = copied
			r.warn("file-elsewhere", "%s is not on this machine, so %s in %s names its saved copy.", named, setting, file)
		}
	}
	if streets := cfg.Members[0].MapFile(); streets != "" && !exists(streets) {
		r.warn("file-elsewhere", "the backup has no street map. Put it at %s again, or take map out of %s.", streets, file)
	}
	_ = os.Remove(filepath.Join(dir, namedDir)) // only if it is empty
	if err != nil || len(settings) == 0 {
		return err
	}
	return config.Edit(file, settings)
}

func (r *restore) warn(code, format string, args ...any) {
	r.Rescue.User.Warn(profile.Warning{Code: code, Text: fmt.Sprintf(format, args...)})
}
