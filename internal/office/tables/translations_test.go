package tables_test

import (
	"testing"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/update"
)

func TestAdoptionTrustsNoUnsignedImport(t *testing.T) {
	const file = "Service name,Description,description_nl,Supplier\nBirths,Register a child.,Geheim,Nimbrel\nRents,Help with the rent.,Stil,Corvane\n"
	for _, rows := range []string{"systems", "services"} {
		c, hers := newCity(t), t.TempDir()
		c.update(openSheet(t, t.TempDir(), "", []byte(file), "public: yes\nrows: systems\ncolumns: {Service name: name, Description: summary}"))
		clear(c.cards) // An earlier release wrote none.
		guess := "public: yes\nrows: " + rows + "\ncolumns: {Service name: name, Description: summary, description_nl: summary.nl, Supplier: vendor}"
		if rows == "services" {
			guess = "public: yes\nrows: services\ncolumns: {Service name: name, Description: summary, description_nl: summary.nl, Supplier: unused}"
		}
		imported := openSheet(t, hers, "", []byte(file), guess)
		imported.IsChosen = true
		check(t, draftsOf(t, imported).Commit())

		s := openSheet(t, hers, "", []byte(file), "")
		s.HasPerson = true
		if plan, _ := c.update(s); !plan.IsAdoption || len(c.revisions) != 2 || c.has("Geheim") || c.has("Nimbrel") {
			t.Errorf("after an unsigned import of %s, it is an adoption: %t, and this is signed:\n%s", rows, plan.IsAdoption, c.signed.String())
		}
	}
}

func TestAllDoesNotMeanATranslationOfAPrivateColumn(t *testing.T) {
	const file = "Name,Purpose,Doel (Dutch),Colour,Colour (Dutch)\nBins,Traps dumpers,Betrapt storters,Red,Rood\n"
	s := openSheet(t, t.TempDir(), "", []byte(file), "public: yes\ncolumns: {Name: name, Purpose: unused, Colour: text}")
	for _, head := range []string{"Doel (Dutch)", "Colour (Dutch)"} {
		s.In.Mapping.Columns = append(s.In.Mapping.Columns, mapping.Column{Head: head, To: mapping.Unused, Undecided: true})
	}

	offers := s.Offers()
	if len(offers) != 2 || !offers[0].IsDelicate || offers[1].IsDelicate {
		t.Errorf("the offers are %+v, want only the first to be delicate", offers)
	}
}

func TestADeclinedRowIsKnownByItsTranslatedName(t *testing.T) {
	const both = "Name,name_nl\nBirths,Geboorte\n"
	c, folder := newCity(t), t.TempDir()
	c.update(openSheet(t, folder, "", []byte(both), "public: yes\nrows: services\ncolumns: {Name: name, name_nl: name.nl}"))
	s := openSheet(t, folder, "", []byte(both+"Shelter,Opvang\n"), "")
	s.HasPerson = true
	plan, err := c.plan(s)
	check(t, err)
	c.take(plan, update.Choices{Shown: keysOf(plan.Rows)})

	c.update(openSheet(t, t.TempDir(), "", []byte("Naam\nOpvang\nHuur\n"), "table: Dutch\npublic: yes\nrows: services\ncolumns: {Naam: name}"))
	if !c.has("Huur") || c.has("Opvang") {
		t.Errorf("want the new row without the declined one:\n%s", c.signed.String())
	}
}
