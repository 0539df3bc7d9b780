package cli_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/stoplist"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

const (
	suppliedSystems = "Name,Description,Supplier\nPermit check,Compares applications.,Nimbrel\nBin forecast,Predicts full bins.,Corvane\n"
	suppliedLater   = suppliedSystems + "Pothole finder,Finds damage.,Tarvex\n"
	privateSupplier = "public: file\ncolumns: {Name: name, Description: summary, Supplier: unused}\n"
	publicSupplier  = "public: file\ncolumns: {Name: name, Description: summary, Supplier: vendor}\n"
)

// draft imports a table into the folder drafts, and returns the file of its run.
func (f *folders) draft(table string, args ...string) string {
	f.t.Helper()
	write(f.t, ".", "list.csv", []byte(table))
	run(f.t, append([]string{"import", "table", "list.csv", "--out", "drafts"}, args...)...).exit(f.t, 0)

	runs, err := filepath.Glob("drafts/table-*.card")
	if err != nil || len(runs) != 1 {
		f.t.Fatalf("beside the drafts lie %q, %v, want one card", runs, err)
	}
	return runs[0]
}

// wantRecords fails unless the town has published so many systems.
func (f *folders) wantRecords(want uint32) {
	f.t.Helper()
	next, err := f.cl.NextNumber(f.t.Context(), declaration.Deployment)
	must(f.t, err)
	if next-1 != want {
		f.t.Fatalf("the town has %d systems, want %d", next-1, want)
	}
}

// wantSupplier fails unless a record names its supplier just if it should.
func (f *folders) wantSupplier(subject, supplier string, isPublic bool) {
	f.t.Helper()
	shown := f.ask("show", subject, "--raw")
	shown.exit(f.t, 0)
	if strings.Contains(shown.out, supplier) != isPublic {
		f.t.Errorf("%s names %s: want %t, got\n%s", subject, supplier, isPublic, shown.out)
	}
}

// wantLeftOut fails unless some drafts were refused for a declined row.
func wantLeftOut(t *testing.T, r ran, name string) {
	t.Helper()
	if r.code != 2 || !strings.Contains(r.out, fmt.Sprintf("%q was left out", name)) || !strings.Contains(r.out, "Nothing was published") {
		t.Fatalf("want %q stopped, but it exits %d:\n%s%s", name, r.code, r.out, r.err)
	}
}

func TestScriptPublishesNoGuess(t *testing.T) {
	f := startFolders(t)
	f.bareJob(suppliedSystems).exit(t, 2, "nobody has said which rows", "list.mapping.yaml")
	f.bareJob(suppliedSystems, "--confirm", "all").exit(t, 2, "nobody has said which rows")
	f.wantRecords(0)

	answered := strings.Replace(string(read(t, "list.mapping.yaml")), `public: "?"`, "public: yes", 1)
	f.bareJob(suppliedSystems, mappingFlag(t, answered)...).exit(t, 0)
	f.away()
	f.bareJob(suppliedLater).exit(t, 0, "dep/3 pothole-finder")
}

func TestDraftsOfAnOutdatedRunAreRefused(t *testing.T) {
	for name, tt := range map[string]struct{ table, rows, want string }{
		"a new row of a named table": {"table: systems\n", "Name,Description,Supplier\nPothole finder,Finds damage.,Tarvex\n", "decided about this table already"},
		"all rows of an unnamed one": {"", suppliedLater, "already belongs to dep/1"},
	} {
		t.Run(name, func(t *testing.T) {
			f := startFolders(t)
			first := f.away()
			f.draft(tt.rows, mappingFlag(t, tt.table+publicSupplier)...)
			f.away()
			f.bareJob(suppliedSystems, mappingFlag(t, tt.table+privateSupplier)...).exit(t, 0)

			t.Chdir(first)
			f.sign("publish", "drafts").exit(t, 2, tt.want, "--update", "nothing was published")
			f.wantRecords(2)

			f.bareJob(suppliedLater).exit(t, 0)
			f.wantSupplier("dep/3", "Tarvex", false)
		})
	}
}

