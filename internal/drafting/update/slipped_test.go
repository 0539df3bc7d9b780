package update_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

const (
	ruledSystems = "rows: systems\npublic: {column: Class, yes: [Open], no: [Covert]}\n" +
		"columns: {Code: id, Name: name, About: summary, Supplier: vendor, Remark: text, Class: unused}\n"
	ruledPlaces = "rows: places\npublic: {column: Class, yes: [Open], no: [Covert]}\n" +
		"columns: {Code: site.id, Name: site.label, Point: site.point, Remark: text, Class: unused}\n"
)

func (c *city) decide(text string) {
	c.t.Helper()
	var err error
	if c.opt.Mapping, err = mapping.Parse("mapping", []byte(text)); err != nil {
		c.t.Fatal(err)
	}
}

// runScript signs what a script with --confirm all would, and returns it.
func (c *city) runScript(file []byte) (signed []byte) {
	c.t.Helper()
	out := c.save(c.compare(file), false, update.All)
	for _, d := range slices.Concat(out.New, out.Changed) {
		body, _ := proto.Marshal(d.Body) // A draft always encodes.
		signed = append(signed, body...)
	}
	for _, f := range out.Files {
		signed = append(signed, f.Content...)
	}
	if signed != nil {
		c.accept(out)
	}
	return signed
}

func TestSortingOneColumnPublishesNoDeclinedText(t *testing.T) {
	for seed := range testenv.Pick[uint64](32, 200) {
		s := &slippery{Rand: rand.New(rand.NewPCG(seed, 11)), city: newCity(t)}
		s.rows = [][]string{{"Code", "Name", "About", "Supplier", "Remark", "Class"}}
		s.decide(ruledSystems)
		if seed%2 == 1 {
			s.rows[0] = []string{"Code", "Name", "Point", "Remark", "Class"}
			s.opt.As = "cameras"
			s.decide(ruledPlaces)
		}
		for i := range 6 {
			word, class := "Plain", "Open"
			if i%3 == 1 {
				word, class = "SECRET", "Covert"
			}
			cells := map[string]string{"Code": fmt.Sprint("A-", i), "Point": fmt.Sprintf("POINT (4.89%d 52.37%d)", i, i), "Class": class}
			var row []string
			for _, head := range s.rows[0] {
				if cells[head] == "" {
					cells[head] = fmt.Sprintf("%s %s %d", word, head, i)
				}
				row = append(row, cells[head])
			}
			s.rows = append(s.rows, row)
		}
		areSecretsNew := seed%4 > 1
		s.runScript(s.file(func(rows [][]string) {
			for i, row := range rows {
				if areSecretsNew && slices.Contains(row, "Covert") {
					rows[i] = nil
				}
			}
		}))

		col := 1 + s.IntN(len(s.rows[0])-2)
		file := s.file(func(rows [][]string) {
			s.Shuffle(len(rows)-1, func(i, j int) { rows[i+1][col], rows[j+1][col] = rows[j+1][col], rows[i+1][col] })
		})
		for run := range 2 { // The first run rewrites the card.
			if bytes.Contains(s.runScript(file), []byte("SECRET")) {
				t.Fatalf("seed %d: run %d publishes a secret of\n%s", seed, run+1, file)
			}
		}
		for _, site := range s.record("dep/1").Body.GetDeployment().GetSites() {
			if at := site.GetPoint().GetLatitudeE7(); at == 523710000 || at == 523740000 {
				t.Fatalf("seed %d: %s has got a covert point from\n%s", seed, site.GetLabel(), file)
			}
		}
	}
}

func TestTextThatADeclinedRowSharesHoldsNothingUp(t *testing.T) {
	c := newCity(t)
	c.decide(ruledSystems)
	file := lines("Code,Name,About,Supplier,Remark,Class", "A-1,Sorter,Sorts mail.,Acme,,Open",
		"A-2,Router,Plans routes.,Borealis,,Open", "A-3,Sniffer,Finds fraud.,Acme,,Covert")
	c.runScript(file)
	c.bring(replace(file, "Borealis", "Acme"), "changed Router")
}

var covertCameras = lines("Code,Name,Point,Remark,Class", "C-1,SECRET market,POINT (4.891 52.371),,Open", "C-2,SECRET dock,POINT (4.892 52.372),,Open")

func withholdSites(drafts []*draft.Draft) {
	drafts[0].Body.Withheld = []*declarationv1.Withheld{{FieldPath: new("deployment.sites"),
		Reason: declarationv1.WithheldReason_WITHHELD_REASON_SECURITY.Enum()}}
}

