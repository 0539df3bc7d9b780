package web

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/places"
	"github.com/cityproof/cityproof/internal/serve/geo"
	"github.com/cityproof/cityproof/internal/serve/listing"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

func pointAt(latitude, longitude float64) *declarationv1.Point {
	return &declarationv1.Point{LatitudeE7: new(int32(math.Round(latitude * 1e7))), LongitudeE7: new(int32(math.Round(longitude * 1e7)))}
}

// sayPlaces publishes a deployment with sites, and returns its entry.
func (w *world) sayPlaces(key string, sites []*declarationv1.Site, uses ...string) int {
	w.t.Helper()
	deployment := &declarationv1.Body_Deployment{Deployment: &declarationv1.Deployment{DataUses: uses}}
	d := &draft.Draft{Body: &declarationv1.Body{Nickname: new("cameras"), Record: deployment}}
	files, err := places.Put(d, "cameras", sites)
	if err != nil {
		w.t.Fatal(err)
	}
	for _, f := range files {
		w.Logs[town].Files[sha256.Sum256(f.Content)] = f.Content
	}
	return w.state(key, declaration.Publish, d.Body)
}

type collection struct {
	Type, Next string
	Total      int
	Features   []struct {
		Geometry struct {
			Type        string
			Coordinates json.RawMessage
		}
		Properties struct {
			Count, Identifying  int
			BBox                []float64
			Label, Identifiable string
			Found               any
		}
	}
}

func (w *world) collection(path string) (c collection) {
	w.t.Helper()
	r := w.get(path, ok)
	if err := json.Unmarshal(r.Body.Bytes(), &c); err != nil || c.Type != "FeatureCollection" || c.Features == nil {
		w.t.Fatalf("%s is no collection: %v\n%.300s", path, err, r.Body)
	}
	if strings.Contains(path, "zoom=") && r.Body.Len() > geo.MaxViewBytes {
		w.t.Errorf("%s has %d bytes", path, r.Body.Len())
	}
	return c
}

// counts returns how many places a collection stands for, how many of them can identify people, and
// how many are found.
func (c collection) counts() (all, identifying, found int) {
	for _, f := range c.Features {
		all += max(f.Properties.Count, 1)
		identifying += f.Properties.Identifying
		if f.Properties.Identifiable == index.Yes {
			identifying++
		}
		if n, isCount := f.Properties.Found.(float64); isCount || f.Properties.Found == true {
			found += max(int(n), 1)
		}
	}
	return all, identifying, found
}

// scattered returns sites in towns on both sides of the antimeridian, at both poles and at 0, 0. Some
// share a position, some are areas, and some have no position.
func scattered(random *rand.Rand, name string, n int) (sites []*declarationv1.Site) {
	towns := []geo.Point{{Latitude: 52, Longitude: 4.4}, {Latitude: 52, Longitude: 4.4}, {Latitude: -17, Longitude: 180}, {Latitude: 90, Longitude: 0}, {Latitude: -90, Longitude: 100}, {Latitude: 0, Longitude: 0}}
	for i := range n {
		at, spread := towns[random.IntN(len(towns))], math.Pow10(-random.IntN(5))
		at = geo.OnEarth(at.Latitude+random.NormFloat64()*spread, math.Remainder(at.Longitude+random.NormFloat64()*spread, 360))
		s := &declarationv1.Site{Label: new(fmt.Sprint(name, " ", i, " on ", i%40, " Avenue")), Point: pointAt(at.Latitude, at.Longitude)}
		switch kind := random.IntN(30); {
		case kind == 0:
			s.Point = nil
		case kind == 1 && i > 0:
			s.Point = sites[i-1].Point
		case kind == 2:
			far := geo.OnEarth(at.Latitude*0.9999, at.Longitude*0.9999)
			corners := []*declarationv1.Point{s.Point, pointAt(far.Latitude, at.Longitude), pointAt(far.Latitude, far.Longitude)}
			s.Point, s.Area = nil, &declarationv1.Area{Corners: corners}
		}
		sites = append(sites, s)
	}
	return sites
}

