package oversee

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/register/words"
)

// shows selects marks by the value of --show.
var shows = map[string]func(m rulebook.Mark, day string) bool{
	"overdue": func(m rulebook.Mark, _ string) bool { return m.Verdict == rulebook.Overdue },
	"due":     func(m rulebook.Mark, day string) bool { return m.Owed(day) },
	"failed":  func(m rulebook.Mark, _ string) bool { return m.Verdict.Failed() },
	"all":     func(rulebook.Mark, string) bool { return true },
}

// finder holds the flags of findings.
type finder struct {
	app.Register
	city, rule, show string
	asJSON           bool
}

func findingsCommand(a *app.App) *cobra.Command {
	var f finder
	cmd := &cobra.Command{
		Use:   "findings",
		Short: "Show who owes what, by the alliance's rules",
		Long: `Runs the rule book on the signed records, and lists what is overdue. --show due
adds what falls due later, and --show failed lists all that costs points.

To hold a city to it, the secretariat first runs findings tell, and 14 days
later findings publish. The city can dispute a published finding, and the
secretariat must answer within 30 days.` + app.AboutIndex,
		Example: "  cityproof findings\n  cityproof findings --city nl-kanaalstad --show due\n  cityproof findings --rule O-01 --show failed --as-of 2026-06-30",
		Args:    cobra.NoArgs,
	}
	f.Flags(cmd)
	cmd.Flags().StringVar(&f.city, "city", "", "only the member with this `id`")
	cmd.Flags().StringVar(&f.rule, "rule", "", "only the rule with this `id`, such as O-01")
	cmd.Flags().StringVar(&f.show, "show", "overdue", "`which` marks: overdue, due, failed or all")
	cmd.Flags().BoolVar(&f.asJSON, "json", false, "print JSON, with the entries that each mark rests on")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if shows[f.show] == nil {
			return app.Usage(fmt.Errorf("unknown --show %q", f.show), "give overdue, due, failed or all")
		}
		f.Narrow(f.city, local.Marks)
		f.Repeatable = true
		return use(cmd.Context(), a, &f.Register, func(r *register) error { return f.run(cmd.Context(), r) })
	}
	cmd.AddCommand(tellCommand(a), publishCommand(a), listCommand(a), verifyCommand(a), disputeCommand(a), answerCommand(a), probeCommand(a))
	return cmd
}

func (f *finder) run(ctx context.Context, r *register) error {
	report, err := r.judge.Report(ctx, f.AsOf, 0)
	if err != nil {
		return err
	}
	if err := cmp.Or(r.checkCity(ctx, f.AsOf, f.city), checkRule(report.Book, f.rule)); err != nil {
		return err
	}
	var cities []string
	for _, account := range report.Accounts {
		if cmp.Or(f.city, account.City) == account.City {
			cities = append(cities, account.City)
		}
	}
	marks, err := r.judge.Marks(ctx, f.AsOf, cities, f.rule, 0)
	if err != nil {
		return err
	}
	hidden := 0
	marks = slices.DeleteFunc(marks, func(m rulebook.Mark) bool {
		shown := shows[f.show](m, report.Day)
		if !shown && m.Verdict.Failed() {
			hidden++
		}
		return !shown
	})
	if slices.SortFunc(marks, rulebook.ByUrgency); f.show == "due" {
		slices.SortFunc(marks, rulebook.ByDate)
	}
	told, err := r.describe(ctx, report, marks)
	if err != nil {
		return err
	}
	if f.asJSON {
		return cmp.Or(r.PrintResult(map[string]any{"as_of": report.Day, "rule_book": report.Book.Hash, "marks": told}), unjudged(report, f.city))
	}
	for _, m := range told {
		m.print(r.App, report.Day)
	}
	r.Say("%s shown, as of %s.", term.Count(len(told), "mark", "marks"), report.Day)
	if hidden > 0 {
		r.Say("%s not met either: add --show failed.", term.Count(hidden, "other check is", "other checks are"))
	}
	return unjudged(report, f.city)
}

// toldMark is a mark with its words and its entries.
type toldMark struct {
	rulebook.Mark
	Duty    string  `json:"duty"`
	Name    string  `json:"name,omitempty"` // of the record
	RestsOn []entry `json:"rests_on"`
}

type entry struct {
	Record   string `json:"record"`
	Revision uint32 `json:"revision"`
	Index    uint64 `json:"entry"`
	Leaf     string `json:"leaf"`
}

func (r *register) describe(ctx context.Context, report *rulebook.Report, marks []rulebook.Mark) ([]toldMark, error) {
	out := []toldMark{}
	err := r.index.Read(ctx, report.Day, func(v *index.View) error {
		for _, m := range marks {
			v.Release()
			records, err := v.ByID(ctx, m.Because...)
			if err != nil {
				return err
			}
			told := toldMark{Mark: m, Duty: titleOf(report.Book, m.Rule), RestsOn: []entry{}}
			for _, rec := range records {
				if key, _ := m.Record(); rec.Key() == key {
					told.Name = rec.Name
				}
				told.RestsOn = append(told.RestsOn, entry{rec.Key(), rec.Revision, rec.Index, rec.Leaf.String()})
			}
			out = append(out, told)
		}
		return nil
	})
	return out, err
}

func titleOf(book *rulebook.Book, id string) string {
	if rule := book.Rule(id); rule != nil {
		return rule.Title
	}
	return "(no such rule)"
}

// state says how late or how near a mark is, or else its verdict.
func state(m *rulebook.Mark, day string) string {
	switch days := rulebook.DaysBetween(day, m.DueOn); {
	case m.Verdict == rulebook.Overdue:
		return term.Count(-days, "day late", "days late")
	case m.Verdict.Failed():
	case m.DueOn == day:
		return "due today"
	case m.DueOn > day:
		return "in " + term.Count(days, "day", "days")
	}
	return verdictWords(m.Verdict)
}

func verdictWords(v rulebook.Verdict) string { return words.English().EnumName("VERDICT_" + string(v)) }

func (m *toldMark) print(a *app.App, day string) {
	line := func(head, text string) { hang(a, term.Padded(head, 16), term.Line(text)) }
	line(state(&m.Mark, day), fmt.Sprintf("%s: %s (%s)", m.City, m.Duty, m.Rule))
	about := strings.TrimSpace(strings.TrimPrefix(m.About, m.City+"/") + " " + term.Clip(m.Name, 180))
	if about != "" || m.DueOn != "" {
		line(m.DueOn, about)
	}
	a.Say("")
}
