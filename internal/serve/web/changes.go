package web

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

type changesPage struct {
	Months []month
	Days   [][]*change
	Facets []facet
	Note   words.Phrase
	Held   []caveat
	Beside news // in a list of weakenings, the newest changes that are not compared
}

func (v *visit) changes(ctx context.Context) (*page, error) {
	q, err := v.changeQuery()
	if err != nil {
		return nil, err
	}
	// A line about several records leads to one field on one day, so that list spells them out.
	spelled := q.Since != "" && q.Since == q.Until
	q.Fold = v.foldsRenamings() && (!spelled || q.Field == "")
	q.Beside = v.format == ".atom"
	counts, err := v.view.ChangeFacets(ctx, q)
	if err != nil {
		return nil, err
	}
	all, l, err := v.changeList(ctx, q)
	if err != nil {
		return nil, err
	}
	p := &page{Template: "changes", List: l}
	p.Title, p.Lede = v.changesHeading(q, counts)
	var data changesPage
	if countOf(counts["copied"], yes) > 0 {
		data.Note = v.Say("news.days")
	}
	l.tally = v.countedTally("changes", counts, data.Note)
	l.tally.records.Filter = onlyRegisters(q.Registers)
	if v.format != "" {
		return p, nil
	}
	if data.Held, err = v.heldFor(ctx, v.query); err != nil {
		return nil, err
	}
	data.Months, err = v.months(ctx, q)
	if err = cmp.Or(err, v.view.AddPlaces(ctx, counts)); err != nil {
		return nil, err
	}
	names := []string{"effect", "field", "register", "organisation", "organisation_kind", "region", "city"}
	if len(v.registers) == 0 && !v.query.Has("organisation") { // The organisations are the cities.
		names = slices.DeleteFunc(names, func(name string) bool { return name == "organisation" })
	}
	data.Facets = v.facets(counts, names...)
	lines := v.changesInLines(all)
	if spelled {
		lines = nil
		for _, c := range all {
			lines = append(lines, v.leadToAlike(v.newChange(c)))
		}
	}
	for i, c := range lines {
		if i == 0 || c.Day != lines[i-1].Day {
			data.Days = append(data.Days, nil)
		}
		data.Days[len(data.Days)-1] = append(data.Days[len(data.Days)-1], c)
	}
	if q.Effect == weakens {
		data.Beside, err = besideWeakenings(ctx, v, q, v.Here("effect", notCompared, "page", ""))
	}
	if len(data.Beside.Lines) > 0 && l.Total == 0 { // "No promise weakened" would claim too much.
		p.Title = data.Beside.Name
	}
	p.Data = data
	return p, err
}

// besideWeakenings returns the newest changes that are not compared, and that fit q otherwise. all
// is the address of their list.
func besideWeakenings(ctx context.Context, v *visit, q index.ChangeQuery, all string) (news, error) {
	q.Effect = notCompared
	lines, total, err := v.changeLines(ctx, q, shownValues)
	return news{Name: v.facetValue("effect", notCompared), All: link{v.Say("pages.changes.title", "n", total), all}, Lines: lines}, err
}

// changesHeading returns the title and the lede of a list of changes.
func (v *visit) changesHeading(q index.ChangeQuery, counts map[string][]index.Count) (title, lede words.Phrase) {
	copied, own := countOf(counts["copied"], yes), countOf(counts["copied"], "NO")
	title, lede = v.Say("pages.changes.title", "n", copied+own), v.Say("pages.changes.lede")
	down, up := countOf(counts["effect"], weakens), countOf(counts["effect"], strengthens)
	switch {
	case own == 0 && (copied > 0 || v.Observatory()):
		lede = v.Say("news.changes.lede")
	case copied > 0: // what a register said is nobody's promise
	case q.Effect == weakens:
		title = v.Say("pages.changes.weakened", "n", down)
	case q.Effect == strengthens:
		title = v.Say("pages.changes.strengthened", "n", up)
	case q.Effect == "" && down+up > 0:
		title = v.balance(down, up)
	}
	if n := countOf(counts["effect"], notCompared); n > 0 && q.Effect != notCompared {
		title = join(" · ", title, v.Say("pages.pair", "name", v.facetValue("effect", notCompared), "value", v.Number(n)))
	}
	if len(q.Organisations) == 1 {
		title = v.Say("pages.pair", "name", v.facetValue("organisation", q.Organisations[0]), "value", title)
	} else if q.City != "" {
		title = v.Say("pages.pair", "name", v.cityName(q.City), "value", title)
	}
	if n := countOf(counts["decisions"], weakens); copied == 0 && n < down {
		lede = join(" ", v.Say("pages.changes.decisions", "count", n), lede)
	}
	return title, lede
}

