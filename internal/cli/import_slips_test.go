package cli_test

import (
	"strings"
	"testing"
)

// These tests let a private cell slip into a public column, which leaves its own column empty or gone.

func TestASlipFromAColumnThatTheMappingLacksWaits(t *testing.T) {
	const public = "public: yes\ncolumns: {Name: name, Description: summary}\n"
	const rows = "Mower,It plans the mowing.,Tarvex is under review.\nSweeper,It plans the sweeping.,\n"
	const slipped = "Mower,Tarvex is under review.,\nSweeper,It plans the sweeping.,\n"

	for name, c := range map[string]struct{ before, after string }{
		"one cell":         {"Name,Description,Note\n" + rows, "Name,Description,Note\n" + slipped},
		"a column's twin":  {"Name,Description,Description\n" + rows, "Name,Description\nMower,Tarvex is under review.\nSweeper,\n"},
		"a renamed column": {"Name,Description,Note\n" + rows, "Name,Description\nMower,Tarvex is under review.\nSweeper,\n"},
	} {
		t.Run(name, func(t *testing.T) {
			f := startFolders(t)
			f.bareJob(c.before, mappingFlag(t, public)...).exit(t, 0)
			f.away()
			f.bareJob(c.after).exit(t, 2)
			f.wantSupplier("dep/1", "Tarvex", false)
		})
	}
}

func TestASlipInAFileOfPlacesWaits(t *testing.T) {
	const mapping = "public: yes\ncolumns: {Latitude: site.latitude, Longitude: site.longitude, Location: site.label, Note: unused}\n"
	f := startFolders(t)
	write(t, ".", "places.mapping.yaml", []byte(mapping))
	write(t, ".", "places.csv", []byte("Latitude,Longitude,Location,Note\n52.3731,4.8926,Market,Tarvex lives here\n"))
	f.sign("publish", write(t, ".", "cameras.yaml", []byte(camerasWith("sites: places.csv")))).exit(t, 0)

	write(t, ".", "change.yaml", []byte("amend: dep/1\nreason: The yearly review.\nset: {sites: places.csv}\n"))
	for _, slipped := range []string{
		"Latitude,Longitude,Location,Note\n52.3731,4.8926,Tarvex lives here,\n",
		"Latitude,Longitude,Location\n52.3731,4.8926,Tarvex lives here\n",
	} {
		write(t, ".", "places.csv", []byte(slipped))
		if r := f.sign("amend", "change.yaml"); r.code != 2 || !strings.Contains(r.out, "may have slipped") {
			t.Errorf("want %q held: %+v", slipped, r)
		}
	}
	f.wantSupplier("dep/1", "Tarvex", false)
}

func TestAGuessPublishesNoColumnUnderAPrivateHeading(t *testing.T) {
	f := startFolders(t)
	f.job("For publication,,Confidential,\nName,Description,Supplier,Purpose\nMower,It plans the mowing.,Tarvex,Watching the gardeners\n").exit(t, 0)
	f.wantSupplier("dep/1", "It plans the mowing", true)
	f.wantSupplier("dep/1", "Tarvex", false)
	f.wantSupplier("dep/1", "gardeners", false)
}
