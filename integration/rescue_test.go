package integration_test

import (
	"crypto/sha256"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/folder"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/node/rescue"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// saveLogs writes the logs of a running pilot into a folder, as the command backup did up to 0.8.0.
func saveLogs(t testing.TB, on machine, configFile, dir string, now func() time.Time) error {
	t.Helper()
	cfg, err := config.LoadFile(configFile)
	noError(t, err)

	own := cfg.Members[0]
	from := rescue.Source{Place: own.URL, Nodes: &remote.Nodes{Network: networkOf(on)}, Now: now, Progress: func(_, _ uint64) {}}
	defer from.Nodes.Close()
	from.First, err = folder.ReadRoot(own.Root)
	noError(t, err)
	from.Newest, err = folder.NewestRoot(own)
	noError(t, err)

	_, err = rescue.Backup(t.Context(), from, dir)
	return err
}

func (p *pilotServer) saveLogs(dir string) error {
	p.t.Helper()
	return saveLogs(p.t, p.machine, p.config, dir, func() time.Time { return time.Now().Add(-p.clockLag) })
}

// backUp saves the logs and the keys apart, as operators did by hand up to 0.8.0. Such a backup must still restore.
func (p *pilotServer) backUp() {
	p.t.Helper()
	p.must(0, "bash", "-c", "cd pilot && tar cf ../keys.tar secretariat node/registry/keys {node,cities/*}/{keys,*.yaml,*.json}")
	noError(p.t, p.saveLogs(p.file("saved")))
}

// loseDisk leaves only the safe copy of the keys in the pilot's folder.
func (p *pilotServer) loseDisk() {
	p.kill()
	p.must(0, "bash", "-c", "rm -r pilot && mkdir pilot && tar xf keys.tar -C pilot")
}

func (p *pilotServer) newAddress() {
	p.url = "http://" + freePorts(p.t, 1)[0]
	p.direct = p.url
}

func (p *pilotServer) restoring(backup string, flags ...string) []string {
	return append([]string{"restore", backup, "--config", p.config, "--after-loss"}, flags...)
}

// sumsIn returns the hash of each file below a folder that is not empty.
func sumsIn(t *testing.T, dir string) map[string][sha256.Size]byte {
	sums := map[string][sha256.Size]byte{}
	noError(t, fs.WalkDir(os.DirFS(dir), ".", func(name string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() && len(read(t, filepath.Join(dir, name))) > 0 {
			sums[name] = sha256.Sum256(read(t, filepath.Join(dir, name)))
		}
		return err
	}))
	return sums
}

func TestHarmedBackupIsRefusedOrGivesAllBack(t *testing.T) {
	inMemory(t, testHarmedBackupIsRefusedOrGivesAllBack)
}

func testHarmedBackupIsRefusedOrGivesAllBack(t *testing.T) {
	p, other := newPilot(t), newPilot(t)
	other.start()
	noError(t, other.saveLogs(p.file("foreign")))
	other.stop()
	p.start()
	p.publish(0, p.addCity("nl-dorp"), "bridges")
	p.backUp()
	p.wantIn(fmt.Sprint(p.saveLogs(p.file("foreign"))), "another pilot")
	p.stop()
	p.wantIn(p.must(1, cityproofNode, p.restoring(p.file("saved"))...), "is not empty")
	p.loseDisk()
	before, refused := sumsIn(t, p.dir), 0
	p.wantIn(p.must(1, cityproofNode, p.restoring(p.file("foreign"))...), "another pilot")

	for name := range sumsIn(t, filepath.Join(p.home, "saved")) {
		file := filepath.Join(p.home, "saved", name)
		whole, flipped := read(t, file), read(t, file)
		flipped[len(flipped)/2] ^= 1
		for harm, content := range map[string][]byte{"cut": whole[:len(whole)/2], "flipped": flipped, "missing": nil} {
			if noError(t, os.WriteFile(file, content, 0o600)); content == nil {
				noError(t, os.Remove(file))
			}
			switch out, code := (&place{t: t, dir: p.home}).run(cityproofNode, p.restoring(p.file("saved"))...); {
			case code == 0: // The store can do without some of its bytes.
				p.start()
				p.await("/en/records/nl-dorp/not/1", "bridges")
				laptop(t).must(0, cityproof, "audit", "--root", p.root)
				p.loseDisk()
			case code != 1 || !regexp.MustCompile(`damaged|no whole backup`).MatchString(unwrap(out)) || !maps.Equal(before, sumsIn(t, p.dir)):
				t.Fatalf("%s is %s: exit code %d, want 1 with the cause and no change:\n%s", name, harm, code, out)
			default:
				refused++
			}
		}
		noError(t, os.WriteFile(file, whole, 0o600))
	}
	if refused <= 3 {
		t.Errorf("only %d were refused, so no harm has reached the logs", refused)
	}
}

// Release c16897a9 told operators to write archives.
func TestRestoreFromAnArchiveKeepsFormerMembersAndRetiredKeys(t *testing.T) {
	inMemory(t, testRestoreFromAnArchiveKeepsFormerMembersAndRetiredKeys)
}

func testRestoreFromAnArchiveKeepsFormerMembersAndRetiredKeys(t *testing.T) {
	p := newPilot(t)
	p.start()
	c, former := p.addCity("nl-dorp"), p.addCity("nl-veen")
	p.publish(0, c, "bridges")
	p.publish(0, former, "dikes")
	p.must(0, cityproof, "alliance", "remove", former.id, "--root", p.root, "--yes", "--key", pilot.KeyFile(p.dir, "root-1"), "--key", pilot.KeyFile(p.dir, "root-2"))
	next := c
	next.key = filepath.Join(c.dir, "next.key")
	p.must(0, cityproof, "keygen", next.key, "--plain", "--label", "next")
	change := func(args ...string) {
		p.must(0, cityproof, append(args, "--city", c.id, "--root", p.root, "--yes", "--key", c.key, "--key", filepath.Join(c.dir, "recovery.key"))...)
	}
	change("member", "change", "--new", next.key)
	p.publish(0, next, "ferries")
	p.backUp()
	p.must(0, cityproof, "archive", p.file("copy"), "--root", p.root, "--lang", "en")
	change("key", "retire", "next")
	p.publish(0, c, "locks")
	p.must(0, cityproof, "complaint", "send", "nl-dorp/not/1", "--text", "No sign.", "--out", p.file("my.ticket"), "--root", p.root)

	p.loseDisk()
	p.wantIn(p.must(0, cityproofNode, p.restoring(p.file("copy"), "--erasures-from", c.dir)...), "Keys retired again: 1")
	p.start()
	p.await("/en/records/nl-veen/not/1", "dikes")
	p.await("/en/records/nl-dorp/not/2", "ferries")
	p.wantIn(unwrap(p.must(3, cityproof, "complaint", "check", p.file("my.ticket"), "--root", p.root)), "send your complaint again")
	p.publish(1, next, "mills")
	p.publish(0, c, "quays")
	p.must(0, cityproof, "audit", c.id, former.id, "--root", p.root)
	p.backUp()
}

func TestRestoredCityJoinsAnAlliance(t *testing.T) { inMemory(t, testRestoredCityJoinsAnAlliance) }

func testRestoredCityJoinsAnAlliance(t *testing.T) {
	p := newPilot(t)
	p.start()
	c := p.addCity("nl-dorp")
	for _, word := range []string{"bridges", "ferries"} {
		p.publish(0, c, word)
		p.backUp()
		p.loseDisk()
		p.must(0, cityproofNode, p.restoring(p.file("saved"))...)
		p.start()
		p.await("/nl-dorp/log/final", "")
	}
	p.publish(0, c, "locks")

	a, ports := newAlliance(t, 3), freePorts(t, 2)
	out := p.must(0, cityproofNode, "leave-pilot", c.id, "--dir", p.dir, "--join", a.all[0].url, "--yes",
		"--http-port", strings.Split(ports[0], ":")[1], "--grpc-port", strings.Split(ports[1], ":")[1])
	p.wantIn(out, "2 moves")
	m := &member{machine: newMachine(t), a: a, id: c.id, dir: c.dir, url: c.url, client: clientOn(a.visitor), workspace: "language: en\n"}
	noError(t, os.Symlink(filepath.Join(p.dir, "cities", c.id), m.file("node")))
	t.Cleanup(m.end)
	m.start()
	p.must(0, cityproof, "join-request", regexp.MustCompile(`http\S+/#\w+`).FindString(out), "--name", "Dorp", "--key", c.key, "--key", m.file("recovery.key"), "--out", m.request())
	a.decide(0, []string{a.holder("secretariat-1"), a.holder("secretariat-2")}, "admit", m.request())
	for i := range 2 {
		request := m.file(fmt.Sprint("move-", i, ".json"))
		p.must(0, cityproof, "member", "change", "--config", m.config(), "--root", a.root, "--yes", "--out", request)
		a.holders(0, "move", request, "--accept-end")
	}
	p.root = a.root
	until(t, "its node takes records", func() bool { return m.takes(c.key) })
	p.publish(0, c, "mills")
	for _, word := range []string{"bridges", "ferries", "locks"} {
		a.renew(m.file(word + ".receipt"))
		a.must(0, "verify", m.file(word+".receipt"), "--root", a.root)
	}
	a.must(0, "audit", "--root", a.root)
}

func TestLoneNodeGoesOnAfterALoss(t *testing.T) {
	t.Parallel()
	p, reader := newPlace(t), laptop(t)
	n := p.start(true)
	as := func(who *place, want int, args ...string) string {
		t.Helper()
		return unwrap(who.must(want, cityproof, append(args, "--node", n.http, "--trust", p.trust)...))
	}
	audit := func(want int, trust string) string {
		t.Helper()
		return unwrap(reader.must(want, cityproof, "audit", n.http, "--trust", trust))
	}
	p.publish(n, p.write("bridges.yaml", notice("Report on bridges.")))
	p.publish(n, p.write("names.yaml", notice("Report on names.")))
	n.stop()
	p.backup("saved")
	n = p.start(true)
	as(reader, 0, "complaint", "send", city+"/not/1", "--text", "No sign.", "--out", "my.ticket")
	colleague := laptop(t)
	as(colleague, 0, "erase", "not/2", "--ground", "personal_data", "--authority", "The town", "--reason", "A name.", "--key", p.key, "--yes")
	p.publish(n, p.write("locks.yaml", notice("Report on locks.")))
	audit(0, p.trust)
	as(reader, 0, "watch", "--once", "--state", "state")
	old := reader.write("old.json", string(read(t, p.trust)))
	n.kill()
	p.must(0, "rm", "-r", "node/data", "node/data-tray", "node/state")

	p.must(0, cityproofNode, "restore", "saved", "--config", p.config, "--after-loss")
	n = p.start(true)
	contains(t, audit(2, old), "confirm that file with the city")
	contains(t, p.publish(n, p.write("mills.yaml", notice("Report on mills."))), "not/100001", "resend")
	contains(t, as(colleague, 1, "resend", "--key", p.key, "--give-up"), "Your order to erase not/2", "can't be given up")
	contains(t, as(colleague, 0, "resend", "--key", p.key, "--yes"), "Published 1 record again")
	as(p, 0, "resend", "--key", p.key, "--yes")
	contains(t, audit(0, p.trust), "restored from a backup")
	contains(t, as(reader, 0, "show", "not/4"), "locks")
	contains(t, as(reader, 3, "complaint", "check", "my.ticket"), "send your complaint again")
	contains(t, as(reader, 0, "watch", "--once", "--state", "state"), "restored from a backup", "not/100001")
	contains(t, unwrap(p.must(3, cityproof, "verify", "bridges.receipt", "--trust", p.trust)), "receipt renew")
	as(p, 0, "receipt", "renew", "bridges.receipt")
	contains(t, as(p, 3, "publish", p.write("quays.yaml", notice("Report on quays.")), "--key", p.key, "--yes", "--final"), "no witnesses")
	p.must(0, cityproof, "verify", "bridges.receipt", "locks.receipt", "--trust", p.trust)
}

// BenchmarkPilotBackup times the saving of the logs, and the restore, of a pilot with 20 cities and 10,000 records.
//
//	go test ./integration -run NONE -bench PilotBackup -benchtime 3x
func BenchmarkPilotBackup(b *testing.B) {
	p, files, sent := newPilot(b), 0, map[string]int{}
	p.start()
	send := func(c pilotCity, n int) {
		var drafts []string
		for i := range n {
			drafts = append(drafts, notice(fmt.Sprintf("Report %d of %d.", i, files)))
		}
		files++
		file := filepath.Join(c.dir, fmt.Sprint(files, ".yaml"))
		noError(b, os.WriteFile(file, []byte(strings.Join(drafts, "---\n")), 0o600))
		p.must(0, cityproof, "publish", file, "--root", p.root, "--key", c.key, "--yes", "--final")
		sent[c.id] += n
		p.await(fmt.Sprintf("/en/records/%s/not/%d", c.id, sent[c.id]), "Report") // The index is at rest.
	}
	var cities []pilotCity
	for i := range testenv.Size(1, 20) {
		cities = append(cities, p.addCity(fmt.Sprint("nl-town-", i)))
	}
	for _, c := range cities {
		send(c, testenv.Size(5, 500))
	}
	p.backUp()
	took := map[string]float64{}
	measure := func(name, program string, args ...string) {
		begun := time.Now()
		p.must(0, program, args...)
		took[name] += time.Since(begun).Seconds()
	}
	measureSaving := func(name, dir string) {
		begun := time.Now()
		noError(b, p.saveLogs(dir))
		took[name] += time.Since(begun).Seconds()
	}
	for b.Loop() {
		dir, saved := b.TempDir(), b.TempDir()
		p.env = []string{"HOME=" + b.TempDir(), "XDG_CACHE_HOME=" + b.TempDir()}
		measureSaving("first", saved)
		send(cities[0], 10)
		measureSaving("next", saved)
		measure("audit", cityproof, "audit", "--root", p.root)
		p.must(0, "tar", "xf", "keys.tar", "-C", dir)
		measure("restore", cityproofNode, "restore", saved, "--config", filepath.Join(dir, "node", "node.yaml"), "--after-loss")
	}
	b.ReportMetric(took["next"]/took["first"], "next/first-backup")
	b.ReportMetric(took["restore"]/took["audit"], "restore/audit")
	b.ReportMetric(took["first"]/float64(b.N), "first-backup-s")
	b.ReportMetric(took["restore"]/float64(b.N), "restore-s")
}
