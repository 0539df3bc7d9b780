package desk_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

func TestOfficerLearnsFromOtherCities(t *testing.T) {
	t.Parallel()
	w := newRoundWorld(t)
	numbers := map[string]int{}
	system := func(city, name, more string) string {
		numbers[city]++
		subject := fmt.Sprint("dep/", numbers[city])
		w.say(city, subject, fmt.Sprintf(`deployment {name {texts {lang: "en" value: %q}} %s}`, name, more))
		return subject
	}
	const us = "nl-dorp"
	w.Admit(alliancetest.NewCity(t, us))
	system(us, "Bin planner", "")
	system(us, "Tide table", "")
	system("kr-busan", "Tide table", "")
	for i := range 6 {
		city := fmt.Sprint("nl-town-", i)
		w.Admit(alliancetest.NewCity(t, city))
		subject := system(city, "BIN-planner", fmt.Sprintf(`parties {role: PARTY_ROLE_ACCOUNTABLE contact: "bins@town-%d.example"}`, i))
		w.say(city, "asm/1", `assessment {covers: "`+subject+`" kind: ASSESSMENT_KIND_DPIA state: ASSESSMENT_STATE_COMPLETED method: "ISO/IEC 29134"}`)
	}
	for i := range 12 {
		for _, city := range []string{"nl-town-0", "nl-town-1"} {
			system(city, fmt.Sprintf("Meter %02d", i), `summary {texts {lang: "en" value: "It <b>measures</b>."}}`)
		}
	}
	system("nl-town-2", "Meter 11", "")
	system("nl-town-2", "Only here", "")
	w.endDay()
	home := w.deskOf(us)

	b := newTab(t).visit(home+"others/assessed").shows("1 of 2", "BIN-planner", "6 say the risks were assessed", "@town-", "say so (1)").lacks("Tide table", "Meter")
	if n := strings.Count(b.text(), "bins@town-"); n != 5 {
		t.Errorf("the page has %d contacts, want 5:\n%s", n, b.text())
	}
	b.press(say("others.assessment")).shows(say("follow.read"))

	b = newTab(t).visit(home+"others/unlisted").shows("12 of 13", "It <b>measures</b>.", "Meter 08").lacks("Meter 09", "planner", "Tide table", "Only here")
	if first := textOf(elements(elements(b.doc, "main")[0], "h2")[0]); first != "Meter 11" {
		t.Errorf("the list begins with %q, want the name of most cities", first)
	}
	b.press("Next page").shows("Meter 09", "Meter 10").lacks("Meter 08", "Next page").press(say("follow.use")).shows(say("follow.read"))
	for _, page := range []string{"0", "3", "x"} {
		if b.visit(home + "others/unlisted?page=" + page); b.status != http.StatusNotFound {
			t.Errorf("page %s has status %d, want 404", page, b.status)
		}
	}
	newTab(t).visit(w.deskOf(asker) + "others/unlisted").shows(say("others.none"))
}
