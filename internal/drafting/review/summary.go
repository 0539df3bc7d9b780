package review

import (
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// findOwnSummaries reminds the officer that a summary in her own words may be older than her answers.
func (r *reviewer) findOwnSummaries() {
	for _, d := range r.Drafts {
		own := textIn(d.Body.GetAssessment().GetPublicSummary(), d.Body.GetLanguage())
		if own == "" || d.Operation == declaration.Withdraw {
			continue
		}
		if text := Summary(d.Body); text != "" && !slices.Equal(strings.Fields(own), strings.Fields(text)) {
			r.add(Remark, d, "assessment.public_summary", "desk.wrong.summary")
		}
	}
}

// Summary writes the public summary that follows from an assessment's answers. It returns "" for any other
// record, and for an assessment that only names a report.
func Summary(body *declarationv1.Body) string {
	a := body.GetAssessment()
	l := words.In(body.GetLanguage())
	if a == nil || a.GetMethod() == l.Text("desk.text.method.report") {
		return ""
	}
	noteOn := func(id string) string {
		for _, c := range a.GetCriteria() {
			if c.GetId() == id {
				return textIn(c.GetNote(), body.GetLanguage())
			}
		}
		return ""
	}

	paragraphs := []string{noteOn("need")}
	if tried := noteOn("least"); tried != "" {
		paragraphs = append(paragraphs, l.Text("desk.text.tried", "text", tried))
	}
	for _, c := range a.GetCriteria() {
		if c.Result != nil && c.GetResult() != declarationv1.CriterionResult_CRITERION_RESULT_MET {
			paragraphs = append(paragraphs, l.Text("pages.pair", "name", words.Capital(l.Enum(c.GetResult())), "value", l.Quote(l.Own(c.GetText()))))
		}
	}
	for _, r := range a.GetRisks() {
		paragraphs = append(paragraphs, l.Text("desk.text.risk", "risk", l.Own(r.GetText()), "measure", l.Own(r.GetMitigation())))
	}

	var groups []words.Phrase
	for _, c := range a.GetConsulted() {
		groups = append(groups, words.Plain(l.Enum(c.GetGroup())))
	}
	if groups != nil {
		paragraphs = append(paragraphs, l.Text("desk.text.heard", "groups", l.List(groups...)))
	}
	return strings.TrimSpace(strings.Join(paragraphs, "\n\n"))
}

// textIn returns a text in exactly one language, or "".
func textIn(text *declarationv1.LocalizedText, lang string) string {
	for _, t := range text.GetTexts() {
		if t.GetLang() == lang {
			return t.GetValue()
		}
	}
	return ""
}
