package rulebook

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// foundedWith returns a world whose first root.json brings a book.
func foundedWith(t *testing.T, b *Book) *world {
	w := newWorld(t)
	var cities []*alliancetest.City
	for _, id := range slices.Sorted(maps.Keys(w.Logs)) {
		cities = append(cities, w.Logs[id].City)
	}
	cities[len(cities)-1].Entry.Kind = registryv1.MemberKind_MEMBER_KIND_SECRETARIAT.Enum()
	d := alliancetest.Draft(t, cities...)
	var err error
	d.Terms.Rules, err = b.Terms(w.Now.Format(time.DateOnly))
	must(t, err)
	w.Root = alliancetest.SignRoot(t, nil, d, "root 1", "root 2", "root 3")
	w.Roster, w.Registry = &roster.Roster{}, alliancetest.NewLog(t, w.Registry.City)
	file, err := w.Root.Format()
	must(t, err)
	w.Put(file)
	for _, c := range cities {
		w.Alliance.Admit(c)
	}
	return w
}

func TestSecondBookPassesItsCases(t *testing.T) {
	testenv.Variant(t)
	testenv.SkipInRace(t)
	t.Parallel()
	must(t, Second().Check(t.Context()))
}

// Book 2 leaves out many cases to fit into root.json. They must hold all the same.
func TestSecondBookDiffersFromTheFirstOnlyWhereItMeansTo(t *testing.T) {
	testenv.SkipInRace(t)
	t.Parallel()
	s, err := Second().scratch(t.Context())
	must(t, err)
	defer s.Close()
	var got []string
	for _, first := range Shipped().Rules {
		r := Second().Rule(first.ID)
		cases, err := first.parseCases()
		must(t, err)
		for _, c := range cases {
			if r.Query != first.Query && Second().try(t.Context(), s, r, c, false) != nil {
				got = append(got, r.ID+" "+c.title)
			}
		}
	}
	want := []string{
		"O-03 The system is older than the membership, and the city caught up within 180 days.",
		"O-24 What is older than the membership may come within 180 days.",
		"O-26 One policy is adopted, one is promised, one is late, and two are not mentioned.",
		"O-27 The system is older than the membership.",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("these cases of book 1 fail in book 2 (-want +got):\n%s", diff)
	}
}

// Alliances that were founded with it carry it in root.json, and the index knows it by its hash.
func TestSecondBookIsFrozenAndLeavesRoom(t *testing.T) {
	if Second().Hash != index.SecondBook {
		t.Errorf("book 2 has the hash %s, want %s", Second().Hash, index.SecondBook)
	}
	changes, err := Second().FormatChanges()
	must(t, err)
	t.Logf("book 2 takes %d of %d bytes", len(changes), MaxChanges)
	if len(changes) > MaxChanges*3/4 {
		t.Errorf("book 2 takes %d bytes, and leaves an alliance less than a quarter", len(changes))
	}
}

func TestLaterBooksAreTranslated(t *testing.T) {
	texts := map[string]string{}
	for _, r := range slices.Concat(Second().Rules, Third().Rules) {
		texts[r.TitleMessage()], texts[r.SentenceMessage()] = r.Title, r.Sentence
	}
	for i := range 1 + Principles {
		message, name := Third().Column(i)
		texts[message] = name
	}
	for id, want := range texts {
		if got := words.English().Text(id); got != want {
			t.Errorf("the message %s is %q, want %q", id, got, want)
		}
	}
}

func TestFaultyScoringIsRefused(t *testing.T) {
	scores := Second().Files[ScoringFile]
	for _, c := range []struct{ file, text, want string }{
		{ScoringFile, strings.Replace(scores, "Column 3", "Column three", 1), `want a line "-- Column 3: …"`},
		{ScoringFile, strings.Replace(scores, "checks: 2", "checks: two", 1), `few checks are "two"`},
		{ScoringFile, strings.Replace(scores, "O-22 ", "O-22, ", 1), `"O-22," is no rule`},
		{"needs-schema-99.sql", "--", "schema 99, which need a newer program"},
	} {
		if _, err := Second().with(map[string]string{c.file: c.text}); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("the error is %v, want one with %q", err, c.want)
		}
	}
}

func TestOnlyAFoundingBookThatNoOlderProgramReadsStartsAtOnce(t *testing.T) {
	const logged = "2026-01-01"
	for _, c := range []struct {
		book    *Book
		version int64
		want    string
	}{{Second(), 1, logged}, {Second(), 2, "2026-01-31"}, {edited(t, "O-17.sql", "ELSE 'MET'", "ELSE 'UNKNOWN'"), 1, "2026-01-31"}} {
		changes, err := c.book.FormatChanges()
		must(t, err)
		b := index.RuleBook{Version: c.version, LoggedOn: logged, FromOn: logged, Changes: string(changes)}
		if got := editions([]index.RuleBook{b}, "2026-06-01")[0].StartsOn; got != c.want {
			t.Errorf("book %d in version %d starts on %s, want %s", c.book.Number(), c.version, got, c.want)
		}
	}
}

