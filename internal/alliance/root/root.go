package root

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/secure-systems-lab/go-securesystemslib/cjson"
	"github.com/theupdateframework/go-tuf/v2/metadata"

	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Limits of root metadata.
const (
	MaxFile = 256 << 10 // bytes
	MaxKeys = 16        // of the root holders, and of the secretariat
	MinKeys = 2         // of a threshold: one key alone must never decide
)

// ErrNotSigned is wrapped by errors about too few or wrong signatures.
var ErrNotSigned = errors.New("root metadata is not signed as it must be")

// Hash is SHA-256 of the signed part of a version. People compare it as a fingerprint.
type Hash [sha256.Size]byte

func (h Hash) String() string { return hex.EncodeToString(h[:]) }

// Root is one version whose form was checked.
type Root struct {
	Version int64 // 1, 2, 3 …
	Expires time.Time
	ID      Hash
	// Keys are the root keys; Threshold of them must sign.
	Keys      []ed25519.PublicKey
	Threshold int
	// Terms is the field "cityproof".
	Terms Terms
	// Log are the registry's keys: Ed25519, then ML-DSA-44.
	Log [2]checkpoint.VKey
	// Witnesses are those of Terms, in its order.
	Witnesses []Witness

	meta *metadata.Metadata[metadata.RootType]
}

// field is the name of Terms in the metadata.
const field = "cityproof"

// Parse reads root metadata: its form, not its signatures. It accepts exactly what Format writes.
func Parse(b []byte) (*Root, error) {
	r, err := parse(b)
	if err != nil {
		return nil, fmt.Errorf("reading root metadata: %w", err)
	}
	return r, nil
}

func parse(b []byte) (*Root, error) {
	if len(b) > MaxFile {
		return nil, fmt.Errorf("%d bytes, more than %d", len(b), MaxFile)
	}
	meta, err := (&metadata.Metadata[metadata.RootType]{}).FromBytes(b)
	if err != nil {
		return nil, err
	}
	r, err := fromMetadata(meta)
	if err != nil {
		return nil, err
	}
	again, err := r.Format()
	if err != nil {
		return nil, err
	}
	if !bytes.Equal(again, b) {
		return nil, errors.New("it is not written as it must be: a key twice, space, another order, or something unknown")
	}
	return r, nil
}

// fromMetadata checks the form of metadata and reads what this package adds.
func fromMetadata(meta *metadata.Metadata[metadata.RootType]) (*Root, error) {
	s := &meta.Signed
	r := &Root{Version: s.Version, Expires: s.Expires, meta: meta}
	if s.Version < 1 || s.SpecVersion != metadata.SPECIFICATION_VERSION || s.ConsistentSnapshot || len(meta.UnrecognizedFields) > 0 {
		return nil, fmt.Errorf("want a version from 1, spec_version %q, consistent_snapshot false and nothing else", metadata.SPECIFICATION_VERSION)
	}
	if !s.Expires.Equal(s.Expires.UTC().Truncate(time.Second)) {
		return nil, errors.New("expires must be in whole seconds")
	}
	if err := r.readKeys(); err != nil {
		return nil, err
	}
	if err := r.readTerms(); err != nil {
		return nil, fmt.Errorf("%s: %w", field, err)
	}
	payload, err := cjson.EncodeCanonical(s)
	if err != nil {
		return nil, err
	}
	r.ID = sha256.Sum256(payload)
	return r, nil
}

// readKeys takes the keys of the role: each Ed25519, in use, and there once.
func (r *Root) readKeys() error {
	s := &r.meta.Signed
	role := s.Roles[metadata.ROOT]
	if len(s.Roles) != 1 || role == nil || len(role.UnrecognizedFields) > 0 {
		return errors.New("want the role root and no other")
	}
	if len(role.KeyIDs) != len(s.Keys) || len(s.Keys) > MaxKeys {
		return fmt.Errorf("the role has %d keys of %d, want all of them, at most %d", len(role.KeyIDs), len(s.Keys), MaxKeys)
	}
	if role.Threshold < MinKeys || role.Threshold > len(s.Keys) {
		return fmt.Errorf("a threshold of %d of %d keys, want at least %d and no more than there are", role.Threshold, len(s.Keys), MinKeys)
	}
	if !slices.IsSorted(role.KeyIDs) {
		return errors.New("keyids must be in ascending order")
	}
	r.Threshold = role.Threshold
	for i, id := range role.KeyIDs {
		key := s.Keys[id]
		if key == nil || i > 0 && role.KeyIDs[i-1] == id {
			return fmt.Errorf("key %q is not listed, or twice", id)
		}
		raw, err := hex.DecodeString(key.Value.PublicKey)
		if err != nil || key.Type != metadata.KeyTypeEd25519 || key.Scheme != metadata.KeySchemeEd25519 ||
			hex.EncodeToString(raw) != key.Value.PublicKey || len(key.UnrecognizedFields)+len(key.Value.UnrecognizedFields) > 0 {
			return fmt.Errorf("key %q is not an Ed25519 key in lower-case hexadecimal", id)
		}
		if err := checkpoint.CheckEd25519Key(raw); err != nil {
			return fmt.Errorf("key %q: %w", id, err)
		}
		if own, err := key.ID(); err != nil || own != id {
			return fmt.Errorf("key %q is listed under an id that is not its own", id)
		}
		r.Keys = append(r.Keys, raw)
	}
	return nil
}

func (r *Root) readTerms() error {
	fields := r.meta.Signed.UnrecognizedFields
	if len(fields) != 1 || fields[field] == nil {
		return errors.New("want exactly one custom field")
	}
	b, err := json.Marshal(fields[field])
	if err != nil {
		return err
	}
	d := json.NewDecoder(bytes.NewReader(b))
	d.DisallowUnknownFields()
	if err := d.Decode(&r.Terms); err != nil {
		return err
	}
	// Format uses Terms. What JSON reads leniently (nulls, other cases of a name) would not come back.
	fields[field] = r.Terms
	return r.checkTerms()
}

// Format writes the file: JSON without space, signatures in ascending order of key ids.
func (r *Root) Format() ([]byte, error) {
	sigs := slices.Clone(r.meta.Signatures)
	slices.SortFunc(sigs, func(a, b metadata.Signature) int { return strings.Compare(a.KeyID, b.KeyID) })
	return json.Marshal(map[string]any{"signed": r.meta.Signed, "signatures": sigs})
}
