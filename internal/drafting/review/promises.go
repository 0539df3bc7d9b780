package review

import (
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
)

// findPromises reminds of each commitment whose scope names a draft's record. If the batch adds a system
// or may weaken anything, it also reminds of those about that record's data, and of those without a scope.
// A table also gets what the city says that it does not use, because nobody has looked at each of its rows.
func (r *reviewer) findPromises() {
	mayBreak := slices.ContainsFunc(r.Changes, func(c changes.Change) bool {
		return c.Effect == changes.Weakens || c.Effect == changes.NotCompared
	})
	newSystems := 0
	for _, d := range r.Drafts {
		if d.Operation == declaration.Publish && d.Body.GetDeployment() != nil {
			newSystems++
		}
		mayBreak = mayBreak || newSystems > 0 || d.Operation == declaration.Publish && d.Body.GetDataUse() != nil
	}
	isTable := r.rows > 0 || newSystems > 1

	for _, record := range r.Records {
		if record.Body.GetCommitment() == nil {
			continue
		}
		subject := record.Statement.Subject.String()
		body := r.after(subject)
		c := body.GetCommitment()
		if c == nil || c.GetState() == declarationv1.CommitmentState_COMMITMENT_STATE_ABANDONED {
			continue
		}

		isWide := mayBreak && (c.GetText() != nil || c.GetNegative() != nil && isTable)
		name := func(l *words.Language) words.Phrase {
			if name := l.RecordName(body); name != nil {
				return name
			}
			return words.Own(subject, "")
		}
		for _, d := range r.draftsIn(c.GetScope(), isWide) {
			if d != r.drafted[subject] {
				r.notes = append(r.notes, Note{Kind: Promise, Draft: d, Other: subject, Args: []any{name}})
			}
		}
	}
}

// draftsIn returns the drafts of the records in a scope. A wide scope also has their data uses. If it is
// empty it has all records, for which the first draft stands.
func (r *reviewer) draftsIn(scope []string, isWide bool) (drafts []*draft.Draft) {
	if len(scope) == 0 && isWide && len(r.Drafts) > 0 {
		return r.Drafts[:1]
	}

	covered := slices.Clone(scope)
	if isWide {
		for _, subject := range scope {
			covered = append(covered, declaration.DataUses(r.before(subject))...)
		}
	}
	slices.Sort(covered)

	for _, subject := range slices.Compact(covered) {
		if d := r.drafted[subject]; d != nil {
			drafts = append(drafts, d)
		}
	}
	return drafts
}
