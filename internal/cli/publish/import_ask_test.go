package publish

import (
	"bytes"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/cli/app"
)

func TestImportAsksAtATerminalAndKeepsTheAnswers(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, text := range map[string]string{
		"cityproof.yaml": "city: it-testford\nlanguage: en\ncountry: IT\naccountable: Testford\n",
		"list.csv":       "Location,Status,X,Y\nGate,A,1514883,5034090\nPark,R,1514983,5034190\n",
	} {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, run := range []struct{ mapping, typed, stopsAt string }{
		{"", "in_use\n\n", `"R"`},
		{"list.mapping.yaml", "", `"R"`},
		{"list.mapping.yaml", "retired\n3003\n", ""},
		{"list.mapping.yaml", "", ""},
	} {
		var out bytes.Buffer
		a := &app.App{In: strings.NewReader(run.typed), Out: &out, Err: &out, Terminal: run.typed != "", Now: time.Now, Getenv: os.Getenv}
		err := runImport(t.Context(), a, &importing{as: "cams", mapping: run.mapping, force: true}, "table", "list.csv")
		if (err == nil) != (run.stopsAt == "") || err != nil && (!strings.Contains(err.Error(), run.stopsAt) || strings.Contains(err.Error(), `"A"`)) {
			t.Fatalf("%+v: error %v\n%s", run, err, &out)
		}
	}
	if drafts, err := os.ReadFile("list.drafts.jsonl"); err != nil || !bytes.Contains(drafts, []byte("STATUS_RETIRED")) {
		t.Errorf("the drafts are %s, %v, want a retired system", drafts, err)
	}
}
