package gate

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/cityproof/cityproof/internal/office/intact"
)

func (f Folder) put(t *testing.T, name, text string) {
	t.Helper()
	check(t, os.MkdirAll(filepath.Dir(f.path("cities", name)), 0o700))
	check(t, os.WriteFile(f.path("cities", name), []byte(text), 0o600))
}

func TestOneCitysDamageKeepsItsLastCopyAndStopsNothingElse(t *testing.T) {
	f, file := Folder(t.TempDir()), filepath.Join(t.TempDir(), "desks.zip")
	want := map[string]string{"nl-dorp/people.json": "{}", "nl-dorp/workspace/a.yaml": "old", "nl-haven/people.json": "[]"}
	for name, text := range want {
		f.put(t, name, text)
	}
	_, err := f.Backup(t.Context(), file)
	check(t, err)

	f.put(t, "nl-dorp/people.json", "{")
	for round := range 2 {
		for _, name := range []string{"nl-dorp/workspace/a.yaml", "nl-haven/workspace/b.yaml"} {
			want[name] = fmt.Sprint("of round ", round)
			f.put(t, name, want[name])
		}
		if _, err := f.Backup(t.Context(), file); !errors.Is(err, intact.ErrDamaged) {
			t.Fatalf("Backup() = %v, want it to name the damage", err)
		}

		restored := Folder(t.TempDir())
		_, err = restored.Restore(t.Context(), file)
		check(t, err)
		for name, text := range want {
			if got, err := os.ReadFile(restored.path("cities", name)); string(got) != text {
				t.Errorf("round %d: the restored %s is %q, %v, want %q", round, name, got, err, text)
			}
		}
	}
}

func TestNoCityFillsTheListOfDamage(t *testing.T) {
	f := Folder(t.TempDir())
	for i := range 3 * maxDamaged {
		f.put(t, fmt.Sprintf("nl-dorp/homes/%d/invitation.json", i), "")
	}
	f.put(t, "nl-haven/people.json", "{}")

	cities, _, err := f.Snapshot(t.Context(), io.Discard)
	damage, _ := errors.AsType[intact.DamageError](err)
	if len(cities) != 2 || len(damage) != maxDamaged+1 || damage["nl-dorp"] == nil {
		t.Errorf("Snapshot() = %q, with the damage %q", cities, damage.Names())
	}
}
