package cli_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

const (
	handlers      = "(?i)Quillfeather|Marrowgate|Varnhagen"
	handledRows   = "Name,Description,Handler\nNoise meter,Measures noise.,Berta Quillfeather\nBin forecast,Predicts full bins.,Tobias Marrowgate\nPermit check,Compares permits.,\n"
	handledLater  = "Name,Description,Handler\nNoise meter,Measures noise at night.,Odile Varnhagen\nBin forecast,Predicts full bins.,Tobias Marrowgate\nPermit check,Compares permits.,\n"
	handledLatest = "Name,Description,Handler\nNoise meter,Measures noise by day.,Odile Varnhagen\nBin forecast,Predicts bins.,Tobias Marrowgate\nPermit check,Compares permits.,Berta Quillfeather\n"
)

func handlerAs(field string) string {
	return "public: file\ncolumns: {Name: name, Description: summary, Handler: {to: " + field + ", sure: yes}}\n"
}

func (f *folders) takeBack(args ...string) ran {
	f.t.Helper()
	return f.erase("--column=handler", args...)
}

func (f *folders) wantGone(pattern string) {
	f.t.Helper()
	if public := f.publicWith(pattern); public != nil {
		f.t.Errorf("%q still have %s", public, pattern)
	}
}

func (f *folders) reviewedBareJob(table string, args ...string) ran {
	f.t.Helper()
	return reviewed(f.t, func(args ...string) ran { return f.bareJob(table, args...) }, args...)
}

func TestColumnIsTakenBackWhateverItFilled(t *testing.T) {
	for _, field := range []string{"text", "vendor", "office", "purpose", "oversight", "department", "recipients", "legal_basis", "personal_data", "processor"} {
		t.Run(field, func(t *testing.T) {
			f := startFolders(t)
			f.bareJob(handledRows, mappingFlag(t, handlerAs(field))...).exit(t, 0)
			if field != "office" { // A row of another office is another row.
				f.bareJob(handledLater).exit(t, 0)
			}
			if f.publicWith("Marrowgate") == nil {
				t.Fatal("the table has published no name")
			}

			f.away()
			f.takeBack().exit(t, 0, "Will publish")
			f.wantGone(handlers)
			f.ask("show", "dep/2").exit(t, 0, "Predicts full bins.")
			f.ask("show", "dep/3", "--revision", "1").exit(t, 0, "Compares permits.")
			f.takeBack().exit(t, 1, "no public revision")

			// The table is a working file now, whose changes need no tick of their own.
			f.away()
			latest := f.reviewedBareJob(handledLatest)
			latest.exit(t, 0)
			f.wantGone(handlers)
			f.ask("show", "dep/2").exit(t, 0, "Predicts bins.")
			if strings.Contains(latest.out, "still public") {
				t.Errorf("the update offers the order again:\n%s", latest.out)
			}
		})
	}
}

func TestColumnThatTurnsPrivateIsOfferedAndRemembered(t *testing.T) {
	for _, field := range []string{"text", "vendor"} {
		t.Run(field, func(t *testing.T) {
			f := startFolders(t)
			f.bareJob(handledRows, mappingFlag(t, handlerAs(field))...).exit(t, 0)
			private := strings.Replace(handlerAs("unused"), "file", "yes", 1)
			version := regexp.MustCompile(`version: \d+\n`).FindString(f.bareJob(handledRows, mappingFlag(t, private)...).err)

			const offer = "cityproof erase --column Handler --table list"
			f.reviewedBareJob(handledLater, mappingFlag(t, version+private)...).exit(t, 0, "still public", offer)
			f.away()
			f.bareJob(handledLater).exit(t, 0, offer)
			f.takeBack("--table", "list").exit(t, 0)
			f.wantGone(handlers)
			f.reviewedBareJob(handledLatest).exit(t, 0)
			f.wantGone(handlers)
		})
	}
}

