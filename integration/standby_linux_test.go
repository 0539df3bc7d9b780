package integration_test

import (
	"bufio"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// The writer changes by itself, so a backup job must work on every machine.
func TestBackupOfAStandbyRestoresTheLog(t *testing.T) {
	t.Parallel()
	e, m := startEngines(t, noStandby), lone(t)
	m.moveInto(e)
	m.loneOfficer(1).declare(3)
	files := []string{m.pledge("first", "open_data")}
	before := m.served(files...)
	standby := m.another("standby")
	standby.launch()
	standby.says("another machine is the writer")
	standby.servesAs(before, files...)
	standby.must(0, cityproofNode, "backup", m.a.file("backup"), "--config", standby.config())

	m.loneOfficer(5).declare(1)
	before = m.served(files...)
	standby.servesAs(before, files...)
	m.stop()
	e.primary.Crash()
	standby.says("it can't follow its store")
	contains(t, standby.must(1, cityproofNode, "backup", m.a.file("backup"), "--config", standby.config()), "its copy may be old")
	standby.stop()
	standby.must(0, cityproofNode, "backup", m.a.file("backup"), "--config", standby.config())
	m.loses("data")
	m.must(0, cityproofNode, "restore", m.a.file("backup"), "--config", m.config())
	m.configure(func(text string) string { return strings.TrimSuffix(text, e.settings) })
	m.must(0, cityproofNode, "adopt", "--config", m.config(), "--yes-the-other-copy-is-destroyed")
	m.start()
	m.servesAs(before, files...)
	m.loneOfficer(10).declare(1)
}

func TestOperatorHearsOfADatabaseWithoutAStandby(t *testing.T) {
	t.Parallel()
	e, m := startEngines(t, synchronous), lone(t)
	debug := m.withMetrics()
	m.moveInto(e)
	for _, step := range []struct {
		names string
		alone float64
	}{{"", 1}, {"*", 0}} {
		e.primary.Exec("ALTER SYSTEM SET synchronous_standby_names = '" + step.names + "'")
		e.primary.Exec("SELECT pg_reload_conf()")
		until(t, "the metric follows the database", func() bool { return m.metric(debug, "cityproof_store_alone") == step.alone })
	}
}

// An operator who took this for a dead database would promote the standby beside it.
func TestNodesSayThatTheDatabaseWaitsForItsStandby(t *testing.T) {
	t.Parallel()
	e, m := startEngines(t, synchronous), lone(t)
	m.moveInto(e)
	const waits = "the database answers, but confirms no write: check its synchronous standby"
	e.standby.Crash()
	m.says(waits)
	m.logged(waits)
	m.kill()
	m.launch()
	m.says("this node is a standby: " + waits)
	e.standby.Restart()
	m.awaitReady()
	e.primary.Crash()
	m.says("its database does not answer")
}

// This follows "The store and its last writer are lost" in docs/runbook.md.
func TestAllianceBringsBackALogThatLostItsStoreAndWriter(t *testing.T) {
	testenv.Deep(t)
	t.Parallel()
	a := fourWithoutAnchors(t)
	e, m := startEngines(t, noStandby), a.all[1]
	writer, standby := m.pair(e)
	old := m.declare(0, patience)
	m.awaitFinal()
	before := m.head("/log/checkpoint")
	writer.kill()
	e.primary.Crash()

	standby.stop()
	standby.configure(func(text string) string { return strings.TrimSuffix(text, e.settings) })
	copyAll(t, m.file("recovery.key"), standby.file("recovery.key"))
	standby.replaceLogKeys()
	standby.loses("data", "state")
	standby.start()
	standby.newWitnessKeys()
	standby.stop()
	standby.start()
	a.nextRoot("--update", m.id)
	a.must(0, "alliance", "submit", a.root)
	standby.moveInto(startEngines(t, noStandby))
	m.same(before, old)
}

// stallBackup begins a backup that lasts until the test ends, or the result is closed.
func (m *member) stallBackup() io.Closer {
	t := m.a.t
	c, err := net.Dial("unix", m.file("node/state/control.sock"))
	noError(t, err)
	t.Cleanup(func() { _ = c.Close() })
	_, err = io.WriteString(c, "POST /checkpoint HTTP/1.1\r\nHost: node\r\nAuthorization: Bearer "+string(read(t, m.file("node/state/control.secret")))+"\r\n\r\n")
	noError(t, err)
	status, err := bufio.NewReader(c).ReadString('\n')
	noError(t, err)
	contains(t, status, "200 OK")
	return c
}

// An erasure can't be purged from the disk while a backup runs.
func TestStalledBackupStopsNeitherWriterNorStandby(t *testing.T) {
	t.Parallel()
	e, m := startEngines(t, noStandby), lone(t)
	m.moveInto(e)
	file := "/log" + m.pledge("secret", "open_data")
	standby := m.another("standby")
	standby.launch()
	standby.says("another machine is the writer")
	m.stallBackup()
	standby.stallBackup()
	m.erase("com/1")
	standby.answers(file, http.StatusGone)
	time.Sleep(2 * time.Second) // The writer tries the purge every second.
	m.loneOfficer(10).declare(1)
	m.stop()
	standby.adopt()
	standby.awaitReady()
	standby.loneOfficer(20).declare(1)
}

func TestErasureDuringABackupIsPurgedAfterIt(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	m := lone(t)
	m.pledge("secret", "open_data")
	onDisk := func() bool {
		files, err := filepath.Glob(m.file("node/data/pebble/*"))
		noError(t, err)
		return slices.ContainsFunc(files, func(file string) bool {
			b, _ := os.ReadFile(file) // The database may have deleted it.
			return strings.Contains(string(b), "The secret words")
		})
	}
	backup := m.stallBackup()
	m.erase("com/1")
	if !onDisk() {
		t.Fatal("the backup has not held up the purge")
	}
	noError(t, backup.Close())
	until(t, "the text has left the disk", func() bool { return !onDisk() })
}
