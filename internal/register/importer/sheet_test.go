package importer_test

import (
	"archive/zip"
	"bytes"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/register/importer"
)

// workbook returns an Excel file with one sheet.
func workbook(t *testing.T, rows string) []byte {
	t.Helper()
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	for name, content := range map[string]string{
		"xl/sharedStrings.xml":     `<sst><si><t>Naam</t></si><si><r><t>Ca</t></r><r><t>fé</t></r></si></sst>`,
		"xl/worksheets/sheet1.xml": `<worksheet><sheetData>` + rows + `</sheetData></worksheet>`,
	} {
		f, err := w.Create(name)
		if err == nil {
			_, err = f.Write([]byte(content))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func TestReadSheet(t *testing.T) {
	want := [][]string{{"Naam", "", "3"}, {"Café"}}
	for name, data := range map[string][]byte{
		"commas":       []byte("\ufeffNaam,,3\n\nCafé\n"),
		"Windows-1252": []byte("Naam;;3\r\n;;\r\nCaf\xe9\r\n"),
		"Excel":        workbook(t, `<row r="1"><c r="A1" t="s"><v>0</v></c><c r="C1"><v>3</v></c></row><row r="3"><c r="A3" t="s"><v>1</v></c></row>`),
	} {
		if got, err := importer.ReadSheet(data); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%s: %q, %v", name, got, err)
		}
	}
}

func TestReadSheetRefuses(t *testing.T) {
	for name, data := range map[string][]byte{
		"nothing":          nil,
		"a picture":        []byte("\x89PNG\x00"),
		"a cut archive":    workbook(t, "")[:100],
		"a zip bomb":       workbook(t, strings.Repeat(" ", 17<<20)),
		"a missing string": workbook(t, `<row r="1"><c r="A1" t="s"><v>7</v></c></row>`),
		"a negative index": workbook(t, `<row r="1"><c r="A1" t="s"><v>-1</v></c></row>`),
	} {
		if rows, err := importer.ReadSheet(data); err == nil {
			t.Errorf("%s: %q", name, rows)
		}
	}
}

func excel(parts map[string]string) []byte {
	var b bytes.Buffer
	z := zip.NewWriter(&b)
	for name, content := range parts {
		w, _ := z.Create(name) // A buffer takes everything.
		_, _ = w.Write([]byte(content))
	}
	_ = z.Close()
	return b.Bytes()
}

func TestI8SharedTextIsBounded(t *testing.T) {
	_, err := importer.ReadSheet(excel(map[string]string{
		"xl/sharedStrings.xml":     "<sst><si><t>a</t><r><t>" + strings.Repeat("x", 1<<20) + "</t></r></si></sst>",
		"xl/worksheets/sheet1.xml": "<w><sheetData>" + strings.Repeat(`<row><c t="s"><v>0</v></c></row>`, 200) + "</sheetData></w>",
	}))
	if err == nil || !strings.Contains(err.Error(), "more than 64 MiB") {
		t.Errorf("ReadSheet() = %v, want a refusal of 200 MiB of cells", err)
	}
}

func TestOnlyWhatExcelShowsIsRead(t *testing.T) {
	for sheet, want := range map[string]string{
		`<sheetData><row><c><v>1</v></c></row></sheetData>`:                                  "[[1]] <nil>",
		`<sheetData><row hidden="1"><c><v>1</v></c></row></sheetData>`:                       "hidden rows",
		`<cols><col hidden="true"/></cols><sheetData><row><c><v>1</v></c></row></sheetData>`: "hidden rows",
	} {
		rows, err := importer.ReadSheet(excel(map[string]string{
			"xl/workbook.xml":            `<b xmlns:r="r"><sheets><sheet state="veryHidden" r:id="a"/><sheet r:id="b"/></sheets></b>`,
			"xl/_rels/workbook.xml.rels": `<r><Relationship Id="a" Target="worksheets/sheet1.xml"/><Relationship Id="b" Target="/xl/worksheets/sheet2.xml"/></r>`,
			"xl/worksheets/sheet1.xml":   "<w><sheetData><row><c><v>2</v></c></row></sheetData></w>",
			"xl/worksheets/sheet2.xml":   "<w>" + sheet + "</w>",
		}))
		if got := fmt.Sprint(rows, " ", err); !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %s", sheet, got, want)
		}
	}
}
