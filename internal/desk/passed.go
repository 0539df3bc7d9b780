package desk

import (
	"slices"

	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
)

// passedRule is the cities whose nodes have passed the check of one rule on one day.
type passedRule struct {
	Verdict words.Phrase
	Day     string
	Cities  []words.Phrase
}

// metChecks sums up a draft that has nothing but passed checks, which would otherwise get hundreds
// of like pages. It returns nil for any other draft, so that nothing can hide among them.
func metChecks(f *file) (out []passedRule) {
	drafts := f.Batch.Signed()
	if slices.ContainsFunc(drafts, func(d *draft.Draft) bool {
		isNew := d.Operation == declaration.Publish && d.Provenance == declaration.CityOwn && d.EffectiveOn == declaration.Date{}
		return !isNew || !finding.IsPlainPass(f.desk.book, d.Body)
	}) {
		return nil
	}
	place := map[[2]string]int{}
	for _, d := range drafts {
		check := d.Body.GetFinding()
		key := [2]string{check.GetRuleId(), check.GetAsOf()}
		if _, seen := place[key]; !seen {
			place[key] = len(out)
			out = append(out, passedRule{Verdict: f.sayVerdict(check.GetRuleId(), f.Enum(check.GetVerdict())), Day: check.GetAsOf()})
		}
		rule := &out[place[key]]
		rule.Cities = append(rule.Cities, f.memberName(check.GetAbout().GetCity()))
	}
	return out
}
