package roster

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// CheckSeal checks a crossing as the registry's next entry. Its heads must name the registry as it is,
// so that the pilot's keys can put nothing between the two, and the present log of every member.
func (r *Roster) CheckSeal(crossing *root.Root) error {
	origin := r.Root().Terms.Registry.Origin
	own := crossing.HeadOf(origin)
	if own == nil || own.Checkpoint().Size != r.Size() || own.Checkpoint().Root != r.TreeRoot() {
		return fmt.Errorf("the seal does not name %s as it is, with %d entries and the root %v", origin, r.Size(), r.TreeRoot())
	}
	if waiting := r.Waiting(); len(waiting) > 0 {
		return fmt.Errorf("a stopped key of %s has no end yet", waiting[0].Origin())
	}
	for _, m := range r.Members() {
		named := crossing.HeadOf(m.Origin())
		if named == nil {
			return fmt.Errorf("the seal leaves out %s", m.Origin())
		}
		head, last := named.Checkpoint(), m.LastEnd()
		for _, end := range append(m.FinalEnds(), End{last.Size, last.Root}) {
			if head.Size < end.Size || head.Size == end.Size && end.Size > 0 && head.Root != end.Root {
				return fmt.Errorf("the seal of %s lacks entries that were final when a key ended at size %d", m.Origin(), end.Size)
			}
		}
	}
	if len(crossing.Terms.Heads) != len(r.ids)+1 {
		return errors.New("the seal names a log that is no member's present one")
	}
	return nil
}

// PilotEnd returns for how many entries of a member's log, or of the registry if m is nil, a pilot's
// witness speaks. Those are all until the pilot has grown, and then the sealed ones that the log has kept.
func (r *Roster) PilotEnd(m *Member) (size uint64) {
	if !r.Root().IsGrown() {
		return math.MaxUint64
	}
	crossing := root.Crossing(r.roots)
	if m == nil {
		return r.rootIndexes[crossing.Version-1]
	}
	for _, log := range append(slices.Clip(m.Earlier), Earlier{Origin: m.Origin()}) {
		if named := crossing.HeadOf(log.Origin); named != nil {
			size = named.Checkpoint().Size
		}
		if log.End != nil {
			size = min(size, log.End.Size)
		}
	}
	return size
}

// isSealed reports whether an anchor of a pilot's witness still counts. It must have counted when the
// partners audited the log: one by a log key that is entered only later would wake up, and change dates.
func (r *Roster) isSealed(m *Member, index uint64, note []byte, f *root.Final) bool {
	if !r.Root().IsGrown() {
		return true
	}
	if index >= r.PilotEnd(m) || f.Time() > r.Root().Sealed().Unix() {
		return false
	}
	keys, err := r.sealed[m.ID()].LogKeys(note)
	if err != nil {
		return false
	}
	_, err = checkpoint.Verify(note, keys[:1], nil)
	return err == nil
}

// sharesProcess reports whether an entry is that of a town in its operator's process. Such a town is
// entered with the operator's own gRPC address, and keeps that when the operator gets another. was may be nil.
func (r *Roster) sharesProcess(now *act.Member, was *Member) bool {
	e := now.Entry
	if was != nil && was.Entry.GetGrpc() == e.GetGrpc() {
		return was.SharesProcess
	}
	host := r.members[e.GetOperator()]
	return host != nil && e.GetGrpc() == host.Entry.GetGrpc() && e.GetHttp() == host.Entry.GetHttp()+"/"+now.ID()
}
