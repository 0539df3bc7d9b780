package rescue

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/office/profile"
)

// A Finding is what is wrong with a backup, or what it holds if nothing is.
type Finding struct {
	Backup string `json:"backup"` // "keys", "logs", "complaints" or "desks"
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

// MaxAge is how old the backup of a node's logs may be.
const MaxAge = time.Hour

// Inspector compares backups with a node. It calls one good only if the first half of a restore
// passes. Call RootKeysIn before Logs, which then uses the saved keys too.
type Inspector struct {
	// Config is the node's. Newest is the newest root.json of a pilot or a grown host, and otherwise nil.
	Config *config.Config
	Newest *root.Root
	// Members are the ids of those whose logs must be there.
	Members []string
	// Passphrase opens the root keys. If it is nil, those that need one are only counted.
	Passphrase signingkey.Passphrase
	User       *profile.Profile

	unpacked string // has good keys and settings; empty: there are none
	holders  []*signingkey.Key
}

// Logs reads all saved logs. listed is as in Options.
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
	case i.User.Now().Sub(h.Made) > MaxAge:
		return Finding{"logs", Old, "it is of " + made + ". A running node saves them again, or its status says why not"}
	}
	return Finding{"logs", Good, fmt.Sprintf("%d logs of %s were read to their ends", len(h.Final), made)}
}

func (i *Inspector) readLogs(ctx context.Context, dir string, listed *Saved) (*heads, error) {
	if _, err := os.Lstat(filepath.Join(dir, headsFile)); err != nil {
		return nil, err
	}
	o := Options{File: i.Config.File(), Backup: dir, Listed: listed, User: i.User, Progress: func(_, _ uint64) {}}
	if i.Newest == nil || i.Newest.IsGrown() {
		return rehearseNode(ctx, o, i.Config)
	}

	if i.unpacked != "" {
		o.File = pilot.ConfigFile(i.unpacked)
	}
	cfg, err := config.LoadFile(o.File)
	if err != nil {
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

// RootKeysIn ends the check of keys and settings that were unpacked into a folder, and are good so
// far for the reason given. The root keys must be among them, wherever else they are kept.
func (i *Inspector) RootKeysIn(unpacked, reason string) Finding {
	if i.Newest == nil || i.Newest.IsGrown() { // An alliance's root keys are with their holders.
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

// Uncompared returns the finding for keys that can't be compared, because the node's own are damaged.
func Uncompared(damage error) Finding {
	return Finding{"keys", Unchecked, "the node's own folder is damaged. Keep your copy, and mend the folder before you make another: " + damage.Error()}
}