func TestColumnLeavesTypedValuesAndTakesWithdrawnRecords(t *testing.T) {
	f := startFolders(t)
	const mapping = "public: file\ncolumns: {Name: name, Handler: summary}\n"
	f.bareJob("Name,Handler\nA,Berta Quillfeather\nB,Tobias Marrowgate\nC,Odile Varnhagen\n", mappingFlag(t, mapping)...).exit(t, 0)
	f.sign("publish", write(t, ".", "a.yaml", []byte(amending("dep/1", "Reworded.", "summary: It measures noise.")+"provenance: imported_by_city\n"))).exit(t, 0)
	f.sign("withdraw", "dep/2", "--reason", "It has ended.").exit(t, 0)

	f.takeBack().exit(t, 0, "dep/1, revision 2: It measures noise.")
	f.wantGone(handlers)
	f.ask("show", "dep/1").exit(t, 0, "It measures noise.")
	f.ask("show", "dep/3").exit(t, 0, "[…]")
	f.takeBack().exit(t, 1, "It measures noise.")
}

func TestColumnTakesTheNoticesThatQuoteIt(t *testing.T) {
	f := startFolders(t)
	f.bareJob(handledRows, mappingFlag(t, handlerAs("vendor"))...).exit(t, 0)
	for i, set := range []string{"parties[2].name: Corvane", "units: 4"} {
		f.sign("publish", write(t, ".", fmt.Sprint(i, ".yaml"), []byte(amending("dep/1", "Corrected.", set)+"provenance: imported_by_city\n"))).exit(t, 0)
	}
	f.ask("show", "not/1", "--raw").exit(t, 0, "Quillfeather")

	f.takeBack().exit(t, 0, "dep/1, revision 3: Corvane")
	f.wantGone(handlers)
	f.ask("show", "not/2", "--raw").exit(t, 0)
}

func TestColumnKeepsWhatWasTypedBeforeTheFirstSignature(t *testing.T) {
	f := startFolders(t)
	f.draft(handledRows, mappingFlag(t, handlerAs("vendor"))...)
	drafts := strings.Replace(string(read(t, "drafts/list.drafts.jsonl")), "Tobias Marrowgate", "Corvane", 1)
	f.sign("publish", write(t, "drafts", "list.drafts.jsonl", []byte(drafts))).exit(t, 0)

	f.takeBack().exit(t, 0, "dep/2, revision 1: Corvane")
	f.wantGone(handlers)
	f.wantSupplier("dep/2", "Corvane", true)
}

func TestColumnIsTakenOutOfAListOfPlaces(t *testing.T) {
	for field, places := range map[string]int{"text": 3, "site.view": 2100} {
		t.Run(field, func(t *testing.T) {
			f := startFolders(t)
			table := "Location,Latitude,Longitude,Handler,Ward\n"
			for i := range places {
				table += fmt.Sprintf("Pole %d,52.%04d,4.6001,%s,Ward %d\n", i, 1000+i, []string{"Berta Quillfeather", "Odile Varnhagen"}[i%2], i%3)
			}
			mapping := "public: file\nrows: places\ncolumns: {Location: site.label, Latitude: site.latitude, Longitude: site.longitude, Ward: text, Handler: " + field + "}\n"
			f.bareJob(table, append(mappingFlag(t, mapping), "--as", "cameras")...).exit(t, 0)

			f.erase("--column=Location").exit(t, 1, "locates its rows")
			f.takeBack().exit(t, 0)
			f.wantGone(handlers)
			if kept := f.publicWith(`(?s)Pole 2.*Ward 2`); !slices.Equal(kept, []string{"dep/1@2"}) {
				t.Errorf("the places and their other column are in %q", kept)
			}
			f.bareJob(table).exit(t, 0, "Nothing to publish")
		})
	}
}

func TestColumnOfManyRecordsGoesInBatches(t *testing.T) {
	f := startFolders(t)
	rows := testenv.Pick(300, 1200)
	table := "Name,Description,Handler\n"
	for i := range rows {
		table += fmt.Sprintf("Check %d,Compares permits.,Berta Quillfeather %d\n", i, i)
	}
	f.bareJob(table, mappingFlag(t, handlerAs("text"))...).exit(t, 0)

	f.erase("--column=Handler", "--reason", "Quillfeather asked.").exit(t, 1, `"Quillfeather", which only the erased text has`)
	f.erase("--column=Handler", "--reason", "The column Handler had names.").exit(t, 0, fmt.Sprint(2*rows, " records"))
	f.wantGone(handlers)
	f.wantRecords(uint32(rows))
}

