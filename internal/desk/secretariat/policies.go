package secretariat

import (
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/answers/adoption"
	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// policiesPage is the data of templates/policies.html.
type policiesPage struct {
	requestForm
	Policy        string // the chosen code
	PolicyMistake words.Phrase
	Asked, Others []policyRow
	Binds         bool // the book in force makes a request a duty
}

type policyRow struct {
	adoption.Policy
	Name   words.Phrase
	Later  words.Phrase // the dates of new members
	Change string       // the address that changes or withdraws its request
}

// Policies shows how far the requested policies have got. Its form drafts another request.
func (v *Visit) Policies() error {
	p := &policiesPage{}
	show := func(status int) error { return v.show(status, "policies", v.Say("policy.ask"), p) }
	if typed, asked := v.R.URL.Query()[frame.DateField+"due"]; asked { // desk.js asks at each key, which must not fetch all logs.
		p.Due, p.Binds = typed[0], true
		v.readPolicyDue(&p.requestForm)
		p.InWords = slices.Concat(p.InWords, p.DueMistake)
		return show(http.StatusOK)
	}
	if err := v.Register.Read("", func(ctx context.Context, r *finding.Register) error { return v.surveyPolicies(ctx, r, p) }); err != nil {
		return err
	}
	if !v.Oversees() {
		return frame.ErrNotFound
	}
	if !v.Posted() || !p.Binds {
		return show(http.StatusOK)
	}
	p.Policy, p.Due, p.Text = v.R.PostFormValue("policy"), v.R.PostFormValue("due"), v.typedText()
	if !slices.ContainsFunc(p.Others, func(r policyRow) bool { return r.Code == p.Policy }) {
		p.PolicyMistake = v.Say("desk.wrong.missing")
	}
	request := adoption.Request{Policy: p.Policy, DueOn: v.readPolicyDue(&p.requestForm), Text: p.Text, Language: v.writesIn()}
	if p.PolicyMistake != nil || p.DueMistake != nil {
		return show(http.StatusUnprocessableEntity)
	}
	return v.draftFindings("ask-"+request.Name(), request.Bodies())
}

func (v *Visit) surveyPolicies(ctx context.Context, r *finding.Register, p *policiesPage) error {
	report, err := r.Judge.Report(ctx, "", time.Minute)
	if err != nil {
		return err
	}
	p.Binds = adoption.Binds(report.Book)
	return r.Index.Read(ctx, report.Day, func(view *index.View) error {
		all, err := adoption.Survey(ctx, view, report, func(city string) bool { return !v.mayLack(city) })
		for _, policy := range all {
			row := policyRow{Policy: policy, Name: adoption.Name(v.Language, policy.Code), Later: describe.SayLater(v.Language, policy.LaterDates()...)}
			if policy.Request == nil {
				p.Others = append(p.Others, row)
				continue
			}
			if subject, isOwn := strings.CutPrefix(policy.Request.Key, v.CityID()+"/"); isOwn {
				row.Change = v.Link("/change/" + subject)
			}
			p.Asked = append(p.Asked, row)
		}
		return err
	})
}

// readPolicyDue is like readDue, and leaves the members the time that the rule gives them anyway.
func (v *Visit) readPolicyDue(form *requestForm) string {
	day := v.readDue(form)
	if earliest := publication.EarliestPolicyDay(v.Now()); day != "" && day < earliest {
		form.InWords, form.DueMistake = nil, v.Say("policy.ask.early", "date", v.Date(earliest))
		return ""
	}
	return day
}
