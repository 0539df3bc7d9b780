package mapping

import (
	_ "embed" // the lists of words
	"slices"
	"strings"
	"sync"
	"unicode"

	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/table"
)

//go:embed heads.tsv
var headsFile string

//go:embed datauses.tsv
var dataUsesFile string

//go:embed services.tsv
var servicesFile string

// rank says how surely a head names a field. A higher rank wins.
type rank int

const (
	partly  rank = iota + 1 // the head has the word among others
	loosely                 // the word has other meanings too
	surely
)

// meaning is a line of heads.tsv, datauses.tsv or services.tsv.
type meaning struct {
	systems, places, uses, services Field // empty if the head means nothing in such a table
	rank                            rank
}

func (m meaning) in(rows Rows) Field {
	switch {
	case rows == Places:
		return m.places
	case rows == Services && m.systems == Purpose:
		return Summary
	case rows == Services && m.systems != "" && m.systems.Suits(rows):
		return m.systems
	case rows == Services:
		return m.services
	case rows != DataUses:
		return m.systems
	case m.systems == Office: // The city's body is the controller, and not one of its offices.
		return Department
	case m.systems != "" && m.systems.Suits(rows):
		return m.systems
	}
	return m.uses
}

type part struct {
	words []string // all of them
	meaning
}

func (p part) isIn(words []string, joined string) bool {
	return !slices.ContainsFunc(p.words, func(word string) bool { return !hasWord(words, joined, word) })
}

type headList struct {
	whole map[string][]meaning
	parts []part
}

var knownHeads = sync.OnceValue(func() headList {
	list := headList{whole: map[string][]meaning{}}
	ranks := map[string]rank{"partly": partly, "loosely": loosely, "surely": surely}
	add := func(m meaning, heads string) {
		for word := range strings.SplitSeq(heads, ",") {
			if m.rank != partly {
				list.whole[squash(word)] = append(list.whole[squash(word)], m)
				continue
			}
			p := part{meaning: m}
			for each := range strings.SplitSeq(word, "+") {
				p.words = append(p.words, squash(each))
			}
			list.parts = append(list.parts, p)
		}
	}
	for _, line := range lines(servicesFile) {
		add(meaning{services: Field(line[0]), rank: ranks[line[1]]}, line[2])
	}
	for _, line := range lines(dataUsesFile) {
		add(meaning{uses: Field(line[0]), rank: ranks[line[1]]}, line[2])
	}
	for _, line := range lines(headsFile) {
		add(meaning{systems: Field(strings.Trim(line[0], "-")), places: Field(strings.Trim(line[1], "-")), rank: ranks[line[2]]}, line[3])
	}
	// The name of a field is always a head for it.
	for _, f := range Fields() {
		word := squash(string(f))
		isListed := slices.ContainsFunc(list.whole[word], func(m meaning) bool { return m.services == "" })
		if f.Path() != "" && f != LifeEvent && !isListed {
			list.whole[word] = append(list.whole[word], meaning{systems: f, places: f, rank: loosely})
		}
	}
	return list
})

// lines returns the cells of each line of a list of words, without its comments.
func lines(file string) (out [][]string) {
	for line := range strings.Lines(file) {
		if line = strings.TrimSpace(line); line != "" && line[0] != '#' {
			out = append(out, strings.Split(line, "\t"))
		}
	}
	return out
}

var (
	brackets = lazy.Regexp(`[(\[（【][^()]*[)\]）】]`)
	// question matches the number of a form's question: "4A. Stage".
	question = lazy.Regexp(`^[0-9]+[A-Za-z]?[.)] +`)
	// translated matches the language at the end of a head: "name_fr", "Name (FR)".
	translated = lazy.Regexp(`(?i)^(.+?)[ _.-]+\(?(ar|de|en|es|fr|ja|ko|nl|pt|zh)\)?$`)
)

// tokens returns the words of a text, without case and accents.
func tokens(s string) []string {
	var apart strings.Builder
	from, last := 0, ' '
	for i, r := range s {
		if unicode.IsUpper(r) && unicode.IsLower(last) { // toolName
			apart.WriteString(s[from:i] + " ")
			from = i
		}
		last = r
	}
	return strings.FieldsFunc(table.Key(apart.String()+s[from:]), func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsNumber(r) && !unicode.IsMark(r) && r != '#'
	})
}

// squash makes "Tool name", "tool_name" and "toolName" one word.
func squash(s string) string { return strings.Join(tokens(s), "") }

// wrappers are the keys of JSON that only hold a row's columns. Under other keys a word means
// something else: owner.name is no name of a system.
var wrappers = []string{"tags", "properties", "attributes", "fields", "data", "record", "position", "location", "locatie",
	"geo", "geometry", "coordinates", "coordinate", "coords", "point", "geopoint", "geopoint2d", "address", "center", "site"}

