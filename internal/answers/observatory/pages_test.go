package observatory

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// service is a register that answers in pages.
type service struct {
	address   string
	parameter string // that holds the offset
	size      int    // of a page
	row       string // with the row's number
	// reply wraps the rows of a page. next is the offset of the next page, or 0.
	reply func(w http.ResponseWriter, rows []string, from, next, total int) string
}

const (
	plainRow   = `{"id": %d, "name": "Pole %[1]d"}`
	featureRow = `{"type": "Feature", "geometry": null, "properties": {"name": "Pole %d"}}`
)

func list(rows []string) string { return "[" + strings.Join(rows, ",") + "]" }

// linkOr returns the link with the offset next, or else none.
func linkOr(link string, next int, none string) string {
	if next == 0 {
		return none
	}
	return fmt.Sprintf(link, next)
}

var services = map[string]service{
	"GOV.UK": {"/api/search.json?count=4&fields=title&fields=link", "start", 4, `{"link": "/%d", "name": "Pole %[1]d"}`,
		func(_ http.ResponseWriter, rows []string, from, _, total int) string {
			return fmt.Sprintf(`{"results": %s, "total": %d, "start": %d, "aggregates": {}, "suggested_queries": []}`, list(rows), total, from)
		}},
	"Amsterdam": {"/iothings/devices/", "from", 4, plainRow, func(_ http.ResponseWriter, rows []string, _, next, total int) string {
		return fmt.Sprintf(`{"_links": {"next": {"href": %s}}, "count": %d, "results": %s}`, linkOr(`"?from=%d"`, next, "null"), total, list(rows))
	}},
	"CKAN": {"/api/3/action/datastore_search?resource_id=a", "offset", 4, plainRow, func(_ http.ResponseWriter, rows []string, from, _, total int) string {
		return fmt.Sprintf(`{"success": true, "result": {"fields": [{"id": "id"}], "records": %s, "total": %d,
			"_links": {"next": "/api/3/action/datastore_search?offset=%d"}}}`, list(rows), total, from+4)
	}},
	"ArcGIS": {"/0/query?where=1%3D1&f=json", "resultOffset", 4, `{"attributes": {"OBJECTID": %d, "name": "Pole %[1]d"}}`,
		func(_ http.ResponseWriter, rows []string, _, _, _ int) string {
			return fmt.Sprintf(`{"features": %s, "exceededTransferLimit": %v}`, list(rows), len(rows) == 4)
		}},
	"OGC with links": {"/poles/items", "at", 4, featureRow, func(_ http.ResponseWriter, rows []string, _, next, _ int) string {
		return fmt.Sprintf(`{"type": "FeatureCollection", "features": %s, "links": [%s]}`, list(rows), linkOr(`{"rel": "next", "href": "items?at=%d"}`, next, ""))
	}},
	"OGC with a number": {"/poles/items", "offset", 4, featureRow, func(_ http.ResponseWriter, rows []string, _, _, total int) string {
		return fmt.Sprintf(`{"type": "FeatureCollection", "numberMatched": %d, "features": %s}`, total, list(rows))
	}},
	"WFS": {"/wfs?SERVICE=WFS&STARTINDEX=0", "STARTINDEX", 4, featureRow, func(_ http.ResponseWriter, rows []string, _, _, total int) string {
		return fmt.Sprintf(`{"type": "FeatureCollection", "numberMatched": %d, "features": %s}`, total, list(rows))
	}},
	"a Link header": {"/rows", "at", 4, plainRow, func(w http.ResponseWriter, rows []string, _, next, _ int) string {
		w.Header().Set("Link", `</a,b>; title="a, next"; rel=first`+linkOr(`, </rows?at=%d>; rel="next last"`, next, ""))
		return list(rows)
	}},
	"SensorThings": {"/v1.1/Things", "$skip", 4, plainRow, func(_ http.ResponseWriter, rows []string, _, next, _ int) string {
		return fmt.Sprintf(`{%s "value": %s}`, linkOr(`"@iot.nextLink": "Things?$skip=%d",`, next, ""), list(rows))
	}},
	"SensorThings with a count": {"/v1.1/Things?$top=4", "$skip", 4, plainRow, func(_ http.ResponseWriter, rows []string, _, _, total int) string {
		return fmt.Sprintf(`{"@iot.count": %d, "value": %s}`, total, list(rows))
	}},
	"NGSI": {"/v2/entities?type=Pole", "offset", 20, plainRow, func(_ http.ResponseWriter, rows []string, _, _, _ int) string {
		return list(rows)
	}},
	"NGSI-LD": {"/ngsi-ld/v1/entities?type=Pole&limit=4", "offset", 4, plainRow, func(_ http.ResponseWriter, rows []string, _, _, _ int) string {
		return list(rows)
	}},
	"a total in a header": {"/poles?options=count", "offset", 4, plainRow, func(w http.ResponseWriter, rows []string, _, _, total int) string {
		w.Header().Set("Fiware-Total-Count", strconv.Itoa(total))
		w.Header().Set("X-Ratelimit-Total", "5000")
		return list(rows)
	}},
	"Hydra": {"/poles", "at", 4, plainRow, func(_ http.ResponseWriter, rows []string, _, next, _ int) string {
		return fmt.Sprintf(`{"@id": "/poles", "hydra:member": %s, "hydra:view": {%s}, "hydra:search": {"hydra:mapping": [{"variable": "name"}]}}`,
			list(rows), linkOr(`"hydra:next": "/poles?at=%d"`, next, ""))
	}},
	"Socrata's JSON": {"/resource/abcd-1234.json?$limit=4", "$offset", 4, plainRow, func(_ http.ResponseWriter, rows []string, _, _, _ int) string {
		return list(rows)
	}},
	"Socrata by id": {"/api/id/abcd-1234.json?$limit=4", "$offset", 4, plainRow, func(_ http.ResponseWriter, rows []string, _, _, _ int) string {
		return list(rows)
	}},
	"Socrata by name": {"/resource/poles.json?$limit=4&$where=id > -1", "$offset", 4, plainRow, func(_ http.ResponseWriter, rows []string, _, _, _ int) string {
		return list(rows)
	}},
	"Opendatasoft 1": {"/api/records/1.0/search/?dataset=poles", "start", 4, plainRow, func(_ http.ResponseWriter, rows []string, _, _, total int) string {
		return fmt.Sprintf(`{"nhits": %d, "parameters": {"rows": 4}, "records": %s}`, total, list(rows))
	}},
	"Socrata's CSV": {"/resource/abcd-1234.csv", "$offset", 1000, "%d,Pole %[1]d\n", func(_ http.ResponseWriter, rows []string, _, _, _ int) string {
		return "id,name\n" + strings.Join(rows, "")
	}},
}

