package news

import (
	"strings"

	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

// Rank orders what happened by how much it tells a reader. The lowest comes first.
type Rank uint8

// The ranks.
const (
	Weakening  Rank = iota + 1
	OfWatched       // a system with a watched technology is added, comes into use, or gains or loses words
	Uncompared      // a change that may weaken
	Arrival         // a system or a place is added, or a system comes into use
	Departure       // one is gone or retired, or a promise is strengthened
	Rewording       // any other change
	Counted         // a first answer, a corrected date or new punctuation, which gets no line
	Unchanged       // no change was found
)

// RankOf returns the rank of a change in a record without a watched technology.
func RankOf(c changes.Change) Rank {
	places := changes.CountPlaces([]changes.Change{c})
	switch {
	case c.Effect == changes.Weakens:
		return Weakening
	case c.Effect == changes.Neutral && (c.Stated || c.Repeats || c.Corrects() || onlyRedates(c)), onlyPunctuates(c):
		return Counted
	case c.Effect == changes.NotCompared:
		return Uncompared
	case places.Added > 0, getsStatus(c, "STATUS_IN_USE"):
		return Arrival
	case places.Gone > 0, getsStatus(c, "STATUS_RETIRED"), c.Effect == changes.Strengthens:
		return Departure
	}
	return Rewording
}

// looksLikeDate matches a year, or a day with or without its time, in the usual ways to write them.
var looksLikeDate = lazy.Regexp(`^(\d\d?[./-]){0,2}(19|20)\d\d([./-]\d\d?){0,2}([ T][\d:.+Z-]+)?$`)

// onlyRedates reports whether a cell without a meaning has another date, as the year of a report
// or the day of a row's last edit has in each new version.
func onlyRedates(c changes.Change) bool {
	return c.InWords() && looksLikeDate.MatchString(c.Old.String()) && looksLikeDate.MatchString(c.New.String())
}

func getsStatus(c changes.Change, status string) bool {
	return strings.HasSuffix(c.Field, ".status") && c.New.Code == status
}

// RankIn returns the rank of a change in a row that has a watched technology or none.
func RankIn(c changes.Change, isWatched bool) Rank {
	rank := RankOf(c)
	isPromoted := rank == Uncompared || rank == Rewording && hasWords(c) || rank == Arrival && !c.IsAboutPlaces()
	if isWatched && isPromoted {
		return OfWatched
	}
	if isWatched && rank == Counted && speaksOfWatched(c) {
		return Rewording
	}
	return rank
}

// speaksOfWatched reports whether c is a first answer that says something new of a watched technology.
func speaksOfWatched(c changes.Change) bool {
	return c.Stated && !c.Repeats && c.InWords() && vocabulary.Mentions(c.New.String()) != nil
}

func hasWords(c changes.Change) bool { return len(c.Edits) > 0 && !c.IsAboutPlaces() }

// weight orders changes by their rank, and within that by tieBreak.
type weight uint8

const ties = 4

func (r Rank) weight() weight { return weight(r) * ties }

func (w weight) rank() Rank { return Rank(w / ties) }

func weightOf(c changes.Change, isWatched bool) weight {
	rank := RankIn(c, isWatched)
	if rank == Rewording && c.Stated { // It leads the rewordings of other systems.
		return rank.weight()
	}
	return rank.weight() + tieBreak(c)
}

// Lead returns the position of the most telling of one revision's changes, or -1 if there are none.
func Lead(list []changes.Change, isWatched bool) int {
	at, best := -1, Unchanged.weight()
	for i, c := range list {
		if w := weightOf(c, isWatched); w < best {
			at, best = i, w
		}
	}
	return at
}

// tieBreak orders the changes of one rank. A total of devices only follows from the places, and what
// a system is for says more than any other text. A value that was replaced says more than one that
// came or went, which may only have moved to another column.
func tieBreak(c changes.Change) weight {
	isReplaced := !c.Old.IsZero() && !c.New.IsZero()
	isPurpose := strings.Contains(c.Field, "purpose") || strings.HasSuffix(c.Field, ".summary")
	switch {
	case c.IsAboutPlaces(), getsStatus(c, "STATUS_IN_USE"):
		return 0
	case isReplaced && isPurpose:
		return 1
	case isReplaced:
		return 2
	}
	return 3
}
