package oversee

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/answers/commitment"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/spreadsheet"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

type commitmentLister struct {
	app.Register
	commitment.Query
	city, lang, out string
	asJSON          bool
}

func commitmentsCommand(a *app.App) *cobra.Command {
	var l commitmentLister
	cmd := &cobra.Command{
		Use:   "commitments [CITY | CITY/SUBJECT]",
		Short: "List what cities have promised, and whether they kept it",
		Long: `Lists every commitment in its city's words, by due date, with its states:

  overdue       by the rules, its date has passed or its certificate expired
  withdrawn     the city has withdrawn or abandoned it
  contradicted  the city has declared a system that it rules out
  unknown       a text is erased or unreadable, or its log could not be judged
  short         the city calls it done, and its own figure misses the target
  kept          the city reports it as done with a document, or is certified
  weakened      a revision has promised less
  open          none of the above
  late          it was reported as met only after its date
  erased        an earlier version is erased, and can't be compared

Several can hold at once. In a file, "state" has the first and "states" all.` + app.AboutIndex,
		Example: "  cityproof commitments --state overdue,weakened\n  cityproof commitments --city nl-kanaalstad --until 2027-12-31 --out due.xlsx",
		Args:    cobra.MaximumNArgs(1),
	}
	l.Flags(cmd)
	cmd.Flags().StringVar(&l.city, "city", "", "only the city with this `id`")
	cmd.Flags().StringSliceVar(&l.States, "state", nil, "only those with one of these `states`")
	cmd.Flags().StringVar(&l.Since, "since", "", "only those due on this `day` or later")
	cmd.Flags().StringVar(&l.Until, "until", "", "only those due on this `day` or earlier")
	cmd.Flags().StringVar(&l.lang, "lang", "en", "`language`: "+strings.Join(words.Tags(), ", "))
	cmd.Flags().StringVar(&l.out, "out", "", "write the list to this .csv or .xlsx `file`")
	cmd.Flags().BoolVar(&l.asJSON, "json", false, "print JSON")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		ctx := cmd.Context()
		if err := l.readFlags(args); err != nil {
			return err
		}
		return use(ctx, a, &l.Register, func(r *register) error {
			report, err := r.judge.Report(ctx, l.AsOf, 0, l.Cities...)
			if err != nil {
				return err
			}
			reg := describe.Register{Index: r.index, Now: a.Now}
			if h := r.found.Heads; h != nil {
				reg.Root, reg.Roster = h.Roster.Root, func() *roster.Roster { return h.Roster }
			}
			err = reg.Read(ctx, l.lang, report.Day, func(rd *describe.Reader) error { return l.run(ctx, a, rd.LinkingTo(l.AsOf), report) })
			return cmp.Or(err, unjudged(report, l.city))
		})
	}
	return cmd
}

// readFlags refuses values that would give an empty list by mistake, and completes the query.
func (l *commitmentLister) readFlags(args []string) error {
	for _, key := range args {
		city, subject, _ := strings.Cut(key, "/")
		if cmp.Or(l.city, city) != city || subject != "" && !strings.HasPrefix(subject, "com/") {
			return app.Usage(fmt.Errorf("%q is no commitment, or --city names another city", key), "name one city, or one commitment like nl-kanaalstad/com/1")
		}
		if l.city = city; subject != "" {
			l.Key = key
		}
	}
	l.Repeatable = true
	if l.Narrow(l.city, local.Marks); l.city != "" {
		l.Cities = []string{l.city}
	}
	for i, typed := range l.States {
		if l.States[i] = strings.ToLower(strings.TrimSpace(typed)); !slices.Contains(commitment.States(), l.States[i]) {
			return app.Usage(fmt.Errorf("unknown state %q", typed), "the states are "+strings.Join(commitment.States(), ", "))
		}
	}
	for _, day := range []string{l.Since, l.Until} {
		if _, err := time.Parse(time.DateOnly, day); day != "" && err != nil {
			return app.Usage(fmt.Errorf("%q is not a day", day), "write --since and --until like 2026-12-31")
		}
	}
	switch {
	case l.Until != "" && l.Until < l.Since:
		return app.Usage(errors.New("the period ends before it begins"), "swap the days of --since and --until")
	case !slices.Contains(words.Tags(), l.lang):
		return app.Usage(fmt.Errorf("unknown language %q", l.lang), "the languages are "+strings.Join(words.Tags(), ", "))
	case l.out != "" && l.format() != ".csv" && l.format() != ".xlsx":
		return app.Usage(fmt.Errorf("the name %q ends in no known format", l.out), "give --out FILE.csv or FILE.xlsx; --json prints JSON")
	}
	return nil
}

