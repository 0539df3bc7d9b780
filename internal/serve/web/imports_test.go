package web

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

// imports logs systems that a city has taken from a table of 12 June 2026. more adds fields to their bodies.
func (w *world) imports(city, more string, numbers ...int) {
	for _, n := range numbers {
		body := parsed(fmt.Sprintf(`nonce: "%16d" %s deployment {name %s status: STATUS_IN_USE}`, n, more, english(fmt.Sprint("Planner ", n))))
		w.Logs[city].State(fmt.Sprint("dep/", n), declaration.Publish, body, "officer-1", func(s *declaration.Statement) {
			s.Provenance, s.EffectiveOn = declaration.ImportedByCity, declaration.Date{Year: 2026, Month: 6, Day: 12}
		})
	}
}

func TestAnImportIsCountedApartFromTheNews(t *testing.T) {
	w := newWorld(t)
	w.imports(town, "", 1, 2, 3)
	w.imports("jp-minato", "", 9)
	w.say(town+"/dep/4", declaration.Publish, `deployment {name `+english("Written by hand")+`}`)
	w.endDay()
	w.imports(town, "", 5, 6)
	w.endDay()

	const older = "may be much older"
	page := w.get("/en/new", ok).says("1 new, 0 changed, 0 gone, 6 imported", "imported 3 records", "imported 2 records", "Planner 9", "Import, published here on", older)
	page.lacks("Planner 2", "Planner 6")
	page.click("City of kanaalstad imported 3 records").says("Planner 1", "Planner 2", "Planner 3").lacks("Planner 5", "Planner 9", "imported 3")
	w.get("/en/new?what=new", ok).says("Written by hand").lacks("Planner")
	for path, want := range map[string]int{"/en/new.json": 1, "/en/new.json?what=imported": 6} {
		if got := rowsIn(w, path); got != want {
			t.Errorf("%s has %d rows, want %d", path, got, want)
		}
	}
	whats := w.get("/en/new.csv", ok).cellsUnder("what")
	if slices.Sort(whats); strings.Join(whats, " ") != strings.Repeat("imported ", 6)+"new" {
		t.Errorf("/new.csv has %q, want six imported and one new", whats)
	}
	w.get("/en/new.atom", ok).says("Imported: Planner 9", "imported 3 records", "imported 2 records", "New: Written by hand").lacks("New: Planner", "Planner 2")
	w.get("/en/records.atom?city=jp-minato", ok).says("imported this", "The data are dated 12 June 2026. This version was published here on")
	for _, path := range []string{"/en/new?by=month", "/en/new?by=month&what=imported", "/en/records?by=month"} {
		w.get(path, ok).says(older)
	}
	w.get("/en/new?by=month&what=new", ok).lacks(older)
}

func TestACitysPageNamesItsImports(t *testing.T) {
	w := newWorld(t)
	const fromRegister = `imported_from: "https://register.example/row?id=1"`
	w.imports(town, fromRegister, 1, 2)
	w.imports("jp-minato", "", 1)
	w.say("kr-busan/dep/1", declaration.Publish, `deployment {name `+english("Written by hand")+`}`)
	before := w.endDay()
	const all = "This list was imported from register.example, and is dated 12 June 2026."
	w.get("/en/cities/"+town, ok).says(all)
	w.get("/en/cities/jp-minato", ok).says("This list was imported from a table or another register, and is dated 12 June 2026.")
	w.get("/en/cities/kr-busan", ok).lacks("was imported")
	w.get("/en/", ok).says("Part of this list (3 of 4) was imported from register.example and a table or another register, and is dated 12 June 2026.")
	w.get("/en/records.xlsx", ok).unzipped().says("has the whole description", "the date of its source", "became known here")
	w.get("/en/cities.xlsx", ok).unzipped().lacks("The column")

	w.say(town+"/dep/1", declaration.Amend, `deployment {name `+english("Completed")+` status: STATUS_IN_USE}`)
	w.endDay()
	w.get("/en/cities/"+town, ok).says("Part of this list (1 of 2) was imported from register.example")
	w.get("/en/cities/"+town+"?as_of="+before, ok).says(all)
}
