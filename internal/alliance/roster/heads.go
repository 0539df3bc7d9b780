package roster

import (
	"errors"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// checkHead checks a final head. A head of the registry is an anchor; a head of a member's log is an END.
func (r *Roster) checkHead(note []byte) (*change, error) {
	head, err := checkpoint.Unverified(note)
	if err != nil {
		return nil, fmt.Errorf("the file is no act, root.json, proof or signed head: %w", err)
	}
	if head.Origin == r.Root().Terms.Registry.Origin {
		return r.checkAnchor(note, head)
	}
	return r.checkEnd(note, head)
}

// checkAnchor checks an anchor: a final head of this very registry, newer than the last anchor.
func (r *Roster) checkAnchor(note []byte, head checkpoint.Checkpoint) (*change, error) {
	own, ok := r.RootAt(head.Size)
	if !ok || own != head.Root {
		return nil, fmt.Errorf("the anchor has the root %v at size %d, which does not match this registry", head.Root, head.Size)
	}
	if last, ok := r.clock.Last(); ok && head.Size <= last.Index {
		return nil, logtime.ErrOldHead
	}
	log, err := act.Verifiers(r.Root().Log[0])
	if err != nil {
		return nil, err
	}
	f, err := r.Root().Final(note, log)
	if err != nil {
		return nil, fmt.Errorf("the anchor: %w", err)
	}
	return &change{what: "anchor", anchor: f}, nil
}

// checkEnd checks an END, which ends a member's stopped keys and moved logs. A quorum must have signed the head after
// signing an anchor that covers the stop. So no larger head was final before the stop, and the end is never retroactive
// (docs/spec/registry.md, "Order").
func (r *Roster) checkEnd(note []byte, head checkpoint.Checkpoint) (*change, error) {
	m := r.ByOrigin(head.Origin)
	if m == nil {
		return nil, fmt.Errorf("the head is of %s, which is no member's log", head.Origin)
	}
	// Former witnesses may have signed this head when the quorum was larger. Only an anchor that covers the version
	// naming the current witnesses shows that they have taken over.
	if r.anchor == nil || r.anchor.Head.Size <= r.witnessesAt {
		return nil, errors.New("a head ends keys only after an anchor by the current witnesses")
	}
	keys, err := m.LogKeys(note)
	if err != nil {
		return nil, err
	}
	f, err := r.Root().Final(note, keys[:1])
	if err != nil {
		return nil, fmt.Errorf("the head: %w", err)
	}
	if n := f.SignedAfter(r.anchor, 1); n < r.Root().Terms.Quorum {
		return nil, fmt.Errorf("%d witnesses signed the head after the registry's last anchor, want %d", n, r.Root().Terms.Quorum)
	}
	if from := m.From(head.Origin); from != nil && (from.End == nil || head.Size < from.End.Size) {
		return nil, fmt.Errorf("%s goes on from %s, and the head does not cover all entries of that log", head.Origin, from.Origin)
	}
	next := *m
	next.Stopped, next.Earlier = slices.Clone(m.Stopped), slices.Clone(m.Earlier)
	ended := false
	covered := func(at uint64) bool { return at < r.anchor.Head.Size }
	newest := head.Origin == m.Origin() // or the log that the newest one goes on from: no officer has signed anything larger
	for i := range next.Earlier {
		if e := &next.Earlier[i]; e.End == nil && covered(e.at) && e.Origin == head.Origin {
			e.End, ended, newest = &End{head.Size, head.Root}, true, true
		}
	}
	for i := range next.Stopped {
		s := &next.Stopped[i]
		if s.End == nil && covered(s.at) && (s.Log == nil && newest || s.Log != nil && s.Log[0].Name == head.Origin) {
			s.End, s.EndRoot, ended = &head.Size, head.Root, true
		}
	}
	if !ended {
		return nil, fmt.Errorf("no key of %s waits for an end that this head could give", m.ID())
	}
	return &change{what: "end", member: &next}, nil
}

// Anchored reports whether the last anchor is signed by the current witnesses and covers everything that a member has
// stopped. An END requires this.
func (r *Roster) Anchored(m *Member) bool {
	if r.anchor == nil || r.anchor.Head.Size <= r.witnessesAt {
		return false
	}
	late := func(at uint64) bool { return at >= r.anchor.Head.Size }
	return !slices.ContainsFunc(m.Stopped, func(s Stopped) bool { return s.End == nil && late(s.at) }) &&
		!slices.ContainsFunc(m.Earlier, func(e Earlier) bool { return e.End == nil && late(e.at) })
}

// StoppedBefore returns a member's officer keys that have no end yet, and were stopped before a time of the registry, in Unix seconds.
func (r *Roster) StoppedBefore(m *Member, t int64) (keys []declaration.KeyID) {
	for _, s := range m.Stopped {
		if anchor, ok := r.clock.Of(s.at); ok && anchor.Time < t && s.Officer != nil && s.End == nil {
			keys = append(keys, declaration.KeyIDOf(s.Officer))
		}
	}
	return keys
}

// Waiting are the members with keys or logs that were stopped and have no end yet.
func (r *Roster) Waiting() (out []*Member) {
	for _, m := range r.Members() {
		if slices.ContainsFunc(m.Stopped, func(s Stopped) bool { return s.End == nil }) || slices.ContainsFunc(m.Earlier, func(e Earlier) bool { return e.End == nil }) {
			out = append(out, m)
		}
	}
	return out
}

// Heartbeat verifies the anchor at an index of a member's log, using the version of root.json whose witnesses signed
// it. A pilot's witness counts only below the seal. The caller checks that its root matches the log and that it covers the previous anchor (logtime.Clock).
func (r *Roster) Heartbeat(m *Member, index uint64, note []byte) (logtime.Anchor, error) {
	keys, err := m.LogKeys(note)
	if err != nil {
		return logtime.Anchor{}, err
	}
	var f *root.Final
	for _, v := range slices.Backward(r.roots) {
		if f, err = v.Final(note, keys[:1]); err == nil {
			if v.IsPilot() && !r.isSealed(m, index, note, f) {
				return logtime.Anchor{}, fmt.Errorf("%w: only the pilot's witness signed it, and the seal does not cover that", root.ErrNotFinal)
			}
			return logtime.Anchor{Index: index, Size: f.Head.Size, Time: f.Time()}, nil
		}
		if !errors.Is(err, root.ErrNotFinal) {
			break
		}
	}
	return logtime.Anchor{}, err
}

// ClaimedTime returns the time that Heartbeat gives an anchor if it accepts it, and verifies no
// signature. ok is false if the lines that it needs are not even there.
func (r *Roster) ClaimedTime(m *Member, n *checkpoint.Note) (unix int64, ok bool) {
	keys, err := m.keyPairOf(n)
	if err != nil {
		return 0, false
	}
	log, err := act.Verifiers(keys[0])
	if err != nil {
		return 0, false
	}

	for _, v := range slices.Backward(r.roots) {
		if unix, ok = v.ClaimedTime(n, log); ok {
			break
		}
	}
	return unix, ok
}
