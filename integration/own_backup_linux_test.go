package integration_test

import (
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// awaitGoodBackup waits until the pilot's own backup has all that the pilot has.
func (p *pilotServer) awaitGoodBackup() {
	p.t.Helper()
	until(p.t, "check-backups is content", func() bool {
		time.Sleep(time.Second / 2) // A check keeps the pilot out of the folder.
		cmd := exec.CommandContext(p.t.Context(), cityproofNode, "check-backups", "--dir", p.dir)
		cmd.Env = append(os.Environ(), "HOME="+p.home)
		return cmd.Run() == nil
	})
}

// strew puts a file manager's files into a folder and all below it.
func (p *pilotServer) strew(dir string) {
	p.t.Helper()
	p.must(0, "bash", "-c", `for d in $(find "$0" -type d); do mkdir -p "$d/@eaDir"; for f in .DS_Store desktop.ini Thumbs.db ._heads ._0.bundles @eaDir/x; do echo stray >"$d/$f"; done; done`, dir)
}

func TestPilotComesBackFromItsFolderAndItsSheet(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	p := newPilot(t)
	saved, sheet := filepath.Join(p.home, "saved"), filepath.Join(p.home, "sheet.txt")
	p.flags = append(p.flags, "--backup", saved, "--sheet", sheet)
	p.start()
	if strings.Contains(p.output(), "AGE-SECRET") {
		t.Error("the sheet is in an output that is no terminal")
	}
	noError(t, os.Rename(filepath.Join(p.dir, "secretariat"), filepath.Join(p.home, "laptop")))
	p.awaitGoodBackup()
	p.must(0, "flock", "saved", "cp", "-a", "saved/logs", "older-logs")
	dorp := p.addCity("nl-dorp")
	p.publish(0, dorp, "plums")
	p.strew("saved")
	p.stop()
	p.must(0, cityproofNode, "restore", "saved", "--dir", "after-a-stop", "--sheet", sheet, "--json")
	stopped := &pilotServer{t: t, machine: p.machine, program: cityproofNode, home: t.TempDir(), url: p.url, direct: p.url, dir: filepath.Join(p.home, "after-a-stop")}
	t.Cleanup(stopped.kill)
	noError(t, config.Edit(pilot.ConfigFile(stopped.dir), map[string]any{"backup": nil})) // It must not take the backup over.
	stopped.start()
	stopped.await("/en/records/nl-dorp/not/1", "plums")
	stopped.kill()
	p.start()
	p.awaitGoodBackup()
	check := []string{"check-backups", "--dir", p.dir}
	contains(t, unwrap(p.must(0, cityproofNode, check...)), "Without the sheet")
	contains(t, unwrap(p.must(0, cityproofNode, append(check, "--sheet", sheet)...)), "keys good", "logs good")
	withoutRoom := []string{"-c", `ulimit -f 1 && exec "$@"`, "bash", cityproofNode}
	contains(t, unwrap(p.must(1, "bash", append(withoutRoom, check...)...)), "logs unchecked it could not be checked", "file too large")
	p.kill()
	noError(t, os.RemoveAll(p.dir))

	restore := func(folder string) []string { return []string{"restore", folder, "--dir", p.dir, "--sheet", sheet} }
	before := sumsIn(t, saved)
	p.must(0, "bash", "-c", "cp -a saved replayed && rm -r replayed/logs && mv older-logs replayed/logs && cp -a saved cut && rm -r cut/logs/logs/pebble")
	for folder, want := range map[string]string{"replayed": "an older copy", "cut": "damaged or cut short"} {
		contains(t, unwrap(p.must(1, cityproofNode, restore(folder)...)), want, "--logs-from")
		if _, err := os.Stat(p.dir); err == nil {
			t.Fatalf("the restore that fails with %q has left its folder", want)
		}
	}
	for _, sign := range []string{"node/root.json", "node/registry/state"} { // one of each half
		cmd := exec.CommandContext(t.Context(), cityproofNode, restore("saved")...)
		cmd.Dir, cmd.Env = p.home, append(os.Environ(), "HOME="+p.home)
		noError(t, cmd.Start())
		for deadline := time.Now().Add(patience); time.Now().Before(deadline); time.Sleep(time.Millisecond) {
			if _, err := os.Stat(filepath.Join(p.dir, sign)); err == nil {
				break
			}
		}
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
		if _, err := os.Stat(p.config + ".unfinished"); err != nil { // It has won the race.
			noError(t, os.RemoveAll(p.dir))
		}
	}
	contains(t, p.must(0, cityproofNode, restore("saved")...), "Restored 3 logs", "the same sheet")
	contains(t, p.must(1, cityproofNode, restore("saved")...), "not empty")
	if !maps.Equal(before, sumsIn(t, saved)) {
		t.Error("a restore has changed the backup")
	}

	p.flags = nil
	for range 2 { // The second restore is from what the restored pilot has saved.
		p.start()
		p.await("/en/records/nl-dorp/not/1", "plums")
		contains(t, p.must(0, cityproof, "audit", "--root", filepath.Join(p.dir, "secretariat", "root.json")), "TRUE", "restored")
		p.awaitGoodBackup()
		p.kill()
		noError(t, os.RemoveAll(p.dir))
		p.must(0, cityproofNode, restore("saved")...)
	}
}

func TestSavedRootKeysKeepTheirPassphrase(t *testing.T) {
	testenv.Long(t) // It keeps a core busy with scrypt.
	p := newPilot(t)
	p.must(0, "bash", "-c", "umask 077 && echo 'twelve ducks in a row' >right && echo 'another passphrase' >wrong")
	p.must(0, cityproofNode, "pilot", "--name", "Harbour towns", "--url", p.url, "--dir", p.dir, "--backup", "saved", "--passphrase-file", "right", "--no-start")
	p.flags = nil
	p.start()
	p.awaitGoodBackup()
	sheet := filepath.Join(p.dir, "backup-sheet.txt")
	contains(t, unwrap(p.must(1, cityproofNode, "check-backups", "--dir", p.dir, "--sheet", sheet)), "keys unchecked", "passphrase was not tried")
	contains(t, unwrap(p.must(1, cityproofNode, "check-backups", "--dir", p.dir, "--sheet", sheet, "--passphrase-file", "wrong")), "does not open")
	p.stop()
	contains(t, p.must(1, cityproofNode, "restore", "saved", "--dir", "new", "--sheet", sheet, "--passphrase-file", "wrong"), "passphrase")
	if _, err := os.Stat(filepath.Join(p.home, "new")); err == nil {
		t.Error("the restore that has failed has left its folder")
	}
	p.must(0, cityproofNode, "restore", "saved", "--dir", "new", "--sheet", sheet, "--passphrase-file", "right")
}

func TestBackupWithoutRootKeysIsNotGood(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	p := newPilot(t)
	p.start()
	p.addCity("nl-dorp")
	noError(t, os.Rename(filepath.Join(p.dir, "secretariat", "keys"), filepath.Join(p.home, "laptop")))
	p.must(0, cityproofNode, "set-backup", "saved", "--dir", p.dir, "--sheet", "sheet.txt")
	p.awaitSavedLogs()
	p.strew("saved")
	contains(t, unwrap(p.must(1, cityproofNode, "check-backups", "--dir", p.dir)), "keys incomplete", "root key", "logs good")
}
