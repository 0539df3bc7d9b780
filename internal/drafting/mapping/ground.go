package mapping

import (
	"maps"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file says what is certain: a head that is known whole, and a cell that fits whole.

// These lists are model-labelled. The first has words that only repeat what a table's rows are, or
// how coordinates are written.
const (
	idleWords = "the,of,de,du,van,camera,cameras,cctv,device,sensor,site,system,tool,algorithm,ai,asset,equipment,current,gps,wgs84,wgs,84,decimal,degrees,deg,dd"
	negations = "no,non,not,never,without,except,excluded,niet,geen,nooit,pas,sans,jamais,sin,nunca,nao,sem,nicht,keine,ohne"
)

// IsCertain reports whether all of the head is known, and names the column's field.
func (c *Column) IsCertain(rows Rows) bool {
	if c.To == Publish {
		return !hasRemark(c.Head)
	}
	names := func(head string) bool {
		f, r := meaningOf(head, rows)
		return r > partly && (f == c.To || f == Office && c.To == Department || IsCoordinate(f) && IsCoordinate(c.To))
	}
	isIdle := func(word string) bool {
		return slices.Contains(strings.Split(idleWords, ","), word) || c.Unit != "" && (word == "in" || cell.UnitIn(word) != "")
	}
	isListed := knownHeads().whole[squash(c.Head)] != nil
	return names(c.Head) && (isListed || !hasRemark(c.Head)) || names(strings.Join(slices.DeleteFunc(tokens(strings.ReplaceAll(c.Head, "84", "84 ")), isIdle), " "))
}

// hasRemark reports whether a head has words in brackets that may narrow its question.
func hasRemark(head string) bool {
	remark := squash(strings.Join(brackets.FindAllString(translated.ReplaceAllString(head, "$1"), -1), ""))
	return remark != "" && !slices.Contains(harmless, remark)
}

// Reassures reports whether a term is good news for a resident. Such a term is never guessed.
func Reassures(f Field, term string) bool {
	switch f {
	case Assessment:
		return term == "completed"
	case Status:
		return term == "retired" || term == "suspended"
	case "senses_people", "identifiability", "government_access", "automated_decision":
		return term == "no" || term == "none" || term == "de_identified"
	}
	return false
}

// IsHedged reports whether a cell has more words than its term, its yes or its no: "Yes, needed". A
// status may have a date.
func IsHedged(f Field, text string) bool {
	text = numbered.ReplaceAllString(text, "")
	if f == Status && !HasLetters(remarked.FindString(text)) {
		return false
	}
	return len(tokens(text)) > 1 && HasLetters(text) && knownTerms()[f][squash(text)] == ""
}

// reconsider corrects what a head alone suggests.
func (g *guesser) reconsider(col int, f Field, r rank) (Field, rank) {
	c := g.t.Columns[col]
	switch {
	case f == "" && c.HeadIsFull:
		return g.completeHead(col), partly
	case r == partly && strings.HasPrefix(f.Path(), "data_use.") && g.m.Rows != Places && hasAny(tokens(brackets.ReplaceAllString(c.Head, "")), negations) &&
		!hasAny(tokens(c.Head), "yes,ja,oui") && g.fits(col, f, r):
		return Text, r // "Not shared with" says the opposite.
	case (f == Label || f == Address) && g.share(col, func(s string) bool { return strings.HasPrefix(s, "{") && !isShape(s) }) > 0.5:
		return "", 0 // A portal has written an object into the cell.
	case f == SiteID && len(g.t.Rows) > 1 && g.share(col, func(s string) bool { return s == "0" }) == 1:
		return "", 0 // A GIS gives a new layer such a column.
	case f == SiteID && g.namesKinds(col):
		return "", 0
	}
	return f, r
}

// namesKinds reports whether a column's values stand for kinds of rows, and not for one device each.
// Taken as an id, it would make a second device at one place a repeat of the first. Several values
// may be those of poles with some devices each, so they count only where rows are repeated.
func (g *guesser) namesKinds(col int) bool {
	values, filled := map[string]bool{}, 0
	for _, row := range g.t.Rows {
		if text := row.Cell(col); cell.Said(text) {
			values[text] = true
			filled++
		}
	}
	if filled == 0 || filled < 2*len(values) {
		return false
	}
	different := map[string]bool{}
	for _, row := range g.t.Rows {
		if cell.Said(row.Cell(col)) {
			different[g.contentOf(row)] = true
		}
	}
	return len(different) >= 2*len(values) && (len(values) == 1 || len(different) < filled)
}

// contentOf is equal for two rows with the same cells, but for the running numbers found so far.
func (g *guesser) contentOf(row table.Row) string {
	var content strings.Builder
	for col := range g.t.Columns {
		if col >= len(g.m.Columns) || g.m.Columns[col].To != Number {
			content.WriteString(row.Cell(col))
		}
		content.WriteByte(0)
	}
	return content.String()
}

// recounted matches what a GIS puts at the end of the second head that begins alike.
var recounted = lazy.Regexp(`_[0-9]+$`)

// completeHead returns the field of the known heads that begin like one that was cut, if the cells fit only one.
func (g *guesser) completeHead(col int) Field {
	start, fields := squash(recounted.ReplaceAllString(g.t.Columns[col].Head, "")), map[Field]bool{}
	for head, all := range knownHeads().whole {
		if i := slices.IndexFunc(all, func(m meaning) bool { return m.in(g.m.Rows) != "" }); i >= 0 && strings.HasPrefix(head, start) {
			fields[all[i].in(g.m.Rows)] = true
		}
	}
	fitting := slices.DeleteFunc(slices.Collect(maps.Keys(fields)), func(f Field) bool { return !g.fits(col, f, partly) })
	if len(fitting) != 1 {
		return ""
	}
	return fitting[0]
}
