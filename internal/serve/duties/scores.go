package duties

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"

	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// silenceRule is the rule that counts the watched technologies.
const silenceRule = "O-25"

// namedRules limits ScoreRow.Unmet.
const namedRules = 3

// ScoreTable is the scorecard. Rows are the members that have a rank.
type ScoreTable struct {
	Columns  []listing.Choice
	Rows     []ScoreRow
	Unranked []ScoreRow
	New      []ScoreRow     // members that have no score yet
	Notes    []words.Phrase // what holds for many rows, said once
	Ranking  words.Phrase   // what the rank rests on, unless that is all rules
}

// Ranked returns the table without the cities that have no rank.
func (t *ScoreTable) Ranked() ScoreTable { return ScoreTable{Columns: t.Columns, Rows: t.Rows} }

// Others returns the table of the cities that have no rank.
func (t *ScoreTable) Others() ScoreTable {
	others := ScoreTable{Rows: t.Unranked}
	for _, c := range t.Columns {
		others.Columns = append(others.Columns, listing.Choice{Link: words.Link{Text: c.Text}})
	}
	return others
}

// Keep leaves only the rows of some members.
func (t *ScoreTable) Keep(members map[string]bool) {
	for _, rows := range []*[]ScoreRow{&t.Rows, &t.New, &t.Unranked} {
		*rows = slices.DeleteFunc(*rows, func(r ScoreRow) bool { return !members[r.ID] })
	}
}

// ScoreRow is one member's scores.
type ScoreRow struct {
	describe.Member
	Ranked   bool
	Rank     int
	Shared   words.Phrase // how many have that rank
	Signed   words.Phrase // the secretariat's figure, if the recount differs
	Conduct  []ConductLink
	NewUntil string       // the last day on which it is a new member, or ""
	Why      words.Phrase // it has no rank, as a part of a sentence
	Instead  words.Phrase // the same as a label, for where its score would stand
	TooLow   bool         // the secretariat has not checked its node, and that may cost it points
	Cells    []scoreCell  // all principles, and then each
	Checks   int
	Met      int          // of Checks; only for a new member
	Unmet    []words.Link // the rules that would cost a new member most
	Silent   words.Phrase
}

// ConductLink leads from a count to what it counts.
type ConductLink struct {
	rulebook.Count
	Href string
}

func conductOf(rv *Review, a *rulebook.Account) (out []ConductLink) {
	for _, c := range rv.Report.Book.SayConduct(rv.Language, a) {
		if c.Rule != "" { // Pages count a member's erased texts wherever they name it.
			out = append(out, ConductLink{c, rv.Link("/rules/"+c.Rule, "city", a.City)})
		}
	}
	return out
}

// scoreCell is one score. It has no address if no rule applies, or if the score is void.
type scoreCell struct {
	words.Link
	Name, Short words.Phrase
	Percent     int
	Few         bool // it is no percentage, so it gets no bar
	Chosen      bool
}

func shortPrinciple(rv *Review, principle int) words.Phrase {
	return rv.Report.Book.SayColumn(rv.Language, principle)
}

