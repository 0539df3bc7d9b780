package changes

import (
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Assessed is what a register says of a completed impact assessment. Of several cells, the one
// with the greatest value counts.
type Assessed int

// The answers.
const (
	AssessedUnsaid Assessed = iota
	AssessedNo
	AssessedDoubtful // it says something that is neither yes nor no
	AssessedYes
)

// AssessedBy returns the answer of a filled cell with a SourceCell.term.
func AssessedBy(term string) Assessed {
	switch term {
	case "completed":
		return AssessedYes
	case "none", "planned", "started":
		return AssessedNo
	}
	return AssessedDoubtful
}

// AssessedIn returns the answer of a copied row, by the terms that the observer has signed.
func AssessedIn(b *declarationv1.Body) (answer Assessed) {
	for _, c := range first(b.GetSource().GetSaid(), MaxCells) {
		switch column := Column(c.GetColumn()); {
		case column.In(b).Meaning() != "assessment" || !cell.Said(c.GetValue()):
		case c.Meaning != nil:
			answer = max(answer, AssessedBy(c.GetTerm()))
		case column == DutchAssessments:
			answer = max(answer, AssessedBy(TermOfTitles(c.GetValue())))
		default:
			answer = max(answer, AssessedBy(evidentTerm(c.GetValue(), b)))
		}
	}
	return answer
}

// AssessedInWords returns the answer of a row that a city has imported from a known register. Any
// other head may ask something else, such as whether an assessment is needed. The city's later word
// that there is none yet counts more.
func AssessedInWords(b *declarationv1.Body) (answer Assessed) {
	isOwed := b.GetDeployment().GetExemption().GetGround() == declarationv1.ExemptionGround_EXEMPTION_GROUND_NOT_YET_ASSESSED
	if isOwed || strings.HasPrefix(b.GetSourceId(), "table:") {
		return answer
	}
	for _, c := range declaration.Words(b, "assessment") {
		switch column := Column(strings.TrimSuffix(c.Head, ".title")); {
		case column == DutchAssessments:
			answer = max(answer, AssessedBy(TermOfTitles(c.Value)))
		case registerColumns[column] == "assessment":
			answer = max(answer, AssessedBy(evidentTerm(c.Value, b)))
		}
	}
	return answer
}

// evidentTerms are for cells from before schema 5. They don't grow with the words that mappings
// know, so that what is published keeps its answer.
var evidentTerms = map[string]string{
	"completed": "done,completed,complete,uitgevoerd,afgerond,réalisée,realizada,concluída,durchgeführt,abgeschlossen,実施済,実施済み,완료,已完成",
	"started":   "in progress,ongoing,started,underway,loopt,in uitvoering,en cours,en curso,em andamento,in arbeit,実施中,진행중,进行中",
	"planned":   "planned,gepland,prévue,prevista,geplant,予定,예정",
	"none":      "none,not done,not required,not needed,niet uitgevoerd,niet nodig,未実施,미실시",
}

// evidentTerm returns the term of a cell that is, as a whole, an answer, a past day or addresses.
func evidentTerm(text string, b *declarationv1.Body) string {
	yes, notAnswer := cell.YesNoIn(text, b.GetLanguage())
	_, notDate := declaration.ParseDate(text)
	switch {
	case notAnswer == nil && !yes:
		return "none"
	case notAnswer == nil, IsLinks(text), notDate == nil && text <= b.GetSource().GetReadAt():
		return "completed"
	}
	for term, all := range evidentTerms {
		if slices.Contains(strings.Split(all, ","), strings.ToLower(strings.TrimSuffix(text, "."))) {
			return term
		}
	}
	return ""
}

// IsLinks reports whether a cell has web addresses and no words. Words may say that a report is
// yet to appear there.
func IsLinks(text string) bool {
	return strings.Contains(text, "://") && !slices.ContainsFunc(strings.Fields(text), func(word string) bool {
		return !strings.Contains(word, "://") && len(tokens(word)) > 0
	})
}

// TermOfTitles returns the term of the Dutch register's list of the assessments that were made.
// A title is free text, so a list that denies or postpones something has no term.
func TermOfTitles(text string) string {
	title := strings.ToLower(strings.TrimLeft(text, "0123456789: "))
	doubts := strings.Fields("geen niet nog wordt zal volgt gepland nee no not none will pending planned")
	isDoubt := func(word string) bool { return slices.Contains(doubts, strings.Trim(word, "().,;:")) }
	if term := evidentTerm(title, nil); term != "" || !cell.Said(title) || slices.ContainsFunc(strings.Fields(title), isDoubt) {
		return term
	}
	return "completed"
}

// effectAfter returns the effect of a changed cell, by the answers of its row.
func (a Assessed) effectAfter(old Assessed) Effect {
	if a == AssessedDoubtful || old == AssessedDoubtful {
		return NotCompared
	}
	return weakensIfPositive(count(old == AssessedYes) - count(a == AssessedYes))
}