func TestRestOfARunIsRefusedOnceItsColumnIsPrivate(t *testing.T) {
	f := startFolders(t)
	first := f.away()
	f.draft(suppliedLater, mappingFlag(t, publicSupplier)...)
	rows := strings.SplitAfter(string(read(t, "drafts/list.drafts.jsonl")), "\n")
	for i, row := range rows[:2] { // A run is taken in parts.
		f.sign("publish", write(t, "drafts", fmt.Sprint(i, ".jsonl"), []byte(row))).exit(t, 0)
	}

	f.away()
	version := versionIn(t, f.bareJob(suppliedSystems, mappingFlag(t, privateSupplier)...))
	f.bareJob(suppliedSystems, mappingFlag(t, version+privateSupplier)...)

	t.Chdir(first)
	f.sign("publish", write(t, "drafts", "2.jsonl", []byte(rows[2]))).exit(t, 2, "have changed since it was read", "nothing was published")
	f.wantRecords(2)
}

func TestDraftsNeedTheWholeFileOfTheirRun(t *testing.T) {
	f := startFolders(t)
	file := f.draft(suppliedSystems, mappingFlag(t, privateSupplier)...)
	whole := string(read(t, file))

	must(t, os.Remove(file))
	f.sign("publish", "drafts").exit(t, 2, filepath.Base(file), "put that file beside the drafts")
	for _, damaged := range []string{"", whole[:len(whole)/2], strings.Replace(whole, "unused", "vendor", 1)} {
		write(t, ".", file, []byte(damaged))
		f.sign("publish", "drafts").exit(t, 2, filepath.Base(file), "can't be read")
	}
	f.wantRecords(0)

	write(t, ".", file, []byte(whole))
	f.sign("publish", "drafts").exit(t, 0)
	f.wantRecords(2)
}

func TestTableSignsNothingWhileItsBatchWaits(t *testing.T) {
	for name, table := range map[string]string{
		"a change":     strings.Replace(suppliedSystems, "full bins", "empty bins", 1),
		"a withdrawal": strings.Replace(suppliedSystems, "Bin forecast,Predicts full bins.,Corvane\n", "", 1),
	} {
		t.Run(name, func(t *testing.T) {
			f := startFolders(t, towntest.TwoSignatures(t))
			colleague := write(t, t.TempDir(), "colleague.key", towntest.KeyFile(towntest.Colleague()))
			f.job(suppliedSystems).exit(t, 0)
			f.job(table, "--withdraw-missing").exit(t, 3, "second")

			f.away()
			later := table + "Pothole finder,Finds damage.,Tarvex\n"
			f.job(later, "--withdraw-missing").exit(t, 3, "an earlier update of this table waits for a second signature")
			f.wantRecords(2)

			id := regexp.MustCompile(`Batch (\w+)`).FindStringSubmatch(f.ask("approve", "--key", colleague).out)[1]
			f.ask("approve", id, "--key", colleague, "--yes").exit(t, 0)
			f.job(later).exit(t, 0, "1 new, 0 changed, 0 missing", "dep/3 pothole-finder")
		})
	}
}

// versionIn returns the line that a refusal tells to write into the mapping.
func versionIn(t *testing.T, r ran) string {
	t.Helper()
	r.exit(t, 2, `the column "Supplier"`, "nothing was published")
	line := regexp.MustCompile(`version: \d+\n`).FindString(r.err)
	if line == "" {
		t.Fatalf("the refusal has no version:\n%s", r.err)
	}
	return line
}

