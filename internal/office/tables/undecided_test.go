package tables_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/office/workspace"
)

func TestAPublicFileNeedsOneReviewAfterARestore(t *testing.T) {
	c, columns := newCity(t), strings.Replace(noVendor, "yes", "file", 1)
	c.update(openSheet(t, t.TempDir(), "", []byte(suppliers), columns))
	c.cards["list"].IsVouched, c.cards["list"].MayBeOutdated = false, true

	for _, want := range []importer.WhyReview{update.IsUnsure, ""} {
		s := openSheet(t, t.TempDir(), "", []byte(suppliers+potholes), "")
		s.HasPerson = true
		plan, err := c.plan(s)
		if check(t, err); plan.WhyReview(update.Choices{}) != want {
			t.Errorf("the run needs a review because of %q, want %q", plan.WhyReview(update.Choices{}), want)
		}
		c.take(plan, update.Choices{IsReviewed: true})
	}
}

func TestAGuessedColumnThatOnlyPrivateRowsFillIsUndecided(t *testing.T) {
	const file = "Name,Description,Supplier,Publish\nPermit check,Compares applications.,,yes\nInformers,Lists them.,Nimbrel,no\n"
	c := newCity(t)
	c.update(openSheet(t, t.TempDir(), "", []byte(file), ""))
	if c.update(openSheet(t, t.TempDir(), "", []byte(strings.Replace(file, ",,", ",Corvane,", 1)), "")); c.has("Corvane") {
		t.Errorf("the next run signs\n%s", c.signed.String())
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
	}{"with a card": {other, true}, "an adoption": {first, false}} {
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
		c.update(openSheet(t, t.TempDir(), "", []byte(first+"Bin forecast,Predicts full bins.,Yes.\nInformers,Lists them.,"+cell+"\n"), ""))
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
		out, err := plan.Drafts(tables.Choices{CompletesNewRows: true})
		check(t, err)
		list := out.New[0].Body.GetDeployment()
		list.Sites = list.Sites[:2]
		c.sign(out)

		for _, file := range files {
			c.update(openSheet(t, t.TempDir(), "cameras", []byte(file), ""))
		}
		if c.has("Refuge") {
			t.Errorf("%s, the place is public", name)
		}
	}
}
