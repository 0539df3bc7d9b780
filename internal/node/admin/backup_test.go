package admin

import (
	"bytes"
	"errors"
	"fmt"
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

// The command backup of an earlier release may have been killed between any two of its steps.
func TestInterruptedBackupRestoresItsWholeCopy(t *testing.T) {
	testenv.Variant(t)
	for name, sizes := range map[string]map[string]uint64{
		"while copying":                 {backupData: 5, backupNew: 2},
		"after the old one went aside":  {backupOld: 5, backupNew: 9},
		"before the old one is removed": {backupData: 5, backupOld: 3},
	} {
		t.Run(name, func(t *testing.T) {
			from := t.TempDir()
			for folder, size := range sizes {
				grow(t, filepath.Join(from, folder), size)
			}

			m := config.Member{Data: t.TempDir(), State: t.TempDir()}
			got, err := Restore(t.Context(), m, from, RestoreOptions{}, slog.New(slog.DiscardHandler))
			if err != nil || got.Size != 5 || !IsEarlierBackup(from) {
				t.Errorf("Restore = %v, %v, want size 5", got, err)
			}
		})
	}
}

func TestRestoreFollowsNoLinkOutOfTheBackup(t *testing.T) {
	from, secret := t.TempDir(), filepath.Join(t.TempDir(), "log.key")
	grow(t, filepath.Join(from, backupData), 5)
	if err := errors.Join(os.WriteFile(secret, []byte("secret"), 0o600), os.Symlink(secret, filepath.Join(from, backupData, "planted"))); err != nil {
		t.Fatal(err)
	}

	m := config.Member{Data: t.TempDir(), State: t.TempDir()}
	_, err := Restore(t.Context(), m, from, RestoreOptions{}, slog.New(slog.DiscardHandler))
	if err == nil || !strings.Contains(err.Error(), "no regular file") {
		t.Errorf("Restore = %v, want the link refused", err)
	}
}

func TestStrayFilesStopNoRestore(t *testing.T) {
	to, quiet := t.TempDir(), slog.New(slog.DiscardHandler)
	grow(t, filepath.Join(to, backupData), 9)
	for _, name := range []string{".DS_Store", "Desktop.ini", "data/Thumbs.db", "data/entries/._0.bundles", "data/pebble/desktop.ini"} {
		if err := os.WriteFile(filepath.Join(to, name), []byte("stray"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	m := config.Member{State: t.TempDir()}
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
