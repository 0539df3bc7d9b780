package manual

import "slices"

// The length of a snippet, and of its part before the first match, in words.
const (
	snippetWords = 30
	wordsBefore  = 8
)

// Span is a part of a snippet.
type Span struct {
	Text    string
	Matches bool // it is a word of the query
}

// snippetOf returns the words around the first of the terms in a text, or else its beginning.
func snippetOf(text string, terms []string) []Span {
	matches := func(t token) bool { return slices.Contains(terms, t.term) }
	tokens := tokensOf(text)
	first := max(slices.IndexFunc(tokens, matches)-wordsBefore, 0)
	end := min(first+snippetWords, len(tokens))
	var spans []Span
	at := 0
	if first > 0 {
		spans = append(spans, Span{Text: "… "})
		at = tokens[first].start
	}
	for _, t := range tokens[first:end] {
		if matches(t) {
			spans = append(spans, Span{Text: text[at:t.start]}, Span{text[t.start:t.end], true})
			at = t.end
		}
	}
	if end < len(tokens) {
		return append(spans, Span{Text: text[at:tokens[end-1].end] + " …"})
	}
	return append(spans, Span{Text: text[at:]})
}
