package desk_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/net/html"

	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/news"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// These tests bring one table through the desk and through the command, with the same answers.

const withPostalAddress = "Processing activity,Purpose of processing,Categories of personal data,Lawful basis,Department,Postal address\n" +
	"Council tax,Collecting tax,Name,Public task,Finance,1 Market Square\nParking permits,Issuing permits,Name,Public task,Streets,2 Quay Road\n"

// sampleTables returns the tables of the test data, by the names of their files.
func sampleTables(t *testing.T) map[string]string {
	t.Helper()
	files, err := filepath.Glob("../drafting/importer/testdata/tables/*")
	must(t, err)
	all := map[string]string{
		"postal-address.csv": withPostalAddress,
		"cameras.csv":        "Location,Latitude,Longitude\nMarket Square,52.3731,4.8926\nStation Road,52.3789,4.9003\n",
		"private-row.csv":    "Name,Description,Publish\nBin routes,Plans rounds.,yes\nTip matcher,Links tips.,no\n",
	}
	for _, file := range append(files, "testdata/council-article-30.xlsx") {
		all[filepath.Base(file)] = string(read(t, file))
	}
	delete(all, "expected.json")
	return all
}

// answerTheTable gives each open question about a table its first answer, until the desk has made
// a draft. It reports whether it has.
func (b *tab) answerTheTable() bool {
	for range 6 {
		if strings.Contains(b.url.Path, "/drafts/") {
			return true
		}
		if !slices.ContainsFunc(elements(b.doc, "form"), func(n *html.Node) bool { return strings.HasSuffix(attr(n, "action"), "/columns") }) {
			return false
		}
		for _, menu := range elements(b.doc, "select") {
			if attr(menu, "name") == "case" {
				enter(menu, "camera")
			}
		}
		for _, group := range elements(b.doc, "fieldset") {
			if inputs := elements(group, "input"); strings.Contains(attr(group, "class"), "needed") && !strings.HasPrefix(attr(inputs[0], "name"), "rows.") {
				setAttr(inputs[0], "checked", "checked")
			}
		}
		b.press("Continue")
	}
	return false
}

// chosenMapping writes the mapping that the desk has remembered into a file for --mapping.
func (o *workplace) chosenMapping() string {
	o.t.Helper()
	var all map[string]struct{ Mapping string }
	must(o.t, json.Unmarshal([]byte(o.saved(".cityproof-mappings")), &all))
	text := ""
	for _, c := range all {
		text = strings.Replace(c.Mapping, "public: ask", "public: yes", 1) // The desk has heard a yes for these rows.
	}
	return write(o.t, o.t.TempDir(), "chosen.yaml", []byte(text))
}

// empty takes all but the workspace's file out of the desk's folder.
func (o *workplace) empty() {
	entries, err := os.ReadDir(o.dir)
	must(o.t, err)
	for _, e := range entries {
		if e.Name() != "cityproof.yaml" {
			must(o.t, os.RemoveAll(filepath.Join(o.dir, e.Name())))
		}
	}
}

// draftsIn returns the drafts of a folder, and says of each what would be signed and asked.
func draftsIn(t *testing.T, dir string) (drafts []*draft.Draft, said []string) {
	t.Helper()
	folder := workspace.Folder(dir)
	names, err := folder.Unpublished()
	must(t, err)
	for _, name := range names {
		some, err := folder.Parse(folder.File(name), shorthand.Workspace{Language: "en"})
		must(t, err)
		for _, d := range some {
			body, err := declaration.FormatBody(d.Body)
			must(t, err)
			said = append(said, fmt.Sprintf("private=%t %s %s %v", folder.IsFilingsOnly(name), d.Provenance, body, asked(d)))
		}
		drafts = append(drafts, some...)
	}
	slices.Sort(said)
	return drafts, said
}

// asked returns a draft's notes, but for the doubts that only the command hands on to publish: the desk has shown them.
// It also leaves out the id of the run, whose card says public: ask only where a person has said yes.
func asked(d *draft.Draft) []draft.Unknown {
	origin, _ := assumption.OriginOf(d)
	notes := slices.DeleteFunc(slices.Clone(d.Unknown), func(u draft.Unknown) bool { return strings.HasPrefix(u.Why, "unsure: ") })
	for i := range notes {
		notes[i].Value = strings.TrimPrefix(notes[i].Value, origin.Run)
	}
	return notes
}

