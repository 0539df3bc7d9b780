package web

import (
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

func TestNoPageCallsACitySilent(t *testing.T) {
	w := newWorld(t)
	w.square()
	const two = "?city=" + town + "&city=kr-busan"
	w.get("/en/compare"+two, ok).says("nothing was found.", "Nothing was found")
	for _, path := range []string{"/compare" + two, "/compare.csv" + two, "/compare.atom" + two, "/who-uses-what.atom", "/who-uses-what?by=status", "/cities/kr-busan"} {
		for tag, blame := range map[string]string{"/en": "silent", "/nl": "zegt niets"} {
			text := textOf(w.get(tag+path, ok).document())
			if i := strings.Index(strings.ToLower(text), blame); i >= 0 {
				t.Errorf("%s%s says: %.100s", tag, path, text[max(0, i-40):])
			}
		}
	}
}

func TestNoSharedNameCallsACitySilent(t *testing.T) {
	w := newWorld(t)
	w.imports(town, "", 1)
	w.imports("jp-minato", "", 1)
	w.imports("kr-busan", "", 1)
	w.endDay()
	for _, path := range []string{"/", "/shared", "/shared/planner1", "/reports/summary"} {
		w.get("/en"+path, ok).says("answer here").lacks("on’t say<", "oesn’t say<")
		w.get("/nl"+path, ok).says("niet bekend").lacks("er niets over", "eggen niets")
	}
}

func TestHeadingsSayHowManyTechnologiesWereLookedFor(t *testing.T) {
	if n := len(vocabulary.WatchTerms()); n != 6 {
		t.Fatalf("there are %d watched technologies, and the message site.watch.looked says six", n)
	}
	w := newWorld(t)
	w.square()
	for _, path := range []string{"/en/cities/kr-busan", "/en/who-uses-what"} {
		w.get(path, ok).says("looked for six technologies", "such as ordinary cameras, was not looked for")
	}
	for _, countsCameras := range []string{"/en/", "/en/cities/" + town} {
		w.get(countsCameras, ok).says("looked for six technologies").lacks("ordinary cameras")
	}
}

func TestOnlyALateLogIsDated(t *testing.T) {
	w := newWorld(t)
	w.square()
	w.get("/en/records", ok).lacks("last heard")
	w.Now = w.Now.AddDate(0, 0, 5)
	w.get("/en/records", ok).says("This site last heard from")
	w.get("/en/cities/"+town, ok).says("This site last heard from Kanaalstad on")
}

func TestHomeSaysWhyItIsMoreThanATable(t *testing.T) {
	w := newWorld(t)
	w.square()
	home := w.get("/nl/", ok).says("De leden bewaken", "ongemerkt")
	if to := home.target("Hulp"); to != "/nl/about#help" {
		t.Errorf("help leads to %s, want the Dutch page about the site", to)
	}
	home.click("Hulp").says("Een vraag of een klacht?")
}

func TestOnlyTheDemosForkIsCalledStaged(t *testing.T) {
	for staged, want := range map[string]bool{"kr-busan": true, town: false, "": false} {
		w := newWorld(t)
		w.site.opts.StagedFork, w.doubted = staged, "kr-busan"
		w.square()
		text := textOf(w.get("/en/", ok).says("signed two different histories").document())
		if got := strings.Contains(text, "staged"); got != want {
			t.Errorf("with the staged fork %q, the home page calls that of kr-busan staged: %v, want %v", staged, got, want)
		}
	}
}
