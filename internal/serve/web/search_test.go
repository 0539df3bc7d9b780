package web

import (
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

func TestTheSearchBoxBeginsAsTheFullListDoes(t *testing.T) {
	w := newWorld(t)
	w.say(town+"/dep/1", declaration.Publish, systemSaying("Parking permit check", "It checks.")+"}")
	w.endDay()
	for n := 2; n <= 2+searchRows; n++ {
		w.say(fmt.Sprint(town, "/dep/", n), declaration.Publish, systemSaying(fmt.Sprint("Counter ", n), "It stands by the parking.")+"}")
	}
	w.endDay()
	for _, path := range []string{"/en/search?q=parking", "/en/records?q=parking"} {
		w.get(path, ok).above("Counter ").says("Parking permit check", "12 systems in 1 city")
	}
}

func TestACityTakesASearchOverOnlyByItsWholeName(t *testing.T) {
	w := newWorld(t)
	for city, name := range map[string]string{"kr-busan": "Gemeente Markt aan de Lek", "jp-minato": "Waters"} {
		w.say(city+"/mem/1", declaration.Publish, `member {id: "`+city+`" names `+english(name)+`}`)
	}
	w.say(town+"/dep/1", declaration.Publish, systemSaying("Tellers op de markt", "They count.")+"}")
	w.say(town+"/dep/2", declaration.Publish, systemSaying("Bijstand", "It counts water.")+"}")
	w.endDay()
	search := func(text string) string { return "/en/search?q=" + url.QueryEscape(text) }
	for text, city := range map[string]string{
		"markt aan de lek": "kr-busan", "GEMEENTE Markt-aan-de-Lek": "kr-busan", "kr-busan": "kr-busan",
		"waters": "jp-minato", "city of waters": "jp-minato",
	} {
		if to := w.get(search(text), http.StatusFound).Header().Get("Location"); to != base+"/en/cities/"+city {
			t.Errorf("a search for %q leads to %q, want %s", text, to, city)
		}
	}
	w.get(search("markt"), ok).says("Tellers op de markt", "Gemeente Markt aan de Lek")
	w.get(search("water"), ok).says("Bijstand", "Waters")
	w.get(search("minat"), ok).says("Waters")
	w.get(search("gemeente"), ok)

	question := w.get(search("is er bij ons op de markt ook iets voor bijstand"), ok).says("These are the results for “bijstand”")
	question.lacks("Markt aan de Lek")
	question.click("markt").says("Tellers op de markt")
	w.get(search("gebruikt Markt aan de Lek bijstand"), ok).says("Bijstand").click("Gemeente Markt aan de Lek")
}

func TestAListsHeadlineCountsSystemsAndTheirCities(t *testing.T) {
	w := newWorld(t)
	for _, key := range []string{town + "/dep/1", town + "/dep/2", "kr-busan/dep/1"} {
		w.say(key, declaration.Publish, systemSaying("Footage of "+key, "It films.")+"}")
	}
	w.say("jp-minato/use/1", declaration.Publish, video("P7D"))
	w.endDay()
	for query, want := range map[string]string{
		"":                            "3 systems in 2 cities, and 1 other record",
		"q=footage":                   "Search results for “footage”: 3 systems in 2 cities, and 1 other record",
		"kind=deployment":             "3 systems in 2 cities",
		"city=" + town:                "2 systems",
		"kind=data_use":               "1 record",
		"q=footage&city=jp-minato":    "Search results for “footage”: 1",
		"city=jp-minato&city=" + town: "2 systems in 1 city, and 1 other record",
	} {
		if got := textOf(w.get("/en/records?"+query, ok).within("<h1>", "</h1>").document()); got != want {
			t.Errorf("the headline of ?%s is %q, want %q", query, got, want)
		}
	}
}

func TestFilesHaveEachWordOfADescription(t *testing.T) {
	w := newWorld(t)
	long := "It pays. " + strings.Repeat("An officer reads it. ", 30) + "It marks fraud."
	w.importRow(town+"/dep/1", `deployment {name `+english("Helper")+` summary `+english("It pays.")+` purpose_text `+english(long)+`
		how_it_works {texts {lang: "en" value: "A forest."} texts {lang: "nl" value: "Een beslisboom."}}}
		words {head: "Goal" meaning: "purpose" value: "Fewer mistakes."}`)
	w.endDay()
	for _, format := range []string{".csv", ".json", ".xlsx"} {
		w.get("/en/records"+format, ok).unzipped().says("It marks fraud.", "beslisboom")
	}
	want := long + "\nA forest.\nEen beslisboom.\nFewer mistakes."
	if got := w.get("/en/records.csv", ok).cellsOf("description"); strings.ReplaceAll(got, "\r", "") != want {
		t.Errorf("the description is %q, want %q", got, want)
	}
}

func TestTheFilterAndTheColumnAgreeOnTheLegalBasis(t *testing.T) {
	w := newWorld(t)
	system := func(n int, name, fields, cells string) {
		w.importRow(fmt.Sprint(town, "/dep/", n), `deployment {name `+english(name)+fields+`}`+cells)
	}
	const law = ` legal_basis {citation: "Act C"}`
	use := func(fields string) string { return `data_use {name ` + english("Files") + fields + `}` }
	w.say(town+"/use/1", declaration.Publish, use(law))
	system(1, "A", ` data_uses: "use/1" task_basis `+english("Act A"), "")
	system(2, "B", "", `words {head: "Law" meaning: "legal_basis" value: "Act B"}`)
	system(3, "C", ` data_uses: "use/1"`, "")
	system(4, "D", "", `words {head: "Law" meaning: "legal_basis" value: "n.v.t."}`)
	system(5, "E", "", "")
	w.endDay()
	want := func(value, rows string) {
		t.Helper()
		file := w.get("/en/records.csv?kind=deployment&order=name&legal_basis="+value, ok)
		if got := strings.ReplaceAll(file.cellsOf("name", "legal_basis"), "\r", ""); got != rows {
			t.Errorf("legal_basis=%s gives %q, want %q", value, got, rows)
		}
	}
	want("yes", "A,Act A\nAct C; B,Act B; C,Act C")
	want("not_said", "D,; E,")
	w.get("/en/records?kind=deployment", ok).click("Filled in").says("3 systems", "even one that says there is none")

	w.say(town+"/use/1", declaration.Amend, use(""))
	w.endDay()
	want("yes", "A,Act A; B,Act B")
	want("not_said", "C,; D,; E,")
}

func TestACountOfSharedNamesKeepsItsQuestionWithoutTheTablesHead(t *testing.T) {
	w := newWorld(t)
	w.namesakes()
	w.endDay()
	if rows := w.get("/en/shared", ok).within("<tbody>", "</tbody>").Body.String(); !strings.Contains(rows, `data-label="Were the risks assessed?"`) {
		t.Errorf("a phone would not show the question in %s", rows)
	}
}

func TestASearchSaysForWhatElseItLooked(t *testing.T) {
	w := newWorld(t)
	w.say(town+"/dep/1", declaration.Publish, systemSaying("Parking meters", "They count.")+"}")
	w.say("kr-busan/dep/1", declaration.Publish, systemSaying("공영 주차장", "It counts.")+"}")
	w.endDay()
	for _, path := range []string{"/en/search?q=", "/en/records?q="} {
		page := w.get(path+"parking", ok).says("Also searched for: 주차.", "Records in other languages may use other words.")
		page.above("공영 주차장").says("Parking meters")
		page.click(`Search only for "parking"`).says("Parking meters").lacks("공영 주차장", "Also searched")

		w.get(path+"meters", ok).says("Not searched in other languages: meters.").lacks("Also searched")
		w.get(path+"zeppelin", ok).says("Not searched in other languages: zeppelin.")
	}
	w.get("/en/records?q=parking&city="+town, ok).says("Parking meters").lacks("Also searched", "Not searched")
}

func TestHomeOffersTheSubjectsThatFindSomething(t *testing.T) {
	w := newWorld(t)
	subjects := func() string { return textOf(w.get("/en/", ok).within(`<p class="subjects">`, "</p>").document()) }
	w.say(town+"/dep/1", declaration.Publish, systemSaying("Parkeercontrole", "It checks.")+"}")
	w.endDay()
	w.get("/en/", ok).click("Parking").says("Parkeercontrole")
	if got := subjects(); got != "Parking" {
		t.Errorf("the subjects are %q, want Parking", got)
	}
}
