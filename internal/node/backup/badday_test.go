package backup

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"filippo.io/age"
	"filippo.io/age/armor"

	"github.com/cityproof/cityproof/internal/ledger/pebbledb"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/node/rescue"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/testkit/conditiontest"
)

const passphrase = "twelve ducks in a row"

// locked returns a key's file with a passphrase that is quick to try.
func locked(t *testing.T, plain string) string {
	to, err := age.NewScryptRecipient(passphrase)
	must(t, err)
	to.SetWorkFactor(2)
	var file bytes.Buffer
	armored := armor.NewWriter(&file)
	w, err := age.Encrypt(armored, to)
	must(t, err)
	_, err = io.WriteString(w, plain)
	must(t, errors.Join(err, w.Close(), armored.Close()))
	return file.String()
}

// check returns the findings with the sheet, one on each line.
func (s *site) check() (all string) {
	s.t.Helper()
	newest, err := folder.NewestRoot(s.config().Members[0])
	must(s.t, err)
	inspector := &rescue.Inspector{Config: s.config(), Newest: newest, Passphrase: s.passphrase, User: s.user()}
	found, err := Check(s.t.Context(), Checking{Config: s.config(), Inspector: inspector, Sheet: s.sheet, Desks: s.desks()})
	must(s.t, err)
	for _, f := range found {
		all += f.Backup + " " + f.State + ": " + f.Text + "\n"
	}
	return all
}

func hintOf(t *testing.T, err error) string {
	t.Helper()
	hinted, is := errors.AsType[*office.Error](err)
	if !is {
		t.Fatalf("got the error %v, want one with a hint", err)
	}
	return hinted.Hint
}

func TestRootKeysOfAnotherPilotDoNotCount(t *testing.T) {
	s, other := foundSite(t), foundSite(t)
	for _, name := range []string{"root-1", "root-2"} {
		write(t, pilot.KeyFile(s.dir, name), locked(t, read(t, pilot.KeyFile(s.dir, name))))
	}
	own := contents(t, filepath.Join(s.dir, rootKeysDir))
	must(t, s.setUp(false))
	for _, name := range []string{"root-1", "root-2", "root-3"} {
		write(t, pilot.KeyFile(s.dir, name), locked(t, read(t, pilot.KeyFile(other.dir, "root-1"))))
	}
	write(t, pilot.KeyFile(s.dir, "secretariat-1"), read(t, pilot.KeyFile(other.dir, "secretariat-1")))
	must(t, s.setUp(false))
	s.want(s.check(), "keys unchecked", "--passphrase-file")

	s.passphrase = func(string) (string, error) { return passphrase, nil }
	s.want(s.check(), "keys good", "is not this pilot's")
	got := contents(t, filepath.Join(s.unpacked(), rootKeysDir))
	delete(got, "root-3.key.unused")
	if !maps.Equal(got, own) {
		t.Error("the restored keys are not the pilot's own")
	}
	s.want(s.warnings, "root-1.key that was saved", "root-3.key.unused")

	must(t, s.setUp(true)) // Only the other pilot's keys are there to be encrypted anew.
	s.want(s.check(), "keys incomplete", "no root key")
}

func TestDesksThatAreNotServedAreRestored(t *testing.T) {
	s := newSite(t)
	must(t, config.Edit(pilot.ConfigFile(s.dir), map[string]any{"desks_folder": ""}))
	s.want(s.save())
	if got := contents(t, s.unpacked())["desks/cities/draft"]; got != "first" {
		t.Errorf("the desks have %q", got)
	}
	s.want(s.warnings, "--serve-desks")
	s.want(s.check(), "desks good: the pilot does not serve")
	must(t, s.setUp(true))
	s.want(s.save())
	if left := s.copies(partDesks); left != nil {
		t.Errorf("%q has stayed for the lost sheet", left)
	}
}

func TestRestoreSaysThatItHasNoDesks(t *testing.T) {
	s := foundSite(t)
	must(t, s.setUp(false))
	s.unpacked()
	s.want(s.warnings, "no copy of the desks")
}

func TestFaultOfTheMachineIsNoDamage(t *testing.T) {
	s := newSite(t)
	full := &fs.PathError{Op: "write", Path: "000002.log", Err: syscall.ENOSPC}
	halted := &pebbledb.HaltedError{Cause: full}
	for _, err := range []error{errors.Join(halted, halted), fmt.Errorf("flushing: %s", halted.Error())} {
		found, blamed := rescue.Unreadable(partLogs, err), rescue.BlameMachine(err)
		said := found.Text + blamed.Error() + hintOf(t, blamed)
		if found.State != rescue.Unchecked || strings.Count(said, syscall.ENOSPC.Error()) != 2 || strings.Contains(said, "restart") {
			t.Errorf("%v is %s: %s", err, found.State, said)
		}
	}
	desks := s.desks()
	desks.Restore = func(context.Context, string, string) error { return halted }
	dir := filepath.Join(t.TempDir(), "new")
	_, err := Restore(t.Context(), Restoring{Folder: s.folder, Dir: dir, Sheet: s.sheet, Desks: desks, Rescue: rescue.Options{User: s.user()}})
	s.want(hintOf(t, err), "Make room")
	t.Setenv("TMPDIR", dir)
	s.want(s.check(), "keys unchecked", "logs unchecked", dir)
}

