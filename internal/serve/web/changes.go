package web

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

type changesPage struct {
	Months []month
	Days   [][]*describe.Change
	Facets []facet
	Note   words.Phrase
	Held   []describe.Caveat
}

func (v *visit) changes(ctx context.Context) (*page, error) {
	q, err := v.changeQuery()
	if err != nil {
		return nil, err
	}
	// A line about several records leads to one field on one day, so that list spells them out.
	spelled := q.Since != "" && q.Since == q.Until
	q.Fold = v.foldsRenamings() && (!spelled || q.Field == "")
	q.FoldCompletions = v.foldsRenamings() && !spelled
	q.FoldErasures = v.foldsRenamings()
	q.Beside = v.format == ".atom"
	counts, err := v.View.ChangeFacets(ctx, q)
	if err != nil {
		return nil, err
	}
	all, l, err := changeList(ctx, v.Reader, v.part(), q)
	if err != nil {
		return nil, err
	}
	p := &page{Template: "changes", List: l}
	p.Title, p.Lede = changesHeading(v.Reader, q, counts)
	if l.Total == 1 && len(all) == 1 && all[0].Completes {
		p.Title = describe.FoldedLines(v.Reader, all)[0].Text
	}
	var data changesPage
	if index.CountOf(counts["copied"], index.Yes) > 0 {
		data.Note = v.Say("news.days")
	}
	l.Tally = listing.CountedTally(v.View, "changes", counts, data.Note)
	l.Tally.Records.Filter = onlyRegisters(q.Registers)
	if v.format != "" {
		return p, nil
	}
	if data.Held, err = heldFor(ctx, v.Reader, v.query); err != nil {
		return nil, err
	}
	data.Months, err = monthsOf(ctx, v.Reader, q)
	if err = cmp.Or(err, v.View.AddPlaces(ctx, counts)); err != nil {
		return nil, err
	}
	names := []string{"effect", "field", "register", "organisation", "organisation_kind", "region", "city"}
	if len(v.Registers) == 0 && !v.query.Has("organisation") { // The organisations are the cities.
		names = slices.DeleteFunc(names, func(name string) bool { return name == "organisation" })
	}
	data.Facets = v.facets(counts, names...)
	lines := describe.FoldedLines(v.Reader, all)
	if spelled {
		lines = nil
		for _, c := range all {
			lines = append(lines, describe.LeadToAlike(v.Reader, describe.NewChange(v.Reader, c)))
		}
	}
	describe.MarkCut(v.Reader, lines, q, all, l.Total)
	for i, c := range lines {
		if i == 0 || c.Day != lines[i-1].Day {
			data.Days = append(data.Days, nil)
		}
		data.Days[len(data.Days)-1] = append(data.Days[len(data.Days)-1], c)
	}
	p.Data = data
	return p, nil
}

// changesHeading returns the title and the lede of a list of changes.
func changesHeading(rd *describe.Reader, q index.ChangeQuery, counts map[string][]index.Count) (title, lede words.Phrase) {
	copied, own := index.CountOf(counts["copied"], index.Yes), index.CountOf(counts["copied"], "NO")
	title, lede = rd.Say("pages.changes.title", "n", copied+own), rd.Say("pages.changes.lede")
	down, up := index.CountOf(counts["effect"], describe.Weakens), index.CountOf(counts["effect"], describe.Strengthens)
	switch {
	case own == 0 && (copied > 0 || rd.Observatory()):
		lede = rd.Say("news.changes.lede")
	case copied > 0: // what a register said is nobody's promise
	case q.Effect == describe.Weakens:
		title = rd.Say("pages.changes.weakened", "n", down)
	case q.Effect == describe.Strengthens:
		title = rd.Say("pages.changes.strengthened", "n", up)
	case q.Effect == "" && down+up > 0:
		title = balance(rd.Language, down, up)
	}
	if len(q.Organisations) == 1 {
		title = rd.Say("pages.pair", "name", describe.FacetValue(rd, "organisation", q.Organisations[0]), "value", title)
	} else if q.City != "" {
		title = rd.Say("pages.pair", "name", rd.CityName(q.City), "value", title)
	}
	if n := index.CountOf(counts["decisions"], describe.Weakens); copied == 0 && n < down {
		lede = words.Join(" ", rd.Say("pages.changes.decisions", "count", n), lede)
	}
	return title, lede
}

