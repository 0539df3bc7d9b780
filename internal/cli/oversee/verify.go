package oversee

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/check"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

func verifyCommand(a *app.App) *cobra.Command {
	var source check.Register
	cmd := &cobra.Command{
		Use:   "verify MEMBER/fin/N",
		Short: "Check whether a published finding or scorecard is right",
		Long: `Runs the rule book of the finding's day on the records of that day. The exit code
is 0 if that gives the same result, 1 if not, and 3 if it can't be told.` + check.AboutIndex,
		Example: "  cityproof findings verify xx-secretariat/fin/3",
		Args:    cobra.ExactArgs(1),
	}
	source.SourceFlags(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		ctx := cmd.Context()
		return use(ctx, a, &source, func(r *register) error {
			var rec *index.Record
			err := r.index.Read(ctx, "", func(v *index.View) (err error) {
				rec, err = recordOf(ctx, v, args[0], declaration.Finding)
				return err
			})
			if err != nil {
				return err
			}
			return r.verify(ctx, rec)
		})
	}
	return cmd
}

const disputeHint = "object with cityproof findings dispute; cityproof scores and findings show your own count"

func (r *register) verify(ctx context.Context, rec *index.Record) error {
	f := rec.Body.GetFinding()
	if slices.Contains(probedRules, f.GetRuleId()) {
		return app.Unknown(errors.New("it records what a node answered then, which no log shows"), "ask that node now with cityproof findings check CITY")
	}
	if _, err := time.Parse(time.DateOnly, f.GetAsOf()); err != nil || f.GetAsOf() >= today(r.App) {
		return app.Unknown(fmt.Errorf("it is about %q, which is no past day", f.GetAsOf()), "only a day that is over can be computed again")
	}
	report, err := r.judge.Report(ctx, f.GetAsOf(), 0)
	if err != nil {
		return err
	}
	if hex.EncodeToString(f.GetRulesetSha256()) != report.Book.Hash {
		return app.Refused(fmt.Errorf("FALSE: %s names another rule book than the one in force on %s", rec.Key(), report.Day), disputeHint)
	}
	if f.GetType() == declarationv1.FindingType_FINDING_TYPE_SCORECARD && f.GetAbout() == nil {
		if err = r.compareScorecard(ctx, report, rec); err == nil {
			say(r.App, "TRUE: %s has the scores that the records of %s give.", rec.Key(), report.Day)
		}
		return err
	}
	city := f.GetAbout().GetCity()
	if err := unjudged(report, city); err != nil {
		return err
	}
	marks, err := r.judge.Marks(ctx, report.Day, []string{city}, cmp.Or(f.GetRuleId(), "none"), 0)
	if err != nil {
		return err
	}
	marks = slices.DeleteFunc(marks, func(m rulebook.Mark) bool { return subjectOf(&m) != f.GetAbout().GetSubject() })
	told, err := r.describe(ctx, report, marks)
	if err != nil {
		return err
	}
	for _, m := range told {
		m.print(r.App, report.Day)
	}
	if !slices.ContainsFunc(marks, func(m rulebook.Mark) bool {
		return "VERDICT_"+string(m.Verdict) == f.GetVerdict().String() && m.DueOn == f.GetDueOn()
	}) {
		return r.differs(ctx, rec, report, city)
	}
	say(r.App, "TRUE: %s follows from the records of %s. That does not show that the records are true, or that the city was told.", rec.Key(), report.Day)
	return nil
}

// compareScorecard returns nil if a published scorecard equals a report's.
func (r *register) compareScorecard(ctx context.Context, report *rulebook.Report, rec *index.Record) error {
	if hex.EncodeToString(rec.Body.GetFinding().GetScorecardSha256()) == report.Hash() {
		return nil
	}
	return cmp.Or(unjudged(report, ""), r.differs(ctx, rec, report, ""))
}

// differs returns the error for a finding that the records don't give. Its author is not blamed if a log that it is about
// has changed the past since: an erased text is erased on every day.
func (r *register) differs(ctx context.Context, rec *index.Record, report *rulebook.Report, city string) error {
	changed, err := r.index.Query(ctx, "", fmt.Sprintf(`SELECT r.city FROM record_revision r JOIN record_revision n ON n.id = r.erased_by
		WHERE r.logged_on <= '%[1]s' AND n.logged_on > '%[1]s' UNION SELECT city FROM city WHERE incomplete`, report.Day), index.MaxLimit)
	if err != nil {
		return err
	}
	var names []string
	for _, row := range changed.Rows {
		if name := fmt.Sprint(row[0]); cmp.Or(city, name) == name {
			names = append(names, name)
		}
	}
	if names != nil {
		return app.Unknown(fmt.Errorf("%s differs from your count, but %s has erased a text since, or can be read only in part", rec.Key(), term.Clip(strings.Join(names, ", "), 300)),
			"that changes past days too; compare a newer day")
	}
	return app.Refused(fmt.Errorf("FALSE: %s does not follow from the records of %s", rec.Key(), report.Day), disputeHint)
}
