package integration_test

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// killFinal kills the node when all that it signed is final: what no mirror holds yet is lost with a disk.
func (m *member) killFinal() (last checkpoint.Checkpoint) {
	m.a.t.Helper()
	until(m.a.t, "all that "+m.id+" signed is final", func() bool {
		last = m.head("/log/checkpoint")
		return last.Size > 0 && m.final().Size == last.Size
	})
	m.kill()
	signed, err := checkpoint.Unverified(read(m.a.t, m.file("node/state/lastsigned")))
	if err != nil {
		m.a.t.Fatal(err)
	}
	if signed.Size != last.Size { // An anchor came just before the kill.
		m.start()
		return m.killFinal()
	}
	m.keepsLogKeys()
	return last
}

// keepsLogKeys gives the operator's word that all that the log has signed is final.
func (m *member) keepsLogKeys() { m.flags = []string{"--keep-log-keys", m.id} }

// replaceLogKeys does what docs/runbook.md says after a lost disk.
func (m *member) replaceLogKeys() {
	t := m.a.t
	t.Helper()
	vkeys := func() []string {
		return regexp.MustCompile(regexp.QuoteMeta(m.origin())+`\+[^"]+`).FindAllString(m.must(0, cityproofNode, "keys", "--json", "--config", m.config()), 2)
	}
	old := vkeys()
	ed, pq := m.newLogKeys()
	m.own(0, "member", "change", "--new", ed, "--new", pq)
	noError(t, errors.Join(os.Rename(ed, m.file("node/keys/log-ed25519.key")), os.Rename(pq, m.file("node/keys/log-mldsa44.key"))))
	m.configure(func(text string) string {
		return regexp.MustCompile(`    keys:\n(      next_log_.*\n)+`).ReplaceAllString(text, "")
	})
	next, file := vkeys(), m.file("node/trust.json")
	noError(t, os.WriteFile(file, []byte(strings.NewReplacer(old[0], next[0], old[1], next[1]).Replace(string(read(t, file)))), 0o600))
}

// loses takes folders of the node off the disk.
func (m *member) loses(folders ...string) {
	m.a.t.Helper()
	for _, f := range folders {
		if err := os.RemoveAll(m.file("node/" + f)); err != nil {
			m.a.t.Fatal(err)
		}
	}
}

// same checks that a node goes on with the history that it had: what was proven before is true, the log's copies agree, and new
// declarations become final.
func (m *member) same(before checkpoint.Checkpoint, receipts ...string) {
	m.a.t.Helper()
	if now := m.head("/log/checkpoint"); now.Size < before.Size {
		m.a.t.Errorf("%s shows size %d, and size %d was signed", m.id, now.Size, before.Size)
	}
	m.a.renew(append(receipts, m.declare(0, patience))...)
	m.a.audit(m)
	for _, o := range m.a.all {
		if o.run != nil && o.proves(m.origin()) {
			m.a.t.Errorf("%s has evidence against %s", o.id, m.id)
		}
	}
}

// T-34, I2: a city whose disk is gone, but for its keys and configuration, is told by the witnesses which head it signed last,
// rebuilds its log from the mirrors, and goes on with the same history. Its witness has lost its heads and signs nothing more, until the
// next root.json names it with new keys.
func TestI2LostDiskComesBackFromTheOthers(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	a := newAlliance(t, 4)
	m, o := a.all[1], a.all[2]
	old := m.declare(0, patience)
	before := m.killFinal()
	m.loses("data", "state", "mirror")
	m.start()
	m.logged("the log is back and signs again")
	m.logged("this node witnesses nobody")
	m.same(before, old)
	m.kill()
	m.start() // not after another start either
	var code int
	until(t, "the site answers", func() bool { // Without a witness the pages get that path, and they need their index first.
		code, _ = m.cosigns(o)
		return code != http.StatusServiceUnavailable
	})
	if code != http.StatusNotFound {
		t.Errorf("the witness whose heads are lost answers %d, want 404", code)
	}
	m.newWitnessKeys()
	a.nextRoot("--update", m.id)
	a.must(0, "alliance", "submit", a.root)
	m.stop()
	m.start()
	a.takeOver()
	until(t, "the witness signs again", func() bool { code, _ := m.cosigns(o); return code == http.StatusOK })
}

// A witness misses a city's last final head, whose cosignatures are then lost with the city's disk. Its replaced keys
// can't end, because two witnesses are at one head and the third at another. The node must say what ends that.
func TestLostDiskComesBackPastAWitnessThatLags(t *testing.T) {
	inMemory(t, testLostDiskComesBackPastAWitnessThatLags)
}

