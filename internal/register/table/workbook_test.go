package table_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/xuri/excelize/v2"

	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/testkit/tabletest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// book writes a workbook with excelize. A sheet is "name: head|head / cell|cell".
func book(t *testing.T, change func(f *excelize.File) []error, sheets ...string) []byte {
	t.Helper()
	f := excelize.NewFile()
	var errs []error
	for i, sheet := range sheets {
		name, lines, _ := strings.Cut(sheet, ": ")
		if i == 0 {
			errs = append(errs, f.SetSheetName("Sheet1", name))
		}
		_, err := f.NewSheet(name)
		errs = append(errs, err)
		for n, line := range strings.Split(lines, " / ") {
			cells := strings.Split(line, "|")
			errs = append(errs, f.SetSheetRow(name, fmt.Sprint("A", n+1), &cells))
		}
	}
	if change != nil {
		errs = append(errs, change(f)...)
	}
	out, err := f.WriteToBuffer()
	for _, err := range append(errs, err, f.Close()) {
		if err != nil {
			t.Fatal(err)
		}
	}
	return out.Bytes()
}

func merged(ranges ...string) func(*excelize.File) []error {
	return func(f *excelize.File) []error {
		var errs []error
		for _, r := range ranges {
			from, to, _ := strings.Cut(r, ":")
			errs = append(errs, f.MergeCell("S", from, to))
		}
		return errs
	}
}

func TestTypedCells(t *testing.T) {
	for _, tc := range []struct {
		value    any
		format   any // a code, or the number of a built-in one
		from1904 bool
		want     string
	}{
		{52.370000000000005, 0, false, "52.37"},
		{-7.54e-7, 11, false, "-0.000000754"},
		{1e21, 0, false, "1000000000000000000000"},
		{52.123456, "0.00", false, "52.123456"},
		{42, "00000", false, "00042"},
		{30, `0 "days"`, false, "30"},
		{30, `[Red]General\ \d`, false, "30"},
		{45019, 14, false, "2023-04-03"},
		{43557, 14, true, "2023-04-03"},
		{45019, 31, false, "2023-04-03"},
		{45019.4375, "dd/mm/yyyy hh:mm", false, "2023-04-03T10:30:00"},
		{45019, `[$-412]yyyy"년" m"월";@`, false, "2023-04"},
		{45019, 17, false, "2023-04"},
		{0.4375, "h:mm AM/PM", false, "10:30:00"},
		{1.5, "[h]:mm", false, "36:00:00"},
		{true, 0, false, "true"},
		{"a_x000D_\nb", 0, false, "a\nb"},
	} {
		data := book(t, func(f *excelize.File) []error {
			var style excelize.Style
			if code, ok := tc.format.(string); ok {
				style.CustomNumFmt = &code
			} else {
				style.NumFmt = tc.format.(int)
			}
			id, err := f.NewStyle(&style)
			return []error{
				err, f.SetCellValue("S", "A2", tc.value), f.SetCellStyle("S", "A2", "A2", id),
				f.SetWorkbookProps(&excelize.WorkbookPropsOptions{Date1904: &tc.from1904}),
			}
		}, "S: name")
		if got := outline(read(t, data, table.Options{})); got != "name / "+tc.want {
			t.Errorf("%v in the format %v = %q, want %q", tc.value, tc.format, got, tc.want)
		}
	}
}

func TestMergedCells(t *testing.T) {
	for _, tc := range []struct{ name, sheet, ranges, want string }{
		{"are filled", "name|owner / A|X / B|", "B2:B3", "name|owner / A|X / B|X"},
		{"make no second row", "name|owner / A|X / | / B|Y", "A2:A3 B2:B3", "name|owner / A|X / B|Y # 3 empty"},
		{"make no header of a title", "Name / x|y / A|B", "A1:XFD1", "x|y / A|B # 1 title"},
		{"make no row of a heading", "name|lat / North / A|1", "A2:B2", "name|lat / A|1 # 2 title"},
		{"join two rows of heads", "name|Start||End| / |lat|lon|lat|lon / A|1|2|3|4", "A1:A2 B1:C1 D1:E1",
			"name|Start lat|Start lon|End lat|End lon / A|1|2|3|4 # 1 title"},
		{"keep a known lower head", "name|Position| / |lat|lon / A|1|2", "A1:A2 B1:C1", "name|lat|lon / A|1|2 # 1 title"},
		{"in one row of heads take no row", "name|address| / A|Mill Lane|north", "B1:C1", "name|address|address (2) / A|Mill Lane|north"},
		{"in a tall header take no row", "name|owner / | / A|X", "A1:A2 B1:B2", "name|owner / A|X # 2 empty"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			data := book(t, merged(strings.Fields(tc.ranges)...), "S: "+tc.sheet)
			got := expect(t, data, table.Options{Known: known}, tc.want)
			expect(t, data, table.Options{Known: known, HeaderRow: got.HeaderRow}, tc.want)
		})
	}
}

