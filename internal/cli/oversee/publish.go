package oversee

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/check"
	"github.com/cityproof/cityproof/internal/cli/publish"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// author holds the flags of a command that publishes, and then the member that it publishes for.
type author struct {
	publish.Sender
	dir    string
	member string
}

func (p *author) flags(cmd *cobra.Command) {
	p.Flags(cmd)
	cmd.Flags().StringVar(&p.dir, "dir", ".", "`folder` for the receipts")
}

// use connects to the member's node, and calls f with the register. If f published, gaps in other logs are only a warning.
func (p *author) use(ctx context.Context, a *app.App, f func(*register) error) error {
	source, err := check.AllianceRegister(a, p.RootFile())
	if err != nil {
		return err
	}
	if p.member, err = p.Open(ctx, a); err != nil {
		return err
	}
	defer p.Close()
	done := false
	err = use(ctx, a, source, func(r *register) error {
		err := f(r)
		done = err == nil
		return err
	})
	if err != nil && done {
		a.Note("%s", a.Fit("warning: "+term.Printable(err.Error())))
		return nil
	}
	return err
}

// charges returns a city's overdue marks or, given a rule, all marks that fail it.
func (r *register) charges(ctx context.Context, day, city, rule string) (*rulebook.Report, []rulebook.Mark, error) {
	report, err := r.judge.Report(ctx, day, 0)
	if err != nil {
		return nil, nil, err
	}
	if err := cmp.Or(checkRule(report.Book, rule), unjudged(report, city)); err != nil {
		return nil, nil, err
	}
	marks, err := r.judge.Marks(ctx, day, []string{city}, rule, 0)
	marks = slices.DeleteFunc(marks, func(m rulebook.Mark) bool { return !m.Verdict.Failed() || rule == "" && m.Verdict != rulebook.Overdue })
	slices.SortFunc(marks, rulebook.ByUrgency)
	return report, marks, err
}

func ruleFlag(cmd *cobra.Command, rule *string) {
	cmd.Flags().StringVar(rule, "rule", "", "all that fails the rule with this `id` (default: all that is overdue)")
}

func tellCommand(a *app.App) *cobra.Command {
	var source check.Register
	var rule string
	cmd := &cobra.Command{
		Use:   "tell CITY",
		Short: "Write the letter that tells a city what is overdue",
		Long: `Prints a letter for you to send to the city. It sends and publishes nothing.
A finding is void unless the city was told in time, so keep the date.`,
		Example: "  cityproof findings tell za-port-amaryllis > letter.txt",
		Args:    cobra.ExactArgs(1),
	}
	source.SourceFlags(cmd)
	ruleFlag(cmd, &rule)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		source.Only(args[0])
		return use(cmd.Context(), a, &source, func(r *register) error { return r.writeLetter(cmd.Context(), args[0], rule) })
	}
	return cmd
}

func (r *register) writeLetter(ctx context.Context, city, rule string) error {
	if err := r.checkCity(ctx, "", city); err != nil {
		return err
	}
	report, marks, err := r.charges(ctx, "", city, rule)
	if err != nil {
		return err
	}
	if len(marks) == 0 {
		r.Note("There is nothing to tell %s. cityproof findings --show failed lists more.", city)
		return nil
	}
	items, err := r.describe(ctx, report, marks)
	if err != nil {
		return err
	}
	days, err := r.judge.TellDays(ctx, "")
	if err != nil {
		return err
	}
	var name, contact string
	withdrawn := map[string]string{} // findings, by charge
	err = r.index.Read(ctx, "", func(v *index.View) error {
		c, err := cityOf(ctx, v, city)
		name, contact = c.Name, c.Member.GetContact()
		return cmp.Or(err, eachFinding(ctx, v, index.FindingQuery{About: city}, func(rec *index.Record) error {
			if rec.Operation == declaration.Withdraw {
				withdrawn[chargeIn(rec)] = rec.Key()
			}
			return nil
		}))
	})
	if err != nil {
		return err
	}
	from := rulebook.AddDays(report.Day, days)
	r.Say("To: %s\nDate: %s\n", strings.TrimSpace(term.Line(name+" ("+city+") "+contact)), report.Day)
	r.Say("Dear colleagues,\n")
	say(r.App, "The alliance's rules find the following in the records that you signed.")
	for i, m := range items {
		if i == 0 || items[i-1].Rule != m.Rule {
			r.Say("")
			say(r.App, "The rule: %s", report.Book.Rule(m.Rule).Sentence)
		}
		m.print(r.App, report.Day)
		if finding := withdrawn[chargeOf(&m.Mark)]; finding != "" {
			say(r.App, "The finding %s about this was withdrawn. The rules count it until you amend the record.", finding)
			r.Say("")
		}
	}
	say(r.App, "From %s on, we may publish what is still open as a finding. If this is wrong or already done, please correct your records or reply. You can count it yourself:", from)
	r.Say("  cityproof findings --city %s --show failed", city)
	r.Note("\nSend this today. From %s on, publish what is still open with\n  cityproof findings publish %s --told %s", from, strings.TrimSpace(city+" "+flagIf("--rule", rule)), report.Day)
	return nil
}

