package web

import (
	"bytes"
	"crypto/sha256"
	"encoding/csv"
	"encoding/xml"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/serve/listing"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// longList is a few rows more than one part of a file has.
const longList = listing.FileRows + 50

func polesCalled(name string, n int) (sites []*declarationv1.Site) {
	for i := range n {
		sites = append(sites, &declarationv1.Site{Label: new(fmt.Sprint(name, " ", i)), Point: pointAt(52+float64(i)/1e5, 4.4)})
	}
	return sites
}

func (w *world) sayPoles(key string, op declaration.Operation, sites []*declarationv1.Site) {
	body := parsed(`deployment {name ` + english("Poles") + `}`)
	body.GetDeployment().Sites = sites
	w.state(key, op, body)
}

func (r reply) csvRows() [][]string {
	r.w.t.Helper()
	rows, err := csv.NewReader(bytes.NewReader(r.Body.Bytes())).ReadAll()
	if err != nil || len(rows) == 0 {
		r.w.t.Fatalf("%s is no table: %v", r.path, err)
	}
	return rows[1:]
}

// checkWhole compares the whole files of a list of longList rows with its parts.
func (w *world) checkWhole(path, query string) {
	w.t.Helper()
	whole := w.get(path+".csv?"+query, ok)
	first, second := w.get(path+".csv?page=1&"+query, ok).csvRows(), w.get(path+".csv?page=2&"+query, ok).csvRows()
	if rows := whole.csvRows(); len(rows) != longList || len(first) != listing.FileRows || !slices.EqualFunc(rows, append(first, second...), slices.Equal) {
		w.t.Errorf("%s has %d rows, want the %d of its parts, which have %d and %d", whole.path, len(rows), longList, len(first), len(second))
	}
	if h := whole.Header(); h.Get("Content-Length") != strconv.Itoa(whole.Body.Len()) || strings.Contains(h.Get("Link"), "next") {
		w.t.Errorf("%s has %d bytes and the header %v", whole.path, whole.Body.Len(), h)
	}
	book, err := excelize.OpenReader(w.get(path+".xlsx?"+query, ok).Body)
	if err != nil {
		w.t.Fatal(err)
	}
	defer book.Close()
	if rows, err := book.GetRows("Data"); err != nil || len(rows) != 1+longList {
		w.t.Errorf("the workbook of %s has %d rows in the sheets %q (%v), want %d and a head", path, len(rows), book.GetSheetList(), err, longList)
	}
}

func TestALongListIsWholeInEachTable(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.sayPlaces(town+"/dep/1", polesCalled("Pole", longList))
	for i := range longList {
		w.say(fmt.Sprint("kr-busan/com/", i+1), declaration.Publish, `commitment {kind: COMMITMENT_KIND_PLEDGE due_on: "2090-01-01" text `+english(fmt.Sprint("Sign ", i))+`}`)
	}
	w.endDay()
	w.checkWhole("/en/map", "")
	w.checkWhole("/en/map", "bbox=4,51,5,53")
	w.checkWhole("/en"+cameras+"/places", "")
	w.checkWhole("/en/records", "city=kr-busan&order=name")
	w.checkWhole("/en/commitments", "")
	w.checkWhole("/en/new", "city=kr-busan")
	packed := &response{gzipped: w.get("/en/map.csv", ok, "Accept-Encoding", "gzip").Body.Bytes()}
	if !bytes.Equal(packed.body(), w.get("/en/map.csv", ok).Body.Bytes()) {
		t.Error("a download differs when it is compressed")
	}
	calendar := w.get("/en/commitments.ics", ok).Body.String()
	if n := strings.Count(calendar, "BEGIN:VEVENT"); n != longList || !strings.HasSuffix(calendar, "END:VEVENT\r\nEND:VCALENDAR\r\n") {
		t.Errorf("the calendar has %d dates, want %d and an end", n, longList)
	}
}

// meddler is a reader during whose download something happens.
type meddler struct {
	*httptest.ResponseRecorder
	once func()
}

func (m *meddler) Write(p []byte) (int, error) {
	if once := m.once; once != nil {
		m.once = nil
		once()
	}
	return m.ResponseRecorder.Write(p)
}

func TestI8DownloadsAreBoundedAndEndWithAnErasure(t *testing.T) {
	w := newWorld(t)
	entry := w.sayPlaces(town+"/dep/1", polesCalled("Pole", longList))
	w.endDay()
	for range maxDownloads {
		w.site.downloads <- struct{}{}
	}
	if r := w.get("/en/map.csv", http.StatusServiceUnavailable); r.Header().Get("Retry-After") == "" {
		t.Error("one download too many is not told when to try again")
	}
	w.get("/en/map", ok)
	w.get("/en/records.csv", ok)
	for range maxDownloads {
		<-w.site.downloads
	}

	reader := &meddler{httptest.NewRecorder(), func() {
		if len(w.site.writing) > 0 {
			t.Error("a download keeps its view while it is sent")
		}
		log := w.Logs[town]
		log.Erase(sha256.Sum256(log.FileOf(entry)), proof.LeafHash(log.Entries[entry]))
		w.endDay()
	}}
	defer func() {
		if err, _ := recover().(error); !errors.Is(err, http.ErrAbortHandler) || len(w.site.downloads) > 0 {
			t.Errorf("after an erasure the download ends with %v and %d bytes, want it broken off", err, reader.Body.Len())
		}
	}()
	w.site.ServeHTTP(reader, httptest.NewRequestWithContext(t.Context(), http.MethodGet, base+"/en/map.csv", nil))
}

func TestAWorkbookThatCannotHoldItsListNamesTheCSVFile(t *testing.T) {
	w := newWorld(t)
	v, _ := w.site.newVisit(httptest.NewRequestWithContext(t.Context(), http.MethodGet, base+"/en/records.xlsx?kind=service", nil).URL, "")
	err := v.streamList(&listing.List{From: 1, To: 1 << 20}, &bytes.Buffer{})
	if out := v.failure(t.Context(), err); out.status != http.StatusBadRequest || !strings.Contains(string(out.body()), "/en/records.csv?kind=service") {
		t.Errorf("the answer is %d: %s", out.status, out.body())
	}
}

func TestTheFilesOfTheMapGoThroughEveryMember(t *testing.T) {
	w := newWorld(t)
	w.sayPoles(town+"/dep/1", declaration.Publish, polesCalled("Quay", 3))
	w.sayPoles("kr-busan/dep/1", declaration.Publish, polesCalled("Pier", 2))
	w.sayPoles("jp-minato/dep/1", declaration.Publish, polesCalled("Dock", 1))
	w.endDay()
	for query, want := range map[string]int{
		"": 6, "bbox=4,51,5,53": 6, "bbox=4,52.000005,5,53": 3, "city=kr-busan": 2, "city=kr-busan&city=jp-minato": 3, "q=pier": 2, "record=jp-minato/dep/1": 1,
	} {
		if got := len(w.get("/en/map.csv?"+query, ok).csvRows()); got != want {
			t.Errorf("map.csv?%s has %d places, want %d", query, got, want)
		}
		for _, file := range []string{"map.json?", "map.geojson?", "map.geojson?zoom=3&"} {
			if body := w.get("/en/"+file+query, ok).Body.String(); !strings.Contains(body, fmt.Sprintf(`"total":%d`, want)) {
				t.Errorf("%s%s does not count %d places: %.200s", file, query, want, body)
			}
		}
	}
	if got := len(w.get("/en/map", ok).says("1 to 3 of 3").click("CSV").csvRows()); got != 3 {
		t.Errorf("the page of one city leads to a file of %d places, want its 3", got)
	}
}

// datedEntries is what a feed's reader sees of its entries.
type datedEntries struct {
	Entries []struct {
		Summary string    `xml:"summary"`
		Updated time.Time `xml:"updated"`
	} `xml:"entry"`
}

func TestAFeedOfPlacesBeginsWithTheNewest(t *testing.T) {
	w, random := newWorld(t), rand.New(rand.NewPCG(1, 2))
	sites := polesCalled("Old", 2*listing.FeedRows)
	w.sayPoles(town+"/dep/1", declaration.Publish, sites)
	w.sayPoles("jp-minato/dep/1", declaration.Publish, sites)
	w.endDay()
	var added, days []string // the newest first
	for i := range 4 {
		one := polesCalled(fmt.Sprint("New ", i), 1)
		sites = slices.Insert(slices.Clone(sites), random.IntN(len(sites)), one...)
		w.sayPoles(town+"/dep/1", declaration.Amend, sites)
		added, days = slices.Insert(added, 0, one[0].GetLabel()), slices.Insert(days, 0, w.endDay())
	}
	for _, path := range []string{cameras + "/places.atom", cameras + "/places.atom?q=new", "/map.atom", "/map.atom?city=" + town} {
		var feed datedEntries
		if err := xml.Unmarshal(w.get("/en"+path, ok).Body.Bytes(), &feed); err != nil || len(feed.Entries) < len(added) {
			t.Fatalf("%s has %d entries: %v", path, len(feed.Entries), err)
		}
		for i, label := range added {
			if e := feed.Entries[i]; !strings.HasPrefix(e.Summary, label) || e.Updated.Format(time.DateOnly) != days[i] {
				t.Errorf("entry %d of %s is %v, want %s of %s", i, path, e, label, days[i])
			}
		}
	}
}

func TestEveryFeedBeginsWithTheNewestAndNoFileHasAFarDay(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.square()
	for i := range listing.FeedRows + 5 { // The newest comes last in every order but that of time.
		w.say(fmt.Sprint("kr-busan/dep/", i+1), declaration.Publish, fmt.Sprintf(`deployment {parties {name: "Firm %d" role: PARTY_ROLE_VENDOR}}`, i))
	}
	w.endDay()
	w.say("kr-busan/dep/60", declaration.Publish, `deployment {parties {name: "Zzz" role: PARTY_ROLE_VENDOR}}`)
	w.endDay()
	w.get("/en/organisations.atom", ok).says("Zzz")

	w.namesakes()
	w.say(town+"/use/1", declaration.Amend, video("P90D"))
	w.say(town+"/com/1", declaration.Publish, `commitment {kind: COMMITMENT_KIND_PLEDGE due_on: "2090-01-01" text `+english("Signs")+`}`)
	var logs []index.Log // No anchor dates these.
	for _, m := range w.Roster.Members() {
		head, _ := w.Logs[m.ID()].Checkpoint(t.Context())
		logs = append(logs, index.Log{City: m.ID(), Roster: w.Roster, Source: w.Logs[m.ID()], Checkpoint: head})
	}
	if err := w.index.Update(t.Context(), logs); err != nil {
		t.Fatal(err)
	}
	w.get("/en/commitments.csv", ok).says("Signs")
	w.crawl("/en/", func(r reply) {
		if strings.Contains(r.Body.String(), "9999-12-30") {
			t.Errorf("%s has 9999-12-30", r.path)
		}
		var feed datedEntries
		if !strings.Contains(r.path, ".atom") || xml.Unmarshal(r.Body.Bytes(), &feed) != nil {
			return
		}
		for i := 1; i < len(feed.Entries); i++ {
			if feed.Entries[i].Updated.After(feed.Entries[i-1].Updated) {
				t.Errorf("entry %d of %s is newer than the one before", i, r.path)
			}
		}
	})
}
