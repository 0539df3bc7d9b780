package web

import (
	"context"
	"fmt"
	"slices"
	"strconv"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/register/words"
)

const placesPattern = "/records/*/*/*/places"

// where is what a record's page says of its places.
type where struct {
	Counts   words.Phrase // of places and of devices
	All      string       // the address of the list of all places
	Lacking  bool         // a list can't be read here
	Map      *drawing
	Unmapped words.Phrase // the places that have only a name
	First    []placeRow   // the first places, if they say more than a map shows
}

// placeRow is one place in a list.
type placeRow struct {
	Label, Position string
	Facts           words.Phrase // its devices, id, direction and details
}

func (v *visit) placeRow(p index.Place) placeRow {
	row := placeRow{Label: p.Label}
	if p.Latitude != nil && p.Longitude != nil {
		row.Position = onEarth(*p.Latitude, *p.Longitude).String()
	}
	var facts []words.Phrase
	if p.Units != nil {
		facts = append(facts, v.Say("pages.places.devices", "n", *p.Units))
	}
	if p.ID != "" {
		facts = append(facts, v.Say("pages.pair", "name", v.Text("field.id"), "value", words.Own(p.ID, "")))
	}
	if p.Direction != nil {
		facts = append(facts, v.Say("pages.places.direction", "degrees", *p.Direction))
	}
	row.Facts = join(" · ", append(facts, v.placeDetails(p)...)...)
	return row
}

// placeDetails puts into words what a place's row says for a filing.
func (v *visit) placeDetails(p index.Place) (facts []words.Phrase) {
	add := func(field, said string, value words.Phrase) {
		if said != "" && said != p.Label {
			facts = append(facts, v.Say("pages.pair", "name", v.Text("field."+field), "value", value))
		}
	}
	add("address", p.Address, words.Own(p.Address, ""))
	add("lot_address", p.LotAddress, words.Own(p.LotAddress, ""))
	add("purpose", p.Purpose, words.Own(p.Purpose, ""))
	if p.Pixels != nil {
		add("pixels", strconv.Itoa(*p.Pixels), words.Plain(v.Number(*p.Pixels)))
	}
	add("view", p.View, words.Own(p.View, ""))
	add("kept_for", p.KeptFor, words.Plain(v.Duration(p.KeptFor)))
	add("installed_on", p.InstalledOn, words.Plain(v.Date(p.InstalledOn)))
	add("contact", p.Contact, words.Own(p.Contact, ""))
	add("as_of", p.AsOf, words.Plain(v.Date(p.AsOf)))
	return facts
}

// said returns a value as the cell of a list.
func said[T any](value *T) any {
	if value == nil {
		return nil
	}
	return *value
}

// siteCounts tells a deployment's places and its devices, which are two numbers: a pole may carry
// several cameras.
func (v *visit) siteCounts(r *index.Record) words.Phrase {
	var counts []words.Phrase
	if r.Sites.Places > 0 {
		counts = append(counts, v.Say("pages.map.places", "n", r.Sites.Places))
	}
	if d := r.Body.GetDeployment(); d != nil && d.Units != nil {
		counts = append(counts, v.Say("pages.places.devices", "n", d.GetUnits()))
	} else if r.Sites.Devices > 0 {
		counts = append(counts, v.Say("pages.places.devices", "n", r.Sites.Devices))
	}
	return join(" · ", counts...)
}

// placesAddress returns the address of the list of a revision's places.
func (v *visit) placesAddress(r *index.Record) string {
	return v.Link("/records/"+r.Key()+"/places", "revision", strconv.Itoa(int(r.Revision)))
}

func (v *visit) addWhere(ctx context.Context, p *recordPage) (err error) {
	p.Where, err = v.where(ctx, p.summary)
	return err
}

