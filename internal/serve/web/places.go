package web

import (
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"strconv"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

const placesPattern = "/records/*/*/*/places"

type placesPage struct {
	Lacking bool
	Table   *describe.PlaceTable
}

// filesOf returns the reader of a member's attachments, or nil if the site has none.
func (s *Site) filesOf(member string) declaration.Getter {
	if s.opts.Attachments == nil {
		return nil
	}
	return func(sum [sha256.Size]byte) ([]byte, error) { return s.opts.Attachments(member, sum) }
}

// detailColumns names the further columns of a city's list in a file. The prefix keeps them apart from ours.
func detailColumns(heads []string) (columns []string) {
	for i, head := range heads {
		name := "list: " + head
		for slices.Contains(columns, name) {
			name += " " + strconv.Itoa(i+1)
		}
		columns = append(columns, name)
	}
	return columns
}

// placesFetcher returns the fetcher of a revision's places, or of those that a text names.
func placesFetcher(ctx context.Context, view *index.View, format string, r *index.Record, text string, tell func([]index.Place) ([]listing.Item, error)) (_ listing.Fetcher[listing.Item], err error) {
	var sites []index.Site
	switch {
	case text != "":
		sites, err = view.LabelledOf(ctx, r, text)
	case format == ".atom":
		sites, err = view.AllSitesOf(ctx, r)
	default:
		return listing.Told(func(_ *paging.Cursor, offset, limit int) ([]index.Place, int, error) {
			some, err := view.Places(ctx, r, offset, limit)
			return some, r.Sites.Held, err
		}, tell), nil
	}
	if err != nil {
		return nil, err
	}
	tellSites := func(some []index.Site) ([]listing.Item, error) {
		places, err := view.Describe(ctx, some)
		if err != nil {
			return nil, err
		}
		return tell(places)
	}
	if format == ".atom" {
		return newestSites(ctx, view, sites, tellSites)
	}
	return listing.Told(listing.InMemory(sites, index.Site.RowKey), tellSites), nil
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
	if r.Sites.All == 0 && !r.Sites.Lacking {
		return nil, v.notFound("pages.error.address")
	}
	return placesPageOf(ctx, v.Reader, v.part(), r, v.Param("q"), v.site.filesOf(r.City))
}

// placesLede counts a revision's places, or those that a text names.
func placesLede(ctx context.Context, rd *describe.Reader, r *index.Record, text string) (words.Phrase, error) {
	if text == "" {
		n, err := rd.View.CountPlaces(ctx, r)
		return words.Join(" · ", describe.SiteCounts(rd.Language, r, n), rd.Say("pages.version", "version", r.Revision)), err
	}
	sites, err := rd.View.LabelledOf(ctx, r, text)
	if err != nil {
		return nil, err
	}
	sites, err = rd.View.OnePerPlace(ctx, sites)
	return rd.Say("pages.map.at", "n", len(sites), "text", rd.Quote(words.Own(text, ""))), err
}

func placesPageOf(ctx context.Context, rd *describe.Reader, part listing.Part, r *index.Record, text string, files declaration.Getter) (*page, error) {
	data, details, to := &placesPage{Lacking: r.Sites.Lacking}, describe.ReadPlaceDetails(r, files), describe.RecordLink(rd, r)
	heads, shared := slices.Clone(details.Heads), []any{}
	for _, c := range details.Shared {
		heads, shared = append(heads, c.Head), append(shared, c.Value)
	}
	var places []index.Place
	fetch, err := placesFetcher(ctx, rd.View, part.Format, r, text, func(some []index.Place) (items []listing.Item, _ error) {
		places = some // A page takes one call.
		for _, p := range some {
			it := placeItem(rd.Language, r, to, p)
			for _, cell := range details.Of(p) {
				it.Cells = append(it.Cells, cell)
			}
			it.Cells = append(it.Cells, shared...)
			items = append(items, it)
		}
		return items, nil
	})
	if err != nil {
		return nil, err
	}
	items, l, err := listing.Rows(part, fetch, "revision", strconv.Itoa(int(r.Revision)))
	if err != nil {
		return nil, err
	}
	if part.Format == "" {
		if data.Table, err = describe.TableOfPlaces(ctx, rd, r, places, details); err != nil {
			return nil, err
		}
	}
	lede, err := placesLede(ctx, rd, r, text)
	if err != nil {
		return nil, err
	}
	l.Columns = []string{"record", "place", "latitude", "longitude", "precision", "mobile", "units", "site_id", "direction",
		"address", "lot_address", "purpose", "pixels", "view", "kept_for", "installed_on", "contact", "as_of"}
	l.Later, l.Items = detailColumns(heads), items
	return &page{
		Template: "places",
		Title:    rd.Say("pages.places.title", "record", rd.Quote(describe.RecordName(rd.Language, r))),
		Lede:     lede,
		Crumbs:   append(recordCrumbs(rd, r), to),
		List:     l,
		Data:     data,
	}, nil
}

// placeItem returns a place of a record as a row of a file, without the further columns of the city's list.
func placeItem(l *words.Language, r *index.Record, to words.Link, p index.Place) listing.Item {
	position := describe.PlaceRowOf(l, p).Position
	return listing.Item{
		ID: fmt.Sprintln(r.Key(), p.ID, p.Label, position), Link: to, Summary: words.Join(" · ", words.Own(p.Label, ""), words.Plain(position)),
		Cells: []any{r.Key(), p.Label, listing.Optional(p.Latitude), listing.Optional(p.Longitude),
			p.Precision, p.Mobile, listing.Optional(p.Units), p.ID, listing.Optional(p.Direction),
			p.Address, p.LotAddress, p.Purpose, listing.Optional(p.Pixels), p.View, p.KeptFor, p.InstalledOn, p.Contact, p.AsOf},
	}
}
