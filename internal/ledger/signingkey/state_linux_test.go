package signingkey_test

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

func TestI2BackupWrittenOverTheStateSignsNothing(t *testing.T) {
	for _, flag := range []string{"-a", "-r"} {
		t.Run("cp "+flag, func(t *testing.T) {
			dir, keys, _ := signed(t)
			cp := func(flag, from, to string) {
				if out, err := exec.CommandContext(t.Context(), "cp", flag, from+"/.", to).CombinedOutput(); err != nil {
					t.Fatalf("cp: %v: %s", err, out)
				}
			}
			sign := func(leaf string) error {
				l := keys.signer(t, openState(t, dir))
				_, err := l.Sign(6, proof.LeafHash([]byte(leaf)), noon)
				return errors.Join(err, l.Close())
			}
			backup := t.TempDir()
			cp("-a", dir, backup)
			time.Sleep(20 * time.Millisecond) // File times advance in steps of up to 10 ms.
			if err := sign("one history"); err != nil {
				t.Fatal(err)
			}
			cp(flag, backup, dir)
			var foreign *signingkey.ForeignError
			if err := sign("another history"); !errors.As(err, &foreign) {
				t.Fatalf("signing after the restore: %v, want *ForeignError", err)
			}
			if was, _, err := signingkey.Adopt(dir); was == nil || err != nil {
				t.Fatalf("Adopt: %v, %v", was, err)
			}
			if err := sign("one history"); err != nil {
				t.Errorf("after adopting: %v", err)
			}
		})
	}
}

func TestAClockThatIsSetBackDuringAWriteMakesNoCopy(t *testing.T) {
	dir, _, note := signed(t)
	s := openState(t, dir)
	for _, step := range s.Steps(note) {
		err := step.Do()
		if err == nil && step.Name == "write" {
			err = os.Chtimes(filepath.Join(dir, "lastsigned.new"), time.Time{}, time.Now().Add(-time.Second))
		}
		if err != nil {
			t.Fatalf("%s: %v", step.Name, err)
		}
	}
	if err := errors.Join(s.Close(), openState(t, dir).Foreign()); err != nil {
		t.Error(err)
	}
}
