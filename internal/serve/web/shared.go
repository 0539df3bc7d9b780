package web

import (
	"context"
	"fmt"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

func listShared(v *visit, ctx context.Context) (*page, error) {
	return sharedPageOf(ctx, v.Reader, v.part())
}

// sharedPageOf lists the names that two or more cities give a system.
func sharedPageOf(ctx context.Context, rd *describe.Reader, part listing.Part) (*page, error) {
	all, err := rd.View.SharedNames(ctx)
	if err != nil {
		return nil, err
	}
	shown, l, err := listing.Take(part, all, func(s *index.Shared) paging.Key { return paging.KeyOf(s.Key) })
	if err != nil {
		return nil, err
	}
	l.Columns = []string{"name", "cities", "assessed_yes", "assessed_no", "assessed_not_said", "systems"}
	l.Tally = sharedTally(rd, all)
	for _, s := range shown {
		l.Items = append(l.Items, sharedItem(rd, s))
	}
	p := &page{Template: "shared-names", Title: rd.Say("shared.title", "n", len(all)), List: l}
	if p.Lede, err = sharedLede(ctx, rd, all); err != nil {
		return nil, err
	}
	if part.Format == "" {
		p.Data, err = describe.SharedNames(ctx, rd, shown)
	}
	return p, err
}

func sharedLede(ctx context.Context, rd *describe.Reader, all []*index.Shared) (words.Phrase, error) {
	if len(all) == 0 {
		return nil, nil
	}
	reach, err := describe.ReachOf(ctx, rd)
	systems, cities := coveredBy(all)
	return rd.Say("shared.lede", "count", systems, "total", reach.Systems, "cities", cities, "members", reach.Cities), err
}

// coveredBy counts the systems and the cities that are in any of the groups.
func coveredBy(all []*index.Shared) (systems, cities int) {
	seen := map[string]bool{}
	for _, s := range all {
		systems += s.Systems
		for _, system := range s.Cities {
			seen[system.City] = true
		}
	}
	return systems, len(seen)
}

func sharedItem(rd *describe.Reader, s *index.Shared) listing.Item {
	it := listing.Item{
		ID:      fmt.Sprintln("shared", s.Key, len(s.Cities), s.Yes, s.No),
		Link:    describe.SharedNameLink(rd, s),
		Summary: rd.Say("shared.cities", "n", len(s.Cities)),
		Cells:   []any{s.Name, len(s.Cities), s.Yes, s.No, s.NotSaid, s.Systems},
	}
	for _, c := range describe.AssessedIn(s).Counts() {
		if c.N > 0 {
			it.Summary = words.Join(" · ", it.Summary, rd.Say("shared.legend."+c.Answer, "n", c.N))
		}
	}
	for _, system := range s.Cities {
		if system.KnownAt.After(it.Updated) {
			it.Updated = system.KnownAt
		}
	}
	return it
}

// sharedTally gives each name a bar as long as its cities are many.
func sharedTally(rd *describe.Reader, all []*index.Shared) *listing.Tally {
	byKey := map[string]*index.Shared{}
	count := func(context.Context, string) (counts []index.Count, _ error) {
		for _, s := range all {
			byKey[s.Key] = s
			counts = append(counts, index.Count{Value: s.Key, N: len(s.Cities)})
		}
		return counts, nil
	}
	return &listing.Tally{
		Of: "cities", Ways: []string{listing.ByName}, Count: count,
		Name:    func(key string) words.Phrase { return describe.SharedNameLink(rd, byKey[key]).Text },
		Rows:    func(_, key string) string { return describe.SharedAddress(rd, key) },
		Note:    words.Join(" ", rd.Say("shared.differ"), rd.Say("shared.chart.note")),
		Records: index.Query{Filter: describe.OwnSystems()},
	}
}
