package describe

import (
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// Group is the members of some regions and sizes. The zero value has all members.
type Group struct {
	Regions, Sizes []string
	Members        map[string]bool // by id; nil if there is neither a region nor a size
	Unknown        []string        // the cities that are left out only because their region or size is unknown
}

// Has reports whether the member with an id is in the group.
func (g *Group) Has(id string) bool { return g.Members == nil || g.Members[id] }

// The least numbers of inhabitants of a medium and of a large member.
const (
	mediumFrom = 100_000
	largeFrom  = 1_000_000
)

// Sizes are the values of the filter size, as addresses and files spell them.
var Sizes = []string{"SMALL", "MEDIUM", "LARGE", index.NotSaid}

// RegionOf returns the region of a member or another organisation, or "".
func RegionOf(rd *Reader, id string) string { return rd.OrganisationWith(id).Region }

// RegionName names a region, or says for "" that it is unknown.
func RegionName(rd *Reader, region string) words.Phrase {
	if region == "" {
		return rd.Say("chart.lacking.region")
	}
	return FacetValue(rd, "region", region)
}

// SizeOf returns one of Sizes, by the inhabitants that a member gives in its record about itself.
func SizeOf(rd *Reader, id string) string {
	switch n := rd.Members[id].Member.GetPopulation().GetCount(); {
	case n == 0:
		return index.NotSaid
	case n < mediumFrom:
		return Sizes[0]
	case n < largeFrom:
		return Sizes[1]
	}
	return Sizes[2]
}

func sizeName(l *words.Language, size string) words.Phrase {
	return l.Say("trend.size."+strings.ToLower(size), "medium", mediumFrom, "large", largeFrom)
}

// GroupMembers is like AllMembers for the group.
func GroupMembers(rd *Reader) []Member {
	return SomeMembers(rd, rd.Group.Has)
}

// GroupLink is like Reader.Link, and keeps the regions and sizes of the group.
func GroupLink(rd *Reader, path string, params ...string) string {
	for _, region := range rd.Group.Regions {
		params = append(params, "region", region)
	}
	for _, size := range rd.Group.Sizes {
		params = append(params, "size", size)
	}
	return rd.Link(path, params...)
}

// NoteGroup tells the reader of a list's JSON which cities the filters could not place.
func NoteGroup(rd *Reader, l *listing.List) {
	if rd.Group.Members == nil {
		return
	}
	if l.Extra == nil {
		l.Extra = map[string]any{}
	}
	l.Extra["region_or_size_unknown"] = append([]string{}, rd.Group.Unknown...)
}