func TestMappingReplacesACardOnlyWithItsVersion(t *testing.T) {
	f := startFolders(t)
	f.bareJob(suppliedSystems, mappingFlag(t, privateSupplier)...).exit(t, 0)

	f.away()
	version := versionIn(t, f.bareJob(suppliedLater, mappingFlag(t, publicSupplier)...))
	f.wantRecords(2)
	f.wantSupplier("dep/1", "Nimbrel", false)

	for range 2 { // The mapping then agrees with the card, so a job may keep it.
		f.bareJob(suppliedLater, mappingFlag(t, version+publicSupplier)...).exit(t, 0)
	}
	f.wantSupplier("dep/3", "Tarvex", true)

	if next := versionIn(t, f.bareJob(suppliedLater, mappingFlag(t, version+privateSupplier)...)); next == version {
		t.Errorf("the card still has %s", version)
	}
}

func TestANewColumnEndsAPlainYesAndNotAPublicFile(t *testing.T) {
	for public, code := range map[string]int{"yes": 2, "file": 0} {
		f := startFolders(t)
		f.job("Name,Description\nPermit check,Compares applications.\nBin forecast,Predicts full bins.\n", mappingFlag(t, "public: "+public)...).exit(t, 0)
		r := f.bareJob(suppliedLater)
		if r.exit(t, code, "Supplier", "is new, and is left out"); code != 0 {
			f.wantRecords(2)
			f.bareJob(suppliedLater, "--confirm", codeIn(r)).exit(t, 0)
		}
		f.wantSupplier("dep/3", "Tarvex", false)

		f.away()
		f.bareJob(suppliedLater).exit(t, 0, "Nothing to publish")
	}
}

func TestDryRunNeedsTheKeyOnlyInANewFolder(t *testing.T) {
	f := startFolders(t)
	f.bareJob(suppliedSystems, mappingFlag(t, privateSupplier)...).exit(t, 0)
	dryRun := func(args ...string) ran {
		write(t, ".", "list.csv", []byte(suppliedLater))
		return f.ask(append([]string{"import", "table", "list.csv", "--update", "--dry-run"}, args...)...)
	}
	dryRun().exit(t, 0, "1 new, 0 changed, 0 missing, 2 unchanged")

	f.away()
	dryRun().exit(t, 2, "only an officer's key can read that", "--key")
	dryRun("--key", f.key).exit(t, 0, "1 new, 0 changed, 0 missing, 2 unchanged")
	dryRun().exit(t, 0, "1 new, 0 changed, 0 missing, 2 unchanged")
	f.wantRecords(2)
}

func TestLeftOutRowsStayOutInEveryFolder(t *testing.T) {
	for _, c := range []struct {
		name, head, columns string
		rows                [4]string // two public ones, a private one, and next year's
		args                []string
	}{
		{"systems", "Name,Description", "rows: systems\ncolumns: {Name: name, Description: summary",
			[4]string{"Permit check,Compares.", "Bin forecast,Predicts.", "Informant matcher,Links tips.", "Van tracker,Follows vans."}, nil},
		{"places", "Location,Latitude,Longitude", "rows: places\ntype: camera_system\ncolumns: {Location: site.label, Latitude: site.latitude, Longitude: site.longitude",
			[4]string{"Gate,52.1,4.9", "Pier,52.2,4.9", "Informant matcher,52.3,4.9", "Van tracker,52.4,4.9"}, []string{"--as", "cameras"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			f := startFolders(t)
			mapping := func(public, more string) []string {
				return append(mappingFlag(t, "ours: yes\nhave: yes\npublic: "+public+"\n"+c.columns+more+"}\n"), c.args...)
			}
			marked := fmt.Sprintf("%s,Handling\n%s,Open\n%s,Open\n%s,Restricted\n", c.head, c.rows[0], c.rows[1], c.rows[2])
			f.reviewedJob(marked, mapping("{column: Handling, yes: [Open], no: [Restricted]}", ", Handling: unused")...).exit(t, 0)

			f.away()
			f.bareJob(marked+c.rows[3]+",Restricted\n", c.args...).exit(t, 0, "Nothing to publish")

			// A plain yes replaces the rule only with the card's version, and frees none of its rows.
			f.away()
			unmarked := strings.Join(append([]string{c.head}, c.rows[:]...), "\n") + "\n"
			r := f.job(unmarked, mapping("yes", "")...)
			r.exit(t, 2, "differs from what the town has decided")
			replacing := mapping("yes\n"+regexp.MustCompile(`version: \d+`).FindString(r.err), "")
			r = f.job(unmarked, replacing...)
			r.exit(t, 0, "has kept these rows private", "Nothing to publish")

			r = f.job(unmarked, append(replacing, "--dry-run")...)
			key := regexp.MustCompile(`\[(\S+)\] line 4: "Informant matcher"`).FindStringSubmatch(r.out)
			if key == nil {
				t.Fatalf("the row has no key:\n%s%s", r.out, r.err)
			}
			f.reviewedJob(unmarked, append(replacing, "--confirm", key[1])...).exit(t, 0, "In the log")
		})
	}
}

