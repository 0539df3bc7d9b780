package index_test

import (
	"bytes"
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// publishNamed publishes dep/1, dep/2 and so on. Each is "name" or "name|summary".
func (w *world) publishNamed(records ...string) {
	for i, r := range records {
		name, summary, _ := strings.Cut(r, "|")
		w.publish(fmt.Sprint("dep/", i+1), camera(name, "use/1", `"summary":`+text(summary+".")))
	}
	w.update()
}

// found returns the names that a text finds, the best first, and what the index suggests instead.
func (w *world) found(typed string) (names []string, meant string) {
	w.t.Helper()
	w.read("", func(ctx context.Context, v *index.View) error {
		q := index.Query{Text: typed, Order: index.Best}
		records, total, err := v.Records(ctx, q)
		must(w.t, err)
		for _, r := range records {
			names = append(names, r.Name)
		}
		meant, err = v.Suggest(ctx, q, total)
		return err
	})
	return names, meant
}

func TestSearchFindsWhatPeopleType(t *testing.T) {
	testenv.Variant(t)
	// Each name, the texts that find it, and after "!" some that must not.
	cases := [][]string{
		{"Hauptstraße", "Hauptstrasse", "HAUPTSTRAẞE", "strasse", "straße", "hauptstras"},
		{"Grosse Mueller Gasse", "Große", "Müller", `"große müller"`, `!"müller große"`},
		{"Nørrebro tællere", "norrebro", "Noerrebro taellere", `"norrebro taellere"`, "!nurrebro"},
		{"Łódź", "lodz", "ŁÓDŹ", "Lódz"},
		{"Cœur", "coeur"},
		{"İzmir Işık", "isik", "izmir", "IŞIK", "İZMİR"},
		{"Đakovo Þingvellir Garður", "dakovo", "djakovo", "thingvellir", "gardur"},
		{"Århus", "aarhus", "arhus"},
		{"Aalborg", "Ålborg"},
		{"Ĳsselmeer", "ijsselmeer", "ĳssel"},
		{"Đường Nguyễn Huệ", "duong nguyen hue"},
		{"Ёлка", "елка"},
		{"Videoüberwachung", "videoueberwachung", "videouberwachung", "überwachung", "ueberwachung", "wachung", "Video-Überwachung"},
		{"駅前のカメラです", "かめら", "ｶﾒﾗ", "のかめらです", "!めか"},
		{"ごみ収集", "ゴミ", "ｺﾞﾐ収集"},
		{"주차 단속", "주차단속", `"주차 단속"`, `!"단속 주차"`},
		{"ＬＥＤ lamp", "led"},
		{"Spraakherkenningssysteem", "spraak", "herkenning", "systeem", "spraak herkenning", `!"herkenning"`},
		{"Getoetst", "toets"},
		{"Laadpaal", "paal", "laadpaals"},
		{"Party training department", "!art", "!rain", `!"part"`},
		{"Boek maan", "!bok", "!man"},
		{"E-step", "estep", "e-step", "e step", "e‑step", "esteps", `"estep"`},
		{"Bodycam", "body-cam", "body cam", "body-cams", `"body-cam"`},
		{"Scan auto", "scanauto", "scan-auto", "scanauto's", "auto’s"},
		{"Taxi's", "taxis", "taxi", "taxi’s"},
		{"OV poort", "ov's"},
		{"'s-Hertogenbosch", "'s-Hertogenbosch", "s-hertogenbosch", "shertogenbosch", "hertogenbosch", "‘s Hertogenbosch"},
		{"L’école", "l'école", "lecole", "ecole"},
		{"Hôpital", "l'hôpital", "d’hopital"},
		{"Acme B.V.", "acme bv", "b.v."},
		{"ISO 27001 v1.5", "iso27001", "iso-27001"},
		{"Route 15", "!1.5"},
		{"Verkeers\u00adlicht", "verkeerslicht"},
		{"Tide gauge|Placed here", `"tide gauge"`, "“tide gauge”", "„tide gauge“", "«tide gauge» here", "'tide gauge'", "‘tide gauge’", `"tide gauge`,
			`!"gauge tide"`, `!"gauge placed"`, `!"tide gau"`, "!‘gauge tide’"},
	}
	w := newWorld(t)
	var names []string
	for _, c := range cases {
		names = append(names, c[0])
	}
	w.publishNamed(names...)
	for _, c := range cases {
		name, _, _ := strings.Cut(c[0], "|")
		for _, marked := range c[1:] {
			typed, misses := strings.CutPrefix(marked, "!")
			if got, _ := w.found(typed); slices.Contains(got, name) == misses || !misses && len(got) > 1 {
				t.Errorf("%s finds %q; it should find only %q: %v", typed, got, name, !misses)
			}
		}
	}
	for _, word := range []string{"Hauptstraße", "Nørrebro", "カメ", `"tide gauge"`} {
		w.wantSQL("", "SELECT count(*) FROM search('"+word+"') JOIN deployment ON id = search.rowid WHERE name <> ''", "[[1]]")
	}
}

func TestSearchFindsAnyNameByItself(t *testing.T) {
	testenv.Variant(t)
	pieces := strings.Fields(`a s ue Ü ß ø İ ı ij cam OR NEAR 7 20 ال كا カ め 防 한 ก ς ё é ʼ - ' ’ . / * : ( " “ ” ^`)
	pieces = append(pieces, " ", " ", " ", "\u0301", "\u00ad")
	random := rand.New(rand.NewPCG(1, 2))
	var names []string
	for range 60 {
		name := ""
		for range 1 + random.IntN(8) {
			name += pieces[random.IntN(len(pieces))]
		}
		names = append(names, "x"+name+"y")
	}
	w := newWorld(t)
	w.publishNamed(names...)
	for _, name := range names {
		stored := strings.Join(strings.Fields(name), " ")
		if got, _ := w.found(name); !slices.Contains(got, stored) {
			t.Errorf("%+q finds only %q", name, got)
		}
		w.found(name[1 : len(name)-1]) // It may find nothing, but it must not fail.
	}
}

func TestSearchFindsWhatTheListShows(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.publish("dep/1", camera("Tide", "use/1", `"type":"DEPLOYMENT_TYPE_SENSOR_NETWORK","status":"STATUS_IN_USE"`))
	w.publish("dep/10", camera("Lock", "use/1", `"type":"DEPLOYMENT_TYPE_CONNECTIVITY","status":"STATUS_PLANNED","starts_on":"`+day2+`"`))
	w.update()
	cases := map[string]string{
		"Kanaalstad tide": "[Tide]", "kanaal lock": "[Lock]", "minato": "[]", "nl-kanaalstad lock": "[Lock]", "service": "[]", "sensors": "[Tide]",
		"nl-kanaalstad/dep/1": "[Tide]", "DEP/10": "[Lock]", "https://example.org/en/records/nl-kanaalstad/dep/1": "[Tide]", "jp-minato/dep/1": "[]",
	}
	for _, tag := range words.Tags() {
		l := words.In(tag)
		cases[l.EnumName("DEPLOYMENT_TYPE_SENSOR_NETWORK")] = "[Tide]"
		cases[l.EnumName("DEPLOYMENT_TYPE_CONNECTIVITY")] = "[Lock]"
		cases[`"`+l.EnumName("DEPLOYMENT_TYPE_CONNECTIVITY")+`"`] = "[]"
		cases["kanaalstad "+l.EnumName("STATUS_IN_USE")] = "[Tide]"
		cases[l.EnumName("STATUS_PLANNED")] = "[Lock]"
	}
	for typed, want := range cases {
		got, _ := w.found(typed)
		w.want(typed, got, want)
	}
	w.endDay()
	got, _ := w.found("lock in use")
	w.want("a planned system after its start", got, "[Lock]")
}

func TestSearchKnowsATechnologyByAllItsNames(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	for i, term := range vocabulary.WatchTerms() {
		w.publish(fmt.Sprint("dep/", i+1), camera(term.Name, "use/1", `"summary":`+text(term.Term.Label("nl"))))
	}
	w.update()
	for _, term := range vocabulary.WatchTerms() {
		for _, tag := range words.Tags() {
			shown := words.In(tag).Text("pages.technology." + strings.ReplaceAll(strings.ToLower(term.Name), " ", "_"))
			everyday := words.In(tag).Text("search.names." + strings.ReplaceAll(strings.ToLower(term.Name), " ", "_"))
			for _, name := range append(strings.Split(everyday, ", "), term.Term.Label(tag), shown, "kanaalstad "+shown) {
				got, _ := w.found(name)
				w.want(name, got, "["+term.Name+"]")
			}
		}
	}
	got, _ := w.found(`"reconnaissance faciale"`)
	w.want("a phrase", got, "[]")
}

func TestNamesRankFirstAndWholeWordsBeforeParts(t *testing.T) {
	w := newWorld(t)
	w.publishNamed("Teller", "Teller aan de haven", "A|De teller", "Fietsteller", "B|De fietsteller") // The newest would be first.
	got, _ := w.found("teller")
	w.want("teller", got, "[Teller Teller aan de haven Fietsteller A B]")
	w.publish("dep/6", camera("C", "use/1", `"summary":`+text("Tellers voor fietsers")))
	w.update()
	got, _ = w.found("fiets teller")
	w.want("a word that the writer joined", got, "[Fietsteller B C]")
	w.publish("dep/7", camera("Havenmeester", "use/1"))
	w.update()
	got, _ = w.found("haven")
	w.want("the start of a word", got, "[Teller aan de haven Havenmeester]")
	w.publish("dep/8", camera("D", "use/1", `"summary":`+text("De haven")))
	w.update()
	got, _ = w.found("haven")
	w.want("a word of a text and the start of a name", got, "[Teller aan de haven Havenmeester D]")
}

func TestDidYouMean(t *testing.T) {
	w := newWorld(t)
	w.publishNamed(append(slices.Repeat([]string{"Parkeren"}, 6), "Parkeren Überwachung", "Parkern", "Markeren", "Afval")...)
	for typed, want := range map[string]string{
		"prakeren": "parkeren", "karkeren": "parkeren", "ueberwahcung Parkeren": "überwachung Parkeren", `"parkren uberwachung"`: `"parkeren uberwachung"`,
		"parkern": "parkeren", "kanalstad": "kanaalstad", "afvall": "afval",
		"parkeren": "", "afval": "", "afvall parkeren": "", "xyzzy": "",
	} {
		_, meant := w.found(typed)
		w.want(typed, meant, want)
	}
}

func TestErasedWordsLeaveTheSearch(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.publishNamed("Zwartbaard Müller|Anne-Marie and the Kørsel haven", "Muller|Anne Marie at the Kørsel haven")
	_, meant := w.found("zwartbaart")
	w.want("before the erasure", meant, "zwartbaard")
	w.erase(0)
	w.update()
	for typed, want := range map[string]string{"zwartbaart": "[] ", "baard": "[] ", "mullor": "[] muller", "koersel": "[Muller] "} {
		got, meant := w.found(typed)
		w.want(typed, fmt.Sprint(got, " ", meant), want)
	}
	w.wantRebuilt()
	file, err := os.ReadFile(filepath.Join(w.dir, "index.sqlite"))
	must(t, err)
	for _, word := range []string{"zwartbaard", "müller", "mueller", "annemarie"} {
		if bytes.Contains(bytes.ToLower(file), []byte(word)) {
			t.Errorf("the file still has %q", word)
		}
	}
}

func TestLabelsAndPartsOfWordsDoNotDrownWhatIsMeant(t *testing.T) {
	w := newWorld(t)
	for i, name := range []string{"Chat with AI", "Number of boilerplates", "ANPR"} {
		w.publish(fmt.Sprint("dep/", i+1), camera(name, "use/1", `"type":"DEPLOYMENT_TYPE_ALGORITHM_OR_AI"`))
	}
	w.update()
	for typed, want := range map[string]int{
		"AI": 1, `"AI"`: 1, "algorithm or AI": 3, "algorithm": 3, `"algorithm"`: 0, `"Kanaalstad"`: 3, "number plate": 1, "plate": 1,
	} {
		if got, _ := w.found(typed); len(got) != want {
			t.Errorf("%s finds %q, want %d records", typed, got, want)
		}
	}
}

func TestAWordThatFindsSomethingIsSeldomCorrected(t *testing.T) {
	w := newWorld(t)
	w.publishNamed(append(slices.Repeat([]string{"Stress zero mulder boeken"}, 6), "Hauptstraße", "Ærø", "Müller", "Hoeken")...)
	for typed, want := range map[string]string{"strasse": "", "aero": "", "Ærø": "", "muller": "", "hoeken": "", "doeken": "boeken"} {
		_, meant := w.found(typed)
		w.want(typed, meant, want)
	}
}
