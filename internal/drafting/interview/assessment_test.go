package interview

import (
	"slices"
	"testing"

	"github.com/cityproof/cityproof/internal/register/words"
)

func TestAnAssessmentThatIsTakenOverKeepsItsMethodAndRatesItsRisks(t *testing.T) {
	for method, isAsked := range map[string]bool{"ISO/IEC 29134": false, words.English().Text("desk.text.method.report"): true} {
		b, err := new(City).blank("assessment: ours")
		if err != nil {
			t.Fatal(err)
		}
		b.l = words.English()
		b.set("assessment.based_on[0].subject", "asm/3")
		b.set("assessment.risks[0].text", "Staff look up a neighbour")
		b.set("assessment.method", method)
		pages := b.Pages()
		if got := slices.ContainsFunc(pages[0].Questions, func(q *Question) bool { return q.Name == "method" }); got != isAsked {
			t.Errorf("with the method %q, the desk asks for another: %v", method, got)
		}
		if !slices.ContainsFunc(pages, func(p *Page) bool { return p.ID == "risk-1" }) {
			t.Errorf("with the method %q, no page asks about the risk", method)
		}
	}
}
