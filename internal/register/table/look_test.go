package table_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/testkit/tabletest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// expectLooks compares the looks of all rows, which want parts by "|".
func expectLooks(t *testing.T, name string, data []byte, opt table.Options, want string) {
	t.Helper()
	var looks []string
	for _, row := range read(t, data, opt).Rows {
		looks = append(looks, row.Look())
	}
	if got := strings.Join(looks, "|"); got != want {
		t.Errorf("%s: the looks are %q, want %q", name, got, want)
	}
}

func filled(rgb string) *excelize.Style {
	return &excelize.Style{Fill: excelize.Fill{Type: "pattern", Pattern: 1, Color: []string{rgb}}}
}

var testStyles = map[string]*excelize.Style{
	"red": filled("FF0000"), "yellow": filled("FFFF00"), "white": filled("FFFFFF"),
	"struck":    {Font: &excelize.Font{Strike: true}},
	"bold":      {Font: &excelize.Font{Bold: true}},
	"blacktext": {Font: &excelize.Font{Color: "000000"}},
	"redtext":   {Font: &excelize.Font{Color: "FF0000"}},
	"greentext": {Font: &excelize.Font{Color: "008000"}},
	"bluetext":  {Font: &excelize.Font{Color: "0000FF"}},
	"accent":    {Font: &excelize.Font{ColorTheme: new(5)}},
	"linktext":  {Font: &excelize.Font{Color: "1155CC", Underline: "single"}},
}

// applyStep does a step such as "red=A2:B2", "red=2" for a row, "red=B" for a column, or "link=A2".
func applyStep(f *excelize.File, step string) error {
	what, place, _ := strings.Cut(step, "=")
	from, to, isRange := strings.Cut(place, ":")
	if !isRange {
		to = from
	}

	switch what {
	case "link":
		return f.SetCellHyperLink("S", from, "mailto:desk@town.example", "External")
	case "merge":
		return f.MergeCell("S", from, to)
	case "hide":
		return f.SetColVisible("S", from, false)
	case "comment":
		return f.AddComment("S", excelize.Comment{Cell: from, Text: "ask first"})
	case "run":
		return f.SetCellRichText("S", from, []excelize.RichTextRun{{Text: "new "}, {Text: "old", Font: &excelize.Font{Strike: true, Color: "FF0000"}}})
	}

	id, err := f.NewStyle(testStyles[what])
	switch {
	case err != nil:
		return err
	case len(place) > 1:
		return f.SetCellStyle("S", from, to, id)
	case place >= "A":
		return f.SetColStyle("S", place, id)
	}
	return f.SetRowStyle("S", int(place[0]-'0'), int(place[0]-'0'), id)
}

func paintedBook(t *testing.T, steps string, sheets ...string) []byte {
	return book(t, func(f *excelize.File) (errs []error) {
		for step := range strings.FieldsSeq(steps) {
			errs = append(errs, applyStep(f, step))
		}
		return errs
	}, sheets...)
}

const (
	lookSheet   = "S: name|owner|note|idle / A|X|p / B|Y| / C|Z|q"
	sparseSheet = "S: name|note / A|p / B| / C|"
	turnedSheet = "S: name|A|B|C / owner|X|Y|Z"
)