func testLostDiskComesBackPastAWitnessThatLags(t *testing.T) {
	a := onThisMachine(t, unhurried)
	a.found(3)
	a.begin()
	lagging, m := a.all[0], a.all[3]
	m.awaitFinal()
	lagging.kill()
	receipt := m.declare(0, patience)
	before := m.final()
	m.kill()
	m.loses("data", "state", "mirror")
	lagging.start()
	m.replaceLogKeys()
	m.launch()
	m.logged("runbook#the-old-keys-get-no-end")

	m.newWitnessKeys()
	a.nextRoot("--update", m.id)
	a.must(0, "alliance", "submit", a.root)
	m.stop()
	m.start()
	m.same(before, receipt)
}

// Only one other witness has signed a city's last head when the disk is lost. That witness can't go back, and
// the others can't take its word, so even new witness keys give the old ones no end. The city names it in a move.
func TestLostDiskMovesPastAHeadThatOneWitnessSigned(t *testing.T) {
	inMemory(t, testLostDiskMovesPastAHeadThatOneWitnessSigned)
}

func testLostDiskMovesPastAHeadThatOneWitnessSigned(t *testing.T) {
	a, hooks := fronted(t)
	ahead, m := a.all[2], a.all[3]
	receipt := m.declare(0, patience)
	before, officer := m.final(), m.dialOfficer()
	for _, o := range a.all[:2] {
		hooks.Store(o.id, hook(func(w http.ResponseWriter, r *http.Request) bool {
			request, _ := io.ReadAll(r.Body)
			r.Body = io.NopCloser(bytes.NewReader(request))
			isRefused := strings.HasSuffix(r.URL.Path, "/witness/add-checkpoint") && bytes.Contains(request, []byte(m.origin()))
			if isRefused {
				time.Sleep(time.Second) // The round would end before the third witness has signed.
				w.WriteHeader(http.StatusBadGateway)
			}
			return isRefused
		}))
	}
	_, err := officer.client.Publish(t.Context(), officer.notices(1))
	noError(t, err)
	until(t, "one witness has signed the new entry", func() bool { return ahead.signed(m).Size > before.Size })
	m.kill()
	m.loses("data", "state", "mirror")
	m.replaceLogKeys()
	hooks.Clear()
	m.launch()
	m.logged("runbook#the-old-keys-get-no-end")

	m.kill()
	next, request := m.askToMove("moved", "--end", m.largestWitnessedHead())
	a.holders(0, "move", request, "--accept-end")
	next.startMoved()
	a.renew(receipt, next.declare(0, patience))
	a.audit(next)
}

// largestWitnessedHead saves the largest head of the member's log that another running node has signed as a
// witness, and returns the file.
func (m *member) largestWitnessedHead() string {
	others := slices.DeleteFunc(slices.Clone(m.a.all), func(o *member) bool { return o == m || o.run == nil })
	best := slices.MaxFunc(others, func(x, y *member) int { return cmp.Compare(x.signed(m).Size, y.signed(m).Size) })
	note, _, err := best.get(best, client.WitnessURL("", m.origin())+"/checkpoint")
	noError(m.a.t, errors.Join(err, os.WriteFile(m.file("end"), note, 0o600)))
	return m.file("end")
}

// A mirror signs a head that no witness signs, and then the disk is lost. It can't follow the log that
// comes back without it, so the node must say that it has to move.
func TestLostDiskIsToldOfAMirrorThatWentAhead(t *testing.T) {
	inMemory(t, testLostDiskIsToldOfAMirrorThatWentAhead)
}

func testLostDiskIsToldOfAMirrorThatWentAhead(t *testing.T) {
	a := fourWithoutAnchors(t)
	m, neighbour := a.admitFifth(), a.all[1]
	receipt := m.declare(0, patience)
	a.awaitEverywhere(a.sizes())
	before, officer := m.final(), m.dialOfficer()
	mend := a.divide(m, neighbour)
	_, err := officer.client.Publish(t.Context(), officer.notices(1))
	noError(t, err)
	until(t, "the neighbour has the new entry", func() bool { return neighbour.holds(m).Size > before.Size })
	m.kill()
	m.loses("data", "state", "mirror")
	mend()
	m.replaceLogKeys()
	m.launch()
	m.logged("mirror-astray")
	contains(t, m.must(1, cityproofNode, "status", "--config", m.config()), neighbour.id, "Move the log to a new name")

	m.kill()
	next, request := m.askToMove("moved")
	a.holders(0, "move", request)
	next.startMoved()
	a.renew(receipt, next.declare(0, patience))
	a.audit(next)
}

