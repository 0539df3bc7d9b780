package describe

import (
	"context"
	"strconv"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/geo"
)

// where is what a record's page says of its places.
type where struct {
	Counts   words.Phrase // of places and of devices
	Lacking  bool         // a list can't be read here
	Map      *geo.Drawing
	Unmapped words.Phrase // the places that have only a name
}

// PlaceRow is one place in a list.
type PlaceRow struct {
	Label, Position string
	Facts           words.Phrase // its devices, id, direction and details
}

// PlaceRowOf puts a place into words.
func PlaceRowOf(l *words.Language, p index.Place) PlaceRow {
	row := PlaceRow{Label: p.Label}
	if p.Latitude != nil && p.Longitude != nil {
		row.Position = geo.OnEarth(*p.Latitude, *p.Longitude).String()
	}
	var facts []words.Phrase
	if p.Units != nil {
		facts = append(facts, l.Say("pages.places.devices", "n", *p.Units))
	}
	if p.ID != "" {
		facts = append(facts, l.Say("pages.pair", "name", l.Text("field.id"), "value", words.Own(p.ID, "")))
	}
	if p.Direction != nil {
		facts = append(facts, l.Say("pages.places.direction", "degrees", *p.Direction))
	}
	row.Facts = words.Join(" · ", append(facts, placeDetails(l, p)...)...)
	return row
}

// placeDetails puts into words what a place's row says for a filing.
func placeDetails(l *words.Language, p index.Place) (facts []words.Phrase) {
	add := func(field, said string, value words.Phrase) {
		if said != "" && said != p.Label {
			facts = append(facts, l.Say("pages.pair", "name", l.Text("field."+field), "value", value))
		}
	}
	add("address", p.Address, words.Own(p.Address, ""))
	add("lot_address", p.LotAddress, words.Own(p.LotAddress, ""))
	add("purpose", p.Purpose, l.Purposes(words.Own(p.Purpose, "")))
	if p.Pixels != nil {
		add("pixels", strconv.Itoa(*p.Pixels), words.Plain(l.Number(*p.Pixels)))
	}
	add("view", p.View, words.Own(p.View, ""))
	add("kept_for", p.KeptFor, words.Plain(l.Duration(p.KeptFor)))
	add("installed_on", p.InstalledOn, words.Plain(l.Date(p.InstalledOn)))
	add("contact", p.Contact, words.Own(p.Contact, ""))
	add("as_of", p.AsOf, words.Plain(l.Date(p.AsOf)))
	return facts
}

// SiteCounts tells a deployment's places and its devices, which are two numbers: a pole may carry
// several cameras. places is what View.CountPlaces gives.
func SiteCounts(l *words.Language, r *index.Record, places int) words.Phrase {
	var counts []words.Phrase
	if places > 0 {
		counts = append(counts, l.Say("pages.map.places", "n", places))
	}
	if d := r.Body.GetDeployment(); d != nil && d.Units != nil {
		counts = append(counts, l.Say("pages.places.devices", "n", d.GetUnits()))
	} else if r.Sites.Devices > 0 {
		counts = append(counts, l.Say("pages.places.devices", "n", r.Sites.Devices))
	}
	return words.Join(" · ", counts...)
}

// PlacesAddress returns the address of the list of a revision's places.
func PlacesAddress(rd *Reader, r *index.Record) string {
	return rd.Link("/records/"+r.Key()+"/places", "revision", strconv.Itoa(int(r.Revision)))
}

// whereOf returns what a record says of its places, or nil if it names none. If pinned is set, the
// links to the map name the revision.
func whereOf(ctx context.Context, rd *Reader, r *Summary, pinned bool) (*where, error) {
	const mostNames = 12
	if r.Sites.All == 0 && !r.Sites.Lacking {
		return nil, nil
	}
	places, err := rd.View.CountPlaces(ctx, r.Record)
	if err != nil {
		return nil, err
	}
	w := &where{Counts: SiteCounts(rd.Language, r.Record, places), Lacking: r.Sites.Lacking && !rd.unsigned}
	sites, err := rd.View.SitesOf(ctx, r.Record)
	if err != nil {
		return nil, err
	}
	params := []string{"record", r.Key(), "around", "all"}
	if pinned {
		params = append(params, "revision", strconv.Itoa(int(r.Revision)))
	}
	if w.Map, err = DrawAll(ctx, rd, sites, params...); err != nil {
		return nil, err
	}
	labels, err := rd.View.Unlocated(ctx, r.Record, mostNames)
	if err != nil {
		return nil, err
	}
	var names []words.Phrase
	for _, label := range labels {
		names = append(names, words.Own(label, r.Body.GetLanguage()))
	}
	if more := places - geo.Places(rd.View, sites).Len() - len(names); more > 0 && len(names) == mostNames {
		names = append(names, rd.Say("pages.more", "n", more))
	}
	if names != nil {
		w.Unmapped = rd.List(names...)
	}
	return w, nil
}

// DrawAll draws all sites with their names. params are those with which /map has them too.
func DrawAll(ctx context.Context, rd *Reader, sites index.SiteSet, params ...string) (*geo.Drawing, error) {
	d, err := geo.Draw(ctx, rd.Language, rd.View, sites, geo.Places(rd.View, sites), geo.Box{})
	if d == nil {
		return nil, err
	}
	d.View = viewOf(rd, sites, params...)
	return d, geo.AddLabels(ctx, rd.View, d, sites)
}

// viewOf returns the view of the sites that /map has with some parameters.
func viewOf(rd *Reader, sites index.SiteSet, params ...string) geo.StreetView {
	if rd.unsigned {
		return geo.StreetView{}
	}
	return geo.StreetView{Box: geo.FirstView(sites), GeoJSON: rd.Link("/map.geojson", params...), Page: rd.Link("/map", params...)}
}
