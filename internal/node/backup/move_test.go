package backup

import (
	"maps"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// moveTo gives the site another folder, and returns the former.
func (s *site) moveTo(name string) (former string) {
	s.t.Helper()
	former = s.folder
	s.folder = filepath.Join(filepath.Dir(former), name)
	must(s.t, s.setUp(false))
	return former
}

func TestMoveTakesEveryCopyAlongAndEmptiesTheFormerFolder(t *testing.T) {
	s := newSite(t)
	firstDay := dayOf(s.now)
	s.now = s.now.Add(24 * time.Hour)
	s.draft("second")
	must(t, s.runner.round(t.Context(), 0, allParts()...))

	former := s.moveTo("larger")
	if left := contents(t, former); len(left) > 0 || s.warnings != "" {
		t.Errorf("the former folder has %d files, and the warnings are %q", len(left), s.warnings)
	}
	dir, err := s.unpack(s.folder, firstDay)
	must(t, err)
	if got := contents(t, dir)["desks/cities/draft"]; got != "first" || !exists(filepath.Join(s.folder, partLogs, "heads")) {
		t.Errorf("the new folder has the desks %q of the first day, or lacks the logs", got)
	}
}

func TestMoveLeavesAndNamesAFolderThatIsDamagedOrGone(t *testing.T) {
	testenv.Variant(t)
	for name, harm := range map[string]func(s *site) error{
		"a copy is cut":     func(s *site) error { return os.Truncate(s.copies(partKeys)[0], 100) },
		"the heads are cut": func(s *site) error { return os.Truncate(filepath.Join(s.folder, partLogs, "heads"), 10) },
		"the list is gone":  func(s *site) error { return os.Remove(filepath.Join(s.folder, listFile)) },
	} {
		t.Run(name, func(t *testing.T) {
			s := newSite(t)
			must(t, s.runner.round(t.Context(), 0, allParts()...))
			must(t, harm(s))
			before := contents(t, s.folder)

			former := s.moveTo("larger")
			s.want(s.warnings, former, "damaged or gone")
			if !maps.Equal(before, contents(t, former)) {
				t.Error("the former folder has changed")
			}
			s.unpacked()
		})
	}
}

func TestMoveBackIntoAnEarlierFolderKeepsItsRootKeys(t *testing.T) {
	testenv.Variant(t)
	s := newSite(t)
	first := s.folder
	must(t, os.RemoveAll(filepath.Join(s.dir, rootKeysDir)))
	must(t, os.Rename(first, first+".away"))
	s.folder += "-2"
	wantError(t, s.setUp(false), "Put the root keys into")
	s.draft("later")
	s.save()

	must(t, os.Rename(first+".away", first))
	s.moveTo(filepath.Base(first))
	got := contents(t, s.unpacked())
	if got["desks/cities/draft"] != "later" || got[rootKeysDir+"/root-1.key"] == "" {
		t.Errorf("the folder has the desks %q, or lacks the root key", got["desks/cities/draft"])
	}
}

func TestNewSheetIsRefusedWhileACopyStandsIn(t *testing.T) {
	s := newSite(t)
	s.draft("") // The node has not looked since.
	setup := Setup{Dir: s.dir, Folder: s.folder, NewSheet: true, Desks: s.desks(), Now: time.Now}
	_, err := SetUp(t.Context(), setup)
	wantError(t, err, `"draft"`)
	if got := contents(t, s.unpacked())["desks/cities/draft"]; got != "first" {
		t.Errorf("with the sheet that stays, the desks have %q", got)
	}

	s.draft("mended")
	must(t, s.setUp(true))
}
