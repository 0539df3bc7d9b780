package office

import (
	"cmp"
	"context"
	"slices"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/words"
)

// checkDenials adds a doubt for each of the city's records that mentions what a draft denies. Only
// then does it read every record of the city. It fails no plan: a script's denial goes out as before.
func (o *Office) checkDenials(ctx context.Context, plan *Plan) {
	drafts := plan.unsigned()
	first := slices.IndexFunc(drafts, func(d *draft.Draft) bool {
		return d.Operation != declaration.Withdraw && publication.Denied(d.Body) != nil
	})
	if first < 0 {
		return
	}
	doubt := func(d *draft.Draft, message string) {
		part := plan.Parts[slices.IndexFunc(plan.Parts, func(p *Part) bool { return slices.Contains(p.Unsigned, d) })]
		part.Doubts = append(part.Doubts, Result{publication.Result{Rule: "V-43", Level: publication.Warn, Field: "commitment.negative.term", Message: message}, d})
	}
	city, err := ReadCity(ctx, o.Node, nil)
	if err != nil {
		doubt(drafts[first], "It could not be compared with your other records: "+err.Error())
		return
	}
	batch := make([]publication.Record, len(drafts))
	for i, d := range drafts {
		batch[i] = draft.Peek(d, o.Node.Known().City, o.Now())
	}
	l := words.English()
	for _, c := range publication.Clashes(batch, city.Records) {
		d, subject := drafts[c.Denial], c.Record.Statement.Subject
		name := l.Own(declaration.Name(c.Record.Body))
		if name == nil {
			name = words.Own(cmp.Or(c.Record.Body.GetNickname(), string(subject.Kind)), "")
		}
		doubt(d, words.Typed(l.Text("denial.mentioned", "name", l.Quote(name), "number", subject.String(),
			"term", l.Quote(l.Term(d.Body.GetCommitment().GetNegative().GetTerm())), "sentence", l.Quote(words.Own(c.Sentence(), c.Language)))))
	}
}
