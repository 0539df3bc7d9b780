package desk

import (
	"html"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file makes the last page say once what is signed.

// correction is a reworded text, with the words that go and come.
type correction struct {
	interview.Correction
	Runs []changes.Run
}

// addCorrections shows a draft that only rewords texts by those texts. They say more than the
// neutral effects do, so only the other effects stay.
func (p *checkPage) addCorrections() {
	for _, c := range p.Batch.Corrections() {
		p.Corrections = append(p.Corrections, correction{c, changes.Wordwise(c.Old, c.New)})
	}
	if p.Corrections != nil {
		p.Effects = slices.DeleteFunc(p.Effects, func(e effect) bool { return e.Effect == changes.Neutral })
	}
}

// addFacts lists the answers that the desk has filled in, under their sources. It also lists those
// of the officer's own facts and dates that no preview shows.
func (p *checkPage) addFacts() {
	shown := p.previewed()
	isShown := func(a answer) bool {
		return !slices.ContainsFunc(a.Values, func(value words.Phrase) bool { return !strings.Contains(shown, spaced(value.String())) })
	}
	p.Filled = []section{{}}
	add := func(a answer) {
		at := slices.IndexFunc(p.Filled, func(s section) bool { return slices.Equal(s.Title, a.From) })
		if at < 0 {
			at = len(p.Filled)
			p.Filled = append(p.Filled, section{Title: a.From})
		}
		p.Filled[at].Answers = append(p.Filled[at].Answers, a)
	}
	for _, page := range p.Batch.Pages() {
		if page.ID != interview.Facts {
			for _, q := range p.Batch.Dates(page) {
				if a := p.answerTo(page, q); !isShown(a) {
					add(a)
				}
			}
			continue
		}
		for _, q := range page.Questions {
			a := p.answerTo(page, q)
			isOwn := a.From == nil || slices.Equal(a.From, p.Say("desk.from.answers"))
			// A bare "No" would be found in any preview, so only answers with her words are looked for.
			hasWords := a.Values != nil && (q.Widget == interview.Group || q.Widget == interview.Line)
			if !isOwn || !hasWords || !isShown(a) {
				add(a)
			}
		}
	}
	p.Filled = slices.DeleteFunc(p.Filled, func(s section) bool { return s.Answers == nil })
}

var tag = lazy.Regexp(`<[^>]*>`)

// previewed returns the words that the previews show before anything in them is unfolded.
func (p *checkPage) previewed() string {
	var text strings.Builder
	for _, preview := range p.Previews {
		open, _, _ := strings.Cut(string(preview.Body), "<details")
		text.WriteString(html.UnescapeString(tag.ReplaceAllString(open, "")))
	}
	return spaced(text.String())
}

// spaced returns a text with one plain space between its words.
func spaced(text string) string { return strings.Join(strings.Fields(text), " ") }
