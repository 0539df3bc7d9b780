package table_test

import (
	"archive/zip"
	"bytes"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/register/geopackage"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/testkit/tabletest"
)

const poles = "name|cameras|height|since|geometry / Łódź 0|2|0.25|2023-04-03|POINT (19.45 51.75) / Łódź 1|1|1.25|2023-04-03|POINT (19.45 51.75) / Mill||||"

func TestShapefile(t *testing.T) {
	type files = map[string]string
	without := func(ending string) func(files) { return func(f files) { delete(f, "poles."+ending) } }
	inDBF := func(old, new string) func(files) {
		return func(f files) { f["poles.dbf"] = strings.ReplaceAll(f["poles.dbf"], old, new) }
	}
	second := func(f files) { f["Lamps.SHP"] = "" }
	for _, tc := range []struct {
		name   string
		change func(files)
		opt    table.Options
		want   string
	}{
		{"needs no index", without("shx"), table.Options{}, poles},
		{"needs its table", without("dbf"), table.Options{}, `error: lacks "poles.dbf"`},
		{"needs a name without a .cpg", without("cpg"), table.Options{Country: "PL"}, "error: which encoding"},
		{"takes that name", without("cpg"), table.Options{Encoding: "cp1250"}, poles},
		{"is refused with a wrong .cpg", func(f files) { f["poles.cpg"] = "UTF-8" }, table.Options{}, "error: does not fit its encoding"},
		{"has the chosen page", func(f files) { f["poles.cpg"] = "UTF-8" }, table.Options{Encoding: "cp1250"}, poles},
		{"stays UTF-8 under a saved page", inDBF("\xa3\xf3d\x9f", "Aré"), table.Options{Encoding: "cp1250"}, strings.ReplaceAll(poles, "Łódź", "Aré")},
		{"loses a deleted row", inDBF(" Mill", "*Mill"), table.Options{}, strings.Replace(poles, "/ Mill||||", "# 3 empty", 1)},
		{"follows its index", func(f files) { x := f["poles.shx"]; f["poles.shx"] = x[:100] + x[116:] + x[100:116] }, table.Options{},
			strings.Replace(poles, "POINT (19.45 51.75)", "", 1) + "POINT (19.45 51.75)"},
		{"has a shape for each row", func(f files) { f["poles.shx"] = f["poles.shx"][:116] }, table.Options{}, "error: 2 shapes, but its .dbf has 3 rows"},
		{"asks for the layer", second, table.Options{}, `error: lamps gives "layer 1 of 2"`},
		{"has the named layer", second, table.Options{Sheet: "Poles"}, poles},
	} {
		t.Run(tc.name, func(t *testing.T) {
			f := load(t, "testdata/poles.???")
			tc.change(f)
			expect(t, tabletest.Zip(f), tc.opt, tc.want)
		})
	}
}

func TestGeoPackage(t *testing.T) {
	want := "fid|" + strings.NewReplacer("Łódź 0", "1|Łódź 0", "Łódź 1", "2|Łódź 1", "Mill", "3|Mill").Replace(poles)
	if got := expect(t, fixture(t, "poles.gpkg"), table.Options{}, want); got.CRS != "EPSG:4326" {
		t.Errorf("CRS = %q, want EPSG:4326", got.CRS)
	}
}

func TestADamagedGeoPackageIsRefused(t *testing.T) {
	const pageSize, leafOfTable = 512, 13
	whole := fixture(t, "poles.gpkg")
	page := bytes.Index(whole, []byte("Łódź 0")) / pageSize * pageSize
	if whole[page] != leafOfTable {
		t.Fatal("the page of the rows is not found")
	}

	for name, damage := range map[string]func(file []byte) []byte{
		"a cut in the last page":  func(file []byte) []byte { return file[:len(file)-1] },
		"a lost page":             func(file []byte) []byte { return file[:len(file)-pageSize] },
		"a page of zeros":         func(file []byte) []byte { clear(file[page : page+pageSize]); return file },
		"a row too few in a page": func(file []byte) []byte { file[page+4]--; return file },
		"a broken schema": func(file []byte) []byte {
			return bytes.ReplaceAll(file, []byte("CREATE TABLE"), []byte("CREATE TABEL"))
		},
	} {
		t.Run(name, func(t *testing.T) {
			expect(t, damage(bytes.Clone(whole)), table.Options{}, "error: the GeoPackage is damaged or cut short")
		})
	}
}

