package mapping

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

func TestTheListsNameOnlyFieldsAndTerms(t *testing.T) {
	for _, line := range lines(headsFile) {
		for _, name := range line[:2] {
			if len(line) != 4 || name != "-" && !slices.Contains(Fields(), Field(name)) || !strings.Contains("surely loosely partly", line[2]) {
				t.Errorf("heads.tsv: %q", line)
			}
		}
		if slices.ContainsFunc(strings.Split(line[3], ","), func(word string) bool { return squash(word) == "" }) {
			t.Errorf("heads.tsv has an empty head in %q", line)
		}
	}
	for _, line := range lines(dataUsesFile) {
		if f := Field(line[0]); len(line) != 3 || !slices.Contains(Fields(), f) || !f.Suits(DataUses) || !strings.Contains("surely loosely partly", line[1]) {
			t.Errorf("datauses.tsv: %q", line)
		}
	}
	seen := map[[2]string]string{}
	for _, line := range lines(termsFile) {
		_, isCode := vocabulary.Lookup(vocabulary.DPVLegalBasis, line[1])
		if f := Field(line[0]); !slices.Contains(f.Terms(), line[1]) && (f != LegalBasis || !isCode) {
			t.Errorf("terms.tsv: %s has no term %s", f, line[1])
		}
		for word := range strings.SplitSeq(line[2], ",") {
			key := [2]string{line[0], squash(word)}
			if other, ok := seen[key]; ok && other != line[1] {
				t.Errorf("terms.tsv: %q is both %s and %s", word, other, line[1])
			}
			seen[key] = line[1]
		}
	}
	for _, f := range Fields() {
		if _, isKind := vocabulary.KindByName(f.Vocabulary()); slices.Contains(f.Descriptors(), nil) || f.Vocabulary() != "" && !isKind {
			t.Errorf("%s: the path %q or the vocabulary %q does not exist", f, f.Path(), f.Vocabulary())
		}
	}
}

func TestHeads(t *testing.T) {
	for head, want := range map[string]Field{
		" LATITUDE ": Latitude, "WGS84위도": Latitude, "position.lat": Latitude, "Längengrad (WGS84)": Longitude, "gpsLongitude": Longitude,
		"Nombre de caméras": SiteUnits, "tags.operator": Accountable, "Retention (days)": Retention, "Endereço": Address,
		"Number plate": "", "owner.name": "", "Platform": "", "Opmerking": "",
	} {
		if got, _ := meaningOf(head, Places); got != want {
			t.Errorf("meaningOf(%q) = %q, want %q", head, got, want)
		}
	}
}

func TestValuesDecideBetweenHeads(t *testing.T) {
	for _, c := range []struct{ name, in, want string }{
		{"the fuller pair", "Lat start;Lon start;Lat end;Lon end\n;;52.1;5.1\n;;52.2;5.2\n52.0;5.0;52.3;5.3\n", "unused unused site.latitude site.longitude"},
		{"two pairs that differ", "Lat start;Lon start;Lat end;Lon end\n52.0;5.0;52.3;5.3\n", "site.latitude? site.longitude? site.latitude? site.longitude?"},
		{"degrees before a grid", "X;Y;Lat;Lon\n155000;463000;52.155;5.387\n", "unused unused site.latitude site.longitude"},
		{"degrees in the country under any heads", "Plek;WGSA;WGSB\nA;5.1234;52.1234\n", "site.label site.longitude site.latitude"},
		{"other decimals are no place", "Plek;A;B\nA;0.1234;12.1234\n", "site.label unused unused"},
		{"a number is no label", "Location;Lat;Lon\n17;52.1;5.1\n", "unused site.latitude site.longitude"},
		{"a running number is no id", "id;name\n2;B\n1;A\n3;C\n", "number site.label"},
		{"a running number that lost a row is no id", "id;name\n1;A\n3;B\n4;C\n", "number site.label"},
		{"a number with wide gaps is an id", "id;name\n1;A\n40;B\n52;C\n", "site.id site.label"},
		{"a direction must be one", "name;direction\nA;towards the station\n", "site.label unused"},
	} {
		read, err := table.Read([]byte(c.in), table.Options{Known: Known})
		if err != nil {
			t.Fatal(err)
		}
		m, _ := Guess(read, &Mapping{Rows: Places}, Hints{Country: "NL"})
		var got []string
		for _, column := range m.Columns {
			got = append(got, string(column.To)+map[bool]string{true: "?"}[column.Open])
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: %q, want %s", c.name, got, c.want)
		}
	}
}

func TestParseNamesTheMistake(t *testing.T) {
	for in, want := range map[string]string{
		"colums: {}":          "columns",
		"columns:\n  A: nam":  "m.yaml:2",
		"dates: european":     "day-first",
		"coordinates: EPSG:1": "EPSG:1",
		"header: first":       "number of a line",
		"columns: {A: {to: status, values: {x: gone}}}": "retired",
	} {
		if _, err := Parse("m.yaml", []byte(in)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Parse(%q): %v, want %q", in, err, want)
		}
	}
}

// Whatever a table's heads and values are, its mapping reads back as it was written.
func FuzzFormat(f *testing.F) {
	for _, text := range []string{"Naam", "no", "null", "a: b # c", `"x" \ y`, "- 1", "위도", "<<", "1e3", "a\u00a0b\u202e", "[x]", "*a", "'", "الاسم"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if text = strings.ToValidUTF8(text, ""); strings.TrimSpace(text) == "" || text == open || len(text) > 200 {
			return
		}
		want := &Mapping{Rows: Places, Type: "app", Name: text, Sheet: text, Header: 3, Hidden: true, Dates: Mixed, Coordinates: wgs84,
			Exchanged: new(false), Own: []string{text}, Systems: []string{text}, UnownedAreOthers: true, Columns: []Column{
				{Head: text, To: Status, Values: map[string]string{text: "retired", text + "x": ""}},
				{Head: text + "y", To: Retention, Unit: "days", Open: true, Sure: true},
				{Head: text + "z", To: Status, Values: map[string]string{text: "", text + "x": ""}, Asked: []string{text}},
			}}
		file := want.Format([]Question{{Setting: Encoding, Readings: []Reading{{text, text}}}})
		got, err := Parse("m.yaml", file)
		if diff := cmp.Diff(want, got, cmpopts.EquateEmpty()); err != nil || diff != "" {
			t.Errorf("%v (-want +got):\n%s\n%s", err, diff, file)
		}
	})
}

func TestTheGuideNamesEveryFieldAndItsExampleParses(t *testing.T) {
	guide, err := os.ReadFile("../../../docs/reference/mapping.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range Fields() {
		if !strings.Contains(string(guide), "`"+string(f)+"`") {
			t.Errorf("docs/reference/mapping.md does not name the field %s", f)
		}
	}
	_, example, _ := strings.Cut(string(guide), "```yaml\n")
	example, _, _ = strings.Cut(example, "```")
	if m, err := Parse("mapping.md", []byte(example)); err != nil || !m.Has(Status) {
		t.Errorf("the guide's example gives %+v, %v", m, err)
	}
}
