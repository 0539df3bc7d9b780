package cli_test

import (
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
)

func TestAnAttachedTableWithPrivatePartsNeedsAYes(t *testing.T) {
	const places = "Location,Latitude,Longitude\nRefuge,52.3611,4.8811\n"
	hiding := excelize.NewFile()
	fillSheet(t, hiding, "Sheet1", "Item,Cost", "Poles,4", "Informant,9")
	must(t, hiding.SetRowVisible("Sheet1", 3, false))
	book, err := hiding.WriteToBuffer()
	must(t, err)

	for name, c := range map[string]struct{ file, content, yaml, why string }{
		"a table's own file": {"all.csv", suppliedSystems, "", "has the columns of the table"},
		"a hidden row":       {"costs.xlsx", book.String(), "", "has hidden rows"},
		"withheld places":    {"places.csv", places, "sites: places.csv\nwithheld: {field_path: deployment.sites, reason: security}\n", "is the file of places"},
		"typed ones":         {"places.csv", places, "sites: {label: Refuge}\nwithheld: {field_path: deployment.sites, reason: security}\n", "withholds its places"},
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
			f.sign("publish", record, "--allow-erased").exit(t, 0)
		})
	}
}
