package integration_test

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// fourWithoutAnchors starts an alliance whose logs grow only when a test publishes.
func fourWithoutAnchors(t *testing.T) *alliance {
	a := onThisMachine(t, noAnchors)
	a.found(3)
	a.begin()
	return a
}

// A city has two mirrors hold one history, and the other two a longer one. Both heads then have the lines that
// a witness asks for, so only its check that the log grew keeps it from signing both.
func TestI4WitnessSignsNoLargerHeadOfAnotherHistory(t *testing.T) {
	inMemory(t, testI4WitnessSignsNoLargerHeadOfAnotherHistory)
}

func testI4WitnessSignsNoLargerHeadOfAnotherHistory(t *testing.T) {
	a := fourWithoutAnchors(t)
	m, witness := a.admitFifth(), a.all[0]
	m.declare(0, patience)
	e := impersonate(t, m, "")
	mend := a.refuse(a.all[2:4]...)
	e.show(e.show(e.branch([]byte("one history")), "mirror", 2, a.all[:2]...), "witness", 1, witness)
	mend()
	signed := witness.signed(m)
	a.refuse(a.all[:2]...) // Mirrors would copy from each other, and find the fork.
	longer := e.show(e.branch([]byte("another history"), []byte("and more")), "mirror", 2, a.all[2:4]...)

	e.asks = witness.client
	e.show(longer, "witness", 0, witness)
	if now := witness.signed(m); now.Size != signed.Size {
		t.Errorf("the witness has signed size %d after size %d of another history", now.Size, signed.Size)
	}
}

// A head that became final with too few copies could be lost with the city's disk.
func TestWitnessesWantAHeadMirroredFirst(t *testing.T) {
	inMemory(t, testWitnessesWantAHeadMirroredFirst)
}

func testWitnessesWantAHeadMirroredFirst(t *testing.T) {
	a := fourWithoutAnchors(t)
	m := a.admitFifth()
	m.declare(0, patience)
	e := impersonate(t, m, "")
	head := e.branch([]byte("one more"))
	e.show(head, "witness", 0, a.all[:4]...)
	e.show(e.show(head, "mirror", 1, a.all[0]), "witness", 0, a.all[:4]...)
	e.show(e.show(head, "mirror", 2, a.all[:2]...), "witness", 4, a.all[:4]...)
}

func findEntry(t *testing.T, entries [][]byte, subject string) (leaf proof.Hash, body [32]byte) {
	for _, b := range entries {
		if s, err := declaration.ParseSigned(b); err == nil && s.Statement.Subject.String() == subject {
			return proof.LeafHash(b), s.Statement.BodySHA256
		}
	}
	t.Fatal("no " + subject)
	return
}

// erasureNotice signs not/number, an erasure of personal data, and lets e serve its body.
func erasureNotice(t *testing.T, e *impostor, number uint32, leaf proof.Hash, sum [32]byte) []byte {
	return erasureOnGround(t, e, number, leaf, sum, declarationv1.ErasureGround_ERASURE_GROUND_PERSONAL_DATA)
}

func erasureOnGround(t *testing.T, e *impostor, number uint32, leaf proof.Hash, sum [32]byte, ground declarationv1.ErasureGround) []byte {
	body := &declarationv1.Body{Language: proto.String("en"), Nonce: fmt.Appendf(nil, "%16d", number)}
	body.Record = &declarationv1.Body_Notice{Notice: &declarationv1.Notice{
		Type: declarationv1.NoticeType_NOTICE_TYPE_ERASURE.Enum(), Erasure: &declarationv1.Erasure{BodySha256: sum[:], Leaf: leaf[:], Ground: &ground},
	}}
	raw, err := declaration.FormatBody(body)
	noError(t, err)
	now := time.Now().UTC().Truncate(time.Second)
	st := &declaration.Statement{
		Schema: declaration.SchemaOf(body), Log: e.log, City: e.id, Subject: declaration.Subject{Kind: declaration.Notice, Number: number},
		Revision: 1, Operation: declaration.Publish, EffectiveOn: declaration.DateOf(now), DeclaredAt: now, Provenance: declaration.CityOwn,
		BodySHA256: sha256.Sum256(raw), BodySize: uint32(len(raw)),
	}
	key, err := signingkey.ReadFile(e.file("officer.key"), nil)
	noError(t, err)
	env, err := declaration.Sign(declaration.PayloadType, st.Format(), key.Signer())
	noError(t, err)
	e.files.Store(fmt.Sprintf("%x", st.BodySHA256), raw)
	return env.Format()
}

