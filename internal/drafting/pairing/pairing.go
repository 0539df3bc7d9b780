package pairing

import (
	"cmp"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/changes"
)

// maxNamesakes bounds how many rows of one organisation and name are each compared with each.
const maxNamesakes = 50

// Row is what is known of a row, or of the row that a record was made of. Its texts are only
// compared, so fingerprints may stand for them. An empty key pairs nothing.
type Row struct {
	ID string
	// MadeUp says that the table gives the row no id. Two rows to which it gives different ids are
	// different rows, unless they have the same Content, Title, description or Anonymous.
	MadeUp       bool
	Organisation string
	Title        string // the organisation and the name
	Content      string // equal for rows that say the same
	Anonymous    string // like Content, without the organisation
	IsNameCut    bool   // words of its name were erased, so no row may have that name
	// Cells are compared by changes.Column.Same. The one called name, and those that mean a summary
	// or a purpose, find a row whose title has changed.
	Cells map[changes.Column]string
}

func title(r Row) string       { return r.Title }
func description(r Row) string { return textKey(r, "summary") }
func purpose(r Row) string     { return textKey(r, "purpose") }

// textKey stands for a row's organisation and its cells of one meaning. It is "" if those are empty.
func textKey(r Row, meaning string) string {
	var texts []string
	for column, cell := range r.Cells {
		if cell != "" && column.Meaning() == meaning {
			texts = append(texts, column.Fingerprint(cell))
		}
	}
	if texts == nil {
		return ""
	}
	slices.Sort(texts)
	return strings.Join(texts, "") + r.Organisation
}

// Census counts how many rows of a table have each organisation, and each name and text within it.
type Census struct{ organisations, titles, descriptions, purposes map[string]int }

// NewCensus returns the census of a table without rows.
func NewCensus() Census {
	return Census{map[string]int{}, map[string]int{}, map[string]int{}, map[string]int{}}
}

// Add counts a row.
func (c Census) Add(r Row) {
	c.organisations[r.Organisation]++
	c.titles[title(r)]++
	c.descriptions[description(r)]++
	c.purposes[purpose(r)]++
}

// Lists reports whether a row has the organisation.
func (c Census) Lists(organisation string) bool { return c.organisations[organisation] > 0 }

var madeUpID = lazy.Regexp(`^table:.*#[0-9a-f]{16}$`)

// IsMadeUp reports whether the importer made a source id of the row's content, because the row has
// no id or shares it with another. An edit may change such an id.
func IsMadeUp(sourceID string) bool { return madeUpID.MatchString(sourceID) }

// Blank begins the 16 hex digits of a made-up id that tells nothing of its row's cells.
const Blank = "000000"

// MayBeDigest reports whether somebody could test a guess at a row's cells against its id.
func MayBeDigest(sourceID string) bool {
	const digits = 16
	return IsMadeUp(sourceID) && !strings.HasPrefix(sourceID[len(sourceID)-digits:], Blank)
}

// Pairing pairs two lists of rows in steps. Each step takes only rows that have no partner yet.
type Pairing struct {
	// Partner has, for each new row, the place of its old one, or -1.
	Partner []int

	old, new []Row
	taken    []bool // of old
}

// New returns a pairing in which no row has a partner.
func New(old, new []Row) *Pairing {
	return &Pairing{Partner: slices.Repeat([]int{-1}, len(new)), old: old, new: new, taken: make([]bool, len(old))}
}

func (p *Pairing) join(i, j int) { p.taken[i], p.Partner[j] = true, i }

// group holds the places of the rows without a partner that share a key.
type group struct{ old, new []int }

// groups returns the groups that have rows of both lists.
func (p *Pairing) groups(key func(Row) string) []*group {
	var all []*group
	byKey := map[string]*group{}
	for i, r := range p.old {
		if p.taken[i] {
			continue
		}
		k := key(r)
		if byKey[k] == nil {
			byKey[k] = &group{}
			all = append(all, byKey[k])
		}
		byKey[k].old = append(byKey[k].old, i)
	}
	delete(byKey, "")
	for j, r := range p.new {
		if p.Partner[j] >= 0 || len(byKey) == 0 {
			continue
		}
		if g := byKey[key(r)]; g != nil {
			g.new = append(g.new, j)
		}
	}
	return slices.DeleteFunc(all, func(g *group) bool { return g.new == nil })
}

