package desk_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"image"
	"image/png"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/node"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/serve/pmtiles"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// mapDesk is a desk whose workspace names a raster server.
type mapDesk struct {
	*workplace
	mu     sync.Mutex // guards raster
	raster []string   // the requests to that server: address and referrer
}

// amsterdam returns a street map that has that city's bounds and no streets.
func amsterdam(t *testing.T) []byte {
	t.Helper()
	about := pmtiles.Metadata{
		Attribution: "© OpenStreetMap",
		Layers:      []pmtiles.Layer{{ID: "earth"}, {ID: "roads", Fields: map[string]any{"kind": "String"}}},
	}
	file, err := pmtiles.Format(about, pmtiles.Bounds{West: 4.7, South: 52.25, East: 5.1, North: 52.45}, []pmtiles.Tile{{}})
	must(t, err)
	return file
}

// startMapDesk starts a desk whose node serves a street map, unless that is nil. Like many a city's
// own, its raster server allows no other origin.
func startMapDesk(t *testing.T, country string, streets []byte) *mapDesk {
	t.Helper()
	town := towntest.Start(t, func(cfg *config.Config, _ *node.Options) {
		if streets != nil {
			cfg.Members[0].Map = write(t, t.TempDir(), "streets.pmtiles", streets)
		}
	})
	o := &mapDesk{workplace: &workplace{t: t, Town: town, dir: t.TempDir()}}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		o.mu.Lock()
		defer o.mu.Unlock()
		o.raster = append(o.raster, r.URL.RequestURI()+" "+r.Referer())
		switch r.URL.Path {
		case "/20/0/0.png":
			_, _ = io.WriteString(w, "<html><script>sign()</script>")
		case "/20/0/1.png":
			http.Redirect(w, r, town.URL+"/healthz", http.StatusFound)
		default:
			_ = png.Encode(w, image.NewAlpha(image.Rect(0, 0, 256, 256)))
		}
	}))
	t.Cleanup(server.Close)
	o.key = write(t, t.TempDir(), "officer.key", towntest.KeyFile(towntest.Officer()))
	workspace := fmt.Appendf(nil, "language: en\ncountry: %s\nmap: %s/{z}/{x}/{y}.png?key=k\nnode: %s\n", country, server.URL, o.line())
	write(t, o.dir, "cityproof.yaml", workspace)
	o.home = openDesk(t, t.TempDir(), o.dir, "--key", o.key, "--trust", o.Trust)
	return o
}

func (o *mapDesk) rasterRequests() []string {
	o.mu.Lock()
	defer o.mu.Unlock()
	return slices.Clone(o.raster)
}

// get asks the desk for a range of one of its addresses, or for all of it.
func (b *tab) get(address, wanted string) (status int, header http.Header, content []byte) {
	b.t.Helper()
	r := b.request(http.MethodGet, address, nil)
	if wanted != "" {
		r.Header.Set("Range", wanted)
	}
	answer, err := b.do(r)
	must(b.t, err)
	defer answer.Body.Close()
	content, err = io.ReadAll(answer.Body)
	must(b.t, err)
	return answer.StatusCode, answer.Header, content
}

// plotted returns the places that the page's map gets.
func (b *tab) plotted() [][]any {
	b.t.Helper()
	_, _, content := b.get(attr(b.find(b.doc, "section", say("desk.plot")), "data-places"), "")
	var plot struct{ Places [][]any }
	must(b.t, json.Unmarshal(content, &plot))
	return plot.Places
}

func TestDeskRelaysOnlyTheStreets(t *testing.T) {
	t.Parallel()
	streets := amsterdam(t)
	o := startMapDesk(t, "NL", streets)
	b := o.visit("new/camera")
	if got := o.rasterRequests(); got != nil {
		t.Errorf("a page has asked the raster server for %q", got)
	}
	if status, _, got := b.get(o.home+"map.pmtiles", "bytes=3-99"); status != http.StatusPartialContent || !bytes.Equal(got, streets[3:100]) {
		t.Errorf("a range of the street map is %d %q", status, got)
	}
	for _, c := range []struct {
		address, wanted string
		status          int
	}{
		{"map.pmtiles", "", http.StatusBadRequest},
		{"map.pmtiles", "bytes=0-1,4-5", http.StatusBadRequest},
		{"map.pmtiles", "bytes=900000-900001", http.StatusRequestedRangeNotSatisfiable},
		{"tiles/1/2/0", "", http.StatusBadRequest},
		{"tiles/25/0/0", "", http.StatusBadRequest},
		{"tiles/1/0/..%2Fother", "", http.StatusBadRequest},
		{"tiles/20/0/1", "", http.StatusBadGateway}, // It redirects to another server.
		{"tiles/20/0/0", "", http.StatusOK},         // It is a page.
	} {
		status, header, _ := b.get(o.home+c.address, c.wanted)
		policy, kind := header.Get("Content-Security-Policy"), header.Get("Content-Type")
		if status != c.status || strings.Contains(kind, "html") || strings.Contains(policy, "http") {
			t.Errorf("%s %s: %d as %s under %q, want %d", c.address, c.wanted, status, kind, policy, c.status)
		}
	}
	origin := "http://" + b.url.Host + "/"
	if diff := cmp.Diff([]string{"/20/0/1.png?key=k " + origin, "/20/0/0.png?key=k " + origin}, o.rasterRequests()); diff != "" {
		t.Errorf("requests to the raster server (-want +got):\n%s", diff)
	}
}

