package roster

import (
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"sync"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Member is a member's standing: everything that the registry records about it. It is immutable.
type Member struct {
	*act.Member
	// Stopped lists the keys that may no longer sign, oldest first.
	Stopped []Stopped
	// Left says that the member has left, or was removed.
	Left bool
	// Doubts are proofs of misbehaviour that are not settled.
	Doubts []Doubt
	// LastAct is the hash of the last signed act about the member.
	LastAct act.Hash
	// Act is that act. It is not part of the standing, so only a replay has it.
	Act *registryv1.Act
	// Served has the keys that any act has labelled as served. Only a replay has it.
	Served []declaration.KeyID
	// SharesProcess says that it has no node of its own, but runs in that of its operator. Only a replay has it.
	SharesProcess bool
	// LeftPilot says that it has Left while the alliance was a pilot, so its log may go on elsewhere. Only a replay has it.
	LeftPilot bool
	// Earlier lists the logs that the member's log continues, oldest first.
	Earlier []Earlier

	acts      []act.Hash // the last one that the root holders signed, or ADMIT, and those after it
	lostDisks []DeclaredLoss
	tenures   []tenure // oldest first
}

// Stopped is an officer's key or the two keys of a log.
type Stopped struct {
	Officer ed25519.PublicKey
	Log     *[2]checkpoint.VKey
	// End limits the key: an officer's key is valid for entries below it, log keys for heads up to it. It is nil until
	// the registry has an END; until then the validity of newer entries is unknown.
	End *uint64
	// EndRoot is the root of the final head in that END. It is not part of the standing, so only a replay has it.
	EndRoot proof.Hash

	at uint64 // size of the registry before the entry that stopped it
}

// Doubt is a proof that one of the member's keys signed contradicting heads.
type Doubt struct {
	Proof [sha256.Size]byte
	Key   checkpoint.VKey
}

// Earlier is a log whose entries the member's log begins with.
type Earlier struct {
	Origin string
	End    *End // nil until the registry has an END
	// Named says that the root holders chose the end, so final entries may be missing. It is not part of the standing, so
	// only a replay has it.
	Named bool

	at uint64
}

// End is the head at which a log ended.
type End struct {
	Size uint64
	Root proof.Hash
}

// InDoubt reports whether there is a proof against the member's log that is not settled: then its witnesses sign no larger head.
func (m *Member) InDoubt() bool {
	return slices.ContainsFunc(m.Doubts, func(d Doubt) bool { return d.Key.Name == m.Origin() })
}

// Ended reports whether a former log of the member has its END. Until then its last head still needs signatures.
func (m *Member) Ended(origin string) bool {
	return slices.ContainsFunc(m.Earlier, func(e Earlier) bool { return e.Origin == origin && e.End != nil })
}

// FinalEnds returns the heads of the member's ENDs. Unlike an end that the root holders named, each was final.
func (m *Member) FinalEnds() (out []End) {
	for _, s := range m.Stopped {
		if s.EndRoot != (proof.Hash{}) {
			out = append(out, End{*s.End, s.EndRoot})
		}
	}
	return out
}

// FinalEndWithin returns the largest of FinalEnds that a head of a size must begin with. Its size is 0 if there is none.
// Witnesses checked the smaller ones before they signed it.
func (m *Member) FinalEndWithin(size uint64) (last End) {
	for _, e := range m.FinalEnds() {
		if e.Size <= size && e.Size > last.Size {
			last = e
		}
	}
	return last
}

// LastEnd returns the largest head at which a log of the member, or its keys, ended. Its size is 0 if there is none.
func (m *Member) LastEnd() (last checkpoint.Checkpoint) {
	for _, s := range m.Stopped {
		if s.Log != nil && s.EndRoot != (proof.Hash{}) && *s.End >= last.Size {
			last = checkpoint.Checkpoint{Origin: s.Log[0].Name, Size: *s.End, Root: s.EndRoot}
		}
	}
	for _, e := range m.Earlier {
		if e.End != nil && e.End.Size > last.Size {
			last = checkpoint.Checkpoint{Origin: e.Origin, Size: e.End.Size, Root: e.End.Root}
		}
	}
	return last
}

// From returns the log that the given log continues. It returns nil if there is none or the log is not the member's.
func (m *Member) From(origin string) *Earlier {
	for i := range m.Earlier {
		if i+1 < len(m.Earlier) && m.Earlier[i+1].Origin == origin || i+1 == len(m.Earlier) && m.Origin() == origin {
			return &m.Earlier[i]
		}
	}
	return nil
}

// Publisher returns the officer's key with the given id if it is valid at an index of the member's log. A stopped key
// without an end is still valid; see Pending.
func (m *Member) Publisher(id declaration.KeyID, index uint64) (ed25519.PublicKey, bool) {
	for _, key := range m.Officers() {
		if declaration.KeyIDOf(key) == id {
			return key, true
		}
	}
	for _, s := range m.Stopped {
		if s.Officer != nil && declaration.KeyIDOf(s.Officer) == id {
			return s.Officer, s.End == nil || index < *s.End
		}
	}
	return nil, false
}

// Placed reports whether a statement was made for the member, and for the log that it had at an index.
func (m *Member) Placed(st *declaration.Statement, index uint64) bool {
	for _, e := range m.Earlier {
		if e.End == nil || index < e.End.Size { // The next log has no entries of its own before this one has ended.
			return st.CheckPlace(e.Origin, m.ID()) == nil
		}
	}
	return st.CheckPlace(m.Origin(), m.ID()) == nil
}

// Pending reports whether an officer's key is stopped but has no end yet. The validity of its newest entries is then
// unknown.
func (m *Member) Pending(id declaration.KeyID) bool {
	return slices.ContainsFunc(m.Stopped, func(s Stopped) bool { return s.Officer != nil && s.End == nil && declaration.KeyIDOf(s.Officer) == id })
}

// Officers are the keys that may sign declarations now, in the order of the entry.
func (m *Member) Officers() []ed25519.PublicKey {
	var out []ed25519.PublicKey
	for _, p := range m.Entry.GetPublishers() {
		out = append(out, p.GetKey())
	}
	return out
}

// LogKeys returns the keys that must all have signed a checkpoint of one of the member's logs. The note's signature
// lines select either the current keys or stopped keys that are valid for its size.
func (m *Member) LogKeys(note []byte) ([]*checkpoint.Verifier, error) {
	n, err := checkpoint.ParseNote(note)
	if err != nil {
		return nil, err
	}
	return m.keysOf(n)
}

func (m *Member) keysOf(n *checkpoint.Note) ([]*checkpoint.Verifier, error) {
	keys, err := m.keyPairOf(n)
	if err != nil {
		return nil, err
	}
	return act.Verifiers(keys[:]...)
}

// keyPairOf is keysOf without making the verifiers.
func (m *Member) keyPairOf(n *checkpoint.Note) (none [2]checkpoint.VKey, _ error) {
	c, err := checkpoint.ParseCheckpoint(n.Text)
	if err != nil {
		return none, err
	}
	for _, keys := range m.logKeys(c.Origin, c.Size) {
		if signed(n, keys[0]) {
			return keys, nil
		}
	}
	return none, fmt.Errorf("%w: no key that %s has for its log signed this head of %s", ErrUnknownKey, m.ID(), c.Origin)
}

// ErrUnknownKey is wrapped when a head is not signed by a key that is valid for it.
var ErrUnknownKey = errors.New("not signed by a key that is valid for it")

// signed reports whether a note has a line by a key.
func signed(n *checkpoint.Note, k checkpoint.VKey) bool {
	return slices.ContainsFunc(n.Sigs, func(s checkpoint.Signature) bool { return s.Name == k.Name && s.KeyID == k.ID() })
}

// logKeys returns the key pairs that are valid for an origin and size, the current pair first.
func (m *Member) logKeys(origin string, size uint64) (out [][2]checkpoint.VKey) {
	if m.Origin() == origin {
		out = append(out, m.Log)
	}
	for _, s := range m.Stopped {
		if s.Log != nil && s.Log[0].Name == origin && (s.End == nil || size <= *s.End) {
			out = append(out, *s.Log)
		}
	}
	return out
}

// HadLogKey reports whether a vkey is or was the Ed25519 key of one of the member's logs.
func (m *Member) HadLogKey(vkey string) bool {
	return m.Entry.GetLogVkeys()[0] == vkey ||
		slices.ContainsFunc(m.Stopped, func(s Stopped) bool { return s.Log != nil && checkpoint.FormatVKey(s.Log[0]) == vkey })
}

// LogKeyEnded reports whether a log's Ed25519 key is not valid for a head of a size.
func (m *Member) LogKeyEnded(key checkpoint.VKey, size uint64) bool {
	return !slices.ContainsFunc(m.logKeys(key.Name, size), func(keys [2]checkpoint.VKey) bool { return keys[0].Equal(key) })
}

// SigningKeys returns the key pairs that may sign the next head of the member's log, or of a moved log without an END.
// It includes replaced keys, whose last head is cosigned again.
func (m *Member) SigningKeys(origin string) (now, replaced [][]*checkpoint.Verifier, err error) {
	var pairs [][2]checkpoint.VKey // the newest one last
	open := false                  // the newest one has no end
	for _, s := range m.Stopped {
		if s.Log != nil && s.Log[0].Name == origin {
			pairs, open = append(pairs, *s.Log), s.End == nil
		}
	}
	if m.Origin() == origin {
		pairs, open = append(pairs, m.Log), true
	}
	for _, p := range pairs {
		v, err := act.Verifiers(p[:]...)
		if err != nil {
			return nil, nil, err
		}
		replaced = append(replaced, v)
	}
	if n := len(replaced); open {
		now, replaced = replaced[n-1:], replaced[:n-1]
	}
	return now, replaced, nil
}

// Format returns the standing as canonical JSON: a leaf of the roster's tree.
func (m *Member) Format() ([]byte, error) {
	s := &registryv1.Standing{Entry: m.Entry, LastAct: m.LastAct[:]}
	if m.Left {
		s.Left = &m.Left
	}
	for _, k := range m.Stopped {
		out := &registryv1.StoppedKey{Officer: k.Officer, End: k.End}
		if k.Log != nil {
			out.LogVkeys = []string{checkpoint.FormatVKey(k.Log[0]), checkpoint.FormatVKey(k.Log[1])}
		}
		s.Stopped = append(s.Stopped, out)
	}
	for _, d := range m.Doubts {
		vkey := checkpoint.FormatVKey(d.Key)
		s.Doubts = append(s.Doubts, &registryv1.Doubt{Proof: d.Proof[:], Vkey: &vkey})
	}
	for _, e := range m.Earlier {
		out := &registryv1.EarlierLog{Origin: &e.Origin}
		if e.End != nil {
			out.Size, out.Root = &e.End.Size, e.End.Root[:]
		}
		s.Earlier = append(s.Earlier, out)
	}
	return codec().Marshal(s)
}

// ParseMember parses a standing. The caller must verify its inclusion proof.
func ParseMember(b []byte) (*Member, error) {
	s := &registryv1.Standing{}
	if err := codec().Unmarshal(b, s); err != nil {
		return nil, fmt.Errorf("reading a member's standing: %w", err)
	}
	m, err := fromStanding(s)
	if err != nil {
		return nil, fmt.Errorf("reading a member's standing: %w", err)
	}
	return m, nil
}

func fromStanding(s *registryv1.Standing) (*Member, error) {
	if s.GetEntry() == nil || len(s.GetLastAct()) != sha256.Size {
		return nil, errors.New("it has no entry, or no last act")
	}
	m := &Member{Left: s.GetLeft(), LastAct: act.Hash(s.GetLastAct())}
	var err error
	if m.Member, err = act.NewMember(s.GetEntry()); err != nil {
		return nil, err
	}
	for _, k := range s.GetStopped() {
		stopped, err := parseStopped(k)
		if err != nil {
			return nil, fmt.Errorf("a stopped key: %w", err)
		}
		m.Stopped = append(m.Stopped, stopped)
	}
	for _, d := range s.GetDoubts() {
		key, err := checkpoint.ParseVKey(d.GetVkey())
		if err != nil || len(d.GetProof()) != sha256.Size {
			return nil, errors.New("a doubt names no proof or no key")
		}
		m.Doubts = append(m.Doubts, Doubt{[sha256.Size]byte(d.GetProof()), key})
	}
	for _, e := range s.GetEarlier() {
		out := Earlier{Origin: e.GetOrigin()}
		if e.Size != nil {
			if len(e.GetRoot()) != sha256.Size {
				return nil, errors.New("an earlier log has a size and no root")
			}
			out.End = &End{e.GetSize(), proof.Hash(e.GetRoot())}
		}
		m.Earlier = append(m.Earlier, out)
	}
	return m, nil
}

func parseStopped(k *registryv1.StoppedKey) (Stopped, error) {
	out := Stopped{End: k.End}
	switch {
	case k.Officer != nil && len(k.GetLogVkeys()) == 0:
		out.Officer = k.GetOfficer()
		return out, checkpoint.CheckEd25519Key(k.GetOfficer())
	case k.Officer == nil && len(k.GetLogVkeys()) == 2:
		out.Log = &[2]checkpoint.VKey{}
		for i, text := range k.GetLogVkeys() {
			var err error
			if out.Log[i], err = checkpoint.ParseVKey(text); err != nil {
				return out, err
			}
		}
		return out, nil
	}
	return out, errors.New("want an officer's key or two log keys")
}

// codec is derived from the proto once. A proto that has no single encoding fails the first test.
var codec = sync.OnceValue(func() *canonical.Codec { return canonical.MustCodec(&registryv1.Standing{}) })

// IsServed reports whether one of the keys in Served can still sign.
func (m *Member) IsServed() bool {
	return !m.Left && slices.ContainsFunc(m.Officers(), func(k ed25519.PublicKey) bool { return slices.Contains(m.Served, declaration.KeyIDOf(k)) })
}
