package audit

import (
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// isUnsealed reports whether a pilot's keys have made a head beside the crossing that the reader has
// confirmed: of a log that they began by a rival version of root.json, or of the registry beyond its
// seal. m is nil for the registry. A head of a member's own log is never excused so, because that
// log's keys go on, and answer for it.
func isUnsealed(roots []*root.Root, m *roster.Member, note []byte) bool {
	head, err := checkpoint.Unverified(note)
	if root.Crossing(roots) == nil || err != nil || !hasOneWitness(note) {
		return false
	}
	if m != nil {
		return m.Origin() != head.Origin && !slices.ContainsFunc(m.Earlier, func(e roster.Earlier) bool { return e.Origin == head.Origin })
	}
	return root.IsBeyondSeal(roots, head) || !slices.ContainsFunc(roots, func(v *root.Root) bool { return v.Terms.Registry.Origin == head.Origin })
}

// hasOneWitness tells a head that was final in a pilot from one that was final in an alliance.
func hasOneWitness(note []byte) bool {
	n, err := checkpoint.ParseNote(note)
	if err != nil {
		return false
	}
	witnesses := slices.DeleteFunc(n.Sigs, func(s checkpoint.Signature) bool { return !strings.HasSuffix(s.Name, "/witness") })
	return len(witnesses) == 1
}
