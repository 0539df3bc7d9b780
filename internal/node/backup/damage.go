package backup

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/office/intact"
)

// This file decides what becomes of a damaged file. The node can't open its own copies, so it can't carry
// the good file from one to the next. A new copy names what it lacks instead, the copy that has it
// stays, and a restore puts the two together.

// soundFiles returns those that a copy of the keys takes, the namedFiles, and what is damaged. It fails if
// the node itself would not start, because no restore works unless all of that fits together.
func soundFiles(file string) (sound, named files, _ intact.DamageError, _ error) {
	cfg, err := config.Load(file)
	if err != nil {
		return nil, nil, nil, err
	}
	cfg = cfg.WithoutCities()
	cfg.Unread = nil
	if err := admin.Check(cfg); err != nil {
		return nil, nil, nil, err
	}

	damage := intact.DamageError{}
	if sound, named, err = keysAndSettings(Home(cfg), cfg, damage); err != nil {
		return nil, nil, nil, err
	}
	findDamagedTowns(cfg, sound, damage)
	sound.dropUnsound(damage)
	return sound, named, damage, nil
}

// dropUnsound notes the files that are damaged, and takes out all that damage then names.
func (f files) dropUnsound(damage intact.DamageError) {
	for name, file := range f {
		if _, err := readSound(name, file); err != nil && !errors.Is(err, fs.ErrNotExist) {
			damage[name] = err
		}
	}

	lacks := damage.Names()
	maps.DeleteFunc(f, func(name, _ string) bool { return intact.IsAmong(name, lacks) })
}

// readSound returns a file's content, unless that is damaged.
func readSound(name, file string) ([]byte, error) {
	content, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	return content, intact.Check(name, file, content)
}

// findDamagedTowns notes the files with which a town would not open, and those that must fit them.
func findDamagedTowns(cfg *config.Config, listed files, damage intact.DamageError) {
	folders, _ := cfg.CityFolders() // They have just been listed, or the node has none.
	for _, dir := range folders.Served {
		town := "cities/" + filepath.Base(dir)
		unsound := []string{"node.yaml", namedDir}
		m, err := cfg.ReadCity(dir)
		if err == nil {
			unsound, err = []string{"trust.json", "keys"}, admin.CheckCity(m)
		} else if !listed.hasBelow(town + "/" + savedTray) { // Only the settings say where else it lies.
			unsound = append(unsound, savedTray)
		}
		if err == nil {
			continue
		}

		for _, name := range unsound {
			damage[town+"/"+name] = fmt.Errorf("the folder %s: %w", dir, err)
		}
	}
}

func (f files) hasBelow(folder string) bool {
	for name := range f {
		if intact.IsAmong(name, []string{folder}) {
			return true
		}
	}
	return false
}

// standIn is an earlier copy, with the files and folders for which a later one needs it.
type standIn struct {
	saved
	names []string
}

// standIns returns the copies that have the last good state of what c lacks, the newest first.
func (l list) standIns(c saved) (all []standIn) {
	wanted := c.Lacks
	at := slices.IndexFunc(l.Copies, func(other saved) bool { return other.File == c.File })
	for _, earlier := range slices.Backward(l.Copies[:max(at, 0)]) {
		if len(wanted) == 0 {
			break
		}
		if earlier.Part != c.Part || earlier.Recipient != c.Recipient {
			continue
		}

		lacked, had := partition(wanted, earlier.Lacks)
		if had != nil {
			all = append(all, standIn{earlier, had})
		}
		lackedWithin, _ := partition(earlier.Lacks, had)
		wanted = append(lacked, lackedWithin...)
	}
	return all
}

// stoodIn returns the damaged files and folders for which an earlier copy stands in.
func (l list) stoodIn() (names []string) {
	for _, part := range []string{partKeys, partDesks} {
		newest := l.newest(part)
		if newest == nil {
			continue
		}
		for _, earlier := range l.standIns(*newest) {
			names = append(names, earlier.names...)
		}
	}
	return names
}

// partition separates the names that are among some files and folders from the others.
func partition(names, places []string) (among, others []string) {
	for _, name := range names {
		if intact.IsAmong(name, places) {
			among = append(among, name)
		} else {
			others = append(others, name)
		}
	}
	return among, others
}

// mend gives the unpacked copy c what it lacks, and tells the operator of each such file. into is the folder
// at which its names begin.
func (r *restore) mend(ctx context.Context, c saved, into string) error {
	var mended []string
	for _, from := range r.store.list.standIns(c) {
		if err := r.store.verify(from.saved); err != nil { // It must not keep the other towns from their restore.
			r.warn("damaged-file", "an earlier copy can't be used: %v.", err)
			continue
		}
		taken, err := r.takeFrom(ctx, from, into)
		if err != nil {
			return err
		}

		for _, name := range taken {
			r.warn("damaged-file", "%s could not be saved any more, because it or a file beside it was damaged. It is restored as it was at %s, so check what has changed in it since.",
				filepath.Join(into, name), condition.Time(from.Made))
		}
		mended = append(mended, taken...)
	}

	for _, name := range c.Lacks {
		isMended := slices.ContainsFunc(mended, func(taken string) bool {
			return intact.IsAmong(taken, []string{name}) || intact.IsAmong(name, []string{taken})
		})
		if isGuessed := path.Base(name) == namedDir || path.Base(name) == savedTray; !isMended && !isGuessed { // Most towns have neither.
			r.warn("damaged-file", "%s is not restored: it or a file beside it was damaged, and the backup has no earlier copy of it.", filepath.Join(into, name))
		}
	}
	return nil
}

// takeFrom returns those of the stand-in's names of which it has taken anything. It replaces no file.
func (r *restore) takeFrom(ctx context.Context, from standIn, into string) (taken []string, err error) {
	scratch := r.scratch()
	unpacked := filepath.Join(scratch, "earlier")
	if err := os.RemoveAll(unpacked); err != nil { // of an interrupted restore
		return nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(unpacked)) }()

	top := unpacked
	if from.Part == partDesks {
		top = filepath.Join(unpacked, "cities")
		err = r.store.unpackDesks(ctx, from.saved, r.Sheet, r.Desks, unpacked, scratch)
	} else {
		err = r.store.unpackKeys([]saved{from.saved}, r.Sheet, unpacked, scratch)
	}
	if err != nil {
		return nil, err
	}

	for _, name := range from.names {
		count, err := copyMissing(os.DirFS(top), name, into)
		if err != nil {
			return nil, err
		}
		if count > 0 {
			taken = append(taken, name)
		}
	}
	return taken, nil
}

// copyMissing copies a file, or those in a folder, as far as into lacks them. It returns their number.
func copyMissing(from fs.FS, name, into string) (count int, _ error) {
	err := fs.WalkDir(from, name, func(below string, d fs.DirEntry, err error) error {
		if errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		target := filepath.Join(into, below)
		if err != nil || d.IsDir() || exists(target) {
			return err
		}

		content, err := fs.ReadFile(from, below)
		if err != nil {
			return err
		}
		if err := os.MkdirAll(filepath.Dir(target), 0o700); err != nil {
			return err
		}
		count++
		return durable.WriteFile(target, content, 0o600)
	})
	return count, err
}