// withSites returns a draft of cameras with the given lines as its sites.
func withSites(sites string) []byte {
	return []byte(strings.Replace(towntest.Cameras(), "parties:", "sites:\n"+sites+"parties:", 1))
}

const doubtfulSites = `  - {label: Dam, point: {latitude: 52.3731, longitude: 4.8926}, direction: 90}
  - {label: Palace, point: {latitude: 52.3732, longitude: 4.8914}}
  - {label: Station, point: {latitude: 52.3791, longitude: 4.9003}}
  - {label: Zoo, point: {latitude: 52.366, longitude: 4.9165}}
  - {label: Ferry, point: {latitude: 52.382, longitude: 4.903}}
  - {label: <b>Bridge</b>, point: {latitude: 4.9, longitude: 52.37}}
  - {label: Somewhere}
`

func TestDeskSaysWhichPlacesSeemWrong(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startMapDesk(t, "NL", amsterdam(t))
	write(t, o.dir, "square.yaml", withSites(doubtfulSites))
	b := o.visit("drafts/square/check").shows("6 places", "without a position: 1", "swapped: 1 of 6", "<b>Bridge</b> · 4.9")
	got := b.plotted()
	want := [][]any{{0.0, "Dam", 90.0, false, 4.8926, 52.3731}, {0.0, "<b>Bridge</b>", nil, true, 52.37, 4.9}}
	if diff := cmp.Diff(want, [][]any{got[0], got[5]}); diff != "" {
		t.Errorf("places (-want +got):\n%s", diff)
	}
	b.sign() // They are warnings.
	write(t, o.dir, "units.yaml", []byte("amend: dep/1\nreason: Counted.\nset:\n  units: 7\n"))
	o.visit("drafts/units/check").shows("Counted.").lacks(say("desk.plot"))
	write(t, o.dir, "moved.yaml", []byte("amend: dep/1\nreason: Moved.\nset:\n  sites: [{label: Dom, point: {latitude: 52.09, longitude: 5.12}}]\n"))
	o.visit("drafts/moved/check").shows("Outside the street map of your city: 1 of 1")

	o.cut.Store(true)
	o.visit("drafts/moved/check").shows(say("desk.plot"), "1 place").lacks("Outside the street map")
}

func TestDeskShowsAListThatIsAttached(t *testing.T) {
	t.Parallel()
	const rows = 2001
	o := startMapDesk(t, "NL", nil)
	list := "Place,Latitude,Longitude\nGroningen,53.22,6.57\n"
	for i := range rows - 1 {
		list += fmt.Sprintf("Pole %d,52.3%03d,4.9%d\n", i, i%1000, i/1000)
	}
	write(t, o.dir, "square.yaml", []byte(towntest.Cameras()))
	b := o.visit("drafts/square/ask/what").attach(say("desk.upload.places"), "poles.csv", list).press("Continue")
	for _, next := range []func(){func() {}, func() { b.makeDrafts().visit(o.home + "drafts/square/check") }} {
		next()
		b.shows("Far from the other places: 1 of 2,001", "Groningen", "km away")
		if isReview := strings.HasSuffix(b.url.Path, "/check"); strings.Contains(b.text(), "Pole 1999") != isReview {
			t.Errorf("%s: want every place listed only where she signs", b.url.Path)
		}
		if got := len(b.plotted()); got != rows {
			t.Errorf("%s: the map gets %d places, want %d", b.url.Path, got, rows)
		}
	}
}

func TestDeskFindsTheWrongPlacesOfBusan(t *testing.T) {
	t.Parallel()
	testenv.Long(t)
	list := read(t, testenv.Shared(t, "busan-cameras/cctv.csv"))
	o := startMapDesk(t, "KR", nil)
	b := o.visit("bring").attach("Choose a file", "cctv.csv", string(list)).press("Continue")
	b.choose(say("desk.ask.owners"), say("desk.ask.owners.all")).press("Show what")
	// Five rows lie far from Busan. That at 0, 0 is imported without a position.
	b.shows("Far from the other places: 4 of", "30.072746, 129.07068", "without a position: 1").lacks("swapped", "Outside")
	if _, _, page := b.get(o.home+"columns", ""); len(page) > 100<<10 {
		t.Errorf("the page has %d bytes, want at most 100 KiB", len(page))
	}
}

func TestDeskMapsInABrowser(t *testing.T) {
	t.Parallel()
	run := testenv.Browser(t)
	o, bare := startMapDesk(t, "NL", amsterdam(t)), startMapDesk(t, "NL", nil)
	write(t, o.dir, "square.yaml", withSites(doubtfulSites))
	run(t, "deskmap.js", map[string]string{"pictures": os.Getenv("CITYPROOF_PICTURES"), "desk": o.home, "bare": bare.home})
	if len(bare.rasterRequests()) == 0 {
		t.Error("the raster server was never asked")
	}
}
