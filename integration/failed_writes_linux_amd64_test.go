package integration_test

import (
	"bytes"
	"crypto/sha256"
	"flag"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/desk/gate"
	"github.com/cityproof/cityproof/internal/ledger"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/joining"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

var failWrites = flag.String("fail-writes", "", "in TestFailedWrite..., fail all writes that match this `pattern`, in place of the usual ones")

// writeSweep runs a command with each of its writes failing in turn.
type writeSweep struct {
	*place
	folder  string // which the command changes
	program string
	args    []string
	// If stride is set, only one in so many writes fails, and each that matches the pattern always.
	stride int
	always string
	// prepare, if set, runs whenever the folder was put back.
	prepare func()
	// isWhole checks the folder and the output of a run that has succeeded.
	isWhole func(out string)

	saved  string          // the folder before the command
	writes []diskWrite     // of a run without a failure
	seen   map[string]bool // what failures have left of it
}

func (s *writeSweep) sweep() {
	t := s.t
	var err error
	s.folder, err = filepath.EvalSymlinks(s.folder)
	noError(t, err)
	s.saved = filepath.Join(t.TempDir(), "saved")
	s.seen = map[string]bool{}
	noError(t, os.Rename(s.folder, s.saved))
	s.putBack()
	all := &writeTracer{dir: s.folder}
	out, code := all.run(s.place, s.program, s.args...)
	if code != 0 || all.before == nil {
		t.Fatalf("without a failure: exit code %d after %d writes\n%s", code, len(all.before), out)
	}
	s.isWhole(out)
	s.writes = all.before
	chosen := s.choose(all.before)
	failed := 0
	for _, w := range chosen {
		if s.try(w) {
			failed++
		}
	}
	t.Logf("%d of %d writes have failed, and left the folder in %d states", failed, len(all.before), len(s.seen))
	if failed == 0 || failed < len(chosen)*3/4 { // Pebble's work in the background differs between runs.
		t.Errorf("only %d of %d chosen writes came again", failed, len(chosen))
	}
}

func (s *writeSweep) choose(all []diskWrite) (chosen []diskWrite) {
	pattern := s.always
	if *failWrites != "" {
		pattern = *failWrites
	}
	named := regexp.MustCompile(pattern)
	for i, w := range all {
		isSample := *failWrites == "" && s.stride > 0 && i%s.stride == 0
		if isSample || named.MatchString(w.String()) {
			chosen = append(chosen, w)
		}
	}
	return chosen
}

func (s *writeSweep) putBack() {
	noError(s.t, os.RemoveAll(s.folder))
	s.must(0, "cp", "-a", s.saved, s.folder)
	if s.prepare != nil {
		s.prepare()
	}
}

// try lets one write fail, and reports whether the command came to it.
func (s *writeSweep) try(w diskWrite) bool {
	t := s.t
	s.putBack()
	tr := &writeTracer{dir: s.folder, fail: w}
	out, code := tr.run(s.place, s.program, s.args...)
	if !tr.hasFailed {
		return false
	}
	defer func(said string) {
		if t.Failed() {
			t.Fatalf("after %v had failed, with exit code %d:\n%s", w, code, said)
		}
	}(out)
	// The result can be whole with a file left over, or without what Pebble writes while it closes.
	if code == 0 && w.call != "remove" && !strings.Contains(w.path, "/pebble") {
		t.Errorf("the command succeeds")
	}
	if code != 0 {
		if !strings.Contains(unwrap(out), "no space left") || strings.Contains(out, "goroutine ") {
			t.Errorf("the command does not report the cause")
		}
		isObsolete := w.call == "remove" && strings.Contains(w.path, "/pebble") // Only the clean-up reports that.
		if i := slices.IndexFunc(tr.after, putsInPlace); i >= 0 && !isObsolete {
			t.Errorf("the command goes on with %v", tr.after[i])
		}
	}
	state := fmt.Sprint(code == 0, s.changes())
	if s.seen[state] {
		return true
	}
	s.seen[state] = true
	if code != 0 {
		out = s.must(0, s.program, s.args...)
	}
	s.isWhole(out)
	return true
}

// failAt runs the command on the folder as it is, and lets one of the sweep's writes fail.
func (s *writeSweep) failAt(name string) {
	i := slices.IndexFunc(s.writes, func(w diskWrite) bool { return w.String() == name })
	if i < 0 {
		s.t.Fatalf("the command has no %s", name)
	}
	tr := &writeTracer{dir: s.folder, fail: s.writes[i]}
	if out, code := tr.run(s.place, s.program, s.args...); code == 0 || !tr.hasFailed {
		s.t.Fatalf("%s did not stop the command:\n%s", name, out)
	}
}

// putsInPlace reports whether a write replaces a file that is neither staged nor the mark.
func putsInPlace(w diskWrite) bool {
	return w.call == "rename" && !strings.Contains(w.path, "restoring") && !strings.HasSuffix(w.path, ".unfinished")
}

// changes lists the folder, with the sizes of the files that have changed. Their bytes would differ
// in each run, because keys are random.
func (s *writeSweep) changes() (list []string) {
	noError(s.t, fs.WalkDir(os.DirFS(s.folder), ".", func(name string, d fs.DirEntry, err error) error {
		list = append(list, varyingPart.ReplaceAllString(name, "*"))
		if err != nil || !d.Type().IsRegular() || d.Name() == "identity" {
			return err
		}
		old, _ := os.ReadFile(filepath.Join(s.saved, name)) // It may be new.
		if now := read(s.t, filepath.Join(s.folder, name)); !bytes.Equal(old, now) {
			list = append(list, fmt.Sprint(len(now)))
		}
		return nil
	}))
	return list
}

// wantSameFiles compares the files in two folders, apart from the named ones.
func wantSameFiles(t *testing.T, got, want string, except ...string) {
	t.Helper()
	gotSums := sumsIn(t, got)
	wantSums := sumsIn(t, want)
	for _, name := range except {
		delete(gotSums, name)
		delete(wantSums, name)
	}
	if !maps.Equal(gotSums, wantSums) {
		t.Errorf("the files in %s (-want +got):\n%s", got, cmp.Diff(wantSums, gotSums))
	}
}

// keepsFiles wants a folder to be unchanged when the test ends.
func keepsFiles(t *testing.T, dir string) {
	before := sumsIn(t, dir)
	t.Cleanup(func() {
		if !maps.Equal(before, sumsIn(t, dir)) {
			t.Errorf("%s has changed", dir)
		}
	})
}

func TestFailedWriteInARestore(t *testing.T) {
	testenv.Long(t)
	p := newPlace(t)
	n := p.start(true)
	p.publish(n, p.write("bridges.yaml", notice("Report on bridges.")))
	n.stop()
	p.backup("saved")
	keepsFiles(t, filepath.Join(p.dir, "saved"))
	p.must(0, "bash", "-c", "rm -r node/data/*")
	s := &writeSweep{place: p, folder: p.nodeDir, program: cityproofNode, args: []string{"restore", "saved", "--config", p.config}}
	s.isWhole = func(string) {
		wantSameFiles(t, filepath.Join(p.nodeDir, "data"), filepath.Join(p.dir, "saved", "data"))
		wantSameFiles(t, filepath.Join(p.nodeDir, "state"), filepath.Join(s.saved, "state"))
	}
	s.sweep()
}

// Only the state knows of the erasure, and the restore replaces the state.
func TestFailedWriteInALoneRestoreAfterALoss(t *testing.T) {
	testenv.Long(t)
	p := newPlace(t)
	n := p.start(true)
	p.publish(n, p.write("bridges.yaml", notice("Report on bridges.")))
	p.publish(n, p.write("names.yaml", notice("Report on names.")))
	erased, err := office.ReadReceipt(filepath.Join(p.dir, "names.receipt"))
	noError(t, err)
	n.stop()
	p.backup("saved")
	n = p.start(true)
	keepsFiles(t, filepath.Join(p.dir, "saved"))
	p.must(0, cityproof, "erase", "not/2", "--ground", "personal_data", "--authority", "The town", "--reason", "A name.",
		"--key", p.key, "--yes", "--node", n.http, "--trust", p.trust)
	n.stop()
	p.must(0, "rm", "-r", "node/data")
	s := &writeSweep{place: p, folder: p.nodeDir, program: cityproofNode, args: []string{"restore", "saved", "--config", p.config, "--after-loss"}}
	s.stride = testenv.PickDeep(23, 7)
	s.always = `^rename 1 of (data|trust.json|state/firstkey)$|restoring/LOCK|^sync . of \.$|^remove .*\.sst$`
	s.isWhole = func(string) {
		noError(t, ledger.WithOffline(filepath.Join(p.nodeDir, "data"), func(data ledger.Offline) error {
			if text, err := data.File(t.Context(), sha256.Sum256(erased.Body)); err == nil {
				t.Errorf("the erased text is back: %s", text)
			}
			return nil
		}))
		restored := p.start(true)
		defer restored.kill()
		contains(t, laptop(t).must(0, cityproof, "show", "not/1", "--node", restored.http, "--trust", p.trust), "bridges")
	}
	s.sweep()

	// The first run fails once it has replaced the state, and the second once it has removed the first one's data.
	s.putBack()
	s.failAt("rename 1 of trust.json")
	s.failAt("rename 1 of data")
	s.isWhole(s.must(0, s.program, s.args...))
}

// wantWhole starts a pilot that has a number of versions of root.json, and audits it.
func (p *pilotServer) wantWhole(t *testing.T, versions int, cities ...string) {
	t.Helper()
	name := fmt.Sprintf("root.%d.json", versions)
	newest := pilot.NewestRootFile(p.dir)
	if filepath.Base(newest) != name {
		t.Errorf("the newest root.json is %s, want %s", newest, name)
	}
	for _, file := range []string{name, "root.json"} {
		if !bytes.Equal(read(t, filepath.Join(pilot.Workspace(p.dir), file)), read(t, newest)) {
			t.Errorf("the secretariat's %s is not the newest", file)
		}
	}
	contains(t, string(read(t, filepath.Join(pilot.Workspace(p.dir), "cityproof.yaml"))), p.url)
	p.start()
	defer p.kill()
	for _, id := range cities {
		p.await("/en/records/"+id+"/not/1", "bridges")
	}
	laptop(t).must(0, cityproof, "audit", "--root", newest)
}

// The restore must make one city's folder again, and keep a copy of the log of another, which has left.
func TestFailedWriteInAPilotsRestore(t *testing.T) {
	testenv.Long(t)
	p := newPilot(t)
	p.start()
	p.publish(0, p.addCity("nl-dorp"), "bridges")
	p.publish(0, p.addCity("nl-veen"), "bridges")
	p.must(0, cityproof, "alliance", "remove", "nl-veen", "--root", p.root, "--yes", "--key", pilot.KeyFile(p.dir, "root-1"), "--key", pilot.KeyFile(p.dir, "root-2"))
	p.backUp()
	keepsFiles(t, filepath.Join(p.home, "saved"))
	p.loseDisk()
	p.must(0, "rm", "-r", "pilot/cities/nl-dorp")
	p.newAddress()
	s := &writeSweep{place: &place{t: t, dir: p.home}, folder: p.dir, program: cityproofNode, args: p.restoring("saved", "--url", p.url)}
	s.stride = testenv.PickDeep(199, 53)
	s.always = `^rename 1 of (node/data|secretariat/root.json)$|^remove 1 of node/mirror.restoring/logs/FORMAT`
	s.isWhole = func(string) { p.wantWhole(t, 3, "nl-dorp", "nl-veen") }
	s.sweep()
}

func TestFailedWriteInAMove(t *testing.T) {
	testenv.Long(t)
	p := newPilot(t)
	p.start()
	p.publish(0, p.addCity("nl-dorp"), "bridges")
	p.stop()
	p.newAddress()
	s := &writeSweep{place: &place{t: t, dir: p.home}, folder: p.dir, program: cityproofNode, args: []string{"move-pilot", "--dir", p.dir, "--url", p.url}}
	s.stride = testenv.PickDeep(29, 11)
	s.always = `^rename 1 of (node/node.yaml|secretariat/root.2.json)$`
	s.prepare = func() { p.must(0, cityproofNode, "adopt", "--config", p.config, "--yes-the-other-copy-is-destroyed") }
	s.isWhole = func(string) { p.wantWhole(t, 2, "nl-dorp") }
	s.sweep()
}

// The command changes a copy of the pilot's folder, which can be put back while the pilot runs.
func TestFailedWriteInADeparture(t *testing.T) {
	testenv.Long(t)
	a := onThisMachine(t, quick)
	a.found(3)
	a.all[0].start()
	p := newPilot(t)
	p.start()
	p.publish(0, p.addCity("nl-dorp"), "bridges")
	p.stop()
	p.must(0, "cp", "-a", "pilot", "copy")
	p.must(0, "cp", "-a", "pilot", "first")
	p.start()
	p.await("/nl-dorp/log/final", "")
	ports := freePorts(t, 2)
	leaving := func(dir string) []string {
		return []string{"leave-pilot", "nl-dorp", "--dir", dir, "--join", a.all[0].url, "--yes",
			"--http-port", strings.Split(ports[0], ":")[1], "--grpc-port", strings.Split(ports[1], ":")[1]}
	}
	home, err := filepath.EvalSymlinks(p.home)
	noError(t, err)
	operator := &place{t: t, dir: home}

	// An archive has thousands of writes and takes seconds, so only a few of them fail. If one of these
	// runs ended the membership, the next would write no archive.
	const archive = "archives/*-nl-dorp"
	for _, w := range []diskWrite{
		{"mkdir", "archives", 1},
		{"mkdir", archive, 1},
		{"write", archive + "/api/v1/evidence", 1},
		{"write", archive + "/register.sqlite", 1},
	} {
		tr := &writeTracer{dir: filepath.Join(home, "first"), fail: w}
		out, code := tr.run(operator, cityproofNode, leaving("first")...)
		if code == 0 || !tr.hasFailed {
			t.Fatalf("%v has failed: %v, with exit code %d\n%s", w, tr.hasFailed, code, out)
		}
	}
	p.must(0, cityproofNode, leaving("first")...)
	archives, err := filepath.Glob(filepath.Join(home, "first", archive))
	if err != nil || len(archives) != 1 {
		t.Fatalf("archives: %q, %v, want one", archives, err)
	}
	laptop(t).must(0, cityproof, "audit", "--root", p.root, "--from", archives[0])

	s := &writeSweep{place: operator, folder: filepath.Join(home, "copy"), program: cityproofNode, args: leaving("copy")}
	s.isWhole = func(out string) {
		contains(t, out, p.url+"/nl-dorp/#")
		dir := filepath.Join(s.folder, "cities", "nl-dorp")
		read(t, filepath.Join(dir, config.LeftMark))
		wantSameFiles(t, dir, filepath.Join(home, "first", "cities", "nl-dorp"), "keys/"+joining.InvitationsFile)
	}
	s.sweep()
}

// The folder has one of the backup's three cities, in a newer state.
func TestFailedWriteInARestoreOfDesks(t *testing.T) {
	testenv.Long(t)
	p := laptop(t)
	old := filepath.Join(p.dir, "old")
	for _, id := range []string{"nl-dorp", "nl-veen", "no-vik"} {
		noError(t, os.MkdirAll(filepath.Join(old, "cities", id, "workspace"), 0o700))
		noError(t, gate.Folder(old).Appoint(t.Context(), id, "officer@"+id+".example"))
		p.write("old/cities/"+id+"/workspace/draft.yaml", notice("Report on "+id+"."))
	}
	_, err := gate.Folder(old).Backup(t.Context(), filepath.Join(p.dir, "desks.zip"))
	noError(t, err)
	p.write("old/cities/nl-veen/workspace/draft.yaml", notice("A later report."))
	p.must(0, "bash", "-c", "mkdir -p desks/cities && cp -a old/cities/nl-veen desks/cities")
	s := &writeSweep{place: p, folder: filepath.Join(p.dir, "desks"), program: cityproof, args: []string{"desks", "restore", "desks.zip", "--dir", "desks"}}
	s.isWhole = func(out string) {
		contains(t, out, "officer@nl-dorp.example", "officer@no-vik.example")
		wantSameFiles(t, s.folder, old)
	}
	s.sweep()
}

// The command changes a copy of the sealed pilot's folder, as in TestFailedWriteInADeparture.
func TestFailedWriteInACrossing(t *testing.T) {
	testenv.Long(t)
	p := newPilot(t)
	p.start()
	p.publish(0, p.addCity("nl-dorp"), "bridges")
	g := p.findPartners()
	g.draft(0)
	for _, f := range g.partners {
		f.vouch(0, g.crossing)
	}
	p.stop()
	p.must(0, "cp", "-a", "pilot", "copy")
	p.start()
	finishing := func(dir string) []string { return []string{"grow", "--dir", dir, "--finish", g.crossing} }
	settings := func(dir string) string {
		return p.must(0, "bash", "-c", `cd "$0" && sha256sum node/*.{yaml,json} secretariat/*.json`, dir)
	}
	var results []string
	s := &writeSweep{place: &place{t: t, dir: p.home}, folder: filepath.Join(p.home, "copy"), program: cityproofNode, args: finishing("copy")}
	s.isWhole = func(string) { results = append(results, settings("copy")) }
	s.sweep()
	p.must(0, cityproofNode, finishing(p.dir)...)
	if results = slices.Compact(append(results, settings(p.dir))); len(results) != 1 {
		t.Errorf("the runs leave different settings:\n%s", strings.Join(results, "\n"))
	}
	g.restartAsHost()
}
