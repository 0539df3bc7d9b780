package yearly

import (
	"cmp"
	"html/template"
	"maps"
	"slices"

	"github.com/cityproof/cityproof/internal/serve/chart"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// deedChart draws by region what the logs show that members did. It is empty if they show nothing.
func deedChart(rd *describe.Reader, members []*memberYear) template.HTML {
	deeds, sizes, all := map[string]int{}, map[string]int{}, 0
	for _, m := range members {
		n := len(m.data.Assessments) + len(m.data.Pledges) + m.data.Strengthened
		if n > 0 && !m.Secretariat || m.Governs() && !m.Left && !m.Unread() {
			deeds[m.region] += n
			sizes[m.region]++
			all += n
		}
	}
	if all == 0 {
		return ""
	}
	c := chart.Chart{Title: rd.Text("round.chart.deeds"), Subtitle: rd.Text("round.chart.deeds.what")}
	return regionChart(rd, c, slices.Collect(maps.Keys(deeds)), func(region string) (float64, string) {
		mean := float64(deeds[region]) / float64(sizes[region]) // Otherwise the largest region would lead.
		return mean, rd.Text("round.chart.members", "count", rd.Tenths(mean), "total", sizes[region])
	})
}

// answerChart draws by region the share of members that have answered, or without a request their
// number. It is empty if there is nothing to count.
func answerChart(rd *describe.Reader, r *describe.Round) template.HTML {
	rows := map[string][]describe.RoundRow{}
	for _, row := range r.Rows {
		if region := describe.RegionOf(rd, row.City.ID); row.IsAnswered() || row.IsOwed() {
			rows[region] = append(rows[region], row)
		}
	}
	if len(rows) == 0 {
		return ""
	}
	c := chart.Chart{Title: rd.Text("round.chart.answers"), Full: 1}
	return regionChart(rd, c, slices.Collect(maps.Keys(rows)), func(region string) (float64, string) {
		answered, expected := describe.CountAnswers(rows[region])
		if r.Request == nil {
			return float64(answered), rd.Number(answered)
		}
		return float64(answered) / float64(expected), rd.Text("duties.of", "count", answered, "total", expected)
	})
}

// regionChart gives a chart a bar for each region, the longest first and the unknown region last.
func regionChart(rd *describe.Reader, c chart.Chart, regions []string, measure func(region string) (value float64, figure string)) template.HTML {
	for _, region := range regions {
		bar := chart.Bar{Label: describe.RegionName(rd, region).String(), Muted: region == ""}
		bar.Value, bar.Figure = measure(region)
		c.Bars = append(c.Bars, bar)
	}
	slices.SortFunc(c.Bars, func(a, b chart.Bar) int {
		return cmp.Or(oneIf(a.Muted)-oneIf(b.Muted), cmp.Compare(b.Value, a.Value), cmp.Compare(a.Label, b.Label))
	})
	if len(c.Bars) > listing.ShownBars {
		c.Bars, c.Notes = c.Bars[:listing.ShownBars], []string{rd.Text("pages.more", "n", len(c.Bars)-listing.ShownBars)}
	}
	c.Lang, c.RightToLeft = rd.Tag(), rd.Dir() == "rtl"
	return template.HTML(c.SVG()) //nolint:gosec // Package chart escapes every text.
}

func oneIf(holds bool) int {
	if holds {
		return 1
	}
	return 0
}