// foldsRenamings reports whether a renamed organisation is one line. It is wherever people read,
// and a file for programs and spreadsheets has a row for each record.
func (v *visit) foldsRenamings() bool { return v.format == "" || v.format == ".atom" }

// changesInLines is like lines, for changes that may be folded.
func (v *visit) changesInLines(all []index.Change) []*change {
	lines := v.lines(all)
	for _, c := range lines {
		v.leadToAlike(c)
	}
	return lines
}

// leadToAlike makes a folded change lead to the list of all that it stands for.
func (v *visit) leadToAlike(c *change) *change {
	if r := c.from.Record; c.from.Alike > 0 {
		c.Href = v.Link("/changes", "city", r.City, "organisation", r.Organisation, "field", c.from.Topic, "since", c.Day, "until", c.Day)
	}
	return c
}

// daysNote says whose word the days of copied records are, or is nil on a site that has none.
func (v *visit) daysNote() words.Phrase {
	if len(v.registers) == 0 && !v.copiesOnly {
		return nil
	}
	return v.Say("news.days")
}

// countedTally returns the tally of changes or news that the index has counted.
func (v *visit) countedTally(of string, counts map[string][]index.Count, note words.Phrase) *tally {
	count := func(ctx context.Context, by string) ([]index.Count, error) {
		if by == byRegion {
			return v.regionsOf(ctx, counts[byOrganisation])
		}
		return counts[by], nil
	}
	return &tally{of: of, ways: []string{byOrganisation, byRegion, byStatus, byMonth}, count: count, note: note}
}

// onlyRegisters selects the records that were copied from some registers, or all if none is named.
func onlyRegisters(names []string) filter {
	if len(names) == 0 {
		return nil
	}
	return filter{"register": names}
}

func (v *visit) balance(weakened, strengthened int) words.Phrase {
	return v.Say("pages.changes.balance", "weakened", v.Say("pages.changes.weakened", "n", weakened), "n", strengthened)
}

// severalValues are the parameters of /changes and /new that may be repeated.
var severalValues = []string{"organisation", "region", "organisation_kind", "status", "kind", "register"}

// checkPeriod checks the parameters since and until.
func checkPeriod(v *visit) error {
	switch since, until := v.Param("since"), v.Param("until"); {
	case since != "" && !isDay(since):
		return v.badRequest("pages.error.date", "name", "since")
	case until != "" && !isDay(until):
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
		if !slices.ContainsFunc(v.registers, func(r index.Register) bool { return r.Name == name }) && v.AsOf == "" {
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
	case q.Subject != "" && !isRecordKey(q.Subject):
		err = v.badValue("record", q.Subject)
	case q.Field != "" && !v.Has("change.topic."+q.Field):
		err = v.badValue("field", q.Field)
	}
	return q, err
}

// changeList returns the list of the changes that match q. For a page it also returns the changes themselves.
func (v *visit) changeList(ctx context.Context, q index.ChangeQuery) (shown []index.Change, l *list, err error) {
	items, l, err := paginate(v, func(cursor *paging.Cursor, offset, limit int) ([]item, int, error) {
		q.Cursor, q.Offset, q.Limit = cursor, offset, limit
		found, total, err := v.view.Changes(ctx, q)
		if v.format == "" {
			shown = found
		}
		items := make([]item, len(found))
		for i, c := range found {
			told, r := v.leadToAlike(v.newChange(c)), c.Record
			summary := join(" · ", v.facetValue("effect", string(c.Effect)), told.wordByWord(), told.Reason)
			if told.Copied { // A feed has no mark for that.
				summary = join(" · ", v.copiedFrom(r), summary)
			}
			if r.ByReading {
				summary = join(" · ", summary, v.Say("observed.read_on", "date", v.Date(r.KnownOn)))
			}
			items[i] = item{
				id:   fmt.Sprint(r.Leaf, c.Change.Record, c.Field, c.Label(words.English()), c.Old.String(), c.New.String()),
				link: told.link, updated: r.KnownAt, summary: summary,
				cells: []any{
					loggedOn(r), r.City, r.Key(), r.Revision, string(c.Effect), c.Field, c.Old.String(), c.New.String(), told.Text.String(),
					shorten(v.Own(r.Body.GetReason()), sentenceChars).String(), told.InDoubt, receiptURL(v, r),
					daysCell(c.Old), daysCell(c.New),
					r.KnownOn, r.OrganisationName, r.ByReading, r.Body.GetSource().GetRegister(), told.wordByWord().String(),
				},
			}
		}
		return items, total, err
	})
	if err != nil {
		return nil, nil, err
	}
	l.items = items
	l.columns = []string{
		"logged_on", "city", "record", "revision", "effect", "field", "old", "new", "sentence", "reason", "in_doubt", "receipt",
		"old_days", "new_days",
	}
	l.later = []string{"known_on", "organisation", "by_reading", "register", "words"}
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
