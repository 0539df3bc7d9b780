package pilot

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// founding has the node's key stand in for all that is signed, so that a mix of two foundings shows.
func founding(dir string) Founding {
	return Founding{dir, admin.InitOptions{City: "xx-secretariat", URL: "https://pilot.example"}, func() ([]byte, []byte, error) {
		key, err := os.ReadFile(filepath.Join(dir, "node", "keys", "node.key"))
		return key, key, errors.Join(err, signingkey.WriteFile(KeyFile(dir, "root-1"), key))
	}}
}

func TestAFoundingThatEndsAfterAnyStepIsFinished(t *testing.T) {
	testenv.Variant(t)
	for done := range len(founding("").steps()) + 1 {
		dir := t.TempDir()
		for _, step := range founding(dir).steps()[:done] {
			check(t, step())
		}
		lock, err := Lock(dir)
		check(t, err)
		if wasFounded, err := IsFounded(dir), Found(founding(dir)); wasFounded == (err == nil) {
			t.Fatalf("after %d steps: IsFounded = %v, and Found = %v", done, wasFounded, err)
		}
		check(t, lock.Close())
		want, err := os.ReadFile(filepath.Join(dir, "node", "keys", "node.key"))
		check(t, err)
		for _, file := range []string{RootFile(dir), AdmissionFile(RootFile(dir)), filepath.Join(Workspace(dir), "root.json"), KeyFile(dir, "root-1")} {
			if got, err := os.ReadFile(file); !bytes.Equal(got, want) {
				t.Errorf("after %d steps: %s is not of this node: %v", done, file, err)
			}
		}
		check(t, os.Remove(RootFile(dir)))
		if Found(founding(dir)) == nil {
			t.Errorf("after %d steps: a pilot that has lost its root.json was replaced", done)
		}
	}
}

func TestOtherContentStays(t *testing.T) {
	for _, names := range [][]string{{"notes.txt"}, {"node"}, {"secretariat"}, {".git"}, {"notes.txt", "node", foundingMark}} {
		dir := t.TempDir()
		for _, name := range names {
			check(t, os.WriteFile(filepath.Join(dir, name), nil, 0o600))
		}
		err := Found(founding(dir))
		if left, _ := os.ReadDir(dir); err == nil || !strings.Contains(err.Error(), "holds "+names[0]) || len(left) != len(names) {
			t.Errorf("Found beside %q = %v, and left %v", names, err, left)
		}
	}
}

func TestTheFolderDecidesWhichCitiesAreServed(t *testing.T) {
	dir := t.TempDir()
	check(t, Found(founding(dir)))
	add := func(folder, id, url string) (*config.Config, error) {
		_, err := admin.Init(admin.InitOptions{City: id, URL: url, Dir: filepath.Join(dir, "cities", folder)})
		check(t, err)
		return config.Load(ConfigFile(dir))
	}
	_, err := add(".draft", "nl-stad", "https://pilot.example/nl-stad")
	check(t, err)
	cfg, err := add("nl-dorp", "nl-dorp", "https://pilot.example/nl-dorp")
	check(t, err)
	if len(cfg.Members) != 3 || cfg.Members[2].BasePath != "/nl-dorp" || cfg.Members[2].Root != RootFile(dir) {
		t.Fatalf("members = %+v, want nl-dorp as the third, with the pilot's root.json", cfg.Members)
	}
	for id, url := range map[string]string{"nl-dorp": "https://pilot.example/nl-dorp", "nl-stad": "https://stad.example"} {
		with, err := add("other", id, url)
		check(t, err)
		if len(with.Members) != 3 || with.Unread == nil {
			t.Errorf("another folder for %s at %s is served, or not reported: %v", id, url, with.Unread)
		}
		check(t, os.RemoveAll(filepath.Join(dir, "cities", "other")))
	}
	check(t, Release(t.Context(), cfg, "nl-dorp"))
	cfg, err = cfg.WithCities()
	check(t, err)
	if len(cfg.Members) != 2 || len(cfg.Left) != 1 {
		t.Errorf("%d members and %d that have left, want 2 and 1", len(cfg.Members), len(cfg.Left))
	}
}
