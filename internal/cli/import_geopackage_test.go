package cli_test

import "testing"

// Package table opens no database, so each way to it must bring the reader along.
func TestEachCommandReadsAGeoPackage(t *testing.T) {
	file, dir := read(t, "../register/table/testdata/poles.gpkg"), t.TempDir()
	t.Chdir(dir)
	write(t, dir, "cityproof.yaml", []byte("city: pl-testford\nlanguage: en\ncountry: PL\naccountable: The city\ncontact: open@testford.example\n"))
	write(t, dir, "poles.gpkg", file)
	write(t, dir, "poles.yaml", []byte("deployment: poles\nsites: poles.gpkg\n"))

	run(t, "import", "table", "poles.gpkg", "--as", "poles", "--out", "drafts").exit(t, 0, "Łódź 0")
	run(t, "validate", "poles.yaml", "--expand").exit(t, 0, "Łódź 0")
	run(t, "observe", "add", "table", "poles.gpkg", "--as", "poles").exit(t, 0, "3 rows read")
}
