package root

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Limits on the number of witnesses. Only a pilot has fewer: see [Root.IsPilot].
const (
	MinWitnesses = 4  // with fewer, one corrupt witness could decide
	MaxWitnesses = 14 // a note has room for 16 lines, and its log takes two

	maxName = 100 // characters
	maxURL  = 200
)

const (
	// MaxHeads is how many heads a version can name.
	MaxHeads = 1000
	// MaxHeadSize is the largest size of a named head. A browser can't read a file with a larger number.
	MaxHeadSize = canonical.MaxInteger
)

// Terms is what an alliance adds to root metadata.
type Terms struct {
	// Alliance is the origin of the first registry. It names the alliance in acts and never changes.
	Alliance string `json:"alliance"`
	// Previous is the fingerprint of the preceding version, which can therefore be fetched from an untrusted source.
	// Version 1 has none.
	Previous    []byte      `json:"previous,omitempty"`
	Name        string      `json:"name"`
	Registry    Registry    `json:"registry"`
	Secretariat Secretariat `json:"secretariat"`
	// Quorum is how many witnesses make a head final: Quorum(len(Witnesses)).
	Quorum    int     `json:"quorum"`
	Witnesses []Party `json:"witnesses"`
	// WitnessesSince is the version that brought these witnesses.
	WitnessesSince int64 `json:"witnesses_since"`
	// Grown is the version that made a pilot this alliance, and Sealed the time at which the pilot
	// ended. That version and all later ones have both, so programs that know no crossing refuse them.
	Grown  int64  `json:"grown,omitempty"`
	Sealed string `json:"sealed,omitempty"`
	// Heads are the starting points for new witnesses, for logs whose old witnesses can no longer be asked.
	Heads []Head `json:"heads,omitempty"`
	// Rules is a new rule book. Only the version that brings it has this field.
	Rules *Rules `json:"rules,omitempty"`
}

// Rules names a rule book. Package rulebook reads it; a faulty one stops no log.
type Rules struct {
	// From is when the book starts, but not sooner than 30 days after the registry logged this version.
	From string `json:"from"`
	// Book is its hash, and Changes says how it differs from the shipped one.
	Book    []byte `json:"book"`
	Changes []byte `json:"changes"`
}

func (r *Rules) check() error {
	if r == nil {
		return nil
	}
	if _, err := declaration.ParseTime(r.From); err != nil || len(r.Book) != sha256.Size || len(r.Changes) == 0 {
		return errors.New("rules must have a time, a hash of 32 bytes, and changes")
	}
	return nil
}

// Registry holds the registry's location and keys.
type Registry struct {
	Origin   string   `json:"origin"`
	URL      string   `json:"url"`
	Operator string   `json:"operator"` // member id of who runs it
	VKeys    []string `json:"vkeys"`
}

// Secretariat has the keys that admit members.
type Secretariat struct {
	Keys      [][]byte `json:"keys"`
	Threshold int      `json:"threshold"`
}

// Party is a witness as the file names it.
type Party struct {
	Member   string `json:"member"`
	Operator string `json:"operator"`
	Name     string `json:"name"`
	Witness  string `json:"witness"` // vkey
	Mirror   string `json:"mirror"`  // vkey
	URL      string `json:"url"`     // of its node, as in "https://log.tsukuba.example"
}

// Witness is a Party with parsed keys.
type Witness struct {
	Party
	Key, MirrorKey *checkpoint.Verifier
}

// Head names a head of a log.
type Head struct {
	Origin string `json:"origin"`
	Size   int64  `json:"size"`
	Root   []byte `json:"root"`
}

// HeadAt returns the head of a log with a size and a root. New refuses a size above MaxHeadSize.
func HeadAt(origin string, size uint64, hash [sha256.Size]byte) Head {
	return Head{Origin: origin, Size: int64(min(size, MaxHeadSize+1)), Root: hash[:]}
}

// SortWitnesses puts witnesses into the order of the file.
func SortWitnesses(witnesses []Party) {
	slices.SortFunc(witnesses, func(a, b Party) int { return strings.Compare(a.Member, b.Member) })
}

// SortHeads puts heads into the order of the file.
func SortHeads(heads []Head) {
	slices.SortFunc(heads, func(a, b Head) int { return strings.Compare(a.Origin, b.Origin) })
}

// Checkpoint converts the head to a checkpoint.
func (h *Head) Checkpoint() checkpoint.Checkpoint {
	return checkpoint.Checkpoint{Origin: h.Origin, Size: uint64(h.Size), Root: [sha256.Size]byte(h.Root)} //nolint:gosec // not negative
}