// ByID gives each row the first old one that has its id and that fits. fits may be nil.
func (p *Pairing) ByID(fits func(old, new Row) bool) {
	for _, g := range p.groups(func(r Row) string { return r.ID }) {
		j := g.new[0]
		if at := slices.IndexFunc(g.old, func(i int) bool { return fits == nil || fits(p.old[i], p.new[j]) }); at >= 0 {
			p.join(g.old[at], j)
		}
	}
}

// IsRenumbered reports whether an id has gone from its row to another, so that no id can be trusted.
// That is so if the two rows with one id differ, and the name and texts of either are under another
// id. The name alone is enough if their texts differ too, or if the ids are bare numbers.
func (p *Pairing) IsRenumbered(areNumbers bool) bool {
	texts := func(r Row) string { return r.Cells["summary"] + "\x00" + r.Cells["purpose"] }
	was, is := map[string]bool{}, map[string]bool{}
	for _, r := range p.old {
		was[r.Title], was[r.Title+texts(r)] = true, true
	}
	for _, r := range p.new {
		is[r.Title], is[r.Title+texts(r)] = true, true
	}
	return slices.ContainsFunc(p.groups(func(r Row) string { return r.ID }), func(g *group) bool {
		old, new := p.old[g.old[0]], p.new[g.new[0]]
		a, b := old.Title+texts(old), new.Title+texts(new)
		if old.Title != new.Title && (areNumbers || texts(old) != texts(new)) {
			a, b = old.Title, new.Title
		}
		return !new.MadeUp && a != b && (is[a] || was[b])
	})
}

// ByKey pairs two rows that alone share a key, if they fit. fits may be nil.
func (p *Pairing) ByKey(key func(Row) string, fits func(old, new Row) bool) {
	for _, g := range p.groups(key) {
		if len(g.old) == 1 && len(g.new) == 1 && (fits == nil || fits(p.old[g.old[0]], p.new[g.new[0]])) {
			p.join(g.old[0], g.new[0])
		}
	}
}

// ByContent pairs rows by what they say, from the surest likeness to the vaguest. table has all
// new rows, also those that are not in this pairing: what a further row has too tells none apart.
func (p *Pairing) ByContent(table Census) {
	for _, g := range p.groups(func(r Row) string { return r.Content }) {
		if len(g.old) == len(g.new) { // They are interchangeable.
			for n, i := range g.old {
				p.join(i, g.new[n])
			}
		}
	}
	p.ByKey(title, func(_, new Row) bool { return table.titles[title(new)] == 1 })
	p.ByKey(func(r Row) string { return r.Anonymous }, nil)
	for _, g := range p.groups(title) {
		if len(g.old) <= maxNamesakes && len(g.new) <= maxNamesakes {
			p.joinClosest(g)
		}
	}
	// A row has a new name, and the same text. Many systems have one purpose, so that alone says too little.
	p.ByKey(description, func(_, new Row) bool { return table.descriptions[description(new)] == 1 })
	p.ByKey(purpose, func(old, new Row) bool { return table.purposes[purpose(new)] == 1 && isEdited(old, new) })
	// An organisation has a new name, and the old one is in no row.
	isRenamed := func(old, new Row) bool { return !table.Lists(old.Organisation) && isEdited(old, new) }
	p.ByKey(func(r Row) string { return r.Cells["name"] }, isRenamed)
}

// joinClosest pairs rows of one title, those with the most equal cells first.
func (p *Pairing) joinClosest(g *group) {
	type candidate struct{ old, new, equal int }
	var all []candidate
	for _, i := range g.old {
		for _, j := range g.new {
			if p.old[i].MadeUp || p.new[j].MadeUp {
				equal, _ := likeness(p.old[i], p.new[j])
				all = append(all, candidate{i, j, equal})
			}
		}
	}
	slices.SortStableFunc(all, func(a, b candidate) int { return cmp.Compare(b.equal, a.equal) })
	for _, c := range all {
		if !p.taken[c.old] && p.Partner[c.new] < 0 {
			p.join(c.old, c.new)
		}
	}
}

// isEdited reports whether most cells of two rows are equal, and no ids tell them apart.
func isEdited(old, new Row) bool {
	equal, filled := likeness(old, new)
	return 2*equal > filled && (old.MadeUp || new.MadeUp)
}

// likeness counts the new row's cells that either row fills, and those of them that say the same.
func likeness(old, new Row) (equal, filled int) {
	for column, cell := range new.Cells {
		if cell == "" && old.Cells[column] == "" {
			continue
		}
		filled++
		if column.Same(old.Cells[column], cell) {
			equal++
		}
	}
	return equal, filled
}