// The log shows a head that reaches no witness, and then loses its disk.
func TestI2LostDiskWaitsForNewKeys(t *testing.T) { inMemory(t, testI2LostDiskWaitsForNewKeys) }

func testI2LostDiskWaitsForNewKeys(t *testing.T) {
	a := fourWithoutAnchors(t)
	m := a.admitFifth()
	old := m.declare(0, patience)
	before, officer := m.head("/log/checkpoint"), m.dialOfficer()
	for _, w := range a.all[:4] {
		w.kill()
	}
	_, err := officer.client.Publish(t.Context(), officer.notices(1))
	noError(t, err)
	m.kill()
	m.loses("data", "state", "mirror")
	for _, w := range a.all[:4] {
		w.launch()
	}
	m.launch()
	m.says("the log needs new keys")
	if _, err := os.Stat(m.file("node/state/lastsigned")); !os.IsNotExist(err) {
		t.Errorf("something was signed with the old keys: %v", err)
	}
	m.kill()
	m.replaceLogKeys()
	m.start()
	m.same(before, old)
}

func TestI2KeysOfAPlannedChangeAreNotNew(t *testing.T) {
	inMemory(t, testI2KeysOfAPlannedChangeAreNotNew)
}

func testI2KeysOfAPlannedChangeAreNotNew(t *testing.T) {
	m := fourWithoutAnchors(t).admitFifth()
	ed, pq := m.newLogKeys()
	m.stop()
	m.start()
	m.declare(0, patience)
	m.own(0, "member", "change", "--new", ed, "--new", pq)
	m.logged("the log is signed with its new keys")
	until(t, "its officer is shown the new keys", func() bool { return m.takes(m.file("officer.key")) })
	m.declare(0, patience)
	m.kill()
	m.loses("data", "state", "mirror")
	m.launch()
	m.says("the log needs new keys")
}

// The registry and its operator lose their disk too, and the mirrors have both logs.
func TestI2LostRegistryComesBackFromTheOthers(t *testing.T) {
	inMemory(t, testI2LostRegistryComesBackFromTheOthers)
}

func testI2LostRegistryComesBackFromTheOthers(t *testing.T) {
	a := onThisMachine(t, noAnchors) // An anchor that is lost before it is final would later prove two histories.
	a.found(4)
	a.begin()
	m := a.all[0]
	old := m.declare(0, patience)
	a.awaitEverywhere(a.sizes())
	before := m.killFinal()
	m.loses("data", "state", "mirror", "registry/data", "registry/state")
	m.start()
	m.same(before, old)
	newcomer := a.newMember("ke-mwambao", "mwambao.example")
	newcomer.takesRoot()
	newcomer.start()
	a.admit(newcomer)
	a.verify(0, newcomer.declare(0, patience))
}

// Data from an old backup are filled up from the mirrors, beside the newest state, and without any.
func TestI2OldBackupIsFilledUp(t *testing.T) { inMemory(t, testI2OldBackupIsFilledUp) }

func testI2OldBackupIsFilledUp(t *testing.T) {
	a := newAlliance(t, 4)
	m, backup := a.all[1], a.file("backup")
	m.saveAsEarlierRelease(backup)
	old := m.declare(0, patience)
	for _, lost := range [][]string{{"data"}, {"data", "state"}} {
		before := m.killFinal()
		m.loses(lost...)
		m.must(0, cityproofNode, "restore", backup, "--config", m.config())
		m.start()
		m.same(before, old)
	}
}

// T-34: below the quorum a node that lost its state signs nothing, and says whom it waits for.
func TestT34NothingIsSignedBeforeTheQuorumAnswers(t *testing.T) {
	inMemory(t, testT34NothingIsSignedBeforeTheQuorumAnswers)
}

func testT34NothingIsSignedBeforeTheQuorumAnswers(t *testing.T) {
	a := newAlliance(t, 4) // of five witnesses four are wanted
	m := a.all[1]
	old := m.declare(0, patience)
	before := m.killFinal()
	a.all[2].kill()
	m.loses("data", "state", "mirror")
	m.launch()
	m.says("3 witnesses have named the log's newest head, want 4")
	if _, err := os.Stat(m.file("node/state/lastsigned")); !os.IsNotExist(err) {
		t.Errorf("something was signed before the quorum answered: %v", err)
	}
	a.all[2].start()
	m.awaitReady()
	m.same(before, old)
}

// Bytes rot in the files of a city's database. The node serves none of them and says what to do; that brings the log back, and
// its witness has kept its heads. Then a byte rots in the file of its entries, and one in the database of another's mirror: both are mended
// while the nodes run.
func TestRottenFilesComeBackFromTheOthers(t *testing.T) {
	inMemory(t, testRottenFilesComeBackFromTheOthers)
}

