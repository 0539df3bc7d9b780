package profile

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/office"
)

// A command that only reads must work although the user's home can't be written, or does not
// exist: in a container, on a kiosk, as a service's user. A command that must write there says
// where, and how to choose another place.

// ConfigFile returns the path of a file in the user's settings folder. The file may not exist.
func (p *Profile) ConfigFile(name string) string {
	if dir := p.Getenv("XDG_CONFIG_HOME"); dir != "" {
		return filepath.Join(dir, "cityproof", name)
	}
	folder := filepath.Join(".config", "cityproof")
	// Without HOME, settings in the current folder come first: a released version keeps keys there.
	if _, err := os.Stat(folder); err == nil && p.Getenv("HOME") == "" {
		return filepath.Join(folder, name)
	}
	return filepath.Join(p.home(), folder, name)
}

// home returns the user's home folder, or "". Windows sets only USERPROFILE.
func (p *Profile) home() string { return cmp.Or(p.Getenv("HOME"), p.Getenv("USERPROFILE")) }

// CacheFile returns the path of a file in the user's cache folder, or "" if the user has none.
func (p *Profile) CacheFile(name string) string { return p.UserFile("XDG_CACHE_HOME", ".cache", name) }

// BroughtFolder returns the path of the folder in which the user's desks keep the tables that she has not finished,
// or "" if she has no cache.
func (p *Profile) BroughtFolder() string { return p.CacheFile("brought") }

// UserFile returns a path in the folder that a variable names, or else in the usual one below the home.
func (p *Profile) UserFile(variable, usual, name string) string {
	if dir := p.Getenv(variable); dir != "" {
		return filepath.Join(dir, "cityproof", name)
	}
	if home := p.home(); home != "" {
		return filepath.Join(home, usual, "cityproof", name)
	}
	return ""
}

// noSettings reports whether err, from reading a file of the settings, means that there is none.
// That includes a home that is no folder or is somebody else's. A file that can't be read in a
// settings folder that exists stays an error, because it may hold keys that the user relies on.
func (p *Profile) noSettings(err error) bool {
	if err == nil {
		return false
	}
	_, unreachable := os.Stat(p.ConfigFile(""))
	return unreachable != nil || errors.Is(err, fs.ErrNotExist)
}

const settingsHint = "set XDG_CONFIG_HOME to a folder that you can write, for this command and for later ones"

// writeSettings makes the settings folder, and calls write. Its error names the folder.
func (p *Profile) writeSettings(write func() error) error {
	err := os.MkdirAll(p.ConfigFile(""), 0o700)
	if err == nil {
		err = write()
	}
	if err == nil {
		return nil
	}
	fault := office.Outage
	if errors.Is(err, fs.ErrPermission) || errors.Is(err, fs.ErrNotExist) {
		fault = office.Misuse
	}
	return fault.Of(fmt.Errorf("writing to your settings folder %s: %w", p.ConfigFile(""), err), settingsHint)
}

// SaveSetting replaces a public file in the user's settings.
func (p *Profile) SaveSetting(name string, b []byte) error {
	return p.writeSettings(func() error { return durable.WriteFile(p.ConfigFile(name), b, 0o644) })
}

// DefaultKeys returns the paths of key files in the user's settings. If one does not exist yet, it
// makes sure that it can be written, so that nobody types a passphrase in vain.
func (p *Profile) DefaultKeys(names ...string) (files []string, err error) {
	missing := false
	for _, name := range names {
		files = append(files, p.ConfigFile(name))
		if _, err := os.Stat(p.ConfigFile(name)); err != nil {
			missing = true
		}
	}
	if !missing {
		return files, nil
	}
	err = p.writeSettings(func() error {
		probe, err := os.MkdirTemp(p.ConfigFile(""), "probe")
		if err != nil {
			return err
		}
		return os.Remove(probe)
	})
	if err != nil {
		return nil, err
	}
	return files, nil
}

// Documents returns the user's folder for documents, which may not exist. On a Mac it is the home
// folder, because an application that is a script can't ask for access to Documents.
func (p *Profile) Documents() string {
	usual := filepath.Join(p.home(), "Documents")
	if runtime.GOOS == "darwin" {
		usual = p.home()
	}
	usual, _ = filepath.Abs(usual) // Without a home, it is in the current folder.
	return cmp.Or(movableDocuments(), usual)
}
