package verifier_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/serve/verifier"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/vectors"
)

func TestT40AnAuditCanReadTheStandalone(t *testing.T) {
	if size := len(verifier.Standalone()); size > audit.MaxVerifier {
		t.Errorf("verifier.html has %d bytes, want at most %d", size, audit.MaxVerifier)
	}
}

// TestStandalone opens verifier.html from a disk, without a network.
func TestStandalone(t *testing.T) {
	run := testenv.Browser(t)
	t.Parallel()
	page := filepath.Join(t.TempDir(), "verifier.html")
	if err := os.WriteFile(page, verifier.Standalone(), 0o600); err != nil {
		t.Fatal(err)
	}
	run(t, "vectors.js", map[string]any{"page": page, "vectors": vectorsWithLines(t)})
	w := newWorld(t)
	files := map[string]string{"root 1": w.rootFile(), "trust": w.trustFile(), "usurped": usurped(w)}
	files["policy"], files["quorum"], files["no quorum"] = w.trustWith(w.policy()), w.seenBy(0b0111), w.seenBy(0b1110)
	w.Next(func(*root.Draft) {})
	files["root 2"] = w.rootFile()
	for name, situation := range situations {
		files[name] = situation(newWorld(t))
	}
	files["denial"], files["denial withdrawn"] = withdrawnDenial(newWorld(t))
	first := filepath.Join(testenv.Root(t), "integration", "testdata", "frozen", "first-release")
	files["first receipt"] = string(must(os.ReadFile(filepath.Join(first, "library.receipt"))))
	files["first trust"] = string(must(os.ReadFile(filepath.Join(first, "member", "trust.json"))))
	pilot := worldOf(t, alliancetest.NewPilot(t))
	files["pilot root"], files["pilot receipt"] = pilot.rootFile(), situations["final"](pilot)
	dated, dates := dateProofs(newWorld(t))
	files["dated"] = dated
	dossier := prooffile.Contents{Receipts: []prooffile.Enclosed{{Text: files["final"]}}}
	toPrint := filepath.Join(t.TempDir(), "print.html")
	if err := os.WriteFile(toPrint, verifier.ToPrint("nl", files["root 1"], must(dossier.Format())), 0o600); err != nil {
		t.Fatal(err)
	}
	run(t, "standalone.js", map[string]any{"page": page, "toPrint": toPrint, "files": files, "dates": dates, "handovers": handovers(t), "fingerprint": w.Roster.Roots()[0].ID.String()})
}

// toldVector has the sentences with which Go ends its verdict.
type toldVector struct {
	vectors.Vector
	Lines []string `json:"lines"`
}

func vectorsWithLines(t *testing.T) (all []toldVector) {
	vectors.OfSpec(t, false, func(_ *testing.T, v vectors.Vector) { all = append(all, toldVector{v, closingLines(v)}) })
	slices.SortStableFunc(all, func(a, b toldVector) int { return strings.Compare(a.Root+a.Trust, b.Root+b.Trust) })
	return all
}

func closingLines(v vectors.Vector) (lines []string) {
	switch v.Verdict {
	case "refused":
		return nil
	case prooffile.False, prooffile.CouldNotTell:
		return []string{prooffile.LimitWordings()[0].Text}
	}
	keys := prooffile.Keys{Now: v.Now}
	if v.Root != "" {
		keys.Root = must(root.Parse(must(os.ReadFile(v.Root))))
	} else {
		keys.Trust = must(receipt.ParseTrust(must(os.ReadFile(v.Trust))))
	}
	results := keys.CheckFile(must(prooffile.Read("", must(os.ReadFile(v.File)), nil)))
	summary := results[len(results)-1].Summary
	if summary.Headline != "" {
		lines = append(lines, summary.Headline)
	}
	for _, l := range slices.Concat(summary.LimitsAt(prooffile.Warning), summary.LimitsAt(prooffile.WhoseWord), summary.Claims, summary.LimitsAt("")) {
		lines = append(lines, l.Text)
	}
	return lines
}

// withdrawnDenial returns the receipts of a statement that the city uses no predictive policing, and of its withdrawal.
func withdrawnDenial(w *world) (said, withdrawn string) {
	body := &declarationv1.Body{Language: new("en"), Record: &declarationv1.Body_Commitment{Commitment: &declarationv1.Commitment{
		Negative: &declarationv1.Negative{Term: &declarationv1.Term{Scheme: declarationv1.Scheme_SCHEME_LOCAL.Enum(), Code: new("predictive_policing")}, Since: new("2040-01-01")},
	}}}
	w.log.State("com/1", declaration.Publish, body, "officer-1")
	w.log.State("com/1", declaration.Withdraw, body, "officer-1")
	return w.file(3, string(w.log.FileOf(3)), w.head(), w.authority()), w.file(4, string(w.log.FileOf(4)), w.head(), w.authority())
}
