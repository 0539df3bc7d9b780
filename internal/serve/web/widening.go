package web

import (
	"context"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// wideningNote says for what else a search has looked, and for what it has not. narrow is the
// address of the search for w.Narrow.
func wideningNote(l *words.Language, w index.Widening, narrow string) describe.Caveat {
	note := describe.Caveat{Text: sayOtherWords(l, w)}
	add := func(sentence words.Phrase) { note.Text = words.Join(" ", note.Text, sentence) }

	for _, term := range w.Technologies {
		add(l.Say("search.also.technology", "technology", l.Quote(l.Say(describe.TechnologyID(term)))))
	}

	var asTyped []words.Phrase
	for _, text := range w.AsTyped {
		asTyped = append(asTyped, words.Own(text, ""))
	}
	if asTyped != nil {
		add(l.Say("search.as_typed", "words", words.Join(l.Text("format.comma"), asTyped...)))
	}
	add(l.Say("search.languages"))

	if w.Narrow != "" {
		note.More = words.Link{Text: l.Say("search.also.only", "text", words.Own(w.Narrow, "")), Href: narrow}
	}
	return note
}

// sayOtherWords names the words that have added to a search's records, or returns nil.
func sayOtherWords(l *words.Language, w index.Widening) words.Phrase {
	var others []words.Phrase
	for _, word := range w.Words {
		others = append(others, words.Own(word.Text, word.Language))
	}
	if others == nil {
		return nil
	}
	return l.Say("search.also", "words", words.Join(l.Text("format.comma"), others...))
}

// subjectsOf offers some everyday words as searches. They have no counts, because a word that the
// search takes for a subject is no statement of a city.
func subjectsOf(ctx context.Context, rd *describe.Reader) (links []words.Link, err error) {
	subjects, err := rd.View.Fruitful(ctx, strings.Split(rd.Text("search.subjects"), ", "))
	for _, subject := range subjects {
		links = append(links, words.Link{Text: words.Plain(subject), Href: rd.Link(searchPattern, "q", subject)})
	}
	return links, err
}