func TestOldWorkbook(t *testing.T) {
	xls := fixture(t, "book.xls")
	sameBook(t, richBook(t), xls)
	if got := read(t, xls, table.Options{}).Links; len(got) != 1 || got[0] != (table.Link{2, "S", 0, "https://town.example/a.pdf"}) {
		t.Errorf("Links = %v, want that of A2", got)
	}
	const codePage, filePass = "\x42\x00\x02\x00", "\x2f\x00\x02\x00"
	expect(t, bytes.Replace(xls, []byte(codePage), []byte(filePass), 1), table.Options{}, "error: an encrypted workbook")
}

func TestAFileThatIsCutShortLosesNoRow(t *testing.T) {
	parts := load(t, "testdata/poles.???")
	for _, name := range []string{"book.xls", "poles.gpkg", "poles.shp", "poles.shx", "poles.dbf"} {
		whole, step := fixture(t, name), 128
		file := func(size int) []byte { return whole[:size] }
		if parts[name] != "" {
			step, file = 11, func(size int) []byte {
				defer func() { parts[name] = string(whole) }()
				parts[name] = string(whole[:size])
				return tabletest.Zip(parts)
			}
		}
		want := outline(read(t, file(len(whole)), table.Options{}))
		for size := 0; size < len(whole); size += step {
			if got, err := table.Read(file(size), table.Options{ReadGeoPackage: geopackage.Read}); err == nil && outline(got) != want {
				t.Errorf("%d bytes of %s read as %.200q", size, name, outline(got))
			}
		}
	}
}

func TestALargeLayerIsRefusedBeforeItIsUnpacked(t *testing.T) {
	for _, names := range [][]string{{"a.shp", "a.dbf"}, {"a.gpkg"}} {
		var out bytes.Buffer
		z := zip.NewWriter(&out)
		for _, name := range names {
			if _, err := z.CreateRaw(&zip.FileHeader{Name: name, UncompressedSize64: uint64(table.MaxBytes/len(names) + 1)}); err != nil {
				t.Fatal(err)
			}
		}
		z.Close()
		expect(t, out.Bytes(), table.Options{}, "error: limit of 256 MiB")
	}
}

func TestAliasesAndCodedValues(t *testing.T) {
	for legend, want := range map[string]string{
		`"fieldAliases":{"A":"Location","lat":"North"}`:                                              "Location|B|lat / x|1|2 / y|3|",
		`"fields":[{"name":"A","alias":"Same"},{"name":"B","alias":"same"}]`:                         "A|B|lat / x|1|2 / y|3|",
		`"fields":[{"name":"A","alias":"B"}]`:                                                        "A|B|lat / x|1|2 / y|3|",
		`"fields":[{"name":"B","alias":null,"domain":{"codedValues":[{"code":1,"name":"Active"}]}}]`: "A|B|lat / x|Active|2 / y|3|",
	} {
		got := expect(t, []byte(`{`+legend+`,"features":[{"attributes":{"A":"x","B":1,"lat":2}},{"attributes":{"A":"y","B":3}}]}`), table.Options{Known: known}, want)
		if got.Column("A") != 0 {
			t.Errorf("with %s, the field A is not found by its name", legend)
		}
	}
}

func placemark(description string) []byte {
	return []byte("<kml><Placemark><description>" + description + "</description></Placemark></kml>")
}

func TestTableInADescription(t *testing.T) {
	for _, description := range []string{
		`<![CDATA[<table><tr><td>Title</td></tr><tr><td><table><tr bgcolor=#eee><td>Site</td><td>A &amp; B</td></tr>
			<tr><td>Note</td><td>&lt;Null&gt;</td></tr></table></td></tr></table><script>if (a<b) c()</script>]]>`,
		`<![CDATA[<TABLE><TR><TH>Field<TH>Value<TR><TH><B>Site:</B><TD>A &<BR>B<TR><TH>Note<TD></TABLE>]]>`,
		`&lt;table>&lt;tr>&lt;th>Site&lt;th>Note&lt;tr>&lt;td>A &amp;amp; B&lt;td>`,
		`<table><tr><td>Site</td><td>A &amp; B</td></tr><tr><td>Note</td><td/></tr></table>after`,
	} {
		got := grid(read(t, placemark(description), table.Options{}))
		if text := strings.Join(append(got[0][1:], got[1][1:]...), "|"); text != "Site|Note|A & B|" {
			t.Errorf("the description %s gives %q", description, text)
		}
	}
}