func TestDeskAndCommandMakeTheSameOfEachTable(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startNamedDesk(t)
	o.visit("bring")
	o.cut.Store(true) // A plain import asks no node either.
	tables, made := sampleTables(t), 0
	for name, content := range tables {
		o.empty()
		dir := t.TempDir()
		file := "places" + filepath.Ext(name) // The desk names a table after its file, and the command after --as.
		args := []string{"import", "table", write(t, t.TempDir(), file, []byte(content)), "--out", dir,
			"--workspace", write(t, dir, "cityproof.yaml", []byte(o.saved("cityproof.yaml")))}
		if !o.upload(file, content).answerTheTable() {
			if r := run(t, args...); r.code == 0 {
				t.Errorf("%s: the desk makes no draft, and the command does:\n%s", name, r.out)
			}
			continue
		}
		made++
		drafts, atDesk := draftsIn(t, o.dir)
		chosen := o.chosenMapping()
		if strings.Contains(string(read(t, chosen)), "rows: places") {
			args = append(args, "--as", "places")
		}
		run(t, append(args, "--mapping", chosen)...).exit(t, 0)
		_, byCommand := draftsIn(t, dir)
		if diff := cmp.Diff(atDesk, byCommand); diff != "" || len(drafts) == 0 {
			t.Errorf("%s: the drafts differ (-desk +command):\n%s", name, diff)
		}
		if diff := cmp.Diff(draftedRowsIn(t, o.dir), draftedRowsIn(t, dir)); diff != "" {
			t.Errorf("%s: the cards differ (-desk +command):\n%s", name, diff)
		}
	}
	if want := len(tables) * 3 / 4; made < want {
		t.Errorf("%d tables gave drafts, want at least %d", made, want)
	}
}

// startNamedDesk is startDesk with a workspace that names the city and its accountable body.
func startNamedDesk(t *testing.T) *workplace {
	t.Helper()
	o := &workplace{t: t, Town: towntest.Start(t), dir: t.TempDir()}
	o.key = write(t, t.TempDir(), "officer.key", towntest.KeyFile(towntest.Officer()))
	write(t, o.dir, "cityproof.yaml", []byte("city: "+towntest.City+"\naccountable: Town council\nlanguage: en\ncountry: NL\nnode: "+o.line()+"\n"))
	o.home = openDesk(t, t.TempDir(), o.dir, "--key", o.key, "--trust", o.Trust)
	return o
}

// Only the desk knows the city's name. The command says what it lacks, in the terminal and in JSON.
func TestATableThatDescribesAnUnnamedBody(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	o.upload("list.csv", withPostalAddress).answerTheTable()
	if got := o.saved("list.yaml"); !strings.Contains(got, "1 Market Square") || !strings.Contains(got, "PARTY_ROLE_ACCOUNTABLE") {
		t.Errorf("the desk's draft has no accountable body with the address:\n%s", got)
	}
	dir := t.TempDir()
	args := []string{"import", "table", write(t, dir, "list.csv", []byte(withPostalAddress)), "--out", dir, "--force",
		"--workspace", write(t, dir, "cityproof.yaml", []byte("language: en\n"))}
	run(t, args...).exit(t, 0, "warning: The table gives departments")
	run(t, append(args, "--json")...).exit(t, 0, `"kind": "no_accountable"`)
}

// records says what the city's log has of each record.
func (o *workplace) records() (all []string) {
	o.t.Helper()
	city, err := office.ReadCity(o.t.Context(), o.Office(o.t, towntest.Officer()).Node, nil)
	must(o.t, err)
	for _, r := range city.Records {
		r.Body.Nonce = nil
		if stem := news.UpdateOf(r.Body); stem != "" { // It differs from one update to the next.
			r.Body.Nickname = new(strings.Replace(r.Body.GetNickname(), stem, "stem", 1))
		}
		body, err := declaration.FormatBody(r.Body)
		must(o.t, err)
		s := r.Statement
		all = append(all, fmt.Sprintf("%s %d %s %s %s", s.Subject, s.Revision, s.Operation, s.Provenance, body))
	}
	slices.Sort(all)
	return all
}

