package tables_test

import (
	"path/filepath"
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

func TestTrialChoicesGoAlongToAnotherFolder(t *testing.T) {
	from, to := workspace.Folder(t.TempDir()), workspace.Folder(filepath.Join(t.TempDir(), "new"))
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	read := func(folder workspace.Folder) *tables.Sheet {
		s := tables.New(folder, shorthand.Workspace{Language: "en"}, time.Now(), "list.csv", importer.Table, []byte("Name,Description,Supplier\nTax chat,Answers questions.,Oak Ltd\n"))
		must(s.Read(&mapping.Mapping{}))
		return s
	}
	guessed, chosen := read(from), read(from)
	tables.Give(chosen.In.Mapping, map[string]mapping.Field{"Supplier": mapping.Unused})
	must(chosen.SaveTried())
	must(from.Write("guess.mapping.yaml", tables.Stamped(guessed.In.Mapping.Format(nil))))
	must(tables.CopyTried(from, from))
	must(tables.CopyTried(from, to))
	must(guessed.SaveTried())
	if tables.CopyTried(from, to) == nil {
		t.Error("two mappings of one name pass in silence")
	}
	if read(to).In.Mapping.Column("Supplier").To != mapping.Unused || to.Exists("guess.mapping.yaml") {
		t.Error("the new folder publishes the supplier, or has a mere guess")
	}
}
