package audit

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/authority"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/remote"
)

// lastFinal returns the largest final head of a member's log that nodes have kept, if it is larger
// than a head that they named as the newest. named may be nil.
func (a *allianceAuditor) lastFinal(ctx context.Context, nodes []string, origin string, named *signedHead) (best *sighting, proven *authority.Authority) {
	for told, err := range remote.LastFinals(ctx, a.opts.Open, nodes, origin) {
		head, its := usableHead(a.follower.Roster(), told.Final)
		if err == nil && head != nil && head.Origin == origin && (named == nil || !named.final || head.Size > named.Size) {
			best, proven, named = &sighting{head, told.From}, its, head
		}
	}
	return best, proven
}

// keptSince says why a head of lastFinal may not be the newest.
func keptSince(v *root.Root, head *signedHead) string {
	f, _ := v.Final(head.note, head.keys) // usableHead has checked that.
	return fmt.Sprintf("too few witnesses confirm the newest, so this is the last final head that a node has kept, of %s; later records may be hidden", timeOf(f.Time()))
}

// finalPatience returns how long to wait for a node that asks the witnesses, or 0 for as long as it
// takes. Without a quorum it would ask for patience in vain, for every log.
func (a *allianceAuditor) finalPatience() time.Duration {
	v := a.follower.Root()
	if len(slices.DeleteFunc(slices.Clone(v.Witnesses), func(w root.Witness) bool { return a.away[w.URL] })) < v.Terms.Quorum {
		return secondOpinion
	}
	return 0
}
