package desk_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// These tests hold the desk and the commands to one workspace. A command saves its receipts in the
// current folder, so they don't run in parallel.

// command runs import --update on a table. If that asks for a review, it runs again with the review's code.
func (o *workplace) command(rows string, flags ...string) ran {
	o.t.Helper()
	r := o.unattended(rows, flags...)
	if r.code == 2 && r.confirming() != nil {
		return o.unattended(rows, append(r.confirming(), flags...)...)
	}
	return r
}

// confirming returns the flag with the code of the review that a run has written, or nil.
func (r ran) confirming() []string {
	if flag := regexp.MustCompile(`--confirm [0-9a-f]{16}\b`).FindString(r.out); flag != "" {
		return strings.Fields(flag)
	}
	return nil
}

// unattended runs import --update on a table once, as a nightly job does.
func (o *workplace) unattended(rows string, flags ...string) ran {
	o.t.Helper()
	o.t.Chdir(o.dir)
	file := write(o.t, o.t.TempDir(), "register.csv", []byte(rows))
	return run(o.t, append([]string{"import", "table", file, "--update", "--yes", "--reason", "Review.", "--key", o.key, "--trust", o.Trust}, flags...)...)
}

const yesToAll = "ours: yes\npublic: yes\nhave: yes\n"

// allPublic returns a mapping that says yes to all rows, and has some further lines.
func (o *workplace) allPublic(lines string) string {
	return write(o.t, o.t.TempDir(), "decided.yaml", []byte(yesToAll+lines))
}

// version returns the line of a mapping that a refusal prints, or that the mapping has which it names.
func (r ran) version() string {
	text := r.out
	if next, err := os.ReadFile(regexp.MustCompile(`\S+-\d+\.mapping\.yaml`).FindString(text)); err == nil {
		text += string(next)
	}
	return regexp.MustCompile(`version: \d+`).FindString(text) + "\n"
}

// hides fails if the newest revision of one of the first records has a text.
func (o *workplace) hides(text string) {
	o.t.Helper()
	for n := 1; n <= 4; n++ {
		for _, kind := range []string{"dep/", "use/", "svc/"} {
			if r := o.ask("show", fmt.Sprint(kind, n), "--json"); strings.Contains(r.out, text) {
				o.t.Fatalf("%s%d has %q", kind, n, text)
			}
		}
	}
}

// moveToNewFolder goes on as a colleague, whose folder remembers nothing.
func (o *workplace) moveToNewFolder() {
	o.dir = filepath.Dir(write(o.t, o.t.TempDir(), "cityproof.yaml", []byte(o.saved("cityproof.yaml"))))
	o.home = openDesk(o.t, o.t.TempDir(), o.dir, "--key", o.key, "--trust", o.Trust)
}

func (o *workplace) bringCameras(rows string) *tab {
	o.t.Helper()
	return o.upload("register.csv", rows).fill("What kind of system", "camera")
}

// means gives the table's column i a meaning.
func (b *tab) means(i int, field string) *tab {
	for _, menu := range elements(b.doc, "select") {
		if attr(menu, "name") == "column" {
			if i--; i == -1 {
				enter(menu, field)
			}
		}
	}
	return b
}

