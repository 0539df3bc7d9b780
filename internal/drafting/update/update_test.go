package update_test

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
)

const (
	head    = "ID,Name,Description,Status,Supplier,Retention,DPIA"
	permits = "A-1,Permits,Checks an application.,In use,Acme,30 days,2024-03-15"
	bins    = "A-2,Bins,Predicts full bins.,Pilot,Borealis,1 year,"
	lights  = "A-3,Lights,Dims the street lights.,In use,,,"
)

var register = lines(head, permits, bins, lights)

// bothWays runs a test after an update has published a file, and after a plain import has.
func bothWays(t *testing.T, as string, file []byte, test func(*testing.T, *city)) {
	for name, begin := range map[string]func(*city){
		"after an update": func(c *city) { c.bring(file, "*") },
		"after an import": func(c *city) { c.imports(file, nil) },
	} {
		t.Run(name, func(t *testing.T) {
			c := newCity(t)
			c.opt.As = as
			begin(c)
			test(t, c)
		})
	}
}

func TestWhatTheOfficerAddedStays(t *testing.T) {
	bothWays(t, "", register, func(t *testing.T, c *city) {
		c.byHand("dep/1", declaration.Amend, func(b *declarationv1.Body) {
			dep := b.GetDeployment()
			dep.Summary, dep.Appeal = text("en", "Checks an application.", "nl", "Toetst een aanvraag."), text("en", "Write to us.")
			dep.Parties[1].Country = new("DK")
		})
		c.byHand("use/1", declaration.Amend, func(b *declarationv1.Body) { b.GetDataUse().Retention[0].What = text("en", "the application") })
		c.wantNotes(c.unchanged(register))
		want, wantUse := proto.CloneOf(c.record("dep/1").Body.GetDeployment()), proto.CloneOf(c.record("use/1").Body.GetDataUse())
		want.Summary.Texts[0].Value, wantUse.Retention[0].Duration = new("Checks a request."), new("P60D")

		r := c.bring(replace(register, "an application", "a request", "30 days", "60 days"), "changed Permits")
		if row := r.Rows[0]; row.Line != 2 || !row.Weakens() || !row.Translations || row.Overrides {
			t.Errorf("the row is %+v, want line 2, weakening, and with translations", row)
		}
		dep, use := c.record("dep/1"), c.record("use/1")
		if !proto.Equal(dep.Body.GetDeployment(), want) || !proto.Equal(use.Body.GetDataUse(), wantUse) {
			t.Errorf("the records are\n%v\n%v\nwant\n%v\n%v", dep.Body, use.Body, want, wantUse)
		}
		if dep.Statement.Provenance != declaration.CityOwn || c.record("asm/1").Statement.Revision != 1 {
			t.Error("the record is an import again, or its assessment was amended")
		}
	})
}

func TestACorrectionStaysUntilItsCellChanges(t *testing.T) {
	bothWays(t, "", register, func(t *testing.T, c *city) {
		c.byHand("use/1", declaration.Amend, func(b *declarationv1.Body) { b.GetDataUse().Retention[0].Duration = new("P45D") })
		c.byHand("dep/2", declaration.Amend, func(b *declarationv1.Body) { b.GetDeployment().Name = text("en", "Waste bins") })
		c.wantNotes(c.unchanged(register), "corrected Permits data_use.retention", "corrected Waste bins deployment.name")
		r := c.bringDespite(update.Conflict, replace(register, "30 days", "60 days"), "changed Permits")
		if kept := c.record("use/1").Body.GetDataUse().GetRetention(); !r.Rows[0].Overrides || len(kept) != 1 || kept[0].GetDuration() != "P60D" {
			t.Errorf("the row is %+v and the retention %v, want the correction replaced, and that shown", r.Rows[0], kept)
		}
	})
}

func TestACorrectionBeforeTheFirstSignatureStays(t *testing.T) {
	c := newCity(t)
	out := c.save(c.compare(register), false)
	out.New[0].Body.GetDeployment().Summary, out.New[0].Body.Nickname = text("en", "Better words."), new("better")
	out.New[2].Body.GetAssessment().Covers = []string{"better"}
	c.accept(out)
	c.wantNotes(c.unchanged(register), "corrected Permits deployment.summary")
}

