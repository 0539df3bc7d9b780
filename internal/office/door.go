package office

import (
	"context"
	"errors"
	"slices"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// This file keeps an erasure from being undone by what was checked before it. The node's door refuses a batch
// that names another stop list than its own, and the sender then checks again.

// publishChecked sends records that have passed a check against a list. Whenever the node's list has changed, it
// updates list and calls check, whose error ends it.
func (o *Office) publishChecked(ctx context.Context, subs []draft.Submission, list *StopList, check func() error) (*client.Outcome, error) {
	for range maxRaces {
		out, err := o.Node.PublishChecked(ctx, subs, list.digest)
		if !errors.Is(err, client.ErrStopListChanged) {
			return out, err
		}

		*list = *o.exchange(ctx, list.in, nil)
		if err := check(); err != nil {
			return nil, &recheckError{err}
		}
	}
	return nil, &recheckError{Outage.With(Retry, client.ErrStopListChanged, "colleagues keep changing the list; try again")}
}

// recheckError says that the door has refused a batch, which is therefore not in the log.
type recheckError struct{ error }

func (e *recheckError) Unwrap() error { return e.error }

// recheck holds all that a plan has not sent against its stop list and the town's cards, as they are now.
func (s *sending) recheck(ctx context.Context) error {
	stops := s.newStopping(s.plan.stops, NewHistory(ctx, s.Node))
	unsent := map[*draft.Draft]bool{}
	for _, p := range s.plan.ToSend() {
		drafts := p.unsent()
		for _, d := range drafts {
			unsent[d] = true
		}

		known := len(p.Doubts)
		if err := s.checkStopped(p, drafts, stops); err != nil {
			return err
		}
		s.warnOfDoubts(p.Doubts[:known], p.Doubts[known:])
	}

	if err := s.plan.gate.passAgain(ctx, unsent, s.plan.stops.List); err != nil {
		return err
	}
	for _, p := range s.plan.Parts {
		if len(p.Problems) > 0 {
			return &RulesError{File: p.File, Problems: s.plan.Problems()}
		}
	}
	return nil
}

// unsent returns the part's drafts that have no receipt. What an earlier run has signed is among them, because it
// may be older than an erasure.
func (p *Part) unsent() []*draft.Draft {
	drafts := slices.DeleteFunc(slices.Clone(p.Unsigned), func(d *draft.Draft) bool { return p.isSent[d] })
	return slices.Concat(signedDrafts(p.File, p.underway...), drafts)
}

// warnOfDoubts tells those of a second check that the officer has not been shown.
func (s *sending) warnOfDoubts(shown, found []Result) {
	for _, doubt := range found {
		if !slices.ContainsFunc(shown, func(r Result) bool { return r.Message == doubt.Message }) {
			s.warn(doubt.Message)
		}
	}
}
