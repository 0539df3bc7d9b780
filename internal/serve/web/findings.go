package web

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// published is a finding with what became of it.
type published struct {
	link
	Whose   words.Phrase
	Void    words.Phrase // why it does not count
	Unsure  bool         // Void says only that the site can't tell, which the page says once
	Replies []link
	Check   link // links to the rule's result for the city today
}

// isVoid reports whether the secretariat published a finding without telling the city in time.
func (v *visit) isVoid(r *index.Record) bool {
	a := v.report.Account(r.City)
	return a != nil && a.Void[r.Key()]
}

func (v *visit) findings(ctx context.Context) (*page, error) {
	if err := v.checkCities(v.query["city"]...); err != nil {
		return nil, err
	}
	var rows []*published
	items, l, err := paginate(v, func(cursor *paging.Cursor, offset, limit int) (items []item, total int, err error) {
		records, total, err := v.view.Findings(ctx, index.FindingQuery{About: v.Param("city"), Cursor: cursor, Offset: offset, Limit: limit})
		if err != nil {
			return nil, 0, err
		}
		rows = nil
		for _, r := range records {
			p, err := v.published(ctx, r)
			if err != nil {
				return nil, 0, err
			}
			f := r.Body.GetFinding()
			rows, items = append(rows, p), append(items, item{
				id: fmt.Sprint(r.Leaf, len(p.Replies)), link: p.link, summary: join(" · ", p.Whose, p.Void), updated: r.LoggedAt,
				cells: []any{r.Key(), r.City, f.GetAbout().GetCity(), f.GetRuleId(), f.GetAbout().GetSubject(), verdictOf(f), f.GetAsOf(), f.GetNotifiedOn(), p.Void.String()},
			})
		}
		return items, total, nil
	})
	if err != nil {
		return nil, err
	}
	l.columns, l.items = []string{"finding", "by", "city", "rule", "subject", "verdict", "as_of", "told_on", "void"}, items
	l.tally = v.findingTally()
	lede := v.Say("duties.findings.lede")
	if slices.ContainsFunc(rows, func(p *published) bool { return p.Unsure }) {
		lede = join(" ", lede, v.Say("trend.findings.unchecked"))
	}
	return &page{Template: "findings", Title: v.Say("duties.findings.title", "n", l.Total), Lede: lede, List: l, Data: rows}, nil
}

func verdictOf(f *declarationv1.Finding) string {
	if f.GetVerdict() == 0 {
		return ""
	}
	return strings.TrimPrefix(f.GetVerdict().String(), "VERDICT_")
}

// findingLink says what a finding found.
func (v *visit) findingLink(ctx context.Context, r *index.Record) (link, error) {
	f, to := r.Body.GetFinding(), v.recordLink(r)
	if f.GetType() == declarationv1.FindingType_FINDING_TYPE_SCORECARD && isDay(f.GetAsOf()) {
		to.Text = v.Say("duties.findings.scorecard", "date", v.Date(f.GetAsOf()))
	}
	city := f.GetAbout().GetCity()
	if _, known := v.members[city]; !known {
		return to, nil
	}
	m := rulebook.Mark{City: city, Rule: f.GetRuleId()}
	if _, err := declaration.ParseSubject(f.GetAbout().GetSubject()); err == nil {
		m.About = city + "/" + f.GetAbout().GetSubject()
	}
	thing, err := v.thing(ctx, &m)
	to.Text = join(" · ", v.Say("pages.pair", "name", v.cityName(city), "value", v.RuleTitle(m.Rule)), thing, words.Plain(v.Enum(f.GetVerdict())))
	return to, err
}

// addFinding says what became of the secretariat's finding about a duty, if there is one that counts.
func (v *visit) addFinding(ctx context.Context, d *duty) error {
	findings, err := v.findingsOf(ctx, &d.Mark)
	for _, r := range findings {
		if r.Operation == declaration.Withdraw {
			d.Found = v.Say("duties.found.withdrawn", "date", v.Date(dayOf(r)))
			continue
		}
		exchanges, err := v.view.Exchanges(ctx, r)
		switch last := len(exchanges) - 1; {
		case last < 0:
			d.Found = v.Say("duties.found", "date", v.Date(dayOf(r)))
		case exchanges[last].Finding.ID != r.ID:
			d.Found = join(" · ", v.Say("duties.found", "date", v.Date(dayOf(r))), v.replies(r, exchanges[last:])[0].Text)
		case len(exchanges[last].Answers) == 0:
			d.Found = v.Say("duties.found.disputed", "date", v.Date(dayOf(r)))
		default:
			d.Found = v.Say("duties.found.answered", "date", v.Date(dayOf(exchanges[last].Answers[0])))
		}
		d.Replies = v.replies(r, exchanges[max(0, len(exchanges)-1):])
		return err
	}
	return err
}

// findingsOf returns the secretariat's findings about a duty that are not void.
func (v *visit) findingsOf(ctx context.Context, m *rulebook.Mark) ([]*index.Record, error) {
	findings, err := v.findingsAbout(ctx, m.City)
	key, _ := m.Record()
	return slices.DeleteFunc(slices.Clone(findings), func(r *index.Record) bool {
		f := r.Body.GetFinding()
		return v.isVoid(r) || f.GetRuleId() != m.Rule || f.GetDueOn() != m.DueOn || f.GetAbout().GetSubject() != strings.TrimPrefix(key, m.City+"/")
	}), err
}

// isCleared reports whether the secretariat has published findings about a duty, and has withdrawn them all.
func (v *visit) isCleared(ctx context.Context, m *rulebook.Mark) (bool, error) {
	findings, err := v.findingsOf(ctx, m)
	return len(findings) > 0 && !slices.ContainsFunc(findings, func(r *index.Record) bool { return r.Operation != declaration.Withdraw }), err
}

