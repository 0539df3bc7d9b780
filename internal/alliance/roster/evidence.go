package roster

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// checkProof checks a proof of misbehaviour against a member's log or witness. A key needs only one open proof.
func (r *Roster) checkProof(file []byte) (*change, error) {
	e, err := evidence.Parse(file)
	if err != nil {
		return nil, err
	}
	f, err := e.Verify(r.EvidenceKeys())
	if err != nil {
		return nil, err
	}
	if f.Registry {
		return nil, errors.New("the proof accuses the registry: the root holders answer it with a new root.json")
	}
	if f.Accused == evidence.AccusedKey {
		return nil, fmt.Errorf("the proof accuses %v, which was stopped: it says nothing against its owner", f.Keys[0])
	}
	key := f.Keys[0]
	m := r.ByOrigin(f.Origin)
	if f.Accused == evidence.AccusedWitness {
		m = r.members[r.witness(key).Member]
	}
	if m == nil {
		return nil, fmt.Errorf("the proof accuses %v, whose owner is no member yet", key)
	}
	if slices.ContainsFunc(m.Doubts, func(d Doubt) bool { return d.Key.Equal(key) }) {
		return nil, fmt.Errorf("there is an open proof against %v already", key)
	}
	next := *m
	next.Doubts = append(slices.Clip(m.Doubts), Doubt{sha256.Sum256(file), key})
	return &change{what: "proof", member: &next, finding: f.Key()}, nil
}

// Recorded reports whether the registry has taken a proof of f. It does so only while the accused key is in force, so
// the key's owner answers for f even after the key is stopped.
func (r *Roster) Recorded(f *evidence.Finding) bool { return slices.Contains(r.findings, f.Key()) }

// EvidenceKeys returns the current and former keys of all logs and witnesses.
func (r *Roster) EvidenceKeys() evidence.Keys { return knownKeys{r} }

type knownKeys struct{ r *Roster }

// LogKey implements evidence.Keys.
func (k knownKeys) LogKey(key checkpoint.VKey) (evidence.LogKey, bool) {
	for i, v := range slices.Backward(k.r.roots) {
		if v.Log[0].Equal(key) {
			return logKey(key, evidence.LogKey{Registry: true, Stopped: i < len(k.r.roots)-1 && !k.r.Root().Log[0].Equal(key)})
		}
	}
	m := k.r.ByOrigin(key.Name)
	if m == nil {
		return evidence.LogKey{}, false
	}
	if m.Log[0].Equal(key) {
		return logKey(key, evidence.LogKey{Operators: m.Operators(key)})
	}
	known := slices.ContainsFunc(m.Stopped, func(s Stopped) bool { return s.Log != nil && s.Log[0].Equal(key) })
	if !known {
		return evidence.LogKey{}, false
	}
	return logKey(key, evidence.LogKey{Stopped: true, Operators: m.Operators(key)})
}

func logKey(key checkpoint.VKey, out evidence.LogKey) (evidence.LogKey, bool) {
	var err error
	out.Verifier, err = checkpoint.NewVerifier(key)
	return out, err == nil
}

// WitnessKey implements evidence.Keys: it knows the keys that a version of root.json names or named.
func (k knownKeys) WitnessKey(key checkpoint.VKey) (evidence.WitnessKey, bool) {
	for i, v := range slices.Backward(k.r.roots) {
		for _, w := range v.Witnesses {
			for _, own := range []*checkpoint.Verifier{w.Key, w.MirrorKey} {
				if own.Key().Equal(key) {
					return evidence.WitnessKey{Verifier: own, Member: w.Member, Stopped: i < len(k.r.roots)-1 && k.r.witness(key) == nil}, true
				}
			}
		}
	}
	return evidence.WitnessKey{}, false
}

// witness returns the current witness that uses a key as its witness or mirror key, or nil.
func (r *Roster) witness(key checkpoint.VKey) *root.Witness {
	v := r.Root()
	for i := range v.Witnesses {
		if w := &v.Witnesses[i]; w.Key.Key().Equal(key) || w.MirrorKey.Key().Equal(key) {
			return w
		}
	}
	return nil
}
