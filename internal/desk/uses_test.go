package desk_test

import (
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestDeskTakesARecordOfProcessingToItsFiling(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	const name, purpose, transfers, retention = "council-article-30.xlsx", 3, 11, 12
	file := string(read(t, "testdata/"+name))
	book, err := excelize.OpenReader(strings.NewReader(file))
	must(t, err)
	sheet := book.GetSheetName(0)
	rows, err := book.GetRows(sheet)
	must(t, err)
	first := len(rows) - 25
	showsAll := func(b *tab, columns ...int) {
		t.Helper()
		for _, row := range rows[first:] {
			for _, column := range columns {
				b.shows(row[column])
			}
		}
	}

	// These are six pages, and the file and the passphrase are the only values.
	o := startDesk(t, true)
	b := o.upload(name, file).shows("Data uses25", "Filled cells")
	showsAll(b.press("Continue").shows(say("complete.first"), "Internal notes: contract not signed yet"), purpose, transfers, retention)
	b.typePassphrase(passphrase).sign()
	b = o.visit("filings").press("processing activities")
	showsAll(b.visit(b.url.Path+"?as=html").lacks("contract not signed yet", "camera 12 broken"), purpose, transfers, retention)

	o.visit("records").shows("Payroll", "Body-worn cameras")
	o.visit("change/use/1").shows("Payroll", "7 years after end of employment")
	o.upload(name, file).shows(say("update.same"))
	edits := map[int]string{purpose: "Choosing new colleagues", transfers: "India (standard contractual clauses)", retention: "As the archivist decides"}
	for column, value := range edits {
		at, _ := excelize.CoordinatesToCellName(column+1, first+column)
		must(t, book.SetCellStr(sheet, at, value))
	}
	next, err := book.WriteToBuffer()
	must(t, err)
	o.upload(name, next.String()).counts("Changed3Unchanged22")
	o.moveToNewFolder()
	b = o.upload(name, next.String()).typePassphrase(passphrase).press("Continue").counts("Changed3Unchanged22").shows(edits[purpose], edits[transfers], edits[retention])
	b.because("The yearly review.").typePassphrase(passphrase).sign()
	o.upload(name, next.String()).shows(say("update.same"))
}

func TestDeskCompletesATableOfDataUses(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	const rows = "Processing activity;Purpose of processing;Retention period\nPayroll;Paying staff;7 years after leaving\nBurials;Recording graves;See the schedule\n"
	o := startDesk(t, false)
	o.upload("list.csv", rows).makeDrafts().finishTable().press("Check and sign").sign()
	o.ask("show", "use/2", "--json").exit(t, 0, "CITY_OWN", "See the schedule")
	o.upload("list.csv", edited(rows, " after leaving", "")).counts("Changed1Unchanged1").because("Shorter.").sign()
}

func TestAColumnThatWasEmptyGoesOutOnlyWithAYes(t *testing.T) {
	testenv.Variant(t)
	const rows = "Name;Description;Retention\nBins;Plans rounds.;See the schedule\n"
	for _, way := range []string{"desk", "command"} {
		o := startDesk(t, false)
		o.command(edited(rows, "See the schedule", ""), "--mapping", o.allPublic("")).exit(t, 0)
		o.moveToNewFolder()
		o.command(rows, "--add-words").exit(t, 0, "“Retention” is new", "Nothing to publish")
		if o.hides("schedule"); way == "desk" {
			b := o.upload("register.csv", rows).shows("stays private")
			b.fill("Retention", "retention").makeDrafts().shows("See the schedule").because("Our words.").sign()
		} else {
			const columns = "columns: {Name: name, Description: summary, Retention: retention}\n"
			refused := o.command(rows, "--mapping", o.allPublic(columns))
			refused.exit(t, 2, "Retention")
			o.command(rows, "--mapping", o.allPublic(refused.version()+columns)).exit(t, 0)
		}
		o.ask("show", "use/1", "--json").exit(t, 0, "See the schedule")
		o.command(rows).exit(t, 0, "1 unchanged", "Nothing to publish")
	}
}

func TestANoteThatIsToldOnceDoesNotStopTheSigning(t *testing.T) {
	const heads = "Processing activity;Purpose of processing;Retention period;Publish"
	o := startDesk(t, false)
	o.command(heads+";Security measures\nPay;Wages;6 years;yes;Encryption\nPets;Dogs;1 year;yes;Encryption\nFraud;Checks;2 years;no;Encryption\n",
		"--mapping", o.allPublic("")).exit(t, 0)
	o.upload("register.csv", heads+"\nPay;Wages;5 years;yes\nPets;Dogs;1 year;yes\nFraud;Checks;3 years;no\n").makeDrafts().because("Shorter.").sign()
	o.ask("show", "use/1", "--json").exit(t, 0, "P5Y")
}
