package check

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

func searchCommand(a *app.App) *cobra.Command {
	var s searcher
	cmd := &cobra.Command{
		Use:   "search [WORD…]",
		Short: "Find records of all cities by words and facets",
		Long: "Lists the standing records that have all the words, in any script. A word also finds its other\n" +
			"spellings and its compounds, a record's city, type, status or address, and a watched\n" +
			"technology's other names. An everyday word is also searched in other languages.\n" +
			"Words in quotation marks must occur whole and in their order;\n" +
			"write '\"number plate\"' so that the shell keeps the marks.\n\n" +
			term.Hang("Facets: ", strings.Join(index.FacetNames(), ", "), 80) + app.AboutIndex,
		Example: "  cityproof search camera --where identifiable=YES\n  cityproof search --where 'watch=face recognition' --count city",
	}
	s.SkipIdle = true
	s.Flags(cmd)
	cmd.Flags().StringVar(&s.city, "city", "", "only the city with this `id`")
	cmd.Flags().StringVar(&s.kind, "kind", "", "only this `kind`: mem, dep, use, asm, com, svc, not, fin")
	cmd.Flags().StringArrayVar(&s.where, "where", nil, "only records with this `facet=value` (repeatable)")
	cmd.Flags().StringSliceVar(&s.count, "count", nil, "also count the values of these `facets`")
	cmd.Flags().IntVar(&s.limit, "limit", 20, "show at most `n` records; 0 for all")
	cmd.Flags().BoolVar(&s.asJSON, "json", false, "print JSON")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		q, err := s.query(args)
		if err != nil {
			return err
		}
		for _, w := range s.where {
			if _, value, _ := strings.Cut(w, "="); value == "" {
				a.NoteIdle("where "+w, "its value is empty")
			}
		}
		readValues(a, q.Filter)
		if s.Repeatable = true; !s.needsOthers(q) {
			s.Narrow(s.city, local.Records)
		}
		return s.View(cmd.Context(), a, func(v *index.View) error { return s.run(cmd.Context(), a, v, q) })
	}
	return cmd
}

type searcher struct {
	app.Register
	city, kind   string
	where, count []string
	limit        int
	asJSON       bool
}

func (s *searcher) query(typed []string) (index.Query, error) {
	q := index.Query{Text: strings.Join(typed, " "), Filter: map[string][]string{}, Order: index.Best}
	kind, err := readKind(s.kind)
	for _, w := range append([]string{"kind=" + string(kind), "city=" + s.city}, s.where...) {
		facet, value, ok := strings.Cut(w, "=")
		if !ok {
			return q, app.Usage(fmt.Errorf("--where %q has no value", w), "write it like --where identifiable=YES; --count FACET lists the values")
		}
		if value != "" {
			q.Filter[facet] = append(q.Filter[facet], value)
		}
	}
	return q, err
}

// needsOthers reports whether the answer may depend on another log than that of --city. What a word
// finds, and in which order, depends on how common it is in all logs. So does an organisation's name.
func (s *searcher) needsOthers(q index.Query) bool {
	isAsked := func(facet string) bool { return q.Filter[facet] != nil || slices.Contains(s.count, facet) }
	return q.Text != "" || len(q.Filter["city"]) != 1 || slices.ContainsFunc([]string{"organisation", "party", "vendor", "accountable"}, isAsked)
}

// readValues spells a filter's values as the index does, and names those that no record can have.
// That is no error, because programs rely on the exit code of an empty list.
func readValues(a *app.App, filter map[string][]string) {
	for _, facet := range slices.Sorted(maps.Keys(filter)) {
		for i, typed := range filter[facet] {
			if value, ok := index.ReadFacetValue(facet, typed); ok {
				filter[facet][i] = value
				continue
			}
			possible := cmp.Or(strings.Join(index.FacetValues(facet), ", "), "months such as 2026-05")
			a.Note("%q is not a possible value of %s. Possible values: %s.", typed, facet, possible)
		}
	}
}

