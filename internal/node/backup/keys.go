package backup

import (
	"archive/tar"
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"filippo.io/age/armor"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/ledger/cardfile"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/rescue"
	"github.com/cityproof/cityproof/internal/office/intact"
	"github.com/cityproof/cityproof/internal/register/card"
)

const (
	// rootKeysDir has the keys that may leave the server.
	rootKeysDir = "secretariat/keys"
	// namedDir is the folder, beside a node.yaml, under which the files that it names are saved.
	namedDir = "named"
	// maxLoose is the size up to which a file beside a node.yaml is saved. Larger ones are street maps.
	maxLoose = 4 << 20
)

// files maps names in a tar file to paths on the disk.
type files map[string]string

// namedFiles maps each setting that names a small file to its path, which may lie anywhere.
func namedFiles(cfg *config.Config) map[string]string {
	all := map[string]string{
		"alerts.mail.login_file": cfg.Alerts.Mail.LoginFile, "organisations": cfg.Organisations, "witnesses.policy": cfg.Witnesses.Policy,
		"tls.certificate": cfg.TLS.Certificate, "tls.key": cfg.TLS.Key, "store.trillian_ca": cfg.Store.TrillianCA,
	}
	for i, m := range cfg.Members {
		all[fmt.Sprintf("members.%d.keys.passphrase_file", i)] = m.Keys.PassphraseFile
		all[fmt.Sprintf("members.%d.look.logo", i)] = m.Look.Logo
	}
	maps.DeleteFunc(all, func(_, file string) bool { return file == "" })
	return all
}

// nodeDirs maps the name of each folder with a node.yaml to its path.
func nodeDirs(dir string, cfg *config.Config) (map[string]string, error) {
	if !hostsTowns(cfg) {
		return map[string]string{".": dir}, nil
	}

	folders, err := cfg.CityFolders()
	all := map[string]string{"node": filepath.Join(dir, "node")}
	for _, city := range slices.Concat(folders.Served, folders.Left) {
		all["cities/"+filepath.Base(city)] = city
	}
	return all, err
}

// flatFolders maps a name to each folder whose small files are saved, without the folders in it.
func flatFolders(dir string, cfg *config.Config) (map[string]string, error) {
	dirs, err := nodeDirs(dir, cfg)
	all := map[string]string{}
	if hostsTowns(cfg) {
		all["node/registry/keys"] = filepath.Dir(cfg.Members[1].Keys.LogEd25519)
	}
	for name, place := range dirs {
		all[name] = place
		all[path.Join(name, "keys")] = filepath.Join(place, "keys")
	}
	if cache, outside := filepath.Rel(dir, cfg.TLS.Autocert.Cache); outside == nil && filepath.IsLocal(cache) {
		all[filepath.ToSlash(cache)] = cfg.TLS.Autocert.Cache
	}
	return all, err
}

// watchPlainFiles has w watch every place where plainFiles looks.
func watchPlainFiles(w *watch, dir string, cfg *config.Config) {
	if hostsTowns(cfg) {
		w.add(cfg.Cities)
		w.addTree(filepath.Join(dir, "secretariat"))
	}
	if cfg.Members[0].Root != "" {
		w.add(filepath.Dir(folder.KeptVersionFile(cfg.Members[0], 2)))
	}
	folders, _ := flatFolders(dir, cfg) // plainFiles fails too.
	for _, place := range folders {
		w.addFolder(place)
	}
	watchTrays(w, cfg)
}

// plainFiles lists the keys, settings, cards and stop lists: all but the namedFiles, and but those in
// rootKeysDir. It notes the folders that can't be listed.
func plainFiles(dir string, cfg *config.Config, damage intact.DamageError) (files, error) {
	folders, err := flatFolders(dir, cfg)
	if err != nil {
		return nil, err
	}
	f := files{}
	if hostsTowns(cfg) {
		f.addTree("secretariat", filepath.Join(dir, "secretariat"), damage)
	}
	f.addTrays(cfg, damage)
	for name, place := range folders {
		if err := f.addFolder(name, place); err != nil {
			damage[name] = err
		}
	}
	f.addVersions(cfg)
	f[path.Join(ownName(cfg), settingsFile)] = cfg.File()
	delete(f, SheetFile)
	return f, nil
}

// namedIn lists the namedFiles and the identityFiles of all nodes in a home.
func namedIn(dir string, cfg *config.Config) (files, error) {
	dirs, err := nodeDirs(dir, cfg)
	f := files{}
	for name, place := range dirs {
		own := cfg
		if name != ownName(cfg) {
			town, err := config.LoadFile(filepath.Join(place, settingsFile))
			if err != nil { // A town that has left may have moved on. findDamagedTowns reports any other.
				continue
			}
			own = town
		}

		named := namedFiles(own)
		if own == cfg {
			maps.Copy(named, identityFiles(cfg))
		}
		for setting, file := range named {
			f[path.Join(name, namedDir, setting, filepath.Base(file))] = file
		}
	}
	return f, err
}

func exists(file string) bool {
	_, err := os.Stat(file)
	return err == nil
}

// isLasting tells a file that is kept from one that somebody has left, or is about to rename.
func isLasting(name string) bool { return !userfile.IsStray(name) && !strings.HasSuffix(name, ".new") }

