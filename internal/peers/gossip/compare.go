package gossip

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// maxOpen limits the heads of a log that wait to be compared. The last place is reserved for the head that this node
// announces, so smaller heads can't displace it.
const maxOpen = 16

// more is a slot's extra state while heads wait to be compared.
type more struct {
	open   []*Head // in the order in which they came
	next   int     // open[next:] are to be asked for
	asking bool    // the log is in State.asking, or a question about it is out
	vain   bool    // others were asked for a head, and gave no proof
}

// take compares a head with what is known (PROTOCOL.md, "What a node does with a head").
func (s *State) take(h *Head, from string) {
	sl := s.slot(h.Log)
	old := sl.head
	switch {
	case s.met(sl, h):
	case old == nil:
		s.replace(sl, h, from)
	case sl.held != nil && h.Size < sl.held.Size:
		s.checks = append(s.checks, Question{Small: h, Large: sl.held, Here: true})
	case sl.held != nil: // the copy should cover it soon; otherwise Grown asks peers
		if h.Size < old.Size || sl.more != nil && sl.more.vain {
			sl.keep(h, maxOpen-1)
			return
		}
		s.replace(sl, h, from)
		if old != sl.held {
			sl.keep(old, maxOpen)
		}
	case h.Size < old.Size:
		sl.keep(h, maxOpen-1)
		s.ask(h.Log)
	default:
		s.replace(sl, h, from)
		sl.keep(old, maxOpen)
		sl.more.next = 0 // the newer head may be one that others can prove
		s.ask(h.Log)
	}
}

// met reports whether a head of this size is known. If that one has another root, the two are evidence.
func (s *State) met(sl *slot, h *Head) bool {
	k := sl.at(h.Size)
	if s.compareRoots(k, h); k != nil && k == sl.held {
		s.compared(h, k, k.Root == h.Root)
	}
	if k == nil || k == sl.held || bytes.Equal(k.Note, h.Note) || !s.view.Stopped(k) || s.view.Stopped(h) {
		return k != nil
	}
	// A head by a stopped key is evidence only against that key, so it must not stand in for one by the current key.
	if sl.drop(k); k != sl.head {
		return false
	}
	s.replace(sl, h, "")
	return true
}

// compareRoots makes evidence of two heads with one size and different roots. known may be nil.
func (s *State) compareRoots(known, h *Head) {
	if known != nil && known.Size == h.Size && known.Root != h.Root {
		if p, err := s.view.TwoRoots(known, h); err == nil {
			s.add(p)
		}
	}
}

// at returns the head of a size, nil if none is known.
func (sl *slot) at(size uint64) *Head {
	for _, h := range [...]*Head{sl.held, sl.head} {
		if h != nil && h.Size == size {
			return h
		}
	}
	if sl.more != nil {
		for _, h := range sl.more.open {
			if h.Size == size {
				return h
			}
		}
	}
	return nil
}

// keep stores a head until it is compared, up to a limit. A new head displaces only one of more than twice its size, so
// an attacker can't fill the places for ever with unprovable heads.
func (sl *slot) keep(h *Head, places int) {
	if sl.more == nil {
		sl.more = &more{}
	}
	m := sl.more
	if slices.Contains(m.open, h) {
		return
	}
	if len(m.open) >= places {
		largest := slices.MaxFunc(m.open, func(a, b *Head) int { return cmp.Compare(a.Size, b.Size) })
		if largest.Size/2 <= h.Size {
			return
		}
		sl.drop(largest)
	}
	m.open = append(m.open, h)
}

// drop forgets a head that was compared.
func (sl *slot) drop(h *Head) {
	if sl.more == nil {
		return
	}
	m := sl.more
	if i := slices.Index(m.open, h); i >= 0 {
		m.open = slices.Delete(m.open, i, i+1)
		if i < m.next {
			m.next--
		}
	}
}

// Held returns the newest head of a log that this node's own copy holds, as Grown took it; nil if there is none.
func (s *State) Held(log int) *Head {
	if log < 0 || log >= len(s.slots) {
		return nil
	}
	return s.slots[log].held
}

