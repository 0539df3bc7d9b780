package web

import (
	"context"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

// matrix says which city uses which of the watched technologies.
type matrix struct {
	Technologies []*technology
	Rows         []matrixRow
}

type technology struct {
	Term          string // as in addresses
	Name, Short   words.Phrase
	Users, Silent []words.Phrase
	Wedge         string // its part of a city's hexagon, as an SVG path
	X, Y          int    // where the key names the wedge
}

type matrixRow struct {
	member
	Cells  []matrixCell
	Uses   int
	Silent []words.Phrase // technologies
}

type matrixCell struct {
	link
	Technology *technology
	Answer     string // uses, planned_or_paused, declares_none, silent or unknown
	Short      words.Phrase
	keys       []string
}

// technologyID returns the message that names a watched technology.
func technologyID(term string) string {
	return "pages.technology." + strings.ToLower(strings.ReplaceAll(term, " ", "_"))
}

func (v *visit) technologies() []*technology {
	terms := vocabulary.WatchTerms()
	corner := func(at, width, height float64) (x, y float64) {
		sin, cos := math.Sincos(2 * math.Pi * at / float64(len(terms)))
		return width * sin, -height * cos
	}
	var out []*technology
	for i, t := range terms {
		x0, y0 := corner(float64(i), 50, 50)
		x1, y1 := corner(float64(i+1), 50, 50)
		x, y := corner(float64(i)+0.5, 88, 66)
		out = append(out, &technology{
			Term: t.Name, Name: v.Say(technologyID(t.Name)), Short: v.Say(technologyID(t.Name) + ".short"),
			Wedge: fmt.Sprintf("M0 0L%.0f %.0f %.0f %.0fz", x0, y0, x1, y1), X: int(x), Y: int(y),
		})
	}
	return out
}

// matrix has a row for every government, and for any other member that has answered.
func (v *visit) matrix(ctx context.Context) (*matrix, error) {
	all, err := v.view.Watch(ctx)
	if err != nil {
		return nil, err
	}
	said := map[[2]string]index.Watch{}
	answered := map[string]bool{}
	for _, w := range all {
		if len(w.Keys) > 0 {
			said[[2]string{w.City, w.Term}], answered[w.City] = w, true
		}
	}
	m := &matrix{Technologies: v.technologies()}
	for _, city := range v.allMembers() {
		if !city.governs() && !answered[city.ID] {
			continue
		}
		row := matrixRow{member: city}
		for _, t := range m.Technologies {
			w, ok := said[[2]string{city.ID, t.Term}]
			ok = ok && w.Answer != index.Silent
			cell := matrixCell{Technology: t, Answer: "declares_none", keys: w.Keys}
			if len(w.Keys) > 0 {
				cell.Href = v.Link("/records/" + w.Keys[0])
			}
			switch {
			case !ok && city.Unread():
				cell.Answer = "unknown"
			case !ok:
				cell.Answer, row.Silent, t.Silent = "silent", append(row.Silent, t.Name), append(t.Silent, city.Link.Text)
			case w.Answer == index.NotRunning:
				cell.Answer = "planned_or_paused"
			case w.Answer == index.Uses:
				cell.Answer, row.Uses, t.Users = "uses", row.Uses+1, append(t.Users, city.Link.Text)
				if len(w.Keys) > 1 {
					cell.Href = v.Link("/records", "city", city.ID, "watch", t.Term)
				}
			}
			cell.Text, cell.Short = v.Say("pages.watch."+cell.Answer, "n", len(w.Keys)), v.Say("pages.watch."+cell.Answer+".short")
			if cell.Answer == "silent" && len(w.Keys) > 0 {
				cell.Text, cell.Short = v.Say("pages.watch.silent.again"), v.Say("pages.watch.silent.again.short")
			}
			row.Cells = append(row.Cells, cell)
		}
		m.Rows = append(m.Rows, row)
	}
	return m, nil
}

// row returns the row of a city, or nil.
func (m *matrix) row(id string) *matrixRow {
	if i := slices.IndexFunc(m.Rows, func(r matrixRow) bool { return r.ID == id }); i >= 0 {
		return &m.Rows[i]
	}
	return nil
}

// finding says how many cities use the technology in a column.
func (v *visit) finding(m *matrix, column int) words.Phrase {
	t := m.Technologies[column]
	if len(m.Rows) == 1 {
		return v.Say("pages.watch."+m.Rows[0].Cells[column].Answer+".sentence", "city", m.Rows[0].Link.Text, "technology", t.Name)
	}
	title := v.Say("pages.watch.title", "n", len(t.Users), "total", len(m.Rows), "technology", t.Name)
	if len(t.Silent) > 0 {
		title = join(" ", title, v.Say("pages.watch.title.silent", "n", len(t.Silent)))
	}
	return title
}

// silence is a city that a reader could ask.
type silence struct {
	member
	On      words.Phrase
	Contact link
}

type whoUsesWhatPage struct {
	*matrix
	Silences []silence
}

func (v *visit) whoUsesWhat(ctx context.Context) (*page, error) {
	if err := v.checkFilters(); err != nil {
		return nil, err
	}
	m, err := v.matrix(ctx)
	if err != nil {
		return nil, err
	}
	chosen := slices.IndexFunc(m.Technologies, func(t *technology) bool { return t.Term == v.Param("term") })
	if chosen >= 0 {
		rank := func(r matrixRow) int {
			return slices.Index([]string{"uses", "planned_or_paused", "silent", "unknown", "declares_none"}, r.Cells[chosen].Answer)
		}
		slices.SortStableFunc(m.Rows, func(a, b matrixRow) int { return rank(a) - rank(b) })
	}
	data, l := whoUsesWhatPage{matrix: m}, &list{columns: []string{"city", "name", "technology", "answer", "records", "in_doubt"}}
	for _, row := range m.Rows {
		if contact := row.Member.GetContact(); len(row.Silent) > 0 {
			data.Silences = append(data.Silences, silence{row.member, v.List(row.Silent...), link{shorten(words.Own(contact, ""), nameChars), contactAddress(contact)}})
		}
		for _, c := range row.Cells {
			keys := strings.Join(c.keys, " ")
			l.items = append(l.items, item{
				id:    fmt.Sprintln(row.ID, c.Technology.Term, c.Answer, keys),
				link:  link{v.Say("pages.watch."+c.Answer+".sentence", "city", row.Link.Text, "technology", c.Technology.Name), row.Link.Href},
				cells: []any{row.ID, row.Link.Text.String(), c.Technology.Term, asInDatabase(c.Answer), keys, row.InDoubt},
			})
		}
	}
	return &page{Template: "whouseswhat", Title: v.finding(m, max(chosen, 0)), Lede: v.Say("pages.watch.lede"), List: l, Data: data}, nil
}

// asInDatabase spells a cell's answer as the view watch does, so that a value from a spreadsheet also works in a query.
func asInDatabase(answer string) string { return strings.ToUpper(strings.ReplaceAll(answer, "_", " ")) }
