package backup

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/rescue"
	"github.com/cityproof/cityproof/internal/office"
)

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
	scratch := r.scratch()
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
	if err := r.unpackComplaints(); err != nil {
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

// unpackComplaints does without a copy that is damaged, because residents can write again, and the keys can't wait.
func (r *restore) unpackComplaints() error {
	c := r.store.list.newest(partComplaints)
	if c == nil {
		return nil
	}

	err := r.store.verify(*c)
	if err == nil && c.Recipient != r.Sheet.recipient() {
		err = fmt.Errorf("%s is encrypted for an earlier sheet", c.File)
	}
	if err != nil {
		r.warn("complaints-lost", "the complaints are not restored: %v.", err)
		return nil
	}
	return r.store.unpackKeys([]saved{*c}, r.Sheet, r.Dir, r.scratch())
}

func (r *restore) chooseRootKeys(cfg *config.Config, scratch string) error {
	if r.RootKeysFrom != "" || !r.hostsTowns {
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
	settings := map[string]any{"backup.folder": r.Folder}
	if r.hostsTowns {
		// The cities are unpacked in Dir. A gate's folder elsewhere could hold links, or another gate's files.
		settings["cities"] = "../cities"
		if cfg.DesksFolder != "" && !IsWithin(cfg.DesksFolder, r.Dir) {
			settings["desks_folder"] = "../desks"
		}
		if err := os.MkdirAll(filepath.Join(r.Dir, "cities"), 0o700); err != nil {
			return nil, err
		}
	}
	if cfg.Store.IsSet() {
		settings["store"] = nil
		r.warn("store-left-out", "the restored node keeps its logs on its own disk, so its node.yaml lacks store. Delete the node's folder on the other machines. "+
			"To use a database again, move the logs into an empty one: cityproof-node help high-availability#move-the-log.")
	}
	if err := r.placeIdentity(cfg, settings); err != nil {
		return nil, err
	}
	if err := config.Edit(r.file, settings); err != nil {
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
		if err := r.findTrays(dir); err != nil {
			return nil, err
		}
	}
	return cfg, nil
}

// placeIdentity puts each of the identityFiles where its setting names it. If that is outside of Dir, it changes the
// setting instead, because a restore replaces those files, and must not touch those of another node.
func (r *restore) placeIdentity(cfg *config.Config, settings map[string]any) error {
	files := identityFiles(cfg)
	moved := map[string]string{} // Members that have shared a root.json must go on sharing it.
	for _, setting := range slices.Sorted(maps.Keys(files)) {
		named := files[setting]
		copied := filepath.Join(namedDir, setting, filepath.Base(named))
		saved := filepath.Join(r.Dir, copied)
		if !IsWithin(named, r.Dir) {
			moved[named] = cmp.Or(moved[named], copied)
			settings[setting] = moved[named]
			continue
		}
		if !exists(saved) || IsWithin(named, saved) {
			continue
		}

		if err := os.MkdirAll(filepath.Dir(named), 0o700); err != nil {
			return err
		}
		if err := os.Rename(saved, named); err != nil {
			return err
		}
		_ = os.Remove(filepath.Dir(saved)) // It is empty.
	}

	own := cfg.Members[0]
	if to, isMoved := moved[own.Root]; isMoved {
		own.Root = filepath.Join(r.Dir, to)
	}
	for version := int64(2); !r.hostsTowns && own.Root != "" && exists(filepath.Join(r.Dir, versionName(version))); version++ {
		if err := os.Rename(filepath.Join(r.Dir, versionName(version)), folder.VersionFile(own, version)); err != nil {
			return err
		}
	}
	return nil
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