func TestSheets(t *testing.T) {
	opt := table.Options{Known: known}
	got := expect(t, book(t, nil, "Cover: Read me / Owner|Council", "N: name|lat / A|1", "Z: LAT|Name / 2|B"), opt, "name|lat / A|1 / B|2")
	if diff := cmp.Diff([]table.Sheet{{Name: "Cover"}, {"N", 1, false, true}, {"Z", 1, false, true}}, got.Sheets); diff != "" {
		t.Errorf("Sheets differ (-want +got):\n%s", diff)
	}
	if got.Rows[1].Sheet != "Z" || got.Rows[1].Line != 2 {
		t.Errorf("the second row is at %s %d, want Z 2", got.Rows[1].Sheet, got.Rows[1].Line)
	}
	expect(t, book(t, nil, "Codes: id|text / 1|x / 2|y", "S: name|lat|lon / A|1|2"), opt, "name|lat|lon / A|1|2")

	two := book(t, nil, "N: name|lat / A|1", "O: name|owner / B|X", "Z: name|lat / C|3")
	expect(t, two, opt, `error: N/Z gives "name, lat", O gives "name, owner"`)
	expect(t, two, table.Options{Sheet: "N/Z"}, "name|lat / A|1 / C|3")
	expect(t, two, table.Options{Sheet: "o"}, "name|owner / B|X")
	expect(t, two, table.Options{Sheet: "P"}, `error: no sheet "P"`)
}

func TestHiddenPartsNeedAYes(t *testing.T) {
	data := book(t, func(f *excelize.File) []error {
		return []error{f.SetRowVisible("S", 3, false), f.SetColVisible("S", "B", false), f.SetSheetVisible("H", false)}
	}, "S: name|owner / A|X / B|Y", "H: name|owner / C|Z")
	got := expect(t, data, table.Options{}, "name|owner / A| # 3 hidden")
	if !got.Columns[1].Hidden || !got.Sheets[1].Hidden || got.Sheets[1].Used {
		t.Errorf("the columns are %v and the sheets %v", got.Columns, got.Sheets)
	}
	expect(t, data, table.Options{Sheet: "H"}, "error: is hidden")
	expect(t, data, table.Options{Hidden: true}, "name|owner / A|X / B|Y / C|Z")
}

// rawBook wraps the XML of a sheet's rows and of shared strings.
func rawBook(rows, shared string) []byte {
	return tabletest.Zip(map[string]string{
		"xl/workbook.xml": `<x:workbook><x:sheet name="S" r:id="a"/></x:workbook>`,
		"xl/_rels/workbook.xml.rels": `<Relationships><Relationship Id="a" Type="x/worksheet" Target="/xl/s.xml"/>` +
			`<Relationship Id="b" Type="x/sharedStrings" Target="Shared.xml"/></Relationships>`,
		"xl/s.xml":      "<worksheet><sheetData>" + rows + "</sheetData></worksheet>",
		"xl/shared.xml": "<sst>" + shared + "</sst>",
	})
}

func TestCellsWithoutAValueAreListed(t *testing.T) {
	const text = `<c t="s"><v>0</v></c>`
	const shared = `<si><r><t>月</t></r><r><t>見</t></r><rPh><t>ツキミ</t></rPh></si>`
	got := expect(t, rawBook(`<row>`+strings.Repeat(text, 4)+`</row><row>`+text+
		`<c t="e"><v>#N/A</v></c><c><f>A1*2</f><v/></c><c t="str"><f>""</f><v></v></c></row>`, shared),
		table.Options{}, "月見|月見 (2)|月見 (3)|月見 (4) / 月見|||")
	if diff := cmp.Diff([]table.CellError{{2, "S", 1, "#N/A"}, {2, "S", 2, "=A1*2"}}, got.Errors); diff != "" {
		t.Errorf("Errors differ (-want +got):\n%s", diff)
	}
}