func testRottenFilesComeBackFromTheOthers(t *testing.T) {
	a := onThisMachine(t, noAnchors) // An anchor that the damaged node signs just before it is killed would reach no mirror.
	a.found(4)
	a.begin()
	m, o := a.all[1], a.all[2]
	officer := m.dialOfficer()
	if _, err := officer.client.Publish(t.Context(), officer.notices(300)); err != nil {
		t.Fatal(err)
	}
	m.awaitFinal()
	old, tile := m.declare(0, patience), "/log/tile/entries/000"
	want, _, err := m.get(m, tile)
	if err != nil {
		t.Fatal(err)
	}
	serves := func(at *member, path string) {
		t.Helper()
		until(t, at.id+" serves the log as it was", func() bool {
			got, code, err := m.get(at, path)
			return err == nil && code == http.StatusOK && string(got) == string(want)
		})
	}
	copied := strings.TrimPrefix(o.copyOf(m), o.url) + strings.TrimPrefix(tile, "/log")
	serves(o, copied)

	m.killFinal()
	m.start() // what was in the write-ahead log is in tables then
	before := m.killFinal()
	data := m.file("node/data")
	testenv.Spoil(t, filepath.Join(data, "pebble"), rotTable)
	m.launch()
	until(t, "the node says what to do", func() bool {
		_, _, _ = m.get(m, tile)
		b, err := os.ReadFile(m.file("node.log"))
		return err == nil && strings.Contains(string(b), "is damaged") && strings.Contains(string(b), "or in an alliance from the mirrors")
	})
	m.kill()
	if err := os.Rename(data, data+".damaged"); err != nil {
		t.Fatal(err)
	}
	m.start()
	m.same(before, old)
	if code, _ := m.cosigns(o); code != http.StatusOK {
		t.Errorf("the witness answers %d, want 200", code)
	}

	m.kill()
	o.kill()
	o.start() // to tables, as above
	o.kill()
	if err := rotByte(filepath.Join(data, "entries", "000000000.bundles")); err != nil {
		t.Fatal(err)
	}
	testenv.Spoil(t, o.file("node/mirror/pebble"), rotTable)
	m.start()
	o.start()
	serves(m, tile)
	serves(o, copied)
	o.logged("is made anew") // The damage is found at the start or at a later read, depending on the block that it hit.
	m.kill()
	m.must(0, cityproofNode, "fsck", "--deep", "--config", m.config())
}

// rotTable flips a byte of a table of a database (testenv.Spoil).
func rotTable(name string, b []byte) {
	if strings.HasSuffix(name, ".sst") {
		b[len(b)/3] ^= 1
	}
}

// rotByte flips a bit of a file, or flips it back.
func rotByte(file string) error {
	f, err := os.OpenFile(file, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	var b [1]byte
	_, err = f.ReadAt(b[:], 1000)
	b[0] ^= 4
	_, werr := f.WriteAt(b[:], 1000)
	return errors.Join(err, werr, f.Close())
}

// The secretariat shows a recovering city a registry from before it added an officer, while the other witnesses fail.
func TestRecoveryWaitsForARecentRegistry(t *testing.T) {
	inMemory(t, testRecoveryWaitsForARecentRegistry)
}

func testRecoveryWaitsForARecentRegistry(t *testing.T) {
	a, hooks := fronted(t)
	m := a.admitFifth()
	m.declare(0, patience)
	path := "/" + client.FinalPath(registryLog)
	old, _, err := a.all[0].get(a.all[0], path)
	noError(t, err)
	second := m.file("second.key")
	m.must(0, cityproof, "keygen", second, "--plain")
	m.own(0, "member", "change", "--new", second)
	until(t, "the new officer publishes", func() bool { _, code, _ := m.sign(second, patience); return code == 0 })
	a.awaitEverywhere(a.sizes())
	m.killFinal()
	m.loses("data", "state", "mirror")
	for i, w := range a.all[:4] {
		hooks.Store(w.id, hook(func(w http.ResponseWriter, r *http.Request) bool {
			switch {
			case !strings.HasSuffix(r.URL.Path, path):
				return false
			case i == 0:
				_, _ = w.Write(old)
			default:
				w.WriteHeader(http.StatusNotFound)
			}
			return true
		}))
	}
	m.launch()
	m.logged("too few witnesses have shown the registry")
	hooks.Clear()
	m.awaitReady()
	m.must(0, cityproof, "show", "not/2", "--node", m.url, "--root", a.root)
}
