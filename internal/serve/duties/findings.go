package duties

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// Finding is a finding with what became of it.
type Finding struct {
	words.Link
	Whose   words.Phrase
	Void    words.Phrase // why it does not count
	Unsure  bool         // Void says only that the site can't tell, which the page says once
	Replies []words.Link
	Check   words.Link // links to the rule's result for the city today
}

// isVoid reports whether the secretariat published a finding without telling the city in time.
func isVoid(rv *Review, r *index.Record) bool {
	a := rv.Report.Account(r.City)
	return a != nil && a.Void[r.Key()]
}

// FindingLink says what a finding found.
func FindingLink(ctx context.Context, rv *Review, r *index.Record) (words.Link, error) {
	f, to := r.Body.GetFinding(), describe.RecordLink(rv.Reader, r)
	if f.GetType() == declarationv1.FindingType_FINDING_TYPE_SCORECARD && rulebook.IsDay(f.GetAsOf()) {
		to.Text = rv.Say("duties.findings.scorecard", "date", rv.Date(f.GetAsOf()))
	}
	city := f.GetAbout().GetCity()
	if _, known := rv.Members[city]; !known {
		return to, nil
	}
	m := rulebook.Mark{City: city, Rule: f.GetRuleId()}
	if _, err := declaration.ParseSubject(f.GetAbout().GetSubject()); err == nil {
		m.About = city + "/" + f.GetAbout().GetSubject()
	}
	thing, err := subjectOf(ctx, rv.Reader, &m)
	to.Text = words.Join(" · ", rv.Say("pages.pair", "name", rv.CityName(city), "value", rv.RuleTitle(m.Rule)), thing, words.Plain(rv.Enum(f.GetVerdict())))
	return to, err
}

// addFinding says what became of the secretariat's finding about a duty, if there is one that counts.
func addFinding(ctx context.Context, rv *Review, d *Duty) error {
	findings, err := findingsOf(ctx, rv, &d.Mark)
	for _, r := range findings {
		if r.Operation == declaration.Withdraw {
			d.Found = rv.Say("duties.found.withdrawn", "date", rv.Date(r.KnownOn))
			continue
		}
		exchanges, err := rv.View.Exchanges(ctx, r)
		switch last := len(exchanges) - 1; {
		case last < 0:
			d.Found = rv.Say("duties.found", "date", rv.Date(r.KnownOn))
		case exchanges[last].Finding.ID != r.ID:
			d.Found = words.Join(" · ", rv.Say("duties.found", "date", rv.Date(r.KnownOn)), quoteExchanges(rv.Reader, r, exchanges[last:])[0].Text)
		case len(exchanges[last].Answers) == 0:
			d.Found = rv.Say("duties.found.disputed", "date", rv.Date(r.KnownOn))
		default:
			d.Found = rv.Say("duties.found.answered", "date", rv.Date(exchanges[last].Answers[0].KnownOn))
		}
		d.Replies = quoteExchanges(rv.Reader, r, exchanges[max(0, len(exchanges)-1):])
		return err
	}
	return err
}

// findingsOf returns the secretariat's findings about a duty that are not void.
func findingsOf(ctx context.Context, rv *Review, m *rulebook.Mark) ([]*index.Record, error) {
	findings, err := findingsAbout(ctx, rv, m.City)
	key, _ := m.Record()
	return slices.DeleteFunc(slices.Clone(findings), func(r *index.Record) bool {
		f := r.Body.GetFinding()
		return isVoid(rv, r) || f.GetRuleId() != m.Rule || f.GetDueOn() != m.DueOn || f.GetAbout().GetSubject() != strings.TrimPrefix(key, m.City+"/")
	}), err
}

// isCleared reports whether the secretariat has published findings about a duty, and has withdrawn them all.
func isCleared(ctx context.Context, rv *Review, m *rulebook.Mark) (bool, error) {
	findings, err := findingsOf(ctx, rv, m)
	return len(findings) > 0 && !slices.ContainsFunc(findings, func(r *index.Record) bool { return r.Operation != declaration.Withdraw }), err
}

