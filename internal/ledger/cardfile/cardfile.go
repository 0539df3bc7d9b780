package cardfile

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/register/card"
)

// Dir is the folder of a city's cards. It need not exist.
type Dir struct{ Path, City string }

// These begin the name of a Dir in a node's tray, and in an officer's folder. The city's id follows.
const (
	TrayPrefix   = "cards-"
	FolderPrefix = ".cityproof-cards-"
)

// InTray returns the place of a city's cards in its node's tray.
func InTray(tray, city string) Dir { return Dir{filepath.Join(tray, TrayPrefix+city), city} }

// IsCard reports whether a path with slashes is that of a card, in a tray or in an officer's folder.
func IsCard(name string) bool {
	dir := path.Base(path.Dir(name))
	return card.ID(path.Base(name)).IsValid() && (strings.HasPrefix(dir, TrayPrefix) || strings.HasPrefix(dir, FolderPrefix))
}

// File returns the path of a card. The ID must be valid.
func (d Dir) File(id card.ID) string { return filepath.Join(d.Path, string(id)) }

// IDs lists the cards, whole or not, in order.
func (d Dir) IDs() (ids []card.ID, _ error) {
	entries, err := os.ReadDir(d.Path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("listing the cards: %w", err)
	}

	for _, e := range entries {
		if id := card.ID(e.Name()); id.IsValid() {
			ids = append(ids, id)
		}
	}
	return ids, nil
}

// Read returns a card. Its error may be fs.ErrNotExist or a *card.DamagedError.
func (d Dir) Read(id card.ID) (card.Stored, error) {
	file, err := userfile.Read(d.File(id), int64(card.MaxStored))
	if err != nil && !errors.As(err, new(*userfile.TooLargeError)) { // That is damage like any other.
		return card.Stored{}, fmt.Errorf("reading a card: %w", err)
	}

	stored, err := card.ParseStored(d.City, id, file)
	if err != nil {
		return card.Stored{}, fmt.Errorf("reading %s: %w", d.File(id), err)
	}
	return stored, nil
}

// Write replaces a table's card, with the mode 0600. Several processes may write at once.
func (d Dir) Write(s card.Stored) error {
	_, missing := os.Stat(d.Path)
	if err := durable.WriteShared(d.File(s.ID()), s.Format()); err != nil {
		return fmt.Errorf("saving a card: %w", err)
	}

	if missing != nil { // The new folder's name must last too. Like WriteShared, do without if it can't.
		parent := filepath.Dir(d.Path)
		_ = durable.SyncDir(parent)
		_ = durable.SyncDir(filepath.Dir(parent))
	}
	return nil
}

// RemoveLeftovers deletes what a crash has left of writes, because no later write replaces it.
func (d Dir) RemoveLeftovers() {
	const longestWrite = time.Minute

	entries, _ := os.ReadDir(d.Path) // IDs reports that.
	for _, e := range entries {
		if !strings.HasSuffix(e.Name(), ".new") {
			continue
		}
		if info, err := e.Info(); err == nil && time.Since(info.ModTime()) > longestWrite {
			_ = os.Remove(filepath.Join(d.Path, e.Name())) // The next call tries again.
		}
	}
}