func TestDeskAndCommandGiveTheSameUpdate(t *testing.T) {
	testenv.Variant(t)
	first := edited(ownRegister, "Retention", "Xq")
	longer := edited(first, "28 days", "30 days")
	steps := []struct {
		name, rows, refused string
		before              func(*workplace)
		want                [3]string // the periods afterwards
	}{
		{"a lost connection", longer, "", func(o *workplace) { o.cut.Store(true) }, [3]string{"P28D", "P7D", "P7D"}},
		{"a corrected column", longer, "", func(o *workplace) { o.cut.Store(false) }, [3]string{"P30D", "P7D", "P7D"}},
		{"an announced change", edited(longer, "7 days", "8 days"), "Harbour cameras", func(o *workplace) {
			o.keepData("use/2", "14 days", "effective: "+time.Now().AddDate(0, 1, 0).Format(time.DateOnly)+"\n")
		}, [3]string{"P30D", "P14D", "P8D"}},
	}
	for _, way := range []string{"desk", "command"} {
		o := startDesk(t, false)
		o.bringCameras(first).means(3, "").means(4, "retention").makeDrafts().finishTable().press("Check and sign").sign()
		for _, s := range steps {
			t.Log(way, s.name)
			s.before(o)
			var apart string
			refused := s.refused
			if way == "command" {
				var flags []string
				if s.refused != "" { // Both the cell and the record have changed.
					flags = []string{"--confirm", "dep/2"}
					refused = "dep/2" // A job's log has no names from a working file.
				}
				_, apart, _ = strings.Cut(o.command(s.rows, flags...).out, "Set apart")
			} else if b := o.upload("register.csv", s.rows); !o.cut.Load() {
				_, apart, _ = strings.Cut(b.text(), say("update.held"))
				b.because("Review.").sign()
			}
			if !strings.Contains(apart, refused) || (apart == "") != (s.refused == "") {
				t.Errorf("set apart: %q, want %q", apart, s.refused)
			}
			for i, period := range s.want {
				o.ask("show", fmt.Sprint("use/", i+1), "--json").exit(t, 0, period)
			}
		}
		o.hides("Sky Ltd")
	}
}

func TestLeftOutColumnStaysOut(t *testing.T) {
	testenv.Variant(t)
	o := startDesk(t, false)
	o.bringCameras(ownRegister).means(3, "").makeDrafts().finishTable().press("Check and sign").sign()
	o.command(edited(ownRegister, "Vendor", "Supplier")).exit(t, 0, "“Supplier” is new", "Nothing to publish")
	o.command(edited(ownRegister, "Status\n", "Status;Xa;Xb;Xc\n", "use\n", "use;a;b;c\n")).exit(t, 0, "“Xa” is new", "Nothing to publish")
	guess := "rows: systems\ncolumns:\n  Name: name\n  Description: summary\n  Vendor: vendor\n  Retention: retention\n  Status: status\n"
	write(t, o.dir, "register.mapping.yaml", []byte(guess))
	o.command(ownRegister).exit(t, 0, "Nothing to publish")
	o.upload("register.csv", ownRegister).shows(say("update.same"))
	write(t, o.dir, ".cityproof-mappings", []byte(o.saved(".cityproof-mappings")[:40]))
	o.command(ownRegister).exit(t, 0, "Nothing to publish") // The card decides.
	o.hides("Sky Ltd")

	o.moveToNewFolder()
	write(t, o.dir, "register.mapping.yaml", []byte(edited(guess, "  Vendor: vendor\n", "")))
	o.upload("register.csv", ownRegister).shows(say("update.same"))
	refused := o.command(ownRegister, "--mapping", write(t, t.TempDir(), "m.yaml", []byte(guess)))
	refused.exit(t, 2, "Vendor", "version: ")
	o.hides("Sky Ltd")

	o.command(ownRegister, "--mapping", write(t, t.TempDir(), "m.yaml", []byte(refused.version()+guess))).exit(t, 0)
	o.ask("show", "dep/1").exit(t, 0, "Sky Ltd")
}

