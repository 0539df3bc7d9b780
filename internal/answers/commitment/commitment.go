package commitment

import (
	"cmp"
	"context"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
)

// The states of a commitment.
const (
	Overdue   = "overdue"
	Withdrawn = "withdrawn" // also: abandoned
	Unknown   = "unknown"   // its text can't be read, or the rules have not judged it yet
	Kept      = "kept"
	Weakened  = "weakened" // at any time
	Open      = "open"     // none of the others, apart from Late and Erased

	Contradicted = "contradicted" // a system that it rules out has been in use while it stood
	Short        = "short"        // it is called done, short of its own target; this takes the place of Kept
	Late         = "late"         // it was reported as met only after its date
	Erased       = "erased"       // an earlier version is erased, and can't be compared
)

// States returns all states, in the order in which a commitment has them.
func States() []string {
	return []string{Overdue, Withdrawn, Contradicted, Unknown, Short, Kept, Weakened, Open, Late, Erased}
}

// Commitment is one promise on one day.
type Commitment struct {
	index.Commitment
	// States has every state that holds, so that none hides another. It is never empty.
	States []string
	// Mark is zero if no rule says whether the commitment is kept.
	Mark rulebook.Mark
	// DueOn is the date of Mark, or else the city's own, or "".
	DueOn string
}

// decide gives a commitment its states.
func decide(logged index.Commitment, report *rulebook.Report) Commitment {
	c := Commitment{Commitment: logged}
	if report.Book.RanksDuties() {
		c.PassedOn, c.Passed = c.LapsedOn, c.Lapsed
	}
	account := report.Account(c.City)
	judged := account != nil && account.Judged()
	if judged {
		c.Mark = account.Commitments[c.Key]
	}
	if report.Stale && c.Mark.Rule != "" && !slices.Contains(c.Mark.Because, c.Newest) { // It is about an earlier revision.
		c.Mark, judged = rulebook.Mark{}, false
	}
	add := func(state string, holds bool) {
		if holds {
			c.States = append(c.States, state)
		}
	}
	add(Overdue, c.Mark.Verdict == rulebook.Overdue)
	add(Withdrawn, c.Ended)
	add(Contradicted, len(c.Conflicts) > 0 && c.Conflicts[0].From <= report.Day)
	add(Unknown, !c.Ended && (!judged || !c.Readable || c.Mark.Verdict == rulebook.Unknown || c.Lost != 0 && c.ErasedOn == ""))
	add(Short, c.Short != 0)
	add(Kept, c.Mark.Verdict == rulebook.Met && c.Short == 0)
	add(Weakened, c.Weakened != 0)
	add(Open, c.States == nil && (c.MissedOn == "" || c.DoneOn == "" || c.Mark.Verdict != rulebook.NotMet))
	add(Late, c.MissedOn != "")
	add(Erased, c.ErasedOn != "")
	c.DueOn = cmp.Or(c.Mark.DueOn, c.StatedOn)
	return c
}

// Is reports whether a state holds.
func (c Commitment) Is(state string) bool { return slices.Contains(c.States, state) }

// Query selects commitments. An empty field selects all.
type Query struct {
	Cities, States []string // any of them
	Key            string
	// Since and Until are the first and the last due day. Each leaves out what has no date.
	Since, Until string
}

func (q Query) fits(c Commitment) bool {
	switch {
	case len(q.Cities) > 0 && !slices.Contains(q.Cities, c.City), q.Key != "" && q.Key != c.Key:
		return false
	case len(q.States) > 0 && !slices.ContainsFunc(q.States, c.Is):
		return false
	}
	return c.DueOn >= q.Since && (q.Until == "" || c.DueOn != "" && c.DueOn <= q.Until)
}

// List returns the commitments that fit a query, by due date, city and number. Those without a date
// come last. The report must be of the view's day.
func List(ctx context.Context, v *index.View, report *rulebook.Report, q Query) ([]Commitment, error) {
	all, err := v.Commitments(ctx)
	var out []Commitment
	for _, logged := range all {
		if c := decide(logged, report); q.fits(c) {
			out = append(out, c)
		}
	}
	slices.SortStableFunc(out, func(a, b Commitment) int { return cmp.Compare(cmp.Or(a.DueOn, "~"), cmp.Or(b.DueOn, "~")) })
	return out, err
}
