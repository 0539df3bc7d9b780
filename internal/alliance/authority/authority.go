package authority

import (
	"errors"
	"fmt"
	"sync"

	"google.golang.org/protobuf/proto"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// MaxSize is the maximum size of an authority's text, in bytes.
const MaxSize = 128 << 10

// ErrCouldNotTell is wrapped by Verify when it finds nothing false but can't check the authority with this root.json.
var ErrCouldNotTell = errors.New("it could not be told")

// Authority is the part of a receipt that proves the city's keys. Nothing in it is verified.
type Authority struct{ message *registryv1.Authority }

// New makes the authority of a member. note is a final head of the registry of exactly the roster's size.
func New(r *roster.Roster, member string, note []byte) (*Authority, error) {
	head, err := checkpoint.Unverified(note)
	if err != nil {
		return nil, fmt.Errorf("making authority: %w", err)
	}
	p := r.Prove(member)
	if p == nil || head.Size != r.Size() || head.Root != r.TreeRoot() {
		return nil, fmt.Errorf("making authority: %s is no member in the roster of size %d, or the head is of another size", member, r.Size())
	}
	last, path := r.Last()
	registry, text, standing := string(note), string(last), string(p.Standing)
	m := &registryv1.Authority{
		Registry: &registry, Entry: &text, Path: fromHashes(path),
		Standing: &standing, Place: &p.Place, Members: &p.Members, StandingPath: fromHashes(p.Path),
	}
	b, err := codec().Marshal(m)
	if err != nil {
		return nil, fmt.Errorf("making authority: %w", err)
	}
	return Parse(b)
}

// Parse reads the text of an authority. It accepts exactly what Format writes.
func Parse(b []byte) (*Authority, error) {
	if len(b) > MaxSize {
		return nil, fmt.Errorf("reading authority: %d bytes, more than %d", len(b), MaxSize)
	}
	m := &registryv1.Authority{}
	if err := codec().Unmarshal(b, m); err != nil {
		return nil, fmt.Errorf("reading authority: %w", err)
	}
	if len(m.GetPath()) > proof.MaxPath || len(m.GetStandingPath()) > proof.MaxPath {
		return nil, fmt.Errorf("reading authority: a proof of more than %d hashes", proof.MaxPath)
	}
	return &Authority{m}, nil
}

// Format returns the authority as one line of canonical JSON.
func (a *Authority) Format() ([]byte, error) {
	b, err := codec().Marshal(a.message)
	if err != nil {
		return nil, fmt.Errorf("writing authority: %w", err)
	}
	return b, nil
}

// Trim returns the authority without the signature lines that Verify ignores. Under a later root.json such a line could make
// it false.
func (a *Authority) Trim(v *root.Root) (*Authority, error) {
	note, err := v.Trim([]byte(a.message.GetRegistry()), v.Log[0])
	out := proto.CloneOf(a.message)
	out.Registry = new(string(note))
	return &Authority{out}, err
}

// IsOutdated reports whether r goes on from the authority's registry, and has another standing for
// its member m. It checks no signature.
func (a *Authority) IsOutdated(r *roster.Roster, m *roster.Member) bool {
	head, err := checkpoint.Unverified([]byte(a.message.GetRegistry()))
	if err != nil || head.Size >= r.Size() {
		return false
	}
	hash, _ := r.RootAt(head.Size)
	standing, _ := m.Format() // The roster has hashed these bytes.
	return hash == head.Root && string(standing) != a.message.GetStanding()
}

// Verified is what an authority proves.
type Verified struct {
	// Registry is the registry head at which Member was proven.
	Registry *root.Final
	Member   *roster.Member
}

// Verify checks an authority against a version of root.json. The error wraps ErrCouldNotTell if the authority was
// signed by witnesses or a registry that this version does not name. Any other error means that the authority is false.
func (a *Authority) Verify(v *root.Root) (*Verified, error) {
	out := &Verified{}
	var err error
	if out.Registry, err = a.verifyHead(v); err != nil {
		return nil, err
	}
	last, err := entry.ParseRegistry([]byte(a.message.GetEntry()))
	if err != nil {
		return nil, err
	}
	head := out.Registry.Head
	if head.Size == 0 {
		return nil, errors.New("the registry is empty")
	}
	if err := verifyInclusion(head.Size-1, head.Size, []byte(a.message.GetEntry()), a.message.GetPath(), head.Root); err != nil {
		return nil, fmt.Errorf("the entry is not the registry's last: %w", err)
	}
	standing := []byte(a.message.GetStanding())
	if err := verifyInclusion(a.message.GetPlace(), a.message.GetMembers(), standing, a.message.GetStandingPath(), last.Roster); err != nil {
		return nil, fmt.Errorf("the standing is not in the roster: %w", err)
	}
	out.Member, err = roster.ParseMember(standing)
	return out, err
}

// verifyHead checks that the registry's head is final by this version.
func (a *Authority) verifyHead(v *root.Root) (*root.Final, error) {
	note := []byte(a.message.GetRegistry())
	log, err := act.Verifiers(v.Log[0])
	if err != nil {
		return nil, err
	}
	f, err := v.Final(note, log)
	var missing *checkpoint.MissingSignatureError
	if errors.Is(err, root.ErrNotFinal) || errors.Is(err, checkpoint.ErrOrigin) || errors.As(err, &missing) {
		return nil, fmt.Errorf("%w: version %d of root.json names other witnesses or another registry than those who signed it: renew the receipt (cityproof receipt renew), or use the version of that time: %w",
			ErrCouldNotTell, v.Version, err)
	}
	if err != nil {
		return nil, fmt.Errorf("the head of the registry: %w", err)
	}
	return f, nil
}

func verifyInclusion(index, size uint64, leaf []byte, path [][]byte, hash proof.Hash) error {
	hashes := make([]proof.Hash, len(path))
	for i, b := range path {
		if len(b) != len(hash) {
			return fmt.Errorf("a hash of %d bytes", len(b))
		}
		hashes[i] = proof.Hash(b)
	}
	return proof.VerifyInclusion(index, size, proof.LeafHash(leaf), hashes, hash)
}

func fromHashes(list []proof.Hash) [][]byte {
	out := make([][]byte, len(list))
	for i := range list {
		out[i] = list[i][:]
	}
	return out
}

// codec is derived from the proto once. A proto that has no single encoding fails the first test.
var codec = sync.OnceValue(func() *canonical.Codec { return canonical.MustCodec(&registryv1.Authority{}) })
