package draft

import (
	"slices"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// TakeAlong returns what a standing assessment needs so that some records can be withdrawn, or nil if
// it covers none of them. No record may name a withdrawn one (V-16). So an assessment that covers
// nothing else is withdrawn too, and any other is amended to cover the rest.
//
// The draft holds the whole record, and has no reason yet.
func TakeAlong(s *declaration.Statement, body *declarationv1.Body, withdrawn map[string]bool) *Draft {
	covers := body.GetAssessment().GetCovers()
	rest := slices.DeleteFunc(slices.Clone(covers), func(subject string) bool { return withdrawn[subject] })
	if len(rest) == len(covers) {
		return nil
	}

	d := &Draft{Operation: declaration.Withdraw, Target: s.Subject.String(), Provenance: declaration.CityOwn, Body: proto.CloneOf(body)}
	d.Body.Nonce, d.Body.Revealed, d.Body.Reason = nil, nil, nil
	if len(rest) > 0 {
		d.Operation, d.Body.GetAssessment().Covers = declaration.Amend, rest
		if s.Provenance.Imported() { // It completes nothing.
			d.Provenance = s.Provenance
		}
	}
	return d
}

// AssessmentsLast returns the drafts with the revisions of assessments at the end, if any draft is a
// withdrawal. Readers then know that an assessment goes because its system has gone.
func AssessmentsLast(drafts []*Draft) []*Draft {
	if !slices.ContainsFunc(drafts, func(d *Draft) bool { return d.Operation == declaration.Withdraw }) {
		return drafts
	}
	var others, last []*Draft
	for _, d := range drafts {
		if d.Kind() == declaration.Assessment && d.Operation != declaration.Publish {
			last = append(last, d)
		} else {
			others = append(others, d)
		}
	}
	return append(others, last...)
}
