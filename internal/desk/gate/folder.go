package gate

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/ledger/owner"
	"github.com/cityproof/cityproof/internal/office/intact"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Folder is the path of a gate's folder.
type Folder string

func (f Folder) path(parts ...string) string {
	return filepath.Join(string(f), filepath.Join(parts...))
}

func (f Folder) read(into any, parts ...string) error {
	b, err := userfile.Read(f.path(parts...), 1<<20)
	if err == nil && json.Unmarshal(b, into) != nil {
		err = fmt.Errorf("%s %w", f.path(parts...), intact.ErrDamaged)
	}
	return err
}

func (f Folder) write(value any, parts ...string) error {
	b, err := json.MarshalIndent(value, "", "  ")
	if err = cmp.Or(err, os.MkdirAll(filepath.Dir(f.path(parts...)), 0o700)); err != nil {
		return err
	}
	return durable.WriteFile(f.path(parts...), b, 0o600)
}

// lock waits for the lock with a name, such as a city's id.
func (f Folder) lock(ctx context.Context, name string) (unlock func(), _ error) {
	if err := os.Mkdir(f.path("locks"), 0o700); err != nil && !errors.Is(err, fs.ErrExist) {
		return nil, err
	}
	return lockAny(ctx, f.path("locks", name))
}

// lockAny waits until it has locked one of some files against all other callers and processes.
func lockAny(ctx context.Context, files ...string) (unlock func(), _ error) {
	for ; ctx.Err() == nil; time.Sleep(20 * time.Millisecond) {
		for _, name := range files {
			file, err := os.OpenFile(name, os.O_RDONLY|os.O_CREATE, 0o600)
			if err != nil {
				return nil, err
			}
			unlock = func() { _ = file.Close() } // only locked
			own, err := durable.TryLock(file)
			if own {
				return unlock, nil
			}
			if unlock(); err != nil {
				return nil, err
			}
		}
	}
	return nil, ctx.Err()
}

// Settings say where a gate is, and whom it serves.
type Settings struct {
	URL  string `json:"url"`            // an origin
	Node string `json:"node"`           // of the pilot, or of the one city
	City string `json:"city,omitempty"` // empty for a pilot
}

// NodeOf returns the address of a city's node, or "" if the gate can't serve a city with that id.
func (s Settings) NodeOf(city string) string {
	switch {
	case declaration.CheckMemberID(city) != nil, s.City != "" && city != s.City:
		return ""
	case s.City == "":
		return s.Node + "/" + city
	}
	return s.Node
}

// Settings returns those of the gate's last start. It fails for any user but the gate's.
func (f Folder) Settings() (s Settings, err error) {
	err = cmp.Or(checkOwner(string(f)), f.read(&s, "gate.json"))
	return s, err
}

// Cities lists the cities that have people.
func (f Folder) Cities() (ids []string, _ error) {
	entries, err := os.ReadDir(f.path("cities"))
	for _, e := range entries {
		if declaration.CheckMemberID(e.Name()) == nil {
			ids = append(ids, e.Name())
		}
	}
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return ids, err
}

func hashOf(text string) string { return fmt.Sprintf("%.16x", sha256.Sum256([]byte(text))) }

func (f Folder) home(city, address string) string {
	return f.path("cities", city, "homes", hashOf(address))
}

// size returns about how much of the disk a city takes.
func (f Folder) size(city string) (total int64) {
	const block = 4096
	_ = filepath.WalkDir(f.path("cities", city), func(_ string, d fs.DirEntry, unread error) error {
		if unread == nil {
			if info, err := d.Info(); err == nil {
				total += max(block, info.Size())
			}
		}
		return nil
	})
	return total
}

// checkOwner refuses a folder of another user, whose gate could not read what this one writes.
func checkOwner(dir string) error {
	if err := owner.Check(dir); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}