func TestWithheldListThatTheLogHasLostWaits(t *testing.T) {
	for _, wasUpdated := range []bool{false, true} {
		c := newCity(t)
		c.opt.As = "cameras"
		c.decide(ruledPlaces)
		c.imports(covertCameras, withholdSites)
		if wasUpdated {
			c.runScript(covertCameras)
		}

		clear(c.revisions) // The log is restored from an older backup, and a folder puts the card back.
		for range 2 {
			if signed := c.runScript(covertCameras); signed != nil {
				t.Fatalf("after an update (%v) and a restore, a script signs %q", wasUpdated, signed)
			}
		}
	}
}

func TestWithheldPlacesStayOutOfAListOfTheSameColumns(t *testing.T) {
	c := newCity(t)
	c.table, c.opt.As = "traffic", "traffic"
	c.decide(ruledPlaces)
	traffic := lines("T-1,Bridge,POINT (4.71 52.31),,Open")
	head, covert, _ := bytes.Cut(covertCameras, []byte("\n"))
	c.runScript(slices.Concat(head, []byte("\n"), traffic))

	c.table, c.opt.As = "cameras", "cameras"
	c.imports(covertCameras, withholdSites)

	c.table, c.opt.As = "traffic", "traffic"
	if signed := c.runScript(slices.Concat(head, []byte("\n"), traffic, covert)); signed != nil {
		t.Errorf("a script signs %q", signed)
	}
}

func TestShiftOutOfAHiddenColumnWaits(t *testing.T) {
	c := newCity(t)
	c.decide("rows: systems\npublic: yes\ncolumns: {Name: name, About: summary, Note: unused}\n")
	file := lines("Name,About,Note", "Sorter,Sorts mail.,SECRET tip", "Router,Plans routes.,SECRET lead")
	c.runScript(workbook(t, file, 0, 3))
	if signed := c.runScript(workbook(t, replace(file, "Sorts mail.,", ""), 0, 3)); signed != nil {
		t.Errorf("a script signs %q", signed)
	}
	c.bring(workbook(t, replace(file, "routes", "trips"), 0, 3), "changed Router")
}

func TestDeletingThePrivateColumnEndsNoDoubt(t *testing.T) {
	c := newCity(t)
	c.decide("rows: systems\npublic: yes\ncolumns: {Name: name, About: summary, Note: unused}\n")
	c.runScript(lines("Name,About,Note", "Sorter,Sorts mail.,SECRET tip", "Router,Plans routes.,SECRET lead"))
	for _, file := range [][]byte{
		lines("Name,About,Note", "Sorter,SECRET tip,", "Router,Plans routes.,SECRET lead"),
		lines("Name,About", "Sorter,SECRET tip", "Router,Plans routes."),
	} {
		if signed := c.runScript(file); signed != nil {
			t.Fatalf("a script signs %q of\n%s", signed, file)
		}
	}
	c.bring(lines("Name,About", "Sorter,Sorts letters.", "Router,Plans routes."), "changed Sorter")
}

func TestTextUnderAHeaderThatStandsTwiceWaits(t *testing.T) {
	c := newCity(t)
	c.decide("rows: systems\npublic: yes\ncolumns: {Name: name, About: summary, Note: text, Note (2): unused}\n")
	file := lines("Name,About,Note,Note", "Sorter,Sorts mail.,Checked,SECRET tip")
	c.runScript(file)
	if signed := c.runScript(replace(file, "Checked,SECRET tip", "SECRET tip,Checked again")); signed != nil {
		t.Errorf("a script signs %q", signed)
	}
	c.bring(replace(file, "mail", "letters"), "changed Sorter")
}

func TestWithheldAddressGoesOutWithNoOtherRow(t *testing.T) {
	file := lines("Name,About,Address", "Door camera,Films a door.,SECRET street 1", "Router,Plans routes.,Depot 3")
	for name, later := range map[string][]byte{
		"sorted":  replace(file, "SECRET street 1", "Depot 3", "Depot 3", "SECRET street 1"),
		"copied":  replace(file, "Depot 3", "SECRET street 1"),
		"renamed": replace(file, "Door camera,Films a door.", "Entrance video,Records who rings."),
	} {
		c := newCity(t)
		c.decide("rows: systems\npublic: yes\ncolumns: {Name: name, About: summary, Address: site.address}\n")
		c.imports(file, withholdSites)
		out := c.save(c.compare(later), true, update.All)
		for _, d := range slices.Concat(out.New, out.Changed) {
			if body, _ := proto.Marshal(d.Body); bytes.Contains(body, []byte("SECRET")) {
				t.Errorf("%s: a script signs %q", name, body)
			}
		}
		c.bring(replace(file, "routes", "trips"), "changed Router")
	}
}

