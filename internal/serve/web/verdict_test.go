package web

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

func TestASystemAndItsAssessmentLeadWithTheAdvice(t *testing.T) {
	const (
		onConditions = "recommendation: RECOMMENDATION_CONTINUE_WITH_CONDITIONS "
		stop         = "recommendation: RECOMMENDATION_DO_NOT_CONTINUE "
	)
	condition := func(rest string) string { return fmt.Sprintf("conditions {text %s %s} ", english("Mask it"), rest) }
	cases := []struct {
		fields, want string
		hasTick      bool
	}{
		{"recommendation: RECOMMENDATION_CONTINUE", "Yes, they were assessed", true},
		{stop, "Yes. The advice was not to continue", false},
		{stop + `valid_until: "2020"`, "Yes. The advice was not to continueYes, but the assessment has expired", false},
		{onConditions, "Yes, on conditions", false},
		{onConditions + condition("met: true"), "Yes, on conditions: all are met", true},
		{onConditions + condition("met: true") + condition(`met: false due_on: "2999-03-01"`),
			"Yes, on conditions: 1 is not metCondition 2, due by 1 March 2999: Mask it", false},
		{strings.Repeat(condition(""), 5),
			"5 are not reported as metCondition 1: Mask itCondition 2: Mask itCondition 3: Mask it2 more", false},
	}
	w := newWorld(t)
	for i, c := range cases {
		w.say(fmt.Sprint(town, "/dep/", i+1), declaration.Publish, systemSaying("Meters", "They count.")+"}")
		w.say(fmt.Sprint(town, "/asm/", i+1), declaration.Publish,
			fmt.Sprintf(`assessment {state: ASSESSMENT_STATE_COMPLETED kind: ASSESSMENT_KIND_DPIA covers: "dep/%d" %s}`, i+1, c.fields))
	}
	w.endDay()
	for i, c := range cases {
		for _, kind := range []string{"dep", "asm"} {
			page := w.get(fmt.Sprintf("/en/records/%s/%s/%d", town, kind, i+1), ok).says(c.want)
			if got := strings.Contains(page.Body.String(), `<div class="done">`); got != c.hasTick {
				t.Errorf("%s with %s has a tick: %t, want %t", kind, c.fields, got, c.hasTick)
			}
		}
	}
}

func TestASystemShowsOnlyItsOpenConsultations(t *testing.T) {
	w := newWorld(t)
	w.say(town+"/dep/1", declaration.Publish, systemSaying("Quay meters", "They count.")+"}")
	w.say(town+"/dep/2", declaration.Publish, systemSaying("Lock meters", "They count.")+"}")
	for i, c := range []struct{ about, closes, how string }{
		{"dep/1", "2999-03-01", "Write to the library."},
		{"dep/1", "2020-03-01", "Come to the hall."},
		{"dep/2", "2999-03-01", "Ring the lock keeper."},
	} {
		w.say(fmt.Sprint(town, "/not/", i+1), declaration.Publish, fmt.Sprintf(
			`notice {type: NOTICE_TYPE_CONSULTATION about: %q text %s consultation {opens_on: "2020-01-01" closes_on: %q how %s}}`,
			c.about, english("Tell us."), c.closes, english(c.how)))
	}
	w.endDay()
	page := w.get("/en/records/"+town+"/dep/1", ok).says("Open consultations", "1 March 2999", "Write to the library.")
	page.lacks("Come to the hall.", "Ring the lock keeper.")
}
