package rulebook

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestShippedRulesPassTheirCases(t *testing.T) {
	testenv.Variant(t)
	testenv.SkipInRace(t)
	must(t, Shipped().Check(t.Context()))
	var ids, want []string
	for _, r := range Shipped().Rules {
		ids = append(ids, r.ID)
	}
	for i := range 31 {
		want = append(want, fmt.Sprintf("O-%02d", i+1))
	}
	if diff := cmp.Diff(append(want, "S-01", "S-02", "S-03", "S-04"), ids); diff != "" {
		t.Errorf("the rules differ (-want +got):\n%s", diff)
	}
}

// Alliances name their own books by the differences from the shipped one, and judge past days by it. So a release must never
// change it, not even a comment.
func TestShippedBookIsFrozen(t *testing.T) {
	if got, want := Shipped().Hash, "bfa1450a3144c378d2a69017a6850e7fc45ee211406e8c676d51beee53dcc512"; got != want {
		t.Errorf("the shipped book has the hash %s, want %s", got, want)
	}
}

func TestShippedRulesAreTranslated(t *testing.T) {
	for _, r := range Shipped().Rules {
		if l := words.English(); l.Text("rule."+r.ID) != r.Title || l.Text("rule."+r.ID+".text") != r.Sentence {
			t.Errorf("the messages rule.%s differ from the rule's own words, so the pages would not translate them", r.ID)
		}
	}
}

// The page "Who uses what" takes its technologies from the vocabulary.
func TestShippedListsAgreeWithTheVocabulary(t *testing.T) {
	var want []string
	for _, w := range vocabulary.WatchTerms() {
		for _, scheme := range []vocabulary.Scheme{vocabulary.DPVAI, vocabulary.DTPRDeviceTech, vocabulary.Local} {
			for _, term := range vocabulary.Terms(scheme) {
				if uses, denies := w.Matches(scheme, term.Code), vocabulary.Carries(w.Term.Scheme, w.Term.Code, scheme, term.Code); uses || denies {
					want = append(want, fmt.Sprintln(w.Name, term.Code, uses, denies))
				}
			}
		}
	}
	for _, f := range vocabulary.FoundationalPolicies() {
		want = append(want, fmt.Sprintln(f.Policy.Code, f.Principle))
	}
	s, err := Shipped().scratch(t.Context())
	must(t, err)
	defer s.Close()
	table, err := s.Select(t.Context(), `SELECT term || ' ' || code || iif(uses, ' true', ' false') || iif(rules_out, ' true', ' false') FROM watched
		UNION ALL SELECT policy || ' ' || principle FROM foundational`, 100)
	must(t, err)
	var got []string
	for _, row := range table.Rows {
		got = append(got, fmt.Sprintln(row[0]))
	}
	if diff := cmp.Diff(slices.Sorted(slices.Values(want)), slices.Sorted(slices.Values(got))); diff != "" {
		t.Errorf("the lists differ (-vocabulary +book):\n%s", diff)
	}
}

func ruleText(query, cases string) string {
	return "-- Title: Try\n-- Rule: It is tried.\n-- Principle: 1\n-- Weight: 1\n-- Source: a test\n\n" + query + "\n\n/* Cases\n# It works.\n" + cases + "\n*/\n"
}

