package mirror_test

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/peers/mirror"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

// showAndDrop shows the mirror a branch that it can't sign, and then a newer head of the true log.
func (w *world) showAndDrop(t *testing.T, branch *alliancetest.Log) {
	t.Helper()
	honest := w.sources
	delete(branch.Files, branch.Declare(1, "nobody"))
	w.sources = []mirror.Source{&source{Log: branch}}
	if w.follow() == nil {
		t.Fatal("the mirror signed the branch")
	}
	w.log.Declare(1, "officer-1")
	w.sources = honest
	_ = w.follow() // This round may only drop the branch.
	w.mustFollow()
}

func TestDroppedBranchTakesNoFinalFile(t *testing.T) {
	w := newWorld(t)
	file := []byte("an act that is final")
	sum := sha256.Sum256(file)
	w.log.Append((&entry.Registry{File: sum}).Format(), file)
	w.mustFollow()
	branch := w.log.GoOn(w.city, 1)
	branch.SayRaw(file, 1, "nobody", func(*declaration.Statement) {})
	w.showAndDrop(t, branch)
	if code := w.get(fmt.Sprintf("bodies/%x", sum)).Code; code != http.StatusOK {
		t.Errorf("the final file answers %d, want 200", code)
	}
}

func TestDroppedBranchLeavesNoFile(t *testing.T) {
	w := newWorld(t)
	w.log.Declare(1, "officer-1")
	w.mustFollow()
	sum := sha256.Sum256([]byte(canary))
	branch := w.log.GoOn(w.city, 1)
	branch.Append((&entry.Registry{File: sum}).Format(), []byte(canary))
	w.showAndDrop(t, branch)
	if code := w.get(fmt.Sprintf("bodies/%x", sum)).Code; code != http.StatusNotFound {
		t.Errorf("a file that no entry names answers %d, want 404", code)
	}
}
