package news

import (
	"cmp"
	"hash/fnv"
	"strings"

	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Revision is what an Item needs to know of one revision. It holds no text, so an erasure need not find it.
type Revision struct {
	row    uint64          // equal for the records of one row
	places *changes.Places // nil if it changes none
	part   uint8           // the lowest in a row stands for that row
	state  State

	isWatched         bool
	weight, ifWatched weight // of its most telling change
}

// The parts of a row.
const (
	system = iota
	dataUse
	appendix
)

// Weigh sums up a revision. sourceID is that of its body, and list is what changes.Explain says of it.
// isWatched is what IsWatched says of its body.
func Weigh(subject declaration.Subject, op declaration.Operation, sourceID string, isWatched bool, list []changes.Change) Revision {
	r := Revision{row: rowOf(subject, sourceID), part: appendix, state: Changed, isWatched: isWatched, weight: Unchanged.weight(), ifWatched: Unchanged.weight()}
	switch subject.Kind {
	case declaration.Deployment, declaration.Service:
		r.part = system
	case declaration.DataUse:
		r.part = dataUse
	default:
	}
	switch op {
	case declaration.Publish, declaration.Reinstate:
		r.state = Added
	case declaration.Withdraw:
		r.state = Gone
	default:
	}

	for _, c := range list {
		if r.state == Changed || c.Effect == changes.Weakens {
			r.weight, r.ifWatched = min(r.weight, weightOf(c, false)), min(r.ifWatched, weightOf(c, true))
		}
	}
	if r.state != Changed {
		r.weight, r.ifWatched = min(r.weight, Counted.weight()), min(r.ifWatched, Counted.weight())
	} else if places := changes.CountPlaces(list); places != (changes.Places{}) {
		r.places = &places
	}
	return r
}

// rowOf tells the rows of a table apart. A system and its parts have one source id. The parts of a
// system that somebody has typed name that system, as in "table:dep/7".
func rowOf(subject declaration.Subject, sourceID string) uint64 {
	h := fnv.New64a()
	_, _ = h.Write([]byte(cmp.Or(strings.TrimPrefix(sourceID, "table:"), subject.String()))) // It never fails.
	return h.Sum64()
}

// Unread returns a revision whose changes nobody can tell, because it or the one before it is erased. It counts
// as changed, and gets no line.
func (r Revision) Unread() Revision {
	r.weight = min(r.weight, Counted.weight())
	r.ifWatched = min(r.ifWatched, Counted.weight())
	return r
}
