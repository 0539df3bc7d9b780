package cli_test

import (
	"path/filepath"
	"testing"

	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestAllianceIsFoundedWithTheNewestBook(t *testing.T) {
	secretariat := nodeFolder(t, "xx-secretariat", "  - city: xx-secretariat\n    url: https://secretariat.example/registry\n    registry: true\n    root: root.json\n")
	folders := []string{secretariat, nodeFolder(t, "nl-kanaalstad", ""), nodeFolder(t, "jp-minato", ""), nodeFolder(t, "ke-mwambao", "")}
	t.Chdir(t.TempDir())
	found := []string{"alliance", "init", "--config", filepath.Join(secretariat, "node.yaml"), "--name", "Harbour", "--make-keys", "keys"}
	for _, dir := range folders {
		run(t, "join-request", "--config", filepath.Join(dir, "node.yaml"), "--name", "A city", "--plain", "--alliance", "secretariat.example/registry/log").exit(t, 0)
		found = append(found, filepath.Base(dir)+".join.json")
	}
	run(t, found...).exit(t, 0, "book 3, from the first day")
	run(t, "alliance", "sign", "root.json", "--key", "keys/root-1.key").exit(t, 0, "book 3, from the first day")
	run(t, "rules", "--version", "root.json").exit(t, 0, rulebook.Third().Hash, "Pledges and reports")
}

func TestAllianceAdoptsTheSecondBook(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w := newWorld(t)
	w.Anchor()
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	next := w.in("next.json")
	w.do("rules", "export", w.in("one"), "--book", "1").exit(t, 0, "35 rules", rulebook.Shipped().Hash)
	w.do("rules", "export", w.in("two"), "--book", "2").exit(t, 0, "38 rules", rulebook.Second().Hash)
	w.do("rules", "--book", "2", "--version", next).exit(t, 2, "only one")
	w.do("alliance", "next-root", "--out", next, "--book", "4").exit(t, 2, "no rule book 4")
	w.do("alliance", "next-root", "--out", next, "--book", "2", "--rules", w.in("two")).exit(t, 2, "only one")
	w.do("alliance", "next-root", "--out", next, "--book", "2").exit(t, 0, "+ rule book", "it is book 2")
	for _, name := range []string{"root 1", "root 2", "root 3"} {
		w.do("alliance", "sign", next, "--key", w.key(name, signingkey.Root)).exit(t, 0, "it is book 2")
	}
	w.do("alliance", "submit", next).exit(t, 0)
	w.mu.Lock()
	w.Anchor()
	w.mu.Unlock()
	w.do("rules").exit(t, 0, rulebook.Shipped().Hash, "brings the book "+rulebook.Second().Hash[:16])
}
