package backup

import (
	"archive/tar"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/rescue"
	"github.com/cityproof/cityproof/internal/office/intact"
)

const (
	// keepDesks is how long a copy of the desks stays that is not the newest.
	keepDesks = 30 * 24 * time.Hour
	// refreshList is how often the list gets a new time although nothing has changed.
	refreshList = 5 * time.Minute
	// refreshLogs is how often the logs are compared although the node's own have not grown. Once a day
	// such a run reads all of their backup.
	refreshLogs = 6 * time.Hour
	// refreshCopies takes its place once a town has left, because that may erase a text elsewhere.
	refreshCopies = 15 * time.Minute
)

// Desks are the functions of package gate, which this one may not import. Each takes the gate's folder.
type Desks struct {
	// Stamp returns a text that changes with the desks, or fs.ErrNotExist if there never were any.
	Stamp func(folder string) (string, error)
	// Snapshot has written all the rest if its error is an intact.DamageError.
	Snapshot func(ctx context.Context, folder string, w io.Writer) (cities, leftOut []string, err error)
	Restore  func(ctx context.Context, folder, zipFile string) error
}

// saver writes the parts of one node. It remembers only what spares work, so disks may be swapped.
type saver struct {
	desks  Desks
	now    func() time.Time
	signer *signingkey.Key

	// These are of the present round.
	cfg    *config.Config
	newest *root.Root // nil unless the node hosts towns
	store  *store

	damaged map[string]bool // the hashes of copies that were read and found altered
	// named and keysStamp are as at the last look that found the keys' hash to be keysHash.
	named               files
	keysStamp, keysHash string
	// complaintsStamp is likewise. complaintsHash is empty if there were none.
	complaintsStamp, complaintsHash string

	logs       *rescue.Saved // of the last run, if that has succeeded
	logsGrowth Growth        // before that run
	logsStamp  string        // of the files that it has left

	// These spare a running node the reading of files that have not changed. A command has none.
	keptKeys, keptComplaints, keptDesks *kept[string] // their stamps
	keptSettings                        *kept[*config.Config]
	keptRoot                            *kept[*root.Root]
}

// begin opens the folder for a round, after which the caller closes s.store.
func (s *saver) begin(ctx context.Context, cfg *config.Config, patience time.Duration) (err error) {
	if s.cfg != nil && s.cfg.Backup.Folder != cfg.Backup.Folder {
		s.logs = nil
	}
	if s.cfg != nil && placesOf(s.cfg) != placesOf(cfg) {
		s.forgetKept()
	}
	s.cfg = cfg
	if err := s.needSigner(cfg); err != nil {
		return err
	}
	if s.newest, err = s.newestRoot(); err != nil {
		return err
	}
	s.store, err = openStore(ctx, cfg.Backup.Folder, nameOf(s.signer.Public()), patience)
	return err
}

func (s *saver) needSigner(cfg *config.Config) (err error) {
	if s.signer == nil {
		s.signer, err = readSigner(cfg)
	}
	return err
}

func (s *saver) newestRoot() (*root.Root, error) {
	if !hostsTowns(s.cfg) {
		return nil, nil //nolint:nilnil // Only root keys and desks depend on it.
	}
	own := s.cfg.Members[0]
	cover := func(w *watch) {
		w.addFolder(filepath.Dir(own.Root))
		w.add(filepath.Dir(folder.KeptVersionFile(own, 2)))
	}
	return s.keptRoot.get(s.now(), cover, func() (*root.Root, error) { return folder.NewestRoot(own) })
}

// registry returns what a copy of this node has as its Registry.
func (s *saver) registry() string {
	if s.newest == nil {
		return ""
	}
	return s.newest.Terms.Registry.Origin
}

func (s *saver) isPilot() bool { return s.newest != nil && !s.newest.IsGrown() }

// placesOf returns the settings that say where the watched files are.
func placesOf(cfg *config.Config) [5]string {
	return [...]string{cfg.Cities, cfg.DesksFolder, cfg.TLS.Autocert.Cache, cfg.Members[0].Root, cfg.Members[0].State}
}

// forgetKept makes the next round look at each file, and ends the watches until then.
func (s *saver) forgetKept() {
	s.keptKeys.forget()
	s.keptComplaints.forget()
	s.keptDesks.forget()
	s.keptSettings.forget()
	s.keptRoot.forget()
}

