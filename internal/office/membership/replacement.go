package membership

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office"
)

// Replacement is all that is signed when one partner takes another's place as a member, a witness and
// the holder of a root key. Propose makes one. The registry enters its parts in the order of the fields.
type Replacement struct {
	// Admit is nil if the newcomer is a member already.
	Admit *Paper
	Root  *root.Root
	// Remove is nil if the former partner is no member.
	Remove *Paper
}

// replacementFile is JSON with the texts of the files.
type replacementFile struct {
	Version int    `json:"cityproof_replacement"`
	Admit   string `json:"admit,omitempty"`
	Root    string `json:"root"`
	Remove  string `json:"remove,omitempty"`
}

// IsReplacement reports whether a file begins like a replacement.
func IsReplacement(file []byte) bool {
	return bytes.HasPrefix(file, []byte(`{"cityproof_replacement":`))
}

// standIn signs an act that no holder has signed yet, because an envelope needs some signature.
// The first holder's takes its place.
func standIn() ed25519.PrivateKey { return ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)) }

// Format returns the replacement's file.
func (r *Replacement) Format() ([]byte, error) {
	version, err := r.Root.Format()
	if err != nil {
		return nil, err
	}
	file := replacementFile{Version: 1, Root: string(version)}
	if r.Admit != nil {
		file.Admit = string(r.Admit.Signed.Format())
	}
	if r.Remove != nil {
		file.Remove = string(r.Remove.Signed.Format())
	}
	return json.Marshal(file)
}

// ParseReplacement reads the form of a replacement. Swap checks that its parts belong together.
func ParseReplacement(text []byte) (*Replacement, error) {
	var file replacementFile
	if err := json.Unmarshal(text, &file); err != nil || file.Version != 1 {
		return nil, errors.Join(errors.New("it is damaged, or needs a newer program"), err)
	}
	v, err := root.Parse([]byte(file.Root))
	if err != nil {
		return nil, err
	}
	r := &Replacement{Root: v}
	if r.Admit, err = parsePart(file.Admit, act.Admit, v); err != nil {
		return nil, err
	}
	r.Remove, err = parsePart(file.Remove, act.Remove, v)
	return r, err
}

func parsePart(text string, kind act.Kind, v *root.Root) (*Paper, error) {
	if text == "" {
		return nil, nil
	}
	signed, err := act.Parse([]byte(text))
	if err != nil {
		return nil, err
	}
	if signed.Kind() != kind || signed.Message.GetAlliance() != v.Terms.Alliance {
		return nil, fmt.Errorf("its act about %s is no %s in this alliance", signed.Member.ID(), act.Word(kind))
	}
	return &Paper{What: signed.Message, Signed: signed}, nil
}

// Swap is who goes and who comes in a replacement.
type Swap struct {
	Old, New       string
	OldKey, NewKey ed25519.PublicKey
}

// Swap compares the replacement with the version before. It refuses one that changes more than one
// witness or root key, or whose acts are about others than those two partners.
func (r *Replacement) Swap(prev *root.Root) (Swap, error) {
	gone, come := witnessesOnlyIn(prev, r.Root), witnessesOnlyIn(r.Root, prev)
	goneKeys, comeKeys := keysOnlyIn(prev, r.Root), keysOnlyIn(r.Root, prev)
	if len(gone) != 1 || len(come) != 1 || len(goneKeys) != 1 || len(comeKeys) != 1 || gone[0].Member == come[0].Member {
		return Swap{}, errors.New("it does not put one witness and one root key in the place of one other")
	}
	s := Swap{Old: gone[0].Member, New: come[0].Member, OldKey: goneKeys[0], NewKey: comeKeys[0]}
	if r.Remove != nil && r.Remove.Signed.Member.ID() != s.Old {
		return s, fmt.Errorf("it removes %s, and the witness that goes is %s", r.Remove.Signed.Member.ID(), s.Old)
	}
	if r.Admit == nil {
		return s, nil
	}
	if PartyOf(r.Admit.Signed.Member) != come[0] {
		return s, fmt.Errorf("it admits %s, which is not the new witness with its keys and address", r.Admit.Signed.Member.ID())
	}
	if carried := RootKeyOf(r.Admit.What); carried != nil && !carried.Equal(s.NewKey) {
		return s, fmt.Errorf("its new root key is not the one in the request of %s", s.New)
	}
	return s, nil
}

