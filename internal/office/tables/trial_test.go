package tables_test

import (
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/office/workspace"
)

func TestDeskKnowsTheEncodingFromATrial(t *testing.T) {
	folder := workspace.Folder(t.TempDir())
	read := func(encoding string) *tables.Sheet {
		s := tables.New(folder, shorthand.Workspace{Language: "en"}, time.Now(), "list.csv", importer.Table, []byte("Name;Description\n\xa3\xf3d\x9f Rynek;Stra\xbf Miejska\n"))
		if err := s.Read(&mapping.Mapping{Encoding: encoding}); err != nil {
			t.Fatal(err)
		}
		return s
	}
	if read("").In.Table != nil {
		t.Fatal("the encoding is not in question")
	}
	if err := read("cp1250").SaveTried(); err != nil {
		t.Fatal(err)
	}
	if in := read("").In; in.Table == nil || in.Table.Rows[0].Cell(0) != "Łódź Rynek" {
		t.Errorf("the saved answer is not used: the questions are %v", in.Questions)
	}
}
