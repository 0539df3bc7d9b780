package tables_test

import (
	"bytes"
	"testing"

	"github.com/xuri/excelize/v2"
)

// markedTable has a column that decides which rows are public, by its header or by a rule.
const markedTable = "Name,Description,Confidential\nBin forecast,Predicts full bins.,\nTip model,Links tips.,yes\n"

var markings = []string{
	"public: yes\ncolumns: {Name: name, Description: summary}",
	"public: {column: Confidential, yes: [\"\"], no: [\"yes\"]}\ncolumns: {Name: name, Description: summary, Confidential: unused}",
}

func TestALostMarkLetsNoPrivateRowOut(t *testing.T) {
	f, err := excelize.OpenReader(bytes.NewReader(workbookOf(t, "A", markedTable+"Fraud score,Scores SECRET claims.,")))
	check(t, err)
	check(t, f.SetCellFormula("A", "C4", `IF(A4="","","yes")`))
	withFormula, err := f.WriteToBuffer()
	check(t, err)

	for name, file := range map[string][]byte{
		"a formula without a value": withFormula.Bytes(),
		"a cleared column":          workbookOf(t, "A", "Name,Description,Confidential\nBin forecast,Predicts full bins.,\nTip model,Links tips.,"),
	} {
		for _, yaml := range markings {
			c, folder := newCity(t), t.TempDir()
			c.update(openSheet(t, folder, "", workbookOf(t, "A", markedTable), yaml))
			if c.update(openSheet(t, folder, "", file, "")); !c.has("Bin forecast") || c.has("Tip model") || c.has("SECRET") {
				t.Errorf("%s under %q gives:\n%s", name, yaml, c.signed.String())
			}
		}
	}
}

func TestShiftedColumnsBeginNoNewTable(t *testing.T) {
	const head, yaml = "Name,Description,Notes\n", "public: yes\ncolumns: {Name: name, Description: summary, Notes: unused}"
	c := newCity(t)
	c.update(openSheet(t, t.TempDir(), "", []byte(head+"Bin forecast,Predicts bins.,SECRET one\nHelp chat,Answers.,SECRET two\n"), yaml))
	c.update(openSheet(t, t.TempDir(), "", []byte(head+"SECRET one,Bin forecast,Predicts bins.\nSECRET two,Help chat,Answers.\n"), yaml))
	if len(c.cards) != 1 {
		t.Errorf("there are %d cards, and the log has:\n%s", len(c.cards), c.signed.String())
	}
}