func TestAChangeCountsOnceItIsSigned(t *testing.T) {
	bothWays(t, "", register, func(t *testing.T, c *city) {
		longer := replace(register, "30 days", "60 days")
		c.writeCard(c.save(c.compare(longer), false)) // The signing fails.
		c.byHand("use/1", declaration.Amend, func(b *declarationv1.Body) { b.GetDataUse().Summary = text("en", "Applications.") })
		c.bring(longer, "changed Permits")
		c.byHand("use/1", declaration.Amend, func(b *declarationv1.Body) { b.GetDataUse().Retention[0].Duration = new("P45D") })
		c.unchanged(longer)
	})
}

func TestAKeptRowIsNotShownAgain(t *testing.T) {
	bothWays(t, "", register, func(t *testing.T, c *city) {
		longer := replace(register, "30 days", "60 days")
		if out := c.choose(c.compare(longer), update.Choices{Keep: map[string]bool{"dep/1": true}}); out.Changed != nil {
			t.Errorf("a kept row gives %d drafts", len(out.Changed))
		}
		c.wantNotes(c.unchanged(longer), "corrected Permits data_use.retention")
	})
}

func TestACellTakesAValueAwayUnlessItsRecordNeedsIt(t *testing.T) {
	bothWays(t, "", register, func(t *testing.T, c *city) {
		r := c.bring(replace(register, "30 days", "as the law says", "Pilot", "half way", "2024-03-15", "ask Legal"), "changed Permits", "changed Bins")
		c.wantNotes(r)
		if c.kept("use/1") != "as the law says" || c.record("dep/2").Body.GetDeployment().Status != nil || c.record("asm/1").Statement.Revision != 1 {
			t.Error("a cell that is not understood has kept its old code, or has changed the assessment")
		}
		c.bring(register, "changed Permits", "changed Bins")
		c.unchanged(lines("ID,Name", "A-1,Permits", "A-2,Bins", "A-3,Lights"))
		c.bring(replace(register, "Acme", "none"), "changed Permits")
		if parties := c.record("dep/1").Body.GetDeployment().GetParties(); len(parties) != 1 {
			t.Errorf("the parties are %v, want the city alone", parties)
		}
		c.byHand("dep/2", declaration.Amend, nil)
		c.wantNotes(c.unchanged(replace(register, "Acme", "none", "Predicts full bins.", "")), "needed Bins deployment.summary")
	})
}

func TestAnAnswerForAnEmptyCellStays(t *testing.T) {
	c := newCity(t)
	c.imports(register, func(drafts []*draft.Draft) {
		d := drafts[len(drafts)-1]
		vendor := &declarationv1.Party{Name: new("Lumen"), Role: declarationv1.PartyRole_PARTY_ROLE_VENDOR.Enum()}
		d.Provenance, d.Body.GetDeployment().Parties = declaration.CityOwn, append(d.Body.GetDeployment().Parties, vendor)
	})
	c.unchanged(register)
	c.unchanged(register)
}

func TestOnlyWhatARunHasWithdrawnComesBackWithoutAYes(t *testing.T) {
	bothWays(t, "", register, func(t *testing.T, c *city) {
		shorter := lines(head, bins, lights)
		if out := c.save(c.compare(shorter), false); out.Changed != nil {
			t.Fatalf("a missing row without a yes gives %d drafts", len(out.Changed))
		}
		c.bring(shorter, "missing Permits")
		isWithdrawn := func(name string) bool { return c.record(name).Statement.Operation == declaration.Withdraw }
		parts := []string{"dep/1", "use/1", "asm/1"}
		if slices.ContainsFunc(parts, func(name string) bool { return !isWithdrawn(name) }) {
			t.Error("the system was not withdrawn with its parts")
		}
		c.bring(register, "changed Permits")
		if slices.ContainsFunc(parts, isWithdrawn) {
			t.Error("the system has not come back with its parts")
		}

		for _, name := range slices.Backward(parts) {
			c.byHand(name, declaration.Withdraw, nil)
		}
		c.wantNotes(c.unchanged(register), "withdrawn Permits")
		c.accept(c.choose(c.compare(register), update.Choices{Reason: "It is back.", Yes: map[string]bool{"dep/1": true}}))
		if slices.ContainsFunc(parts, isWithdrawn) {
			t.Error("the system was not reinstated with its parts")
		}
		c.bring(replace(register, "2024-03-15", ""), "missing Permits")
		if isWithdrawn("dep/1") || !isWithdrawn("asm/1") {
			t.Error("an emptied cell did not withdraw the assessment alone")
		}
	})
}

