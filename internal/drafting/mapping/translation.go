package mapping

import (
	"slices"
	"strings"
	"sync"

	"golang.org/x/text/language"

	"github.com/cityproof/cityproof/internal/register/table"
)

// This file knows the columns that repeat a text in another language.

// Translatable lists the fields whose texts a column can translate.
func Translatable() []Field { return []Field{Name, Summary, Purpose} }

// In returns the field of a column that translates f into a language, such as "name.en".
func (f Field) In(tag string) Field { return f + "." + Field(tag) }

// Translates is the inverse of In. Any other field gives itself, and no tag.
func (f Field) Translates() (_ Field, tag string) {
	base, tag, isCut := strings.Cut(string(f), ".")
	if !isCut || !slices.Contains(Translatable(), Field(base)) {
		return f, ""
	}
	return Field(base), tag
}

// IsTranslation reports whether In has made the field.
func (f Field) IsTranslation() bool {
	_, tag := f.Translates()
	return tag != ""
}

// IsValid reports whether the field is one of Fields, or a translation with a tag of BCP 47 in its usual spelling.
func (f Field) IsValid() bool {
	if _, tag := f.Translates(); tag != "" {
		parsed, err := language.Parse(tag)
		return err == nil && parsed != language.Und && parsed.String() == tag
	}
	return slices.Contains(Fields(), f)
}

// languageWords has the words by which a head names a language, after the tag. The list is model-labelled.
const languageWords = `ar,ara,arabic,arabe,arabisch,العربية,بالعربية
de,deu,ger,german,deutsch,allemand,aleman,duits
en,eng,english,anglais,ingles,engels,englisch,英語,英文,英语,영어,영문,الإنجليزية,بالإنجليزية
es,spa,spanish,espanol,castellano,espagnol,spaans
fr,fra,fre,french,francais,frances,frans,franzosisch
ja,jpn,japanese,日本語,和文
ko,kor,korean,한국어,국문,한글,韓国語
nl,nld,dutch,nederlands,neerlandais
pt,portuguese,portugues,portugais
zh,chinese,chinois,中文,中国語,중국어,중문`

var languageOfWord = sync.OnceValue(func() map[string]string {
	tags := map[string]string{}
	for line := range strings.Lines(languageWords) {
		all := strings.Split(strings.TrimSpace(line), ",")
		for _, word := range all {
			tags[squash(word)] = all[0]
		}
	}
	return tags
})

// LanguageOf returns the language that a head names at its end or its start, and the head's other words:
// "name_en", "Name (English)", "English name". The tag is empty if it names none.
func LanguageOf(head string) (stem, tag string) {
	const longestCode = 3 // "En service" and "De naam" name no language.
	words := tokens(head)
	last := len(words) - 1
	switch {
	case last < 1:
	case languageOfWord()[words[last]] != "":
		return strings.Join(words[:last], " "), languageOfWord()[words[last]]
	case languageOfWord()[words[0]] != "" && len(words[0]) > longestCode:
		return strings.Join(words[1:], " "), languageOfWord()[words[0]]
	}
	return strings.Join(words, " "), ""
}

// originals returns, for each column that repeats another in a language that is not the table's, that
// other one. An observer's copy quotes such a column like any other.
func (g *guesser) originals() map[int]int {
	if g.hints.IsCopy {
		return nil
	}
	own, _, _ := strings.Cut(g.hints.Language, "-")
	byStem, byField := map[string]int{}, map[Field][]int{}
	var foreign []int
	for col, c := range g.t.Columns {
		stem, tag := LanguageOf(c.Head)
		if tag != "" && tag != own {
			foreign = append(foreign, col)
			continue
		}
		if _, isTaken := byStem[stem]; !isTaken {
			byStem[stem] = col
		}
		if f, r := meaningOf(stem, g.m.Rows); r > partly {
			byField[f] = append(byField[f], col)
		}
	}

	originals := map[int]int{}
	for _, col := range foreign {
		stem, _ := LanguageOf(g.t.Columns[col].Head)
		f, r := meaningOf(stem, g.m.Rows)
		if original, ok := byStem[stem]; ok && (f == "" || slices.Contains(Translatable(), f)) {
			originals[col] = original
		} else if r > partly && slices.Contains(Translatable(), f) && len(byField[f]) == 1 { // "Nom" and "Name (English)"
			originals[col] = byField[f][0]
		}
	}
	return originals
}

// translations gives its meaning to each filled column whose original is a name, a summary or a purpose.
// It gives none where nobody is going to look at the guess, because the mapping has its yes already.
func (g *guesser) translations(originals map[int]int, filled []int) {
	if g.m.Rows == Places || g.m.IsDecided() && !g.hints.IsAsked {
		return
	}
	for col := range g.t.Columns {
		original, ok := originals[col]
		if !ok || filled[col] == 0 {
			continue
		}
		_, tag := LanguageOf(g.t.Columns[col].Head)
		if c := g.m.Columns[original]; slices.Contains(Translatable(), c.To) && !c.Open && !g.m.Has(c.To.In(tag)) {
			g.m.Columns[col].To = c.To.In(tag)
		}
	}
}

// Originals returns the mapping's column that each of a table's columns seems to translate, by that one's head.
func (m *Mapping) Originals(t *table.Table, hints Hints) map[string]*Column {
	g := &guesser{t: t, m: m, hints: hints}
	all := map[string]*Column{}
	for col, original := range g.originals() {
		all[t.Columns[col].Head] = m.ColumnLike(t.Columns[original].Head)
	}
	return all
}

// dropStrayTranslations takes back a guessed translation whose original has since got another meaning, or none.
func (g *guesser) dropStrayTranslations() {
	isGuessed := func(c Column) bool { return c.To.IsTranslation() && c.Unsure }
	if !slices.ContainsFunc(g.m.Columns, isGuessed) {
		return
	}

	originals := g.m.Originals(g.t, g.hints)
	for i, c := range g.m.Columns {
		field, _ := c.To.Translates()
		if original := originals[c.Head]; isGuessed(c) && original != nil && original.To != field {
			g.m.Columns[i] = Column{Head: c.Head, To: Unused, Undecided: true}
		}
	}
}