// start serves as many rows as total says, with an ETag for each page. second, if not nil, answers
// in place of the second page.
func (s service) start(t *testing.T, total *atomic.Int32, second http.HandlerFunc) string {
	path, _, _ := strings.Cut(s.address, "?")
	return serve(t, routes{path: func(w http.ResponseWriter, r *http.Request) {
		from, _ := strconv.Atoi(r.URL.Query().Get(s.parameter))
		if from == s.size && second != nil {
			second(w, r)
			return
		}
		page := s.page(w, from, int(total.Load()))
		etag := fmt.Sprintf(`"%x"`, sha256.Sum256([]byte(page)))
		w.Header().Set("ETag", etag)
		if r.Header.Get("If-None-Match") == etag {
			w.WriteHeader(http.StatusNotModified)
			return
		}
		fmt.Fprint(w, page)
	}}) + s.address
}

func (s service) page(w http.ResponseWriter, from, total int) string {
	var rows []string
	for i := from; i < min(from+s.size, total); i++ {
		rows = append(rows, fmt.Sprintf(s.row, i))
	}
	next := from + s.size
	if next >= total {
		next = 0
	}
	return s.reply(w, rows, from, next, total)
}

func TestKoreanPortalsAreReadToTheirEnd(t *testing.T) {
	const total = 11
	numbered := service{size: 4, row: plainRow, reply: func(_ http.ResponseWriter, rows []string, from, _, total int) string {
		return fmt.Sprintf(`{"response": {"body": {"items": {"item": %s}, "numOfRows": 4, "pageNo": %d, "totalCount": %d}}}`, list(rows), from/4+1, total)
	}}
	ranged := service{size: 4, row: plainRow, reply: func(_ http.ResponseWriter, rows []string, _, _, total int) string {
		return fmt.Sprintf(`{"Poles": {"list_total_count": %d, "RESULT": {"CODE": "INFO-000"}, "row": %s}}`, total, list(rows))
	}}
	all := routes{"/poles": func(w http.ResponseWriter, r *http.Request) {
		n, _ := strconv.Atoi(cmp.Or(r.URL.Query().Get("pageNo"), "1"))
		fmt.Fprint(w, numbered.page(w, 4*(n-1), total))
	}}
	for from := 0; from < total; from += 4 {
		all[fmt.Sprintf("/key/json/Poles/%d/%d/", from+1, from+4)] = func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, ranged.page(w, from, total)) }
	}
	server := serve(t, all)
	for _, path := range []string{"/poles", "/poles?pageNo=1", "/key/json/Poles/1/4/"} {
		got, err := table.Read([]byte(downloaded(t, openStore(t), server+path)), table.Options{})
		if err != nil || len(got.Rows) != total || got.More != nil {
			t.Errorf("%s gives %+v (%v), want all %d rows", path, got, err, total)
		}
	}
}

