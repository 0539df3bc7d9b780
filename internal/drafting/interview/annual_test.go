package interview

import (
	"strings"
	"testing"

	"google.golang.org/protobuf/encoding/prototext"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/words"
)

func TestAReportBeginsWithWhatTheLogKnowsAndNoMore(t *testing.T) {
	city := &City{Workspace: shorthand.Workspace{Language: "en"}}
	policy := func(code string) string { return `{scheme: SCHEME_GSCA_POLICY code: "` + code + `"}` }
	adopts := func(code string) string {
		return "commitment {target " + policy(code) + `} attachments {title: "Decision" url: "https://city.example/` + code + `"}`
	}
	for i, r := range [][2]string{
		{"dep/1", "deployment {}"},
		{"dep/2", "deployment {}"},
		{"com/1", adopts("dig_once")},
		{"not/1", `attachments {title: "Decision" url: "https://city.example/old"} notice {report {year: 2025
			policies {policy ` + policy("open_data") + ` stage: POLICY_STAGE_PRACTISED document: "Decision"}
			policies {policy ` + policy("dig_once") + ` stage: POLICY_STAGE_ABSENT}
			policies {policy ` + policy("cyber_accountability") + ` stage: POLICY_STAGE_ABSENT}}}`},
		{"com/2", adopts("open_data")},
		{"com/3", adopts("cyber_accountability")},
	} {
		body := new(declarationv1.Body)
		subject, _ := declaration.ParseSubject(r[0])
		if err := prototext.Unmarshal([]byte(r[1]), body); err != nil {
			t.Fatal(err)
		}
		record := publication.Record{Statement: &declaration.Statement{Subject: subject, Operation: declaration.Publish}, Body: body}
		city.Records = append(city.Records, Record{Record: record, Index: uint64(i)})
	}
	b, known, err := StartReport(city, words.English(), Year{
		Number:   2026,
		Systems:  []SystemYear{{Subject: "dep/1", Complaints: 3, Incidents: 2}, {Subject: "dep/2"}},
		Policies: []string{"com/1", "com/2", "com/3"},
	})
	if err != nil || len(known) != 5 {
		t.Fatalf("StartReport names the sources %v, %v, want five", known, err)
	}
	for path, want := range map[string]string{
		systemAt("dep/1") + ".complaints":                          "3",
		systemAt("dep/1") + ".violations":                          "",
		systemAt("dep/2"):                                          yes,
		systemAt("dep/2") + ".complaints":                          "",
		policyAt("GSCA_POLICY:open_data") + ".stage":               "practised",
		policyAt("GSCA_POLICY:open_data") + ".document":            "Decision",
		policyAt("GSCA_POLICY:dig_once") + ".stage":                "absent",
		policyAt("GSCA_POLICY:cyber_accountability") + ".stage":    "written",
		policyAt("GSCA_POLICY:cyber_accountability") + ".document": "Decision (2)",
		policyAt("GSCA_POLICY:ict_accessibility"):                  "",
		"body.attachments":                                         "Decision|Decision (2)",
	} {
		if got := strings.Join(b.get(path), "|"); got != want {
			t.Errorf("%s is %q, want %q", path, got, want)
		}
	}
}

func TestAnAmountIsReadOnlyIfItHasOneReading(t *testing.T) {
	b, _, err := StartReport(&City{}, words.English(), Year{Number: 2026})
	if err != nil {
		t.Fatal(err)
	}
	for typed, want := range map[string]string{"1200,50": "1200.50", "1200.5": "1200.5", "1,200": "", "1.200": "", "1.200,50": "", "1,200.50": "", "-2": ""} {
		if got, _ := b.understand(b.describe(systemAt("dep/1")+".spending"), typed); got != want {
			t.Errorf("understand(%q) = %q, want %q", typed, got, want)
		}
	}
}
