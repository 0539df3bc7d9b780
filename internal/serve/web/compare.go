package web

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/chart"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/duties"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// Limits of a comparison.
const (
	maxCompared = 4
	maxChoices  = 1000 // observed organisations in its form; any other can be named in the address
)

type comparePage struct {
	Field           string // the parameter that the form sets
	Choices         []compared
	Chosen          [maxCompared]string
	Copied          words.Phrase // says whose figures come from copies
	Copiers         []describe.Member
	Held            []describe.Caveat
	Different, Same comparison
}

type comparison struct {
	Cities []compared
	Rows   [][]measure // a measure for each city
}

// compared is a member, or an organisation that is known from copies. The latter has only an ID and a Link.
type compared struct {
	describe.Member
	watch *matrixRow // nil: it is observed
}

// Observed reports whether the organisation is known only from copies.
func (c compared) Observed() bool { return c.watch == nil }

// measure is one city's answer to one question of a comparison.
type measure struct {
	words.Link
	Question words.Phrase
	City     words.Phrase
	Watch    string // the class of an answer about a watched technology
	Percent  int
	Quote    *cellQuote   // of a technology that is only named, or nil
	Of       words.Phrase // the total of a count, or nil

	amount   float64 // negative: the answer is no number
	silent   bool    // it is no answer at all
	inFiles  bool    // programs read its row, and the page leaves it out
	sentence words.Phrase
}

func (v *visit) compare(ctx context.Context) (*page, error) {
	data, err := v.chooseCompared(ctx)
	if err != nil {
		return nil, err
	}
	chosen := data.Different.Cities
	observed := slices.ContainsFunc(chosen, compared.Observed)
	var ids []string
	var copied []words.Phrase
	var rows [][]measure
	for _, c := range chosen {
		measures, err := measuresOf(ctx, v.Review, c, observed)
		if err != nil {
			return nil, err
		}
		if rows == nil {
			rows = make([][]measure, len(measures))
		}
		for i, x := range measures {
			x.City = c.Link.Text
			rows[i] = append(rows[i], x)
		}
		ids = append(ids, c.ID)
		if c.Observed() {
			copied = append(copied, c.Link.Text)
		}
	}
	copy(data.Chosen[:], ids)
	if observed {
		data.Copied = v.Say("organisations.compare.copied", "names", v.List(copied...))
		rows = slices.DeleteFunc(rows, unanswered)
		if err := addCopiers(ctx, v.Reader, data, ids); err != nil {
			return nil, err
		}
	}
	data.Same.Cities = data.Different.Cities
	slices.SortStableFunc(rows, func(a, b []measure) int { return cmp.Compare(spread(b), spread(a)) })
	if v.format == "" {
		rows = slices.DeleteFunc(rows, func(row []measure) bool { return row[0].inFiles })
	}
	l := &listing.List{Columns: append([]string{"question"}, ids...)}
	for _, row := range rows {
		it := listing.Item{Link: words.Link{Text: row[0].Question, Href: v.Here()}, Cells: []any{row[0].Question.String()}}
		for i, x := range row {
			row[i].Percent = chart.Percent(max(x.amount, 0), slices.MaxFunc(row, byAmount).amount)
			it.Cells, it.Summary = append(it.Cells, x.Text.String()), words.Join(" · ", it.Summary, v.Say("pages.pair", "name", x.City, "value", x.Text))
		}
		it.Summary = words.Join(" ", it.Summary, data.Copied)
		it.ID = fmt.Sprint(ids, it.Cells)
		l.Items = append(l.Items, it)
		switch {
		case unanswered(row): // A file about members keeps its rows, because programs read it.
		case spread(row) > 0 || len(ids) == 1:
			data.Different.Rows = append(data.Different.Rows, row)
		default:
			data.Same.Rows = append(data.Same.Rows, row)
		}
	}
	p := &page{Template: "compare", Title: v.Say("pages.compare"), Lede: v.Say("pages.compare.lede"), List: l, Data: data}
	if data.Field == "organisation" {
		p.Title, p.Lede = v.Say("organisations.compare"), v.Say("organisations.compare.lede")
	}
	if len(rows) > 0 && spread(rows[0]) > 0 {
		if said := contrast(v.Language, rows[0]); v.format == "" && rows[0][0].Watch != "" { // It has a sentence for each city.
			p.Lede = words.Join(" ", said, p.Lede)
		} else {
			p.Title = said
		}
	}
	return p, nil
}

