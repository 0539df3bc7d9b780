package mirror_test

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"testing"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/peers/mirror"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// onlyAt serves a file only at one place of the bundle of files.
type onlyAt struct {
	*source
	at   int
	body []byte
}

func (s onlyAt) Files(ctx context.Context, index uint64, width int) ([][]byte, error) {
	files, err := s.source.Files(ctx, index, width)
	files[s.at] = s.body
	return files, err
}

func TestT36RepeatedNoticeKeepsItsReason(t *testing.T) {
	w := newWorld(t)
	sum, leaf := w.secret(canary)
	w.mustFollow()
	w.notice(sum, leaf, emergencyOrder)
	body := w.log.FileOf(1)
	reason := sha256.Sum256(body)
	w.log.Append(w.log.Entries[1]) // a second entry with the same body
	delete(w.log.Files, reason)
	w.sources = []mirror.Source{onlyAt{&source{Log: w.log, bulk: true}, 2, body}}
	_ = w.follow()
	w.notice(reason, proof.LeafHash(w.log.Entries[1]), emergencyOrder)
	err := w.follow()
	w.erase()
	record, why := w.get(fmt.Sprintf("bodies/%x", sum)), w.get(fmt.Sprintf("bodies/%x", reason))
	if record.Code != 200 && why.Code != 200 {
		t.Errorf("cosigned %d of 4 (%v); record: %d %.80s; its reason: %d; on disk: %v", w.cosigned(), err, record.Code, record.Body, why.Code, w.onDisk(canary))
	}
}

func TestAttachmentsOfABodyAreBounded(t *testing.T) {
	w := newWorld(t)
	var files [][]byte
	for i := range 100 {
		files = append(files, fmt.Append(nil, i))
	}
	w.attached("dep/1", 1, files...)
	for _, f := range files {
		delete(w.log.Files, sha256.Sum256(f))
	}
	_ = w.follow()
	if open := w.mirror.Challenges(); len(open) != 1 || open[0].Owed.Files != 32 {
		t.Errorf("challenges = %+v, want one for 32 files", open)
	}
}

func TestT36TwinErasesNoRecord(t *testing.T) {
	w := newWorld(t)
	sum, _ := w.secret(canary)
	w.mustFollow()
	w.log.SayRaw(w.log.Files[sum], declaration.Schema, "officer-1", func(*declaration.Statement) {})
	w.notice(sum, proof.LeafHash(w.log.Entries[1]), emergencyOrder)
	err := w.follow()
	w.erase()
	if code := w.get(fmt.Sprintf("bodies/%x", sum)).Code; code != 200 || w.cosigned() != 1 {
		t.Errorf("the first record answers %d, and size %d is cosigned (%v); want 200 and 1", code, w.cosigned(), err)
	}
}

func TestT36LateMirrorKeepsTheReason(t *testing.T) {
	w := newWorld(t)
	sum, leaf := w.secret(canary)
	w.notice(sum, leaf, emergencyOrder)
	delete(w.log.Files, sum)
	reason := sha256.Sum256(w.log.FileOf(1))
	w.notice(reason, proof.LeafHash(w.log.Entries[1]), emergencyOrder)
	w.mustFollow() // An honest mirror signs this head, so it can be final.
	late := newWorld(t)
	late.log = w.log.GoOn(w.city, 3)
	delete(late.log.Files, reason)
	late.sources = []mirror.Source{&source{Log: late.log}, &source{Log: w.log}}
	_ = late.follow()
	late.erase()
	late.sources = late.sources[1:]
	err := late.follow()
	if _, erased, _ := late.copied().ErasedBy(reason); erased || err != nil {
		t.Errorf("reason erased: %v; from an honest source: %v", erased, err)
	}
}

func TestT36SilentLogErasesByTheRegistrysTime(t *testing.T) {
	w := newWorld(t)
	sum, leaf := w.secret(canary)
	w.notice(sum, leaf, func(*declarationv1.Notice) {})
	w.mustFollow()
	for _, c := range []struct{ days, want int }{{0, 200}, {13, 200}, {15, 410}} {
		w.registryTime = w.now.AddDate(0, 0, c.days).Unix()
		w.erase()
		if got := w.get(fmt.Sprintf("bodies/%x", sum)).Code; got != c.want {
			t.Errorf("after %d days the body answers %d, want %d", c.days, got, c.want)
		}
	}
}

func TestT36HalfFetchedRecordLeavesNoAttachment(t *testing.T) {
	w := newWorld(t)
	w.close()
	w.limits.DailyBytes = 20000
	w.open()
	a, b := []byte(canary), bytes.Repeat([]byte("x"), 30000)
	sum := w.attached("dep/1", 1, a, b)
	if w.follow() == nil {
		t.Fatal("the daily limit did not stop the copy")
	}
	w.notice(sum, proof.LeafHash(w.log.Entries[0]), emergencyOrder)
	for _, s := range [][32]byte{sum, sha256.Sum256(a), sha256.Sum256(b)} {
		delete(w.log.Files, s)
	}
	w.now = w.now.AddDate(0, 0, 1)
	w.mustFollow()
	w.erase()
	w.scrub()
	if c := w.get(fmt.Sprintf("attachments/%x", sha256.Sum256(a))).Code; c == 200 {
		t.Errorf("body %d, its attachment %d", w.get(fmt.Sprintf("bodies/%x", sum)).Code, c)
	}
}

func TestT36MirrorThatIsBehindStillErases(t *testing.T) {
	w := newWorld(t)
	sum, leaf := w.secret(canary)
	w.notice(sum, leaf, emergencyOrder)
	w.mustFollow()
	w.log.Declare(1, "officer-1") // final, not copied
	w.erase()
	if c := w.get(fmt.Sprintf("bodies/%x", sum)).Code; c != 410 {
		t.Errorf("body %d", c)
	}
}

func TestT36OldRegistryTimeShortensNoWait(t *testing.T) {
	w := newWorld(t)
	sum, leaf := w.secret(canary)
	w.anchor(w.now, 3)
	w.mustFollow()
	w.registryTime = w.now.Add(25 * time.Hour).Unix() // Its last anchor.
	w.now = w.now.AddDate(0, 0, 16)
	w.notice(sum, leaf, func(*declarationv1.Notice) {})
	w.mustFollow()
	w.erase()
	w.anchor(w.now, 3)
	w.mustFollow()
	w.erase()
	if c := w.get(fmt.Sprintf("bodies/%x", sum)).Code; c != 200 {
		t.Errorf("%d in the second of the notice", c)
	}
}

// A new copy can't tell which of the missing notices were reasons, and asks for only some of them in each round.
func TestLogWithManyErasedNoticesCanBeCopied(t *testing.T) {
	testenv.Long(t)
	testenv.SkipInRace(t)
	w := newWorld(t)
	var sums [][32]byte
	for i := range 10_001 {
		notice := &declarationv1.Notice{Type: declarationv1.NoticeType_NOTICE_TYPE_FORTHCOMING.Enum()}
		body := &declarationv1.Body{Nonce: fmt.Appendf(nil, "%16d", i), Record: &declarationv1.Body_Notice{Notice: notice}}
		sums = append(sums, w.log.Say(body, "officer-1", func(s *declaration.Statement) { s.Subject.Kind = declaration.Notice }))
	}
	for i, sum := range sums {
		w.notice(sum, proof.LeafHash(w.log.Entries[i]), emergencyOrder)
		delete(w.log.Files, sum)
	}
	if w.mustFollow(); w.cosigned() != 20_002 {
		t.Errorf("the mirror signed size %d, want 20002", w.cosigned())
	}
}