// Quorum returns how many of n witnesses make a head final. Any two quorums share more witnesses than may be corrupt.
func Quorum(n int) int { return 2*n/3 + 1 }

// HeadOf returns the head from which new witnesses of a log start, or nil if they must ask the old witnesses.
func (r *Root) HeadOf(origin string) *Head {
	i, found := slices.BinarySearchFunc(r.Terms.Heads, origin, func(h Head, origin string) int { return strings.Compare(h.Origin, origin) })
	if !found {
		return nil
	}
	return &r.Terms.Heads[i]
}

// Witness returns a member's witness, or nil if the member is not a witness.
func (r *Root) Witness(member string) *Witness {
	for i := range r.Witnesses {
		if r.Witnesses[i].Member == member {
			return &r.Witnesses[i]
		}
	}
	return nil
}

func (r *Root) checkTerms() error {
	t := &r.Terms
	if err := declaration.CheckOrigin(t.Alliance); err != nil {
		return fmt.Errorf("alliance: %w", err)
	}
	if n := len(t.Previous); r.Version == 1 && n != 0 || r.Version > 1 && n != sha256.Size {
		return errors.New("previous must be the fingerprint of the version before, and not be there in version 1")
	}
	if err := cmp.Or(checkName(t.Name), t.Rules.check()); err != nil {
		return err
	}
	used := map[string]string{}
	for _, k := range r.Keys {
		used[string(k)] = "a root key"
	}
	for _, check := range []func(used map[string]string) error{r.checkRegistry, r.checkSecretariat, r.checkWitnesses} {
		if err := check(used); err != nil {
			return err
		}
	}
	if t.WitnessesSince < 1 || t.WitnessesSince > r.Version {
		return errors.New("witnesses_since must be this version or an earlier one")
	}
	if n := len(t.Heads); n > 0 && t.WitnessesSince != r.Version || n > MaxHeads {
		return fmt.Errorf("heads has %d heads; only a version with new witnesses has any, at most %d", n, MaxHeads)
	}
	for i := range t.Heads {
		if err := t.Heads[i].check(); err != nil {
			return fmt.Errorf("heads[%d]: %w", i, err)
		}
		if i > 0 && t.Heads[i-1].Origin >= t.Heads[i].Origin {
			return errors.New("heads must be distinct and in ascending order of origins")
		}
	}
	return r.checkGrown()
}

// claim records a key's purpose and rejects a second use.
func claim(used map[string]string, key []byte, what string) error {
	if other, ok := used[string(key)]; ok {
		return fmt.Errorf("%s is %s too", what, other)
	}
	used[string(key)] = what
	return nil
}

func (r *Root) checkRegistry(used map[string]string) error {
	reg := &r.Terms.Registry
	if err := declaration.CheckOrigin(reg.Origin); err != nil {
		return fmt.Errorf("registry.origin: %w", err)
	}
	if !declaration.IsRegistry(reg.Origin) {
		return fmt.Errorf("registry.origin is %s, want one that ends in /registry/log", reg.Origin)
	}
	if err := declaration.CheckMemberID(reg.Operator); err != nil {
		return fmt.Errorf("registry.operator: %w", err)
	}
	if err := checkURL(reg.URL); err != nil {
		return fmt.Errorf("registry.url: %w", err)
	}
	if len(reg.VKeys) != len(r.Log) {
		return errors.New("registry.vkeys must be two: Ed25519, ML-DSA-44")
	}
	for i, typ := range []checkpoint.KeyType{checkpoint.TypeEd25519, checkpoint.TypeMLDSA44} {
		k, err := checkpoint.ParseVKey(reg.VKeys[i])
		if err != nil {
			return fmt.Errorf("registry.vkeys[%d]: %w", i, err)
		}
		if k.Type != typ || k.Name != reg.Origin {
			return fmt.Errorf("registry.vkeys[%d] is %v, want the type %v and the name %q", i, k, typ, reg.Origin)
		}
		if err := claim(used, k.Key, fmt.Sprintf("registry.vkeys[%d]", i)); err != nil {
			return err
		}
		r.Log[i] = k
	}
	if r.Version == 1 && reg.Origin != r.Terms.Alliance {
		return errors.New("version 1 names the first registry: alliance must be its origin")
	}
	return nil
}

func (r *Root) checkSecretariat(used map[string]string) error {
	s := &r.Terms.Secretariat
	if len(s.Keys) > MaxKeys || s.Threshold < MinKeys || s.Threshold > len(s.Keys) {
		return fmt.Errorf("secretariat.threshold is %d of %d keys, want at least %d and no more than there are, and at most %d keys", s.Threshold, len(s.Keys), MinKeys, MaxKeys)
	}
	for i, k := range s.Keys {
		if err := checkpoint.CheckEd25519Key(k); err != nil {
			return fmt.Errorf("secretariat.keys[%d]: %w", i, err)
		}
		if i > 0 && bytes.Compare(s.Keys[i-1], k) >= 0 {
			return errors.New("secretariat.keys must be distinct and in ascending order")
		}
		if err := claim(used, k, fmt.Sprintf("secretariat.keys[%d]", i)); err != nil {
			return err
		}
	}
	return nil
}

