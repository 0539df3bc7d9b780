package operate

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/pflag"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/pilot"
)

// setup collects what the flags of pilot change. Each part tries its own settings, and nothing reaches the
// pilot's folder before all have passed.
type setup struct {
	dir   string         // a whole path
	cfg   *config.Config // as it is, or as a founding will write it
	flags *pflag.FlagSet
	// staging is a temporary folder whose files go beside node.yaml. It is empty until a part needs it.
	staging  string
	settings map[string]any // for config.Edit
}

// newSetup returns one that the caller closes.
func newSetup(dir string, cfg *config.Config, flags *pflag.FlagSet) (*setup, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	return &setup{dir: dir, cfg: cfg, flags: flags, settings: map[string]any{}}, nil
}

// staged returns where a file waits that will have this name beside node.yaml.
func (s *setup) staged(name string) (path string, err error) {
	if s.staging == "" {
		s.staging, err = os.MkdirTemp("", "cityproof-setup")
	}
	return filepath.Join(s.staging, name), err
}

func (s *setup) close() { _ = os.RemoveAll(s.staging) } // The system clears what is left.

// set changes a setting. The empty text removes it.
func (s *setup) set(key string, value any) {
	if value == "" {
		value = nil
	}
	s.settings[key] = value
}

// switchesOff reports whether a flag was given as --NAME=false.
func (s *setup) switchesOff(name string) bool {
	f := s.flags.Lookup(name)
	return f.Changed && f.Value.String() == "false"
}

// save writes the files, and then the settings that name them.
func (s *setup) save() error {
	if len(s.settings) == 0 {
		return nil
	}
	file := pilot.ConfigFile(s.dir)
	if err := s.copyStaged(filepath.Dir(file)); err != nil {
		return err
	}
	return config.Edit(file, s.settings)
}

func (s *setup) copyStaged(to string) error {
	if s.staging == "" {
		return nil
	}
	staged := os.DirFS(s.staging)
	return fs.WalkDir(staged, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		target := filepath.Join(to, name)
		if entry.IsDir() {
			return os.MkdirAll(target, 0o700)
		}
		b, err := fs.ReadFile(staged, name)
		if err != nil {
			return err
		}
		return durable.WriteFile(target, b, 0o600)
	})
}

func andList(words []string) string { return strings.Join(words, " and ") }
