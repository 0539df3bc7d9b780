package desk

import (
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// recordsPage is the data of templates/records.html.
type recordsPage struct {
	Rows []published

	// The rest is empty for a town whose records fit into one part.
	CanSearch      bool
	Sought         string
	Part           words.Phrase // which rows these are, or that there are none
	Previous, Next string       // the addresses of the neighbouring parts, or ""
}

// records lists the city's records. A browser takes seconds to lay out thousands, so those come in parts.
func (v *visit) records() error {
	p := &recordsPage{Rows: v.published(v.city(atOnce))} // A colleague or a command may just have published.
	title := v.Say("desk.records", "n", len(p.Rows))
	if v.Offline() != nil { // The log could not be read, so the desk does not know the number.
		title = v.Say("desk.records.all")
	}

	if len(p.Rows) > maxRowsInPart {
		p.search(v.R.FormValue("name"))
		p.cut(v)
	}
	return v.show(http.StatusOK, "records", title, p)
}

// search keeps the rows whose names have each of some words.
func (p *recordsPage) search(sought string) {
	p.CanSearch = true
	p.Sought = strings.TrimSpace(sought)
	parts := strings.Fields(declaration.NormalName(sought))
	if len(parts) == 0 {
		return
	}

	p.Rows = slices.DeleteFunc(p.Rows, func(row published) bool {
		name := declaration.NormalName(row.Text.String())
		return slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(name, part) })
	})
}

// cut keeps the part of the rows that the request asks for, or else the nearest.
func (p *recordsPage) cut(v *visit) {
	total := len(p.Rows)
	if total == 0 {
		p.Part = v.Say("site.search.none", "text", v.Quote(words.Own(p.Sought, "")))
		return
	}

	parts := (total + maxRowsInPart - 1) / maxRowsInPart
	part, _ := strconv.Atoi(v.R.FormValue("part"))
	part = min(max(part, 1), parts)
	from := (part - 1) * maxRowsInPart
	p.Rows = p.Rows[from:min(from+maxRowsInPart, total)]
	p.Part = v.Say("pages.list.position", "from", from+1, "to", from+len(p.Rows), "total", total)

	if part > 1 {
		p.Previous = v.Link("/records", "name", p.Sought, "part", strconv.Itoa(part-1))
	}
	if part < parts {
		p.Next = v.Link("/records", "name", p.Sought, "part", strconv.Itoa(part+1))
	}
}
