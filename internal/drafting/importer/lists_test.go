package importer_test

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

func TestAnOddPointIsNamedForWhatItIs(t *testing.T) {
	const exchanged, crowded = "exchanged", "different addresses"
	streets := strings.Fields("Alder Birch Cedar Elm Fir Gorse")
	for name, tc := range map[string]struct {
		country   string
		lat, lon  float64
		odd, want string // In odd, %[1]s is a street and %[2]d a number.
	}{
		"a latitude beyond 90":       {"KR", 37.5, 127, "%[1]s Road,127.01%[2]d,37.51", exchanged},
		"without a country":          {"", 37.5, 127, "%[1]s Road,127.01%[2]d,37.51", exchanged},
		"outside the country":        {"NL", 52.1, 5.1, "%[1]s Road,5.11%[2]d,52.11", exchanged},
		"inside the country too":     {"TR", 41, 37, "%[1]s Road,37.01%[2]d,41.01", exchanged},
		"far away":                   {"NL", 52.1, 5.1, "%[1]s Road,53.2%[2]d,6.5", ""},
		"many addresses on a point":  {"NL", 52.1, 5.1, "%[1]s Road,52.11,5.1234", crowded},
		"many cameras of a car park": {"NL", 52.1, 5.1, "Car park %[2]d,52.11,5.1234", ""},
	} {
		file := "Location,Latitude,Longitude\n"
		for i := range 200 {
			file += fmt.Sprintf("Lane %d,%.4f,%.4f\n", i, tc.lat+float64(i)/1e4, tc.lon+float64(i%20)/1e3)
		}
		for i, street := range streets {
			file += strings.NewReplacer("%[1]s", street, "%[2]d", fmt.Sprint(i)).Replace(tc.odd) + "\n"
		}
		_, rep, err := importer.Import(importer.Table, strings.NewReader(file), importer.Options{Language: "en", Country: tc.country, As: "cams"})
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		said := fmt.Sprint(rep.Problems, rep.NotUnderstood)
		for _, cause := range []string{exchanged, crowded} {
			if strings.Contains(said, cause) != (cause == tc.want) {
				t.Errorf("%s: want the cause %q, and no other, in %s", name, tc.want, said)
			}
		}
	}
}

func TestDetailsKeepTheOrderOfTheColumns(t *testing.T) {
	opt := dutchPlaces
	opt.Mapping = &mapping.Mapping{Columns: []mapping.Column{{Head: "Area", To: mapping.Text}, {Head: "Zone", To: mapping.Text}, {Head: "Place", To: mapping.Label}}}
	drafts, _, err := importer.Import(importer.Table, strings.NewReader("Place,Zone,Area\nMarket,a,b\nQuay,c,d\n"), opt)
	if err != nil {
		t.Fatal(err)
	}
	var heads []string
	for _, c := range declaration.Words(drafts[0].Body, declaration.DetailsMeaning) {
		heads = append(heads, c.Head)
	}
	if !slices.Equal(heads, []string{"Zone", "Area"}) || !bytes.Contains(drafts[0].Files[0].Content, []byte("Zone,Area")) {
		t.Errorf("the details have the columns %q, and the file is\n%s", heads, drafts[0].Files[0].Content)
	}
}

func TestOnlyADutchTableIsTheDutchRegister(t *testing.T) {
	for _, tc := range []struct {
		lang, language, country string
		isDutch                 bool
	}{
		{"de", "de", "DE", false},
		{"fra", "nl", "NL", false},
		{"en-GB", "en", "GB", false},
		{"Deutsch", "de", "DE", false},
		{"", "de", "DE", false},
		{"NLD", "de", "DE", true},
		{"ENG", "nl", "NL", true},
		{"xxx", "nl", "NL", true},
		{"", "en", "NL", true},
	} {
		file := []byte("name,description_short,organization,goal,lang\nParking,Checks plates.,Town,Fewer fines," + tc.lang + "\n")
		in, err := importer.Open(importer.Table, file, importer.Options{Language: tc.language, Country: tc.country})
		if err != nil || in.IsRegister() != tc.isDutch {
			t.Errorf("%+v: the error is %v, or the table is taken for the other", tc, err)
		}
		if _, err := importer.Open("nl-algorithm-register", file, importer.Options{}); tc.lang == "de" && err == nil {
			t.Error("a German table is read as the Dutch register")
		}
	}
}
