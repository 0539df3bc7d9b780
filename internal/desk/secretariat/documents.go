package secretariat

import (
	"context"
	"fmt"
	"maps"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/adoption"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// documentsPart is the cities' answers to the secretariat's requests for policies. The rules count
// any attachment, so only a person can tell whether a rank is earned.
type documentsPart struct {
	Asked  []askedPolicy
	Cities []cityDocuments // those that show any
	Part   frame.Part
}

type askedPolicy struct {
	Name           words.Phrase
	Adopted, Total int
}

// cityDocuments has a city's answers together, so that one document for all policies stands out.
type cityDocuments struct {
	Name    words.Phrase
	Answers []policyAnswer
}

type policyAnswer struct {
	Policy    words.Phrase
	Day       string // of the revision's entry in the log
	Documents []document
}

type document struct {
	words.Link
	URL string // where it is, if the log has only its address
}

// documentsOf returns nil if no request stands on the reader's day, which is also the report's.
func documentsOf(ctx context.Context, v *frame.Visit, rd *describe.Reader, report *rulebook.Report) (*documentsPart, error) {
	policies, err := adoption.Survey(ctx, rd.View, report, func(string) bool { return true })
	if err != nil {
		return nil, err
	}
	p, answers := &documentsPart{}, map[string][]index.Adoption{}
	for _, policy := range policies {
		if policy.Request == nil {
			continue
		}
		p.Asked = append(p.Asked, askedPolicy{adoption.Name(v.Language, policy.Code), policy.Adopted(), len(policy.Members)})
		for _, m := range policy.Members {
			if m.Stage == index.Practised || m.Stage == index.Written {
				answers[m.City] = append(answers[m.City], m.Adoption)
			}
		}
	}
	var cities []string
	cities, p.Part = frame.Cut(v, "documents", slices.Sorted(maps.Keys(answers)))
	for _, city := range cities {
		row := cityDocuments{Name: rd.CityName(city)}
		for _, a := range answers[city] {
			rd.View.Release()
			r, err := rd.View.Record(ctx, a.Key)
			if err != nil {
				return nil, err
			}
			row.Answers = append(row.Answers, answerIn(rd, r, a.Policy))
		}
		p.Cities = append(p.Cities, row)
	}
	if p.Asked == nil {
		return nil, nil
	}
	return p, nil
}

// answerIn returns all attachments of a commitment, or the one that a report names for a policy.
func answerIn(rd *describe.Reader, r *index.Record, policy string) policyAnswer {
	answer := policyAnswer{Policy: adoption.Name(rd.Language, policy), Day: r.KnownOn}
	report := r.Body.GetNotice().GetReport()
	for _, file := range declaration.Joined(r.Body).GetAttachments() {
		if report != nil && !slices.ContainsFunc(report.GetPolicies(), func(p *declarationv1.PolicyReport) bool {
			return p.GetPolicy().GetCode() == policy && p.GetDocument() == file.GetTitle()
		}) {
			continue
		}
		d := document{Link: words.Link{Text: words.Own(file.GetTitle(), ""), Href: describe.WebAddress(file.GetUrl())}, URL: file.GetUrl()}
		if node := describe.WebAddress(rd.Members[r.City].URL); file.GetSize() > 0 && node != "" {
			d.Href, d.URL = fmt.Sprintf("%s/log/attachments/%x", node, file.GetSha256()), ""
			if declaration.Parts(r.Body, file.GetSha256()) != nil {
				d.Href = fmt.Sprintf("%s/log/files/%x/%x", node, r.BodySHA256, file.GetSha256())
			}
		}
		answer.Documents = append(answer.Documents, d)
	}
	return answer
}