// moveWithholding makes an ordinary move, and returns an impostor for the new log that serves all bodies but some.
func moveWithholding(t *testing.T, a *alliance, m *member, base [][]byte, withheld ...[32]byte) (*member, *impostor) {
	next, request := m.askToMove("second")
	a.holders(0, "move", request)
	until(t, "the old log has ended", func() bool { return strings.Contains(m.standing(), "it counts up to size") })
	_, e := next.endWith(t)
	e.base = base
	for _, b := range base {
		if s, err := declaration.ParseSigned(b); err == nil {
			path := strings.TrimPrefix(a.all[1].copyOf(m), a.all[1].url) + fmt.Sprintf("/bodies/%x", s.Statement.BodySHA256)
			if raw, code, _ := a.all[1].get(a.all[1], path); code == 200 {
				e.files.Store(fmt.Sprintf("%x", s.Statement.BodySHA256), raw)
			}
		}
	}
	for _, sum := range withheld {
		e.files.Delete(fmt.Sprintf("%x", sum))
	}
	return next, e
}

// A city's new log withholds a final record and the reason of an erasure, and has notices for all the gaps.
func TestMoveErasesNothing(t *testing.T) { inMemory(t, testMoveErasesNothing) }

func testMoveErasesNothing(t *testing.T) {
	a := fourWithoutAnchors(t)
	m, mirrors := a.admitFifth(), a.all[:4]
	workspace, erased := pledgeToErase(t, m)
	erasePledge(m, workspace, m.file("officer.key"))
	for _, o := range mirrors {
		until(t, "the text is erased", func() bool { return copyAnswers(o, m, erased) == 410 })
	}
	m.declare(0, patience) // not/2
	old := impersonate(t, m, "")
	leaf, sum := findEntry(t, old.base, "com/1")
	noticeLeaf, reason := findEntry(t, old.base, "not/1")
	recordLeaf, record := findEntry(t, old.base, "not/2")
	for _, o := range mirrors {
		until(t, "the mirror has the record", func() bool { return copyAnswers(o, m, fmt.Sprintf("/bodies/%x", record)) == 200 })
	}
	next, e := moveWithholding(t, a, m, old.base, reason, record)
	notDue := erasureOnGround(t, e, 5, recordLeaf, record, declarationv1.ErasureGround_ERASURE_GROUND_LEGAL_DUTY) // It must wait 14 days.
	head := e.branch(erasureNotice(t, e, 3, noticeLeaf, reason), erasureNotice(t, e, 4, leaf, sum), notDue)
	e.serve("/log", head.Note)
	for _, o := range mirrors {
		until(t, "the new log is mirrored", func() bool { return o.holds(next).Size > 0 })
	}
	e.show(e.show(head, "mirror", 4, mirrors...), "witness", 4, mirrors...)
	for _, o := range mirrors {
		until(t, "the mirror has obeyed the notices that are due", func() bool { return copyAnswers(o, next, erased) == 410 })
		for what, sum := range map[string][32]byte{"the reason": reason, "the record": record} {
			if code := copyAnswers(o, next, fmt.Sprintf("/bodies/%x", sum)); code != 200 {
				t.Errorf("%s answers %d for %s, want 200", o.id, code, what)
			}
		}
	}
}

// A city plants a notice that is addressed to its next log, and withholds the body that it names.
func TestNoticeForTheNextLogExcusesNothing(t *testing.T) {
	inMemory(t, testNoticeForTheNextLogExcusesNothing)
}

