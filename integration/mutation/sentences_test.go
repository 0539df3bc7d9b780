package mutation

import (
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// sentenceMutants each take out one thing that keeps a true verdict from misleading. They are named
// for the fault that the property test must then report.
var sentenceMutants = []mutant{
	{name: "a declared technology", file: "internal/audit/absence/verify.go", edits: []edit{never("f.doubts && counts")}},
	{name: "a declared word", file: "internal/audit/absence/letters.go", edits: []edit{
		{"before := -1", `before, word := -1, ""`},
		{"return small.String(), plain.String()", "return word, word"},
	}},
	{name: "a hidden revision", file: "internal/audit/absence/whole.go", edits: []edit{never("asked && i < end")}},
	{name: "a hidden data use", file: "internal/audit/absence/whole.go", edits: []edit{never("uses[s.Subject.String()]")}},
	{name: "a page that passes for proved", file: "internal/audit/prooffile/summary.go", edits: []edit{never("proofs[0].file.isUncovered")}},
}

func TestDrawnDossiersCatchEachMisleadingVerdict(t *testing.T) {
	testenv.Deep(t)
	for _, m := range sentenceMutants {
		t.Run(m.name, func(t *testing.T) {
			out, _ := m.test(t, testenv.Root(t), []string{"./integration/spec"}, "TestI10TrueVerdictsSayOnlyWhatWasPublished")
			if !strings.Contains(out, ": "+m.name) {
				t.Errorf("the fault is not found:\n%s", out)
			}
		})
	}
}
