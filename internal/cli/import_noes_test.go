package cli_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/iotest"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/ledger/cardfile"
	"github.com/cityproof/cityproof/internal/register/stoplist"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// These tests let a no meet another file, another folder or another way to publish.

func TestGuessedAdditionsToAnEarlierImportPublishNoFurtherColumn(t *testing.T) {
	f := startFolders(t)
	f.job(suppliedSystems, mappingFlag(t, privateSupplier)...).exit(t, 0)
	must(t, os.RemoveAll(filepath.Join(filepath.Dir(f.tray), cardfile.TrayPrefix+towntest.City))) // An earlier release wrote no card.

	f.away()
	const additions = "Name,Description,Supplier\nPothole finder,Finds damage.,Tarvex\n"
	f.draft(additions, mappingFlag(t, "public: yes\n")...)
	f.sign("publish", "drafts").exit(t, 2, `"Supplier" by a guess`, "--update")
	f.wantRecords(2)

	f.away()
	f.draft(additions, mappingFlag(t, publicSupplier)...)
	f.sign("publish", "drafts").exit(t, 0)
	f.wantSupplier("dep/3", "Tarvex", true)
}

func TestTheAccountOfCellsCountsConfirmedRowsAsPublished(t *testing.T) {
	f := startFolders(t)
	asking := mappingFlag(t, strings.Replace(privateSupplier, "public: yes", "public: ask", 1))
	f.job(suppliedSystems, asking...).exit(t, 2, "6 filled cells: 0 published")
	f.job(suppliedSystems, append(asking, "--confirm", "all")...).exit(t, 0, "6 filled cells: 4 published")
}

func TestPlacesThatATypedRecordWithholdsStayOutOfLists(t *testing.T) {
	const open, covert = "Location,Latitude,Longitude\nMarket,52.3731,4.8926\n", "Refuge,52.3611,4.8811\n"
	f := startFolders(t)
	asCameras := append(mappingFlag(t, "public: yes\nrows: places\ntype: camera_system\nname: Street cameras\n"), "--as", "cameras")
	f.job(open, asCameras...).exit(t, 0)
	write(t, ".", "covert.csv", []byte("Location,Latitude,Longitude\n"+covert))
	withheld := camerasWith("sites: covert.csv\nwithheld: {field_path: deployment.sites, reason: security}")
	f.sign("publish", write(t, ".", "covert.yaml", []byte(withheld))).exit(t, 0)

	f.job(open+covert, append(asCameras, "--confirm", "all")...).exit(t, 2, "withh")
	f.sign("withdraw", "dep/2", "--reason", "It was replaced.").exit(t, 0)
	f.job(open+covert, append(asCameras, "--confirm", "all")...).exit(t, 2, "withh")
	f.wantSupplier("dep/1", "Refuge", false)

	successor := strings.ReplaceAll(camerasWith("sites: covert.csv"), "station-square-cameras", "successor")
	if r := f.sign("publish", write(t, ".", "successor.yaml", []byte(successor))); r.code != 2 || !strings.Contains(r.out, "withholds") {
		t.Errorf("a successor with the same file: %+v, want it held back", r)
	}
}

func TestNoFileBringsErasedPlacesBack(t *testing.T) {
	const market = "Location,Latitude,Longitude\nMarket,52.3731,4.8926\n"
	f := startFolders(t)
	wantHeld := func(r ran, record string) {
		t.Helper()
		if r.code != 2 || !strings.Contains(r.out, "may have those that were erased from "+record) {
			t.Errorf("want it held for the erasure of %s: %+v", record, r)
		}
	}
	amendment := func(name, places string) string {
		write(t, ".", "places.csv", []byte(places))
		return write(t, ".", name, []byte("amend: dep/1\nreason: The yearly review.\nset:\n  sites: places.csv\n"))
	}
	const both = market + "Refuge,52.3611,4.8811\n"
	write(t, ".", "places.csv", []byte(both))
	write(t, ".", "places.mapping.yaml", []byte("public: yes\n"))
	f.sign("publish", write(t, ".", "cameras.yaml", []byte(camerasWith("sites: places.csv")))).exit(t, 0)
	f.sign("publish", amendment("fewer.yaml", market)).exit(t, 0)

	f.erase("dep/1", "--revision", "1").exit(t, 0)
	wantHeld(f.sign("publish", amendment("old.yaml", both)), "dep/1")

	f.erase("dep/1").exit(t, 0)
	f.away()
	f.draft(both, append(mappingFlag(t, "public: yes\n"), "--as", "others")...)
	wantHeld(f.sign("publish", "drafts"), "dep/1")
	f.sign("publish", "drafts", "--allow-erased").exit(t, 0)
}