// labelsIn returns, the plain way, the labels of the sites in a box that may cross the antimeridian.
func labelsIn(sites []*declarationv1.Site, west, south, east, north float64) (labels []string) {
	for _, s := range sites {
		b := geo.Box{West: 180, South: 90, East: -180, North: -90}
		for _, p := range append(slices.Clone(s.GetArea().GetCorners()), s.GetPoint()) {
			if at := geo.PointOf(p); p != nil {
				b.West, b.East = min(b.West, at.Longitude), max(b.East, at.Longitude)
				b.South, b.North = min(b.South, at.Latitude), max(b.North, at.Latitude)
			}
		}
		across := west <= b.East && b.West <= east || west > east && (west <= b.East || b.West <= east)
		if across && south <= b.North && b.South <= north {
			labels = append(labels, s.GetLabel())
		}
	}
	return labels
}

func TestEveryViewAddsUpToItsPlaces(t *testing.T) {
	testenv.Variant(t)
	const seed = 42
	random := rand.New(rand.NewPCG(seed, seed))
	w := newWorld(t)
	cameras, sensors := scattered(random, "Camera", 2500), scattered(random, "Sensor", 300)
	w.say(town+"/use/1", declaration.Publish, video("P7D"))
	w.sayPlaces(town+"/dep/1", cameras, "use/1")
	w.sayPlaces(town+"/dep/2", sensors)
	w.endDay()
	clustered := 0
	for range 30 {
		s := cameras[random.IntN(len(cameras))]
		at, reach := geo.PointOf(s.GetPoint()), 100*math.Pow(10, -5*random.Float64())
		side := func(degrees float64) float64 { return math.Round(degrees*1e7) / 1e7 }
		west, east := side(math.Remainder(at.Longitude-min(reach, 89), 360)), side(math.Remainder(at.Longitude+min(reach, 89), 360))
		south, north := side(max(at.Latitude-reach, -90)), side(min(at.Latitude+reach, 90))
		if at.Latitude < north && random.IntN(3) == 0 {
			south = at.Latitude // A place on the edge is inside.
		}
		identifying, others := labelsIn(cameras, west, south, east, north), labelsIn(sensors, west, south, east, north)
		all := slices.Concat(identifying, others)
		onAvenue := len(slices.DeleteFunc(slices.Clone(all), func(label string) bool { return !strings.HasSuffix(label, " 5 Avenue") }))
		query := fmt.Sprintf("?city=%s&bbox=%.7f,%.7f,%.7f,%.7f", town, west, south, east, north)
		for extra, want := range map[string][3]int{
			"":                                      {len(all), len(identifying), 0},
			"&record=" + town + "/dep/2":            {len(others), 0, 0},
			"&record=" + town + "/dep/2&around=all": {len(all), len(identifying), len(others)},
			"&q=5+Avenue&around=all":                {len(all), len(identifying), onAvenue},
		} {
			path := fmt.Sprintf("/en/map.geojson%s%s&zoom=%.1f", query, extra, random.Float64()*maxZoom)
			c := w.collection(path)
			if n, yes, found := c.counts(); [3]int{n, yes, found} != want || c.Total != n {
				t.Errorf("seed %d: %s has %d places of %d, %d identifying and %d found, want %v", seed, path, n, c.Total, yes, found, want)
			}
			if len(c.Features) < c.Total {
				clustered++
			}
		}
		var listed []string
		for _, f := range w.collection("/en/map.geojson" + query).Features {
			listed = append(listed, f.Properties.Label)
		}
		if diff := cmp.Diff(all, listed); diff != "" {
			t.Errorf("seed %d: the places of %s (-want +got):\n%s", seed, query, diff)
		}
		if len(all) > listing.PageRows {
			w.get("/en/map"+query+"&page=2", ok).says(all[listing.PageRows], all[min(2*listing.PageRows, len(all))-1])
		}
	}
	if clustered < 25 {
		t.Errorf("seed %d: only %d views have clusters", seed, clustered)
	}
}

