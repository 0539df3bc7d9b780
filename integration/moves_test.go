package integration_test

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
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

// A city first asks to end its log early, then starts its new log with other entries. The holders move it once more.
func TestMoveLosesNothingFinal(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	a := onThisMachine(t, noAnchors)
	a.found(3)
	a.begin()
	m, reader := a.admitFifth(), a.all[1]
	m.declare(0, patience)
	end := m.endHere(t)
	receipt := m.declare(0, patience)
	impersonate(t, m, "")

	_, request := m.askToMove("short", "--end", end)
	contains(t, unwrap(a.holders(1, "move", request)), "LATER ENTRIES ARE DROPPED", "is not proven to keep all final entries")

	next, request := m.askToMove("other")
	a.holders(0, "move", request)
	until(t, "the old log has ended", func() bool { return strings.Contains(m.standing(), "it counts up to size") })
	contains(t, unwrap(a.must(3, "query", "SELECT subject FROM record", "--root", a.root)), "no node shows a final head of "+m.id)

	e := &impostor{member: next, t: t, log: next.origin(), keys: thiefOf(t, next.origin(), next.file("node/keys"))}
	head := e.branch(slices.Repeat([][]byte{[]byte("x")}, 9)...)
	e.serve("/log", head.Note)
	e.show(head, "mirror", 0, reader)

	last, request := m.askToMove("third")
	a.holders(0, "move", request)
	last.start()
	a.renew(receipt, last.declare(0, patience))
}

// A thief of the log's keys makes junk, a repeat and a forged statement final.
func TestLogGoesOnAfterAThiefsEntries(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	a := onThisMachine(t, noAnchors)
	a.found(3)
	a.begin()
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
	testenv.Long(t)
	t.Parallel()
	a := onThisMachine(t, noAnchors)
	a.found(3)
	a.begin()
	m, keeper := a.admitFifth(), a.all[0]
	m.declare(0, patience)
	end, e := m.endHere(t), impersonate(t, m, "")
	e.show(e.branch((&entry.Registry{File: [32]byte{1}}).Format(), []byte("x")), "mirror", 0, keeper) // It keeps the entries, and lacks the file.
	e.show(e.show(e.branch([]byte("final")), "mirror", 3, a.all[1:4]...), "witness", 3, a.all[1:4]...)
	_, request := m.askToMove("short", "--end", end)
	contains(t, unwrap(a.holders(1, "move", request)), "is not proven to keep all final entries")
	until(t, "the registry's node has dropped the branch", func() bool {
		return keeper.head(client.MirrorURL("", e.log)+"/checkpoint").Size == uint64(len(e.base)+1)
	})
}

func TestMoveKeepsTheNoticeOfAnErasedText(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	a := onThisMachine(t, noAnchors)
	a.found(3)
	a.begin()
	m := a.admitFifth()
	workspace, body := pledgeToErase(t, m)
	end := m.endHere(t)
	erasePledge(m, workspace, m.file("officer.key"))
	until(t, "the text is erased", func() bool { return copyAnswers(a.all[0], m, body) == 410 })
	consent := fmt.Sprintf("This gives up final entries of a log that has %d.", m.head("/log/checkpoint").Size)
	_, request := m.askToMove("second", "--end", end, "--reason", consent)
	contains(t, unwrap(a.holders(1, "move", request)), "erased a text by a notice beyond this end")
}
