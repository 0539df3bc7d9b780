package roster

import (
	"slices"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// tenure says that a member's entry has named an operator together with a log key.
type tenure struct {
	key      checkpoint.VKey
	operator string
}

// noteOperator records who has the log's key now. Whoever takes a key over after the registry has a
// proof against it did not sign that fork, and is left out.
func (m *Member) noteOperator() {
	key, operator := m.Log[0], m.Entry.GetOperator()
	isAccused := slices.ContainsFunc(m.Doubts, func(d Doubt) bool { return d.Key.Equal(key) })
	isKnown := slices.ContainsFunc(m.tenures, func(t tenure) bool { return t.operator == operator && t.key.Equal(key) })
	if !isAccused && !isKnown {
		m.tenures = append(slices.Clip(m.tenures), tenure{key, operator})
	}
}

// Operators returns who ran the member's log with one of some Ed25519 keys, oldest first. A signature
// does not prove when it was made, so a key that changed hands has several. Only a replay knows them.
// m may be nil.
func (m *Member) Operators(keys ...checkpoint.VKey) (out evidence.Operators) {
	if m == nil {
		return nil
	}
	for _, t := range m.tenures {
		if slices.ContainsFunc(keys, t.key.Equal) && !slices.Contains(out, t.operator) {
			out = append(out, t.operator)
		}
	}
	if len(out) == 1 && out[0] == m.ID() {
		return nil
	}
	return out
}

// ForkOperators returns who held the keys of a log that is known to have forked. If the registry has
// no proof yet, those are the present keys, because no others can accuse the log. m may be nil.
func (m *Member) ForkOperators() evidence.Operators {
	if m == nil {
		return nil
	}
	if !m.InDoubt() {
		return m.Operators(m.Log[0])
	}
	var accused []checkpoint.VKey
	for _, d := range m.Doubts {
		if d.Key.Name == m.Origin() {
			accused = append(accused, d.Key)
		}
	}
	return m.Operators(accused...)
}

// ForkOperatorsOn is like ForkOperators for the fork that was open at the end of a day (YYYY-MM-DD,
// UTC), which may be settled by now. If none was, or day is empty, it is about the present one.
func (r *Roster) ForkOperatorsOn(id, day string) evidence.Operators {
	var then Status
	for _, s := range r.statuses[id] {
		if a, ok := r.clock.Of(s.Index); ok && time.Unix(a.Time, 0).UTC().Format(time.DateOnly) <= day {
			then = s
		}
	}
	if then.InDoubt {
		return then.operators
	}
	return r.Member(id).ForkOperators()
}