func TestMarkedDraftIsPublishedByNoWay(t *testing.T) {
	testenv.Variant(t)
	o := startDesk(t, false)
	o.bringCameras(ownRegister).makeDrafts().finishTable().press("Check and sign").press("keep it only for filings")
	publish := func(name string) ran { return o.ask("publish", filepath.Join(o.dir, name), "--key", o.key, "--yes") }
	publish(".").exit(t, 0, "Skipped", "only for filings")
	publish("register.yaml").exit(t, 1, "only for filings")
	write(t, o.dir, "copy.yaml", []byte(o.saved("register.yaml")))
	publish("copy.yaml").exit(t, 1, "only for filings")
	o.visit("drafts/copy/check").press(say("desk.sign.button")).shows(say("desk.kept.repeated"))
	must(t, os.Remove(filepath.Join(o.dir, "copy.yaml")))

	o.command(edited(ownRegister, "Market cameras", "Fair cameras", "the pond", "the lake")).exit(t, 0, "Nothing to publish")
	ran{0, o.saved("register.yaml")}.exit(t, 0, "Fair cameras", "the lake", "Our own words.")
	o.upload("register.csv", edited(ownRegister, "the quay", "the dock")).shows(say("update.private"))
	ran{0, o.saved("register.yaml")}.exit(t, 0, "Market cameras", "the dock", "Our own words.")

	// The desk signs the command's draft, which has only the row that is not private.
	must(t, os.Remove(".cityproof-tables"))
	run(t, "import", "table", write(t, o.dir, "all.csv", []byte(ownRegister+"4;Zoo cameras;They watch the gate.;;7 days;In use\n"))).exit(t, 0)
	o.visit("drafts/all.drafts/table").finishTable().press("Check and sign").sign()
	o.ask("show", "dep/1").exit(t, 0, "Zoo cameras")
	o.hides("They film")
}

func TestMarkedListOfPlacesFollowsItsTable(t *testing.T) {
	o, rows := startDesk(t, false), "Location,Latitude,Longitude\n"
	for i := range 600 {
		rows += fmt.Sprintf("Gate %d,52.3%03d,4.891\n", i, i)
	}
	t.Chdir(o.dir)
	run(t, "import", "table", write(t, o.dir, "gates.csv", []byte(rows)), "--as", "gates", "--out", "gates.yaml").exit(t, 0)
	write(t, o.dir, "gates.filings-only", nil)
	o.command(rows+"Back door,52.4,4.9\n", "--as", "doors", "--mapping", o.allPublic("")).exit(t, 0, "Nothing to publish")
	run(t, "validate", "--expand", "gates.yaml").exit(t, 0, "units: 601")
}

func TestPublishColumnKeepsRowsPrivate(t *testing.T) {
	testenv.Variant(t)
	o := startDesk(t, false)
	rows := "Name;Description;Publish\nBins;Plans rounds.;yes\nPayroll;Pays staff.;no\n"
	o.bringCameras(rows).makeDrafts().finishTable().press("Check and sign").sign()
	ran{0, o.saved("register-not-published.yaml")}.exit(t, 0, "Pays staff.")
	for _, words := range [][]string{{";no", ";"}, {";no", ";ask legal"}} {
		o.dir = filepath.Dir(write(t, t.TempDir(), "cityproof.yaml", []byte(o.saved("cityproof.yaml"))))
		write(t, o.dir, "register.mapping.yaml", []byte("columns:\n  Name: name\n  Description: summary\n"))
		o.command(edited(rows, words...)).exit(t, 0, "Nothing to publish")
	}
	for _, words := range [][]string{{"Publish", "Openbaar (ja/nee)", ";yes", ";ja", ";no", ";nee"}, {"Publish", "Publish 2027"},
		{"Publish", "Confidential?", ";yes", ";", ";no", ";x"}, {";Publish", "", ";yes", "", ";no", ""}} {
		o.command(edited(rows, words...)).exit(t, 2, "lacks columns", "Publish")
	}
	o.hides("staff.")
	o.command(edited(rows, ";no", ";yes")).exit(t, 0, "Nothing to publish") // It may be an older file.
	o.command(edited(rows, ";no", ";yes"), "--dry-run", "--confirm", "new/payroll").exit(t, 0, "Would publish")
	o.command(edited(rows, ";no", ";yes"), "--confirm", "new/payroll").exit(t, 0, "1 new")
	o.ask("show", "dep/2").exit(t, 0, "Pays staff.")
	if left, _ := filepath.Glob("*not-published*"); left != nil {
		t.Errorf("the row is published, and the folder has %v", left)
	}
	o.command(edited(rows, ";no", ";yes", "rounds.;yes", "secrets.;no")).exit(t, 2, "published already", "Nothing to publish")
	o.hides("secrets.")
	must(t, os.Remove("register.mapping.yaml"))
	o.command("Location,Latitude,Longitude,Publish\nMarket,52.371,4.891,yes\nShelter,52.372,4.892,no\n", "--as", "gates",
		"--mapping", o.allPublic("")).exit(t, 0, "1 new")
	o.hides("Shelter")
}