// foldsRenamings reports whether a renamed organisation is one line. It is wherever people read,
// and a file for programs and spreadsheets has a row for each record.
func (v *visit) foldsRenamings() bool { return v.format == "" || v.format == ".atom" }

// daysNote says whose word the days of copied records are, or is nil on a site that has none.
func daysNote(rd *describe.Reader) words.Phrase {
	if len(rd.Registers) == 0 && !rd.CopiesOnly {
		return nil
	}
	return rd.Say("news.days")
}

// onlyRegisters selects the records that were copied from some registers, or all if none is named.
func onlyRegisters(names []string) filter {
	if len(names) == 0 {
		return nil
	}
	return filter{"register": names}
}

func balance(l *words.Language, weakened, strengthened int) words.Phrase {
	return l.Say("pages.changes.balance", "weakened", l.Say("pages.changes.weakened", "n", weakened), "n", strengthened)
}

// severalValues are the parameters of /changes and /new that may be repeated.
var severalValues = []string{"organisation", "region", "organisation_kind", "status", "kind", "register"}

// checkPeriod checks the parameters since and until.
func checkPeriod(v *visit) error {
	switch since, until := v.Param("since"), v.Param("until"); {
	case since != "" && !rulebook.IsDay(since):
		return v.badRequest("pages.error.date", "name", "since")
	case until != "" && !rulebook.IsDay(until):
		return v.badRequest("pages.error.date", "name", "until")
	case until != "" && until < since:
		return v.badRequest("pages.error.period")
	}
	return nil
}

func (v *visit) changeQuery() (index.ChangeQuery, error) {
	err := v.checkFilters()
	q := index.ChangeQuery{
		City: v.Param("city"), Subject: v.Param("record"), Effect: v.Param("effect"), Field: v.Param("field"),
		Party: v.Param("party"), Since: v.Param("since"), Until: v.Param("until"),
		Organisations: v.query["organisation"], Regions: v.query["region"], OrganisationKinds: v.query["organisation_kind"],
		Statuses: v.query["status"], Registers: v.query["register"],
	}
	for _, name := range q.Registers {
		if !slices.ContainsFunc(v.Registers, func(r index.Register) bool { return r.Name == name }) && v.AsOf == "" {
			return q, v.badValue("register", name)
		}
	}
	for _, name := range v.route.params {
		if len(v.query[name]) > 1 && !slices.Contains(severalValues, name) {
			return q, v.badValue(name, v.query[name][1])
		}
	}
	if err := checkPeriod(v); err != nil {
		return q, err
	}
	switch {
	case q.Subject != "" && !describe.IsRecordKey(q.Subject):
		err = v.badValue("record", q.Subject)
	case q.Field != "" && !v.Has("change.topic."+q.Field):
		err = v.badValue("field", q.Field)
	}
	return q, err
}