func TestRowThatGivesItsNameToANewOneWaitsWithIt(t *testing.T) {
	c := newCity(t)
	c.opt.As = "cameras"
	c.decide("rows: places\npublic: ask\ncolumns: {Code: site.id, Name: site.label, Point: site.point}\n")
	c.runScript(lines("Code,Name,Point", "C-1,School Road,POINT (4.891 52.371)"))

	log := c.log()
	log.AllowsNew = false
	r := c.compareWith(log, lines("Code,Name,Point", "C-1,School Road (shop),POINT (4.891 52.371)", "C-2,School Road,POINT (4.892 52.372)"))
	if got := r.Undecided(update.Choices{}); len(got) != 2 {
		t.Errorf("without a yes, %v wait, want both rows", got)
	}
	if got := r.Undecided(update.Choices{Confirm: []string{update.All}}); len(got) != 0 {
		t.Errorf("with a yes to all, %v wait", got)
	}
}

func TestCellThatSlipsFromItsNeighbourWaits(t *testing.T) {
	const head, first = "Name,About,Note,Class", "Sorter,Sorts mail.,SECRET tip,Open"
	for name, later := range map[string][]byte{
		"up from a new row":    lines(head, "Sorter,SECRET plan,SECRET tip,Open", "Sniffer,,,Covert"),
		"down from a new row":  lines(head, "Sniffer,,,Covert", "Sorter,SECRET plan,SECRET tip,Open"),
		"up from a hidden row": workbook(t, lines(head, "Sorter,SECRET plan,SECRET tip,Open", "Sniffer,,,Covert"), 3),
		"by a merge":           lines(head, "Sorter,SECRET tip,SECRET tip,Open"),
	} {
		c := newCity(t)
		c.decide("rows: systems\npublic: {column: Class, yes: [Open], no: [Covert]}\ncolumns: {Name: name, About: summary, Note: unused, Class: unused}\n")
		c.runScript(lines(head, first))
		if signed := c.runScript(later); signed != nil {
			t.Errorf("%s: a script signs %q", name, signed)
		}
	}
}

func TestChangeOfARowThatIsMarkedSecretWaits(t *testing.T) {
	c := newCity(t)
	c.decide("rows: systems\npublic: ask\ncolumns: {Name: name, About: summary, Class: unused}\n")
	file := lines("Name,About,Class", "Sorter,Sorts mail.,Public", "Router,Plans routes.,Ask the secretariat")
	c.runScript(file)
	c.bring(replace(file, "routes", "trips"), "changed Router")
	c.bringDespite(update.MayBePrivate, replace(file, "routes", "trips", "mail.,Public", "suspects.,SECRET"), "changed Sorter")

	c = newCity(t)
	c.decide("rows: systems\npublic: ask\ncolumns: {Name: name, About: summary, Classification: unused, Built: unused}\n")
	file = lines("Name,About,Classification,Built", "Sorter,Sorts mail.,Public,Internal", "Router,Plans routes.,Public,Bought")
	c.runScript(file)
	log := c.log()
	log.AllowsNew = false
	later := append(replace(file, "mail", "letters", "routes.,Public", "raids.,Internal"), "Sniffer,Finds fraud.,Secret,Bought\n"...)
	var waiting []string
	for _, row := range c.compareWith(log, later).Undecided(update.Choices{Confirm: []string{update.All}}) {
		waiting = append(waiting, row.Name)
	}
	if want := []string{"Router", "Sniffer"}; !slices.Equal(waiting, want) {
		t.Errorf("%q wait, want %q", waiting, want)
	}
}

func TestSwappedColumnHoldsEditedAndNewRowsToo(t *testing.T) {
	c := newCity(t)
	c.decide("rows: systems\npublic: yes\ncolumns: {Name: name, About: summary, Note: unused}\n")
	c.runScript(lines("Name,About,Note", "Sorter,Sorts mail.,SECRET tip", "Router,Plans routes.,SECRET lead"))
	later := lines("Name,About,Note", "Sorter,SECRET tip,Sorts mail.", "Router,SECRET leads,Plans trips.", "Finder,SECRET plan,Finds holes.")
	if signed := c.runScript(later); signed != nil {
		t.Errorf("a script signs %q", signed)
	}
}

func TestFileOfOnlySecretRowsWaits(t *testing.T) {
	c := newCity(t)
	c.decide("rows: systems\npublic: yes\ncolumns: {Name: name, About: summary, Class: unused}\n")
	c.runScript(lines("Name,About,Class", "Sorter,Sorts mail.,Public", "Router,Plans routes.,Public"))
	if signed := c.runScript(lines("Name,About,Class", "Sorter,Sorts suspects.,Secret", "Router,Plans raids.,Hidden")); signed != nil {
		t.Errorf("a script signs %q", signed)
	}
}

