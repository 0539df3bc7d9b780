package integration_test

import (
	"cmp"
	"flag"
	"os"
	"path/filepath"
	"strings"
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
func frozenParts(t testing.TB, part string) []string {
	t.Helper()
	dirs, err := filepath.Glob(filepath.Join(frozenDir, "release-*", part))
	if err != nil || len(dirs) == 0 {
		t.Fatalf("no release has a frozen %s: %v", part, err)
	}
	return dirs
}

// frozenSurface returns the folder of the last release's surface. No older one is kept.
func frozenSurface(t testing.TB) string {
	t.Helper()
	dirs := frozenParts(t, "surface")
	if len(dirs) > 1 {
		t.Fatalf("%q all exist: keep only the surface of the last release", dirs)
	}

	return dirs[0]
}

// frozenRelease returns the commit of the last release.
func frozenRelease(t testing.TB) string {
	t.Helper()
	return strings.TrimPrefix(filepath.Base(filepath.Dir(frozenSurface(t))), "release-")
}

// freezeSurface writes the lists of a release, and deletes those of the release before it.
func freezeSurface(t *testing.T) {
	r := releaseToFreeze()
	lists := askEverything(t, r)
	lists["commands"] = listCommands(t, r)
	lists["settings"] = listSettings(t, r)
	lists["verify"] = listVerifyAPI(t, r)
	if t.Failed() {
		t.FailNow()
	}
	older := frozenParts(t, "surface")
	dir := newFrozenPart(t, "surface")
	for name, list := range lists {
		noError(t, os.WriteFile(filepath.Join(dir, name+".txt"), []byte(list.String()), 0o644))
	}
	for _, dir := range older {
		noError(t, os.RemoveAll(dir))
	}
}

// TestFrozenSurface holds today's programs to what the last release offered to other programs.
func TestFrozenSurface(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	if *freezeRelease != "" {
		t.Run("freeze", freezeSurface)
	}

	dir := frozenSurface(t)
	givenUp := readGivenUp(t, dir)
	for _, fault := range unannounced(givenUp, string(read(t, "../CHANGELOG.md"))) {
		t.Errorf("%s: %s", filepath.Join(dir, givenUpFile), fault)
	}

	keeps := func(t *testing.T, name string, today func(frozen factList) factList) {
		frozen := parseFactList(string(read(t, filepath.Join(dir, name+".txt"))))
		if len(frozen) == 0 {
			t.Errorf("%s.txt in %s is empty", name, dir)
		}

		unlisted, kept := compareLosses(givenUp, name, frozen.lostIn(today(frozen)))
		if unlisted != nil {
			t.Errorf("these facts are lost. Mend the code, or give them up as %s/README.md says:\n%s", frozenDir, strings.Join(unlisted, "\n"))
		}
		if kept != nil {
			t.Errorf("these facts are not lost, so take them out of %s:\n%s", givenUpFile, strings.Join(kept, "\n"))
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
