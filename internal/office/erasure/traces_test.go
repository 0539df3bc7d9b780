package erasure

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/cityproof/cityproof/internal/office/workspace"
)

func TestSearchListsNoFileThatMustStay(t *testing.T) {
	dir := t.TempDir()
	for name, content := range map[string]string{
		"cameras.csv":                        "C1,Market",
		"root.json":                          `{"key":"xC1x"}`,
		"alliance/root.1.json":               `{"key":"xC1x"}`,
		"drafts/table-0a1b.card":             `{"mark":"xC1x"}`,
		"withheld-1.secret":                  "cityproof-withheld/1\nxC1x\n",
		workspace.CardsPrefix + "nl-a/cards": "signature xC1x",
	} {
		file := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	got, _ := Traces{Phrases: []string{"C1"}}.Search(workspace.Folder(dir))
	if want := []string{"cameras.csv"}; !slices.Equal(got, want) {
		t.Errorf("Search() = %q, want %q", got, want)
	}
}
