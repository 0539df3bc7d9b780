package roster

import "slices"

// Status says whether a member had left or was in doubt, from one entry of the registry on.
type Status struct {
	Index         uint64
	Left, InDoubt bool
}

// Statuses returns a member's status at its admission and after each change. The caller must not modify them.
func (r *Roster) Statuses(id string) []Status { return r.statuses[id] }

func (r *Roster) recordStatus(m *Member) {
	past := r.statuses[m.ID()]
	if n := len(past); n == 0 || past[n-1].Left != m.Left || past[n-1].InDoubt != m.InDoubt() {
		r.statuses[m.ID()] = append(slices.Clip(past), Status{r.Size(), m.Left, m.InDoubt()})
	}
}
