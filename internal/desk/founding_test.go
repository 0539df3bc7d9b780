package desk_test

import (
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

func TestDeskSaysWhyTheFoundingDayHasNoChecksAndNoScores(t *testing.T) {
	t.Parallel()
	w := newRoundWorld(t)
	w.Now = w.Now.AddDate(0, 0, -1)
	home := w.deskOf(asker)
	newTab(t).visit(home+"scores").shows("The alliance did not exist on").lacks(say("duties.scores.nobody"), say("office.scores.publish"))
	b := newTab(t).visit(home + "checks").press(say("office.checks.all")).shows("could not be checked: ").lacks(say("office.checks.unasked"))
	if n := strings.Count(b.text(), say("office.checks.joined")); n != 1 {
		t.Errorf("the page gives the reason %d times, want once:\n%s", n, b.text())
	}
}

func TestDeskGivesOneCitysReasonInItsRow(t *testing.T) {
	t.Parallel()
	w := newRoundWorld(t)
	w.Admit(alliancetest.NewCity(t, "aa-new"))
	w.endDay()
	w.Now = w.Now.AddDate(0, 0, -1)
	home := w.deskOf(asker)
	newTab(t).visit(home + "checks").press("City of new").shows(say("office.checks.joined")).lacks("could not be checked: ")
	newTab(t).visit(home + "scores").lacks("did not exist")
}
