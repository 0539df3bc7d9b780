package interview

import (
	"slices"

	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/words"
)

// clashes quotes the first of the city's records that mention what the batch denies, and counts the others.
func (b *Batch) clashes() (out []Problem) {
	const most = 10
	signed := b.Signed()
	if !slices.ContainsFunc(signed, func(d *draft.Draft) bool { return publication.Denied(d.Body) != nil }) {
		return nil
	}
	numbered, err := b.Numbered()
	if err != nil { // Check reports it.
		return nil
	}
	batch := make([]publication.Record, len(numbered))
	for i, d := range numbered {
		batch[i] = draft.Peek(d, b.city.Workspace.City, b.city.Now)
	}
	at, all := b.positions(), publication.Clashes(batch, b.city.Records)
	for i, c := range all {
		d := signed[c.Denial]
		problem := Problem{Record: at[d], Field: "commitment.negative.term"}
		if i == most {
			problem.Text = b.l.Say("denial.more", "count", len(all)-most)
			return append(out, problem)
		}
		problem.Text = b.l.Say("denial.mentioned", "name", b.l.Quote(b.Name(c.Record.Body)), "number", words.Own(c.Record.Statement.Subject.String(), ""),
			"term", b.l.Quote(b.l.Term(d.Body.GetCommitment().GetNegative().GetTerm())), "sentence", b.l.Quote(words.Own(c.Sentence(), c.Language)))
		out = append(out, problem)
	}
	return out
}
