package roster_test

import (
	"strings"
	"testing"
	"time"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
)

func TestAForkIsOfThoseWhoHeldItsKey(t *testing.T) {
	const town = "kr-busan"
	for _, tc := range []struct{ steps, want string }{
		{"fork", ""},
		{"fork, hand xx-host", ""},
		{"fork, rehost xx-host", ""},
		{"rehost xx-host", "xx-host"}, // Only a node has the proof.
		{"rehost xx-host, fork", "xx-host"},
		{"rehost xx-host, fork, hand xx-next", "xx-host"},
		{"rehost xx-host, fork, rehost xx-next", "xx-host"},
		{"rehost xx-host, fork, rehost kr-busan", "xx-host"},
		{"rehost xx-host, rehost kr-busan, fork", ""},
		{"rehost xx-host, hand xx-next, fork", "xx-host xx-next"},
		{"hand xx-host, fork", "kr-busan xx-host"},
	} {
		a := newAlliance(t)
		for step := range strings.SplitSeq(tc.steps, ", ") {
			switch verb, operator, _ := strings.Cut(step, " "); verb {
			case "fork":
				a.Put(a.Cities[town].TwoRoots(t, 7))
			case "hand":
				a.HandOver(town, operator)
			case "rehost":
				a.Rehost(town, operator)
			}
		}
		restored, err := roster.Restore(a.Roster.Snapshot())
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range []*roster.Roster{a.Roster, restored} {
			if got := strings.Join(r.Member(town).ForkOperators(), " "); got != tc.want {
				t.Errorf("after %s: ForkOperators = %q, want %q", tc.steps, got, tc.want)
			}
		}
	}
}

func TestASettledForkKeepsItsOperator(t *testing.T) {
	const town = "kr-busan"
	a := newAlliance(t)
	a.Rehost(town, "xx-host")
	fork := a.Cities[town].TwoRoots(t, 7)
	a.Put(fork)
	a.Anchor()
	first := a.Now.UTC().Format(time.DateOnly)

	a.Now = a.Now.AddDate(0, 0, 1)
	a.Rehost(town, "xx-next")
	settle := func(m *registryv1.Act) { m.Settled = [][]byte{alliancetest.Sum(fork)} }
	a.Put(a.Cities[town].ActWith(t, a.Roster, act.Restore, settle, alliancetest.Holders()...).Format())
	a.Put(a.Cities[town].TwoRoots(t, 9))
	a.Anchor()
	for day, want := range map[string]string{first: "xx-host", a.Now.UTC().Format(time.DateOnly): "xx-next", "": "xx-next"} {
		if got := strings.Join(a.Roster.ForkOperatorsOn(town, day), " "); got != want {
			t.Errorf("ForkOperatorsOn(%q) = %q, want %q", day, got, want)
		}
	}
}
