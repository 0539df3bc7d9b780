package filing_test

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"html"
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

// everyDutchKey fills each key that has a field with a value of its own.
const everyDutchKey = `name,organization,description_short,category,website,status,goal,proportionality,lawful_basis,standard_version,url,` +
	`contact_email,publiccode,methods_and_models,human_intervention,provider,begin_date,end_date,publication_category
Veger,Gemeente Kanaalstad,Plant de route.,Natuur en milieu,https://kanaalstad.example/veger,Buiten gebruik,Minder ritten.,Het weegt op.,Wegenwet,1.0,` +
	`https://kanaalstad.example/register,algoritmes@kanaalstad.example,https://code.example/veger,Een zoekboom.,De chauffeur beslist.,Bezem BV,2021-03,2024-02,Hoog-risico AI-systeem
`

// inWords fills the other keys of the standard, as the register's download writes them.
var inWords = map[string]string{
	"category": "Wonen, Verkeer, Sociale zekerheid", "risks": "Wij toetsen elk kwartaal.", "impacttoetsen": "Een IAMA volgt.", "source_data": "Inkomen.",
	"process_index_url":      "https://kanaalstad.example/avg",
	"lawful_basis_grouping":  "1: Wegenwet, artikel 15, https://wetten.example/a?b=1&c=2. 2: Wegenwet, artikel 15, https://wetten.example/b",
	"impacttoetsen_grouping": "1: Data Protection Impact Assessment (DPIA), https://kanaalstad.example/dpia. 2: Privacy Quickscan",
	"source_data_grouping":   "1: BRP, https://brp.example",
	"website":                "www.kanaalstad.example", "contact_email": "j.jansen@kanaalstad.example", "begin_date": "ooit",
	"tags": "vegen", "source_id": "K-17",
}

// asDownloaded writes a key's value as the register's download would.
func asDownloaded(value any) string {
	list, isList := value.([]any)
	if !isList {
		text, _ := value.(string)
		return html.UnescapeString(text)
	}
	var parts []string
	between := ", "
	for i, item := range list {
		if entry, ok := item.(map[string]any); ok {
			item, between = strings.TrimSuffix(fmt.Sprintf("%d: %v, %v", i+1, entry["title"], entry["link"]), ", <nil>"), ". "
		}
		parts = append(parts, fmt.Sprint(item))
	}
	return strings.Join(parts, between)
}

// toCompare returns the keys that the gaps tell the officer to compare with the register.
func toCompare(f *filing.Filing, row int) (keys []string) {
	for _, g := range f.Gaps {
		if g.Record == f.Rows[row].Record && g.Reason == filing.Replaces {
			keys = strings.Split(g.Value, ", ")
		}
	}
	return keys
}

func TestTheDutchRegisterComesOutAsItWentInOrNamesTheKey(t *testing.T) {
	official, err := os.ReadFile("../importer/testdata/tables/nl-official.csv")
	if err != nil {
		t.Fatal(err)
	}
	in, err := csv.NewReader(bytes.NewReader(bytes.TrimPrefix(official, []byte("\uFEFF")))).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	coded, err := csv.NewReader(strings.NewReader(everyDutchKey)).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	heads := in[0]
	for col, key := range heads { // The first row gets every field, and the second all words too.
		if at := slices.Index(coded[0], key); at >= 0 {
			in[1][col], in[2][col] = coded[1][at], coded[1][at]
		}
		in[2][col] = cmp.Or(inWords[key], in[2][col])
	}
	var file bytes.Buffer
	if err := csv.NewWriter(&file).WriteAll(in); err != nil {
		t.Fatal(err)
	}
	f, out := dutchFiling(t, dutchRecords(t, file.Bytes()))
	if len(out) != 3 || len(f.Gaps) != 4 { // One for each id, and the second row's contact.
		t.Fatalf("3 rows give %d records and %d gaps", len(out), len(f.Gaps))
	}
	for i, row := range in[1:] {
		var lost []string
		for col, key := range heads {
			value, isWritten := out[i][strings.Replace(key, "algorithm_id", "lars", 1)]
			if key == "org_id" || key == "publication_dt" { // The register assigns them.
				continue
			}
			if !isWritten {
				t.Errorf("the key %s is not written", key)
			}
			if row[col] == "" || asDownloaded(value) == row[col] {
				continue
			}
			lost = append(lost, key)
			if !slices.Contains(toCompare(f, i), key) {
				t.Errorf("row %d, %s = %v, want %q or a gap", i+1, key, value, row[col])
			}
		}
		if got, want := strings.Join(lost, " "), []string{"", "contact_email tags source_id begin_date", ""}[i]; got != want {
			t.Errorf("row %d loses %q, want %q", i+1, got, want)
		}
	}
}

func TestWhatADutchImportDidNotReadIsNamed(t *testing.T) {
	for want, file := range map[string]string{
		"risks": "id,title,organisatie,doel,impactassessment\n7,Balie,Gemeente Kanaalstad,Helpt.,Ja\n",
		"impacttoetsen_grouping": `[{"lars": "7", "name": "Balie", "organization": "Gemeente Kanaalstad", "description_short": "Helpt.", "goal": "Snel.",
			"impacttoetsen_grouping": [{"title": "Toets, kort", "link": "https://a.example"}, {"title": "DEDA", "link": null}]}]`,
	} {
		f, out := dutchFiling(t, dutchRecords(t, []byte(file)))
		if !slices.Contains(toCompare(f, 0), want) {
			t.Errorf("the keys to compare are %q, want %s among them", toCompare(f, 0), want)
		}
		if got := asDownloaded(out[0][want]); want != "risks" && got != "1: Toets, kort. 2: DEDA" {
			t.Errorf("the assessments are %q", got)
		}
	}
}

func TestADutchValueOfAnOlderStandardIsAGap(t *testing.T) {
	for key, value := range map[string]string{"category": "Bestuur", "dpia": "Ja"} {
		file := "name,organization,description_short,goal," + key + "\nBalie,Gemeente Kanaalstad,Helpt.,Snel.," + value + "\n"
		f, _ := dutchFiling(t, dutchRecords(t, []byte(file)))
		if !slices.ContainsFunc(f.Gaps, func(g *filing.Gap) bool { return g.Reason == filing.Unfit && g.Value == value }) {
			t.Errorf("no gap names the %s %q", key, value)
		}
	}
}

func TestDutchTextsSurviveBeingReadAsHTML(t *testing.T) {
	const text = "Inkomen <norm & &lt; gaat voor.\nNiemand wordt afgewezen."
	city := dutchRecords(t, []byte(everyDutchKey))
	d := city.Records[0].Body.GetDeployment()
	d.PurposeText.Texts[0].Value, d.Summary.Texts[0].Value = new(text), new(text)
	f, out := dutchFiling(t, city)
	const first, second = "Inkomen &lt;norm &amp; &amp;lt; gaat voor.", "Niemand wordt afgewezen."
	if out[0]["goal"] != first+"<br>"+second || out[0]["description_short"] != first+"\n"+second || f.Gaps != nil {
		t.Errorf("the record is %v, with %d gaps", out[0], len(f.Gaps))
	}
	if got := f.Text(f.Rows[0].Cells[1]); got != text {
		t.Errorf("people read %q", got)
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