func TestDamagedWorkbooks(t *testing.T) {
	testenv.Variant(t)
	whole := rawBook(`<row><c><v>1</v></c></row>`, "")
	expect(t, whole[:len(whole)/2], table.Options{}, "error: cut short")
	expect(t, rawBook(`<row><c><v>1</v></c>`, ""), table.Options{}, "error: damaged")
	expect(t, rawBook(`<row><c t="s"><v>1</v></c></row>`, ""), table.Options{}, "error: damaged")
	expect(t, rawBook(strings.Repeat(`<row><c t="s"><v>0</v></c></row>`, 300), "<si><t>"+strings.Repeat("x", 1<<20)+"</t></si>"),
		table.Options{}, "error: more text than the limit")
}

func TestOpenDocument(t *testing.T) {
	const styles = `<date-style name="N1"><year/><month/></date-style><style name="c1" data-style-name="N1"/>` +
		`<style name="t2"><table-properties display="false"/></style>`
	const head = `<table-row><table-cell><p>a</p></table-cell><table-cell><p>b</p></table-cell>` +
		`<table-cell number-columns-repeated="16382"/></table-row>`
	const padding = `<table-row number-rows-repeated="1048570"><table-cell number-columns-repeated="16384"/></table-row>`
	for _, tc := range []struct{ rows, want string }{
		{`<table-row number-rows-repeated="2"><table-cell number-columns-repeated="2" value-type="float" value="1E-3"/></table-row>`,
			"a|b / 0.001|0.001 / 0.001|0.001"},
		{`<table-row><table-cell value-type="date" date-value="2023-04-03" style-name="c1"/>` +
			`<table-cell value-type="date" date-value="2023-04-03T10:30:00"/></table-row>`, "a|b / 2023-04|2023-04-03T10:30:00"},
		{`<table-row><table-cell value-type="float" value="42"><p>00042</p></table-cell>` +
			`<table-cell><annotation><p>no</p></annotation><p>x<s c="2"/><span>y</span></p><p>z</p></table-cell></table-row>`, "a|b / 00042|x  y\nz"},
		{`<table-row><table-cell number-rows-spanned="2"><p>X</p></table-cell><table-cell value-type="boolean" boolean-value="true"/></table-row>` +
			`<table-row><covered-table-cell/><table-cell value-type="time" time-value="PT10H30M00S"/></table-row>`, "a|b / X|true / X|10:30:00"},
		{`<table-row visibility="filter"><table-cell><p>X</p></table-cell></table-row>` +
			`<table-row><table-cell><p>Y</p></table-cell><table-cell o:value-type="string" c:value-type="error"><p>#N/A</p></table-cell></table-row>`,
			"a|b / Y| # 2 hidden"},
		{`<table-row number-rows-repeated="999999999"><table-cell><p>X</p></table-cell></table-row>`, "error: more rows than the limit"},
		{`<table-row><table-cell number-columns-repeated="999999999"><p>X</p></table-cell></table-row>`, "error: more columns than the limit"},
	} {
		tables := `<table name="S">` + head + tc.rows + padding + `</table><table name="H" style-name="t2">` + head + head + `</table>`
		expect(t, tabletest.OpenDocument(styles, tables), table.Options{}, tc.want)
	}
}

func TestMergeCopiesNoHiddenCell(t *testing.T) {
	file := book(t, func(f *excelize.File) []error {
		return append(merged("B2:B3", "C4:D4")(f), f.SetRowVisible("S", 2, false), f.SetColVisible("S", "C", false))
	}, "S: name|purpose|note|office / Gate|SECRET|x|Tax / Lock||y|Tax / Quay|Counts|SECRET|")
	if got := outline(read(t, file, table.Options{})); strings.Contains(got, "SECRET") || !strings.Contains(got, "Quay") {
		t.Errorf("the table is %q", got)
	}
	if got := outline(read(t, file, table.Options{Hidden: true})); strings.Count(got, "SECRET") != 4 {
		t.Errorf("with its hidden cells, the table is %q", got)
	}
}

func TestEmptyRowsAtTheEndCountAsLines(t *testing.T) {
	testenv.Variant(t)
	// Each file is cut off after its rows, which a reader that stops at the limit never sees.
	const tooMany = 2_000_001
	const want = "error: more lines than the limit of 2000000"
	expect(t, rawBook(`<row><c><v>1</v></c></row>`+strings.Repeat(`<row/>`, tooMany)+"<", ""), table.Options{}, want)
	expect(t, tabletest.Zip(map[string]string{
		"mimetype":    "application/vnd.oasis.opendocument.spreadsheet",
		"content.xml": `<spreadsheet><table name="S">` + strings.Repeat(`<table-row/>`, tooMany),
	}), table.Options{}, want)
}
