package web

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/duties"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// recordFilters are the facets of the index that an address can filter by.
var recordFilters = []string{
	"kind", "identifiable", "kept", "access", "city", "country", "type", "notice", "status", "sector", "life_event",
	"watch", "tech", "capability", "category", "vendor", "party", "accountable", "register",
	"organisation", "organisation_kind", "region", "assessed", "month", "mentions", "legal_class", "legal_basis", "provenance",
}

// scales lists the values of the facets that have an order of their own.
var scales = map[string][]string{
	"kind":         index.FacetValues("kind"),
	"identifiable": index.FacetValues("identifiable"),
	"assessed":     index.FacetValues("assessed"),
	"kept":         index.FacetValues("kept"),
	"access":       index.FacetValues("access"),
	"legal_class":  index.FacetValues("legal_class"),
	"legal_basis":  index.FacetValues("legal_basis"),
	"effect":       describe.Effects,
}

// Numbers of a facet's values that are shown, and that are folded away.
const (
	shownValues  = 6
	foldedValues = 24
)

// facet is a group of choices.
type facet struct {
	Name          words.Phrase
	Shown, Folded []listing.Choice
	More          words.Link // leads to the values that are left out; it may be empty
}

// facets turns counts into links. It leaves out a facet that offers no choice.
func (v *visit) facets(counts map[string][]index.Count, names ...string) []facet {
	return v.facetsAmong(0, counts, names...)
}

// facetsAmong is like facets for a list of total rows. There a single kind, region or legal class
// is a choice too, if some rows have none.
func (v *visit) facetsAmong(total int, counts map[string][]index.Count, names ...string) []facet {
	var out []facet
	for _, name := range names {
		values := counts[name]
		mayBeAbsent := isGroup(name) || name == "legal_class"
		if len(values) > 1 || len(values) == 1 && (v.query.Has(name) || mayBeAbsent && values[0].N < total) {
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
	f := facet{Name: describe.FacetName(v.Language, name)}
	for i, c := range first(values, shownValues+foldedValues) {
		one := listing.Choice{Link: words.Link{Text: filterValue(v.Review, name, c.Value), Href: v.Here(name, c.Value, "page", "", "bbox", "")},
			Count: v.Number(c.N), Chosen: v.isChosen(name, c.Value)}
		if one.Chosen {
			one.Href = v.hereWithout(name, c.Value)
		}
		if i < shownValues || one.Chosen || len(values) == shownValues+1 {
			f.Shown = append(f.Shown, one)
		} else {
			f.Folded = append(f.Folded, one)
		}
	}
	if denied, silent := index.CountOf(values, index.No), index.CountOf(values, index.NotSaid); name == "assessed" && denied > 0 && silent > 0 && !v.query.Has(name) {
		both := words.Link{Text: v.Say("organisations.assessed.lacking"), Href: v.hereWith(name, []string{index.No, index.NotSaid})}
		f.Shown = append(f.Shown, listing.Choice{Link: both, Count: v.Number(denied + silent)})
	}
	if describe.NamesOrganisations(name) && len(values) > shownValues+foldedValues {
		f.More = words.Link{Text: v.Say("organisations.all"), Href: v.Link("/organisations")}
	}
	return f
}

// isChosen reports whether the address filters by a value.
func (v *visit) isChosen(name, value string) bool {
	return slices.ContainsFunc(v.query[name], func(chosen string) bool { return sameValue(v.Reader, name, chosen, value) })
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
	return v.hereWith(name, slices.DeleteFunc(slices.Clone(v.query[name]), func(chosen string) bool { return sameValue(v.Reader, name, chosen, value) }))
}

// filterValue is like describe.FacetValue, and also knows the rules.
func filterValue(rv *duties.Review, name, value string) words.Phrase {
	if name == "rule" {
		return rv.RuleTitle(value)
	}
	if value == index.NotSaid && name != "size" && !rv.Observatory() { // It also selects imports, and records that have words.
		return rv.Say("quoted.not_imported")
	}
	return describe.FacetValue(rv.Reader, name, value)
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
func (v *visit) Filters() []words.Link {
	var out []words.Link
	for _, name := range slices.Sorted(maps.Keys(v.query)) {
		title := describe.FacetName(v.Language, name)
		if title == nil {
			continue
		}
		var values []words.Phrase
		for _, value := range v.query[name] {
			values = append(values, filterValue(v.Review, name, value))
		}
		out = append(out, words.Link{Text: words.Join(" · ", title, words.Join(" / ", values...)), Href: v.Here(name, "", "page", "", "bbox", "")})
	}
	return out
}

// countLinks turns the counts of one facet into links to a list on another page.
func countLinks(rd *describe.Reader, counts map[string][]index.Count, name, path string, params ...string) []listing.Choice {
	var out []listing.Choice
	for _, c := range first(counts[name], foldedValues) {
		to := rd.Link(path, slices.Concat(params, []string{name, c.Value})...)
		out = append(out, listing.Choice{Link: words.Link{Text: describe.FacetValue(rd, name, c.Value), Href: to}, Count: rd.Number(c.N)})
	}
	return out
}
