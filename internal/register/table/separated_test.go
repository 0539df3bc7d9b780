package table_test

import (
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/register/table"
)

func TestSeparatedText(t *testing.T) {
	const two = "name,cameras\nA,2\nB,3\n"
	const twoRead = "name|cameras / A|2 / B|3"
	for _, tc := range []struct{ name, text, want string }{
		{"decimal commas are no separator", "a;b\n52,1;4,9\n52,2;4,8", "a|b / 52,1|4,9 / 52,2|4,8"},
		{"a comma in a head is no separator", "a, b;c\nx;1,5\ny;2", "a, b|c / x|1,5 / y|2"},
		{"a separator under which a quote stays open", "a\tx;y\n\t\"b\nc\"\t\nd\te", "a|x;y / |b\nc / d|e"},
		{"one column", "name\nA; B\nC\n", "name / A; B / C"},
		{"one column keeps its commas", "name\nMill Lane, north\nC\nD\n", "name / Mill Lane, north / C / D"},
		{"a comma in the last line", "x\nA, B", "x / A, B"},
		{"one column below a title", "Cameras 2026\n\nname\nA\n", "name / A # 1 title # 2 empty"},
		{"a sep line", "sep=|\r\na|b,c\r\n1|2,3", "a|b,c / 1|2,3 # 1 title"},
		{"a head in brackets is no JSON", "[id],name\n1,A", "[id]|name / 1|A"},
		{"a head in angles is no XML", "<id>,name\n1,A", "<id>|name / 1|A"},
		{"ragged rows", "name,lat\nA\nB,1,x", "name|lat|column 3 / A|| / B|1|x"},
		{"empty and repeated heads", "Name,,Name,Name (2)\n1,2,3,4", "Name|column 2|Name (3)|Name (2) / 1|2|3|4"},
		{"a head on two lines", "\"first\nname\",lat\nA,1", "first name|lat / A|1"},
		{"spaces around quotes", "name, lat\n \"A, B\" , 1", "name|lat / A, B|1"},
		{"a stray quote", "name,lat\n5\" pole,1\n6\" pole,2", "name|lat / 5\" pole|1 / 6\" pole|2"},
		{"a quoted word", "name,lat\n\"Old\" Market,1\nB,2", "name|lat / \"Old\" Market|1 / B|2"},
		{"quotes that are not doubled", "name,lat\n\"The \"Old\" Market\",1", "name|lat / The \"Old\" Market|1"},
		{"half a file", two + "\"C,4\nD,5", "error: line 4"},
		{"an open quote does not swallow rows", "name,lat\n\"A,1\nB,2\n\"C\",3", "error: line 2"},
		{"half a file with semicolons", "name;lat\nA;1\nB;\"2", "error: line 3"},
		{"nothing", " \n", "error: empty"},
		{"only separators", ",,\n,,\n", "error: empty"},
		{"only a header", "name,lat\n", "name|lat"},
		{"the end mark of DOS", two + "\x1a", twoRead},

		{"titles", "Cameras, all of them\nExported:,2026-01-01\n\nname,lat,lon\nA,1,2", "name|lat|lon / A|1|2 # 1 title # 2 title # 3 empty"},
		{"a title with a known word", "Owner,Council\n\nname,lat\nA,1", "name|lat / A|1 # 1 title # 2 empty"},
		{"a title above unknown heads", "Register\nx,y\nA,B", "x|y / A|B # 1 title"},
		{"a row with a known word is a row", "x,y\nA,B\ncamera,C\nD,E", "x|y / A|B / camera|C / D|E"},
		{"two rows of heads", "id,Position,\n,lat,lon\n1,2,3", "id|lat|lon / 1|2|3 # 1 title"},
		{"units", "name,lat\n,degrees\nA,1", "name|lat / A|1 # 2 units"},
		{"dashes for units", "name,lat\n,-\nA,1", "name|lat / A|1 # 2 units"},
		{"a fence", "```csv\n" + two + "```", twoRead + " # 1 title # 5 footnote"},
		{"a run of zero bytes", two + "C\x00\x00,4\n" + strings.Repeat("D,5\n", 20), "error: line 4"},
		{"a name in brackets is no unit", "name,lat\n(unnamed),\nA,1", "name|lat / (unnamed)| / A|1"},
		{"pages", two + "\n\ufeff\"name\",cameras\nC,4", twoRead + " / C|4 # 4 empty # 5 header"},
		{"pages with titles", "List\n" + two + "List\n" + two, twoRead + " / A|2 / B|3 # 1 title # 5 title # 6 header"},
		{"a footnote", two + "\nSource: the council", twoRead + " # 4 empty # 5 footnote"},
		{"a last row with only a name", two + "\nMill Lane\n", twoRead + " / Mill Lane| # 4 empty"},

		{"a total and a note", two + "Total,5\n* counted in May", twoRead + " # 4 total # 5 footnote"},
		{"subtotals", two + "Subtotal,5\nC,1\nD,1\nSubtotal,2\nTotal,7", twoRead + " / C|1 / D|1 # 4 total # 7 total # 8 total"},
		{"a total above the rows", "name,cameras\nTotal,5\nA,2\nB,3", twoRead + " # 2 total"},
		{"a total that names its column", two + "Total cameras,5", twoRead + " # 4 total"},
		{"a count of the rows", two + "Total: 2 places", twoRead + " # 4 total"},
		{"a count of the rows in a cell of its own", two + "Summe,2 Systeme", twoRead + " # 4 total"},
		{"a total in Arabic digits", two + "المجموع,٥", twoRead + " # 4 total"},
		{"a street is no total", two + "Total Station Road,5", twoRead + " / Total Station Road|5"},
		{"a station is no total", two + "Total,1", twoRead + " / Total|1"},
		{"a station with a point", "name,n,lat,lon\nA,1,52.1,4.9\nTotal,1,52.2,4.8", "name|n|lat|lon / A|1|52.1|4.9 / Total|1|52.2|4.8"},
		{"a station at the same point", "name,lat,lon\nA,52.1,4.9\nTotal,52.1,4.9", "name|lat|lon / A|52.1|4.9 / Total|52.1|4.9"},
		{"a station on a grid", "name,x,y,z\nA,435700,387100,old\nTotal,435900,387200,", "name|x|y|z / A|435700|387100|old / Total|435900|387200|"},
		{"a system named Total", "name,status\nA,in use\nTotal,in use", "name|status / A|in use / Total|in use"},
	} {
		t.Run(tc.name, func(t *testing.T) { expect(t, []byte(tc.text), table.Options{Known: known}, tc.want) })
	}
	for _, word := range []string{
		"المجموع", "الإجمالي", "Grand Total", "Totales", "Total général", "合計", "합 계", "계", "Totaal", "总计", "Summe", "Gesamt:", "Total geral",
	} {
		expect(t, []byte(two+word+",5"), table.Options{}, twoRead+" # 4 total")
	}
}

func TestLinesCountThoseInsideCells(t *testing.T) {
	got := read(t, []byte("name,days\r\n,(days)\r\n\"A\r\nB\",1\r\nC,2"), table.Options{})
	if a, c := got.Rows[0], got.Rows[1]; a.Line != 3 || c.Line != 5 || a.Cell(0) != "A\nB" || got.Columns[1].Unit != "(days)" {
		t.Errorf("Read gave the lines %d and %d, the cell %q and the columns %v", a.Line, c.Line, a.Cell(0), got.Columns)
	}
}

func TestHeaderRowOverrules(t *testing.T) {
	text := []byte("name;lat\nx;y\n1;2")
	expect(t, text, table.Options{HeaderRow: 2, Known: known}, "x|y / 1|2 # 1 title")
	expect(t, text, table.Options{HeaderRow: 9}, "error: line 9")
}