// Grown records the newest signed head in this node's copy of a log. It queues the heads that the copy now covers for
// Checks. It asks peers about larger heads, which may belong to another history.
func (s *State) Grown(h *Head) {
	sl := s.slot(h.Log)
	s.met(sl, h)
	old, before := sl.head, sl.held
	if old != nil && old.Size == h.Size && old.Root == h.Root && (!s.view.Stopped(old) || s.view.Stopped(h)) {
		h = old
	}
	sl.held = h
	if before != nil {
		s.compared(h, before, true)
	}
	var waiting []*Head
	if sl.more != nil {
		waiting = slices.Clone(sl.more.open)
	}
	if old != nil && old != h && old != before && !slices.Contains(waiting, old) {
		waiting = append(waiting, old)
	}
	for _, w := range waiting {
		if w.Size > h.Size {
			sl.keep(w, maxOpen)
			continue
		}
		sl.drop(w)
		if w.Size < h.Size {
			s.checks = append(s.checks, Question{Small: w, Large: h, Here: true})
		} else {
			s.compared(w, h, w.Root == h.Root)
		}
	}
	// Stop announcing an unproven head, so that peers learn the proven ones.
	if old == nil || old != h && (old.Size <= h.Size || sl.more != nil && sl.more.vain) {
		s.replace(sl, h, "")
	}
	if sl.more != nil {
		sl.more.next = 0
	}
	s.ask(h.Log)
}

// Checks returns the questions for this node's own copies, and forgets them. Their answers go to Proven, or to Unanswered if the copy
// can't be read.
func (s *State) Checks() []Question {
	q := s.checks
	s.checks = nil
	return q
}

// ask queues questions to peers about a log's open heads.
func (s *State) ask(log int) {
	sl := &s.slots[log]
	m := sl.more
	switch {
	case m == nil || m.asking:
	case len(m.open) == 0:
		sl.more = nil
	case m.next < len(m.open):
		m.asking = true
		s.asking = append(s.asking, log)
	}
}

// Asks reports whether there is a Question.
func (s *State) Asks() bool { return len(s.asking) > 0 }

// Question returns the next question for others; ok is false if there is none. Logs take turns, and each has one question out at a time.
// The answer goes to Proven or Unanswered.
func (s *State) Question() (q Question, ok bool) {
	for len(s.asking) > 0 {
		log := s.asking[0]
		s.asking = s.asking[1:]
		sl := &s.slots[log]
		m := sl.more
		if m.next >= len(m.open) { // they were compared meanwhile
			m.asking = false
			s.ask(log)
			continue
		}
		small, large := m.open[m.next], cmp.Or(sl.held, sl.head)
		m.next++
		if small.Size > large.Size {
			small, large = large, small
		}
		return Question{Small: small, Large: large}, true
	}
	return Question{}, false
}

var errNoProof = errors.New("the proof shows nothing")

// Proven records the answer to a question: a consistency proof from Small to Large, and the root that it proves at the
// smaller size, or nil if that is Small's root. After an error the question stays open until Unanswered closes it.
func (s *State) Proven(q Question, root *proof.Hash, path []proof.Hash) error {
	sl := s.slot(q.Small.Log)
	if root == nil || *root == q.Small.Root {
		if err := proof.VerifyConsistency(q.Small.Size, q.Large.Size, q.Small.Root, q.Large.Root, path); err != nil {
			return fmt.Errorf("%w: %w", errNoProof, err)
		}
	} else {
		p, err := s.view.Rewritten(q.Small, q.Large, evidence.Fork{Root: *root, Path: path})
		if err != nil {
			return fmt.Errorf("%w: %w", errNoProof, err)
		}
		s.add(p)
		sl.drop(q.Large)
	}
	if q.Here {
		s.compared(q.Small, q.Large, root == nil || *root == q.Small.Root)
	}
	sl.drop(q.Small)
	s.answered(q)
	return nil
}

// Unanswered closes a question to which there is no answer now. The heads stay: they are compared when the copy has grown, or when a newer
// head is there.
func (s *State) Unanswered(q Question) {
	sl := s.slot(q.Small.Log)
	if q.Here && !s.view.Stopped(q.Small) {
		sl.keep(q.Small, maxOpen)
	} else if !q.Here && sl.more != nil {
		sl.more.vain = true
	}
	s.answered(q)
}

func (s *State) answered(q Question) {
	if m := s.slots[q.Small.Log].more; m != nil && !q.Here {
		m.asking = false
	}
	s.ask(q.Small.Log)
}
