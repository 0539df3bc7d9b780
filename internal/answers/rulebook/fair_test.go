package rulebook

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

var fairSeeds = flag.Int("fair-seeds", 0, "how many towns the tests of fairness draw")

// town judges logs that are written as the lines of a rule's cases.
type town struct {
	*index.Scratch
	t    *testing.T
	book *Book
	draw *rand.Rand
}

func newTown(t *testing.T, b *Book) *town {
	s, err := b.scratch(t.Context())
	must(t, err)
	t.Cleanup(s.Close)
	return &town{Scratch: s, t: t, book: b}
}

func (w *town) eachSeed(quick, long int, f func()) {
	for seed := 0; seed < max(*fairSeeds, testenv.Pick(quick, long)) && !w.t.Failed(); seed++ {
		w.draw = rand.New(rand.NewPCG(uint64(seed), 3))
		f()
	}
}

func (w *town) with(lines []string, f func()) {
	var entries []index.Invented
	for _, line := range lines {
		e, err := parseEntry(line, caseCity, 0)
		must(w.t, err)
		entries = append(entries, e)
	}
	must(w.t, w.Try(w.t.Context(), entries, false, func() error { f(); return nil }))
}

func (w *town) account(lines ...string) (a *Account) {
	w.with(lines, func() {
		var err error
		a, err = w.book.judge(w.t.Context(), w.Session, &index.City{ID: caseCity, Checkpoint: []byte("head")})
		must(w.t, err)
	})
	return a
}

func (w *town) marks(rule string) map[string]Mark {
	all, err := w.book.Rule(rule).marksInTime(w.t.Context(), w.Scratch, caseCity)
	must(w.t, err)
	byAbout := map[string]Mark{}
	for _, m := range all {
		byAbout[m.About] = m
	}
	return byAbout
}

// fill replaces each <a|b> by one of its choices, and each word in capitals after a $ by a drawn value.
func (w *town) fill(text string) string {
	text = strings.NewReplacer(
		"$DAY", "2026-<02|04|06|09>-<01|02|28>",
		"$DATE", "<2025|2026|2026-02|2026-04|2026-11|2026-04-01|2026-06-02|2026-09-28|2027-01-01>",
		"$POLICY", "<open_data|dig_once|community_engagement>",
		"$CODE", "<FaceRecognition|FaceRecognition|ComputerVision|AudioCapability>",
	).Replace(text)
	for strings.Contains(text, "<") {
		from := strings.LastIndex(text, "<")
		to := from + strings.Index(text[from:], ">")
		choices := strings.Split(text[from+1:to], "|")
		text = text[:from] + choices[w.draw.IntN(len(choices))] + text[to+1:]
	}
	return text
}

// log draws some lines from patterns, in the order of their days. Only a standing record is withdrawn.
func (w *town) log(n int, patterns ...string) (lines []string) {
	for range n {
		lines = append(lines, w.fill("$DAY "+patterns[w.draw.IntN(len(patterns))]))
	}
	slices.SortStableFunc(lines, func(a, b string) int { return strings.Compare(a[:10], b[:10]) })
	stands := map[string]bool{}
	for i, line := range lines {
		subject := strings.Fields(line)[1]
		stands[subject] = !stands[subject] || w.draw.IntN(4) > 0
		if !stands[subject] {
			lines[i] = "withdrawn " + line
		}
	}
	return append([]string{w.fill("<2025-01-01|2025-01-01|2026-02-01> joins:nl-town")}, lines...)
}

