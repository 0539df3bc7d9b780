package rulebook

import (
	"context"
	"slices"
	"strings"
	"unicode"

	"github.com/cityproof/cityproof/internal/answers/index"
)

// InForce returns the book that applies on a day, among those that a registry has logged.
func InForce(logged []index.RuleBook, day string) (*Book, error) {
	return new(Judge).inForce(editions(logged, day), day)
}

// Timed is a duty of a city that has a period.
type Timed struct {
	*Rule
	// Days counts from the admission, and is 0 for what is owed at once. It is nil for a rule that
	// waits for an event, and whose sentence names the period.
	Days *int
}

// TimedDuties returns the duties with a period that a city takes on by joining on a day, the
// weightiest first. It runs the rules for a city that has published nothing, so that the periods are
// those by which the city will be judged.
func (b *Book) TimedDuties(ctx context.Context, day string) ([]Timed, error) {
	s, err := b.Open(ctx, day, caseCity, day)
	if err != nil {
		return nil, err
	}
	defer s.Close()
	var marks []Mark
	logIsAlive := []index.Invented{{City: caseCity, Day: day, Anchor: true}}
	err = s.Try(ctx, logIsAlive, false, func() (err error) {
		marks, err = b.Foresee(ctx, s, caseCity)
		return err
	})
	if err != nil {
		return nil, err
	}
	var duties []Timed
	for _, r := range b.Rules {
		days := daysForNewcomer(marks, r.ID, day)
		namesPeriod := strings.ContainsFunc(r.Sentence, unicode.IsDigit)
		if !r.ForSecretariat() && (days != nil || namesPeriod) {
			duties = append(duties, Timed{r, days})
		}
	}
	slices.SortStableFunc(duties, func(a, b Timed) int { return b.Weight - a.Weight })
	return duties, nil
}

// daysForNewcomer returns how soon after a day the first of a rule's marks falls due, or nil if none does.
func daysForNewcomer(marks []Mark, rule, day string) *int {
	var due []int
	for _, m := range marks {
		switch {
		case m.Rule != rule || m.Verdict == Met:
		case m.DueOn != "":
			due = append(due, max(0, DaysBetween(day, m.DueOn)))
		case m.Verdict == NotMet:
			due = append(due, 0)
		}
	}
	if due == nil {
		return nil
	}
	return new(slices.Min(due))
}
