package oversee

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/words"
)

func scoresCommand(a *app.App) *cobra.Command {
	var source app.Register
	var city string
	var principle int
	var asJSON bool
	cmd := &cobra.Command{
		Use:   "scores",
		Short: "Compute the scorecard, and compare it with the published one",
		Long: `Prints the weighted share of checks that each city meets, by principle. With
--city it shows each rule's part in one score.

A past day gives the same scores on every machine. If members have published a
scorecard of that day, this says whether it is the same; the exit code is 1 if
the secretariat's is not.` + app.AboutIndex,
		Example: "  cityproof scores --as-of 2026-09-30\n  cityproof scores --city nl-kanaalstad --principle 1",
		Args:    cobra.NoArgs,
	}
	source.SkipIdle = true
	source.Flags(cmd)
	cmd.Flags().StringVar(&city, "city", "", "explain the score of the city with this `id`")
	cmd.Flags().IntVar(&principle, "principle", 0, "`n`: one of the table's five scores, counted from the left; 0 all")
	cmd.Flags().BoolVar(&asJSON, "json", false, "print JSON; points are hundredths of a percent")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		ctx := cmd.Context()
		if principle < 0 || principle > rulebook.Principles {
			return app.Usage(fmt.Errorf("there is no principle %d", principle), "give 0 to 5")
		}
		source.Only(city)
		return use(ctx, a, &source, func(r *register) error {
			if err := r.checkCity(ctx, source.AsOf, city); err != nil {
				return err
			}
			card, err := r.scorecard(ctx, source.AsOf, principle, slices.DeleteFunc([]string{city}, func(id string) bool { return id == "" }))
			switch {
			case err != nil:
				return err
			case asJSON:
				err = a.PrintResult(card)
			case city != "":
				card.explain(a, city, principle)
			default:
				card.print(a)
			}
			return cmp.Or(err, card.disagreement, unjudged(card.report, city))
		})
	}
	cmd.AddCommand(publishScoresCommand(a))
	return cmd
}

// Score implements check.Scorer.
func Score(ctx context.Context, a *app.App, source *app.Register, members []string) (scores any, say func(), err error) {
	start := time.Now()
	if len(members) == 1 {
		source.Only(members[0])
	}
	err = use(ctx, a, source, func(r *register) error {
		indexed := time.Now()
		card, err := r.scorecard(ctx, source.AsOf, 0, members)
		if err != nil {
			return err
		}
		a.Note("Building the index took %.1f s, and running the rules %.1f s.", indexed.Sub(start).Seconds(), time.Since(indexed).Seconds())
		scores, say = card, func() {
			card.print(a)
			a.Say("")
		}
		return card.disagreement
	})
	return scores, say, err
}

// scorecard is the scores of one day.
type scorecard struct {
	AsOf     string `json:"as_of"`
	RuleBook string `json:"rule_book"`
	// SHA256 is empty for today, whose scores can still change.
	SHA256 string `json:"sha256,omitempty"`
	// Columns names the scores of a city, if the book has names of its own for them.
	Columns   []string    `json:"column_names,omitempty"`
	Cities    []cityScore `json:"cities"`
	Published []recount   `json:"published"`

	report       *rulebook.Report
	disagreement error // with the secretariat's scorecard
}

type cityScore struct {
	City     string            `json:"city"`
	Rank     int               `json:"rank,omitempty"`
	Unranked string            `json:"not_ranked,omitempty"`
	Scores   []rulebook.Score  `json:"scores"` // for all principles, and then for each; none if they are void or unknown
	Rules    []rulebook.Tally  `json:"rules"`
	Overdue  int               `json:"overdue"`
	Digest   string            `json:"marks_sha256,omitempty"`
	TreeSize uint64            `json:"tree_size"`
	TreeRoot string            `json:"tree_root"`
	NewUntil string            `json:"new_until,omitempty"` // the last day on which it is a new member
	Sharing  int               `json:"rank_shared_by,omitempty"`
	Conduct  *rulebook.Conduct `json:"conduct,omitempty"`
}

// recount is a published scorecard of the same day.
type recount struct {
	Finding string `json:"finding"`
	Same    bool   `json:"same"`
}

func newScorecard(report *rulebook.Report) *scorecard {
	card := &scorecard{AsOf: report.Day, RuleBook: report.Book.Hash, Cities: []cityScore{}, Published: []recount{}, report: report}
	for i := 0; i <= rulebook.Principles && report.Book.NamesColumns(); i++ {
		card.Columns = append(card.Columns, card.column(i))
	}
	return card
}

