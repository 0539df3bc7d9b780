package cli_test

import (
	"strings"
	"testing"
)

// These tests let a no meet another file, another folder or another way to publish.

func TestPlacesThatATypedRecordWithholdsStayOutOfLists(t *testing.T) {
	const open, covert = "Location,Latitude,Longitude\nMarket,52.3731,4.8926\n", "Refuge,52.3611,4.8811\n"
	f := startFolders(t)
	asCameras := append(mappingFlag(t, "public: yes\nrows: places\ntype: camera_system\nname: Street cameras\n"), "--as", "cameras")
	f.job(open, asCameras...).exit(t, 0)
	write(t, ".", "covert.csv", []byte("Location,Latitude,Longitude\n"+covert))
	write(t, ".", "covert.mapping.yaml", []byte("public: yes\n"))
	withheld := camerasWith("sites: covert.csv\nwithheld: {field_path: deployment.sites, reason: security}")
	f.sign("publish", write(t, ".", "covert.yaml", []byte(withheld))).exit(t, 0)

	f.job(open+covert, asCameras...).exit(t, 2, "withh")
	f.sign("withdraw", "dep/2", "--reason", "It was replaced.").exit(t, 0)
	f.job(open+covert, asCameras...).exit(t, 2, "withh")
	f.wantSupplier("dep/1", "Refuge", false)

	successor := strings.ReplaceAll(camerasWith("sites: covert.csv"), "station-square-cameras", "successor")
	if r := f.sign("publish", write(t, ".", "successor.yaml", []byte(successor))); r.code != 2 || !strings.Contains(r.out, "withholds") {
		t.Errorf("a successor with the same file: %+v, want it held back", r)
	}
}

func TestNoFileBringsErasedPlacesBack(t *testing.T) {
	const market = "Location,Latitude,Longitude\nMarket,52.3731,4.8926\n"
	f := startFolders(t)
	wantHeld := func(r ran, record string) {
		t.Helper()
		if r.code != 2 || !strings.Contains(r.out, "may have those that were erased from "+record) {
			t.Errorf("want it held for the erasure of %s: %+v", record, r)
		}
	}
	amendment := func(name, places string) string {
		write(t, ".", "places.csv", []byte(places))
		return write(t, ".", name, []byte("amend: dep/1\nreason: The yearly review.\nset:\n  sites: places.csv\n"))
	}
	const both = market + "Refuge,52.3611,4.8811\n"
	write(t, ".", "places.csv", []byte(both))
	write(t, ".", "places.mapping.yaml", []byte("public: yes\n"))
	f.sign("publish", write(t, ".", "cameras.yaml", []byte(camerasWith("sites: places.csv")))).exit(t, 0)
	f.sign("publish", amendment("fewer.yaml", market)).exit(t, 0)

	f.erase("dep/1", "--revision", "1").exit(t, 0)
	wantHeld(f.sign("publish", amendment("old.yaml", both)), "dep/1")

	f.erase("dep/1").exit(t, 0)
	f.away()
	f.draft(both, append(mappingFlag(t, "public: yes\n"), "--as", "others")...)
	wantHeld(f.sign("publish", "drafts"), "dep/1")
	wantHeld(f.sign("publish", "drafts", "--allow-erased"), "dep/1")
	f.sign("publish", "drafts", "--confirm", "new/others").exit(t, 0)
}

func TestAPlaceThatKeepsOnlyItsIDMayBeAWithheldOne(t *testing.T) {
	const open = "Camera ID,Location,Latitude,Longitude\nC-1,Market,52.3731,4.8926\n"
	f := startFolders(t)
	asCameras := append(mappingFlag(t, "public: yes\nrows: places\ntype: camera_system\nname: Street cameras\n"), "--as", "cameras")
	f.job(open+"C-2,Bridge,52.3702,4.8952\n", asCameras...).exit(t, 0)
	withheld := camerasWith("sites: {label: Refuge}\nwithheld: {field_path: deployment.sites, reason: security}")
	f.sign("publish", write(t, ".", "covert.yaml", []byte(withheld))).exit(t, 0)

	f.job(open+"C-2,Refuge,52.3611,4.8811\n", asCameras...).exit(t, 2, "withh")
	f.wantSupplier("dep/1", "Refuge", false)
}

func TestAGuessPublishesNoColumnUnderAPrivateHeading(t *testing.T) {
	f := startFolders(t)
	f.reviewedJob("For publication,,Confidential,\nName,Description,Supplier,Purpose\nMower,It plans the mowing.,Tarvex,Watching the gardeners\n").exit(t, 0)
	f.wantSupplier("dep/1", "It plans the mowing", true)
	f.wantSupplier("dep/1", "Tarvex", false)
	f.wantSupplier("dep/1", "gardeners", false)
}
