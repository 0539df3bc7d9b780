package evidence

import (
	"fmt"

	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Keys holds the current and former keys that a verifier trusts, such as a node's roster or a trust file. Both methods
// look up a key that the evidence names, and return false unless they know it with that name, role and type. The result
// holds the verifier's own copy of the key. If the copy differs, the key counts as unknown.
type Keys interface {
	// LogKey looks up a current or former key of the log that the key is named after.
	LogKey(checkpoint.VKey) (LogKey, bool)
	// WitnessKey looks up a current or former key of the witness or mirror that the key is named after.
	WitnessKey(checkpoint.VKey) (WitnessKey, bool)
}

// LogKey is what a verifier knows of a log's key.
type LogKey struct {
	Verifier *checkpoint.Verifier
	// Registry says that the log is the registry of the alliance.
	Registry bool
	// Stopped says that the log signs with another key now. Contradictions accuse the key alone: a thief can sign them at any
	// time, and nothing in a signature tells when it was made.
	Stopped bool
	// Operators says who ran the log with this key.
	Operators Operators
}

// WitnessKey is what a verifier knows of a witness's key.
type WitnessKey struct {
	Verifier *checkpoint.Verifier
	// Member is the id of the member whose key it is, if the verifier knows members.
	Member string
	// Stopped is set if the witness has replaced the key or is no longer a witness. Contradictions accuse only the key.
	Stopped bool
}

// Verify checks the evidence against a verifier's keys and returns what it proves. It verifies two signatures and
// computes at most about 250 hashes. It does neither if a key is unknown.
//
// Errors wrap ErrUnknownKey or ErrNotProven. Neither accuses anybody.
func (e *Evidence) Verify(keys Keys) (*Finding, error) {
	f := &Finding{Kind: e.kind, Origin: e.Origin(), Heads: e.Heads()}
	var verifiers [2]*checkpoint.Verifier
	var stopped [2]bool
	for i, h := range e.heads {
		var known bool
		if e.kind == WitnessFault {
			var k WitnessKey
			k, known = keys.WitnessKey(h.key)
			f.Member = k.Member
			verifiers[i], stopped[i] = k.Verifier, k.Stopped
		} else {
			var k LogKey
			k, known = keys.LogKey(h.key)
			verifiers[i], stopped[i] = k.Verifier, k.Stopped
			f.Registry = f.Registry || k.Registry
			f.Operators = k.Operators
		}
		if !known || !verifiers[i].Key().Equal(h.key) {
			return nil, fmt.Errorf("verifying %v about %s: %w: %v", e.kind, e.Origin(), ErrUnknownKey, h.key)
		}
	}
	if err := e.prove(verifiers); err != nil {
		return nil, fmt.Errorf("verifying %v about %s: %w", e.kind, e.Origin(), err)
	}
	f.accuse(stopped)
	if e.fork != nil {
		f.ForkRoot = &e.fork.Root
	}
	if e.leaves != nil {
		f.Index = e.index
		f.Leaves = [2]proof.Hash{e.leaves[0].Hash, e.leaves[1].Hash}
	}
	return f, nil
}

// accuse decides whom the finding blames. stopped marks the heads that were signed by a stopped key.
func (f *Finding) accuse(stopped [2]bool) {
	f.Accused = AccusedLog
	if f.Kind == WitnessFault {
		f.Accused = AccusedWitness
	}
	old := stopped[0] || stopped[1]
	if old {
		f.Accused = AccusedKey
	}
	for i, h := range f.Heads {
		if stopped[i] == old && (len(f.Keys) == 0 || !f.Keys[0].Equal(h.Key)) {
			f.Keys = append(f.Keys, h.Key)
		}
	}
}