func (r *Root) checkWitnesses(used map[string]string) error {
	t := &r.Terms
	if n := len(t.Witnesses); n < MinWitnesses && !r.IsPilot() || n > MaxWitnesses || t.Quorum != Quorum(n) {
		return fmt.Errorf("%d witnesses and a quorum of %d, want %d to %d witnesses and a quorum of more than two thirds of them, here %d", n, t.Quorum, MinWitnesses, MaxWitnesses, Quorum(n))
	}
	operators := map[string]bool{}
	for i, p := range t.Witnesses {
		w, err := p.read(used)
		if err != nil {
			return fmt.Errorf("witnesses[%d]: %w", i, err)
		}
		if i > 0 && t.Witnesses[i-1].Member >= p.Member {
			return errors.New("witnesses must be distinct and in ascending order of members")
		}
		if operators[p.Operator] {
			return fmt.Errorf("two witnesses are run by %s", p.Operator)
		}
		operators[p.Operator] = true
		r.Witnesses = append(r.Witnesses, w)
	}
	return nil
}

func (p Party) read(used map[string]string) (Witness, error) {
	w := Witness{Party: p}
	if err := declaration.CheckMemberID(p.Member); err != nil {
		return w, fmt.Errorf("member: %w", err)
	}
	if err := declaration.CheckMemberID(p.Operator); err != nil {
		return w, fmt.Errorf("operator: %w", err)
	}
	if err := checkName(p.Name); err != nil {
		return w, err
	}
	if err := checkURL(p.URL); err != nil {
		return w, fmt.Errorf("url: %w", err)
	}
	for _, k := range []struct {
		field, text string
		into        **checkpoint.Verifier
	}{{"witness", p.Witness, &w.Key}, {"mirror", p.Mirror, &w.MirrorKey}} {
		v, err := checkpoint.ParseVerifier(k.text)
		if err != nil {
			return w, fmt.Errorf("%s: %w", k.field, err)
		}
		if v.Key().Type != checkpoint.TypeEd25519Cosignature {
			return w, fmt.Errorf("%s: %v is not a cosigning key", k.field, v.Key())
		}
		if err := claim(used, v.Key().Key, fmt.Sprintf("the %s key of %s", k.field, p.Member)); err != nil {
			return w, err
		}
		// A key must not be named like a log, and its name must hide nothing on a root holder's terminal.
		if name := v.Key().Name; !strings.HasSuffix(name, "/"+k.field) || strings.ContainsFunc(name, func(r rune) bool { return r > '~' }) {
			return w, fmt.Errorf("%s: its name is %+q, want a host in ASCII and /%[1]s", k.field, name)
		}
		// A signature line names its key by name and 32 bits, so twins would make every note unverifiable.
		if err := claim(used, fmt.Appendf(nil, "%s+%08x", v.Key().Name, v.Key().ID()), fmt.Sprintf("the name and id of the %s key of %s", k.field, p.Member)); err != nil {
			return w, err
		}
		*k.into = v
	}
	return w, nil
}

func (h *Head) check() error {
	if h.Size < 0 || h.Size > MaxHeadSize || len(h.Root) != sha256.Size {
		return errors.New("a head has a size below 2^53 and a root of 32 bytes")
	}
	return declaration.CheckOrigin(h.Origin)
}

// checkName rejects control characters and bidirectional overrides, which can disguise text (T-04).
func checkName(name string) error {
	hidden := func(c rune) bool { return !unicode.IsGraphic(c) || unicode.Is(unicode.Bidi_Control, c) }
	if n := utf8.RuneCountInString(name); n < 1 || n > maxName || strings.ContainsFunc(name, hidden) {
		return fmt.Errorf("name must have 1 to %d characters and no controls", maxName)
	}
	return nil
}

func checkURL(url string) error {
	if !strings.HasPrefix(url, "https://") && !strings.HasPrefix(url, "http://") || len(url) > maxURL || strings.HasSuffix(url, "/") ||
		strings.ContainsFunc(url, func(r rune) bool { return r <= ' ' || r > '~' || r == '?' || r == '#' }) {
		return fmt.Errorf("want an address like https://log.tsukuba.example, at most %d bytes", maxURL)
	}
	return nil
}
