package integration_test

import (
	"cmp"
	"flag"
	"os"
	"path/filepath"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// These flags freeze a release. See testdata/frozen/README.md.
var (
	freezeRelease   = flag.String("freeze-release", "", "first freeze the release of this `name`")
	releasePrograms = flag.String("release-programs", "", "absolute `folder` of that release's programs, if they are not this tree's")
	releaseSource   = flag.String("release-source", "..", "`folder` of that release's source")
)

// release is where a version of Cityproof lies.
type release struct{ programs, source string }

func thisRelease() release { return release{filepath.Dir(cityproof), ".."} }

func releaseToFreeze() release {
	return release{cmp.Or(*releasePrograms, thisRelease().programs), *releaseSource}
}

// newFrozenPart makes a folder for the release that is being frozen.
func newFrozenPart(t *testing.T, part string) string {
	t.Helper()
	dir := filepath.Join(frozenDir, "release-"+*freezeRelease, part)
	if _, err := os.Lstat(dir); err == nil {
		t.Fatalf("%s exists: what is frozen stays as it is", dir)
	}
	noError(t, os.MkdirAll(dir, 0o755))
	return dir
}

// frozenParts returns the folders of that name of all frozen releases.
func frozenParts(t *testing.T, part string) []string {
	t.Helper()
	dirs, err := filepath.Glob(filepath.Join(frozenDir, "release-*", part))
	if err != nil || len(dirs) == 0 {
		t.Fatalf("no release has a frozen %s: %v", part, err)
	}
	return dirs
}

// freezeSurface writes the lists of a release.
func freezeSurface(t *testing.T) {
	r := releaseToFreeze()
	lists := askEverything(t, r)
	lists["commands"] = listCommands(t, r)
	lists["settings"] = listSettings(t, r)
	lists["verify"] = listVerifyAPI(t, r)
	if t.Failed() {
		t.FailNow()
	}
	dir := newFrozenPart(t, "surface")
	for name, list := range lists {
		noError(t, os.WriteFile(filepath.Join(dir, name+".txt"), []byte(list.String()), 0o644))
	}
}

// TestFrozenSurface holds today's programs to what each release offered to other programs.
func TestFrozenSurface(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	if *freezeRelease != "" {
		t.Run("freeze", freezeSurface)
	}
	keeps := func(t *testing.T, name string, today func(frozen factList) factList) {
		for _, dir := range frozenParts(t, "surface") {
			file := filepath.Join(dir, name+".txt")
			frozen := parseFactList(string(read(t, file)))
			if len(frozen) == 0 {
				t.Errorf("%s is empty", file)
			}
			for _, lost := range frozen.lostIn(today(frozen)) {
				t.Errorf("lost from %s: %s", file, lost)
			}
		}
	}
	t.Run("commands", func(t *testing.T) {
		keeps(t, "commands", func(frozen factList) factList { return keptCommands(t, frozen) })
	})
	t.Run("settings", func(t *testing.T) {
		keeps(t, "settings", func(frozen factList) factList { return keptSettings(t, frozen) })
	})
	t.Run("verify", func(t *testing.T) {
		keeps(t, "verify", func(factList) factList { return listVerifyAPI(t, thisRelease()) })
	})
	t.Run("answers", func(t *testing.T) {
		testenv.Long(t)
		for name, today := range askEverything(t, thisRelease()) {
			keeps(t, name, func(factList) factList { return today })
		}
	})
}
