package changes

import (
	"fmt"
	"slices"
	"testing"

	"google.golang.org/protobuf/encoding/prototext"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

func TestOnlyReadersHearThatATargetIsHarder(t *testing.T) {
	pledge := func(measure string) *declarationv1.Body {
		var unit, baseline, target string
		_, _ = fmt.Sscan(measure, &unit, &target, &baseline) // The baseline may be missing.
		b := &declarationv1.Body{}
		text := fmt.Appendf(nil, `commitment {measure {unit {texts {lang: "en" value: %q}} baseline: %q target: %q}}`, unit, baseline, target)
		if err := prototext.Unmarshal(text, b); err != nil {
			t.Fatal(err)
		}
		return b
	}
	ofTarget := func(all []Change) Change {
		return all[slices.IndexFunc(all, func(c Change) bool { return c.Field == fieldTarget })]
	}
	for pair, want := range map[[2]string]Effect{
		{"signs 100 0", "signs 200 0"}:   Strengthens,
		{"days 10 30", "days 9.5 30"}:    Strengthens,
		{"signs 100 0", "signs 50 0"}:    Weakens,
		{"days 10 30", "days 90 30"}:     Weakens,
		{"signs 100 0", "flyers 200 0"}:  Weakens,
		{"signs 100 0", "signs 200 150"}: Weakens,
		{"signs 100", "signs 200"}:       Weakens,
		{"signs 5 5", "signs 9 5"}:       Weakens,
		{"signs 100 0", "signs 1e999 0"}: Weakens,
	} {
		s, h := &declaration.Statement{Operation: declaration.Amend}, Alone{Old: pledge(pair[0])}
		told, ruled := ofTarget(Explain(s, pledge(pair[1]), h)), ofTarget(AsRuled(s, pledge(pair[1]), h))
		if told.Effect != want || ruled.Effect != Weakens {
			t.Errorf("%q is %s for readers and %s for rules, want %s and WEAKENS", pair, told.Effect, ruled.Effect, want)
		}
	}
}