func TestDeletingCellsWithTheWrongHeaderWaits(t *testing.T) {
	c := newCity(t)
	c.decide("rows: systems\npublic: yes\ncolumns: {Name: name, About: summary, Note: unused}\n")
	c.runScript(lines("Name,About,Note", "Sorter,Sorts mail.,SECRET tip", "Router,Plans routes.,SECRET lead"))
	for range 2 {
		if signed := c.runScript(lines("Name,About", "Sorter,SECRET tip", "Router,SECRET lead")); signed != nil {
			t.Errorf("a script signs %q", signed)
		}
	}
}

func TestRowThatWasHiddenNeedsItsOwnYes(t *testing.T) {
	for kind, rows := range map[string][]string{
		"rows: systems\ncolumns: {Name: name, About: summary}": {"Name,About", "Sorter,Sorts mail.", "Sniffer,Finds fraud.", "Router,Plans routes."},
		"rows: places\ncolumns: {Name: site.label, Lat: site.latitude, Lon: site.longitude}": {
			"Name,Lat,Lon", "Square,52.371,4.891", "Shelter,52.372,4.892", "Station,52.373,4.893"},
	} {
		c := newCity(t)
		c.decide("public: yes\n" + kind + "\n")
		if strings.Contains(kind, "places") {
			c.opt.As = "cameras"
		}
		c.runScript(workbook(t, lines(rows[:3]...), 3))
		c.runScript(workbook(t, lines(rows[:3]...), 2)) // A published row may be filtered, too.

		name, _, _ := strings.Cut(rows[2], ",")
		waiting := c.compare(lines(rows...)).Undecided(update.Choices{Confirm: []string{update.All}})
		if !slices.ContainsFunc(waiting, func(row update.Row) bool { return row.Name == name && row.Doubt == update.MayBePrivate }) || len(waiting) != 1 {
			t.Errorf("%+v wait, want only %s", waiting, name)
		}
	}
}

func TestRowWithTheTextOfOneThatStaysOutNeedsItsOwnYes(t *testing.T) {
	const head, public = "Name,About,Class", "Sorter,Sorts mail.,Open"
	first := lines(head, public, "Sniffer,Finds fraud.,Shut")
	for name, tc := range map[string]struct {
		mapping      string
		first, later []byte
	}{
		"a copy of a private row": {
			"public: {column: Class, yes: [Open], no: [Shut]}\ncolumns: {Name: name, About: summary, Class: unused}",
			first, lines(head, public, "Sniffer,Finds fraud.,Shut", "Checker,Finds fraud.,Open")},
		"a filtered row with another value": {
			"public: yes\ncolumns: {Name: name, About: summary, Class: {to: filter, values: {Shut: leave_out, Open: keep}}}",
			first, lines(head, public, "Sniffer,Finds fraud.,Sealed")},
		"a hidden row with another name": {
			"public: yes\ncolumns: {Name: name, About: summary, Class: unused}",
			workbook(t, first, 3), lines(head, public, "Sniffer 2.0,Finds fraud.,Shut")},
	} {
		c := newCity(t)
		c.decide("rows: systems\n" + tc.mapping + "\n")
		c.runScript(tc.first)
		if signed := c.runScript(tc.later); signed != nil {
			t.Errorf("%s: a script signs %q", name, signed)
		}
	}
}

func TestNewRowAfterABadSortWaits(t *testing.T) {
	const head = "Name,About,Supplier,Class"
	first := []string{head, "Sorter,Sorts mail.,Acme,Open", "Sniffer,Finds fraud.,Spyco,Shut"}
	for name, tc := range map[string]struct {
		rows     []string
		isSigned bool
	}{
		"the supplier stays behind": {[]string{head, first[1], "Router,Plans routes.,Spyco,Open", "Sniffer,Finds fraud.,Borealis,Shut"}, false},
		"the rule's cells do":       {[]string{head, "Ranker,Ranks claimants.,Acme,Open", first[2], "Sorter,Sorts mail.,Acme,Shut"}, false},
		"nothing does":              {append(slices.Clip(first), "Router,Plans routes.,Acme,Open"), true},
	} {
		c := newCity(t)
		c.decide("rows: systems\npublic: {column: Class, yes: [Open], no: [Shut]}\ncolumns: {Name: name, About: summary, Supplier: vendor, Class: unused}\n")
		c.runScript(lines(first...))
		if signed := c.runScript(lines(tc.rows...)); (signed != nil) != tc.isSigned {
			t.Errorf("%s: a script signs %q", name, signed)
		}
	}
}