// listed identifies a revision in the JSON of search, changes and diff.
type listed struct {
	Record   string    `json:"record"`
	Revision uint32    `json:"revision"`
	Index    uint64    `json:"index"`
	Leaf     string    `json:"leaf"`
	LoggedAt time.Time `json:"logged_at"`
	Pending  bool      `json:"time_pending,omitempty"`
	Name     string    `json:"name"`

	BodyState index.BodyState `json:"body_state"`
}

func listedOf(r *index.Record) listed {
	out := listed{r.Key(), r.Revision, r.Index, r.Leaf.String(), r.LoggedAt, r.Pending, r.Name, r.BodyState}
	if r.BodyState == index.TooLarge {
		out.BodyState = index.Held
	}
	return out
}

type hit struct {
	listed
	Facets map[string][]string `json:"facets"`
}

// rowLimit turns the value of --limit into a number of rows.
func rowLimit(limit int) int { return cmp.Or(max(limit, 0), math.MaxInt) }

func (s *searcher) run(ctx context.Context, a *app.App, v *index.View, q index.Query) error {
	if _, err := app.CityNames(ctx, v, words.English(), s.city); err != nil {
		return err
	}
	counts, err := v.Facets(ctx, q, s.count...)
	if err != nil {
		return err
	}
	hits, total := []hit{}, 1
	for limit := rowLimit(s.limit); len(hits) < min(total, limit); {
		var page []*index.Record
		q.Offset, q.Limit = len(hits), limit-len(hits)
		if page, total, err = v.Records(ctx, q); err != nil {
			return err
		}
		for _, r := range page {
			facets, err := v.Answers(ctx, r)
			if err != nil {
				return err
			}
			hits = append(hits, hit{listedOf(r), facets})
		}
	}
	meant, err := v.Suggest(ctx, q, total)
	if err != nil {
		return err
	}
	if s.asJSON {
		out := map[string]any{"as_of": v.Day, "total": total, "records": hits, "counts": counts}
		if meant != "" {
			out["did_you_mean"] = meant
		}
		return a.PrintResult(out)
	}
	rows := [][]string{{"RECORD", "IDENTIFIES", "NAME"}}
	for _, h := range hits {
		if h.BodyState != index.Held {
			h.Name = "(" + strings.ToLower(string(h.BodyState)) + ")"
		} else if slices.Contains(h.Facets["provenance"], string(declaration.ImportedByOthers)) {
			h.Name = "(copied) " + h.Name
		}
		identifies := strings.ReplaceAll(strings.ToLower(strings.Join(h.Facets["identifiable"], "")), "_", " ")
		clues := declaration.CluesIn(declaration.Provenance(cmp.Or(h.Facets["provenance"]...)))
		if identifies == "not said" && clues.Said() != declaration.NotSaid {
			identifies = "not coded"
		}
		rows = append(rows, []string{h.Record, identifies, term.Clip(term.Line(h.Name), 80)})
	}
	if len(hits) > 0 {
		term.Table(a.Out, rows, a.Width())
	}
	for _, facet := range s.count {
		a.Say("\nBy %s:", facet)
		for _, c := range counts[facet] {
			a.Say("%6d  %s", c.N, term.Line(c.Value))
		}
	}
	sayTotal(a, len(hits), total, "record", v.Day)
	if meant != "" {
		a.Say("Did you mean: %s", term.Line(meant))
	}
	return sayOtherWords(ctx, a, v, q)
}

// sayOtherWords names the words that have found records besides the typed ones.
func sayOtherWords(ctx context.Context, a *app.App, v *index.View, q index.Query) error {
	w, err := v.Widening(ctx, q)
	var others []string
	for _, word := range w.Words {
		others = append(others, word.Text)
	}
	if others != nil {
		a.Say("Also searched for: %s", strings.Join(others, ", "))
	}
	return err
}

// sayTotal ends a list.
func sayTotal(a *app.App, shown, total int, noun, day string) {
	switch all := term.Count(total, noun, noun+"s"); {
	case total == 0:
		a.Say("No %s fits, as of %s.", noun, day)
	case shown < total:
		a.Say("\n%d of %s, as of %s. --limit 0 shows all.", shown, all, day)
	default:
		a.Say("\n%s, as of %s.", all, day)
	}
}