func flagIf(flag, value string) string {
	if value == "" {
		return ""
	}
	return flag + " " + value
}

func cityOf(ctx context.Context, v *index.View, id string) (index.City, error) {
	cities, err := v.Cities(ctx)
	if i := slices.IndexFunc(cities, func(c index.City) bool { return c.ID == id }); i >= 0 {
		return cities[i], err
	}
	return index.City{}, cmp.Or(err, app.Usage(fmt.Errorf("the register has no member %q on %s", id, v.Day), "cityproof alliance status lists the members"))
}

func publishCommand(a *app.App) *cobra.Command {
	var p author
	var rule, told string
	cmd := &cobra.Command{
		Use:   "publish CITY --told DAY",
		Short: "Put findings about a city into your own log",
		Long: `Signs and publishes one finding for each of the city's duties that was overdue
when you told it, and still is. It leaves out what you have published before.
Any member may do this; the pages say whose finding it is.`,
		Example: "  cityproof findings publish za-port-amaryllis --told 2026-10-30",
		Args:    cobra.ExactArgs(1),
	}
	p.flags(cmd)
	ruleFlag(cmd, &rule)
	cmd.Flags().StringVar(&told, "told", "", "the `day` on which you told the city")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		ctx, city := cmd.Context(), args[0]
		return p.use(ctx, a, func(r *register) error {
			if err := cmp.Or(r.checkCity(ctx, "", city), r.checkTold(ctx, city, told)); err != nil {
				return err
			}
			bodies, err := r.findings(ctx, p.member, city, rule, told)
			if err != nil {
				return err
			}
			if len(bodies) == 0 {
				say(a, "Nothing new to publish. A finding must have been open on %s, and be open still.", told)
				return nil
			}
			return p.Send(ctx, a, p.dir, "findings", strings.TrimSuffix(city+"-"+today(a)+"-"+rule, "-"), bodies...)
		})
	}
	return cmd
}

// checkTold refuses a finding that would be void.
func (r *register) checkTold(ctx context.Context, city, told string) error {
	if _, err := time.Parse(time.DateOnly, told); err != nil {
		return app.Usage(errors.New("when did you tell the city?"), "give --told, like 2026-10-30; cityproof findings tell "+city+" writes the letter")
	}
	days, err := r.judge.TellDays(ctx, "")
	if from := rulebook.AddDays(told, days); err == nil && from > today(r.App) {
		return app.Refused(fmt.Errorf("the city has %d days from being told, so a finding would be void before %s", days, from), "run this again on "+from)
	}
	return err
}

// findings returns a finding for each rule and record that failed on the day that the city was told, failed yesterday, and
// fails now. They are as of yesterday, because only a past day can be computed again.
func (r *register) findings(ctx context.Context, member, city, rule, told string) ([]*declarationv1.Body, error) {
	report, marks, err := r.charges(ctx, yesterday(r.App), city, rule)
	if err != nil {
		return nil, err
	}
	for _, day := range []string{told, ""} {
		_, then, err := r.charges(ctx, day, city, rule)
		if err != nil {
			return nil, err
		}
		failed := map[string]bool{}
		for _, m := range then {
			failed[m.Key()] = true
		}
		marks = slices.DeleteFunc(marks, func(m rulebook.Mark) bool { return !failed[m.Key()] })
	}
	var bodies []*declarationv1.Body
	err = r.index.Read(ctx, "", func(v *index.View) error {
		c, err := cityOf(ctx, v, city)
		if err != nil {
			return err
		}
		seen := map[string]bool{}
		err = eachFinding(ctx, v, index.FindingQuery{About: city, By: member}, func(rec *index.Record) error {
			seen[chargeIn(rec)] = true
			return nil
		})
		if err != nil {
			return err
		}
		now := map[string]bool{}
		for _, m := range marks { // Publish only each record's worst mark for a rule, which comes first.
			subject := subjectOf(&m)
			if seen[chargeOf(&m)] || now[m.Rule+subject] {
				continue
			}
			now[m.Rule+subject] = true
			body := findingOf(report, &c, &m, told)
			if records, err := v.ByID(ctx, m.Because...); err != nil {
				return err
			} else if i := slices.IndexFunc(records, func(r *index.Record) bool { return r.Key() == city+"/"+subject }); i >= 0 {
				body.GetFinding().About.Leaf = records[i].Leaf[:]
			}
			bodies = append(bodies, body)
		}
		return nil
	})
	return bodies, err
}

