package table_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/testkit/tabletest"
)

func TestSignsOfMoreRowsCountWhereverTheyStandAroundTheList(t *testing.T) {
	const rows = `[{"name": "a"}, {"name": "b"}]`
	for sign, wantsMore := range map[string]bool{
		`"@iot.nextLink": "/p?$skip=2"`: true, `"@iot.count": 3`: true, `"@odata.count": 3`: true, `"poles@iot.nextLink": "/p?$skip=2"`: true,
		`"hydra:view": {"hydra:next": "/p?page=2"}`: true, `"view": {"next": "/p?page=2"}`: true, `"hydra:totalItems": 3`: true,
		`"totalCount": "3"`: true, `"list_total_count": 3`: true, `"header": {"totCnt": 3}`: true, `"total_poles": 3`: true,
		`"itemCount": 2, "next": "/p?page=2"`: true,

		`"@iot.count": 2`: false, `"totalCount": 2, "next": "/p?page=2"`: false, `"total_bytes": 900`: false, `"total_lenses": 5`: false,
		`"budget": {"total": 900}`: false, `"next_review": "2030/01/01"`: false, `"hydra:view": {"hydra:last": "/p?page=1"}`: false,
	} {
		for _, shape := range []string{
			`{%s, "poles": %s}`, `{"reply": {%s, "poles": %s}}`, `{"reply": {%s, "body": {"poles": %s}}}`, `{%s, "reply": {"body": {"poles": %s}}}`,
		} {
			text := fmt.Sprintf(shape, sign, rows)
			got, err := table.Read([]byte(text), table.Options{})
			if err != nil || len(got.Rows) != 2 || (got.More != nil) != wantsMore {
				t.Errorf("Read(%s) = %+v, %v; want 2 rows, and more: %v", text, got, err, wantsMore)
			}
		}
	}
}

func TestFoldersOfAMapAreAColumn(t *testing.T) {
	place := func(name string) string { return "<Placemark><name>" + name + "</name></Placemark>" }
	folder := func(name, content string) string { return "<Folder><name>" + name + "</name>" + content + "</Folder>" }
	for content, want := range map[string]string{
		"<name>Map</name>" + folder("Cameras", place("a")+folder("Old", place("b"))+place("c")) + place("d"): "name|folder / a|Cameras / b|Cameras / Old / c|Cameras / d|",
		folder("Cameras", place("a")) + folder("Posts", place("b")):                                          "name|folder / a|Cameras / b|Posts",
		"<name>Map</name><Document><name>Posts</name>" + place("a") + "</Document>":                          "name|folder / a|Posts",
		folder("Cameras", place("a")+place("b")):                                                             "name / a / b",
		"<name>Map</name>" + place("a"):                                                                      "name / a",
	} {
		expect(t, []byte("<kml><Document>"+content+"</Document></kml>"), table.Options{}, want)
	}
}

func TestOnlyFilledColumnsCountTowardsTheLimit(t *testing.T) {
	const width = table.MaxColumns + 100
	sheetOf := func(filled func(col int) bool) (text, ods []byte) {
		var heads, cells []string
		for col := range width {
			heads, cells = append(heads, fmt.Sprint("Column", col)), append(cells, "")
			if filled(col) {
				cells[col] = fmt.Sprint("x", col)
			}
		}
		row := func(texts []string) string {
			return "<table-row><table-cell><p>" + strings.Join(texts, "</p></table-cell><table-cell><p>") + "</p></table-cell></table-row>"
		}
		return []byte(strings.Join(heads, ",") + "\n" + strings.Join(cells, ",") + "\n"), tabletest.OpenDocument("", `<table name="S">`+row(heads)+row(cells)+`</table>`)
	}
	text, ods := sheetOf(func(col int) bool { return col < 2 || col == width-1 })
	xlsx := book(t, nil, "S: "+strings.NewReplacer(",", "|", "\n", " / ").Replace(strings.TrimSpace(string(text))))
	for _, file := range [][]byte{text, ods, xlsx} {
		expect(t, file, table.Options{}, "Column0|Column1|Column2099 / x0|x1|x2099")
	}
	text, ods = sheetOf(func(col int) bool { return col <= table.MaxColumns })
	for _, file := range [][]byte{text, ods} {
		expect(t, file, table.Options{}, "error: as far as the cell BXY2")
	}
}
