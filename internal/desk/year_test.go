package desk_test

import (
	"encoding/base64"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// The only command is the one that a double-click runs. The operator gets her key by mail.
func TestOfficerKeepsHerSpreadsheetInABrowser(t *testing.T) {
	t.Parallel()
	run := testenv.Browser(t)
	o := startOperator(t)
	mailbox := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		key, err := io.ReadAll(base64.NewDecoder(base64.StdEncoding, r.Body))
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		o.add(key)
	}))
	defer mailbox.Close()
	most := func(pages, words int) map[string]int { return map[string]int{"pages": pages, "words": words} }
	run(t, "deskyear.js", map[string]any{
		"pictures": os.Getenv("CITYPROOF_PICTURES"), // a folder for screenshots of each page
		"desk":     openDesk(t, t.TempDir(), "--last"), "folder": filepath.Join(t.TempDir(), "desk"), "passphrase": passphrase,
		"node": o.URL, "fingerprint": o.fingerprint(), "operator": mailbox.URL,
		"mostReviewed": map[string]int{"first": 200, "complete": 600, "again": 60},
		"most":         map[string]any{"start": most(6, 400), "first": most(3, 800), "complete": most(9, 1550), "again": most(3, 200), "filing": most(2, 450)},
	})
}
