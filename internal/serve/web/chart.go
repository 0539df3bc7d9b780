package web

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"html"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/chart"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/duties"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// build makes the route's page, or the chart of its list if the address asks for one.
func (v *visit) build(ctx context.Context) (*page, error) {
	isPicture := v.format == ".png" || v.format == ".embed" || v.format == ".svg" && v.route.pattern != badgePattern
	if isPicture && v.route.pattern != duties.TrendPattern && v.route.pattern != duties.PoliciesPattern || v.query.Has("by") {
		return v.buildChart(ctx)
	}
	p, err := v.route.build(v, ctx)
	if err == nil && p.List != nil && v.format == ".xlsx" {
		err = v.describeList(ctx, p)
	}
	if err == nil && p.List != nil && v.format == ".ics" {
		err = duties.NumberEvents(ctx, v.Review, p.List)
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
		v.Language = pngLanguage(v.Language)
	}
	// From here on the visit is that of the list's first page. So a page need not know of charts,
	// and the links that it makes lead to rows.
	v.query, v.format = maps.Clone(query), ""
	v.query.Del("by")
	v.query.Del("page")
	if v.Observatory() && v.route.pattern == "/records" && !v.query.Has("kind") && !v.query.Has("notice") {
		// The chart names the registers as its source. The observer's own records are in none of them.
		copies, err := v.View.Facets(ctx, index.Query{Filter: filter{"provenance": {string(declaration.ImportedByOthers)}}}, "kind")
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
func (v *visit) way(l *listing.List, asked string) (string, error) {
	switch {
	case (l == nil || l.Tally == nil) && asked == "":
		return "", v.notFound("chart.error.none")
	case l == nil || l.Tally == nil:
		return "", v.badRequest("chart.error.none")
	case slices.Contains(l.Tally.Ways, asked):
		return asked, nil
	case asked != "":
		return "", v.badRequest("chart.error.way", "value", words.Own(asked, ""), "ways", strings.Join(l.Tally.Ways, ", "))
	}
	ofOne := len(v.args) > 0 || len(v.query[listing.ByOrganisation]) == 1 || v.Lone() && !v.Observatory()
	for _, by := range l.Tally.Ways {
		oneBar := len(v.query[by]) == 1 || ofOne && (by == listing.ByOrganisation || by == listing.ByRegion)
		if !oneBar && !slices.Contains(l.Tally.Blank, by) {
			return by, nil
		}
	}
	return l.Tally.Ways[0], nil
}

// ChartOf returns the address of a list's chart, or "" if it has nothing to count.
func (v *visit) ChartOf(l *listing.List) string {
	by, err := v.way(l, "")
	if err != nil || l.Size() == 0 || slices.Contains(l.Tally.Blank, by) {
		return ""
	}
	return v.Here("by", by, "page", "")
}

// chart counts the list of a page. format is the one in which the chart will be written.
func (v *visit) chart(ctx context.Context, listed *page, by, format string) (*page, error) {
	t := listed.List.Tally
	c, err := listed.List.Count(ctx, by)
	if err != nil {
		return nil, err
	}
	data := &listing.Chart{Name: v.Say("chart.by." + by), Unit: v.Say("chart.of." + t.Of), List: v.Here(), Page: v.Here("by", by)}
	what, err := v.whatIsCounted(ctx, t)
	if err != nil {
		return nil, err
	}
	p := &page{
		Template: "chart", Title: v.Say("chart.title."+by, "rows", what), Data: data,
		Crumbs: []words.Link{{Text: v.Say("chart.back"), Href: data.List}},
	}
	isTable := format == ".csv" || format == ".json" || format == ".xlsx"
	most := listing.ShownBars
	if isTable {
		most = listing.FileRows
	}
	axis := listing.Axis{
		Language: v.Language, By: by,
		Label:   func(value string) (words.Phrase, error) { return barName(ctx, v.Reader, t, by, value) },
		Address: func(value string) string { return v.barAddress(t, by, value) },
	}
	if err := axis.AddBars(data, c, most, format == ""); err != nil {
		return nil, err
	}
	if p.Lede, err = v.subject(ctx, listed); err != nil {
		return nil, err
	}
	if err := v.addNotes(ctx, data, t, by, c.Total, format == ""); err != nil {
		return nil, err
	}
	if isTable {
		p.List = v.files().ChartTable(data, p.Title, p.Lede, by, c.Total)
	} else if format == "" {
		data.Ways, err = v.ways(ctx, listed.List, by)
	}
	return p, err
}

func barName(ctx context.Context, rd *describe.Reader, t *listing.Tally, by, value string) (words.Phrase, error) {
	switch {
	case by == listing.ByOrganisation:
		return countedName(ctx, rd, value)
	case by == listing.ByMonth:
		return words.Label(rd.Date(value)), nil
	case by == listing.ByName:
		return t.Name(value), nil
	case by == listing.ByStatus && t.Status != nil:
		return t.Status(value), nil
	}
	return describe.FacetValue(rd, by, value), nil
}

// countedName returns the name of the organisation with an id.
func countedName(ctx context.Context, rd *describe.Reader, id string) (words.Phrase, error) {
	if _, ok := rd.Members[id]; ok {
		return rd.CityName(id), nil
	}
	o, err := rd.View.Organisation(ctx, id)
	if errors.Is(err, index.ErrNotFound) {
		o.Name, err = id, nil
	}
	return words.Shorten(words.Own(o.Name, ""), words.NameChars), err
}

// barAddress returns the address of the rows that have a value, or "" if the list has no filter for them.
func (v *visit) barAddress(t *listing.Tally, by, value string) string {
	if t.Rows != nil {
		if address := t.Rows(by, value); address != "" {
			return address
		}
	}
	filters := func(name string) bool { return slices.Contains(v.route.params, name) }
	_, isMember := v.Members[value]
	switch {
	case value == "":
	case filters(by):
		return v.Here(by, value)
	case by == listing.ByOrganisation && isMember && filters("city"):
		return v.Here("city", value)
	case by == listing.ByMonth && filters("since") && filters("until"):
		start, _ := time.Parse(listing.MonthLayout, value)
		until := start.AddDate(0, 1, -1).Format(time.DateOnly)
		if v.query.Has("until") {
			until = min(until, v.Param("until"))
		}
		return v.Here("since", max(value+"-01", t.Since, v.Param("since")), "until", until)
	}
	return ""
}

// ways returns a link for each way in which some row of a list has a value.
func (v *visit) ways(ctx context.Context, l *listing.List, chosen string) ([]listing.Choice, error) {
	var out []listing.Choice
	for _, by := range l.Tally.Ways {
		if by != chosen {
			c, err := l.Count(ctx, by)
			if err != nil {
				return nil, err
			}
			if len(c.Values) == 0 {
				continue
			}
		}
		out = append(out, listing.Choice{Link: words.Link{Text: v.Say("chart.by." + by), Href: v.Here("by", by)}, Chosen: by == chosen})
	}
	return out, nil
}

// picture returns what package chart draws of a chart's page.
func (v *visit) picture(p *page, l *words.Language) chart.Chart {
	if t, ok := p.Data.(*duties.Trend); ok {
		return duties.TrendPicture(v.Language, t, p.Title, v.Groups.Unsaid, v.Absolute(t.Address))
	}
	if t, ok := p.Data.(*duties.PolicyTable); ok {
		return t.Picture(v.Reader, p.Title, v.Absolute(describe.GroupLink(v.Reader, duties.PoliciesPattern)))
	}
	return listing.Export{Language: l, Absolute: v.absoluteOrNone}.Picture(p.Data.(*listing.Chart), p.Title, p.Lede)
}

func (v *visit) writeSVG(p *page, b *bytes.Buffer) error {
	if v.route.pattern == badgePattern {
		return v.writeBadge(p, b)
	}
	_, err := b.Write(v.picture(p, v.Language).SVG())
	return err
}

// pngLanguage returns the reader's language, or English if a PNG has no letters for it.
func pngLanguage(l *words.Language) *words.Language {
	if chart.CanDraw(l.Name()) {
		return l
	}
	return words.English()
}

// EnglishPNG reports whether a PNG is in English although the page is not.
func (v *visit) EnglishPNG() bool { return pngLanguage(v.Language) != v.Language }

func (v *visit) writePNG(p *page, b *bytes.Buffer) error {
	l := pngLanguage(v.Language)
	c := v.picture(p, l)
	counted, isCounted := p.Data.(*listing.Chart)
	for i := 0; isCounted && i < len(c.Bars); i++ {
		bar := counted.Bars[i]
		// The id of a member is always in Latin letters, and tells its bar from the others.
		if _, isMember := v.Members[bar.Value]; isMember && !chart.CanDraw(c.Bars[i].Label) {
			c.Bars[i].Label = describe.NameFromID(bar.Value).String()
		}
	}
	if !c.CanDraw() {
		c.Notes = slices.Insert(c.Notes, 0, l.Text("chart.omitted", "mark", chart.Omitted))
	}
	file, err := c.PNG()
	b.Write(file)
	return err
}

func (v *visit) writeEmbed(p *page, b *bytes.Buffer) error {
	return templates.Execute(b, v.Language, "chart-embed", v.frame(p))
}

// EmbedSnippet returns the HTML that shows a chart on another site. A frame can't grow without a
// script, so its height is an estimate, and a longer chart scrolls.
func (f frame) EmbedSnippet() string {
	const around, caution, row = 280, 60, 34 // pixels
	data := f.Data.(*listing.Chart)
	return fmt.Sprintf(`<iframe src="%s" title="%s" width="100%%" height="%d" loading="lazy"></iframe>`,
		html.EscapeString(f.Absolute(f.HereAs(".embed"))), html.EscapeString(f.Title.String()),
		around+caution*len(data.Cautions)+row*len(data.Bars))
}

// memberTally counts a list that can be narrowed to one member with the parameter "city". size
// returns the number of a member's rows.
func (v *visit) memberTally(of string, size func(ctx context.Context, id string) (int, error)) *listing.Tally {
	count := func(ctx context.Context, _ string) (counts []index.Count, err error) {
		for id := range v.Members {
			if city := v.Param("city"); city != "" && city != id {
				continue
			}
			n, err := size(ctx, id)
			if err != nil {
				return nil, err
			}
			counts = append(counts, index.Count{Value: id, N: n})
		}
		return counts, nil
	}
	return &listing.Tally{Of: of, Ways: []string{listing.ByOrganisation}, Count: count}
}

// findingTally counts findings by the member that they are about.
func (v *visit) findingTally() *listing.Tally {
	return v.memberTally("findings", func(ctx context.Context, id string) (int, error) {
		v.View.Release()
		_, total, err := v.View.Findings(ctx, index.FindingQuery{About: id, Limit: 1})
		return total, err
	})
}

// erasureTally counts erased texts by the member whose log had them.
func (v *visit) erasureTally() *listing.Tally {
	return v.memberTally("erasures", func(ctx context.Context, id string) (int, error) {
		_, total, err := v.View.Erasures(ctx, id, nil, 0, 1)
		return total, err
	})
}

// dutyTally counts duties by the member that owes them, and by whether they are late.
func (v *visit) dutyTally(marks []rulebook.Mark) *listing.Tally {
	t := listing.RowTally("duties", marks, func(m rulebook.Mark, by string) string {
		switch {
		case by == listing.ByOrganisation:
			return m.City
		case m.Verdict == rulebook.Overdue:
			return "late"
		}
		return "coming"
	}, listing.ByOrganisation, listing.ByStatus)
	t.Status = func(due string) words.Phrase { return v.Say("duties.when." + due) }
	t.Rows = func(by, value string) string {
		if by == listing.ByStatus {
			return v.Here("due", value)
		}
		return v.Here("city", value)
	}
	return t
}
