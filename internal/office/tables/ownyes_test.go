package tables_test

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/draft"
)

func TestNoGeneralYesCoversALaterRowThatIsMarkedSecret(t *testing.T) {
	const head, old = "Name,Notes\n", "Bin forecast,Ask the depot\nHelp chat,Renew in May\n"
	for note, isMarked := range map[string]bool{
		"Secret": true, "internal only": true, "OFFICIAL-SENSITIVE": true, "Confidential - do not publish": true, "Ask the police first. Do not publish!": true,
		"Non-confidential": false, "No secret to anybody": false,
	} {
		c := newCity(t)
		c.update(openSheet(t, t.TempDir(), "", []byte(head+old), "public: yes\ncolumns: {Name: name, Notes: unused}"))
		for name, hasPerson := range map[string]bool{"Tip model": true, "Fraud score": false} {
			s := openSheet(t, t.TempDir(), "", []byte(head+old+name+","+note+"\n"), "")
			s.HasPerson = hasPerson
			plan, err := c.plan(s)
			check(t, err)
			if waits := plan.Unconfirmed(update.Choices{Confirm: []string{update.All}}); (len(waits) > 0) != isMarked {
				t.Errorf("with the note %q and a person: %v, these rows wait: %+v", note, hasPerson, waits)
			}
		}
	}
}

func TestAPrivateTwinIsNoChangeOfItsPublishedRow(t *testing.T) {
	for name, c := range map[string]struct{ as, columns, others, public, twin, edited string }{
		"a system":            {"", openColumns, openHead + "Bin forecast,Predicts full bins.\n", "Help chat,Answers questions.", "Help chat,Links SECRET tips.", "Help chat,Links more SECRET tips."},
		"a place on one pole": {"cameras", "", "Id,Location,Latitude,Longitude\n1,Quay,52.3711,4.8813\n", "5,Market,52.3731,4.8926", "SECRET9,Market,52.3731,4.8926", "SECRET10,Market,52.3731,4.8926"},
		"a place with one id": {"cameras", "", "Id,Location,Latitude,Longitude\n1,Quay,52.3711,4.8813\n", "5,Market,52.3731,4.8926", "5,SECRET mast,52.3731,4.8926", "5,SECRET pole,52.3731,4.8926"},
	} {
		for _, isHidden := range []bool{false, true} {
			town := newCity(t)
			bring := func(file []byte, yaml string) *tables.Plan {
				plan, err := town.plan(openSheet(t, t.TempDir(), c.as, file, yaml))
				check(t, err)
				return plan
			}
			town.take(bring([]byte(c.others+c.public), "public: ask\n"+c.columns), update.Choices{Confirm: []string{update.All}})
			if isHidden {
				town.take(bring(workbookOf(t, "A", c.others+c.public+"\n~"+c.twin), ""), update.Choices{})
			} else {
				plan := bring([]byte(c.others+c.public+"\n"+c.twin), "")
				town.take(plan, update.Choices{Shown: keysOf(plan.Doubtful)})
			}

			plan := bring([]byte(c.others+c.edited), "")
			if town.take(plan, update.Choices{Confirm: []string{update.All}}); town.has("SECRET") {
				t.Errorf("%s, hidden: %v: the twin is signed", name, isHidden)
			}
			if town.take(bring([]byte(c.others+c.edited), ""), update.Choices{Confirm: keysOf(plan.Doubtful)}); !town.has("SECRET") {
				t.Errorf("%s, hidden: %v: its own yes does not publish it", name, isHidden)
			}
		}
	}
}

