package filing_test

import (
	"os"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/drafting/filing"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/register/table"
)

func TestARecordOfProcessingComesOutAsItWentIn(t *testing.T) {
	file, err := os.ReadFile("testdata/council-article-30.xlsx")
	if err != nil {
		t.Fatal(err)
	}
	in, err := table.Read(file, table.Options{})
	if err != nil {
		t.Fatal(err)
	}
	heads := map[string]string{
		"reference": "Ref", "controllers": "Service area", "activity": "Processing activity", "purposes": "Purpose of processing",
		"subjects": "Categories of individuals", "categories": "Categories of personal data", "legal_basis": "Article 6 lawful basis",
		"recipients": "Categories of recipients", "transfers": "Transfers to third countries", "erasure": "Retention period",
		"security": "Security measures",
	}
	city, _ := cityOfFile(t, importer.Table, file, importer.Options{Language: "en", Country: "IE", Accountable: "Ballymere City Council"})
	for _, draftsFile := range []string{"", "private.yaml"} {
		for _, r := range city.Records {
			r.File = draftsFile
		}
		f, _ := fileAs(t, city, "gdpr-30", filing.XLSX)
		if len(f.Rows) != 25 {
			t.Fatalf("got %d rows, want 25", len(f.Rows))
		}
		for i, row := range f.Rows {
			for _, c := range row.Cells {
				was := in.Rows[i].Cell(in.Column(heads[c.Item.Key]))
				if processor := in.Rows[i].Cell(in.Column("Processor / system supplier")); c.Item.Key == "recipients" && was != "" && processor != "" {
					was = strings.NewReplacer("None", "", "Not shared", "").Replace(was) + ";" + processor // A processor is a recipient.
				}
				for part := range strings.FieldsFuncSeq(strings.ToLower(was), func(r rune) bool { return r == ';' || r == ',' }) {
					if c.HasGap || !strings.Contains(strings.ToLower(f.Text(c)), strings.TrimSpace(part)) {
						t.Errorf("row %d: %q is filed as %q, with a gap: %v", i+1, part, f.Text(c), c.HasGap)
					}
				}
			}
		}
	}
}
