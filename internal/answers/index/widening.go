package index

import (
	"context"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/cityproof/cityproof/internal/register/spelling"
)

// otherHits is what another word for a typed term has found.
type otherHits struct {
	word    everydayWord
	queries []string // for FTS5
	added   []int64  // the revisions that have it, and that the term itself does not find
}

// widen looks up the other words for the terms that are everyday words. byTyped has, for each term,
// the revisions that it finds by itself. The names of places are left out: "Parkstraat" is no park.
func (v *View) widen(ctx context.Context, known *spelling.List, terms []spelling.Term, details []foundTerm, byTyped [][]int64) {
	for _, run := range everydayRuns(terms) {
		inRun := details[run.first : run.last+1]
		if slices.ContainsFunc(inRun, func(t foundTerm) bool { return t.inName }) { // It is found in all languages already.
			continue
		}

		typed := byTyped[run.first]
		for _, ids := range byTyped[run.first+1 : run.last+1] {
			typed = intersection(typed, ids)
		}

		var others []otherHits
		for _, word := range run.others {
			queries := queriesOf(word.readings(known))
			isRepeated := slices.ContainsFunc(others, func(o otherHits) bool { return slices.Equal(o.queries, queries) })
			if !isRepeated {
				others = append(others, otherHits{word, queries, difference(v.lookUp(ctx, bodyText, queries), typed)})
			}
		}
		others = slices.DeleteFunc(others, func(o otherHits) bool { return len(o.added) == 0 })

		for i := range inRun {
			inRun[i].isEveryday = true
			inRun[i].others = others
		}
	}
}

// Widening says what a search has looked for besides the typed words.
type Widening struct {
	// Words are the other words that found some of the query's records, which the typed ones did not.
	Words []OtherWord
	// Technologies are the watch terms that the text names. Those are found under all their names.
	Technologies []string
	// AsTyped are the words and phrases that were not searched in other languages.
	AsTyped []string
	// Narrow is the text with quotation marks around the words that Words stand for. It is empty
	// without Words, or if it would be too long to search for.
	Narrow string
}

// OtherWord is a word of the model-labelled list of everyday words.
type OtherWord struct{ Text, Language string }

// Widening says how the text of a query was searched.
func (v *View) Widening(ctx context.Context, q Query) (w Widening, err error) {
	if strings.TrimSpace(q.Text) == "" {
		return w, nil
	}
	f, err := v.find(ctx, q.Text)
	if err != nil {
		return w, err
	}

	// A word that is only in a withdrawn or replaced revision, or outside the filters, has found nothing.
	var listed []int64
	if len(f.widened) > 0 {
		s, err := v.newSieve(ctx, q)
		if err != nil {
			return w, err
		}
		s.hitRows = v.rowsHaving(ctx, f.widened, s.logs)
		listed = v.ids(ctx, s)
	}

	narrow, copied := "", 0
	for i, term := range spelling.Parse(q.Text) {
		t := f.terms[i]
		if w.addWords(t.others, listed) {
			narrow += q.Text[copied:term.Start] + `"` + strings.ReplaceAll(term.Text, `"`, "") + `"`
			copied = term.Start + len(term.Text)
		}

		isName := len(t.shown)+len(t.addressed) > 0 // of a city or a record, or a label that all languages have
		switch {
		case t.technology != "":
			w.Technologies = appendNew(w.Technologies, t.technology)
		case !t.isEveryday && !isName && strings.ContainsFunc(term.Text, unicode.IsLetter):
			w.AsTyped = appendNew(w.AsTyped, term.Text)
		}
	}
	if narrow += q.Text[copied:]; w.Words != nil && utf8.RuneCountInString(narrow) <= maxName {
		w.Narrow = narrow
	}
	return w, v.err
}

// addWords adds the words that found any of the listed revisions, and reports whether there are any.
func (w *Widening) addWords(others []otherHits, listed []int64) (found bool) {
	for _, o := range others {
		if len(intersection(o.added, listed)) == 0 {
			continue
		}
		found = true
		label := spelling.NewLabel(o.word.Text)
		if !slices.ContainsFunc(w.Words, func(named OtherWord) bool { return spelling.NewLabel(named.Text).Is(label) }) {
			w.Words = append(w.Words, OtherWord{o.word.Text, o.word.language})
		}
	}
	return found
}

func appendNew(texts []string, text string) []string {
	if slices.Contains(texts, text) {
		return texts
	}
	return append(texts, text)
}
