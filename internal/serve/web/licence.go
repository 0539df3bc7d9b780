package web

import (
	"cmp"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/look"
)

// licence is somebody's statement of the terms on which a city's own records may be used.
type licence struct {
	uri string
	by  string // the member that states it
}

// licences holds the licence of each city whose site this process serves: one, or all of a pilot. Of
// any other city, none is known.
type licences struct{ byCity sync.Map }

func (ls *licences) add(l look.Look) {
	stated := licence{l.Licence, l.City}
	if l.Inherited.Licence != "" {
		stated.by = l.Host
	}
	ls.byCity.Store(l.City, stated)
}

// of returns the licence that all of some cities share, or the zero one.
func (ls *licences) of(cities ...string) (shared licence) {
	for i, city := range cities {
		stored, _ := ls.byCity.Load(city)
		next, _ := stored.(licence)
		if next.uri == "" || i > 0 && next.uri != shared.uri {
			return licence{}
		}
		shared = next
	}
	return shared
}

// ofFile returns the licence of a whole file with the records of some cities, or "" if it may hold
// anything else. No cities stand for all.
func (ls *licences) ofFile(cities []string, members map[string]index.City, copied []index.Register, compared index.Compared) string {
	if cities == nil {
		cities = slices.Collect(maps.Keys(members))
	}
	hasCopies := slices.ContainsFunc(copied, func(r index.Register) bool { return slices.Contains(cities, r.City) })
	if hasCopies || compared.OpenStreetMap {
		return ""
	}
	return ls.of(cities...).uri
}

// aboutCityPatterns are the lists whose parameter city names whom others' records are about.
var aboutCityPatterns = []string{"/findings", "/undeclared"}

// citiesShown returns the cities to whose records an address keeps, or nil if it may show any.
func citiesShown(v *visit) []string {
	if v.route == nil || slices.Contains(aboutCityPatterns, v.route.pattern) {
		return nil
	}
	if strings.HasPrefix(v.route.pattern, "/records/*") || strings.HasPrefix(v.route.pattern, "/cities/*") {
		return v.args[:1]
	}
	var cities []string
	for _, key := range slices.Concat(v.query["city"], v.query["record"]) {
		city, _, _ := strings.Cut(key, "/")
		cities = append(cities, city)
	}
	return cities
}

// addLicence names a licence in the header Link (RFC 8288), after any link to the next part.
func addLicence(h http.Header, uri string) {
	if uri != "" {
		h.Add("Link", "<"+uri+`>; rel="license"`)
	}
}

// WithLicence names the licence, if there is one for all, on the download of the whole register.
func (s *Site) WithLicence(download http.Handler) http.Handler {
	if s.opts.Look.Licence == "" {
		return download
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		ctx := r.Context()
		// Without an index the download fails too, and says why.
		_ = s.index.Read(ctx, "", func(view *index.View) error {
			members, noMembers := view.CitiesByID(ctx)
			copied, noRegisters := view.Registers(ctx)
			compared, err := view.Compared(ctx)
			if err := cmp.Or(noMembers, noRegisters, err); err != nil {
				return err
			}
			addLicence(w.Header(), s.licences.ofFile(nil, members, copied, compared))
			return nil
		})
		download.ServeHTTP(w, r)
	})
}

// statedLicence is a licence on a page.
type statedLicence struct {
	URI       string
	Statement words.Phrase // who states it, and for whose records
}

// Licence returns that of the cities which a page is about, or else of the city that serves it. It
// is nil if there is none, and on a copy of another register's record.
func (f frame) Licence() *statedLicence {
	if f.Template == "observed" || f.Observatory() {
		return nil
	}
	shown := citiesShown(f.visit)
	cities := shown
	if cities == nil {
		cities = []string{f.site.opts.Look.City}
	}
	l := f.site.licences.of(cities...)
	if _, isMember := f.Members[l.by]; l.uri == "" || !isMember { // A follower has no records of its own.
		return nil
	}
	by := f.CityName(l.by)
	runsTowns := f.Members[l.by].Secretariat && (f.Pilot() || f.GrownNotice() != nil)
	if runsTowns && shown == nil {
		return &statedLicence{l.uri, f.Say("operator.licence.cities", "name", by)}
	}
	var names []words.Phrase
	for _, city := range cities {
		if f.site.licences.of(city) != l { // Another member states it.
			return nil
		}
		names = append(names, f.CityName(city))
	}
	return &statedLicence{l.uri, f.Say("operator.licence.city", "name", by, "city", f.Language.List(names...))}
}
