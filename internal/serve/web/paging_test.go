package web

import (
	"fmt"
	"html"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/serve/listing"
	"github.com/cityproof/cityproof/internal/serve/manners"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

var nextLink = regexp.MustCompile(`(?:^<|rel="next" href=")` + base + `([^">]+)`)

// next returns the address of the list's next part, or "".
func (r reply) next() string {
	if m := nextLink.FindStringSubmatch(r.Header().Get("Link") + r.Body.String()); m != nil {
		return html.UnescapeString(m[1])
	}
	return ""
}

// tools is a world with some systems, whose files have parts as short as its pages.
func tools(t *testing.T, n int) (w *world, tool func(int, declaration.Operation, string)) {
	for name, f := range formats {
		short := f
		short.rows = listing.PageRows
		formats[name] = short
		t.Cleanup(func() { formats[name] = f })
	}
	w = newWorld(t)
	tool = func(i int, op declaration.Operation, prefix string) {
		name := fmt.Sprintf("%s tool%02dx", prefix, i)
		w.say(fmt.Sprint(town, "/dep/", i), op, fmt.Sprintf(`deployment {name %s status: STATUS_IN_USE parties {name: %q role: PARTY_ROLE_VENDOR}
			sites {label: %[2]q point {latitude_e7: 520100000 longitude_e7: 44000000}}}`, english("Meter "+name), name))
	}
	for i := 1; i <= n; i++ {
		tool(i, declaration.Publish, "M")
	}
	w.endDay()
	return w, tool
}

func TestPagingLosesNothingWhileTheCityPublishes(t *testing.T) {
	testenv.Variant(t)
	const n = 45
	w, tool := tools(t, n)
	for i := 1; i <= n; i++ {
		tool(i, declaration.Amend, "N")
	}
	w.endDay()
	w.Now = w.Now.AddDate(0, 1, 0) // The next publication moves the period of /new.
	next, got := map[string]string{"/map.geojson": "/en/map.geojson"}, map[string]string{}
	for list := range strings.FieldsSeq("/records? /records?order=name /records?order=kept /records?q=meter /changes? /new?what=new /organisations?order=name /map?") {
		for _, format := range []string{"", ".json", ".csv", ".atom"} {
			path := strings.Replace(list, "?", format+"?", 1)
			next[path] = "/en" + path
		}
	}
	for round := 1; len(next) > 0; round++ {
		if round > 20 {
			t.Fatalf("these lists do not end: %v", next)
		}
		for list, path := range next {
			r := w.get(path, ok)
			if got[list] += r.Body.String(); r.Header().Get(manners.RestartedHeader) != "" {
				t.Errorf("%s begins again", path)
			}
			if next[list] = r.next(); next[list] == "" {
				delete(next, list)
			}
		}
		if round <= 2 { // In each order, one row moves forward, and one that the reader has goes.
			tool(2+round, declaration.Amend, "Z")
			tool(n-1-round, declaration.Amend, "A")
			tool(round, declaration.Withdraw, "N")
			tool(n+1-round, declaration.Withdraw, "N")
			w.endDay()
		}
	}
	for list, text := range got {
		for i := 3; i <= n-2; i++ {
			if !strings.Contains(text, fmt.Sprintf("tool%02dx", i)) {
				t.Errorf("%s has lost dep/%d", list, i)
			}
		}
	}
}

func TestALinkToTheNextPartNeverFails(t *testing.T) {
	w, tool := tools(t, listing.PageRows+1)
	restart := func() { w.site = New(w.index, w.site.opts) }
	second := w.get("/en/records.json", ok).next()
	restart()
	w.endDay()
	w.get(second, ok).says("tool01x").lacks("restarted", "tool02x")
	w.get("/en/records.json?page=2", ok).says("tool01x")
	w.get(strings.Replace(second, "page=2", "page=3", 1), http.StatusNotFound)
	w.get(second+"z", http.StatusBadRequest)

	tool(1, declaration.Withdraw, "M")
	tool(2, declaration.Withdraw, "M")
	w.endDay()
	w.get(second, ok).says(`"rows":[]`).lacks(`"next"`)
	restart()
	if r := w.get(second, ok).says(`"restarted":true`, "tool21x"); r.Header().Get(manners.RestartedHeader) == "" {
		t.Error("no header says that the list begins again")
	}
}

func TestEachPageOfTheRecordsHasTheSameColumns(t *testing.T) {
	testenv.Variant(t)
	w := worldWithRegister(t, "")
	for i := range listing.PageRows {
		w.say(fmt.Sprint(town, "/svc/", i+1), declaration.Publish, `service {name `+english("A permit")+`}`)
	}
	w.endDay()
	for query, want := range map[string]string{
		"":              "Organisation, Status, Impact assessment, Can it identify me?",
		"&city=" + town: "Can it identify me?, Kept, Who can look?",
	} {
		for _, page := range []string{"1", "2"} {
			path := "/en/records?order=name&page=" + page + query
			if got := w.get(path, ok).heads(); got != want {
				t.Errorf("%s has the columns %q, want %q", path, got, want)
			}
		}
	}
}
