package commitment

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/prototext"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

const (
	town     = "nl-kanaalstad"
	document = ` attachments {title: "Report"}`
	denial   = `commitment {kind: COMMITMENT_KIND_NEGATIVE_STATEMENT negative {term {scheme: SCHEME_DPV_AI code: "FaceRecognition"}}}`
)

// world is an alliance with real logs, their index and its judge.
type world struct {
	*alliancetest.Internet
	t     *testing.T
	index *index.Index
	judge *rulebook.Judge
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func newWorld(t *testing.T) *world {
	w := &world{Internet: alliancetest.NewInternet(t), t: t}
	w.index = index.Open(t.TempDir(), index.Options{Now: func() time.Time { return w.Now }})
	t.Cleanup(func() { must(t, w.index.Close()) })
	w.judge = rulebook.New(w.index, rulebook.Options{})
	return w
}

func (w *world) in(days int) string { return w.Now.AddDate(0, 0, days).Format(time.DateOnly) }

func (w *world) say(number int, op declaration.Operation, text string) {
	w.state(fmt.Sprint("com/", number), op, text)
}

func (w *world) erase(entry int) {
	log := w.Logs[town]
	log.Erase(sha256.Sum256(log.FileOf(entry)), proof.LeafHash(log.Entries[entry]))
}

func (w *world) state(subject string, op declaration.Operation, text string) {
	body, log := &declarationv1.Body{}, w.Logs[town]
	must(w.t, prototext.Unmarshal([]byte(`language: "en" `+text), body))
	body.Nonce = fmt.Appendf(nil, "%16d", len(log.Entries))
	log.State(subject, op, body, "officer-1", func(s *declaration.Statement) {
		s.EffectiveOn, s.DeclaredAt = declaration.DateOf(w.Now), w.Now.Truncate(time.Second)
	})
}

// pass dates what was said, lets days pass, and indexes the town's log.
func (w *world) pass(days int) {
	w.Beat(time.Minute)
	w.Now = w.Now.AddDate(0, 0, days)
	head, err := w.Logs[town].Checkpoint(w.t.Context())
	must(w.t, err)
	must(w.t, w.index.Update(w.t.Context(), []index.Log{{City: town, Roster: w.Roster, Source: w.Logs[town], Checkpoint: head}}))
}

func (w *world) report(day string) *rulebook.Report {
	report, err := w.judge.Report(w.t.Context(), day, 0, town)
	must(w.t, err)
	return report
}

// rows returns a list by the numbers of its commitments.
func (w *world) rows(report *rulebook.Report, q Query) map[int]*Row {
	rows := map[int]*Row{}
	must(w.t, w.index.Read(w.t.Context(), report.Day, func(v *index.View) error {
		all, err := List(w.t.Context(), v, report, q)
		for _, c := range all {
			r, err := c.Tell(w.t.Context(), v, words.English(), words.Plain("Town"))
			if err != nil {
				return err
			}
			rows[int(r.Record.Subject.Number)] = r
		}
		return err
	}))
	return rows
}

func pledge(text, state, due string) string {
	return fmt.Sprintf(`commitment {kind: COMMITMENT_KIND_PLEDGE text {texts {lang: "en" value: %q}} state: COMMITMENT_STATE_%s due_on: %q}`, text, state, due)
}

func certificate(expires string) string {
	return fmt.Sprintf(`commitment {kind: COMMITMENT_KIND_STANDARD_CONFORMANCE conformity {kind: CONFORMITY_KIND_CERTIFIED expires_on: %q}}`, expires)
}

func TestNoStateHidesAnother(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	firstDay, soon, late := w.in(0), w.in(2), w.in(400)
	planned, done := pledge("Signs", "PLANNED", soon), pledge("Signs", "DONE", soon)
	const amend, withdraw = declaration.Amend, declaration.Withdraw
	cases := []struct {
		first  string
		op     declaration.Operation // ten days later
		second string
		want   string
	}{
		{pledge("Signs", "PLANNED", late), "", "", "[open] Signs"},
		{planned, "", "", "[overdue] Signs"},
		{planned, amend, done, "[overdue] Signs"},
		{planned, amend, done + document, "[kept late] Signs"},
		{planned, amend, pledge("A sign", "PLANNED", soon), "[overdue weakened] A sign " + soon},
		{planned, amend, pledge("A sign", "DONE", soon) + document, "[kept weakened late] A sign " + soon},
		{planned, amend, pledge("Signs", "PLANNED", late), "[weakened] Signs " + soon},
		{planned, amend, pledge("Signs", "ABANDONED", soon), "[withdrawn] Signs " + soon},
		{planned, withdraw, planned, "[withdrawn] Signs " + soon},
		{planned, withdraw, pledge("Nothing", "PLANNED", late), "[withdrawn weakened] Signs " + soon},
		{done + document, withdraw, done + document, "[withdrawn] Signs"},
		{certificate(soon), "", "", "[overdue] com/12"},
		{certificate(soon), amend, certificate(late), "[kept late] com/13"},
		{denial, withdraw, denial, "[withdrawn] Not used: Face recognition"},
		{planned, "", "", "[unknown] " + words.English().Text("pages.erased")},
	}
	for i, c := range cases {
		w.say(i+1, declaration.Publish, c.first)
	}
	w.erase(len(w.Logs[town].Entries) - 1)
	w.pass(10)
	stale := w.report("")
	for i, c := range cases {
		if c.op != "" {
			w.say(i+1, c.op, c.second)
		}
	}
	w.say(20, declaration.Publish, `replaces: "com/2" `+pledge("Later signs", "PLANNED", late))
	w.pass(0)
	rows := w.rows(w.report(""), Query{})
	for i, c := range cases {
		r := rows[i+1]
		if got := strings.TrimSpace(fmt.Sprintln(r.States, r.Text, r.PassedOn)); got != c.want || len(r.Cells()) != len(Columns()) {
			t.Errorf("%s = %q, want %q", r.Key, got, c.want)
		}
	}
	if rows[2].ReplacedBy != rows[20].Key || !rows[20].Is(Weakened) {
		t.Errorf("com/2 is replaced by %q, and com/20 is %v", rows[2].ReplacedBy, rows[20].States)
	}
	stale.Stale = true
	for _, c := range []struct {
		report *rulebook.Report
		q      Query
		want   int
	}{
		{w.report(""), Query{States: []string{Weakened}}, 5},
		{w.report(""), Query{States: []string{Open, Unknown}}, 2},
		{w.report(""), Query{Since: late}, 4},
		{w.report(""), Query{Until: soon}, 10},
		{w.report(""), Query{Cities: []string{"jp-minato"}}, 0},
		{w.report(firstDay), Query{States: []string{Overdue, Weakened, Withdrawn}}, 0},
		{stale, Query{States: []string{Overdue}}, 2},
		{&rulebook.Report{Book: rulebook.Shipped()}, Query{States: []string{Open, Kept, Overdue}}, 0},
	} {
		if got := len(w.rows(c.report, c.q)); got != c.want {
			t.Errorf("List(%q, %+v) has %d rows, want %d", c.report.Day, c.q, got, c.want)
		}
	}
}

func TestStatesAgreeWithMarksAndChanges(t *testing.T) {
	testenv.Variant(t)
	const subjects = 24
	w, random := newWorld(t), rand.New(rand.NewPCG(1, 2))
	rules := &root.Rules{From: w.in(rulebook.NoticeDays+1) + "T00:00:00Z"}
	rules.Book, _ = hex.DecodeString(rulebook.Second().Hash)
	rules.Changes, _ = rulebook.Second().FormatChanges()
	w.Next(func(d *root.Draft) { d.Terms.Rules = rules })
	last, seen := map[int]declaration.Operation{}, map[string]bool{}
	for range 4 {
		for n := 1; n <= subjects; n++ {
			due, state := w.in(random.IntN(100)-40), []string{"PLANNED", "PARTLY", "DONE"}[random.IntN(3)]
			switch {
			case last[n] == "":
				last[n] = declaration.Publish
			case random.IntN(2) == 0:
				continue
			case last[n] == declaration.Withdraw:
				last[n] = declaration.Reinstate
			default:
				last[n] = []declaration.Operation{declaration.Amend, declaration.Withdraw}[random.IntN(2)]
			}
			text := pledge(fmt.Sprint(n), state, due)
			w.say(n, last[n], []string{text, text + document, certificate(due), denial}[n%4])
		}
		w.pass(12)
		report := w.report("")
		marks, err := w.judge.Marks(t.Context(), "", []string{town}, "", 0)
		must(t, err)
		var weakenings []index.Change
		must(t, w.index.Read(t.Context(), "", func(v *index.View) (err error) {
			weakenings, _, err = v.Changes(t.Context(), index.ChangeQuery{Effect: "weakens"})
			return err
		}))
		rows := w.rows(report, Query{})
		for n := 1; n <= subjects; n++ {
			r := rows[n]
			marked := func(verdict rulebook.Verdict) bool {
				return slices.ContainsFunc(marks, func(m rulebook.Mark) bool {
					return m.About == r.Key && m.Verdict == verdict && (m.DueOn == "" || m.DueOn == r.DueOn) && (m.Rule == "O-10" || m.Rule == "O-19")
				})
			}
			weakened := slices.ContainsFunc(weakenings, func(c index.Change) bool { return c.Record.Key() == r.Key && c.Field != "commitment.withdrawn" })
			for state, want := range map[string]bool{
				Overdue: marked(rulebook.Overdue), Kept: marked(rulebook.Met), Weakened: weakened, Withdrawn: last[n] == declaration.Withdraw,
			} {
				if seen[fmt.Sprint(report.Book.Hash, state, want)] = true; r.Is(state) != want {
					t.Errorf("on %s, %s is %v, want %s to be %t", report.Day, r.Key, r.States, state, want)
				}
			}
		}
	}
	if len(seen) != 2*4*2 {
		t.Errorf("not every state held and failed under both books: %v", seen)
	}
}

func TestCommitmentWithoutTextHasANameThatNoRuleSees(t *testing.T) {
	w := newWorld(t)
	w.say(1, declaration.Publish, denial)
	w.say(2, declaration.Publish, `commitment {kind: COMMITMENT_KIND_ADOPT_POLICY target {scheme: SCHEME_GSCA_POLICY code: "open_data"}}`)
	w.say(3, declaration.Publish, `commitment {kind: COMMITMENT_KIND_STANDARDS_POSITION position {proposal: "Part 2" stance: STANCE_OPPOSES}}`)
	w.pass(0)
	rows := w.rows(w.report(""), Query{})
	for i, want := range []string{"not used: face recognition", "open data", "opposes: part 2"} {
		if got := rows[i+1].Record.Name; !strings.Contains(strings.ToLower(got), want) {
			t.Errorf("com/%d is called %q, want %q", i+1, got, want)
		}
	}
	named, err := w.index.Query(t.Context(), "", "SELECT name FROM commitment WHERE name IS NOT NULL", 1)
	if must(t, err); len(named.Rows) > 0 {
		t.Errorf("rules can read the name %v, so an alliance's own book may give other marks than before", named.Rows)
	}
}

func TestARowSaysWhoseEachDateIs(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	rules := &root.Rules{From: w.in(rulebook.NoticeDays+1) + "T00:00:00Z"}
	rules.Book, _ = hex.DecodeString(rulebook.Second().Hash)
	rules.Changes, _ = rulebook.Second().FormatChanges()
	w.Next(func(d *root.Draft) { d.Terms.Rules = rules })
	cases := [][3]string{
		{pledge("A", "PLANNED", "2020-05"), "2020-05", "Its date, May 2020 in the city’s words (1 May 2020 by the rules)"},
		{pledge("B", "PLANNED", "2099"), "2099", "2099 in the city’s words (1 January 2099 by the rules)"},
		{pledge("C", "PLANNED", "2020-12-29"), "2020-12-29", "29 December 2020 in the city’s words"},
		{certificate("2020-12-29"), "2020-12-29", "29 December 2020 in the city’s words"},
		{pledge("D", "DONE", "2099-01-02"), "2099-01-02", "none is attached.]"},
	}
	for i, c := range cases {
		w.say(i+1, declaration.Publish, c[0])
	}
	w.say(1, declaration.Withdraw, cases[0][0])
	w.pass(rulebook.NoticeDays + 2)
	rows := w.rows(w.report(""), Query{})
	for i, c := range cases {
		if r := rows[i+1]; r.Cells()[slices.Index(Columns(), "city_due_on")] != c[1] || !strings.Contains(fmt.Sprint(r.Notes), c[2]) {
			t.Errorf("row = %v, want %q", r.Cells(), c[1:])
		}
	}
}
