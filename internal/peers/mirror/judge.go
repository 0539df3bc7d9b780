package mirror

import (
	"context"
	"crypto/sha256"
	"math"
	"sync"

	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// rulings remembers how a copy's notices were judged. A log chooses how many there are, so they must not be verified
// again in every round.
type rulings struct {
	mu    sync.Mutex // guards the following
	basis basis
	of    map[noticeID]roster.Ruling
	first map[uint32]uint64 // what FirstAbout returned, by subject

	urgent sync.Map // from the hash of a notice's body to a bool
}

// isUrgent reads a notice's ground from its body, because the stored notice does not have it.
func (r *rulings) isUrgent(log *mirrorstore.Log, n mirrorstore.Notice) bool {
	if urgent, known := r.urgent.Load(n.Reason); known {
		return urgent.(bool)
	}
	raw, err := log.Body(n.Reason)
	if err != nil { // The scrub mends it.
		return n.Emergency
	}
	body, _ := declaration.PeekBody(raw) // It was read before the notice was stored.
	urgent := declaration.IsUrgent(body.GetNotice().GetErasure())
	r.urgent.Store(n.Reason, urgent)
	return urgent
}

// basis is all that rulings depend on: the city's keys, and which entry stands at each index.
type basis struct {
	standing [sha256.Size]byte
	log      *mirrorstore.Log
	cuts     uint64
}

type noticeID struct {
	index uint64
	body  [sha256.Size]byte
}

// judge says which erasure notices of a copy count. It lives for one call.
type judge struct {
	log      *mirrorstore.Log
	member   *roster.Member
	standing func() [sha256.Size]byte
	signed   uint64
	known    *rulings
}

// newJudge returns a judge. A key that waits for its end counts only below the size signed. It must count there,
// because the end needs a newly signed head.
func newJudge(log *mirrorstore.Log, member *roster.Member, signed uint64, known *rulings) *judge {
	standing := sync.OnceValue(func() [sha256.Size]byte {
		b, _ := member.Format() // The roster has formatted it before.
		return sha256.Sum256(b)
	})
	return &judge{log, member, standing, signed, known}
}

func (m *Mirror) rulingsOf(origin string) *rulings {
	r, _ := m.rulings.LoadOrStore(origin, &rulings{})
	return r.(*rulings)
}

// lock locks the rulings, and forgets them if their basis has changed.
func (j *judge) lock() {
	j.known.mu.Lock()
	if now := (basis{j.standing(), j.log, j.log.Cuts()}); j.known.basis != now {
		j.known.basis, j.known.of, j.known.first = now, map[noticeID]roster.Ruling{}, map[uint32]uint64{}
	}
}

// counts reports whether the city signed a notice, which then excuses a missing body. No other entry has a say in that,
// so a key that the city adopts later can't take away the reason for a gap.
func (j *judge) counts(n mirrorstore.Notice) bool {
	if j.member == nil {
		return false
	}
	j.lock()
	defer j.known.mu.Unlock()
	ruling, ok := j.known.of[noticeID{n.Index, n.Reason}]
	if !ok {
		b, _ := j.log.Entry(n.Index) // An entry that can't be read does not count; the scrub reports it.
		// After a cut, another statement may stand at that index.
		if s, err := declaration.ParseSigned(b); err == nil && s.Statement.BodySHA256 == n.Reason {
			ruling = j.member.Judge(s, n.Index)
			j.known.of[noticeID{n.Index, n.Reason}] = ruling
		}
	}
	return ruling == roster.Valid || ruling == roster.EndPending && n.Index < j.signed
}

// isFirst reports whether a notice that counts is the city's first statement about its subject. A mirror gives up a
// body for no other, because no page would show the reason.
func (j *judge) isFirst(ctx context.Context, n mirrorstore.Notice) bool {
	j.lock()
	remembered := j.known.first // If the basis changes during the search, the answer goes into a map that nobody reads.
	first, ok := remembered[n.Subject]
	j.known.mu.Unlock()
	if ok {
		return first == n.Index
	}
	first, err := j.log.FirstAbout(ctx, n.Subject, j.member.Made)
	if err != nil {
		return false // The scrub reports an entry that can't be read.
	}
	j.known.mu.Lock()
	defer j.known.mu.Unlock()
	remembered[n.Subject] = first
	return first == n.Index
}

// below is like counts, but accepts only the notices within a head of a size.
func (j *judge) below(size uint64) func(mirrorstore.Notice) bool {
	return func(n mirrorstore.Notice) bool { return n.Index < size && j.counts(n) }
}

// Unerased is like log.Body, but also refuses a body that the copy keeps only for the 14 days after its notice. The
// notice must lie below size, or a reader of that head would find a gap without a reason.
//
// All logs wait for the index that calls it, so it reads only a few entries. If a log buries its notice under more, the
// index shows the body until it reaches that notice.
func Unerased(ctx context.Context, log *mirrorstore.Log, member *roster.Member, size uint64, sum [sha256.Size]byte) ([]byte, error) {
	const most = 8 // An honest log needs one or two.
	notices, err := log.FirstNotices(sum[:], most)
	if err != nil {
		return nil, err
	}
	counts, read := newJudge(log, member, math.MaxUint64, &rulings{}).below(size), 0
	for _, n := range notices {
		if !counts(n) {
			continue
		}
		first, err := log.FirstAbout(ctx, n.Subject, func(s *declaration.Signed, index uint64) bool {
			read++
			return read > most || member.Made(s, index)
		})
		if err == nil && first == n.Index {
			return nil, &mirrorstore.ErasedError{Sum: sum, Notice: n.Index}
		}
	}
	return log.Body(sum)
}

// choose returns one notice for each body, among those that count below the size final. An absent body may be the
// reason for another gap, so it is given up only below the size whole, up to which the copy has no unexplained gap.
func (j *judge) choose(notices []mirrorstore.Notice, final, whole uint64) (out []mirrorstore.Notice) {
	chosen := map[[sha256.Size]byte]bool{}
	for _, n := range notices {
		if chosen[n.Body] || n.Index >= final || !j.counts(n) {
			continue
		}
		if n.Index < whole || !absent(j.log, n) || !j.log.MayBeReason(n.Body) {
			out, chosen[n.Body] = append(out, n), true
		}
	}
	return out
}