const (
	anyPledge = `{kind: PLEDGE, due_on: $DATE, state: <PLANNED|PARTLY|DONE|DONE|DONE|ABANDONED><|, attachments: [{title: D}]|, attachments: [{title: D}]>` +
		`<|, measure: {baseline: "<0|20>", target: "<3|9.5>"<|, actual: "<3|3.0|4|9.5>">}>}`
	anyDenial = "{kind: NEGATIVE_STATEMENT, negative: {term: {code: $CODE}<|, since: $DATE><||, until: $DATE>}<||||, state: ABANDONED>}"
	anySystem = "{<|status: <IN_USE|IN_USE|PILOT|PLANNED|PROCUREMENT|SUSPENDED|RETIRED>, >senses_people: YES, capabilities: [{code: $CODE}]<|, starts_on: $DATE><||, ends_on: $DATE>}"
	anyPolicy = "{kind: ADOPT_POLICY, target: {code: $POLICY}, due_on: $DATE, state: <PLANNED|DONE|DONE><|, attachments: [{title: D}]>}"
	anyStage  = "stage: <ABSENT|WRITTEN|PRACTISED|PRACTISED><|, document: D|, document: D>"
	anyReport = "{type: REPORT, attachments: [{title: D}], report: {year: <2024|2025|2025|2026>, policies: [{policy: {code: open_data}, " + anyStage +
		"}, {policy: {code: community_engagement}, " + anyStage + "}]}}"
	anyIncident = "{type: INCIDENT, discovered_on: $DATE}"
)

func (w *town) anyLog() []string {
	return append(w.log(12, "com/<1|2> "+anyPledge, "com/3 "+anyDenial, "com/<4|5> "+anyPolicy, "dep/<1|2> "+anySystem,
		"not/<1|2> "+anyReport, "not/<1|2> "+anyReport, "not/<2|3> "+anyIncident, "mem/<1|2> {<|responsible_roles: [{scope: CYBERSECURITY}]>}"),
		w.fill("$DAY xx-secretariat/not/1 {type: REPORT_REQUEST, requested_year: 2025, due_on: <2026-05-01|2026-05-01|2027-01-01>}"),
		w.fill("xx-secretariat/not/2 {type: TEMPLATE, template: {commitment: {kind: ADOPT_POLICY, target: {code: $POLICY}}}}"),
		w.fill("$DAY xx-secretariat/not/3 {type: DECISION, about: [not/2], due_on: $DATE}"))
}

// unfairness returns a step by which a town gains from hiding, or loses by telling, or "".
func (w *town) unfairness() string {
	log := w.anyLog()
	before := w.account(log...)
	gain := func(lines ...string) int { return w.account(lines...).Score(0).Points - before.Score(0).Points }
	then := func(line string) []string { return append(slices.Clone(log), "2026-10-01 "+w.fill(line)) }
	for _, told := range []string{"dep/9 " + anySystem, "use/9 {identifiability: IDENTIFIABLE}", "not/9 " + anyIncident, "com/9 " + anyPledge, "com/9 " + anyPolicy} {
		if after := then(told); gain(after...) < 0 {
			return "the last line lowers the score:\n" + strings.Join(after, "\n")
		}
	}
	hidden := [][]string{then("com/9 {kind: ADOPT_POLICY, target: {code: $POLICY}, due_on: 2099}"), then("mem/1 {kind: OBSERVER}")}
	last := map[string]int{}
	for i := 1; !strings.Contains(log[i], "xx-secretariat"); i++ {
		hidden = append(hidden, slices.Replace(slices.Clone(log), i, i+1, "erased "+log[i]))
		last[strings.Fields(strings.TrimPrefix(log[i], "withdrawn"))[1]] = i
	}
	for subject, i := range last {
		if strings.HasPrefix(log[i], "withdrawn") {
			continue
		}
		hidden = append(hidden, then("withdrawn "+log[i][10:]))
		if strings.HasPrefix(subject, "dep") {
			hidden = append(hidden, then(strings.Replace(log[i][10:], "{", "{exemption: {ground: EMERGENCY, review_on: 2027}, ", 1)))
		}
	}
	for _, after := range hidden {
		if gain(after...) > 0 {
			return "the erasure, or else the last line, raises the score:\n" + strings.Join(after, "\n")
		}
	}
	return ""
}

func TestTellingNeverCostsAndHidingNeverPays(t *testing.T) {
	testenv.SkipInRace(t)
	t.Parallel()
	w := newTown(t, Third())
	w.eachSeed(2, 40, func() {
		if step := w.unfairness(); step != "" {
			t.Error(step)
		}
	})
}

