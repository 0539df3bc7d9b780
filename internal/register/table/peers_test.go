package table_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/xuri/excelize/v2"

	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/testkit/tabletest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

var update = flag.Bool("update", false, "let GDAL and LibreOffice write the files in testdata again")

// runPeer runs a program in a folder with these files, and returns all files that are there then.
func runPeer(t *testing.T, thing string, files map[string]string, program string, args ...string) map[string]string {
	t.Helper()
	_, err := exec.LookPath(program)
	testenv.Require(t, thing, err == nil, "the program "+program)
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Dir, cmd.Env = t.TempDir(), append(os.Environ(), "HOME="+t.TempDir())
	for name, content := range files {
		save(t, filepath.Join(cmd.Dir, name), content)
	}
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", program, err, out)
	}
	return load(t, filepath.Join(cmd.Dir, "*"))
}

func save(t *testing.T, path, content string) {
	t.Helper()
	if err := os.WriteFile(path, []byte(content), 0o644); err != nil {
		t.Fatal(err)
	}
}

func load(t testing.TB, pattern string) map[string]string {
	t.Helper()
	paths, _ := filepath.Glob(pattern)
	files := map[string]string{}
	for _, path := range paths {
		content, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		files[filepath.Base(path)] = string(content)
	}
	return files
}

func fixture(t testing.TB, name string) []byte { return []byte(load(t, "testdata/"+name)[name]) }

// features writes n features of GeoJSON, and one without values.
func features(n int, kind, coordinates string) string {
	var b strings.Builder
	for i := range n {
		fmt.Fprintf(&b, `{"type":"Feature","properties":{"name":"Łódź %d","cameras":%d,"height":%d.25,"since":"2023-04-03"},`+
			`"geometry":{"type":%q,"coordinates":%s}},`, i, 2-i*i*i, i, kind, coordinates)
	}
	return `{"type":"FeatureCollection","features":[` + b.String() + `{"type":"Feature","properties":{"name":"Mill"},"geometry":null}]}`
}

func TestLayerAgreesWithGDAL(t *testing.T) {
	testenv.Long(t)
	const holed = `[[[0,0],[0,9],[9,9],[9,0],[0,0]],[[1,1],[2,1],[2,2],[1,1]]]`
	for _, tc := range []struct {
		n                            int
		kind, coordinates, dim, page string
	}{
		{2, "Point", `[19.45,51.75]`, "XY", "CP1250"},
		{1200, "Point", `[-0.000123456789,51.123456789012]`, "XYZM", "UTF-8"},
		{3, "MultiPoint", `[[1,2],[3,4]]`, "XYZ", "ISO-8859-2"},
		{3, "LineString", "[" + strings.Repeat(`[1,2],[3,4],`, 500) + "[5,6]]", "XYM", "CP852"},
		{3, "MultiLineString", `[[[1,2],[3,4]],[[5,6],[7,8]]]`, "XY", "LDID/200"},
		{3, "Polygon", holed, "XYZ", "UTF-8"},
		{3, "MultiPolygon", `[` + holed + `,[[[20,0],[20,9],[29,9],[20,0]]]]`, "XY", "UTF-8"},
	} {
		source := features(tc.n, tc.kind, tc.coordinates)
		want := grid(read(t, []byte(source), table.Options{}))
		for _, args := range []string{
			"poles.shp in -lco ENCODING=" + tc.page,
			"poles.gpkg in -nln poles -lco SPATIAL_INDEX=NO --config OGR_SQLITE_PRAGMA page_size=512",
		} {
			files := runPeer(t, "gdal", map[string]string{"in": source}, "ogr2ogr", strings.Fields(args+" -dim "+tc.dim)...)
			got := read(t, tabletest.Zip(files), table.Options{})
			cells := grid(got)
			for i := range cells {
				cells[i] = cells[i][got.Column("fid")+1:]
			}
			if diff := cmp.Diff(want, cells); diff != "" || got.CRS != "EPSG:4326" {
				t.Errorf("%s as %s is in %s (-want +got):\n%s", tc.kind, args, got.CRS, diff)
			}
			for name, content := range files {
				if *update && tc.n == 2 && name != "in" {
					save(t, "testdata/"+name, content)
				}
			}
		}
	}
}

// richBook has one of everything that a workbook's reader tells apart.
func richBook(t *testing.T) []byte {
	return book(t, func(f *excelize.File) []error {
		day, err := f.NewStyle(&excelize.Style{NumFmt: 14})
		padded, err2 := f.NewStyle(&excelize.Style{CustomNumFmt: new("00000")})
		return []error{err, err2,
			f.SetSheetRow("S", "C2", &[]any{-3, 52.37, 45019, 42, 4.123456789, true}),
			f.SetCellStyle("S", "E2", "E2", day), f.SetCellStyle("S", "F2", "F2", padded),
			f.SetCellHyperLink("S", "A2", "https://town.example/a.pdf", "External"), f.MergeCell("S", "B2", "B3"),
			f.SetRowVisible("S", 4, false), f.SetColVisible("S", "I", false), f.SetSheetVisible("H", false),
			f.SetWorkbookProps(&excelize.WorkbookPropsOptions{Date1904: new(true)}),
		}
	}, "S: name|owner|c|d|e|f|g|h|i / Café|흑교로 📷|||||||x / "+strings.Repeat("月見", 2200)+" / C|Y", "H: name / Z")
}

