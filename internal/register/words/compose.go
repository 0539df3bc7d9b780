package words

import (
	"slices"
	"strings"
	"unicode"
)

// Link is a text that leads to Href. Without Href it is only a text.
type Link struct {
	Text Phrase
	Href string
}

// Inert replaces the characters that control a terminal or reorder the text around them.
func Inert(r rune) rune {
	if unicode.IsControl(r) && r != '\n' && r != '\t' || '\u202a' <= r && r <= '\u202e' || '\u2066' <= r && r <= '\u2069' {
		return unicode.ReplacementChar
	}
	return r
}

// Capitalised returns p with its first letter in upper case.
func Capitalised(p Phrase) Phrase {
	if len(p) == 0 {
		return nil
	}
	p = slices.Clone(p)
	p[0].Text = Capital(p[0].Text)
	return p
}

// Label returns words of the catalogue as a phrase that stands alone.
func Label(s string) Phrase { return Plain(Capital(s)) }

// Join puts a separator between the phrases that are not empty. It leaves out a space after "。", which has room of its own.
func Join(separator string, phrases ...Phrase) Phrase {
	var out Phrase
	for _, p := range phrases {
		if p.String() == "" {
			continue
		}
		if out != nil && (separator != " " || !strings.HasSuffix(out[len(out)-1].Text, "。")) {
			out = append(out, Span{Text: separator})
		}
		out = append(out, p...)
	}
	return out
}

// InBrackets puts a phrase between round brackets. It returns nil for an empty one.
func InBrackets(p Phrase) Phrase {
	if p.String() == "" {
		return nil
	}
	return slices.Concat(Plain("("), p, Plain(")"))
}

// InQuotes puts a member's own text between quotation marks. They go with the text, so that they stay
// at its ends in a page of the other direction. The text must not be nil.
func InQuotes(text Phrase) Phrase {
	return Own(In(text[0].Lang).Quote(text).String(), text[0].Lang)
}

// Shorten cuts p after a number of characters, between two words if it can. A log can hold texts that its door would have refused.
func Shorten(p Phrase, chars int) Phrase {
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
	BriefChars    = 60
	NameChars     = 120
	SentenceChars = 400
)

// Some lists a few items in a sentence.
func Some(l *Language, items []Phrase, most int) Phrase {
	return l.List(Few(l, items, most)...)
}

// Few returns the first different items, and a last one that says how many more there are.
func Few(l *Language, items []Phrase, most int) []Phrase {
	var shown []Phrase
	seen := map[string]bool{"": true}
	for _, item := range items {
		if !seen[item.String()] {
			seen[item.String()] = true
			shown = append(shown, Shorten(item, NameChars))
		}
	}
	if len(shown) > most+1 {
		shown = append(shown[:most], l.Say("pages.more", "n", len(shown)-most))
	}
	return shown
}