func TestSecondBookIsFoundUnfair(t *testing.T) {
	testenv.Variant(t)
	testenv.SkipInRace(t)
	w, found := newTown(t, Second()), false
	w.eachSeed(3, 3, func() { found = found || w.unfairness() != "" })
	if !found {
		t.Error("the test of fairness finds nothing in book 2")
	}
}

// promises returns the facts from which pages, dossiers and the monitor take their words.
func (w *town) promises() (all []index.Commitment) {
	must(w.t, w.Read(w.t.Context(), func(v *index.View) (err error) {
		all, err = v.Commitments(w.t.Context())
		return err
	}))
	return all
}

func TestRulesCallLateAndShortWhatThePagesDo(t *testing.T) {
	testenv.SkipInRace(t)
	t.Parallel()
	w, seen := newTown(t, Third()), map[Verdict]bool{}
	w.eachSeed(40, 1000, func() {
		log := w.log(9, "com/<1|2|3> <|||||||erased|since:2026-01-01> "+anyPledge)
		if !strings.HasPrefix(log[0], "2025") { // The rules give a new member time for an older date, and the pages still tell that date.
			log = strings.Split(strings.ReplaceAll(strings.Join(log, "\n"), "due_on: 2025", "due_on: 2026"), "\n")
		}
		w.with(log, func() {
			marks := w.marks(PledgeRule)
			for _, c := range w.promises() {
				got := marks[c.Key].Verdict
				seen[got] = true
				isBroken := c.MissedOn != "" || c.Short != 0 || c.LapsedOn != ""
				isKept := !isBroken && !c.Ended && c.DoneOn != "" && c.Documented
				if isBroken && got != NotMet && got != Overdue || isKept != (got == Met) {
					t.Errorf("the rule says %q of %+v:\n%s", got, c, strings.Join(log, "\n"))
				}
			}
		})
	})
	if !seen[Met] || !seen[NotMet] || !seen[Overdue] {
		t.Errorf("the seeds give only %v", seen)
	}
}

func TestRulesCallContradictedWhatThePagesDo(t *testing.T) {
	testenv.SkipInRace(t)
	t.Parallel()
	w, seen := newTown(t, Third()), 0
	w.eachSeed(40, 1000, func() {
		const how = "<||||||erased|copied|imported|since:$DAY|since:$DAY> "
		log := w.log(8, "com/<1|2> "+how+anyDenial, "dep/<1|2> "+how+anySystem)
		w.with(log, func() {
			got, want := map[string]string{}, map[string]string{}
			for about, m := range w.marks(DenialRule) {
				got[about] = fmt.Sprint(m.DueOn, m.Verdict.Failed())
			}
			for _, c := range w.promises() {
				for _, x := range c.Conflicts {
					want[c.Key+"#"+strings.TrimPrefix(x.Key, caseCity+"/")] = fmt.Sprint(x.From, x.From <= caseToday)
				}
			}
			seen += len(want)
			if fmt.Sprint(got) != fmt.Sprint(want) {
				t.Errorf("the rule says %v, and the pages %v:\n%s", got, want, strings.Join(log, "\n"))
			}
		})
	})
	if seen == 0 {
		t.Error("the seeds give no contradiction")
	}
}

func TestThirdBookRulesOutWhatTheVocabularyDoes(t *testing.T) {
	w := newTown(t, Third())
	table, err := w.Select(t.Context(), "SELECT wider, codes FROM narrower", 1000)
	must(t, err)
	narrower := map[any]string{}
	for _, row := range table.Rows {
		narrower[row[0]] = fmt.Sprint(row[1])
	}
	terms := slices.Concat(vocabulary.Terms(vocabulary.DPVAI), vocabulary.Terms(vocabulary.DTPRDeviceTech), vocabulary.Terms(vocabulary.Local))
	for _, denied := range terms {
		for _, used := range terms {
			want := used.Code != denied.Code && vocabulary.Carries(used.Scheme, used.Code, denied.Scheme, denied.Code)
			if strings.Contains(narrower[denied.Code], " "+used.Code+" ") != want {
				t.Errorf("book 3 and the pages differ on whether a denial of %s rules out %s", denied.Code, used.Code)
			}
		}
	}
}

