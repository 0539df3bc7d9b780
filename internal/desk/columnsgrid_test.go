package desk_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// nineColumns returns a list of cameras. Only its last row is kept by Harbour Ltd.
func nineColumns(rows int) string {
	var b strings.Builder
	b.WriteString("Ref,Location,Latitude,Longitude,Installed,Xq facing,Xq keeper,Xq engineer,Xq covert\n")
	for i := range rows {
		keeper := "Streets team"
		if i == rows-1 {
			keeper = "Harbour Ltd"
		}
		fmt.Fprintf(&b, "W-%d,Street %d,52.%05d,4.9,%d,Side %d,%s,Person %d,\n", i, i, i, 2010+i%9, i%4, keeper, i%7)
	}
	return b.String()
}

// marked returns the texts that the table of columns marks as rare.
func (b *tab) marked() (all []string) {
	for _, n := range elements(b.find(b.doc, "table", say("desk.columns.yours")), "mark") {
		all = append(all, textOf(n))
	}
	return all
}

func TestTablePageShowsTheFirstRowsAndEachRareValue(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	b := o.upload("list.csv", nineColumns(40)).shows("Street 4", "Street 39", say("desk.columns.empty")).lacks("Street 20", "41 "+say("desk.columns.left"))
	if got, want := b.marked(), []string{"Harbour Ltd (1)", "Harbour Ltd"}; !slices.Equal(got, want) {
		t.Errorf("the page marks %q, want %q", got, want)
	}
	b.dependsOn(say("rows.ours"), "Xq keeper").press("Show its values").choose("mark your city", "Streets team").press("Show what")
	b.shows("41 "+say("desk.columns.left"), "39 of 40")

	const columns = 12
	var wide strings.Builder
	for row := range 30 {
		wide.WriteString(fmt.Sprint("System ", row))
		for col := range columns {
			wide.WriteString(map[bool]string{true: ",odd", false: ",even"}[row == 10+col])
		}
		wide.WriteString("\n")
	}
	b = o.upload("wide.csv", "Name,Aq,Bq,Cq,Dq,Eq,Fq,Gq,Hq,Iq,Jq,Kq,Lq\n"+wide.String()).shows("line 13").lacks("line 14")
	if got := strings.Count(strings.Join(b.marked(), " "), "odd (1)"); got != columns {
		t.Errorf("a wide table names %d rare values, want %d", got, columns)
	}
}

func TestOnlyThePlainEntryVouchesForAGuess(t *testing.T) {
	t.Parallel()
	const rows = "Processing activity,Purpose,Former recipients,Xq\nPayroll,Wages,None,Blue drawer\n"
	for entry, want := range map[string]string{"recipients?": "sure: no", "recipients": "sure: yes"} {
		o := startDesk(t, false)
		b := o.upload("uses.csv", rows).literally().press("Continue").chosen("Former recipients", "recipients?", "Xq", "?")
		b.isLiteral = false
		b.fill("Former recipients", entry).makeDrafts()
		o.draftSays("uses", false, "Blue drawer")
		if saved := o.saved(".cityproof-mappings"); !strings.Contains(saved, want) || strings.Contains(saved, "undecided") {
			t.Errorf("after the entry %q the choices are %s, want %q and no undecided column", entry, saved, want)
		}
	}
}

func TestAPublicHeadingStandsOverTheWords(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	for _, rows := range []string{"Name,Description,xq_dir\nGate,Counts.,Eastbound\n", "Location,Latitude,Longitude,xq_dir\nMarket,52.1,5.1,Eastbound\nQuay,52.2,5.2,Seaward\n"} {
		o := startDesk(t, false)
		o.bringCameras(rows).fill("xq_dir", "text", say("desk.columns.heading")+": xq_dir", " Looks  towards ").makeDrafts().press("No time").sign()
		o.ask("show", "dep/1", "--json").exit(t, 0, `"Looks towards"`, "Eastbound")
		o.hides("xq_dir")
		o.upload("register.csv", rows).shows(say("update.same"))
		o.upload("register.csv", edited(rows, "Eastbound", "Northbound")).because("It was turned.").sign()
		shown := o.ask("show", "dep/1", "--json")
		if shown.exit(t, 0, `"Looks towards"`, "Northbound"); strings.Contains(shown.out, "xq_dir") {
			t.Errorf("the update publishes the table's own head: %s", shown.out)
		}
	}
}

func TestALinksSecretIsAllowedAtItsColumn(t *testing.T) {
	t.Parallel()
	const rows = "Name,Description\nGate,See https://gate.example/?token=Made-up\n"
	o := startDesk(t, false)
	o.bringCameras(rows).shows("access token").lacks("Made-up").tick(say("unsure.allow")).makeDrafts()
	o.draftSays("register", true, "Made-up")
}

func TestAnUnchangedTableWithADoubtGetsNoQuestion(t *testing.T) {
	t.Parallel()
	const rows = "Name,Description\nGate,See https://gate.example/?token=Made-up\n"
	o := startDesk(t, false)
	o.bringCameras(rows).makeDrafts().press("No time").sign()
	o.upload("register.csv", rows).shows(say("update.same"))
	o.upload("register.csv", edited(rows, "See", "Visit")).shows(say("desk.columns.each"), "access token")
}

func TestAnAnswerCanDependOnAnEmptyColumn(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	b := o.bringCameras("Name,Xq\nGate,\nLock,\n").dependsOn(say("rows.public"), "Xq").press("Continue").shows(say("desk.columns.open"))
	b.choose("that may be public", say("rows.empty")).makeDrafts().press("No time").sign()
	o.upload("register.csv", "Name,Xq\nGate,\nLock,\nVan,x\n").shows(say("rows.new"))
}