// scorecard computes the scores of some cities, or of all, in the order of a principle.
func (r *register) scorecard(ctx context.Context, day string, principle int, cities []string) (*scorecard, error) {
	card, err := r.count(ctx, day, principle, cities)
	if err == nil && len(r.found.Gaps) > 0 {
		card.withoutRanks(r.App, r.whyIncomplete())
	}
	return card, err
}

// count is like scorecard, and keeps the ranks also if some logs have gaps.
func (r *register) count(ctx context.Context, day string, principle int, cities []string) (*scorecard, error) {
	report, err := r.judge.Report(ctx, day, 0)
	if err != nil {
		return nil, err
	}
	card := newScorecard(report)
	var published []*index.Record
	secretariats := map[string]bool{}
	err = r.index.Read(ctx, "", func(v *index.View) error {
		all, err := v.Cities(ctx)
		heads := map[string]index.City{}
		for _, c := range all {
			heads[c.ID], secretariats[c.ID] = c, c.Secretariat
		}
		for _, p := range report.Scorecard(principle) {
			if len(cities) == 0 || slices.Contains(cities, p.City) {
				card.Cities = append(card.Cities, scoreOf(p, heads[p.City]))
			}
		}
		if err == nil && report.Day < today(r.App) {
			card.SHA256 = report.Hash()
			published, _, err = v.Findings(ctx, index.FindingQuery{ScorecardOf: report.Day})
		}
		return err
	})
	for _, rec := range published {
		card.Published = append(card.Published, recount{rec.Key(), hex.EncodeToString(rec.Body.GetFinding().GetScorecardSha256()) == card.SHA256})
		if secretariats[rec.City] && card.disagreement == nil {
			card.disagreement = r.compareScorecard(ctx, report, rec)
		}
	}
	return card, err
}

func scoreOf(p rulebook.Place, head index.City) cityScore {
	c := cityScore{p.City, p.Rank, p.Unranked, []rulebook.Score{}, append([]rulebook.Tally{}, p.Tallies...), p.Overdue, p.Digest, head.Size, head.Root.String(), p.NewUntil, p.Sharing, nil}
	if p.Overall != nil {
		c.Conduct = &p.Conduct
	}
	for principle := 0; principle <= rulebook.Principles && p.Judged() && p.HasScore(); principle++ {
		c.Scores = append(c.Scores, p.Score(principle))
	}
	return c
}

func (c *scorecard) column(principle int) string {
	return term.Line(c.report.Book.SayColumn(words.English(), principle).String())
}

func whyUnranked(code string) string {
	if id := "duties.unranked." + code; words.English().Has(id) {
		return words.English().Text(id)
	}
	return term.Line(code)
}

// whyIncomplete names the kind of the gaps. Those of the registry say what they are, such as an expired root.json.
func (r *register) whyIncomplete() string {
	const unread = "not every log could be read to its end"
	var why []string
	if h := r.found.Heads; h != nil {
		why = slices.Clone(h.Registry.Reasons)
	}
	if len(r.found.Gaps) > len(why) {
		why = append(why, unread)
	}
	return term.Line(strings.Join(why, ", and "))
}

// withoutRanks takes out what would blame a city for what this machine could not read.
func (c *scorecard) withoutRanks(a *app.App, why string) {
	a.Note("%s", a.Fit("warning: "+why+". So nobody is ranked, and a score may be too low or too high."))
	for i := range c.Cities {
		if c.Cities[i].Rank, c.Cities[i].Sharing = 0, 0; c.Cities[i].Unranked == rulebook.SilentLog {
			c.Cities[i].Unranked = ""
		}
	}
	slices.SortFunc(c.Cities, func(x, y cityScore) int { return strings.Compare(x.City, y.City) })
}

