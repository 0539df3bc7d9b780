package table_test

import (
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/cityproof/cityproof/internal/register/geopackage"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/testkit/tabletest"
)

// FuzzRead holds every table to what the API promises. It also puts the bytes inside workbooks,
// since a changed zip file only fails its checksum.
func FuzzRead(f *testing.F) {
	for _, data := range tabletest.Forms([]string{"name", "위도"}, [][]string{{"A, \"B\"", "1.5"}, {"Total", "1.5"}}) {
		f.Add(data)
	}
	for _, text := range []string{
		"Title\n\nname;;lat\n;(m);°\nCaf\xe9;1\nTotal;1\n* note",
		`{"total":3,"rows":[{"g":[{"a":[1]},null],"at":{"type":"MultiPolygon","coordinates":[[[[1,2]]]]}},{"g":[]}]}`,
		`<kml><Placemark><Polygon><coordinates>1,2 3,4</coordinates></Polygon></Placemark></kml>`,
		`<col min="1" max="1" hidden="1"/><row r="2"><c r="B2" t="s"><v>0</v></c></row><row><c><f>1</f></c><c><v>1</v></c></row><mergeCell ref="B2:C3"/>`,
		`<table><table-row number-rows-repeated="2"><table-cell number-columns-spanned="2"><p>a<s/></p></table-cell></table-row></table>`,
	} {
		f.Add([]byte(text))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		files := [][]byte{data}
		if text := string(data); strings.Contains(text, "<row") {
			files = append(files, rawBook(text, "<si><t>name</t></si>"))
		} else if strings.Contains(text, "<table") {
			files = append(files, tabletest.OpenDocument("", text))
		}
		for _, file := range files {
			readAny(t, file)
		}
	})
}

func checkPromises(t *testing.T, got *table.Table) {
	for col, c := range got.Columns {
		if c.Head == "" || strings.ContainsAny(c.Head, "\r\n") || !utf8.ValidString(c.Head) || got.Column(c.Head) != col {
			t.Fatalf("column %d has the head %q", col, c.Head)
		}
	}
	for _, r := range got.Rows {
		for col, cell := range r.All() {
			if col >= len(got.Columns) || cell != r.Cell(col) || cell != strings.TrimSpace(cell) || !utf8.ValidString(cell) {
				t.Fatalf("line %d has %q in column %d of %d", r.Line, cell, col, len(got.Columns))
			}
		}
	}
	for _, e := range got.Errors {
		if e.Column < 0 || e.Column >= len(got.Columns) {
			t.Fatalf("an error is in column %d of %d", e.Column, len(got.Columns))
		}
	}
}

func readAny(t *testing.T, data []byte) {
	if got, err := table.Read(data, table.Options{Known: known, ReadGeoPackage: geopackage.Read}); err == nil {
		checkPromises(t, got)
	}
}

// fuzzPatches writes over a part of a file. Inserted bytes would only move all its offsets.
func fuzzPatches(f *testing.F, name string) {
	file := fixture(f, name)
	for at := 0; at < len(file); at += 256 {
		f.Add(uint(at), []byte{0xff})
	}
	f.Fuzz(func(t *testing.T, at uint, patch []byte) {
		data := slices.Clone(file)
		copy(data[at%uint(len(data)):], patch)
		readAny(t, data)
	})
}

func FuzzOldWorkbook(f *testing.F) { fuzzPatches(f, "book.xls") }
func FuzzGeoPackage(f *testing.F)  { fuzzPatches(f, "poles.gpkg") }

func FuzzShapefile(f *testing.F) {
	parts := load(f, "testdata/poles.???")
	shp := parts["poles.shp"]
	ring := "\x00\x00\x00\x03\x00\x00\x00\x30\x05\x00\x00\x00" + shp[36:68] + "\x01\x00\x00\x00\x03\x00\x00\x00\x00\x00\x00\x00" + shp[36:84]
	f.Add(shp, parts["poles.shx"], parts["poles.dbf"], parts["poles.cpg"])
	f.Add(shp[:156]+ring, "", parts["poles.dbf"], "852")
	f.Fuzz(func(t *testing.T, shapes, index, rows, page string) {
		readAny(t, tabletest.Zip(map[string]string{"a.shp": shapes, "a.shx": index, "a.dbf": rows, "a.cpg": page}))
	})
}

func FuzzDescription(f *testing.F) {
	f.Add("<table><tr><th>a<th>b<tr><td>c<br>&amp;<td><table><tr><td>d<td>e</table>")
	f.Fuzz(func(t *testing.T, html string) { readAny(t, placemark("<![CDATA["+html+"]]>")) })
}