func TestWhatWasTakenOutOfADraftWaitsInEveryLaterRun(t *testing.T) {
	const cameras = "Location,Latitude,Longitude,Status\nMarket,52.3731,4.8926,In use\n"
	isSecret := func(d *draft.Draft) bool { return strings.Contains(d.Body.String(), "SECRET") }
	strike := func(all []*draft.Draft) []*draft.Draft { return slices.DeleteFunc(all, isSecret) }
	cut := func(all []*draft.Draft) []*draft.Draft {
		all[slices.IndexFunc(all, isSecret)].Body.GetDeployment().Summary.Texts[0].Value = new("Links tips.")
		return all
	}
	for name, c := range map[string]struct {
		as, first, next string
		edit            func([]*draft.Draft) []*draft.Draft
	}{
		"a struck row that is renamed":  {"", openHead + openRows + secretRow, openHead + openRows + "Tip model 2,Links SECRET tips.\n", strike},
		"a struck row that is reworded": {"", openHead + openRows + secretRow, openHead + openRows + "Informer,Ranks SECRET sources.\n", strike},
		"an edited row":                 {"", openHead + openRows + secretRow, openHead + openRows + "Informer,Ranks SECRET sources.\n", cut},
		"a place of a struck list":      {"cameras", cameras + "SECRET refuge,52.3611,4.8811,Planned\n", cameras + "SECRET refuge,52.3611,4.8811,In use\n", strike},
	} {
		town := newCity(t)
		plan, err := town.plan(openSheet(t, t.TempDir(), c.as, []byte(c.first), "public: yes"))
		check(t, err)
		out, err := plan.Drafts(tables.Choices{})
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

func TestARowGoesOnWaitingWithoutTheCause(t *testing.T) {
	const rule = "public: {column: Marking, yes: [Open], no: [Closed]}\n"
	const systems, places = "Name,Description,Marking\nHelp chat,Answers.,Open\n", "Location,Latitude,Longitude,Marking\nQuay,52.3711,4.8813,Open\n"
	const asSystems = "columns: {Name: name, Description: summary, Marking: unused}"
	for name, c := range map[string]struct{ as, mapping, first, doubtful, then string }{
		"a new row's marking": {"", "public: yes\n" + asSystems, systems, systems + "Tips,SECRET tips.,Confidential\n", systems + "Tips,SECRET tips.,Open\n"},
		"a change's marking":  {"", "public: yes\n" + asSystems, systems + "Tips,Links.,Open\n", systems + "Tips,SECRET tips.,Confidential\n", systems + "Tips,SECRET tips.,Open\n"},
		"a slipped no":        {"", rule + asSystems, systems + "Bins,Predicts.,Open\n", systems + "Bins,Predicts.,Closed\nTips,SECRET tips.,Open\n", ""},
		"a slipped new value": {"", rule + asSystems, systems + "Bins,Predicts.,Open\n", systems + "Bins,Predicts.,Police\nTips,SECRET tips.,Open\n", ""},
		"a slipped place":     {"cameras", rule, places + "Market,52.3731,4.8926,Open\n", places + "Market,52.3731,4.8926,Closed\nSECRET refuge,52.3611,4.8811,Open\n", ""},
	} {
		town := newCity(t)
		town.update(openSheet(t, t.TempDir(), c.as, []byte(c.first), c.mapping))
		for _, file := range []string{c.doubtful, cmp.Or(c.then, c.doubtful)} {
			plan, err := town.plan(openSheet(t, t.TempDir(), c.as, []byte(file), ""))
			check(t, err)
			town.take(plan, withdrawingAll(plan))
		}
		if town.has("SECRET") {
			t.Errorf("after %s, the row is signed", name)
		}
	}
}

// withdrawingAll returns a yes to all new rows, and to withdrawing all missing ones.
func withdrawingAll(plan *tables.Plan) update.Choices {
	choices := update.Choices{Confirm: []string{update.All}, Yes: map[string]bool{}}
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

		if town.update(openSheet(t, t.TempDir(), c.as, []byte(c.next), ""), update.All); town.has("SECRET") {
			t.Errorf("%s brings the cell back", name)
		}
	}
}

func TestAFileOfPlacesGivesTheTownItsNoes(t *testing.T) {
	const head, market, refuge = "Location,Latitude,Longitude,Publish\n", "Market,52.3731,4.8926,yes\n", "Refuge,52.3611,4.8811,"
	for name, file := range map[string][]byte{"private": []byte(head + market + refuge + "no\n"), "hidden": workbookOf(t, "A", head+market+"~"+refuge+"yes")} {
		s := newSheet(t.TempDir(), "list", file)
		s.IsSites = true
		check(t, s.Read(&mapping.Mapping{Rows: mapping.Places}))
		plan, err := s.Plan(tables.City{})
		check(t, err)
		card, _ := plan.NoesOfSites().Among(nil, "cameras")

		c, both := newCity(t), draftsOf(t, openSheet(t, t.TempDir(), "cameras", []byte(head+market+refuge+"yes\n"), "public: yes")).New
		check(t, draft.Number(both, c))
		all, err := update.Objections(update.Log{Cards: []*update.Card{card}}, nil, both, c.Attachment, c.now)
		if check(t, err); len(all) != 1 || all[0].Name != "Refuge" {
			t.Errorf("%s: the objections are %+v", name, all)
		}
	}
}