func TestLeftOutRowIsStoppedWithoutAnUpdate(t *testing.T) {
	const marked = "Name,Description,Publish\nBin forecast,Predicts.,yes\nInformant matcher,Links tips.,"
	f := startFolders(t)
	f.reviewedJob(marked+"no\n").exit(t, 0)

	f.away()
	f.draft("Name,Description\nInformant matcher,Links tips.\n", mappingFlag(t, "public: yes\n")...)
	for _, args := range [][]string{nil, {"--allow-erased"}} {
		wantLeftOut(t, f.sign(append([]string{"publish", "drafts"}, args...)...), "Informant matcher")
	}

	f.away() // A yes in the cell may only be that of an older file.
	f.job(marked+"yes\n").exit(t, 0, "has kept these rows private", "Nothing to publish")
	f.reviewedJob(marked+"yes\n", "--confirm", "new/informant-matcher").exit(t, 0, "dep/2 informant-matcher")
}

func TestColumnIsUndecidedOnceItsNamesakeHasGone(t *testing.T) {
	f := startFolders(t)
	decided := mappingFlag(t, "public: file\ncolumns: {Name: name, Notes: summary, Notes (2): unused}\n")
	f.job("Name,Notes,Notes\nBin forecast,Predicts.,ask legal\n", decided...).exit(t, 0, "In the log")

	f.away()
	f.bareJob("Name,Notes\nBin forecast,ask legal\n").exit(t, 2, "nothing tells which of them", "Notes")
}

func TestTableWhoseOnlyRowIsRenamedIsKnownByItsID(t *testing.T) {
	const head = "Code,Name,Description\n"
	f := startFolders(t)
	decided := mappingFlag(t, "public: yes\ncolumns: {Code: id, Name: name, Description: summary}\n")
	f.job(head+"A-1,Bin forecast,Predicts.\n", decided...).exit(t, 0, "In the log")

	f.away()
	f.job(head+"A-1,Waste planner,Predicts.\nA-2,Permit check,Compares.\n", decided...).exit(t, 0, "1 new, 1 changed")
	f.job(head+"A-1,Door counter,Counts.\n", decided...).exit(t, 0, "1 new, 0 changed, 0 missing")
}

func TestWithheldListIsNoTableOfSystems(t *testing.T) {
	const places = "Name,Latitude,Longitude\nRefuge,52.3731,4.8926\nShelter,52.3789,4.9003\n"
	f := startFolders(t)
	f.job(places, append(mappingFlag(t, "public: yes\nrows: places\ntype: camera_system\n"), "--as", "cams")...).exit(t, 0, "In the log")
	withheld := "amend: dep/1\nreason: They are at risk.\nadd:\n  withheld: {field_path: deployment.sites, reason: security}\n"
	f.sign("publish", write(t, ".", "a.yaml", []byte(withheld))).exit(t, 0)

	f.away()
	const later = "Name,Latitude,Longitude\nSafe house,52.3611,4.8811\n"
	f.bareJob(later).exit(t, 0, `the table "cams"`, "Nothing to publish")
	asSystems := mappingFlag(t, "table: other\npublic: yes\nrows: systems\n")
	f.job(later, asSystems...).exit(t, 2, "Nothing to publish")
	f.draft(later, asSystems...)
	f.sign("publish", "drafts").exit(t, 2)
	f.wantRecords(1)
}