// writeTwoSheets saves list.xlsx with one system on Sheet1, and one on a sheet of another name.
func writeTwoSheets(t *testing.T, other string) {
	t.Helper()
	book := excelize.NewFile()
	_, err := book.NewSheet(other)
	must(t, err)
	for sheet, row := range map[string][]string{"Sheet1": {"Bin forecast", "Predicts full bins."}, other: {"Informers", "Lists them."}} {
		must(t, book.SetSheetRow(sheet, "A1", &[]string{"Name", "Description"}))
		must(t, book.SetSheetRow(sheet, "A2", &row))
	}
	must(t, book.SaveAs("list.xlsx"))
}

func TestASheetThatWasLeftOutStaysOutAsACSVFile(t *testing.T) {
	for other, c := range map[string]struct {
		mapping string
		code    int
		records uint32
	}{
		"Confidential": {"public: yes\n", 2, 0}, // Nobody has chosen a sheet yet.
		"Police":       {"public: yes\nsheet: Sheet1\n", 0, 1},
	} {
		t.Run(other, func(t *testing.T) {
			f := startFolders(t)
			writeTwoSheets(t, other)
			f.sign(append([]string{"import", "table", "list.xlsx", "--update"}, mappingFlag(t, c.mapping)...)...).exit(t, c.code)

			if r := f.job("Name,Description\nInformers,Lists them.\n", mappingFlag(t, c.mapping)...); r.code != 2 {
				t.Errorf("that sheet as a CSV file gives %+v", r)
			}
			f.wantRecords(c.records)
		})
	}
}

func TestARowThatHasHadANoForAllWaitsInAPublishedTable(t *testing.T) {
	const secret = "Informers,Lists them.,Tarvex\n"
	f := startFolders(t)
	f.job(suppliedSystems).exit(t, 0)
	run(t, "import", "table", write(t, ".", "secret.csv", []byte("Name,Description,Supplier\n"+secret)), "--out", "drafts").exit(t, 0)
	runProgram(t, func(ctx context.Context, a *app.App, args []string) int {
		a.In, a.Terminal = iotest.OneByteReader(strings.NewReader("y\nn\n")), true
		return cli.Main(ctx, a, args)
	}, "publish", "drafts", "--key", f.key, "--node", f.url, "--trust", f.trust).exit(t, 1, "be public")

	f.job(suppliedSystems+secret).exit(t, 2, "Informers")
	f.wantRecords(2)
}

func TestValidateRemembersWhatAWorkbookOfPlacesHides(t *testing.T) {
	f, book := startFolders(t), excelize.NewFile()
	must(t, book.SetSheetRow("Sheet1", "A1", &[]string{"Location", "Latitude", "Longitude"}))
	must(t, book.SetSheetRow("Sheet1", "A2", &[]string{"Market", "52.3731", "4.8926"}))
	must(t, book.SetSheetRow("Sheet1", "A3", &[]string{"Refuge", "52.3611", "4.8811"}))
	must(t, book.SetRowVisible("Sheet1", 3, false))
	must(t, book.SaveAs("places.xlsx"))
	run(t, "validate", write(t, ".", "cameras.yaml", []byte(camerasWith("sites: places.xlsx")))).exit(t, 0)

	write(t, ".", "places.csv", []byte("Location,Latitude,Longitude\nMarket,52.3731,4.8926\nRefuge,52.3611,4.8811\n"))
	wantLeftOut(t, f.sign("publish", write(t, ".", "cameras.yaml", []byte(camerasWith("sites: places.csv")))), "Refuge")
}

func TestAFileOfPlacesAddsNoneToAListThatIsNotAdopted(t *testing.T) {
	const market = "Location,Latitude,Longitude\nMarket,52.3731,4.8926\n"
	f := startFolders(t)
	f.job(market, "--as", "cameras").exit(t, 0)
	must(t, os.RemoveAll(filepath.Join(filepath.Dir(f.tray), cardfile.TrayPrefix+towntest.City))) // An earlier release wrote no card.

	f.away()
	write(t, ".", "places.csv", []byte(market+"Refuge,52.3611,4.8811\n"))
	r := f.sign("publish", write(t, ".", "other.yaml", []byte(camerasWith("sites: places.csv"))))
	if r.code != 2 || !strings.Contains(r.out, "the list dep/1 lacks") {
		t.Errorf("want it held until dep/1 is adopted: %+v", r)
	}
}