func TestJobThatAColumnsOrderOvertakesSendsNoMore(t *testing.T) {
	f := startFolders(t)
	f.bareJob(handledRows, mappingFlag(t, handlerAs("text"))...).exit(t, 0)

	colleague := newEraser(t, "en")
	colleague.town = f.town
	var erased ran
	late := *f
	late.town = f.before(func() { erased = colleague.erase(nil, "--column Handler --yes") })
	late.bareJob(handledRows+"Dust meter,Measures dust.,Odile Varnhagen\n").exit(t, 3, "have changed since it was read")

	erased.exit(t, 0)
	f.wantGone(handlers)
}

func TestColumnNeedsItsTable(t *testing.T) {
	f := startFolders(t)
	f.takeBack().exit(t, 1, "no table")
	f.bareJob(handledRows, mappingFlag(t, "table: meters\n"+handlerAs("text"))...).exit(t, 0)
	f.away()
	f.bareJob("Name,Description,Handler\nChat,Answers questions.,Odile Varnhagen\n", mappingFlag(t, "table: apps\n"+handlerAs("text"))...).exit(t, 0)

	f.takeBack().exit(t, 2, `"apps", "meters"`, "--table")
	f.erase("--column=Name", "--table", "apps").exit(t, 1, "names, identifies")
	f.takeBack("--table", "meters").exit(t, 0)
	if public := f.publicWith(handlers); !slices.Equal(public, []string{"dep/4@1"}) {
		t.Errorf("the names are in %q, want only the other table's", public)
	}
	f.erase("dep/4", "--keep-without", "Handler").exit(t, 0, "The cells under the header")
}

func TestColumnLeavesCorrectionsByHandKnown(t *testing.T) {
	for _, field := range []string{"text", "vendor"} {
		t.Run(field, func(t *testing.T) {
			f := startFolders(t)
			f.bareJob(handledRows, mappingFlag(t, handlerAs(field))...).exit(t, 0)
			f.sign("publish", write(t, ".", "a.yaml", []byte(amending("dep/1", "Reworded.", "summary: It measures sound.")+"provenance: imported_by_city\n"))).exit(t, 0)
			f.takeBack().exit(t, 0)

			f.away()
			same := f.bareJob(handledRows)
			same.exit(t, 0)
			if strings.Contains(same.out, "erased or private") || strings.Contains(same.out, "Measures noise.") {
				t.Errorf("the unchanged row is taken for a change:\n%s", same.out)
			}
			f.ask("show", "dep/1").exit(t, 0, "It measures sound.")
			f.wantGone(handlers)
		})
	}
}

func TestColumnNamesItsValuesInOtherTextsAndTheWithdrawnRecords(t *testing.T) {
	f := startFolders(t)
	rows := strings.Replace(handledRows, "Compares permits.", "Ask Tobias Marrowgate.", 1)
	f.bareJob(rows, mappingFlag(t, handlerAs("text"))...).exit(t, 0)
	f.sign("withdraw", "dep/1", "--reason", "It has ended.").exit(t, 0)
	f.sign("publish", write(t, ".", "a.yaml", []byte(amending("dep/2", "Tobias Marrowgate has counted.", "units: 4")+"provenance: imported_by_city\n"))).exit(t, 0)
	write(t, ".", "register.csv", []byte(rows))

	order := f.takeBack()
	order.exit(t, 0, "dep/3, revision 1: Tobias Marrowgate", "Withdrawn records", "register.csv")
	if strings.Contains(order.out, "dep/2, revision 2: Tobias") {
		t.Errorf("a reason that goes is said to stay:\n%s", order.out)
	}
	if strings.Contains(order.out, "Quillfeather") {
		t.Errorf("the order repeats a value that goes:\n%s", order.out)
	}
	f.erase("--column=Handlers").exit(t, 1, `"Description"`)
}

func TestPagesLackAColumnWhenItsOrderEndsAndStillCountItsUpdates(t *testing.T) {
	f := startFolders(t)
	f.bareJob(handledRows, mappingFlag(t, handlerAs("text"))...).exit(t, 0)
	f.bareJob(handledLatest).exit(t, 0)
	f.takeBack().exit(t, 0)

	for _, page := range []string{"/", "/changes", "/changes?q=Handler", "/records?q=meter"} {
		if name := regexp.MustCompile(handlers).Find(get(t, f.url+page, 200, "")); name != nil {
			t.Errorf("%s still shows %s", page, name)
		}
	}
	const update = "/new?update=" + towntest.City + "/not/1"
	get(t, f.url+update, 200, "3 changed")
	get(t, f.url+update, 200, "A change is not listed here")
}
