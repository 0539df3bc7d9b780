package web

import (
	"net/http"
	"strings"
	"testing"

	"google.golang.org/protobuf/encoding/prototext"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestAWithdrawnRecordNamesItsSuccessor(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	named := func(name string) string { return `deployment {name ` + english(name) + `}` }
	for subject, name := range map[string]string{"/dep/1": "Gate", "/dep/2": "Quay", "/dep/3": "Park"} {
		w.say(town+subject, declaration.Publish, named(name))
		w.say(town+subject, declaration.Withdraw, named(name))
	}
	before := w.endDay()
	w.say(town+"/dep/4", declaration.Publish, `replaces: "dep/1" `+named("New gate"))
	w.say(town+"/dep/5", declaration.Publish, named("Quay"))
	w.endDay()
	const records = "/en/records/" + town
	for path, want := range map[string]string{"/dep/1": "/dep/4", "/dep/1/revisions": "/dep/4", "/dep/2": "/dep/5"} {
		page := w.get(records+path, http.StatusOK).says("Its successor since").Body.String()
		if _, after, _ := strings.Cut(page, "Its successor since"); !strings.Contains(after[:200], records+want) {
			t.Errorf("%s names %.200s, want %s", path, after, want)
		}
	}
	w.get(records+"/dep/3", http.StatusOK).lacks("successor")
	w.get(records+"/dep/1?as_of="+before, http.StatusOK).lacks("successor")
}

func TestACopyHasItsDayOfReadingAndOnlyItsOwnRows(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	read := func(op declaration.Operation, day int, goal string) {
		body := &declarationv1.Body{}
		text := `nonce: "0123456789abcdef" language: "nl" source {register: "r" reader: 1 said {column: "goal" value: "` + goal + `"} said {column: "provider" value: ""}}
			deployment {name ` + english("Check") + ` parties {name: "Oeverdam" role: PARTY_ROLE_ACCOUNTABLE}}`
		if err := prototext.Unmarshal([]byte(text), body); err != nil {
			t.Fatal(err)
		}
		w.Logs[town].State("dep/1", op, body, "officer-1", func(s *declaration.Statement) {
			s.Provenance, s.EffectiveOn = declaration.ImportedByOthers, declaration.Date{Year: 2026, Month: 5, Day: day}
		})
		w.endDay()
	}
	read(declaration.Publish, 1, "Wij zoeken <b> fraude")
	read(declaration.Amend, 21, "Wij zoeken <i> fraude")
	const edit, day = "<del>b</del><ins>i</ins>", "Read on 21 May 2026, in the observer’s word · entered in the log on"
	for _, path := range []string{"", "/revisions"} {
		page := w.get("/en/records/"+town+"/dep/1"+path, http.StatusOK).says(day)
		page.above("<summary>The full record").lacks("Reason given", "<i>", ">Not said<")
		if !strings.Contains(page.Body.String(), edit) {
			t.Errorf("%s lacks %s", page.path, edit)
		}
	}
	if got, want := w.dossierOf(town+"/dep/1", ""), "[dep/1@1 dep/1@2]"; got != want {
		t.Errorf("the dossier holds %s, want %s", got, want)
	}
}
