package cli_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestRootHoldersChangeTheRules(t *testing.T) {
	t.Parallel()
	testenv.Long(t)
	w := newWorld(t)
	w.Anchor()
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	book, next := w.in("book"), w.in("root.3.json")
	w.do("rules", "export", book).exit(t, 0, "35 rules", rulebook.Shipped().Hash)
	w.do("rules", "export", book).exit(t, 2, "exists already")
	rule := read(t, book+"/O-19.sql")
	write(t, book, "O-19.sql", bytes.Replace(rule, []byte(">= day"), []byte(">= date('now', '+0 days')"), 1))
	w.do("rules", "check", book).exit(t, 1, "O-19: 'now' depends on the clock")
	w.do("alliance", "next-root", "--out", next, "--rules", book).exit(t, 1, "O-19", "root.json was not written")
	write(t, book, "O-19.sql", bytes.Replace(rule, []byte("Weight: 1"), []byte("Weight: 7"), 1))
	w.do("alliance", "next-root", "--out", next, "--rules", book, "--from", w.Now.AddDate(0, 0, 29).Format(time.DateOnly)).exit(t, 2, "at least 30 days ahead")
	w.do("alliance", "next-root", "--out", next, "--rules", book).exit(t, 0, "+ rule book", "O-19.sql")
	w.do("rules", "O-19", "--version", next).exit(t, 0, "Weight: 7")
	for _, name := range []string{"root 1", "root 2", "root 3"} {
		w.do("alliance", "sign", next, "--key", w.key(name, signingkey.Root)).exit(t, 0, "+ rule book", "O-19.sql")
	}
	w.do("alliance", "submit", next).exit(t, 0)
	w.mu.Lock()
	w.Anchor()
	w.mu.Unlock()
	w.do("rules").exit(t, 0, rulebook.Shipped().Hash, "Version 3 of root.json brings the book")
	w.mu.Lock()
	w.Now, w.days = w.Now.AddDate(0, 0, 45), 45
	w.Anchor()
	w.mu.Unlock()
	w.do("rules", "O-19").exit(t, 0, "Weight: 7")
	w.do("rules", "O-19", "--as-of", w.Now.AddDate(0, 0, -1).Format(time.DateOnly)).exit(t, 0, "Weight: 1")
}

