package web

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Most bars of a chart. The rest become one remainder.
const (
	shownBars  = 30
	foldedBars = 500 // further ones on the page; files have fileRows
)

// chartPage is a list, counted in one way.
type chartPage struct {
	Bars, Rest []chartBar     // Rest spells out the remainder in Bars
	Name, Unit words.Phrase   // the heads of the table
	Cautions   []words.Phrase // what a reader must know before the figures
	Source     words.Phrase   // with the date
	Ways       []choice
	List       string // the address of the list
	Page       string // and of this chart's page
}

// chartBar is one value with its count, or the rows that have none, or a remainder.
type chartBar struct {
	link
	N, Percent int
	Lacking    bool
	// Remainder says that it adds up several values. It gets no length, which would compare with nothing.
	Remainder bool

	value string
}

// build makes the route's page, or the chart of its list if the address asks for one.
func (v *visit) build(ctx context.Context) (*page, error) {
	isPicture := v.format == ".png" || v.format == ".embed" || v.format == ".svg" && v.route.pattern != badgePattern
	if isPicture && v.route.pattern != trendPattern || v.query.Has("by") {
		return v.buildChart(ctx)
	}
	p, err := v.route.build(v, ctx)
	if err == nil && p.List != nil && v.format == ".xlsx" {
		err = v.describeList(ctx, p)
	}
	return p, err
}

func (v *visit) buildChart(ctx context.Context) (*page, error) {
	query, format, language := v.query, v.format, v.Language
	defer func() { v.query, v.format, v.Language = query, format, language }()
	if len(query["by"]) > 1 {
		return nil, v.badValue("by", query["by"][1])
	}
	if format == ".png" {
		v.Language = v.pngLanguage()
	}
	// From here on the visit is that of the list's first page. So a page need not know of charts,
	// and the links that it makes lead to rows.
	v.query, v.format = maps.Clone(query), ""
	v.query.Del("by")
	v.query.Del("page")
	if v.Observatory() && v.route.pattern == "/records" && !v.query.Has("kind") && !v.query.Has("notice") {
		// The chart names the registers as its source. The observer's own records are in none of them.
		copies, err := v.view.Facets(ctx, index.Query{Filter: filter{"provenance": {string(declaration.ImportedByOthers)}}}, "kind")
		if err != nil {
			return nil, err
		}
		for _, kind := range copies["kind"] {
			v.query.Add("kind", kind.Value)
		}
	}
	listed, err := v.route.build(v, ctx)
	if err != nil {
		return nil, err
	}
	by, err := v.way(listed.List, strings.ToLower(query.Get("by")))
	if err != nil {
		return nil, err
	}
	return v.chart(ctx, listed, by, format)
}

// way returns the way to count a list that a reader has asked for, or else the most telling one.
func (v *visit) way(l *list, asked string) (string, error) {
	switch {
	case (l == nil || l.tally == nil) && asked == "":
		return "", v.notFound("chart.error.none")
	case l == nil || l.tally == nil:
		return "", v.badRequest("chart.error.none")
	case slices.Contains(l.tally.ways, asked):
		return asked, nil
	case asked != "":
		return "", v.badRequest("chart.error.way", "value", words.Own(asked, ""), "ways", strings.Join(l.tally.ways, ", "))
	}
	ofOne := len(v.args) > 0 || len(v.query[byOrganisation]) == 1 || v.Lone() && !v.Observatory()
	for _, by := range l.tally.ways {
		oneBar := len(v.query[by]) == 1 || ofOne && (by == byOrganisation || by == byRegion)
		if !oneBar && !slices.Contains(l.tally.blank, by) {
			return by, nil
		}
	}
	return l.tally.ways[0], nil
}

// ChartOf returns the address of a list's chart, or "" if it has nothing to count.
func (v *visit) ChartOf(l *list) string {
	by, err := v.way(l, "")
	if err != nil || l.size() == 0 || slices.Contains(l.tally.blank, by) {
		return ""
	}
	return v.Here("by", by, "page", "")
}

// chart counts the list of a page. format is the one in which the chart will be written.
func (v *visit) chart(ctx context.Context, listed *page, by, format string) (*page, error) {
	t := listed.List.tally
	c, err := listed.List.count(ctx, by)
	if err != nil {
		return nil, err
	}
	data := &chartPage{Name: v.Say("chart.by." + by), Unit: v.Say("chart.of." + t.of), List: v.Here(), Page: v.Here("by", by)}
	what, err := v.whatIsCounted(ctx, t)
	if err != nil {
		return nil, err
	}
	p := &page{
		Template: "chart", Title: v.Say("chart.title."+by, "rows", what), Data: data,
		Crumbs: []link{{v.Say("chart.back"), data.List}},
	}
	isTable := format == ".csv" || format == ".json" || format == ".xlsx"
	most := shownBars
	if isTable {
		most = fileRows
	}
	if err := v.addBars(ctx, data, t, by, c, most, format == ""); err != nil {
		return nil, err
	}
	if p.Lede, err = v.subject(ctx, listed); err != nil {
		return nil, err
	}
	if err := v.addNotes(ctx, data, t, by, c.total, format == ""); err != nil {
		return nil, err
	}
	if isTable {
		p.List = v.chartList(p, data, by, c.total)
	} else if format == "" {
		data.Ways, err = v.ways(ctx, listed.List, by)
	}
	return p, err
}

