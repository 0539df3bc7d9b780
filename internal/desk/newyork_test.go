package desk_test

import (
	"encoding/csv"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// newYorkIn returns the report of one year as a workbook, with a further column that has notes in some rows.
// notes has those by the row's number in that year, from 1. names has the names of all rows.
func newYorkIn(t *testing.T, year string, notes map[int]string) (workbook string, names []string) {
	t.Helper()
	all, err := csv.NewReader(strings.NewReader(string(read(t, testenv.Shared(t, "nyc-algorithmic-tools/algorithm_tool_compliance.csv"))))).ReadAll()
	must(t, err)

	book := excelize.NewFile()
	must(t, book.SetSheetRow("Sheet1", "A1", new(append(all[0], "Notes"))))
	for _, row := range all[1:] {
		if row[0] == year {
			names = append(names, row[2])
			must(t, book.SetSheetRow("Sheet1", fmt.Sprint("A", len(names)+1), new(append(row, notes[len(names)]))))
		}
	}
	saved, err := book.WriteToBuffer()
	must(t, err)
	return saved.String(), names
}

func TestNewYorksSecondYearTakesAtMost15Clicks(t *testing.T) {
	t.Parallel()
	first, _ := newYorkIn(t, "2022", map[int]string{3: "Qasked the agency twice", 20: "Qcontract ends in May"})
	next, names := newYorkIn(t, "2023", map[int]string{5: "Qchecked with legal", 22: "Qnot for the website", 40: "Qnew contact"})
	o := startDesk(t, true)
	b := o.upload("tools 2022.xlsx", first).fill("organisation", tables.AllOrganisations).press("Continue")
	b.answerTheTable()
	b.tick("EMS Unit Suggestion").tick("GATK Division").typePassphrase(passphrase).sign()

	// Choosing the file, and going into a field, are clicks too.
	const file, reason, phrase = 1, 1, 1
	b = o.tab()
	b.visit(attr(b.find(b.doc, "a", say("desk.menu.bring")), "href")).presses++
	b.attach("Choose a file", "tools 2023.xlsx", next).press("Continue").shows(names...).press("Tick all")

	secret, ticks := names[21], 0
	for _, row := range elements(b.find(b.doc, "h2", "need a tick of their own").Parent, "li") {
		if !strings.Contains(textOf(row), "Qnot for the website") {
			setAttr(elements(row, "input")[0], "checked", "checked")
			ticks++
		}
	}
	b.tick("Withdraw all of them").because("The report of 2023.").typePassphrase(passphrase).sign().lacks("Rows that wait")
	clicks := b.presses + file + ticks + 1 + reason + phrase
	t.Logf("%d clicks, of which %d tick a marked row", clicks, ticks)
	if clicks > 15 {
		t.Errorf("it takes %d clicks", clicks)
	}

	if text, _ := o.publicText(); regexp.MustCompile(`Q[a-z]+ (the|ends|with|for|contact)`).MatchString(text) || strings.Contains(text, `"`+secret+`"`) {
		t.Errorf("the log has a note, or the row %s", secret)
	}
	o.upload("tools 2023.xlsx", next).shows(say("update.same"), say("ticks.kept_out", "count", "1"), secret)
}
