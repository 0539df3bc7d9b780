package integration_test

import (
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// setBackup lets the member back itself up into the folder "saved" of its alliance.
func (m *member) setBackup() string {
	m.a.t.Helper()
	return unwrap(m.must(0, cityproofNode, "set-backup", m.a.file("saved"), "--dir", m.file("node"), "--sheet", m.a.file("sheet.txt")))
}

// awaitGoodBackup lets a round pass, and waits until the check is content.
func (m *member) awaitGoodBackup() {
	m.a.t.Helper()
	awaitSavedHead(m.a.t, m.a.file("saved"), m.file("node/state"))
	until(m.a.t, "check-backups is content", func() bool {
		time.Sleep(time.Second / 2) // A check keeps the node out of the folder.
		_, code := m.a.on(m.machine, cityproofNode, "check-backups", "--dir", m.file("node"))
		return code == 0
	})
}

// awaitSavedHead waits until a backup has the head that a state has signed last.
func awaitSavedHead(t testing.TB, saved, state string) {
	t.Helper()
	until(t, "the backup has the newest head", func() bool {
		heads, _ := os.ReadFile(filepath.Join(saved, "logs", "heads")) // It comes with the first round.
		root := strings.Split(string(read(t, filepath.Join(state, "lastsigned"))), "\n")[2]
		return strings.Contains(string(heads), root)
	})
}

func (m *member) restore(want int, flags ...string) string {
	m.a.t.Helper()
	args := []string{"restore", m.a.file("saved"), "--dir", m.file("node"), "--sheet", m.a.file("sheet.txt")}
	return m.must(want, cityproofNode, append(args, flags...)...)
}

// backedUpNode is what the test of all kinds needs of each.
type backedUpNode struct {
	dir, saved, sheet string
	must              func(want int, program string, args ...string) string
	// publish declares a report on a word. shows wants a reader to find it.
	publish, shows func(word string)
	// complain sends a complaint about the first report, and returns its ticket's file. tray lists what the city can read.
	complain func(text string) string
	tray     func() string
	// check runs complaint check, whatever its exit code.
	check      func(ticket string) string
	stop, kill func()
	// goOn does what the restore's report asks of people, and starts the node.
	goOn func(report string)
	// keys is the file of a log's key.
	keys string
}

func memberNode(m *member, trust ...string) backedUpNode {
	t, reports := m.a.t, map[string]string{}
	as := func(args ...string) []string { return append(args, trust...) }
	officer := func(args ...string) []string { return as(append(args, "--key", m.file("officer.key"))...) }
	return backedUpNode{
		dir: m.file("node"), saved: m.a.file("saved"), sheet: m.a.file("sheet.txt"), keys: m.file("node/keys/log-ed25519.key"),
		must: m.must, stop: m.stop, kill: m.kill,
		publish: func(word string) {
			noError(t, os.WriteFile(m.file(word+".yaml"), []byte(notice("Report on "+word+".")), 0o600))
			noError(t, os.WriteFile(m.file("cityproof.yaml"), []byte("language: en\ncity: "+m.id+"\nnode: "+m.url+"\n"), 0o600))
			reports[word] = regexp.MustCompile(`not/\d+`).FindString(m.must(0, cityproof, officer("publish", m.file(word+".yaml"), "--yes")...))
		},
		shows: func(word string) {
			until(t, "the page shows "+word, func() bool {
				page, _, _ := m.get(m, "/en/records/"+m.id+"/"+reports[word])
				return strings.Contains(string(page), word)
			})
		},
		complain: func(text string) string {
			m.must(0, cityproof, as("complaint", "send", m.id+"/not/1", "--text", text, "--out", m.file("my.ticket"))...)
			return m.file("my.ticket")
		},
		tray: func() string {
			return m.must(0, cityproof, officer("complaint", "tray", "--workspace", m.file("cityproof.yaml"))...)
		},
		check: func(ticket string) string {
			out, _ := m.a.on(m.machine, cityproof, as("complaint", "check", ticket)...)
			return out
		},
	}
}

func loneNode(t *testing.T) backedUpNode {
	m := lone(t)
	n := memberNode(m, "--node", m.url, "--trust", m.file("node/trust.json"))
	n.goOn = func(report string) {
		contains(t, report, "restored from a backup", "the new trust.json")
		m.start()
		m.must(0, cityproof, "audit", m.url, "--trust", m.file("node/trust.json"))
	}
	return n
}

// alliedNode is a witness. The first member of an alliance also has its registry.
func alliedNode(t *testing.T, place int) backedUpNode {
	a := newAlliance(t, 4)
	m := a.all[place]
	n := memberNode(m, "--root", a.root)
	n.kill = func() {
		m.awaitFinal()
		m.kill()
	}
	n.goOn = func(report string) {
		contains(t, report, "next-root --update "+m.id)
		change := regexp.MustCompile(`member change --city \S+ --root \S+((?: --new \S+){4})`).FindStringSubmatch(report)
		if change == nil {
			t.Fatalf("the restore prints no member change: %s", report)
		}

		m.launch()
		until(t, "the registry answers", func() bool {
			_, code, _ := m.get(a.all[0], "/registry/log/final")
			return code == http.StatusOK
		})
		m.own(0, append([]string{"member", "change"}, strings.Fields(change[1])...)...)
		m.awaitReady()
		a.nextRoot("--update", m.id)
		a.must(0, "alliance", "submit", a.root)
		m.declare(0, patience)
		a.audit(m)
	}
	return n
}

func hostNode(p *pilotServer, town pilotCity) backedUpNode {
	t := p.t
	return backedUpNode{
		dir: p.dir, saved: p.file("saved"), sheet: p.file("sheet.txt"), keys: filepath.Join(p.dir, "cities", town.id, "keys", "log-ed25519.key"),
		must: p.must, stop: p.stop, kill: p.kill,
		publish: func(word string) { p.publish(0, town, word) },
		shows:   func(word string) { p.await("/en/records.json", "Report on "+word) },
		complain: func(text string) string {
			p.must(0, cityproof, "complaint", "send", town.id+"/not/1", "--text", text, "--out", p.file("my.ticket"), "--root", p.root)
			return p.file("my.ticket")
		},
		tray: func() string {
			return p.must(0, cityproof, "complaint", "tray", "--workspace", filepath.Join(town.dir, "cityproof.yaml"), "--key", town.key, "--root", p.root)
		},
		check: func(ticket string) string {
			t.Helper()
			return p.must(3, cityproof, "complaint", "check", ticket, "--root", p.root)
		},
	}
}

func pilotNode(t *testing.T) backedUpNode {
	p := newPilot(t)
	p.start()
	n := hostNode(p, p.addCity("nl-dorp"))
	n.goOn = func(report string) {
		contains(t, report, "restored from a backup")
		p.start()
		p.await("/nl-dorp/log/final", "")
	}
	return n
}

func grownNode(t *testing.T) backedUpNode {
	p := newPilot(t)
	p.start()
	n := hostNode(p, p.addCity("nl-dorp"))
	g := p.findPartners()
	g.draft(0)
	g.complete()
	n.goOn = func(report string) {
		contains(t, report, "alliance sign", "recovery.json")
		g.launch()
		g.submitRecovery(g.signRecovery())
	}
	return n
}

func TestEveryKindOfNodeComesBackWithOneCommandAndOneSheet(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	for _, kind := range []struct {
		name  string
		found func(*testing.T) backedUpNode
	}{
		{"lone city", loneNode},
		{"member", func(t *testing.T) backedUpNode { return alliedNode(t, 1) }},
		{"member with the registry", func(t *testing.T) backedUpNode { return alliedNode(t, 0) }},
		{"pilot", pilotNode},
		{"grown host", grownNode},
	} {
		t.Run(kind.name, func(t *testing.T) {
			inMemory(t, func(t *testing.T) { loseDiskAndGoOn(t, kind.found(t)) })
		})
	}
}

func loseDiskAndGoOn(t *testing.T, n backedUpNode) {
	const complaint = "It listens at my window."
	check := []string{"check-backups", "--dir", n.dir, "--sheet", n.sheet}
	restore := []string{"restore", n.saved, "--dir", n.dir, "--sheet", n.sheet}
	n.publish("bridges")
	n.must(0, cityproofNode, "set-backup", n.saved, "--dir", n.dir, "--sheet", n.sheet)
	n.publish("ferries")
	n.shows("ferries")
	ticket := n.complain(complaint)
	time.Sleep(30 * time.Second)

	contains(t, unwrap(n.must(0, cityproofNode, check...)), "keys good", "logs good", "complaints good")
	oldKey := string(read(t, n.keys))
	for name := range sumsIn(t, n.saved) {
		if text := string(read(t, filepath.Join(n.saved, name))); strings.Contains(text, complaint) || strings.Contains(text, oldKey) {
			t.Errorf("anybody can read a complaint or a key in %s", name)
		}
	}
	contains(t, n.must(1, cityproofNode, "restore", n.saved, "--dir", n.dir+"-trial", "--sheet", n.sheet), "is running", "check-backups")

	n.kill()
	noError(t, os.RemoveAll(n.dir))
	report := n.must(0, cityproofNode, restore...)
	if string(read(t, n.keys)) == oldKey {
		t.Error("the log keeps its keys, although nobody knows what they signed last")
	}
	n.goOn(unwrap(report))

	n.shows("bridges")
	n.shows("ferries")
	n.publish("locks")
	n.shows("locks")
	contains(t, n.tray(), complaint)
	if said := unwrap(n.check(ticket)); strings.Contains(said, "complaint again") {
		t.Errorf("the resident is asked to write again: %s", said)
	}
	time.Sleep(30 * time.Second)
	n.must(0, cityproofNode, check...)
	n.stop()
}

// snapshotOf keeps the node's folder as a provider's snapshot would, and lets the day go on in a copy. It returns the
// function that puts the snapshot back.
func snapshotOf(m *member) (putBack func()) {
	t := m.a.t
	m.stop()
	noError(t, os.Rename(m.file("node"), m.file("night")))
	copyAll(t, m.file("night"), m.file("node"))
	m.must(0, cityproofNode, "adopt", "--config", m.config(), "--yes-the-other-copy-is-destroyed")
	m.start()
	return func() {
		m.stop()
		m.loses("")
		noError(t, os.Rename(m.file("night"), m.file("node")))
	}
}

func TestI2NodeFromASnapshotSignsNothing(t *testing.T) {
	inMemory(t, func(t *testing.T) {
		m := newAlliance(t, 4).all[1]
		m.setBackup()
		m.declare(0, patience)
		putBack := snapshotOf(m)
		m.declare(0, patience)
		putBack()
		saved, signed := m.a.file("saved"), string(read(t, m.file("node/state/lastsigned")))
		before := sumsIn(t, saved)

		contains(t, m.must(1, cityproofNode, "run", "--config", m.config()), "entries that this node lacks", "cityproof-node restore")
		for _, other := range []string{m.a.file("other"), "none"} {
			contains(t, m.must(1, cityproofNode, "set-backup", other, "--dir", m.file("node")), "cityproof-node restore")
		}

		// Without its backup it can't tell, so it waits.
		noError(t, os.Rename(saved, saved+".away"))
		m.launch()
		m.says("can't read its backup")
		m.declare(3, 0)
		contains(t, m.must(1, cityproofNode, "set-backup", saved, "--dir", m.file("node")), "mount its disk")
		noError(t, os.Rename(saved+".away", saved))
		if code := m.awaitExit(); code != 1 {
			t.Errorf("once it can read the backup, the node ends with exit code %d", code)
		}
		if string(read(t, m.file("node/state/lastsigned"))) != signed || !maps.Equal(before, sumsIn(t, saved)) {
			t.Error("the node has signed, or has changed its backup")
		}
	})
}

func TestI2PilotThatCannotReadItsBackupOnlyServesReaders(t *testing.T) {
	inMemory(t, func(t *testing.T) {
		p := newPilot(t)
		p.start()
		town, saved := p.addCity("nl-dorp"), p.file("saved")
		p.must(0, cityproofNode, "set-backup", saved, "--dir", p.dir)
		p.publish(0, town, "bridges")

		for i, wayOut := range []func(){
			func() { noError(t, os.Rename(saved+".away", saved)) },
			func() {
				saved = p.file("another")
				p.must(0, cityproofNode, "set-backup", saved, "--dir", p.dir)
			},
			func() { p.must(0, cityproofNode, "set-backup", "none", "--dir", p.dir) },
		} {
			p.stop()
			noError(t, os.RemoveAll(saved+".away"))
			noError(t, os.Rename(saved, saved+".away"))
			p.launch()
			p.await("/en/records/nl-dorp/not/1", "bridges")
			contains(t, p.must(0, cityproof, "show", "nl-dorp/not/1", "--root", p.root), "bridges")
			contains(t, unwrap(p.publish(3, town, fmt.Sprint("early", i))), "can't read its backup")
			contains(t, unwrap(p.must(1, cityproofNode, "status", "--dir", p.dir)), "Mount its disk")

			wayOut()
			p.await("/readyz", "ready")
			p.publish(0, town, fmt.Sprint("ferries", i))
		}
	})
}

func TestLostDataOfALoneNodeComeBackFromItsBackup(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	m := lone(t)
	m.setBackup()
	kept := "/log" + m.pledge("kept", "open_data")
	erased := "/log" + m.pledge("secret", "dig_once")
	m.awaitGoodBackup()
	copyAll(t, m.a.file("saved"), m.a.file("older"))
	m.erase("com/2")
	m.stop()
	awaitGone(t, []string{"The secret words"}, m.a.file("saved"))

	origin := m.origin()
	m.loses("data")
	m.start()
	m.answers(kept, http.StatusOK)
	if _, code, _ := m.get(m, erased); code == http.StatusOK || m.head("/log/checkpoint").Origin != origin {
		t.Errorf("the erased attachment has status %d, or the log has another name", code)
	}
	m.must(0, cityproof, "audit", m.url, "--trust", m.file("node/trust.json"))

	// An older backup can't refill it. The restore leaves out what the former node knows to be erased.
	m.stop()
	m.loses("data")
	noError(t, os.RemoveAll(m.a.file("saved")))
	noError(t, os.Rename(m.a.file("older"), m.a.file("saved")))
	m.launch()
	m.says("the backup can't refill them")
	m.stop()
	noError(t, os.Rename(m.file("node"), m.file("former")))
	contains(t, m.restore(0, "--erasures-from", m.file("former")), "Erased texts kept out: 1")
	m.start()
	m.answers(kept, http.StatusOK)
	m.awaitGoodBackup()
	awaitGone(t, []string{"The secret words"}, m.a.file("saved"), m.file("node"))

	// The text is erased without a notice now, and a second restore still takes that log.
	m.stop()
	m.loses("")
	m.restore(0)
	m.start()
	m.answers(kept, http.StatusOK)
}

func TestI2MemberGetsWhatNoMirrorHasFromItsBackup(t *testing.T) {
	inMemory(t, func(t *testing.T) {
		a := newAlliance(t, 4)
		m := a.all[1]
		m.setBackup()
		m.declare(0, patience)

		for _, lost := range [][]string{{"data"}, {"data", "state"}} {
			mend := a.divide(m)
			receipt := m.declare(0, 0)
			signed := m.head("/log/checkpoint")
			m.stop()
			mend()

			m.loses(lost...)
			m.keepsLogKeys()
			m.start()
			m.same(signed, receipt)
		}
	})
}

func TestBackupGivesUpWhatFormerKeysSignedAlone(t *testing.T) {
	inMemory(t, func(t *testing.T) {
		a := newAlliance(t, 4)
		m := a.all[1]
		m.setBackup()
		m.declare(0, patience)
		mend := a.divide(m)
		m.declare(0, 0)
		m.stop()
		mend()

		m.loses("")
		m.restore(0)
		m.own(0, "member", "change", "--new", m.file("node/keys/log-ed25519.key"), "--new", m.file("node/keys/log-mldsa44.key"),
			"--new", m.file("node/keys/witness.key"), "--new", m.file("node/keys/mirror.key"))
		m.start()
		m.declare(0, patience)
		m.awaitGoodBackup()
		m.stop()
		m.start()
		a.audit(m)
	})
}

func TestRestoreTakesFilesThatLayOutsideTheNodesFolder(t *testing.T) {
	inMemory(t, func(t *testing.T) {
		m := lone(t)
		m.stop()
		key, trust := m.file("etc/log.key"), m.file("node/public/trust.json")
		for from, to := range map[string]string{"node/keys/log-ed25519.key": key, "node/trust.json": trust} {
			noError(t, os.MkdirAll(filepath.Dir(to), 0o700))
			noError(t, os.Rename(m.file(from), to))
		}
		noError(t, config.Edit(m.config(), map[string]any{"members.0.keys.log_ed25519": key, "members.0.trust": "public/trust.json", "members.0.data": "log"}))
		m.start()
		m.setBackup()
		m.stop()

		before := string(read(t, key))
		m.loses("")
		contains(t, m.restore(2, "--desks-of", "none"), "not a pilot's")
		m.restore(0)
		m.start()
		m.must(0, cityproof, "audit", m.url, "--trust", trust)
		if string(read(t, key)) != before {
			t.Error("the restore has replaced a key outside of its folder")
		}
	})
}

func TestHarmedBackupOfALoneNodeIsRefusedOrGivesAllBack(t *testing.T) {
	inMemory(t, func(t *testing.T) {
		m := lone(t)
		m.setBackup()
		kept := "/log" + m.pledge("kept", "open_data")
		m.stop()
		m.loses("")
		saved, refused := m.a.file("saved"), 0
		noError(t, os.Rename(saved, saved+".whole"))

		for name := range sumsIn(t, saved+".whole") {
			noError(t, os.RemoveAll(saved))
			copyAll(t, saved+".whole", saved)
			file := filepath.Join(saved, name)
			noError(t, os.Truncate(file, int64(len(read(t, file))/2)))

			out, code := m.a.on(m.machine, cityproofNode, "restore", saved, "--dir", m.file("node"), "--sheet", m.a.file("sheet.txt"))
			if code == 0 { // The store can do without some of its bytes.
				m.start()
				m.answers(kept, http.StatusOK)
				m.stop()
				m.loses("")
				continue
			}
			refused++
			if _, err := os.Stat(m.file("node")); code != 1 || err == nil || !regexp.MustCompile(`damaged|altered`).MatchString(out) {
				t.Errorf("%s is cut: exit code %d, want 1 with the cause and no folder:\n%s", name, code, out)
			}
		}
		if refused < 4 {
			t.Errorf("only %d were refused, so no harm has reached the logs", refused)
		}
	})
}

func TestPilotRestoredFromAnArchiveBeginsItsSavedLogsAnew(t *testing.T) {
	inMemory(t, func(t *testing.T) {
		p := newPilot(t)
		p.start()
		town, former := p.addCity("nl-dorp"), p.addCity("nl-veen")
		p.publish(0, town, "bridges")
		p.publish(0, former, "dikes")
		p.must(0, cityproofNode, "set-backup", p.file("saved"), "--dir", p.dir, "--sheet", p.file("sheet.txt"))
		p.must(0, cityproof, "alliance", "remove", former.id, "--root", p.root, "--yes", "--key", pilot.KeyFile(p.dir, "root-1"), "--key", pilot.KeyFile(p.dir, "root-2"))
		p.must(0, cityproof, "archive", p.file("archive"), "--root", p.root, "--lang", "en")
		p.publish(0, town, "ferries")

		// The second restore takes what the restored pilot has saved, with its copy of the former member's log.
		for _, flags := range [][]string{{"--logs-from", p.file("archive")}, nil} {
			time.Sleep(30 * time.Second)
			p.stop()
			noError(t, os.RemoveAll(p.dir))
			p.must(0, cityproofNode, append([]string{"restore", p.file("saved"), "--dir", p.dir, "--sheet", p.file("sheet.txt")}, flags...)...)
			p.start()
			p.await("/en/records/nl-dorp/not/1", "bridges")
			p.await("/en/records/nl-veen/not/1", "dikes")
		}
	})
}
