package watch

import (
	"fmt"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
)

// sayUnconfirmed tells the reader that nothing more is read until they have acted.
func (w *Watcher) sayUnconfirmed() {
	w.once(Event{Kind: Trouble, Crossing: true, Text: root.ErrUnconfirmed.Error() + ". Until then this monitor reads nothing new: " + root.ConfirmAdvice + ". Then start the monitor again"})
}

// isCrossing reports whether the reader has confirmed v, and the saved state is still the pilot's.
func (w *Watcher) isCrossing(v *root.Root) bool { return v.IsGrown() && !w.saved.Grown }

// cross takes the saved state of a pilot into its alliance, and gives up what rests on a rival version.
func (w *Watcher) cross(now *roster.Roster) {
	s, versions := w.saved, now.Roots()
	if !w.isCrossing(now.Root()) {
		return
	}
	s.Grown = true
	if s.Size == 0 {
		return
	}
	w.once(Event{Kind: Root, Crossing: true, Text: now.Root().GrownNotice()})
	for i, id := range s.Roots {
		if id != versions[i].ID.String() { // No pilot's version is the crossing, so i stays in range.
			w.once(Event{Kind: Alarm, Crossing: true, Text: fmt.Sprintf("the pilot's root keys signed two versions %d of root.json. The one with the fingerprint %s is given up, and what was told by it may not be in the logs", i+1, id)})
			s.Roots = s.Roots[:i]
			break
		}
	}
	for id, c := range w.cities {
		// Its clock may rest on anchors beyond the seal.
		if m := now.Member(id); m != nil && (c.Origin != m.Origin() || c.live.Size() > now.PilotEnd(m)) {
			c.forgetFrom(now.PilotEnd(m))
			c.restart(c.Origin)
		}
	}
}
