package web

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"

	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/words"
)

// silenceRule is the rule that counts the watched technologies.
const silenceRule = "O-25"

// namedRules limits scoreRow.Unmet.
const namedRules = 3

type scoresPage struct {
	Table *scoreTable
	Why   *drillDown
	Trend *trend
}

type scoreTable struct {
	Columns  []choice
	Rows     []scoreRow
	Unranked []scoreRow
	New      []scoreRow     // members that have no score yet
	Notes    []words.Phrase // what holds for many rows, said once
}

// Ranked returns the table without the cities that have no rank.
func (t *scoreTable) Ranked() scoreTable { return scoreTable{Columns: t.Columns, Rows: t.Rows} }

// Others returns the table of the cities that have no rank.
func (t *scoreTable) Others() scoreTable {
	others := scoreTable{Rows: t.Unranked}
	for _, c := range t.Columns {
		others.Columns = append(others.Columns, choice{link: link{Text: c.Text}})
	}
	return others
}

type scoreRow struct {
	member
	Ranked   bool
	Rank     int
	NewUntil string       // the last day on which it is a new member, or ""
	Why      words.Phrase // it has no rank, as a part of a sentence
	Instead  words.Phrase // the same as a label, for where its score would stand
	TooLow   bool         // the secretariat has not checked its node, and that may cost it points
	Cells    []scoreCell  // all principles, and then each
	Checks   int
	Met      int    // of Checks; only for a new member
	Unmet    []link // the rules that would cost a new member most
	Silent   words.Phrase
}

// scoreCell is one score. It has no address if no rule applies, or if the score is void.
type scoreCell struct {
	link
	Name, Short words.Phrase
	Percent     int
	Few         bool // it is no percentage, so it gets no bar
	Chosen      bool
}

// principle returns the principle that the address names; 0 stands for all.
func (v *visit) principle() (int, error) {
	n, err := v.number("principle", 0)
	if err == nil && n > rulebook.Principles {
		err = v.badValue("principle", v.Param("principle"))
	}
	return n, err
}

func (v *visit) shortPrinciple(principle int) words.Phrase {
	return v.report.Book.SayColumn(v.Language, principle)
}

func (v *visit) scoreRow(a *rulebook.Account, chosen int) scoreRow {
	silence := a.Tally(silenceRule)
	row := scoreRow{member: v.member(a.City), Checks: a.Score(0).Checks, Ranked: v.unranked(a) == ""}
	if silence.Checks > 0 {
		row.Silent = v.Say("duties.of", "count", silence.Checks-silence.Met, "total", silence.Checks)
	}
	if row.Why = words.Own(a.Unranked, ""); !v.Scored() {
		row.Why = v.Say("look.unscored.why")
	} else if v.Has("duties.unranked." + a.Unranked) {
		row.Why = v.Say("duties.unranked." + a.Unranked)
	}
	if row.Instead = v.Say("duties.not_ranked", "why", row.Why); v.Scored() && a.NewUntil != "" {
		row.NewUntil, row.Instead = a.NewUntil, v.Say("trend.new", "date", v.Date(a.NewUntil))
	}
	row.TooLow = v.Scored() && v.report.Unchecked(a)
	for principle := range 1 + rulebook.Principles {
		cell := scoreCell{link: link{Text: words.Plain("–")}, Name: v.principleName(principle), Short: v.shortPrinciple(principle)}
		if v.report.Book.NamesColumns() {
			cell.Name = cell.Short
		}
		if s := a.Score(principle); s.Checks > 0 && v.hasScore(a) {
			cell.link = link{v.report.Book.SayScore(v.Language, s), v.groupLink("/scores", "city", a.City, "principle", strconv.Itoa(principle)) + "#why"}
			cell.Percent, cell.Few, cell.Chosen = s.Points/100, v.report.Book.Few(s), principle == chosen
		}
		row.Cells = append(row.Cells, cell)
	}
	return row
}

