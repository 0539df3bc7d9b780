package office

import (
	"context"
	"slices"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// rehearsal holds the city's records as the node will have them after each batch of a plan.
type rehearsal struct {
	*publication.Memory
	log   *History
	isNew map[declaration.Subject]bool
}

// Newest implements publication.Live. The list of records leaves out those of which no revision
// counts, but the node knows them.
func (r *rehearsal) Newest(s declaration.Subject) (*publication.Newest, error) {
	if n, err := r.Memory.Newest(s); n != nil || r.isNew[s] {
		return n, err
	}
	if last := r.log.lastOf(s); last != nil {
		r.Apply(publication.Record{Statement: last.Statement, Body: last.Body}, last.Hash)
		return r.Memory.Newest(s)
	}
	return nil, r.log.Err()
}

// rehearse adds to a plan the problems that depend on the city's other records.
func (o *Office) rehearse(ctx context.Context, plan *Plan, log *History) error {
	problems, err := o.checkNotices(ctx, plan.Unsigned())
	for _, p := range plan.Parts {
		for _, r := range problems {
			if slices.Contains(p.Unsigned, r.Draft) {
				p.Problems = append(p.Problems, r)
			}
		}
	}
	if err != nil {
		return err
	}
	return o.rehearseBatches(ctx, plan, log)
}

// rehearseBatches adds the problems for which the node would refuse one batch after it has taken
// others. That reads every record of the city. A single batch is left to the node, which takes all
// of it or nothing, and so is an observer's reading, which the next reading completes.
func (o *Office) rehearseBatches(ctx context.Context, plan *Plan, log *History) error {
	batches := 0
	for _, p := range plan.Parts {
		for _, batch := range p.batches {
			if err := o.checkSize(p.File, batch); err != nil {
				return err
			}
		}
		if !p.Copies {
			batches += len(p.batches) + min(len(p.underway), 1)
		}
	}
	if batches < 2 {
		return nil
	}
	city, err := ReadCity(ctx, o.Node, nil)
	if isUnlistedKey(err) { // An officer needs no newer trust.json to publish beside a new colleague.
		return nil
	}
	if err != nil {
		return err
	}
	live := &rehearsal{publication.NewMemory(city.Records...), log, map[declaration.Subject]bool{}}
	for _, p := range plan.Parts {
		for _, e := range p.underway {
			live.Apply(publication.Record{Statement: e.Statement, Body: e.Body}, proof.Hash{})
		}
		for _, batch := range p.batches {
			if err := o.rehearseBatch(p, batch, live); err != nil {
				return err
			}
		}
	}
	return nil
}

func (o *Office) rehearseBatch(p *Part, batch []*draft.Draft, live *rehearsal) error {
	for _, d := range batch {
		live.isNew[d.Subject] = d.Operation == declaration.Publish
	}
	records, results, err := draft.CheckLive(batch, live, o.Node.Known().City, o.Now()) // prepare has run the other rules.
	if err != nil {
		return err
	}
	for i, d := range batch {
		for _, r := range results[i] {
			if rejects(r) && (r.Chain == nil || d.Operation != declaration.Publish) { // Send replaces a number that is taken.
				p.Problems = append(p.Problems, Result{r, d})
			}
		}
		live.Apply(records[i], proof.Hash{})
	}
	return nil
}
