package web

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// isGroup reports whether a filter's values are groups of organisations.
func isGroup(name string) bool { return name == "organisation_kind" || name == "region" }

// loadNames loads what every page needs: the members, and the organisations that its address names.
func (v *visit) loadNames(ctx context.Context) error {
	if err := v.LoadMembers(ctx); err != nil {
		return err
	}
	return v.readOrganisations(ctx)
}

// readOrganisations looks up the organisations, kinds and regions in the address. It refuses those
// that the register does not have, and gives the others the one spelling that the index has.
func (v *visit) readOrganisations(ctx context.Context) error {
	for _, name := range describe.OrganisationFilters {
		for i, value := range v.query[name] {
			o, err := v.LookUp(ctx, value)
			switch {
			case err != nil:
				return err
			case name != "organisation": // An unknown party has an empty list.
			case o.Name == "":
				return v.unknownOrganisation(value)
			default:
				v.query[name][i] = o.ID
				v.Remember(o)
			}
		}
	}
	if !v.query.Has("organisation_kind") && !v.query.Has("region") {
		return nil
	}
	kinds, regions, err := v.View.Groups(ctx)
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
	return v.notFound("pages.error.organisation", "name", words.Shorten(words.Own(name, ""), maxValueChars))
}

// sameValue reports whether two values of a filter mean the same.
func sameValue(rd *describe.Reader, name, a, b string) bool {
	return a == b || describe.NamesOrganisations(name) && rd.OrganisationWith(a).ID == rd.OrganisationWith(b).ID
}

// searchedRecord leads to the record whose address was searched for. A list has neither older
// revisions nor withdrawn records.
func (v *visit) searchedRecord(ctx context.Context) []describe.Caveat {
	at := v.View.ReadAddress(ctx, v.Param("q"))
	if at.City == "" && at.Page == "" && v.Lone() {
		at.City = v.Register.City
	}
	if at.City == "" || at.Subject.IsZero() {
		return nil
	}
	r, err := v.View.Record(ctx, at.Key())
	if err != nil || at.Revision > r.Revision { // The view keeps any error other than ErrNotFound.
		return nil
	}
	to := describe.RecordLink(v.Reader, r)
	if at.Revision > 0 {
		to = words.Link{Text: v.Say("pages.version", "version", at.Revision), Href: v.Link("/records/"+r.Key(), "revision", fmt.Sprint(at.Revision))}
	}
	return []describe.Caveat{{Text: words.Own(r.Key(), ""), More: to}}
}

// checkCities returns an error unless every id is a member's.
func (v *visit) checkCities(ids ...string) error {
	for _, id := range ids {
		if _, ok := v.Members[id]; !ok {
			return v.notFound("pages.error.city", "city", words.Shorten(words.Own(id, ""), words.NameChars))
		}
	}
	return nil
}
