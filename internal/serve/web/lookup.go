package web

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
)

// organisationFilters are the filters whose values are organisations, by id or under any name.
var organisationFilters = []string{"organisation", "party", "vendor", "accountable"}

func namesOrganisations(name string) bool { return slices.Contains(organisationFilters, name) }

// isGroup reports whether a filter's values are groups of organisations.
func isGroup(name string) bool { return name == "organisation_kind" || name == "region" }

// readOrganisations looks up the organisations, kinds and regions in the address. It refuses those
// that the register does not have, and gives the others the one spelling that the index has.
func (v *visit) readOrganisations(ctx context.Context) error {
	for _, name := range organisationFilters {
		for i, value := range v.query[name] {
			o, err := v.lookUp(ctx, value)
			switch {
			case err != nil:
				return err
			case name != "organisation": // An unknown party has an empty list.
			case o.Name == "":
				return v.unknownOrganisation(value)
			default:
				v.query[name][i], v.lookedUp[o.ID] = o.ID, o
			}
		}
	}
	if !v.query.Has("organisation_kind") && !v.query.Has("region") {
		return nil
	}
	kinds, regions, err := v.view.Groups(ctx)
	if err != nil {
		return err
	}
	if err := v.spellAs("organisation_kind", kinds); err != nil {
		return err
	}
	return v.spellAs("region", regions)
}

// spellAs replaces a filter's values by the known ones that differ from them only in case.
func (v *visit) spellAs(name string, known []string) error {
	for i, value := range v.query[name] {
		if slices.Contains(known, value) {
			continue
		}
		at := slices.IndexFunc(known, func(k string) bool { return strings.EqualFold(k, value) })
		if at < 0 {
			return v.badValue(name, value, known...)
		}
		v.query[name][i] = known[at]
	}
	return nil
}

func (v *visit) unknownOrganisation(name string) error {
	return v.notFound("pages.error.organisation", "name", shorten(words.Own(name, ""), maxValueChars))
}

// lookUp returns the organisation with an id or a name. An unknown one has no name.
func (v *visit) lookUp(ctx context.Context, idOrName string) (index.Organisation, error) {
	if o, ok := v.lookedUp[idOrName]; ok || idOrName == "" {
		return o, nil
	}
	o, err := v.view.Organisation(ctx, idOrName)
	if errors.Is(err, index.ErrNotFound) {
		if id := v.memberCalled(idOrName); id != "" {
			o, err = v.view.Organisation(ctx, id)
		}
	}
	if err != nil && !errors.Is(err, index.ErrNotFound) {
		return o, err
	}
	if v.lookedUp == nil {
		v.lookedUp = map[string]index.Organisation{}
	}
	v.lookedUp[idOrName] = o
	return o, nil
}

// memberCalled returns the member that the reader's pages show under a name, or "".
func (v *visit) memberCalled(name string) string {
	for _, id := range slices.Sorted(maps.Keys(v.members)) {
		if index.OrganisationID(v.cityName(id).String()) == index.OrganisationID(name) {
			return id
		}
	}
	return ""
}

// organisationWith is lookUp for code that only words things. It reads one row, and the view keeps
// an error for the end of the request. Once the page is built, it may be asked only for the values
// in the address, which readOrganisations has looked up.
func (v *visit) organisationWith(idOrName string) index.Organisation {
	o, _ := v.lookUp(context.Background(), idOrName)
	return o
}

// sameValue reports whether two values of a filter mean the same.
func (v *visit) sameValue(name, a, b string) bool {
	return a == b || namesOrganisations(name) && v.organisationWith(a).ID == v.organisationWith(b).ID
}

// organisationValue returns the words for a value of one of the organisationFilters.
func (v *visit) organisationValue(name, value string) words.Phrase {
	o := v.lookedUp[value] // The index counts parties under their names.
	if name == "organisation" {
		o = v.organisationWith(value)
	}
	if o.Name == "" {
		o.Name = value
	}
	return shorten(v.nameOf(o), nameChars)
}

// nameOf returns an organisation's name. That of a member is in the reader's language.
func (v *visit) nameOf(o index.Organisation) words.Phrase {
	if _, ok := v.members[o.ID]; ok && o.Member {
		return v.cityName(o.ID)
	}
	return words.Own(o.Name, "")
}

// linkTo leads to an organisation's page.
func (v *visit) linkTo(o index.Organisation) link {
	return link{shorten(v.nameOf(o), nameChars), v.organisationAddress(o.ID)}
}

// kindOfOrganisation translates the kinds that Cityproof itself gives. Any other is the operator's word.
func (v *visit) kindOfOrganisation(kind string) words.Phrase {
	code := strings.ReplaceAll(strings.ToLower(kind), " ", "_")
	if id := "organisations.kind." + code; v.Has(id) {
		return v.Say(id)
	}
	if name := "MEMBER_KIND_" + strings.ToUpper(code); declarationv1.MemberKind_value[name] != 0 {
		return label(v.EnumName(name))
	}
	return capital(shorten(words.Own(kind, ""), nameChars))
}

// searchedRecord leads to the record whose address was searched for. A list has neither older
// revisions nor withdrawn records.
func (v *visit) searchedRecord(ctx context.Context) []caveat {
	at := v.view.ReadAddress(ctx, v.Param("q"))
	if at.City == "" && at.Page == "" && v.Lone() {
		at.City = v.site.opts.City
	}
	if at.City == "" || at.Subject.IsZero() {
		return nil
	}
	r, err := v.view.Record(ctx, at.Key())
	if err != nil || at.Revision > r.Revision { // The view keeps any error other than ErrNotFound.
		return nil
	}
	to := v.recordLink(r)
	if at.Revision > 0 {
		to = link{v.Say("pages.version", "version", at.Revision), v.Link("/records/"+r.Key(), "revision", fmt.Sprint(at.Revision))}
	}
	return []caveat{{Text: words.Own(r.Key(), ""), More: to}}
}
