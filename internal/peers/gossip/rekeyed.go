package gossip

// rekeyed holds two heads by a log's current key while the head of this node's copy is by a stopped one. Evidence with
// that head accuses only the stopped key, so the copy must serve to compare these two with each other.
type rekeyed struct {
	agrees  *Head // the largest that is in the copy's history
	differs *Head // the smallest that is not
}

// compared records whether h is in the history of the copy whose head is held.
func (s *State) compared(h, held *Head, agrees bool) {
	if !s.view.Stopped(held) || s.view.Stopped(h) {
		return
	}
	r := s.rekeyed[h.Log]
	if r == nil || r.agrees != nil && s.view.Stopped(r.agrees) || r.differs != nil && s.view.Stopped(r.differs) {
		r = &rekeyed{}
		s.rekeyed[h.Log] = r
	}
	s.compareRoots(r.agrees, h)
	s.compareRoots(r.differs, h)
	switch {
	case agrees && (r.agrees == nil || h.Size > r.agrees.Size):
		r.agrees = h
	case !agrees && (r.differs == nil || h.Size < r.differs.Size):
		r.differs = h
	}
	if r.agrees != nil && r.differs != nil && r.differs.Size < r.agrees.Size {
		s.checks = append(s.checks, Question{Small: r.differs, Large: r.agrees, Here: true})
	}
}
