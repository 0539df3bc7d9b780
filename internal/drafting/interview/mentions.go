package interview

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file compares a system's own words with its answers. One answer for all rows of a table can otherwise declare that
// "Facial Recognition Technology" recognises no faces.

// Mentions warns of each watched technology that a system's name or description has, and its answers lack. It also warns of an
// imported row that has no personal data, and yet names a personal kind of data, of a period that its cell does not name,
// and of each published record that mentions what the batch denies.
func (b *Batch) Mentions() (out []Problem) {
	at := b.positions()
	for _, d := range b.Signed() {
		if kinds := b.deniedKinds(d.Body.GetDataUse()); kinds != nil && b.imported() {
			text := b.l.Say("desk.wrong.personal", "kinds", b.l.List(kinds...))
			out = append(out, Problem{Record: at[d], Field: "data_use.categories", Text: text})
		}
		if said, answer := contradictedCell(d.Body); said != "" && (b.imported() || b.Completes(d)) {
			text := b.l.Say("complete.contradicts", "answer", b.l.Duration(answer), "cell", b.l.Quote(words.Own(clip(said, 200), "")))
			out = append(out, Problem{Record: at[d], Field: "data_use.retention", Text: text})
		}
		if system := d.Body.GetDeployment(); system != nil && !b.Withdraws() {
			for _, t := range b.city.unticked(system) {
				field := "deployment.capabilities"
				if t.Scheme == vocabulary.DTPRDeviceTech {
					field = "deployment.tech"
				}
				text := b.l.Say("desk.wrong.mentions", "term", b.l.Quote(words.Plain(t.Label(b.l.Tag()))))
				out = append(out, Problem{Record: at[d], Field: field, Text: text})
			}
		}
	}
	return append(out, b.clashes()...)
}

// deniedKinds returns the personal kinds of data in a use that says it has no personal data.
func (b *Batch) deniedKinds(use *declarationv1.DataUse) (out []words.Phrase) {
	if use.GetIdentifiability() != declarationv1.Identifiability_IDENTIFIABILITY_NONE {
		return nil
	}
	for _, term := range use.GetCategories() {
		t, ok := lookup(formatMessage(term.ProtoReflect(), ""))
		if ok && t.Code != vocabulary.Other && !vocabulary.NonPersonalData(t.Scheme, t.Code) {
			out = append(out, b.l.Quote(b.l.Term(term)))
		}
	}
	return out
}

// unticked returns the watched technologies that a system's texts name, and its terms don't.
func (c *City) unticked(d *declarationv1.Deployment) (out []vocabulary.Term) {
	var named []bool
	watched, seen := vocabulary.WatchTerms(), map[string]bool{}
	for _, text := range slices.Concat(d.GetName().GetTexts(), d.GetSummary().GetTexts(), d.GetPurposeText().GetTexts()) {
		if seen[text.GetValue()] {
			continue
		}
		seen[text.GetValue()] = true
		letters := changes.Letters(text.GetValue())
		all := strings.FieldsFunc(strings.ToLower(text.GetValue()), func(r rune) bool { return !unicode.IsLetter(r) })
		for i, names := range c.watchedNames(text.GetLang()) {
			if i == len(named) {
				named = append(named, false)
			}
			named[i] = named[i] || slices.ContainsFunc(names, func(name string) bool { return mentions(letters, all, name) })
		}
	}
	for i, isNamed := range named {
		isTicked := func(term *declarationv1.Term) bool {
			t, _ := lookup(formatMessage(term.ProtoReflect(), ""))
			return watched[i].Matches(t.Scheme, t.Code)
		}
		if isNamed && !slices.ContainsFunc(slices.Concat(d.GetCapabilities(), d.GetTech()), isTicked) {
			out = append(out, watched[i].Term)
		}
	}
	return out
}

// watchedNames returns, for each watched technology, the letters of its aliases and of its labels
// in English and in another language.
func (c *City) watchedNames(lang string) [][]string {
	if c.watched == nil {
		c.watched = map[string][][]string{}
	}
	if c.watched[lang] != nil {
		return c.watched[lang]
	}
	for _, w := range vocabulary.WatchTerms() {
		var names []string
		for _, name := range append(w.Term.Aliases(), w.Term.Label("en"), w.Term.Label(lang)) {
			if i := strings.IndexAny(name, "(（"); i > 0 {
				name = name[:i]
			}
			names = append(names, changes.Letters(name))
		}
		c.watched[lang] = append(c.watched[lang], names)
	}
	return c.watched[lang]
}

// mentions reports whether a text, given as its letters and as all its words, has a name. A short
// name, such as "lpr", must be a whole word. A long one may have one wrong letter.
func mentions(letters string, all []string, name string) bool {
	const short, long = 5, 12 // bytes
	if len(name) <= short {
		return slices.Contains(all, name) || slices.Contains(all, name+"s")
	}
	return strings.Contains(letters, name) || len(name) >= long && hasNearly(all, name)
}

// hasNearly reports whether some words in a row, joined, differ from name by at most one letter.
func hasNearly(all []string, name string) bool {
	for i := range all {
		for j, joined := i, ""; j < len(all) && len(joined) < len(name)-1 && all[i][0] == name[0]; j++ {
			if joined += all[j]; len(joined) >= len(name)-utf8.UTFMax && vocabulary.Distance(joined, name, 1) <= 1 {
				return true
			}
		}
	}
	return false
}
