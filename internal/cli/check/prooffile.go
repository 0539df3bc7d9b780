package check

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"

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
	for _, member := range []string{"word_absence", "whole"} {
		receipts = slices.DeleteFunc(receipts, func(r map[string]string) bool {
			return contents[member] != nil && r["text"] == browser.Guard(member).Text
		})
	}
	if err != nil || len(receipts) == 0 {
		return nil, app.Usage(fmt.Errorf("%s is no receipt", file), `on a record's page, choose "Check in this browser" and then "Save the proof"`)
	}
	for i, enclosed := range receipts {
		r, unread := receipt.Parse([]byte(enclosed["text"]))
		out = append(out, &toVerify{Receipt: r, unread: unread, name: fmt.Sprintf("receipt %d in %s", i+1, file), enclosed: true, date: enclosed["date"]})
	}
	if out[0].unread != nil {
		return out, nil
	}
	proofs, err := readProofs(file, contents, out)
	if err != nil {
		return nil, app.Refused(fmt.Errorf("reading the log in %s: %w", file, err), "the file is damaged or forged")
	}
	return append(out, proofs...), nil
}

// readProofs returns what a dossier proves with the log itself.
func readProofs(file string, contents map[string]json.RawMessage, receipts []*toVerify) (out []*toVerify, err error) {
	for _, member := range []string{"absence", "word_absence"} {
		if text := contents[member]; text != nil {
			search := &toVerify{Receipt: receipts[0].Receipt, name: "the search in " + file, absence: &absence.Proof{}}
			if err := json.Unmarshal(text, search.absence); err != nil {
				return nil, err
			}
			out = append(out, search)
		}
	}
	if text := contents["whole"]; text != nil {
		log := &toVerify{name: "the log in " + file, whole: &absence.Whole{}}
		for _, r := range receipts {
			if r.unread == nil {
				log.shown = append(log.shown, r.Receipt)
			}
		}
		return append(out, log), json.Unmarshal(text, log.whole)
	}
	return out, nil
}