func TestAllianceWithTheSecondBook(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	const secretariat = "xx-secretariat"
	w := foundedWith(t, Second())
	w.say(candid, slices.Concat(evasive(), oldCamera)...)
	first := w.pass(0)
	last := AddDays(first, 90)
	for _, day := range []string{first, w.pass(90)} {
		r := w.report(day)
		if a := r.Account(silent); r.Book.Number() != 2 || a.HasScore() || a.NewUntil != last || a.Tally("O-25").Checks > 0 || len(r.Overdue()) > 1 {
			t.Errorf("on %s book %d gives %+v, want book 2 and a new member until %s", day, r.Book.Number(), a, last)
		}
	}

	day := w.pass(1)
	r := w.kept()
	unchecked := r.Account(candid)
	if unchecked.Unranked != "" || r.Unchecked(unchecked) || r.Account(silent).Tally("O-25").Checks == 0 {
		t.Errorf("after 90 days the city has %+v, want a rank, and silence to count", unchecked)
	}
	if got := r.Secretariat().Overdue; got != 3 {
		t.Errorf("the secretariat has %d overdue duties, want a check of each of three cities", got)
	}
	if s := unchecked.Score(2); !r.Book.Few(s) || s.Met != 1 || Shipped().Few(s) || r.Book.Few(unchecked.Score(0)) {
		t.Errorf("Few is wrong about %+v", s)
	}

	check := "{type: OBLIGATION, about: {city: " + candid + "}, notified_on: " + first + ", as_of: " + day
	w.say(secretariat, "fin/1 "+check+", rule_id: O-22, verdict: MET}",
		"not/1 {type: REPORT_REQUEST, requested_year: "+first[:4]+", due_on: "+AddDays(day, 5)+"}")
	w.pass(0)
	if !w.kept().Stale {
		t.Error("the kept accounts do not notice the secretariat's request")
	}
	r = w.report("")
	if a := r.Account(candid); a.Score(0) != unchecked.Score(0) || a.Tally("O-22").Met != 1 || r.Secretariat().Overdue != 2 {
		t.Errorf("a passed check gives %+v, want the same as none: %+v", a.Score(0), unchecked.Score(0))
	}
	if !slices.ContainsFunc(r.Account(silent).Duties, func(m Mark) bool { return m.Rule == ReportRule && m.About == first[:4] }) {
		t.Errorf("the duties are %v, want the yearly report", r.Account(silent).Duties)
	}
	w.say(secretariat, "fin/2 "+check+", rule_id: O-29, verdict: NOT_MET}")
	w.pass(0)
	w.pass(1)
	r = w.report(day)
	if got := r.Account(candid).Score(0); got.Points >= unchecked.Score(0).Points {
		t.Errorf("a failed check gives %+v, want less than %+v", got, unchecked.Score(0))
	}

	lean := index.Open(t.TempDir(), index.Options{Now: func() time.Time { return w.Now }, NoSearch: true, NoFacets: true})
	defer func() { must(t, lean.Close()) }()
	must(t, lean.Update(t.Context(), w.logs()))
	audited, err := New(lean, Options{}).Report(t.Context(), day, 0)
	must(t, err)
	if diff := cmp.Diff(r.Accounts, audited.Accounts); diff != "" {
		t.Errorf("without facets the accounts differ: %s", diff)
	}
	must(t, lean.Session(t.Context(), day, func(s *index.Session) error {
		n, err := selectOne(t.Context(), s, "SELECT count(*) FROM answer WHERE kind = 'deployment'")
		if n != int64(0) {
			t.Errorf("the audit's index has %v rows of facets, want none", n)
		}
		return err
	}))

	logs := w.logs()
	logs[slices.IndexFunc(logs, func(l index.Log) bool { return l.City == candid })].InDoubt = true
	must(t, w.index.Update(t.Context(), logs))
	for _, day := range []string{"", day} {
		if a := w.report(day).Account(candid); a.Unranked != Forked || a.HasScore() {
			t.Errorf("on %q a forked city is unranked for %q, want %s", day, a.Unranked, Forked)
		}
	}
	if got := w.report(day).Format(); string(got) != string(r.Format()) || !strings.Contains(string(got), candid) {
		t.Errorf("a later fork changed the scorecard to\n%s", got)
	}
}

func TestLaterBooksReadNoFacets(t *testing.T) {
	reads := regexp.MustCompile(`(?i)\b(FROM|JOIN|IN)\s+(answer|facet|mentions|mention_row|segment)\b`)
	for name, text := range Third().Files {
		if found := reads.FindString(text + Second().Files[name]); found != "" {
			t.Errorf("%s has %q, which an audit's index leaves empty", name, found)
		}
	}
}

func TestCityThatLeftWhileNewGetsNoScore(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w := foundedWith(t, Second())
	w.pass(0)
	for _, id := range []string{silent, candid} {
		w.pass(60)
		w.Do(w.Cities[id], act.Leave, id+" officer-1", id+" officer-2")
		w.pass(1)
	}
	if r := w.report(w.pass(200)); r.Account(silent).HasScore() || !r.Account(candid).HasScore() {
		t.Errorf("%+v left after 60 days, and %+v after 120; want a score only for the second", r.Account(silent), r.Account(candid))
	}
}
