package alliance

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
)

const (
	allBegun    = "Every witness has begun every log, so one partner at a time may stop its node."
	keepRunning = "keep all witnesses' nodes running until cityproof alliance status says that every witness has begun every log"
	// beginPatience is enough for the witnesses to begin some 300 logs.
	beginPatience = time.Minute
)

// unbegunProblems returns a problem for each witness that has yet to sign its first head of some logs.
func unbegunProblems(unbegun map[string][]string) (all []problem) {
	const named = 3
	for _, id := range slices.Sorted(maps.Keys(unbegun)) {
		if logs := unbegun[id]; len(logs) > 0 {
			examples := strings.Join(logs[:min(len(logs), named)], ", ")
			all = append(all, problem{fmt.Sprintf("the witness %s has not begun %s, such as: %s", id, term.Count(len(logs), "log", "logs"), examples), keepRunning})
		}
	}
	return all
}

func haveAllBegun(v *root.Root, unbegun map[string][]string) bool {
	return len(unbegun) == len(v.Witnesses) && unbegunProblems(unbegun) == nil
}

// awaitBeginning says whether the partners may stop their nodes after a change of witnesses. It waits
// a while for that, as long as all witnesses tell how far they are.
func awaitBeginning(ctx context.Context, a *app.App, v *root.Root) {
	if !v.HasOtherWitnessesThanItsCrossing() {
		return
	}
	unbegun := a.Nodes.Unbegun(ctx, v)
	for end := time.Now().Add(beginPatience); len(unbegun) == len(v.Witnesses) && !haveAllBegun(v, unbegun) && time.Now().Before(end); {
		time.Sleep(time.Second)
		unbegun = a.Nodes.Unbegun(ctx, v)
	}
	if haveAllBegun(v, unbegun) {
		a.Say(allBegun)
		return
	}
	a.Say("%s", a.Fit("No partner may stop its node yet: "+keepRunning+"."))
}
