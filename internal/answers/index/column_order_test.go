package index_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// A program may read the result of SELECT * by position, so a new field must not move a column.
func TestViewsBeginWithTheReleasedColumns(t *testing.T) {
	testenv.Variant(t)
	files, err := filepath.Glob("../../../integration/testdata/frozen/release-*/surface/sql-columns.txt")
	if err != nil || len(files) != 1 {
		t.Fatalf("the frozen lists of columns are %q, %v; want that of the last release", files, err)
	}
	released, err := os.ReadFile(files[0])
	if err != nil {
		t.Fatal(err)
	}
	columns, view := map[string][]string{}, ""
	for line := range strings.Lines(string(released)) {
		if name := strings.TrimSpace(line); strings.HasPrefix(line, "\t") {
			columns[view] = append(columns[view], name)
		} else {
			view = name
		}
	}
	if len(columns["notice"]) == 0 {
		t.Fatal("the release's list has no columns of the view notice")
	}
	w := plaza(t)
	for view, want := range columns {
		table, err := w.x.Query(t.Context(), "", "SELECT * FROM "+view+" LIMIT 0", 1)
		if err != nil {
			t.Fatal(err)
		}
		if got := table.Columns; !slices.Equal(got[:min(len(got), len(want))], want) {
			t.Errorf("the view %s has the columns %v, want first %v", view, got, want)
		}
	}
}
