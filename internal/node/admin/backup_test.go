package admin

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/ledger/logstore"
	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// grow appends entries to the log of a data directory, up to size.
func grow(t *testing.T, data string, size uint64) {
	t.Helper()
	db, err := pebbledb.Open(data, pebbledb.Options{})
	if err != nil {
		t.Fatal(err)
	}
	log, err := logstore.Open(db, logstore.Options{})
	if err != nil {
		t.Fatal(err)
	}
	for i, _ := log.Head(); i < size; i++ {
		entry := fmt.Appendf(nil, "entry %d", i)
		if _, err := log.Append(t.Context(), logstore.Group{HasVoid: true, Leaves: []logstore.Leaf{{Entry: entry, Identity: logstore.VoidIdentity(i, proof.LeafHash(entry))}}}); err != nil {
			t.Fatal(err)
		}
	}
	log.Close()
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
}

// TestInterruptedBackupsLeaveAWholeOne goes through what a backup leaves when it ends between any
// two of its steps.
func TestInterruptedBackupsLeaveAWholeOne(t *testing.T) {
	testenv.Variant(t)
	for name, tc := range map[string]struct {
		interrupt func(b *backupDir) error
		size      uint64 // of the whole one
	}{
		"while copying": {func(b *backupDir) error {
			return errors.Join(os.MkdirAll(filepath.Join(b.at(backupNew), "pebble"), 0o700), os.WriteFile(filepath.Join(b.at(backupNew), "pebble", "000004.sst"), []byte("half"), 0o600))
		}, 5},
		"copied": {func(b *backupDir) error { return os.CopyFS(b.at(backupNew), os.DirFS(b.at("data"))) }, 5},
		"after the old one went aside": {func(b *backupDir) error {
			return errors.Join(os.CopyFS(b.at(backupNew), os.DirFS(b.at("data"))), os.Rename(b.at("data"), b.at("data.old")))
		}, 5},
		"before the old one is removed": {func(b *backupDir) error { return os.CopyFS(b.at("data.old"), os.DirFS(b.at("data"))) }, 5},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			m := config.Member{Data: filepath.Join(dir, "data"), State: filepath.Join(dir, "state")}
			if err := os.Mkdir(m.State, 0o700); err != nil {
				t.Fatal(err)
			}
			grow(t, m.Data, 5)
			to := filepath.Join(dir, "backup")
			logger := slog.New(slog.DiscardHandler)
			if _, err := Backup(t.Context(), nil, m, to, nil, logger); err != nil {
				t.Fatal(err)
			}
			if err := tc.interrupt(opened(t, to)); err != nil {
				t.Fatal(err)
			}
			restored := filepath.Join(dir, "restored")
			if err := opened(t, to).copyOut(restored); err != nil {
				t.Fatal(err)
			}
			if size, _, err := headOf(restored, logger); err != nil || size != tc.size {
				t.Errorf("what restore takes has size %d, %v, want %d", size, err, tc.size)
			}
			grow(t, m.Data, 9)
			if _, err := Backup(t.Context(), nil, m, to, nil, logger); err != nil {
				t.Fatal(err)
			}
			if size, _, err := headOf(filepath.Join(to, "data"), logger); err != nil || size != 9 {
				t.Errorf("the next backup has size %d, %v, want 9", size, err)
			}
			for _, left := range []string{backupNew, backupOld} {
				if _, err := os.Stat(filepath.Join(to, left)); !errors.Is(err, fs.ErrNotExist) {
					t.Errorf("%s is left: %v", left, err)
				}
			}
		})
	}
}

func TestBackupThatCannotBeWrittenLeavesTheOldOne(t *testing.T) {
	dir := t.TempDir()
	m := config.Member{Data: filepath.Join(dir, "data"), State: filepath.Join(dir, "state")}
	if err := os.Mkdir(m.State, 0o700); err != nil {
		t.Fatal(err)
	}
	grow(t, m.Data, 5)
	to := filepath.Join(dir, "backup")
	logger := slog.New(slog.DiscardHandler)
	if _, err := Backup(t.Context(), nil, m, to, nil, logger); err != nil {
		t.Fatal(err)
	}
	grow(t, m.Data, 9)
	// after the first file
	spoil := func(_, _ uint64) { _ = os.RemoveAll(filepath.Join(to, backupNew)) }
	if _, err := Backup(t.Context(), nil, m, to, spoil, logger); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("Backup = %v, want the missing folder", err)
	}
	if size, _, err := headOf(filepath.Join(to, opened(t, to).current()), logger); err != nil || size != 5 {
		t.Errorf("the old backup has size %d, %v, want 5", size, err)
	}
	if _, err := os.Stat(folder.CheckpointDir(m)); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the checkpoint is left: %v", err)
	}
}

