package root

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// Loss is the period between a backup and its restore. What a log took in it is gone.
//
// A restore spells the period into a new origin: that of a pilot's registry, which the root keys sign, or
// that of a lone log, which its readers accept with trust.json. Released readers see an ordinary move.
//
//	pilot.example/restored-202701010930-202701011200-k3xq7abd/registry/log
type Loss struct {
	From time.Time `json:"from"`
	To   time.Time `json:"to"`
}

const lossMinute = "200601021504"

// Part returns the part of an origin that declares the loss. One backup may be restored twice, so
// unique must be random.
func (l Loss) Part(unique string) string {
	return fmt.Sprintf("restored-%s-%s-%s", l.From.UTC().Format(lossMinute), l.To.UTC().Format(lossMinute), unique)
}

func (l Loss) String() string {
	const minute = "2006-01-02 15:04"
	return fmt.Sprintf("restored from a backup, and may have lost what was published from %s to %s UTC", l.From.UTC().Format(minute), l.To.UTC().Format(minute))
}

// LossIn returns the loss that an origin declares, or nil.
func LossIn(origin string) *Loss {
	_, rest, _ := strings.Cut(origin, "/restored-")
	first, rest, _ := strings.Cut(rest, "-")
	last, _, _ := strings.Cut(rest, "-")
	from, err1 := time.Parse(lossMinute, first)
	to, err2 := time.Parse(lossMinute, last)
	if err1 != nil || err2 != nil {
		return nil
	}
	return &Loss{from, to}
}

// Losses returns those that versions after the first of these have declared. Only a pilot has any: an
// alliance's witnesses keep what is final.
func Losses(versions []*Root) (all []Loss) {
	for i := 1; i < len(versions); i++ {
		origin := versions[i].Terms.Registry.Origin
		if l := LossIn(origin); l != nil && versions[i].IsPilot() && origin != versions[i-1].Terms.Registry.Origin {
			all = append(all, *l)
		}
	}
	return all
}

// Span returns one period that covers all these, or nil if there is none.
func Span(all []Loss) *Loss {
	if len(all) == 0 {
		return nil
	}
	first := slices.MinFunc(all, func(a, b Loss) int { return a.From.Compare(b.From) })
	return &Loss{first.From, all[len(all)-1].To}
}

// LossSince returns the Span of the losses that were declared after a head's witness was replaced. The
// caller has verified the note.
func LossSince(versions []*Root, note []byte) *Loss {
	n, err := checkpoint.ParseNote(note)
	for i, v := range slices.Backward(versions) {
		key := v.Witnesses[0].Key.Key()
		if err == nil && slices.ContainsFunc(n.Sigs, func(s checkpoint.Signature) bool { return s.Name == key.Name && s.KeyID == key.ID() }) {
			return Span(Losses(versions[i:]))
		}
	}
	return nil
}
