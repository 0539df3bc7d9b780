package web

import (
	"cmp"
	"context"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/words"
)

// maxHexagons is how many cities the home page draws. The matrix has them all.
const maxHexagons = 30

type homePage struct {
	Members []member
	Records int
	Kinds   []choice // of systems
	Uses    int      // data uses
	Newest  []*summary
	News    []news
	Held    []caveat
	Owed    *owed
	Week    link // to what is new in the last week that has news; zero if there is none
	// Compared names the readings that the week's were compared with; nil if there are none.
	Compared words.Phrase
	// Unassessed leads to the systems in use that have no assessment on record; zero if there is none.
	Unassessed choice

	Matrix         *matrix
	Finding, Users words.Phrase
	Hexagons       []matrixRow
}

// news is the newest changes of one effect.
type news struct {
	Name  words.Phrase
	All   link
	Lead  *change
	Lines []*change
}

func (v *visit) home(ctx context.Context) (*page, error) {
	if p := invitedPage(&v.site.opts, v.Language); p != nil {
		return p, nil
	}
	if err := v.loadTotals(ctx); err != nil {
		return nil, err
	}
	data := homePage{Members: v.allMembers()}
	for _, m := range data.Members {
		data.Records += m.Records
	}
	systems := index.Query{Filter: filter{"kind": {"deployment"}}, Order: index.Newest, Limit: 3}
	counts, err := v.view.Facets(ctx, systems, "type", "kind")
	if err != nil {
		return nil, err
	}
	data.Kinds = v.countLinks(counts, "type", "/records", "kind", "deployment")
	if n := sumOf(counts["kind"]) - sumOf(counts["type"]); n > 0 { // No filter selects these.
		data.Kinds = append(data.Kinds, choice{link: link{Text: v.Say("news.untyped")}, Count: v.Number(n)})
	}
	if counts, err = v.view.Facets(ctx, index.Query{}, "kind"); err != nil {
		return nil, err
	}
	data.Uses = countOf(counts["kind"], "data_use")
	if data.News, err = v.news(ctx); err != nil {
		return nil, err
	}
	if v.Observatory() { // The duties would be those of the observer, which nobody comes for.
		data.Held, err = v.heldFor(ctx, nil)
	} else {
		data.Owed, err = v.owed(ctx, "")
	}
	if err = cmp.Or(err, v.addQuestions(ctx, &data)); err != nil {
		return nil, err
	}
	if len(data.Kinds) == 0 {
		systems.Filter = nil
	}
	if data.Newest, _, err = v.summaries(ctx, systems); err != nil {
		return nil, err
	}
	if data.Matrix, err = v.matrix(ctx); err != nil {
		return nil, err
	}
	rows := data.Matrix.cities()
	data.Finding, data.Users = v.finding(data.Matrix, 0), v.some(data.Matrix.Technologies[0].Users, 8)
	data.Hexagons = first(slices.SortedStableFunc(slices.Values(rows), func(a, b matrixRow) int {
		return cmp.Or(b.Uses-a.Uses, len(a.Silent)-len(b.Silent))
	}), maxHexagons)

	p := &page{Template: "home", Title: v.Say("pages.home.title", "n", len(rows)), Lede: v.Say("pages.home.lede"), Data: data}
	switch len(rows) {
	case 0:
		p.Title, p.Lede = v.Say("pages.home.observer.title"), v.Say("pages.home.observer.lede", "name", v.SiteName())
	case 1:
		p.Title, p.Lede = v.Say("pages.home.lone.title", "city", rows[0].Link.Text), v.Say("pages.home.lone.lede")
	}
	return p, nil
}

// addQuestions counts what is new, and the systems in use without an assessment.
func (v *visit) addQuestions(ctx context.Context, data *homePage) error {
	since, _, err := v.weekOfNews(ctx, "")
	if err != nil {
		return err
	}
	week := index.NewsQuery{Since: since}
	counts, err := v.view.NewsFacets(ctx, week)
	if err != nil {
		return err
	}
	if len(counts["what"]) > 0 {
		data.Week.Href = v.Link("/new")
		if data.Week.Text, data.Compared, err = v.newsHeadline(ctx, week, counts["what"]); err != nil {
			return err
		}
	}
	counts, err = v.view.Facets(ctx, index.Query{Filter: filter{"kind": {"deployment"}, "status": {"IN_USE"}}}, "assessed")
	if n := countOf(counts["assessed"], "NO") + countOf(counts["assessed"], notSaid); n > 0 {
		to := v.Link("/records", "kind", "deployment", "status", "IN_USE", "assessed", "NO", "assessed", notSaid)
		data.Unassessed = choice{link: link{v.Say("news.ask.assessed"), to}, Count: v.Number(n)}
	}
	return err
}

// news returns weakenings, changed words and strengthenings, and other changes only if there are none. Changes in copied
// registers come last. The newest of the first kind leads.
func (v *visit) news(ctx context.Context) ([]news, error) {
	var out []news
	for _, kind := range []struct {
		effect, id string
		lines      int
	}{
		{weakens, "pages.weakened", 5}, {notCompared, "change.effect." + notCompared, 3},
		{strengthens, "pages.strengthened", 3}, {neutral, "pages.menu.changes", 5}, {"", "observed.news", 5},
	} {
		if kind.effect == neutral && (out != nil || v.Observatory()) {
			continue
		}
		q := index.ChangeQuery{Effect: kind.effect, Copied: new(kind.effect == ""), Fold: true, Limit: pageRows}
		all, total, err := v.view.Changes(ctx, q)
		if err != nil {
			return nil, err
		}
		lines := slices.DeleteFunc(v.changesInLines(all), func(c *change) bool { return c.Copied && c.from.Topic == changes.TopicWording })
		if i := slices.IndexFunc(lines, func(c *change) bool { return c.from.New.Code == "STATUS_IN_USE" || c.from.Effect != neutral }); i > 0 && kind.effect == "" {
			lines = slices.Concat(lines[i:i+1], lines[:i], lines[i+1:]) // a system that comes into use leads before a new text
		}
		// One decision often changes several fields. It gets one line here.
		lines = slices.CompactFunc(lines, func(a, b *change) bool { return v.occasion(a.from) == v.occasion(b.from) })
		if lines = first(lines, kind.lines); len(lines) > 0 {
			// A count of all changed fields would seem to contradict the week's count of changed records.
			to := link{v.Say("pages.changes.all"), v.Link("/changes")}
			if kind.effect != neutral && kind.effect != "" {
				to = link{v.Say("pages.changes.title", "n", total), v.Link("/changes", "effect", kind.effect)}
			}
			out = append(out, news{Name: capital(v.Say(kind.id)), All: to, Lines: lines})
		}
	}
	if out == nil {
		return nil, nil
	}
	out[0].Lead, out[0].Lines = out[0].Lines[0], out[0].Lines[1:]
	return out, v.addProof(ctx, out[0].Lead)
}