func TestGeoJSONForGISPrograms(t *testing.T) {
	w := newWorld(t)
	w.say(town+"/use/1", declaration.Publish, video("P7D"))
	clockwise := []*declarationv1.Point{pointAt(52, 4), pointAt(53, 4), pointAt(53, 5)}
	w.sayPlaces(town+"/dep/1", []*declarationv1.Site{
		{Label: new(`<b>"Gate"</b>`), Point: pointAt(52.5, 4.25), Direction: new(uint32(0)), Units: new(uint32(2)), Mobile: new(true)},
		{Label: new("Park"), Area: &declarationv1.Area{Corners: clockwise}, Precision: declarationv1.SitePrecision_SITE_PRECISION_DISTRICT.Enum()},
		{Label: new("Nowhere")},
	}, "use/1")
	w.endDay()
	const record = `"record": "nl-kanaalstad/dep/1", "name": "cameras", "identifiable": "YES", "copied": false, "organisation": "City of kanaalstad",
		"url": "URL/en/records/nl-kanaalstad/dep/1"`
	const text = `[{"type": "Feature", "geometry": {"type": "Point", "coordinates": [4.25, 52.5]},
		"properties": {` + record + `, "label": "<b>\"Gate\"</b>", "direction": 0, "units": 2, "mobile": true}},
		{"type": "Feature", "geometry": {"type": "Polygon", "coordinates": [[[4, 52], [5, 53], [4, 53], [4, 52]]]},
		"properties": {` + record + `, "label": "Park", "precision": "DISTRICT"}}]`
	r := w.get("/en/map.geojson", ok)
	var got, want struct{ Features any }
	if err := json.Unmarshal([]byte(strings.ReplaceAll(text, "URL", "https://site.example"+base)), &want.Features); err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal(r.Body.Bytes(), &got); err != nil || r.Header().Get("Content-Type") != "application/geo+json" {
		t.Fatalf("the file is of the type %s: %v", r.Header().Get("Content-Type"), err)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the features (-want +got):\n%s", diff)
	}

	whole := formats[".geojson"]
	t.Cleanup(func() { formats[".geojson"] = whole })
	formats[".geojson"] = format{whole.contentType, 1, whole.write, whole.served}
	part := w.collection("/en/map.geojson?city=" + town)
	_, next, _ := strings.Cut(part.Next, base)
	if last := w.collection(next); part.Total != 2 || len(part.Features) != 1 || last.Next != "" || last.Features[0].Properties.Label != "Park" {
		t.Errorf("the parts are %+v and %+v", part, last)
	}
}

func TestAbsurdViewsAreRefused(t *testing.T) {
	w := newWorld(t)
	w.square()
	for _, query := range []string{
		"bbox=1,2,3", "bbox=5,52,4,53", "bbox=4,53,5,52", "bbox=4,52,4,53", "bbox=0,0,3601,1", "bbox=190,0,-170,1", "bbox=0,-91,1,1", "bbox=180,0,-180,1",
		"bbox=0,NaN,1,1", "bbox=-Inf,0,1,1", "bbox=0,0,1,1&bbox=0,0,2,2", "zoom=-1", "zoom=25", "zoom=NaN", "zoom=1e999", "zoom=near", "zoom=1&zoom=2",
		"record=dep/1", "revision=1", "record=" + town + "/dep/1&record=" + town + "/dep/2", "around=some",
	} {
		w.get("/en/map.geojson?"+query, http.StatusBadRequest)
	}
	for _, path := range []string{"/map.geojson?record=" + town + "/dep/9", "/map.geojson?record=" + town + "/dep/1&revision=9", "/records.geojson"} {
		w.get(path, http.StatusNotFound)
	}
	for query, want := range map[string]int{
		"bbox=-180,-90,180,90&zoom=24": 2, "zoom=0": 2, "bbox=0,89.9,1,90&zoom=3": 0, "bbox=170,-90,-170,90&zoom=3": 0, "bbox=0,0,1e-300,1e-300&zoom=24": 0,
		"record=" + town + "/dep/1&identifiable=NO": 0, "record=" + town + "/use/1": 0, "record=" + town + "/dep/1&q=north": 1,
	} {
		if got := w.collection("/en/map.geojson?" + query).Total; got != want {
			t.Errorf("%s has %d places, want %d", query, got, want)
		}
		w.get("/en/map?"+query, ok)
	}
}

