package duties

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/chart"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// Past has the scores at the ends of earlier months.
type Past struct {
	Months  []rulebook.TrendDay
	Asked   bool // somebody has looked for them
	Pending bool // they are still being counted
}

// TrendPattern is the path of a trend's own page.
const TrendPattern = "/scores/trend"

// Trend is the overall score of a city, or the mean of a group, at the end of each month and on the
// day that is shown.
type Trend struct {
	Name    words.Phrase // of the score today
	Rows    []trendRow   // nil: the months are still being counted
	OfOne   bool
	Notes   []words.Phrase
	Address string // of its own page
	Files   []words.Link

	Source words.Phrase
}

type trendRow struct {
	chart.Point
	words.Link   // the day, which leads to its scores
	Day          string
	Ranked       int
	Joined       bool
	X, Y         string // in the drawing, as shares of its size
	FromX, FromY string // of the point before
	Between      string // the x of the mark of a new book

	points int
	book   string
}

// Drawn reports whether any day has a score.
func (t *Trend) Drawn() bool {
	return slices.ContainsFunc(t.Rows, func(r trendRow) bool { return !r.Gap })
}

// Telling reports whether the trend is worth a part of another page, or may soon be.
func (t *Trend) Telling() bool { return t.Rows == nil || len(t.Rows) > 1 && t.Drawn() }

// Last returns the row of the day that is shown.
func (t *Trend) Last() trendRow { return t.Rows[len(t.Rows)-1] }

// TrendCities returns the cities of a trend: the one with an id, or else the group.
func TrendCities(rd *describe.Reader, id string) []string {
	if id != "" {
		return []string{id}
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(rd.Members)), func(id string) bool { return !rd.Group.Has(id) || rd.Members[id].Secretariat })
}

// TrendOf returns the trend of a city, or else of the group. It is nil unless Past.Asked is set.
func TrendOf(rv *Review, city string) *Trend {
	if !rv.Past.Asked {
		return nil
	}
	address := func(format string) string {
		if city != "" {
			return rv.Link(TrendPattern+format, "city", city)
		}
		return describe.GroupLink(rv.Reader, TrendPattern+format)
	}
	t := &Trend{Name: shortPrinciple(rv, 0), OfOne: city != "", Address: address("")}
	if rv.Past.Pending {
		return t
	}
	png := words.Plain("PNG")
	if !chart.CanDraw(rv.Name()) {
		png = rv.Say("chart.png.english")
	}
	t.Files = []words.Link{
		{Text: words.Plain("SVG"), Href: address(".svg")}, {Text: png, Href: address(".png")},
		{Text: words.Plain("CSV"), Href: address(".csv")}, {Text: words.Plain("JSON"), Href: address(".json")},
	}
	book := ""
	for _, d := range append(slices.Clone(rv.Past.Months), rv.Report.TrendDay(TrendCities(rv.Reader, city))) {
		row := trendRowOf(rv.Reader, d, city)
		if d.Book != "" {
			row.Break, book = book != "" && book != d.Book, d.Book
		}
		t.Rows = append(t.Rows, row)
	}
	t.place()
	t.Notes = []words.Phrase{rv.Say("trend.note")}
	if rv.Report.Book.RanksDuties() {
		t.Notes = append(t.Notes, rv.Say("fair.trend", "name", t.Name))
	}
	if city == "" {
		t.Notes = append(t.Notes, rv.Say("trend.note.mean"))
	}
	if slices.ContainsFunc(t.Rows, func(r trendRow) bool { return r.Gap }) {
		t.Notes = append(t.Notes, rv.Say("trend.note.gap"))
	}
	if slices.ContainsFunc(t.Rows, func(r trendRow) bool { return r.Break }) {
		t.Notes = append(t.Notes, rv.Say("trend.note.book"))
	}
	return t
}

func trendRowOf(rd *describe.Reader, d rulebook.TrendDay, city string) trendRow {
	asOf := rd.AsOf
	if d.Day != rd.Today {
		asOf = d.Day
	}
	then := rd.LinkingTo(asOf)
	row := trendRow{Link: words.Link{Text: words.Plain(rd.Date(d.Day)), Href: describe.GroupLink(then, "/scores")},
		Day: d.Day, Ranked: len(d.Scores), book: d.Book}
	if rd.Archived { // It would hold the whole site once for each month.
		row.Href = ""
	} else if _, ranked := d.Scores[city]; ranked {
		row.Href = then.Link("/scores", "city", city) + "#why"
	}
	row.Point = chart.Point{Label: rd.Date(d.Day[:len(listing.MonthLayout)]), Figure: rd.Text("duties.unranked"), Gap: row.Ranked == 0}
	if row.Gap {
		return row
	}
	for _, s := range d.Scores {
		row.points += s.Points
	}
	row.points /= row.Ranked
	// A ranked city has at least five checks, so its overall score is a percentage in any book.
	row.Value, row.Figure = float64(row.points)/100, rulebook.SayPoints(rd.Language, row.points).String()
	return row
}

func (t *Trend) line() (line []chart.Point) {
	for _, row := range t.Rows {
		line = append(line, row.Point)
	}
	return line
}

// place gives the points their places in the page's drawing, which is as wide as the screen allows.
func (t *Trend) place() {
	share := func(percent float64) string { return fmt.Sprintf("%.1f%%", percent) }
	step, line := 100/float64(len(t.Rows)), t.line()
	for i := range t.Rows {
		row := &t.Rows[i]
		row.X, row.Y, row.Between = share(step*(float64(i)+0.5)), share(100-row.Value), share(step*float64(i))
		if row.Joined = chart.Joined(line, i); row.Joined {
			row.FromX, row.FromY = t.Rows[i-1].X, t.Rows[i-1].Y
		}
	}
}

// TrendPicture returns what package chart draws of a trend. unsaid names the cities that its group
// could not place, and address is the absolute one of its page.
func TrendPicture(l *words.Language, t *Trend, title, unsaid words.Phrase, address string) chart.Chart {
	c := chart.Chart{Title: title.String(), Line: t.line(), Full: 100, Lang: l.Tag(), RightToLeft: l.Dir() == "rtl"}
	for _, note := range slices.Concat(t.Notes, []words.Phrase{unsaid, l.Say("trend.note.limit"), t.Source}) {
		c.Notes = append(c.Notes, note.String())
	}
	c.Notes = append(c.Notes, address)
	return c
}

// TrendItems returns the rows of a trend for a file or a feed.
func TrendItems(rd *describe.Reader, t *Trend, forFeed bool) (items []listing.Item) {
	for _, row := range t.Rows {
		if forFeed && row.Day == rd.Today { // It would be news every day.
			continue
		}
		it := listing.Item{ID: fmt.Sprint(row.Day, row.points, row.Ranked), Link: row.Link, Summary: words.Plain(row.Figure)}
		if it.Cells = []any{row.Day, nil, row.Ranked, row.book, row.Break}; !row.Gap {
			it.Cells[1] = json.Number(rulebook.Percent(row.points))
		}
		items = append(items, it)
	}
	return items
}
