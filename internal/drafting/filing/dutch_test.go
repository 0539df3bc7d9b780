package filing_test

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/filing"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// dutchRecords imports a download of the register, as its organisation would.
func dutchRecords(t *testing.T, file []byte) filing.City {
	t.Helper()
	city, _ := cityOfFile(t, "nl-algorithm-register", file, importer.Options{Accountable: "Gemeente Kanaalstad"})
	return city
}

func dutchFiling(t *testing.T, city filing.City) (*filing.Filing, []map[string]any) {
	t.Helper()
	f, file := fileAs(t, city, "nl-algorithm-register", filing.JSON)
	var records []map[string]any
	if err := json.Unmarshal(file, &records); err != nil {
		t.Fatal(err)
	}
	return f, records
}

// everyDutchKey fills each key that we hold with a value of its own.
const everyDutchKey = `name,organization,description_short,category,website,status,goal,proportionality,lawful_basis,standard_version,url,` +
	`contact_email,publiccode,methods_and_models,human_intervention,provider,begin_date,end_date,publication_category
Veger,Gemeente Kanaalstad,Plant de route.,Natuur en milieu,https://kanaalstad.example/veger,Buiten gebruik,Minder ritten.,Het weegt op.,Wegenwet,1.0,` +
	`https://kanaalstad.example/register,algoritmes@kanaalstad.example,https://code.example/veger,Een zoekboom.,De chauffeur beslist.,Bezem BV,2021-03,2024-02,Hoog-risico AI-systeem
`

func TestTheDutchRegisterComesOutAsItWentIn(t *testing.T) {
	official, err := os.ReadFile("../importer/testdata/tables/nl-official.csv")
	if err != nil {
		t.Fatal(err)
	}
	// The register itself assigns the last two. docs/reference/filing-items.md lists them all.
	notHeld := []string{"lawful_basis_grouping", "process_index_url", "source_data_grouping", "tags", "org_id", "publication_dt"}
	for _, file := range [][]byte{official, []byte(everyDutchKey)} {
		in, err := csv.NewReader(bytes.NewReader(bytes.TrimPrefix(file, []byte("\uFEFF")))).ReadAll()
		if err != nil {
			t.Fatal(err)
		}
		f, out := dutchFiling(t, dutchRecords(t, file))
		if len(out) != len(in)-1 || f.Gaps != nil {
			t.Fatalf("%d rows give %d records and %d gaps", len(in)-1, len(out), len(f.Gaps))
		}
		for i, row := range in[1:] {
			if hasID := slices.Contains(in[0], "algorithm_id"); hasID != (out[i]["lars"] != nil) {
				t.Errorf("row %d has the register's id %v", i+1, out[i]["lars"])
			}
			for col, key := range in[0] {
				switch key {
				case "algorithm_id":
					key = "lars"
				case "source_id":
					row[col] = f.Rows[i].Record.ID
				}
				value, isHeld := out[i][key]
				if isHeld == slices.Contains(notHeld, key) {
					t.Errorf("the key %s is written: %v", key, isHeld)
				}
				if got := strings.Trim(strings.TrimPrefix(fmt.Sprint(value), "<nil>"), "[]"); isHeld && got != row[col] {
					t.Errorf("row %d, %s = %q, want %q", i+1, key, got, row[col])
				}
			}
		}
	}
}

// dutchField is a key's entry in the register's own description of its standard.
type dutchField struct {
	Type      string
	Required  any      // One entry has the text "false" here.
	MaxLength int      `json:"max_length"`
	Permitted []string `json:"permitted_values"`
	Items     map[string]dutchField
}

