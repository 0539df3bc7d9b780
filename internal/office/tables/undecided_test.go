package tables_test

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

func TestAColumnThatAnImportHasTakenBackIsUndecided(t *testing.T) {
	const places = "Location,Latitude,Longitude,Address\nMarket,52.3731,4.8926,Nimbrel\nStation,52.3791,4.9003,Corvane\n"
	const ofPlaces = "public: yes\nrows: places\ncolumns: {Location: site.label, Latitude: site.latitude, Longitude: site.longitude, Address: site.address}"
	wider := strings.Replace(noVendor, "unused", "vendor", 1)
	for name, tc := range map[string]struct{ as, file, first, then, column string }{
		"a column of systems": {"", suppliers, wider, noVendor, "Supplier"},
		"a column of places":  {"cameras", places, ofPlaces, strings.Replace(ofPlaces, "site.address", "unused", 1), "Address"},
		"a rule":              {"", suppliers, noVendor, strings.Replace(noVendor, "yes", "{column: Supplier, yes: [Nimbrel, Corvane]}", 1), "Supplier"},
	} {
		t.Run(name, func(t *testing.T) {
			c, folder := newCity(t), t.TempDir()
			open := func(yaml string) *tables.Sheet { return openSheet(t, folder, tc.as, []byte(tc.file), yaml) }
			c.update(open(tc.first))

			copies, err := workspace.TablesOf(slices.Collect(maps.Values(c.cards)))
			check(t, err)
			plan, err := open(tc.then).Plan(tables.City{Cards: copies})
			check(t, err)
			if want := (tables.Warning{Kind: "taken_back", Name: tc.column}); !slices.Contains(plan.Warnings, want) {
				t.Errorf("the import warns of %v, want %v", plan.Warnings, want)
			}
			out, err := plan.Drafts(tables.Choices{})
			check(t, err)
			check(t, out.Commit())

			var version string
			for _, yaml := range []string{"", tc.first} {
				s := open(yaml)
				_, err = c.plan(s)
				if found, ok := errors.AsType[*tables.NewColumnsError](err); !ok || !found.AreTakenBack || !slices.Equal(found.Heads, []string{tc.column}) {
					t.Fatalf("the job with the mapping %q: %v, want a NewColumnsError of %s", yaml, err, tc.column)
				}
				version = fmt.Sprintf("version: %d\n", s.CardVersion())
			}

			c.update(open(version + tc.first))
			if _, err := c.plan(open("")); err != nil {
				t.Errorf("the job after a decision: %v", err)
			}
		})
	}
}

func TestAColumnThatAnAdoptionHasRefusedIsUndecided(t *testing.T) {
	for _, confirmed := range [][]string{nil, {"dep/2"}} {
		c := newCity(t)
		c.update(openSheet(t, t.TempDir(), "", []byte(suppliers), noVendor))
		clear(c.cards) // An earlier release wrote none.

		plan, err := c.plan(openSheet(t, t.TempDir(), "", []byte(suppliers), strings.Replace(noVendor, "unused", "vendor", 1)))
		check(t, err)
		choices := plan.KeepAll()
		for _, key := range confirmed {
			delete(choices.Keep, key)
		}
		choices.Confirm = confirmed
		c.take(plan, choices)

		_, err = c.plan(openSheet(t, t.TempDir(), "", []byte(suppliers+potholes), ""))
		if stops := errors.As(err, new(*tables.NewColumnsError)); stops != (confirmed == nil) || c.has("Corvane") == stops {
			t.Errorf("with a yes to %v, the next job gives %v, and this is public:\n%s", confirmed, err, c.signed.String())
		}
	}
}

