package importer

import (
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/table"
)

// Limits of the fields for filings.
const (
	maxAddress = 300 // characters
	maxStores  = 8
)

// alsoSaid returns the cell of a field whose head names a second field too, if no other column
// fills that one. "Controller" is the accountable body, and the controller of its data.
func (r *row) alsoSaid(f, second mapping.Field) (value, bool) {
	v, ok := r.firstSaid(f)
	return v, ok && r.im.columns[second] == nil && mapping.Names(v.Head, second)
}

// filingFields fills what only filings ask for, and what the schema alone can't say how to fill.
func (r *row) filingFields() {
	r.whereabouts()
	r.dataParties()
	r.transfers()
	// The class is the city's own word only where its column holds the register's very category.
	if v, ok := r.alsoSaid("impact", mapping.LegalClass); ok {
		c := mapping.Column{To: mapping.LegalClass}
		if class := c.To.EnumValue(c.Term(v.text, r.lang)); class != nil {
			r.dep.LegalClass = new(declarationv1.LegalClass(class.Number()))
		}
	}
	if v, ok := r.alsoSaid(mapping.PersonalData, mapping.RecordedItems); ok && r.use != nil && r.dataUse().Categories != nil {
		r.dataUse().RecordedItems = r.local(r.fit(v, r.words(v), maxText, mapping.RecordedItems.Path()))
	}
}

func (r *row) accountableParty() *declarationv1.Party {
	for _, p := range *r.parties() {
		if p.GetRole() == declarationv1.PartyRole_PARTY_ROLE_ACCOUNTABLE {
			return p
		}
	}
	return nil
}

// whereabouts gives the accountable body its department and its postal address.
func (r *row) whereabouts() {
	p := r.accountableParty()
	read := func(f mapping.Field, limit int) *string {
		v, ok := r.first(f)
		if ok && p == nil {
			r.notUnderstood(v, "the row names no accountable body that this could be of")
		}
		if !ok || p == nil {
			return nil
		}
		return optional(r.fit(v, r.line(v), limit, f.Path()))
	}
	if department, address := read(mapping.Department, maxParty), read(mapping.PostalAddress, maxAddress); p != nil {
		p.Department, p.Address = department, address
	}
}

// dataParties lists who answers for the data, and who handles them on that body's behalf.
func (r *row) dataParties() {
	for _, column := range []struct {
		field mapping.Field
		role  declarationv1.PartyRole
	}{
		{mapping.Controller, declarationv1.PartyRole_PARTY_ROLE_DATA_CONTROLLER},
		{mapping.JointController, declarationv1.PartyRole_PARTY_ROLE_JOINT_CONTROLLER},
		{mapping.Processor, declarationv1.PartyRole_PARTY_ROLE_DATA_PROCESSOR},
	} {
		for _, v := range r.values(column.field) {
			for _, name := range r.names(v) {
				r.addParty(&r.dataUse().Parties, v, name, column.role)
			}
		}
	}
	// A table that says nothing else of the data gets no data use for the sake of this.
	if _, ok := r.alsoSaid(mapping.Accountable, mapping.Controller); ok && r.use != nil && r.accountableParty() != nil && len(r.dataUse().Parties) < maxParties {
		controller := proto.CloneOf(r.accountableParty())
		controller.Role = new(declarationv1.PartyRole_PARTY_ROLE_DATA_CONTROLLER)
		r.dataUse().Parties = slices.Insert(r.dataUse().Parties, 0, controller)
	}
}

// safeguarded matches a remark behind a country that names the safeguard of a transfer. Another
// remark may take the transfer back.
var safeguarded = lazy.Regexp(`(?i) ?\([^()]*(clause|klausel|cláusula|contract|ad[eé][qc]ua|framework|\bSCC|\bBCR)[^()]*\)$`)

// transfers takes each country that data go to as one in which they are stored. A no says nothing of
// where they stay, so it fills no field. Either way the cell is kept as words.
func (r *row) transfers() {
	countryOf := func(item string) string { return CountryNamed(safeguarded.ReplaceAllString(item, "")) }
	for _, v := range r.values(mapping.Transfers) {
		if r.isNone(v.text) && !v.isPartly {
			continue
		}
		items := cell.Items(r.words(v))
		mayBeTown := strings.Contains(v.text, ",") && len(items) > 1 && countryOf(items[0]) == ""   // "Atlanta, Georgia"
		if _, others := cell.Names(r.words(v)); others != nil || mayBeTown || namesNobody(v.text) { // "Never to:", above some countries
			items = []string{v.text}
		}
		for _, v.text = range items {
			country := countryOf(v.text)
			switch {
			case country == "":
				r.notUnderstood(v, "it is no name of a country")
			case len(r.dataUse().Storage) == maxStores:
				r.notUnderstood(v, "a data use has at most 8 places of storage")
			case !slices.ContainsFunc(r.dataUse().Storage, func(s *declarationv1.Storage) bool { return s.GetCountry() == country }):
				r.dataUse().Storage = append(r.dataUse().Storage, &declarationv1.Storage{Country: &country})
				r.confirm(v, v.To.Path(), "a country that the data go to is taken as one in which they are stored")
			}
		}
	}
}

// CountryNamed returns the code of a country, or "".
func CountryNamed(name string) string {
	for _, code := range mapping.Regions(name) {
		if publication.IsCountry(code) {
			return code
		}
	}
	return map[string]string{"USA": "US", "US": "US", "UK": "GB"}[name]
}

// nobodyGets lists the cells of a column of recipients that plainly say that there is none.
var nobodyGets = []string{"none", "nobody", "not shared", "geen", "niemand", "aucun", "ninguno", "nadie", "nenhum", "keine", "なし", "無", "없음", "无", "لا يوجد"}

// saysNoRecipients reports whether the row's only word on recipients is that there are none.
func (r *row) saysNoRecipients() bool {
	cells := r.said(mapping.Recipients)
	return len(cells) == 1 && r.im.register == nil && !cells[0].isPartly && !r.hasGaps(mapping.Recipients) &&
		slices.Contains(nobodyGets, strings.TrimRight(table.Key(cells[0].text), "."))
}

// dropFilingFields takes out of a mapping the fields that an observer's copy does not hold.
func dropFilingFields(m *mapping.Mapping) {
	for i, c := range m.Columns {
		if c.To.IsForFilings() {
			m.Columns[i] = mapping.Column{Head: c.Head, To: mapping.Unused}
		}
	}
}
