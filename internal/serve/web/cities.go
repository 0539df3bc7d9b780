package web

import (
	"cmp"
	"context"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
)

type citiesPage struct {
	Rows []cityRow
	// Promises is false if no member is asked about technologies or has weakened anything, as on an
	// observer's site. The two columns for that are then left out.
	Promises bool
}

type cityRow struct {
	member
	About, Log words.Phrase
	Host       words.Phrase // who runs its node, if it does not do so itself
	Declared   int          // records other than its description of itself
	Answers    words.Phrase // on the watched technologies
	Percent    int
	Absent     bool // a government that has declared nothing
}

func (v *visit) cities(ctx context.Context) (*page, error) {
	if err := cmp.Or(v.chooseGroup(), v.loadTotals(ctx)); err != nil {
		return nil, err
	}
	descriptions, err := v.view.Facets(ctx, index.Query{Filter: filter{"kind": {"member"}}}, "city")
	if err != nil {
		return nil, err
	}
	watched, err := v.matrixOf(ctx, v.inGroup)
	if err != nil {
		return nil, err
	}
	l := &list{columns: []string{"city", "name", "country", "records", "weakened", "in_doubt", "left", "origin", "erased"}}
	l.later = []string{"region", "size", "population"}
	v.describeGroup(l)
	var rows []cityRow
	var absent []words.Phrase
	most, current := 0, 0
	for _, m := range v.groupMembers() {
		row := cityRow{member: m, About: words.Plain(v.Country(m.Country)), Log: v.logState(m), Declared: m.Records - countOf(descriptions["city"], m.ID)}
		if w := watched.row(m.ID); w != nil && !m.Unread() {
			row.Answers = v.Say("pages.cities.of", "count", len(w.Cells)-len(w.Silent), "total", len(w.Cells))
		}
		row.Host = v.hostOf(m.ID)
		if !m.governs() {
			row.About = label(v.Enum(m.kind()))
		}
		if row.Absent = m.governs() && row.Declared == 0 && !m.Unread(); row.Absent {
			absent = append(absent, m.Link.Text)
		}
		if !m.Left {
			current++
		}
		rows, most = append(rows, row), max(most, m.Records)
		l.items = append(l.items, item{
			id: "member " + m.ID, link: m.Link, summary: row.About, rests: basis{organisation: m.ID},
			cells: []any{
				m.ID, m.Link.Text.String(), m.Country, m.Records, m.Weakened, m.InDoubt, m.Left, m.Origin, m.Erased,
				v.regionOf(m.ID), v.sizeOf(m.ID), population(m.City),
			},
		})
	}
	for i := range rows {
		rows[i].Percent = percent(float64(rows[i].Records), float64(most))
	}
	data := citiesPage{rows, len(watched.Rows) > 0 || slices.ContainsFunc(rows, func(r cityRow) bool { return r.Weakened > 0 })}
	p := &page{Template: "cities", Title: v.Say("pages.cities.title", "n", current), Lede: v.Say("pages.cities.lede"), List: l, Data: data}
	if len(absent) > 0 {
		p.Title = join(" ", p.Title, v.Say("pages.cities.absent", "n", len(absent)))
		p.Lede = join(" ", v.Say("pages.cities.absent.names", "cities", v.some(absent, 8)), p.Lede)
	} else if len(watched.Rows) > 1 && !slices.ContainsFunc(rows, cityRow.Unread) {
		p.Title = join(" ", p.Title, v.Say("pages.cities.present"))
	}
	p.Title = v.inGroupTitle(p.Title)
	return p, nil
}

// hostOf names the member that runs another's node, or is nil.
func (v *visit) hostOf(id string) words.Phrase {
	if v.site.opts.Roster == nil {
		return nil
	}
	if m := v.site.opts.Roster().Member(id); m != nil && m.Entry.GetOperator() != id {
		return v.Say("hosted.by", "host", v.cityName(m.Entry.GetOperator()))
	}
	return nil
}

// logState says in a few words what this node knows of a member's log.
func (v *visit) logState(m member) words.Phrase {
	switch {
	case m.InDoubt:
		return v.Say("pages.log.forked")
	case m.Left:
		return v.Say("pages.log.left")
	case m.Void > 0:
		return v.Say("pages.log.void")
	case m.Unread():
		return v.Say("pages.log.behind")
	case v.site.opts.isPilot():
		return v.Say("pilot.log")
	case m.Witnessed:
		return v.Say("pages.log.witnessed")
	case v.site.opts.Policy != nil:
		return v.Say("pages.log.outside")
	}
	return v.Say("pages.log.alone")
}