func TestT42FaultyBookIsRefusedWithRuleAndWord(t *testing.T) {
	testenv.SkipInRace(t)
	const two = "dep/1 {status: IN_USE}\ndep/2 {status: IN_USE}\n"
	with := func(verdict, more string) string {
		return "SELECT city, subject AS about, " + verdict + " AS verdict, NULL AS due_on, id AS because FROM deployment d " + more
	}
	const met = two + "= dep/1 MET\n= dep/2 MET"
	shared := Shipped().Files[SharedFile]
	for _, c := range []struct{ name, shared, rule, want string }{
		{"a misspelt column", shared, ruleText(with("verdikt", ""), met), "O-99: invalid query: no such column: verdikt"},
		{"chance", shared, ruleText(with("iif(random() > 0, 'MET', 'MET')", ""), met), "O-99: invalid query: not authorized to use function: random"},
		{"the text search", shared, ruleText(with("iif((SELECT count(*) FROM search_docsize) < 0, 'UNKNOWN', 'MET')", ""), met), "O-99: invalid query"},
		{"the clock", shared, ruleText(with("'MET'", "WHERE date('now', '+1 days') > ''"), met), "O-99: 'now' depends on the clock"},
		{"the clock by keyword", shared, ruleText(with("'MET'", "WHERE CURRENT_DATE > ''"), met), "O-99: CURRENT_DATE depends on the clock"},
		{"the clock in disguise", shared, ruleText(with("iif(date('no' || 'w', '+0 days') > '', 'MET', 'UNKNOWN')", ""), met), "dep/1 UNKNOWN"},
		{"the clock by default", shared, ruleText(with("'MET'", "WHERE date() > ''"), met), "the function date takes a day"},
		{"another clock", shared, ruleText(with("'MET'", "WHERE unixepoch() > 0"), met), "function: unixepoch"},
		{"the order of rows", shared, ruleText(with("'MET'", "LIMIT 1"), two+"= dep/1 MET"), "O-99: the case \"It works.\" depends on the order of rows"},
		{"a wrong case", shared, ruleText(with("'NOT_MET'", ""), met), `gives ["dep/1 NOT_MET" "dep/2 NOT_MET"], want`},
		{"no verdict", shared, ruleText(with("'FINE'", ""), met), `"FINE" is no verdict`},
		{"a mark for another city", shared, ruleText("SELECT 'jp-other' AS city, '' AS about, 'MET' AS verdict, NULL AS due_on, NULL AS because", "= - MET"), "while judging nl-town"},
		{"a write", shared, ruleText("DELETE FROM body", met), "O-99: invalid query: only SELECT"},
		{"a cost that grows with the cube", shared, ruleText(with("'MET'", "WHERE (SELECT count(*) FROM record a, record b WHERE a.id + b.id > d.id)"), met), "O-99: its cost is over the limit"},
		{"a shared file that attaches", shared + "ATTACH ':memory:' AS x;", ruleText(with("'MET'", ""), met), "shared.sql: invalid query"},
		{"a shared file that writes", shared + "UPDATE as_of SET day = '2000-01-01';", ruleText(with("'MET'", ""), met), "shared.sql: invalid query"},
		{"a long query", shared, ruleText(with("'MET'", strings.Repeat("\n--", 40)), met), "O-99.sql: the query has 41 lines"},
		{"a field that no record has", shared, ruleText(with("'MET'", ""), "dep/1 {colour: red}"), "colour"},
		{"a terminal escape", shared, strings.Replace(ruleText(with("'MET'", ""), met), "Try", "\x1b[2J", 1), "invisible characters"},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			b, err := parse(map[string]string{SharedFile: c.shared, "O-99.sql": c.rule})
			if err == nil {
				err = b.Check(t.Context())
			}
			if err == nil || !strings.Contains(err.Error(), c.want) {
				t.Errorf("the error is %v, want one with %q", err, c.want)
			}
		})
	}
}

// edited returns the shipped book with one text replaced in one file.
func edited(t *testing.T, file, old, replacement string) *Book {
	files := maps.Clone(Shipped().Files)
	files[file] = strings.Replace(files[file], old, replacement, 1)
	b, err := parse(files)
	must(t, err)
	return b
}

func TestChangesCarryABook(t *testing.T) {
	files := edited(t, "O-01.sql", "Weight: 5", "Weight: 9").Files
	delete(files, "O-02.sql")
	b, err := parse(files)
	must(t, err)
	changes, err := b.FormatChanges()
	must(t, err)
	got, err := ParseChanges(changes, b.Hash)
	if err != nil || got.Rule("O-01").Weight != 9 || got.Rule("O-02") != nil || len(changes) > 2*len(files["O-01.sql"]) {
		t.Errorf("ParseChanges of %d bytes = %v, want the changed book", len(changes), err)
	}
	if _, err := ParseChanges(changes, Shipped().Hash); err == nil {
		t.Error("ParseChanges accepts a book with another hash")
	}
}

func FuzzRule(f *testing.F) {
	for _, id := range []string{"O-01", "O-16", "S-04"} {
		f.Add(Shipped().Files[id+".sql"])
	}
	f.Fuzz(func(t *testing.T, text string) {
		r, err := parseRule("O-01.sql", text)
		if err != nil {
			return
		}
		if _, _ = r.parseCases(); !strings.Contains(text, r.Query) || r.Weight > maxWeight {
			t.Errorf("parseRule(%q) = %+v", text, r)
		}
	})
}

func TestARuleSaysThatItJudgesPromisedPolicies(t *testing.T) {
	if got := Third().Rule("O-11").SaySentence(words.English()).String(); !strings.Contains(got, "adopted or promised") {
		t.Errorf("O-11 says %q", got)
	}
}
