package backup

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/testkit/conditiontest"
)

func TestNoCutFileReplacesTheGoodCopy(t *testing.T) {
	s := newSite(t)
	s.want(s.save())
	all, _, err := keysAndSettings(s.dir, s.config(), nil)
	must(t, err)
	for name, file := range all {
		if ext := filepath.Ext(name); ext != ".json" && ext != ".key" {
			continue
		}
		whole := read(t, file)
		must(t, os.Truncate(file, int64(len(whole)/2)))
		s.runner.saver.forgetKept()
		if found := s.save(); found == "" || read(t, filepath.Join(s.unpacked(), name)) != whole {
			t.Fatalf("the cut %s was saved; the conditions are %q", name, found)
		}
		write(t, file, whole)
	}
	s.want(s.save())
}

func TestAgeOfTheBackupIsToldFromTheStart(t *testing.T) {
	s := newSite(t)
	made := s.now.Add(-72 * time.Hour).Truncate(time.Minute)
	s.runner.listed = made
	if got := conditiontest.LookAt(condition.Backup, s.runner.Report); got.State != condition.NotKnown || !got.WorkedAt.Equal(made) {
		t.Errorf("just after the start, the backup stands as %+v", got)
	}
	s.want(s.conditions())
	s.now = s.now.Add(2 * startGrace)
	s.want(s.conditions(), "backup-old logs", condition.Time(made))
	s.want(s.save())
	if got := conditiontest.LookAt(condition.Backup, s.runner.Report); got.State != condition.Works {
		t.Errorf("after a round, the backup stands as %+v", got)
	}
}

func TestPilotWithoutABackupIsToldSo(t *testing.T) {
	s := newSite(t)
	must(t, config.Edit(pilot.ConfigFile(s.dir), map[string]any{"backup": nil}))
	found, notes := conditiontest.Look(NewRunner(Options{Config: s.config(), Logs: &idleLogs{}}).Report)
	if found != nil || len(notes) != 1 {
		t.Fatalf("got the conditions %v, and the notes %q", found, notes)
	}
	s.want(notes[0], "no backup", "set-backup")
}

func TestPublicPilotNeedsABackupOrANo(t *testing.T) {
	s := newSite(t)
	file := pilot.ConfigFile(s.dir)
	must(t, config.Edit(file, map[string]any{"backup": nil, "members.0.url": "https://register.example", "members.1.url": "https://register.example/registry", "desks": nil, "desks_folder": nil}))
	s.runner = NewRunner(Options{Config: s.config(), Logs: &idleLogs{}})
	t.Cleanup(s.runner.saver.forgetKept)
	s.want(s.save(), "backup-missing", "set-backup none")

	must(t, config.Edit(file, map[string]any{"backup.folder": config.NoBackup}))
	s.want(s.save())

	must(t, config.Edit(file, map[string]any{"backup": nil}))
	s.want(s.save(), "backup-missing")
}
