package describe

import (
	"context"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/commitment"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// PromiseStates names all states of a commitment.
func PromiseStates(rd *Reader, c commitment.Commitment) words.Phrase {
	var states []words.Phrase
	for _, state := range c.States {
		states = append(states, FacetValue(rd, "state", state))
	}
	return words.Join(" · ", states...)
}

// RemarksOn returns what must be told beside a commitment, or nothing for another record.
func RemarksOn(ctx context.Context, rd *Reader, r *index.Record) ([]commitment.Remark, error) {
	if r.Subject.Kind != declaration.Commitment {
		return nil, nil
	}
	all, err := rd.View.Commitments(ctx)
	key := r.Key()
	if i := slices.IndexFunc(all, func(c index.Commitment) bool { return c.Key == key }); i >= 0 {
		return commitment.Remarks(ctx, rd.View, rd.Language, all[i])
	}
	return nil, err
}

// addRemarks puts them on a commitment's page. A system and a notice have remarks of their own.
// addGaps tells of its own erased versions.
func addRemarks(ctx context.Context, rd *Reader, p *Description) error {
	if p.Subject.Kind == declaration.Deployment {
		return addDenials(ctx, rd, p)
	}
	if p.Body.GetNotice().GetErasure() != nil {
		return addWholeErasure(ctx, rd, p)
	}
	if p.Subject.Kind == declaration.Notice {
		return addWholeUpdate(ctx, rd, p)
	}
	remarks, err := RemarksOn(ctx, rd, p.Record)
	for _, remark := range remarks {
		switch cause := remark.Cause; {
		case remark.State == commitment.Weakened: // The page tells the change itself.
		case cause == nil:
			p.Caveats = append(p.Caveats, Caveat{Text: remark.Text})
		case cause.Subject != p.Subject || remark.State != commitment.Erased:
			p.Caveats = append(p.Caveats, Caveat{remark.Text, RecordLink(rd, cause)})
		}
	}
	return err
}

// addDenials leads from a system to the statements that it has contradicted.
func addDenials(ctx context.Context, rd *Reader, p *Description) error {
	all, err := rd.View.Commitments(ctx)
	for _, c := range all {
		if slices.ContainsFunc(c.Conflicts, func(x index.Conflict) bool { return x.Key == p.Key() && x.From <= rd.Day }) {
			denial, err := rd.View.Record(ctx, c.Key)
			if err != nil {
				return err
			}
			p.Caveats = append(p.Caveats, Caveat{rd.Say("commitments.contradicts"), RecordLink(rd, denial)})
		}
	}
	return err
}

// RemarkedPromise is a commitment that is contradicted, late, short or partly erased.
type RemarkedPromise struct {
	Related
	Key string
}

// RemarkedPromises returns those of the reader's group of which that was news on a day or later.
func RemarkedPromises(ctx context.Context, rd *Reader, since string) (out []RemarkedPromise, err error) {
	all, err := rd.View.Commitments(ctx)
	for _, c := range slices.DeleteFunc(all, func(c index.Commitment) bool { return !rd.Group.Has(c.City) }) {
		rd.View.Release()
		remarks, err := commitment.Remarks(ctx, rd.View, rd.Language, c)
		if err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(remarks, func(r commitment.Remark) bool { return r.State != "" && r.Day >= since }) {
			continue
		}
		r, err := rd.View.Record(ctx, c.Key)
		if err != nil {
			return nil, err
		}
		p := RemarkedPromise{Related{Link: RecordLink(rd, r), What: RemarkTexts(remarks)}, c.Key}
		p.Link.Text = words.Join(" – ", rd.CityName(c.City), p.Link.Text)
		out = append(out, p)
	}
	return out, err
}

// RemarkTexts joins the sentences of some remarks.
func RemarkTexts(remarks []commitment.Remark) (text words.Phrase) {
	for _, r := range remarks {
		text = words.Join(" ", text, r.Text)
	}
	return text
}

// IsAdoptedPolicy reports whether a record says that its city has adopted a policy, and has a document for that.
func IsAdoptedPolicy(b *declarationv1.Body) bool {
	c := b.GetCommitment()
	isDone := c.GetState() == declarationv1.CommitmentState_COMMITMENT_STATE_DONE
	return c.GetKind() == declarationv1.CommitmentKind_COMMITMENT_KIND_ADOPT_POLICY && isDone && len(b.GetAttachments()) > 0
}
