package cli_test

import (
	"strings"
	"testing"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestCommitments(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w, log := askWorld(t)
	log.State("com/1", declaration.Publish, pledge("no-faces", nil), "officer-1")
	for i, op := range []declaration.Operation{declaration.Publish, declaration.Amend} {
		log.State("com/2", op, &declarationv1.Body{Language: new("en"), Record: &declarationv1.Body_Commitment{Commitment: &declarationv1.Commitment{
			Kind: declarationv1.CommitmentKind_COMMITMENT_KIND_PLEDGE.Enum(), Text: texts("en", "=Signs\x1b[2J"), DueOn: &[]string{"2020-01-01", "2020-02-01"}[i],
		}}}, "officer-1")
	}
	const denial = "Not used: Face recognition"
	w.do("search", "--kind", "com").exit(t, 0, denial)
	w.do("export", "--kind", "com").exit(t, 0, denial)
	w.do("commitments").exit(t, 0, denial, "com/2, revision 2: overdue, weakened; due 2020-02-01", `Signs\x1b[2J`, "instead of", "2 commitments")
	w.do("commitments", "nl-kanaalstad").exit(t, 0, "2 commitments")
	w.do("commitments", w.url+"/nl-kanaalstad/en/cities/jp-minato").exit(t, 0, "0 commitments")
	w.do("commitments", "nl-kanaalstad/com/1").exit(t, 0, denial, "1 commitment,")
	w.do("commitments", "nl-kanaalstad/dep/1").exit(t, 2, "no commitment")
	w.do("commitments", "nl-kanaalstad", "--city", "jp-minato").exit(t, 2, "another city")
	w.do("commitments", "--city", "jp-minato", "--json").exit(t, 0, `"commitments": []`)
	w.do("commitments", "--state", "Open", "--lang", "nl", "--json").exit(t, 0, `"total": 1`, "Niet in gebruik")
	for name, want := range map[string]string{"due.csv": `'=Signs\x1b[2J,PLEDGE,2020-02-01,overdue`, "due.xlsx": "xl/workbook.xml"} {
		w.do("commitments", "--until", "2020-02-01", "--out", w.in(name)).exit(t, 0, "1 commitment,")
		if got := string(read(t, w.in(name))); !strings.Contains(got, want) {
			t.Errorf("%s = %q, want %q in it", name, got, want)
		}
	}
	for flag, hint := range map[string]string{"--state": "overdue", "--since": "2026-12-31", "--city": "jp-minato", "--out": "FILE.csv", "--lang": "nl"} {
		w.do("commitments", flag, "nonsense").exit(t, 2, hint)
	}
}

func TestCommitmentsNameALoneCityAsItsSiteDoes(t *testing.T) {
	testenv.Variant(t)
	c := startTown(t)
	c.publish("com/1", pledge("promise", texts("nl", "Geen faces.")), nil)
	c.ask("commitments", "--json").exit(t, 0, `"city_name": "Kanaalstad"`)
}