func TestAChangeThatARestoredLogHasLostNeedsItsOwnYes(t *testing.T) {
	c, named := newCity(t), []byte(strings.Replace(suppliers, "full bins", "the bins of Jan Visser", 1))
	c.update(openSheet(t, t.TempDir(), "", []byte(suppliers), noVendor))
	backup := maps.Clone(c.revisions)
	c.update(openSheet(t, t.TempDir(), "", named, ""))

	c.revisions = backup
	c.signed.Reset()
	c.cards["list"].IsVouched = false
	c.cards["list"].MayBeOutdated = true
	for range 2 { // The first run confirms the card.
		s := openSheet(t, t.TempDir(), "", []byte(strings.Replace(string(named), "Answers", "Takes", 1)), "")
		s.HasPerson = true
		if c.update(s, update.All); c.has("Visser") || !c.has("Takes questions") {
			t.Fatalf("want only the change that is new:\n%s", c.signed.String())
		}
	}
	if c.update(openSheet(t, t.TempDir(), "", named, ""), "dep/2"); !c.has("Visser") {
		t.Error("its own yes does not publish the row")
	}
}

func TestAdditionsToAnEarlierImportPublishNoFurtherColumn(t *testing.T) {
	c := newCity(t)
	c.update(openSheet(t, t.TempDir(), "", []byte(suppliers), noVendor))
	clear(c.cards) // An earlier release wrote none.

	c.update(openSheet(t, t.TempDir(), "", []byte("Name,Description,Supplier\n"+potholes), ""))
	if !c.has("Finds damage") || c.has("Tarvex") {
		t.Errorf("want the new row without its supplier:\n%s", c.signed.String())
	}
}

func TestAGuessedColumnThatOnlyPrivateRowsFillIsUndecided(t *testing.T) {
	const file = "Name,Description,Supplier,Publish\nPermit check,Compares applications.,,yes\nInformers,Lists them.,Nimbrel,no\n"
	c := newCity(t)
	c.update(openSheet(t, t.TempDir(), "", []byte(file), ""))
	_, err := c.plan(openSheet(t, t.TempDir(), "", []byte(strings.Replace(file, ",,", ",Corvane,", 1)), ""))
	if found, ok := errors.AsType[*tables.NewColumnsError](err); !ok || !slices.Equal(found.Heads, []string{"Supplier"}) {
		t.Errorf("the next plan: %v, want a NewColumnsError of Supplier", err)
	}
}

func TestAScriptThatStopsBeforeAnAdoptionLeavesNoPrivateColumnPublic(t *testing.T) {
	const file = "Location,Latitude,Longitude,Address,Owner\nMarket,52.3731,4.8926,1 Elm Close,Nimbrel\nStation,52.3791,4.9003,2 Oak Road,Corvane\n"
	c := newCity(t)
	c.update(openSheet(t, t.TempDir(), "cameras", []byte(file),
		"public: yes\nrows: places\ncolumns: {Location: site.label, Latitude: site.latitude, Longitude: site.longitude, Address: unused, Owner: unused}"))
	clear(c.cards) // An earlier release wrote none.

	s := openSheet(t, t.TempDir(), "cameras", []byte(file), "")
	if len(s.In.Questions) == 0 {
		t.Fatal("the file raises no question")
	}
	check(t, s.Recognise(c.known()))
	for _, header := range []string{"Address", "Owner"} {
		if column := s.Mapping().Column(header); column.To.IsPublished() {
			t.Errorf("the mapping publishes %s as %s", header, column.To)
		}
	}
}

func TestAPlaceThatMayBeErasedNeedsItsOwnYes(t *testing.T) {
	const clean, refuge = "Location,Latitude,Longitude\nMarket,52.3731,4.8926\n", "Refuge,52.3611,4.8811\n"
	bring := func(c *city, as, file string, confirm ...string) *tables.Plan {
		s := openSheet(t, t.TempDir(), as, []byte(file), "public: yes")
		s.Options.IsAsGiven = true
		plan, _ := c.update(s, confirm...)
		return plan
	}
	c := newCity(t)
	bring(c, "cameras", clean+refuge)
	c.revisions[declaration.Subject{Kind: declaration.Deployment, Number: 1}][0].Body = nil
	c.signed.Reset()
	if cells := bring(c, "cameras", clean).Report.Cells; cells.Published != 0 {
		t.Errorf("%d cells of the erased list count as published", cells.Published)
	}

	bring(c, "again", clean, keysOf(bring(c, "again", clean).Doubtful)...)
	waiting := bring(c, "again", clean+refuge, update.All).Doubtful
	if !c.has("Market") || c.has("Refuge") {
		t.Fatalf("want the list again without the refuge:\n%s", c.signed.String())
	}
	if bring(c, "again", clean+refuge, keysOf(waiting)...); !c.has("Refuge") {
		t.Error("its own yes does not publish the place")
	}
}

