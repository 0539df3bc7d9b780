package verifier_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/serve/verifier"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// TestStandalone opens verifier.html from a disk, without a network.
func TestStandalone(t *testing.T) {
	run := testenv.Browser(t)
	page := filepath.Join(t.TempDir(), "verifier.html")
	if err := os.WriteFile(page, verifier.Standalone(), 0o600); err != nil {
		t.Fatal(err)
	}
	w := newWorld(t)
	files := map[string]string{"root 1": w.rootFile(), "trust": w.trustFile(), "usurped": usurped(w)}
	files["policy"], files["quorum"], files["no quorum"] = w.trustWith(w.policy()), w.seenBy(0b0111), w.seenBy(0b1110)
	w.Next(func(*root.Draft) {})
	files["root 2"] = w.rootFile()
	for name, situation := range situations {
		files[name] = situation(newWorld(t))
	}
	run(t, "standalone.js", map[string]any{"page": page, "files": files, "fingerprint": w.Roster.Roots()[0].ID.String()})
}
