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

// noteLostDisk reads an act that the root holders have signed.
func (m *Member) noteLostDisk() {
	from, err := time.Parse(lostDisk, m.Act.GetReason())
	if err != nil {
		return
	}
	to, _ := time.Parse(time.RFC3339, m.Act.GetDeclaredAt()) // act.Parse has checked it.
	m.lostDisks = append(slices.Clip(m.lostDisks), root.Loss{From: from, To: to})
}

// ComplaintLosses returns when a town's operator has lost the complaints that it held, as a pilot or as
// a host. No backup and no mirror has their texts, and the town is not to blame.
func (r *Roster) ComplaintLosses(town string) []root.Loss {
	all := root.Losses(r.Roots())
	if m := r.Member(town); m != nil {
		all = append(all, m.lostDisks...)
	}
	return all
}
