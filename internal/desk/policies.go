package desk

import (
	"context"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/drafting/interview"
)

// askedPolicies are the secretariat's requests, by the policy's code.
type askedPolicies map[string]askedPolicy

type askedPolicy struct {
	template string // its key, or "" if it is withdrawn
	text     *declarationv1.LocalizedText
}

func (all askedPolicies) read(ctx context.Context, view *index.View) error {
	requests, err := view.PolicyRequests(ctx)
	for _, r := range requests {
		request, err := view.Record(ctx, r.Key)
		if err != nil {
			return err
		}
		template, err := view.Record(ctx, r.Template)
		if err != nil {
			return err
		}
		asked := askedPolicy{text: request.Body.GetNotice().GetText()}
		if template.CheckOriginal() == nil {
			asked.template = r.Template
		}
		all[r.Policy] = asked
	}
	return err
}

// addTasks lists the policies that the city owes, however far their dates are. It returns the other marks.
func (all askedPolicies) addTasks(v *visit, p *homePage, city *interview.City, marks []rulebook.Mark) (rest []rulebook.Mark) {
	for _, m := range marks {
		asked, ok := all[m.About]
		if !ok || m.Rule != rulebook.PolicyRule || m.DueOn == "" {
			rest = append(rest, m)
			continue
		}
		t := v.task(city, v.desk.book, m)
		t.Title, t.About, t.Why = t.About, v.Own(asked.text), v.Say("policy.task")
		t.Action = policyAction(v, city, m.About, asked.template)
		if t.Late {
			p.Late = append(p.Late, t)
		} else {
			p.Policies = append(p.Policies, t)
		}
	}
	return rest
}

// policyAction goes on with the city's own promise of a policy, which would otherwise stay open. template may be empty.
func policyAction(v *visit, city *interview.City, code, template string) link {
	for _, r := range slices.Backward(city.Records) {
		c := r.Body.GetCommitment()
		if r.Stands() && c.GetKind() == declarationv1.CommitmentKind_COMMITMENT_KIND_ADOPT_POLICY && c.GetTarget().GetCode() == code {
			return link{v.Say("desk.action.change"), v.Link("/change/" + r.Statement.Subject.String())}
		}
	}
	if template == "" {
		return link{v.Say("desk.action.start"), v.Link("/new/policy")}
	}
	return link{v.Say("desk.action.start"), v.Link("/from", "q", template)}
}