func TestBackupIsNotCalledWholeBeforeItIs(t *testing.T) {
	s := newSite(t)
	notes := func() string {
		_, all := conditiontest.Look(s.runner.Report)
		return strings.Join(all, "\n")
	}
	s.want(notes(), "not yet known to be whole", "the root keys")
	s.want(s.save())
	s.want(notes(), "was up to date")
	must(t, os.RemoveAll(filepath.Join(s.dir, rootKeysDir)))
	wantError(t, s.setUp(true), "Put the root keys into")
	_ = s.runner.round(t.Context(), 0, partRootKeys)
	s.want(s.conditions(), "backup-failed root-keys")
	s.want(notes(), "not yet known to be whole")
}

func TestSetUpThatFailsChangesNothing(t *testing.T) {
	s := newSite(t)
	home, file := filepath.Dir(s.dir), pilot.ConfigFile(s.dir)
	waiting, settings := filepath.Join(s.dir, SheetFile), read(t, file)
	write(t, waiting, s.text)
	fail := func(backup string, handOver func(string) (string, error)) {
		t.Helper()
		before := contents(t, home)
		_, err := SetUp(t.Context(), Setup{Dir: s.dir, Folder: backup, NewSheet: true, HandOver: handOver, Desks: s.desks(), Now: time.Now})
		if err == nil {
			t.Fatal("SetUp has not failed")
		}
		if read(t, file) == settings+"# edited\n" {
			write(t, file, settings)
		}
		if !maps.Equal(before, contents(t, home)) || backup != s.folder && exists(backup) {
			t.Errorf("something has changed after: %v", err)
		}
	}
	for _, sheetFile := range []string{waiting, filepath.Join(home, "sheet.txt")} {
		fail(s.folder, func(string) (string, error) {
			write(t, file, settings+"# edited\n")
			return sheetFile, nil
		})
	}
	write(t, filepath.Join(file+stagedSettings, "in the way"), "")
	fail(s.folder+"-new", func(string) (string, error) {
		t.Error("a sheet is handed over although the settings can't be written")
		return "", nil
	})
	must(t, os.RemoveAll(file+stagedSettings))
	must(t, os.Remove(signerFile(s.config())))
	fail(s.folder+"-new", func(string) (string, error) { return filepath.Join(home, "missing", "sheet.txt"), nil })
}

func TestOnlyOneSetUpHandsOverASheet(t *testing.T) {
	s := newSite(t)
	setUp := func(handOver func(string) (string, error)) error {
		_, err := SetUp(t.Context(), Setup{Dir: s.dir, Folder: s.folder, NewSheet: true, HandOver: handOver, Desks: s.desks(), Now: time.Now})
		return err
	}
	must(t, setUp(func(string) (string, error) {
		if err := setUp(func(string) (string, error) { return "", nil }); err == nil || !strings.Contains(err.Error(), "another command") {
			t.Errorf("a second run meanwhile: %v, want a refusal that names the first", err)
		}
		return "", nil
	}))
}

func TestWrappedSheetIsRead(t *testing.T) {
	s := newSite(t)
	for width := 30; width < 80; width++ {
		var mail strings.Builder
		for line := range strings.SplitSeq(s.text, "\n") {
			for ; len(line) > width; line = line[width:] {
				mail.WriteString("> " + line[:width] + "\r\n")
			}
			mail.WriteString("> " + line + "\r\n")
		}
		got, err := ParseSheet([]byte(mail.String()))
		if err != nil || got.recipient() != s.sheet.recipient() || got.signer != s.sheet.signer {
			t.Fatalf("a sheet that is wrapped at %d: %v", width, err)
		}
	}
}

func TestHintsOfferWhatWouldWork(t *testing.T) {
	s := newSite(t)
	first := dayOf(s.now)
	s.now = s.now.Add(24 * time.Hour)
	s.draft("second")
	s.want(s.save())
	restore := func() string {
		_, err := Restore(t.Context(), Restoring{Folder: s.folder, Dir: filepath.Join(t.TempDir(), "new"), Sheet: s.sheet, Desks: s.desks(), Rescue: rescue.Options{User: s.user()}})
		return hintOf(t, err)
	}
	s.want(restore(), "--logs-from")
	must(t, s.runner.saver.begin(t.Context(), s.config(), 0))
	listed := s.runner.saver.store.list
	listed.Logs = &rescue.Saved{Made: s.now}
	must(t, s.runner.saver.store.commit(listed, s.runner.saver.signer))
	s.runner.saver.store.close()
	s.want(restore(), "--logs-from") // The list names logs that are missing.

	write(t, s.copies(partDesks)[1], "cut")
	s.want(restore(), "one of "+first+", none")
	write(t, s.copies(partDesks)[0], "cut")
	s.want(restore(), "--desks-of none")
}
