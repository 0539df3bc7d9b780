package describe

import (
	"context"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/serve/geo"
)

// DrawMembers returns the map for the template "members-map". It finds each member's position: the
// one that it has declared, or else the middle of its places. named gives a member's name, link
// and note.
//
// It returns nil if fewer than half of them have a position, because the map would then hide most.
func DrawMembers(ctx context.Context, rd *Reader, ids []string, named func(id string) geo.Member) (*geo.MembersMap, error) {
	counts, err := rd.View.SitesByCity(ctx, index.Query{})
	if err != nil {
		return nil, err
	}
	placed := 0
	for _, id := range ids {
		if rd.Members[id].Member.GetLocation() != nil || index.CountOf(counts, id) > 0 && rd.Member(id).Governs() {
			placed++
		}
	}
	if 2*placed < len(ids) {
		return nil, nil
	}

	members := make([]geo.Member, len(ids))
	for i, id := range ids {
		members[i] = named(id)
		if members[i].At, err = positionOf(ctx, rd, id); err != nil {
			return nil, err
		}
	}
	return geo.DrawMembers(rd.Language, members), nil
}

// positionOf returns where a member lies, or nil.
func positionOf(ctx context.Context, rd *Reader, id string) (*geo.Point, error) {
	if declared := rd.Members[id].Member.GetLocation(); declared != nil {
		return new(geo.PointOf(declared)), nil
	}

	if !rd.Member(id).Governs() { // An observer lists the places of other cities.
		return nil, nil
	}
	sites, err := rd.View.Sites(ctx, index.Query{Filter: map[string][]string{"city": {id}}})
	if err != nil || sites.Len() == 0 {
		return nil, err
	}
	return new(geo.Middle(sites)), nil
}
