package web

import (
	"encoding/xml"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/serve/manners"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// examples returns an English address for every route, in the world of namesakes and square.
func examples() (paths []string) {
	name, description := deskHelpKeys()
	filled := strings.NewReplacer(
		"/shared/*", "/shared/"+name, "/descriptions/*", "/descriptions/"+description,
		"/records/*/*/*", cameras, "/cities/*", "/cities/"+town, "/organisations/*", "/organisations/Public%20space%20office", "/rules/*", "/rules/O-01",
	)
	for _, r := range routes() {
		paths = append(paths, "/en"+filled.Replace(r.pattern))
	}
	return paths
}

// try is like get for any status.
func (w *world) try(path string) reply {
	r := reply{httptest.NewRecorder(), w, path}
	w.site.ServeHTTP(r, httptest.NewRequestWithContext(w.t.Context(), http.MethodGet, base+path, nil))
	return r
}

func TestEveryRouteNamesAnUnknownParameter(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.namesakes()
	w.square()
	for _, path := range examples() {
		plain := w.try(path)
		if plain.Code != ok {
			t.Errorf("GET %s = %d: examples needs an address for this route", path, plain.Code)
		}
		w.get(path+"?colour=red", plain.Code).says("“colour” is not a filter here")
		w.get(path+"?utm_source=mail&fbclid=1", plain.Code).lacks("not a filter here", "noindex")
	}
}

func TestMistypedFilterIsNamedInEveryFormat(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.square()
	for format := range formats {
		plain, mistyped := w.try("/en/records"+format), w.try("/en/records"+format+"?vendr=Acme")
		if got := mistyped.Header().Get(manners.UnknownHeader); mistyped.Code != plain.Code || got != `"vendr";nearest="vendor"` {
			t.Errorf("%s = %d and names %q, want %d and vendr", mistyped.path, mistyped.Code, got, plain.Code)
		}
	}
	w.get("/en/records.json?vendr=Acme", ok).says(`"unknown_parameters":[{"name":"vendr","nearest":"vendor"}]`)
	w.get("/en/records.atom?vendr=Acme", ok).says("“vendr” is not a filter here, so it was ignored. Did you mean “vendor”?")
	if got := w.get("/en/records?q=a&vendr=Acme", ok).target("Did you mean"); got != "/en/records?q=a&vendor=Acme" {
		t.Errorf("the suggestion leads to %s", got)
	}
	w.get("/en/records?%3Cevil%3E%E2%80%AE=1", ok).says("<evil>").lacks("<evil", "\u202e")
	w.get("/en/records?kept=soon&vendr=Acme", http.StatusBadRequest).says("“vendr”")
}

func TestUnknownParametersStayOutOfTheCache(t *testing.T) {
	w := newWorld(t)
	w.square()
	for i := range 3 {
		w.get(fmt.Sprintf("/en/about?made_up_%d=1", i), ok).says(fmt.Sprint("made_up_", i))
	}
	if n := len(w.site.responses.values); n > 0 {
		t.Errorf("the cache holds %d pages with a notice", n)
	}
	w.get("/en/about", ok).lacks("made_up")
	w.get("/en/about?made_up=1", ok).says("made_up")
}

func TestFeedsAndCalendarsAreQuietOnAQuietDay(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.square()
	stamps := func() map[string][]string {
		all := map[string][]string{}
		for _, path := range examples() {
			r := w.try(path + ".atom")
			var feed atomFeed
			if r.Code != ok {
				continue // It is no list.
			}
			if err := xml.Unmarshal(r.Body.Bytes(), &feed); err != nil {
				t.Fatalf("reading %s: %v", r.path, err)
			}
			all[path] = []string{feed.ID, feed.Updated.String()}
			for _, e := range feed.Entries {
				all[path] = append(all[path], fmt.Sprint(e.ID, " ", e.Updated))
				if e.Updated.Year() < 2000 || e.Updated.After(w.Now) {
					t.Errorf("%s: %q has the date %v", r.path, e.Title, e.Updated)
				}
			}
		}
		for line := range strings.Lines(w.get("/en/overdue.ics", ok).Body.String()) {
			if strings.HasPrefix(line, "DTSTAMP") {
				all["calendar"] = append(all["calendar"], line)
			}
		}
		return all
	}
	before := stamps()
	w.endDay()
	if diff := cmp.Diff(before, stamps()); diff != "" || len(before) < 10 {
		t.Errorf("%d feeds, which changed overnight (-before +after):\n%s", len(before), diff)
	}
	w.say("jp-minato/use/1", declaration.Publish, video("P1D"))
	w.endDay()
	after := stamps()
	for _, path := range []string{"/en/cities", "/en/organisations", "/en/who-uses-what", "/en/map"} {
		if diff := cmp.Diff(before[path][2:], after[path][2:]); diff != "" {
			t.Errorf("a record that is in no entry of %s changed it (-before +after):\n%s", path, diff)
		}
	}
}

func TestEmptyCalendarHasAComponent(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.square()
	const zone = "BEGIN:VTIMEZONE\r\nTZID:UTC\r\nBEGIN:STANDARD\r\nDTSTART:19700101T000000\r\nTZOFFSETFROM:+0000\r\nTZOFFSETTO:+0000\r\n"
	if got := w.get("/en/overdue.ics?q=nothinglikethis", ok).Body.String(); !strings.Contains(got, zone) || strings.Contains(got, "VEVENT") {
		t.Errorf("the empty calendar is\n%s", got)
	}
}

func TestReaderEastOfUTCMayAskForTheirToday(t *testing.T) {
	w := newWorld(t)
	w.square()
	day := func(later int) string { return w.Now.UTC().AddDate(0, 0, later).Format(time.DateOnly) }
	w.get("/en/records.json?as_of="+day(1), ok).says(`"as_of":"` + day(0))
	w.get("/en/changes?since="+day(1)+"&until="+day(1)+"&as_of="+day(1), ok)
	w.get("/en/records.json?as_of="+day(2), http.StatusBadRequest).says("not begun")
}

func TestSearchesAndFiltersAreNotListed(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	day, _, _ := w.square()
	for query, want := range map[string]bool{"": false, "page=1": false, "q=": false, "q=camera": true, "kind=deployment": true, "as_of=" + day: true} {
		r := w.get("/en/records?"+query, ok)
		header, meta := r.Header().Get("X-Robots-Tag") == "noindex", strings.Contains(r.Body.String(), `name="robots" content="noindex"`)
		if header != want || meta != want {
			t.Errorf("%s: noindex in the header is %v and in the page %v, want %v", r.path, header, meta, want)
		}
	}
}

// sitemap returns the pages that a sitemap lists, below the base. It follows an index.
func (w *world) sitemap(path string) (pages []string, files int) {
	w.t.Helper()
	var file struct {
		Pages    []string `xml:"url>loc"`
		Sitemaps []string `xml:"sitemap>loc"`
	}
	if err := xml.Unmarshal(w.get(path, ok).Body.Bytes(), &file); err != nil || len(file.Pages)+len(file.Sitemaps) == 0 {
		w.t.Fatalf("%s lists nothing: %v", path, err)
	}
	for _, address := range file.Pages {
		pages = append(pages, strings.TrimPrefix(address, w.site.opts.URL))
	}
	for _, address := range file.Sitemaps {
		more, _ := w.sitemap(strings.TrimPrefix(address, w.site.opts.URL))
		pages = append(pages, more...)
	}
	return pages, len(file.Sitemaps)
}

func TestSitemapListsEachStandingRecordOnce(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.say(town+"/dep/2", declaration.Publish, `deployment {name `+english("Poles")+`}`)
	w.endDay()
	if pages, files := w.sitemap("/sitemap.xml"); files > 0 || !slices.Contains(pages, "/en/records/"+town+"/dep/2") {
		t.Errorf("a short sitemap has %d parts, and the pages %q", files, pages)
	}
	w.say(town+"/dep/2", declaration.Withdraw, `deployment {}`)
	w.square()
	pages, files := w.sitemap("/sitemap.xml")
	var records []string
	for _, path := range pages {
		if !strings.HasPrefix(path, "/en/") {
			continue
		}
		w.get(path, ok).lacks("noindex")
		if key, ok := strings.CutPrefix(path, "/en/records/"); ok {
			records = append(records, key)
		}
	}
	slices.Sort(records)
	want := []string{"jp-minato/com/1", town + "/dep/1", town + "/mem/1", town + "/use/1", "xx-secretariat/mem/1"}
	if !slices.Equal(records, want) || files != 4 || !slices.Contains(pages, "/ja/records") {
		t.Errorf("%d parts list the records %q, want 4 parts with %q, and the menu in every language", files, records, want)
	}
}
