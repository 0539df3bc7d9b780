package index

import "github.com/cityproof/cityproof/internal/alliance/logtime"

// maxUnchecked bounds the anchors that wait in an anchorSieve. A day has 24 as a rule.
const maxUnchecked = 64

// anchorSieve verifies the signatures of those anchors of a member's log on which a row can depend.
// In a log that rests, those are the first of each day and the last of all.
//
// An anchor that counts has four effects. It dates the entries that it is the first to cover, it may
// begin a day, it raises the time of later anchors to its own, and it rules out later anchors that
// don't cover it. So an anchor waits if it could have neither of the first two. It is skipped once a
// verified anchor follows that covers it, and is no earlier than the time that it claims. Whether it
// was valid then makes no difference. If anything else follows, all that wait are verified.
type anchorSieve struct {
	log     *Log
	clock   logtime.Clock // of the last verified anchor that counts
	said    uint64        // as in progress
	waiting []*checkedEntry
	claimed int64 // the latest time that any of those claims
}

// add takes the next entry, and returns those that are ready for the writer, in order.
func (s *anchorSieve) add(e *checkedEntry, isLast bool) (ready []*checkedEntry) {
	if s.mayWait(e) && !isLast {
		s.waiting, s.claimed = append(s.waiting, e), max(s.claimed, e.Claimed)
		return nil
	}
	s.verify(e)
	passed := e.anchor != nil && s.coversWaiting(e) && e.anchor.Time >= s.claimed
	for _, earlier := range s.waiting {
		if earlier.skipped = passed; !passed {
			s.verify(earlier)
		}
	}
	ready, s.waiting, s.claimed = append(s.waiting, e), nil, 0
	for _, r := range ready {
		if r.Head == nil {
			s.said = r.Index + 1
		}
		s.count(r.anchor)
	}
	return ready
}

// count moves the clock as the writer will. a may be nil.
func (s *anchorSieve) count(a *logtime.Anchor) {
	if a != nil && s.clock.Add(*a) == nil {
		s.clock = s.clock.Newest(1)
	}
}

// mayWait reports whether an entry is an anchor that can date nothing and begin no day.
func (s *anchorSieve) mayWait(e *checkedEntry) bool {
	const day = 24 * 60 * 60
	last, ok := s.clock.Last()
	if !ok || !e.valid || e.Claimed == 0 || last.Size < s.said || len(s.waiting) == maxUnchecked {
		return false
	}
	return e.Claimed/day <= last.Time/day
}

func (s *anchorSieve) coversWaiting(e *checkedEntry) bool {
	return len(s.waiting) == 0 || e.Head.Size > s.waiting[len(s.waiting)-1].Index
}

// verify sets e.anchor if e is an anchor of this tree that enough witnesses have signed.
func (s *anchorSieve) verify(e *checkedEntry) {
	if r := s.log.Roster; e.valid && r != nil {
		if a, err := r.Heartbeat(r.Member(s.log.City), e.Index, e.Bytes); err == nil {
			e.anchor = &a
		}
	}
}