func (l *commitmentLister) format() string { return strings.ToLower(filepath.Ext(l.out)) }

func (l *commitmentLister) run(ctx context.Context, a *app.App, rd *describe.Reader, report *rulebook.Report) error {
	v, lang := rd.View, rd.Language
	names, err := app.CityNames(ctx, v, lang, l.city)
	if err != nil {
		return err
	}
	all, err := commitment.List(ctx, v, report, l.Query)
	if err != nil {
		return err
	}
	rows := make([]*commitment.Row, len(all))
	for i, c := range all {
		if cmp.Or(names[c.City].String(), c.City) == c.City {
			names[c.City] = describe.NameFromID(c.City)
		}
		if rows[i], err = c.Tell(ctx, v, lang, names[c.City]); err != nil {
			return err
		}
		if left := describe.Departure(rd, c.City); left != nil {
			rows[i].Notes = append(rows[i].Notes, left)
		}
	}
	total := fmt.Sprintf("%s, as of %s", term.Count(len(rows), "commitment", "commitments"), v.Day)
	if l.out != "" {
		if err := durable.Replace(l.out, 0o644, func(w io.Writer) error { return l.writeTable(w, rows, total) }); err != nil {
			return err
		}
	}
	switch {
	case l.asJSON:
		return a.PrintResult(map[string]any{"as_of": v.Day, "total": len(rows), "commitments": commitmentObjects(rows)})
	case l.out != "":
		a.Say("%s, in %s", total, l.out)
	default:
		for _, r := range rows {
			printCommitment(a, lang, r)
		}
		a.Say("%s.", total)
	}
	return nil
}

func printCommitment(a *app.App, lang *words.Language, r *commitment.Row) {
	head := fmt.Sprintf("%s, revision %d: %s", r.Key, r.Record.Revision, strings.Join(r.States, ", "))
	if r.DueOn != "" {
		head += "; due " + cmp.Or(r.Promised, r.DueOn)
	}
	if r.ReplacedBy != "" {
		head += "; replaced by " + r.ReplacedBy
	}
	say(a, "%s", head)
	hang(a, "  ", term.Line(r.Text.String()))
	for _, note := range r.Notes {
		hang(a, "  - ", term.Line(note.String()))
	}
	if r.Change != nil {
		hang(a, "  - ", term.Line(lang.Text("pages.pair", "name", lang.Say("pages.version", "version", r.WeakenedIn), "value", r.Change)))
	}
	a.Say("")
}

func commitmentObjects(rows []*commitment.Row) []map[string]any {
	columns, out := commitment.Columns(), make([]map[string]any, len(rows))
	for i, r := range rows {
		out[i] = map[string]any{}
		for j, cell := range r.Cells() {
			out[i][columns[j]] = cell
		}
	}
	return out
}

func (l *commitmentLister) writeTable(w io.Writer, rows []*commitment.Row, title string) error {
	table := make([][]any, len(rows))
	for i, r := range rows {
		table[i] = r.Cells()
		for j, cell := range table[i] {
			if text, ok := cell.(string); ok {
				table[i][j] = term.Printable(text)
			}
		}
	}
	if l.format() == ".csv" {
		return spreadsheet.WriteAll(spreadsheet.NewCSV(w, commitment.Columns(), spreadsheet.ForSpreadsheets), table)
	}
	lines := []string{title}
	for _, filter := range [][2]string{{"City", l.city}, {"State", strings.Join(l.States, ", ")}, {"Due from", l.Since}, {"Due until", l.Until}} {
		if filter[1] != "" {
			lines = append(lines, filter[0]+": "+filter[1])
		}
	}
	about := spreadsheet.About{RowsName: "Data", Name: "Source", Lines: func() []string { return lines }}
	return spreadsheet.WriteAll(spreadsheet.NewWorkbook(w, commitment.Columns(), about), table)
}
