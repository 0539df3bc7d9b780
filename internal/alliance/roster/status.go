package roster

import (
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Status says whether a member had left or was in doubt, from one entry of the registry on.
type Status struct {
	Index         uint64
	Left, InDoubt bool

	operators evidence.Operators // the member's ForkOperators at that entry
}

// Statuses returns a member's status at its admission and after each change. The caller must not modify them.
func (r *Roster) Statuses(id string) []Status { return r.statuses[id] }

// Decision is an act that an entry of the registry has carried out.
type Decision struct {
	Index uint64
	Kind  act.Kind

	hash act.Hash
}

// Decisions returns the acts about a member, oldest first. The caller must not modify them.
func (r *Roster) Decisions(id string) []Decision { return r.decisions[id] }

// officer is a key of a member's officer.
type officer struct {
	member string
	key    declaration.KeyID
}

// Registered returns the index of the entry that first gave a member an officer's key, or 0 if none did.
func (r *Roster) Registered(id string, key declaration.KeyID) uint64 {
	return r.officers[officer{id, key}]
}

func (r *Roster) recordStatus(m *Member) {
	for _, key := range m.Officers() {
		if o := (officer{m.ID(), declaration.KeyIDOf(key)}); r.officers[o] == 0 {
			r.officers[o] = r.Size()
		}
	}
	if past := r.decisions[m.ID()]; len(past) == 0 || past[len(past)-1].hash != m.LastAct {
		r.decisions[m.ID()] = append(slices.Clip(past), Decision{r.Size(), m.Act.GetKind(), m.LastAct})
	}
	past := r.statuses[m.ID()]
	if n := len(past); n == 0 || past[n-1].Left != m.Left || past[n-1].InDoubt != m.InDoubt() {
		r.statuses[m.ID()] = append(slices.Clip(past), Status{r.Size(), m.Left, m.InDoubt(), m.ForkOperators()})
	}
}

// EraseAfterLeaving says how a former member erases a text. Its log is frozen and its keys can't be
// retired, so mirrors obey no notice outside a final head.
const EraseAfterLeaving = "To erase a text from the other members' copies, the root holders restore the city (cityproof alliance restore), " +
	"it runs cityproof erase --final, and it leaves again"

// Addresses returns those of the nodes of all members that have not left.
func (r *Roster) Addresses() (urls []string) {
	for _, m := range r.Members() {
		if !m.Left && !m.SharesProcess {
			urls = append(urls, m.Entry.GetHttp())
		}
	}
	return urls
}
