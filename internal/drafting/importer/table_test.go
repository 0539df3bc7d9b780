package importer_test

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/testkit/tabletest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

var (
	dutchSystems = importer.Options{Language: "nl", Country: "NL", Accountable: "Gemeente Kanaalstad", City: "nl-kanaalstad"}
	dutchPlaces  = importer.Options{Language: "nl", Country: "NL", Accountable: "Gemeente Kanaalstad", City: "nl-kanaalstad", As: "cams",
		Now: time.Date(2026, 11, 23, 0, 0, 0, 0, time.UTC)}
)

// randomTable draws some columns, and for each cell one of its column's values: good, bad or none.
func randomTable(rng *rand.Rand, isPlaces bool) (heads []string, rows [][]string) {
	columns := [][]string{
		{"Naam", "Markt", "Haven", "Café \"De Brug\", noord", "月見橋", "=1+1", ""},
		{"Status", "In gebruik", "Buiten gebruik", "ooit", ""},
		{"Startdatum", "2023-04-03", "2024-02", "gisteren", ""},
		{"Einddatum", "2020-01-01", "2030-01-01", ""},
		{"Bewaartermijn", "4 weken", "28 dagen", "zolang nodig", "n.v.t."},
		{"Leverancier", "Oogwacht BV", "geen", ""},
		{"Eigenaar", "Gemeente Kanaalstad", "Politie", ""},
		{"Grondslag", "Gemeentewet art. 151c", "toestemming", ""},
		{"Persoonsgegevens", "ja", "nee", "kenteken, schoenmaat"},
		{"Ontvangers", "Politie, OM", "3", ""},
		{"DPIA", "ja", "nee", "misschien", "https://stad.example/dpia"},
		{"Kenmerk", "A-1", "A-2", "A-3", ""},
		{"Opmerking", "intern", ""},
	}
	rng.Shuffle(len(columns)-1, func(i, j int) { columns[i+1], columns[j+1] = columns[j+1], columns[i+1] })
	columns = columns[:3+rng.IntN(len(columns)-2)]
	if isPlaces {
		columns = append(columns, []string{"Breedtegraad", "52.0241", "52.0302", "52.0302", "0"}, []string{"Lengtegraad", "5.5582", "5.5611"},
			[]string{"Aantal camera's", "1", "3", "veel", ""})
	}
	for _, c := range columns {
		heads = append(heads, c[0])
	}
	for n := range 4 + rng.IntN(12) {
		var row []string
		for _, c := range columns {
			// The first rows are good, so that every column can be recognised.
			row = append(row, c[1+rng.IntN(len(c)-1)*min(n/3, 1)])
		}
		if slices.ContainsFunc(row[1:], func(s string) bool { return s != "" }) {
			rows = append(rows, row)
		}
	}
	return heads, rows
}

func bodies(t *testing.T, drafts []*draft.Draft) (out []string) {
	for _, d := range drafts {
		out = append(out, string(d.Provenance)+string(formatted(t, d)))
	}
	return out
}

// importTwice holds for each table that every row is used or left out, and that no rule refuses a draft.
func TestEveryFormOfATableGivesTheSameDrafts(t *testing.T) {
	testenv.Variant(t)
	for seed := range uint64(16) {
		opt := []importer.Options{dutchSystems, dutchPlaces}[seed%2]
		heads, rows := randomTable(rand.New(rand.NewPCG(seed, 1)), opt.As != "")
		forms := tabletest.Forms(heads, rows)
		var want []string
		for i, name := range slices.Sorted(maps.Keys(forms)) {
			drafts, rep, err := importer.Import(importer.Table, bytes.NewReader(forms[name]), opt)
			if err != nil {
				t.Fatalf("seed %d, %s: %v", seed, name, err)
			}
			if i == 0 {
				importTwice(t, importer.Table, forms[name], opt)
				want = bodies(t, drafts)
			}
			if diff := cmp.Diff(want, bodies(t, drafts)); diff != "" || rep.Rows != len(rows) || rep.Used+len(rep.Left) != len(rows) {
				t.Fatalf("seed %d, %s: %d of %d rows read, %d used, %d left out (-first +this):\n%s", seed, name, rep.Rows, len(rows), rep.Used, len(rep.Left), diff)
			}
			for _, head := range heads {
				if !slices.ContainsFunc(rep.Columns, func(c importer.ColumnUse) bool { return c.Head == head }) {
					t.Errorf("seed %d, %s: the account lacks the column %q", seed, name, head)
				}
			}
		}
	}
}

