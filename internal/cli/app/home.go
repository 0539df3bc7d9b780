package app

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// A command that only reads must work although the user's home can't be written, or does not
// exist: in a container, on a kiosk, as a service's user. A command that must write there says
// where, and how to choose another place.

// ConfigFile returns the path of a file in the user's settings folder. The file may not exist.
func (a *App) ConfigFile(name string) string {
	if dir := a.Getenv("XDG_CONFIG_HOME"); dir != "" {
		return filepath.Join(dir, "cityproof", name)
	}
	folder := filepath.Join(".config", "cityproof")
	// Without HOME, settings in the current folder come first: a released version keeps keys there.
	if _, err := os.Stat(folder); err == nil && a.Getenv("HOME") == "" {
		return filepath.Join(folder, name)
	}
	return filepath.Join(a.home(), folder, name)
}

// home returns the user's home folder, or "". Windows sets only USERPROFILE.
func (a *App) home() string { return cmp.Or(a.Getenv("HOME"), a.Getenv("USERPROFILE")) }

// Documents returns the user's folder for documents, which may not exist.
func (a *App) Documents() string {
	usual, _ := filepath.Abs(filepath.Join(a.home(), "Documents")) // Without a home, it is in the current folder.
	return cmp.Or(movableDocuments(), usual)
}

// CacheFile returns the path of a file in the user's cache folder, or "" if the user has none.
func (a *App) CacheFile(name string) string { return a.userFile("XDG_CACHE_HOME", ".cache", name) }

// userFile returns a path in the folder that a variable names, or else in the usual one below the home.
func (a *App) userFile(variable, usual, name string) string {
	if dir := a.Getenv(variable); dir != "" {
		return filepath.Join(dir, "cityproof", name)
	}
	if home := a.home(); home != "" {
		return filepath.Join(home, usual, "cityproof", name)
	}
	return ""
}

// noSettings reports whether err, from reading a file of the settings, means that there is none.
// That includes a home that is no folder or is somebody else's. A file that can't be read in a
// settings folder that exists stays an error, because it may hold keys that the user relies on.
func (a *App) noSettings(err error) bool {
	if err == nil {
		return false
	}
	_, unreachable := os.Stat(a.ConfigFile(""))
	return unreachable != nil || errors.Is(err, fs.ErrNotExist)
}

const settingsHint = "set XDG_CONFIG_HOME to a folder that you can write, for this command and for later ones"

// writeSettings makes the settings folder, and calls write. Its error names the folder.
func (a *App) writeSettings(write func() error) error {
	err := os.MkdirAll(a.ConfigFile(""), 0o700)
	if err == nil {
		err = write()
	}
	if err == nil {
		return nil
	}
	code, _ := Explain(err)
	return &HintError{fmt.Errorf("writing to your settings folder %s: %w", a.ConfigFile(""), err), settingsHint, code}
}

// SaveSetting replaces a public file in the user's settings.
func (a *App) SaveSetting(name string, b []byte) error {
	return a.writeSettings(func() error { return WriteFile(a.ConfigFile(name), b) })
}

// DefaultKeys returns the paths of key files in the user's settings. If one does not exist yet, it
// makes sure that it can be written, so that nobody types a passphrase in vain.
func (a *App) DefaultKeys(names ...string) (files []string, err error) {
	missing := false
	for _, name := range names {
		files = append(files, a.ConfigFile(name))
		if _, err := os.Stat(a.ConfigFile(name)); err != nil {
			missing = true
		}
	}
	if !missing {
		return files, nil
	}
	err = a.writeSettings(func() error {
		probe, err := os.MkdirTemp(a.ConfigFile(""), "probe")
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