// meaningOf returns the field that a head names in a table of such rows, or "".
func meaningOf(head string, rows Rows) (Field, rank) { return meaningIn(head, rows, false) }

// Names reports whether heads.tsv lists a head for a field of a table of systems, though perhaps
// after another field that then takes the column.
func Names(head string, f Field) bool {
	return slices.ContainsFunc(knownHeads().whole[squash(brackets.ReplaceAllString(head, ""))], func(m meaning) bool { return m.systems == f })
}

// meaningIn is meaningOf, which for a copy passes over the fields for filings.
func meaningIn(head string, rows Rows, isCopy bool) (Field, rank) {
	list := knownHeads()
	head = translated.ReplaceAllString(question.ReplaceAllString(head, ""), "$1")
	forms := slices.Compact([]string{head, brackets.ReplaceAllString(head, "")})
	if keys := strings.Split(head, "."); len(keys) > 1 && slices.Contains(wrappers, squash(keys[len(keys)-2])) {
		forms = append(forms, keys[len(keys)-1])
	}
	if stem, tag := LanguageOf(head); tag != "" && !isCopy && namesText(stem, rows) {
		forms = append(forms, stem)
	}
	for _, form := range forms {
		for _, m := range list.whole[squash(form)] {
			if m.in(rows) == PersonalData && partOf(head, rows) == SpecialCategories { // "Personal data (special category)"
				return SpecialCategories, partly
			}
			if m.in(rows) != "" && (!isCopy || !m.in(rows).IsForFilings()) {
				return m.in(rows), m.rank
			}
		}
	}
	if f := partOf(head, rows); f != Unused && (!isCopy || !f.IsForFilings()) {
		return f, partly
	}
	return "", 0
}

// namesText reports whether a whole head names a field that can be translated. "Chinese vendor" has no language.
func namesText(head string, rows Rows) bool {
	return slices.ContainsFunc(knownHeads().whole[squash(head)], func(m meaning) bool { return slices.Contains(Translatable(), m.in(rows)) })
}

// partOf returns the field that some of a head's words name, or Unused.
func partOf(head string, rows Rows) Field {
	words := tokens(head)
	joined := strings.Join(words, "")
	for _, p := range knownHeads().parts {
		if p.isIn(words, joined) && p.in(rows) != "" {
			return p.in(rows)
		}
	}
	return Unused
}

// harmless has the remarks in a head that don't narrow its question.
var harmless = []string{"s", "yn", "yesno", "yesorno", "janee", "janein", "ouinon", "sino", "ifany", "ifapplicable"}

// IsPartly reports whether the head names the column's field only among other words, or with a
// remark: "Personal data of children", "Recipients (abroad)". Such a head may ask something
// narrower, so a reassuring answer under it gets no code. A head that we don't know at all has its
// meaning from a person.
func (c *Column) IsPartly() bool {
	if c.Sure {
		return false
	}
	f, r := meaningOf(c.Head, DataUses)
	if f == c.To && r > partly {
		return hasRemark(c.Head)
	}
	words := tokens(c.Head)
	joined := strings.Join(words, "")
	return slices.ContainsFunc(knownHeads().parts, func(p part) bool {
		return p.in(DataUses) == c.To && p.isIn(words, joined)
	})
}

// isTranslation reports whether a column repeats in another language one that the table has in
// the wanted language.
func isTranslation(t *table.Table, head, language string) bool {
	language, _, _ = strings.Cut(language, "-")
	m := translated.FindStringSubmatch(head)
	return m != nil && !strings.EqualFold(m[2], language) && slices.ContainsFunc(t.Columns, func(c table.Column) bool {
		other := translated.FindStringSubmatch(c.Head)
		return c.Head == m[1] || other != nil && other[1] == m[1] && strings.EqualFold(other[2], language)
	})
}

// hasWord reports whether a word is among others. A short word in Latin letters must stand alone,
// or "lat" would be found in "plate". Others may be part of a compound, and are looked for in
// joined, which is the words without spaces.
func hasWord(words []string, joined, word string) bool {
	const short = 6
	if len(word) < short && word[0] < unicode.MaxASCII {
		return slices.Contains(words, word)
	}
	return strings.Contains(joined, word)
}

// Known reports whether a head names a field, for table.Options. A head that only holds a known
// word does not count, because a title or a row of data could hold it too.
func Known(head string) bool {
	const longest = 120
	if len(head) > longest {
		return false
	}
	for _, rows := range []Rows{Systems, Places} {
		if f, r := meaningOf(head, rows); r > partly || f == Latitude || f == Longitude {
			return true
		}
	}
	_, ofUses := meaningOf(head, DataUses)
	_, ofServices := meaningOf(head, Services)
	return ofUses == surely || ofServices == surely
}