// addFolder adds the small files that lie directly in a folder, if that exists.
func (f files) addFolder(name, dir string) error {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	for _, e := range entries {
		if e.IsDir() || !isLasting(e.Name()) {
			continue
		}
		file := filepath.Join(dir, e.Name())
		if info, err := os.Stat(file); err == nil && info.Mode().IsRegular() && info.Size() <= maxLoose {
			f[path.Join(name, e.Name())] = file
		}
	}
	return err
}

// tooLarge lists the files that addFolder leaves out for their size, unless they are saved as namedFiles.
func tooLarge(dir string, cfg *config.Config, saved files) (names []string) {
	places := slices.Collect(maps.Values(saved))
	folders, _ := flatFolders(dir, cfg) // The files could not have been listed either.
	for name, place := range folders {
		entries, _ := os.ReadDir(place) // likewise
		for _, e := range entries {
			file := filepath.Join(place, e.Name())
			info, err := os.Stat(file)
			if err == nil && info.Mode().IsRegular() && info.Size() > maxLoose && isLasting(e.Name()) && !slices.Contains(places, file) {
				names = append(names, path.Join(name, e.Name()))
			}
		}
	}

	slices.Sort(names)
	return names
}

// addTree adds all files below a folder, if that exists, but those in rootKeysDir. It notes the
// folders that can't be listed.
func (f files) addTree(name, dir string, damage intact.DamageError) {
	_ = fs.WalkDir(os.DirFS(dir), ".", func(below string, d fs.DirEntry, err error) error { // No step fails.
		as := path.Join(name, below)
		switch {
		case errors.Is(err, fs.ErrNotExist):
			return nil
		case errors.Is(err, fs.ErrPermission): // The error has only the path below dir.
			damage[as] = &fs.PathError{Op: "open", Path: filepath.Join(dir, below), Err: fs.ErrPermission}
		case err != nil:
			damage[as] = err
		case as == rootKeysDir && d.IsDir():
			return fs.SkipDir
		case d.Type().IsRegular() && !strings.HasSuffix(as, ".new"):
			f[as] = filepath.Join(dir, below)
		}
		return nil
	})
}

// stamp changes whenever one of the files does.
func (f files) stamp() string {
	sum := sha256.New()
	for _, name := range slices.Sorted(maps.Keys(f)) {
		if info, err := os.Stat(f[name]); err == nil {
			fmt.Fprintln(sum, name, info.Size(), info.ModTime().UnixNano())
		}
	}
	return string(sum.Sum(nil))
}

// pack writes a tar file whose bytes depend only on names and contents, and returns their hash.
// It refuses a file that is damaged.
func (f files) pack(w io.Writer) (string, error) {
	sum := sha256.New()
	archive := tar.NewWriter(io.MultiWriter(w, sum))
	for _, name := range slices.Sorted(maps.Keys(f)) {
		content, err := readSound(name, f[name])
		if errors.Is(err, fs.ErrNotExist) { // such as the logo of a town that has left
			continue
		}
		if err != nil {
			return "", err
		}
		if cardfile.IsCard(name) {
			content = card.AsRestored(content)
		}
		if err := addTo(archive, name, content); err != nil {
			return "", err
		}
	}
	err := archive.Close()
	return fmt.Sprintf("%x", sum.Sum(nil)), err
}

func addTo(archive *tar.Writer, name string, content []byte) error {
	if err := archive.WriteHeader(&tar.Header{Name: name, Mode: 0o600, Size: int64(len(content))}); err != nil {
		return err
	}
	_, err := archive.Write(content)
	return err
}

// keysAndSettings lists all that the part "keys" holds, and the namedFiles among that.
func keysAndSettings(dir string, cfg *config.Config, damage intact.DamageError) (all, named files, err error) {
	if all, err = plainFiles(dir, cfg, damage); err != nil {
		return nil, nil, err
	}
	named, err = namedIn(dir, cfg)
	maps.Copy(all, named)
	return all, named, err
}

// readRootKeys returns the whole keys in rootKeysDir, by name. A file that is being shredded or copied,
// or that shows another pilot's key, must not take the place of the saved one.
func readRootKeys(dir string, v *root.Root) (map[string][]byte, error) {
	found := files{}
	if err := found.addFolder(".", filepath.Join(dir, rootKeysDir)); err != nil {
		return nil, err
	}
	keys := map[string][]byte{}
	for _, file := range found {
		content, err := os.ReadFile(file)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return nil, err
		}
		key, err := signingkey.Parse(textfile.Lines(content))
		isPlain := err == nil && mayBeOf(v, key, filepath.Base(file))
		if isPlain || bytes.Contains(textfile.Decode(content), []byte(armor.Footer)) {
			keys[filepath.Base(file)] = content
		}
	}
	return keys, nil
}

// mayBeOf is false for a key that root.json would have to name, and does not.
func mayBeOf(v *root.Root, key *signingkey.Key, name string) bool {
	switch {
	case v.IsGrown():
		return true
	case key.Role == signingkey.Root || strings.HasPrefix(name, "root-"):
		return rescue.IsRootKeyOf(v, key)
	case key.Role == signingkey.Secretariat:
		return slices.ContainsFunc(v.Terms.Secretariat.Keys, func(k []byte) bool { return bytes.Equal(k, key.Public()) })
	}
	return true
}

// keySetOf names the root keys of a version of root.json.
func keySetOf(v *root.Root) string {
	var keys []string
	for _, key := range v.Keys {
		keys = append(keys, string(key))
	}
	slices.Sort(keys)
	return hashOf([]byte(strings.Join(keys, "")))
}

func hashOf(b []byte) string { return fmt.Sprintf("%x", sha256.Sum256(b)) }
