package tray_test

import (
	"errors"
	"io/fs"
	"slices"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/ledger/tray"
)

func TestI8BoxDropsOldFiles(t *testing.T) {
	now := time.Now()
	box := &tray.Box{Dir: t.TempDir(), Most: 2, Kept: 3 * time.Hour, Now: func() time.Time { return now }}
	keep := func([]byte) bool { return false }
	for _, name := range []string{"c", "b", "a", "a"} {
		if err := box.Put(name, []byte(now.String()), keep); err != nil {
			t.Fatal(err)
		}
		now = now.Add(time.Hour)
	}
	if names, err := box.Names(); err != nil || !slices.Equal(names, []string{"b", "a"}) {
		t.Errorf("Names() = %q, %v, want b and a", names, err)
	}
	now = now.Add(90 * time.Minute) // The second Put of a has not made it younger.
	for _, name := range []string{"a", "b", "../a", ""} {
		if _, err := box.Get(name); !errors.Is(err, fs.ErrNotExist) {
			t.Errorf("Get(%q) = %v, want fs.ErrNotExist", name, err)
		}
	}
	if err := box.Put("../a", nil, keep); err == nil {
		t.Error("Put takes a path for a name")
	}
}
