package mirror

import (
	"crypto/sha256"
	"math"
	"slices"
	"sync"

	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// rulings remembers how one standing of a city judges its notices. A log chooses how many there are, so they must not be
// verified again in every round.
type rulings struct {
	mu       sync.Mutex // guards the following
	standing [sha256.Size]byte
	of       map[noticeID]roster.Ruling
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
	first    map[uint32]uint64 // by subject; known.mu guards it
}

// newJudge returns a judge. A key that waits for its end counts only below the size signed. It must count there,
// because the end needs a newly signed head.
func newJudge(log *mirrorstore.Log, member *roster.Member, signed uint64, known *rulings) *judge {
	standing := sync.OnceValue(func() [sha256.Size]byte {
		b, _ := member.Format() // The roster has formatted it before.
		return sha256.Sum256(b)
	})
	return &judge{log, member, standing, signed, known, map[uint32]uint64{}}
}

func (m *Mirror) rulingsOf(origin string) *rulings {
	r, _ := m.rulings.LoadOrStore(origin, &rulings{})
	return r.(*rulings)
}

func (j *judge) counts(n mirrorstore.Notice) bool {
	if j.member == nil {
		return false
	}
	j.known.mu.Lock()
	defer j.known.mu.Unlock()
	if j.known.standing != j.standing() {
		j.known.standing, j.known.of = j.standing(), map[noticeID]roster.Ruling{}
	}
	ruling, ok := j.known.of[noticeID{n.Index, n.Reason}]
	if !ok {
		if ruling, ok = j.rule(n); ok {
			j.known.of[noticeID{n.Index, n.Reason}] = ruling
		}
	}
	return ruling == roster.Valid || ruling == roster.EndPending && n.Index < j.signed
}

// rule judges a notice. ok is false if an entry can't be read; the scrub reports that.
func (j *judge) rule(n mirrorstore.Notice) (_ roster.Ruling, ok bool) {
	b, _ := j.log.Entry(n.Index)
	s, err := declaration.ParseSigned(b)
	if err != nil {
		return roster.Void, false
	}
	ruling := j.member.Judge(s, n.Index)
	if ruling == roster.Void || ruling == roster.UnknownKey {
		return ruling, true
	}
	first, known := j.first[n.Subject]
	if !known {
		if first, err = j.log.FirstAbout(n.Subject, j.member.Made); err != nil {
			return roster.Void, false
		}
		j.first[n.Subject] = first
	}
	if first != n.Index {
		return roster.Void, true
	}
	return ruling, true
}

// below is like counts, but accepts only the notices within a head of a size.
func (j *judge) below(size uint64) func(mirrorstore.Notice) bool {
	return func(n mirrorstore.Notice) bool { return n.Index < size && j.counts(n) }
}

// Unerased is like log.Body, but also refuses a body that the copy keeps only for the 14 days after its notice. The
// notice must lie below size, or a reader of that head would find a gap without a reason.
func Unerased(log *mirrorstore.Log, member *roster.Member, size uint64, sum [sha256.Size]byte) ([]byte, error) {
	notices, err := log.Notices(sum[:])
	if err != nil {
		return nil, err
	}
	const most = 16 // An honest log has one or two.
	if i := slices.IndexFunc(notices[:min(len(notices), most)], newJudge(log, member, math.MaxUint64, &rulings{}).below(size)); i >= 0 {
		return nil, &mirrorstore.ErasedError{Sum: sum, Notice: notices[i].Index}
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