// chargeOf identifies what a finding about a mark would say.
func chargeOf(m *rulebook.Mark) string { return m.Rule + subjectOf(m) + m.DueOn }

// chargeIn is chargeOf for a published finding.
func chargeIn(rec *index.Record) string {
	f := rec.Body.GetFinding()
	return f.GetRuleId() + f.GetAbout().GetSubject() + f.GetDueOn()
}

// subjectOf returns the subject in the judged member's own log that a mark is about, or "".
func subjectOf(m *rulebook.Mark) string {
	key, _ := m.Record()
	if subject, ok := strings.CutPrefix(key, m.City+"/"); ok {
		return subject
	}
	return ""
}

// findingOf returns the record of a mark. It copies none of the city's words, because the city could not erase them there.
func findingOf(report *rulebook.Report, c *index.City, m *rulebook.Mark, told string) *declarationv1.Body {
	f := &declarationv1.Finding{
		Type: declarationv1.FindingType_FINDING_TYPE_OBLIGATION.Enum(), RuleId: &m.Rule, About: &declarationv1.FindingAbout{City: &c.ID},
		TreeSize: new(uint32(min(c.Size, math.MaxUint32))), TreeRoot: c.Root[:],
		Verdict: declarationv1.Verdict(declarationv1.Verdict_value["VERDICT_"+string(m.Verdict)]).Enum(),
	}
	orNil := func(s string) *string {
		if s == "" {
			return nil
		}
		return &s
	}
	f.About.Subject, f.DueOn, f.NotifiedOn = orNil(subjectOf(m)), orNil(m.DueOn), orNil(told)
	return findingBody(report, f)
}

// claim says in words what the fields of a finding say. Only those fields can be checked.
func claim(book *rulebook.Book, f *declarationv1.Finding) string {
	if f.GetType() == declarationv1.FindingType_FINDING_TYPE_SCORECARD {
		return "The scores of " + f.GetAsOf() + "."
	}
	if f == nil {
		return "Its text can't be read."
	}
	title := "a rule"
	if rule := book.Rule(f.GetRuleId()); rule != nil {
		title = rule.Title
	}
	about := strings.TrimSpace(f.GetAbout().GetCity() + " " + f.GetAbout().GetSubject())
	return fmt.Sprintf("%s, %s (%s): %s.", about, title, f.GetRuleId(), words.English().EnumName(f.GetVerdict().String()))
}

// ownNote returns a finding's note if it says anything else than its claim.
func ownNote(book *rulebook.Book, rec *index.Record) string {
	f := rec.Body.GetFinding()
	for _, t := range f.GetNote().GetTexts() {
		if t.GetValue() != claim(book, f) {
			return t.GetValue()
		}
	}
	return ""
}

func findingBody(report *rulebook.Report, f *declarationv1.Finding) *declarationv1.Body {
	f.AsOf = &report.Day
	f.Note = &declarationv1.LocalizedText{Texts: []*declarationv1.Text{{Lang: new("en"), Value: new(claim(report.Book, f))}}}
	f.RulesetSha256, _ = hex.DecodeString(report.Book.Hash) // It is hex.
	return &declarationv1.Body{Language: new("en"), Record: &declarationv1.Body_Finding{Finding: f}}
}

// eachFinding calls f with every finding that fits a query.
func eachFinding(ctx context.Context, v *index.View, q index.FindingQuery, f func(*index.Record) error) error {
	for total := 1; q.Offset < total; q.Offset += index.MaxLimit {
		v.Release()
		page, n, err := v.Findings(ctx, q)
		if total = n; err != nil {
			return err
		}
		for _, rec := range page {
			if err := f(rec); err != nil {
				return err
			}
		}
	}
	return nil
}

// recordOf returns the newest revision of a record of a kind.
func recordOf(ctx context.Context, v *index.View, key string, kind declaration.Kind) (*index.Record, error) {
	rec, err := v.Record(ctx, key)
	if errors.Is(err, index.ErrNotFound) || err == nil && (rec.Subject.Kind != kind || rec.Body == nil) {
		return nil, app.Usage(fmt.Errorf("the register has no readable %s %q", kind, key), "cityproof findings list shows findings and disputes, named like xx-secretariat/fin/3")
	}
	return rec, err
}
