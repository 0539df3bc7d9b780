package integration_test

import (
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/cli/app"
)

// Three witnesses agree on a wrong time, so nothing can stop them. This rehearses "A clock was ahead"
// in docs/runbook.md.
func TestT22WitnessesThatSignedAheadComeBack(t *testing.T) {
	inMemory(t, testT22WitnessesThatSignedAheadComeBack)
}

func testT22WitnessesThatSignedAheadComeBack(t *testing.T) {
	l := newLife(t, 1)
	ahead, m := l.all[1:], l.all[1]
	l.publish(m)
	l.without(l.all, func() {
		noError(t, app.SetClock(l.file("clock"), 100*24*time.Hour))
		l.boot(ahead...)
		until(t, "the log has an anchor in the future", func() bool { return m.final().Size > l.list[0].index+1 })
		l.without(ahead, func() { noError(t, app.SetClock(l.file("clock"), 0)) })
	})
	contains(t, l.must(3, "alliance", "status", "--root", l.root), m.id+" has signed a time in the future", "help runbook#a-clock-was-ahead")
	var updates []string
	for _, w := range ahead {
		w.says("in the future")
		w.newWitnessKeys("--no-submit", "--out", w.file("change.json"))
		updates = append(updates, "--update", w.file("change.json"))
	}
	l.boot(ahead...)
	l.change(updates...)
	for _, w := range ahead {
		w.awaitReady()
		l.must(0, "alliance", "submit", w.file("change.json"), "--root", l.root)
	}
	l.save(l.publish(m), "receipt")
	l.judge()
	contains(t, l.retry("clerk", "audit", m.id, "--root", l.root), "log time ran ahead")
	l.pass(200 * 24 * time.Hour)
	contains(t, l.retry("clerk", "audit", m.id, "--root", l.root), "log time ran ahead")
}

// A node and a reader sleep until every member that they knew is gone.
func TestStrandedNodeAndReaderAreToldTheWayOut(t *testing.T) {
	inMemory(t, testStrandedNodeAndReaderAreToldTheWayOut)
}

func testStrandedNodeAndReaderAreToldTheWayOut(t *testing.T) {
	l := newLife(t, 1)
	m := l.all[1]
	l.publish(m)
	l.settle()
	m.kill()
	l.newFounders()
	contains(t, l.retry("clerk", "alliance", "status", "--root", l.root), "version 3")
	out, _ := l.as("sleeper", "search", "town")
	contains(t, out, "cityproof use HOST")
	l.retry("sleeper", "use", l.keeper.url)
	l.retry("sleeper", "search", "town")

	l.boot(m)
	m.says("get the newest root.json from a current member")
	m.takesRoot()
	l.boot(m)
	l.publish(m)
	m.awaitReady()
}

// The witnesses have just named a final head when the city publishes once more and switches off.
func TestLastRecordBeforeSwitchingOffIsRead(t *testing.T) {
	inMemory(t, testLastRecordBeforeSwitchingOffIsRead)
}

func testLastRecordBeforeSwitchingOffIsRead(t *testing.T) {
	l := newLife(t, 1)
	m := l.all[1]
	l.publish(m)
	l.retry("reader", "search")
	p := l.publish(m)
	m.kill()
	time.Sleep(time.Second) // For so long a witness may repeat its answer.
	contains(t, l.retry("reader", "search", p.word), m.id+"/"+p.subject)
}
