package shorthand_test

import (
	"testing"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
)

func TestAReportIsAmendedBySystemAndPolicy(t *testing.T) {
	drafts, err := parse(t, `notice: report
text: Een rustig jaar.
report:
  year: 2026
  systems: [{system: dep/1}, {system: dep/3, complaints: 1}]
  policies: [{policy: open_data, stage: written}, {policy: dig_once, stage: absent}]
---
amend: not/1
reason: Opnieuw geteld.
set:
  report.systems[dep/3].complaints: 2
  report.policies[dig_once].stage: written
`)
	if err != nil {
		t.Fatal(err)
	}
	if err := shorthand.Amend(drafts[1], drafts[0].Body, workspace(t), examples); err != nil {
		t.Fatal(err)
	}
	report := drafts[1].Body.GetNotice().GetReport()
	if report.GetSystems()[1].GetComplaints() != 2 || report.GetPolicies()[1].GetStage() != declarationv1.PolicyStage_POLICY_STAGE_WRITTEN {
		t.Errorf("the amended report is %v", report)
	}
}
