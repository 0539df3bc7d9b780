package rulebook

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

const (
	candid = "nl-kanaalstad"
	silent = "jp-minato"
)

// world is an alliance with real logs, their index and its judge.
type world struct {
	*alliancetest.Internet
	t     *testing.T
	index *index.Index
	judge *Judge
	seen  map[string]bool
	after func(day string) // called by pass
}

func newWorld(t *testing.T) *world {
	w := &world{Internet: alliancetest.NewInternet(t), t: t, seen: map[string]bool{}}
	w.index = w.open()
	w.judge = New(w.index, Options{})
	return w
}

func (w *world) open() *index.Index {
	x := index.Open(w.t.TempDir(), index.Options{Now: func() time.Time { return w.Now }})
	w.t.Cleanup(func() { must(w.t, x.Close()) })
	return x
}

// say signs records that are written as in a rule's cases.
func (w *world) say(city string, lines ...string) {
	w.t.Helper()
	for _, line := range lines {
		e, err := parseEntry(line, city, 0)
		must(w.t, err)
		op, log := declaration.Publish, w.Logs[city]
		if key := city + e.Subject.String(); w.seen[key] {
			op = declaration.Amend
		} else {
			w.seen[key] = true
		}
		e.Body.Nonce = fmt.Appendf(nil, "%16d", len(log.Entries))
		log.State(e.Subject.String(), op, e.Body, "officer-1")
	}
}

func (w *world) logs() (out []index.Log) {
	for _, m := range w.Roster.Members() {
		note, _ := w.Logs[m.ID()].Checkpoint(w.t.Context())
		out = append(out, index.Log{City: m.ID(), Roster: w.Roster, Source: w.Logs[m.ID()], Checkpoint: note})
	}
	return out
}

// pass lets days pass, and then anchors and indexes all logs. It returns the new day.
func (w *world) pass(days int) string {
	w.t.Helper()
	w.Beat(time.Duration(days)*24*time.Hour + time.Second)
	must(w.t, w.index.Update(w.t.Context(), w.logs()))
	day := w.Now.Format(time.DateOnly)
	if w.after != nil {
		w.after(day)
	}
	return day
}

func (w *world) report(day string) *Report {
	w.t.Helper()
	r, err := w.judge.Report(w.t.Context(), day, 0)
	must(w.t, err)
	return r
}

// evasive is what a city says that wants to look good and declare nothing: five far pledges and six denials.
func evasive() (lines []string) {
	for i, policy := range []string{"privacy_impact_assessment", "cyber_accountability", "open_data", "dig_once", "ict_accessibility"} {
		lines = append(lines, fmt.Sprintf("com/%d {kind: ADOPT_POLICY, target: {code: %s}, state: PLANNED, due_on: 2099, consequences: [{kind: FINE}]}", i+1, policy))
	}
	for i, code := range []string{"FaceRecognition", "licence_plate_recognition", "predictive_policing", "wifi_tracking", "unmanned_aircraft_system", "gunshot_detection"} {
		lines = append(lines, fmt.Sprintf("com/%d {kind: NEGATIVE_STATEMENT, negative: {term: {code: %s}}}", i+6, code))
	}
	return append(lines, "mem/1 {membership: FULL, languages: [en], responsible_roles: [{scope: CYBERSECURITY}]}")
}

var oldCamera = []string{
	"asm/1 {state: COMPLETED, kind: DPIA, covers: [dep/1], public_summary: Fine, valid_until: 2027-01-10, lifecycle: [COLLECTION, TRANSFER, STORAGE, USE, SHARING, DELETION]}",
	"use/1 {identifiability: IDENTIFIABLE, retention: [{what: video, mode: FIXED, duration: P7D}], rights: [{contact: a@b.example}]}",
	"dep/1 {status: IN_USE, senses_people: YES, starts_on: 2015, data_uses: [use/1], parties: [{name: Office, contact: a@b.example}]}",
}

// story plays two months, and returns some of their days.
func (w *world) story() (days []string) {
	w.say(silent, evasive()...)
	w.say(candid, slices.Concat(evasive(), oldCamera)...)
	days = append(days, w.pass(0))
	w.say(candid, "use/1 {identifiability: IDENTIFIABLE, retention: [{what: video, mode: ENDLESS}], reason: Police}", "not/1 {type: COMPLAINT, about: [dep/1]}")
	days = append(days, w.pass(3))
	w.say(silent, "dep/1 {status: PLANNED, senses_people: YES, starts_on: 2026-12-20, exemption: {ground: NOT_YET_ASSESSED, review_on: 2026-12-30}}")
	days = append(days, w.pass(10), w.pass(40))
	w.say(candid, "not/2 {type: RESPONSE, in_reply_to: not/1}")
	return append(days, w.pass(5))
}

