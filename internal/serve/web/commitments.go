package web

import (
	"context"
	"fmt"
	"html/template"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/answers/commitment"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/duties"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// wholeCommitments is the length up to which one city's list stands on one page, so that a reader
// can hold it against the log.
const wholeCommitments = 500

type commitmentsPage struct {
	Rows   []commitmentRow
	Facets []facet
	Whole  string        // the city whose commitments of today are all in Rows, or ""
	Proof  template.HTML // with which a reader checks that
}

type commitmentRow struct {
	*commitment.Row
	Title   words.Link
	State   words.Link // it leads to the grounds of the mark, if there is one
	Codes   string
	Adopted words.Phrase // since when the log shows a policy, or nil
	InDoubt bool
	Left    bool
}

// listCommitments builds the list of what cities have promised.
func listCommitments(v *visit, ctx context.Context) (*page, error) {
	if err := v.checkCities(v.query["city"]...); err != nil {
		return nil, err
	}
	if v.query.Has("state") {
		v.query["state"] = strings.Split(strings.ReplaceAll(strings.Join(v.query["state"], ","), " ", ""), ",")
	}
	if err := v.spellAs("state", commitment.States()); err != nil {
		return nil, err
	}
	if err := checkPeriod(v); err != nil {
		return nil, err
	}
	q := commitment.Query{Cities: v.query["city"], States: v.query["state"], Since: v.Param("since"), Until: v.Param("until")}
	all, err := commitment.List(ctx, v.View, v.Report, q)
	if err != nil {
		return nil, err
	}
	if v.format == ".atom" { // A feed is cut at its end, and must hold the news.
		slices.SortStableFunc(all, func(a, b commitment.Commitment) int { return lastNews(b).Compare(lastNews(a)) })
	}
	data, part := commitmentsPage{Facets: v.facets(countCommitments(all), "state", "city")}, v.part()
	if city := onlyCity(v); city != "" && v.format == "" && v.AsOf == "" && len(all) <= wholeCommitments {
		data.Whole, part.IsWhole = city, true
		if data.Proof, err = commitmentsLine(ctx, v.Reader, city); err != nil {
			return nil, err
		}
	}
	inOrder := listing.InMemory(all, func(c commitment.Commitment) paging.Key { return paging.KeyOf(c.Key) })
	items, l, err := listing.Rows(part, listing.Told(inOrder, func(some []commitment.Commitment) (items []listing.Item, _ error) {
		rows, err := commitmentRows(ctx, v.Review, some)
		for _, row := range rows {
			items = append(items, row.item(v.Day))
		}
		if v.format == "" {
			data.Rows = append(data.Rows, rows...)
		}
		return items, err
	}))
	if err != nil {
		return nil, err
	}
	const beforeURL = 18 // The released files have "url" there.
	l.Columns, l.Later, l.Dated, l.Items = commitment.Columns()[:beforeURL], commitment.Columns()[beforeURL:], true, items
	return &page{Template: "commitments", Title: v.Say("commitments.title"), Lede: v.Say("commitments.lede"), List: l, Data: data}, nil
}

// commitmentRows puts some commitments into words.
func commitmentRows(ctx context.Context, rv *duties.Review, some []commitment.Commitment) (rows []commitmentRow, _ error) {
	isShown := map[string]bool{}
	for _, c := range some {
		isShown[c.Key] = true
	}
	adopted, err := duties.AdoptionDays(ctx, rv, isShown)
	if err != nil {
		return nil, err
	}
	for _, c := range some {
		told, err := c.Tell(ctx, rv.View, rv.Language, rv.CityName(c.City))
		if err != nil {
			return nil, err
		}
		row := newCommitmentRow(rv.Reader, told)
		row.Adopted = adopted[c.Key]
		rows = append(rows, row)
	}
	return rows, nil
}

// onlyCity returns the city of an address that selects one city and nothing else, or "".
func onlyCity(v *visit) string {
	switch {
	case len(v.query) == 0 && v.Lone():
		return v.Register.City
	case len(v.query) == 1 && len(v.query["city"]) == 1:
		return v.Param("city")
	}
	return ""
}

func countCommitments(all []commitment.Commitment) map[string][]index.Count {
	var states []string
	for _, c := range all {
		states = append(states, c.States...)
	}
	return map[string][]index.Count{
		"state": index.CountBy(states, func(state string) string { return state }),
		"city":  index.CountBy(all, func(c commitment.Commitment) string { return c.City }),
	}
}

// lastNews returns when a commitment was last revised, fell overdue, was contradicted, or lost a version.
func lastNews(c commitment.Commitment) time.Time {
	day := c.ErasedOn
	if c.Is(commitment.Overdue) {
		day = max(day, rulebook.AddDays(c.DueOn, 1))
	}
	if c.Is(commitment.Contradicted) {
		day = max(day, c.Conflicts[0].From, c.Conflicts[0].SaidOn)
	}
	then, _ := time.Parse(time.DateOnly, day)
	return slices.MaxFunc([]time.Time{time.Unix(c.LoggedAt, 0), then}, time.Time.Compare)
}

func newCommitmentRow(rd *describe.Reader, told *commitment.Row) commitmentRow {
	r := commitmentRow{Row: told, Codes: strings.Join(told.States, " "), InDoubt: rd.Members[told.City].InDoubt, Left: rd.Members[told.City].Left}
	r.Title = words.Link{Text: words.Shorten(r.Text, words.SentenceChars), Href: rd.Link("/records/" + r.Key)}
	if r.Left {
		r.Notes = append(r.Notes, describe.Departure(rd, r.City))
	}
	if r.State.Text = describe.PromiseStates(rd, r.Commitment); r.Mark.Rule != "" {
		r.State.Href = duties.MarkAddress(rd, &r.Mark)
	}
	return r
}

func (r commitmentRow) item(day string) listing.Item {
	it := listing.Item{
		ID:      fmt.Sprintln("commitment", r.Record.Leaf, r.Codes),
		Link:    words.Link{Text: words.Join(" – ", r.CityName, r.Title.Text), Href: r.Title.Href},
		Summary: words.Join(" · ", r.State.Text, r.Change, words.Join(" ", r.Notes...)),
		Updated: lastNews(r.Commitment),
		Cells:   r.Cells(),
	}
	if r.Mark.Owed(day) || r.DueOn != "" && !r.Ended && r.Mark.Verdict != rulebook.Met {
		it.Event = &listing.Event{ID: r.Key, Day: r.DueOn}
	}
	return it
}
