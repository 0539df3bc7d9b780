package tabletest

import (
	"archive/zip"
	"bytes"
	"encoding/csv"
	"encoding/json"
	"encoding/xml"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
)

// Forms returns the table in every container, separator, line end and Unicode encoding, by a file
// name such as "semicolon-crlf.csv". Heads must be filled and unique, and each row as long as
// heads. Forms with types store a plain decimal as a number. Features have no geometry, so that all
// forms have the same columns. Overpass is missing, as it has heads of its own.
func Forms(heads []string, rows [][]string) map[string][]byte {
	forms := map[string][]byte{}
	for name, sep := range map[string]rune{"comma": ',', "semicolon": ';', "tab": '\t', "bar": '|'} {
		for endName, end := range map[string]string{"lf": "\n", "crlf": "\r\n", "cr": "\r"} {
			text := Separated(heads, rows, sep, end)
			if len(heads) == 1 {
				// One column does not show its separator.
				text = Separated(heads, rows, 0, end)
			}
			forms[name+"-"+endName+".csv"] = text
		}
	}
	text := forms["comma-crlf.csv"]
	forms["sep-line.csv"] = append([]byte("sep=;\r\n"), forms["semicolon-crlf.csv"]...)
	forms["quoted.csv"] = Separated(heads, rows, 0, "\n")
	for name, e := range map[string]encoding.Encoding{
		"utf-8-bom": unicode.UTF8BOM,
		"utf-16le":  unicode.UTF16(unicode.LittleEndian, unicode.UseBOM),
		"utf-16be":  unicode.UTF16(unicode.BigEndian, unicode.UseBOM),
		"utf-32le":  utf32.UTF32(utf32.LittleEndian, utf32.UseBOM),
	} {
		forms[name+".csv"] = must(e.NewEncoder().Bytes(text))
	}

	objects := Objects(heads, rows)
	each := func(before, after string) string {
		var items []string
		for _, object := range objects {
			items = append(items, before+object+after)
		}
		return "[" + strings.Join(items, ",\n") + "]"
	}
	forms["list.json"] = JSON(heads, rows)
	forms["utf-16.json"] = must(unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().Bytes(forms["list.json"]))
	forms["envelope.json"] = fmt.Appendf(nil, `{"count":%d,"next":null,"results":%s}`, len(rows), each("", ""))
	forms["lists.json"] = must(json.Marshal(append([][]string{heads}, rows...)))
	forms["lines.jsonl"] = []byte(strings.Join(objects, "\n") + "\n")
	forms["features.geojson"] = fmt.Appendf(nil, `{"type":"FeatureCollection","features":%s}`,
		each(`{"type":"Feature","geometry":null,"properties":`, "}"))
	forms["arcgis.json"] = fmt.Appendf(nil, `{"features":%s}`, each(`{"attributes":`, "}"))
	forms["placemarks.kml"] = KML(heads, rows)
	forms["placemarks.kmz"] = Zip(map[string]string{"doc.kml": string(forms["placemarks.kml"])})
	forms["workbook.xlsx"] = XLSX(heads, rows)
	forms["workbook.ods"] = ODS(heads, rows)
	return forms
}

// Separated writes separated text. With a sep of 0 it uses commas and quotes every cell.
func Separated(heads []string, rows [][]string, sep rune, end string) []byte {
	var out bytes.Buffer
	w := csv.NewWriter(&out)
	w.Comma = sep
	for _, row := range append([][]string{heads}, rows...) {
		if sep == 0 {
			var cells []string
			for _, cell := range row {
				cells = append(cells, `"`+strings.ReplaceAll(cell, `"`, `""`)+`"`)
			}
			out.WriteString(strings.Join(cells, ",") + "\n")
		} else {
			check(w.Write(row))
		}
	}
	w.Flush()
	return bytes.ReplaceAll(out.Bytes(), []byte("\n"), []byte(end))
}

// plainDecimal matches the numbers that a spreadsheet stores and gives back with the same digits.
var plainDecimal = regexp.MustCompile(`^(0|-?[1-9]\d{0,6}|-?(0|[1-9]\d{0,6})\.\d{0,7}[1-9])$`)

