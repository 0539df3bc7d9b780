package tables

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file asks which systems a table describes, what they are called, and whose they are.

// The ids that a front end names.
const (
	TypeID         = "case"
	NameID         = "name"
	OrganisationID = "only"
)

// AllOrganisations is the answer to OrganisationID by which all are the city's own. No cleaned name begins with a space.
const AllOrganisations = " all"

// Mixed is the answer to TypeID for rows of several types. The desk then asks for each.
const Mixed = "mixed"

// maxChoices bounds the boxes of one question. Each is a field of a form, which has at most 10,000.
const maxChoices = 1000

// maxLabel is how many bytes of a head or a cell a choice shows.
const maxLabel = 180

var kindsOfRows = []string{string(mapping.Systems), string(mapping.DataUses), string(mapping.Services), string(mapping.Places)}

func (a *asker) askKindOfRows() {
	if a.IsSites || a.In.IsRegister() {
		return
	}
	q := a.add(KindOfRows, a.setting("rows", string(a.m.Rows), kindsOfRows, func(rows string) words.Phrase { return a.l.Say("desk.setting.rows." + rows) }))
	q.IsOpen = a.isKindGuessed && (a.lacksNames() || a.m.Rows == mapping.Places && a.isFirstTime())
	q.take = one(func(e *edit, rows string) {
		if mapping.Rows(rows) == a.m.Rows || !slices.Contains(kindsOfRows, rows) {
			return
		}
		a.isKindGuessed = false
		e.m.Rows, e.rereads = mapping.Rows(rows), true
		if !e.answers.Has(TypeID) { // It was guessed for the other kind.
			e.m.Type = ""
		}
	})
}

// lacksNames reports whether the table gives no draft, because no column names its rows.
func (a *asker) lacksNames() bool { return errors.Is(a.In.Check(), importer.ErrNoKnownColumn) }

// askNaming asks for the column with the names, if the heads don't tell it. Places that have
// coordinates can do without one.
func (a *asker) askNaming() {
	q, field := &Question{ID: "names", Kind: Menu, Label: a.l.Say("ask.names"), Choices: []Choice{{}}, Needed: a.lacksNames()}, mapping.Name
	if a.m.Rows == mapping.Places {
		q.Label, field = a.l.Say("ask.names.places"), mapping.Label
	}
	areNameless := a.m.Rows == mapping.Places && !a.m.Has(mapping.Label, mapping.Address, mapping.LotAddress)
	if !q.Needed && (!areNameless || !a.isFirstTime()) {
		return
	}
	heads, mayBeNames := map[string]string{}, map[string]bool{}
	for _, c := range a.In.UndecidedColumns() {
		mayBeNames[c.Column] = len(c.Values) > 1 && mapping.HasLetters(c.Values[0])
	}
	for col, inFile := range a.In.Table.Columns {
		if q.Needed || mayBeNames[inFile.Head] {
			c, example := a.columnAt(a.m, col), a.In.Example(col)
			heads[columnChoice(c.Head)] = c.Head
			q.Choices = append(q.Choices, Choice{Value: columnChoice(c.Head), Label: words.Own(canonical.Clip(c.Head, maxLabel), ""), Hint: words.Own(example, "")})
		}
	}
	if len(heads) == 0 {
		return
	}
	q.IsOpen = true
	q.take = one(func(e *edit, value string) {
		if head, isOffered := heads[value]; isOffered {
			a.give(e.m, head, field)
		}
	})
	a.add(Naming, q)
}

// typeNames has the answers to TypeID that are not the names of their types.
var typeNames = map[string]string{"algorithm_or_ai": "algorithm", "camera_system": "camera", "sensor_network": "sensor",
	"data_platform": "platform", "digital_twin": "twin"}

func typeName(term string) string { return cmp.Or(typeNames[term], term) }

// askType asks for the type of the systems whose rows don't say it.
func (a *asker) askType() {
	if a.IsSites {
		return
	}
	q := a.add(Describing, &Question{ID: TypeID, Kind: Menu, Label: a.l.Say("desk.columns.case"), Choices: []Choice{{}}})
	if a.m.Rows != mapping.Places {
		q.Choices = append(q.Choices, Choice{Value: Mixed, Label: a.l.Say("desk.columns.case.mixed"), Chosen: a.IsMixed()})
	}
	terms := map[string]string{}
	for _, term := range mapping.Type.Terms() {
		terms[typeName(term)] = term
		q.Choices = append(q.Choices, Choice{Value: typeName(term), Label: termLabel(a.l, mapping.Type, term), Chosen: term == a.m.Type})
	}
	if a.m.Has(mapping.Type) {
		q.Hint = a.l.Say("desk.columns.case.hint")
	}
	if a.m.Rows == mapping.Services || a.m.Rows == mapping.DataUses && len(a.m.Systems) == 0 { // The answer counts again if she goes back to systems.
		q.Kind, q.Value = Hidden, typeName(a.m.Type)
	}
	isUnknown := q.Kind != Hidden && a.m.Type == "" && !a.m.Has(mapping.Type) && !a.In.IsRegister() && !a.IsMixed()
	q.Needed = isUnknown && (a.plan == nil || a.plan.Known == 0 || !a.IsList() && a.plan.HasNewRows())
	q.IsOpen = isUnknown && a.isFirstTime()
	q.take = one(func(e *edit, name string) {
		e.m.Type, a.TypesDiffer = terms[name], name == Mixed
	})
}

