package integration_test

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// askToMove makes a node for a member's log without starting it, and writes the request for the root holders.
func (m *member) askToMove(name string, flags ...string) (next *member, request string) {
	a := m.a
	next = &member{a: a, id: m.id, name: name + "." + m.name, dir: a.file(name), workspace: m.workspace}
	next.make("https://" + next.name)
	next.takesRoot()
	copyAll(a.t, m.file("officer.key"), next.file("officer.key"))
	request = a.file(name + ".json")
	next.must(0, cityproof, append([]string{"member", "change", "--config", next.config(), "--set", "address=" + next.url,
		"--set", "grpc=" + next.grpc, "--out", request, "--root", a.root}, flags...)...)
	return next, request
}

// startMoved starts the node of a moved log, and waits until it has the old entries. Until it has read the registry, such a node
// takes itself for a new city's, and is ready.
func (m *member) startMoved() {
	m.a.t.Helper()
	m.launch()
	m.logged("the log is back and signs again")
	m.awaitReady()
}

// A city first asks to end its log early, then starts its new log with other entries. The holders move it once more.
func TestMoveLosesNothingFinal(t *testing.T) { inMemory(t, testMoveLosesNothingFinal) }

func testMoveLosesNothingFinal(t *testing.T) {
	a := fourWithoutAnchors(t)
	m, reader := a.admitFifth(), a.all[1]
	m.declare(0, patience)
	end := m.endHere(t)
	receipt := m.declare(0, patience)
	impersonate(t, m, "")

	_, request := m.askToMove("short", "--end", end)
	contains(t, unwrap(a.holders(1, "move", request)), "THIS END DROPS ENTRIES THAT MAY BE FINAL", "nothing was signed")

	next, request := m.askToMove("other")
	a.holders(0, "move", request)
	until(t, "the old log has ended", func() bool { return strings.Contains(m.standing(), "it counts up to size") })
	contains(t, unwrap(a.must(3, "query", "SELECT subject FROM record", "--root", a.root)), "no node shows a final head of "+m.id)

	e := &impostor{member: next, t: t, log: next.origin(), keys: thiefOf(t, next.origin(), next.file("node/keys"))}
	head := e.branch(slices.Repeat([][]byte{[]byte("x")}, 9)...)
	e.serve("/log", head.Note)
	e.show(head, "mirror", 0, reader)

	last, request := m.askToMove("third")
	a.holders(0, "move", request, "--accept-end")
	last.startMoved()
	a.renew(receipt, last.declare(0, patience))
}

// A thief of the log's keys makes junk, a repeat and a forged statement final.
func TestLogGoesOnAfterAThiefsEntries(t *testing.T) { inMemory(t, testLogGoesOnAfterAThiefsEntries) }

func testLogGoesOnAfterAThiefsEntries(t *testing.T) {
	a := fourWithoutAnchors(t)
	m := a.admitFifth()
	receipt := m.declare(0, patience)
	e := impersonate(t, m, "")
	forged := alliancetest.NewLog(t, alliancetest.NewCity(t, m.id))
	sum := forged.SayRaw([]byte("no body"), 1, "officer-1", func(s *declaration.Statement) {
		s.Subject = declaration.Subject{Kind: declaration.Notice, Number: 1}
	})
	e.files.Store(fmt.Sprintf("%x", sum), []byte("no body"))
	officer, err := signingkey.ReadFile(m.file("officer.key"), nil)
	noError(t, err)
	overheard, err := declaration.Sign(ticket.TrayType, []byte("{}"), officer.Signer()) // The node sees such requests.
	noError(t, err)
	head := e.branch([]byte("junk"), []byte("{"), e.base[len(e.base)-1], forged.Entries[0], overheard.Format())
	e.show(e.show(head, "mirror", 4, a.all[:4]...), "witness", 4, a.all[:4]...)
	e.server.Close()

	m.loses("data", "state", "mirror")
	m.keepsLogKeys()
	m.start()
	a.renew(receipt, m.declare(0, patience))
	contains(t, m.must(0, cityproof, "show", "not/1", "--node", m.url, "--root", a.root), "Report")
	m.stop()
	m.must(0, cityproofNode, "fsck", "--deep", "--config", m.config())
	m.start()
	m.declare(0, patience)
}

// endHere saves the member's head as a file, for a request to move.
func (m *member) endHere(t *testing.T) string {
	note, _, err := m.get(m, "/log/checkpoint")
	noError(t, errors.Join(err, os.WriteFile(m.a.file("end"), note, 0o600)))
	return m.a.file("end")
}

// A city keeps its last final entry from the registry's node, and asks to end its log before it.
func TestMoveAsksTheWitnessesForTheFinalHead(t *testing.T) {
	inMemory(t, testMoveAsksTheWitnessesForTheFinalHead)
}