func TestSilenceDoesNotBeatCandour(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.say(silent, evasive()...)
	w.say(candid, slices.Concat(evasive(), oldCamera)...)
	r := w.report(w.pass(0))
	if first := r.Scorecard(0)[0]; first.City != candid || first.Rank != 1 || first.Score(0).Points != Full {
		t.Errorf("the first is %s with rank %d and %+v, want %s with all points", first.City, first.Rank, first.Counting(0)[0], candid)
	}
	if got := r.Account(silent).Unranked; got != "NO_DEPLOYMENT" {
		t.Errorf("the city that declares no system is not ranked because of %q, want NO_DEPLOYMENT", got)
	}
	w.say(silent, "dep/1 {status: IN_USE, senses_people: NO, starts_on: 2015, parties: [{name: Office, contact: a@b.example}]}")
	if places := w.report(w.pass(0)).Scorecard(0); places[0].Rank != 1 || places[1].Rank != 1 || places[0].City != silent || places[2].Rank != 0 {
		t.Errorf("with a thermometer the ranks are %d, %d and %d, want a tie in alphabetical order", places[0].Rank, places[1].Rank, places[2].Rank)
	}
}

func TestScoreAveragesEachRuleFirst(t *testing.T) {
	a := &Account{Tallies: []Tally{
		{Rule: "O-01", Principle: 1, Weight: 5, Checks: 3, Met: 2},
		{Rule: "O-15", Principle: 1, Weight: 1, Checks: 1000, Met: 1000},
		{Rule: "O-21", Principle: 1, Weight: 0, Checks: 1},
		{Rule: "O-13", Principle: 5, Weight: 3, Checks: 20_000, Met: 1}, // half a point rounds up
	}}
	for principle, want := range map[int]Score{1: {7223, 43335, 6, 1003, 0, 1002}, 5: {1, 3, 3, 20_000, 0, 1}, 0: {4815, 43338, 9, 21_003, 0, 1003}, 2: {}} {
		if got := a.Score(principle); got != want {
			t.Errorf("Score(%d) = %+v, want %+v", principle, got, want)
		}
	}
}

func names(marks []Mark) (out []string) {
	for _, m := range marks {
		out = append(out, m.Rule+" "+m.About)
	}
	return out
}

func TestSinceTellsNewOpenAndSettled(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	days := w.story()
	fresh, open, settled := w.report("").Since(w.report(AddDays(days[3], -9)))
	got := fmt.Sprint(names(fresh), names(open), names(settled))
	if want := "[O-06 nl-kanaalstad/asm/1] [O-01 jp-minato/dep/1] [O-13 nl-kanaalstad/not/1]"; got != want {
		t.Errorf("Since = %s, want %s", got, want)
	}
}

// storyHash is the hash of the story's last scorecard. Every machine that runs the test must get it.
const storyHash = "212ec6e5fbf1157a8f9b90b97806dba1298649672253320548e90ac79ee6fe45"

func TestI9SameLogsGiveTheSameBytes(t *testing.T) {
	w := newWorld(t)
	days := w.story()
	w.pass(1)
	if got := w.report(days[4]).Hash(); got != storyHash {
		t.Errorf("the scorecard has the hash %s, want %s:\n%s", got, storyHash, w.report(days[4]).Format())
	}
	defer func(zone *time.Location) { time.Local = zone }(time.Local)
	time.Local = time.FixedZone("Kiribati", 14*60*60)
	other, logs := w.open(), w.logs()
	slices.Reverse(logs)
	must(t, other.Update(t.Context(), logs))
	for _, day := range days {
		got, err := New(other, Options{}).Report(t.Context(), day, 0)
		must(t, err)
		if diff := cmp.Diff(w.report(day).Accounts, got.Accounts); diff != "" {
			t.Errorf("on %s an index that got all at once, backwards, differs:\n%s", day, diff)
		}
	}
}

func TestPastDayDoesNotSeeTheFuture(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	then := map[string][]*Account{}
	w.after = func(day string) { then[day] = w.report(day).Accounts }
	w.story()
	w.after = nil
	w.pass(1)
	for day, want := range then {
		if diff := cmp.Diff(want, w.report(day).Accounts); diff != "" {
			t.Errorf("the accounts of %s changed later (-then +now):\n%s", day, diff)
		}
	}
}

