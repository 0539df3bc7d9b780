package desk_test

import (
	"bytes"
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	mathrand "math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// drawnRow is a row of a drawn table. Its name and its text are words that no other row has.
type drawnRow struct {
	id            int
	name, text    string
	marking       string
	isWanted      bool // the officer would publish it
	isNew, isGone bool
}

// drawnTable is a table of one kind, whose last column is never published.
type drawnTable struct {
	kind string
	rows []drawnRow
}

func (d drawnTable) csv() string {
	text := map[string]string{
		"systems":   "ID,Name,Description,Marking\n",
		"data_uses": "Ref,Processing activity,Purpose of processing,Categories of personal data,Lawful basis,Marking\n",
		"places":    "Location,Latitude,Longitude,Purpose,Marking\n",
	}[d.kind]
	for _, r := range d.rows {
		switch {
		case r.isGone:
		case d.kind == "systems":
			text += fmt.Sprintf("K%d,%s,%s,%s\n", 7*r.id+3, r.name, r.text, r.marking)
		case d.kind == "data_uses":
			text += fmt.Sprintf("K%d,%s,%s,Name,Public task,%s\n", 7*r.id+3, r.name, r.text, r.marking)
		default:
			text += fmt.Sprintf("%s,52.3%d1,4.8%[2]d2,%s,%s\n", r.name, 10+r.id, r.text, r.marking)
		}
	}
	return text
}

// drawTwoYears returns a table whose rows are all open, and next year's. That has a changed row, a
// renamed one, perhaps one less, and new ones in any place. Some of those are secret, with a mark or without.
func drawTwoYears(r *mathrand.Rand, kind string) (first, next drawnTable) {
	word := func() string {
		letters := []byte("Q")
		for range 4 {
			letters = append(letters, "bdfgklmnprstvz"[r.IntN(14)], "aeiou"[r.IntN(5)])
		}
		return string(letters)
	}
	open := []string{"Open", ""}[r.IntN(2)]
	first.kind, next.kind = kind, kind
	for id := range 4 + r.IntN(4) {
		first.rows = append(first.rows, drawnRow{id: id, name: word(), text: word(), marking: open, isWanted: true})
	}
	next.rows = slices.Clone(first.rows)
	next.rows[0].text, next.rows[1].name, next.rows[2].isGone = word(), word(), r.IntN(2) == 0
	for i := range 3 + r.IntN(3) {
		row := drawnRow{id: 20 + 3*i, name: word(), text: word(), marking: open, isNew: true, isWanted: i == 0 || i > 1 && r.IntN(2) == 0}
		if i == 1 || !row.isWanted && r.IntN(2) == 0 {
			row.marking = "SECRET"
		}
		next.rows = slices.Insert(next.rows, r.IntN(len(next.rows)+1), row)
	}
	return first, next
}

// typist answers each question of a terminal from what it has shown since the last one.
type typist struct {
	shown   *bytes.Buffer
	read    int
	answer  func(since string) string
	pending string
}

func (p *typist) Read(b []byte) (int, error) {
	if p.pending == "" {
		p.pending, p.read = p.answer(p.shown.String()[p.read:])+"\n", p.shown.Len()
	}
	n := copy(b, p.pending)
	p.pending = p.pending[n:]
	return n, nil
}

var listedRow = regexp.MustCompile(`(?m)^ *(\d+)  line \d+: "(\w+)"`)

// updateArgs saves a table in the current folder, and returns the command that updates it.
func (o *workplace) updateArgs(d drawnTable) []string {
	args := []string{"import", "table", write(o.t, o.dir, "list.csv", []byte(d.csv())), "--update", "--reason", "The review.", "--key", o.key, "--trust", o.Trust}
	if d.kind == "places" {
		args = append(args, "--as", "list")
	}
	return args
}

// bringInTerminal answers truthfully, and returns all that she was shown before she signed.
func (o *workplace) bringInTerminal(d drawnTable) string {
	var out bytes.Buffer
	officer := &typist{shown: &out, answer: func(since string) string {
		switch {
		case strings.Contains(since, "Which of these rows may be public?"):
			ticks := ""
			for _, m := range listedRow.FindAllStringSubmatch(since, -1) {
				if !slices.ContainsFunc(d.rows, func(r drawnRow) bool { return r.name == m[2] && !r.isWanted }) {
					ticks += " " + m[1]
				}
			}
			return ticks
		case strings.Contains(since, "Which of these columns"):
			return "none"
		case strings.Contains(since, "Type y, n"), strings.HasSuffix(since, "Publish? [y/N] "):
			return "y"
		}
		return ""
	}}
	settings := map[string]string{"XDG_CONFIG_HOME": o.t.TempDir()}
	a := &app.App{In: officer, Terminal: true, Out: &out, Err: &out, Now: time.Now, Rand: rand.Reader, Getenv: func(name string) string { return settings[name] }}
	ran{cli.Main(o.t.Context(), a, o.updateArgs(d)), out.String()}.exit(o.t, 0)
	return out.String()
}

// bringAtDesk is bringInTerminal in a browser.
func (o *workplace) bringAtDesk(d drawnTable) string {
	b := o.upload("list.csv", d.csv())
	if b.answerTheTable() {
		b.visit(o.home + "drafts/list/check").sign()
		return ""
	}
	shown := b.text()
	for _, r := range d.rows {
		if r.isNew && r.isWanted {
			b.tick(r.name)
		}
	}
	b.because("The review.").sign()
	return shown
}

// publicText returns all that the log's newest revisions and their attachments say, and their devices.
func (o *workplace) publicText() (text string, devices uint32) {
	city, err := office.ReadCity(o.t.Context(), o.Office(o.t, towntest.Officer()).Node, nil)
	must(o.t, err)
	for _, r := range city.Records {
		body, err := declaration.FormatBody(r.Body)
		must(o.t, err)
		text += string(body)
		devices += r.Body.GetDeployment().GetUnits()
		for _, a := range declaration.Attachments(r.Body) {
			content, err := city.Attachment([sha256.Size]byte(a.GetSha256()))
			must(o.t, err)
			text += string(content)
		}
	}
	return text, devices
}

// hasPublished fails unless the log has just the rows that goesOut chooses of the new ones, and all others as they are now.
func (o *workplace) hasPublished(d drawnTable, goesOut func(drawnRow) bool) {
	o.t.Helper()
	text, devices := o.publicText()
	want := uint32(0)
	for _, r := range d.rows {
		isOut := !r.isNew || goesOut(r)
		if strings.Contains(text, r.name) != isOut || strings.Contains(text, r.text) != isOut {
			o.t.Errorf("the row %+v is public: want %t. The table:\n%s\nThe log: %s", r, isOut, d.csv(), text)
		}
		if isOut {
			want++
		}
	}
	if strings.Contains(text, "SECRET") || d.kind == "places" && devices != want {
		o.t.Errorf("the log has a private cell, or %d devices for %d places: %s", devices, want, text)
	}
}

// bringByScript runs the update as a script does, and again with the code if it has written a review. It returns that review.
func (o *workplace) bringByScript(d drawnTable) string {
	o.t.Helper()
	args := append(o.updateArgs(d), "--yes")
	code := run(o.t, args...).confirming()
	if code == nil {
		return ""
	}
	shown := string(read(o.t, "list.review.txt"))
	run(o.t, append(args, code...)...)
	return shown
}

func TestInTwoYearsOnlyTheRowsGoOutThatSheHasTicked(t *testing.T) {
	testenv.Variant(t)
	for seed := range testenv.Pick[uint64](18, 180) {
		kind, way, isHers := []string{"systems", "data_uses", "places"}[seed%3], []string{"desk", "terminal", "script"}[seed/3%3], seed/9%2 == 0
		t.Run(fmt.Sprintf("seed %d: %s by %s, in her folder: %t", seed, kind, way, isHers), func(t *testing.T) {
			r := mathrand.New(mathrand.NewPCG(seed, 2027))
			first, next := drawTwoYears(r, kind)
			o := startNamedDesk(t)
			t.Chdir(o.dir)
			persons := map[string]func(drawnTable) string{"desk": o.bringAtDesk, "terminal": o.bringInTerminal}
			persons[[]string{"desk", "terminal"}[r.IntN(2)]](first)
			o.hasPublished(first, nil)
			if !isHers {
				o.empty()
			}
			goesOut := func(row drawnRow) bool { return row.isWanted }
			if way == "script" { // Her yes was saved as ask, which holds in every folder.
				run(t, append(o.updateArgs(next), "--yes", "--confirm", "all")...).exit(t, 2, "nobody has read")
				o.hasPublished(first, nil)
				goesOut = func(row drawnRow) bool { return row.marking != "SECRET" }
				persons[way] = o.bringByScript
			}
			isShown(t, persons[way](next), next)
			o.hasPublished(next, goesOut)

			o.bringByScript(next) // No code frees what she has kept out, or what is marked.
			o.hasPublished(next, goesOut)
			if records := strings.Join(o.records(), "\n"); strings.Contains(records, "WITHDRAW") {
				t.Errorf("a row is withdrawn without a yes:\n%s", records)
			}
		})
	}
}

// isShown fails unless a person has seen each cell of each new row, and a warning for each marked one.
func isShown(t *testing.T, shown string, d drawnTable) {
	t.Helper()
	shown, marked := strings.Join(strings.Fields(shown), " "), 0
	for _, row := range d.rows {
		cells := regexp.MustCompile(row.name + `.{0,150}?` + row.text + `.{0,150}?` + row.marking)
		if row.isNew && !cells.MatchString(shown) {
			t.Errorf("she was not shown %+v:\n%s", row, shown)
		}
		if row.marking == "SECRET" {
			marked++
		}
	}
	if warnings := strings.Count(shown, "Few or none of the other rows"); warnings != marked {
		t.Errorf("%d warnings for %d marked rows:\n%s", warnings, marked, shown)
	}
}

func TestASecretRowUnderAnOldIDShowsItsMark(t *testing.T) {
	testenv.Variant(t)
	first, _ := drawTwoYears(mathrand.New(mathrand.NewPCG(1, 2027)), "systems")
	o := startNamedDesk(t)
	t.Chdir(o.dir)
	o.bringInTerminal(first)
	first.rows[0].text, first.rows[0].marking = "Follows vans", "SECRET"
	b := o.upload("list.csv", first.csv())
	b.answerTheTable()
	b.shows("Follows vans", "Marking: SECRET").isUnticked(first.rows[0].name)
}

func TestAColleagueKeepsThePublishedDetailsOfAList(t *testing.T) {
	testenv.Variant(t)
	const list = "Location,Latitude,Longitude,Xq\nMarket,52.3731,4.8926,Qpole\nStation,52.3789,4.9003,Qwall\nMill,52.3701,4.8803,Qroof\n"
	const chosen = "rows: places\nours: yes\npublic: yes\nhave: yes\ndevices: yes\n" +
		"columns: {Location: site.label, Latitude: site.latitude, Longitude: site.longitude, Xq: text}\n"
	for _, way := range []string{"desk", "script"} {
		o := startNamedDesk(t)
		t.Chdir(o.dir)
		job := func(content string, flags ...string) ran {
			return run(t, append([]string{"import", "table", write(t, o.dir, "list.csv", []byte(content)), "--as", "list", "--update", "--yes",
				"--reason", "The review.", "--key", o.key, "--trust", o.Trust}, flags...)...)
		}
		job(list, "--mapping", write(t, t.TempDir(), "chosen.yaml", []byte(chosen))).exit(t, 0)
		o.empty()
		want := []string{"Old market,,52.3731,4.8926,Qpole", "Qwall", "Qroof"}
		if way == "script" {
			job(edited(list, "Market", "Old market")).exit(t, 0)
		} else {
			b := o.upload("list.csv", edited(list, "Market", "Old market", "Qroof", "Qmast"))
			b.answerTheTable()
			b.counts("Changed2Unchanged1").shows("Mill", "Xq was Qroof now Qmast").lacks("Qwall", "Qpole").because("The review.").sign()
			want[2] = "Qmast"
		}
		text, _ := o.publicText()
		for _, detail := range want {
			if !strings.Contains(text, detail) {
				t.Errorf("by %s: the list has lost %q: %s", way, detail, text)
			}
		}
	}
}
