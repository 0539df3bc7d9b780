package office

import (
	"context"
	"slices"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// takeAlong adds to a source the assessments that must follow the records which it withdraws or
// reinstates. Each gets the reason of such a record. One that the source changes itself is left to it.
func (o *Office) takeAlong(ctx context.Context, s *Source) error {
	if !s.TakesAlong {
		return nil
	}
	log := o.Node.Records(ctx)
	changed, withdrawals := map[string]bool{}, map[string]*draft.Draft{}
	var reinstated []*draft.Draft
	var named [][]string // the assessments of each of those
	for _, d := range s.Drafts {
		rec, err := log.Newest(ctx, d.Target, "")
		if err != nil {
			return err
		}
		subject := rec.Statement.Subject.String()
		changed[subject] = true
		if d.Operation == declaration.Withdraw {
			withdrawals[subject] = d
		} else {
			reinstated, named = append(reinstated, d), append(named, rec.Body.GetDeployment().GetAssessments())
		}
	}

	for i, d := range reinstated {
		if err := bringBack(ctx, log, s, d, named[i], changed); err != nil {
			return err
		}
	}
	if len(withdrawals) == 0 {
		return nil
	}
	withdrawn := map[string]bool{}
	for subject := range withdrawals {
		withdrawn[subject] = true
	}
	return log.List(ctx, declaration.Assessment, false, func(rec *client.Record) error {
		d := draft.TakeAlong(rec.Statement, rec.Body, withdrawn)
		if d == nil || changed[d.Target] {
			return nil
		}
		covers := rec.Body.GetAssessment().GetCovers()
		with := withdrawals[covers[slices.IndexFunc(covers, func(subject string) bool { return withdrawn[subject] })]]
		d.File, d.Base, d.Body.Reason = with.File, rec.Hash, proto.CloneOf(with.Body.GetReason())
		s.Drafts = append(s.Drafts, d)
		return nil
	})
}

// bringBack adds those of a reinstated system's assessments that are withdrawn.
func bringBack(ctx context.Context, log client.Records, s *Source, with *draft.Draft, assessments []string, changed map[string]bool) error {
	for _, subject := range assessments {
		rec, err := log.Newest(ctx, subject, "")
		if err != nil {
			return err
		}
		if changed[subject] || rec.Statement.Operation != declaration.Withdraw || rec.Body == nil {
			continue
		}
		stood, err := log.Link(ctx, subject, rec.Statement.Revision-1) // An import with gaps must come back as one.
		if err != nil {
			return err
		}
		changed[subject] = true
		s.Drafts = append(s.Drafts, &draft.Draft{
			File: with.File, Operation: declaration.Reinstate, Target: subject, Provenance: stood.Statement.Provenance,
			Body: &declarationv1.Body{Reason: proto.CloneOf(with.Body.GetReason())},
		})
	}
	return nil
}
