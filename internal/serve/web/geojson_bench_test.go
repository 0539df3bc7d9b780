//go:build unix

package web

import (
	"encoding/csv"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"testing"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/serve/geo"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// busan is the first place in the city's list, in a dense quarter.
var busan = geo.Point{Latitude: 35.10346759, Longitude: 129.0339846}

// BenchmarkViews asks for a view of 1280 by 800 pixels at each zoom, past the site's cache. It prints
// the median processor time of the worst zoom, as a ratio to the page of a record with two places and
// to the same view of a tenth of the places. Run it with -benchtime 1x -cpu 1.
func BenchmarkViews(b *testing.B) {
	b.Run("busan", func(b *testing.B) { measureViews(b, realSites(b)) })
	b.Run("generated", func(b *testing.B) { measureViews(b, generatedSites(testenv.Size(2_500, 250_000))) })
}

func worldWith(b *testing.B, sites []*declarationv1.Site) *world {
	w := newWorld(b)
	w.square()
	w.say(town+"/use/2", declaration.Publish, video("P30D"))
	w.sayPlaces(town+"/dep/2", sites, "use/2")
	w.endDay()
	return w
}

// askedPath is a path of a world's site.
type askedPath struct {
	w    *world
	path string
}

// costsOf returns the median milliseconds of processor time of each request. They take turns, so a
// busy machine slows them all alike.
func costsOf(rounds int, requests ...askedPath) (costs []float64) {
	times := make([][]time.Duration, len(requests))
	for range rounds {
		for i, r := range requests {
			clear(r.w.site.responses.values)
			start := processorTime()
			r.w.get(r.path, ok, "Accept-Encoding", "gzip")
			times[i] = append(times[i], processorTime()-start)
		}
	}
	for _, all := range times {
		slices.Sort(all)
		costs = append(costs, all[rounds/2].Seconds()*1000)
	}
	return costs
}

func measureViews(b *testing.B, sites []*declarationv1.Site) {
	var everyTenth []*declarationv1.Site
	for ten := range slices.Chunk(sites, 10) {
		everyTenth = append(everyTenth, ten[0])
	}
	all, tenth := worldWith(b, sites), worldWith(b, everyTenth)
	byZoom := map[string][]float64{}
	for zoom := range 21 {
		pixel := 360 / (512 * math.Exp2(float64(zoom)))
		screen := geo.Box{West: busan.Longitude, South: busan.Latitude, East: busan.Longitude, North: busan.Latitude}.Grown(640*pixel, 400*pixel*math.Cos(busan.Latitude*math.Pi/180))
		view := fmt.Sprintf("/en/map.geojson?city=%s&bbox=%s&zoom=%d", town, screen, zoom)
		table := fmt.Sprintf("/en/map?city=%s&bbox=%s", town, screen)
		ms := costsOf(11*b.N, askedPath{all, "/en" + cameras}, askedPath{all, view}, askedPath{all, table}, askedPath{tenth, view}, askedPath{tenth, table})
		for unit, figure := range map[string]float64{
			"view-ms":      ms[1],
			"view/record":  ms[1] / ms[0],
			"view/tenth":   ms[1] / ms[3],
			"table/record": ms[2] / ms[0],
			"table/tenth":  ms[2] / ms[4],
			"bytes":        float64(all.get(view, ok).Body.Len()),
		} {
			byZoom[unit] = append(byZoom[unit], figure)
		}
	}
	b.ReportMetric(0, "ns/op")
	for _, unit := range slices.Sorted(maps.Keys(byZoom)) {
		b.Logf("%s by zoom: %.1f", unit, byZoom[unit])
		b.ReportMetric(slices.Max(byZoom[unit]), unit)
	}
}

func realSites(b *testing.B) (sites []*declarationv1.Site) {
	const address, latitude, longitude = 2, 11, 12 // columns
	f, err := os.Open(testenv.Shared(b, "busan-cameras/cctv.csv"))
	if err != nil {
		b.Fatal(err)
	}
	defer f.Close()
	rows, err := csv.NewReader(f).ReadAll()
	if err != nil {
		b.Fatal(err)
	}
	for _, row := range rows[1:] {
		s := &declarationv1.Site{Id: &row[0]}
		if row[address] != "" {
			s.Label = &row[address]
		}
		north, errNorth := strconv.ParseFloat(row[latitude], 64)
		east, errEast := strconv.ParseFloat(row[longitude], 64)
		if errNorth != nil || errEast != nil {
			b.Fatalf("row %s has no position", row[0])
		}
		s.Point = pointAt(north, east)
		sites = append(sites, s)
	}
	return sites
}

// generatedSites returns a city that thins out from its centre, with its rows in no order.
func generatedSites(n int) (sites []*declarationv1.Site) {
	random := rand.New(rand.NewPCG(1, 1))
	for i := range n {
		sites = append(sites, &declarationv1.Site{
			Label:     new(fmt.Sprint("Road ", i/50, " pole ", i%50)),
			Point:     pointAt(busan.Latitude+random.NormFloat64()/20, busan.Longitude+random.NormFloat64()/20),
			Direction: new(uint32(random.IntN(360))),
		})
	}
	return sites
}
