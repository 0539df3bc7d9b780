package web

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

// recordFilters are the facets of the index that an address can filter by.
var recordFilters = []string{
	"kind", "identifiable", "kept", "access", "city", "country", "type", "notice", "status", "sector", "life_event",
	"watch", "tech", "capability", "category", "vendor", "party", "accountable", "register",
	"organisation", "organisation_kind", "region", "assessed", "month", "mentions",
}

// scales lists the values of the facets that have an order of their own.
var scales = map[string][]string{
	"kind":         index.FacetValues("kind"),
	"identifiable": index.FacetValues("identifiable"),
	"assessed":     index.FacetValues("assessed"),
	"kept":         index.FacetValues("kept"),
	"access":       index.FacetValues("access"),
	"effect":       {weakens, notCompared, strengthens, neutral},
}

// enums has the prefix of each facet whose values are those of an enum.
var enums = map[string]string{
	"type":       "DEPLOYMENT_TYPE_",
	"notice":     "NOTICE_TYPE_",
	"status":     "STATUS_",
	"sector":     "SECTOR_",
	"role":       "PARTY_ROLE_",
	"life_event": "LIFE_EVENT_",
}

// Numbers of a facet's values that are shown, and that are folded away.
const (
	shownValues  = 6
	foldedValues = 24
)

// choice is a link that chooses a value, or that takes the choice back.
type choice struct {
	link
	Count  string
	Chosen bool
}

// facet is a group of choices.
type facet struct {
	Name          words.Phrase
	Shown, Folded []choice
	More          link // leads to the values that are left out; it may be empty
}

// facets turns counts into links. It leaves out a facet that offers no choice.
func (v *visit) facets(counts map[string][]index.Count, names ...string) []facet {
	return v.facetsAmong(0, counts, names...)
}

// facetsAmong is like facets for a list of total rows. There a single kind or region is a choice
// too, if some rows have none.
func (v *visit) facetsAmong(total int, counts map[string][]index.Count, names ...string) []facet {
	var out []facet
	for _, name := range names {
		values := counts[name]
		if len(values) > 1 || len(values) == 1 && (v.query.Has(name) || isGroup(name) && values[0].N < total) {
			out = append(out, v.facet(name, values))
		}
	}
	return out
}

func (v *visit) facet(name string, values []index.Count) facet {
	values = slices.Clone(values)
	slices.SortStableFunc(values, func(a, b index.Count) int {
		return cmp.Or(slices.Index(scales[name], a.Value)-slices.Index(scales[name], b.Value), b.N-a.N)
	})
	f := facet{Name: v.facetName(name)}
	for i, c := range first(values, shownValues+foldedValues) {
		one := choice{link{v.facetValue(name, c.Value), v.Here(name, c.Value, "page", "", "bbox", "")}, v.Number(c.N), v.isChosen(name, c.Value)}
		if one.Chosen {
			one.Href = v.hereWithout(name, c.Value)
		}
		if i < shownValues || one.Chosen || len(values) == shownValues+1 {
			f.Shown = append(f.Shown, one)
		} else {
			f.Folded = append(f.Folded, one)
		}
	}
	if denied, silent := countOf(values, no), countOf(values, notSaid); name == "assessed" && denied > 0 && silent > 0 && !v.query.Has(name) {
		both := link{v.Say("organisations.assessed.lacking"), v.hereWith(name, []string{no, notSaid})}
		f.Shown = append(f.Shown, choice{link: both, Count: v.Number(denied + silent)})
	}
	if namesOrganisations(name) && len(values) > shownValues+foldedValues {
		f.More = link{v.Say("organisations.all"), v.Link("/organisations")}
	}
	return f
}

// isChosen reports whether the address filters by a value.
func (v *visit) isChosen(name, value string) bool {
	return slices.ContainsFunc(v.query[name], func(chosen string) bool { return v.sameValue(name, chosen, value) })
}

// hereWith returns the address of this list's first part, with other values for one filter.
func (v *visit) hereWith(name string, values []string) string {
	other := *v
	other.query = maps.Clone(v.query)
	other.query[name] = values
	return other.Here("page", "", "bbox", "")
}

// hereWithout is like hereWith, and takes back one of a filter's values.
func (v *visit) hereWithout(name, value string) string {
	return v.hereWith(name, slices.DeleteFunc(slices.Clone(v.query[name]), func(chosen string) bool { return v.sameValue(name, chosen, value) }))
}