// tidy removes leftovers and old copies. It frees their room before it writes, because the disk may be full.
func (s *saver) tidy() error {
	if err := s.store.removeLeftovers(); err != nil {
		return err
	}
	l := s.store.list
	next := l.without(func(c saved) bool { return c.Part == partDesks && s.now().Sub(c.Made) > keepDesks })
	if s.cfg.DesksFolder == "" && s.hasOutlivedDesks() {
		next.Copies = slices.DeleteFunc(next.Copies, func(c saved) bool { return c.Part == partDesks })
	}
	for _, c := range l.Copies {
		if !slices.ContainsFunc(next.Copies, func(kept saved) bool { return kept.File == c.File }) {
			_ = os.Remove(s.store.path(c.File)) // If it stays, the next round says so.
		}
	}
	next.Serial = max(l.Serial, s.store.highestSerial())
	if next.Serial == l.Serial && len(next.Copies) == len(l.Copies) {
		return nil
	}
	return s.store.commit(next, s.signer)
}

// hasOutlivedDesks reports whether the last copy of desks that are not served is too old, or is for
// an earlier sheet than the saved keys.
func (s *saver) hasOutlivedDesks() bool {
	l := s.store.list
	desks, keys := l.newest(partDesks), l.newest(partKeys)
	if desks == nil {
		return false
	}
	isSheetEnded := desks.Recipient != s.cfg.Backup.Recipient && s.isUsable(keys)
	return isSheetEnded || s.now().Sub(l.DesksSeen) > keepDesks
}

