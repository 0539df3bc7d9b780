package root

import (
	"slices"
)

// PilotNotice accompanies every result that rests on a pilot's root.json.
const PilotNotice = "This is a pilot: one operator runs everything, and nobody independent has witnessed it."

// IsPilot reports whether the registry's operator runs the only witness. Such a witness is no check
// on that operator. A nil Root is no pilot.
func (r *Root) IsPilot() bool {
	return r != nil && len(r.Terms.Witnesses) == 1 && r.Terms.Witnesses[0].Operator == r.Terms.Registry.Operator
}

// UnnamedOperator is the name of a pilot's operator that has given none.
const UnnamedOperator = "Secretariat"

// OperatorName returns the name that a pilot's operator has given, or "". Outside a pilot it is "".
func (r *Root) OperatorName() string {
	if !r.IsPilot() || r.Terms.Witnesses[0].Name == UnnamedOperator {
		return ""
	}
	return r.Terms.Witnesses[0].Name
}

// MirrorsBesides returns the witnesses whose mirrors count for a log that the given members own or
// run: those of other operators. A pilot has none, so its own mirror counts, which still bars
// entries by stopped keys.
func (r *Root) MirrorsBesides(members ...string) []Witness {
	return slices.DeleteFunc(slices.Clone(r.Witnesses), func(w Witness) bool {
		return !r.IsPilot() && (slices.Contains(members, w.Member) || slices.Contains(members, w.Operator))
	})
}
