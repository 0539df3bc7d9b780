package importer_test

import (
	"crypto/ed25519"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// mapped returns the options for a table whose heads are the names of fields.
func mapped(rows mapping.Rows, heads ...string) importer.Options {
	opt := importer.Options{Language: "en", Country: "GB", Accountable: "Eastport", Mapping: &mapping.Mapping{Rows: rows}}
	for _, head := range heads {
		field, _, isPartly := strings.Cut(head, " ")
		opt.Mapping.Columns = append(opt.Mapping.Columns, mapping.Column{Head: head, To: mapping.Field(field), Sure: !isPartly})
	}
	if rows == mapping.Places {
		opt.As = "cams"
	}
	return opt
}

// signed returns the bodies as a log would hold them.
func signed(t *testing.T, drafts []*draft.Draft) (out []*declarationv1.Body) {
	t.Helper()
	if err := draft.Number(drafts, city{}); err != nil {
		t.Fatal(err)
	}
	now, key := time.Date(2026, 11, 23, 12, 0, 0, 0, time.UTC), ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	for _, d := range drafts {
		sent, err := draft.Seal(d, draft.Place{Log: "log.eastport.example/cityproof", City: "gb-eastport", Revision: 1}, [16]byte{1}, now, key)
		if err != nil {
			t.Fatal(err)
		}
		record := draft.Preview(d, "gb-eastport", now)
		if record.Body, err = declaration.ParseBody(sent.Body); err != nil {
			t.Fatal(err)
		}
		for _, r := range publication.CheckRecord(record, now) {
			if r.Level == publication.Reject {
				t.Fatalf("the door refuses %s: %+v", d.Nickname(), r)
			}
		}
		out = append(out, record.Body)
	}
	return out
}

// readBack returns a column's cell from a data use: its words, or else what its field says.
func readBack(b *declarationv1.Body, head string) string {
	for _, c := range declaration.Words(b) {
		if c.Head == head {
			return c.Value
		}
	}
	u := b.GetDataUse()
	text := func(t *declarationv1.LocalizedText) string { return t.GetTexts()[0].GetValue() }
	switch {
	case head == "name":
		return text(u.Name)
	case head == "summary" && u.Summary != nil:
		return text(u.Summary)
	case head == "purpose" && u.Purposes != nil:
		return text(u.Purposes[0].Text)
	case head == "retention" && u.Retention != nil:
		return strings.ReplaceAll(words.In("en").Duration(u.Retention[0].GetDuration()), "\u00a0", " ")
	case head == "special_categories" && u.SpecialCategory != nil:
		return map[bool]string{true: "Yes", false: "No"}[u.GetSpecialCategory()]
	case head == "recipients" && u.GetNoRecipients():
		return "None"
	case head == "recipients" && u.Recipients != nil:
		return u.Recipients[0].GetParty().GetName()
	case head == "vendor" && len(u.Parties) > 1:
		return u.Parties[1].GetName()
	case head == "legal_basis" && u.LegalBasis != nil:
		return u.LegalBasis[0].GetCitation() + u.LegalBasis[0].GetTerm().GetCode()
	}
	return ""
}

func TestEveryCellIsCountedAndThePublishedOnesComeBack(t *testing.T) {
	testenv.Variant(t)
	columns := [][]string{
		{"summary", "Pays staff."}, {"purpose", "Paying staff"}, {"text", "=1+1"}, {"text too", "月見橋"}, {"status", "Live"},
		{"retention", "6 years", "up to 6 years", "Permanent", "7 years after the case is closed", "31 days, or 6 years as evidence"},
		{"special_categories", "Yes", "No", "Yes (health)"}, {"assessment", "Yes", "Not required"},
		{"recipients", "Police", "None", "Police; courts", "If a parent appeals, the panel"},
		{"vendor", "Oak, Inc.", "Oak, Elm", "None"}, {"legal_basis", "Consent", "Public task", "Housing Act, s. 4", "Consent; Housing Act"},
		{"personal_data", "Name, shoe size"}, {"subjects", "Tenants; guests"}, {"safeguards", "None", "Encryption; locks"},
		{"transfers", "None", "India", "USA (standard contractual clauses)"},
		{"unused", "secret"}, {"note", "secret"}, {"contact", "secret@eastport.example"}, {"units", "secret"}, {"site.label", "secret"},
	}
	for seed := range uint64(testenv.Pick(12, 300)) {
		rng := rand.New(rand.NewPCG(seed, 4))
		rng.Shuffle(len(columns), func(i, j int) { columns[i], columns[j] = columns[j], columns[i] })
		chosen, heads := columns[:4+rng.IntN(len(columns)-3)], []string{"name", "publish"}
		for _, c := range chosen {
			heads = append(heads, c[0])
		}
		var rows [][]string
		for n := range 8 {
			row := []string{fmt.Sprint("File ", n, strings.Repeat(" long", 30*rng.IntN(2))), []string{"yes", "yes", "no"}[n%3]}
			for _, c := range chosen {
				prose := strings.Repeat("It says é, and more.\n", []int{1, 30, 600}[rng.IntN(3)]) + "End"
				values := slices.Concat(c[1:], c[1:], []string{"", "-", "TBC", prose})
				row = append(row, values[rng.IntN(len(values))])
			}
			rows = append(rows, row)
		}
		drafts, rep := importTwice(t, importer.Table, asCSV(heads, rows), mapped(mapping.DataUses, heads...))
		if all := strings.Join(bodies(t, drafts), ""); len(drafts) != 6 || strings.Contains(all, "secret") {
			t.Fatalf("seed %d: want 6 drafts without a private cell, got %.2000s", seed, all)
		}
		log := signed(t, drafts)
		var published, private, left int
		for i, row := range rows {
			for col, text := range row {
				switch head := heads[col]; {
				case text == "":
				case row[1] == "no" || head == "publish" || head == "unused" || head == "note":
					private++
				case text == "-" || head == "contact" || head == "units" || head == "site.label":
					left++
				default:
					published++
					if got := readBack(log[slices.Index(rep.Lines, lineOfRow(rows, i))], head); got != text {
						t.Errorf("seed %d: %s %.80q comes back as %.80q", seed, head, text, got)
					}
				}
			}
		}
		if c := rep.Cells; c.Published != published || c.Private != private || c.LeftOut != left {
			t.Errorf("seed %d: the account is %+v, want %d published, %d private and %d left out", seed, c, published, private, left)
		}
	}
}

func lineOfRow(rows [][]string, i int) int {
	return 1 + strings.Count(string(asCSV([]string{""}, rows[:i])), "\n")
}

// checkCells holds for any import that its account adds up, and covers each column's cells once.
func checkCells(t *testing.T, rep *importer.Report) {
	t.Helper()
	filled, explained, rest := 0, 0, map[string]int{}
	for _, c := range rep.Columns {
		filled, rest[c.Head] = filled+c.Filled, c.Filled
	}
	for _, r := range rep.Cells.Reasons {
		explained += r.Cells
		if rest[r.Column] -= r.Cells; rest[r.Column] < 0 {
			t.Errorf("%+v counts more cells than its column has", r)
		}
	}
	if c := rep.Cells; c.Filled != filled || c.Published+c.Private+c.LeftOut != filled || c.Private+c.LeftOut != explained {
		t.Errorf("the account %+v does not add up to %d cells", c, filled)
	}
}

func TestACodeOnlyWhereItIsCertain(t *testing.T) {
	for _, c := range []struct{ head, cell, has, lacks string }{
		{"retention", "6 years", "P6Y", `"words"`},
		{"retention", "6 years after the lease ends", "UNTIL_EVENT", "duration"},
		{"retention", "Until 2030-12-31", `"until":"2030-12-31"`, "duration"},
		{"retention", "At least 6 years", "At least 6 years", "MODE_"},
		{"retention of audio", "Not retained", "Not retained", "MODE_"},
		{"retention of backups", "7 days", `"head":"retention of backups"`, "UNTIL"},
		{"special_categories", "No", `"special_category":false`, "IDENTIFIABILITY"},
		{"special_categories", "Health; shoe size", `"special_category":true`, "IDENTIFIABILITY"},
		{"special_categories", "No, except health", "except health", `"special_category"`},
		{"personal_data of children", "No", `"value":"No"`, "IDENTIFIABILITY"},
		{"personal_data", "Internal", "Internal", "IDENTIFIABILITY"},
		{"recipients abroad", "None", `"value":"None"`, "no_recipients"},
		{"recipients", "If needed, the police", "If needed, the police", "THIRD_PARTY"},
		{"safeguards", "None", `"value":"None"`, "SCHEME_"},
		{"safeguards", "No encryption", "No encryption", "SCHEME_"},
		{"vendor", "Developed in house", "Developed in house", "VENDOR"},
		{"vendor", "Oak, Elm", `"name":"Elm"`, `"name":"Oak, Elm"`},
		{"transfers", "USA (standard contractual clauses)", `"country":"US"`, "MODE_"},
		{"transfers", "India (ended)", "India (ended)", "storage"},
		{"transfers", "Atlanta, Georgia", "Atlanta, Georgia", "storage"},
		{"legal_basis", "Legitimate interests?", "Legitimate interests?", "SCHEME_"},
		{"text", "Ask jo.bloggs@eastport.example", "Ask […]", "bloggs"},
	} {
		for _, rows := range []mapping.Rows{mapping.Systems, mapping.DataUses} {
			heads := []string{"name", c.head}
			drafts, _ := importTwice(t, importer.Table, asCSV(heads, [][]string{{"Leases", c.cell}}), mapped(rows, heads...))
			if got := strings.Join(bodies(t, drafts), ""); !strings.Contains(got, c.has) || strings.Contains(got, c.lacks) {
				t.Errorf("%s %q in %s gives %s, want %s and no %s", c.head, c.cell, rows, got, c.has, c.lacks)
			}
		}
	}
}

func TestARowThatDoesNotFitIsSetApart(t *testing.T) {
	testenv.Variant(t)
	heads := []string{"name", "text", "text 2", "text 3", "text 4", "retention"}
	long := strings.Repeat("word ", 11_000) + "end"
	file := asCSV(heads, [][]string{{"Long", long, long, long, long, long}, {"Short", long, "", "", "", ""}})
	opt := mapped(mapping.DataUses, heads...)
	drafts, rep := importTwice(t, importer.Table, file, opt)
	if len(drafts) != 1 || rep.Left[0].Reason != importer.TooLong || rep.Cells.LeftOut != 6 || rep.NotUnderstood[0].Published {
		t.Errorf("%d drafts, with %+v left out and %+v", len(drafts), rep.Left, rep.Cells)
	}
	in, _ := importer.Open(importer.Table, file, opt)
	if all, err := in.LeftOut(opt); err != nil || len(all) != 2 {
		t.Errorf("LeftOut gives %d rows, %v; want 2, so that no update misses one", len(all), err)
	}
}

func TestAListCountsTheWordsThatItsPlacesDoNotShare(t *testing.T) {
	const file = "site.label,text,retention,site.units\nMarket,By the bakery,As the judge says,many\nQuay,On the crane,As the judge says,2\nGate,On the crane,As the judge says,N/A\n"
	drafts, rep := importTwice(t, importer.Table, []byte(file), mapped(mapping.Places, "site.label", "text", "retention", "site.units"))
	if readBack(drafts[0].Body, "text") != "On the crane (2×); By the bakery (1×)" || readBack(drafts[1].Body, "retention") != "As the judge says" ||
		rep.Cells.Published != 10 || rep.Cells.LeftOut != 2 {
		t.Errorf("the list gives %s and %+v", bodies(t, drafts), rep.Cells)
	}
}

func TestARowThatMentionsAWatchedTechnologyIsOffered(t *testing.T) {
	const file = "name,purpose,assessment,note\nPayroll,Pays staff.,No,face recognition\nGates,Opens by face recognition.,Yes,\n"
	opt := mapped(mapping.DataUses, "name", "purpose", "assessment", "note")
	in, err := importer.Open(importer.Table, []byte(file), opt)
	if err != nil {
		t.Fatal(err)
	}
	if offers := in.Offers(); len(offers) != 1 || offers[0].Name != "Gates" {
		t.Errorf("Offers() = %+v, want Gates", offers)
	}
	for want, systems := range map[string][]string{"[data_use data_use]": nil, "[data_use deployment data_use assessment]": {"Gates"}} {
		opt.Mapping.Systems = systems
		drafts, _ := importTwice(t, importer.Table, []byte(file), opt)
		var kinds []declaration.Kind
		for _, d := range drafts {
			kinds = append(kinds, d.Kind())
		}
		if fmt.Sprint(kinds) != want {
			t.Errorf("with the systems %q the drafts are %v, want %s", systems, kinds, want)
		}
	}
}

func TestAnObservedDataUseHasASourceAndNoWords(t *testing.T) {
	opt := mapped(mapping.DataUses, "name", "retention")
	opt.Quote = true
	drafts, _, err := importer.Import(importer.Table, strings.NewReader("name,retention\nPayroll,At least 6 years\n"), opt)
	if err != nil || len(drafts) != 1 {
		t.Fatal(drafts, err)
	}
	if b := drafts[0].Body; b.GetDataUse() == nil || b.Words != nil || !strings.Contains(b.GetSource().String(), "At least 6 years") {
		t.Errorf("the copy is %v", b)
	}
}

func TestAnObserverQuotesAHeadThatNarrowsItsAnswer(t *testing.T) {
	for head, text := range map[string]string{"personal_data of children": "No", "retention of backups": "7 days", "recipients abroad": "None"} {
		opt := mapped(mapping.Systems, "name", head)
		opt.Quote = true
		drafts, _, err := importer.Import(importer.Table, strings.NewReader("name,"+head+"\nScan,"+text+"\n"), opt)
		if err != nil || len(drafts) != 1 || !strings.Contains(drafts[0].Body.GetSource().String(), head+": "+text) {
			t.Errorf("the copy of %q is %v, %v", head, drafts, err)
		}
	}
}

func TestADataUseKeepsTheseAsWords(t *testing.T) {
	heads := []string{"name", "recipients", "legal_basis"}
	drafts, _ := importTwice(t, importer.Table, asCSV(heads, [][]string{{"Leases", "Not shared", "Under review"}}), mapped(mapping.DataUses, heads...))
	if b := drafts[0].Body; len(b.Words) != 2 || !b.GetDataUse().GetNoRecipients() || b.GetDataUse().LegalBasis != nil {
		t.Errorf("the draft is %v, want two cells, no recipients and no law", b)
	}
}

func TestLawsAreNotTakenForOwners(t *testing.T) {
	const file = "Name,Description,Authority\nPay,Pays staff,5 USC 301\nBins,Plans rounds,48 CFR 12\n"
	opt := importer.Options{Language: "en", Country: "US", Accountable: "Eastport"}
	if drafts, _, err := importer.Import(importer.Table, strings.NewReader(file), opt); err == nil || !strings.Contains(err.Error(), "Authority") {
		t.Errorf("Import() = %v, %v; want a question about that column", drafts, err)
	}
}
