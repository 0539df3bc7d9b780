package evidence

import (
	"fmt"

	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Keys are the keys that a verifier believes in, of the past too: a node's roster, or a file that somebody gave a
// journalist. Both methods are asked for a key that the evidence names, and answer false for one that they don't know
// under that name, in that role and of that type. The answer holds the verifier's own copy of the key; one that differs
// counts as not known.
type Keys interface {
	// LogKey returns what is known of a key that belongs or belonged to the log after which it is named.
	LogKey(checkpoint.VKey) (LogKey, bool)
	// WitnessKey returns what is known of a key that belongs or belonged to the witness or mirror after which it is named.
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
}

// WitnessKey is what a verifier knows of a witness's key.
type WitnessKey struct {
	Verifier *checkpoint.Verifier
	// Stopped says that the witness signs with another key now, or for nobody. Contradictions accuse the key alone.
	Stopped bool
}

// Verify checks the evidence with the keys of a verifier, and says what it proves. It costs two signatures and at most
// some 250 hashes; for a key that is not known, nothing.
//
// Errors wrap ErrUnknownKey, if a key is not known and nothing was checked, or ErrNotProven. Neither says anything
// against anybody.
func (e *Evidence) Verify(keys Keys) (*Finding, error) {
	f := &Finding{Kind: e.kind, Origin: e.Origin(), Heads: e.Heads()}
	var verifiers [2]*checkpoint.Verifier
	var stopped [2]bool
	for i, h := range e.heads {
		var known bool
		if e.kind == WitnessFault {
			var k WitnessKey
			k, known = keys.WitnessKey(h.key)
			verifiers[i], stopped[i] = k.Verifier, k.Stopped
		} else {
			var k LogKey
			k, known = keys.LogKey(h.key)
			verifiers[i], stopped[i] = k.Verifier, k.Stopped
			f.Registry = f.Registry || k.Registry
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

// accuse names whom the finding speaks against. stopped says which heads are by a key that was stopped.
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
