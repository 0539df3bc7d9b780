package table_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/register/geopackage"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/testkit/tabletest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func known(head string) bool {
	return slices.Contains(strings.Fields(
		"name location lat lon cameras camera owner status id address description 위도 경도 緯度 経度 straße strasse الاسم"),
		table.Key(head))
}

func read(t *testing.T, data []byte, opt table.Options) *table.Table {
	t.Helper()
	opt.ReadGeoPackage = geopackage.Read
	got, err := table.Read(data, opt)
	if err != nil {
		t.Fatalf("Read(%.200q) = %v", data, err)
	}
	return got
}

// grid returns the heads and the cells of every row.
func grid(t *table.Table) [][]string {
	lines := make([][]string, 1+len(t.Rows))
	for col, c := range t.Columns {
		lines[0] = append(lines[0], c.Head)
		for i, r := range t.Rows {
			lines[i+1] = append(lines[i+1], r.Cell(col))
		}
	}
	return lines
}

// outline writes a table as "head|head / cell|cell # 1 title".
func outline(t *table.Table) string {
	var lines []string
	for _, line := range grid(t) {
		lines = append(lines, strings.Join(line, "|"))
	}
	s := strings.Join(lines, " / ")
	for _, l := range t.Left {
		s += fmt.Sprintf(" # %d %s", l.Line, l.Why)
	}
	return s
}

// expect compares the outline with want, or the error with the words after "error: ".
func expect(t *testing.T, data []byte, opt table.Options, want string) *table.Table {
	t.Helper()
	opt.ReadGeoPackage = geopackage.Read
	got, err := table.Read(data, opt)
	if words, ok := strings.CutPrefix(want, "error: "); ok {
		if err == nil {
			t.Fatalf("Read(%.200q) = %.200q, want an error with %q", data, outline(got), words)
		}
		if !strings.Contains(err.Error(), words) {
			t.Fatalf("Read(%.200q) = %v, want an error with %q", data, err, words)
		}
		return nil
	}
	if err != nil {
		t.Fatalf("Read(%.200q) = %v, want %q", data, err, want)
	}
	if outline(got) != want {
		t.Fatalf("Read(%.200q) =\n%q, want\n%q", data, outline(got), want)
	}
	return got
}

func randomTable(r *rand.Rand) ([]string, [][]string) {
	heads := []string{"Name", "lat", "Owner", "Précision", "위도", "a, b", "x;y", "say \"so\"", "tags.name", "العنوان"}
	r.Shuffle(len(heads), func(i, j int) { heads[i], heads[j] = heads[j], heads[i] })
	heads = heads[:1+r.IntN(len(heads))]
	words := []string{
		"Fuller Street", "흑교로 74", "星光路", "Łódź", "شارع", "📷", `5" pole`, `"Old" Market`, "a,b", "a;b;c", "a|b",
		"a\tb", "two\nlines", "<b>&amp;", "007", "52,37", "=1+1", "2023-04-03", "Total Station Road", `back\slash`, "null",
	}
	rows := make([][]string, 1+r.IntN(12))
	for i := range rows {
		rows[i] = make([]string, len(heads))
		for filled := false; !filled; {
			for col := range heads {
				switch r.IntN(5) {
				case 0:
					continue
				case 1:
					rows[i][col] = fmt.Sprintf("%d.%d5", r.IntN(180)-90, r.IntN(1000))
				default:
					rows[i][col] = words[r.IntN(len(words))]
				}
				filled = true
			}
		}
	}
	return heads, rows
}

func TestEveryFormGivesTheSameCells(t *testing.T) {
	testenv.Variant(t)
	for seed := range uint64(testenv.Pick(25, 250)) {
		heads, rows := randomTable(rand.New(rand.NewPCG(seed, 0)))
		want := append([][]string{heads}, rows...)
		for name, data := range tabletest.Forms(heads, rows) {
			for _, opt := range []table.Options{{}, {Known: known, Country: "KR"}} {
				got, err := table.Read(data, opt)
				if err != nil {
					t.Fatalf("seed %d, %s: Read(%.300q) = %v", seed, name, data, err)
				}
				if diff := cmp.Diff(want, grid(got)); diff != "" {
					t.Fatalf("seed %d, %s: Read(%.300q) differs (-want +got):\n%s", seed, name, data, diff)
				}
			}
		}
	}
}

