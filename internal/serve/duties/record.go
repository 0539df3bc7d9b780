package duties

import (
	"context"
	"slices"
	"strconv"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/commitment"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// conditionRule is the rule whose marks have the number of an assessment's condition as their part.
const conditionRule = "O-04"

// overdueAbout returns the marks of a city's overdue duties about some of its records.
func overdueAbout(rv *Review, city string, records []*index.Record) (marks []rulebook.Mark) {
	if rv.Report == nil || rv.Observatory() || rv.Report.Account(city) == nil {
		return nil
	}
	for _, m := range rv.Report.Account(city).Duties {
		key, _ := m.Record()
		if m.Verdict == rulebook.Overdue && slices.ContainsFunc(records, func(r *index.Record) bool { return r.Key() == key }) {
			marks = append(marks, m)
		}
	}
	return marks
}

// LateConditions returns the overdue conditions of a system's assessments, each with its own words.
func LateConditions(ctx context.Context, rv *Review, city string, assessments []*index.Record) ([]describe.LateCondition, error) {
	const most = describe.ShownConditions
	marks := slices.DeleteFunc(overdueAbout(rv, city, assessments), func(m rulebook.Mark) bool { return m.Rule != conditionRule })
	owed, err := Describe(ctx, rv, first(marks, most))
	if err != nil {
		return nil, err
	}
	var out []describe.LateCondition
	for _, d := range owed {
		key, part := d.Record()
		late := describe.LateCondition{Assessment: key}
		late.Link = words.Link{Text: rv.Say("look.condition", "number", part, "late", d.State), Href: d.Href}
		assessment := assessments[slices.IndexFunc(assessments, func(r *index.Record) bool { return r.Key() == key })]
		conditions := assessment.Body.GetAssessment().GetConditions()
		if n, err := strconv.Atoi(part); err == nil && n >= 1 && n <= len(conditions) {
			late.Number = n
			late.AddDetail(words.Shorten(rv.Own(conditions[n-1].GetText()), words.SentenceChars))
		}
		if d.Replies != nil {
			late.AddDetail(words.Capitalised(rv.Say("pages.record.overdue.disputed")))
		}
		out = append(out, late)
	}
	if len(marks) > most {
		all := rv.Link("/overdue", "city", city, "rule", conditionRule)
		more := words.Link{Text: rv.Say("pages.more", "n", len(marks)-most), Href: all}
		out = append(out, describe.LateCondition{Answer: describe.Answer{Link: more}})
	}
	return out, nil
}

// WarnOfOverdue says on a record's page which duties about it, or about its data uses, are overdue.
func WarnOfOverdue(ctx context.Context, rv *Review, p *describe.Description) error {
	const most = 3
	marks := overdueAbout(rv, p.City, append([]*index.Record{p.Record}, p.Uses...))
	owed, err := Describe(ctx, rv, first(marks, most))
	for _, d := range owed {
		late := words.Join(" · ", rv.Say("pages.record.overdue", "duty", rv.Quote(d.Title)), d.State)
		if d.Replies != nil { // The secretariat was not judged, so its finding may be void. Only the dispute is mentioned.
			late = words.Join(" · ", late, rv.Say("pages.record.overdue.disputed"))
		}
		p.Caveats = append(p.Caveats, describe.Caveat{Text: rv.Sentence(late), More: words.Link{Text: rv.Say("duties.rests_on"), Href: d.Href}})
	}
	return err
}

// OtherSide says on a finding's own page whether it counts and who disputes it, and on a dispute's page what was answered.
// People pass these pages on, and each would otherwise show only one side.
func OtherSide(ctx context.Context, rv *Review, r, newest *index.Record) (out []describe.Caveat, err error) {
	var replies []words.Link
	switch {
	case newest.Subject.Kind == declaration.Finding:
		if why := whyVoid(rv, newest); why != nil {
			out = append(out, describe.Caveat{Text: why})
		}
		exchanges, err := rv.View.Exchanges(ctx, r)
		if err != nil {
			return nil, err
		}
		replies = quoteExchanges(rv.Reader, r, exchanges)
	case r.Body.GetNotice().GetType() == declarationv1.NoticeType_NOTICE_TYPE_DISPUTE:
		for _, m := range describe.AllMembers(rv.Reader) {
			if !m.Secretariat {
				continue
			}
			answers, err := rv.View.Replies(ctx, r, m.ID, "DECISION")
			if err != nil {
				return nil, err
			}
			for _, answer := range answers {
				replies = append(replies, quoteReply(rv.Reader, "duties.findings.answer", answer))
			}
		}
	}
	for _, reply := range replies {
		out = append(out, describe.Caveat{More: reply})
	}
	return out, nil
}

// PromiseState returns the states of a commitment as its list has them, or nothing for another record.
func PromiseState(ctx context.Context, rv *Review, r *index.Record) (words.Link, error) {
	if rv.Report == nil || r.Subject.Kind != declaration.Commitment {
		return words.Link{}, nil
	}
	found, err := commitment.List(ctx, rv.View, rv.Report, commitment.Query{Key: r.Key()})
	if len(found) == 0 {
		return words.Link{}, err
	}
	text := rv.Say("pages.pair", "name", rv.Say("pages.facet.status"), "value", describe.PromiseStates(rv.Reader, found[0]))
	if describe.IsAdoptedPolicy(r.Body) && !found[0].Ended {
		if slices.Equal(found[0].States, []string{commitment.Kept}) { // It need never have been promised.
			text = nil
		}
		var adopted words.Phrase
		adopted, err = sayAdopted(ctx, rv.Reader, r)
		text = words.Join(" · ", adopted, text)
	}
	return words.Link{Text: text, Href: rv.Link("/commitments", "city", r.City)}, err
}

// sayAdopted names the day of a policy's adoption, if the city has stated one before that of its signing.
func sayAdopted(ctx context.Context, rd *describe.Reader, newest *index.Record) (words.Phrase, error) {
	revisions, err := rd.View.Revisions(ctx, newest.Key())
	if err != nil {
		return nil, err
	}
	adoption := newest
	for _, r := range revisions {
		if r.Revision < adoption.Revision && r.Body.GetCommitment().GetState() == declarationv1.CommitmentState_COMMITMENT_STATE_DONE {
			adoption = r
		}
	}
	envelope, err := rd.View.Envelope(ctx, adoption) // The index does not know whether the city gave a day, or only a year.
	if err != nil {
		return nil, err
	}
	signed, err := declaration.ParseSigned(envelope)
	if err != nil {
		return nil, err
	}
	text := rd.Say("policy.adopted.one")
	if s := signed.Statement; s.EffectiveOn != declaration.DateOf(s.DeclaredAt) {
		text = words.Join(" · ", text, rd.Say("pages.since.stated", "date", rd.Date(s.EffectiveOn.String())))
	}
	return text, nil
}
