package web

import (
	"cmp"
	"html/template"
	"maps"
	"slices"

	"github.com/cityproof/cityproof/internal/serve/chart"
)

// deedChart draws by region what the logs show that members did. It is empty if they show nothing.
func (v *visit) deedChart(members []*memberYear) template.HTML {
	deeds, sizes, all := map[string]int{}, map[string]int{}, 0
	for _, m := range members {
		n := len(m.data.Assessments) + len(m.data.Pledges) + m.data.Strengthened
		if n > 0 && !m.Secretariat || m.governs() && !m.Left && !m.Unread() {
			deeds[m.region] += n
			sizes[m.region]++
			all += n
		}
	}
	if all == 0 {
		return ""
	}
	c := chart.Chart{Title: v.Text("round.chart.deeds"), Subtitle: v.Text("round.chart.deeds.what")}
	return v.regionChart(c, slices.Collect(maps.Keys(deeds)), func(region string) (float64, string) {
		mean := float64(deeds[region]) / float64(sizes[region]) // Otherwise the largest region would lead.
		return mean, v.Text("round.chart.members", "count", v.Tenths(mean), "total", sizes[region])
	})
}

// answerChart draws by region the share of members that have answered, or without a request their
// number. It is empty if there is nothing to count.
func (v *visit) answerChart(r *Round) template.HTML {
	rows := map[string][]RoundRow{}
	for _, row := range r.Rows {
		if region := v.regionOf(row.City.ID); row.IsAnswered() || row.IsOwed() {
			rows[region] = append(rows[region], row)
		}
	}
	if len(rows) == 0 {
		return ""
	}
	c := chart.Chart{Title: v.Text("round.chart.answers"), Full: 1}
	return v.regionChart(c, slices.Collect(maps.Keys(rows)), func(region string) (float64, string) {
		answered, expected := answersOf(rows[region])
		if r.Request == nil {
			return float64(answered), v.Number(answered)
		}
		return float64(answered) / float64(expected), v.Text("duties.of", "count", answered, "total", expected)
	})
}

// regionChart gives a chart a bar for each region, the longest first and the unknown region last.
func (v *visit) regionChart(c chart.Chart, regions []string, measure func(region string) (value float64, figure string)) template.HTML {
	for _, region := range regions {
		bar := chart.Bar{Label: v.regionName(region).String(), Muted: region == ""}
		bar.Value, bar.Figure = measure(region)
		c.Bars = append(c.Bars, bar)
	}
	slices.SortFunc(c.Bars, func(a, b chart.Bar) int {
		return cmp.Or(oneIf(a.Muted)-oneIf(b.Muted), cmp.Compare(b.Value, a.Value), cmp.Compare(a.Label, b.Label))
	})
	if len(c.Bars) > shownBars {
		c.Bars, c.Notes = c.Bars[:shownBars], []string{v.Text("pages.more", "n", len(c.Bars)-shownBars)}
	}
	c.Lang, c.RightToLeft = v.Tag(), v.Dir() == "rtl"
	return template.HTML(c.SVG()) //nolint:gosec // Package chart escapes every text.
}
