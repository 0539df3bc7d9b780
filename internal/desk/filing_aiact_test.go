package desk_test

import (
	"fmt"
	"strings"
	"testing"
)

// unclassed is an algorithm that can be published, and has no legal class.
func unclassed(name string) string {
	return fmt.Sprintf(`deployment: %s
name: %s
summary: It orders the work.
type: algorithm_or_ai
sector: city_management
status: in_use
starts_on: 2020-01
space: online
senses_people: no
autonomy: human_decides
impact: low
accountable: The city
purpose: planning_decision_making
purpose_text: Orders the repairs
exemption: {ground: no_personal_data, text: It only sees pipes.}
`, strings.ToLower(name), name)
}

func TestOfficerCallsOneSystemHighRisk(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	o.ask("publish", write(t, o.dir, "two.yaml", []byte(unclassed("Ranker")+"---\n"+unclassed("Sorter"))), "--key", o.key, "--yes").exit(t, 0)

	b := o.visit("filings/eu-ai-act").shows("Entries: 0. Still open: 0.", "whether they belong here: 2.").lacks(say("filing.shared"))
	b.inSection("Ranker").fill(say("desk.q.legal_class"), "high_risk_ai")
	b.press("Save the answers").shows("igh-risk under the EU AI Act").sign()

	b = o.visit("filings/eu-ai-act").shows("Entries: 1.", "whether they belong here: 1.", "Frequency of use: not said; no record has a field", say("filing.assess"))
	b.fill("C2 Person", officersName).press("Save the answers").press("Open the page").shows(officersName, "Orders the repairs", "Sorter · left out")
	o.filed("eu-ai-act").exit(t, 0, "rows: 1", "fill it in by hand", "deployment.legal_class of dep/2")
	o.ask("search", "--where", "legal_class=high_risk_ai").exit(t, 0, "Ranker")
}

func TestWorksheetHasDraftsThatAreNeverPublished(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	write(t, o.dir, "border.yaml", []byte(unclassed("Border")+"legal_class: high_risk_ai\n"))
	write(t, o.dir, "border.filings-only", nil)
	o.filed("eu-ai-act").exit(t, 0, "rows: 0")
	b := o.visit("filings/eu-ai-act?drafts=1")
	b.inSection("[Draft] Border").fill("Human oversight", "A guard decides")
	b.press("Save the answers").press("Open the page").shows("[Draft] Border", "A guard decides")
}