// askNameAndPurpose asks what a list's system is called, and what it is for. A published one has
// both in its record.
func (a *asker) askNameAndPurpose() {
	if a.IsSites || a.m.Rows != mapping.Places || a.plan != nil && a.plan.Known > 0 {
		return
	}
	if !a.m.Has(mapping.Name) {
		q := a.add(Describing, &Question{ID: NameID, Kind: Text, Label: a.l.Say("desk.q.name"), Hint: a.l.Say("desk.ask.name.hint"), Value: a.m.Name})
		q.IsOpen = a.m.Name == "" && a.plan != nil
		if title := oneLine(a.In.Table.Title); a.m.Name == "" && title != "" && !a.isTitleRefused {
			q.Choices = []Choice{{Value: title, Label: words.Own(title, ""), Hint: a.l.Say("ask.name.title")}}
		}
		q.take = one(func(e *edit, name string) {
			e.m.Name = oneLine(name)
			a.isTitleRefused = e.m.Name == ""
		})
	}
	if !a.m.Has(mapping.Purpose) {
		q := a.add(Describing, &Question{ID: "purpose", Kind: Text, Label: a.l.Say("desk.q.purpose"), Hint: a.l.Say("ask.purpose.hint"), Value: a.m.Purpose})
		q.IsOpen = a.m.Purpose == "" && a.plan != nil
		q.take = one(func(e *edit, purpose string) { e.m.Purpose = oneLine(purpose) })
	}
}

func oneLine(text string) string {
	return strings.Join(strings.Fields(strings.ToValidUTF8(text, "")), " ")
}

// askOrganisation asks for the officer's part of a register that several organisations share. A city
// must not declare others' systems as its own.
func (a *asker) askOrganisation() {
	all := a.Organisations()
	if len(all) < 2 {
		return
	}
	q := a.add(Owners, &Question{ID: OrganisationID, Kind: Menu, Label: a.l.Say("desk.bring.only"), Choices: []Choice{{}}, Needed: a.Options.Only == "" && !a.takesAll})
	q.IsOpen = q.Needed && a.Options.Provenance != declaration.ImportedByOthers
	for _, o := range all {
		if o.Name != "" {
			q.Choices = append(q.Choices, Choice{Value: o.Name, Label: words.Own(fmt.Sprintf("%s (%d)", o.Name, o.Rows), ""), Chosen: o.Name == a.Options.Only})
		}
	}
	q.Choices = append(q.Choices, Choice{Value: AllOrganisations, Label: a.l.Say("table.organisations.all"), Chosen: a.takesAll && a.Options.Only == ""})

	q.take = one(func(e *edit, name string) {
		wasAll := a.takesAll
		a.takesAll = name == AllOrganisations
		a.Options.Only = strings.TrimPrefix(name, AllOrganisations)
		if a.takesAll != wasAll {
			e.m.Own = []string{}
		}
		for _, o := range all {
			if a.takesAll && !wasAll && o.Name != "" {
				e.m.Own = append(e.m.Own, o.Name)
			}
		}
	})
}

// lacksOwners reports whether none of the table's owners counts as the city, and nobody has said so.
func (s *Sheet) lacksOwners(all []string) bool {
	return all != nil && !s.OwnersSaid && !slices.ContainsFunc(s.In.Mapping.Own, func(name string) bool { return slices.Contains(all, name) })
}

// askOwners asks which owners are the city's own offices. Its answers are places in the list of
// owners, and words such as mapping.OwnAll.
func (a *asker) askOwners() {
	all := a.Owners()
	if all == nil {
		return
	}
	q := a.add(Owners, &Question{ID: "own", Kind: Checkbox, Label: a.l.Say("desk.ask.owners"), Hint: a.l.Say("desk.ask.owners.hint"), Needed: a.lacksOwners(all)})
	if i := slices.IndexFunc(a.In.Questions, func(q mapping.Question) bool { return q.Setting == mapping.Own }); i >= 0 {
		q.Ambiguity = &a.In.Questions[i]
	}
	isToldByFlag := a.Options.Only != "" || a.Options.Provenance == declaration.ImportedByOthers
	q.IsOpen = q.Ambiguity != nil || q.Needed && a.isFirstTime() && !isToldByFlag
	q.Choices = a.ownerChoices(all, q.Needed)
	q.take = func(e *edit, values []string) error { return a.takeOwners(e.m, all, values) }
}

