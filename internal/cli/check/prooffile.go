package check

import (
	"bytes"
	"encoding/json"
	"fmt"

	"github.com/cityproof/cityproof/internal/audit/absence"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/cli/app"
	browser "github.com/cityproof/cityproof/internal/serve/verifier"
)

// maxProofFile limits a dossier or a file from "Save the proof", which is a web page with receipts inside.
const maxProofFile = browser.MaxProofFile + absence.MaxSize*3/2

// readProofFile returns the receipts in such a page, as src/prooffile.ts in package verifier does. It ignores the founding
// file beside them, which the sender chose.
func readProofFile(file string, page []byte) (out []*toVerify, err error) {
	const start = browser.ContentsStart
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
		out = append(out, &toVerify{Receipt: r, unread: unread, name: fmt.Sprintf("receipt %d in %s", i+1, file), enclosed: true, date: enclosed["date"]})
	}
	if text := contents["absence"]; text != nil && out[0].unread == nil {
		search := &toVerify{Receipt: out[0].Receipt, name: "the search in " + file, absence: &absence.Proof{}}
		if err := json.Unmarshal(text, search.absence); err != nil {
			return nil, app.Refused(fmt.Errorf("reading the log in %s: %w", file, err), "the file is damaged or forged")
		}
		out = append(out, search)
	}
	return out, nil
}
