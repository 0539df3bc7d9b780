package mirror_test

import (
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"fmt"
	"strings"
	"testing"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/peers/mirror"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// stoppedKey puts a stopped key without an end into the standing, and returns what gives it its END.
func (w *world) stoppedKey(name string) func(uint64) {
	m := w.r.Member(w.city.ID)
	m.Stopped = append(m.Stopped, roster.Stopped{Officer: alliancetest.Key(w.city.ID + " " + name).Public().(ed25519.PublicKey)})
	return func(n uint64) { m.Stopped[len(m.Stopped)-1].End = &n }
}

func TestRevisionByEndedKeyFreesNoAttachment(t *testing.T) {
	testenv.Variant(t)
	for _, late := range []bool{false, true} {
		w := newWorld(t)
		f := []byte("the impact assessment")
		w.attached("dep/1", 1, f)
		w.mustFollow()
		end := w.stoppedKey("thief")
		if !late {
			end(1)
		}
		w.log.Say(&declarationv1.Body{Record: &declarationv1.Body_Deployment{Deployment: &declarationv1.Deployment{}}}, "thief", func(s *declaration.Statement) {
			s.Subject.Number, s.Revision, s.Operation, s.Previous = 1, 2, declaration.Amend, proof.LeafHash(w.log.Entries[0])
		})
		w.mustFollow()
		end(1)
		sum, leaf := w.secret("decoy", f)
		w.notice(sum, leaf, emergencyOrder)
		w.mustFollow()
		w.erase()
		if c := w.get(fmt.Sprintf("attachments/%x", sha256.Sum256(f))).Code; c != 200 {
			t.Errorf("late=%v: %d, on disk %v", late, c, w.onDisk(string(f)))
		}
	}
}

func TestT36NoticeByAStoppedKeyExcusesNoGap(t *testing.T) {
	for _, late := range []bool{false, true} {
		w := newWorld(t)
		end := w.stoppedKey("thief")
		if !late {
			end(0)
		}
		sum, leaf := w.secret(canary)
		delete(w.log.Files, sum)
		n := &declarationv1.Notice{Type: declarationv1.NoticeType_NOTICE_TYPE_ERASURE.Enum(), Erasure: &declarationv1.Erasure{BodySha256: sum[:], Leaf: leaf[:], Ground: declarationv1.ErasureGround_ERASURE_GROUND_PERSONAL_DATA.Enum()}}
		w.log.Say(&declarationv1.Body{Record: &declarationv1.Body_Notice{Notice: n}}, "thief", func(s *declaration.Statement) { s.Subject.Kind = declaration.Notice })
		_ = w.follow()
		end(0)
		w.erase()
		w.log.Declare(1, "officer-1")
		err := w.follow()
		if w.cosigned() > 0 {
			t.Errorf("late=%v: cosigned %d (%v), body %d", late, w.cosigned(), err, w.get(fmt.Sprintf("bodies/%x", sum)).Code)
		}
	}
}

func TestNewLogKeysDropTheEntriesThatNobodySigned(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.log.Declare(250, "officer-1")
	w.mustFollow()
	city := w.city.Renew(t, "", map[string]string{"log": "a new log key"})
	honest := w.log.GoOn(city, 250)
	stolen, _ := w.secret(canary)
	delete(w.log.Files, w.log.Declare(20, "officer-1"))
	if err := w.follow(); !errors.Is(err, mirror.ErrIncomplete) {
		t.Fatalf("the thief's branch: %v", err)
	}
	a := alliancetest.Found(t, w.others[0], w.city, w.others[1], w.others[2])
	a.Put(city.Act(t, a.Roster, act.Change, append(alliancetest.Holders(), city.Keys("log")...)...).Format())
	w.r, w.log, w.sources = a.Roster, honest, []mirror.Source{&source{Log: honest}}
	honest.Declare(10, "officer-1")
	w.mustFollow()
	if w.scrub(); w.mirror.State().Damaged != 0 || must(w.copied().HasBody(stolen)) {
		t.Errorf("the copy is damaged, or still has the thief's body: %+v", w.mirror.State())
	}
}

// A mirror that was away meets entries by a stopped key. It signs them only if the others have made them final.
func TestMirrorTakesOnlyFinalEntriesByABarredKey(t *testing.T) {
	w := newWorld(t)
	w.log.Declare(1, "officer-1")
	w.mustFollow()
	w.log.Declare(2, "officer-1")
	w.barred = []declaration.KeyID{must(declaration.ParseEnvelope(w.log.Entries[0])).Signatures[0].KeyID}
	w.unwitnessed = 1
	if err := w.follow(); err == nil || !strings.Contains(err.Error(), "entry 2 is by a stopped key") || w.cosigned() != 1 {
		t.Errorf("with an entry that is not final the mirror has signed size %d: %v", w.cosigned(), err)
	}
	w.unwitnessed = 0
	if err := w.follow(); err != nil || w.cosigned() != 3 {
		t.Errorf("with final entries the mirror has signed size %d: %v", w.cosigned(), err)
	}
}