func TestADryRunRemembersItsPrivateColumns(t *testing.T) {
	f := startFolders(t)
	f.job(suppliedSystems, append(mappingFlag(t, privateSupplier), "--dry-run")...).exit(t, 0)
	f.job(suppliedSystems).exit(t, 0)
	f.wantSupplier("dep/1", "Nimbrel", false)
}

func TestNoRunPassesAMappingThatWasMadeMorePrivate(t *testing.T) {
	const rule = "public: {column: Supplier, yes: [Nimbrel], no: [Corvane]}\n"
	edit := func(t *testing.T, dir, text string) {
		later := time.Now().Add(time.Minute)
		must(t, os.Chtimes(write(t, dir, "list.mapping.yaml", []byte(text)), later, later))
	}

	t.Run("in the workspace's folder", func(t *testing.T) {
		f := startFolders(t)
		f.draft(suppliedSystems, mappingFlag(t, publicSupplier)...)
		edit(t, ".", privateSupplier)
		f.sign("publish", "drafts").exit(t, 2, `"Supplier", which was made private`)
	})
	t.Run("before a guess", func(t *testing.T) {
		f := startFolders(t)
		must(t, os.Mkdir("drafts", 0o700))
		write(t, "drafts", "list.mapping.yaml", []byte(rule))
		f.draft(suppliedSystems)
		runProgram(t, func(ctx context.Context, a *app.App, args []string) int {
			a.In, a.Terminal = iotest.OneByteReader(strings.NewReader(strings.Repeat("y\n", 6))), true
			return cli.Main(ctx, a, args)
		}, "publish", "drafts", "--key", f.key, "--node", f.url, "--trust", f.trust).exit(t, 2, "without the rule", "--mapping")
	})
	t.Run("before an update", func(t *testing.T) {
		f := startFolders(t)
		f.draft(suppliedSystems, mappingFlag(t, publicSupplier)...)
		f.sign("publish", "drafts").exit(t, 0)
		edit(t, "drafts", privateSupplier)
		f.bareJob(strings.Replace(suppliedSystems, "Nimbrel", "Tarvex", 1)).exit(t, 2, "drafts/list.mapping.yaml keeps more")
		f.wantSupplier("dep/1", "Tarvex", false)
	})
}

func TestAFileOfPlacesWithACellThatAnEarlierReleaseKeptPrivateWaits(t *testing.T) {
	const columns = "columns: {Location: site.label, Latitude: site.latitude, Longitude: site.longitude, Handling: unused, Level: unused}\n"
	var others strings.Builder
	for i := range 300 {
		fmt.Fprintf(&others, "Pole %d,52.4%03d,4.9%03d,Shelf %d,open\n", i, i, i, i)
	}
	others.WriteString("Depot,52.3511,4.8711,A,closed\n")

	for name, cell := range map[string]string{"a word": "B", "a figure": "3", "an empty cell": ""} {
		t.Run(name, func(t *testing.T) {
			f := startFolders(t)
			list := stoplist.New(towntest.City)
			list.Merge(stoplist.Entry{ID: "0123456789abcdef", Kind: stoplist.Value, Of: "Handling", Day: "2026-05-01", Sums: stoplist.ValueSums(towntest.City, "Handling", cell)})
			write(t, ".", stopListCopy, list.Format())
			write(t, ".", "cameras.yaml", []byte(camerasWith("sites: places.csv")))
			write(t, ".", "places.csv", []byte("Location,Latitude,Longitude,Handling,Level\n"+others.String()+"Refuge,52.3611,4.8811,"+cell+",new\n"))

			for _, public := range []string{"yes", "{column: Level, yes: [open, new], no: [closed]}"} {
				write(t, ".", "places.mapping.yaml", []byte("public: "+public+"\n"+columns))
				wantLeftOut(t, f.sign("publish", "cameras.yaml"), strings.TrimSpace("Handling: "+cell))
			}
			write(t, ".", "places.mapping.yaml", []byte("public: {column: Level, yes: [open], no: [closed, new]}\n"+columns))
			f.sign("publish", "cameras.yaml").exit(t, 0)
		})
	}
}