func TestCityShowsWhetherAFindingIsRight(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	w, log := askWorld(t)
	const city = "nl-kanaalstad"
	day := w.Now.Format(time.DateOnly)
	log.State("com/1", declaration.Publish, &declarationv1.Body{Language: new("en"), Record: &declarationv1.Body_Commitment{Commitment: &declarationv1.Commitment{
		Kind: declarationv1.CommitmentKind_COMMITMENT_KIND_PLEDGE.Enum(), DueOn: new("2026-11-20"),
	}}}, "officer-1")
	for _, l := range w.logs {
		size, root := l.Head()
		l.Append(w.Final(l.City, size, root))
	}
	w.Now, w.days = w.Now.AddDate(0, 0, 1), 1
	w.Anchor()
	size, root := log.Head()
	log.Append(w.Final(log.City, size, root)) // Only this city closes the day.
	w.Now = w.Now.Add(time.Hour)
	w.Anchor()
	w.do("findings").exit(t, 0, "5 days late", "nl-kanaalstad: Keep a pledge (O-10)", "1 mark shown")
	w.do("findings", "--show", "due", "--city", city).exit(t, 0, `use/1#2 Plaza video`, "in 6 days")
	w.do("findings", "--rule", "O-77").exit(t, 2, "no rule")
	w.do("findings", "tell", city).exit(t, 0, "A pledge is kept by its date", "From 2026-12-09 on")
	w.do("scores", "--city", city, "--principle", "4", "--as-of", day).exit(t, 0, "scores 0.00% (Promises)", "O-10  0 of 1")

	var card struct{ SHA256 string }
	must(t, json.Unmarshal([]byte(w.do("scores", "--json", "--as-of", day).out), &card))
	right, _ := hex.DecodeString(card.SHA256)
	book, _ := hex.DecodeString(rulebook.Shipped().Hash)
	obligation := func(verdict declarationv1.Verdict) *declarationv1.Finding {
		return &declarationv1.Finding{RuleId: new("O-10"), About: &declarationv1.FindingAbout{City: new(city), Subject: new("com/1")}, Verdict: &verdict, DueOn: new("2026-11-20")}
	}
	scorecard := declarationv1.FindingType_FINDING_TYPE_SCORECARD.Enum()
	whole, met := &declarationv1.FindingAbout{City: new(city)}, declarationv1.Verdict_VERDICT_MET.Enum()
	forked := &declarationv1.LocalizedText{Texts: []*declarationv1.Text{{Lang: new("en"), Value: new("It forked.")}}}
	head, line := "cityproof scorecard v1\n"+day+"\n"+rulebook.Shipped().Hash+"\n", " 9000/5 digest\n"
	for n, c := range []struct {
		finding *declarationv1.Finding
		table   string
		exit    int
		want    string
	}{
		{obligation(declarationv1.Verdict_VERDICT_OVERDUE), "", 0, "TRUE"},
		{obligation(declarationv1.Verdict_VERDICT_MET), "", 1, "FALSE"},
		{&declarationv1.Finding{Type: scorecard, ScorecardSha256: right}, "", 0, "TRUE"},
		{&declarationv1.Finding{Type: scorecard, ScorecardSha256: book}, "", 1, "no table"},
		{&declarationv1.Finding{Type: scorecard}, head + "ke-mwambao" + line, 3, "gives 90.00%, and you count no rank"},
		{&declarationv1.Finding{Type: scorecard}, head + "ke-mwambao" + line + city + line, 1, "the records of " + city + " on"},
		{&declarationv1.Finding{Type: scorecard}, head + "xx-nobody" + line, 1, "no scorecard of the members"},
		{&declarationv1.Finding{Type: scorecard, RuleId: new("O-21"), About: whole, Verdict: met}, "", 1, "also names a city"},
		{&declarationv1.Finding{RuleId: new("O-21"), About: whole, Verdict: met, Note: forked}, "", 0, "note is NOT checked: It forked."},
	} {
		c.finding.AsOf, c.finding.RulesetSha256 = &day, book
		subject, body := fmt.Sprint("fin/", n+1), &declarationv1.Body{Language: new("en"), Record: &declarationv1.Body_Finding{Finding: c.finding}}
		w.mu.Lock()
		author := w.logs[w.Cities["jp-minato"].Origin]
		if sum := sha256.Sum256([]byte(c.table)); c.table != "" {
			c.finding.ScorecardSha256, body.Attachments, author.Files[sum] = sum[:], []*declarationv1.Attachment{{Title: new("scores"), Sha256: sum[:]}}, []byte(c.table)
		}
		author.State(subject, declaration.Publish, body, "officer-1")
		size, root := author.Head()
		author.Append(w.Final(author.City, size, root))
		w.mu.Unlock()
		w.do("findings", "verify", "jp-minato/"+subject).exit(t, c.exit, c.want)
	}
	say := func(subject string, op declaration.Operation, verdict declarationv1.Verdict, signed time.Time) {
		f := obligation(verdict)
		f.AsOf, f.RulesetSha256 = &day, book
		w.mu.Lock()
		defer w.mu.Unlock()
		author := w.logs[w.Cities["jp-minato"].Origin]
		author.State(subject, op, &declarationv1.Body{Language: new("en"), Record: &declarationv1.Body_Finding{Finding: f}}, "officer-1",
			func(s *declaration.Statement) { s.DeclaredAt = signed })
		size, root := author.Head()
		author.Append(w.Final(author.City, size, root))
	}
	say("fin/2", declaration.Withdraw, declarationv1.Verdict_VERDICT_OVERDUE, w.Now) // It takes back a false finding with a true text.
	w.do("findings", "verify", "jp-minato/fin/2").exit(t, 1, "revision 1 of 2", "FALSE")
	w.do("findings", "verify", "jp-minato/fin/2@3").exit(t, 2, "revisions 1 to 2")
	say("fin/10", declaration.Publish, declarationv1.Verdict_VERDICT_MET, w.Now.Add(-time.Minute)) // The city closed the day less than an hour before.
	w.do("findings", "verify", "jp-minato/fin/10").exit(t, 3, "may have been right")
	w.do("scores", "--as-of", day).exit(t, 0, "jp-minato/fin/3 has the same scorecard", "jp-minato/fin/4 has ANOTHER scorecard")
	w.do("findings", "verify", "jp-minato/fin/99").exit(t, 2, "findings list")
	w.do("findings", "list").exit(t, 0, "one history (O-21): met.", "its note   It forked.")

	w.do("alliance", "report", "2026", "--out", w.in("year.html")).exit(t, 0, "4 members, up to "+day)
	if page := string(read(t, w.in("year.html"))); !strings.Contains(page, card.SHA256) || !strings.Contains(page, "4\u00a0days late") || strings.Contains(page, `href="`) || strings.Contains(page, "\x1b") {
		t.Errorf("the report lacks the scorecard or the pledge, or is not self-contained:\n%s", page[strings.Index(page, "<main"):])
	}
	w.do("alliance", "report", "2027").exit(t, 2, "2026")
}

func TestAnAllianceHasADraftReportOnItsFirstDay(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w, _ := askWorld(t)
	year := w.Now.Format("2006")
	w.do("alliance", "report", year, "--out", w.in("year.html")).exit(t, 0, "up to "+w.Now.Format(time.DateOnly), "marked as a draft")
	w.do("alliance", "report", year, "--json").exit(t, 0, `"draft": true`, `"sha256": "`, `"weakened": 1`)
	w.do("alliance", "report", "2020").exit(t, 2, "had no members")
}
