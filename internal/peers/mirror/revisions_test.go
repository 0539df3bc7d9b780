package mirror_test

import (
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
