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
}

// scales lists the values of the facets that have an order of their own.
var scales = map[string][]string{
	"kind":         {"deployment", "service", "data_use", "assessment", "commitment", "notice", "finding", "member"},
	"identifiable": {yes, "NO", notSaid},
	"kept":         {"NOT_KEPT", "DAY", "WEEK", "MONTH", "LONGER", notSaid},
	"access":       {"STAFF", "SHARED", "ON_REQUEST", "ROUTINE", notSaid},
	"effect":       {weakens, strengthens, neutral},
}

// enums lists the facets whose values are those of an enum, without their prefix.
var enums = map[string]struct {
	prefix string
	values map[string]int32
}{
	"type":       {"DEPLOYMENT_TYPE_", declarationv1.DeploymentType_value},
	"notice":     {"NOTICE_TYPE_", declarationv1.NoticeType_value},
	"status":     {"STATUS_", declarationv1.Status_value},
	"sector":     {"SECTOR_", declarationv1.Sector_value},
	"life_event": {"LIFE_EVENT_", declarationv1.LifeEvent_value},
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
}

// facets turns counts into links. It leaves out a facet that offers no choice.
func (v *visit) facets(counts map[string][]index.Count, names ...string) []facet {
	var out []facet
	for _, name := range names {
		values := slices.Clone(counts[name])
		if len(values) == 0 || len(values) == 1 && !v.query.Has(name) {
			continue
		}
		slices.SortStableFunc(values, func(a, b index.Count) int {
			return cmp.Or(slices.Index(scales[name], a.Value)-slices.Index(scales[name], b.Value), b.N-a.N)
		})
		f := facet{Name: v.Say("pages.facet." + name)}
		for i, c := range first(values, shownValues+foldedValues) {
			one := choice{link{v.facetValue(name, c.Value), v.Here(name, c.Value, "page", "", "bbox", "")}, v.Number(c.N), slices.Contains(v.query[name], c.Value)}
			if one.Chosen {
				one.Href = v.Here(name, "", "page", "", "bbox", "")
			}
			if i < shownValues || one.Chosen || len(values) == shownValues+1 {
				f.Shown = append(f.Shown, one)
			} else {
				f.Folded = append(f.Folded, one)
			}
		}
		out = append(out, f)
	}
	return out
}

// facetValue returns the words for a value of a facet.
func (v *visit) facetValue(name, value string) words.Phrase {
	if enum, ok := enums[name]; ok {
		return label(v.EnumName(enum.prefix + value))
	}
	if value == notSaid {
		return v.Say("pages.not_said")
	}
	switch name {
	case "identifiable":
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
	case "city":
		return v.cityName(value)
	case "rule":
		return v.RuleTitle(value)
	case "country":
		return words.Plain(v.Country(value))
	case "since", "until":
		return words.Plain(v.Date(value))
	case "watch":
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
// It accepts a code in either case.
func (v *visit) checkFilters() error {
	for _, name := range v.route.params {
		for i, value := range v.query[name] {
			code, known := strings.ToUpper(value), false
			switch {
			case name == "kind":
				code = strings.ToLower(value)
				fallthrough
			case scales[name] != nil:
				known = slices.Contains(scales[name], code)
			case enums[name].values != nil:
				known = enums[name].values[enums[name].prefix+code] != 0
			case name == "watch" || name == "term":
				code = value
				known = slices.ContainsFunc(vocabulary.WatchTerms(), func(t vocabulary.WatchTerm) bool { return t.Name == value })
			default:
				continue
			}
			if !known {
				return v.badValue(name, value)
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
		if !v.Has("pages.facet." + name) {
			continue
		}
		var values []words.Phrase
		for _, value := range v.query[name] {
			values = append(values, v.facetValue(name, value))
		}
		out = append(out, link{join(" · ", v.Say("pages.facet."+name), join(" / ", values...)), v.Here(name, "", "page", "", "bbox", "")})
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

// countLinks turns the counts of one facet into links to a list on another page.
func (v *visit) countLinks(counts map[string][]index.Count, name, path string, params ...string) []choice {
	var out []choice
	for _, c := range first(counts[name], foldedValues) {
		to := v.Link(path, slices.Concat(params, []string{name, c.Value})...)
		out = append(out, choice{link: link{v.facetValue(name, c.Value), to}, Count: v.Number(c.N)})
	}
	return out
}