// findingsAbout returns the secretariat's newest findings about a city. A Review reads them once.
func findingsAbout(ctx context.Context, rv *Review, city string) ([]*index.Record, error) {
	const newest = 100
	if findings, read := rv.charged[city]; read {
		return findings, nil
	}
	var findings []*index.Record
	for _, id := range slices.Sorted(maps.Keys(rv.Members)) { // The report may hold only one city.
		if !rv.Members[id].Secretariat {
			continue
		}
		its, _, err := rv.View.Findings(ctx, index.FindingQuery{About: city, By: id, Limit: newest})
		if err != nil {
			return nil, err
		}
		if rv.Members[id].Left { // A successor's are newer.
			findings = slices.Concat(findings, its)
		} else {
			findings = slices.Concat(its, findings)
		}
	}
	if rv.charged == nil {
		rv.charged = map[string][]*index.Record{}
	}
	rv.charged[city] = findings
	return findings, nil
}

// noticeText quotes a notice.
func noticeText(l *words.Language, r *index.Record) words.Phrase {
	if r.Body == nil {
		return describe.RecordName(l, r)
	}
	const most = 8
	var all []words.Phrase // Its languages need not say the same, and a reply answers them all.
	for _, t := range first(r.Body.GetNotice().GetText().GetTexts(), most) {
		all = append(all, describe.Quotation(l, &declarationv1.LocalizedText{Texts: []*declarationv1.Text{t}}))
	}
	return words.Join(" / ", all...)
}

// FindingOf says what a record of a finding found, whether it counts, and who has replied.
func FindingOf(ctx context.Context, rv *Review, r *index.Record) (*Finding, error) {
	to, err := FindingLink(ctx, rv, r)
	if err != nil {
		return nil, err
	}
	f, id := r.Body.GetFinding(), "duties.findings.member"
	if rv.Members[r.City].Secretariat {
		id = "duties.findings.secretariat"
	}
	p := &Finding{Link: to, Whose: rv.Say(id, "name", rv.CityName(r.City), "date", rv.Date(r.KnownOn))}
	p.Void = whyVoid(rv, r)
	p.Unsure = p.Void.String() == rv.Text("duties.findings.unchecked")
	city := f.GetAbout().GetCity()
	if _, known := rv.Members[city]; known && rv.Report.Book.Rule(f.GetRuleId()) != nil {
		p.Check = words.Link{Text: rv.Say("duties.findings.now"), Href: rv.Link("/rules/"+f.GetRuleId(), "city", city)}
	}
	exchanges, err := rv.View.Exchanges(ctx, r)
	p.Replies = quoteExchanges(rv.Reader, r, exchanges)
	return p, err
}

// whyVoid says why a finding does not count, or may not. It returns nil if it counts. The report may be nil.
func whyVoid(rv *Review, r *index.Record) words.Phrase {
	switch {
	case r.Operation == declaration.Withdraw:
		return rv.Say("duties.findings.withdrawn", "text", describe.Quotation(rv.Language, r.Body.GetReason()))
	case rv.Report != nil && isVoid(rv, r):
		return rv.Say("duties.findings.void")
	case rv.Members[r.City].Secretariat && r.Body.GetFinding().GetAbout() != nil && (rv.Report == nil || !IsJudged(rv, r.City)):
		return rv.Say("duties.findings.unchecked")
	}
	return nil
}

// quoteExchanges quotes each dispute and its answer. It says if they are about another revision than the one that is shown.
func quoteExchanges(rd *describe.Reader, shown *index.Record, exchanges []index.Exchange) (out []words.Link) {
	for _, e := range exchanges {
		if e.Finding.ID == shown.ID {
			out = append(out, quoteReply(rd, "duties.findings.dispute", e.Dispute))
			for _, answer := range e.Answers {
				out = append(out, quoteReply(rd, "duties.findings.answer", answer))
			}
			continue
		}
		// The words are not quoted here, because that revision may have said something else.
		out = append(out, words.Link{Text: rd.Say("duties.findings.dispute.other", "name", rd.CityName(e.Dispute.City), "version", e.Finding.Revision),
			Href: rd.Link("/records/"+e.Finding.Key(), "revision", fmt.Sprint(e.Finding.Revision))})
	}
	return out
}

func quoteReply(rd *describe.Reader, id string, n *index.Record) words.Link {
	return words.Link{Text: rd.Say(id, "name", rd.CityName(n.City), "date", rd.Date(n.KnownOn), "text", noticeText(rd.Language, n)),
		Href: describe.RecordLink(rd, n).Href}
}