// addCopiers adds what a reader must know of the logs that copy some organisations' rows.
func addCopiers(ctx context.Context, rd *describe.Reader, data *comparePage, ids []string) error {
	copies := filter{"organisation": ids, "provenance": {string(declaration.ImportedByOthers)}}
	counts, err := rd.View.Facets(ctx, index.Query{Filter: copies}, "city")
	if err != nil {
		return err
	}
	for _, c := range counts["city"] {
		data.Copiers = append(data.Copiers, rd.Member(c.Value))
	}
	data.Held, err = heldFor(ctx, rd, copies)
	return err
}

// chooseCompared returns a page with the choices of its form, and with those that the address
// names. If it names none, they are the first members, or else the organisations with most systems.
func (v *visit) chooseCompared(ctx context.Context) (*comparePage, error) {
	var ids []string
	for _, id := range slices.Concat(v.query["city"], v.query["organisation"]) {
		if !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	switch {
	case len(ids) > maxCompared && v.query.Has("organisation"):
		return nil, v.badRequest("organisations.compare.error.many")
	case len(ids) > maxCompared:
		return nil, v.badRequest("pages.error.compare")
	}
	// Programs find the columns of a comparison's file by their position, so the secretariat keeps its own.
	m, err := matrixOf(ctx, v.Reader, v.Group.Has, v.format != "" || v.query.Has("city"))
	if err != nil {
		return nil, err
	}
	observed, err := observedChoices(ctx, v.Reader, ids)
	if err != nil {
		return nil, err
	}
	data := &comparePage{Field: "city"}
	for i := range m.Rows {
		data.Choices = append(data.Choices, compared{m.Rows[i].Member, &m.Rows[i]})
	}
	defaults := data.Choices
	if len(defaults) == 0 {
		defaults = observed
	}
	if len(observed) > 0 {
		data.Field = "organisation"
		data.Choices = append(data.Choices, sortedByName(observed, func(c compared) string { return c.Link.Text.String() })...)
	}
	for _, c := range defaults {
		if len(ids) == 0 && !c.InDoubt && len(data.Different.Cities) < maxCompared {
			data.Different.Cities = append(data.Different.Cities, c)
		}
	}
	for _, id := range ids {
		i := slices.IndexFunc(data.Choices, func(c compared) bool { return c.ID == id })
		switch {
		case i >= 0:
			data.Different.Cities = append(data.Different.Cities, data.Choices[i])
		case v.isChosen("city", id):
			return nil, v.notFound("pages.error.city", "city", words.Own(id, ""))
		default:
			return nil, v.notFound("organisations.compare.error.none", "name", describe.FacetValue(v.Reader, "organisation", id))
		}
	}
	return data, nil
}

// observedChoices returns the organisations that have systems and are no members, those with most
// systems first. However many there are, the wanted ones are among them.
func observedChoices(ctx context.Context, rd *describe.Reader, wanted []string) (out []compared, err error) {
	counts, err := rd.View.Facets(ctx, index.Query{Filter: filter{"kind": {"deployment"}}}, "organisation")
	for _, c := range counts["organisation"] {
		if len(out) >= maxChoices && !slices.Contains(wanted, c.Value) {
			continue
		}
		if _, isMember := rd.Members[c.Value]; !isMember {
			out = append(out, compared{Member: describe.Member{City: index.City{ID: c.Value}, Link: describe.OrganisationLink(rd, rd.OrganisationWith(c.Value))}})
		}
	}
	return out, err
}

// unanswered reports whether nobody in a row has an answer to its question.
func unanswered(row []measure) bool {
	return !slices.ContainsFunc(row, func(x measure) bool { return !x.silent })
}

func byAmount(a, b measure) int { return cmp.Compare(a.amount, b.amount) }

// spread orders the rows: different words first, then numbers by their ratio. It is 0 if all answers are the same.
func spread(row []measure) float64 {
	said := func(x measure) string { return cmp.Or(x.Watch, x.Text.String()) }
	switch {
	case len(row) > 1 && !slices.ContainsFunc(row, func(x measure) bool { return x.Watch != "in_words" }):
		return 1 // One sentence may affirm what another denies.
	case !slices.ContainsFunc(row, func(x measure) bool { return said(x) != said(row[0]) }):
		return 0
	case slices.ContainsFunc(row, func(x measure) bool { return x.silent && x.Watch != "" }):
		return 0.5 // It differs only because one of them was never asked.
	case row[0].Watch != "":
		return math.Inf(1)
	}
	return max(slices.MaxFunc(row, byAmount).amount, 1) / max(slices.MinFunc(row, byAmount).amount, 1)
}

// contrast states the difference in a row.
func contrast(l *words.Language, row []measure) words.Phrase {
	row = slices.SortedStableFunc(slices.Values(row), func(a, b measure) int { return cmp.Or(cmp.Compare(b.Watch, a.Watch), byAmount(b, a)) })
	most, least := row[0], row[len(row)-1]
	if most.Watch != "" && most.silent { // An observed organisation has said nothing here.
		most, least = least, most
	}
	if most.Watch != "" {
		return words.Join(" ", most.sentence, l.Say("pages.compare."+least.Watch, "city", least.City))
	}
	return l.Say("pages.pair", "name", most.Question, "value",
		words.Join(l.Text("format.comma"), words.Join(" ", most.City, most.Text), words.Join(" ", least.City, least.Text)))
}

// measuresOf returns an organisation's answers. All get the same questions in the same order. If an
// observed one is among them, that includes what their records mention.
func measuresOf(ctx context.Context, rv *duties.Review, c compared, withObserved bool) ([]measure, error) {
	own, changed, params := ownSystems(c.ID), index.ChangeQuery{City: c.ID}, []string{"city", c.ID}
	if c.Observed() {
		own = filter{"organisation": {c.ID}, "kind": {"deployment"}}
		changed, params = index.ChangeQuery{Organisations: []string{c.ID}}, []string{"organisation", c.ID}
	}
	if !c.Observed() {
		if err := c.watch.addQuotes(ctx, rv.Reader); err != nil {
			return nil, err
		}
	}
	q := index.Query{Filter: own, Order: index.KeptLongest, Limit: 1}
	counts, err := rv.View.Facets(ctx, q, "kind", "identifiable", "access", "status", "mentions", "provenance")
	if err != nil {
		return nil, err
	}
	effects, err := rv.View.ChangeFacets(ctx, changed)
	if err != nil {
		return nil, err
	}
	kept, err := keptMeasure(ctx, rv.Reader, q, counts)
	if err != nil {
		return nil, err
	}
	systems := index.CountOf(counts["kind"], "deployment")
	count := func(question words.Phrase, n int, path string, more ...string) measure {
		return measure{Link: words.Link{Text: words.Plain(rv.Number(n)), Href: rv.Link(path, slices.Concat(more, params)...)}, Question: question, amount: float64(n)}
	}
	share := func(question words.Phrase, facet, value string) measure {
		if index.SumOf(counts[facet]) == index.CountOf(counts[facet], index.NotSaid)+index.CountOf(counts[facet], index.InWords) { // Silence must not look like zero.
			return silentOn(rv.Language, counts, question)
		}
		return count(question, index.CountOf(counts[facet], value), "/records", "kind", "deployment", facet, value)
	}
	question, down, up := rv.Say("pages.systems"), rv.Say("pages.weakened"), rv.Say("pages.strengthened")
	if withObserved { // A register's rows are neither declarations nor promises.
		question, down, up = rv.Say("organisations.systems"), changesWith(rv.Reader, describe.Weakens), changesWith(rv.Reader, describe.Strengthens)
	}
	out := append(slices.Concat(watchMeasures(rv.Language, c), dutyMeasures(rv, c)), kept,
		count(question, systems, "/records", "kind", "deployment"),
		share(rv.Say("pages.compare.identifying"), "identifiable", index.Yes),
		share(rv.Say("pages.compare.routine"), "access", "ROUTINE"),
		count(down, index.CountOf(effects["effect"], describe.Weakens), "/changes", "effect", describe.Weakens),
		count(up, index.CountOf(effects["effect"], describe.Strengthens), "/changes", "effect", describe.Strengthens),
	)
	if withObserved {
		for _, t := range technologies(rv.Language) {
			x := count(rv.Say("organisations.compare.mentions", "technology", t.Name),
				index.CountOf(counts["mentions"], t.Term), "/records", "kind", "deployment", "mentions", t.Term)
			x.silent = x.amount == 0
			out = append(out, x)
		}
	}
	q.Filter["status"] = []string{"IN_USE"}
	inUse, err := rv.View.Facets(ctx, q, "assessed")
	done := index.CountOf(inUse["assessed"], index.Yes)
	running := []string{"kind", "deployment", "status", "IN_USE"}
	assessed := count(rv.Say("organisations.compare.assessed"), done, "/records", append(running, "assessed", index.Yes)...)
	lacking := count(rv.Say("organisations.compare.lacking"), index.SumOf(inUse["assessed"])-done,
		"/records", append(running, "assessed", index.No, "assessed", index.NotSaid)...)
	assessed.Of = rv.Say("promises.compare.of", "total", index.SumOf(inUse["assessed"]), "count", index.CountOf(inUse["assessed"], index.NotSaid))
	if silent := index.CountOf(inUse["assessed"], index.NotSaid); silent == index.SumOf(inUse["assessed"]) && (silent > 0 || len(counts["status"]) == 0) {
		assessed = silentOn(rv.Language, counts, assessed.Question)
	}
	if len(counts["status"]) == 0 { // Nobody knows which are in use.
		lacking = silentOn(rv.Language, counts, lacking.Question)
	}
	return append(out, share(rv.Say("organisations.compare.in_use"), "status", "IN_USE"), assessed, lacking), err
}

func changesWith(rd *describe.Reader, effect string) words.Phrase {
	return rd.Say("pages.pair", "name", rd.Say("pages.menu.changes"), "value", describe.FacetValue(rd, "effect", effect))
}

func silentOn(l *words.Language, counts map[string][]index.Count, question words.Phrase) measure {
	return measure{Link: words.Link{Text: describe.UnansweredAmong(l, counts)}, Question: question, amount: -1, silent: true}
}

// watchMeasures returns a member's answers on the watched technologies. A copy gives none.
func watchMeasures(l *words.Language, c compared) (out []measure) {
	if c.Observed() {
		for _, t := range technologies(l) {
			out = append(out, measure{Link: words.Link{Text: l.Say("pages.watch.unknown")}, Question: words.Capitalised(t.Name), Watch: "unknown", silent: true})
		}
		return out
	}
	for _, cell := range c.watch.Cells {
		out = append(out, measure{
			Link: cell.Link, Question: words.Capitalised(cell.Technology.Name), Watch: cell.Shown(), Quote: cell.Quote,
			sentence: cell.Sentence,
		})
	}
	return out
}

// keptMeasure returns the longest time for which the cameras among some systems keep their data.
func keptMeasure(ctx context.Context, rd *describe.Reader, q index.Query, counts map[string][]index.Count) (measure, error) {
	q.Filter = maps.Clone(q.Filter)
	q.Filter["type"] = []string{"CAMERA_SYSTEM"}
	cameras, _, err := describe.Summaries(ctx, rd, q)
	kept := silentOn(rd.Language, counts, rd.Say("pages.compare.kept"))
	if len(cameras) > 0 && (cameras[0].LongestKept != nil || cameras[0].Kept.InWords) {
		kept.Link, kept.silent = words.Link{Text: cameras[0].Kept.Text, Href: cameras[0].Link.Href}, false
		if minutes := index.KeptFor(cameras[0].LongestKept); minutes != index.OpenEnded {
			kept.amount = float64(minutes)
		}
	}
	return kept, err
}

// dutyMeasures returns a city's score and its overdue duties, or nil if the rules have not been run.
func dutyMeasures(rv *duties.Review, c compared) []measure {
	if rv.Report == nil {
		return nil
	}
	unknown := words.Link{Text: rv.Say("pages.watch.unknown")}
	score, late := measure{Link: unknown, Question: rv.Say("duties.checks_met"),
		amount: -1}, measure{Link: unknown, Question: rv.Say("duties.overdue"), amount: -1}
	score.silent, late.silent = c.Observed(), c.Observed() // Only members have duties.
	once := late
	once.Question, score.inFiles, late.inFiles = rv.Say("promises.compare.overdue"), true, true
	if a := rv.Report.Account(c.ID); a != nil && a.Judged() {
		late.Link, late.amount = words.Link{Text: words.Plain(rv.Number(a.Overdue)), Href: rv.Link("/overdue", "city", c.ID)}, float64(a.Overdue)
		n := len(duties.Once(slices.DeleteFunc(slices.Clone(a.Duties), func(m rulebook.Mark) bool { return m.Verdict != rulebook.Overdue })))
		once.Link, once.amount = words.Link{Text: words.Plain(rv.Number(n)), Href: rv.Link("/cities/" + c.ID + "/asked")}, float64(n)
		row := duties.ScoreRowOf(rv, a)
		if score.Link = (words.Link{Text: row.Instead}); row.Ranked {
			score.Link, score.amount = row.Score, float64(a.Score(0).Points/100)
		}
	}
	if !rv.Report.Book.RanksDuties() {
		return []measure{score, late, once}
	}
	score.Question = rv.Report.Book.SayColumn(rv.Language, 0)
	conduct := measure{Link: unknown, Question: rv.Say("fair.conduct"), amount: -1, silent: c.Observed()}
	if duties.IsJudged(rv, c.ID) {
		conduct.Text = words.Plain("–")
		if counts := rv.Report.Book.SayConduct(rv.Language, rv.Report.Account(c.ID)); counts != nil {
			conduct.Text = rulebook.InOneLine(counts)
		}
	}
	return []measure{score, conduct, late, once}
}
