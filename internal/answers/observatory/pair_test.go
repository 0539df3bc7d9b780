package observatory

import (
	"testing"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
)

func TestOnlyADescriptionOfItsOwnContinuesARecordUnderAnotherID(t *testing.T) {
	const head = "id,name,organisation,description"
	rows := [][]string{
		{"A-17", "Bins", "Dorp", "Predicts full bins."},
		{"B-42", "Letters", "Dorp", "See the vendor's page."},
		{"C-93", "Lights", "Dorp", "See the vendor's page."},
	}
	r := followTable(t, mapping.Systems, csvOf(head, rows))

	rows[0] = []string{"D-58", "Waste forecast", "Dorp", "Predicts full bins."}
	r.reads(csvOf(head, rows), "0 new. 1 changed.", 1)

	rows[1] = []string{"E-26", "Ferries", "Dorp", "See the vendor's page."}
	r.read(csvOf(head, rows))
	if len(r.drafts) != 1 || r.drafts[0].Target != "" {
		t.Errorf("a row with a common description gives %v, want one new record", r.drafts)
	}
}