func TestInlineTextStandsAlone(t *testing.T) {
	expect(t, rawBook(`<row><c t="inlineStr"><v>7.0</v><is><t>a</t></is></c><c t="inlineStr"><is><t>b</t></is><v>7</v></c>`+
		`<c t="inlineStr"><v>c</v></c></row>`, ""), table.Options{}, "a|b|c")
}

func TestTheNextPageIsJSON(t *testing.T) {
	const page, data = `{"rel":"next","type":"text/html","href":"?html"}`, `{"rel":"next","type":"application/geo+json","href":"?json"}`
	for links, want := range map[string]string{page + "," + data: "?json", data + "," + page: "?json", page: "?html"} {
		if got := read(t, []byte(`{"features":[{"a":1}],"links":[`+links+`]}`), table.Options{}).More; got == nil || got.Next != want {
			t.Errorf("the links %s give %v, want %s", links, got, want)
		}
	}
}

func TestScatteredNotesAreNoHeader(t *testing.T) {
	expect(t, book(t, nil, "S: Draft / kept by|||Parks / see|the||annex / name|kind|age|since / A|x|1|2020 / B|y|2|2021"), table.Options{Known: known},
		"name|kind|age|since / A|x|1|2020 / B|y|2|2021 # 1 title # 2 title # 3 title")
}

func TestFormulasOfExcel95(t *testing.T) {
	const (
		bof, eof = "\x09\x08\x08\x00\x00\x05\x00\x00\x00\x00\x00\x00", "\x0a\x00\x00\x00"
		cp1250   = "\x42\x00\x02\x00\xe2\x04"
		sheet    = "\x85\x00\x08\x00\x22\x00\x00\x00\x00\x00\x01S"
		textInA1 = "\x06\x00\x0e\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\xff\xff" + "\x07\x02\x06\x00\x04\x00\xa3\xf3d\x9f"
		zeroInA2 = "\x06\x00\x0e\x00\x01\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00"
	)
	expect(t, []byte(bof+cp1250+sheet+eof+bof+zeroInA2+textInA1+eof), table.Options{}, "Łódź / 0")
}

func TestAPointOfArcGISMayBeQuoted(t *testing.T) {
	expect(t, []byte(`{"features":[{"attributes":{},"geometry":{"x":"1.5","y":"2"}}]}`), table.Options{}, "geometry / POINT (1.5 2)")
}

func TestOpenGeoPackageIsNotTakenAsWhole(t *testing.T) {
	file := fixture(t, "poles.gpkg")
	for _, beside := range []string{"a.gpkg-wal", "a.gpkg-journal"} {
		expect(t, tabletest.Zip(map[string]string{"a.gpkg": string(file), beside: "edits"}), table.Options{}, "error: still open in a GIS")
	}
	for mode, want := range map[byte]bool{1: false, 2: true} {
		if file[18], file[19] = mode, mode; read(t, file, table.Options{}).MayBeOpen != want {
			t.Errorf("with the journal mode %d, MayBeOpen is not %v", mode, want)
		}
	}
}

func TestDescriptionRepeatsNoColumn(t *testing.T) {
	const data = `<ExtendedData><Data name="Keyholder"><value>Jan&#10;Smit</value></Data></ExtendedData>`
	for description, want := range map[string]string{
		`Gate<table><tr><td>Jan</td></tr><tr><td>Keyholder</td><td>Jan</td></tr></table>`: "Gate",
		`<html><head><title>Jan</title></head><table><tr><td>Keyholder<td>Jan</table>`:    "",
		`Gate<br>Keyholder: Jan<br>Smit<br>Open: daily`:                                   "Gate\nOpen: daily",
		`<b>Open:</b> daily`: "<b>Open:</b> daily",
	} {
		file := "<kml><Placemark><description><![CDATA[" + description + "]]></description>" + data + "</Placemark></kml>"
		if got := read(t, []byte(file), table.Options{}).Rows[0].Cell(0); got != want {
			t.Errorf("the description %s gives %q, want %q", description, got, want)
		}
	}
}