func TestRecordsOfOtherTablesAreNotMissing(t *testing.T) {
	other := lines(head, "A-1,Ferries,Plans the ferries.,In use,Acme,30 days,", "A-2,Locks,Opens the locks.,Pilot,Borealis,1 year,")
	bothWays(t, "", register, func(t *testing.T, c *city) {
		typed := proto.CloneOf(c.record("dep/3").Body)
		typed.SourceId, typed.Nickname, typed.GetDeployment().Name = nil, new("typed"), text("en", "Typed")
		c.sign([]*draft.Draft{{Operation: declaration.Publish, Provenance: declaration.CityOwn, Body: typed}}, nil)
		first := c.table
		c.table = "waterways"
		c.bring(other, "new Ferries", "new Locks")
		c.wantNotes(c.unchanged(other))
		c.table = first
		c.wantNotes(c.unchanged(register))

		withTyped, log := lines(head, permits, bins, "A-9,Typed,Has new words.,In use,,,"), c.log()
		waiting := c.compare(withTyped).Doubtful
		if len(waiting) != 1 || waiting[0].Doubt != update.Namesake || waiting[0].Like != "dep/4" {
			t.Fatalf("the rows that wait are %+v, want the namesake of dep/4", waiting)
		}
		log.Same = map[string]string{waiting[0].Key: "dep/4"}
		r := c.compareWith(log, withTyped)
		c.want(r, "changed Typed", "missing Lights")
		c.accept(c.save(r, true))
		if c.record("dep/4").Body.SourceId != nil {
			t.Error("a typed record names a source")
		}
		c.bring(lines(head, permits, bins, "A-9,Typed,Has new words.,In use,,,2025-01-20"), "changed Typed")
		c.bring(lines(head, permits, bins, "A-9,Typed,Has new words.,In use,,,2025-02-20"), "changed Typed")
		c.bring(lines(head, permits, bins), "missing Typed")
		if s := c.record("asm/2").Statement; s.Revision != 3 || s.Operation != declaration.Withdraw {
			t.Errorf("the typed record's assessment ends with %s in revision %d, want it amended and withdrawn", s.Operation, s.Revision)
		}
	})
}

func TestARowThatIsLeftOutIsNotMissing(t *testing.T) {
	bothWays(t, "", register, func(t *testing.T, c *city) {
		c.wantNotes(c.unchanged(replace(register, "A-2,Bins", "A-2,")), "unseen Bins")
		c.opt.Mapping = c.open(register).Mapping
		*c.opt.Mapping.Column("Status") = mapping.Column{Head: "Status", To: mapping.Filter, Values: map[string]string{"Pilot": mapping.LeaveOut, "In use": mapping.Keep}}
		c.wantNotes(c.unchanged(register), "dropped Permits deployment.status", "dropped Lights deployment.status", "unseen Bins")
	})
}

