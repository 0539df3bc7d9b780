package web

import (
	"context"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// sitesIn returns the fetcher of a set's sites. It takes a whole part at once, because finding the
// start of one costs as much as the rest.
func sitesIn(part listing.Part, sites index.SiteSet) listing.Fetcher[index.Site] {
	return func(cursor *paging.Cursor, offset, limit int) ([]index.Site, int, error) {
		if !part.IsWhole {
			limit = part.Size
		}
		head, total, err := paging.Head(cursor, offset+limit, func(n int) ([]index.Site, int, error) { return sites.Slice(0, n), sites.Len(), nil })
		return paging.Take(cursor, head, offset, limit, index.Site.RowKey), total, err
	}
}

// newestSites returns the fetcher of a feed of sites. tell gives an item for each site.
func newestSites(ctx context.Context, view *index.View, sites []index.Site, tell func([]index.Site) ([]listing.Item, error)) (listing.Fetcher[listing.Item], error) {
	all, err := view.NewestFirst(ctx, sites)
	return listing.Told(listing.InMemory(all, index.DatedSite.RowKey), func(dated []index.DatedSite) ([]listing.Item, error) {
		some := make([]index.Site, len(dated))
		for i, s := range dated {
			some[i] = s.Site
		}
		items, err := tell(some)
		for i := range items {
			items[i].Updated = dated[i].Since
		}
		return items, err
	}), err
}
