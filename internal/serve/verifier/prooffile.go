package verifier

import (
	"encoding/json"
	"slices"

	"github.com/cityproof/cityproof/internal/audit/prooffile"
	"github.com/cityproof/cityproof/internal/audit/receipt"
)

// MaxProofFile is the size in bytes of the largest proof file that the script reads.
const MaxProofFile = prooffile.MaxReceipts * receipt.MaxFile

// ToPrint returns the standalone verifier, which at once checks a proof file by some keys and draws its verdict in a
// language. The page has loaded only when that is done, so a browser can print it unattended. It is no file to hand over.
func ToPrint(lang, keys string, file []byte) []byte {
	job := must(json.Marshal(map[string]string{"lang": lang, "keys": keys, "file": string(file)})) // It escapes "<".
	return slices.Concat(Standalone(), []byte(`<script type="application/json" id="to-print">`), job, []byte("</script>\n"))
}
