package mapping

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/register/table"
)

// guessOf guesses for a table, with the text of a mapping's file.
func guessOf(t *testing.T, csv, file string, hints Hints) (*Mapping, []Question) {
	t.Helper()
	read, err := table.Read([]byte(csv), table.Options{Known: Known, HeaderRow: 1})
	if err != nil {
		t.Fatal(err)
	}
	given, err := Parse("m.yaml", []byte("hidden: no\n"+file))
	if err != nil {
		t.Fatal(err)
	}
	return Guess(read, given, hints)
}

func TestWhatRowsAre(t *testing.T) {
	for _, c := range []struct{ in, file, want string }{
		{"Asset name;Location;Personal data;Asset owner\nRents;Room 2;Yes;J. Doe", "", "data_uses name unused personal_data unused"},
		{"Name;Asset no;Location;Personal data;Status\nRents;A1;Room 2;Yes;Active", "", "systems name unused unused personal_data status"},
		{"Nom du traitement;Statut;Destinataires internes;Destinataires externes\nPaie;Validé;RH;Trésor", "", "data_uses name unused recipients recipients"},
		{"個人情報ファイルの名称;記録範囲;要配慮個人情報;条例要配慮個人情報の有無\n台帳;住民;含む;無", "", "data_uses name subjects special_categories text"},
		{"Processing activity;Retention;Lat;Lon\nGate;1 day;52.1;5.1", "", "systems name retention site.latitude site.longitude"},
		{"Name;Asset ID;Location\nLamp;A1;Quay", "", "systems name unused site.label"},
		{"Name;Personal data (special category)\nRents;No", "", "systems name special_categories"},
		{"Service name;Description;Responsible office\nRents;Helps.;Housing", "", "services name summary office"},
		{"Title;Life event;Apply online;Location\nRents;Housing;http://a.example;Quay", "", "services name life_event url unused"},
		{"手続名;概要;分類\n出生届;届け出ます。;出生", "", "services name summary life_event"},
		{"Service name;Supplier\nRents;Acme", "", "systems name vendor"},
		{"Name;Supplier (confidential);Purpose - do not publish;Description [internal]\nRents;Acme;Rents.;Rents.", "", "systems name unused unused unused"},
		{"Name;Confidential supplier\nRents;Acme", "", "systems name unused"},
		{"Processing activity;Recipients (internal)\nRents;Payroll", "", "data_uses name recipients"},
		{"Service name;Type\nGate;CCTV", "", "systems name type"},
		{"Service name;Uses AI\nRents;Yes", "", "systems name unused"},
		{"Service id;Service name;Uses AI\nS1;Rents;Yes", "", "services id name unused"},
		{"Program name;Description\nGates;Reads plates.", "", "systems unused summary"},
		{"Service name;Lat;Lon\nGate;52.1;5.1", "", "systems name site.latitude site.longitude"},
		{"Name;Life event\nRents;Housing", "rows: systems", "systems name unused"},
		{"Processing activity;Retention\nRents;1 day", "rows: systems", "systems name retention"},
		{"Processing activity;Retention\nRents;1 day", "columns: {Processing activity: name}", "systems name"},
	} {
		m, _ := guessOf(t, c.in, c.file, Hints{Country: "NL"})
		got := string(m.Rows)
		for _, column := range m.Columns {
			got += " " + string(column.To)
		}
		if got != c.want {
			t.Errorf("Guess(%q, %q) = %s, want %s", c.in, c.file, got, c.want)
		}
	}
}

func TestAYesMakesTheServicesOfAnyAgencyTheCitys(t *testing.T) {
	for file, want := range map[string]int{"": 0, "ours: yes": 2, "ours: yes\nown: [Finance]": 1} {
		m, _ := guessOf(t, "Service name;Government agency\nRents;Finance\nMeals;State schools", file, Hints{Accountable: "Town"})
		if len(m.Own) != want {
			t.Errorf("with %q the city's own are %q, want %d", file, m.Own, want)
		}
	}
}

