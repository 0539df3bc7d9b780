package describe

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
)

// OrganisationFilters are the filters whose values are organisations, by id or under any name.
var OrganisationFilters = []string{"organisation", "party", "vendor", "accountable"}

// NamesOrganisations reports whether a filter is one of OrganisationFilters.
func NamesOrganisations(name string) bool { return slices.Contains(OrganisationFilters, name) }

// LookUp returns the organisation with an id or a name. An unknown one has no name.
func (rd *Reader) LookUp(ctx context.Context, idOrName string) (index.Organisation, error) {
	if o, ok := rd.lookedUp[idOrName]; ok || idOrName == "" {
		return o, nil
	}
	o, err := rd.View.Organisation(ctx, idOrName)
	if errors.Is(err, index.ErrNotFound) {
		if id := memberCalled(rd, idOrName); id != "" {
			o, err = rd.View.Organisation(ctx, id)
		}
	}
	if err != nil && !errors.Is(err, index.ErrNotFound) {
		return o, err
	}
	if rd.lookedUp == nil {
		rd.lookedUp = map[string]index.Organisation{}
	}
	rd.lookedUp[idOrName] = o
	return o, nil
}

// Remember makes an organisation that LookUp has found by a name known by its id too.
func (rd *Reader) Remember(o index.Organisation) { rd.lookedUp[o.ID] = o }

// memberCalled returns the member that the reader's pages show under a name, or "".
func memberCalled(rd *Reader, name string) string {
	for _, id := range slices.Sorted(maps.Keys(rd.Members)) {
		if index.OrganisationID(rd.CityName(id).String()) == index.OrganisationID(name) {
			return id
		}
	}
	return ""
}

// OrganisationWith is LookUp for code that only words things. It reads one row, and the view keeps
// an error for the end of its Read. After that, ask only for what was looked up before.
func (rd *Reader) OrganisationWith(idOrName string) index.Organisation {
	o, _ := rd.LookUp(context.Background(), idOrName)
	return o
}

// organisationValue returns the words for a value of one of the OrganisationFilters.
func organisationValue(rd *Reader, name, value string) words.Phrase {
	o := rd.lookedUp[value] // The index counts parties under their names.
	if name == "organisation" {
		o = rd.OrganisationWith(value)
	}
	if o.Name == "" {
		o.Name = value
	}
	return words.Shorten(OrganisationName(rd, o), words.NameChars)
}

// OrganisationName returns an organisation's name. That of a member is in the reader's language.
func OrganisationName(rd *Reader, o index.Organisation) words.Phrase {
	if _, ok := rd.Members[o.ID]; ok && o.Member {
		return rd.CityName(o.ID)
	}
	return words.Own(o.Name, "")
}

// OrganisationLink leads to an organisation's page.
func OrganisationLink(rd *Reader, o index.Organisation) words.Link {
	return words.Link{Text: words.Shorten(OrganisationName(rd, o), words.NameChars), Href: OrganisationAddress(rd, o.ID)}
}

// kindOfOrganisation translates the kinds that Cityproof itself gives. Any other is the operator's word.
func kindOfOrganisation(l *words.Language, kind string) words.Phrase {
	code := strings.ReplaceAll(strings.ToLower(kind), " ", "_")
	if id := "organisations.kind." + code; l.Has(id) {
		return l.Say(id)
	}
	if name := "MEMBER_KIND_" + strings.ToUpper(code); declarationv1.MemberKind_value[name] != 0 {
		return words.Label(l.EnumName(name))
	}
	return words.Capitalised(words.Shorten(words.Own(kind, ""), words.NameChars))
}