func asCSV(heads []string, rows [][]string) []byte {
	var b bytes.Buffer
	for _, row := range append([][]string{heads}, rows...) {
		for _, text := range row {
			b.WriteString(`"` + strings.ReplaceAll(text, `"`, `""`) + `",`)
		}
		b.Truncate(b.Len() - 1)
		b.WriteString("\n")
	}
	return b.Bytes()
}

func TestEveryOddCellIsListedWithItsLine(t *testing.T) {
	testenv.Variant(t)
	odd := []string{"ooit", "gisteren", "zolang nodig", "misschien"}
	for seed := range uint64(40) {
		heads, rows := randomTable(rand.New(rand.NewPCG(seed, 2)), false)
		_, rep := importTwice(t, importer.Table, asCSV(heads, rows), dutchSystems)
		for i, row := range rows {
			if slices.ContainsFunc(rep.Left, func(l importer.Left) bool { return l.Line == i+2 }) {
				continue
			}
			for col, text := range row {
				isListed := slices.ContainsFunc(rep.NotUnderstood, func(c importer.Cell) bool {
					return c.Line == i+2 && c.Column == heads[col] && c.Value == text
				})
				if slices.Contains(odd, text) && !isListed {
					t.Errorf("seed %d: line %d, %s %q is not listed in %v", seed, i+2, heads[col], text, rep.NotUnderstood)
				}
			}
		}
	}
}

func TestIDsDoNotDependOnOrderOrRunningNumber(t *testing.T) {
	testenv.Variant(t)
	for seed := range uint64(40) {
		rng := rand.New(rand.NewPCG(seed, 3))
		heads, rows := randomTable(rng, false)
		ids := func() (out []string) {
			var numbered [][]string
			for i, row := range rows {
				numbered = append(numbered, append([]string{fmt.Sprint(i + 1)}, row...))
			}
			drafts, _ := importTwice(t, importer.Table, asCSV(append([]string{"Nr"}, heads...), numbered), dutchSystems)
			for _, d := range drafts {
				if d.Body.GetDeployment() != nil {
					out = append(out, d.Body.GetSourceId())
				}
			}
			return slices.Sorted(slices.Values(out))
		}
		before := ids()
		rng.Shuffle(len(rows), func(i, j int) { rows[i], rows[j] = rows[j], rows[i] })
		if after := ids(); !slices.Equal(before, after) || len(slices.Compact(after)) != len(before) {
			t.Errorf("seed %d: ids %q, and after sorting %q", seed, before, after)
		}
	}
}