func TestWhichColumnsAreTranslations(t *testing.T) {
	for _, c := range []struct{ heads, file, want string }{
		{"name_fr;name_en;description_en;description_fr", "", "name name.en summary.en summary"},
		{"Nom;Name (English);English description;Description", "", "name name.en summary.en summary"},
		{"Nom;Nom (anglais);Nom DE;Notes", "", "name name.en name.de unused"},
		{"Nom;Remarques;Remarques (anglais);vendor_en", "", "name unused unused vendor"},
		{"Nom;Nom_en;Objectif;En objectif", "", "name name.en purpose unused"},
		{"Nom;name_en;Lieu;Description", "rows: places", "site.label unused unused unused"},
		{"name_fr;name_en;a;b", "public: yes", "name unused unused unused"},
		{"name_fr;name_en;x;y", "columns: {name_fr: name}", "name"},
		{"Nom;Texte;texte_en;Site", "columns: {Nom: name, Texte: summary, texte_en: {to: summary.en, sure: no}, Site: unused}", "name summary summary.en unused"},
		{"Nom;Texte;texte_en;Site", "columns: {Nom: name, Texte: unused, texte_en: {to: summary.en, sure: no}, Site: summary}", "name unused unused summary"},
		{"name_fr;name_en;x;y", "columns: {name_fr: name, x: name.pt-BR}", "name name.pt-BR"},
	} {
		m, _ := guessOf(t, c.heads+"\nUn;Deux;Trois;Quatre", c.file, Hints{Language: "fr"})
		again, err := Parse("m.yaml", m.Format(nil))
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, column := range again.Columns {
			got = append(got, string(column.To))
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("Guess(%q, %q) = %s, want %s", c.heads, c.file, got, c.want)
		}
	}
	for _, to := range []string{"vendor.en", "name.", "name.EN", "name.english", "name.und"} {
		if _, err := Parse("m.yaml", []byte("columns: {x: "+to+"}")); err == nil {
			t.Errorf("Parse takes the field %s", to)
		}
	}
}

func TestAHeadMayAskSomethingNarrower(t *testing.T) {
	for head, want := range map[string]bool{
		"Personal data?": false, "Personal data (Y/N)": false, "Personal data (EN)": false, "Q7": false,
		"Special category personal data?": true, "Personal data of children": true, "Personal data (sold)": true,
	} {
		c := Column{Head: head, To: PersonalData}
		if got := c.IsPartly(); got != want {
			t.Errorf("IsPartly(%q) = %v, want %v", head, got, want)
		}
		if c.Sure = true; c.IsPartly() {
			t.Errorf("IsPartly(%q) though a person is sure", head)
		}
	}
}

func TestCellsTellAListsTypeBeforeItsHeads(t *testing.T) {
	for in, want := range map[string]string{
		"Location;Has camera;Sensor model\nA;No;K2":    "sensor_network",
		"Location;Has camera\nA;No\nB;Yes\nC;Yes":      "",
		"Location;Number of cameras\nA;0\nB;1\nC;1":    "camera_system",
		"Camera location;Type\nA;Air quality sensor":   "sensor_network",
		"Location;Type\nA;Dome\nB;ANPR":                "camera_system",
		"Location;Type\nA;Dome camera\nB;Noise sensor": "by row",
	} {
		m, asked := guessOf(t, in, "rows: places", Hints{Nickname: "cams"})
		if got := m.Type + map[bool]string{true: "by row"}[m.Has(Type)]; got != want || asked != nil {
			t.Errorf("%q: type %q and questions %v, want %q", in, got, asked, want)
		}
	}
}