// ScoreRowOf puts an account into words. It marks the score of the chosen principle, or none for -1.
func ScoreRowOf(rv *Review, a *rulebook.Account, chosen int) ScoreRow {
	silence := a.Tally(silenceRule)
	row := ScoreRow{Member: rv.Member(a.City), Checks: a.Score(0).Checks, Ranked: unranked(rv, a) == ""}
	if silence.Checks > 0 {
		row.Silent = rv.Say("duties.of", "count", silence.Checks-silence.Met, "total", silence.Checks)
	}
	if row.Why = words.Own(a.Unranked, ""); !rv.Scored() {
		row.Why = rv.Say("look.unscored.why")
	} else if rv.Has("duties.unranked." + a.Unranked) {
		row.Why = rv.Say("duties.unranked." + a.Unranked)
	}
	if row.Instead = rv.Say("duties.not_ranked", "why", row.Why); rv.Scored() && a.NewUntil != "" {
		row.NewUntil, row.Instead = a.NewUntil, rv.Say("trend.new", "date", rv.Date(a.NewUntil))
	}
	row.Conduct = conductOf(rv, a)
	row.TooLow = rv.Scored() && rv.Report.Unchecked(a)
	for principle := range 1 + rulebook.Principles {
		cell := scoreCell{Link: words.Link{Text: words.Plain("–")}, Name: PrincipleName(rv, principle), Short: shortPrinciple(rv, principle)}
		if rv.Report.Book.NamesColumns() {
			cell.Name = cell.Short
		}
		if s := a.Score(principle); s.Checks > 0 && HasScore(rv, a) {
			cell.Link = words.Link{Text: rv.Report.Book.SayScore(rv.Language, s),
				Href: describe.GroupLink(rv.Reader, "/scores", "city", a.City, "principle", strconv.Itoa(principle)) + "#why"}
			cell.Percent, cell.Few, cell.Chosen = s.Points/100, rv.Report.Book.Few(s), principle == chosen
		}
		row.Cells = append(row.Cells, cell)
	}
	return row
}

// ScoreTableOf returns the scorecard in the order of a principle, and the same as a list. It marks
// that score of a city, which may be empty.
func ScoreTableOf(rv *Review, principle int, city string) (*ScoreTable, *listing.List) {
	t := &ScoreTable{Ranking: rv.Report.Book.SayRanking(rv.Language)}
	l := &listing.List{Columns: []string{"city", "name", "rank", "not_ranked", "all", "privacy",
		"security", "standards", "promises", "fairness", "checks", "unknown", "silent_on"}}
	l.Later = []string{"region", "size", "new_until", "privacy_checks", "security_checks", "standards_checks", "promises_checks", "fairness_checks",
		"ranked_by", "rank_shared_by", "systems_to_assess", "systems_assessed", "pledges_missed", "complaint_deadlines_missed", "contradictions", "texts_erased"}
	names := map[string]string{} // The keys stay the same in every book, and what they measure does not.
	l.Extra = map[string]any{"column_names": names}
	describe.NoteGroup(rv.Reader, l)
	if unchecked := rv.Unchecked(); unchecked != nil {
		t.Notes = append(t.Notes, unchecked)
	}
	if slices.ContainsFunc(rv.Report.Accounts, func(a *rulebook.Account) bool { return !a.Secretariat && !a.Judged() }) {
		t.Notes = append(t.Notes, rv.Say("duties.ranks.partial"))
	}
	if rv.Group.Members != nil {
		t.Notes = append(t.Notes, rv.Say("trend.group.ranks"))
	}
	for i := range 1 + rulebook.Principles {
		names[l.Columns[4+i]] = shortPrinciple(rv, i).String()
		head := words.Link{Text: shortPrinciple(rv, i), Href: describe.GroupLink(rv.Reader, "/scores", "principle", strconv.Itoa(i))}
		t.Columns = append(t.Columns, listing.Choice{Link: head, Chosen: i == principle})
	}
	rankedBy := shortPrinciple(rv, principle).String()
	if rv.Report.Book.RanksDuties() {
		rankedBy = shortPrinciple(rv, 0).String()
	}
	for _, p := range rv.Report.Scorecard(principle) {
		if !rv.Group.Has(p.City) {
			continue
		}
		chosen := -1
		if p.City == city {
			chosen = principle
		}
		row := ScoreRowOf(rv, p.Account, chosen)
		switch {
		case row.Ranked:
			row.Rank, row.Shared = p.Rank, p.SayShared(rv.Language)
			t.Rows = append(t.Rows, row)
		case row.NewUntil != "":
			row.Met = p.Score(0).Met
			for _, tally := range first(p.Counting(0), namedRules) {
				if tally.Met < tally.Checks {
					row.Unmet = append(row.Unmet, words.Link{Text: rv.RuleTitle(tally.Rule), Href: rv.Link("/rules/"+tally.Rule, "city", p.City)})
				}
			}
			t.New = append(t.New, row)
		default:
			t.Unranked = append(t.Unranked, row)
		}
		it := scoreItem(rv, p, row)
		it.Cells = slices.Concat(it.Cells, []any{rankedBy, p.Sharing}, conductCells(rv, p.Account))
		l.Items = append(l.Items, it)
	}
	return t, l
}

