package describe

import (
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

// enums has the prefix of each facet whose values are those of an enum.
var enums = map[string]string{
	"type":       "DEPLOYMENT_TYPE_",
	"notice":     "NOTICE_TYPE_",
	"status":     "STATUS_",
	"sector":     "SECTOR_",
	"role":       "PARTY_ROLE_",
	"life_event": "LIFE_EVENT_",

	"legal_class": "LEGAL_CLASS_",
}

// FacetName returns the words for a filter, or nil for a parameter that is none.
func FacetName(l *words.Language, name string) words.Phrase {
	switch name {
	case "organisation":
		return l.Say("pages.facet.party")
	case "state":
		return l.Say("pages.facet.status")
	case "provenance":
		return l.Say("overview.provenance")
	case "size":
		return l.Say("trend.size")
	case "legal_class":
		return words.Capitalised(l.Say("field.legal_class"))
	case "legal_basis":
		return l.Say("pages.fact.law")
	case "assessed":
		return words.Capitalised(l.Say("change.column.assessment"))
	}
	for _, id := range []string{"pages.facet." + name, "organisations.facet." + name, name + ".facet"} {
		if l.Has(id) {
			return l.Say(id)
		}
	}
	return nil
}

// FacetValue returns the words for a value of a facet.
func FacetValue(rd *Reader, name, value string) words.Phrase {
	if prefix, ok := enums[name]; ok && value != index.NotSaid {
		return words.Label(rd.EnumName(prefix + value))
	}
	switch {
	case name == "organisation_kind":
		return kindOfOrganisation(rd.Language, value)
	case NamesOrganisations(name):
		return organisationValue(rd, name, value)
	case value == index.InWords:
		return rd.Say("quoted.in_words")
	case value == index.NotSaid:
		return rd.Say("pages.not_said")
	}
	switch name {
	case "identifiable", "assessed":
		return rd.Say("pages." + strings.ToLower(value))
	case "legal_basis":
		return rd.Say("site.legal_basis.given")
	case "provenance":
		return rd.Say("overview.provenance." + value)
	case "kept", "access":
		return rd.Say("pages.value." + value)
	case "effect":
		return words.Capitalised(rd.Say("change.effect." + value))
	case "field":
		if rd.Has("change.topic." + value) {
			return words.Capitalised(rd.Say("change.topic." + value))
		}
	case "kind":
		return words.Label(rd.Kind(value))
	case "size":
		return sizeName(rd.Language, value)
	case "region":
		if rd.Has("trend.region." + value) {
			return rd.Say("trend.region." + value)
		}
	case "city":
		return rd.CityName(value)
	case "register":
		if rd.Has("observed.register." + value) {
			return words.Capitalised(NameOfRegister(rd.Language, value))
		}
	case "state":
		return rd.Say("commitments.state." + value)
	case "country":
		return words.Plain(rd.Country(value))
	case "since", "until", "month":
		return words.Plain(rd.Date(value))
	case "watch", "mentions":
		if rd.Has(TechnologyID(value)) {
			return words.Capitalised(rd.Say(TechnologyID(value)))
		}
	case "tech", "capability", "category":
		for _, s := range []vocabulary.Scheme{vocabulary.Local, vocabulary.DTPRDeviceTech, vocabulary.DPVAI, vocabulary.DPVPD} {
			if _, ok := vocabulary.Lookup(s, value); ok {
				scheme := declarationv1.Scheme(declarationv1.Scheme_value["SCHEME_"+string(s)])
				return words.Capitalised(rd.Term(&declarationv1.Term{Scheme: &scheme, Code: &value}))
			}
		}
	}
	return words.Shorten(words.Own(value, ""), words.NameChars)
}

// TechnologyID returns the message that names a watched technology.
func TechnologyID(term string) string {
	return "pages.technology." + strings.ToLower(strings.ReplaceAll(term, " ", "_"))
}

// NameOfRegister names a register in a sentence.
func NameOfRegister(l *words.Language, register string) words.Phrase {
	if l.Has("observed.register." + register) {
		return l.Say("observed.register." + register)
	}
	return words.Shorten(words.Own(register, ""), words.NameChars)
}
