package filing

import (
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// withCells returns a city whose first record has the cells "HEAD|MEANING|VALUE".
func withCells(t *testing.T, text string, cells ...string) City {
	t.Helper()
	city := published(t, text)
	for _, c := range cells {
		parts, body := strings.Split(c, "|"), city.Records[0].Body
		body.Words = append(body.Words, declaration.Cell{Head: parts[0], Meaning: parts[1], Value: parts[2]}.Pieces()...)
	}
	return city
}

func TestWordsHideNothingThatTheCodesAdd(t *testing.T) {
	const police = "recipients: [{party: {name: Police, role: third_party}}]\n"
	for _, c := range []struct{ fields, cells, key, want string }{
		{"keeps: [{what: all, mode: fixed, duration: 6 years}]", "Kept|retention|Current year + 6", "erasure", "Current year + 6\nall, 6 years"},
		{"keeps: [{what: these data, mode: fixed, duration: 6 years}]", "Remark|text|Old", "erasure", "6 years"},
		{"", "Art. 6|legal_basis|Contract&Art. 9|legal_basis|9(2)(b)", "legal_basis", "Art. 6: Contract\nArt. 9: 9(2)(b)"},
		{"special_category: yes", "Data|personal_data|Injuries", "categories", "Injuries\nIncludes special categories"},
		{police, "To|recipients|Police, on request", "recipients", "Police, on request"},
		{police, "To|recipients|Courts", "recipients", "Courts\nPolice, third party"},
		{police, "Processor|processor|None", "recipients", "Police, third party\nProcessor: None"},
		{police + "source_id: \"table:1\"", "Remark|text|Old", "recipients", "Police"},
		{police, "Abroad|transfers|None", "transfers", "None"},
		{"", "Stays in the EU?|transfers|No", "transfers", "Stays in the EU? No"},
		{"stored: {country: JP}", "Abroad|transfers|Japon (adéquation)", "transfers", "Japon (adéquation)"},
		{"stored: {country: US}", "Abroad|transfers|USA (clauses)", "transfers", "USA (clauses)"},
		{"stored: {country: NE}", "Abroad|transfers|Nigeria", "transfers", "Nigeria\nNiger"},
		{"stored: {country: JP, operator: Sky}", "Abroad|transfers|Japan", "transfers", "Japan\nJapan, Sky"},
		{"processor: {name: Far, country: US}", "Abroad|transfers|None", "transfers", "None\nUnited States, Far | partial data_use.parties[0].transfer_safeguard"},
		{"stored: {country: JP}\nwithheld: {field_path: data_use.storage, reason: security}", "Abroad|transfers|Japan", "transfers", "[withheld] | withheld"},
	} {
		f := fill(t, "gdpr-30", withCells(t, "use: a\nname: A\n"+c.fields, strings.Split(c.cells, "&")...))
		if got := answer(f, c.key); got != c.want {
			t.Errorf("%q with %q: %s = %q, want %q", c.fields, c.cells, c.key, got, c.want)
		}
	}
}

func TestEveryFilledCellIsFiledWholeAndAsText(t *testing.T) {
	testenv.Variant(t)
	for kind, items := range map[string]string{
		"gdpr-30": "activity=name purposes=purpose legal_basis=legal_basis subjects=subjects categories=personal_data " +
			"recipients=recipients transfers=transfers erasure=retention security=safeguards",
		"jp-file-register": "name=name body=controller department=department purposes=purpose recorded_items=recorded_items subjects=subjects " +
			"how_collected=how_collected special_category=special_categories recipients=recipients requests=requests_address " +
			"file_form=file_form anonymised=text",
	} {
		for item := range strings.FieldsSeq(items) {
			key, meaning, _ := strings.Cut(item, "=")
			text := "=1+1<i>\n" + strings.Repeat("長", 6000)
			city := withCells(t, "use: a\nname: A\nlanguage: ja", "行政機関等匿名加工情報の概要|"+meaning+"|"+text)
			f := fill(t, kind, city)
			if got := answer(f, key); got != text {
				t.Errorf("%s: %s = %q", kind, key, strings.ReplaceAll(got, "長", ""))
			}
			if strings.Contains(written(t, f, XLSX), "<f>") || strings.Contains(written(t, f, HTML), "<i>") || !strings.Contains(written(t, f, CSV), `"'=1+1`) {
				t.Errorf("%s: %s does not stay text", kind, key)
			}
		}
	}
}

func TestACellThatDoesNotFitIsAskedForInItsField(t *testing.T) {
	long := strings.Repeat("a", 101)
	f := fill(t, "nl-algorithm-register", withCells(t, "deployment: a\nname: A\ntype: algorithm_or_ai", "Name|name|"+long))
	if got, want := answer(f, "name"), long+" | foreign deployment.name | too_long deployment.name"; got != want {
		t.Errorf("name = %q, want %q", got, want)
	}
}

func TestASystemsProcessorGetsItsData(t *testing.T) {
	const use = "data: [{use: b, name: B, no_recipients: yes, stored: {where: local, country: NL}}]"
	for party, want := range map[string][2]string{
		"vendor, country: US":                                      {"None", "None"},
		"data_processor, country: DE":                              {"Far, data processor", "None"},
		"data_processor":                                           {"Far, data processor", "[not said] | missing deployment.parties[0].country"},
		"data_processor, country: US":                              {"Far, data processor", "United States, Far | partial deployment.parties[0].transfer_safeguard"},
		"data_processor, country: US, transfer_safeguard: Clauses": {"Far, data processor", "United States, Far, Clauses"},
	} {
		f := fill(t, "gdpr-30", published(t, "deployment: a\nname: A\nparties: [{name: Far, role: "+party+"}]\n"+use))
		if got := [2]string{answer(f, "recipients"), answer(f, "transfers")}; got != want {
			t.Errorf("%s: got %q, want %q", party, got, want)
		}
	}
}

func TestTheSurveillanceReportHasCivilRightsAndTheSystemsID(t *testing.T) {
	city := published(t, "deployment: a\nname: A\n---\nnotice: report\ntext: T\nreport: {year: 2025, systems: [{system: dep/1, civil_rights: No bias.}]}")
	f := fill(t, "us-surveillance-report", city)
	if rights, id := answer(f, "civil_rights"), answer(f, "reference"); rights != "No bias." || id != "dep/1" {
		t.Errorf("got %q for %q", rights, id)
	}
}

func TestTheReferenceIsTheTablesOwnOrTheRecords(t *testing.T) {
	city := published(t, "use: a\nname: A")
	for id, want := range map[string]string{"table:HR#1": "HR#1", "table:7#59b3e563a0aeb6b1": "7", "table:#59b3e563a0aeb6b1": "use/1", "table:a": "use/1", "other:7": "use/1"} {
		city.Records[0].Body.SourceId = &id
		if got := answer(fill(t, "gdpr-30", city), "reference"); got != want {
			t.Errorf("the source id %q gives %q, want %q", id, got, want)
		}
	}
}