func TestLongOutlinesKeepAViewSmall(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	var sites []*declarationv1.Site
	for i := range 200 {
		area := &declarationv1.Area{}
		for k := range 200 {
			sin, cos := math.Sincos(float64(k) * math.Pi / 100)
			area.Corners = append(area.Corners, pointAt(52+float64(i/20)+sin/9, 4+float64(i%20)+cos/9))
		}
		sites = append(sites, &declarationv1.Site{Label: new(strings.Repeat("<", 200)), Area: area})
	}
	w.sayPlaces(town+"/dep/1", sites)
	w.endDay()
	for _, view := range []string{"zoom=6", "zoom=8&bbox=3.5,51.5,11.5,58.5"} {
		c := w.collection("/en/map.geojson?" + view)
		if n, _, _ := c.counts(); n != c.Total || n < 56 {
			t.Errorf("%s has %d places of %d", view, n, c.Total)
		}
	}
}

func TestASearchMatchesWholeNumbersAndNoAccents(t *testing.T) {
	w := newWorld(t)
	var sites []*declarationv1.Site
	labels := []string{"5 Avenue", "25 Avenue", "25 Avenue & 5 Avenue", "흑교로 7", "흑교로 74", "흑교로7번길", "شارع ٥", "شارع ٥٢", "Spélugues"}
	for i, label := range labels {
		sites = append(sites, &declarationv1.Site{Label: &label, Point: pointAt(float64(i), 4)})
	}
	w.sayPlaces(town+"/dep/1", sites)
	w.endDay()
	for text, want := range map[string]int{"5 Avenue": 2, "25 ave": 2, "spelugues": 1, "SPÉLUGUES": 1, "5": 2, "흑교로 7": 1, "흑교로": 3, "شارع ٥": 1} {
		if got := w.collection("/en/map.geojson?q=" + url.QueryEscape(text)).Total; got != want {
			t.Errorf("a search for %q finds %d places, want %d", text, got, want)
		}
	}
}

func TestTheMapOpensOnWhatWasAskedFor(t *testing.T) {
	w := newWorld(t)
	sites := []*declarationv1.Site{{Label: new("Stray"), Point: pointAt(0, 0)}}
	for i := range 200 {
		sites = append(sites, &declarationv1.Site{Label: new(fmt.Sprint("Pole ", i)), Point: pointAt(52+float64(i)/1000, 4)})
	}
	w.sayPlaces(town+"/dep/1", sites)
	w.endDay()
	for query, want := range map[string][2]int{ // the least and the most places in the first view
		"":                       {200, 200},
		"q=stray":                {1, 1},
		"q=pole+100":             {5, 9},
		"bbox=3,52.0005,5,52.01": {10, 10},
	} {
		v, err := w.site.newVisit(httptest.NewRequestWithContext(t.Context(), http.MethodGet, base+"/en/map?"+query, nil).URL, "")
		var p *page
		err = errors.Join(err, w.index.Read(t.Context(), "", func(view *index.View) (err error) {
			v.View = view
			p, err = v.siteMap(t.Context())
			return err
		}))
		if err != nil {
			t.Fatal(err)
		}
		view := p.Data.(*mapPage).View
		path := strings.TrimPrefix(view.GeoJSON, base)
		if n := w.collection(path + "&zoom=12&bbox=" + view.Box).Total; n < want[0] || n > want[1] {
			t.Errorf("/map?%s opens on %s with %d places, want %v", query, view.Box, n, want)
		}
		if n := w.collection(path + "&zoom=0").Total; n != len(sites) {
			t.Errorf("a reader who zooms out of /map?%s sees %d places", query, n)
		}
	}
}

func TestAnErasedListLeavesTheMap(t *testing.T) {
	w := newWorld(t)
	entry := w.sayPlaces(town+"/dep/1", []*declarationv1.Site{{Label: new("Shelter"), Point: pointAt(52.1234567, 4)}})
	day := w.endDay()
	paths := []string{"?zoom=3", "?as_of=" + day, "?q=shelter&around=all", "?record=" + town + "/dep/1&revision=1"}
	for _, path := range paths {
		w.get("/en/map.geojson"+path, ok).says("Shelter", "52.1234567")
	}
	log := w.Logs[town]
	log.Erase(sha256.Sum256(log.FileOf(entry)), proof.LeafHash(log.Entries[entry]))
	w.endDay()
	for _, path := range paths {
		w.get("/en/map.geojson"+path, ok).lacks("Shelter", "52.12", "cameras")
	}
}