var lookCases = []struct{ name, sheet, steps, want string }{
	{"a filled row", lookSheet, "red=A3:D3", "|#FF0000|"},
	{"a row's style", lookSheet, "red=3", "|#FF0000|"},
	{"single cells", lookSheet, "yellow=A2 redtext=B2 red=A3 struck=B3", "#FF0000 #FFFF00|#FF0000 struck|"},
	{"another order", lookSheet, "yellow=A2 red=B2 red=A4 yellow=B4", "#FF0000 #FFFF00||#FF0000 #FFFF00"},
	{"a run", lookSheet, "run=B4", "||#FF0000 struck"},
	{"a theme's colour", lookSheet, "accent=A2", "#ED7D31||"},
	{"no colours", lookSheet, "white=A2 blacktext=A3 bold=A4", "||"},
	{"the header", lookSheet, "red=1", "||"},
	{"a shaded column", lookSheet, "yellow=B", "||"},
	{"a shaded column with a gap", lookSheet, "yellow=C2 yellow=C4", "||"},
	{"a table in one colour", lookSheet, "greentext=A2:B4 greentext=C2 greentext=C4", "||"},
	{"a red row and a red column", lookSheet, "red=B red=A3:C3", "|#FF0000|"},
	{"a strike in a shaded table", lookSheet, "yellow=A2:A4 struck=B2", "struck||"},
	{"an empty cell's fill", lookSheet, "yellow=D3", "|#FFFF00|"},
	{"an empty cell's font", lookSheet, "struck=C3 redtext=D3", "||"},
	{"a mark beside the table", lookSheet, "yellow=E4", "||#FFFF00"},
	{"links", lookSheet, "linktext=A2 bluetext=B3 link=B3", "||"},
	{"a link in a green table", lookSheet, "greentext=A2:C4 linktext=B3 link=B3", "||"},
	{"a red link", lookSheet, "red=A2 link=A2", "#FF0000||"},
	{"blue without a link", lookSheet, "bluetext=B3", "|#0000FF|"},
	{"a merged range", lookSheet, "merge=B2:B3 red=B2", "#FF0000|#FF0000|"},
	{"a merge in a shaded column", lookSheet, "merge=B2:B3 red=B2 red=B4", "||"},
	{"a hidden column", lookSheet, "red=B2 hide=B yellow=C4", "||#FFFF00"},
	{"a column's only text", sparseSheet, "redtext=B2", "#FF0000||"},
	{"the only text of a styled column", sparseSheet, "redtext=B", "||"},
	{"the only text in the table's colour", sparseSheet, "redtext=A2:A4 redtext=B2", "||"},
	{"one row", "S: name|owner / A|X", "red=A2", ""},
	{"a turned record", turnedSheet, "red=C struck=D2", "|#FF0000|struck"},
	{"a turned field", turnedSheet, "yellow=2 red=A", "||"},
}

func TestLooks(t *testing.T) {
	for _, tc := range lookCases {
		expectLooks(t, tc.name, paintedBook(t, tc.steps, tc.sheet), table.Options{Turned: tc.sheet == turnedSheet}, tc.want)
	}

	joined := paintedBook(t, "red=A2:B2", "S: name|owner / A|X", "N: owner|name / Y|B")
	expectLooks(t, "two sheets", joined, table.Options{}, "#FF0000|")
	wide := paintedBook(t, "red=C2:C3 struck=D3", "S: name|idle|owner|note"+strings.Repeat("|x", table.MaxColumns)+" / A||X|p / B||Y|q")
	expectLooks(t, "dropped columns", wide, table.Options{}, "|struck")
	expectLooks(t, "text", []byte("name\nA\nB\n"), table.Options{}, "|")
}

func TestLooksAndCommentsAsLibreOfficeSavesThem(t *testing.T) {
	testenv.Long(t)
	books := map[string]string{"comment.xlsx": string(paintedBook(t, "comment=C3", lookSheet))}
	names := []string{"comment.xlsx"}
	for i, tc := range lookCases {
		name := fmt.Sprint(i, ".xlsx")
		books[name] = string(paintedBook(t, tc.steps, tc.sheet))
		names = append(names, name)
	}

	for _, format := range []string{"ods", "xlsx"} {
		out := t.TempDir()
		runPeer(t, "libreoffice", books, "soffice", append([]string{"--headless", "--convert-to", format, "--outdir", out}, names...)...)
		files := load(t, out+"/*")
		for i, tc := range lookCases {
			data := []byte(files[fmt.Sprint(i, ".", format)])
			expectLooks(t, tc.name+" in "+format, data, table.Options{Turned: tc.sheet == turnedSheet}, tc.want)
		}
		expectComments(t, []byte(files["comment."+format]), table.Options{}, 3)
	}
}

