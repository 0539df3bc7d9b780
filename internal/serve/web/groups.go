package web

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/words"
)

// The least numbers of inhabitants of a medium and of a large member.
const (
	mediumFrom = 100_000
	largeFrom  = 1_000_000
)

// sizes are the values of the filter size, as addresses and files spell them.
var sizes = []string{"SMALL", "MEDIUM", "LARGE", notSaid}

// group is the members that the filters region and size leave. Templates can use it after the view
// has closed.
type group struct {
	Choices []facet
	// Unsaid names the cities that are left out only because their region or size is unknown.
	Unsaid words.Phrase

	members map[string]bool // nil: the address has neither filter
	unsaid  []string
}

// regionOf returns the region of a member or another organisation, or "".
func (v *visit) regionOf(id string) string { return v.organisationWith(id).Region }

func (v *visit) regionName(region string) words.Phrase {
	if region == "" {
		return v.Say("chart.lacking.region")
	}
	return v.facetValue("region", region)
}

// sizeOf returns one of sizes, by the inhabitants that a member gives in its record about itself.
func (v *visit) sizeOf(id string) string {
	switch n := v.members[id].Member.GetPopulation().GetCount(); {
	case n == 0:
		return notSaid
	case n < mediumFrom:
		return sizes[0]
	case n < largeFrom:
		return sizes[1]
	}
	return sizes[2]
}

func (v *visit) sizeName(size string) words.Phrase {
	return v.Say("trend.size."+strings.ToLower(size), "medium", mediumFrom, "large", largeFrom)
}

// allows reports whether a parameter is absent or has a value.
func (v *visit) allows(name, value string) bool {
	chosen := v.query[name]
	return len(chosen) == 0 || slices.ContainsFunc(chosen, func(c string) bool { return strings.EqualFold(c, value) })
}

// chooseGroup reads the filters region and size. A page that has them calls it first.
func (v *visit) chooseGroup() error {
	if err := v.spellAs("size", sizes); err != nil {
		return err
	}
	g := &v.group
	if *g = (group{}); v.query.Has("region") || v.query.Has("size") {
		g.members = map[string]bool{}
	}
	counts := map[string]map[string]int{"region": {}, "size": {}}
	var unsaid []words.Phrase
	for _, id := range slices.Sorted(maps.Keys(v.members)) {
		region, size := v.regionOf(id), v.sizeOf(id)
		inRegion, inSize := v.allows("region", region), v.allows("size", size)
		if g.members != nil {
			g.members[id] = inRegion && inSize
		}
		if m := (member{City: v.members[id]}); !m.governs() {
			continue
		}
		counts["region"][region] += oneIf(inSize)
		counts["size"][size] += oneIf(inRegion)
		if !v.inGroup(id) && (inRegion || region == "") && (inSize || size == notSaid) {
			g.unsaid, unsaid = append(g.unsaid, id), append(unsaid, v.cityName(id))
		}
	}
	if unsaid != nil {
		g.Unsaid = v.Say("trend.group.unsaid", "cities", v.some(unsaid, 30))
	}
	for _, name := range []string{"region", "size"} {
		if len(counts[name]) > 1 || v.query.Has(name) {
			g.Choices = append(g.Choices, v.groupChoices(name, counts[name]))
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
	f := facet{Name: v.facetName(name)}
	f.Shown = []choice{{link: link{v.Say("trend.group.all"), to("")}, Chosen: !v.query.Has(name)}}
	for _, value := range v.query[name] {
		counts[value] += 0 // A chosen value is shown even if no member has it.
	}
	order := func(a, b string) int {
		return cmp.Or(slices.Index(sizes, a)-slices.Index(sizes, b), cmp.Compare(a, b))
	}
	for _, value := range slices.SortedFunc(maps.Keys(counts), order) {
		if chosen := v.isChosen(name, value); chosen || value != "" && counts[value] > 0 {
			f.Shown = append(f.Shown, choice{link{v.facetValue(name, value), to(value)}, v.Number(counts[value]), chosen})
		}
	}
	return f
}

// Group returns what chooseGroup has found.
func (v *visit) Group() group { return v.group }

func (v *visit) inGroup(id string) bool { return v.group.members == nil || v.group.members[id] }

// groupMembers is like allMembers for the group.
func (v *visit) groupMembers() []member {
	return slices.DeleteFunc(v.allMembers(), func(m member) bool { return !v.inGroup(m.ID) })
}

// ofGroup returns a report with only the group's accounts, and that of the secretariat, which
// serves every group.
func (v *visit) ofGroup(r *rulebook.Report) *rulebook.Report {
	some := *r
	some.Accounts = slices.DeleteFunc(slices.Clone(r.Accounts), func(a *rulebook.Account) bool {
		return !a.Secretariat && !v.inGroup(a.City)
	})
	return &some
}

// groupName names the two filters, or is nil.
func (v *visit) groupName() words.Phrase {
	others := slices.DeleteFunc(slices.Collect(maps.Keys(v.query)), func(name string) bool { return name == "region" || name == "size" })
	return v.filtersInWords(others...)
}

// inGroupTitle puts the filters after a title, which would otherwise speak of the whole alliance.
func (v *visit) inGroupTitle(title words.Phrase) words.Phrase {
	return join(" ", title, inBrackets(v.groupName()))
}

// groupLink is like Link, and keeps the two filters.
func (v *visit) groupLink(path string, params ...string) string {
	for _, name := range []string{"region", "size"} {
		for _, value := range v.query[name] {
			params = append(params, name, value)
		}
	}
	return v.Link(path, params...)
}

// describeGroup tells the reader of a list's JSON which cities the filters could not place.
func (v *visit) describeGroup(l *list) {
	if v.group.members == nil {
		return
	}
	if l.extra == nil {
		l.extra = map[string]any{}
	}
	l.extra["region_or_size_unknown"] = append([]string{}, v.group.unsaid...)
}

// population returns a member's inhabitants as a cell of a list.
func population(c index.City) any {
	if n := c.Member.GetPopulation().GetCount(); n > 0 {
		return int(n)
	}
	return nil
}