func TestSQLite3GivesTheSameMarks(t *testing.T) {
	testenv.Variant(t)
	program, err := exec.LookPath("sqlite3")
	testenv.Require(t, "sqlite3", err == nil, "the program sqlite3")
	w := newWorld(t)
	day, file := w.story()[3], filepath.Join(t.TempDir(), "register.sqlite")
	must(t, w.index.Export(t.Context(), day, file))
	script := Shipped().Files[SharedFile]
	for _, r := range Shipped().Rules {
		script += fmt.Sprintf("SELECT '%s', city, about, verdict, due_on FROM (%s\n);\n", r.ID, strings.TrimSuffix(r.Query, ";"))
	}
	cmd := exec.CommandContext(t.Context(), program, file)
	cmd.Stdin = strings.NewReader(script)
	out, _ := cmd.CombinedOutput()
	marks, err := w.judge.Marks(t.Context(), day, slices.Collect(maps.Keys(w.Logs)), "", 0)
	must(t, err)
	var want []string
	for _, m := range marks {
		want = append(want, strings.Join([]string{m.Rule, m.City, m.About, string(m.Verdict), m.DueOn}, "|")+"\n")
	}
	if diff := cmp.Diff(slices.Sorted(slices.Values(want)), slices.Sorted(strings.Lines(string(out)))); diff != "" || len(want) < 100 {
		t.Errorf("of %d marks, these differ (-judge +sqlite3):\n%s", len(want), diff)
	}
}

// bring logs a version of root.json with a book.
func (w *world) bring(b *Book, from string, edit func(*root.Rules)) {
	rules := &root.Rules{From: from + "T00:00:00Z"}
	rules.Book, _ = hex.DecodeString(b.Hash)
	var err error
	rules.Changes, err = b.FormatChanges()
	must(w.t, err)
	edit(rules)
	w.Next(func(d *root.Draft) { d.Terms.Rules = rules })
}

func TestEachDayIsJudgedByItsOwnBook(t *testing.T) {
	w := newWorld(t)
	w.say(candid, oldCamera...)
	logged := w.pass(0)
	strict := edited(t, "O-17.sql", "ELSE 'MET'", "ELSE 'NOT_MET'")
	w.bring(strict, logged, func(*root.Rules) {}) // It may not start at once.
	w.pass(0)
	w.pass(40)
	w.bring(Shipped(), logged, func(r *root.Rules) { r.Book[0]++ })
	broken := AddDays(w.pass(0), NoticeDays)
	w.pass(NoticeDays)
	for day, want := range map[string]*Book{AddDays(logged, NoticeDays-1): Shipped(), AddDays(logged, NoticeDays): strict, AddDays(broken, -1): strict} {
		r := w.report(day)
		if met := r.Account(candid).Tally("O-17").Met == 1; r.Book.Hash != want.Hash || met != (want == Shipped()) {
			t.Errorf("on %s the book is %.8s and O-17 is met: %v, want the book %.8s", day, r.Book.Hash, met, want.Hash)
		}
	}
	if _, err := w.judge.Report(t.Context(), broken, 0); !errors.Is(err, ErrBook) {
		t.Errorf("Report under a book with a wrong hash = %v, want ErrBook", err)
	}
}

func TestMissingBodyGivesNoMarks(t *testing.T) {
	w := newWorld(t)
	w.say(candid, oldCamera...)
	delete(w.Logs[candid].Files, [32]byte(alliancetest.Sum(w.Logs[candid].FileOf(0)))) // the assessment
	r := w.report(w.pass(0))
	if a := r.Account(candid); a.Judged() || a.Unranked != Unread || len(a.Tallies) > 0 || !r.Account(silent).Judged() {
		t.Errorf("the account is %+v, want none for this city alone", a)
	}
}

func TestOnlyAChangedLogIsJudgedAgain(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.story()
	before := w.report("")
	w.say(candid, "com/20 {kind: PLEDGE, due_on: 2020}")
	must(t, w.index.Update(t.Context(), w.logs()))
	after := w.report("")
	if after.Account(silent) != before.Account(silent) || after.Account(candid).Overdue != before.Account(candid).Overdue+1 {
		t.Errorf("after one city's pledge, it has %d overdue duties, and had %d", after.Account(candid).Overdue, before.Account(candid).Overdue)
	}
}

