package audit

import (
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Checked is an entry after the checks that need no other entry.
type Checked struct {
	// Signed is set for a statement of this log with valid signatures. The caller must still check its chain.
	Signed *declaration.Signed
	// Late is as in Entry.
	Late bool
	// Head is set for an anchor. The caller must still compare it with the tree, and verify its
	// signatures with Roster.Heartbeat before it takes a time from it.
	Head *checkpoint.Checkpoint
	// Claimed is the time that Heartbeat gives the anchor if it accepts it, or 0 if it can't.
	Claimed int64
	// Complaints is set for a daily list of complaints.
	Complaints *ticket.List
	// Former, Void and Newer are as in Entry.
	Former      bool
	Void, Newer string
}

// Check checks one entry as Run does, for a reader that stores the log's history itself. r is nil for a lone log.
func Check(trust *receipt.Trust, r *roster.Roster, e tile.Entry) Checked {
	return (*Verified)(nil).Check(trust, r, e)
}

// Check is the function Check for a reader that shares v.
func (v *Verified) Check(trust *receipt.Trust, r *roster.Roster, e tile.Entry) Checked {
	a := auditor{opts: Options{Trust: trust, Roster: r, Verified: v}}
	if r != nil {
		a.member = r.Member(trust.City)
	}
	l := a.checkEntry(e.Index, e.Leaf, e.Bytes)
	out := Checked{Signed: l.signed, Late: l.late, Complaints: l.list, Former: l.former, Void: l.void, Newer: l.newer}
	if l.anchor != nil {
		out.Head = &l.anchor.Checkpoint
		out.Claimed = l.anchor.claimed
	}
	return out
}