func witnessesOnlyIn(v, other *root.Root) []root.Party {
	return slices.DeleteFunc(slices.Clone(v.Terms.Witnesses), func(w root.Party) bool { return slices.Contains(other.Terms.Witnesses, w) })
}

func keysOnlyIn(v, other *root.Root) []ed25519.PublicKey {
	return slices.DeleteFunc(slices.Clone(v.Keys), func(key ed25519.PublicKey) bool { return HasRootKey(other, key) })
}

// HasRootKey reports whether a version of root.json has a root key.
func HasRootKey(v *root.Root, key ed25519.PublicKey) bool {
	return slices.ContainsFunc(v.Keys, func(k ed25519.PublicKey) bool { return k.Equal(key) })
}

// Sign signs the parts that a key decides: the admission with one of the secretariat's, and the rest
// with a root key. prev is the version before.
func (r *Replacement) Sign(prev *root.Root, key *signingkey.Key) error {
	signer := Signers([]*signingkey.Key{key})
	if slices.ContainsFunc(prev.Terms.Secretariat.Keys, func(k []byte) bool { return bytes.Equal(k, key.Public()) }) {
		if r.Admit == nil {
			return errors.New("the newcomer is a member already, so the secretariat has nothing to sign")
		}
		return r.Admit.Sign(signer)
	}
	v, err := r.Root.Sign(prev, key.Signer())
	if err != nil {
		return err
	}
	r.Root = v
	if r.Remove == nil || !HasRootKey(v, key.Public()) { // The removal is entered under the new version.
		return nil
	}
	if r.Remove.Signed.SignedBy(standIn().Public().(ed25519.PublicKey)) {
		r.Remove.Signed = nil
	}
	return r.Remove.Sign(signer)
}

// Missing returns how many more root holders and keys of the secretariat must sign.
func (r *Replacement) Missing(prev *root.Root) (holders, secretariat int) {
	for _, by := range []*root.Root{prev, nil} {
		have, want := r.Root.Signed(by)
		holders = max(holders, want-have)
	}
	if r.Admit == nil {
		return holders, 0
	}
	secretariat = prev.Terms.Secretariat.Threshold
	for _, key := range prev.Terms.Secretariat.Keys {
		if r.Admit.Signed.SignedBy(key) {
			secretariat--
		}
	}
	return holders, max(secretariat, 0)
}

// Fingerprint covers all that is signed, and does not change as people sign.
func (r *Replacement) Fingerprint() root.Hash {
	all := slices.Clone(r.Root.ID[:])
	for _, p := range []*Paper{r.Admit, r.Remove} {
		if p != nil {
			hash := p.Signed.Hash()
			all = append(all, hash[:]...)
		}
	}
	return sha256.Sum256(all)
}

// VersionBefore returns the version that the replacement changes. It refuses one that another version has overtaken.
func (r *Replacement) VersionBefore(in *remote.Registry) (*root.Root, error) {
	all := in.Roots()
	i := slices.IndexFunc(all, r.Root.Follows)
	if i < 0 {
		return nil, errors.New("it follows no version of root.json that this registry has")
	}
	later := append(slices.Clone(all[i+1:]), in.Newest)
	if later[0].Version == r.Root.Version && !later[0].Same(r.Root) {
		return nil, fmt.Errorf("another version %d of root.json has been signed meanwhile", r.Root.Version)
	}
	return all[i], nil
}

// Unentered returns the files that the registry lacks, and nil for the others. It tries them in a copy
// of the roster, so that no part is entered if a later one would be refused.
func (r *Replacement) Unentered(in *roster.Roster) (admit, version, remove []byte, err error) {
	if r.Admit != nil && in.Member(r.Admit.Signed.Member.ID()) == nil {
		admit = r.Admit.Signed.Format()
	}
	if in.Root().Version < r.Root.Version {
		if version, err = r.Root.Format(); err != nil {
			return nil, nil, nil, err
		}
	}
	if r.Remove != nil {
		if old := in.Member(r.Remove.Signed.Member.ID()); old != nil && !old.Left {
			remove = r.Remove.Signed.Format()
		}
	}
	after := in.Clone()
	for _, file := range [][]byte{admit, version, remove} {
		if file == nil {
			continue
		}
		missing, err := Try(after, file)
		if missing != nil {
			err = office.Refusal.Of(missing, "nothing was entered")
		}
		if err != nil {
			return nil, nil, nil, err
		}
	}
	return admit, version, remove, nil
}
