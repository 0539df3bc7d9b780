package index

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestSharedNamesAfterChangesEqualThoseMadeAnew(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 4))
	logs := make([][]System, 5)
	var kept sharedNames
	for step := range 300 {
		for range random.IntN(3) {
			log := random.IntN(len(logs))
			systems := slices.Clone(logs[log])
			switch at := random.IntN(len(systems) + 3); {
			case at >= len(systems):
				key := fmt.Sprint("name", random.IntN(8))
				id := int64(log*perCity + 10*step + len(systems))
				systems = append(systems, System{ID: id, City: fmt.Sprint("city", log), NameKey: key, Name: key + "!"[:random.IntN(2)]})
			case random.IntN(2) == 0:
				systems = slices.Delete(systems, at, at+1)
			default: // An assessment changes the answer, and not the revision.
				systems[at].Assessed = []string{Yes, No, NotSaid}[random.IntN(3)]
			}
			logs[log] = systems
		}

		hasLeft := random.IntN(4 * len(logs))
		var present [][]System
		for log, systems := range logs {
			if len(systems) > 0 && log != hasLeft {
				present = append(present, systems)
			}
		}
		kept = kept.after(present)
		if diff := cmp.Diff(groupsOf(present), kept.groups, cmp.AllowUnexported(Shared{})); diff != "" {
			t.Fatalf("after step %d the names differ (-anew +kept):\n%s", step, diff)
		}
	}
}