// findingsAbout returns the secretariat's newest findings about a city. A visit reads them once.
func (v *visit) findingsAbout(ctx context.Context, city string) ([]*index.Record, error) {
	const newest = 100
	if findings, read := v.charged[city]; read {
		return findings, nil
	}
	ids := slices.Sorted(maps.Keys(v.members)) // The report may hold only one city.
	i := slices.IndexFunc(ids, func(id string) bool { return v.members[id].Secretariat })
	if i < 0 {
		return nil, nil
	}
	findings, _, err := v.view.Findings(ctx, index.FindingQuery{About: city, By: ids[i], Limit: newest})
	if err != nil {
		return nil, err
	}
	if v.charged == nil {
		v.charged = map[string][]*index.Record{}
	}
	v.charged[city] = findings
	return findings, nil
}

// noticeText quotes a notice.
func (v *visit) noticeText(r *index.Record) words.Phrase {
	if r.Body == nil {
		return v.recordName(r)
	}
	const most = 8
	var all []words.Phrase // Its languages need not say the same, and a reply answers them all.
	for _, t := range first(r.Body.GetNotice().GetText().GetTexts(), most) {
		all = append(all, v.quotation(&declarationv1.LocalizedText{Texts: []*declarationv1.Text{t}}))
	}
	return join(" / ", all...)
}

func (v *visit) published(ctx context.Context, r *index.Record) (*published, error) {
	to, err := v.findingLink(ctx, r)
	if err != nil {
		return nil, err
	}
	f, id := r.Body.GetFinding(), "duties.findings.member"
	if v.members[r.City].Secretariat {
		id = "duties.findings.secretariat"
	}
	p := &published{link: to, Whose: v.Say(id, "name", v.cityName(r.City), "date", v.Date(dayOf(r)))}
	p.Void = v.whyVoid(r)
	p.Unsure = p.Void.String() == v.Text("duties.findings.unchecked")
	city := f.GetAbout().GetCity()
	if _, known := v.members[city]; known && v.report.Book.Rule(f.GetRuleId()) != nil {
		p.Check = link{v.Say("duties.findings.now"), v.Link("/rules/"+f.GetRuleId(), "city", city)}
	}
	exchanges, err := v.view.Exchanges(ctx, r)
	p.Replies = v.replies(r, exchanges)
	return p, err
}

// whyVoid says why a finding does not count, or may not. It returns nil if it counts. The visit may lack a report.
func (v *visit) whyVoid(r *index.Record) words.Phrase {
	switch {
	case r.Operation == declaration.Withdraw:
		return v.Say("duties.findings.withdrawn", "text", v.quotation(r.Body.GetReason()))
	case v.report != nil && v.isVoid(r):
		return v.Say("duties.findings.void")
	case v.members[r.City].Secretariat && r.Body.GetFinding().GetAbout() != nil && (v.report == nil || !v.isJudged(r.City)):
		return v.Say("duties.findings.unchecked")
	}
	return nil
}

// prepareRecord judges the record's city. A finding's page needs all members, because their duties say whether it counts.
func (v *visit) prepareRecord(ctx context.Context) error {
	if v.args[1] != "fin" {
		return v.wantReportOn(ctx, v.args[0])
	}
	return v.wantReport(ctx)
}

// addOtherSide says on a finding's own page whether it counts and who disputes it, and on a dispute's page what was answered.
// People pass these pages on, and each would otherwise show only one side.
func (v *visit) addOtherSide(ctx context.Context, p *recordPage, newest *index.Record) error {
	var replies []link
	switch {
	case newest.Subject.Kind == declaration.Finding:
		if why := v.whyVoid(newest); why != nil {
			p.Caveats = append(p.Caveats, caveat{Text: why})
		}
		exchanges, err := v.view.Exchanges(ctx, p.Record)
		if err != nil {
			return err
		}
		replies = v.replies(p.Record, exchanges)
	case p.Body.GetNotice().GetType() == declarationv1.NoticeType_NOTICE_TYPE_DISPUTE:
		for _, m := range v.allMembers() {
			if !m.Secretariat {
				continue
			}
			answers, err := v.view.Replies(ctx, p.Record, m.ID, "DECISION")
			if err != nil {
				return err
			}
			for _, answer := range answers {
				replies = append(replies, v.reply("duties.findings.answer", answer))
			}
		}
	}
	for _, reply := range replies {
		p.Caveats = append(p.Caveats, caveat{More: reply})
	}
	return nil
}

// replies quotes each dispute and its answer. It says if they are about another revision than the one that is shown.
func (v *visit) replies(shown *index.Record, exchanges []index.Exchange) (out []link) {
	for _, e := range exchanges {
		if e.Finding.ID == shown.ID {
			out = append(out, v.reply("duties.findings.dispute", e.Dispute))
			for _, answer := range e.Answers {
				out = append(out, v.reply("duties.findings.answer", answer))
			}
			continue
		}
		// The words are not quoted here, because that revision may have said something else.
		out = append(out, link{v.Say("duties.findings.dispute.other", "name", v.cityName(e.Dispute.City), "version", e.Finding.Revision),
			v.Link("/records/"+e.Finding.Key(), "revision", fmt.Sprint(e.Finding.Revision))})
	}
	return out
}

func (v *visit) reply(id string, n *index.Record) link {
	return link{v.Say(id, "name", v.cityName(n.City), "date", v.Date(dayOf(n)), "text", v.noticeText(n)), v.recordLink(n).Href}
}