// scoreTable returns the scorecard in the order of a principle, and the same as a list.
func (v *visit) scoreTable(principle int) (*scoreTable, *list) {
	t := &scoreTable{}
	l := &list{columns: []string{"city", "name", "rank", "not_ranked", "all", "privacy", "security", "standards", "promises", "fairness", "checks", "unknown", "silent_on"}}
	l.later = []string{"region", "size", "new_until", "privacy_checks", "security_checks", "standards_checks", "promises_checks", "fairness_checks"}
	names := map[string]string{} // The keys stay the same in every book, and what they measure does not.
	l.extra = map[string]any{"column_names": names}
	v.describeGroup(l)
	if unchecked := v.Unchecked(); unchecked != nil {
		t.Notes = append(t.Notes, unchecked)
	}
	if slices.ContainsFunc(v.report.Accounts, func(a *rulebook.Account) bool { return !a.Secretariat && !a.Judged() }) {
		t.Notes = append(t.Notes, v.Say("duties.ranks.partial"))
	}
	if v.group.members != nil {
		t.Notes = append(t.Notes, v.Say("trend.group.ranks"))
	}
	for i := range 1 + rulebook.Principles {
		names[l.columns[4+i]] = v.shortPrinciple(i).String()
		t.Columns = append(t.Columns, choice{link: link{v.shortPrinciple(i), v.groupLink("/scores", "principle", strconv.Itoa(i))}, Chosen: i == principle})
	}
	for _, p := range v.report.Scorecard(principle) {
		if !v.inGroup(p.City) {
			continue
		}
		chosen := -1
		if p.City == v.Param("city") {
			chosen = principle
		}
		row := v.scoreRow(p.Account, chosen)
		switch {
		case row.Ranked:
			row.Rank = p.Rank
			t.Rows = append(t.Rows, row)
		case row.NewUntil != "":
			row.Met = p.Score(0).Met
			for _, tally := range first(p.Counting(0), namedRules) {
				if tally.Met < tally.Checks {
					row.Unmet = append(row.Unmet, link{v.RuleTitle(tally.Rule), v.Link("/rules/"+tally.Rule, "city", p.City)})
				}
			}
			t.New = append(t.New, row)
		default:
			t.Unranked = append(t.Unranked, row)
		}
		l.items = append(l.items, v.scoreItem(p, row))
	}
	return t, l
}

func (v *visit) scoreItem(p rulebook.Place, row scoreRow) item {
	silence := p.Tally(silenceRule)
	it := item{link: link{row.Link.Text, v.Link("/scores", "city", p.City)}, summary: row.Why, cells: []any{p.City, row.Link.Text.String(), nil, v.unranked(p.Account)}}
	if row.TooLow { // A feed shows each item alone.
		it.summary = v.Say("duties.unchecked.row")
	}
	if row.Rank > 0 {
		it.cells[2] = row.Rank
	}
	for i, cell := range row.Cells {
		if it.cells = append(it.cells, nil); cell.Href != "" {
			it.cells[len(it.cells)-1] = json.Number(rulebook.Percent(p.Score(i).Points))
			it.summary = join(" · ", it.summary, v.Say("pages.pair", "name", cell.Short, "value", cell.Text))
		}
	}
	it.id = fmt.Sprint(p.City, it.cells[3:])
	it.cells = append(it.cells, row.Checks, p.Score(0).Unknown, silence.Checks-silence.Met, v.regionOf(p.City), v.sizeOf(p.City), row.NewUntil)
	for principle := range rulebook.Principles {
		it.cells = append(it.cells, p.Score(1+principle).Checks)
	}
	return it
}

// scoresTitle names the first and the last ranked city.
func (v *visit) scoresTitle(t *scoreTable, principle int) words.Phrase {
	ranked := slices.DeleteFunc(slices.Clone(t.Rows), func(r scoreRow) bool { return r.Rank == 0 })
	if len(t.Rows) == 0 && len(t.New) > 0 {
		soonest := slices.MinFunc(t.New, func(a, b scoreRow) int { return cmp.Compare(a.NewUntil, b.NewUntil) })
		return v.Say("trend.new.all", "date", v.Date(soonest.NewUntil))
	}
	if len(ranked) == 0 {
		return v.Say("duties.scores.nobody")
	}
	top, last := ranked[0], ranked[len(ranked)-1]
	title := v.Say("duties.scores.one", "city", top.Link.Text, "score", top.Cells[principle].Text)
	switch n := len(ranked); {
	case n == 1:
	case ranked[1].Rank == top.Rank || ranked[n-2].Rank == last.Rank: // One of several equals must not be singled out.
		title = v.Say("duties.scores.range", "score", top.Cells[principle].Text, "lowest", last.Cells[principle].Text)
	default:
		title = v.Say("duties.scores.title", "city", top.Link.Text, "score", top.Cells[principle].Text, "last", last.Link.Text, "lowest", last.Cells[principle].Text)
	}
	if principle > 0 {
		title = v.Say("pages.pair", "name", v.shortPrinciple(principle), "value", title)
	}
	return title
}

// prepareScores also loads the marks of the chosen rule. Without one, it chooses the rule that costs the city most.
func (v *visit) prepareScores(ctx context.Context) error {
	principle, err := v.principle()
	if err = cmp.Or(err, v.needReport(ctx)); err != nil {
		return err
	}
	if err := v.loadTrend(ctx, ""); err != nil {
		return err
	}
	a := v.report.Account(v.Param("city"))
	if a == nil || len(a.Counting(principle)) == 0 || v.format != "" {
		return nil
	}
	rule := cmp.Or(v.Param("rule"), a.Counting(principle)[0].Rule)
	if v.report.Book.Rule(rule) == nil {
		return v.badValue("rule", rule)
	}
	err = v.loadMarks(ctx, a.City, rule)
	v.marks = slices.DeleteFunc(v.marks, func(m rulebook.Mark) bool {
		return m.Verdict == rulebook.NotApplicable || principle != 0 && m.Principle != principle
	})
	return err
}

