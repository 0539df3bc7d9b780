package desk_test

import (
	"bytes"
	"crypto/ed25519"
	"crypto/rand"
	"fmt"
	mathrand "math/rand/v2"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/node"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// keptRow is a row of a table that a town keeps for years. Each of its words is in no other row.
type keptRow struct {
	number        int
	name, text    string
	private       string // its cell in a column that a guess would publish
	marking       string
	isSecret      bool
	wasPublishing bool // somebody has brought it with the will to publish it
}

// years is a town with one table, and with officers who come and go.
type years struct {
	*workplace
	*mathrand.Rand
	isPlaces, hasRule bool
	rows              []*keptRow
	folders           []workplaceFolder
	// neverAgain has the words that no record may have from now on.
	neverAgain []string
	story      []string
}

type workplaceFolder struct{ dir, key, home string }

func newYears(t *testing.T, seed uint64) *years {
	withColleague := func(cfg *config.Config, _ *node.Options) {
		_, err := admin.AddPublisher(cfg.Members[0], towntest.Colleague().Public().(ed25519.PublicKey))
		must(t, err)
	}
	y := &years{workplace: &workplace{t: t, Town: towntest.Start(t, withColleague)}, Rand: mathrand.New(mathrand.NewPCG(seed, 3))}
	y.isPlaces, y.hasRule = seed%2 == 1, seed%4 >= 2
	t.Cleanup(func() {
		if t.Failed() {
			t.Logf("%s\nThe table:\n%s", strings.Join(y.story, "\n"), y.csv())
		}
	})
	return y
}

func (y *years) tell(format string, args ...any) {
	y.story = append(y.story, fmt.Sprintf(format, args...))
}

func (y *years) word() string {
	letters := []byte("Q")
	for range 4 {
		letters = append(letters, "bdfgklmnprstvz"[y.IntN(14)], "aeiou"[y.IntN(5)])
	}
	return string(letters)
}

func (y *years) addRow(isSecret bool) *keptRow {
	row := &keptRow{number: len(y.rows), name: y.word(), text: y.word(), private: y.word(), marking: "Open", isSecret: isSecret}
	y.neverAgain = append(y.neverAgain, row.private)
	if isSecret {
		y.neverAgain = append(y.neverAgain, row.name, row.text)
	}
	if isSecret && y.hasRule {
		row.marking = "Covert"
	}
	y.rows = slices.Insert(y.rows, y.IntN(len(y.rows)+1), row)
	return row
}

func (y *years) csv() string {
	text := "Name,Description,Supplier,Marking\n"
	if y.isPlaces {
		text = "Location,Xq,Address,Marking,Latitude,Longitude\n"
	}
	for _, r := range y.rows {
		text += strings.Join([]string{r.name, r.text, r.private, r.marking}, ",")
		if y.isPlaces {
			text += fmt.Sprintf(",52.3%d1,4.8%[1]d2", 10+r.number)
		}
		text += "\n"
	}
	return text
}

// firstMapping returns the choices of the first officer, which no other folder gets.
func (y *years) firstMapping() string {
	text := "ours: yes\nhave: yes\npublic: yes\n"
	if y.hasRule {
		text = "ours: yes\nhave: yes\npublic: {column: Marking, yes: [Open], no: [Covert]}\n"
	}
	if !y.isPlaces {
		return text + "rows: systems\ntype: algorithm_or_ai\ncolumns: {Name: name, Description: summary, Supplier: unused, Marking: unused}\n"
	}
	return text + "rows: places\ntype: camera_system\ndevices: yes\ncolumns: {Location: site.label, Xq: {to: text, label: Looks at}, Address: unused, " +
		"Marking: unused, Latitude: site.latitude, Longitude: site.longitude}\n"
}

// move goes to a folder that has been used before, or to a new one with either officer's key.
func (y *years) move() {
	at := y.IntN(len(y.folders) + 1)
	if at == len(y.folders) {
		key := []ed25519.PrivateKey{towntest.Officer(), towntest.Colleague()}[y.IntN(2)]
		f := workplaceFolder{dir: y.t.TempDir(), key: write(y.t, y.t.TempDir(), "officer.key", towntest.KeyFile(key))}
		write(y.t, f.dir, "cityproof.yaml", []byte("city: "+towntest.City+"\naccountable: Town council\nlanguage: en\ncountry: NL\nnode: "+y.URL+"\n"))
		f.home = openDesk(y.t, y.t.TempDir(), f.dir, "--key", f.key, "--trust", y.Trust)
		y.folders = append(y.folders, f)
	}
	y.dir, y.key, y.home = y.folders[at].dir, y.folders[at].key, y.folders[at].home
	y.t.Chdir(y.dir)
	y.tell("in folder %d", at)
}

func (y *years) args(flags ...string) []string {
	args := []string{"import", "table", write(y.t, y.dir, "list.csv", []byte(y.csv())), "--update", "--reason", "The review.", "--key", y.key, "--trust", y.Trust}
	if y.isPlaces {
		args = append(args, "--as", "list")
	}
	return append(args, flags...)
}

func (y *years) job(flags ...string) ran {
	r := run(y.t, y.args(append(flags, "--yes")...)...)
	y.tell("a job exits with %d:\n%s", r.code, r.out)
	return r
}

// mayBePublic reports whether the officer ticks what is shown with a text.
func (y *years) mayBePublic(shown string) bool {
	return !slices.ContainsFunc(y.rows, func(r *keptRow) bool { return r.isSecret && strings.Contains(shown, r.name) })
}

var waitingLine = regexp.MustCompile(`(?m)^ {1,2}(\d+)  (.*)`)

func (y *years) inTerminal() ran {
	var out bytes.Buffer
	officer := &typist{shown: &out, answer: func(since string) string {
		_, waiting, isTicking := strings.Cut(since, say("update.ticks"))
		switch {
		case isTicking:
			var ticks []string
			for _, m := range waitingLine.FindAllStringSubmatch(waiting, -1) {
				isList := y.isPlaces && !strings.HasPrefix(m[2], "line") // She is asked about it afterwards.
				if y.mayBePublic(m[2]) && !isList {
					ticks = append(ticks, m[1])
				}
			}
			return strings.Join(ticks, " ")
		case strings.Contains(since, "Take that list too?"), strings.Contains(since, "Type y, n"), strings.HasSuffix(since, "Publish? [y/N] "):
			return "y"
		}
		return ""
	}}
	settings := map[string]string{"XDG_CONFIG_HOME": y.t.TempDir()}
	a := &app.App{In: officer, Terminal: true, Out: &out, Err: &out, Now: time.Now, Rand: rand.Reader, Getenv: func(name string) string { return settings[name] }}
	r := ran{cli.Main(y.t.Context(), a, y.args()), out.String()}
	y.tell("a terminal exits with %d:\n%s", r.code, r.out)
	return r
}

func (y *years) atDesk() {
	b := y.upload("list.csv", y.csv())
	b.answerTheTable()
	y.tell("the desk shows: %s", b.text())
	hasNewRecord := false
	for _, box := range elements(b.shows(say("update.ticks")).doc, "input") {
		if attr(box, "name") == "confirm" && y.mayBePublic(textOf(box.Parent)) {
			setAttr(box, "checked", "checked")
			hasNewRecord = hasNewRecord || strings.HasPrefix(attr(box, "value"), "new/")
		}
	}
	b.because("The review.").sign()
	if hasNewRecord {
		b.press(say("update.new.go")).sign()
	}
}

// check fails if a record has a private cell, a secret row or an erased word, or lacks a row that was
// brought to be published.
func (y *years) check() {
	y.t.Helper()
	text, devices := y.publicText()
	for _, word := range y.neverAgain {
		if strings.Contains(strings.ToLower(text), strings.ToLower(word)) {
			y.t.Fatalf("%s is public:\n%s", word, text)
		}
	}
	most := 0
	for _, row := range y.rows {
		if row.wasPublishing && !strings.Contains(text, row.name) {
			y.t.Fatalf("the row %s is not public:\n%s", row.name, text)
		}
		if !row.isSecret {
			most++
		}
	}
	if rows := max(int(devices), strings.Count(text, `"deployment"`)); rows > most {
		y.t.Fatalf("%d public rows have become %d:\n%s", most, rows, text)
	}
}

// signsNothing brings the unchanged table with a job, which also exchanges the folder's stop list.
func (y *years) signsNothing() {
	y.t.Helper()
	before := y.records()
	r := y.job()
	if after := y.records(); !slices.Equal(before, after) || r.code != 0 {
		y.t.Fatalf("an unchanged table ends with %d, and turns\n%s\ninto\n%s", r.code, strings.Join(before, "\n"), strings.Join(after, "\n"))
	}
}

// publicRow returns a published row whose text is one word.
func (y *years) publicRow() *keptRow {
	rows := slices.DeleteFunc(slices.Clone(y.rows), func(r *keptRow) bool { return !r.wasPublishing || strings.Contains(r.text, " ") })
	return rows[y.IntN(len(rows))]
}

// review has a person bring the table with a changed row and some new ones.
func (y *years) review() {
	y.publicRow().text = y.word()
	y.addRow(false)
	for range y.IntN(3) {
		y.addRow(true)
	}
	y.move()
	if y.IntN(2) == 0 {
		y.atDesk()
	} else {
		y.inTerminal().exit(y.t, 0)
	}
	for _, row := range y.rows {
		row.wasPublishing = !row.isSecret
	}
	y.check()
	y.signsNothing()
}

// erase takes a resident's name out of the register. The table keeps it, and it spreads to another row.
func (y *years) erase(resident string) {
	y.move()
	subject := "dep/1"
	for _, record := range y.records() {
		if strings.Contains(record, resident) {
			subject, _, _ = strings.Cut(record, " ")
		}
	}
	r := run(y.t, "erase", subject, "--keep-without", resident, "--all-revisions", "--ground", "personal_data", "--authority", "Privacy office",
		"--reason", "It named a resident.", "--key", y.key, "--trust", y.Trust, "--yes")
	y.tell("%s is erased:\n%s", resident, r.out)
	r.exit(y.t, 0)
	y.neverAgain = append(y.neverAgain, resident)
	y.check()

	row := y.publicRow()
	if y.IntN(2) == 0 {
		row = y.addRow(false)
	}
	before := row.text
	row.text += " of " + []string{resident, strings.ToUpper(resident)}[y.IntN(2)]
	y.move()
	if said := strings.Join(strings.Fields(y.job().out), " "); !strings.Contains(said, "has words that were erased") {
		y.t.Errorf("the job does not name the row with %s", resident)
	}
	y.check()
	row.text = before
}

func TestInThreeYearsNothingPrivateIsSigned(t *testing.T) {
	testenv.Variant(t)
	for seed := range testenv.Pick[uint64](8, 120) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			y := newYears(t, seed)
			residents := []string{"Mrs " + y.word(), "Mr " + y.word()}
			for i := range 6 {
				row := y.addRow(false)
				row.wasPublishing = true
				if i < len(residents) {
					row.text += " beside " + residents[i]
				}
			}
			if y.hasRule {
				y.addRow(true)
			}
			y.move()
			y.job("--mapping", write(t, filepath.Dir(y.key), "chosen.yaml", []byte(y.firstMapping()))).exit(t, 0)
			y.check()
			for year := range 3 {
				y.tell("year %d", year+1)
				if year < len(residents) && y.IntN(2) == 0 {
					y.erase(residents[year])
				}
				y.review()
				y.move()
				y.signsNothing()
				y.check()
			}
		})
	}
}