func TestStrayFilesStopNoBackupAndNoRestore(t *testing.T) {
	dir, quiet := t.TempDir(), slog.New(slog.DiscardHandler)
	m, to := config.Member{Data: filepath.Join(dir, "data"), State: t.TempDir()}, filepath.Join(dir, "backup")
	for _, size := range []uint64{5, 9} {
		grow(t, m.Data, size)
		if _, err := Backup(t.Context(), nil, m, to, nil, quiet); err != nil {
			t.Fatal(err)
		}
		for _, name := range []string{".DS_Store", "Desktop.ini", "data/Thumbs.db", "data/entries/._0.bundles", "data/pebble/desktop.ini"} {
			if err := os.WriteFile(filepath.Join(to, name), []byte("stray"), 0o600); err != nil {
				t.Fatal(err)
			}
		}
	}
	m.Data = t.TempDir()
	if err := os.WriteFile(filepath.Join(m.Data, ".DS_Store"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if got, err := Restore(t.Context(), m, to, RestoreOptions{}, quiet); err != nil || got.Size != 9 {
		t.Fatalf("Restore = %v, %v, want size 9", got, err)
	}
	if _, err := os.Stat(filepath.Join(m.Data, "entries", "._0.bundles")); err == nil {
		t.Error("a stray file is among the restored entries")
	}
}

func TestSecondBackupLeavesTheFirstAlone(t *testing.T) {
	m, first := config.Member{Data: filepath.Join(t.TempDir(), "data"), State: t.TempDir()}, opened(t, t.TempDir())
	grow(t, m.Data, 5)
	lock, err := first.lock()
	if err = errors.Join(err, os.Mkdir(first.at(backupNew), 0o700)); err != nil {
		t.Fatal(err)
	}
	if _, err := Backup(t.Context(), nil, m, first.path, nil, slog.New(slog.DiscardHandler)); err == nil {
		t.Error("a second backup ran in the same folder")
	}
	if _, err := os.Stat(first.at(backupNew)); errors.Join(err, lock.Close()) != nil {
		t.Errorf("the first backup's copy is gone: %v", err)
	}
}

func TestRestoreChecksTheBackupsOwnHead(t *testing.T) {
	testenv.Variant(t)
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	city, dir, quiet := alliancetest.NewCity(t, "nl-dorp"), t.TempDir(), slog.New(slog.DiscardHandler)
	trust, err := receipt.TrustIn(alliancetest.Found(t, city, alliancetest.NewCity(t, "nl-a"), alliancetest.NewCity(t, "nl-b"), alliancetest.NewCity(t, "nl-c")).Roster.Member(city.ID))
	must(err)
	m := config.Member{Data: filepath.Join(dir, "data"), Trust: filepath.Join(dir, "trust.json")}
	must(folder.WriteTrust(m.Trust, trust))
	grow(t, m.Data, 5)
	size, root, err := headOf(m.Data, quiet)
	must(err)
	other := city.Note(t, size, proof.Hash{1}, time.Now())
	for want, note := range map[string][]byte{
		"<nil>, unverified: false": city.Note(t, size, root, time.Now()),
		"<nil>, unverified: true":  alliancetest.NewCity(t, "nl-a").Note(t, size, root, time.Now()),
		"other entries":            other,
		"false signature":          bytes.Replace(other, []byte(proof.Hash{1}.String()), []byte(root.String()), 1),
	} {
		db, err := pebbledb.Open(m.Data, pebbledb.Options{})
		must(err)
		b := db.NewBatch()
		must(b.Set(append([]byte{pebbledb.PrefixMeta}, "signed"...), note, nil))
		must(errors.Join(db.Commit(b), b.Close(), db.Close()))
		out := &Restored{Size: size}
		err = out.checkOwnHead(t.Context(), m, m.Data, quiet)
		if got := fmt.Sprintf("%v, unverified: %t", err, out.IsUnverified); !strings.Contains(got, want) {
			t.Errorf("checkOwnHead() = %s, want %s", got, want)
		}
	}
}