// invalidKeys returns the keys by which a record breaks the standard.
func invalidKeys(record map[string]any, standard map[string]dutchField) (keys []string) {
	for key := range record {
		if _, isKnown := standard[key]; !isKnown {
			keys = append(keys, key)
		}
	}
	for key, field := range standard {
		values, isList := record[key].([]any)
		if !isList && record[key] != nil {
			values = []any{record[key]}
		}
		isInvalid := func(v any) bool {
			if object, ok := v.(map[string]any); ok {
				return invalidKeys(object, field.Items) != nil
			}
			text, ok := v.(string)
			return !ok || field.Items != nil || field.MaxLength > 0 && utf8.RuneCountInString(text) > field.MaxLength ||
				field.Permitted != nil && !slices.Contains(field.Permitted, text)
		}
		if field.Required == true && len(values) == 0 || record[key] != nil && isList != (field.Type == "array") || slices.ContainsFunc(values, isInvalid) {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	return keys
}

func TestADutchRecordIsValidOrHasAGapForEachFault(t *testing.T) {
	data, err := os.ReadFile(testenv.Shared(t, "nl-register-schema/v1_0.json"))
	if err != nil {
		t.Fatal(err)
	}
	var standard struct{ Properties map[string]dutchField }
	if err := json.Unmarshal(data, &standard); err != nil {
		t.Fatal(err)
	}
	type change func(*declarationv1.Deployment, *filing.City)
	cases := map[string]change{
		"": func(d *declarationv1.Deployment, city *filing.City) {
			d.Sectors = []declarationv1.Sector{declarationv1.Sector_SECTOR_HEALTH, declarationv1.Sector_SECTOR_MOBILITY_DELIVERY, declarationv1.Sector_SECTOR_OTHER}
			d.Assessments = []string{"asm/1"}
			city.Records = append(city.Records, &filing.Record{ID: "asm/1", Body: &declarationv1.Body{Record: &declarationv1.Body_Assessment{
				Assessment: &declarationv1.Assessment{
					Kind:  new(declarationv1.AssessmentKind_ASSESSMENT_KIND_DPIA),
					State: new(declarationv1.AssessmentState_ASSESSMENT_STATE_COMPLETED),
				}}}})
		},
		"goal": func(d *declarationv1.Deployment, _ *filing.City) {
			d.PurposeText.Texts[0].Value = new(strings.Repeat("é", 2501))
		},
		"publication_category": func(d *declarationv1.Deployment, _ *filing.City) {
			d.LegalClass, d.ImpactClass = nil, new(declarationv1.ImpactClass_IMPACT_CLASS_HIGH)
		},
		"contact_email description_short name organization status": func(d *declarationv1.Deployment, _ *filing.City) {
			d.Parties, d.Summary, d.Name, d.Status = nil, nil, nil, nil
		},
	}
	for _, want := range slices.Sorted(maps.Keys(cases)) {
		city := dutchRecords(t, []byte(everyDutchKey))
		cases[want](city.Records[0].Body.GetDeployment(), &city)
		f, records := dutchFiling(t, city)
		var gaps []string
		for _, g := range f.Gaps {
			gaps = append(gaps, g.Item.Key)
		}
		slices.Sort(gaps)
		if invalid := invalidKeys(records[0], standard.Properties); strings.Join(invalid, " ") != want || !slices.Equal(gaps, invalid) {
			t.Errorf("the keys %q are invalid and %q are gaps, want %q", invalid, gaps, want)
		}
		if got := fmt.Sprint(records[0]["impacttoetsen_grouping"]); want == "" && !strings.Contains(got, "(DPIA)") {
			t.Errorf("the assessments are %s", got)
		}
	}
}

func TestAHighImpactIsNoLegalClass(t *testing.T) {
	city := dutchRecords(t, []byte(everyDutchKey))
	d := city.Records[0].Body.GetDeployment()
	d.LegalClass, d.ImpactClass = nil, new(declarationv1.ImpactClass_IMPACT_CLASS_HIGH)
	f, records := dutchFiling(t, city)
	if got := records[0]["publication_category"]; got != nil || len(f.Gaps) != 1 || f.Gaps[0].Fields[0].Path != "deployment.legal_class" {
		t.Errorf("the category is %v with the gaps %v, want none and a question for it", got, f.Gaps)
	}
}
