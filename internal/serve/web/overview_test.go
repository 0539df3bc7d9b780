package web

import (
	"encoding/csv"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

// listsThings has a town with cameras of every phase and owner, one with algorithms and a service,
// and one that lists nothing. It returns the day.
func (w *world) listsThings() string {
	const camera, algorithm = "type: DEPLOYMENT_TYPE_CAMERA_SYSTEM ", "type: DEPLOYMENT_TYPE_ALGORITHM_OR_AI "
	system := func(key, name, more string) {
		w.say(key, declaration.Publish, `deployment {name `+english(name)+" "+more+`}`)
	}
	system(town+"/dep/1", "Quay", camera+`status: STATUS_IN_USE units: 100`)
	system(town+"/dep/2", "Lock", camera+`sites {label: "East" units: 30 purpose: "Traffic"} sites {label: "West" units: 7 purpose: "재난재해"}`)
	system(town+"/dep/3", "Station", camera+`status: STATUS_PLANNED units: 4 sites {label: "Hall" units: 4 purpose: "Crowds"}`)
	system(town+"/dep/4", "Old mill", camera+`status: STATUS_RETIRED units: 1000`)
	police := parsed(`nonce: "0123456789abcdef" deployment {name ` + english("Police") + " " + camera + `units: 51}`)
	w.Logs[town].State("dep/5", declaration.Publish, police, "officer-1", func(s *declaration.Statement) { s.Provenance = declaration.ImportedByOthers })
	w.say(town+"/use/1", declaration.Publish, video("P7D"))

	system("kr-busan/dep/1", "Sorter", algorithm+`status: STATUS_IN_USE`)
	system("kr-busan/dep/2", "Router", algorithm+`status: STATUS_PILOT`)
	system("kr-busan/dep/3", "Untyped", "")
	w.say("kr-busan/asm/1", declaration.Publish, `assessment {kind: ASSESSMENT_KIND_DPIA state: ASSESSMENT_STATE_COMPLETED covers: "dep/1"}`)
	w.say("kr-busan/svc/1", declaration.Publish, `service {name `+english("Permits")+`}`)
	return w.endDay()
}

// cellsOf returns some columns of the row of a CSV file that begins with a key.
func (w *world) cellsOf(path, key string, columns ...string) (cells []string) {
	w.t.Helper()
	rows, err := csv.NewReader(w.get(path, http.StatusOK).Body).ReadAll()
	at := slices.IndexFunc(rows, func(row []string) bool { return row[0] == key })
	if err != nil || at < 0 {
		w.t.Fatalf("%s has no row %s: %v", path, key, err)
	}
	for _, column := range columns {
		cells = append(cells, rows[at][slices.Index(rows[0], column)])
	}
	return cells
}

func TestTheOverviewCountsOnlyWhatIsOwnAndInUse(t *testing.T) {
	w := newWorld(t)
	w.listsThings()

	const sums = "137 cameras, 2 algorithms, 1 other system and 1 service"
	w.get("/en/", ok).says(sums).lacks("Cities from A to Z")
	w.get("/en/reports/summary", ok).says(sums)
	for _, path := range []string{"/en/", "/en/cities", "/en/reports/summary"} {
		w.get(path, ok).says(
			"137 and 4 planned or in development, 51 of other owners –none listed –none listed –none listed not known",
			"–none listed 2 1 1 1 of 3 2 not known", "–none listed –none listed –none listed –none listed",
			"Together 137 in 1 city 2 in 1 city 1 in 1 city 1 in 1 city 1 of 5 4 not known",
		)
	}

	columns := []string{"systems", "cameras", "algorithms", "services", "assessed"}
	for city, want := range map[string]string{town: "4,137,,,", "kr-busan": "3,,2,1,1", "jp-minato": "0,,,,"} {
		if got := strings.Join(w.cellsOf("/en/cities.csv", city, columns...), ","); got != want {
			t.Errorf("the file has %v = %q for %s, want %q", columns, got, city, want)
		}
	}
	if got := w.cellsOf("/en/records.csv", town+"/dep/2", "devices"); got[0] != "37" {
		t.Errorf("the file gives the lock %q devices, want 37", got)
	}
}

func TestEachFigureLeadsToTheRecordsThatItCounts(t *testing.T) {
	w := newWorld(t)
	w.listsThings()

	var lists []string
	for n := range w.get("/en/", ok).document().Descendants() {
		if n.Data == "a" && n.Parent.Data == "b" && n.Parent.Parent.Data == "td" {
			list := w.get(strings.TrimPrefix(attribute(n, "href"), base), ok).Body.String()
			names := slices.DeleteFunc(strings.Fields("Quay Lock Station mill Police Sorter Router Untyped Permits"), func(name string) bool {
				return !strings.Contains(list, name+"</bdi></a>")
			})
			lists = append(lists, strings.Join(names, "+"))
		}
	}
	want := strings.Fields("Sorter+Router Untyped Permits Sorter Quay+Lock Quay+Lock Sorter+Router Untyped Permits Sorter")
	if !slices.Equal(lists, want) {
		t.Errorf("the figures lead to %q, want %q", lists, want)
	}
}

func TestCamerasWithoutANumberAreNoZero(t *testing.T) {
	w := newWorld(t)
	before := w.listsThings()
	for i, city := range []string{town, "jp-minato", "jp-minato"} {
		w.say(fmt.Sprint(city, "/dep/", 10+i), declaration.Publish, `deployment {name `+english("Park")+` type: DEPLOYMENT_TYPE_CAMERA_SYSTEM
			sites {label: "Gate" units: 9} sites {label: "Pond"}}`)
	}
	w.endDay()

	w.get("/en/", ok).says("has at least 137 cameras", "Netherlands at least 137", "Japan 2 camera systems")
	w.get("/en/?as_of="+before, ok).says("has 137 cameras")
	if got := w.cellsOf("/en/cities.csv", "jp-minato", "cameras", "uncounted_camera_systems"); !slices.Equal(got, []string{"", "2"}) {
		t.Errorf("the file has %q for two camera systems without a number", got)
	}
}

func TestAnUnreadLogGetsNoDash(t *testing.T) {
	w := newWorld(t)
	w.imports(town, "", 1)
	w.endDay("kr-busan", "jp-minato", "xx-secretariat")
	w.get("/en/", ok).says("not known").lacks("none listed")
}

func TestACitysPageCountsItsCamerasByPurpose(t *testing.T) {
	w := newWorld(t)
	w.listsThings()

	page := w.get("/en/cities/"+town, ok).says("lists 137 cameras", "100 cameras", "Traffic 30", "(재난재해) 7", "none given for the place 100")
	page.lacks("Crowds", "Each hexagon is a system", "kind=data_use")
	page.click("51 cameras of other owners").says("Police").lacks("Quay")
	w.get("/en/cities/kr-busan", ok).says("lists 2 algorithms and 1 other system", "It also lists 1 service", "Each hexagon is a system")
}

func TestACitysListLeadsToItsOwnLanguage(t *testing.T) {
	w := newWorld(t)
	body := parsed(`deployment {name {texts {lang: "nl" value: "Parkeerscan"}}}`)
	body.Language = new("nl")
	w.state(town+"/dep/1", declaration.Publish, body)
	w.endDay()
	if to := w.get("/en/cities/"+town, ok).above("<footer").Body.String(); strings.Count(to, "/nl/cities/"+town) <= strings.Count(to, "/fr/cities/"+town) {
		t.Error("only the menu of languages leads from a Dutch list to its Dutch page")
	}
}

func TestAMemberHasANameThatTheReaderCanRead(t *testing.T) {
	w := newWorld(t)
	for id, names := range map[string]string{
		"jp-minato": `{texts {lang: "ja" value: "港区"}}`, "kr-busan": english("City of Zuidhaven"), town: english("Aalburg Council"),
	} {
		w.say(id+"/mem/1", declaration.Publish, `member {id: "`+id+`" names `+names+`}`)
	}
	w.endDay()

	list := w.get("/en/cities", ok).says("Aalburg Netherlands", "港区 Japan", "Zuidhaven South Korea").Body.String()
	if strings.Index(list, "/cities/kr-busan") < strings.Index(list, "/cities/jp-minato") {
		t.Error("the City of Zuidhaven stands before Minato, so the list is not in the order of the short names")
	}
	for tag, want := range map[string]bool{"ja": true, "zh": true, "en": false, "ko": false, "ar": false} {
		if name := w.cellsOf("/"+tag+"/cities.csv", "jp-minato", "name")[0]; (name == "港区") != want {
			t.Errorf("in %s, the member is called %q", tag, name)
		}
	}
}
