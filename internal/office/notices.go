package office

import (
	"context"
	"fmt"
	"slices"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file refuses the notices that a node would take, and that would then not count as they are
// written. The rule books pass over a second dispute, and move a date that leaves too little time.

// These stand in a Result. No node has them.
const (
	// RepeatedRule is for a notice that says what another one does. Its Value is that one's subject.
	RepeatedRule = "repeated"
	// TooSoonRule is for a request that leaves too little time. Its Value is the earliest day.
	TooSoonRule = "too_soon"
)

// notices has a city's standing notices, by their subjects.
type notices map[string]*declarationv1.Notice

// policyOf returns the code of the policy that a notice asks the members for, or "".
func (all notices) policyOf(n *declarationv1.Notice) string {
	if !isDatedDecision(n) {
		return ""
	}
	for _, about := range n.GetAbout() {
		if c := all[about].GetTemplate().GetCommitment(); c.GetKind() == declarationv1.CommitmentKind_COMMITMENT_KIND_ADOPT_POLICY {
			return c.GetTarget().GetCode()
		}
	}
	return ""
}

// pointOf is equal for two notices of which only one counts. It is empty if any number may stand.
func (all notices) pointOf(n *declarationv1.Notice) string {
	if isReply(n) {
		return fmt.Sprintf("%v %x", n.GetType(), n.GetAboutRef().GetLeaf())
	}
	return all.policyOf(n)
}

func isDatedDecision(n *declarationv1.Notice) bool {
	return n.GetType() == declarationv1.NoticeType_NOTICE_TYPE_DECISION && n.GetDueOn() != ""
}

func isReply(n *declarationv1.Notice) bool {
	return n.GetAboutRef() != nil && (n.GetType() == declarationv1.NoticeType_NOTICE_TYPE_DISPUTE || n.GetType() == declarationv1.NoticeType_NOTICE_TYPE_DECISION)
}

// mayNotCount reports whether CheckNotices has anything to say about a draft.
func mayNotCount(d *draft.Draft) bool {
	n := d.Body.GetNotice()
	return d.Operation != declaration.Withdraw && d.Provenance != declaration.ImportedByOthers && (isReply(n) || isDatedDecision(n))
}

// CheckNotices returns the problems of numbered drafts that would not count as they are written.
// records are the city's, and need to hold only its notices.
func CheckNotices(drafts []*draft.Draft, records []publication.Published, now time.Time) (out []Result) {
	before, after := notices{}, notices{}
	var order []string // of the subjects in after
	for _, r := range records {
		if n, subject := r.Body.GetNotice(), r.Statement.Subject.String(); n != nil && r.Stands() {
			before[subject], after[subject], order = n, n, append(order, subject)
		}
	}
	for _, d := range drafts {
		if subject := d.Subject.String(); d.Operation == declaration.Withdraw {
			delete(after, subject)
		} else if n := d.Body.GetNotice(); n != nil {
			after[subject], order = n, append(order, subject)
		}
	}

	earliest := publication.EarliestPolicyDay(now)
	for _, d := range drafts {
		subject, n := d.Subject.String(), d.Body.GetNotice()
		point := after.pointOf(n)
		if !mayNotCount(d) || point == "" {
			continue
		}
		// The first one counts. One that stands already may be changed, even if it is a second one.
		isChange := before.pointOf(before[subject]) == point
		first := slices.IndexFunc(order, func(other string) bool { return after.pointOf(after[other]) == point })
		if !isChange && order[first] != subject {
			out = append(out, Result{repeated(n, order[first]), d})
		}
		hasHadTime := isChange && leavesAsLong(n, before[subject])
		if after.policyOf(n) != "" && !hasHadTime && isTooSoon(n, earliest) {
			out = append(out, Result{publication.Result{
				Rule: TooSoonRule, Level: publication.Reject, Field: "notice.due_on", Value: earliest,
				Message: words.Typed(words.English().Text("policy.ask.early", "date", earliest)),
			}, d})
		}
	}
	return out
}

func repeated(n *declarationv1.Notice, first string) publication.Result {
	r := publication.Result{Rule: RepeatedRule, Level: publication.Reject, Field: "notice.about_ref", Value: first, Hint: "Amend that notice instead."}
	switch {
	case !isReply(n):
		r.Field, r.Message = "notice.about", first+" asks for that policy already, and only one request counts."
	case n.GetType() == declarationv1.NoticeType_NOTICE_TYPE_DISPUTE:
		r.Message = "You have disputed this in " + first + ", and only the first dispute counts."
	default:
		r.Message = "You have answered this in " + first + ", and only the first answer counts."
	}
	return r
}

// isTooSoon takes a month or a year for its last day, as the rule book does. The publication rules
// refuse what is no date.
func isTooSoon(request *declarationv1.Notice, earliest string) bool {
	due, err := declaration.ParseDate(request.GetDueOn())
	return err == nil && due.Last().Format(time.DateOnly) < earliest
}

// leavesAsLong reports whether a changed request brings nothing forward, so that the members'
// time still runs from the day on which they were first asked.
func leavesAsLong(request, old *declarationv1.Notice) bool {
	due, err := declaration.ParseDate(request.GetDueOn())
	was, unread := declaration.ParseDate(old.GetDueOn())
	return err == nil && unread == nil && !due.First().Before(was.First()) && !due.Last().Before(was.Last())
}

// checkNotices is CheckNotices with the notices in the log. It reads them only if it needs them.
func (o *Office) checkNotices(ctx context.Context, drafts []*draft.Draft) ([]Result, error) {
	if !slices.ContainsFunc(drafts, mayNotCount) {
		return nil, nil
	}
	var records []publication.Published
	err := o.Node.Records(ctx).List(ctx, declaration.Notice, false, func(r *client.Record) error {
		records = append(records, publication.Published{Record: publication.Record{Statement: r.Statement, Body: r.Body}})
		return nil
	})
	if err != nil && !isUnlistedKey(err) { // An officer needs no newer trust.json to publish beside a new colleague.
		return nil, err
	}
	return CheckNotices(drafts, records, o.Now()), nil
}
