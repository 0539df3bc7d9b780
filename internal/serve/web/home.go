package web

import (
	"cmp"
	"context"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/duties"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// maxHexagons is how many cities the home page draws. The matrix has them all.
const maxHexagons = 30

type homePage struct {
	Members []describe.Member
	Records int
	Kinds   []listing.Choice // of systems
	Former  words.Phrase     // see formerNote
	Uses    int              // data uses
	Newest  []*describe.Summary
	News    []describe.News
	Held    []describe.Caveat
	Owed    *duties.Owed
	Week    words.Link // to what is new in the last week that has news; zero if there is none
	// Compared names the readings that the week's were compared with; nil if there are none.
	Compared words.Phrase
	// Unassessed leads to the systems in use that have no assessment on record; zero if there is none.
	Unassessed listing.Choice

	Matrix         *matrix
	Finding, Users words.Phrase
	Cities         int // in the matrix
	Hexagons       []matrixRow
	Quoted         []matrixRow // the first cities that have only words on the technology of Finding
}

func (v *visit) home(ctx context.Context) (*page, error) {
	if p := invitedPage(&v.site.opts, v.Language); p != nil {
		return p, nil
	}
	if town := v.OwnTown(); v.Members[town].ID != "" {
		return cityPageOf(ctx, v.Review, town)
	}
	return homePageOf(ctx, v.Review)
}

// OwnTown returns the id of a pilot's town at the first page of its own address, and otherwise "".
func (v *visit) OwnTown() string {
	if v.site.opts.Host == nil || v.path != "/" {
		return ""
	}
	return v.site.opts.City
}

// TownSearch returns a search in the records of OwnTown.
func (v *visit) TownSearch() searchForm {
	f := v.Search("/records", "pages.search.records")
	f.Hidden.Set("city", v.OwnTown())
	return f
}

func (v *visit) prepareHome(ctx context.Context) error {
	if err := v.wantReport(ctx); err != nil || v.OwnTown() == "" {
		return err
	}
	return v.loadTrend(ctx, v.OwnTown())
}

// hexagonsOf returns the cities that the home page draws. If not all fit, these are only the ones
// that have something to show.
func hexagonsOf(all []matrixRow) []matrixRow {
	rows := slices.SortedStableFunc(slices.Values(all), func(a, b matrixRow) int {
		return cmp.Or(b.Uses-a.Uses, len(a.Silent)-len(b.Silent))
	})
	if len(rows) > maxHexagons {
		rows = slices.DeleteFunc(rows, func(r matrixRow) bool { return len(r.Silent) == len(r.Cells) && r.Weakened == 0 && !r.InDoubt })
	}
	return first(rows, maxHexagons)
}

func homePageOf(ctx context.Context, rv *duties.Review) (*page, error) {
	if err := rv.LoadTotals(ctx); err != nil {
		return nil, err
	}
	data := homePage{Members: describe.AllMembers(rv.Reader)}
	for _, m := range data.Members {
		data.Records += m.Records
	}
	systems := index.Query{Filter: filter{"kind": {"deployment"}}, Order: index.Newest, Limit: 3}
	counts, err := rv.View.Facets(ctx, systems, "type", "kind", "city")
	if err != nil {
		return nil, err
	}
	data.Former = formerNote(rv.Reader, counts["city"])
	data.Kinds = countLinks(rv.Reader, counts, "type", "/records", "kind", "deployment")
	if n := index.SumOf(counts["kind"]) - index.SumOf(counts["type"]); n > 0 { // No filter selects these.
		data.Kinds = append(data.Kinds, listing.Choice{Link: words.Link{Text: rv.Say("news.untyped")}, Count: rv.Number(n)})
	}
	if counts, err = rv.View.Facets(ctx, index.Query{}, "kind"); err != nil {
		return nil, err
	}
	data.Uses = index.CountOf(counts["kind"], "data_use")
	if data.News, err = newestByEffect(ctx, rv.Reader); err != nil {
		return nil, err
	}
	if rv.Observatory() { // The duties would be those of the observer, which nobody comes for.
		data.Held, err = heldFor(ctx, rv.Reader, nil)
	} else {
		data.Owed, err = duties.OwedBy(ctx, rv, "")
	}
	if err = cmp.Or(err, addQuestions(ctx, rv.Reader, &data)); err != nil {
		return nil, err
	}
	if len(data.Kinds) == 0 && data.Uses > 0 {
		systems.Filter = filter{"kind": {"data_use"}}
	} else if len(data.Kinds) == 0 {
		systems.Filter = nil
	}
	if data.Newest, _, err = describe.Summaries(ctx, rv.Reader, systems); err != nil {
		return nil, err
	}
	if data.Matrix, err = matrixOf(ctx, rv.Reader, rv.Group.Has, false); err != nil {
		return nil, err
	}
	rows := data.Matrix.cities()
	data.Finding, data.Users = matrixFinding(rv.Language, data.Matrix, 0), words.Some(rv.Language, data.Matrix.Technologies[0].Users, 8)
	data.Cities, data.Hexagons = len(rows), hexagonsOf(rows)
	if err := addHomeQuotes(ctx, rv.Reader, &data); err != nil {
		return nil, err
	}
	p := &page{Template: "home", Title: rv.Say("pages.home.title", "n", len(rows)-data.Matrix.former()), Lede: rv.Say("pages.home.lede"), Data: data}
	switch len(rows) {
	case 0:
		p.Title, p.Lede = rv.Say("pages.home.observer.title"), rv.Say("pages.home.observer.lede", "name", rv.SiteName())
	case 1:
		p.Title, p.Lede = rv.Say("pages.home.lone.title", "city", rows[0].Link.Text), rv.Say("pages.home.lone.lede")
	}
	return p, nil
}

// addHomeQuotes quotes the words behind the finding, or all those of a single city.
func addHomeQuotes(ctx context.Context, rd *describe.Reader, data *homePage) error {
	const most = 3
	for _, row := range data.Matrix.cities() {
		if data.Cities > 1 && (!row.Cells[0].InWords || len(data.Quoted) == most) {
			continue
		}
		if err := row.addQuotes(ctx, rd); err != nil {
			return err
		}
		data.Quoted = append(data.Quoted, row)
	}
	return nil
}

// addQuestions counts what is new, and the systems in use without an assessment.
func addQuestions(ctx context.Context, rd *describe.Reader, data *homePage) error {
	since, _, err := weekOfNews(ctx, rd, "")
	if err != nil {
		return err
	}
	week := index.NewsQuery{Since: since, Fold: true}
	counts, err := rd.View.NewsFacets(ctx, week)
	if err != nil {
		return err
	}
	if len(counts["what"]) > 0 {
		data.Week.Href = rd.Link("/new")
		if data.Week.Text, data.Compared, err = newsHeadline(ctx, rd, week, counts["what"], false); err != nil {
			return err
		}
	}
	counts, err = rd.View.Facets(ctx, index.Query{Filter: filter{"kind": {"deployment"}, "status": {"IN_USE"}}}, "assessed")
	if n := index.CountOf(counts["assessed"], "NO") + index.CountOf(counts["assessed"], index.NotSaid); n > 0 {
		to := rd.Link("/records", "kind", "deployment", "status", "IN_USE", "assessed", "NO", "assessed", index.NotSaid)
		data.Unassessed = listing.Choice{Link: words.Link{Text: rd.Say("news.ask.assessed"), Href: to}, Count: rd.Number(n)}
	}
	return err
}

// newestByEffect returns weakenings, changed words and strengthenings, and other changes only if there are none. Changes in copied
// registers come last. The newest of the first kind leads.
func newestByEffect(ctx context.Context, rd *describe.Reader) ([]describe.News, error) {
	var out []describe.News
	for _, kind := range []struct {
		effect, id string
		lines      int
	}{
		{describe.Weakens, "pages.weakened", 5}, {describe.NotCompared, "change.effect." + describe.NotCompared, 3},
		{describe.Strengthens, "pages.strengthened", 3}, {describe.Neutral, "pages.menu.changes", 5}, {"", "observed.news", 5},
	} {
		if kind.effect == describe.Neutral && (out != nil || rd.Observatory()) {
			continue
		}
		q := index.ChangeQuery{Effect: kind.effect, Copied: new(kind.effect == ""), Fold: true, FoldCompletions: true, Limit: listing.PageRows}
		all, total, err := rd.View.Changes(ctx, q)
		if err != nil {
			return nil, err
		}
		lines := slices.DeleteFunc(describe.FoldedLines(rd, all), func(c *describe.Change) bool { return c.Copied && c.Stored.Topic == changes.TopicWording })
		if i := slices.IndexFunc(lines, func(c *describe.Change) bool {
			return c.Stored.New.Code == "STATUS_IN_USE" || c.Stored.Effect != describe.Neutral
		}); i > 0 && kind.effect == "" {
			lines = slices.Concat(lines[i:i+1], lines[:i], lines[i+1:]) // a system that comes into use leads before a new text
		}
		// One decision often changes several fields. It gets one line here.
		lines = slices.CompactFunc(lines, func(a, b *describe.Change) bool {
			return describe.Occasion(rd, a.Stored) == describe.Occasion(rd, b.Stored)
		})
		lines = first(lines, kind.lines)
		if err := describe.CountBeyond(ctx, rd, lines, q, all, total); err != nil {
			return nil, err
		}
		if len(lines) > 0 {
			// A count of all changed fields would seem to contradict the week's count of changed records.
			to := words.Link{Text: rd.Say("pages.changes.all"), Href: rd.Link("/changes")}
			if kind.effect != describe.Neutral && kind.effect != "" {
				to = words.Link{Text: rd.Say("pages.changes.title", "n", total), Href: rd.Link("/changes", "effect", kind.effect)}
			}
			out = append(out, describe.News{Name: words.Capitalised(rd.Say(kind.id)), All: to, Lines: lines})
		}
	}
	if out == nil {
		return nil, nil
	}
	out[0].Lead, out[0].Lines = out[0].Lines[0], out[0].Lines[1:]
	return out, describe.AddSources(ctx, rd, out[0].Lead)
}