// Each question names its readings, survives in the mapping's file, and is settled by an answer.
func TestTwoReadingsAreAsked(t *testing.T) {
	spanish := importer.Options{Language: "es", Country: "ES", As: "cams"}
	japanese := importer.Options{Language: "ja", Country: "JP", As: "cams", Mapping: &mapping.Mapping{Coordinates: "EPSG:6677"}}
	for _, c := range []struct {
		name, in     string
		opt          importer.Options
		setting      mapping.Setting
		answer, want string
	}{
		{"day or month", "Naam;Startdatum\nMarkt;03-04-2023\n", dutchSystems, mapping.Dates, "month-first", `"starts_on":"2023-03-04"`},
		{"a bare number", "Naam;Bewaartermijn\nMarkt;4\n", dutchSystems, mapping.Unit, "years", `"duration":"P4Y"`},
		{"two names", "Naam;Systeemnaam\nJansen;Markt\n", dutchSystems, mapping.Choice, "Systeemnaam", `"value":"Markt"`},
		{"exchanged degrees", "Plek;Lat;Lon\nMarkt;5.5582;52.0241\n", dutchPlaces, mapping.Exchanged, "yes", `"latitude_e7":520241000`},
		{"a zone of UTM", "Lugar;X;Y\nOlmo;442100;4481100\n", spanish, mapping.Coordinates, "EPSG:25830", `"longitude_e7":-368`},
		{"X as the northing", "設置場所,X座標,Y座標\n駅,9189.1,25042.9\n", japanese, mapping.Exchanged, "yes", `"latitude_e7":36082`},
		{"a post as the owner", "Naam;Eigenaar\nMarkt;Hoofd Groen\n", dutchSystems, mapping.Own, "all", "IMPORTED_BY_CITY"},
		{"one owner among none", "Plek;Beheerder\nMarkt;\nHaven;Politie\n", dutchPlaces, mapping.Own, "unnamed", "IMPORTED_BY_CITY"},
		{"an unknown type", "Plek;Soort\nMarkt;Sensor\nHaven;Paal\n", dutchPlaces, mapping.Value, "connectivity", "CONNECTIVITY"},
		{"a grid that is not the usual one", "Location,X,Y\nGate,1514883,5034090\n", importer.Options{Language: "en", Country: "IT", As: "cams"},
			mapping.Coordinates, "EPSG:3003", `"latitude_e7":454`},
		{"a code page", "name,lat,lon\n\xacP\xa5\xfa\xb8\xf4\xabn\xa4f,52.02,5.55\n\xabC\xa4s\xa4G\xb9D\xa4J\xa4f,52.03,5.56\n", dutchPlaces,
			mapping.Encoding, "cp950", "星光路南口"},
	} {
		t.Run(c.name, func(t *testing.T) {
			for range 2 { // The second time from the file that the first has left.
				in, err := importer.Open(importer.Table, []byte(c.in), c.opt)
				if err != nil {
					t.Fatal(err)
				}
				_, _, err = in.Apply(c.opt)
				if _, ok := errors.AsType[*importer.QuestionsError](err); !ok || in.Questions[0].Setting != c.setting || len(in.Questions[0].Readings) < 2 {
					t.Fatalf("error %v, want a question about %s with two readings", err, c.setting)
				}
				if c.opt.Mapping, err = mapping.Parse("m.yaml", in.Mapping.Format(in.Questions)); err != nil {
					t.Fatal(err)
				}
			}
			in, _ := importer.Open(importer.Table, []byte(c.in), c.opt)
			c.opt.Mapping.Answer(in.Questions[0], c.answer)
			drafts, _ := importTwice(t, importer.Table, []byte(c.in), c.opt)
			if got := strings.Join(bodies(t, drafts), "\n"); !strings.Contains(got, c.want) {
				t.Errorf("the drafts lack %s: %s", c.want, got)
			}
		})
	}
}