// changeList returns the list of the changes that match q. For a page it also returns the changes themselves.
func changeList(ctx context.Context, rd *describe.Reader, part listing.Part, q index.ChangeQuery) (shown []index.Change, l *listing.List, err error) {
	items, l, err := listing.Rows(part, func(cursor *paging.Cursor, offset, limit int) ([]listing.Item, int, error) {
		q.Cursor, q.Offset, q.Limit = cursor, offset, limit
		found, total, err := rd.View.Changes(ctx, q)
		if part.Format == "" {
			shown = found
		}
		items := make([]listing.Item, len(found))
		for i, c := range found {
			told, r := describe.LeadToAlike(rd, describe.NewChange(rd, c)), c.Record
			summary := words.Join(" · ", describe.FacetValue(rd, "effect", string(c.Effect)), told.WordByWord(), told.Reason)
			if told.Copied { // A feed has no mark for that.
				summary = words.Join(" · ", describe.CopiedFrom(rd, r), summary)
			}
			if r.ByReading {
				summary = words.Join(" · ", summary, rd.Say("observed.read_on", "date", rd.Date(r.KnownOn)))
			}
			items[i] = listing.Item{
				ID:   fmt.Sprint(r.Leaf, c.Change.Record, c.Field, c.Label(words.English()), c.Old.String(), c.New.String()),
				Link: told.Link, Updated: r.KnownAt, Summary: summary,
				Cells: []any{
					describe.LoggedOn(r), r.City, r.Key(), r.Revision, string(c.Effect), c.Field, c.Old.String(), c.New.String(), told.Text.String(),
					words.Shorten(rd.Own(r.Body.GetReason()), words.SentenceChars).String(), told.InDoubt, part.Absolute(describe.ReceiptAddress(rd, r)),
					daysCell(c.Old), daysCell(c.New),
					r.KnownOn, r.OrganisationName, r.ByReading, r.Body.GetSource().GetRegister(), told.WordByWord().String(),
				},
			}
			if c.Erasure != nil {
				items[i] = erasureItem(rd, c.Erasure)
			}
		}
		return items, total, err
	})
	if err != nil {
		return nil, nil, err
	}
	l.Items = items
	l.Columns = []string{
		"logged_on", "city", "record", "revision", "effect", "field", "old", "new", "sentence", "reason", "in_doubt", "receipt",
		"old_days", "new_days",
	}
	l.Later = []string{"known_on", "organisation", "by_reading", "register", "words"}
	return shown, l, nil
}

// daysCell returns a duration as a number that a spreadsheet can use, or nil.
func daysCell(x changes.Value) any {
	if d, err := declaration.ParseDuration(x.Code); err == nil && x.Type == "duration" {
		return math.Round(float64(d.Minutes())/(24*60)*1e4) / 1e4
	}
	if days, ok := x.Days(); ok {
		return days
	}
	return nil
}

// month is one column of the chart of changes.
type month struct {
	Month, Name, Label string
	Bars               []monthBar
}

type monthBar struct {
	Effect                     string
	Count, Top, Height, TextAt int
}

// monthsOf draws the changes of twelve months: strengthenings above a line, weakenings below. It returns nil if there are none.
func monthsOf(ctx context.Context, rd *describe.Reader, q index.ChangeQuery) ([]month, error) {
	const axis, tallest = 56, 40
	q.Since, q.Until = "", ""
	counts := map[[2]string]int{} // by effect and month
	facets, err := rd.View.ChangeFacets(ctx, q)
	if err != nil {
		return nil, err
	}
	for _, effect := range []string{describe.Weakens, describe.Strengthens} {
		for _, day := range facets[effect] {
			counts[[2]string{effect, day.Value[:len("2006-01")]}] += day.N
		}
	}
	out, most := make([]month, 12), 0
	for i := range out {
		start := describe.StartOfDay(rd).AddDate(0, i-11, 1-describe.StartOfDay(rd).Day())
		out[i] = month{Month: start.Format("2006-01"), Name: rd.Text(fmt.Sprintf("format.month.%d", start.Month()))}
		most = max(most, counts[[2]string{describe.Weakens, out[i].Month}], counts[[2]string{describe.Strengthens, out[i].Month}])
	}
	if most == 0 {
		return nil, nil
	}
	for i := range out {
		m := &out[i]
		up, down := counts[[2]string{describe.Strengthens, m.Month}], counts[[2]string{describe.Weakens, m.Month}]
		m.Label = balance(rd.Language, down, up).String()
		if index.CountOf(facets["copied"], index.Yes) > 0 { // What a register said is nobody's promise.
			m.Label = words.Join(" · ", rd.Say("pages.pair", "name", describe.FacetValue(rd, "effect", describe.Weakens), "value", rd.Number(down)),
				rd.Say("pages.pair", "name", describe.FacetValue(rd, "effect", describe.Strengthens), "value", rd.Number(up))).String()
		}
		if h := max(1, up*tallest/most); up > 0 {
			m.Bars = append(m.Bars, monthBar{describe.Strengthens, up, axis - h, h, axis - h - 4})
		}
		if h := max(1, down*tallest/most); down > 0 {
			m.Bars = append(m.Bars, monthBar{describe.Weakens, down, axis, h, axis + h + 13})
		}
	}
	return out, nil
}
