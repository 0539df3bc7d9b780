package act

import (
	"crypto"
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// PayloadType is the DSSE payload type of an act.
const PayloadType = "application/vnd.cityproof.act.v1+json"

// Limits of an act.
const (
	maxReason  = 2000 // bytes
	maxSettled = 64
)

// Kind says what an act does.
type Kind = registryv1.ActKind

// The kinds of acts.
const (
	Admit   = registryv1.ActKind_ACT_KIND_ADMIT
	Change  = registryv1.ActKind_ACT_KIND_CHANGE
	Leave   = registryv1.ActKind_ACT_KIND_LEAVE
	Remove  = registryv1.ActKind_ACT_KIND_REMOVE
	Restore = registryv1.ActKind_ACT_KIND_RESTORE
	Move    = registryv1.ActKind_ACT_KIND_MOVE
)

// Hash is the SHA-256 of an act's payload. It doesn't depend on who has signed so far.
type Hash [sha256.Size]byte

// Act is an act whose form was checked. Nothing in it is verified.
type Act struct {
	Envelope *declaration.Envelope
	Message  *registryv1.Act
	// Member is the entry as it is after the act.
	Member *Member
	// Previous is the hash of the last signed act about the member; zero in the first.
	Previous Hash
}

// ErrNotSigned is wrapped by errors about required signatures that are missing.
var ErrNotSigned = errors.New("the act lacks a required signature")

// Parse reads an act: its form, not its signatures.
func Parse(b []byte) (*Act, error) {
	e, err := declaration.ParseEnvelope(b)
	if err != nil {
		return nil, fmt.Errorf("reading act: %w", err)
	}
	if e.PayloadType != PayloadType {
		return nil, fmt.Errorf("reading act: payload type %s, want %s; a later one needs a newer version of this program", canonical.Quote(e.PayloadType), PayloadType)
	}
	m := &registryv1.Act{}
	if err := codecs().act.Unmarshal(e.Payload, m); err != nil {
		return nil, fmt.Errorf("reading act: %w", err)
	}
	a := &Act{Envelope: e, Message: m}
	if err := a.check(); err != nil {
		return nil, fmt.Errorf("reading act: %w", err)
	}
	return a, nil
}

// New returns an unsigned act. entry is the member's entry after the act.
func New(kind Kind, alliance string, entry *registryv1.Member, now time.Time) *registryv1.Act {
	return &registryv1.Act{Alliance: &alliance, Kind: kind.Enum(), Member: entry, DeclaredAt: new(now.UTC().Format("2006-01-02T15:04:05Z"))}
}

// Sign builds an act and signs it with each key. It takes 1 to 32 distinct Ed25519 keys.
func Sign(m *registryv1.Act, signers ...crypto.Signer) (*Act, error) {
	payload, err := codecs().act.Marshal(m)
	if err != nil {
		return nil, fmt.Errorf("signing act: %w", err)
	}
	e, err := declaration.Sign(PayloadType, payload, signers...)
	if err != nil {
		return nil, fmt.Errorf("signing act: %w", err)
	}
	return Parse(e.Format())
}

// Countersign returns the act with the signatures of more keys.
func (a *Act) Countersign(signers ...crypto.Signer) (*Act, error) {
	e, err := a.Envelope.Countersign(signers...)
	if err != nil {
		return nil, err
	}
	return Parse(e.Format())
}

// Format returns the file.
func (a *Act) Format() []byte { return a.Envelope.Format() }

// Hash names the act: the next one about the same member repeats it.
func (a *Act) Hash() Hash { return sha256.Sum256(a.Envelope.Payload) }

// Kind says what the act does.
func (a *Act) Kind() Kind { return a.Message.GetKind() }

// Word returns the name that people type for a kind: "admit", "change".
func Word(k Kind) string {
	return strings.ToLower(strings.TrimPrefix(k.String(), "ACT_KIND_"))
}

// SignedBy reports whether a key is among the signers. It does not verify the signature.
func (a *Act) SignedBy(key ed25519.PublicKey) bool {
	id := declaration.KeyIDOf(key)
	return slices.ContainsFunc(a.Envelope.Signatures, func(s declaration.Signature) bool { return s.KeyID == id })
}

// Verify checks that every signature is valid and made by one of the given keys. Any other signature makes the act
// invalid, so that a stranger can't turn one act into several files.
func (a *Act) Verify(keys ...ed25519.PublicKey) error {
	err := a.Envelope.Verify(func(id declaration.KeyID) (ed25519.PublicKey, bool) {
		for _, k := range keys {
			if declaration.KeyIDOf(k) == id {
				return k, true
			}
		}
		return nil, false
	})
	if err != nil {
		return fmt.Errorf("%w: %w", ErrNotSigned, err)
	}
	return nil
}

// VerifyPossession checks that every key in the entry that is not in old has signed. Ed25519 keys sign the act itself,
// and log keys sign a checkpoint. old is nil for a new member.
func (a *Act) VerifyPossession(old *Member) error {
	logs := false
	for _, k := range a.Member.NewKeys(old) {
		logs = logs || k.Role == RoleLog
		if k.Ed25519() && !a.SignedBy(k.Raw) {
			return fmt.Errorf("%w: the new %s key with the id %s did not sign", ErrNotSigned, k.Role, declaration.KeyIDOf(k.Raw))
		}
	}
	if !logs {
		return nil
	}
	if _, err := a.Member.VerifyLogNote(a.Message.GetCheckpoint()); err != nil {
		return fmt.Errorf("%w: the log's checkpoint in it: %w", ErrNotSigned, err)
	}
	return nil
}

func (a *Act) check() error {
	m := a.Message
	if err := declaration.CheckOrigin(m.GetAlliance()); err != nil {
		return fmt.Errorf("alliance: %w", err)
	}
	if m.Previous != nil {
		if len(m.GetPrevious()) != sha256.Size {
			return fmt.Errorf("previous must have %d bytes", sha256.Size)
		}
		a.Previous = Hash(m.GetPrevious())
	}
	if (a.Previous == Hash{}) != (m.GetKind() == Admit) || m.Previous != nil && a.Previous == (Hash{}) {
		return errors.New("every act but ADMIT names the one before it in previous")
	}
	if t, err := time.Parse(time.RFC3339, m.GetDeclaredAt()); err != nil || t.UTC().Format("2006-01-02T15:04:05Z") != m.GetDeclaredAt() {
		return fmt.Errorf("declared_at is %s, want a time like 2026-11-24T04:00:00Z", canonical.Quote(m.GetDeclaredAt()))
	}
	if len(m.GetReason()) > maxReason {
		return fmt.Errorf("reason has %d bytes, more than %d", len(m.GetReason()), maxReason)
	}
	if m.GetKind() < Admit || m.GetKind() > Move {
		return fmt.Errorf("kind %v is not known", m.GetKind())
	}
	if len(m.GetCheckpoint()) > CheckpointLimit {
		return fmt.Errorf("checkpoint has %d bytes, more than %d", len(m.GetCheckpoint()), CheckpointLimit)
	}
	if m.Member == nil {
		return errors.New("member is missing")
	}
	if err := checkSettled(m); err != nil {
		return err
	}
	if err := checkEnd(m); err != nil {
		return err
	}
	var err error
	a.Member, err = NewMember(m.GetMember())
	return err
}

func checkSettled(m *registryv1.Act) error {
	if n := len(m.GetSettled()); n > 0 && m.GetKind() != Restore || n > maxSettled {
		return fmt.Errorf("settled has %d proofs; only RESTORE has any, at most %d", n, maxSettled)
	}
	for i, h := range m.GetSettled() {
		if len(h) != sha256.Size || i > 0 && string(m.GetSettled()[i-1]) >= string(h) {
			return errors.New("settled must have SHA-256 hashes in ascending order")
		}
	}
	return nil
}

func checkEnd(m *registryv1.Act) error {
	switch {
	case m.End == nil:
		return nil
	case m.GetKind() != Move:
		return errors.New("only MOVE may set end")
	case len(m.GetEnd().GetRoot()) != sha256.Size || m.GetEnd().Size == nil:
		return errors.New("end must have a size and a root of 32 bytes")
	}
	return declaration.CheckOrigin(m.GetEnd().GetOrigin())
}

type codecSet struct{ act, member *canonical.Codec }

// codecs are derived from the protos once. A proto that has no single encoding fails the first test.
var codecs = sync.OnceValue(func() codecSet {
	return codecSet{canonical.MustCodec(&registryv1.Act{}), canonical.MustCodec(&registryv1.Member{})}
})
