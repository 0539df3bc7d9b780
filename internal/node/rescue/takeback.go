package rescue

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/node/pilot"
)

// A pilot's restore hands out two new versions of root.json. If it then fails or is killed, no node has
// served them, and the next run must not build on them: it would declare the loss twice.

// handOutNote is the file with the number of the newer one. It lies in the state, which is empty
// before a restore's first run.
func (r *pilotRestore) handOutNote() string {
	return filepath.Join(r.cfg.Members[0].State, "root"+staged)
}

func (r *pilotRestore) noteHandOut() error {
	return durable.WriteFile(r.handOutNote(), fmt.Appendln(nil, r.roster.Root().Version), 0o600)
}

// takeBack removes the versions that an unfinished run has noted. The secretariat's root.json may
// stay, because it counts for nothing without the version before it.
func (r *pilotRestore) takeBack() error {
	note, err := os.ReadFile(r.handOutNote())
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	var newest int
	if _, err := fmt.Sscanln(string(note), &newest); err != nil {
		return fmt.Errorf("reading %s: %w", r.handOutNote(), err)
	}
	for _, dir := range []string{pilot.Workspace(filepath.Dir(r.cfg.Cities)), filepath.Dir(r.cfg.Members[0].Root)} {
		for _, version := range []int{newest, newest - 1} {
			err := os.Remove(filepath.Join(dir, fmt.Sprintf("root.%d.json", version)))
			if err != nil && !errors.Is(err, fs.ErrNotExist) {
				return err
			}
		}
		if err := durable.SyncDir(dir); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return os.Remove(r.handOutNote())
}
