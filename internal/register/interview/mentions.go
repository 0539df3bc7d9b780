package interview

import (
	"slices"
	"strings"
	"unicode"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file compares a system's own words with its answers. One answer for all rows of a table can otherwise declare that
// "Facial Recognition Technology" recognises no faces.

// Mentions warns of each watched technology that a system's name or description has, and its answers lack.
func (b *Batch) Mentions() (out []Problem) {
	for _, d := range b.Signed() {
		if system := d.Body.GetDeployment(); system != nil && !b.Withdraws() {
			for _, t := range unticked(system) {
				field := "deployment.capabilities"
				if t.Scheme == vocabulary.DTPRDeviceTech {
					field = "deployment.tech"
				}
				text := b.l.Say("desk.wrong.mentions", "term", b.l.Quote(words.Plain(t.Label(b.l.Tag()))))
				out = append(out, Problem{Record: slices.Index(b.Drafts, d), Field: field, Text: text})
			}
		}
	}
	return out
}

// unticked returns the watched technologies that a system's texts name, and its terms don't.
func unticked(d *declarationv1.Deployment) (out []vocabulary.Term) {
	texts := slices.Concat(d.GetName().GetTexts(), d.GetSummary().GetTexts(), d.GetPurposeText().GetTexts())
	for _, w := range vocabulary.WatchTerms() {
		isTicked := slices.ContainsFunc(slices.Concat(d.GetCapabilities(), d.GetTech()), func(term *declarationv1.Term) bool {
			t, _ := lookup(formatMessage(term.ProtoReflect(), ""))
			return w.Matches(t.Scheme, t.Code)
		})
		if !isTicked && slices.ContainsFunc(texts, func(text *declarationv1.Text) bool { return mentions(text, w.Term) }) {
			out = append(out, w.Term)
		}
	}
	return out
}

// mentions reports whether a text has a term's label or one of its aliases. A short one, such as "lpr", must be a whole word.
// A long one may have one wrong letter.
func mentions(text *declarationv1.Text, t vocabulary.Term) bool {
	const short, long = 5, 12 // bytes
	letters := changes.Letters(text.GetValue())
	all := strings.FieldsFunc(strings.ToLower(text.GetValue()), func(r rune) bool { return !unicode.IsLetter(r) })
	return slices.ContainsFunc(append(t.Aliases(), t.Label("en"), t.Label(text.GetLang())), func(name string) bool {
		if i := strings.IndexAny(name, "(（"); i > 0 {
			name = name[:i]
		}
		if name = changes.Letters(name); len(name) <= short {
			return slices.Contains(all, name) || slices.Contains(all, name+"s")
		}
		return strings.Contains(letters, name) || len(name) >= long && hasNearly(all, name)
	})
}

// hasNearly reports whether some words in a row, joined, differ from name by at most one letter.
func hasNearly(all []string, name string) bool {
	for i := range all {
		for j, joined := i, ""; j < len(all) && len(joined) < len(name)-1 && all[i][0] == name[0]; j++ {
			if joined += all[j]; vocabulary.Distance(joined, name, 1) <= 1 {
				return true
			}
		}
	}
	return false
}
