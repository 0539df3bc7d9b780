package importer

import (
	"cmp"
	"embed"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/table"
)

//go:embed registers/*.yaml
var shipped embed.FS

// register is one shape in which a known register serves its rows: a shipped mapping, and code for
// what a mapping can't say.
type register struct {
	file              string // of the mapping, in the folder registers
	language, country string
	source            string // the prefix of source ids
	// needs are the columns by which a file of this format has this shape, and tells are those by
	// which any table is recognised as this register's. "a|b" is either of two.
	needs, tells string
	// aliases lists the heads under which a column of the mapping may stand instead.
	aliases func(name string) []string
	// isOthers reports whether a table with these columns is not the register's after all. isNamed
	// says that the user has named the format. It may be nil.
	isOthers func(r *register, t *table.Table, opt Options, isNamed bool) bool
	madeAt   string // the key under which a file says when it was made

	// reader is Source.reader. Raise it when the same records begin to give other cells.
	reader uint32
	// quoted are the columns that an observer may publish. Contacts, addresses and counters that
	// change every day are not among them.
	quoted string
	// takes are the columns that the code below publishes, although they fill no field by the mapping.
	takes string

	prepare  func(*row)                       // before anything is read of a row; it reports nothing
	identify func(*row) (id, nickname string) // it reports nothing
	after    func(*row)                       // after the mapping has filled the row's drafts
	finish   func([]*row)                     // after the last row
	// translations returns a test for the rows that repeat another in a further language.
	translations func(*importer) func(*row) bool

	parsed *mapping.Mapping
}

// mapping returns the shipped mapping, which the caller must not change.
func (r *register) mapping() *mapping.Mapping {
	if r.parsed == nil {
		data, err := shipped.ReadFile("registers/" + r.file + ".yaml")
		if err == nil {
			r.parsed, err = mapping.Parse(r.file, data)
		}
		if err != nil {
			panic(err) // A test reads every shipped mapping.
		}
	}
	return r.parsed
}

// heads lists the heads under which a column may stand, in order of preference.
func (r *register) heads(name string) []string {
	if r.aliases == nil {
		return []string{name}
	}
	return append([]string{name}, r.aliases(name)...)
}

// find returns the columns of a table that stand for one of the mapping's.
func (r *register) find(t *table.Table, name string) (out []int) {
	for _, head := range r.heads(name) {
		if i := t.Column(head); i >= 0 && !slices.Contains(out, i) {
			out = append(out, i)
		}
	}
	return out
}

// has reports whether a table has all the named columns.
func (r *register) has(t *table.Table, names string) bool {
	return !slices.ContainsFunc(strings.Fields(names), func(either string) bool {
		return !slices.ContainsFunc(strings.Split(either, "|"), func(name string) bool { return r.find(t, name) != nil })
	})
}

// knows reports whether the mapping speaks of a column, or of the object that holds it.
func (r *register) knows(head string) bool {
	outer, _, _ := strings.Cut(head, ".")
	return slices.ContainsFunc(r.mapping().Columns, func(c mapping.Column) bool {
		return c.Head == outer || slices.ContainsFunc(r.heads(c.Head), func(h string) bool { return table.Key(h) == table.Key(head) })
	})
}

// complete fills in from the shipped mapping what a person's mapping leaves open.
func (r *register) complete(m *mapping.Mapping, t *table.Table, isCopy bool) {
	all := r.mapping().Clone()
	m.Rows, m.Type, m.Dates = mapping.Systems, cmp.Or(m.Type, all.Type), cmp.Or(m.Dates, all.Dates)
	m.Coordinates, m.Exchanged = cmp.Or(m.Coordinates, all.Coordinates), cmp.Or(m.Exchanged, all.Exchanged)
	if m.Own == nil {
		m.Own = []string{} // The options alone say which rows of a register are the city's.
	}
	if len(m.Columns) > 0 {
		return
	}
	for _, c := range all.Columns {
		if isCopy && c.IsShown() { // An observer publishes only the columns in quoted.
			c.To, c.As = mapping.Note, ""
		}
		for _, i := range r.find(t, c.Head) {
			c.Head = t.Columns[i].Head
			if m.Column(c.Head) == nil {
				m.Columns = append(m.Columns, c)
			}
		}
	}
	for _, c := range t.Columns {
		if m.Column(c.Head) == nil {
			m.Columns = append(m.Columns, mapping.Column{Head: c.Head, To: mapping.Unused, Undecided: !r.knows(c.Head)})
		}
	}
}

// column returns the place of the row's column that the register's mapping calls name, or -1. Of
// several it prefers one that is filled.
func (r *row) column(name string) int {
	all, isKnown := r.im.heads[name]
	if !isKnown {
		all = r.im.register.find(r.im.Table, name)
		r.im.heads[name] = all
	}
	found := -1
	for _, i := range all {
		if r.cells.Cell(i) != "" {
			return i
		}
		if r.cells.Has(i) && found < 0 {
			found = i
		}
	}
	return found
}

// raw returns the cell of a register's column as it stands.
func (r *row) raw(name string) string { return r.cells.Cell(r.column(name)) }

// text returns that cell cleaned and on one line, or "" if it says nothing.
func (r *row) text(name string) string {
	if !cell.Said(r.raw(name)) {
		return ""
	}
	text, _ := clean(r.raw(name), false)
	return text
}

// named returns that cell as a value, for a report.
func (r *row) named(name string, f mapping.Field) value { return r.valueOf(name, f, r.raw(name)) }

// pageName is the end of the path of the row's address: a site's own name for a page.
func (r *row) pageName() string {
	v, ok := r.firstSaid(mapping.URL)
	if !ok || checkURL(v.text) != nil {
		return ""
	}
	u, _, _ := strings.Cut(v.text, "?")
	u, _, _ = strings.Cut(u, "#")
	u = strings.TrimRight(u, "/")
	if i := strings.LastIndexByte(u, '/'); i > len("https://") {
		return u[i+1:]
	}
	return ""
}
