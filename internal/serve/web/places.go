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

// fetchPlaces returns a part of a revision's places, or of those that a text names.
func fetchPlaces(ctx context.Context, rd *describe.Reader, part listing.Part, r *index.Record, text string) ([]index.Place, *listing.List, error) {
	revision := []string{"revision", strconv.Itoa(int(r.Revision))}
	if text == "" {
		return listing.Fetch(part, func(_ *paging.Cursor, offset, limit int) ([]index.Place, int, error) {
			some, err := rd.View.Places(ctx, r, offset, limit)
			return some, r.Sites.Held, err
		}, revision...)
	}
	sites, err := rd.View.LabelledOf(ctx, r, text)
	if err != nil {
		return nil, nil, err
	}
	shown, l, err := listing.Take(part, sites, index.Site.RowKey, revision...)
	if err != nil {
		return nil, nil, err
	}
	places, err := rd.View.Describe(ctx, shown)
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
	places, l, err := fetchPlaces(ctx, rd, part, r, text)
	if err != nil {
		return nil, err
	}
	data, details := &placesPage{Lacking: r.Sites.Lacking}, describe.ReadPlaceDetails(r, files)
	if part.Format == "" {
		if data.Table, err = describe.TableOfPlaces(ctx, rd, r, places, details); err != nil {
			return nil, err
		}
	}
	lede, err := placesLede(ctx, rd, r, text)
	if err != nil {
		return nil, err
	}
	to := describe.RecordLink(rd, r)
	l.Columns = []string{"record", "place", "latitude", "longitude", "precision", "mobile", "units", "site_id", "direction",
		"address", "lot_address", "purpose", "pixels", "view", "kept_for", "installed_on", "contact", "as_of"}
	heads, shared := slices.Clone(details.Heads), []any{}
	for _, c := range details.Shared {
		heads, shared = append(heads, c.Head), append(shared, c.Value)
	}
	l.Later = detailColumns(heads)
	for _, p := range places {
		row := describe.PlaceRowOf(rd.Language, p)
		cells := []any{r.Key(), p.Label, listing.Optional(p.Latitude), listing.Optional(p.Longitude),
			p.Precision, p.Mobile, listing.Optional(p.Units), p.ID, listing.Optional(p.Direction),
			p.Address, p.LotAddress, p.Purpose, listing.Optional(p.Pixels), p.View, p.KeptFor, p.InstalledOn, p.Contact, p.AsOf}
		for _, cell := range details.Of(p) {
			cells = append(cells, cell)
		}
		l.Items = append(l.Items, listing.Item{
			ID: fmt.Sprintln(r.Key(), p.ID, p.Label, row.Position), Link: to, Updated: r.KnownAt,
			Summary: words.Join(" · ", words.Own(p.Label, ""), words.Plain(row.Position)), Cells: append(cells, shared...),
		})
	}
	return &page{
		Template: "places",
		Title:    rd.Say("pages.places.title", "record", rd.Quote(describe.RecordName(rd.Language, r))),
		Lede:     lede,
		Crumbs:   append(recordCrumbs(rd, r), to),
		List:     l,
		Data:     data,
	}, nil
}
