package web

import (
	"context"
	"fmt"
	"slices"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/duties"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

// policyPage is the data of templates/policy.html.
type policyPage struct {
	Request words.Link // the secretariat's words
	Stages  []stageGroup
}

// stageGroup is the members that are at one stage.
type stageGroup struct {
	Name    words.Phrase
	Members []stageMember
}

type stageMember struct {
	words.Link
	IsLate bool
	Shown  duties.Evidence
}

func preparePolicies(v *visit, ctx context.Context) error {
	if v.format == ".png" {
		v.Language = pngLanguage(v.Language)
	}
	return v.needReport(ctx)
}

func showPolicies(v *visit, ctx context.Context) (*page, error) {
	if err := v.chooseGroup(); err != nil {
		return nil, err
	}
	if len(v.query["policy"]) > 1 {
		return nil, v.badRequest("search.error.several", "name", "policy")
	}
	t, err := duties.PolicyTableOf(ctx, v.Review)
	if err != nil {
		return nil, err
	}
	if !v.query.Has("policy") {
		l := t.List()
		describe.NoteGroup(v.Reader, l)
		return &page{Template: "policies", Title: v.inGroupTitle(v.Say("policy.title")), Lede: v.Say("policy.lede"), List: l, Data: t}, nil
	}
	i := slices.IndexFunc(t.Rows, func(r duties.PolicyRow) bool { return r.Code == v.Param("policy") })
	if i < 0 {
		return nil, v.badValue("policy", v.Param("policy"))
	}
	return showPolicy(ctx, v, t.Rows[i])
}

// showPolicy names the members at each stage of one policy.
func showPolicy(ctx context.Context, v *visit, row duties.PolicyRow) (*page, error) {
	var data policyPage
	if row.Request != nil {
		request, err := v.View.Record(ctx, row.Request.Key)
		if err != nil {
			return nil, err
		}
		data.Request = words.Link{Text: describe.Quotation(v.Language, request.Body.GetNotice().GetText()), Href: describe.RecordLink(v.Reader, request).Href}
	}
	l := &listing.List{Columns: []string{"city", "name", "policy", "stage", "record", "due_on", "late"}, Later: []string{"answered_on", "after_due"}}
	shown, err := duties.PolicyEvidence(ctx, v.Review, row.Policy)
	if err != nil {
		return nil, err
	}
	describe.NoteGroup(v.Reader, l)
	for _, stage := range index.Stages() {
		group := stageGroup{Name: v.Say("policy.stage." + string(stage))}
		for _, m := range row.Members {
			if m.Stage != stage {
				continue
			}
			to := v.Member(m.City).Link
			if m.Key != "" {
				to.Href = v.Link("/records/" + m.Key)
			}
			group.Members = append(group.Members, stageMember{to, m.IsLate(), shown[m.City]})
			l.Items = append(l.Items, listing.Item{
				ID: fmt.Sprintln(m.City, m.Policy, stage), Link: to, Summary: group.Name, Rests: listing.Basis{Organisation: m.City},
				Cells: []any{
					m.City, to.Text.String(), m.Policy, string(stage), listing.OrNil(m.Key), listing.OrNil(m.Owed.DueOn), m.IsLate(),
					listing.OrNil(shown[m.City].Day), shown[m.City].IsAfterDue,
				},
			})
		}
		if group.Members != nil {
			data.Stages = append(data.Stages, group)
		}
	}
	return &page{
		Template: "policy", Title: v.inGroupTitle(row.Link.Text), List: l, Data: data,
		Lede:   words.Join(" · ", v.Say("pages.pair", "name", v.Say("policy.adopted"), "value", row.Figure), row.Asked),
		Crumbs: []words.Link{{Text: v.Say("round.policies"), Href: describe.GroupLink(v.Reader, duties.PoliciesPattern)}},
	}, nil
}
