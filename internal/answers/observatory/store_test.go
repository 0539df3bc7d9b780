package observatory

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func openStore(t *testing.T) *Store {
	t.Helper()
	s, err := Open(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Close)
	s.pause = 0
	return s
}

func TestStoreLocksAndForgetsOldFiles(t *testing.T) {
	s := openStore(t)
	if _, err := Open(s.Dir); err == nil {
		t.Error("a second run can open the folder")
	}
	old, _ := s.Keep([]byte("old"))
	held, _ := s.Keep([]byte("held"))
	s.Holds = []*Hold{{Reading: Stamp{SHA256: held}, Decision: Waiting, Cells: []*Cell{{}}}}
	if err := s.Save(time.Now().Add(keepFiles + time.Hour)); err != nil {
		t.Fatal(err)
	}
	mustRead(t, s.file(held))
	if _, err := os.Stat(s.file(old)); err == nil {
		t.Error("a raw file is kept for over 30 days")
	}
}

func TestCommitsAreReadings(t *testing.T) {
	_, err := exec.LookPath("git")
	testenv.Require(t, "git", err == nil, "the program git")
	repo := t.TempDir()
	cmd := exec.CommandContext(t.Context(), "sh", "-ec", `git init -q; for day in 1 2 3; do printf $day > rows.csv; git add .
GIT_COMMITTER_DATE=2026-05-0${day}T08:00:00Z git -c user.name=a -c user.email=a@example.org commit -qm rows; done`)
	cmd.Dir, cmd.Env = repo, []string{"PATH=" + os.Getenv("PATH"), "HOME=" + repo}
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	s, may2 := openStore(t), time.Date(2026, 5, 2, 0, 0, 0, 0, time.UTC)
	for since, want := range map[time.Time]string{{}: "3", may2: "23"} {
		list, err := s.Snapshots(t.Context(), Source{From: "git+" + repo + "#rows.csv"}, Observer{}, since, may2.AddDate(0, 1, 0))
		got := ""
		for _, v := range list {
			data, _ := v.Load()
			got += string(data)
		}
		if got != want {
			t.Errorf("since %v: read %q (%v), want %q", since, got, err, want)
		}
	}
}

func FuzzParseConfig(f *testing.F) {
	f.Add("observer: {name: De Krant, contact: data@krant.example}\nalarm: {missing: 2%}\nsources: {uk-atrs: {from: x, daily: \"07:30\", only: []}}")
	f.Add("observer: {name: a, contact: b}\nsources: {../x: {from: x, format: uk-atrs}}")
	f.Fuzz(func(t *testing.T, text string) {
		c, err := ParseConfig([]byte(text))
		if err != nil {
			return
		}
		for name := range c.Sources {
			if !filepath.IsLocal(name) {
				t.Errorf("the source %q leaves the observer's folder", name)
			}
		}
	})
}
