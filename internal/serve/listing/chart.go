package listing

import (
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/chart"
)

// Most bars of a chart. The rest become one remainder.
const (
	ShownBars  = 30
	foldedBars = 500 // further ones on the page; files have FileRows
)

// Chart is a list, counted in one way.
type Chart struct {
	Bars, Rest []Bar          // Rest spells out the remainder in Bars
	Name, Unit words.Phrase   // the heads of the table
	Cautions   []words.Phrase // what a reader must know before the figures
	Source     words.Phrase   // with the date
	Ways       []Choice
	List       string // the address of the list
	Page       string // and of this chart's page
}

// Bar is one value with its count, or the rows that have none, or a remainder.
type Bar struct {
	words.Link
	N, Percent int
	Lacking    bool
	// Remainder says that it adds up several values. It gets no length, which would compare with nothing.
	Remainder bool

	Value string
}

// Axis says what the bars of a chart stand for.
type Axis struct {
	*words.Language
	By      string // the way in which the list was counted
	Label   func(value string) (words.Phrase, error)
	Address func(value string) string // of the rows with a value, or without one for ""; it may be empty
}

// AddBars gives a chart its bars. If fold is set, it also spells out the remainder.
func (a Axis) AddBars(data *Chart, c Counted, most int, fold bool) error {
	var rest []index.Count
	var err error
	if data.Bars, rest, err = a.bars(c.Values, most); err != nil {
		return err
	}
	if fold {
		if data.Rest, _, err = a.bars(rest, foldedBars); err != nil {
			return err
		}
	}
	if c.lacking > 0 {
		none := words.Link{Text: a.Say("chart.lacking." + a.By), Href: a.Address("")}
		data.Bars = append(data.Bars, Bar{Link: none, N: c.lacking, Lacking: true})
	}
	longest := 0
	for _, b := range slices.Concat(data.Bars, data.Rest) {
		if !b.Remainder {
			longest = max(longest, b.N)
		}
	}
	for i := range data.Bars {
		if data.Bars[i].Remainder {
			data.Bars[i].Href = data.Page + "#rest"
		}
		data.Bars[i].Percent = chart.Percent(float64(data.Bars[i].N), float64(longest))
	}
	for i := range data.Rest {
		data.Rest[i].Percent = chart.Percent(float64(data.Rest[i].N), float64(longest))
	}
	return nil
}

// bars returns a bar for each of the first values, and one for the rest, which it also returns.
func (a Axis) bars(values []index.Count, most int) (bars []Bar, rest []index.Count, err error) {
	if len(values) > most+1 { // A remainder of one value would save no room.
		values, rest = values[:most], values[most:]
	}
	for _, c := range values {
		name, err := a.Label(c.Value)
		if err != nil {
			return nil, nil, err
		}
		b := Bar{Link: words.Link{Text: name}, N: c.N, Value: c.Value}
		if c.N > 0 {
			b.Href = a.Address(c.Value)
		}
		bars = append(bars, b)
	}
	if rest != nil {
		remainder := Bar{Link: words.Link{Text: a.Say("chart.rest", "count", len(rest))}, Remainder: true}
		if a.By == ByMonth {
			remainder.Text = a.Say("chart.rest.month", "month", a.Date(rest[0].Value))
		}
		for _, c := range rest {
			remainder.N += c.N
		}
		bars = append(bars, remainder)
	}
	if a.By == ByMonth {
		slices.Reverse(bars)
	}
	return bars, rest, nil
}

// ChartTable returns a chart's table. Its counts add up to the total: a remainder and the rows that
// lack a value each have a row, whose first cell is empty.
func (x Export) ChartTable(data *Chart, title, lede words.Phrase, by string, total int) *List {
	cautions := words.Join(" ", data.Cautions...)
	l := &List{
		Columns: []string{by, "name", "count"},
		Later:   []string{"note"},
		Extra: map[string]any{
			"by": by, "counted": total, "list": lede.String(), "source": data.Source.String(), "note": cautions.String(),
		},
		About: []words.Phrase{title, lede, cautions, data.Source, words.Plain(x.Absolute(data.Page))},
	}
	for _, b := range data.Bars {
		// CSV has no other place for the cautions.
		l.Items = append(l.Items, Item{Link: b.Link, Cells: []any{b.Value, b.Text.String(), b.N, cautions.String()}})
	}
	return l
}

// Picture returns what package chart draws of a chart.
func (x Export) Picture(data *Chart, title, lede words.Phrase) chart.Chart {
	c := chart.Chart{Title: title.String(), Subtitle: lede.String(), Lang: x.Tag(), RightToLeft: x.Dir() == "rtl"}
	for _, b := range data.Bars {
		bar := chart.Bar{Label: b.Text.String(), Figure: x.Number(b.N), Href: x.Absolute(b.Href), Muted: b.Lacking}
		if !b.Remainder {
			bar.Value = float64(b.N)
		}
		c.Bars = append(c.Bars, bar)
	}
	for _, note := range slices.Concat(data.Cautions, []words.Phrase{data.Source}) {
		c.Notes = append(c.Notes, note.String())
	}
	c.Notes = append(c.Notes, x.Absolute(data.Page))
	return c
}
