package audit_test

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func since(s *audit.Saved, places ...string) func(*audit.AllianceOptions) {
	return func(o *audit.AllianceOptions) { o.Since, o.From, o.Members = s, places, []string{busan} }
}

// rewrite cuts busan's log back to a size, and adds other entries.
func rewrite(size uint64, more int) func(*internet) {
	return func(n *internet) {
		n.Logs[busan] = n.Logs[busan].GoOn(n.Cities[busan], size)
		n.Logs[busan].Declare(more, "officer-2")
	}
}

// move lets busan's log go on elsewhere from its present head.
func move(n *internet, byHolders bool) {
	old := n.Logs[busan]
	size, hash := old.Head()
	next := old.City.Renew(n.t, "busan.example/log-2", map[string]string{"log": "log 2"})
	n.Put(next.ActWith(n.t, n.Roster, act.Move, func(a *registryv1.Act) {
		if byHolders {
			a.End = &registryv1.LogHead{Origin: &old.City.Origin, Size: &size, Root: hash[:]}
		}
	}, alliancetest.Named("root 1", "root 2", "root 3", "log 2")...).Format())
	if !byHolders {
		n.End(old.City, size, hash)
	}
	n.Logs[busan] = old.GoOn(next, size)
	n.Logs[busan].Declare(2, "officer-2")
}

func TestAllianceSinceSavedHeads(t *testing.T) {
	testenv.Variant(t)
	for _, tc := range []struct {
		name    string
		then    func(*internet) // busan has four entries
		from    []string
		outcome audit.Outcome
		verdict audit.Verdict
	}{
		{"the same", rewrite(4, 0), nil, audit.Continues, audit.True},
		{"grown", rewrite(4, 2), nil, audit.Continues, audit.True},
		{"gone back", rewrite(2, 0), nil, audit.Behind, audit.CouldNotTell},
		{"an old copy that the user names", rewrite(2, 0), []string{minatoNode}, audit.Behind, audit.True},
		{"forked and smaller", rewrite(2, 1), nil, audit.Behind, audit.CouldNotTell},
		{"forked at one size", rewrite(2, 2), nil, audit.Forked, audit.False},
		{"forked and larger", rewrite(2, 5), []string{minatoNode}, audit.Forked, audit.False},
		{"moved", func(n *internet) { move(n, false) }, nil, audit.Continues, audit.True},
		{"cut by the holders", func(n *internet) { rewrite(3, 0)(n); move(n, true) }, nil, audit.Dropped, audit.True},
		{"a settled fork", func(n *internet) { rewrite(2, 3)(n); move(n, true) }, nil, audit.Dropped, audit.True},
		{"a move that hides a fork", func(n *internet) { rewrite(2, 3)(n); move(n, false) }, nil, audit.Unproven, audit.CouldNotTell},
		{"the registry has moved", func(n *internet) {
			next := alliancetest.NewRegistry(n.t, "busan.example/registry/log")
			n.Next(func(d *root.Draft) {
				d.Terms.Registry.Origin, d.Terms.Registry.VKeys = next.Origin, next.Entry.GetLogVkeys()
			})
			n.Registry = n.Registry.GoOn(next, n.Roster.Size())
		}, nil, audit.Continues, audit.True},
	} {
		t.Run(tc.name, func(t *testing.T) {
			n := alive(t)
			saved := n.audit(since(nil)).Heads
			tc.then(n)
			r := n.audit(since(saved, tc.from...))
			if r.Verdict != tc.verdict || len(r.Since) != 2 || r.Since[0].Outcome != audit.Continues || r.Since[1].Outcome != tc.outcome {
				t.Fatalf("%s with %+v, want %s and %s: %+v", r.Verdict, r.Since, tc.verdict, tc.outcome, r.Members)
			}
			if proofs := memberOf(t, r, busan).Evidence; (len(proofs) == 1) != (tc.outcome == audit.Forked) {
				t.Errorf("%d verified proofs", len(proofs))
			}
			if tc.outcome == audit.Behind && r.Heads.Members[busan] != saved.Members[busan] {
				t.Error("a smaller head replaces the saved one")
			}
			if tc.outcome == audit.Dropped && n.audit(since(r.Heads)).Since[1].Outcome != audit.Continues {
				t.Error("the dropped entries are reported twice")
			}
		})
	}
}

func TestRegistrySinceItsSavedHead(t *testing.T) {
	testenv.Variant(t)
	n := alive(t)
	before := n.Copy(t)
	n.Admit(alliancetest.NewCity(t, "fr-lyon"))
	saved := n.audit(nil).Heads
	if kept := n.audit(since(saved)).Heads.Members[minato]; kept == "" || kept != saved.Members[minato] {
		t.Error("a log that was not audited loses its head")
	}
	n.Alliance = before
	delete(n.Logs, "fr-lyon")
	wantFindings(t, "gone back", n.audit(since(saved)).Registry.Findings, audit.CouldNotTell, "went back")
	n.Beat(time.Hour)
	wantFindings(t, "forked", n.audit(since(saved)).Registry.Findings, audit.False, "there is proof")
}

func TestDamagedSavedHeadsAccuseNobody(t *testing.T) {
	testenv.Variant(t)
	n := alive(t)
	saved := n.audit(nil).Heads
	b, err := json.Marshal(saved)
	must(t, err)
	edit := func(old, with string) string { return strings.Replace(string(b), old, with, 1) }
	good := []string{string(b), saved.Members[busan]}
	for i, file := range append([]string{
		"", "nonsense", "{}", "null", string(b[:len(b)/2]), saved.Members[minato],
		edit(`"version":1`, `"version":2`), edit(saved.Alliance, "another"), edit(`\n4\n`, `\n3\n`),
		edit(`registry/log\n`, `registry/log\n9`), edit(`"registry":"`, `"registry":"\n`), edit(busan, "fr-lyon"),
	}, good...) {
		s, err := audit.ParseSaved([]byte(file))
		if err == nil {
			_, err = audit.Alliance(t.Context(), audit.AllianceOptions{Root: n.Root, Open: n.Open, AsOf: n.Now, Members: []string{busan}, Since: s})
		}
		if errors.Is(err, audit.ErrSaved) == slices.Contains(good, file) {
			t.Errorf("file %d, %.40q: %v", i, file, err)
		}
	}
}