func testNoticeForTheNextLogExcusesNothing(t *testing.T) {
	a := fourWithoutAnchors(t)
	m := a.admitFifth()
	m.declare(0, patience)
	e := impersonate(t, m, "")
	_, request := m.askToMove("second")
	record := erasureNotice(t, e, 7, proof.Hash{1}, [32]byte{1})
	leaf, body := findEntry(t, [][]byte{record}, "not/7")
	e.files.Delete(fmt.Sprintf("%x", body))
	e.log = "second." + m.origin()
	planted := erasureNotice(t, e, 8, leaf, body)
	e.log = m.origin()
	head := e.branch(record, planted)
	e.show(head, "mirror", 0, a.all[:4]...)
	a.holders(0, "move", request)
	e.show(head, "mirror", 0, a.all[:4]...)
}

// A city that is a witness freezes its log with a fork, and replays an old final head to the root holders.
func TestOldHeadDoesNotPassForTheNewest(t *testing.T) {
	inMemory(t, testOldHeadDoesNotPassForTheNewest)
}

func testOldHeadDoesNotPassForTheNewest(t *testing.T) {
	a := fourWithoutAnchors(t)
	m := a.all[3]
	m.declare(0, patience)
	end := m.endHere(t)
	finalPath := "/" + client.FinalPath(m.origin())
	stale, _, err := m.get(m, finalPath)
	noError(t, err)
	for range 3 {
		m.declare(0, patience)
	}
	e := impersonate(t, m, "")
	e.show(e.show(e.branch([]byte("x")), "mirror", 3, a.all[:3]...), "witness", 1, a.all[1])
	e.keys.fork(a.all[2], func() checkpoint.Checkpoint { return a.all[2].signed(m) })
	e.server.Close()
	liar := &http.Server{ReadHeaderTimeout: patience, Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != finalPath {
			http.NotFound(w, r)
			return
		}
		_, _ = w.Write(stale)
	})}
	l := listenOn(t, m.machine, m.http)
	go func() { _ = liar.Serve(l) }()
	t.Cleanup(func() { _ = liar.Close() })
	until(t, "doubt", func() bool { return strings.Contains(m.standing(), "IN DOUBT") })
	_, request := m.askToMove("second", "--end", end)
	contains(t, unwrap(a.holders(1, "move", request)), "THIS END DROPS ENTRIES THAT MAY BE FINAL")
}

// A named end has dropped a record and its erasure. That notice must not stand in the way of a later move.
func TestDroppedErasureStopsNoLaterMove(t *testing.T) {
	inMemory(t, testDroppedErasureStopsNoLaterMove)
}

func testDroppedErasureStopsNoLaterMove(t *testing.T) {
	a := fourWithoutAnchors(t)
	m := a.admitFifth()
	m.declare(0, patience)
	end := m.endHere(t)
	ws, body := pledgeToErase(t, m) // from here on a thief's
	for range 6 {
		m.declare(0, 0)
	}
	erasePledge(m, ws, m.file("officer.key"))
	until(t, "erased", func() bool { return copyAnswers(a.all[0], m, body) == 410 })
	m.kill()
	next, request := m.askToMove("second", "--end", end)
	a.holders(0, "move", request, "--accept-end")
	next.start()
	until(t, "it has begun", func() bool { return next.takes(next.file("officer.key")) })
	next.declare(0, patience)
	end = next.endHere(t)
	_, request = next.askToMove("third", "--end", end)
	until(t, "a quorum shows the end", func() bool { return strings.Contains(unwrap(a.holders(1, "move", request)), "shows this very head") })
	a.holders(0, "move", request, "--accept-end")
}

// The log that runs beside the registry has no copy there.
func TestSecretariatsMoveKeepsTheNoticeOfAnErasedText(t *testing.T) {
	inMemory(t, testSecretariatsMoveKeepsTheNoticeOfAnErasedText)
}

func testSecretariatsMoveKeepsTheNoticeOfAnErasedText(t *testing.T) {
	a := fourWithoutAnchors(t)
	m := a.all[0]
	workspace, body := pledgeToErase(t, m)
	end := m.endHere(t)
	erasePledge(m, workspace, m.file("officer.key"))
	until(t, "the text is erased", func() bool { return copyAnswers(a.all[1], m, body) == 410 })
	_, request := m.askToMove("second", "--end", end)
	contains(t, unwrap(a.holders(1, "move", request, "--accept-end")), "erased a text by a notice beyond this end")
}