func TestWhatIsAsked(t *testing.T) {
	const post, letters, belfast = "Name;Owner\nA;Head of Parks", "Location;Status\nA;A\nB;R", "Location;X;Y\nGate;333800;374000"
	declared := func(p ...Position) Hints { return Hints{Country: "GB", Declared: func() []Position { return p }} }
	for _, c := range []struct {
		name, in, file string
		hints          Hints
		want           string
	}{
		{"a post", post, "", Hints{}, "Head of Parks"},
		{"an address is not shown", "Name;Owner\nA;jo@town.example", "", Hints{}, "…@…"},
		{"an observer has no rows", post, "", Hints{IsCopy: true}, ""},
		{"a mapping that names no office", post, "own:", Hints{}, ""},
		{"one owner is the city", post + "\nB;Testford", "", Hints{Accountable: "Testford"}, ""},
		{"agencies in every row", "Name;Agency\nA;Police", "", Hints{}, ""},
		{"OpenStreetMap", "name;man_made;operator\nA;surveillance;\nB;surveillance;Shop", "", Hints{}, ""},
		{"letters as statuses", letters, "rows: places", Hints{}, `"R" is no known status`},
		{"a list that is not new", letters, "rows: places\ncolumns: {Status: {to: status, values: {A: '?', R: '?'}}}", Hints{}, ""},
		{"the usual grid", belfast, "", declared(), ""},
		{"the usual grid, near the city", belfast, "", declared(Position{532000000, -29000000}), ""},
		{"the usual grid, far from the city", belfast, "", declared(Position{546000000, -59300000}), "EPSG:29903"},
		{"a grid that was chosen", belfast, "coordinates: 27700", declared(Position{546000000, -59300000}), ""},
	} {
		if _, asked := guessOf(t, c.in, c.file, c.hints); (asked == nil) != (c.want == "") || !strings.Contains(fmt.Sprint(asked), c.want) {
			t.Errorf("%s: questions %v, want %q", c.name, asked, c.want)
		}
	}
}

func TestTheFileKeepsEveryAnswerAndEveryOpenQuestion(t *testing.T) {
	const in = "Location;Status;Type;Owner;X;Y\nGate;A;Camera;;1514883;5034090\nPark;R;Sensor;Police;1514983;5034190\nQuay;I;Pole;;1514783;5034290"
	for seed := range uint64(20) {
		rng, hints := rand.New(rand.NewPCG(seed, 0)), Hints{Country: "IT"}
		m, asked := guessOf(t, in, "rows: places", hints)
		if len(asked) != 6 {
			t.Fatalf("questions %v, want six", asked)
		}
		for len(asked) > 0 {
			i := rng.IntN(len(asked))
			m.Answer(asked[i], asked[i].Readings[rng.IntN(len(asked[i].Readings))].Value)
			want := slices.Delete(asked, i, i+1)
			if m, asked = guessOf(t, in, string(m.Format(want)), hints); fmt.Sprint(asked) != fmt.Sprint(want) {
				t.Fatalf("seed %d: questions %v, want %v", seed, asked, want)
			}
		}
	}
}

func TestAnIDTellsDevicesApart(t *testing.T) {
	for rows, isID := range map[string]bool{
		"K;Weir K;Quay":                                 false,
		"K;Weir K;Quay K;Weir":                          false,
		"K;Weir K;Quay K;Weir L;Mill L;Gate":            false,
		"K;Weir":                                        true,
		"K;Weir K;Weir":                                 true,
		"K;Weir K;Weir L;Quay L;Quay":                   true,
		"K;North K;South L;East L;West":                 true,
		"K;Weir K;Weir L;Quay L;Mill M;Gate N;Fountain": true,
	} {
		m, _ := guessOf(t, "Id;Location\n"+strings.ReplaceAll(rows, " ", "\n"), "rows: places", Hints{Nickname: "cams"})
		if c := m.Column("Id"); (c.To == SiteID) != isID || c.Undecided == isID {
			t.Errorf("%s: the column is %+v, want an id: %v", rows, c, isID)
		}
	}
}
