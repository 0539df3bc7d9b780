package roster

import (
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
)

// lostDisk is the reason of each act in a host's recovery, as a layout of package time.
const lostDisk = "The host has lost its disk after 2006-01-02 15:04 UTC."

// LostDiskReason words that reason. The registry's last anchor is the host's last sign of life.
func (r *Roster) LostDiskReason() string {
	clock := r.Clock()
	last, _ := clock.Last() // The seal has left one.
	return time.Unix(last.Time, 0).UTC().Format(lostDisk)
}

// DeclaredLoss is a loss with the entry of the registry that declares it.
type DeclaredLoss struct {
	root.Loss
	Index uint64
}

// noteLostDisk reads an act that the root holders have signed.
func (m *Member) noteLostDisk(index uint64) {
	from, err := time.Parse(lostDisk, m.Act.GetReason())
	if err != nil {
		return
	}
	to, _ := time.Parse(time.RFC3339, m.Act.GetDeclaredAt()) // act.Parse has checked it.
	m.lostDisks = append(slices.Clip(m.lostDisks), DeclaredLoss{root.Loss{From: from, To: to}, index})
}

// ComplaintLosses returns when a town's operator has lost the complaints that it held, as a pilot or as
// a host. No backup and no mirror has their texts, and the town is not to blame.
func (r *Roster) ComplaintLosses(town string) (all []root.Loss) {
	for _, declared := range r.DeclaredLosses(town) {
		all = append(all, declared.Loss)
	}
	return all
}

// DeclaredLosses is ComplaintLosses with their entries.
func (r *Roster) DeclaredLosses(town string) (all []DeclaredLoss) {
	for i := 1; i < len(r.roots); i++ {
		for _, loss := range root.Losses(r.roots[i-1 : i+1]) {
			all = append(all, DeclaredLoss{loss, r.rootIndexes[i]})
		}
	}
	if m := r.Member(town); m != nil {
		all = append(all, m.lostDisks...)
	}
	return all
}
