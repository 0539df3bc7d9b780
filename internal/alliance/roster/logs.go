package roster

import (
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Origins returns the origins of all current and former logs: the registry's first, then the members'.
func (r *Roster) Origins() []string {
	var out []string
	for _, v := range r.roots {
		if o := v.Terms.Registry.Origin; !slices.Contains(out, o) {
			out = append(out, o)
		}
	}
	for _, m := range r.Members() {
		for _, e := range m.Earlier {
			out = append(out, e.Origin)
		}
		out = append(out, m.Origin())
	}
	return out
}

// Since returns the version of root.json that was in force when a log was added, or 0 for an unknown log. Earlier
// witnesses can't have signed the log.
func (r *Roster) Since(origin string) int64 { return r.since[origin] }

// LogKeys returns the keys that must all have signed a checkpoint of a log of the alliance: the Ed25519 key first.
func (r *Roster) LogKeys(note []byte) ([]*checkpoint.Verifier, error) {
	n, err := checkpoint.ParseNote(note)
	if err != nil {
		return nil, err
	}
	return r.KeysOf(n)
}

// KeysOf is LogKeys for a note that is parsed already.
func (r *Roster) KeysOf(n *checkpoint.Note) ([]*checkpoint.Verifier, error) {
	c, err := checkpoint.ParseCheckpoint(n.Text)
	if err != nil {
		return nil, err
	}
	for _, v := range slices.Backward(r.roots) {
		if v.Terms.Registry.Origin == c.Origin && signed(n, v.Log[0]) {
			return act.Verifiers(v.Log[:]...)
		}
	}
	m := r.ByOrigin(c.Origin)
	if m == nil {
		return nil, fmt.Errorf("%w: %s is no log of this alliance, or another key signed it", ErrUnknownKey, c.Origin)
	}
	return m.keysOf(n)
}
