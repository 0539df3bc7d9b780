package rescue

import (
	"archive/tar"
	"context"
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
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/pilot"
)

// A Finding is what is wrong with a backup, or what it holds if nothing is.
type Finding struct {
	Backup string `json:"backup"` // "keys", "logs" or "desks"
	State  string `json:"state"`
	Text   string `json:"text"`
}

// The states of a backup.
const (
	Good       = "good"
	Missing    = "missing"
	Damaged    = "damaged"
	Incomplete = "incomplete"
	Old        = "old"
	Unchecked  = "unchecked" // what it would be compared with is damaged
)

// Unreadable returns the finding for a backup that could not be read to its end.
func Unreadable(backup string, err error) Finding {
	if errors.Is(err, fs.ErrNotExist) {
		return Finding{backup, Missing, err.Error()}
	}
	return Finding{backup, Damaged, err.Error()}
}

// Lacking returns the finding for a backup without some files or cities.
func Lacking(backup, what string, names []string) Finding {
	const most = 8
	text := strings.Join(names[:min(len(names), most)], ", ")
	if len(names) > most {
		text += fmt.Sprintf(" and %d more", len(names)-most)
	}
	return Finding{backup, Incomplete, "it lacks " + what + ": " + text}
}

// MaxAge is how old the backup of a pilot's logs may be.
const MaxAge = time.Hour

// InspectLogs reads all of a pilot's backup, and wants a log of each of these members in it.
func InspectLogs(ctx context.Context, dir string, first *root.Root, members []string, now time.Time) Finding {
	h, err := readWhole(ctx, dir, first)
	if err != nil {
		return Unreadable("logs", err)
	}
	lacks := slices.DeleteFunc(slices.Clone(members), func(id string) bool {
		_, has := h.Final[id]
		return has
	})
	made := h.Made.Format("2006-01-02 15:04 MST")
	switch {
	case len(lacks) > 0:
		return Lacking("logs", "these members", lacks)
	case now.Sub(h.Made) > MaxAge:
		return Finding{"logs", Old, "it is of " + made + ", so its timer does not run or fails"}
	}
	return Finding{"logs", Good, fmt.Sprintf("%d logs of %s were read to their ends", len(h.Final), made)}
}

func readWhole(ctx context.Context, dir string, first *root.Root) (_ *heads, err error) {
	lock, err := lockBackup(dir, false)
	if err != nil {
		return nil, err
	}
	defer func() { _ = lock.Close() }() // only locked
	h, err := readHeads(dir, first)
	if err != nil {
		return nil, err
	}
	// Opening a damaged store would empty it, so a copy is read.
	scratch, err := os.MkdirTemp("", "cityproof-backup-")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(scratch)) }()
	if err := os.CopyFS(scratch, os.DirFS(filepath.Join(dir, logsDir))); err != nil {
		return nil, err
	}
	store, err := mirrorstore.Open(scratch, mirrorstore.Options{})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, store.Close()) }()
	for _, id := range slices.Sorted(maps.Keys(h.Final)) {
		log, err := h.open(ctx, store, id)
		if err != nil {
			return nil, err
		}
		if err := readAll(ctx, log, h.head(id)); err != nil {
			return nil, fmt.Errorf("the log of %s: %w", logName(id), err)
		}
	}
	return h, nil
}

// keyFiles are the files of a pilot's folder that nothing else brings back.
var keyFiles = []string{
	"secretariat/keys/*.key", "secretariat/root.json", "node/registry/keys/*.key", "node/keys/*.key", "node/*.yaml", "node/*.json",
	"cities/*/keys/*.key", "cities/*/*.yaml", "cities/*/*.json",
}

// InspectKeys compares a tar file with the keys and settings in a pilot's folder.
func InspectKeys(file, dir string) Finding {
	saved, err := hashesIn(file)
	if err != nil {
		return Unreadable("keys", err)
	}
	if err := checkFolder(dir); err != nil {
		return Finding{"keys", Unchecked, "the pilot's own folder is damaged. Keep your copy, and mend the folder before you make another: " + err.Error()}
	}
	var lacks []string
	count := 0
	for _, pattern := range keyFiles {
		names, _ := fs.Glob(os.DirFS(dir), pattern) // The patterns are valid.
		for _, name := range slices.DeleteFunc(names, func(name string) bool { return strings.Contains(name, "/.") }) {
			now, err := fs.ReadFile(os.DirFS(dir), name)
			if err != nil {
				return Finding{"keys", Incomplete, "it can't be compared: " + err.Error()}
			}
			if saved[name] != sha256.Sum256(now) {
				lacks = append(lacks, name)
			}
			count++
		}
	}
	if len(lacks) > 0 {
		return Lacking("keys", "these files as they are now", lacks)
	}
	return Finding{"keys", Good, fmt.Sprintf("it has all %d keys and settings that are in the pilot's folder", count)}
}

func checkFolder(dir string) error {
	cfg, err := config.Load(pilot.ConfigFile(dir))
	if err != nil {
		return err
	}
	return admin.Check(cfg)
}

func hashesIn(file string) (map[string][sha256.Size]byte, error) {
	f, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }() // only read
	hashes, archive := map[string][sha256.Size]byte{}, tar.NewReader(f)
	for {
		header, err := archive.Next()
		if errors.Is(err, io.EOF) {
			return hashes, nil
		}
		if err != nil {
			return nil, fmt.Errorf("%s is no whole, uncompressed tar file: %w", file, err)
		}
		sum := sha256.New()
		if _, err := io.CopyN(sum, archive, header.Size); err != nil {
			return nil, fmt.Errorf("%s ends in the middle of %.200q: %w", file, header.Name, err)
		}
		hashes[path.Clean(header.Name)] = [sha256.Size]byte(sum.Sum(nil))
	}
}