func TestRulesCallAdoptedWhatThePagesDo(t *testing.T) {
	testenv.SkipInRace(t)
	t.Parallel()
	w := newTown(t, Third())
	w.eachSeed(15, 300, func() {
		log := w.anyLog()
		w.with(log, func() {
			marks := w.marks(PolicyRule)
			must(t, w.Read(t.Context(), func(v *index.View) error {
				said, err := Adopted(t.Context(), v)
				for policy, m := range marks {
					if stage := said[[2]string{caseCity, policy}].Stage; (m.Verdict == Met) != (stage == index.Practised || stage == index.Written) {
						t.Errorf("the rule says %s, and the page %q:\n%s", m.Verdict, stage, strings.Join(log, "\n"))
					}
				}
				return err
			}))
			if len(marks) != 1 {
				t.Errorf("one request gives %d marks", len(marks))
			}
		})
	})
}

func TestWhoHasARankByTheThirdBook(t *testing.T) {
	testenv.SkipInRace(t)
	t.Parallel()
	const denies, uses = "2025-03-01 com/1 {kind: NEGATIVE_STATEMENT, negative: {term: {code: FaceRecognition}}}",
		"2025-04-01 dep/1 {status: IN_USE, capabilities: [{code: FaceRecognition}]}"
	w := newTown(t, Third())
	for log, want := range map[string]string{
		"use/1 {}":                     "",
		"2026-11-01 dep/1 imported {}": "",
		"dep/1 {capabilities: [{code: FaceRecognition}]};" + denies[10:] + ";dep/1 {}":                           "",
		denies + ";dep/1 {};dep/1 {starts_on: 2020, capabilities: [{code: FaceRecognition}]};com/1 withdrawn {}": "",
		"dep/1 copied {}":   "NOTHING_DECLARED",
		denies + ";" + uses: "CONTRADICTED",
		denies + ";" + uses + ";2025-11-14 com/1 withdrawn {}": "CONTRADICTED",
		denies + ";" + uses + ";2025-11-13 com/1 withdrawn {}": "",
	} {
		if got := w.account(append(strings.Split(log, ";"), caseToday+" anchor")...).Unranked; got != want {
			t.Errorf("%s: unranked is %q, want %q", log, got, want)
		}
	}
}

func TestRequestLeavesThirtyDays(t *testing.T) {
	testenv.SkipInRace(t)
	w := newTown(t, Third())
	const template = " xx-secretariat/not/1 {type: TEMPLATE, template: {commitment: {kind: ADOPT_POLICY, target: {code: %s}}}}"
	const decision = " xx-secretariat/not/2 {type: DECISION, about: [not/1], due_on: %s}"
	for then, want := range map[string]string{
		"anchor": "2026-06-30",
		fmt.Sprintf("2026-06-29"+decision, "2026-07-05"):                               "2026-07-05",
		fmt.Sprintf("2026-03-01"+decision, "2026-03-02"):                               "2026-03-31",
		fmt.Sprintf("2026-09-01"+template, "dig_once"):                                 "2026-06-30",
		fmt.Sprintf("withdrawn"+decision, "2026-06"):                                   "",
		fmt.Sprintf("withdrawn"+decision+";2026-10-01"+decision, "2026-06", "2026-06"): "2026-10-31",
		fmt.Sprintf(decision+";2026-10-01"+decision, "2027", "2026-09"):                "2026-10-31",
		"2026-06-01 joins:nl-town":                                                     "2026-08-30",
	} {
		w.with(strings.Split(fmt.Sprintf(template+";"+decision+";%s", "open_data", "2026-06", then), ";"), func() {
			if got := w.marks(PolicyRule); got["open_data"].DueOn != want || len(got) > 1 {
				t.Errorf("after %q the marks are %v, want the date %q", then, got, want)
			}
		})
	}
}