func TestAStampChangesWithItsMembersLog(t *testing.T) {
	w := newWorld(t)
	w.story()
	stamps := func() (all [2]string) {
		must(t, w.index.Update(t.Context(), w.logs()))
		for i, city := range []string{candid, silent} {
			var err error
			all[i], err = w.judge.Stamp(t.Context(), city)
			must(t, err)
		}
		return all
	}
	before := stamps()
	w.say(candid, "com/20 {kind: PLEDGE, due_on: 2020}")
	if after := stamps(); after[0] == before[0] || after[1] != before[1] {
		t.Errorf("after the first city's pledge, the stamps %q are %q", before, after)
	}
}

func TestCostlyMemberStopsNobody(t *testing.T) {
	testenv.Long(t)
	w := newWorld(t)
	w.say(silent, "dep/1 {status: IN_USE, senses_people: YES}")
	slow := edited(t, "O-01.sql", "SELECT city, subject, 'UNKNOWN', NULL, id FROM unreadable WHERE kind = 'deployment'",
		"SELECT city, subject, 'MET', NULL, (WITH RECURSIVE n(i) AS (SELECT d.id UNION ALL SELECT i + 1 FROM n) SELECT max(i) FROM n) FROM deployment d")
	w.bring(slow, "2000-01-01", func(*root.Rules) {})
	w.pass(0)
	w.pass(NoticeDays)
	w.judge = New(w.index, Options{Limit: 2 * time.Second})
	if r := w.report(""); r.Account(silent).Unranked != TooCostly || r.Account(silent).Judged() || !r.Account(candid).Judged() {
		t.Errorf("the accounts are %+v and %+v, want only the first too costly", r.Account(silent), r.Account(candid))
	}
}

func TestTimeoutOfABusyMachineDoesNotLast(t *testing.T) {
	w := newWorld(t)
	w.pass(0)
	w.judge = New(w.index, Options{Limit: time.Nanosecond})
	if a := w.report("").Account(candid); a.Unranked != TooCostly {
		t.Fatalf("without any time, the account is %+v", a)
	}
	afterRest := func(limit time.Duration) *Report {
		w.judge.opts.Limit = limit
		for _, k := range w.judge.kept(w.Now.Format(time.DateOnly)) {
			k.restUntil = time.Time{}
		}
		r, err := w.judge.Report(t.Context(), "", time.Hour)
		must(t, err)
		return r
	}
	if r := afterRest(time.Minute); !r.Account(candid).Judged() || r.Stale {
		t.Errorf("after its rest, the report is %+v; want it judged", r)
	}
	k := w.judge.kept(w.Now.Format(time.DateOnly))[candid]
	for n := 1; n <= forgivenTimeouts+1; n++ {
		k = (&kept{Account: &Account{Unranked: TooCostly}, book: k.book}).timedOutAfter(k, true)
		if k.Judged() != (n <= forgivenTimeouts) {
			t.Errorf("after %d timeouts, the account is %+v", n, k.Account)
		}
	}
}

func TestRuleThatFailsForOneMemberStopsNobody(t *testing.T) {
	w := newWorld(t)
	w.say(silent, "dep/1 {status: IN_USE, senses_people: YES}")
	twice := edited(t, "O-01.sql", "FROM unreadable WHERE kind = 'deployment'", "FROM deployment")
	w.bring(twice, "2000-01-01", func(*root.Rules) {})
	w.pass(0)
	w.pass(NoticeDays)
	if r := w.report(""); r.Account(silent).Unranked != RuleFailed || r.Account(silent).Judged() || !r.Account(candid).Judged() {
		t.Errorf("the accounts are %+v and %+v, want a failure of only the first", r.Account(silent), r.Account(candid))
	}
	if marks, err := w.judge.Marks(t.Context(), "", []string{silent, candid}, "", 0); err != nil || len(marks) == 0 {
		t.Errorf("Marks = %v, %v, want those of %s", marks, err, candid)
	}
}

func TestImpatientCallerIsToldThatTheReportIsUnfinished(t *testing.T) {
	w := newWorld(t)
	w.story()
	w.judge.turn <- struct{}{}
	r, err := w.judge.Report(t.Context(), "", time.Millisecond)
	if _, busy := w.judge.Marks(t.Context(), "", []string{candid}, "", time.Millisecond); err != nil || !r.Unfinished || r.Account(candid).Judged() || !errors.Is(busy, ErrBusy) {
		t.Errorf("while another caller has the turn, Report = %+v, %v and Marks fails with %v", r, err, busy)
	}
	cancelled, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := w.judge.Report(cancelled, "", 0); err == nil {
		t.Error("Report succeeds after its context has ended")
	}
}