func TestEveryLineIsTheHeaderARowOrLeft(t *testing.T) {
	testenv.Variant(t)
	kinds := []string{
		"", ",,", "A title", "name,cameras,lat", "NAME,Cameras,LAT", ",(units),degrees", "Fuller Street,2,53.1",
		"Tenter Square,3,53.2,more", "Total,5,", "Source: the council", "Mill Lane",
	}
	for seed := range uint64(2000) {
		r := rand.New(rand.NewPCG(seed, 1))
		lines := []string{"Mill Lane,1,53.3"}
		for range r.IntN(12) {
			lines = append(lines, kinds[r.IntN(len(kinds))])
		}
		r.Shuffle(len(lines), func(i, j int) { lines[i], lines[j] = lines[j], lines[i] })
		text := strings.Join(lines, "\n") + "\n"
		got := read(t, []byte(text), table.Options{Known: known})
		seen := []int{got.HeaderRow}
		for _, row := range got.Rows {
			seen = append(seen, row.Line)
			cells := []string{lines[row.Line-1]}
			if got.Separator != "" {
				cells = strings.Split(cells[0], got.Separator)
			}
			for col, cell := range cells {
				if row.Cell(col) != cell || cell != "" && col >= len(got.Columns) {
					t.Fatalf("seed %d: %q lost %q of line %d", seed, text, cell, row.Line)
				}
			}
		}
		for _, l := range got.Left {
			seen = append(seen, l.Line)
		}
		slices.Sort(seen)
		if len(seen) != len(lines) || len(slices.Compact(seen)) != len(lines) || seen[len(lines)-1] != len(lines) {
			t.Fatalf("seed %d: %q accounts for the lines %v", seed, text, seen)
		}
	}
}

func TestKey(t *testing.T) {
	for head, want := range map[string]string{
		"  Latitude ":     "latitude",
		"Précision\r\n X": "precision x",
		"ＷＧＳ８４　위도":        "wgs84 위도",
		"ｶﾞｲﾄﾞ":           "ガイド",
		"STRAẞE":          "strasse",
		"İL ADI":          "il adi",
		"\ufeffa\u00a0b":  "a b",
		"الاِسْم":         "الاسم",
	} {
		if got := table.Key(head); got != want {
			t.Errorf("Key(%q) = %q, want %q", head, got, want)
		}
	}
}

func TestColumnPrefersTheExactHead(t *testing.T) {
	got := read(t, []byte("NAME,name,Numéro\na,b,c"), table.Options{})
	for head, want := range map[string]int{"name": 1, "Name": 0, "numero": 2, "other": -1} {
		if col := got.Column(head); col != want {
			t.Errorf("Column(%q) = %d, want %d", head, col, want)
		}
	}
	if r := got.Rows[0]; r.Cell(-1) != "" || r.Has(-1) || !r.Has(2) || r.Items(7) != nil {
		t.Errorf("a row has a column that is not there")
	}
}

func TestOtherFilesAreNamed(t *testing.T) {
	zipped := func(name string) string { return string(tabletest.Zip(map[string]string{name: "<a/>"})) }
	const compound = "\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"
	for data, kind := range map[string]string{
		"%PDF-1.7\n": "PDF",
		compound:     ".xls",
		compound + strings.Join(strings.Split("EncryptedPackage", ""), "\x00") + "\x00": "encrypted",

		"\x00\x00\x27\x0a\x00":             "Shapefile",
		zipped("cams/cams.DBF"):            "Shapefile",
		zipped("word/document.xml"):        "Word",
		zipped("cams.csv"):                 "zip",
		zipped("content.xml"):              "OpenDocument",
		"\x1f\x8b\x08":                     "gzip",
		"\x89PNG\r\n":                      "image",
		"\n<!DOCTYPE html>\n<p>name,lat":   "HTML",
		"<html>Bad gateway</html>":         "HTML",
		"<?xml version='1.0'?><Workbook/>": "Excel 2003",
		"<?xml version='1.0'?><rows/>":     "XML",
		"\x01\x02\x00\x07\x09":             "binary",
	} {
		_, err := table.Read([]byte(data), table.Options{})
		var refused *table.RefusedError
		if !errors.As(err, &refused) || !strings.Contains(refused.Kind, kind) || refused.SaveAs == "" {
			t.Errorf("Read(%.40q) = %v, want a refusal of %s", data, err, kind)
		}
	}
}

func TestLimitsAreNamed(t *testing.T) {
	testenv.Variant(t)
	var keys []string
	for i := range table.MaxColumns + 1 {
		keys = append(keys, fmt.Sprintf(`{"k%d":1}`, i))
	}
	for _, tc := range []struct{ data, want string }{
		{"a\n" + strings.Repeat("1\n", table.MaxRows+1), "rows than the limit of 500000"},
		{"[" + strings.Repeat(`{},`, table.MaxRows) + "{}]", "rows than the limit of 500000"},
		{strings.Repeat("a,", table.MaxColumns+1), "columns than the limit of 2000"},
		{"[" + strings.Join(keys, ",") + "]", "columns than the limit of 2000"},
		{strings.Repeat("[", 100), "limit of 64"},
	} {
		expect(t, []byte(tc.data), table.Options{}, "error: "+tc.want)
	}
	if _, err := table.Read(make([]byte, table.MaxBytes+1), table.Options{}); err == nil || !strings.Contains(err.Error(), "256 MiB") {
		t.Errorf("Read of too many bytes = %v, want the limit", err)
	}
	full := "a\n" + strings.Repeat("1\n", table.MaxRows)
	if got := read(t, []byte(full), table.Options{}); len(got.Rows) != table.MaxRows {
		t.Errorf("Read gave %d rows, want %d", len(got.Rows), table.MaxRows)
	}
}
