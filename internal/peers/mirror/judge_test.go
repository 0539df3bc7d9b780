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
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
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
		if _, err := mirror.Unerased(t.Context(), w.copied(), w.r.Member(w.city.ID), size, sum); (err != nil) != hidden {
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

// about makes a statement one about a subject.
func about(subject string) func(*declaration.Statement) {
	return func(s *declaration.Statement) { s.Subject = must(declaration.ParseSubject(subject)) }
}

// A mirror judges a signed notice in half a branch, and drops the branch. The final history has the same notice at the
// same index, signed by a key that the city never had.
func TestT36RulingOfADroppedBranchErasesNothing(t *testing.T) {
	w := newWorld(t)
	final, honest := w.log, w.sources
	final.Declare(1, "officer-1")

	branch := alliancetest.NewLog(t, w.city)
	branch.Declare(1, "officer-2")
	w.log = branch
	sum, leaf := w.secret(canary)
	w.notice(sum, leaf, emergencyOrder)
	withheld := branch.SayRaw([]byte("withheld"), 1, "officer-2", func(*declaration.Statement) {})
	body := branch.Files[sum]
	delete(branch.Files, sum)
	delete(branch.Files, withheld)
	w.log, w.sources = final, []mirror.Source{&source{Log: branch}}
	if w.follow() == nil {
		t.Fatal("the mirror signed the branch")
	}
	w.sources = honest
	_ = w.follow() // This round drops the branch.

	final.Append(branch.Entries[1], body, []byte(canary))
	notice := must(declaration.ParseEnvelope(branch.Entries[2]))
	final.Append(must(declaration.Sign(declaration.PayloadType, notice.Payload, alliancetest.Key("nobody"))).Format(), branch.FileOf(2))
	delete(final.Files, sum)
	if w.follow() == nil {
		t.Error("the forged notice excused a gap")
	}
	final.Files[sum] = body
	w.mustFollow()
	w.erase()
	if code := w.get(fmt.Sprintf("bodies/%x", sum)).Code; code != 200 {
		t.Errorf("the body answers %d, want 200", code)
	}
}

// A city erases a body, and then adopts a key that signed an earlier statement about the notice's subject.
func TestT36AdoptedKeyVoidsNoObeyedNotice(t *testing.T) {
	w := newWorld(t)
	sum, leaf := w.secret(canary)
	w.log.SayRaw([]byte("{}"), declaration.Schema, "officer-3", about("not/3"))
	w.notice(sum, leaf, emergencyOrder)
	w.mustFollow()
	w.erase()
	w.checkGone(fmt.Sprintf("bodies/%x", sum), 0, 2)
	delete(w.log.Files, sum)

	more := w.city.Edit(func(m *registryv1.Member) { m.Publishers = append(m.Publishers, w.city.Publisher("officer-3")) })
	late := newWorld(t)
	late.r, late.log, late.sources = alliancetest.Found(t, w.others[0], more, w.others[1], w.others[2]).Roster, w.log, w.sources
	late.mustFollow()

	// The city's own node can recover too.
	known, _ := late.Mirrored(w.city.Origin)
	head, copied := must(checkpoint.Unverified(must(known.Final(t.Context())))), newWorld(t).copied()
	err := mirror.Follow(t.Context(), copied, head, known)
	if _, marked, _ := copied.ErasedBy(sum); err != nil || !marked {
		t.Errorf("Follow = %v, and the body is marked as erased: %v", err, marked)
	}
}

// Audits begin no chain with a later revision, so they accept the notice that follows it.
func TestT36VoidRevisionTakesNoNoticesNumber(t *testing.T) {
	w := newWorld(t)
	sum, leaf := w.secret(canary)
	w.log.SayRaw([]byte("{}"), declaration.Schema, "officer-1", func(s *declaration.Statement) {
		about("not/3")(s)
		s.Revision, s.Operation, s.Previous = 2, declaration.Amend, [32]byte{1}
	})
	w.notice(sum, leaf, emergencyOrder)
	w.mustFollow()
	w.erase()
	w.checkGone(fmt.Sprintf("bodies/%x", sum), 0, 2)
}

// The index calls Unerased for each record, and all logs wait for it. Allocations stand for the work.
func TestT45LogCannotRaiseTheCostOfUnerased(t *testing.T) {
	for name, pad := range map[string]func(w *world, sum, leaf [sha256.Size]byte){
		"forged statements": func(w *world, _, _ [sha256.Size]byte) {
			w.log.SayRaw(fmt.Append(nil, len(w.log.Entries)), declaration.Schema, "nobody", about("not/1"))
		},
		"notices": func(w *world, sum, leaf [sha256.Size]byte) { w.notice(sum, leaf, emergencyOrder) },
	} {
		cost := func(padding int) float64 {
			w := newWorld(t)
			sum, leaf := w.secret(canary)
			for range padding {
				pad(w, sum, leaf)
			}
			n := &declarationv1.Notice{Type: declarationv1.NoticeType_NOTICE_TYPE_ERASURE.Enum(), Erasure: &declarationv1.Erasure{BodySha256: sum[:], Leaf: leaf[:]}}
			w.log.Say(&declarationv1.Body{Record: &declarationv1.Body_Notice{Notice: n}}, "officer-1", about("not/1"))
			w.mustFollow()
			copied, city := w.copied(), w.r.Member(w.city.ID)
			return testing.AllocsPerRun(2, func() { _, _ = mirror.Unerased(t.Context(), copied, city, w.cosigned(), sum) })
		}
		if few, many := cost(64), cost(512); many > 2*few {
			t.Errorf("%s: %v allocations after 64, and %v after 512", name, few, many)
		}
	}
}
