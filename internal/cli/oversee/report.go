package oversee

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/yearly"
)

// reporter holds the flags of alliance report.
type reporter struct {
	app.Register
	lang, out            string
	pdf, asJSON, partial bool
}

// ReportCommand returns "cityproof alliance report".
func ReportCommand(a *app.App) *cobra.Command {
	var p reporter
	cmd := &cobra.Command{
		Use:   "report YEAR",
		Short: "Write the year's account of all members",
		Long: `Writes one HTML file that needs no server and prints well: what the members
declared and did, who has reported on the year, what was weakened and why, what
is overdue, and how the secretariat kept its own duties. The members' own
reports are read as of today.

Long lists are only counted. Their rows, and the scores, are written beside it
as CSV files, such as report-2026-members.csv.

The report on the current year is marked as a draft. It goes up to yesterday,
or up to now on 1 January and in an alliance whose cities have no scores yet.` + app.AboutIndex,
		Example: "  cityproof alliance report 2026 --pdf",
		Args:    cobra.ExactArgs(1),
	}
	p.SourceFlags(cmd)
	cmd.Flags().StringVar(&p.lang, "lang", "en", "`language`: "+strings.Join(words.Tags(), ", "))
	cmd.Flags().StringVarP(&p.out, "out", "o", "", "HTML `file` (default: report-YEAR.html)")
	cmd.Flags().BoolVar(&p.pdf, "pdf", false, "also print it, with an installed Chromium")
	cmd.Flags().BoolVar(&p.asJSON, "json", false, "print the same as data, and write no file")
	cmd.Flags().BoolVar(&p.partial, "partial", false, "write the file even if some log can't be read to its end")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		year := args[0]
		if _, err := time.Parse("2006", year); err != nil || year > today(a)[:4] {
			return app.Usage(fmt.Errorf("%q is not a year that has begun", year), "write it like "+today(a)[:4])
		}
		if !slices.Contains(words.Tags(), p.lang) {
			return app.Usage(fmt.Errorf("there is no language %q", p.lang), "they are "+strings.Join(words.Tags(), ", "))
		}
		p.out = cmp.Or(p.out, "report-"+year+".html")
		return use(cmd.Context(), a, &p.Register, func(r *register) error { return p.run(cmd.Context(), r, year) })
	}
	return cmd
}

func (p *reporter) run(ctx context.Context, r *register, ofYear string) error {
	accounts, err := r.judge.Year(ctx, ofYear, today(r.App), 0)
	if err != nil {
		return err
	}
	p.AsOf = accounts.Day
	card, err := r.scorecard(ctx, p.AsOf, 0, nil)
	if err != nil {
		return err
	}
	if len(card.report.Accounts) == 0 {
		return app.Usage(errors.New("the alliance had no members on "+p.AsOf), "name a later year")
	}
	if p.asJSON {
		card.SHA256 = card.report.Hash() // Programs rely on this key, also in a draft of today.
		return cmp.Or(r.printYear(ctx, p.lang, card), unjudged(card.report, ""))
	}
	if len(r.found.Gaps) > 0 && !p.partial {
		// The file is passed on without our warning, and would blame a city for what this machine could not read.
		r.Say("Wrote no report, because it could be unfair to a city. --partial writes it.")
		return nil // The register's error names the logs.
	}
	year, err := r.year(ctx, p.lang, card.report)
	if err != nil {
		return err
	}
	if err := app.WriteFile(p.out, year.File); err != nil {
		return err
	}
	r.Say("Wrote %s: %s, up to %s.", p.out, term.Count(len(card.report.Accounts), "member", "members"), p.AsOf)
	if err := writeTables(r, strings.TrimSuffix(p.out, ".html"), year.Tables); err != nil {
		return err
	}
	if year.Draft {
		r.Say("It is marked as a draft, because %s is not over.", ofYear)
	}
	if p.pdf {
		pdf := strings.TrimSuffix(p.out, ".html") + ".pdf"
		if err := app.PrintPDF(ctx, p.out, pdf); err != nil {
			return err
		}
		r.Say("Wrote %s", pdf)
	}
	return unjudged(card.report, "")
}

// writeTables writes the empty tables too, so that none of an earlier run stays beside the report.
func writeTables(r *register, stem string, tables []yearly.Table) error {
	var names []string
	for _, t := range tables {
		content, err := t.CSV()
		if err != nil {
			return err
		}
		if err := app.WriteFile(stem+"-"+t.Name+".csv", content); err != nil {
			return err
		}
		names = append(names, t.Name)
	}
	r.Say("Wrote its tables as %s-NAME.csv: %s.", stem, strings.Join(names, ", "))
	return nil
}

func (r *register) year(ctx context.Context, lang string, report *rulebook.Report) (*yearly.Report, error) {
	reg := describe.Register{Index: r.index, Now: r.Now, City: r.found.All[0].City}
	if roster := r.found.All[0].Roster; roster != nil {
		reg.Root, reg.City = roster.Root, ""
	}
	gaps := r.found.GapsByCity()
	return yearly.Make(ctx, reg, lang, report, func(city string) bool { return gaps[city] != nil })
}

// printYear prints the scorecard, the overdue duties, each member's changes by effect, and what the
// members did and answered.
func (r *register) printYear(ctx context.Context, lang string, card *scorecard) error {
	year, err := r.year(ctx, lang, card.report)
	if err != nil {
		return err
	}
	overdue, err := r.describe(ctx, card.report, card.report.Overdue())
	if err != nil {
		return err
	}
	changes, secretariat := map[string][]index.Count{}, map[string][]rulebook.Tally{}
	err = r.index.Read(ctx, card.AsOf, func(v *index.View) error {
		for _, account := range card.report.Accounts {
			counts, err := v.ChangeFacets(ctx, index.ChangeQuery{City: account.City, Copied: new(false), Since: card.AsOf[:4] + "-01-01"})
			if err != nil {
				return err
			}
			if changes[account.City] = append([]index.Count{}, counts["effect"]...); account.Secretariat {
				secretariat[account.City] = account.Tallies
			}
		}
		return nil
	})
	if err != nil {
		return err
	}
	all := map[string]any{"scorecard": card, "overdue": overdue, "changes": changes, "secretariat": secretariat, "draft": year.Draft}
	maps.Copy(all, year.Data)
	return r.PrintResult(all)
}
