package describe

import (
	"cmp"
	"context"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/geo"
)

// DrawMembers returns the map for the template "members-map". It finds each member's position: the
// one that it has declared, or else the middle of its places. link gives a member's name and address.
// note gives the words under that name, and may be nil.
//
// It returns nil if fewer than half of them have a position, because the map would then hide most.
func DrawMembers(ctx context.Context, rd *Reader, ids []string, link func(id string) words.Link, note func(id string) words.Phrase) (*geo.MembersMap, error) {
	members := make([]geo.Member, len(ids))
	placed := 0
	for i, id := range ids {
		at, err := positionOf(ctx, rd, id)
		if err != nil {
			return nil, err
		}
		if at == nil {
			continue
		}

		members[i].At = at
		placed++
		if note != nil && placed <= geo.MostNames {
			members[i].Note = note(id)
		}
	}
	if 2*placed < len(ids) {
		return nil, nil
	}

	for i, id := range ids {
		members[i].Link = link(id)
	}
	return geo.DrawMembers(rd.Language, members), nil
}

// positionOf returns where a member lies, or nil. It looks at the member's places again only when its log has changed.
func positionOf(ctx context.Context, rd *Reader, id string) (*geo.Point, error) {
	city := rd.Members[id]
	if declared := city.Member.GetLocation(); declared != nil {
		return new(geo.PointOf(declared)), nil
	}
	if !(Member{City: city}).Governs() { // An observer lists the places of other cities.
		return nil, nil
	}

	var err error
	middle := index.InLog(ctx, rd.View, id, "middle of the places", func(ctx context.Context, city string) []geo.Point {
		var sites index.SiteSet
		sites, err = rd.View.Sites(ctx, index.Query{Filter: map[string][]string{"city": {city}}})
		if err != nil || sites.Len() == 0 {
			return nil
		}
		return []geo.Point{geo.Middle(sites)}
	})
	if middle == nil {
		return nil, cmp.Or(err, ctx.Err())
	}
	return new(middle[0]), nil
}
