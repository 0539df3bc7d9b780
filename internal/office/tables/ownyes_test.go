package tables_test

import (
	"slices"
	"strings"
	"testing"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/draft"
)

func TestWhatWasTakenOutOfADraftWaitsInEveryLaterRun(t *testing.T) {
	const cameras = "Location,Latitude,Longitude,Status\nMarket,52.3731,4.8926,In use\n"
	isSecret := func(d *draft.Draft) bool { return strings.Contains(d.Body.String(), "SECRET") }
	strike := func(all []*draft.Draft) []*draft.Draft { return slices.DeleteFunc(all, isSecret) }
	for name, c := range map[string]struct {
		as, first, next string
		edit            func([]*draft.Draft) []*draft.Draft
	}{
		"a struck row":                  {"", openHead + openRows + secretRow, openHead + openRows + "Tip model,Ranks SECRET sources.\n", strike},
		"a struck row in another table": {"", openHead + openRows + secretRow, openHead + "Tree map,Counts trees.\n" + secretRow, strike},
		"a place of a struck list":      {"cameras", cameras + "SECRET refuge,52.3611,4.8811,Planned\n", cameras + "SECRET refuge,52.3611,4.8811,In use\n", strike},
	} {
		town := newCity(t)
		plan, err := town.plan(openSheet(t, t.TempDir(), c.as, []byte(c.first), "public: yes"))
		check(t, err)
		out, err := plan.Drafts(tables.Choices{CompletesNewRows: true})
		check(t, err)
		out.New, out.Files = c.edit(out.New), nil
		town.sign(out)

		for run := range 3 {
			plan, err := town.plan(openSheet(t, t.TempDir(), c.as, []byte(c.next), ""))
			check(t, err)
			if town.take(plan, withdrawingAll(plan)); town.has("SECRET") {
				t.Errorf("%s is signed in run %d", name, run+1)
				break
			}
		}
	}
}

// withdrawingAll returns a yes to all new rows, and to withdrawing all missing ones.
func withdrawingAll(plan *tables.Plan) update.Choices {
	choices := update.Choices{Yes: map[string]bool{}}
	for _, row := range plan.Rows {
		choices.Yes[row.Key] = row.State == update.Missing
	}
	return choices
}

func TestANewRecordDoesNotUndoAnEditOfItsRow(t *testing.T) {
	const places, systems = "Location,Latitude,Longitude,Status\nMarket,52.3731,4.8926,In use\nSECRET house,52.3611,4.8811,", "Name,Purpose,Retention\n"
	public := func(text **string) { *text = new(strings.ReplaceAll(**text, "SECRET", "A")) }
	for name, c := range map[string]struct {
		as, first, next string
		edit            func(*declarationv1.Deployment)
	}{
		"a retired place": {"cameras", places + "In use\n", places + "Retired\n", func(d *declarationv1.Deployment) { public(&d.Sites[1].Label) }},
		"a name":          {"", systems + "SECRET tool,Ranks claims.,\n", systems + "SECRET tool,Ranks claims.,30 days\n", func(d *declarationv1.Deployment) { public(&d.Name.Texts[0].Value) }},
		"a purpose": {"", systems + "Tool,Ranks SECRET claims.,\nChat,Answers.,\n", systems + "Tool,Ranks SECRET claims.,30 days\nChat,Answers.,\n", func(d *declarationv1.Deployment) {
			public(&d.Summary.Texts[0].Value)
			for _, text := range d.GetPurposeText().GetTexts() {
				public(&text.Value)
			}
		}},
	} {
		town := newCity(t)
		decided := map[string]string{"": "columns: {Name: name, Purpose: purpose, Retention: retention}"}[c.as]
		plan, err := town.plan(openSheet(t, t.TempDir(), c.as, []byte(c.first), "public: yes\n"+decided))
		check(t, err)
		out, err := plan.Drafts(tables.Choices{})
		check(t, err)
		c.edit(out.New[0].Body.GetDeployment())
		if town.sign(out); town.has("SECRET") {
			t.Fatalf("%s: the edit has missed a text:\n%s", name, town.signed.String())
		}

		if town.update(openSheet(t, t.TempDir(), c.as, []byte(c.next), "")); town.has("SECRET") {
			t.Errorf("%s brings the cell back", name)
		}
	}
}

func TestANewRuleFreesNoRowOfAPublishedTable(t *testing.T) {
	const file, columns = "Name,Marking\nBin forecast,Open\nSECRET tips,Closed\n", "\ncolumns: {Name: name, Marking: unused}"
	c := newCity(t)
	c.update(openSheet(t, t.TempDir(), "", []byte(file), "public: {column: Marking, yes: [Open], no: [Closed]}"+columns))

	wider := c.versionLine(file) + "public: {column: Marking, yes: [Open, Closed]}" + columns
	plan, _ := c.update(openSheet(t, t.TempDir(), "", []byte(file), wider))
	if c.has("SECRET") {
		t.Fatal("the row goes out without a yes of its own")
	}
	if c.update(openSheet(t, t.TempDir(), "", []byte(file), ""), keysOf(plan.Doubtful)...); !c.has("SECRET") {
		t.Error("its own yes does not publish the row")
	}
}
