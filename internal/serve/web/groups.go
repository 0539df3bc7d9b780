package web

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// groupFilters offers the filters region and size.
type groupFilters struct {
	Choices []facet
	// Unsaid names the cities that are left out only because their region or size is unknown.
	Unsaid words.Phrase
}

// allows reports whether a parameter is absent or has a value.
func (v *visit) allows(name, value string) bool {
	chosen := v.query[name]
	return len(chosen) == 0 || slices.ContainsFunc(chosen, func(c string) bool { return strings.EqualFold(c, value) })
}

// chooseGroup reads the filters region and size. A page that has them calls it first.
func (v *visit) chooseGroup() error {
	if err := v.spellAs("size", describe.Sizes); err != nil {
		return err
	}
	v.Group, v.Groups = describe.Group{Regions: v.query["region"], Sizes: v.query["size"]}, groupFilters{}
	g := &v.Group
	if v.query.Has("region") || v.query.Has("size") {
		g.Members = map[string]bool{}
	}
	counts := map[string]map[string]int{"region": {}, "size": {}}
	var unsaid []words.Phrase
	for _, id := range slices.Sorted(maps.Keys(v.Members)) {
		region, size := describe.RegionOf(v.Reader, id), describe.SizeOf(v.Reader, id)
		inRegion, inSize := v.allows("region", region), v.allows("size", size)
		if g.Members != nil {
			g.Members[id] = inRegion && inSize
		}
		if m := (describe.Member{City: v.Members[id]}); !m.Governs() {
			continue
		}
		counts["region"][region] += oneIf(inSize)
		counts["size"][size] += oneIf(inRegion)
		if !v.Group.Has(id) && (inRegion || region == "") && (inSize || size == index.NotSaid) {
			g.Unknown, unsaid = append(g.Unknown, id), append(unsaid, v.CityName(id))
		}
	}
	if unsaid != nil {
		v.Groups.Unsaid = v.Say("trend.group.unsaid", "cities", words.Some(v.Language, unsaid, 30))
	}
	for _, name := range []string{"region", "size"} {
		if len(counts[name]) > 1 || v.query.Has(name) {
			v.Groups.Choices = append(v.Groups.Choices, v.groupChoices(name, counts[name]))
		}
	}
	return nil
}

func oneIf(holds bool) int {
	if holds {
		return 1
	}
	return 0
}

// groupChoices returns the links of one filter. The first takes the choice back.
func (v *visit) groupChoices(name string, counts map[string]int) facet {
	to := func(value string) string { return v.Here(name, value, "page", "", "city", "", "rule", "", "about", "") }
	f := facet{Name: describe.FacetName(v.Language, name)}
	f.Shown = []listing.Choice{{Link: words.Link{Text: v.Say("trend.group.all"), Href: to("")}, Chosen: !v.query.Has(name)}}
	for _, value := range v.query[name] {
		counts[value] += 0 // A chosen value is shown even if no member has it.
	}
	order := func(a, b string) int {
		return cmp.Or(slices.Index(describe.Sizes, a)-slices.Index(describe.Sizes, b), cmp.Compare(a, b))
	}
	for _, value := range slices.SortedFunc(maps.Keys(counts), order) {
		if chosen := v.isChosen(name, value); chosen || value != "" && counts[value] > 0 {
			f.Shown = append(f.Shown, listing.Choice{Link: words.Link{Text: describe.FacetValue(v.Reader, name, value), Href: to(value)},
				Count: v.Number(counts[value]), Chosen: chosen})
		}
	}
	return f
}

// groupName names the two filters, or is nil.
func (v *visit) groupName() words.Phrase {
	others := slices.DeleteFunc(slices.Collect(maps.Keys(v.query)), func(name string) bool { return name == "region" || name == "size" })
	return v.filtersInWords(others...)
}

// inGroupTitle puts the filters after a title, which would otherwise speak of the whole alliance.
func (v *visit) inGroupTitle(title words.Phrase) words.Phrase {
	return words.Join(" ", title, words.InBrackets(v.groupName()))
}

// population returns a member's inhabitants as a cell of a list.
func population(c index.City) any {
	if n := c.Member.GetPopulation().GetCount(); n > 0 {
		return int(n)
	}
	return nil
}