func TestErasedTextNeedsAYesOfItsOwn(t *testing.T) {
	testenv.Variant(t)
	o := startDesk(t, false)
	rows := "ID;Name;Description\nA;Bins;Plans rounds.\nB;Claims;After Mrs Quill.\nC;Lights;For Mr Quill.\n"
	erase := func(args ...string) {
		o.ask(append([]string{"erase", "--ground", "personal_data", "--authority", "Privacy office", "--reason", "A name.", "--key", o.key, "--yes"}, args...)...).exit(t, 0)
	}
	o.command(rows, "--mapping", o.allPublic("")).exit(t, 0)
	o.command(edited(rows, "Mr Quill", "all")).exit(t, 0)
	erase("dep/2")
	erase("dep/3", "--revision", "1")
	o.command(edited(rows, "Mr Quill", "all")).exit(t, 0, "Nothing to publish")
	o.command(rows).exit(t, 2, "[dep/3]", "Nothing to publish")
	o.moveToNewFolder()
	rows += "D;Ferries;Plans trips.\n"
	for range 2 {
		o.command(rows).exit(t, 2, "[dep/3]", "--confirm")
	}
	b := o.upload("register.csv", rows).shows(say("update.doubt.erased_or_private"))
	b.because("Review.").press(say("desk.sign.button")).shows(say("update.nothing"))
	o.command(rows, "--confirm", "new/nothing").exit(t, 2, "no row")
	o.ask("show", "dep/4").exit(t, 0, "Ferries")
	o.hides("Quill")
}

func TestPrivateChoicesOfAMappingOutlastIt(t *testing.T) {
	o := startDesk(t, false)
	const mapping = "columns:\n  Name: name\n  Description: summary\n  Vendor: unused\n  Web: publish\n"
	const rows = "Name;Description;Vendor;Web\nBins;Plans rounds.;Secret Ltd;yes\n"
	o.command(rows+"Staff watch;Secret checks on staff.;;no\n", "--mapping", o.allPublic(mapping)).exit(t, 0, "In the log")

	o.moveToNewFolder()
	o.command("Name;Description\nBins;Plans rounds.\nStaff watch 2;Secret checks on all staff.\n").exit(t, 2, "lacks columns", "Web")
	o.command(edited(rows, "Web", "Online")+"Tips;Secret tips.;;no\n").exit(t, 2, "lacks columns", "Web")
	o.command(rows+"Tips;Secret tips.;;no\n").exit(t, 0, "Nothing to publish")
	o.hides("Secret")
}

func TestEraseNamesANicknameThatSpellsTheText(t *testing.T) {
	o := startDesk(t, false)
	o.command("ID;Name;Description\nA;Door of Mr Quill;Counts visits.\n", "--mapping", o.allPublic("table: doors\n")).exit(t, 0)
	o.command("ID;Name;Description\nA;Counter;Counts visits.\n", "--mapping", o.allPublic("table: doors\n")).exit(t, 0)
	o.ask("erase", "dep/1", "--revision", "1", "--ground", "personal_data", "--authority", "Privacy office", "--reason", "A name.", "--key", o.key, "--yes").
		exit(t, 0, "stay public", "nickname: door-of-mr-quill")
}
