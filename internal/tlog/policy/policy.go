package policy

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	formats "github.com/transparency-dev/formats/policy"

	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Limits of a policy.
const (
	// MaxFile is the most bytes of a policy.
	MaxFile = 64 << 10
	// MaxWitnesses is how many cosignatures fit into a note beside the log's two signatures.
	MaxWitnesses = checkpoint.MaxSignatures - 2
	// MaxLines is the most witness, group and quorum lines.
	MaxLines = 64
)

// Policy names the witnesses of a log and their quorum. It is immutable once parsed.
type Policy struct {
	// Logs are the verifier keys of the log lines. There may be none.
	Logs []string
	// Witnesses are in the order of their lines.
	Witnesses []Witness

	groups []formats.Group // Each names only witnesses and earlier groups.
	quorum string
}

// Witness is one witness line.
type Witness struct {
	// Key verifies its cosignatures. People know the witness by the key's name.
	Key *checkpoint.Verifier
	// URL is its submission prefix without a final slash, or empty.
	URL string

	name string // inside the policy
}

// Parse parses a policy file.
func Parse(b []byte) (*Policy, error) {
	p, err := parse(b)
	if err != nil {
		return nil, fmt.Errorf("parsing witness policy: %w", err)
	}
	return p, nil
}

func parse(b []byte) (*Policy, error) {
	if len(b) > MaxFile {
		return nil, fmt.Errorf("%d bytes, more than %d", len(b), MaxFile)
	}
	var file formats.TLogPolicy
	if err := file.Unmarshal(b); err != nil {
		return nil, err
	}
	switch {
	case file.Quorum == "none":
		return nil, errors.New("with quorum none, a head would be final without any witness")
	case len(file.Witnesses) > MaxWitnesses:
		return nil, fmt.Errorf("%d witnesses, and a receipt has room for %d", len(file.Witnesses), MaxWitnesses)
	case len(file.Witnesses)+len(file.Groups) >= MaxLines:
		return nil, fmt.Errorf("more than %d witness, group and quorum lines", MaxLines)
	}
	p := &Policy{groups: file.Groups, quorum: file.Quorum}
	for _, l := range file.Logs {
		p.Logs = append(p.Logs, l.VKey)
	}
	for _, w := range file.Witnesses {
		key, err := checkpoint.ParseVerifier(w.VKey)
		if err != nil {
			return nil, fmt.Errorf("witness %q: %w", w.Name, err)
		}
		witness := Witness{Key: key, name: w.Name}
		if w.URL != nil {
			witness.URL = strings.TrimSuffix(w.URL.String(), "/")
		}
		if err := p.checkWitness(witness); err != nil {
			return nil, err
		}
		p.Witnesses = append(p.Witnesses, witness)
	}
	for _, line := range p.Lines() {
		if strings.ContainsFunc(line, func(r rune) bool { return r < ' ' || r > '~' }) {
			return nil, fmt.Errorf("%q has a name that is not printable ASCII", line)
		}
	}
	return p, nil
}

// checkWitness refuses a key that can't cosign, and a second key of a witness that p has already.
//
// A witness may have an Ed25519 and an ML-DSA-44 key, and answer each request with both. If a
// policy listed both, that witness would count twice. Nothing in two public keys shows that they
// have one owner, so the signs are the keys' name and the address. Two Ed25519 keys may share an
// address, because tlog-witness lets several witnesses answer at one.
func (p *Policy) checkWitness(w Witness) error {
	const remedy = "a witness counts once, so keep only one of its keys"
	key := w.Key.Key()
	if key.Type != checkpoint.TypeEd25519Cosignature && key.Type != checkpoint.TypeMLDSA44 {
		return fmt.Errorf("witness %q: its key is of type %v, want %v or %v",
			w.name, key.Type, checkpoint.TypeEd25519Cosignature, checkpoint.TypeMLDSA44)
	}
	for _, other := range p.Witnesses {
		if other.Key.Key().Name == key.Name {
			return fmt.Errorf("two witness keys are named %q: %s", key.Name, remedy)
		}
		if w.URL != "" && other.URL == w.URL && other.Key.Key().Type != key.Type {
			return fmt.Errorf("witnesses %q and %q are two kinds of key at %s: %s",
				other.name, w.name, w.URL, remedy)
		}
	}
	return nil
}

