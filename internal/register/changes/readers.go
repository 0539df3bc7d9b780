package changes

import (
	"cmp"
	"math/big"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

// FieldUnknown stands for all changes of a revision whose earlier text could not be compared.
const FieldUnknown = "unknown"

// The fields that have a rule for readers.
const (
	fieldTarget         = "commitment.measure.target"
	fieldStart          = "deployment.starts_on"
	fieldAssessmentCell = wordsPrefix + "assessment"
)

// forReaders corrects the effect that the rule books must keep. For readers a change weakens only if
// the city now does more to people, or promises them less, than it had said.
func (d *differ) forReaders(at place, c Change) Change {
	switch {
	case at.first:
		c.Effect, c.Stated = d.firstAnswerEffect(at, c), true
	case at.stated && at.onlyStates(c), at.completes && at.namesVideo(c), at.namesFirstParty(c):
		c.Effect, c.Stated = Neutral, true
	case c.Field == FieldUnknown && c.Effect == Neutral:
		c.Effect = NotCompared
	case c.Field == fieldTarget && isHarder(at.old.GetCommitment().GetMeasure(), at.new.GetCommitment().GetMeasure()):
		c.Effect = Strengthens
	case c.Field == fieldAssessmentCell:
		c.Effect = assessmentCellEffect(at.old, at.new)
	case c.Effect == Neutral, c.Effect == NotCompared:
	case at.isImplied(c):
		c.Effect, c.Stated = Neutral, at.answers && c.Old.IsZero()
	case c.Field == fieldStart && !lastDay(c.New).After(d.signed), d.followsWithdrawal(at, c):
		c.Effect = Neutral
	case c.Field == "data_use.purposes" && c.ReplacesItem(), d.onlyLosesCode(at, c):
		c.Effect = NotCompared
	}
	return c
}

// namesFirstParty reports whether an import that named only who answers for it gets another party. Its
// cells may have credited that party in other words, so nothing shows that the party is new.
func (p place) namesFirstParty(c Change) bool {
	if !p.answers || !strings.HasSuffix(c.Field, ".parties") || !c.Old.IsZero() || c.Effect != Neutral {
		return false
	}
	had := slices.Concat(p.old.GetDeployment().GetParties(), p.old.GetDataUse().GetParties())
	return !slices.ContainsFunc(had, func(party *declarationv1.Party) bool {
		return party.GetRole() != declarationv1.PartyRole_PARTY_ROLE_ACCOUNTABLE
	})
}

// isImplied reports whether c adds or removes a term that a narrower one implies, before and after.
func (p place) isImplied(c Change) bool {
	wide := cmp.Or(c.New.Code, c.Old.Code)
	if cmp.Or(c.New.Type, c.Old.Type) != "term" || rules()[c.Field].Weakens != Added {
		return false
	}
	kept := termsAt(p.new, c.Field)
	return slices.ContainsFunc(termsAt(p.old, c.Field), func(narrow string) bool {
		scheme, code := splitTerm(narrow)
		wideScheme, wideCode := splitTerm(wide)
		return narrow != wide && vocabulary.Carries(scheme, code, wideScheme, wideCode) && slices.Contains(kept, narrow)
	})
}

// termsAt returns the first terms of a record's own list, each as the Code of its Value.
func termsAt(b *declarationv1.Body, field string) (codes []string) {
	const most = 40 // A hostile body has thousands, and each is held against all.
	dep, use := b.GetDeployment(), b.GetDataUse()
	lists := map[string][]*declarationv1.Term{
		"deployment.capabilities": dep.GetCapabilities(), "deployment.tech": dep.GetTech(), "deployment.purpose": dep.GetPurpose(),
		"data_use.categories": use.GetCategories(), "data_use.subjects": use.GetSubjects(),
	}
	for _, t := range first(lists[field], most) {
		codes = append(codes, messageValue(t.ProtoReflect()).Code)
	}
	return codes
}

// splitTerm splits the Code of a term's Value.
func splitTerm(term string) (vocabulary.Scheme, string) {
	scheme, code, _ := strings.Cut(term, ":")
	return vocabulary.Scheme(scheme), code
}

// followsWithdrawal reports whether an assessment goes, or stops covering a record, after all that it
// loses was withdrawn.
func (d *differ) followsWithdrawal(at place, c Change) bool {
	switch {
	case c.Effect != Weakens:
		return false
	case c.Field == "assessment.covers":
		return d.areWithdrawn(c.Old.Code)
	}
	return c.Field == "assessment.withdrawn" && d.areWithdrawn(at.old.GetAssessment().GetCovers()...)
}

// areWithdrawn reports whether there are subjects, and all are known to be withdrawn.
func (d *differ) areWithdrawn(subjects ...string) bool {
	d.askedStands += len(subjects)
	if len(subjects) == 0 || d.askedStands > maxLookups || d.view.IsWithdrawn == nil {
		return false
	}
	return !slices.ContainsFunc(subjects, func(s string) bool { return !d.view.IsWithdrawn(s) })
}

// assessmentCellEffect judges a changed cell about an assessment as in an observer's copy, if its
// column is that of a known register.
func assessmentCellEffect(old, new *declarationv1.Body) Effect {
	was, is := AssessedInWords(old), AssessedInWords(new)
	if !slices.ContainsFunc(declaration.Words(new, "assessment"), func(c declaration.Cell) bool { return cell.Said(c.Value) }) {
		is = AssessedUnsaid
	}
	// A record of the assessment may take the place of the cell.
	if e := is.effectAfter(was); e != Neutral && len(new.GetDeployment().GetAssessments()) == 0 {
		return e
	}
	return NotCompared
}

// isHarder reports whether a target lies further from the same baseline, in the same direction and unit.
func isHarder(was, now *declarationv1.Measure) bool {
	baseline, from, to := decimal(was.GetBaseline()), decimal(was.GetTarget()), decimal(now.GetTarget())
	if baseline == nil || from == nil || to == nil {
		return false
	}
	return was.GetBaseline() == now.GetBaseline() && proto.Equal(was.GetUnit(), now.GetUnit()) && from.Cmp(baseline)*to.Cmp(from) > 0
}

// decimal returns nil for any other text. A log can hold an exponent that would take for ever.
func decimal(text string) *big.Rat {
	const longest = 40
	if len(text) > longest || strings.Trim(text, "-.0123456789") != "" {
		return nil
	}
	n, _ := new(big.Rat).SetString(text)
	return n
}