func TestDeskAndCommandPublishTheSameUpdate(t *testing.T) {
	testenv.Variant(t)
	const places = "Location;Latitude;Longitude\nMarket;52.3731;4.8926\nStation;52.3789;4.9003\nMill;52.3701;4.8803\nQuay;52.3711;4.8813\n"
	for _, c := range []struct{ name, first, next, gone, as string }{
		{"systems", ownRegister, edited(ownRegister, "the market.", "the old market.", "Sky Ltd;7 days", "Sky Ltd;90 days", parkRow, ""), "Park cameras", ""},
		{"data uses", withPostalAddress + "Library,Lending books,Name,Public task,Culture,3 Mill Lane\n", edited(withPostalAddress, "Collecting", "Levying"), "Library", ""},
		{"places", places, edited(places, "Market", "Old market", "Quay;52.3711;4.8813\n", ""), "Quay", "places"},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Chdir(t.TempDir()) // An update leaves its receipts where the command runs.
			atDesk, byCommand := startNamedDesk(t), startNamedDesk(t)
			b := atDesk.upload("places.csv", c.first)
			b.answerTheTable()
			b.visit(atDesk.home + "drafts/places/check").sign()
			chosen := atDesk.chosenMapping()
			b = atDesk.upload("places.csv", c.next).tick(c.gone)
			if c.as != "" { // A place that keeps only its point needs a yes.
				b.tick("Old market")
			}
			b.because("The review.").sign()

			for _, content := range []string{c.first, c.next} {
				byCommand.ask("import", "table", write(t, byCommand.dir, "places.csv", []byte(content)), "--as", c.as, "--mapping", chosen, "--update",
					"--withdraw-missing", "--reason", "The review.", "--yes", "--key", byCommand.key, "--workspace", filepath.Join(byCommand.dir, "cityproof.yaml")).exit(t, 0)
			}
			if diff := cmp.Diff(atDesk.records(), byCommand.records()); diff != "" {
				t.Errorf("the logs differ (-desk +command):\n%s", diff)
			}
			if diff := cmp.Diff(atDesk.cardRows(), byCommand.cardRows()); diff != "" {
				t.Errorf("the cards differ (-desk +command):\n%s", diff)
			}
		})
	}
}

// cardRows returns what the town's cards keep of their tables' rows. Only the command is told a list's nickname.
func (o *workplace) cardRows() (all []any) {
	o.t.Helper()
	cards, err := o.Office(o.t, towntest.Officer()).Cards(o.t.Context())
	must(o.t, err)

	for _, c := range cards {
		var content struct{ Rows, Declined, Kept any }
		must(o.t, json.Unmarshal(c.Content, &content))
		all = append(all, content)
	}
	return all
}

// runsIn returns the contents of the cards that lie beside a folder's drafts.
func runsIn(t *testing.T, dir string) (all []string) {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(dir, workspace.RunFile("*")))
	must(t, err)

	for _, file := range files {
		all = append(all, string(read(t, file)))
	}
	return all
}

// draftedRowsIn returns what those cards keep of the drafted rows.
func draftedRowsIn(t *testing.T, dir string) (all []any) {
	t.Helper()
	for _, content := range runsIn(t, dir) {
		var run struct{ New any }
		must(t, json.NewDecoder(strings.NewReader(content)).Decode(&run)) // The margins follow.
		all = append(all, run.New)
	}
	return all
}

func TestAnImportThatWritesNoDraftWritesNoCard(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	args := []string{"import", "table", write(t, dir, "list.csv", []byte(ownRegister)), "--out", dir,
		"--workspace", write(t, dir, "cityproof.yaml", []byte("language: en\n"))}
	run(t, args...).exit(t, 0)
	before := runsIn(t, dir)

	write(t, dir, "list.csv", []byte(withPostalAddress))
	run(t, args...).exit(t, 2, "is there already")
	if diff := cmp.Diff(before, runsIn(t, dir)); diff != "" || len(before) != 1 {
		t.Errorf("the folder had %d cards, and they have changed so:\n%s", len(before), diff)
	}
}
