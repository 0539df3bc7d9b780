package check

import (
	"bytes"
	"encoding/json"
	"fmt"

	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/cli/app"
)

// maxProofFile limits a file from "Save the proof", which is a web page with receipts inside.
const maxProofFile = 100 * receipt.MaxFile

// readProofFile returns the receipts in such a page, as src/prooffile.ts in package verifier does. It ignores the founding
// file beside them, which the sender chose.
func readProofFile(file string, page []byte) (out []*toVerify, err error) {
	const start = `<script type="application/json" id="proof-file">`
	var contents map[string]json.RawMessage // A struct would also take names in another case, which browsers do not.
	var receipts []map[string]string
	if at := bytes.LastIndex(page, []byte(start)); at >= 0 {
		text, _, _ := bytes.Cut(page[at+len(start):], []byte("<"))
		if err = json.Unmarshal(text, &contents); err == nil {
			err = json.Unmarshal(contents["receipts"], &receipts)
		}
	}
	if err != nil || len(receipts) == 0 {
		return nil, app.Usage(fmt.Errorf("%s is no receipt", file), `on a record's page, choose "Check in this browser" and then "Save the proof"`)
	}
	for i, enclosed := range receipts {
		r, unread := receipt.Parse([]byte(enclosed["text"]))
		out = append(out, &toVerify{r, unread, fmt.Sprintf("receipt %d in %s", i+1, file), true})
	}
	return out, nil
}
