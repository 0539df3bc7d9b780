package web

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
)

const maxCompared = 4

type comparePage struct {
	Choices         []matrixRow
	Chosen          [maxCompared]string
	Different, Same comparison
}

type comparison struct {
	Cities []member
	Rows   [][]measure // a measure for each city
}

// measure is one city's answer to one question of a comparison.
type measure struct {
	link
	Question words.Phrase
	City     words.Phrase
	Watch    string // the class of an answer about a watched technology
	Percent  int

	amount   float64 // negative: the answer is no number
	sentence words.Phrase
}

func (v *visit) compare(ctx context.Context) (*page, error) {
	ids := v.query["city"]
	if len(ids) > maxCompared {
		return nil, v.badRequest("pages.error.compare")
	}
	m, err := v.matrix(ctx)
	if err != nil {
		return nil, err
	}
	if len(ids) == 0 {
		for _, row := range m.Rows {
			if !row.InDoubt && len(ids) < maxCompared {
				ids = append(ids, row.ID)
			}
		}
	}
	data := &comparePage{Choices: m.Rows}
	copy(data.Chosen[:], ids)
	var rows [][]measure
	for _, id := range ids {
		city := m.row(id)
		if city == nil {
			return nil, v.notFound("pages.error.city", "city", words.Own(id, ""))
		}
		measures, err := v.measures(ctx, city)
		if err != nil {
			return nil, err
		}
		if rows == nil {
			rows = make([][]measure, len(measures))
		}
		for i, x := range measures {
			x.City = city.Link.Text
			rows[i] = append(rows[i], x)
		}
		data.Different.Cities = append(data.Different.Cities, city.member)
	}
	data.Same.Cities = data.Different.Cities
	slices.SortStableFunc(rows, func(a, b []measure) int { return cmp.Compare(spread(b), spread(a)) })
	l := &list{columns: append([]string{"question"}, ids...)}
	for _, row := range rows {
		it := item{link: link{row[0].Question, v.Here()}, cells: []any{row[0].Question.String()}}
		for i, x := range row {
			row[i].Percent = percent(max(x.amount, 0), slices.MaxFunc(row, byAmount).amount)
			it.cells, it.summary = append(it.cells, x.Text.String()), join(" · ", it.summary, v.Say("pages.pair", "name", x.City, "value", x.Text))
		}
		it.id = fmt.Sprint(ids, it.cells)
		l.items = append(l.items, it)
		if spread(row) > 0 || len(ids) == 1 {
			data.Different.Rows = append(data.Different.Rows, row)
		} else {
			data.Same.Rows = append(data.Same.Rows, row)
		}
	}
	return &page{Template: "compare", Title: v.contrast(rows), Lede: v.Say("pages.compare.lede"), List: l, Data: data}, nil
}

func byAmount(a, b measure) int { return cmp.Compare(a.amount, b.amount) }

// spread orders the rows: different words first, then numbers by their ratio. It is 0 if all answers are the same.
func spread(row []measure) float64 {
	said := func(x measure) string { return cmp.Or(x.Watch, x.Text.String()) }
	switch {
	case !slices.ContainsFunc(row, func(x measure) bool { return said(x) != said(row[0]) }):
		return 0
	case row[0].Watch != "":
		return math.Inf(1)
	}
	return max(slices.MaxFunc(row, byAmount).amount, 1) / max(slices.MinFunc(row, byAmount).amount, 1)
}

// contrast states the difference in the first row.
func (v *visit) contrast(rows [][]measure) words.Phrase {
	if len(rows) == 0 || spread(rows[0]) == 0 {
		return v.Say("pages.compare")
	}
	row := slices.SortedStableFunc(slices.Values(rows[0]), func(a, b measure) int { return cmp.Or(cmp.Compare(b.Watch, a.Watch), byAmount(b, a)) })
	most, least := row[0], row[len(row)-1]
	if most.Watch != "" {
		return join(" ", most.sentence, v.Say("pages.compare."+least.Watch, "city", least.City))
	}
	return v.Say("pages.pair", "name", most.Question, "value", join(v.Text("format.comma"), join(" ", most.City, most.Text), join(" ", least.City, least.Text)))
}

// measures returns a city's answers. Every city gets the same questions in the same order.
func (v *visit) measures(ctx context.Context, city *matrixRow) ([]measure, error) {
	var out []measure
	for _, c := range city.Cells {
		out = append(out, measure{
			link: c.link, Question: capital(c.Technology.Name), Watch: c.Answer,
			sentence: v.Say("pages.watch."+c.Answer+".sentence", "city", city.Link.Text, "technology", c.Technology.Name),
		})
	}
	q := index.Query{Filter: ownSystems(city.ID), Order: index.KeptLongest, Limit: 1}
	counts, err := v.view.Facets(ctx, q, "kind", "identifiable", "access")
	if err != nil {
		return nil, err
	}
	effects, err := v.view.ChangeFacets(ctx, index.ChangeQuery{City: city.ID})
	if err != nil {
		return nil, err
	}
	q.Filter["type"] = []string{"CAMERA_SYSTEM"}
	cameras, _, err := v.summaries(ctx, q)
	if err != nil {
		return nil, err
	}
	kept := measure{link: link{Text: v.Say("pages.not_said")}, Question: v.Say("pages.compare.kept"), amount: -1}
	if len(cameras) > 0 && cameras[0].longest != nil {
		kept.link = link{cameras[0].Kept.Text, cameras[0].Link.Href}
		if minutes := index.KeptFor(cameras[0].longest); minutes != index.OpenEnded {
			kept.amount = float64(minutes)
		}
	}
	systems := countOf(counts["kind"], "deployment")
	count := func(id string, n int, path string, params ...string) measure {
		return measure{link: link{words.Plain(v.Number(n)), v.Link(path, append(params, "city", city.ID)...)}, Question: v.Say(id), amount: float64(n)}
	}
	share := func(id, facet, value string) measure {
		if countOf(counts[facet], notSaid) == systems { // Silence must not look like zero.
			return measure{link: link{Text: v.Say("pages.not_said")}, Question: v.Say(id), amount: -1}
		}
		return count(id, countOf(counts[facet], value), "/records", "kind", "deployment", facet, value)
	}
	return append(append(out, v.dutyMeasures(city.ID)...), kept,
		count("pages.systems", systems, "/records", "kind", "deployment"),
		share("pages.compare.identifying", "identifiable", yes),
		share("pages.compare.routine", "access", "ROUTINE"),
		count("pages.weakened", countOf(effects["effect"], weakens), "/changes", "effect", weakens),
		count("pages.strengthened", countOf(effects["effect"], strengthens), "/changes", "effect", strengthens),
	), nil
}

// dutyMeasures returns a city's score and its overdue duties, or nil if the rules have not been run.
func (v *visit) dutyMeasures(id string) []measure {
	if v.report == nil {
		return nil
	}
	unknown := link{Text: v.Say("pages.watch.unknown")}
	score, late := measure{link: unknown, Question: v.Say("duties.checks_met"), amount: -1}, measure{link: unknown, Question: v.Say("duties.overdue"), amount: -1}
	if a := v.report.Account(id); a != nil && a.Judged() {
		late.link, late.amount = link{words.Plain(v.Number(a.Overdue)), v.Link("/overdue", "city", id)}, float64(a.Overdue)
		row := v.scoreRow(a, -1)
		if score.link = (link{Text: v.Say("duties.not_ranked", "why", row.Why)}); a.Unranked == "" {
			score.link, score.amount = row.Cells[0].link, float64(row.Cells[0].Percent)
		}
	}
	return []measure{score, late}
}
