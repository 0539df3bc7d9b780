package client

import (
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/authority"
	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// WithStanding returns the same head with the standing that a replayed registry has for its city, if
// that is newer than the one in f. The caller must have verified f. f and known may be nil.
//
// The new pair must verify by v, so one quorum must have signed the city's head and then known.Note
// (A12). If it does not, WithStanding returns f. It also returns an error then, if the standing in f
// lacks something that a verdict would tell.
func (f *Final) WithStanding(known *registry.State, v *root.Root) (*Final, error) {
	if f == nil || f.Authority == nil || known == nil {
		return f, nil
	}
	head, err := checkpoint.Unverified(f.Checkpoint)
	if err != nil {
		return f, err
	}
	now := known.Roster.ByOrigin(head.Origin)
	if now == nil || !f.Authority.IsOutdated(known.Roster, now) {
		return f, nil
	}
	if now.Origin() == head.Origin { // Otherwise the new standing proves no entry under this head (A8).
		if next, err := FinalUnder(known, v, now.ID(), f.Checkpoint); err == nil {
			return next, nil
		}
	}
	was, err := f.Authority.Verify(v)
	if err != nil {
		return f, err
	}
	if news := untold(was.Member, now, head.Size); news != "" {
		return f, fmt.Errorf("the registry records %s, and a proof from this source would leave that out: "+
			"no head of the registry is at hand that records it and has the same witnesses as the log's head", news)
	}
	return f, nil
}

// LacksEnd reports whether the standing in f has a stopped key without the end that a replayed
// registry has for it. Receipts of that key's entries can't be told under f. f may be nil.
func (f *Final) LacksEnd(known *roster.Roster, now *roster.Member, v *root.Root) bool {
	if f == nil || f.Authority == nil || !f.Authority.IsOutdated(known, now) {
		return false
	}
	was, err := f.Authority.Verify(v)
	if err != nil {
		return false
	}
	for i, s := range was.Member.Stopped {
		if s.End == nil && i < len(now.Stopped) && now.Stopped[i].End != nil {
			return true
		}
	}
	return false
}

// FinalUnder pairs a final head of a member's log with an authority from a replayed registry, and
// verifies the pair.
func FinalUnder(known *registry.State, v *root.Root, member string, note []byte) (*Final, error) {
	proven, err := authority.New(known.Roster, member, known.Note)
	if err != nil {
		return nil, err
	}
	verified, err := (&Final{Checkpoint: note, Authority: proven}).Verify(v)
	if err != nil {
		return nil, err
	}
	return &verified.Trimmed, nil
}

// untold names the gravest thing that only the later of two standings holds against a head of a size.
// It returns "" if there is none. A key that ended at that size or later changes no verdict.
func untold(was, now *roster.Member, size uint64) string {
	for _, d := range now.Doubts {
		if !slices.ContainsFunc(was.Doubts, func(old roster.Doubt) bool { return old.Proof == d.Proof }) {
			return "a proof that the key " + d.Key.Name + " signed two histories"
		}
	}
	if now.Left && !was.Left {
		return "that " + now.ID() + " has left the alliance"
	}
	for i, s := range now.Stopped {
		if i >= len(was.Stopped) && (s.End == nil || *s.End < size) {
			return "that a key of " + now.ID() + " was stopped"
		}
	}
	return ""
}
