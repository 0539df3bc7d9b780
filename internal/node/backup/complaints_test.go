package backup

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestOnlyTheNewestComplaintsStay(t *testing.T) {
	s := newSite(t)
	older, newer := "node/data-tray/2027-01-04/dep-1-"+strings.Repeat("1", 64), "node/data-tray/2027-01-05/dep-1-"+strings.Repeat("2", 64)
	write(t, filepath.Join(s.dir, older), "It listens at my window.")
	write(t, filepath.Join(s.dir, newer), "It films my door.")
	s.want(s.save())
	if got := contents(t, s.unpacked()); got[older] != "It listens at my window." || got[newer] != "It films my door." {
		t.Errorf("the restored complaints are %q and %q", got[older], got[newer])
	}

	// A damaged file keeps an earlier copy of the keys, and that must not keep a complaint beyond its days.
	write(t, filepath.Join(s.dir, "secretariat", "root.json"), "{")
	must(t, os.RemoveAll(filepath.Dir(filepath.Join(s.dir, older))))
	s.want(s.save(), "all but what is damaged")
	if got := contents(t, s.unpacked()); got[older] != "" || got[newer] == "" || len(s.copies(partComplaints)) != 1 {
		t.Errorf("after the first has expired, they are %q and %q, in %q", got[older], got[newer], s.copies(partComplaints))
	}

	must(t, os.Truncate(s.copies(partComplaints)[0], 10))
	s.unpacked()
	s.want(s.warnings, "the complaints are not restored")

	must(t, os.Remove(filepath.Join(s.dir, newer)))
	s.save()
	if left := s.copies(partComplaints); left != nil {
		t.Errorf("without a complaint, the folder has %q", left)
	}
}