func TestWhatATableGives(t *testing.T) {
	for _, c := range []struct {
		name, in, mapping string
		opt               importer.Options
		want, lacks       []string
	}{
		{"a pair in one cell", "Plek,Waar\nMarkt,\"(52.0241, 5.5582)\"\n", "", dutchPlaces, []string{`"latitude_e7":520241000`}, nil},
		{"a pair that fits only longitude first", "Plek,Coördinaten\nMarkt,\"5.5582, 52.0241\"\n", "", dutchPlaces, []string{`"latitude_e7":520241000`}, nil},
		{"the national grid as WKT", "Plek;WKT\nToren;POINT (155000 463000)\n", "", dutchPlaces, []string{`"latitude_e7":52155`}, nil},
		{"minutes and seconds", "Plek;Lat;Lon\nMarkt;52°1'30\"N;5°33'0\"E\n", "", dutchPlaces, []string{`"latitude_e7":520250000`}, nil},
		{"a Spanish O", "Lugar;Lat;Lon;Orientación\nOlmo;40°30'N;3°30'O;SO\n", "", importer.Options{Language: "es", Country: "ES", As: "cams"},
			[]string{`"longitude_e7":-35000000`, `"direction":225`}, nil},
		{"a Dutch O", "Plek;Coördinaten;Richting\nMarkt;52°30'N 5°30'O;NO\n", "", dutchPlaces, []string{`"longitude_e7":55000000`, `"direction":45`}, nil},
		{"two tags for a direction", "name,direction,camera:direction\nA,10,350-30\nB,80;260,\nC,5,7\n", "", dutchPlaces,
			[]string{`"direction":10`, `"direction":80`, `"direction":7`}, []string{`"direction":5`}},
		{"an area", "Plek;WKT\nPark;POLYGON ((5 52, 5.1 52, 5.1 52.1, 5 52))\n", "", dutchPlaces, []string{`"corners"`}, nil},
		{"one exchanged row has no point", "Plek;Lat;Lon\nA;52.1;5.1\nB;52.2;5.2\nC;5.3;52.3\n", "", dutchPlaces, []string{`{"label":"C"}`}, nil},
		{"equal rows are further devices", "Nr;Plek\n1;Markt\n2;Markt\n3;Haven\n", "", dutchPlaces, []string{`{"label":"Markt","units":2}`, `"units":3`}, nil},
		{"a repeated id is one device", "Camera id;Plek\nK1;Markt\nK1;Markt\n", "", dutchPlaces, []string{`"units":1`}, []string{`"units":2`}},
		{"a removed camera is not in use", "Plek;Status\nMarkt;actief\nHaven;verwijderd\n", "", dutchPlaces,
			[]string{`[{"label":"Haven"}],"status":"STATUS_RETIRED"`, `[{"label":"Markt"}],"status":"STATUS_IN_USE"`}, nil},
		{"a camera whose end has passed is out of use", "Plek;Einddatum\nMarkt;\nHaven;2019-06-03\nKade;2026-11\n", "", dutchPlaces,
			[]string{`[{"label":"Haven"}],"status":"STATUS_RETIRED"`, `"ends_on":"2019-06-03"`, `[{"label":"Markt"},{"label":"Kade"}],"type"`}, nil},
		{"a link is no address", "Plek;Screenshot address\nMarkt;https://stad.example/1.jpg\n", "", dutchPlaces, nil, []string{"https"}},
		{"a label says no word twice", "Plek;Adres\nKade & Brug;N KADE & BRUG\n", "", dutchPlaces, []string{`"label":"N KADE & BRUG"`}, nil},
		{"a form's questions as heads", "1A. AI use case name;System contact name;4A. What stage is it in?\nA;Jansen;Planned (not in production)\n", "", dutchSystems,
			[]string{`"value":"A"`, "STATUS_PLANNED"}, []string{"Jansen"}},
		{"a title that went through pandas", "CAMERA LOCATION REPORT,Unnamed: 1,Unnamed: 2\nLOCATION,WIJK,Code\nMarkt,Noord,B\nHaven,Zuid,C\n", "", dutchPlaces,
			[]string{`"units":2`}, []string{"LOCATION"}},
		{"a second header in another language", "Address,Longitude,Latitude\n設置地址,經度,緯度\nMarkt,5.5,52.1\n", "", dutchPlaces, []string{`"units":1`}, []string{"設置"}},
		{"known words in a row make no header", "Naam,Q1,Q2,Q3,Q4,Q5,Q6\nA,b,c,d,e,f,g\nB,Vendor,Fournisseur,h,i,j,k\nC,l,m,n,o,p,q\n", "", dutchSystems,
			[]string{`"value":"A"`, `"value":"B"`}, nil},
		{"a named code page", "Naam\nCaf\xe9\n", "encoding: latin1", dutchSystems, []string{"Café"}, nil},
		{"the workspace's language of two", "name_en;name_nl\nSorter;Sorteerder\n", "", dutchSystems, []string{`[{"lang":"nl","value":"Sorteerder"},{"lang":"en","value":"Sorter"}]`}, nil},
		{"a translation goes out only beside its original", "naam;omschrijving;description_en\nA;;Sorts post\nB;Telt;\n", "", dutchSystems, []string{"Telt"}, []string{"Sorts"}},
		{"a long text is translated whole or not at all", "naam;omschrijving;description_en;doel\nA;" + strings.Repeat("Het sorteert de post. ", 20) + ";It sorts all post.;Sneller\n",
			"", dutchSystems, []string{`"It sorts all post."`, `Sneller"}]`}, nil},
		{"another body's system is a copy", "Naam;Eigenaar\nFlitser;Politie\n", "own: none", dutchSystems, []string{"IMPORTED_BY_OTHERS"}, []string{"member_id"}},
		{"a list of others' systems has none of the city's", "Naam;Eigenaar\nA;Politie\nB;onbekend\n", "own: none", dutchSystems, nil, []string{"Kanaalstad"}},
		{"a town with a longer name is another body", "Naam;Organisatie\nA;Gemeente Kanaalstadveen\n", "", dutchSystems, []string{"IMPORTED_BY_OTHERS"}, nil},
		{"the mapping names the city's offices", "Naam;Eigenaar\nFlitser;Toezicht\n", "own: [Toezicht]", dutchSystems,
			[]string{"IMPORTED_BY_CITY", "member_id"}, []string{"OTHERS"}},
		{"an unknown status stays unsaid", "Naam;Status\nMarkt;inactief\n", "", dutchSystems, nil, []string{"STATUS_"}},
		{"a status that a remark contradicts", "Naam;Status\nMarkt;Actief (verwijderd)\n", "", dutchSystems, nil, []string{"STATUS_"}},
		{"a no with an exception is no no", "Naam;P;S\nA;No, except faces;No - but faces are visible in every picture\n",
			"columns: {Naam: name, P: personal_data, S: senses_people}", dutchSystems, []string{"No, except faces"}, []string{"IDENTIFIABILITY", "SENSES_PEOPLE"}},
		{"a denial is no organisation", "Naam;Ontvangers;Leverancier\nA;Not shared;Geen leverancier\nB;Internal use only;Nokia\n", "", dutchSystems,
			[]string{"Nokia"}, []string{"THIRD_PARTY", `"name":"Geen`}},
		{"no period stands for an unread one", "Plek;Bewaartermijn\nMarkt;48 uur\nHaven;tot het onderzoek klaar is\n", "", dutchPlaces, nil, []string{"duration"}},
		{"the mapping names a value", "Naam;Fase\nMarkt;inactief\n", "columns: {Naam: name, Fase: {to: status, values: {inactief: suspended}}}", dutchSystems,
			[]string{"STATUS_SUSPENDED"}, nil},
		{"a column that the mapping lacks is unused", "Naam;Leverancier\nMarkt;Oog BV\n", "columns: {Naam: name}", dutchSystems, nil, []string{"Oog"}},
		{"a saved code page does not garble Unicode", "Naam\nCafé\n", "encoding: cp1252", dutchSystems, []string{"Café"}, nil},
		{"dates in both orders", "Naam;Start\nA;31/12/2020\nB;12/31/2021\nC;03/04/2022\n", "", dutchSystems, []string{"2020-12-31", "2021-12-31", "03/04/2022"}, []string{`"2022`}},
		{"a short year stands first in Korea", "이름,시작일\n가,23.04.03\n", "", importer.Options{Language: "ko", Country: "KR"}, []string{"2023-04-03"}, nil},
		{"an end before the start is left out", "Naam;Startdatum;Einddatum\nA;2024-01-01;2020-01-01\n", "", dutchSystems, []string{"2024-01-01"}, []string{"ends_on"}},
		{"the data and their assessment", "Naam;Grondslag;Ontvangers;Persoonsgegevens;DPIA\nA;\"toestemming; Wet X\";Politie, OM;schoenmaatje;2024-05-01\n", "", dutchSystems,
			[]string{`"citation":"Wet X"`, `"Consent"`, `"name":"OM"`, "schoenmaatje", `"completed_on":"2024-05-01"`, "KIND_DPIA", `"covers":["a"]`}, nil},
		{"any field of the interview", "Naam;W;G\nA;openbare ruimte;NL\n", "columns: {Naam: name, W: {to: space, values: {openbare ruimte: public_space}}, G: storage_country}",
			dutchSystems, []string{"SPACE_PUBLIC_SPACE", `"storage":[{"country":"NL"}]`}, nil},
		{"Amsterdam's API", `{"count":1,"results":[{"owner":{"name":"J. Voorbeeld","organisation":"Bakker BV"},"type":"Camera","regions":[],
			"location":{"latitude":52.3,"longitude":4.9},"datastream":"beelden","contains_pi_data":true,"active_until":"2050-01-01","reference":"K-1",
			"observation_goals":[{"observation_goal":"Beveiligen","privacy_declaration":"https://b.example/p"},{"observation_goal":"Tellen"}]}]}`, "", dutchSystems,
			[]string{"Camera, Bakker BV", "Beveiligen; Tellen", "amsterdam-sensorenregister:K-1", "https://b.example/p", "523000000"}, []string{"Voorbeeld"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			if c.mapping != "" {
				var err error
				if c.opt.Mapping, err = mapping.Parse("m.yaml", []byte(c.mapping)); err != nil {
					t.Fatal(err)
				}
			}
			drafts, _ := importTwice(t, importer.Table, []byte(c.in), c.opt)
			got := strings.Join(bodies(t, drafts), "\n")
			for _, want := range c.want {
				if !strings.Contains(got, want) {
					t.Errorf("the drafts lack %s: %s", want, got)
				}
			}
			for _, unwanted := range c.lacks {
				if strings.Contains(got, unwanted) {
					t.Errorf("the drafts hold %s: %s", unwanted, got)
				}
			}
		})
	}
}

