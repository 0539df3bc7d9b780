package tables_test

import (
	"bytes"
	"encoding/csv"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func newSheet(folder, name string, file []byte) *tables.Sheet {
	ws := shorthand.Workspace{City: "gb-testford", Language: "en", Country: "GB", Accountable: "Test City"}
	return tables.New(workspace.Folder(folder), ws, time.Date(2026, 5, 1, 0, 0, 0, 0, time.UTC), name, importer.Table, file)
}

func openSheet(t *testing.T, folder, as string, file []byte, yaml string) *tables.Sheet {
	t.Helper()
	s := newSheet(folder, "list.csv", file)
	s.Options.As = as
	var m *mapping.Mapping
	if yaml != "" {
		var err error
		m, err = mapping.Parse("list.mapping.yaml", []byte(yaml))
		check(t, err)
	}
	check(t, s.OpenWith(m, m != nil))
	return s
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func draftsOf(t *testing.T, s *tables.Sheet) *tables.Drafts {
	t.Helper()
	plan, err := s.Plan(tables.City{})
	check(t, err)
	out, err := plan.Drafts(tables.Choices{})
	check(t, err)
	return out
}

// signedBy returns all that a sheet would make public, and the questions that its drafts carry.
func signedBy(t *testing.T, s *tables.Sheet) (text string, open []assumption.Assumption) {
	t.Helper()
	out := draftsOf(t, s)
	for _, d := range out.New {
		body, err := declaration.FormatBody(d.Body)
		check(t, err)
		text += fmt.Sprintf("%s %s\n", d.Provenance, body)
	}
	for _, f := range out.Files {
		text += string(f.Content)
	}
	return text, assumption.Of(out.New)
}

func TestAnsweredTablesSayOnlyWhatTheirFilesDo(t *testing.T) {
	for _, c := range []struct{ file, as, answers, text, has, lacks string }{
		{"cell-says-private", "", "public: {column: Classification, yes: [Public], no: [Secret]}", "", "(?s)Bin forecast.*Help chat", "Lay-by|Tip ranking"},
		{"owner-under-unknown-head", "cams", "ours: {column: Force, yes: Test City Wardens}", "", `"units":2`, "Harbour|Ring Road"},
		{"owner-under-unknown-head", "cams", "ours: no", "Force", "BY_OTHERS.*Northshire Police", `BY_CITY|"Test City"`},
		{"row-says-not-used", "", `have: {column: "Does the council have it (Y/N)?", yes: Y, no: N}` + "\nuses: {camera drones: {Drones: yes}}", "", "unmanned_aircraft", "Face|Gunshot"},
		{"systems-in-columns", "", "turned: yes", "", "Pothole finder.*Roadeye", `"value":"Supplier"`},
		{"places-are-no-devices", "cams", "devices: no", "Type", `mobile van \(4×\)`, `"units"`},
		{"places-are-no-devices", "cams", "devices: {column: Type, yes: Fixed, no: Stop for the mobile van}", "", "Canal Street", `"units"`},
		{"answers-under-questions", "", "uses: {face recognition: {Gate helper: yes}}", "Which need does the tool meet?", "FaceRecognition.*banned visitors", "FaceRecognition.*Bin forecast"},
		{"answers-under-questions", "", "uses: {face recognition: {Gate helper: no}}", "Which need does the tool meet?", "banned visitors", "FaceRecognition"},
		{"explained-choice", "", `columns: {Name: name, Status: {to: status, values: {"3) Retired – it was switched off for good": retired}}}`, "", "Queue counter.*STATUS_RETIRED", "Bin forecast.*RETIRED"},
		{"details-of-a-place", "cams", "devices: yes", "Camera facing", "Alder Square,,52.101,-1.101,Westbound", "'"},
		{"merged-without-a-point", "cams", "devices: yes", "Milepost", `\{"label":"Ring Road"\},\{"label":"Ring Road"\}`, `"units":2`},
		{"remark-becomes-a-vendor", "", "ours: yes", "", `"name":"Binwise".*Binwise, bought by Norvane`, `"name":"bought`},
		{"number-is-no-count", "cams", "devices: yes", "Speed limit", `"units":4`, `"units":120`},
	} {
		file, err := os.ReadFile("testdata/" + c.file + ".csv")
		check(t, err)
		s := openSheet(t, t.TempDir(), c.as, file, c.answers)
		if c.text != "" {
			s.In.Mapping.Decide(c.text, true)
		}
		if got, _ := signedBy(t, s); !regexp.MustCompile(c.has).MatchString(got) || regexp.MustCompile(c.lacks).MatchString(got) {
			t.Errorf("%s with %s gives\n%s\nwant %s, and not %s", c.file, c.answers, got, c.has, c.lacks)
		}
	}
}

// A table has heads that no list knows, and columns that mark rows as foreign, private or unused.
func TestTruthfulAnswersPublishExactlyTheChosenCells(t *testing.T) {
	marks := []string{"yes", "no", "", "?", "Y", "N/A", "1", "null", "igen", "نعم", "a: b", `"x"`, "e\u0301", "to\u200bp", strings.Repeat("long ", 50), strings.Repeat("long ", 50) + "er"}
	for seed := range uint64(testenv.Pick(30, 600)) {
		r := rand.New(rand.NewPCG(seed, 1))
		kind := []mapping.Rows{mapping.Systems, mapping.Places, mapping.DataUses}[seed%3]
		m := &mapping.Mapping{Rows: kind, Header: 1, Columns: []mapping.Column{{Head: "qzv0", To: mapping.Name}}}
		as := ""
		if kind == mapping.Places {
			as, m.Columns[0].To = "cams", mapping.Label
		}
		const own, rows = 5, 12 // columns with cells of their own
		lines := [][]string{{"qzv0", "qzv1", "qzv2", "qzv3", "qzv4", "qzv5", "qzv6", "qzv7"}}
		isOut := make([]bool, rows)
		for row := range rows {
			lines = append(lines, nil)
			for col := range own {
				lines[row+1] = append(lines[row+1], fmt.Sprintf("Cell r%dc%dx", row, col))
			}
		}
		unanswered := string(m.Format(nil))
		for i, q := range mapping.RowQuestions(mapping.Systems) {
			a, some := mapping.RowAnswer{Column: lines[0][own+i], Values: map[string]bool{}}, r.Perm(len(marks))[:5]
			for row := range rows {
				at := r.IntN(len(some))
				lines[row+1] = append(lines[row+1], marks[some[at]])
				isOut[row] = isOut[row] || at == 0
			}
			m.AnswerRows(q, a)
			m.Decide(a.Column, false)
			a.Values[marks[some[0]]] = false
		}
		file := csvOf(t, lines)
		first := openSheet(t, t.TempDir(), as, file, unanswered)
		if got, open := signedBy(t, first); strings.Contains(got, "c1x") || len(open) != len(mapping.RowQuestions(kind))+1 {
			t.Fatalf("seed %d: without answers it asks %v, and gives\n%s", seed, open, got)
		}
		tickAsShown(m, first, lines)
		m.AnswerRows(mapping.Devices, mapping.RowAnswer{All: r.IntN(2) == 0})
		isChosen := []bool{true}
		for col := 1; col < own; col++ {
			isChosen = append(isChosen, r.IntN(2) == 0)
			m.Decide(lines[0][col], isChosen[col])
		}
		c := newCity(t)
		c.update(openSheet(t, t.TempDir(), as, file, string(m.Format(nil))))

		// Next year's file has a row with a new mark, and is brought to a new folder without a mapping.
		next := slices.Concat([]string{"Newcomer"}, make([]string, own-1), lines[1][own:])
		next[own+r.IntN(3)] = "unheard of"
		later := openSheet(t, t.TempDir(), as, csvOf(t, append(lines, next)), "")
		_, drafts := c.update(later)
		got := c.signed.String()
		if open := later.Assumed(); open != nil || drafts > 0 || c.has("Newcomer") || c.has("qzv5") {
			t.Fatalf("seed %d: it asks %v, makes %d drafts, and gives\n%s", seed, open, drafts, got)
		}
		for row := range rows {
			for col, text := range lines[row+1][:own] {
				if want := isChosen[col] && !isOut[row]; strings.Contains(got, text) != want {
					t.Fatalf("seed %d: %q is published: %t, want %t\n%s\n%s", seed, text, !want, want, file, m.Format(nil))
				}
			}
		}
	}
}

// tickAsShown replaces each answer's one mark for no by a tick for every value as the sheet has read it.
func tickAsShown(m *mapping.Mapping, s *tables.Sheet, lines [][]string) {
	for q, a := range m.RowAnswers {
		col, ticks := s.In.Table.Column(a.Column), map[string]bool{}
		for i, row := range s.In.Table.Rows {
			_, isNo := a.Values[lines[i+1][col]]
			ticks[mapping.ValueKey(row.Cell(col))] = !isNo
		}
		m.AnswerRows(q, mapping.RowAnswer{Column: a.Column, Values: ticks})
	}
}

func csvOf(t *testing.T, lines [][]string) []byte {
	t.Helper()
	var b bytes.Buffer
	check(t, csv.NewWriter(&b).WriteAll(lines))
	return b.Bytes()
}

func TestAnAnswerOutlastsOtherMappingsAndItsColumn(t *testing.T) {
	const file = "Name,Description,Supplier,Grade\nBins,Plans rounds.,Acme,A\nWatcher,Films.,Acme,B\n"
	c := newCity(t)
	c.update(openSheet(t, t.TempDir(), "", []byte(file), "public: {column: Grade, yes: A, no: B}"))
	c.update(openSheet(t, t.TempDir(), "", []byte(file+"Listener,Records.,Acme,B\n"), "columns: {Name: name, Description: summary, Supplier: vendor}"))
	if !c.has("Bins") || c.has("Watcher") || c.has("Listener") {
		t.Errorf("a mapping that is silent on the rows gives %s", c.signed.String())
	}

	renamed := openSheet(t, t.TempDir(), "", []byte(strings.Replace(file, "Grade", "Mark", 1)), "")
	if _, err := c.plan(renamed); err == nil {
		t.Error("a script gets a plan without the column")
	}
	if err := renamed.Check(); !errors.As(err, new(*importer.LostAnswerError)) {
		t.Errorf("Check() without the column = %v, want a LostAnswerError", err)
	}
}

func TestAYesUnderAnUnknownHeadIsNoLeaveToPublish(t *testing.T) {
	file, folder := []byte("Name,Exempt from publication?\nBins,No\nWatcher,Yes\n"), t.TempDir()
	const bare = `columns: {Name: name, "Exempt from publication?": publish}`
	if s := openSheet(t, folder, "", file, bare); len(s.In.Questions) != 2 {
		t.Errorf("the questions are %v, want one for each value", s.In.Questions)
	}
	told := strings.Replace(bare, "publish", "{to: publish, values: {No: keep, Yes: leave_out}}", 1)
	c := newCity(t)
	c.update(openSheet(t, folder, "", file, told))
	c.update(openSheet(t, t.TempDir(), "", append(file, "Lights,No\nListener,Yes\n"...), bare))
	if c.has("Watcher") || c.has("Listener") || !c.has("Bins") || !c.has("Lights") {
		t.Errorf("the card's reading gives %s", c.signed.String())
	}
}
