package office

import (
	"context"
	"slices"

	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Promise is a published commitment whose scope names a draft's record. No rule can tell whether
// the draft keeps it.
type Promise struct {
	Draft      *draft.Draft
	Commitment publication.Published
}

// Review adds to a plan the remarks that the node would make, and the commitments that the drafts
// may break, so that the officer can still say no. It reads every record of the city, which is why
// Prepare leaves it out.
func (o *Office) Review(ctx context.Context, plan *Plan) error {
	city, err := ReadCity(ctx, o.Node, nil)
	if err != nil {
		return err
	}
	live := publication.NewMemory(city.Records...)
	covers := map[string][]publication.Published{} // commitments, by the subjects in their scope
	for _, r := range slices.DeleteFunc(city.Records, func(r publication.Published) bool { return !r.Stands() }) {
		for _, subject := range r.Body.GetCommitment().GetScope() {
			covers[subject] = append(covers[subject], r)
		}
	}
	for _, p := range plan.ToSend() {
		records, results, _ := draft.Check(p.Unsigned, live, o.Node.Known().City, o.Now()) // Memory returns no errors.
		var all []Result
		for i, d := range p.Unsigned {
			for _, commitment := range covers[d.Subject.String()] {
				p.Promises = append(p.Promises, Promise{d, commitment})
			}
			all = appendResults(all, d, results[i])
			live.Apply(records[i], proof.Hash{})
		}
		p.Remarks = Remarks(all)
	}
	return nil
}
