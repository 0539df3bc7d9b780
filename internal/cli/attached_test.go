package cli_test

import (
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/register/draft"
)

func TestAnAttachedTableWithPrivatePartsNeedsAYes(t *testing.T) {
	const places = "Location,Latitude,Longitude\nRefuge,52.3611,4.8811\n"
	const withheld = "sites: {label: Refuge}\nwithheld: {field_path: deployment.sites, reason: security}\n"
	hiding := excelize.NewFile()
	fillSheet(t, hiding, "Sheet1", "Item,Cost", "Poles,4", "Informant,9")
	must(t, hiding.SetRowVisible("Sheet1", 3, false))
	book, err := hiding.WriteToBuffer()
	must(t, err)

	for name, c := range map[string]struct{ file, content, yaml, why string }{
		"a table's own file": {"all.csv", suppliedSystems, "", "has the columns of the table"},
		"in a code page":     {"all.csv", strings.Replace(suppliedSystems, "Nimbrel", "Nimbr\xe9l", 1), "", "has the columns of the table"},
		"a renamed layer":    {"poles.zip", string(read(t, "../register/table/testdata/poles.gpkg")), withheld, "withholds its places"},
		"a hidden row":       {"costs.xlsx", book.String(), "", "has hidden rows"},
		"withheld places":    {"places.csv", places, "sites: places.csv\nwithheld: {field_path: deployment.sites, reason: security}\n", "is the file of places"},
		"typed ones":         {"places.csv", places, withheld, "withholds its places"},
		"nothing private":    {"costs.csv", "Item,Cost\nPoles,4\n", "", ""},
		"public places":      {"places.csv", places, "sites: places.csv\n", ""},
	} {
		t.Run(name, func(t *testing.T) {
			f := startFolders(t)
			f.job(suppliedSystems, mappingFlag(t, privateSupplier)...).exit(t, 0)
			write(t, f.away(), c.file, []byte(c.content))
			if c.yaml == "" {
				c.yaml = "sites: {label: Market}\n"
			}
			write(t, ".", "places.mapping.yaml", []byte("public: yes\n"))
			record := write(t, ".", "cameras.yaml", []byte(camerasWith(c.yaml+"attachments: "+c.file)))

			r := f.sign("publish", record)
			if c.why == "" {
				r.exit(t, 0)
				return
			}
			if r.code != 2 || !strings.Contains(r.out, c.why) {
				t.Fatalf("want it held because it %s: %+v", c.why, r)
			}
			f.wantRecords(2)
			if r := f.sign("publish", record, "--allow-erased"); r.code != 2 {
				t.Fatalf("--allow-erased frees it: %+v", r)
			}
			want := map[bool]int{true: 2}[c.why == "has hidden rows"] // Nothing frees those.
			if r := f.sign("publish", record, "--confirm", c.file); r.code != want {
				t.Errorf("with its name after --confirm: %+v, want exit code %d", r, want)
			}
		})
	}
}

func TestAnAttachedTableOfAnImportsDraftNeedsAYes(t *testing.T) {
	const file = "drafts/list.drafts.jsonl"
	f := startFolders(t)
	f.job(suppliedSystems, mappingFlag(t, privateSupplier)...).exit(t, 0)
	f.draft("System,Purpose\nPothole finder,Finds damage.\n", mappingFlag(t, "table: roads\npublic: yes\ncolumns: {System: name, Purpose: summary}\n")...)

	drafts, err := shorthand.Parse(file, read(t, file), shorthand.Workspace{}, nil)
	must(t, err)
	d, a := drafts[0], &declarationv1.Attachment{Title: new("All systems"), MediaType: new("text/csv")}
	d.Body.Attachments = append(d.Body.Attachments, a)
	must(t, d.Attach(a, "all.csv", []byte(suppliedSystems)))
	lines, err := draft.FormatLines(drafts)
	must(t, err)
	write(t, ".", file, lines)
	write(t, "drafts", "all.csv", []byte(suppliedSystems))

	if r := f.sign("publish", file); r.code != 2 || !strings.Contains(r.out, "has the columns of the table") {
		t.Fatalf("want it held: %+v", r)
	}
	f.wantRecords(2)
	f.sign("publish", file, "--confirm", "all.csv").exit(t, 0)
	f.wantRecords(3)
}
