package mapping

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/table"
)

// The answers to the question Own: the rows that are the city's.
const (
	OwnAll     = "all"
	OwnUnnamed = "unnamed" // those that name no owner
	OwnNone    = "none"
)

// ownerHeads are the heads under which offices also write a post or a person. The list is model-labelled.
const ownerHeads = "owner,owned,accountable,controller,eigenaar,verantwoordelijke,propriétaire,responsable,titular,propietario,proprietário," +
	"eigentümer,verantwortlich,管理者"

// Owners lists the values of the columns Accountable, in the order of the table.
func (m *Mapping) Owners(t *table.Table) (out []string) {
	seen := map[string]bool{}
	for _, c := range m.Columns {
		if c.To != Accountable {
			continue
		}
		col := t.Column(c.Head)
		for _, row := range t.Rows {
			if name := row.Cell(col); cell.Said(name) && !seen[name] {
				seen[name] = true
				out = append(out, name)
			}
		}
	}
	return out
}

// HasUnowned reports whether some row names no owner.
func (m *Mapping) HasUnowned(t *table.Table) bool {
	var cols []int
	for _, c := range m.Columns {
		if c.To == Accountable || c.To == Office {
			cols = append(cols, t.Column(c.Head))
		}
	}
	return slices.ContainsFunc(t.Rows, func(r table.Row) bool {
		return !slices.ContainsFunc(cols, func(col int) bool { return cell.Said(r.Cell(col)) })
	})
}

// owners takes an owner for the city's own office if its name begins with that of the city's body.
// A file that names only other bodies is not the city's. But its owners may be the city's posts,
// or the exceptions among rows that name none, and then it asks.
func (g *guesser) owners() {
	if g.m.Own != nil || !g.m.Has(Accountable) || g.m.first(Accountable).Open {
		return
	}
	city := table.Key(g.hints.Accountable)
	all := g.m.Owners(g.t)
	if g.m.Rows == Services && g.m.RowAnswers[Ours].All { // A city also offers the services that other bodies grant.
		g.m.OwnRows = cmp.Or(g.m.OwnRows, OwnAll)
	}
	if answer := g.m.OwnRows; answer != "" {
		g.m.Own, g.m.OwnRows, g.m.UnownedAreOthers = []string{}, "", answer == OwnNone
		if answer == OwnAll {
			g.m.Own = append(g.m.Own, all...)
		}
		return
	}
	g.m.Own = slices.DeleteFunc(append([]string{}, all...), func(name string) bool {
		rest, begins := strings.CutPrefix(table.Key(name), city)
		next, _ := utf8.DecodeRuneInString(rest)
		goesOn := unicode.In(next, unicode.Latin, unicode.Cyrillic, unicode.Greek, unicode.Arabic, unicode.N) || next == '-'
		return city == "" || !begins || goesOn
	})
	if len(all) == 0 || len(g.m.Own) > 0 {
		return
	}
	head := g.m.first(Accountable).Head
	isSettled := g.hints.IsCopy || g.hints.KnowsOwners || g.m.UnownedAreOthers || g.isOpenStreetMap()
	// Under a head such as "Authority" there may be laws, which have numbers as few bodies do.
	plain := slices.DeleteFunc(slices.Clone(all), func(name string) bool { return strings.ContainsFunc(name, unicode.IsDigit) })
	mayBeLaws := hasAny(tokens(head), "authority,autorité") && 2*len(plain) < len(all)
	if isSettled || !mayBeLaws && !g.m.HasUnowned(g.t) && !hasAny(tokens(head), ownerHeads) {
		g.m.UnownedAreOthers = true
		return
	}
	example := all[0]
	if strings.Contains(example, "@") { // A person's address stays out of files and logs.
		example = "…@…"
	}
	q := Question{Setting: Own, Column: head, Field: Accountable, Value: canonical.Clip(example, maxExample),
		Readings: []Reading{{OwnAll, "the owners are its offices or posts"}, {OwnNone, "all rows are marked as copied"}}}
	if g.m.HasUnowned(g.t) {
		q.Readings = slices.Insert(q.Readings, 1, Reading{OwnUnnamed, "only the rows that name no owner"})
	}
	g.m.Own, g.questions = nil, append(g.questions, q)
}
