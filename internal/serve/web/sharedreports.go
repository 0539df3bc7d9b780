package web

import (
	"context"
	"fmt"
	"net/url"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// reportsParam names the city of which a shared page shows all reports.
const reportsParam = "reports"

// cityReports is what one city has reported about its systems of a shared name or description.
type cityReports struct {
	Lines   []sharedReport // the newest, unless the reader has asked for all
	Further words.Link     // to the others, or empty
}

type sharedReport struct {
	describe.ReportLine
	Read words.Link
}

// sharedReports returns the reports about a name or a description, and the feed's entry for each
// report. The city with the newest report comes first.
func sharedReports(ctx context.Context, v *visit, key string, ofDescription bool) (out []cityReports, entries []listing.Item, _ error) {
	name, description := key, ""
	path := describe.SharedPattern + "/" + url.PathEscape(key)
	if ofDescription {
		name, description = "", key
		path = describe.SharedPattern + "/descriptions/" + url.PathEscape(key)
	}
	reports, err := v.View.ReportsAbout(ctx, name, description)
	if err != nil {
		return nil, nil, err
	}
	var cities []string
	byCity := map[string][]*index.Report{}
	for _, r := range reports {
		if byCity[r.City] == nil {
			cities = append(cities, r.City)
		}
		byCity[r.City] = append(byCity[r.City], r)
	}
	for _, city := range cities {
		all, shown := byCity[city], byCity[city]
		var c cityReports
		// A static copy has one file for the page. A feed must also tell of an older report's withdrawal.
		if len(all) > 1 && v.Param(reportsParam) != city && !v.Archived && v.format != ".atom" {
			shown = all[:1]
			c.Further = words.Link{Text: v.Say("reports.further", "count", len(all)-1), Href: v.Link(path, reportsParam, city) + "#reports"}
		}
		for _, r := range shown {
			line, err := sharedReportOf(ctx, v.Reader, r)
			if err != nil {
				return nil, nil, err
			}
			entries = append(entries, reportEntry(v.Reader, r, line))
			line.Record = nil // A page with many lines must not hold all their bodies.
			c.Lines = append(c.Lines, line)
		}
		out = append(out, c)
	}
	return out, entries, nil
}

func sharedReportOf(ctx context.Context, rd *describe.Reader, r *index.Report) (sharedReport, error) {
	line, err := describe.ReportLineOf(ctx, rd.View, rd.Language, rd.CityName(r.City), r)
	read := words.Link{Text: rd.Say("reports.read"), Href: rd.Link(line.Path)}
	if r.IsWithdrawn {
		read.Text = rd.Say("desk.action.read")
	}
	if line.Revision != "" {
		read.Href = rd.Link(line.Path, "revision", line.Revision)
	}
	return sharedReport{line, read}, err
}

// reportEntry returns a line as an entry of the feed. A feed reader shows it again when the report
// is withdrawn, and not when it is corrected or anchored.
func reportEntry(rd *describe.Reader, r *index.Report, line sharedReport) listing.Item {
	details := rd.Sentence(words.Join(" · ", append([]words.Phrase{line.Date}, line.Details...)...))
	return listing.Item{
		ID:      fmt.Sprintln("report", r.Key, r.IsWithdrawn),
		Link:    words.Link{Text: rd.Sentence(line.Title), Href: line.Read.Href},
		Summary: words.Join(" ", details, rd.Say("reports.lede")),
		Updated: r.SignedAt,
	}
}
