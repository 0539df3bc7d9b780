package app_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/register/table"
)

func TestATableIsRefusedWhileAGISHasItsLastEdits(t *testing.T) {
	for edits, want := range map[string]error{"": nil, "a moved camera": table.ErrOpen} {
		file := filepath.Join(t.TempDir(), "cameras.gpkg")
		if err := errors.Join(os.WriteFile(file, []byte("saved"), 0o600), os.WriteFile(file+"-wal", []byte(edits), 0o600)); err != nil {
			t.Fatal(err)
		}
		if _, err := app.ReadTable(file, 100); !errors.Is(err, want) {
			t.Errorf("with the edits %q: %v, want %v", edits, err, want)
		}
	}
}
