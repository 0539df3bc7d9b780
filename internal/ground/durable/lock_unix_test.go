//go:build unix

package durable_test

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/cityproof/cityproof/internal/ground/durable"
)

func TestCloseLockedFreesALockThatAChildHasInherited(t *testing.T) {
	name := filepath.Join(t.TempDir(), "LOCK")
	lock := func() *os.File {
		f, err := os.Create(name)
		if err != nil {
			t.Fatal(err)
		}
		if locked, err := durable.TryLock(f); !locked {
			t.Fatalf("TryLock = false, %v, want true", err)
		}
		return f
	}
	first := lock()
	inherited, err := syscall.Dup(int(first.Fd())) // A child has such a copy until it has started its program.
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = syscall.Close(inherited) }()
	if err := durable.CloseLocked(first); err != nil {
		t.Fatal(err)
	}
	if err := durable.CloseLocked(lock()); err != nil {
		t.Fatal(err)
	}
}