func scoreItem(rv *Review, p rulebook.Place, row ScoreRow) listing.Item {
	silence := p.Tally(silenceRule)
	it := listing.Item{Link: words.Link{Text: row.Link.Text, Href: rv.Link("/scores", "city", p.City)},
		Summary: row.Why, Cells: []any{p.City, row.Link.Text.String(), nil, unranked(rv, p.Account)}}
	if row.TooLow { // A feed shows each item alone.
		it.Summary = rv.Say("duties.unchecked.row")
	}
	if row.Rank > 0 {
		it.Cells[2] = row.Rank
	}
	for i, cell := range row.Cells {
		if it.Cells = append(it.Cells, nil); cell.Href != "" {
			it.Cells[len(it.Cells)-1] = json.Number(rulebook.Percent(p.Score(i).Points))
			it.Summary = words.Join(" · ", it.Summary, rv.Say("pages.pair", "name", cell.Short, "value", cell.Text))
		}
	}
	it.ID = fmt.Sprint(p.City, it.Cells[3:])
	if counts := rv.Report.Book.SayConduct(rv.Language, p.Account); counts != nil {
		it.ID += fmt.Sprint(p.Conduct)
		it.Summary = words.Join(" · ", it.Summary, rulebook.InOneLine(counts))
	}
	it.Cells = append(it.Cells, row.Checks, p.Score(0).Unknown, silence.Checks-silence.Met,
		describe.RegionOf(rv.Reader, p.City), describe.SizeOf(rv.Reader, p.City), row.NewUntil)
	for principle := range rulebook.Principles {
		it.Cells = append(it.Cells, p.Score(1+principle).Checks)
	}
	return it
}

// conductCells are empty under an earlier book, whose marks mean something else.
func conductCells(rv *Review, a *rulebook.Account) []any {
	c := a.Conduct
	cells := []any{c.Systems, c.Assessed, c.Missed, c.LateAnswers, c.Contradictions, c.Erased}
	if !rv.Report.Book.RanksDuties() || !a.Judged() {
		clear(cells)
	}
	return cells
}

// ScoresTitle gives the range of the scores. It names no first or last city, because no score says which is best.
func ScoresTitle(rv *Review, t *ScoreTable, principle int) words.Phrase {
	ranked := slices.DeleteFunc(slices.Clone(t.Rows), func(r ScoreRow) bool { return r.Cells[principle].Href == "" })
	if len(t.Rows) == 0 && len(t.New) > 0 {
		soonest := slices.MinFunc(t.New, func(a, b ScoreRow) int { return cmp.Compare(a.NewUntil, b.NewUntil) })
		return rv.Say("trend.new.all", "date", rv.Date(soonest.NewUntil))
	}
	if len(ranked) == 0 {
		return rv.Say("duties.scores.nobody")
	}
	top, last := ranked[0].Cells[principle].Text, ranked[len(ranked)-1].Cells[principle].Text
	title := rv.Say("duties.scores.range", "score", top, "lowest", last)
	if top.String() == last.String() {
		title = rv.Say("fair.same", "score", top)
	}
	if principle > 0 || rv.Report.Book.RanksDuties() {
		title = rv.Say("pages.pair", "name", shortPrinciple(rv, principle), "value", title)
	}
	return title
}

