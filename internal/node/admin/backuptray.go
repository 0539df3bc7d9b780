package admin

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/ledger/cardfile"
	"github.com/cityproof/cityproof/internal/ledger/stopfile"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/register/card"
	"github.com/cityproof/cityproof/internal/register/stoplist"
)

// backupTray is the folder of a backupDir with the city's cards and stop list, named as in the tray.
const backupTray = "tray"

// readWithin returns a regular file of the backup that has at most limit bytes.
func (b *backupDir) readWithin(name string, limit int) ([]byte, error) {
	info, err := b.root.Lstat(name)
	if err != nil {
		return nil, err
	}
	if !info.Mode().IsRegular() {
		return nil, fmt.Errorf("%s is no regular file", b.at(name))
	}

	file, err := b.root.Open(name)
	if err != nil {
		return nil, err
	}
	defer func() { _ = file.Close() }() // only read
	return userfile.ReadFrom(file, b.at(name), userfile.Exactly(int64(limit)))
}

// RestoreTray gives a member's tray the cards and the stop list of the backup in dir, as far as it
// lacks them. The node must not run. The cards are marked as restored. What is damaged in the backup
// is returned as troubles, and stays damaged in the tray, so that no officer takes it for missing.
func RestoreTray(m config.Member, dir string) (troubles []error, err error) {
	if m.Registry || m.Tray == "" {
		return nil, nil
	}
	b, err := openBackupDir(dir)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, b.root.Close()) }()

	entries, err := fs.ReadDir(b.root.FS(), filepath.ToSlash(cardfile.InTray(backupTray, m.City).Path))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	results := []error{b.restoreStopList(m)}
	for _, e := range entries {
		if id := card.ID(e.Name()); id.IsValid() {
			results = append(results, b.restoreCard(m, id))
		}
	}

	for _, result := range results {
		if errors.Is(result, stoplist.ErrDamaged) || errors.As(result, new(*card.DamagedError)) {
			troubles = append(troubles, fmt.Errorf("%w. An officer's folder that has a copy mends it", result))
		} else if result != nil {
			return nil, result
		}
	}
	return troubles, nil
}

func (b *backupDir) restoreStopList(m config.Member) error {
	name := stopfile.InTray(backupTray, m.City).Path
	content, err := b.readWithin(name, stoplist.MaxBytes)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	list, damage := stoplist.Parse(m.City, content)

	own := stopfile.InTray(m.Tray, m.City)
	if _, missing := os.Stat(own.Path); missing != nil {
		err = durable.WriteShared(own.Path, content)
	} else {
		err = own.Merge(list.All())
	}
	if err == nil && damage != nil {
		err = fmt.Errorf("reading %s: %w", b.at(name), damage)
	}
	return err
}

func (b *backupDir) restoreCard(m config.Member, id card.ID) error {
	name := cardfile.InTray(backupTray, m.City).File(id)
	content, err := b.readWithin(name, card.MaxStored)
	if err != nil {
		return err
	}
	saved, damage := card.ParseStored(m.City, id, content)

	own := cardfile.InTray(m.Tray, m.City)
	if held, err := own.Read(id); err == nil && (damage != nil || !saved.Follows(&held.Head)) {
		return nil // The tray has outlived the data.
	}

	if err := durable.WriteShared(own.File(id), card.AsRestored(content)); err != nil || damage == nil {
		return err
	}
	return fmt.Errorf("reading %s: %w", b.at(name), damage)
}

// RefillTray gives a member's tray what some officers' folders know beyond it: the entries of their stop
// lists, and the latest of their cards. Otherwise the first script to run would put back its own folder's
// copies, which may lack a colleague's later decisions. The node must not run. Other paths are skipped,
// and what can't be read is returned as troubles.
func RefillTray(m config.Member, folders []string) (troubles []error, _ error) {
	if m.Registry || m.Tray == "" {
		return nil, nil
	}

	own := cardfile.InTray(m.Tray, m.City)
	for _, folder := range folders {
		if info, err := os.Stat(folder); err != nil || !info.IsDir() {
			continue
		}
		list, unread := stopfile.File{Path: filepath.Join(folder, stopfile.FolderPrefix+m.City), City: m.City}.Read()
		troubles = append(troubles, unread)
		if entries := list.All(); len(entries) > 0 {
			if err := stopfile.InTray(m.Tray, m.City).Merge(entries); err != nil {
				return nil, err
			}
		}

		copies := cardfile.Dir{Path: filepath.Join(folder, cardfile.FolderPrefix+m.City), City: m.City}
		ids, unread := copies.IDs()
		troubles = append(troubles, unread)
		for _, id := range ids {
			copied, unread := copies.Read(id)
			held, err := own.Read(id)
			if troubles = append(troubles, unread); unread != nil || !errors.Is(err, fs.ErrNotExist) && (err != nil || !copied.Follows(&held.Head)) {
				continue
			}
			copied.Mark = card.Restored // A folder that was not named may have a later one.
			if err := own.Write(copied); err != nil {
				return nil, err
			}
		}
	}
	return slices.DeleteFunc(troubles, func(err error) bool { return err == nil }), nil
}
