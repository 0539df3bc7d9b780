package web

import (
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"testing"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/places"
	"github.com/cityproof/cityproof/internal/register/words"
)

func TestPagesCountDifferentLocations(t *testing.T) {
	rng, w := rand.New(rand.NewPCG(1, 2)), newWorld(t)
	where := func(sites []*declarationv1.Site, keep func(*declarationv1.Site) bool) int {
		return declaration.CountPlaces(slices.DeleteFunc(slices.Clone(sites), func(s *declarationv1.Site) bool { return !keep(s) }))
	}
	var lists [][]*declarationv1.Site
	for n, size := range []int{12, 40, 2500} { // The last one takes several attachments.
		var sites []*declarationv1.Site
		for i := range size {
			pole := rng.Int32N(min(int32(size/3), 60))
			s := &declarationv1.Site{Id: new(fmt.Sprint("C-", i)), Label: new(fmt.Sprint([]string{"Alder", "Birch"}[pole%2], " Road ", pole))}
			if pole%5 > 0 {
				s.Point = &declarationv1.Point{LatitudeE7: new(52e7 + pole*1e5), LongitudeE7: new(int32(5e7))}
			}
			sites = append(sites, s)
		}
		d := &draft.Draft{Body: &declarationv1.Body{Record: &declarationv1.Body_Deployment{Deployment: &declarationv1.Deployment{}}}}
		files, err := places.Put(d, "cameras", sites)
		if err != nil {
			t.Fatal(err)
		}
		w.state(fmt.Sprint(town, "/dep/", n+1), declaration.Publish, d.Body)
		for _, f := range files {
			w.Logs[town].Files[sha256.Sum256(f.Content)] = f.Content
		}
		lists = append(lists, sites)
	}
	w.endDay()
	say := func(n int) string { return words.English().Say("pages.map.places", "n", n).String() }
	isBirch := func(s *declarationv1.Site) bool { return s.GetLabel()[0] == 'B' }
	for n, sites := range lists {
		record, all := fmt.Sprint("/en/records/", town, "/dep/", n+1), say(declaration.CountPlaces(sites))
		w.get(record, http.StatusOK).says(all)
		w.get(record+"/places", http.StatusOK).says(all, " of "+words.English().Number(len(sites))+" rows")
		w.get(record+"/places?q=Birch", http.StatusOK).says(say(where(sites, isBirch)) + " with devices at")
		w.get(record+"/places.json", http.StatusOK).says(fmt.Sprint(`"total":`, len(sites)))
	}
	all := slices.Concat(lists...)
	located := where(all, func(s *declarationv1.Site) bool { return s.Point != nil })
	south := where(all, func(s *declarationv1.Site) bool { return s.Point != nil && s.GetPoint().GetLatitudeE7() < 52.205e7 })
	w.get("/en/map", http.StatusOK).says("lists "+say(located), fmt.Sprint("can be identified: ", located))
	w.get("/en/map?bbox=4,51,6,52.205", http.StatusOK).says("lists "+say(south), fmt.Sprint("outside this view: ", located-south))
}

func TestAnEndThatHasPassedStandsBesideTheStart(t *testing.T) {
	w := newWorld(t)
	dep := &declarationv1.Deployment{StartsOn: new("2021-03-10"), EndsOn: new("2022-06-13")}
	w.state(town+"/dep/1", declaration.Publish, &declarationv1.Body{Record: &declarationv1.Body_Deployment{Deployment: dep}})
	w.endDay()
	w.get("/en/records/"+town+"/dep/1", http.StatusOK).says("10 March 2021End13 June 2022")
}