// linkedBook wraps the XML of a sheet and its styles, and adds further parts.
func linkedBook(sheet, styles string, parts map[string]string) []byte {
	parts["xl/workbook.xml"] = `<workbook><sheet name="S" id="a"/></workbook>`
	parts["xl/_rels/workbook.xml.rels"] = `<Relationships><Relationship Id="a" Type="x/worksheet" Target="s.xml"/>` +
		`<Relationship Id="b" Type="x/styles" Target="styles.xml"/><Relationship Id="c" Type="x/theme" Target="theme.xml"/></Relationships>`
	parts["xl/s.xml"] = "<worksheet>" + sheet + "</worksheet>"
	parts["xl/styles.xml"] = "<styleSheet>" + styles + "</styleSheet>"
	return tabletest.Zip(parts)
}

const plainRow = `<row><c t="inlineStr"><is><t>name</t></is></c></row><row><c><v>1</v></c></row>`

func TestColoursOfXLSX(t *testing.T) {
	const theme = `<theme><clrScheme><dk1><sysClr val="windowText" lastClr="111111"/></dk1><dk2><srgbClr val="123456"/></dk2>` +
		`<accent1><srgbClr val="4472C4"/></accent1></clrScheme><clrScheme><dk2><srgbClr val="999999"/></dk2></clrScheme></theme>`
	const styled = `<row><c s="1"><v>2</v></c></row>`
	solid := func(colour string) string {
		return `<patternFill patternType="solid"><fgColor ` + colour + `/></patternFill>`
	}

	for _, tc := range []struct{ font, fill, row, want string }{
		{`<color theme="1"/><strike val="0"/>`, solid(`theme="0"`), styled, ""},
		{`<color indexed="64"/>`, `<patternFill patternType="none"><fgColor rgb="FFFF0000"/></patternFill>`, styled, ""},
		{`<color theme="10"/>`, solid(`indexed="65"`), styled, ""},
		{`<color theme="3"/>`, "", styled, "#123456"},
		{`<color rgb="00ff0000"/>`, "", styled, "#FF0000"},
		{`<color theme="0"/>`, "", styled, "#FFFFFF"},
		{`<color indexed="0"/>`, solid(`indexed="13"`), styled, "#ABCDEF #FFFF00"},
		{"", solid(`theme="0" tint="-0.14999847407452621"`), styled, "#D9D9D9"},
		{"", solid(`theme="4" tint="0.59999389629810485"`), styled, "#B4C7E7"},
		{"", solid(`theme="200" tint="NaN" indexed="-1"`), styled, ""},
		{"", `<patternFill patternType="gray125"/>`, styled, "#000000"},
		{"", `<gradientFill><stop><color theme="0"/></stop><stop><color rgb="FF00FF00"/></stop></gradientFill>`, styled, "#00FF00"},
		{`<strike/>`, "", `<row s="1" customFormat="1"><c><v>2</v></c></row>`, "struck"},
		{`<strike/>`, "", `<row s="1"><c><v>2</v></c><c s="-1"/><c s="99"/></row>`, ""},
		{`<strike/>`, "", `<row><c s="1" t="inlineStr"><is><r><rPr><color indexed="2"/></rPr><t>a</t></r></is></c></row>`, "#FF0000"},
		{"", "", `<row><c t="inlineStr"><is><r><t>a</t></r><r><rPr><strike/></rPr><t> </t></r></is></c></row>`, ""},
		{`<color rgb="FF0000FF"/>`, "", `<row><c s="1" t="str"><f>HYPERLINK(B1)</f><v>a</v></c></row>`, ""},
	} {
		styles := `<fonts><font/><font>` + tc.font + `</font></fonts><fills><fill/><fill>` + tc.fill + `</fill></fills>` +
			`<borders><border><left><color rgb="FF00FFFF"/></left></border></borders><cellXfs><xf/><xf fontId="1" fillId="1"/></cellXfs>` +
			`<dxfs><dxf><font><strike/></font></dxf></dxfs><colors><indexedColors><rgbColor rgb="00ABCDEF"/></indexedColors></colors>`
		data := linkedBook(plainRow+tc.row, styles, map[string]string{"xl/theme.xml": theme})
		expectLooks(t, tc.font+tc.fill+tc.row, data, table.Options{}, "|"+tc.want)
	}
}

