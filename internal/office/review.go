package office

import (
	"context"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/review"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// NeedsReview reports whether even a script's log should have the notes. That is so if a draft denies a
// technology, which the city's own records may mention.
func (p *Plan) NeedsReview() bool { return slices.ContainsFunc(p.Unsigned(), review.Denies) }

// Review adds to a plan its notes, and the remarks that the node would make, so that the officer can still
// say no. It reads every record of the city, which is why Prepare leaves it out. With an error, the plan
// stays as it was.
func (o *Office) Review(ctx context.Context, plan *Plan) error {
	city, err := ReadCity(ctx, o.Node, nil)
	if err != nil {
		return err
	}

	batch := review.Batch{Drafts: plan.Unsigned(), Records: city.Records, Now: o.Now()}
	live := publication.NewMemory(city.Records...)
	partOf := map[*draft.Draft]*Part{}
	for _, p := range plan.ToSend() {
		records, results, _ := draft.Check(p.Unsigned, live, o.Node.Known().City, o.Now()) // Memory returns no errors.
		var all []Result
		for i, d := range p.Unsigned {
			partOf[d] = p
			all = appendResults(all, d, results[i])
			live.Apply(records[i], proof.Hash{})
		}
		p.Remarks = Remarks(all)

		for _, c := range p.Changes {
			batch.Changes = append(batch.Changes, c.Changes...)
		}
	}

	for _, note := range review.Notes(batch) {
		if p := partOf[note.Draft]; note.Kind != review.Secret && note.Kind != review.Sensitive { // Prepare has added those.
			p.Notes = append(p.Notes, note)
		}
	}
	return nil
}
