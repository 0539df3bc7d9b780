package root

import (
	"crypto"
	"crypto/ed25519"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Draft is the content of a new version.
type Draft struct {
	Version   int64
	Expires   time.Time
	Keys      []ed25519.PublicKey
	Threshold int
	Terms     Terms
}

// New makes an unsigned version. It refuses what Parse would.
func New(d Draft) (*Root, error) {
	s := tufSigned{
		Type: "root", SpecVersion: specVersion, Version: d.Version, Expires: d.Expires.UTC().Truncate(time.Second),
		Terms: d.Terms, Keys: map[string]tufKey{},
	}
	for _, k := range d.Keys {
		s.Keys[keyID(k)] = newTUFKey(k)
	}
	s.Roles.Root.KeyIDs, s.Roles.Root.Threshold = slices.Sorted(maps.Keys(s.Keys)), d.Threshold
	b, err := json.Marshal(tufFile{Signatures: []tufSignature{}, Signed: s})
	if err != nil {
		return nil, fmt.Errorf("making root metadata: %w", err)
	}
	return Parse(b)
}

// Sign returns the version with one more signature, which replaces an earlier one by the same key. Holders sign one after
// another, on files, offline. prev is the version before, or nil; a key of neither is refused.
func (r *Root) Sign(prev *Root, signer crypto.Signer) (*Root, error) {
	pub, ok := signer.Public().(ed25519.PublicKey)
	if !ok {
		return nil, errors.New("signing root metadata: the key is not Ed25519")
	}
	if !r.has(pub) && (prev == nil || !prev.has(pub)) {
		return nil, errors.New("signing root metadata: the key is no root key of this version, nor of the one before")
	}
	sig, err := signer.Sign(nil, r.payload, crypto.Hash(0))
	if err != nil {
		return nil, fmt.Errorf("signing root metadata: %w", err)
	}
	if !checkpoint.VerifyEd25519(pub, r.payload, sig) {
		return nil, errors.New("signing root metadata: the key made a bad signature")
	}
	id := keyID(pub)
	sigs := slices.DeleteFunc(slices.Clone(r.file.Signatures), func(s tufSignature) bool { return s.KeyID == id })
	sigs = append(sigs, tufSignature{KeyID: id, Sig: hex.EncodeToString(sig)})
	slices.SortFunc(sigs, func(a, b tufSignature) int { return strings.Compare(a.KeyID, b.KeyID) })
	signed := *r
	signed.file.Signatures = sigs
	return &signed, nil
}

func (r *Root) has(pub ed25519.PublicKey) bool {
	return slices.ContainsFunc(r.Keys, func(k ed25519.PublicKey) bool { return k.Equal(pub) })
}

// signedBy reports whether the file has a valid signature by the key.
func (r *Root) signedBy(pub ed25519.PublicKey) bool {
	id := keyID(pub)
	for _, s := range r.file.Signatures {
		if s.KeyID == id {
			sig, err := hex.DecodeString(s.Sig)
			return err == nil && checkpoint.VerifyEd25519(pub, r.payload, sig)
		}
	}
	return false
}