// workbook returns a file's cells as a workbook that hides one line and some columns, counted from 1.
func workbook(t *testing.T, file []byte, hidden int, hiddenColumns ...int) []byte {
	sheet := "<worksheet><cols>"
	for _, col := range hiddenColumns {
		sheet += fmt.Sprintf(`<col min="%d" max="%[1]d" hidden="1"/>`, col)
	}
	sheet += "</cols><sheetData>"
	for i, line := range strings.Split(strings.TrimSpace(string(file)), "\n") {
		sheet += fmt.Sprintf(`<row r="%d" hidden="%t">`, i+1, i+1 == hidden)
		for cell := range strings.SplitSeq(line, ",") {
			sheet += `<c t="inlineStr"><is><t>` + cell + "</t></is></c>"
		}
		sheet += "</row>"
	}
	var b bytes.Buffer
	archive := zip.NewWriter(&b)
	err := archive.AddFS(fstest.MapFS{
		"xl/worksheets/sheet1.xml":   {Data: []byte(sheet + "</sheetData></worksheet>")},
		"xl/workbook.xml":            {Data: []byte(`<workbook xmlns:r="r"><sheets><sheet name="A" r:id="1"/></sheets></workbook>`)},
		"xl/_rels/workbook.xml.rels": {Data: []byte(`<Relationships><Relationship Id="1" Target="worksheets/sheet1.xml"/></Relationships>`)},
	})
	if err := errors.Join(err, archive.Close()); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func TestAHiddenRowIsNotMissing(t *testing.T) {
	bothWays(t, "", register, func(t *testing.T, c *city) {
		r := c.bring(workbook(t, lines(head, permits, bins), 3), "missing Lights")
		c.wantNotes(r, "unseen Bins")
	})
	bothWays(t, "cameras", cameras, func(t *testing.T, c *city) {
		r := c.bring(workbook(t, replace(cameras, "Park,52.374,4.894\n", ""), 4), "missing Park")
		c.wantNotes(r, "unseen Station")
		c.bring(cameras, "new Park")
	})
}

func TestARunningNumberIsNoIDWhateverTheMappingSays(t *testing.T) {
	c := newCity(t)
	file := replace(register, "A-", "")
	c.opt.Mapping = c.open(register).Mapping
	c.bring(file, "*")
	c.bring(replace(lines(head, bins, lights), "A-2", "1", "A-3", "2"), "missing Permits")
}

func TestAnErasedRecordIsNotPublishedAgain(t *testing.T) {
	c := newCity(t)
	c.bring(register, "*")
	c.revisions[c.record("dep/3").Statement.Subject][0].Body = nil
	c.wantNotes(c.unchanged(register), "erased Lights")
	c.wantNoneKept("Lights", "lights", "A-3", "Acme")
}

func TestAnErasedRowStaysOutUnderAnotherIDOrName(t *testing.T) {
	for _, edit := range [][]string{{"A-3", "B-7"}, {"Lights", "Street lamps"}} {
		c := newCity(t)
		c.bring(register, "*")
		c.revisions[c.record("dep/3").Statement.Subject][0].Body = nil
		c.accept(c.save(c.compare(register), false))

		r := c.compare(replace(register, append(edit, "Dims", "Often dims")...))
		if out := c.save(r, false); out.New != nil {
			t.Errorf("as %s, the erased row is drafted again, while %+v wait", edit[1], r.Doubtful)
		}
	}
}

// The desk of the first release gave a row its nickname as source id, and the city as its office.
func TestRecordsWithoutAnyMemoryAreFound(t *testing.T) {
	c := newCity(t)
	c.imports(lines("Name,Description", "Permits,Checks.", "Bins,Predicts.", "Lights,Dims.", "Ferries,Plans."), func(drafts []*draft.Draft) {
		for _, d := range drafts {
			d.Body.SourceId = d.Body.Nickname
		}
	})
	c.forget()
	r := c.compare(lines("Name,Description,Department", "Permits,Checks.,", "Lights,Dims more.,Roads"))
	c.want(r, "changed Lights")
	c.wantNotes(r, "untold Bins", "untold Ferries")
}

const cameraHead = "Location,Latitude,Longitude"

var cameras = lines(cameraHead, "Market,52.371,4.891", "Market,52.371,4.891", "Station,52.372,4.892", "Harbour,52.373,4.893", "Park,52.374,4.894")

func labels(c *city) (out []string) {
	for _, s := range c.record("dep/1").Body.GetDeployment().GetSites() {
		out = append(out, slices.Repeat([]string{s.GetLabel()}, int(max(s.GetUnits(), 1)))...)
	}
	return out
}

func TestAPlaceGoesOnlyWithAYes(t *testing.T) {
	bothWays(t, "cameras", cameras, func(t *testing.T, c *city) {
		file := lines(cameraHead, "Market,52.371,4.891", "Station,52.372,4.892", "Park,52.374,4.894", "Bridge,52.375,4.895")
		r := c.compare(file)
		c.want(r, "missing Market", "missing Harbour", "new Bridge")
		c.accept(c.save(r, false))
		if got := labels(c); !slices.Equal(got, []string{"Market", "Market", "Station", "Harbour", "Park", "Bridge"}) {
			t.Errorf("without a yes the places are %q", got)
		}
		c.bring(file, "missing Market", "missing Harbour")
		if got := labels(c); len(got) != 4 || c.record("dep/1").Body.GetDeployment().GetUnits() != 4 {
			t.Errorf("with a yes the places are %q", got)
		}
		c.unchanged(file)
	})
}

func TestPlacesThatWereCorrectedOrAddedByHandStay(t *testing.T) {
	bothWays(t, "cameras", cameras, func(t *testing.T, c *city) {
		c.byHand("dep/1", declaration.Amend, func(b *declarationv1.Body) {
			dep := b.GetDeployment()
			dep.Sites[1].Point.LatitudeE7, dep.Sites[1].Direction = new(int32(523725000)), new(uint32(90))
			dep.Sites = append(dep.Sites, &declarationv1.Site{Label: new("Mobile mast")})
		})
		c.wantNotes(c.unchanged(cameras), "corrected Camera system deployment.sites")
		c.bring(replace(cameras, "Station", "Central Station"), "changed Central Station")
		site := c.record("dep/1").Body.GetDeployment().GetSites()[1]
		if site.GetLabel() != "Central Station" || site.GetPoint().GetLatitudeE7() != 523725000 || site.Direction == nil || !slices.Contains(labels(c), "Mobile mast") {
			t.Errorf("the site is %v among %q", site, labels(c))
		}
		c.bring(replace(cameras, "Station,52.372,4.892\n", ""), "missing Central Station")
	})
}

func TestCoordinatesThatCannotBeReadChangeNothing(t *testing.T) {
	bothWays(t, "cameras", cameras, func(t *testing.T, c *city) {
		if r := c.unchanged(replace(cameras, "52.373", "ask Roads")); len(r.Undecided(update.Choices{})) != 1 {
			t.Errorf("the notes are %q, want the row to wait for a correction", notes(r))
		}
		c.wantNotes(c.unchanged(replace(cameras, "Harbour,52.373", ",ask Roads")), "unseen Harbour")
		c.unchanged(cameras)
	})
}

func TestWithheldPlacesGetIntoNoDraft(t *testing.T) {
	bothWays(t, "cameras", cameras, func(_ *testing.T, c *city) {
		c.revisions[c.record("dep/1").Statement.Subject][0].Body.GetDeployment().Sites = nil
		c.record("dep/1").Body.Withheld = []*declarationv1.Withheld{{FieldPath: new("deployment.sites")}}
		c.opt.As = "another-name"
		c.wantNotes(c.unchanged(replace(cameras, "Harbour", "Secret")), "withheld Camera system deployment.sites")
	})
}

func TestAnotherListIsNew(t *testing.T) {
	bothWays(t, "cameras", cameras, func(_ *testing.T, c *city) {
		first := c.table
		c.table = "garages"
		c.opt.As = "garages"
		c.bring(lines(cameraHead, "Market,52.381,4.881", "Station,52.382,4.882"), "new Market", "new Station")
		c.table = first
		c.opt.As = "any"
		c.unchanged(cameras)
	})
}

// The first release gave each row a site of its own, without its id.
func TestAListOfTheFirstReleaseIsUnchanged(t *testing.T) {
	c := newCity(t)
	c.opt.As = "cameras"
	c.imports(lines(cameraHead, "Market,52.371,4.891", "Station,52.372,4.892", "Park,52.374,4.894"), nil)
	c.forget()
	file := lines("camera_id,"+cameraHead, "C1,Market,52.371,4.891", "C2,Station,52.372,4.892", "C3,Park,52.374,4.894")
	c.want(c.compare(replace(file, "Park", "Old Park", "52.372", "52.3725")), "changed Old Park", "changed Station")
	c.unchanged(file)
	c.wantNotes(c.unchanged(file))
}

func TestBadInput(t *testing.T) {
	c := newCity(t)
	c.bring(register, "*")
	if _, err := c.compare(replace(register, "Acme", "Cedar")).Drafts(update.Choices{Reason: " "}); !errors.Is(err, update.ErrNoReason) {
		t.Errorf("Drafts without a reason = %v, want ErrNoReason", err)
	}
	for _, memory := range []string{"{", `{"version":2}`, `{"version":1,"tables":[null]}`, `{"version":1,"tables":[{"entries":[{"said":{"bodies":["/w=="]}}]}]}`} {
		if _, err := update.Compare(c.open(register), importer.Options{}, update.Log{}, []byte(memory)); !errors.Is(err, update.ErrMemory) {
			t.Errorf("Compare with the memory %s = %v, want ErrMemory", memory, err)
		}
	}
}

func TestANewAssessmentCountsOnceItIsSigned(t *testing.T) {
	bothWays(t, "", register, func(t *testing.T, c *city) {
		assessed := replace(register, "1 year,", "1 year,2025-01-20")
		c.writeCard(c.save(c.compare(assessed), false)) // The signing fails.
		if got := c.log().Card.Underway(); !slices.Equal(got, []string{"asm/2"}) {
			t.Errorf("Underway() = %q, want the new assessment", got)
		}

		c.bring(assessed, "changed Bins")
		c.want(c.compare(register), "missing Bins")
		c.bring(replace(assessed, "2025-01-20", "2025-02-20"), "changed Bins")
	})
}

func TestAnAssessmentComesBackWithItsCell(t *testing.T) {
	emptied := replace(register, "2024-03-15", "")
	for name, files := range map[string][][]byte{"emptied": {emptied}, "emptied while its row was gone": {lines(head, bins, lights), emptied}} {
		c := newCity(t)
		for _, file := range slices.Concat([][]byte{register}, files) {
			c.bring(file, "*")
		}
		c.opt.Mapping = c.open(register).Mapping
		c.opt.Mapping.AnswerRows(mapping.Public, mapping.RowAnswer{All: true, IsFile: true})
		if r := c.compare(lines(head, bins, lights)); !r.Rows[0].Follows {
			t.Errorf("%s: the row then waits as %q if it goes", name, r.Rows[0].Doubt)
		}

		c.bring(register, "changed Permits")
		if c.unchanged(register); c.record("asm/2").Statement.Operation != declaration.Publish {
			t.Errorf("%s: the system has no assessment", name)
		}
	}
}

func TestADataUseComesBackWithItsCell(t *testing.T) {
	file := lines("Name,Description,Personal data", "Permits,Checks.,yes", "Bins,Predicts.,no")
	c := newCity(t)
	c.opt.Mapping = c.open(file).Mapping
	for _, next := range [][]byte{file, replace(file, "yes", ""), file, replace(file, "no", ""), file} {
		r := c.compare(next)
		out := c.save(r, true)
		if refused, err := r.SetApart(out, false); err != nil || refused != nil {
			t.Fatalf("of\n%s these are set apart: %+v, %v", next, refused, err)
		}
		c.accept(out)
		c.unchanged(next)
	}
}

func TestAPlaceThatWasTakenOutOfItsRecordIsKeptOut(t *testing.T) {
	c := newCity(t)
	c.opt.As = "cameras"
	c.imports(cameras, func(drafts []*draft.Draft) {
		dep := drafts[0].Body.GetDeployment()
		dep.Sites = slices.DeleteFunc(dep.Sites, func(s *declarationv1.Site) bool { return s.GetLabel() == "Harbour" })
	})
	for range 2 {
		r := c.compare(cameras)
		if c.wantNotes(r); len(r.Doubtful) != 1 || r.Doubtful[0].Doubt != update.HeldBefore || c.save(r, true).Changed != nil {
			t.Fatalf("the rows %+v wait, want the harbour kept out", r.Doubtful)
		}
	}
	if c.bringDespite(update.HeldBefore, cameras, "new Harbour"); !slices.Contains(labels(c), "Harbour") {
		t.Errorf("after its own yes the places are %q", labels(c))
	}
	c.wantNotes(c.unchanged(cameras))
}

func TestAKeptOutRowIsKnownByADescriptionThatIsItsAlone(t *testing.T) {
	const first, secret = "Name,Description\nBins,Predicts.\nChat,Answers.\n", "Tips,Links tips.\nCovert chat,Answers.\n"
	c := newCity(t)
	c.bring([]byte(first), "*")
	r := c.compare([]byte(first + secret))
	c.choose(r, update.Choices{Shown: []string{r.Rows[0].Key, r.Rows[1].Key}})

	for file, want := range map[string]string{
		first + "Tips v2,Links tips.\n":                "new Tips v2 held",
		first + "Tips,Links tips.\nMail,Links tips.\n": "new Tips held, new Mail ",
		first + "Lamps,Answers.\n":                     "new Lamps ",
		"Name,Description\nBins,Predicts.\n" + secret:  "new Tips held, new Covert chat held, missing Chat ",
	} {
		review, err := c.compare([]byte(file)).Review(words.English(), update.Choices{})
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, row := range review.Rows {
			got = append(got, fmt.Sprint(row.State, " ", row.Name, " ", row.Doubt))
		}
		if slices.Sort(got); !slices.Equal(got, slices.Sorted(strings.SplitSeq(want, ", "))) {
			t.Errorf("%sgives %q, want %s", file, got, want)
		}
	}
}