// Lines returns what a verifier needs of the policy, without logs, addresses and comments:
//
//	witness NAME VKEY
//	group NAME NUMBER MEMBER...
//	quorum NAME
func (p *Policy) Lines() []string {
	var lines []string
	for _, w := range p.Witnesses {
		lines = append(lines, "witness "+w.name+" "+checkpoint.FormatVKey(w.Key.Key()))
	}
	for _, g := range p.groups {
		lines = append(lines, fmt.Sprintf("group %s %d %s", g.Name, g.Threshold, strings.Join(g.Members, " ")))
	}
	return append(lines, "quorum "+p.quorum)
}

// ParseLines is the inverse of Lines. It refuses every other spelling.
func ParseLines(lines []string) (*Policy, error) {
	p, err := Parse([]byte(strings.Join(lines, "\n")))
	if err != nil {
		return nil, err
	}
	if want := p.Lines(); !slices.Equal(lines, want) {
		return nil, fmt.Errorf("parsing witness policy: want it written as %q", want)
	}
	return p, nil
}

// Keys returns the keys of all witnesses.
func (p *Policy) Keys() []*checkpoint.Verifier {
	keys := make([]*checkpoint.Verifier, len(p.Witnesses))
	for i, w := range p.Witnesses {
		keys[i] = w.Key
	}
	return keys
}

// Met reports whether the witnesses for which signed returns true are a quorum.
func (p *Policy) Met(signed func(Witness) bool) bool {
	met := map[string]bool{}
	for _, w := range p.Witnesses {
		met[w.name] = signed(w)
	}
	for _, g := range p.groups {
		var n uint
		for _, member := range g.Members {
			if met[member] {
				n++
			}
		}
		met[g.Name] = n >= g.Threshold
	}
	return met[p.quorum]
}

// Rule says the quorum in words, like "2 of (a.example, b.example, 1 of (c.example/1, c.example/2))".
func (p *Policy) Rule() string {
	words := map[string]string{}
	for _, w := range p.Witnesses {
		words[w.name] = w.Key.Key().Name
	}
	for _, g := range p.groups {
		members := make([]string, len(g.Members))
		for i, member := range g.Members {
			members[i] = words[member]
		}
		words[g.Name] = fmt.Sprintf("%d of (%s)", g.Threshold, strings.Join(members, ", "))
	}
	return words[p.quorum]
}

// Tally says which witnesses have cosigned a head.
type Tally struct {
	Head checkpoint.Checkpoint
	// Signed are the names of their keys, in the order of the policy.
	Signed []string
	// Of is the number of witnesses in the policy.
	Of int
	// Final says that those who signed are a quorum.
	Final bool
	// NewestAt is the latest Unix time at or after which a quorum signed, or 0.
	NewestAt uint64
}

// String says who signed, like "2 of 3 outside witnesses (a.example, b.example)".
func (t *Tally) String() string {
	s := fmt.Sprintf("%d of %d outside witnesses", len(t.Signed), t.Of)
	if len(t.Signed) > 0 {
		s += " (" + strings.Join(t.Signed, ", ") + ")"
	}
	return s
}

// Count verifies a note by the log's keys and counts its cosignatures. Errors are those of checkpoint.Verify, so one
// forged line of a known witness refuses the whole note.
func (p *Policy) Count(note []byte, log []*checkpoint.Verifier) (*Tally, error) {
	v, err := checkpoint.Verify(note, log, p.Keys())
	if err != nil {
		return nil, err
	}
	var since uint64
	signed := func(w Witness) bool {
		return slices.ContainsFunc(v.Cosignatures, func(s checkpoint.Signed) bool { return s.Key.Equal(w.Key.Key()) && s.Timestamp >= since })
	}
	t := &Tally{Head: v.Checkpoint, Of: len(p.Witnesses), Final: p.Met(signed)}
	for _, w := range p.Witnesses {
		if signed(w) {
			t.Signed = append(t.Signed, w.Key.Key().Name)
		}
	}
	for _, s := range v.Cosignatures {
		if since = s.Timestamp; p.Met(signed) {
			t.NewestAt = max(t.NewestAt, since)
		}
	}
	return t, nil
}
