package mirror_test

import (
	"context"
	"crypto/sha256"
	"fmt"
	"testing"

	"github.com/cityproof/cityproof/internal/peers/mirror"
)

func TestLaterRevisionExcusesNoAttachment(t *testing.T) {
	w := newWorld(t)
	file := sha256.Sum256([]byte(canary))
	w.attached("dep/1", 1, []byte(canary))
	delete(w.log.Files, file)
	short := rebuilt(w, w.log.Entries)
	w.attached("dep/1", 2)
	delete(w.log.Files, w.log.Declare(1, "officer-1"))
	_ = w.follow()
	w.sources = []mirror.Source{&source{Log: short}}
	if err := w.follow(); w.cosigned() == 1 {
		t.Errorf("cosigned 1 (%v); live attachment: %d", err, w.get(fmt.Sprintf("attachments/%x", file)).Code)
	}
}

func TestRevisionThatIsNotFinalFreesNoAttachment(t *testing.T) {
	w := newWorld(t)
	file := sha256.Sum256([]byte(canary))
	w.attached("dep/1", 1, []byte(canary))
	sum, leaf := w.secret(canary) // a decoy with the same attachment
	w.notice(sum, leaf, emergencyOrder)
	w.mustFollow()
	w.attached("dep/1", 2)
	delete(w.log.Files, w.log.Declare(1, "officer-1"))
	_ = w.follow()
	w.unwitnessed = 2
	w.erase()
	if code := w.get(fmt.Sprintf("attachments/%x", file)).Code; code != 200 {
		t.Errorf("cosigned %d; attachment of the live record: %d", w.cosigned(), code)
	}
}

// stalling is a source that lets something happen while it serves an attachment.
type stalling struct {
	*source
	meanwhile func()
}

func (s stalling) Attachment(ctx context.Context, sum [sha256.Size]byte) ([]byte, error) {
	s.meanwhile()
	return s.source.Attachment(ctx, sum)
}

func TestAttachmentErasedDuringAFetchComesBack(t *testing.T) {
	w := newWorld(t)
	sum, leaf := w.secret(canary)
	w.notice(sum, leaf, emergencyOrder)
	w.mustFollow()
	w.attached("dep/1", 1, []byte(canary), []byte("served slowly"))
	w.unwitnessed = 1
	w.sources = []mirror.Source{stalling{&source{Log: w.log, bulk: true}, w.erase}} // the node's poll runs Erase
	w.mustFollow()
	w.log.Declare(1, "officer-1")
	w.mustFollow()
	if code := w.get(fmt.Sprintf("attachments/%x", sha256.Sum256([]byte(canary)))).Code; code != 200 {
		t.Errorf("cosigned %d; live attachment: %d; challenges %v", w.cosigned(), code, w.mirror.Challenges())
	}
}
