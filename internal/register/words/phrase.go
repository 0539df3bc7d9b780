package words

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Phrase is a text whose parts may be in different languages.
type Phrase []Span

// Span is a part of a Phrase. Text and Lang may come from a log and need escaping.
type Span struct {
	Text string
	// Own marks words that are not from the catalogue, such as a city's own. A page isolates
	// them with <bdi>.
	Own bool
	// Lang is the BCP 47 tag of own words. It is empty if their language is unknown.
	Lang string
	// Arg names the placeholder that the span fills, so that a page can link or stress it.
	Arg string
}

// Plain returns a phrase of text in the reader's language.
func Plain(text string) Phrase { return Phrase{{Text: text}} }

// Own returns a phrase of somebody's own words. lang may be empty.
func Own(text, lang string) Phrase { return Phrase{{Text: text, Own: true, Lang: lang}} }

// String returns the text without marks.
func (p Phrase) String() string {
	var b strings.Builder
	for _, s := range p {
		b.WriteString(s.Text)
	}
	return b.String()
}

// Typed replaces no-break spaces with plain ones, so that grep finds "28 days" in the output of
// a command.
func Typed(s string) string { return strings.ReplaceAll(s, "\u00a0", " ") }

// Capital returns s with its first letter in upper case.
func Capital(s string) string {
	r, size := utf8.DecodeRuneInString(s)
	if !unicode.IsLower(r) {
		return s
	}
	return string(unicode.ToTitle(r)) + s[size:]
}

// Quote puts p between the language's quotation marks.
func (l *Language) Quote(p Phrase) Phrase { return l.Say("format.quote", "text", p) }

// Sentence ends p with the language's full stop.
func (l *Language) Sentence(p Phrase) Phrase { return slices.Concat(p, l.Say("format.stop")) }

// List joins items as "a, b and c".
func (l *Language) List(items ...Phrase) Phrase {
	var out Phrase
	for i, item := range items {
		switch i {
		case 0:
		case len(items) - 1:
			out = append(out, Span{Text: l.Text("format.and")})
		default:
			out = append(out, Span{Text: l.Text("format.comma")})
		}
		out = append(out, item...)
	}
	return out
}