// scrub reads all copies that a restore would need, so that a damaged one is saved again.
func (s *saver) scrub() error {
	s.damaged = map[string]bool{}
	for _, c := range s.store.list.Copies {
		if !s.store.list.isNeeded(c) {
			continue
		}
		err := s.store.verify(c)
		if errors.Is(err, errAltered) {
			s.damaged[c.SHA256] = true
		} else if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}

// isUsable reports whether a copy is there, and the present sheet opens it.
func (s *saver) isUsable(c *saved) bool {
	if c == nil || c.Recipient != s.cfg.Backup.Recipient || s.damaged[c.SHA256] {
		return false
	}
	info, err := os.Lstat(s.store.path(c.File))
	return err == nil && info.Size() == c.Size
}

// awaitsLogs reports whether the keys in the folder are from before a pilot's restore, and its logs are too.
// The new versions of root.json would not fit the saved registry.
func (s *saver) awaitsLogs() bool {
	c := s.store.list.newest(partKeys)
	return c != nil && s.isPilot() && c.Registry != s.registry() && s.logs == nil
}

// add writes a copy, and commits it in the place of earlier ones of its part that isReplaced chooses,
// or that are of no use.
func (s *saver) add(c *saved, fill func(io.Writer) error, isReplaced func(saved) bool) error {
	c.Made, c.Recipient, c.Registry = s.now().UTC(), s.cfg.Backup.Recipient, s.registry()
	if err := s.store.write(c, fill); err != nil {
		return err
	}
	next := s.store.list
	next.Serial++
	next.Copies = append(slices.Clone(next.Copies), *c)
	if c.Part == partDesks {
		next.DesksSeen = c.Made
	}
	return s.store.commit(next.without(func(old saved) bool { return old.Part == c.Part && (isReplaced(old) || !s.isUsable(&old)) }), s.signer)
}

// stampKeys returns a text that changes with the keys and settings. The named files are few and may lie
// anywhere, so it looks at them each time.
func (s *saver) stampKeys() (string, error) {
	cover := func(w *watch) { watchPlainFiles(w, Home(s.cfg), s.cfg) }
	plain, err := s.keptKeys.get(s.now(), cover, func() (string, error) {
		unlisted := intact.DamageError{}
		seen, err := plainFiles(Home(s.cfg), s.cfg, unlisted)
		return seen.stamp() + unlisted.Error(), err
	})
	return plain + s.named.stamp(), err
}

// stampDesks returns what Desks.Stamp does.
func (s *saver) stampDesks() (string, error) {
	dir := s.cfg.DesksFolder
	cover := func(w *watch) {
		w.add(dir)
		w.addTree(filepath.Join(dir, "cities"))
	}
	return s.keptDesks.get(s.now(), cover, func() (string, error) { return s.desks.Stamp(dir) })
}

func (s *saver) saveKeys() error {
	stamp, err := s.stampKeys()
	if err != nil {
		return err
	}
	last := s.store.list.newest(partKeys)
	if s.isUsable(last) && stamp == s.keysStamp && last.Of == s.keysHash && last.Lacks == nil { // No stamp shows that a file can be read again.
		return nil
	}
	all, named, damage, err := soundFiles(s.cfg.File())
	if err != nil {
		return &ownFault{fmt.Errorf("the node's own files are damaged, so the last copy stays: %w", err), "Mend that file."}
	}
	c := &saved{Part: partKeys, Lacks: damage.Names()}
	fill := func(w io.Writer) (err error) {
		c.Of, err = all.pack(w)
		return err
	}
	if err := fill(io.Discard); err != nil {
		return &ownFault{err, "Mend that file."}
	}
	if !s.isUsable(last) || last.Of != c.Of || !slices.Equal(last.Lacks, c.Lacks) {
		if err := s.add(c, fill, func(saved) bool { return true }); err != nil {
			return err
		}
	}
	s.named, s.keysStamp, s.keysHash = named, stamp, c.Of
	return damage.OrNil()
}

// saveRootKeys adds a copy of those that are on the server and not in the backup. It never drops a key.
func (s *saver) saveRootKeys() error {
	if s.newest == nil {
		return nil
	}
	keys, err := readRootKeys(Home(s.cfg), s.newest)
	if err != nil {
		return &ownFault{err, "Let the pilot's user read that file."}
	}
	c := &saved{Part: partRootKeys, Of: keySetOf(s.newest), Keys: map[string]string{}}
	isNews := false
	for name, content := range keys {
		c.Keys[name] = hashOf(content)
		holder := s.store.list.holderOf(name)
		isNews = isNews || !s.isUsable(holder) || holder.Of != c.Of || holder.Keys[name] != c.Keys[name]
	}
	fill := func(w io.Writer) error {
		archive := tar.NewWriter(w)
		for _, name := range slices.Sorted(maps.Keys(keys)) {
			if err := addTo(archive, rootKeysDir+"/"+name, keys[name]); err != nil {
				return err
			}
		}
		return archive.Close()
	}
	if isNews {
		if err := s.add(c, fill, func(saved) bool { return false }); err != nil {
			return err
		}
	}
	return s.checkRootKeys()
}

// checkRootKeys returns an error if the folder and the sheet alone would not do for a restore.
func (s *saver) checkRootKeys() error {
	for n := 1; s.isPilot() && n <= rescue.RootKeysNeeded(s.newest); n++ {
		holder := s.store.list.holderOf(rescue.RootKeyName(n))
		if !s.isUsable(holder) || holder.Of != keySetOf(s.newest) {
			return &ownFault{fmt.Errorf("the backup has no copy of the present %s that the present sheet opens, and a restore needs it", rescue.RootKeyName(n)),
				fmt.Sprintf("Put the root keys into %s/%s for a minute, readable for the pilot's user. They then stay in the backup.", Home(s.cfg), rootKeysDir)}
		}
	}
	return nil
}

// saveDesks keeps the newest copy, and the last one of each earlier day.
func (s *saver) saveDesks(ctx context.Context) error {
	if s.cfg.DesksFolder == "" {
		return nil
	}
	last := s.store.list.newest(partDesks)
	stamp, err := s.stampDesks()
	if errors.Is(err, fs.ErrNotExist) && last == nil {
		return nil
	}
	if err != nil {
		return &ownFault{err, fmt.Sprintf("Put the folder %s/cities back, or mount its disk. If you have removed all desks on purpose, make that folder anew.", s.cfg.DesksFolder)}
	}
	c := &saved{Part: partDesks, Of: stamp}
	var damage intact.DamageError
	fill := func(w io.Writer) (err error) {
		c.Cities, c.LeftOut, err = s.desks.Snapshot(ctx, s.cfg.DesksFolder, w)
		damage, _ = errors.AsType[intact.DamageError](err)
		c.LeftOut, c.Lacks = c.LeftOut[:min(len(c.LeftOut), 4)], damage.Names()
		if damage != nil {
			return nil
		}
		return err
	}
	isSaved := s.isUsable(last) && last.Of == stamp
	if isSaved && last.Lacks != nil { // No stamp shows that a file can be read again.
		isSaved = fill(io.Discard) == nil && slices.Equal(last.Lacks, c.Lacks)
	}
	isOfToday := func(old saved) bool { return old.Registry == c.Registry && dayOf(old.Made) == dayOf(c.Made) }
	if next := s.store.list; !isSaved {
		err = s.add(c, fill, isOfToday)
	} else if s.now().Sub(next.DesksSeen).Abs() >= refreshList {
		next.DesksSeen = s.now().UTC()
		err = s.store.commit(next, s.signer)
	}
	if err != nil {
		return err
	}
	if damage != nil {
		return damage
	}
	if left := s.store.list.newest(partDesks).LeftOut; len(left) > 0 {
		return &ownFault{fmt.Errorf("the copy has all else, but leaves out links and unusable names, such as %.200q", left),
			fmt.Sprintf("Look at them in %s/cities. Remove them, or mount their disk at that place instead.", s.cfg.DesksFolder)}
	}
	return nil
}

func dayOf(t time.Time) string { return t.UTC().Format(time.DateOnly) }

// isPartial reports whether a run has saved all but what is damaged.
func isPartial(err error) bool { return errors.As(err, new(intact.DamageError)) }

// ownFault is a failure whose cause lies in the node's folder, with its next step.
type ownFault struct {
	error
	step string
}

func (f *ownFault) Unwrap() error { return f.error }
