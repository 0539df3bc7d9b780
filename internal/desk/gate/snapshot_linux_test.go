package gate

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/ground/durable"
)

func TestSnapshotTakesNothingFromOutsideTheGatesFolder(t *testing.T) {
	f, node := Folder(t.TempDir()), t.TempDir()
	dorp := f.path("cities", "nl-dorp")
	err := errors.Join(
		os.WriteFile(filepath.Join(node, "log.key"), []byte("secret"), 0o600),
		os.MkdirAll(dorp, 0o700), os.Mkdir(f.path("cities", "nl-veen"), 0o700), os.Mkdir(f.path("locks"), 0o700),
		os.WriteFile(filepath.Join(dorp, "draft.yaml"), []byte("draft"), 0o600),
		os.WriteFile(filepath.Join(dorp, "\xff"), nil, 0o600),
		os.Symlink(node, filepath.Join(dorp, "workspace")),
		os.Symlink(node, f.path("cities", "nl-duin")),
		os.Symlink(filepath.Join(node, "left"), f.path("locks", "nl-dorp")),
		syscall.Mkfifo(f.path("locks", "nl-veen"), 0o600), syscall.Mkfifo(filepath.Join(dorp, "pipe"), 0o600))
	if err != nil {
		t.Fatal(err)
	}
	before, _ := f.Stamp()
	var leftOut []string
	file := filepath.Join(t.TempDir(), "desks.zip")
	err = durable.Replace(file, 0o600, func(w io.Writer) (err error) {
		_, leftOut, err = f.Snapshot(t.Context(), w)
		return err
	})
	if want := []string{"nl-dorp/workspace", "nl-dorp/\xff", "nl-duin"}; err != nil || !slices.Equal(leftOut, want) {
		t.Fatalf("Snapshot leaves out %q, %v, want %q", leftOut, err, want)
	}
	restored := Folder(t.TempDir())
	if _, err := restored.Restore(t.Context(), file); err != nil {
		t.Fatal(err)
	}
	if got, _ := filepath.Glob(restored.path("cities", "*", "*")); len(got) != 1 || filepath.Base(got[0]) != "draft.yaml" {
		t.Errorf("the restored desks have %q", got)
	}
	if got, _ := os.ReadDir(node); len(got) != 1 {
		t.Errorf("the node's folder has %v", got)
	}

	if err := os.WriteFile(filepath.Join(dorp, "draft.yaml"), []byte("another draft"), 0o600); err != nil {
		t.Fatal(err)
	}
	if after, err := f.Stamp(); err != nil || after == before {
		t.Errorf("after a change, Stamp = %q, %v", after, err)
	}
	for name, plant := range map[string]func(string) error{"link": func(at string) error { return os.Symlink(node, at) }, "pipe": func(at string) error { return syscall.Mkfifo(at, 0o600) }} {
		if err := errors.Join(os.RemoveAll(f.path("cities")), plant(f.path("cities"))); err != nil {
			t.Fatal(err)
		}
		if _, _, err := f.Snapshot(t.Context(), io.Discard); err == nil {
			t.Errorf("a %s in the place of all cities is taken", name)
		}
	}
}

func TestCityThatHoldsItsTurnStopsNoSnapshot(t *testing.T) {
	f := Folder(t.TempDir())
	unlock, err := f.lock(t.Context(), "nl-dorp")
	if err != nil {
		t.Fatal(err)
	}
	defer unlock()
	root, err := os.OpenRoot(string(f))
	if err != nil {
		t.Fatal(err)
	}
	defer root.Close()
	ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
	defer cancel()
	takeTurn(ctx, root, "nl-dorp")()
	if ctx.Err() == nil {
		t.Error("it has not waited for the city's turn")
	}
}
