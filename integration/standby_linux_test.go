package integration_test

import (
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestWhicheverMachineWritesKeepsTheOneBackup(t *testing.T) {
	t.Parallel()
	e, m := startEngines(t, noStandby), lone(t)
	m.moveInto(e)
	contains(t, m.setBackup(), "Only the writer saves")
	m.loneOfficer(1).declare(3)
	m.awaitGoodBackup()
	standby := m.another("standby")
	standby.launch()
	standby.says("another machine is the writer")

	m.stop()
	standby.adopt()
	standby.awaitReady()
	standby.pledge("second", "open_data")
	standby.stop()
	e.primary.Crash()

	m.loses("")
	contains(t, unwrap(m.restore(0)), "lacks store")
	// The backup holds the settings of the machine that wrote last.
	m.listenOn(m.http, m.grpc)
	m.start()
	contains(t, m.must(0, cityproof, "show", "com/1", "--node", m.url, "--trust", m.file("node/trust.json")), "The second words")
	m.must(0, cityproof, "audit", m.url, "--trust", m.file("node/trust.json"))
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
