package importer_test

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
)

// fuzzImport holds of any file: no panic; and if it is read, that the drafts are
// the same a second time, have canonical bodies, and hold nothing that the door
// refuses (importTwice).
func fuzzImport(f *testing.F, format string, opt importer.Options) {
	for _, g := range goldens {
		if g.format != format {
			continue
		}
		data, err := os.ReadFile(filepath.Join("testdata", g.file))
		if err != nil {
			f.Fatal(err)
		}
		f.Add(data)
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		if _, _, err := importer.Import(format, bytes.NewReader(data), opt); err != nil {
			return
		}
		importTwice(t, format, data, opt)
		organisationsOf(t, format, data, opt)
	})
}

// FuzzCells puts any words into the columns that each format knows: what bytes
// alone would take long to reach.
func FuzzCells(f *testing.F) {
	f.Add("1", "In gebruik", "https://a.example/x", byte(0))
	f.Add("30 days", "A, B (c, d), A", "jan.voorbeeld@stad.example", byte(1))
	f.Add("52.37", "<p>x &amp; y</p>", "2021/10", byte(2))
	f.Add("", "NA", "2022", byte(3))
	f.Add("\u200b\u202e\x00", "o.a. Dit. Dat", "Computer vision; Other: x", byte(4))
	f.Add("2030-01-01", "Face recognition", "2020", byte(5))
	f.Add("low", "yes", "1 year", byte(12))
	f.Add("1", "Retired", "x", byte(6))
	f.Fuzz(func(t *testing.T, a, b, c string, turn byte) {
		cells := []string{a, b, c}
		formats := importer.Formats()
		format := formats[int(turn)%len(formats)]
		row, header := map[string]any{}, []string{}
		var line []string
		columns := format.Known()
		switch {
		case format.Name == importer.Table:
			for _, field := range mapping.Fields() {
				if field.Path() != "" && !field.IsSite() {
					columns = append(columns, string(field))
				}
			}
		case format.Name == "camera-csv" || format.Name == "camera-geojson" && turn&1 == 0:
			columns = strings.Fields("location latitude longitude owner network purpose camera_id cameras direction status retention")
		}
		for i, column := range columns {
			cell := strings.ToValidUTF8(cells[(i+int(turn)/len(formats))%3], "?")
			if i%7 == 6 {
				row[column] = []any{cell, map[string]any{"title": cell, "name": cell}}
			} else {
				row[column] = cell
			}
			header, line = append(header, column), append(line, cell)
		}
		row["feature"] = map[string]any{"properties": map[string]any{"originalData": map[string]any{"reference": a, "location": map[string]any{"latitude": b, "longitude": c}}}}
		opt := importer.Options{Language: "en"}
		if strings.HasPrefix(format.Name, "camera") {
			opt = cameraOptions
		}
		asJSON, err := json.Marshal([]any{row, row})
		if err != nil {
			t.Fatal(err)
		}
		var asCSV bytes.Buffer
		w := csv.NewWriter(&asCSV)
		if err := w.WriteAll([][]string{header, line, line}); err != nil {
			t.Fatal(err)
		}
		for _, data := range [][]byte{asJSON, asCSV.Bytes()} {
			_, _, err := importer.Import(format.Name, bytes.NewReader(data), opt)
			if err == nil {
				importTwice(t, format.Name, data, opt)
			} else if isRegister := !strings.HasPrefix(format.Name, "camera") && format.Name != importer.Table; isRegister && &data[0] == &asJSON[0] {
				t.Errorf("%s does not read %s: %v", format.Name, data, err)
			}
		}
	})
}

func FuzzNL(f *testing.F) { fuzzImport(f, "nl-algorithm-register", importer.Options{}) }

func FuzzATRS(f *testing.F) { fuzzImport(f, "uk-atrs", importer.Options{}) }

func FuzzNYC(f *testing.F) { fuzzImport(f, "nyc-local-law-35", importer.Options{}) }

func FuzzFlock(f *testing.F) { fuzzImport(f, "flock-portal", importer.Options{Country: "US"}) }

func FuzzCameraCSV(f *testing.F) { fuzzImport(f, "camera-csv", cameraOptions) }

func FuzzCameraJSON(f *testing.F) { fuzzImport(f, "camera-geojson", cameraOptions) }

func FuzzTable(f *testing.F) {
	f.Add([]byte("Naam;Status;Startdatum;Bewaartermijn;DPIA\nMarkt;In gebruik;31-12-2025;4 weken;ja\n"))
	fuzzImport(f, importer.Table, importer.Options{Language: "nl", Country: "NL"})
}
