package mirror

import (
	"crypto/sha256"
	"math"
	"math/rand/v2"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/ledger/mirrorstore"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// maxJudged bounds the notices that one judge looks at, because a log chooses how many there are. Further ones do not
// count in that call.
const maxJudged = 10_000

// judge says which erasure notices of a copy count by one standing of the city. It lives for one call.
type judge struct {
	log     *mirrorstore.Log
	member  *roster.Member
	signed  uint64
	rulings map[uint64]roster.Ruling
}

// newJudge returns a judge. A key that waits for its end counts only below the size signed. It must count there,
// because the end needs a newly signed head.
func newJudge(log *mirrorstore.Log, member *roster.Member, signed uint64) *judge {
	return &judge{log, member, signed, map[uint64]roster.Ruling{}}
}

func (j *judge) counts(n mirrorstore.Notice) bool {
	ruling, known := j.rulings[n.Index]
	if !known && j.member != nil && len(j.rulings) < maxJudged {
		b, _ := j.log.Entry(n.Index) // An entry that can't be read does not count; the scrub reports it.
		if s, err := declaration.ParseSigned(b); err == nil {
			ruling = j.member.Judge(s, n.Index)
		}
		j.rulings[n.Index] = ruling
	}
	return ruling == roster.Valid || ruling == roster.EndPending && n.Index < j.signed
}

// below is like counts, but accepts only the notices within a head of a size.
func (j *judge) below(size uint64) func(mirrorstore.Notice) bool {
	return func(n mirrorstore.Notice) bool { return n.Index < size && j.counts(n) }
}

// Unerased is like log.Body, but also refuses a body that the copy keeps only for the 14 days after its notice.
func Unerased(log *mirrorstore.Log, member *roster.Member, sum [sha256.Size]byte) ([]byte, error) {
	notices, err := log.Notices(sum[:])
	if err != nil {
		return nil, err
	}
	if i := slices.IndexFunc(notices, newJudge(log, member, math.MaxUint64).counts); i >= 0 {
		return nil, &mirrorstore.ErasedError{Sum: sum, Notice: notices[i].Index}
	}
	return log.Body(sum)
}

// choose returns one notice for each body, among those that count below the size final. An absent body may be the
// reason for another gap, so it is given up only below the size whole, up to which the copy has no unexplained gap.
func (j *judge) choose(notices []mirrorstore.Notice, final, whole uint64) (out []mirrorstore.Notice) {
	if len(notices) > maxJudged { // Void notices must not use up the judge in every round.
		shuffle(notices)
	}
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

func shuffle[T any](s []T) { rand.Shuffle(len(s), func(i, j int) { s[i], s[j] = s[j], s[i] }) } //nolint:gosec // The order is no secret.
