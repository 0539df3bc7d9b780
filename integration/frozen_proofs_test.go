package integration_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// verifyRenewed are the arguments with which both verifiers check the frozen proofs.
const verifyRenewed = " first.receipt dossier.html --root root.json --json"

// freezeProofs keeps the release's vectors, and has it renew two proofs from the frozen alliance's
// archive. The receipt's date is by witnesses who have been replaced since.
func freezeProofs(t *testing.T) {
	r := releaseToFreeze()
	vectors := newFrozenPart(t, "vectors")
	noError(t, os.CopyFS(vectors, os.DirFS(filepath.Join(r.source, "docs/spec/vectors"))))
	noError(t, os.Remove(filepath.Join(vectors, "README.md")))

	c := newClerk(t, r.programs, newFrozenPart(t, "proofs"))
	from := mustAbs(t, filepath.Join(frozenDir, "alliance-1"))
	copyAll(t, from+"/first.receipt", c.file("first.receipt"))
	copyAll(t, from+"/root.2.json", c.file("root.json"))
	c.vars["site"] = from + "/site"
	const notRecent = 3 // The archive is old.
	c.must(notRecent, "cityproof dossier "+city+"/not/1 --out dossier.html --root root.json --node $site")
	c.must(notRecent, "cityproof receipt renew first.receipt dossier.html --root root.json --node $site")
	noError(t, os.WriteFile(c.file("expected.json"), []byte(c.must(0, "cityproof verify"+verifyRenewed)), 0o644))
}

// TestFrozenProofs wants each proof that a release has renewed to prove the same entry and date.
func TestFrozenProofs(t *testing.T) {
	t.Parallel()
	if *freezeRelease != "" {
		t.Run("freeze", freezeProofs)
	}
	for _, dir := range frozenParts(t, "proofs") {
		var want []struct{ Verdict, Leaf, Dated string }
		noError(t, json.Unmarshal(read(t, filepath.Join(dir, "expected.json")), &want))
		if len(want) < 2 || want[0].Dated == "" {
			t.Fatalf("%s expects %v, want two proofs and a date", dir, want)
		}
		c := newClerk(t, thisRelease().programs, dir)
		for _, verifier := range []string{"cityproof verify", "cityproof-verify"} {
			var got []struct{ Verdict, Leaf, Dated string }
			noError(t, json.Unmarshal([]byte(c.must(0, verifier+verifyRenewed)), &got))
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("%s in %s (-release +today):\n%s", verifier, dir, diff)
			}
		}
	}
}
