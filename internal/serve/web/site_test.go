package web

import (
	"crypto/sha256"
	"encoding/csv"
	"encoding/json"
	"encoding/xml"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/listing"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

const (
	ok      = http.StatusOK
	cameras = "/records/" + town + "/dep/1"
)

func TestResidentAndJournalistFindTheirAnswers(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	_, _, entry := w.square()
	home := w.get("/", ok).says("1 camera system in use, from 3 cities", "1 of 3 says it uses it: Kanaalstad", "Nothing was found for 1 other city.")

	street := home.click("What is filming my street?").says("Kanaalstad lists 2 places")
	street.click("Zoom in").says("North gate", "outside this view: 1").lacks("South gate")
	w.get("/map?q=south", ok).says("1 place with devices near").lacks("North gate")
	w.get("/map?q=cctv", ok).says("only the places of systems that fit your search", "Show all devices around them")
	record := street.click("Square cameras").says("Responsible: Public space office", "How long is data kept? 28 days", "Viewing log: 1 year", "Not checked yet")
	if !strings.Contains(record.Body.String(), `lang="nl">Acht stuks.</bdi>`) {
		t.Error("the city's Dutch summary is not marked as Dutch")
	}

	versions := home.click("Kanaalstad keeps video 28 days instead of 7").says("7 days 28 daysWeakens", "Reports come late.")
	for _, entry := range []int{1, entry} { // before and after
		if want := fmt.Sprintf("/api/v1/receipts/%s/%d.receipt", town, entry); !strings.Contains(versions.Body.String(), want) {
			t.Errorf("the versions have no link to %s", want)
		}
	}
	versions.click("Square cameras · Version 1").says("How long is data kept? 7 days")
	record.click("eyes.json").says("is named in 1 record", "keeps video 28 days")
	home.click("Cities").click("Compare cities").says("Kanaalstad uses face recognition.", "declares none.")
	home.click("Cities").says("3 cities", "Nothing is declared by City of busan.")
}

func TestAsOfShowsThePast(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	day, _, _ := w.square()
	w.get(cameras+"?as_of="+day, ok).says("How long is data kept? 7 days").click("Back to today").says("How long is data kept? 28 days")
	w.crawl("/en/?as_of="+day, func(r reply) { r.lacks("28 days", "P28D", "Reports come late") })
	w.get("/records/"+town+"/use/1?revision=2&as_of="+day, http.StatusNotFound)
}

func TestLinksKeepBaseLanguageAndDay(t *testing.T) {
	testenv.Long(t)
	w := newWorld(t)
	// Only a record with more places than its page shows links to their list.
	w.say(town+"/dep/2", declaration.Publish, `deployment {name `+english("Poles")+strings.Repeat(` sites {label: "Pole"}`, listing.PageRows+1)+`}`)
	w.say(town+"/svc/1", declaration.Publish, `service {name `+english("Permit")+`}`) // No page leads to an empty list.
	w.seen()                                                                          // Only then do pages link to /undeclared.
	w.namesakes()
	_, day, _ := w.square()
	unfinished := regexp.MustCompile(`⟦.*⟧|\{[a-z]+\}|ZgotmplZ`)
	timeless := regexp.MustCompile(`^(#|https://|` + base + `/(api/|r/|root\.json|verifier\.html))`)
	for _, tag := range testenv.Size([]string{"ar"}, testenv.Pick([]string{"ar"}, words.Tags())) {
		unseen := map[string]route{}
		for _, route := range routes() {
			unseen[route.pattern] = route
		}
		delete(unseen, searchPattern) // A form leads there.
		w.crawl("/"+tag+"/?as_of="+day, func(r reply) {
			path, _, _ := strings.Cut(strings.TrimPrefix(r.path, "/"+tag), "?")
			for pattern, route := range unseen {
				if _, ok := route.match(path); ok {
					delete(unseen, pattern)
				}
			}
			if r.Header().Get("Content-Type") == "image/png" { // Its bytes may spell anything.
				return
			}
			doc := r.document()
			if found := unfinished.FindString(textOf(doc)); found != "" && path != "/verify" { // That page holds its script's patterns.
				t.Errorf("%s shows %s", r.path, found)
			}
			for n := range doc.Descendants() {
				to := attribute(n, "href")
				if n.Data != "a" || timeless.MatchString(to) || textOf(n) == words.In(tag).Text("pages.as_of.today") {
					continue
				}
				inLanguage := strings.HasPrefix(to, base+"/"+tag+"/") || attribute(n, "hreflang") != "" || strings.HasPrefix(to, base+"/register.sqlite")
				_, shown, _ := strings.Cut(r.path, "as_of=")
				shown, _, _ = strings.Cut(shown, "&")
				if strings.HasSuffix(path, "/revisions") && strings.Contains(to, "revision=") {
					shown = "" // An earlier version opens on its own day.
				}
				if !inLanguage || !strings.Contains(to, "as_of="+shown) {
					t.Errorf("%s links to %q", r.path, to)
				}
			}
		})
		for pattern := range unseen {
			t.Errorf("no link leads to %s", pattern)
		}
	}
}

func TestBadInput(t *testing.T) {
	w := newWorld(t)
	w.square()
	for _, c := range []struct {
		path   string
		status int
		advice string
	}{
		{"/nothing", 404, "check the spelling"},
		{"/de/records", 404, "check the spelling"},
		{"/r/dep/0", 404, "check the spelling"},
		{"/static/0/site.css", 404, "check the spelling"},
		{"/records/" + town + "/dep/99", 404, "no record nl-kanaalstad/dep/99"},
		{cameras + "?revision=9", 404, "without filters"},
		{cameras + "/revisions?entry=x", 400, "not a possible value of entry"},
		{cameras + "/revisions?entry=99", 404, "without filters"},
		{"/cities/xx-atlantis", 404, "no city “xx-atlantis”"},
		{"/records.csv?city=xx-atlantis", 404, "no city"},
		{"/organisations/%00%ff", 404, "No record names"},
		{"/about.csv", 404, "Only lists"},
		{"/?as_of=1066-10-14", 404, "This register begins on"},
		{"/?as_of=9999-01-01", 400, "not begun"},
		{"/?as_of=2026-02-30", 400, "year, month and day"},
		{"/records?page=1000000000", 404, "no page with that number"},
		{"/changes?page=2", 404, "no page with that number"},
		{"/records?page=-1", 400, "not a possible value of page"},
		{"/records?kept=soon", 400, "not a possible value of kept"},
		{"/records?order=1%3BDROP", 400, "not a possible value of order"},
		{"/records?q=%zz", 400, "cannot be read"},
		{"/records?q=%00", 400, "cannot be read"},
		{"/records?q=" + strings.Repeat("a", 201), 400, "too long"},
		{"/records?" + strings.Repeat("tech=a&", 25), 400, "too long"},
		{"/records?q=%22NEAR(+OR+*", 200, "Your words were not found"},
		{"/changes?since=2026-02-02&until=2026-01-01", 400, "Swap"},
		{"/changes?effect=weakens&utm_source=x", 200, "1 promise weakened"},
		{"/map?bbox=NaN,0,1,1", 400, "not a possible value of bbox"},
		{"/map?bbox=-180,-90,180,90", 200, "2 places"},
		{"/compare?city=a&city=b&city=c&city=d&city=e", 400, "at most four"},
	} {
		w.get(c.path, c.status).says(c.advice)
	}
	_ = w.index.Close()
	if r := w.get("/", http.StatusServiceUnavailable); r.Header().Get("Retry-After") == "" {
		t.Error("a site without its index does not say when to try again")
	}
}

func TestT39HeadersChooseOnlyWhatVaryNames(t *testing.T) {
	w := newWorld(t)
	w.square()
	french := w.get("/records", ok, "Accept-Language", "de, fr-CA;q=0.8").says("fiches")
	if got := french.Header().Get("Vary"); got != "Accept-Language, Accept-Encoding" {
		t.Errorf("Vary = %q", got)
	}
	w.get("/records", ok, "Accept-Language", ";;q=\xff", "Accept-Encoding", "gzip;q=0", "If-None-Match", `"`).says("records").lacks("example.com")
	clicked := w.get("/en/changes.atom", ok, "Sec-Fetch-Dest", "document").says("Copy this address", "/en/changes.atom", "28 days instead of 7")
	if got := clicked.Header().Get("Vary"); got != "Sec-Fetch-Dest, Accept-Encoding" {
		t.Errorf("a feed: Vary = %q", got)
	}
	if got := w.get("/en/changes.atom", ok).Header().Get("Content-Type"); !strings.Contains(got, "atom") {
		t.Errorf("after a click, a feed reader gets %s", got)
	}
	w.get("/nl/records", ok, "Accept-Language", "fr").says("vermeldingen")
	w.get("/fr/records", http.StatusNotModified, "If-None-Match", french.Header().Get("Etag"))
	for short, want := range map[string]string{"/r/dep/1": cameras, "/R/NL-Kanaalstad/DEP/1/": cameras, "/ar/r/dep/1?as_of=2020-01-01": "/ar" + cameras + "?as_of=2020-01-01"} {
		if got := w.get(short, http.StatusFound).Header().Get("Location"); got != base+want {
			t.Errorf("%s leads to %s, want %s", short, got, base+want)
		}
	}
}

func TestFilesHoldTheWholeList(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	const n = index.MaxLimit + 5
	w.Logs["kr-busan"].Declare(n, "officer-1")
	w.square()
	second := w.get("/records?city=kr-busan", ok).click("Next page").says("21 to 40 of 205")
	rows, err := csv.NewReader(second.click("CSV").Body).ReadAll()
	keys := map[string]bool{}
	for _, row := range rows {
		keys[row[0]] = true
	}
	if err != nil || len(keys) != n+1 || !strings.HasPrefix(rows[0][0], "\uFEFF") {
		t.Errorf("the CSV has %d different lines (%v), want %d after the mark of UTF-8", len(keys), err, n+1)
	}
	var data struct{ Rows []struct{ City string } }
	if err := json.Unmarshal(second.click("JSON").Body.Bytes(), &data); err != nil || len(data.Rows) != n || data.Rows[0].City != "kr-busan" {
		t.Errorf("the JSON has %d rows (%v), want %d of kr-busan", len(data.Rows), err, n)
	}
	var feed atomFeed
	r := second.click("feed reader")
	if err := xml.Unmarshal(r.Body.Bytes(), &feed); err != nil || len(feed.Entries) != listing.FeedRows || !strings.Contains(r.Header().Get("Link"), "page=2") {
		t.Errorf("the feed has %d entries (%v) and the link %q", len(feed.Entries), err, r.Header().Get("Link"))
	}
}

func TestErasedTextLeavesEveryPage(t *testing.T) {
	w := newWorld(t)
	_, day, entry := w.square()
	w.get("/en/?as_of="+day, ok).says("Reports come late")
	log := w.Logs[town]
	log.Erase(sha256.Sum256(log.FileOf(entry)), proof.LeafHash(log.Entries[entry]))
	w.endDay()
	w.crawl("/en/?as_of="+day, func(r reply) { r.lacks("Reports come late", "28 days", "P28D") })
	w.get(cameras, ok).says("These answers are incomplete").click("All versions").says("Its text was erased")
	w.get("/records/"+town+"/use/1", ok).says("Its text was erased").click("Who ordered it")
}

// The notice of erasure does not say what the erased text was about.
func TestAnErasedIncidentLeavesAGapAtItsSystem(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.square()
	entry := w.say(town+"/not/50", declaration.Publish, `notice {type: NOTICE_TYPE_INCIDENT about: "dep/1"}`)
	log := w.Logs[town]
	log.Erase(sha256.Sum256(log.FileOf(entry)), proof.LeafHash(log.Entries[entry]))
	w.endDay()
	w.get(cameras, ok).says("Erased texts: 1.").click("Which, and why").says("no. 50")
	w.get("/records/jp-minato/com/1", ok).lacks("Erased texts")
}

func TestManyVersions(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.square()
	for i := range listing.PageRows + 1 {
		w.say(town+"/use/1", declaration.Amend, strings.Replace(video("P28D"), "Footage", fmt.Sprint("Footage ", i), 1))
	}
	w.endDay()
	w.get(cameras, ok).says("28 days instead of 7").click("All versions").says("23 versions", "7 days 28 days").click("Next page").click("Previous page")
	w.say(town+"/dep/1", declaration.Withdraw, `reason `+english("Taken down.")+` deployment {}`)
	w.endDay()
	w.get(cameras, ok).says("was withdrawn on", "Taken down.").lacks("How long is data kept?")
	w.get(cameras+"?revision=1", ok).says("no longer holds", "North gate")
}

func TestReplacementShowsTheOldPromise(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.square()
	w.say(town+"/use/2", declaration.Publish, `replaces: "use/1" `+video("P90D"))
	w.endDay()
	w.get("/", ok).click("90 days instead of 28").says("Before: 28 days")
}

func TestAddedItemsDoNotReplaceEachOther(t *testing.T) {
	w := newWorld(t)
	op, recipients := declaration.Publish, ""
	for _, name := range []string{"Alpha", "Beta", "Gamma"} {
		recipients += `recipients {party {name: "` + name + `"}} `
		w.say(town+"/use/1", op, "data_use {"+recipients+"}")
		op = declaration.Amend
	}
	w.endDay()
	w.get("/records/"+town+"/use/1/revisions", ok).says("Not in the list Beta", "Not in the list Gamma")
}

func TestUnreadLogIsNotCalledSilent(t *testing.T) {
	w := newWorld(t)
	w.endDay("kr-busan")
	w.get("/who-uses-what", ok).says("for 3 of the 4 cities", "has not read the whole log of 1 of 4")
	w.get("/cities/kr-busan", ok).says("could not read").lacks("Nothing was found", "No systems of")
}

func TestLoneCityFromItsFirstDay(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.site.opts.Root = nil
	trust, err := receipt.TrustIn(w.Roster.Member(town))
	if err != nil {
		t.Fatal(err)
	}
	for i, want := range []string{"Nothing is declared yet", "Latest records"} {
		w.Logs[town].Declare(i, "officer-1")
		note, _ := w.Logs[town].Checkpoint(t.Context())
		if err := w.index.Update(t.Context(), []index.Log{{City: town, Trust: trust, Checkpoint: note, Source: w.Logs[town]}}); err != nil {
			t.Fatal(err)
		}
		w.get("/", ok).says(want, "Nothing was found on face recognition").click("How to check this yourself").says("This log has no witnesses")
		w.crawl("/en/", func(r reply) { r.lacks("1 cities", "Watched by the alliance", "⟦") })
	}
}

func TestFirstViewFitsItsBudget(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.square()
	for _, tag := range words.Tags() {
		size := func(path string) int { return w.get(path, ok, "Accept-Encoding", "gzip").Body.Len() }
		repeat, files := size("/"+tag+cameras), 0
		for n := range w.get("/"+tag+cameras, ok).document().Descendants() {
			if path := attribute(n, "href") + attribute(n, "src"); (n.Data == "link" || n.Data == "script") && strings.HasPrefix(path, "/") {
				files += size(strings.TrimPrefix(path, base))
			}
		}
		t.Logf("%s: first view %d bytes, repeat %d", tag, repeat+files, repeat)
		if repeat > 12_000 || files > 80_000-12_000 {
			t.Errorf("%s: the page has %d bytes and its files %d, want at most 12,000 and 68,000", tag, repeat, files)
		}
	}
}

func TestVersionsShowThatADenialWasWithdrawn(t *testing.T) {
	w := newWorld(t)
	w.square()
	w.say("jp-minato/com/1", declaration.Withdraw, `commitment {kind: COMMITMENT_KIND_NEGATIVE_STATEMENT negative {term {scheme: SCHEME_DPV_AI code: "FaceRecognition"}}}`)
	w.endDay()
	w.get("/records/jp-minato/com/1/revisions", ok).says("Not used: ", "Declared", "Withdrawn").lacks("Not said")
}

func TestSmallWeakeningDisplacesNoOther(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	cameras := `deployment {name ` + english("Cameras") + ` data_uses: "use/1" starts_on: `
	w.say(town+"/use/1", declaration.Publish, video("P28D"))
	w.say(town+"/dep/1", declaration.Publish, cameras+`"2012"}`)
	w.say(town+"/use/1", declaration.Amend, video("P60D"))
	w.say(town+"/dep/1", declaration.Amend, cameras+`"2021"}`)
	w.endDay()
	w.get("/records/"+town+"/dep/1", ok).says("from 2012 to 2021", "instead of 28")
}

func TestMapTellsAStreetFromItsNeighbours(t *testing.T) {
	w := newWorld(t)
	w.square()
	w.say(town+"/dep/2", declaration.Publish, `deployment {name `+english("Air sensors")+` status: STATUS_IN_USE senses_people: SENSES_PEOPLE_NO
		sites {label: "Rope Walk" point {latitude_e7: 520001000 longitude_e7: 44000000}}}`)
	w.endDay()
	page := w.get("/map?q=rope", ok).says("1 place with devices at “rope”, Kanaalstad.", "2 places with devices near", "1 can identify you").Body.String()
	if strings.Index(page, "Air sensors") > strings.Index(page, "Square cameras") {
		t.Error("the street's own system is not the first")
	}
}
