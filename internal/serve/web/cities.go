package web

import (
	"cmp"
	"context"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/chart"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

type citiesPage struct {
	Rows []cityRow
	// Promises is false if no member is asked about technologies or has weakened anything, as on an
	// observer's site. The two columns for that are then left out.
	Promises bool
}

type cityRow struct {
	describe.Member
	About, Log words.Phrase
	Host       words.Phrase // who runs its node, if it does not do so itself
	Declared   int          // records other than its description of itself
	Answers    words.Phrase // on the watched technologies
	Percent    int
	Absent     bool // a government that has declared nothing
}

func (v *visit) cities(ctx context.Context) (*page, error) {
	if err := cmp.Or(v.chooseGroup(), v.LoadTotals(ctx)); err != nil {
		return nil, err
	}
	descriptions, err := v.View.Facets(ctx, index.Query{Filter: filter{"kind": {"member"}}}, "city")
	if err != nil {
		return nil, err
	}
	watched, err := matrixOf(ctx, v.Reader, v.Group.Has, false)
	if err != nil {
		return nil, err
	}
	l := &listing.List{Columns: []string{"city", "name", "country", "records", "weakened", "in_doubt", "left", "origin", "erased"}}
	l.Later = []string{"region", "size", "population"}
	describe.NoteGroup(v.Reader, l)
	var rows []cityRow
	var absent []words.Phrase
	most, current := 0, 0
	for _, m := range describe.GroupMembers(v.Reader) {
		row := cityRow{Member: m, About: words.Plain(v.Country(m.Country)),
			Log: describe.LogState(v.Reader, m), Declared: m.Records - index.CountOf(descriptions["city"], m.ID)}
		if w := watched.row(m.ID); w != nil && !m.Unread() {
			row.Answers = v.Say("pages.cities.of", "count", len(w.Cells)-len(w.Silent)-len(w.InWords), "total", len(w.Cells))
			if w.InWords != nil {
				row.Answers = words.Join(" · ", row.Answers, v.Say("mentions.home", "count", len(w.InWords), "total", len(w.Cells)))
			}
		}
		row.Host = hostOf(v.Reader, m.ID)
		if !m.Governs() {
			row.About = words.Label(v.Enum(m.Kind()))
		}
		if row.Absent = m.Governs() && row.Declared == 0 && !m.Unread(); row.Absent {
			absent = append(absent, m.Link.Text)
		}
		if !m.Left {
			current++
		}
		rows, most = append(rows, row), max(most, m.Records)
		l.Items = append(l.Items, listing.Item{
			ID: "member " + m.ID, Link: m.Link, Summary: row.About, Rests: listing.Basis{Organisation: m.ID},
			Cells: []any{
				m.ID, m.Link.Text.String(), m.Country, m.Records, m.Weakened, m.InDoubt, m.Left, m.Origin, m.Erased,
				describe.RegionOf(v.Reader, m.ID), describe.SizeOf(v.Reader, m.ID), population(m.City),
			},
		})
	}
	for i := range rows {
		rows[i].Percent = chart.Percent(float64(rows[i].Records), float64(most))
	}
	data := citiesPage{rows, len(watched.Rows) > 0 || slices.ContainsFunc(rows, func(r cityRow) bool { return r.Weakened > 0 })}
	p := &page{Template: "cities", Title: v.Say("pages.cities.title", "n", current), Lede: v.Say("pages.cities.lede"), List: l}
	if len(absent) > 0 {
		p.Title = words.Join(" ", p.Title, v.Say("pages.cities.absent", "n", len(absent)))
		p.Lede = words.Join(" ", v.Say("pages.cities.absent.names", "cities", words.Some(v.Language, absent, 8)), p.Lede)
	} else if len(watched.Rows) > 1 && !slices.ContainsFunc(rows, cityRow.Unread) {
		p.Title = words.Join(" ", p.Title, v.Say("pages.cities.present"))
	}
	p.Title = v.inGroupTitle(p.Title)
	shown, err := v.takeMembers(l)
	data.Rows = slices.DeleteFunc(rows, func(r cityRow) bool { return !shown[r.ID] })
	p.Data = data
	return p, err
}

// hostOf names the member that runs another's node, or is nil.
func hostOf(rd *describe.Reader, id string) words.Phrase {
	if rd.Register.Roster == nil {
		return nil
	}
	if m := rd.Register.Roster().Member(id); m != nil && m.Entry.GetOperator() != id {
		return rd.Say("hosted.by", "host", rd.CityName(m.Entry.GetOperator()))
	}
	return nil
}