// The register grows while its first page stays the same, so a conditional request would hide rows.
func TestEveryServiceIsReadToItsEnd(t *testing.T) {
	testenv.Variant(t)
	for name, s := range services {
		var total atomic.Int32
		address, store := s.start(t, &total, nil), openStore(t)
		for _, want := range []int{2, 2, s.size, s.size + 1, 2 * s.size, 2*s.size + 3} {
			total.Store(int32(want))
			data := downloaded(t, store, address)
			got, err := table.Read([]byte(data), table.Options{})
			if err != nil || got.More != nil || len(got.Rows) != want || got.Rows[want-1].Cell(got.Column("name")) != fmt.Sprint("Pole ", want-1) {
				t.Fatalf("%s with %d rows: %v, after reading %.400s", name, want, err, data)
			}
		}
	}
}

func TestAFaultOnALaterPageGivesNoReading(t *testing.T) {
	for name, s := range services {
		var total atomic.Int32
		total.Store(int32(3 * s.size))
		faults := map[string]http.HandlerFunc{
			"status 500":     fails(500),
			"an error":       sends(`{"error": "try later"}`),
			"a web page":     sends("<html><body>Try later</body></html>"),
			"a line of text": sends("Try later"),
			"nothing":        sends(""),
			"the first page": func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, s.page(w, 0, 3*s.size)) },
		}
		if strings.Contains(s.page(httptest.NewRecorder(), 0, 77), "77") { // It says its total.
			faults["an early end"] = func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, s.page(w, 99, 3*s.size)) }
			faults["another total"] = func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, s.page(w, s.size, 3*s.size-1)) }
		}
		if name == "GOV.UK" {
			faults["another order"] = func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, s.page(w, s.size-1, 3*s.size)) }
		}
		for fault, second := range faults {
			got := downloaded(t, openStore(t), s.start(t, &total, second))
			if !strings.HasPrefix(got, "error: ") || !strings.Contains(got, "page 2") {
				t.Errorf("%s with %s as page 2: got %.200q", name, fault, got)
			}
			isMessage := fault == "an error" || fault == "a web page" || fault == "a line of text"
			if isMessage && !strings.Contains(got, "ry later") {
				t.Errorf("%s with %s as page 2: %q lacks the server's words", name, fault, got)
			}
		}
	}
}

func TestEachPageObeysRobots(t *testing.T) {
	server := serve(t, routes{
		"/robots.txt": sends("User-agent: *\nDisallow: /*?page="),
		"/rows":       sends(`{"results": [{"name": "Pole"}], "next": "?page=2"}`),
	})
	if got := downloaded(t, openStore(t), server+"/rows"); !strings.Contains(got, "page 2") || !strings.Contains(got, "does not allow") {
		t.Errorf("got %q, want a refusal of page 2", got)
	}
}

func TestALaterPageMayAskForARest(t *testing.T) {
	t.Parallel()
	var total, asked atomic.Int32
	total.Store(5)
	s := services["Amsterdam"]
	address := s.start(t, &total, func(w http.ResponseWriter, _ *http.Request) {
		if asked.Add(1) == 1 {
			w.Header().Set("Retry-After", "1")
			w.WriteHeader(http.StatusTooManyRequests)
			return
		}
		fmt.Fprint(w, s.page(w, 4, 5))
	})
	if got := downloaded(t, openStore(t), address); !strings.Contains(got, "Pole 4") {
		t.Errorf("got %q, want the fifth row", got)
	}
}

func TestPagesWithoutEndAreCutOff(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	server := serve(t, routes{"/rows": func(w http.ResponseWriter, r *http.Request) {
		n, _ := strconv.Atoi(cmp.Or(r.URL.Query().Get("n"), "1"))
		fmt.Fprintf(w, `{"results": [{"name": "Pole %d"}], "next": "?n=%d"}`, n, n+1)
	}})
	if got := downloaded(t, openStore(t), server+"/rows"); !strings.Contains(got, "limit of 5000 pages") {
		t.Errorf("got %.200q, want the limit", got)
	}
}