func (c *scorecard) print(a *app.App) {
	rows := [][]string{{"", "", "all", "priv.", "secur.", "stand.", "prom.", "fair.", "checks"}}
	var legend []string
	for i, name := range c.Columns { // They are too long for heads, so they get the numbers of --principle.
		if rows[0][2+i] = name; i > 0 || c.report.Book.RanksDuties() {
			rows[0][2+i] = fmt.Sprintf("(%d)", i)
			legend = append(legend, rows[0][2+i]+" "+name)
		}
	}
	for _, city := range c.Cities {
		row := []string{"", city.City}
		if city.Rank > 0 {
			row[0] = strconv.Itoa(city.Rank)
		}
		if city.Sharing > 1 && city.Conduct != nil {
			row[0] += fmt.Sprintf(" (%d)", city.Sharing)
		}
		for _, s := range city.Scores {
			if row = append(row, "-"); s.Checks > 0 {
				row[len(row)-1] = fmt.Sprintf("%4s", c.report.Book.SayScore(words.English(), s))
			}
		}
		if len(city.Scores) > 0 {
			rows = append(rows, append(row, strconv.Itoa(city.Scores[0].Checks)))
		}
	}
	a.Say("Scores as of %s, rounded down\n", c.AsOf)
	if len(rows) > 1 || legend == nil { // Where all members are new, there is no table.
		term.Columns(a.Out, rows)
		a.Say("")
		for _, line := range legend {
			a.Say("%s", line)
		}
	}
	if ranking := c.report.Book.SayRanking(words.English()); ranking != nil && len(rows) > 1 {
		say(a, "%s Brackets after a rank say how many share it.", term.Line(ranking.String()))
	}
	c.printCaveats(a)
	c.printVoid(a)
	c.printNewMembers(a)
	c.printHashes(a)
}

// printVoid explains the ranks that are missing between the others.
func (c *scorecard) printVoid(a *app.App) {
	var void []words.Phrase
	for _, city := range c.report.Gaps() {
		void = append(void, words.Plain(city))
	}
	if void != nil {
		say(a, "%s", rulebook.SayVoid(words.English(), void))
	}
}

// printNewMembers shows how far the cities are that have no score yet.
func (c *scorecard) printNewMembers(a *app.App) {
	rows := [][]string{{"new member", "checks met so far"}}
	for _, city := range c.Cities {
		if s := c.report.Account(city.City).Score(0); city.NewUntil != "" {
			rows = append(rows, []string{city.City, fmt.Sprintf("%d of %d", s.Met, s.Checks)})
		}
	}
	if len(rows) > 1 {
		a.Say("")
		term.Columns(a.Out, rows)
		a.Say("")
		say(a, "%s --city shows the rules.", words.English().Text("round.so_far.note"))
	}
}

func (c *scorecard) printCaveats(a *app.App) {
	var unchecked, newcomers []string
	for _, city := range c.Cities {
		if counts := c.report.Book.SayConduct(words.English(), c.report.Account(city.City)); counts != nil {
			hang(a, city.City+": ", rulebook.InOneLine(counts).String())
		}
		if city.NewUntil != "" {
			newcomers = append(newcomers, city.City+" after "+term.Line(city.NewUntil))
		} else if city.Unranked != "" {
			say(a, "%s is not ranked: %s.", city.City, whyUnranked(city.Unranked))
		} else if c.report.Unchecked(c.report.Account(city.City)) {
			unchecked = append(unchecked, city.City)
		}
	}
	if newcomers != nil {
		say(a, "New members get their first score later: %s.", strings.Join(newcomers, ", "))
	}
	if unchecked != nil {
		say(a, "A score may be too low until the secretariat has checked the city's node. Not checked in the last year: %s.", strings.Join(unchecked, ", "))
	}
}

func (c *scorecard) printHashes(a *app.App) {
	a.Say("rule book  %s", c.RuleBook)
	if c.SHA256 == "" {
		a.Say("Today's scores can still change. To compare with others, give --as-of.")
		return
	}
	a.Say("scorecard  %s", c.SHA256)
	if len(c.Published) == 0 {
		a.Say("No scorecard is published for this day, so compare the hashes yourself.")
	}
	for _, p := range c.Published {
		a.Say("%s has %s.", p.Finding, map[bool]string{true: "the same scorecard", false: "ANOTHER scorecard"}[p.Same])
	}
}

