package web

import (
	"html"
	"html/template"
	"slices"
	"strings"
	"unicode"

	"github.com/cityproof/cityproof/internal/register/words"
)

// Markup escapes a phrase. It isolates a city's own words and marks their language, visibly if it is not l.
func Markup(l *words.Language, p words.Phrase) template.HTML {
	const maxTag = 35 // RFC 5646, section 4.4.1
	var b strings.Builder
	for _, s := range p {
		text := html.EscapeString(s.Text)
		language, _, _ := strings.Cut(s.Lang, "-")
		switch {
		case !s.Own:
			if day, rest, ok := strings.Cut(text, " "); ok && len(day) <= 2 && day != "" && strings.Trim(day, "0123456789") == "" {
				text = day + "\u00a0" + rest // A line must not end between a day and its month.
			}
			b.WriteString(text)
		case s.Lang == "" || len(s.Lang) > maxTag:
			b.WriteString(`<bdi lang="">` + text + "</bdi>") // The empty tag means an unknown language.
		case language != l.Tag() && s.Arg != "city":
			b.WriteString(`<bdi class="foreign" lang="` + html.EscapeString(s.Lang) + `">` + text + "</bdi>")
		default:
			b.WriteString(`<bdi lang="` + html.EscapeString(s.Lang) + `">` + text + "</bdi>")
		}
	}
	return template.HTML(b.String()) //nolint:gosec // Every part is escaped above.
}

// Inert replaces the characters that control a terminal or reorder the text around them.
func Inert(r rune) rune {
	if unicode.IsControl(r) && r != '\n' && r != '\t' || '\u202a' <= r && r <= '\u202e' || '\u2066' <= r && r <= '\u2069' {
		return unicode.ReplacementChar
	}
	return r
}

// capital returns p with its first letter in upper case.
func capital(p words.Phrase) words.Phrase {
	if len(p) == 0 {
		return nil
	}
	p = slices.Clone(p)
	p[0].Text = words.Capital(p[0].Text)
	return p
}

// label returns words of the catalogue as a phrase that stands alone.
func label(s string) words.Phrase { return words.Plain(words.Capital(s)) }

// join puts a separator between the phrases that are not empty. It leaves out a space after "。", which has room of its own.
func join(separator string, phrases ...words.Phrase) words.Phrase {
	var out words.Phrase
	for _, p := range phrases {
		if p.String() == "" {
			continue
		}
		if out != nil && (separator != " " || !strings.HasSuffix(out[len(out)-1].Text, "。")) {
			out = append(out, words.Span{Text: separator})
		}
		out = append(out, p...)
	}
	return out
}

// shorten cuts p after a number of characters, between two words if it can. A log can hold texts that its door would have refused.
func shorten(p words.Phrase, chars int) words.Phrase {
	for i, s := range p {
		for at := range s.Text {
			if chars--; chars < 0 {
				const longestWord = 20
				if space := strings.LastIndexByte(s.Text[:at+1], ' '); space > 0 && at-space <= longestWord {
					at = space
				}
				s.Text = s.Text[:at] + "…"
				return append(p[:i:i], s)
			}
		}
	}
	return p
}

// Lengths at which lists and headings cut a text, in characters.
const (
	briefChars    = 60
	nameChars     = 120
	sentenceChars = 400
)

// some lists a few items in a sentence.
func (v *visit) some(items []words.Phrase, most int) words.Phrase {
	return v.List(v.few(items, most)...)
}

// few returns the first different items, and a last one that says how many more there are.
func (v *visit) few(items []words.Phrase, most int) []words.Phrase {
	var shown []words.Phrase
	seen := map[string]bool{"": true}
	for _, item := range items {
		if !seen[item.String()] {
			seen[item.String()] = true
			shown = append(shown, shorten(item, nameChars))
		}
	}
	if len(shown) > most+1 {
		shown = append(shown[:most], v.Say("pages.more", "n", len(shown)-most))
	}
	return shown
}

// first returns up to n elements from the start of s.
func first[S ~[]E, E any](s S, n int) S { return s[:min(n, len(s))] }
