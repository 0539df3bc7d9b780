package web

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/duties"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// meetingDays is how far back the board looks unless the address names a day.
const meetingDays = 28

func (v *visit) since() (string, error) {
	since := cmp.Or(v.Param("since"), rulebook.AddDays(v.Day, -meetingDays))
	if !rulebook.IsDay(since) {
		return "", v.badRequest("pages.error.date", "name", "since")
	}
	if since >= v.Day {
		return "", v.badRequest("duties.board.error", "date", v.Date(v.Day))
	}
	return since, nil
}

func (v *visit) prepareBoard(ctx context.Context) error {
	since, err := v.since()
	if err == nil {
		err = v.needReport(ctx)
	}
	if err == nil {
		v.earlier, err = v.reportOf(ctx, since, patience)
	}
	return err
}

func (v *visit) board(ctx context.Context) (*page, error) {
	if err := v.chooseGroup(); err != nil {
		return nil, err
	}
	data, err := duties.BoardOf(ctx, v.Review, v.earlier)
	if err != nil {
		return nil, err
	}
	return &page{Template: "board", Title: v.inGroupTitle(data.Title), Lede: data.Lede, Data: data}, nil
}

func (v *visit) findings(ctx context.Context) (*page, error) {
	if err := v.checkCities(v.query["city"]...); err != nil {
		return nil, err
	}
	return findingsPageOf(ctx, v.Review, v.part(), v.Param("city"), v.findingTally())
}

// findingsPageOf lists the findings about a city, or about all if city is empty.
func findingsPageOf(ctx context.Context, rv *duties.Review, part listing.Part, city string, tally *listing.Tally) (*page, error) {
	var rows []*duties.Finding
	items, l, err := listing.Rows(part, func(cursor *paging.Cursor, offset, limit int) (items []listing.Item, total int, err error) {
		q := index.FindingQuery{About: city, WithPassed: part.Format != "", Cursor: cursor, Offset: offset, Limit: limit} // Files keep all rows.
		records, total, err := rv.View.Findings(ctx, q)
		if err != nil {
			return nil, 0, err
		}
		rows = nil
		for _, r := range records {
			p, err := duties.FindingOf(ctx, rv, r)
			if err != nil {
				return nil, 0, err
			}
			f := r.Body.GetFinding()
			rows, items = append(rows, p), append(items, listing.Item{
				ID: fmt.Sprint(r.Leaf, len(p.Replies)), Link: p.Link, Summary: words.Join(" · ", p.Whose, p.Void), Updated: r.LoggedAt,
				Cells: []any{r.Key(), r.City, f.GetAbout().GetCity(), f.GetRuleId(),
					f.GetAbout().GetSubject(), verdictOf(f), f.GetAsOf(), f.GetNotifiedOn(), p.Void.String()},
			})
		}
		return items, total, nil
	})
	if err != nil {
		return nil, err
	}
	l.Columns, l.Items = []string{"finding", "by", "city", "rule", "subject", "verdict", "as_of", "told_on", "void"}, items
	l.Tally = tally
	lede := rv.Say("duties.findings.lede")
	if slices.ContainsFunc(rows, func(p *duties.Finding) bool { return p.Unsure }) {
		lede = words.Join(" ", lede, rv.Say("trend.findings.unchecked"))
	}
	return &page{Template: "findings", Title: rv.Say("duties.findings.title", "n", l.Total), Lede: lede, List: l, Data: rows}, nil
}

func verdictOf(f *declarationv1.Finding) string {
	if f.GetVerdict() == 0 {
		return ""
	}
	return strings.TrimPrefix(f.GetVerdict().String(), "VERDICT_")
}

// prepareRecord judges the record's city. A finding's page needs all members, because their duties say whether it counts.
func (v *visit) prepareRecord(ctx context.Context) error {
	if v.args[1] != "fin" {
		return v.wantReportOn(ctx, v.args[0])
	}
	return v.wantReport(ctx)
}