func testMoveAsksTheWitnessesForTheFinalHead(t *testing.T) {
	a := fourWithoutAnchors(t)
	m, keeper := a.admitFifth(), a.all[0]
	m.declare(0, patience)
	end, e := m.endHere(t), impersonate(t, m, "")
	// Gossip between the two sides would prove the fork, and stop the witnesses before they have signed.
	mendOthers := a.refuse(a.all[1:4]...)
	e.show(e.branch((&entry.Registry{File: [32]byte{1}}).Format(), []byte("x")), "mirror", 0, keeper) // It keeps the entries, and lacks the file.
	mendKeeper := a.refuse(keeper)
	mendOthers()
	e.show(e.show(e.branch([]byte("final")), "mirror", 3, a.all[1:4]...), "witness", 3, a.all[1:4]...)
	mendKeeper()
	_, request := m.askToMove("short", "--end", end)
	contains(t, unwrap(a.holders(1, "move", request)), "THIS END DROPS ENTRIES THAT MAY BE FINAL")
	until(t, "the registry's node has dropped the branch", func() bool {
		return keeper.head(client.MirrorURL("", e.log)+"/checkpoint").Size == uint64(len(e.base)+1)
	})
}

func TestMoveKeepsTheNoticeOfAnErasedText(t *testing.T) {
	inMemory(t, testMoveKeepsTheNoticeOfAnErasedText)
}

func testMoveKeepsTheNoticeOfAnErasedText(t *testing.T) {
	a := fourWithoutAnchors(t)
	m := a.admitFifth()
	workspace, body := pledgeToErase(t, m)
	end := m.endHere(t)
	erasePledge(m, workspace, m.file("officer.key"))
	until(t, "the text is erased", func() bool { return copyAnswers(a.all[0], m, body) == 410 })
	_, request := m.askToMove("second", "--end", end)
	contains(t, unwrap(a.holders(1, "move", request, "--accept-end")), "erased a text by a notice beyond this end")

	// It is no different by way of a log that never starts.
	early := read(t, end)
	_, request = m.askToMove("third", "--end", m.endHere(t))
	a.holders(0, "move", request, "--accept-end")
	noError(t, os.WriteFile(end, early, 0o600))
	_, request = m.askToMove("fourth", "--end", end)
	contains(t, unwrap(a.holders(1, "move", request, "--accept-end")), "THIS END DROPS ENTRIES THAT MAY BE FINAL", "erased a text by a notice beyond this end")
}

// endWith saves a head of other entries under the member's keys, for a request to move.
func (m *member) endWith(t *testing.T, entries ...[]byte) (file string, e *impostor) {
	e = &impostor{member: m, t: t, log: m.origin(), keys: thiefOf(t, m.origin(), m.file("node/keys"))}
	noError(t, os.WriteFile(m.a.file("end"), e.branch(entries...).Note, 0o600))
	return m.a.file("end"), e
}

// Even with the holders' signatures, a second move can't replace what the END of the first one made final.
func TestSecondMoveKeepsTheEndOfTheFirst(t *testing.T) {
	inMemory(t, testSecondMoveKeepsTheEndOfTheFirst)
}

func testSecondMoveKeepsTheEndOfTheFirst(t *testing.T) {
	a := fourWithoutAnchors(t)
	m := a.admitFifth()
	receipt := m.declare(0, patience)
	other := slices.Repeat([][]byte{[]byte("x")}, len(impersonate(t, m, "").base))
	second, request := m.askToMove("second")
	a.holders(0, "move", request)
	until(t, "the old log has ended", func() bool { return strings.Contains(m.standing(), "it counts up to size") })

	end, _ := second.endWith(t, other...)
	_, request = m.askToMove("same", "--end", end)
	contains(t, unwrap(a.holders(1, "move", request, "--accept-end")), "was final when a key ended there")

	other = append(other, []byte("x")) // The roster can't judge a larger head, but the witnesses can.
	end, _ = second.endWith(t, other...)
	third, request := m.askToMove("third", "--end", end)
	a.holders(0, "move", request, "--accept-end")
	_, e := third.endWith(t)
	head := e.branch(other...)
	e.serve("/log", head.Note)
	until(t, "the mirrors have the other history", func() bool {
		return !slices.ContainsFunc(a.all[:4], func(o *member) bool { return o.holds(third).Size == 0 })
	})
	e.show(e.show(head, "mirror", 4, a.all[:4]...), "witness", 0, a.all[:4]...)

	// The holders take that end back, and the log goes on with all that was final.
	final, err := checkpoint.Unverified(read(t, m.largestWitnessedHead()))
	noError(t, err)
	final.Origin = third.origin()
	note, err := checkpoint.Sign(final, time.Now(), e.keys...)
	noError(t, errors.Join(err, os.WriteFile(end, note, 0o600)))
	last, request := m.askToMove("fourth", "--end", end)
	a.holders(0, "move", request, "--accept-end")
	last.startMoved()
	a.renew(receipt, last.declare(0, patience))
	contains(t, unwrap(a.must(0, "audit", m.id, "--root", a.root)), "the root holders chose its end")
}