func TestAKnownRegisterKeepsPrivateWhatItsOtherFilesDo(t *testing.T) {
	const head = "year,agency,tool_name,tool_desc_brief,tool_desc_detail,vendor,Marking\n"
	const first = head + "2022,FDNY,Dispatch,Sends units.,Sends the nearest unit.,Nimbrel,Open\n2022,FDNY,Arson score,Scores.,Scores people.,Nimbrel,Staff\n"
	const other = head + "2022,NYPD,Patterns,Finds them.,Finds like crimes.,Tarvex,Open\n2022,NYPD,Informers,Lists them.,Lists informers.,Tarvex,Staff\n"
	open := func(file string) *tables.Sheet {
		ws := shorthand.Workspace{City: "gb-testford", Language: "en", Country: "US", Accountable: "Test City"}
		s := tables.New(workspace.Folder(t.TempDir()), ws, newCity(t).now, "list.csv", "nyc-local-law-35", []byte(file))
		check(t, s.OpenWith(nil, false))
		return s
	}
	for name, tc := range map[string]struct {
		file      string
		keepsCard bool
	}{"with a card": {other, true}, "additions to an old import": {other, false}, "an adoption": {first, false}} {
		c, s := newCity(t), open(first)
		tables.Give(s.In.Mapping, map[string]mapping.Field{"vendor": mapping.Unused})
		s.In.Mapping.AnswerRows(mapping.Public, mapping.RowAnswer{Column: "Marking", Values: map[string]bool{"Open": true, "Staff": false}})
		c.update(s)
		if !tc.keepsCard {
			clear(c.cards)
		}

		c.update(open(tc.file), "dep/1")
		if c.has("Nimbrel") || c.has("Tarvex") || tc.keepsCard && c.has("Informers") || c.has("Patterns") != (tc.file == other) {
			t.Errorf("%s publishes\n%s", name, c.signed.String())
		}
	}
}

func TestAColumnThatTurnsPrivateWarnsOfItsPublishedCells(t *testing.T) {
	c, want := newCity(t), tables.Warning{Kind: "made_private", Name: "Supplier"}
	c.update(openSheet(t, t.TempDir(), "", []byte(suppliers), strings.Replace(noVendor, "unused", "vendor", 1)))
	if plan, _ := c.update(openSheet(t, t.TempDir(), "", []byte(suppliers), c.versionLine(suppliers)+noVendor)); !slices.Contains(plan.Warnings, want) {
		t.Errorf("the update warns of %v, want %v", plan.Warnings, want)
	}
	if plan, _ := c.update(openSheet(t, t.TempDir(), "", []byte(suppliers), "")); slices.Contains(plan.Warnings, want) {
		t.Error("the next update warns again")
	}
}

func TestAYesWithARemarkPublishesNoRow(t *testing.T) {
	const first = "Name,Description,Publish\nPermit check,Compares applications.,Yes\n"
	for _, cell := range []string{"Yes - internal only", `"Yes, once legal has agreed"`, "a) yes (not before the trial ends)", "Ja (intern)"} {
		c := newCity(t)
		c.update(openSheet(t, t.TempDir(), "", []byte(first), "public: yes"))
		c.update(openSheet(t, t.TempDir(), "", []byte(first+"Bin forecast,Predicts full bins.,Yes.\nInformers,Lists them.,"+cell+"\n"), ""), update.All)
		if c.has("Informers") || !c.has("Bin forecast") {
			t.Errorf("with %s, want only the rows with a plain yes:\n%s", cell, c.signed.String())
		}
	}
}

