package mutation

import (
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// crossingMutants are by file. Each takes away a check of docs/spec/crossing.md that no vector can show.
var crossingMutants = map[string]map[string]edit{
	"internal/alliance/roster/seal.go": {
		"G1 the registry may have another root": never("own.Checkpoint().Root != r.TreeRoot()"),
		"G2 keys may wait for their end":        never("len(waiting) > 0"),
		"G3 any log may be sealed":              never("len(crossing.Terms.Heads) != len(r.ids)+1"),
		"G4 a seal may lie before an end":       never("head.Size < end.Size"),
		"the old witness has no last index":     never("index >= r.PilotEnd(m)"),
		"the old witness has no last day":       never("f.Time() > r.Root().Sealed().Unix()"),
		"later log keys wake old anchors":       {"r.sealed[m.ID()].LogKeys(note)", "m.LogKeys(note)"},
	},
	"internal/peers/takeover/seal.go": {
		"G5 the copy is not compared":  never("hash != sealed.Root"),
		"G6 final entries may be lost": never("final.Size > sealed.Size"),
	},
	"internal/node/crossing/vouch.go": {
		"G7 the audit does not count":     never("report.Verdict != audit.True"),
		"G8 anchors may follow the seal":  never("last.Index >= draft.HeadOf(origin).Checkpoint().Size"),
		"G8 anchors may be of any day":    never("at.After(draft.Sealed())"),
		"G8 the seal may be of any day":   never("draft.Sealed().Sub(c.Now) > maxClockOffset"),
		"G9 a partner's id may be in use": never("slices.ContainsFunc(r.Members(), isLike)"),
	},
	"internal/node/crossing/plan.go": {
		"G9 the host may decide alone": never("rest >= threshold"),
		"G9 the host may block alone":  never("threshold >= witnesses"),
	},
}

func mutantsOfTheCrossing() (all []mutant) {
	for file, edits := range crossingMutants {
		for name, e := range edits {
			all = append(all, mutant{name, file, []edit{e}, []string{"./internal/node/crossing"}, "."})
		}
	}
	return all
}

func TestEachMutantOfTheCrossingIsCaught(t *testing.T) {
	testenv.Deep(t)
	for _, m := range mutantsOfTheCrossing() {
		t.Run(m.name, func(t *testing.T) {
			if out, _ := m.test(t, testenv.Root(t), m.tests, m.run); caughtBy(out) == "" {
				t.Errorf("no test fails:\n%s", out)
			}
		})
	}
}