func TestChangedRowWithACellThatAnEarlierReleaseKeptPrivateWaits(t *testing.T) {
	const head = "Name,Description,Handling\n"
	f := startFolders(t)
	decided := mappingFlag(t, "public: file\ncolumns: {Name: name, Description: summary, Handling: unused}\n")
	f.job(head+"Bin forecast,Predicts.,A\n", decided...).exit(t, 0, "In the log")

	list := stoplist.New(towntest.City)
	list.Merge(stoplist.Entry{ID: "0123456789abcdef", Kind: stoplist.Value, Of: "Handling", Day: "2026-05-01", Sums: stoplist.ValueSums(towntest.City, "Handling", "B")})
	write(t, ".", stopListCopy, list.Format())
	f.bareJob(head+"Bin forecast,Follows tips.,B\n").exit(t, 2, "Nothing to publish")
}

func TestWithheldListIsNoFileOfATypedRecord(t *testing.T) {
	const places = "Name,Latitude,Longitude\nRefuge,52.3731,4.8926\nShelter,52.3789,4.9003\n"
	f := startFolders(t)
	f.job(places, append(mappingFlag(t, "public: yes\nrows: places\ntype: camera_system\n"), "--as", "cams")...).exit(t, 0, "In the log")
	withheld := "amend: dep/1\nreason: They are at risk.\nadd:\n  withheld: {field_path: deployment.sites, reason: security}\n"
	f.sign("publish", write(t, ".", "a.yaml", []byte(withheld))).exit(t, 0)

	write(t, ".", "gates.csv", []byte(places))
	write(t, ".", "gates.mapping.yaml", []byte("public: yes\n"))
	typed := "deployment: gate\nname: Gate cameras\nsummary: Cameras at the gates.\ntype: camera_system\nstatus: in_use\n" +
		"provenance: imported_by_city\nsource_id: gate\nsites: gates.csv\n"
	r := f.sign("publish", write(t, ".", "gate.yaml", []byte(typed)))
	if r.code != 2 || !strings.Contains(r.out, "may have the places that dep/1 withholds") {
		t.Errorf("publish exits with %d:\n%s%s", r.code, r.out, r.err)
	}
	f.wantRecords(1)
	write(t, ".", "gates.csv", []byte("Name,Latitude,Longitude\nNorth gate,52.3611,4.8811\n"))
	f.sign("publish", "gate.yaml", "--confirm", "new/gate").exit(t, 0)
	f.wantRecords(2)

	write(t, ".", "all.csv", []byte(places))
	write(t, ".", "all.mapping.yaml", []byte("public: yes\n"))
	r = f.sign("publish", write(t, ".", "more.yaml", []byte("amend: dep/2\nreason: More.\nset:\n  sites: all.csv\n")))
	if r.code != 2 || !strings.Contains(r.out, "may have the places that dep/1 withholds") {
		t.Errorf("an amendment exits with %d:\n%s%s", r.code, r.out, r.err)
	}
}

func TestAnImportThatWasWithdrawnByHandIsReinstatedAsOne(t *testing.T) {
	f := startFolders(t)
	f.job(suppliedSystems).exit(t, 0)
	f.sign("withdraw", "dep/1", "--reason", "It has ended.").exit(t, 0)
	f.job(suppliedSystems).exit(t, 0, "cityproof reinstate")
	f.sign("reinstate", "dep/1", "--reason", "It is back.").exit(t, 0)
	f.ask("show", "dep/1", "--json").exit(t, 0, "IMPORTED_BY_CITY", "REINSTATE")
}
