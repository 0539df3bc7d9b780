package audit

import (
	"context"

	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
)

// FinalHeads is an alliance's registry with a final head of each member's log.
type FinalHeads struct {
	// Registry says whether the registry is valid and recent. If it could not be read at all, there are no Members.
	Registry Findings
	Roster   *roster.Roster
	Members  []FinalHead
}

// FinalHead is a verified final head of a member's log.
type FinalHead struct {
	Member *roster.Member
	// Checkpoint is nil if no node shows a final head.
	Checkpoint []byte
	// Empty says that a quorum of nodes knows no final head: the member has published nothing yet.
	Empty bool
	// Nodes are the addresses that may serve the log.
	Nodes []string
	// InDoubt says that the registry or a node has proof that the log signed two histories.
	InDoubt bool
}

// enoughHeads is how many nodes' final heads of one log are compared by size, so that a city can't hide its newest entries.
const enoughHeads = 2

// Heads replays the registry as Alliance does, and finds the members' final heads without auditing their logs. It uses the
// options Root, Open, From and AsOf.
func Heads(ctx context.Context, opts AllianceOptions) (*FinalHeads, error) {
	a, err := newAllianceAuditor(opts)
	if err != nil {
		return nil, err
	}
	a.registry(ctx)
	a.evidence(ctx)
	r := a.follower.Roster()
	a.against("", &a.report.Registry.Findings)
	members := r.Members()
	out := &FinalHeads{a.report.Registry.Findings, r, make([]FinalHead, len(members))}
	sideBySide(len(members), func(i int) {
		m, proven := members[i], Findings{}
		a.against(m.ID(), &proven)
		h := FinalHead{Member: m, Nodes: a.nodes(m.Entry.GetHttp()), InDoubt: m.InDoubt() || proven.Verdict == False}
		var heads []sighting
		none := 0
		for _, node := range h.Nodes {
			note, err := a.final(ctx, node, m.Origin())
			if client.IsNotFound(err) {
				none++
			}
			if head, err := readHead(r, note); err == nil && head.final && head.Origin == m.Origin() {
				heads = append(heads, sighting{head, node})
				if h.Checkpoint = newestOf(heads).note; len(heads) == enoughHeads {
					break
				}
			}
		}
		h.Empty = heads == nil && none >= r.Root().Terms.Quorum
		out.Members[i] = h
	})
	return out, ctx.Err()
}