func (v *visit) scores(ctx context.Context) (*page, error) {
	principle, err := v.principle()
	if err = cmp.Or(err, v.chooseGroup(), v.checkCities(v.query["city"]...)); err != nil {
		return nil, err
	}
	t, l := v.scoreTable(principle)
	if !v.Scored() {
		return &page{Template: "unscored", Title: v.Say("look.unscored.title"), Lede: v.Unscored(), List: l}, nil
	}
	data := scoresPage{Table: t, Trend: v.trendOf("")}
	if a := v.report.Account(v.Param("city")); a != nil && v.hasScore(a) && len(v.marks) > 0 {
		if data.Why, err = v.drillDown(ctx, a, principle); err != nil {
			return nil, err
		}
	}
	return &page{Template: "scores", Title: v.inGroupTitle(v.scoresTitle(t, principle)), Lede: v.Say("duties.scores.lede"), List: l, Data: data}, nil
}

// drillDown leads from one score to its rules, their marks and the signed entries.
type drillDown struct {
	Title   words.Phrase
	Scores  []scoreCell
	Rules   []step
	Kept    []step // rules that cost nothing
	Marks   []step
	More    link
	Rule    *rulebook.Rule
	Grounds *grounds
	Sum     words.Phrase
	Command string
}

// step is one choice in a column of the drill-down.
type step struct {
	link
	Count, Note words.Phrase
	Chosen      bool
}

func (v *visit) drillDown(ctx context.Context, a *rulebook.Account, principle int) (*drillDown, error) {
	const shownMarks = 12
	s, rule := a.Score(principle), v.marks[0].Rule
	d := &drillDown{
		Title:   v.Say("duties.why", "city", v.cityName(a.City), "score", v.report.Book.SayScore(v.Language, s), "principle", v.shortPrinciple(principle)),
		Scores:  v.scoreRow(a, principle).Cells,
		Rule:    v.report.Book.Rule(rule),
		Sum:     v.Say("duties.why.sum", "sum", rulebook.Percent(s.Sum), "weight", s.Weight, "score", rulebook.Percent(s.Points)),
		Command: fmt.Sprintf("cityproof scores --city %s --principle %d --as-of %s", a.City, principle, v.Day),
	}
	if s.Unknown > 0 {
		d.Sum = join(" ", v.Say("duties.why.unknown", "count", s.Unknown), d.Sum)
	}
	for _, t := range a.Counting(principle) {
		x := step{link: link{v.RuleTitle(t.Rule), v.Here("rule", t.Rule, "about", "") + "#why"}, Chosen: t.Rule == rule}
		x.Count, x.Note = v.Say("duties.of", "count", t.Met, "total", t.Checks), v.Say("duties.weight", "count", t.Weight)
		if v.report.Book.Rule(t.Rule).Principle == 0 && principle == 0 {
			x.Note = join(" · ", v.shortPrinciple(t.Principle), x.Note)
		}
		if cost := s.Cost(t); cost > 0 {
			x.Note = join(" · ", x.Note, v.Say("duties.why.costs", "points", rulebook.Percent(cost)))
		}
		if t.Met < t.Checks || x.Chosen {
			d.Rules = append(d.Rules, x)
		} else {
			d.Kept = append(d.Kept, x)
		}
	}
	shown, err := v.duties(ctx, first(v.marks, shownMarks))
	if err != nil {
		return nil, err
	}
	if d.Grounds, err = v.groundsOf(ctx); err != nil {
		return nil, err
	}
	for _, m := range shown {
		x := step{link: link{m.Thing, v.Here("rule", rule, "about", m.About) + "#why"}, Note: m.VerdictAndDate(), Chosen: d.Grounds != nil && d.Grounds.About == m.About}
		if m.About == "" {
			x.Text = v.cityName(a.City)
		}
		d.Marks = append(d.Marks, x)
	}
	if len(v.marks) > shownMarks {
		d.More = link{v.Say("pages.more", "n", len(v.marks)-shownMarks), v.Link("/rules/"+rule, "city", a.City)}
	}
	return d, nil
}

// Unchecked names the cities whose nodes the secretariat has not checked. By checking only some, it could favour a city.
func (v *visit) Unchecked() words.Phrase {
	var names []words.Phrase
	for _, a := range v.report.Accounts {
		if v.report.Unchecked(a) && v.inGroup(a.City) {
			names = append(names, v.cityName(a.City))
		}
	}
	if names == nil {
		return nil
	}
	return v.Say("duties.unchecked", "cities", v.some(names, 30))
}
