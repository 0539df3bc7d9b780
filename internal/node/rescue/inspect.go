package rescue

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
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/office/profile"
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
	Unchecked  = "unchecked" // the check could not be made, which says nothing about the backup
)

// Unreadable returns the finding for a backup that could not be read to its end.
func Unreadable(backup string, err error) Finding {
	if cause := MachineFault(err); cause != nil {
		return Finding{backup, Unchecked, fmt.Sprintf("it could not be checked on this machine: %v. The check needs room in %s, or in the folder that TMPDIR names", cause, os.TempDir())}
	}
	if errors.Is(err, fs.ErrPermission) || errors.Is(err, context.Canceled) {
		return Finding{backup, Unchecked, "it could not be checked: " + err.Error()}
	}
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

// Inspector compares backups with a pilot. It calls one good only if the first half of a restore
// passes. Call Keys or RootKeysIn before Logs, which then uses the saved keys too.
type Inspector struct {
	// Dir is the pilot's folder, and Newest its newest root.json.
	Dir    string
	Newest *root.Root
	// Members are the ids of those whose logs must be there.
	Members []string
	// Passphrase opens the root keys. If it is nil, those that need one are only counted.
	Passphrase signingkey.Passphrase
	User       *profile.Profile

	unpacked string // has good keys and settings; empty: there are none
	holders  []*signingkey.Key
}

// Logs reads all of a pilot's backup. listed is as in Options.
func (i *Inspector) Logs(ctx context.Context, dir string, listed *Saved) Finding {
	h, err := i.readLogs(ctx, dir, listed)
	if err != nil {
		return Unreadable("logs", err)
	}
	lacks := slices.DeleteFunc(slices.Clone(i.Members), func(id string) bool {
		_, has := h.Final[id]
		return has
	})
	made := h.Made.Format("2006-01-02 15:04 MST")
	switch {
	case len(lacks) > 0:
		return Lacking("logs", "these members", lacks)
	case i.User.Now().Sub(h.Made) > MaxAge && listed != nil:
		return Finding{"logs", Old, "it is of " + made + ". A running pilot saves them again, or its status says why not"}
	case i.User.Now().Sub(h.Made) > MaxAge:
		return Finding{"logs", Old, "it is of " + made + ", so its timer does not run or fails"}
	}
	return Finding{"logs", Good, fmt.Sprintf("%d logs of %s were read to their ends", len(h.Final), made)}
}

func (i *Inspector) readLogs(ctx context.Context, dir string, listed *Saved) (*heads, error) {
	o := Options{File: pilot.ConfigFile(cmp.Or(i.unpacked, i.Dir)), Backup: dir, Listed: listed, User: i.User, Progress: func(_, _ uint64) {}}
	cfg, err := config.LoadFile(o.File)
	if err != nil {
		return nil, err
	}
	first, err := folder.ReadRoot(cfg.Members[0].Root)
	if err != nil {
		return nil, err
	}
	if i.Newest.IsGrown() { // No restore takes it.
		return readWhole(ctx, dir, first)
	}
	if _, err := os.Lstat(filepath.Join(dir, headsFile)); err != nil {
		return nil, err
	}
	if i.unpacked == "" { // Damage in the pilot's own folder says nothing about the logs.
		cfg.Cities = filepath.Join(dir, "no-cities")
	}
	if i.holders != nil {
		o.RootKeys = func() ([]*signingkey.Key, error) { return i.holders, nil }
	}
	return rehearse(ctx, o, cfg)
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
	scratch, err := MakeScratch()
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(scratch)) }()
	if err := copyStore(dir, scratch); err != nil {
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

// Keys unpacks a tar file into an empty folder, and compares it with the pilot's keys and settings.
func (i *Inspector) Keys(file, scratch string) Finding {
	f, err := os.Open(file)
	if err != nil {
		return Unreadable("keys", err)
	}
	defer func() { _ = f.Close() }() // only read
	if err := Untar(f, scratch); err != nil {
		return Unreadable("keys", fmt.Errorf("%s: %w", file, err))
	}
	if err := CheckFolder(i.Dir); err != nil {
		return Uncompared(err)
	}
	var lacks []string
	count := 0
	for _, pattern := range keyFiles {
		names, _ := fs.Glob(os.DirFS(i.Dir), pattern) // The patterns are valid.
		for _, name := range slices.DeleteFunc(names, func(name string) bool { return strings.Contains(name, "/.") }) {
			now, err := fs.ReadFile(os.DirFS(i.Dir), name)
			if err != nil {
				return Finding{"keys", Incomplete, "it can't be compared: " + err.Error()}
			}
			saved, err := fs.ReadFile(os.DirFS(scratch), name)
			if err != nil || !bytes.Equal(saved, now) {
				lacks = append(lacks, name)
			}
			count++
		}
	}
	if len(lacks) > 0 {
		return Lacking("keys", "these files as they are now", lacks)
	}
	return i.RootKeysIn(scratch, fmt.Sprintf("it has all %d keys and settings that are in the pilot's folder", count))
}

// RootKeysIn ends the check of keys and settings that were unpacked into a folder, and are good so
// far for the reason given. The root keys must be among them, wherever else they are kept.
func (i *Inspector) RootKeysIn(unpacked, reason string) Finding {
	if i.Newest.IsGrown() { // Its root keys are with their holders.
		return Finding{"keys", Good, reason}
	}
	holders, err := openRootKeys(unpacked, i.Newest, i.Passphrase)
	if err != nil {
		return Finding{"keys", Incomplete, err.Error()}
	}
	i.unpacked, i.holders = unpacked, holders
	if holders == nil {
		return Finding{"keys", Good, reason + ", and root keys whose passphrase was not tried: give --passphrase-file for that"}
	}
	return Finding{"keys", Good, reason + ", and the root keys"}
}

// HasLockedRootKeys reports whether RootKeysIn has met root keys that it could not open, and so may be another pilot's.
func (i *Inspector) HasLockedRootKeys() bool { return i.unpacked != "" && i.holders == nil }

// Uncompared returns the finding for keys whose pilot fails CheckFolder.
func Uncompared(damage error) Finding {
	return Finding{"keys", Unchecked, "the pilot's own folder is damaged. Keep your copy, and mend the folder before you make another: " + damage.Error()}
}

// CheckFolder returns an error unless the keys and settings in a pilot's folder are whole.
func CheckFolder(dir string) error {
	cfg, err := config.Load(pilot.ConfigFile(dir))
	if err != nil {
		return err
	}
	return admin.Check(cfg)
}
