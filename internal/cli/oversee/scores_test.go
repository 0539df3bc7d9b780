package oversee

import (
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/cli/app"
)

func TestScoresAreWordedByTheirBook(t *testing.T) {
	tallies := []rulebook.Tally{{Rule: "O-01", Principle: 1, Weight: 5, Checks: 2, Met: 1}, {Rule: "O-10", Principle: 4, Weight: 5, Checks: 4, Met: 3}}
	old := &rulebook.Account{City: "nl-old", Tallies: tallies, Digest: "0"}
	fresh := &rulebook.Account{City: "nl-new", Tallies: tallies, Digest: "0", Unranked: rulebook.NewMember, NewUntil: "2027-03-01"}
	for _, c := range []struct {
		report rulebook.Report
		want   []string
	}{
		{rulebook.Report{Book: rulebook.Shipped(), Accounts: []*rulebook.Account{old}}, []string{
			"all priv. secur. stand. prom. fair. checks 1 nl-old 62% 50% - - 75% - 6", "scores 50.00% (Privacy)",
		}},
		{rulebook.Report{Book: rulebook.Second(), Accounts: []*rulebook.Account{fresh, old}}, []string{
			"1 nl-old 62% 1 of 2 - - 75% - 6 (1) Privacy and disclosure", "nl-new after 2027-03-01", "scores 1 of 2 (Privacy and disclosure)",
			"checks met so far nl-new 4 of 6 These counts are not scores", "nl-new meets 1 of 2 checks",
		}},
	} {
		card := newScorecard(&c.report)
		for _, p := range c.report.Scorecard(0) {
			card.Cities = append(card.Cities, scoreOf(p, index.City{}))
		}
		var out strings.Builder
		a := &app.App{Out: &out, Err: &out}
		card.print(a)
		for _, account := range c.report.Accounts {
			card.explain(a, account.City, 1)
		}
		if n := strings.Count(out.String(), "The score is"); n != 1 {
			t.Errorf("%d cities have a score, want only the old one:\n%s", n, &out)
		}
		for _, want := range c.want {
			if !strings.Contains(strings.Join(strings.Fields(out.String()), " "), want) {
				t.Errorf("the scores lack %q:\n%s", want, &out)
			}
		}
	}
}
