package condition

import (
	"slices"
	"time"
)

// remindAfter is the time between two messages about a condition that goes on.
const remindAfter = 7 * 24 * time.Hour

// held is a condition that is listed.
type held struct {
	Condition
	lasted time.Duration // in this process, by the system's clock
}

// topic returns what a listener knows the condition by.
func (c Condition) topic() key {
	if c.Name.kind().hasOneCause {
		return key{name: c.Name}
	}
	return c.key()
}

// heard is what somebody was told of a topic. It has no text.
type heard struct {
	Condition
	At time.Time `json:"at"`

	goneSince time.Time // by the system's clock; zero while it holds
}

// audience is the operator, or the node's log. News are the difference between what it has heard and what
// holds, so nothing waits in a queue and grows stale.
type audience struct {
	heard []heard
	// waits says how long a kind of condition must hold before this audience hears of it.
	waits func(kind) time.Duration
}

type news struct{ begun, lasting, ended []Condition }

func (n news) isEmpty() bool { return len(n.begun)+len(n.lasting)+len(n.ended) == 0 }

func (a *audience) index(topic key) int {
	return slices.IndexFunc(a.heard, func(h heard) bool { return h.key() == topic })
}

// noteGone starts or stops the time for which each topic has been gone.
func (a *audience) noteGone(r *Report) {
	holding := map[key]bool{}
	for _, c := range r.Found {
		holding[c.topic()] = true
	}
	for i := range a.heard {
		h := &a.heard[i]
		switch {
		case holding[h.key()] || r.isUnknown(h.key()):
			h.goneSince = time.Time{}
		case h.goneSince.IsZero():
			h.goneSince = time.Now()
		}
	}
}

// tell returns what the audience must hear now, and counts it as heard.
func (a *audience) tell(listed []held, now time.Time) (n news) {
	isLasting := false
	due := map[Name]bool{} // Subjects that began a moment apart share a message.
	for _, c := range listed {
		i := a.index(c.topic())
		if i < 0 && c.lasted >= a.waits(c.Name.kind()) || i >= 0 && a.heard[i].Stage != c.Stage {
			due[c.Name] = true
		}
		isLasting = isLasting || i >= 0 && now.Sub(a.heard[i].At).Abs() >= remindAfter
	}
	for _, c := range listed {
		i := a.index(c.topic())
		switch {
		case due[c.Name] && (i < 0 || a.heard[i].Stage != c.Stage):
			n.begun = append(n.begun, c.Condition)
		case i >= 0 && isLasting: // One reminder a week is enough for all.
			n.lasting = append(n.lasting, c.Condition)
		}
	}
	a.remember(slices.Concat(n.begun, n.lasting), now)
	a.heard = slices.DeleteFunc(a.heard, func(h heard) bool {
		isOver := !h.goneSince.IsZero() && time.Since(h.goneSince) >= h.Name.kind().calm()
		if isOver {
			n.ended = append(n.ended, h.Condition)
		}
		return isOver
	})
	return n
}

func (a *audience) remember(told []Condition, now time.Time) {
	for _, c := range told {
		i := a.index(c.topic())
		if i < 0 {
			i = len(a.heard)
			a.heard = append(a.heard, heard{Condition: Condition{Name: c.Name, Subject: c.topic().subject, Since: c.Since}})
		}
		a.heard[i].Stage, a.heard[i].At = c.Stage, now
	}
}