func TestALostColumnGivesNoDraft(t *testing.T) {
	opt := dutchSystems
	opt.Mapping = &mapping.Mapping{Columns: []mapping.Column{{Head: "Naam", To: mapping.Name}, {Head: "Status", To: mapping.Status}}}
	_, _, err := importer.Import(importer.Table, strings.NewReader("Naam;Fase\nMarkt;gestopt\n"), opt)
	if missing, ok := errors.AsType[*importer.MissingColumnsError](err); !ok || !slices.Equal(missing.Heads, []string{"Status"}) {
		t.Errorf("error %v, want that Status is missing", err)
	}
}

func TestAMisshapenRowIsNamed(t *testing.T) {
	for in, want := range map[string]string{
		"name,summary,vendor\nA,Counts,Oog\nB,Counts cars, vans and buses,Oog\n":         "more cells than the header",
		"name,summary,vendor\nA,Counts,Oog\nB,\"Big,Oog\nC,Sorts,Oor\nD,Pole 5\",Neus\n": "stray quote",
	} {
		_, rep := importTwice(t, importer.Table, []byte(in), dutchSystems)
		if len(rep.Problems) != 1 || rep.Problems[0].Line != 3 || !strings.Contains(rep.Problems[0].Why, want) {
			t.Errorf("%q: problems %+v, want %q in line 3", in, rep.Problems, want)
		}
	}
}