func (a *asker) ownerChoices(all []string, isOpen bool) (choices []Choice) {
	own := map[string]bool{}
	for _, name := range a.m.Own {
		own[name] = true
	}
	hasUnowned := !mapping.IsOpenStreetMap(a.In.Table) && a.m.HasUnowned(a.In.Table)
	isAll := !slices.ContainsFunc(all, func(name string) bool { return !own[name] }) && (!hasUnowned || !a.m.UnownedAreOthers)
	isNone := !slices.ContainsFunc(all, func(name string) bool { return own[name] })
	if len(all) > 1 {
		choices = []Choice{{Value: mapping.OwnAll, Label: a.l.Say("desk.ask.owners.all"), Chosen: isAll}}
	}
	for i, name := range all[:min(len(all), maxChoices)] {
		choices = append(choices, Choice{Value: strconv.Itoa(i), Label: words.Own(canonical.Clip(name, maxLabel), ""), Chosen: own[name] && (!isAll || len(all) == 1)})
	}
	if hasUnowned {
		areOurs := !a.m.UnownedAreOthers && !isOpen
		choices = append(choices, Choice{Value: mapping.OwnUnnamed, Label: a.l.Say("desk.ask.owners.unnamed"), Chosen: areOurs})
		isNone = isNone && !areOurs
	}
	return append(choices, Choice{Value: mapping.OwnNone, Label: a.l.Say("desk.option.none"), Chosen: isNone && a.OwnersSaid})
}

func (a *asker) takeOwners(m *mapping.Mapping, all, values []string) error {
	ticked := map[string]bool{}
	for _, value := range values {
		ticked[value] = true
	}
	if ticked[mapping.OwnNone] && len(ticked) > 1 {
		return errors.New(a.l.Text("desk.wrong.none"))
	}
	a.OwnersSaid = len(ticked) > 0
	if !a.OwnersSaid && m.Own == nil {
		return nil
	}
	if a.OwnersSaid && !mapping.IsOpenStreetMap(a.In.Table) {
		m.UnownedAreOthers = ticked[mapping.OwnNone] || m.HasUnowned(a.In.Table) && !ticked[mapping.OwnUnnamed] && !ticked[mapping.OwnAll]
	}
	m.Own = []string{}
	for i, name := range all {
		if ticked[mapping.OwnAll] || ticked[strconv.Itoa(i)] {
			m.Own = append(m.Own, name)
		}
	}
	return nil
}

// askTerms asks once for each value of a column that takes terms. Many unknown values are rather
// sentences than terms, so they are not open.
func (a *asker) askTerms() {
	const few = 12
	unknown := 0
	for _, c := range a.m.Columns {
		unknown += len(c.UnknownValues())
	}
	for _, c := range a.m.Columns {
		areFew := unknown <= few || c.To == mapping.Status && len(c.UnknownValues()) <= few
		column := &Column{Head: c.Head, Field: c.To}
		for _, value := range slices.Sorted(maps.Keys(c.Values)) {
			if slices.Contains(c.Asked, value) { // It stands among the ambiguities.
				continue
			}
			q := a.add(Terms, a.term(c, value))
			q.Column = column
			q.IsOpen = q.Value == "" && areFew && a.isFirstTime() && !a.In.IsRegister()
		}
	}
}

func (a *asker) term(c mapping.Column, value string) *Question {
	q := &Question{ID: valueID(c.Head, value), Kind: Menu, Label: words.Own(value, ""), Value: c.Values[value]}
	q.Choices = []Choice{{Label: a.l.Say("desk.ask.values.unsaid")}}
	for _, term := range c.To.Terms() {
		q.Choices = append(q.Choices, Choice{Value: term, Label: termLabel(a.l, c.To, term), Chosen: term == q.Value})
	}
	q.take = one(func(e *edit, term string) {
		column := e.m.Column(c.Head)
		if column.To == c.To && (term == "" || slices.Contains(c.To.Terms(), term)) {
			column.Values[value] = term
		}
	})
	return q
}

func valueID(head, value string) string { return idOf("value\x00" + head + "\x00" + value) }

func termLabel(l *words.Language, f mapping.Field, term string) words.Phrase {
	switch value := f.EnumValue(term); {
	case f == mapping.Type && l.Has("desk.case."+typeName(term)):
		return l.Say("desk.case." + typeName(term))
	case term == mapping.Unsaid:
		return l.Say("desk.ask.values.unsaid")
	case value != nil:
		return words.Plain(words.Capital(l.EnumName(string(value.Name()))))
	}
	return l.Say("desk.term." + term)
}
