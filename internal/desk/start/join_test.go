package start

import (
	"context"
	"net/http"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/register/words"
)

func (s *settings) Invited(context.Context, string) (*client.Invited, error) {
	return &client.Invited{State: client.InvitationOpen, Pilot: true, Terms: &client.JoiningTerms{
		Duties: []client.JoiningDuty{
			{Rule: "O-18", Sentence: rulebook.Third().Rule("O-18").Sentence, Days: new(90)},
			{Rule: "O-13", Sentence: "Answer <b>within 10 days."},
		},
		Licence: "https://licence.example/zero", Operator: "https://pilot.example/terms",
	}}, nil
}

func TestOfficerSeesTheTermsAboveTheButton(t *testing.T) {
	const invitation = "https://pilot.example/nl-dorp/#abcd2345efgh6723"
	for _, served := range []*frame.Served{nil, {Invitation: invitation}} {
		v := (&settings{}).visit()
		if served == nil {
			post(t, v, v.First, "answer=address&language=nl&address="+invitation, http.StatusSeeOther)
		}
		page := post(t, v, func() error {
			v.R.Method, v.Language, v.Served = http.MethodGet, words.In("nl"), served
			return v.First()
		}, "", http.StatusOK)
		above, _, _ := strings.Cut(page, `value="ask"`)
		for _, want := range []string{
			"openbaar", "blijft staan", "binnen 90 dagen", words.In("nl").Text("rule.O-18.text"), "Answer &lt;b&gt;within 10 days.",
			`href="https://pilot.example/nl-dorp/nl/rules"`, `href="https://licence.example/zero"`, `href="https://pilot.example/terms"`,
		} {
			if !strings.Contains(above, want) {
				t.Errorf("served %v: the page lacks %q:\n%s", served != nil, want, above)
			}
		}
	}
}