// explain prints each rule's part in one score.
func (c *scorecard) explain(a *app.App, city string, principle int) {
	account := cmp.Or(c.report.Account(city), &rulebook.Account{}) // A partner has none.
	s := account.Score(principle)
	c.printCaveats(a)
	if s.Checks == 0 || account.Unranked == rulebook.Forked || account.LeftNew || account.Secretariat {
		a.Say("%s has no such score as of %s.", city, c.AsOf)
		return
	}
	score := rulebook.Percent(s.Points) + "%"
	if c.report.Book.Few(s) {
		score = c.report.Book.SayScore(words.English(), s).String()
	}
	if account.HasScore() {
		a.Say("%s scores %s (%s) as of %s.\n", city, score, c.column(principle), c.AsOf)
	} else {
		a.Say("%s meets %d of %d checks (%s) as of %s.\n", city, s.Met, s.Checks, c.column(principle), c.AsOf)
	}
	rows := [][]string{{"rule", "met", "weight", "costs", ""}}
	for _, t := range account.Counting(principle) {
		rule := c.report.Book.Rule(t.Rule)
		title := rule.Title
		if rule.Principle != t.Principle { // Such a rule has a row for each principle.
			title += ": " + c.column(t.Principle)
		}
		rows = append(rows, []string{t.Rule, fmt.Sprintf("%d of %d", t.Met, t.Checks), strconv.Itoa(t.Weight), rulebook.Percent(s.Cost(t)), title})
	}
	term.Table(a.Out, rows, a.Width())
	if account.HasScore() {
		a.Say("\nThe score is the sum of each rule's percentage times its weight, %s,\ndivided by the sum of the weights, %d.", rulebook.Percent(s.Sum), s.Weight)
	}
	a.Say("The records: cityproof findings --city %s --show failed", city)
	c.printHashes(a)
}

func publishScoresCommand(a *app.App) *cobra.Command {
	var p author
	var day string
	cmd := &cobra.Command{
		Use:   "publish",
		Short: "Put a day's scorecard into your own log",
		Long: `The secretariat does this to stand by its scores. Another member does it to
confirm or contradict them with its own count.`,
		Example: "  cityproof scores publish --as-of 2026-09-30",
		Args:    cobra.NoArgs,
	}
	p.flags(cmd)
	cmd.Flags().StringVar(&day, "as-of", "", "the `day` (default: yesterday)")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		ctx := cmd.Context()
		if day = cmp.Or(day, yesterday(a)); day >= today(a) {
			return app.Usage(errors.New("others can verify only past days"), "wait until that day is over, or give --as-of "+yesterday(a)+" or earlier")
		}
		return p.use(ctx, a, func(r *register) error {
			if err := r.checkFounded(ctx, day); err != nil {
				return err
			}
			card, err := r.count(ctx, day, 0, nil) // She must see the ranks that she signs.
			if err != nil {
				return err
			}
			card.print(a)
			if len(r.found.Gaps) > 0 {
				say(a, "Warning: %s. So a score or a rank may be too low or too high.", r.whyIncomplete())
			}
			if slices.ContainsFunc(card.Published, func(c recount) bool { return c.Same && strings.HasPrefix(c.Finding, p.member+"/") }) {
				a.Say("Nothing new to publish.")
				return nil
			}
			if err := unjudged(card.report, ""); err != nil {
				say(a, "Warning: %v. Whoever can read that log will get another scorecard than yours.", err)
			}
			if err := r.printDocuments(ctx, card.report); err != nil {
				return err
			}
			d, table := finding.Scorecard(card.report)
			if err := app.WriteFile(filepath.Join(p.dir, d.Files[0].Name), table); err != nil {
				return err
			}
			a.Say("")
			return p.Publish(ctx, a, office.Composed(p.dir, "scores", day, d))
		})
	}
	return cmd
}

// printDocuments lists the files that count in the ranks.
func (r *register) printDocuments(ctx context.Context, report *rulebook.Report) error {
	documents, err := r.shared().Documents(ctx, report, words.English())
	if len(documents) == 0 || err != nil {
		return err
	}
	r.Say("\n%s:", words.English().Text("secretariat.documents"))
	for _, d := range documents {
		hang(r.App, d.Record.Key()+"@"+fmt.Sprint(d.Record.Revision)+": ",
			fmt.Sprintf("%q counts for: %s", term.Line(d.File.GetTitle()), words.Join("; ", d.Duties...)))
	}
	say(r.App, "%s cityproof show RECORD --attachments FOLDER saves them.", words.English().Text("secretariat.documents.text"))
	return nil
}

// checkFounded refuses a day before the alliance existed.
func (r *register) checkFounded(ctx context.Context, day string) error {
	if founded, err := r.index.HadMembers(ctx, day); founded || err != nil {
		return err
	}
	return app.Usage(fmt.Errorf("the alliance did not exist on %s", day), "give a later --as-of; the first scores can be published on the day after the founding")
}