// where returns what a record says of its places, or nil if it names none.
func (v *visit) where(ctx context.Context, r *summary) (*where, error) {
	const mostNames, mostRows = 12, 5
	if r.Sites.Places == 0 && !r.Sites.Lacking {
		return nil, nil
	}
	w := &where{Counts: v.siteCounts(r.Record), Lacking: r.Sites.Lacking && !v.unsigned}
	if r.Sites.Held > mostRows && !v.unsigned {
		w.All = v.placesAddress(r.Record)
	}
	sites, err := v.view.SitesOf(ctx, r.Record)
	if err != nil {
		return nil, err
	}
	params := []string{"record", r.Key(), "around", "all"}
	if v.query.Has("revision") {
		params = append(params, "revision", strconv.Itoa(int(r.Revision)))
	}
	if w.Map, err = v.drawAll(ctx, sites, params...); err != nil {
		return nil, err
	}
	labels, err := v.view.Unlocated(ctx, r.Record, mostNames)
	if err != nil {
		return nil, err
	}
	var names []words.Phrase
	for _, label := range labels {
		names = append(names, words.Own(label, r.Body.GetLanguage()))
	}
	if more := r.Sites.Held - r.Sites.Located - len(names); more > 0 && len(names) == mostNames {
		names = append(names, v.Say("pages.more", "n", more))
	}
	if names != nil {
		w.Unmapped = v.List(names...)
	}
	places, err := v.view.Places(ctx, r.Record, 0, mostRows)
	for _, p := range places {
		w.First = append(w.First, v.placeRow(p))
	}
	if !slices.ContainsFunc(w.First, func(row placeRow) bool { return row.Facts != nil }) {
		w.First = nil
	}
	return w, err
}

type placesPage struct {
	Lacking bool
	Rows    []placeRow
}

// pageOfPlaces returns a part of a revision's places, or of those that the parameter "q" names.
func (v *visit) pageOfPlaces(ctx context.Context, r *index.Record) ([]index.Place, *list, error) {
	revision := []string{"revision", strconv.Itoa(int(r.Revision))}
	if v.Param("q") == "" {
		return paginate(v, func(_ *paging.Cursor, offset, limit int) ([]index.Place, int, error) {
			some, err := v.view.Places(ctx, r, offset, limit)
			return some, r.Sites.Held, err
		}, revision...)
	}
	sites, err := v.view.LabelledOf(ctx, r, v.Param("q"))
	if err != nil {
		return nil, nil, err
	}
	shown, l, err := paginateSlice(v, sites, index.Site.RowKey, revision...)
	if err != nil {
		return nil, nil, err
	}
	places, err := v.view.Describe(ctx, shown)
	return places, l, err
}

// recordPlaces lists all places of a revision. Unlike the map, it has those without a position too.
func (v *visit) recordPlaces(ctx context.Context) (*page, error) {
	newest, err := v.namedRecord(ctx)
	if err != nil {
		return nil, err
	}
	r, err := v.namedRevision(ctx, newest)
	if err != nil {
		return nil, err
	}
	if r.Sites.Places == 0 && !r.Sites.Lacking {
		return nil, v.notFound("pages.error.address")
	}
	places, l, err := v.pageOfPlaces(ctx, r)
	if err != nil {
		return nil, err
	}
	data := &placesPage{Lacking: r.Sites.Lacking}
	lede := join(" · ", v.siteCounts(r), v.Say("pages.version", "version", r.Revision))
	if text := v.Param("q"); text != "" {
		lede = v.Say("pages.map.at", "n", l.Total, "text", v.Quote(words.Own(text, "")))
	}
	to := v.recordLink(r)
	l.columns = []string{"record", "place", "latitude", "longitude", "precision", "mobile", "units", "site_id", "direction",
		"address", "lot_address", "purpose", "pixels", "view", "kept_for", "installed_on", "contact", "as_of"}
	for _, p := range places {
		row := v.placeRow(p)
		data.Rows = append(data.Rows, row)
		l.items = append(l.items, item{
			id: fmt.Sprintln(r.Key(), p.ID, p.Label, row.Position), link: to, updated: r.KnownAt, summary: join(" · ", words.Own(p.Label, ""), words.Plain(row.Position)),
			cells: []any{r.Key(), p.Label, said(p.Latitude), said(p.Longitude), p.Precision, p.Mobile, said(p.Units), p.ID, said(p.Direction),
				p.Address, p.LotAddress, p.Purpose, said(p.Pixels), p.View, p.KeptFor, p.InstalledOn, p.Contact, p.AsOf},
		})
	}
	return &page{
		Template: "places",
		Title:    v.Say("pages.places.title", "record", v.Quote(v.recordName(r))),
		Lede:     lede,
		Crumbs:   append(v.recordCrumbs(r), to),
		List:     l,
		Data:     data,
	}, nil
}
