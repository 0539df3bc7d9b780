package coordinates

import (
	"os/exec"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

const (
	esriDegrees = `GEOGCS["GCS_ETRS_1989",DATUM["D_ETRS_1989",SPHEROID["GRS_1980",6378137.0,298.257222101]],PRIMEM["Greenwich",0.0],UNIT["Degree",0.0174532925199433]]`
	esriZone    = `PROJCS["Town grid",` + esriDegrees + `,PROJECTION["Transverse_Mercator"],PARAMETER["False_Easting",500000.0],` +
		`PARAMETER["Central_Meridian",9.0],PARAMETER["Scale_Factor",0.9996],UNIT["Meter",1.0]]`
)

func TestFromWKT(t *testing.T) {
	const unknown = "Town grid (Transverse_Mercator)"
	with := func(old, new string) string { return strings.ReplaceAll(esriZone, old, new) }
	for text, want := range map[string]string{
		"":          "",
		"4326":      "unnamed (unreadable)",
		esriDegrees: "EPSG:4258",
		esriZone:    "EPSG:25832",
		esriZone + `,VERTCS["Height",UNIT["Foot",0.3048]]`: "EPSG:25832",
		`PROJCRS["x",ID["EPSG",27700]]`:                    "EPSG:27700",
		with(`433]]`, `433],AUTHORITY["EPSG","4258"]]`):    "EPSG:25832",
		with("ETRS_1989", "WGS_1984"):                      "EPSG:32632",
		with("ETRS_1989", "Israel"):                        unknown,
		with("6378137.0", "6377397.155"):                   unknown,
		with(`"Meter",1.0`, `"Foot",0.3048`):               unknown,
		with(`"Greenwich",0.0`, `"Rome",12.45`):            unknown,
		with("500000.0", "500010.0"):                       unknown,
		with("0.9996", "0.9997"):                           unknown,
		with("Transverse_Mercator", "Cassini"):             "Town grid (Cassini)",
	} {
		if got := FromWKT(text); got != want {
			t.Errorf("FromWKT(%s) = %q, want %q", text, got, want)
		}
	}
}

func TestFromWKTAgreesWithGDAL(t *testing.T) {
	testenv.Long(t)
	const python = "/usr/bin/python3" // Debian's gdal-bin installs its module for this one.
	testenv.Require(t, "gdal", exec.Command(python, "-c", "import osgeo").Run() == nil, "GDAL")
	// The first are unknown systems that look like known ones.
	codes := strings.Fields("EPSG:4267 EPSG:4301 EPSG:4121 EPSG:4141 EPSG:4807 EPSG:26718 EPSG:24878 EPSG:30169 EPSG:27572 EPSG:3395")
	for code := range 1 << 15 {
		if s, ok := systemOf(code); ok {
			codes = append(codes, s.Code)
		}
	}
	const script = `import sys
from osgeo import osr
for code in sys.argv[1:]:
    s = osr.SpatialReference()
    s.SetFromUserInput(code)
    s.DemoteTo2D()
    print(s.ExportToWkt(["FORMAT=WKT1_ESRI"]))`
	out, err := exec.Command(python, append([]string{"-c", script}, codes...)...).Output()
	texts := strings.Split(strings.TrimSpace(string(out)), "\n")
	if err != nil || len(texts) != len(codes) {
		t.Fatalf("GDAL gave %d of %d texts: %v", len(texts), len(codes), err)
	}
	for i, text := range texts {
		want, _ := Lookup(codes[i])
		got, _ := Lookup(FromWKT(text))
		if !got.projection.resembles(want.projection) || got.datum != want.datum {
			t.Errorf("FromWKT(%s) = %q, want %s, %s", text, got.Code, codes[i], want.Name)
		}
	}
}

func FuzzFromWKT(f *testing.F) {
	f.Add(esriZone)
	f.Add(`PROJCRS["x",ID["EPSG",27700]]`)
	f.Fuzz(func(t *testing.T, text string) {
		got := FromWKT(text)
		if s, err := Lookup(got); err == nil && s.Code != got || got == "" && text != "" {
			t.Errorf("FromWKT(%q) = %q, which is no code and is not refused", text, got)
		}
	})
}