// addBars gives a chart its bars. If fold is set, it also spells out the remainder.
func (v *visit) addBars(ctx context.Context, data *chartPage, t *tally, by string, c counted, most int, fold bool) error {
	var rest []index.Count
	var err error
	if data.Bars, rest, err = v.bars(ctx, t, by, c.values, most); err != nil {
		return err
	}
	if fold {
		if data.Rest, _, err = v.bars(ctx, t, by, rest, foldedBars); err != nil {
			return err
		}
	}
	if c.lacking > 0 {
		none := link{v.Say("chart.lacking." + by), v.barAddress(t, by, "")}
		data.Bars = append(data.Bars, chartBar{link: none, N: c.lacking, Lacking: true})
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
		data.Bars[i].Percent = percent(float64(data.Bars[i].N), float64(longest))
	}
	for i := range data.Rest {
		data.Rest[i].Percent = percent(float64(data.Rest[i].N), float64(longest))
	}
	return nil
}

// bars returns a bar for each of the first values, and one for the rest, which it also returns.
func (v *visit) bars(ctx context.Context, t *tally, by string, values []index.Count, most int) (bars []chartBar, rest []index.Count, err error) {
	if len(values) > most+1 { // A remainder of one value would save no room.
		values, rest = values[:most], values[most:]
	}
	for _, c := range values {
		name, err := v.barName(ctx, t, by, c.Value)
		if err != nil {
			return nil, nil, err
		}
		b := chartBar{link: link{Text: name}, N: c.N, value: c.Value}
		if c.N > 0 {
			b.Href = v.barAddress(t, by, c.Value)
		}
		bars = append(bars, b)
	}
	if rest != nil {
		remainder := chartBar{link: link{Text: v.Say("chart.rest", "count", len(rest))}, Remainder: true}
		if by == byMonth {
			remainder.Text = v.Say("chart.rest.month", "month", v.Date(rest[0].Value))
		}
		for _, c := range rest {
			remainder.N += c.N
		}
		bars = append(bars, remainder)
	}
	if by == byMonth {
		slices.Reverse(bars)
	}
	return bars, rest, nil
}

func (v *visit) barName(ctx context.Context, t *tally, by, value string) (words.Phrase, error) {
	switch {
	case by == byOrganisation:
		return v.countedName(ctx, value)
	case by == byMonth:
		return label(v.Date(value)), nil
	case by == byStatus && t.status != nil:
		return t.status(value), nil
	}
	return v.facetValue(by, value), nil
}

// countedName returns the name of the organisation with an id.
func (v *visit) countedName(ctx context.Context, id string) (words.Phrase, error) {
	if _, ok := v.members[id]; ok {
		return v.cityName(id), nil
	}
	o, err := v.view.Organisation(ctx, id)
	if errors.Is(err, index.ErrNotFound) {
		o.Name, err = id, nil
	}
	return shorten(words.Own(o.Name, ""), nameChars), err
}

// barAddress returns the address of the rows that have a value, or "" if the list has no filter for them.
func (v *visit) barAddress(t *tally, by, value string) string {
	if t.rows != nil {
		if address := t.rows(by, value); address != "" {
			return address
		}
	}
	filters := func(name string) bool { return slices.Contains(v.route.params, name) }
	_, isMember := v.members[value]
	switch {
	case value == "":
	case filters(by):
		return v.Here(by, value)
	case by == byOrganisation && isMember && filters("city"):
		return v.Here("city", value)
	case by == byMonth && filters("since") && filters("until"):
		start, _ := time.Parse(monthLayout, value)
		until := start.AddDate(0, 1, -1).Format(time.DateOnly)
		if v.query.Has("until") {
			until = min(until, v.Param("until"))
		}
		return v.Here("since", max(value+"-01", t.since, v.Param("since")), "until", until)
	}
	return ""
}

// ways returns a link for each way in which some row of a list has a value.
func (v *visit) ways(ctx context.Context, l *list, chosen string) ([]choice, error) {
	var out []choice
	for _, by := range l.tally.ways {
		if by != chosen {
			c, err := l.count(ctx, by)
			if err != nil {
				return nil, err
			}
			if len(c.values) == 0 {
				continue
			}
		}
		out = append(out, choice{link: link{v.Say("chart.by." + by), v.Here("by", by)}, Chosen: by == chosen})
	}
	return out, nil
}
