package web

import (
	"context"
	"errors"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/geo"
)

func (v *visit) siteMap(ctx context.Context) (*page, error) {
	view, hasBox := geo.ParseBox(v.Param("bbox"))
	if v.query.Has("bbox") && !hasBox {
		return nil, v.badValue("bbox", v.Param("bbox"))
	}
	zoom, err := v.zoom()
	if err != nil {
		return nil, err
	}
	m, err := v.mapSelection(ctx, view)
	if err != nil {
		return nil, err
	}
	if v.format == "" && !m.IsChosen() {
		if p, err := membersMapPage(ctx, v.Reader, v.part(), m.Query, v.Register.City); p != nil || err != nil {
			return p, err
		}
	}

	if v.format == "" {
		err = m.Choose(ctx, v.View, v.Register.City)
	} else {
		err = m.ChooseAll(ctx, v.View, v.Register.City)
	}
	if err != nil {
		return nil, err
	}
	if m.IsPartial {
		v.cut = v.Say("pages.map.partial")
	}
	if v.format == "" && m.Record == "" && len(m.Cities) > 1 && !v.Archived { // Without a city, a file has all members.
		v.pinned = []string{"city", m.City}
	}
	if v.format == ".geojson" && v.query.Has("zoom") {
		f, err := geo.ViewFeatures(m.InView(), view, zoom, func(f *geo.Features, alone []index.Site) error {
			return addPlaces(ctx, v.Reader, f, alone, v.Absolute)
		})
		return &page{Data: f}, err
	}
	if v.format == ".geojson" {
		return allFeatures(ctx, v.Reader, v.part(), m.InView())
	}
	return mapPageOf(ctx, v.Reader, v.part(), m, func(params ...string) string {
		return v.sameQuery("/map.geojson", slices.Concat(v.pinned, params)...)
	})
}

// mapSelection reads the parameters of /map. view is the box in them, or zero.
func (v *visit) mapSelection(ctx context.Context, view geo.Box) (*geo.Selection, error) {
	if v.query.Has("around") && v.Param("around") != "all" {
		return nil, v.badValue("around", v.Param("around"), "all")
	}
	if len(v.query["record"]) > 1 {
		return nil, v.badRequest("search.error.several", "name", "record")
	}
	q, err := v.recordQuery(nil)
	if err != nil {
		return nil, err
	}
	m := &geo.Selection{Query: q, Record: v.Param("record"), View: view, ShowsAll: v.query.Has("around")}
	if v.query.Has("record") || v.query.Has("revision") {
		m.OfRecord = func(q index.Query) (index.SiteSet, error) { return v.recordSites(ctx, q) }
	}
	return m, nil
}

// recordSites returns the sites of the record and revision in the address, if the record fits the query.
func (v *visit) recordSites(ctx context.Context, q index.Query) (none index.SiteSet, err error) {
	key := v.Param("record")
	if !describe.IsRecordKey(key) {
		return none, v.badValue("record", key)
	}
	revision, err := v.number("revision", -1)
	if err != nil {
		return none, err
	}
	r, err := v.View.Heading(ctx, key, revision)
	if errors.Is(err, index.ErrNotFound) {
		return none, v.notFound("pages.error.record", "record", words.Own(key, ""), "date", v.Date(v.Day))
	}
	if err != nil {
		return none, err
	}
	if q.Text != "" || len(q.Filter) > 1 || !slices.Contains(q.Filter["city"], r.City) {
		ids, err := v.View.IDs(ctx, q)
		if err != nil || !slices.Contains(ids, r.ID) {
			return none, err
		}
	}
	return v.View.SitesOf(ctx, r)
}
