package desk_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

const twoUses = "Processing activity,Purpose,Categories of personal data,Special category data?,Lawful basis,Recipients,Retention period\n" +
	"Payroll,Paying staff,Name,No,Contract,Tax office,7 years\nCalls,Training staff,Name,No,Contract,None,28 days\n"

// weakens counts the weakenings that readers see, and those that rules read.
func (o *workplace) weakens(shown, ruled int) {
	o.t.Helper()
	got := o.ask("query", `SELECT (SELECT count(*) FROM change WHERE effect = 'WEAKENS') || ' and ' || count(*) AS n FROM difference WHERE effect = 'WEAKENS'`)
	if want := fmt.Sprint(shown, " and ", ruled); !strings.Contains(got.out, want) {
		o.t.Errorf("the weakenings are %s, want %s", got.out, want)
	}
}

func TestImportedRecordsAreCompletedTogether(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.upload("uses.csv", twoUses).press("Continue").sign()
	b := o.visit("records").press(say("complete.title")).press("Continue")
	for i := 0; i < 8 && strings.Contains(b.text(), "All rows"); i++ {
		b.answerAllRows("NL")
		for _, option := range elements(b.find(b.doc, "tr", "All rows"), "option") {
			if attr(option, "value") == "identifiable" {
				enter(option.Parent, "identifiable")
			}
		}
		b.press(say("desk.table.save"))
	}
	b.press("Check and sign").shows(say("desk.check.tallies")).lacks("no longer uses").sign()
	o.visit("complete").shows(say("complete.nothing"))
	o.weakens(0, 2)
	o.upload("uses.csv", twoUses).shows(say("update.same"))
	o.upload("uses.csv", strings.Replace(twoUses, "28", "90", 1)).because("The yearly review.").sign()
	o.weakens(1, 3)
}

func TestALongListOfRecordsToCompleteSaysThatItIsCut(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	var file strings.Builder
	file.WriteString(twoUses)
	for i := range 499 {
		fmt.Fprintf(&file, "Register %d,Keeping register %d,Name,No,Contract,None,28 days\n", i, i)
	}
	o.upload("uses.csv", file.String()).press("Continue").sign()
	o.visit("complete").shows("the first 500 of 501 records")
}

func TestCommandCompletesByTheMapping(t *testing.T) {
	o := startDesk(t, false)
	uses := strings.Replace(twoUses, "28 days", "28 days unless a court asks", 1)
	write(t, o.dir, "register.mapping.yaml", []byte(yesToAll))
	if r := o.command(uses, "--complete"); r.code != 2 || !strings.Contains(r.out, "Open: ") {
		t.Fatalf("without answers: %+v", r)
	}
	columns, _, _ := strings.Cut(o.saved("register.mapping.yaml"), "answers:")
	write(t, o.dir, "register.mapping.yaml", []byte(columns+`answers:
  "data_use.purposes[0].term": {all: education, Payroll: PersonnelPayment}
  data_use.identifiability: identifiable
  data_use.automated_decision: none
  data_use.source: data_subject
  data_use.recipients.role: third_party
  refusal: impossible
  "data_use.retention[0]": fixed
  "data_use.retention[0]/fixed/data_use.retention[0].duration": 28 days
  "data_use.rights[0].contact": info@town.example
  "data_use.storage[0].where": local
`))
	for _, want := range []string{"now states", "left to complete"} {
		if r := o.command(uses, "--complete"); r.code != 0 || !strings.Contains(r.out, want) {
			t.Fatalf("want %q: %+v\n%s", want, r, o.saved("register.mapping.yaml"))
		}
	}
	o.weakens(0, 2)
	if r := o.command(strings.Replace(uses, "28 days", "6 months", 1)); !strings.Contains(r.out, "the published value stays") {
		t.Errorf("words that contradict the period give %+v", r)
	}
	o.command(strings.Replace(uses, "28", "180", 1))
	o.weakens(1, 3)
}

func TestGuessesStandOnOneScreen(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	b := o.upload("uses.csv", "Processing activity,Purpose,Personal data,Former recipients\nPayroll,See ftp://me:Made-up@files.example,Name,Advertisers\n")
	b.chosen("Former recipients", "recipients?").shows("Our guess is “Who else gets the data”", "line 2, column “Purpose”").lacks("Made-up")
	b.fill("Former recipients", "").makeDrafts()
	o.draftSays("uses", false, "Advertisers", "Made-up")
}

func TestSecretIsSignedOnlyIfAPersonAllowsIt(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	pledge := func(name string) string {
		return write(t, o.dir, name+".yaml", []byte("pledge: pledge\ntext: See https://"+name+".example/?token=Made-up\ndue_on: 2099-01-01\nconsequence: none\n"))
	}
	publish := []string{"publish", pledge("first"), "--key", o.key, "--yes"}
	if r := o.ask(publish...); r.code != 1 || !strings.Contains(r.out, "commitment.text") || strings.Contains(r.out, "Made-up") {
		t.Errorf("publish = %+v", r)
	}
	if r := o.ask(append(publish, "--allow-secrets")...); r.code != 0 {
		t.Errorf("publish --allow-secrets = %+v", r)
	}
	pledge("second")
	b := o.visit("drafts/second/check").shows("access token").press(say("desk.sign.button")).shows(say("desk.error.refused"))
	setAttr(elements(b.find(b.doc, "label", say("unsure.allow")), "input")[0], "checked", "checked")
	b.sign()
}

func TestCompletionLeavesAnotherListOfTheSameNameAlone(t *testing.T) {
	o := startDesk(t, false)
	o.command("Location\nWeir\n", "--as", "north-cameras", "--mapping", o.allPublic("")).exit(t, 0)
	r := o.command("Location\nQuay\n", "--as", "south-cameras", "--complete", "--mapping", o.allPublic(""))
	if !strings.Contains(r.out, "(1 row)") || strings.Contains(r.out, "(2 rows)") {
		t.Errorf("the questions are not about one list: %s", r.out)
	}
}