// facetName returns the words for a filter, or nil for a parameter that is none.
func (v *visit) facetName(name string) words.Phrase {
	switch name {
	case "organisation":
		return v.Say("pages.facet.party")
	case "state":
		return v.Say("pages.facet.status")
	case "size":
		return v.Say("trend.size")
	case "assessed":
		return capital(v.Say("change.column.assessment"))
	}
	for _, id := range []string{"pages.facet." + name, "organisations.facet." + name, name + ".facet"} {
		if v.Has(id) {
			return v.Say(id)
		}
	}
	return nil
}

// facetValue returns the words for a value of a facet.
func (v *visit) facetValue(name, value string) words.Phrase {
	if prefix, ok := enums[name]; ok && value != notSaid {
		return label(v.EnumName(prefix + value))
	}
	switch {
	case name == "organisation_kind":
		return v.kindOfOrganisation(value)
	case namesOrganisations(name):
		return v.organisationValue(name, value)
	case value == index.InWords:
		return v.Say("quoted.in_words")
	case value == notSaid:
		return v.Say("pages.not_said")
	}
	switch name {
	case "identifiable", "assessed":
		return v.Say("pages." + strings.ToLower(value))
	case "kept", "access":
		return v.Say("pages.value." + value)
	case "effect":
		return capital(v.Say("change.effect." + value))
	case "field":
		if v.Has("change.topic." + value) {
			return capital(v.Say("change.topic." + value))
		}
	case "kind":
		return label(v.Kind(value))
	case "size":
		return v.sizeName(value)
	case "region":
		if v.Has("trend.region." + value) {
			return v.Say("trend.region." + value)
		}
	case "city":
		return v.cityName(value)
	case "register":
		if v.Has("observed.register." + value) {
			return capital(v.nameOfRegister(value))
		}
	case "state":
		return v.Say("commitments.state." + value)
	case "rule":
		return v.RuleTitle(value)
	case "country":
		return words.Plain(v.Country(value))
	case "since", "until", "month":
		return words.Plain(v.Date(value))
	case "watch", "mentions":
		if v.Has(technologyID(value)) {
			return capital(v.Say(technologyID(value)))
		}
	case "tech", "capability", "category":
		for _, s := range []vocabulary.Scheme{vocabulary.Local, vocabulary.DTPRDeviceTech, vocabulary.DPVAI, vocabulary.DPVPD} {
			if _, ok := vocabulary.Lookup(s, value); ok {
				scheme := declarationv1.Scheme(declarationv1.Scheme_value["SCHEME_"+string(s)])
				return capital(v.Term(&declarationv1.Term{Scheme: &scheme, Code: &value}))
			}
		}
	}
	return shorten(words.Own(value, ""), nameChars)
}

// checkFilters refuses values that no record can have, so that a mistyped address does not pass for "there are none".
// It gives the others the spelling of the index.
func (v *visit) checkFilters() error {
	for _, name := range v.route.params {
		for i, value := range v.query[name] {
			facet := name
			if name == "term" {
				facet = "watch"
			}
			code, known := index.ReadFacetValue(facet, value)
			possible := index.FacetValues(facet)
			if name == "effect" { // It is of changes, not of records.
				code, possible = strings.ToUpper(value), scales[name]
				known = slices.Contains(possible, code)
			}
			if !known {
				return v.badValue(name, value, possible...)
			}
			v.query[name][i] = code
		}
	}
	return v.checkCities(v.query["city"]...)
}

// Filters returns a link for each filter in force, which removes it.
func (v *visit) Filters() []link {
	var out []link
	for _, name := range slices.Sorted(maps.Keys(v.query)) {
		title := v.facetName(name)
		if title == nil {
			continue
		}
		var values []words.Phrase
		for _, value := range v.query[name] {
			values = append(values, v.facetValue(name, value))
		}
		out = append(out, link{join(" · ", title, join(" / ", values...)), v.Here(name, "", "page", "", "bbox", "")})
	}
	return out
}

// countOf returns the count of one value.
func countOf(counts []index.Count, value string) int {
	for _, c := range counts {
		if c.Value == value {
			return c.N
		}
	}
	return 0
}

// sumOf adds up the counts of all values.
func sumOf(counts []index.Count) (n int) {
	for _, c := range counts {
		n += c.N
	}
	return n
}

// countLinks turns the counts of one facet into links to a list on another page.
func (v *visit) countLinks(counts map[string][]index.Count, name, path string, params ...string) []choice {
	var out []choice
	for _, c := range first(counts[name], foldedValues) {
		to := v.Link(path, slices.Concat(params, []string{name, c.Value})...)
		out = append(out, choice{link: link{v.facetValue(name, c.Value), to}, Count: v.Number(c.N)})
	}
	return out
}