// DrillDown leads from one score to its rules, their marks and the signed entries.
type DrillDown struct {
	Title   words.Phrase
	Scores  []scoreCell
	Rules   []step
	Kept    []step // rules that cost nothing
	Marks   []step
	More    words.Link
	Rule    *rulebook.Rule
	Grounds *Grounds
	Sum     words.Phrase
	Command string
}

// step is one choice in a column of the drill-down.
type step struct {
	words.Link
	Count, Note words.Phrase
	Chosen      bool
}

// ExplainScore explains a score. marks are those of the chosen rule, at least one, and about is as for
// GroundsOf. here returns the address of the same explanation with some parameters replaced.
func ExplainScore(ctx context.Context, rv *Review, a *rulebook.Account, principle int,
	marks []rulebook.Mark, about string, here func(...string) string,
) (*DrillDown, error) {
	const shownMarks = 12
	s, rule := a.Score(principle), marks[0].Rule
	d := &DrillDown{
		Title:   rv.Say("duties.why", "city", rv.CityName(a.City), "score", rv.Report.Book.SayScore(rv.Language, s), "principle", shortPrinciple(rv, principle)),
		Scores:  ScoreRowOf(rv, a, principle).Cells,
		Rule:    rv.Report.Book.Rule(rule),
		Sum:     rv.Say("duties.why.sum", "sum", rulebook.Percent(s.Sum), "weight", s.Weight, "score", rulebook.Percent(s.Points)),
		Command: fmt.Sprintf("cityproof scores --city %s --principle %d --as-of %s", a.City, principle, rv.Day),
	}
	if s.Unknown > 0 {
		d.Sum = words.Join(" ", rv.Say("duties.why.unknown", "count", s.Unknown), d.Sum)
	}
	for _, t := range a.Counting(principle) {
		x := step{Link: words.Link{Text: rv.RuleTitle(t.Rule), Href: here("rule", t.Rule, "about", "") + "#why"}, Chosen: t.Rule == rule}
		x.Count, x.Note = rv.Say("duties.of", "count", t.Met, "total", t.Checks), rv.Say("duties.weight", "count", t.Weight)
		if rv.Report.Book.Rule(t.Rule).Principle == 0 && principle == 0 {
			x.Note = words.Join(" · ", shortPrinciple(rv, t.Principle), x.Note)
		}
		if cost := s.Cost(t); cost > 0 {
			x.Note = words.Join(" · ", x.Note, rv.Say("duties.why.costs", "points", rulebook.Percent(cost)))
		}
		if t.Met < t.Checks || x.Chosen {
			d.Rules = append(d.Rules, x)
		} else {
			d.Kept = append(d.Kept, x)
		}
	}
	shown, err := Describe(ctx, rv, first(marks, shownMarks))
	if err != nil {
		return nil, err
	}
	if d.Grounds, err = GroundsOf(ctx, rv, marks, about); err != nil {
		return nil, err
	}
	for _, m := range shown {
		x := step{Link: words.Link{Text: m.Thing, Href: here("rule", rule, "about", m.About) + "#why"},
			Note: m.VerdictAndDate(), Chosen: d.Grounds != nil && d.Grounds.About == m.About}
		if m.About == "" {
			x.Text = rv.CityName(a.City)
		}
		d.Marks = append(d.Marks, x)
	}
	if len(marks) > shownMarks {
		d.More = words.Link{Text: rv.Say("pages.more", "n", len(marks)-shownMarks), Href: rv.Link("/rules/"+rule, "city", a.City)}
	}
	return d, nil
}

// Unchecked names the cities whose nodes the secretariat has not checked. By checking only some, it could favour a city.
func (rv *Review) Unchecked() words.Phrase {
	var names []words.Phrase
	for _, a := range rv.Report.Accounts {
		if rv.Report.Unchecked(a) && rv.Group.Has(a.City) {
			names = append(names, rv.CityName(a.City))
		}
	}
	if names == nil {
		return nil
	}
	return rv.Say("duties.unchecked", "cities", words.Some(rv.Language, names, 30))
}
