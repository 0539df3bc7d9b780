package review

import (
	"cmp"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

// findDoubts compares the city's words with its answers. One answer for all rows of a table can otherwise
// declare that "Facial Recognition Technology" recognises no faces.
func (r *reviewer) findDoubts() {
	r.findClashes()

	var watched Watchlist
	hasTable := slices.ContainsFunc(r.Drafts, r.isFromTable)
	for _, d := range r.Drafts {
		if d.Operation == declaration.Withdraw {
			continue
		}
		if hasTable {
			r.findPersonalKinds(d)
			r.findContradictedCell(d)
		}

		for _, t := range watched.Unticked(d.Body.GetDeployment()) {
			field := "deployment.capabilities"
			if t.Scheme == vocabulary.DTPRDeviceTech {
				field = "deployment.tech"
			}
			term := func(l *words.Language) words.Phrase { return l.Quote(words.Plain(t.Label(l.Tag()))) }
			r.add(Doubt, d, field, "desk.wrong.mentions", "term", term)
		}
	}
}

// Denies reports whether a draft says that the city does not use a watched technology.
func Denies(d *draft.Draft) bool {
	return d.Operation != declaration.Withdraw && publication.Denied(d.Body) != nil
}

// findClashes quotes the first of the city's records that mention what the batch denies, and counts the others.
func (r *reviewer) findClashes() {
	const most = 20
	const field = "commitment.negative.term"
	if !slices.ContainsFunc(r.Drafts, Denies) {
		return
	}

	batch := make([]publication.Record, len(r.Drafts))
	for i, d := range r.Drafts {
		batch[i] = draft.Peek(d, "", r.Now)
	}

	all := publication.Clashes(batch, r.Records)
	for i, c := range all {
		d := r.Drafts[c.Denial]
		if i == most {
			r.add(Doubt, d, field, "denial.more", "count", len(all)-most)
			return
		}

		subject := c.Record.Statement.Subject
		name := func(l *words.Language) words.Phrase {
			if name := l.RecordName(c.Record.Body); name != nil {
				return l.Quote(name)
			}
			return l.Quote(words.Own(cmp.Or(c.Record.Body.GetNickname(), l.Kind(string(subject.Kind))), ""))
		}
		term := func(l *words.Language) words.Phrase {
			return l.Quote(l.Term(d.Body.GetCommitment().GetNegative().GetTerm()))
		}
		r.add(Doubt, d, field, "denial.mentioned", "name", name, "number", words.Own(subject.String(), ""),
			"term", term, "sentence", quote(words.Own(c.Sentence(), c.Language)))
	}
}

// findPersonalKinds names the personal kinds of data in a use that says it has no personal data.
func (r *reviewer) findPersonalKinds(d *draft.Draft) {
	use := d.Body.GetDataUse()
	if use.GetIdentifiability() != declarationv1.Identifiability_IDENTIFIABILITY_NONE {
		return
	}

	personal := slices.DeleteFunc(slices.Clone(use.GetCategories()), func(term *declarationv1.Term) bool {
		t, ok := lookup(term)
		return !ok || t.Code == vocabulary.Other || vocabulary.NonPersonalData(t.Scheme, t.Code)
	})
	if len(personal) == 0 {
		return
	}

	r.add(Doubt, d, "data_use.categories", "desk.wrong.personal", "kinds", func(l *words.Language) words.Phrase {
		var kinds []words.Phrase
		for _, term := range personal {
			kinds = append(kinds, l.Quote(l.Term(term)))
		}
		return l.List(kinds...)
	})
}

// numberedWord matches a number with the word after it, which may be its unit.
var numberedWord = lazy.Regexp(`[0-9]+ ?\p{L}+`)

// findContradictedCell quotes a cell that names periods, if the draft has a period that is none of them.
func (r *reviewer) findContradictedCell(d *draft.Draft) {
	const longest = 200 // characters of the quote

	var texts []string
	for _, c := range declaration.Words(d.Body, "retention") {
		texts = append(texts, c.Value)
	}
	said := strings.Join(texts, "; ")

	var named []string
	for _, text := range numberedWord.FindAllString(said, -1) {
		if period, err := cell.Duration(text, ""); err == nil {
			named = append(named, period)
		}
	}

	for _, kept := range d.Body.GetDataUse().GetRetention() {
		if kept.Duration != nil && named != nil && !slices.Contains(named, kept.GetDuration()) {
			answer := func(l *words.Language) words.Phrase { return words.Plain(l.Duration(kept.GetDuration())) }
			r.add(Doubt, d, "data_use.retention", "complete.contradicts", "answer", answer, "cell", quote(words.Shorten(words.Own(said, ""), longest)))
			return
		}
	}
}
