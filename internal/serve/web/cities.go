package web

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

type citiesPage struct {
	Overview *describe.Overview
	Letters  []listing.Choice // nil if all members fit on one page
}

type cityRow struct {
	describe.Member
	Absent bool // a government that has declared nothing
}

func (v *visit) cities(ctx context.Context) (*page, error) {
	if err := v.chooseGroup(); err != nil {
		return nil, err
	}
	rows, err := citiesOf(ctx, v.Reader)
	if err != nil {
		return nil, err
	}
	reach, err := describe.ReachOf(ctx, v.Reader)
	if err != nil {
		return nil, err
	}

	data := &citiesPage{}
	p := &page{Template: "cities", Data: data}
	letter := strings.ToUpper(v.Param("letter"))
	if v.FindsMembers() {
		data.Letters = lettersOf(v.Reader, maps.Keys(v.Members), letter)
	}
	if letter != "" {
		rows = slices.DeleteFunc(rows, func(r cityRow) bool { return initialOf(v.Reader, r.ID) != letter })
	}
	p.Title, p.Lede = citiesHeading(v.Language, rows)
	if letter != "" {
		p.Title = v.Say("site.cities.letter", "cities", p.Title, "letter", words.Own(letter, ""))
	}
	p.Title = v.inGroupTitle(p.Title)

	p.List = cityList(v.Reader, reach, rows)
	shown, err := v.takeMembers(p.List)
	data.Overview = cityTable(v.Reader, reach, rows, shown)
	return p, err
}

// citiesOf has a row for each member of the reader's group.
func citiesOf(ctx context.Context, rd *describe.Reader) (rows []cityRow, _ error) {
	if err := rd.LoadTotals(ctx); err != nil {
		return nil, err
	}
	descriptions, err := rd.View.Facets(ctx, index.Query{Filter: filter{"kind": {"member"}}}, "city")
	if err != nil {
		return nil, err
	}
	for _, m := range describe.GroupMembers(rd) {
		hasDeclared := m.Records > index.CountOf(descriptions["city"], m.ID)
		rows = append(rows, cityRow{Member: m, Absent: m.Governs() && !hasDeclared && !m.Unread()})
	}
	return rows, nil
}

// cityTable has the rows that are shown, by id. All rows choose its columns, so that each page has the same.
func cityTable(rd *describe.Reader, reach describe.Reach, rows []cityRow, shown map[string]bool) *describe.Overview {
	members := make([]describe.Member, len(rows))
	for i, r := range rows {
		members[i] = r.Member
	}
	table := describe.NewOverview(rd, reach, members)

	for _, r := range rows {
		if !shown[r.ID] {
			continue
		}
		row := table.AddRow(r.Member)
		if host := hostOf(rd, r.ID); host != nil {
			row.About = words.Join(" · ", row.About, rd.Say("hosted.by", "host", host))
		}
		if r.Absent {
			row.About = words.Join(" · ", row.About, rd.Say("pages.cities.nothing"))
		}
		if r.Weakened > 0 {
			row.Mark = words.Link{Text: rd.Say("pages.home.weakened", "n", r.Weakened), Href: rd.Link("/changes", "city", r.ID, "effect", describe.Weakens)}
		}
	}

	if len(shown) == len(rd.Members) {
		table.AddSums()
	}
	return table
}

func citiesHeading(l *words.Language, rows []cityRow) (title, lede words.Phrase) {
	const mostNamed = 8 // To name some of more would be to pick them by the alphabet.
	var absent []words.Phrase
	cities, members := 0, 0
	for _, row := range rows {
		members += oneIf(!row.Left)
		cities += oneIf(!row.Left && row.Governs())
		if row.Absent && !row.Left {
			absent = append(absent, row.Link.Text)
		}
	}
	title, lede = l.Say("shared.cities", "n", cities), l.Say("pages.cities.lede")
	if cities == 0 && members > 0 {
		title = l.Say("pages.cities.title", "n", members)
	} else if len(rows) > cities {
		lede = words.Join(" ", lede, l.Say("site.cities.others", "total", len(rows)))
	}
	switch {
	case len(absent) > mostNamed:
		lede = words.Join(" ", l.Say("pages.cities.absent", "n", len(absent)), lede)
	case absent != nil:
		lede = words.Join(" ", l.Say("pages.cities.absent.names", "cities", l.List(absent...)), lede)
	}
	return title, lede
}

func cityList(rd *describe.Reader, reach describe.Reach, rows []cityRow) *listing.List {
	l := &listing.List{Columns: []string{"city", "name", "country", "records", "weakened", "in_doubt", "left", "origin", "erased"}}
	l.Later = []string{"region", "size", "population", "systems", "cameras", "algorithms", "services", "assessed", "uncounted_camera_systems"}
	describe.NoteGroup(rd, l)
	for _, m := range rows {
		cells := []any{
			m.ID, m.Link.Text.String(), m.Country, m.Records, m.Weakened, m.InDoubt, m.Left, m.Origin, m.Erased,
			describe.RegionOf(rd, m.ID), describe.SizeOf(rd, m.ID), population(m.City), reach.SystemsOf(m.ID),
		}
		l.Items = append(l.Items, listing.Item{
			ID: "member " + m.ID, Link: m.Link, Summary: describe.CountryOrKind(rd.Language, m.Member), Rests: listing.Basis{Organisation: m.ID},
			Cells: append(cells, stockCells(reach.Stocks[m.ID])...),
		})
	}
	return l
}

// stockCells returns the last cells of a member's row. What nobody has listed is empty, and no zero.
func stockCells(s index.Stock) []any {
	listed := func(n int) any {
		if n == 0 {
			return nil
		}
		return n
	}

	var assessed any
	if m := s.Count(index.Systems, index.Current); m.Assessed+m.NotAssessed > 0 {
		assessed = m.Assessed
	}
	cameras := s.Count(index.Cameras, index.Current)
	return []any{
		listed(cameras.Devices), listed(s.Count(index.Algorithms, index.Current).Records),
		listed(s.Count(index.Services, index.Current).Records), assessed, listed(cameras.Uncounted),
	}
}

// hostOf names the member that runs another's node, or is nil.
func hostOf(rd *describe.Reader, id string) words.Phrase {
	if rd.Register.Roster == nil || rd.Pilot() { // A pilot's strip says once that one operator runs all.
		return nil
	}
	if m := rd.Register.Roster().Member(id); m != nil && m.Entry.GetOperator() != id {
		return rd.CityName(m.Entry.GetOperator())
	}
	return nil
}