func TestWhatWasDecidedForAListHoldsBesideOtherTables(t *testing.T) {
	testenv.Variant(t)
	y := newYears(t, 3) // Its rows are places, with a rule.
	y.addRow(false).name = "Mrs Oddleby"
	y.addRow(false)
	y.move()
	y.addRow(true)
	y.job("--mapping", write(t, t.TempDir(), "chosen.yaml", []byte(y.firstMapping()))).exit(t, 0)
	signing := []string{"--key", y.key, "--trust", y.Trust, "--yes"}
	systems := func(rows string) ran {
		file := write(t, y.dir, "systems.csv", []byte("Name,Description\nHelp chat,Answers questions.\n"+rows))
		return run(t, append([]string{"import", "table", file, "--update"}, signing...)...)
	}
	systems("").exit(t, 0)
	run(t, append([]string{"erase", "dep/1", "--keep-without", "Mrs Oddleby", "--ground", "personal_data", "--authority", "Privacy office",
		"--reason", "It named a resident."}, signing...)...).exit(t, 0)

	y.folders = nil
	y.move()
	if r := systems("Bin forecast,Predicts full bins.\n"); r.code != 0 || strings.Contains(r.out, "Not published") {
		t.Errorf("an erasure in a list holds up another table:\n%s", r.out)
	}
	y.rows = slices.DeleteFunc(y.rows, func(r *keptRow) bool { return r.name == "Mrs Oddleby" })
	file := write(t, y.dir, "list.csv", []byte(y.csv()))
	for nickname, want := range map[string]string{"list": "import --update", "other": "left this row out"} {
		run(t, "import", "table", file, "--as", nickname, "--out", nickname).exit(t, 0)
		r := run(t, append([]string{"publish", nickname}, signing...)...)
		if said := strings.Join(strings.Fields(r.out), " "); r.code == 0 || !strings.Contains(said, want) {
			t.Errorf("publishing a plain import as %s exits with %d, and does not say %q:\n%s", nickname, r.code, want, r.out)
		}
	}
}