func sameBook(t *testing.T, xlsx, xls []byte) {
	t.Helper()
	want, got := read(t, xlsx, table.Options{Known: known}), read(t, xls, table.Options{Known: known})
	want.Container = "xls"
	if diff := cmp.Diff(want, got, cmp.AllowUnexported(table.Row{})); diff != "" {
		t.Errorf("the tables differ (-xlsx +xls):\n%.3000s", diff)
	}
}

func TestOldWorkbookAgreesWithLibreOffice(t *testing.T) {
	testenv.Long(t)
	var many [][]string
	for i := range 3000 { // The shared strings span many records.
		many = append(many, []string{fmt.Sprint(strings.Repeat("é", i%40), "x", i), fmt.Sprint("路", i)})
	}
	books := map[string]string{"book.xlsx": string(richBook(t)), "many.xlsx": string(tabletest.XLSX([]string{"name", "owner"}, many))}
	for seed := range uint64(8) {
		books[fmt.Sprint(seed, ".xlsx")] = string(tabletest.XLSX(randomTable(rand.New(rand.NewPCG(seed, 0)))))
	}
	books["formulas.csv"] = "name,b,c,d\n=CHAR(65),=1/4,=1/0,=TRUE()\n"
	args := []string{"--headless", "--convert-to", "xls"}
	for name := range books {
		args = append(args, name)
	}
	files := runPeer(t, "libreoffice", books, "soffice", args...)
	if *update {
		save(t, "testdata/book.xls", files["book.xls"])
	}
	for name, xlsx := range books {
		if old, ok := strings.CutSuffix(name, "x"); ok {
			sameBook(t, []byte(xlsx), []byte(files[old]))
		}
	}
	// LibreOffice saves 0 in place of the text.
	if got := expect(t, []byte(files["formulas.xls"]), table.Options{}, "name|b|c|d / |0.25||true"); len(got.Errors) != 2 {
		t.Errorf("Errors = %v, want the text and the division", got.Errors)
	}
}

func TestGeoPackageAgreesWithSQLite(t *testing.T) {
	testenv.Variant(t)
	const contents = `;CREATE TABLE gpkg_contents(table_name, data_type); INSERT INTO gpkg_contents VALUES ('t', 'attributes');`
	const plain = `CREATE TABLE t(a); INSERT INTO t VALUES (1)` + contents
	count := func(n int) string {
		return fmt.Sprintf(`CREATE TABLE t(a); WITH n(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM n WHERE i < %d) INSERT INTO t SELECT `, n)
	}
	lengths := "a"
	for n := range 1600 {
		lengths += " / " + strings.Repeat("0", n) + "1"
	}
	for sql, want := range map[string]string{
		`PRAGMA page_size=512;` + count(1600) + `printf('%0*d', i, 1) FROM n` + contents:                                lengths,
		`PRAGMA page_size=65536; PRAGMA encoding='UTF-16be'; CREATE TABLE t(위도); INSERT INTO t VALUES ('📷')` + contents: "위도 / 📷",
		`CREATE TABLE t([i d] INTEGER, /* x, */ "a,""b" DECIMAL(9,2), v AS (1), 'c' BOOLEAN, d DATETIME, CONSTRAINT k PRIMARY KEY ("i d"));
			INSERT INTO t VALUES (-7, -9007199254740993, 1, '2023-04-03T10:30:00.000Z'), (8, 1, 0, NULL), (9, 0.5, 0, x'00');
			DELETE FROM t WHERE rowid = 8; ALTER TABLE t ADD e DEFAULT 'it''s'` + contents: `i d|a,"b|c|d|e / -7|-9007199254740993|true|2023-04-03T10:30:00|it's / 9|0.5|false||it's`,
		plain + `CREATE TABLE gpkg_data_columns AS SELECT 't' table_name, 'a' column_name, 'Status' name, 'life' constraint_name;
			CREATE TABLE gpkg_data_column_constraints AS SELECT 'life' constraint_name, 'enum' constraint_type, '1' value, 'Active' description`: "Status / Active",
		plain + `INSERT INTO gpkg_contents VALUES ('layer_styles', 'attributes'), ('map', 'tiles')`:                              "a / 1",
		plain + `INSERT INTO gpkg_contents VALUES ('lamps', 'features')`:                                                         `error: lamps gives "layer 2 of 2"`,
		`CREATE TABLE t(a, d DATE); CREATE INDEX i ON t(a, d); INSERT INTO t VALUES (2, '2023-04-03'), (1, '3.4.23')` + contents: "a|d / 2|2023-04-03 / 1|3.4.23",
		`CREATE TABLE t(a); INSERT INTO t VALUES (CAST(x'e9' AS TEXT))` + contents:                                               "error: is not Unicode",
		`CREATE VIRTUAL TABLE t USING rtree(id, x, y)` + contents:                                                                "error: is a view",
		`CREATE TABLE t(a); CREATE VIEW gpkg_contents AS SELECT 't' table_name, 'attributes' data_type`:                          "error: without a layer",
		`CREATE VIEW t AS SELECT 1` + contents:                                                                                   "error: is a view",
		`CREATE TABLE t(a)`:                                                                                                      "error: without a layer",
		count(table.MaxRows+1) + `1 FROM n` + contents:                                                                           "error: more rows than the limit",
	} {
		expect(t, []byte(runPeer(t, "sqlite3", nil, "sqlite3", "db", sql)["db"]), table.Options{}, want)
	}
}
