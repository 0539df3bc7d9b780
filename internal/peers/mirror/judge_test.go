package mirror_test

import (
	"crypto/sha256"
	"fmt"
	"testing"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/peers/mirror"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

func TestT36VoidNoticeErasesNothing(t *testing.T) {
	for name, edit := range map[string]func(*declaration.Statement){
		"other log":     func(s *declaration.Statement) { s.Log = "test.example/other" },
		"subject taken": func(s *declaration.Statement) { s.Subject.Number = 99 },
		"broken chain": func(s *declaration.Statement) {
			s.Revision, s.Operation, s.Previous = 2, declaration.Amend, [32]byte{1}
		}} {
		w := newWorld(t)
		sum, leaf := w.secret(canary)
		w.attached("not/99", 1)
		w.mustFollow()
		n := &declarationv1.Notice{Type: declarationv1.NoticeType_NOTICE_TYPE_ERASURE.Enum(), Erasure: &declarationv1.Erasure{BodySha256: sum[:], Leaf: leaf[:]}}
		emergencyOrder(n)
		w.log.Say(&declarationv1.Body{Record: &declarationv1.Body_Notice{Notice: n}}, "officer-1", func(s *declaration.Statement) { s.Subject.Kind = declaration.Notice; edit(s) })
		w.mustFollow()
		w.erase()
		if g := w.get(fmt.Sprintf("bodies/%x", sum)); g.Code != 200 {
			t.Errorf("%s: the body answers %d, want 200", name, g.Code)
		}
	}
}

func TestVoidRevisionFreesNoAttachment(t *testing.T) {
	for _, void := range []bool{false, true} {
		w := newWorld(t)
		f := []byte("the impact assessment")
		w.attached("dep/1", 1, f)
		w.mustFollow()
		if void {
			w.attached("dep/1", 999)
		}
		sum, leaf := w.secret("decoy", f)
		w.notice(sum, leaf, emergencyOrder)
		w.mustFollow()
		w.erase()
		if c := w.get(fmt.Sprintf("attachments/%x", sha256.Sum256(f))).Code; c != 200 {
			t.Errorf("void=%v: %d, on disk %v", void, c, w.onDisk(string(f)))
		}
	}
}

func TestT36NoticeCountsOnceItsKeyIsKnown(t *testing.T) {
	for _, late := range []bool{false, true} {
		for _, held := range []bool{true, false} {
			w := newWorld(t)
			now := w.r
			old := w.city.Edit(func(m *registryv1.Member) { m.Publishers = []*registryv1.PublisherKey{w.city.Publisher("officer-2")} })
			if late {
				w.r = alliancetest.Found(t, w.others[0], old, w.others[1], w.others[2]).Roster
			}
			sum, leaf := w.secret(canary)
			if held {
				w.mustFollow()
			}
			w.notice(sum, leaf, emergencyOrder)
			delete(w.log.Files, sum)
			_ = w.follow()
			w.r = now
			w.log.Declare(1, "officer-1")
			err := w.follow()
			w.erase()
			w.now = w.now.Add(2 * time.Hour)
			if c := w.get(fmt.Sprintf("bodies/%x", sum)).Code; c != 410 || err != nil {
				t.Errorf("late=%v held=%v: body %d, %v; %s", late, held, c, err, w.mirror.Withheld(w.city.Origin))
			}
		}
	}
}

func TestT36NoticeWhoseKeyStopsCountingErasesNothing(t *testing.T) {
	w := newWorld(t)
	sum, leaf := w.secret(canary)
	w.notice(sum, leaf, emergencyOrder)
	w.mustFollow()
	other := w.city.Edit(func(m *registryv1.Member) { m.Publishers = []*registryv1.PublisherKey{w.city.Publisher("officer-2")} })
	w.r = alliancetest.Found(t, w.others[0], other, w.others[1], w.others[2]).Roster
	w.erase()
	if _, marked, err := w.copied().ErasedBy(sum); marked || err != nil || !w.onDisk(canary) {
		t.Errorf("the body is erased or marked so (%v, %v)", marked, err)
	}
}

func TestT36EmergencyOrderEndsTheWait(t *testing.T) {
	w := newWorld(t)
	sum, leaf := w.secret(canary)
	w.notice(sum, leaf, func(*declarationv1.Notice) {})
	w.mustFollow()
	if w.erase(); !w.onDisk(canary) {
		t.Fatal("an ordinary notice erased the body at once")
	}
	w.notice(sum, leaf, emergencyOrder)
	w.mustFollow()
	if w.erase(); w.onDisk(canary) {
		t.Error("the body is still on the disk after an emergency order")
	}
}

func TestT36EarlierRevisionKeepsItsAttachment(t *testing.T) {
	w := newWorld(t)
	path := fmt.Sprintf("attachments/%x", sha256.Sum256([]byte(canary)))
	first := w.attached("dep/1", 1, []byte(canary))
	w.attached("dep/1", 2)
	sum, leaf := w.secret("decoy", []byte(canary))
	w.notice(sum, leaf, emergencyOrder)
	w.mustFollow()
	if w.erase(); w.get(path).Code != 200 {
		t.Fatal("a notice about a decoy erased the attachment")
	}
	w.notice(first, proof.LeafHash(w.log.Entries[0]), emergencyOrder)
	w.mustFollow()
	if w.erase(); w.get(path).Code != 410 {
		t.Error("the attachment has outlived all bodies that name it")
	}
}

func TestT36NoticeBeyondAHeadHidesNothingFromItsReaders(t *testing.T) {
	w := newWorld(t)
	sum, leaf := w.secret(canary)
	w.notice(sum, leaf, emergencyOrder)
	w.mustFollow()
	for size, hidden := range map[uint64]bool{1: false, 2: true} {
		if _, err := mirror.Unerased(w.copied(), w.r.Member(w.city.ID), size, sum); (err != nil) != hidden {
			t.Errorf("Unerased at size %d = %v, want hidden: %v", size, err, hidden)
		}
	}
}

// A thief of the log's keys forges a statement about the next notice. The city's node ignores it and uses that number.
func TestT36ThiefDisablesNoErasure(t *testing.T) {
	w := newWorld(t)
	sum, leaf := w.secret(canary)
	w.log.SayRaw([]byte("{}"), declaration.Schema, "thief", func(s *declaration.Statement) { s.Subject = must(declaration.ParseSubject("not/3")) })
	w.notice(sum, leaf, emergencyOrder)
	w.mustFollow()
	w.erase()
	w.checkGone(fmt.Sprintf("bodies/%x", sum), 0, 2)
}