func TestAPlaceThatWasStruckFromItsDraftStaysOut(t *testing.T) {
	const clean, refuge = "ID,Location,Latitude,Longitude\nC1,Market,52.3731,4.8926\nC2,Station,52.3791,4.9003\n", "C3,Refuge,52.3611,4.8811\n"
	renumbered := strings.ReplaceAll(clean+refuge, "C", "D")
	for name, files := range map[string][]string{
		"after a file without it": {clean, clean + refuge},
		"after two edits":         {renumbered, strings.Replace(renumbered, "4.8811", "4.88111", 1)},
	} {
		c := newCity(t)
		plan, err := c.plan(openSheet(t, t.TempDir(), "cameras", []byte(clean+refuge), "public: yes"))
		check(t, err)
		out, err := plan.Drafts(tables.Choices{})
		check(t, err)
		list := out.New[0].Body.GetDeployment()
		list.Sites = list.Sites[:2]
		c.sign(out)

		for _, file := range files {
			c.update(openSheet(t, t.TempDir(), "cameras", []byte(file), ""), update.All)
		}
		if c.has("Refuge") {
			t.Errorf("%s, the place is public", name)
		}
	}
}

func TestAScriptHoldsANewRowThatMayBePrivate(t *testing.T) {
	const plain = "Bin forecast,Predicts full bins.,"
	for name, tc := range map[string]struct{ first, then string }{
		"another marking": {
			"Name,Description,Marking\nPermit check,Compares applications.,Open\n",
			"Name,Description,Marking\nPermit check,Compares applications.,Open\n" + plain + "Open\nInformers,Lists them.,Police only\n",
		},
		"no grade yet": {
			"Name,Description,Confidential\nPermit check,Compares applications.,No\nRaids,Plans them.,Yes\n",
			"Name,Description,Confidential\nPermit check,Compares applications.,No\nRaids,Plans them.,Yes\n" + plain + "N\nInformers,Lists them.,\n",
		},
		"all ids are new": {
			"ID,Name,Description,Publish\nA-26-1,Bin forecast,Predicts full bins.,yes\nA-26-2,Informer list,Names them.,no\n",
			"ID,Name,Description,Publish\nA-27-1,Bin forecast,Predicts full bins.,yes\nA-27-2,Informers,Lists them.,yes\n",
		},
	} {
		c := newCity(t)
		c.update(openSheet(t, t.TempDir(), "", []byte(tc.first), "public: yes"))
		if c.update(openSheet(t, t.TempDir(), "", []byte(tc.then), ""), update.All); c.has("Informers") || !c.has("Bin forecast") {
			t.Errorf("%s: want all rows but the last:\n%s", name, c.signed.String())
		}
	}
}

func TestAShiftAmongPublishedRowsHoldsTheNewTexts(t *testing.T) {
	const head = "Name,Remarks,Notes,Publish\n"
	const columns = "public: yes\ncolumns: {Name: name, Remarks: summary, Notes: unused, Publish: publish}"
	for name, tc := range map[string]struct{ first, then string }{
		"a sorted column": {
			"Gates,Faces north,,yes\nLamps,Faces south,,yes\nBins,,,yes\n",
			"Gates,Faces SECRET flat,,yes\nLamps,Faces north,,yes\nBins,Faces south,,yes\nVan,,,no\n",
		},
		"a deleted cell": {
			"Gates,Faces north,,yes\nLamps,Faces south,,yes\n",
			"Gates,Faces south,,yes\nLamps,Faces east,,yes\nBins,Faces SECRET flat,,yes\nVan,,,no\n",
		},
		"swapped columns": {
			"Gates,,Ask legal,yes\nLamps,Faces south,,yes\n",
			"Gates,Ask legal,,yes\nLamps,,Faces south,yes\nBins,SECRET dispute,Faces east,yes\n",
		},
	} {
		c := newCity(t)
		c.update(openSheet(t, t.TempDir(), "", []byte(head+tc.first), columns))
		if c.update(openSheet(t, t.TempDir(), "", []byte(head+tc.then), ""), update.All); c.has("SECRET") {
			t.Errorf("%s publishes\n%s", name, c.signed.String())
		}
	}
}
