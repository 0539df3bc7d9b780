package verifier

import (
	"encoding/json"
	"html/template"
	"slices"

	"github.com/cityproof/cityproof/internal/audit/absence"
	"github.com/cityproof/cityproof/internal/audit/receipt"
)

// ContentsStart begins the element of a proof file that holds its Contents as JSON.
const ContentsStart = `<script type="application/json" id="proof-file">`

// MaxReceipts is how many receipts the script checks in one file.
const MaxReceipts = 100

// MaxProofFile is the size in bytes of the largest proof file that the script reads.
const MaxProofFile = MaxReceipts * receipt.MaxFile

// Contents are the files in a proof file, as in src/prooffile.ts.
type Contents struct {
	Keys     string     `json:"keys"` // root.json or a trust file
	Receipts []Enclosed `json:"receipts"`
	// Absence belongs to the head of the first receipt. Only cityproof verify checks it.
	Absence *absence.Proof `json:"absence,omitempty"`
	// WordAbsence is such a proof about a word, which older programs would call forged.
	WordAbsence *absence.Proof `json:"word_absence,omitempty"`
	// Whole belongs to that head too. The script checks it as well.
	Whole *absence.Whole `json:"whole,omitempty"`
}

// Guard stands among the receipts for a member of Contents that older programs skip. They take it
// for a receipt of a later form and answer "could not tell", where they would have said "true".
func Guard(member string) Enclosed {
	return Enclosed{Name: member, Text: `{"needs_newer_cityproof":"` + member + `"}`}
}

// Enclosed is one receipt.
type Enclosed struct {
	Name string `json:"name"`
	Text string `json:"text"`
	Date string `json:"date,omitempty"` // a date proof
}

// Account tells in words what a proof file holds. Nobody has signed it.
type Account struct {
	Lang, Title string
	Article     template.HTML
}

// ProofFile returns the standalone verifier with an account above it and the contents inside.
func ProofFile(a Account, c Contents) ([]byte, error) {
	if c.WordAbsence != nil {
		c.Receipts = append(slices.Clip(c.Receipts), Guard("word_absence"))
	}
	if c.Whole != nil {
		c.Receipts = append(slices.Clip(c.Receipts), Guard("whole"))
	}
	contents, err := json.Marshal(c) // It escapes "<", so no text can end the element.
	return slices.Concat(renderStandalone(a), []byte(ContentsStart), contents, []byte("</script>\n")), err
}
