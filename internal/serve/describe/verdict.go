package describe

import (
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
)

// ShownConditions is how many of an assessment's unmet conditions an answer lists.
const ShownConditions = 3

// assessedCode is the code of the only answer on an assessment that gets a tick.
const assessedCode = "DONE"

// LateCondition is the line for an overdue condition, or the link to further ones.
type LateCondition struct {
	Answer
	Assessment string // its key
	Number     int    // from 1; 0 for the link
}

// verdictOf says whether an assessment is complete and what it advises. isOutdated says that a
// promise was weakened after it.
func verdictOf(rd *Reader, assessment *index.Record, isOutdated bool, late []LateCondition) Answer {
	x := assessment.Body.GetAssessment()
	a := Answer{Link: words.Link{Text: words.Label(rd.Enum(x.GetState()))}, Code: index.No, Late: late}
	isCompleted := x.GetState() == declarationv1.AssessmentState_ASSESSMENT_STATE_COMPLETED

	var reservation words.Phrase
	switch {
	case x.GetThresholdOnly() || x.GetKind() == declarationv1.AssessmentKind_ASSESSMENT_KIND_PRE_SCAN:
		reservation = rd.Say("pages.assessed.screened")
	case HasPassed(rd, x.GetValidUntil()):
		reservation = rd.Say("pages.assessed.lapsed")
	case isOutdated:
		reservation = rd.Say("pages.assessed.before")
	}

	switch {
	case x == nil:
		a.Text = WhyNoText(rd.Language, assessment)
		a.Code = index.NotSaid
	case !isCompleted:
	case x.GetRecommendation() == declarationv1.Recommendation_RECOMMENDATION_DO_NOT_CONTINUE:
		a.Text = rd.Say("record.advice.stop")
		a.AddDetail(reservation)
	case reservation != nil:
		a.Text = reservation
	default:
		a.Text, a.Code = adviceToContinue(rd.Language, x)
	}

	if isCompleted {
		a.addUnmetConditions(rd.Language, assessment)
	}
	a.AddDetail(RecordName(rd.Language, assessment))
	if x.GetOutcome() != 0 {
		a.AddDetail(words.Plain(rd.Enum(x.GetOutcome())))
	}
	if until := x.GetValidUntil(); HasPassed(rd, until) {
		a.AddDetail(rd.Say("pages.assessed.expired", "date", rd.Date(until)))
	}
	return a
}

// adviceToContinue answers for a completed assessment that does not advise to stop.
func adviceToContinue(l *words.Language, x *declarationv1.Assessment) (text words.Phrase, code string) {
	unmet, id := 0, "record.advice.unmet"
	for _, c := range x.GetConditions() {
		if !c.GetMet() {
			unmet++
		}
		if c.Met == nil { // The city has not said that it is unmet.
			id = "record.advice.unreported"
		}
	}

	switch {
	case unmet > 0:
		return l.Say(id, "n", unmet), index.No
	case len(x.GetConditions()) > 0:
		return l.Say("record.advice.met"), assessedCode
	case x.GetRecommendation() == declarationv1.Recommendation_RECOMMENDATION_CONTINUE_WITH_CONDITIONS:
		return l.Say("record.advice.conditions"), index.No
	}
	return l.Say("pages.assessed.done"), assessedCode
}

// addUnmetConditions lists the conditions that are not met, in the room that the late ones leave.
func (a *Answer) addUnmetConditions(l *words.Language, assessment *index.Record) {
	room := ShownConditions - len(a.Late)
	if room < 0 { // The last of those leads to more.
		return
	}

	var lines []words.Phrase
	for i, c := range assessment.Body.GetAssessment().GetConditions() {
		isLate := slices.ContainsFunc(a.Late, func(late LateCondition) bool { return late.Assessment == assessment.Key() && late.Number == i+1 })
		switch {
		case c.GetMet() || isLate:
		case c.GetDueOn() == "":
			lines = append(lines, l.Say("record.condition", "number", i+1, "text", l.Own(c.GetText())))
		default:
			lines = append(lines, l.Say("record.condition.due", "number", i+1, "date", l.Date(c.GetDueOn()), "text", l.Own(c.GetText())))
		}
	}

	for _, line := range first(lines, room) {
		a.AddDetail(line)
	}
	if len(lines) > room {
		a.AddDetail(l.Say("pages.more", "n", len(lines)-room))
	}
}

// assessedQuestion asks whether the risks were assessed.
func assessedQuestion(l *words.Language, a Answer) question {
	symbol := "M-7 0H7"
	if a.Code == assessedCode {
		symbol = "M-7 0l5 5 9-10"
	}
	return question{a, l.Say("pages.assessed"), symbol, "assessed"}
}

// AddVerdict gives an assessment's own page the answer that its systems' pages have.
func AddVerdict(rd *Reader, p *Description) {
	p.Questions = []question{assessedQuestion(rd.Language, verdictOf(rd, p.Record, p.isOutdated, p.LateConditions))}
}
