package finding

import (
	"context"
	"encoding/hex"
	"fmt"
	"math"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Subject returns the subject in the judged member's own log that a mark is about, or "".
func Subject(m *rulebook.Mark) string {
	key, _ := m.Record()
	if subject, ok := strings.CutPrefix(key, m.City+"/"); ok {
		return subject
	}
	return ""
}

// Of returns the record of a mark. It copies none of the city's words, because the city could not erase them there.
func Of(report *rulebook.Report, c *index.City, m *rulebook.Mark, told string) *declarationv1.Body {
	f := &declarationv1.Finding{
		Type: declarationv1.FindingType_FINDING_TYPE_OBLIGATION.Enum(), RuleId: &m.Rule, About: &declarationv1.FindingAbout{City: &c.ID},
		TreeSize: new(uint32(min(c.Size, math.MaxUint32))), TreeRoot: c.Root[:],
		Verdict: declarationv1.Verdict(declarationv1.Verdict_value["VERDICT_"+string(m.Verdict)]).Enum(),
	}
	orNil := func(s string) *string {
		if s == "" {
			return nil
		}
		return &s
	}
	f.About.Subject, f.DueOn, f.NotifiedOn = orNil(Subject(m)), orNil(m.DueOn), orNil(told)
	body := Body(report, f)
	if policy, ok := vocabulary.Lookup(vocabulary.GSCAPolicy, m.About); ok { // A finding has no field for that.
		*f.Note.Texts[0].Value += " The policy is “" + policy.Label("en") + "”."
	}
	return body
}

// Body adds a report's day and rule book to a finding, and returns it as a record.
func Body(report *rulebook.Report, f *declarationv1.Finding) *declarationv1.Body {
	f.AsOf = &report.Day
	f.Note = &declarationv1.LocalizedText{Texts: []*declarationv1.Text{{Lang: new("en"), Value: new(Claim(report.Book, f))}}}
	f.RulesetSha256, _ = hex.DecodeString(report.Book.Hash) // It is hex.
	return &declarationv1.Body{Language: new("en"), Record: &declarationv1.Body_Finding{Finding: f}}
}

// Claim says in words what the fields of a finding say. Only those fields can be checked.
func Claim(book *rulebook.Book, f *declarationv1.Finding) string {
	if f.GetType() == declarationv1.FindingType_FINDING_TYPE_SCORECARD {
		return "The scores of " + f.GetAsOf() + "."
	}
	if f == nil {
		return "Its text can't be read."
	}
	title := "a rule"
	if rule := book.Rule(f.GetRuleId()); rule != nil {
		title = rule.Title
	}
	about := strings.TrimSpace(f.GetAbout().GetCity() + " " + f.GetAbout().GetSubject())
	return fmt.Sprintf("%s, %s (%s): %s.", about, title, f.GetRuleId(), words.English().EnumName(f.GetVerdict().String()))
}

// Each calls f with every finding that fits a query.
func Each(ctx context.Context, v *index.View, q index.FindingQuery, f func(*index.Record) error) error {
	for total := 1; q.Offset < total; q.Offset += index.MaxLimit {
		v.Release()
		page, n, err := v.Findings(ctx, q)
		if total = n; err != nil {
			return err
		}
		for _, rec := range page {
			if err := f(rec); err != nil {
				return err
			}
		}
	}
	return nil
}
