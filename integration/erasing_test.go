package integration_test

import (
	"crypto/sha256"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/audit/client"
)

func pledgeToErase(t *testing.T, m *member) (workspace, body string) {
	receipt, code, out := m.publish(m.file("officer.key"), patience, map[string]string{"pledge.yaml": "pledge: adopt_policy\ntarget: open_data\ntext:\n  en: Words that a court wants gone.\nstate: done\nattachments: [r.txt]\nconsequence: none\n", "r.txt": "a report\n"}, "pledge.yaml")
	if code != 0 {
		t.Fatal(out)
	}
	rec, err := m.dialOfficer().client.Newest(t.Context(), "com/1", "")
	if err != nil {
		t.Fatal(err)
	}
	return filepath.Join(filepath.Dir(receipt), "cityproof.yaml"), fmt.Sprintf("/bodies/%x", rec.Statement.BodySHA256)
}

func erasePledge(m *member, ws, key string) { orderPledgeErased(m, 0, ws, key) }

func orderPledgeErased(m *member, want int, ws, key string, flags ...string) string {
	args := []string{"erase", "com/1", "--workspace", ws, "--ground", "court_order", "--emergency", "--authority", "The court", "--reason", "It had to go.",
		"--node", m.url, "--key", key, "--yes", "--root", m.a.root, "--dir", m.a.dir}
	return m.must(want, cityproof, append(args, flags...)...)
}

func copyAnswers(at, of *member, path string) int {
	_, code, _ := at.get(at, strings.TrimPrefix(at.copyOf(of), at.url)+path)
	return code
}

func TestT36ErasureReachesTheCopiesOfAMovedLog(t *testing.T) {
	inMemory(t, testT36ErasureReachesTheCopiesOfAMovedLog)
}

func testT36ErasureReachesTheCopiesOfAMovedLog(t *testing.T) {
	a := newAlliance(t, 4)
	m := a.all[4]
	ws, body := pledgeToErase(t, m)
	const other = "a file that no notice names\n"
	files := map[string]string{"p.yaml": "pledge: adopt_policy\ntarget: open_data\ntext:\n  en: Another.\nstate: done\nattachments: [a.txt]\nconsequence: none\n", "a.txt": other}
	if _, code, out := m.publish(m.file("officer.key"), patience, files, "p.yaml"); code != 0 {
		t.Fatal(out)
	}
	kept := fmt.Sprintf("/attachments/%x", sha256.Sum256([]byte(other)))
	for _, o := range a.all[:4] {
		until(t, "it is copied", func() bool { return copyAnswers(o, m, kept) == 200 })
	}
	m.awaitFinal()
	next := a.move(m)
	next.declare(0, patience)
	erasePledge(next, ws, next.file("officer.key"))
	for _, o := range a.all[:4] {
		until(t, "erased in the new copy", func() bool { return copyAnswers(o, next, body) == 410 })
	}
	for _, o := range a.all[:4] {
		if c := copyAnswers(o, m, body); c == 200 {
			t.Errorf("%s: new copy 410, old copy %d", o.id, c)
		}
		if c := copyAnswers(o, m, kept); c != 200 {
			t.Errorf("%s: another record's file answers %d in the old copy", o.id, c)
		}
	}
}

// Until a notice is final, its key may turn out to have ended before it.
func TestT36NodeErasesOnlyForAFinalNotice(t *testing.T) {
	inMemory(t, testT36NodeErasesOnlyForAFinalNotice)
}

func testT36NodeErasesOnlyForAFinalNotice(t *testing.T) {
	a := newAlliance(t, 3)
	m := a.all[1]
	ws, body := pledgeToErase(t, m)
	a.all[2].stop()
	a.all[3].stop()
	contains(t, orderPledgeErased(m, 3, ws, m.file("officer.key"), "--wait", "2s"), "not final yet")
	status := func() int {
		_, code, _ := m.get(m, "/log"+body)
		return code
	}
	if code := status(); code != 200 {
		t.Errorf("before the notice is final the body answers %d, want 200", code)
	}
	a.all[2].start()
	a.all[3].start()
	until(t, "the body is erased", func() bool { return status() == 410 })
	erasePledge(m, ws, m.file("officer.key"))
}

func TestT36RecoveryBringsNoErasedAttachmentBack(t *testing.T) {
	inMemory(t, testT36RecoveryBringsNoErasedAttachmentBack)
}

func testT36RecoveryBringsNoErasedAttachmentBack(t *testing.T) {
	a := newAlliance(t, 3)
	m := a.all[1]
	ws, _ := pledgeToErase(t, m)
	gone := func() bool {
		_, code, _ := m.get(m, fmt.Sprintf("/log/attachments/%x", sha256.Sum256([]byte("a report\n"))))
		return code == 410
	}
	early := filepath.Join(a.dir, "early")
	m.saveAsEarlierRelease(early)
	m.must(0, cityproof, "erase", "com/1", "--workspace", ws, "--ground", "legal_duty", "--authority", "The city", "--reason", "It had to go.",
		"--node", m.url, "--key", m.file("officer.key"), "--yes", "--root", a.root, "--dir", a.dir)
	until(t, "the attachment is erased", gone)
	backup := filepath.Join(a.dir, "backup")
	m.saveAsEarlierRelease(backup)
	m.declare(0, patience)
	m.killFinal()
	m.loses("data")
	m.must(0, cityproofNode, "restore", backup, "--config", m.config())
	m.start()
	if m.declare(0, patience); !gone() {
		t.Error("the attachment is back")
	}

	m.killFinal()
	m.loses("data")
	contains(t, m.must(0, cityproofNode, "restore", early, "--config", m.config()), "Left out 1 text")
	m.start()
	if m.declare(0, patience); !gone() {
		t.Error("the attachment is back from a backup that is older than its erasure")
	}
	a.audit(m)
}

// The mirrors sign a head that never becomes final, and its keys then end below it.
func TestFinalRecordsStayOnThePagesWhenLogKeysEnd(t *testing.T) {
	inMemory(t, testFinalRecordsStayOnThePagesWhenLogKeysEnd)
}

func testFinalRecordsStayOnThePagesWhenLogKeysEnd(t *testing.T) {
	a := onThisMachine(t, noAnchors)
	a.found(4)
	a.begin()
	m, reader := a.all[4], a.all[1]
	m.declare(0, patience)

	// A round ends at a quorum, which may have the city's own witness. Once that is gone, the witness that
	// was left out signs the end only if the registry's node can show that the head was final.
	size := fmt.Sprintf(`\n%d\n`, m.head("/log/final").Size)
	until(t, "the registry's node keeps the final head", func() bool {
		kept, _, _ := a.all[0].get(a.all[0], "/last-"+client.FinalPath(m.origin()))
		return strings.Contains(string(kept), size)
	})

	e := impersonate(t, m, "")
	e.show(e.branch([]byte("junk")), "mirror", 4, a.all[:4]...)
	ed, pq := m.newLogKeys()
	m.own(0, "member", "change", "--new", ed, "--new", pq)
	until(t, "the keys have ended", func() bool { return strings.Contains(m.standing(), "it counts up to size") })
	reader.stop()
	reader.loses("data-index")
	reader.start()
	until(t, "the record has its page", func() bool {
		_, code, _ := reader.get(reader, "/records/"+m.id+"/not/1")
		return code == 200
	})
	contains(t, unwrap(a.must(0, "alliance", "status", "--root", a.root)), reader.id+" is stuck at a head that former keys of "+m.id, "alliance move")
}
