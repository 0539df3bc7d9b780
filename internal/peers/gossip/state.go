package gossip

import (
	"errors"
	"math/rand/v2"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// Bounds: PROTOCOL.md.
const (
	MaxHave     = 4096
	MaxHeads    = 1024
	MaxEvidence = 16

	banned = time.Minute
)

// Short names a log in a message: the first 8 bytes of SHA-256 of its origin, big-endian.
type Short uint64

// ShortOf returns the short name of an origin. The registry admits no two logs with the same one.
func ShortOf(origin string) Short { return Short(roster.ShortOrigin(origin)) }

// Head is a head whose log signature was verified.
type Head struct {
	Log  int // the number that View gives its log
	Size uint64
	Root proof.Hash
	Note []byte // with the log's Ed25519 line alone
}

// Peer is another member.
type Peer struct {
	ID      string
	Country string
}

// Proof is verified evidence.
type Proof struct {
	Keys  string // what it accuses: one proof against a key is enough
	Bytes []byte
}

// ErrUnknown is wrapped by a View for logs and keys that are not in its roster. The sender may have a newer roster.
var ErrUnknown = errors.New("not in this roster")

// View is what a node knows of its alliance. What it answers may change between calls, but the number of a log never does.
type View interface {
	// Lookup returns the number of a log of the roster, from 0 without gaps.
	Lookup(Short) (log int, ok bool)
	// Short returns the short name of a log.
	Short(log int) Short
	// Peers returns all other members that may be spoken to, in a stable order. It is not changed.
	Peers() []Peer
	// Verify checks a note by the log's Ed25519 key.
	Verify(note []byte) (*Head, error)
	// Stopped reports whether the log has replaced the key that signed a head.
	Stopped(*Head) bool
	// TwoRoots proves that a log signed two roots of one size.
	TwoRoots(a, b *Head) (*Proof, error)
	// Rewritten proves that the larger head has another root at the smaller one's size, by a consistency proof.
	Rewritten(small, large *Head, fork evidence.Fork) (*Proof, error)
	// VerifyEvidence checks evidence that somebody sent.
	VerifyEvidence(b []byte) (*Proof, error)
}

// Question asks for the proof that Large extends Small.
type Question struct {
	Small, Large *Head
	Here         bool // this node's own copy of the log holds Large and answers
}

// State is a node's part in the gossip. It is not safe for concurrent use.
type State struct {
	self string
	view View
	rand *rand.Rand

	slots   []slot // by log
	seq     uint64
	changes []change // in the order of their sequence numbers

	peers  map[string]*peer
	proofs []Proof         // in the order in which they came
	known  map[string]bool // the keys that signed them

	rekeyed map[int]*rekeyed // by log

	checks []Question // for this node's own copies
	asking []int      // logs with questions for others, each once
	turn   int        // in the cycle of peers; 0: not begun
}

// slot is what is known of a log.
type slot struct {
	head *Head  // the newest, which others are told of
	held *Head  // the newest that this node's own copy of the log holds; nil: there is no copy
	seq  uint64 // when head changed
	from string // the peer that head came from
	more *more  // what few logs need
}

type change struct {
	log int
	seq uint64
}

// peer is what is known of another node.
type peer struct {
	sent    uint64 // the peer has acknowledged changes up to this number
	proofs  int    // number of proofs that the peer has acknowledged
	telling uint64 // as sent, in the request that is not answered
	giving  int
	salt    nonce // of that request
	banned  time.Time
}

// New returns an empty state. chance picks peers and salts messages. It must be a cryptographic source outside of
// simulations: an attacker who predicts it can prepare two heads with the same check.
func New(self string, view View, chance rand.Source) *State {
	return &State{
		self: self, view: view, rand: rand.New(chance), //nolint:gosec // the source is the caller's
		peers: map[string]*peer{}, known: map[string]bool{}, rekeyed: map[int]*rekeyed{},
	}
}

// Head returns the newest head known of a log, nil if none is.
func (s *State) Head(log int) *Head {
	if log < 0 || log >= len(s.slots) {
		return nil
	}
	return s.slots[log].head
}

// Proofs returns all evidence known, in the order in which it came.
func (s *State) Proofs() []Proof { return s.proofs }

func (s *State) slot(log int) *slot {
	for log >= len(s.slots) {
		s.slots = append(s.slots, slot{})
	}
	return &s.slots[log]
}

func (s *State) peer(id string) *peer {
	p := s.peers[id]
	if p == nil {
		p = &peer{}
		s.peers[id] = p
	}
	return p
}

// Learn takes a head that this node knows from elsewhere: its own log's, or one that its witness cosigned.
func (s *State) Learn(h *Head) { s.take(h, "") }

// replace makes a head the newest.
func (s *State) replace(sl *slot, h *Head, from string) {
	s.seq++
	sl.head, sl.seq, sl.from = h, s.seq, from
	s.changes = append(s.changes, change{h.Log, s.seq})
	if len(s.changes) > 2*len(s.slots)+1024 {
		s.compact()
	}
}

// compact drops changes that later ones have overtaken.
func (s *State) compact() {
	kept := s.changes[:0]
	for _, c := range s.changes {
		if s.slots[c.log].seq == c.seq {
			kept = append(kept, c)
		}
	}
	s.changes = kept
}

// add keeps a proof, unless there is one against the same keys.
func (s *State) add(p *Proof) {
	if !s.known[p.Keys] {
		s.known[p.Keys] = true
		s.proofs = append(s.proofs, *p)
	}
}

// AddProof takes evidence that this node found by itself, or kept from an earlier run.
func (s *State) AddProof(p *Proof) { s.add(p) }