const odsStyles = `<style name="red" family="table-cell"><table-cell-properties background-color="#ff0000"/>` +
	`<text-properties text-line-through-style="solid"/></style>` +
	`<style name="child" family="table-cell" parent-style-name="red"/>` +
	`<style name="clear" family="table-cell" parent-style-name="red"><table-cell-properties background-color="transparent"/>` +
	`<text-properties text-line-through-style="none" color="#00ff00" use-window-font-color="true"/></style>` +
	`<style name="circle" family="table-cell" parent-style-name="circle"/>` +
	`<number-style name="N"><text-properties color="#ff0000"/></number-style>` +
	`<style name="red" family="text"><text-properties color="#aa0000"/></style>` +
	`<style name="yellow" family="table-row"><table-row-properties background-color="#ffff00"/></style>`

func TestColoursOfODS(t *testing.T) {
	const top = `<table name="S"><table-row><table-cell><p>name</p></table-cell></table-row><table-row><table-cell><p>A</p></table-cell></table-row>`
	for _, tc := range []struct{ row, want string }{
		{`<table-row number-rows-repeated="2"><table-cell style-name="child"><p>B</p></table-cell>`, "#FF0000 struck|#FF0000 struck"},
		{`<table-row><table-cell style-name="clear"><p>B</p></table-cell>`, ""},
		{`<table-row><table-cell style-name="circle"><p>B</p></table-cell>`, ""},
		{`<table-row default-cell-style-name="red"><table-cell value-type="float" value="1"/>`, "#FF0000 struck"},
		{`<table-row style-name="yellow"><table-cell><p>B<s/><span style-name="red">C</span></p></table-cell>`, "#AA0000 #FFFF00"},
		{`<table-row><table-cell><annotation><p><span style-name="red">C</span></p></annotation><p>B</p></table-cell>`, ""},
	} {
		expectLooks(t, tc.row, tabletest.OpenDocument(odsStyles, top+tc.row+"</table-row></table>"), table.Options{}, "|"+tc.want)
	}
}

func TestABillionPaintedCellsAreNotVisited(t *testing.T) {
	testenv.Variant(t)
	const rest = `<table-cell style-name="red" number-columns-repeated="999999999"/></table-row>`
	data := tabletest.OpenDocument(odsStyles, `<table name="S">`+
		`<table-row><table-cell number-columns-repeated="2000"><p>name</p></table-cell></table-row>`+
		`<table-row><table-cell style-name="red"><p>A</p></table-cell>`+rest+
		`<table-row number-rows-repeated="499999"><table-cell><p>B</p></table-cell>`+rest+
		`<table-row number-rows-repeated="999999999">`+rest+`</table>`)
	expectLooks(t, "a large sheet", data, table.Options{}, "#FF0000 struck"+strings.Repeat("|", 499_999))
}

func expectComments(t *testing.T, data []byte, opt table.Options, lines ...int) {
	t.Helper()
	var want []table.Comment
	for _, line := range lines {
		want = append(want, table.Comment{Line: line, Sheet: "S"})
	}
	if got := read(t, data, opt).Comments; !slices.Equal(got, want) {
		t.Errorf("Comments = %v, want %v", got, want)
	}
}

func TestComments(t *testing.T) {
	expectComments(t, paintedBook(t, "comment=C3", lookSheet), table.Options{}, 3)
	expectComments(t, paintedBook(t, "comment=D2", turnedSheet), table.Options{Turned: true}, 4)

	threaded := linkedBook(plainRow, "", map[string]string{
		"xl/_rels/s.xml.rels": `<Relationships><Relationship Id="a" Type="x/comments" Target="old.xml"/>` +
			`<Relationship Id="b" Type="x/threadedComment" Target="new.xml"/></Relationships>`,
		"xl/old.xml": `<comments><comment ref="A2"/></comments>`,
		"xl/new.xml": `<ThreadedComments><threadedComment ref="A1"/><threadedComment ref="A2"/><threadedComment ref="A1"/></ThreadedComments>`,
	})
	expectComments(t, threaded, table.Options{}, 1, 2)

	ods := tabletest.OpenDocument("", `<table name="S"><table-row><table-cell><p>name</p></table-cell></table-row>`+
		`<table-row number-rows-repeated="2"><table-cell><p>A</p></table-cell><table-cell><annotation/></table-cell></table-row></table>`)
	expectComments(t, ods, table.Options{}, 2, 3)
}