// Objects writes each row as a JSON object.
func Objects(heads []string, rows [][]string) []string {
	var objects []string
	for _, row := range rows {
		var members []string
		for i, cell := range row {
			if !plainDecimal.MatchString(cell) {
				cell = string(must(json.Marshal(cell)))
			}
			members = append(members, string(must(json.Marshal(heads[i])))+":"+cell)
		}
		objects = append(objects, "{"+strings.Join(members, ",")+"}")
	}
	return objects
}

// JSON writes a list of objects.
func JSON(heads []string, rows [][]string) []byte {
	return []byte("[" + strings.Join(Objects(heads, rows), ",\n") + "]")
}

// XLSX writes a workbook of one sheet.
func XLSX(heads []string, rows [][]string) []byte {
	f := excelize.NewFile()
	w := must(f.NewStreamWriter("Sheet1"))
	for n, row := range append([][]string{heads}, rows...) {
		cells := make([]any, len(row))
		for i, cell := range row {
			if plainDecimal.MatchString(cell) {
				cells[i] = must(strconv.ParseFloat(cell, 64))
			} else if cell != "" {
				cells[i] = cell
			}
		}
		check(w.SetRow("A"+strconv.Itoa(n+1), cells))
	}
	check(w.Flush())
	data := must(f.WriteToBuffer()).Bytes()
	check(f.Close())
	return data
}

// ODS writes an OpenDocument spreadsheet of one sheet.
func ODS(heads []string, rows [][]string) []byte {
	var b strings.Builder
	b.WriteString(`<table:table table:name="Sheet1">`)
	for _, row := range append([][]string{heads}, rows...) {
		b.WriteString("<table:table-row>")
		for _, cell := range row {
			if plainDecimal.MatchString(cell) {
				fmt.Fprintf(&b, `<table:table-cell office:value-type="float" office:value="%s">`, cell)
			} else {
				b.WriteString(`<table:table-cell office:value-type="string">`)
			}
			for line := range strings.SplitSeq(cell, "\n") {
				b.WriteString("<text:p>" + escape(line) + "</text:p>")
			}
			b.WriteString("</table:table-cell>")
		}
		b.WriteString("</table:table-row>")
	}
	b.WriteString("</table:table>")
	return OpenDocument("", b.String())
}

// OpenDocument wraps the XML of automatic styles and of tables into an .ods file.
func OpenDocument(styles, tables string) []byte {
	var spaces string
	for _, name := range []string{"office", "table", "text", "style"} {
		spaces += fmt.Sprintf(` xmlns:%s="urn:oasis:names:tc:opendocument:xmlns:%[1]s:1.0"`, name)
	}
	return Zip(map[string]string{
		"mimetype": "application/vnd.oasis.opendocument.spreadsheet",
		"content.xml": xml.Header + "<office:document-content" + spaces + "><office:automatic-styles>" + styles +
			"</office:automatic-styles><office:body><office:spreadsheet>" + tables +
			"</office:spreadsheet></office:body></office:document-content>",
	})
}

// KML writes each row as the ExtendedData of a Placemark.
func KML(heads []string, rows [][]string) []byte {
	b := []byte(xml.Header + `<kml xmlns="http://www.opengis.net/kml/2.2"><Document>`)
	for _, row := range rows {
		b = append(b, "\n<Placemark><ExtendedData>"...)
		for i, cell := range row {
			b = fmt.Appendf(b, `<Data name="%s"><value>%s</value></Data>`, escape(heads[i]), escape(cell))
		}
		b = append(b, "</ExtendedData></Placemark>"...)
	}
	return append(b, "</Document></kml>\n"...)
}

// Zip packs files, given by their names.
func Zip(files map[string]string) []byte {
	var out bytes.Buffer
	z := zip.NewWriter(&out)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		must(must(z.Create(name)).Write([]byte(files[name])))
	}
	check(z.Close())
	return out.Bytes()
}

func escape(s string) string {
	var b strings.Builder
	check(xml.EscapeText(&b, []byte(s)))
	return b.String()
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](v T, err error) T {
	check(err)
	return v
}
