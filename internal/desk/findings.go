package desk

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"strconv"

	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/desk/secretariat"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// findingsPage is the data of templates/findings.html.
type findingsPage struct {
	Disputes, Findings []task
	Older              string // the address of the next page, or ""
}

// listFindings lists the disputes that wait for an answer, and the findings of all members.
func (v *visit) listFindings() error {
	const perPage = frame.PartRows
	number, _ := strconv.ParseInt(v.R.URL.Query().Get("page"), 10, 16) // Anything else is the first.
	page := max(0, int(number))
	cursor, err := v.desk.bookmarks.Open(v.R.FormValue("seen"), page*perPage)
	if err != nil {
		return frame.ErrNotFound
	}
	var p findingsPage
	if _, err := v.readOwed(v.city(atOnce)); err != nil {
		v.Trouble = v.TroubleOf("desk.home.unknown", err)
	}
	err = v.judge("", func(ctx context.Context, x *index.Index, _ *rulebook.Judge) error {
		return x.Read(ctx, "", func(view *index.View) error {
			records, total, err := view.Findings(ctx, index.FindingQuery{Cursor: cursor, Offset: page * perPage, Limit: perPage})
			if err != nil {
				return err
			}
			if cursor.Lost {
				p.Older = v.Link("/findings")
			} else if cursor.Left || (page+1)*perPage < total {
				p.Older = v.Link("/findings", "page", strconv.Itoa(page+1), "seen", cursor.Bookmark())
			}
			for _, rec := range records {
				t, _, err := v.findingTask(ctx, view, rec)
				if err != nil {
					return err
				}
				p.Findings = append(p.Findings, t)
			}
			return nil
		})
	})
	if err != nil {
		return err
	}
	for _, c := range v.desk.charges {
		if r := v.disputedFinding(c); r != nil {
			p.Disputes = append(p.Disputes, task{
				When: words.Plain(v.Day(c.LoggedAt)), Title: v.sayFinding(r.Body.GetFinding()), About: v.sayDispute(c.Record),
				Action: link{v.Say("office.verify"), v.Link("/findings/" + v.CityID() + "/" + r.Statement.Subject.String())},
			})
		} else if c.Body.GetNotice() != nil {
			p.Disputes = append(p.Disputes, task{
				When: words.Plain(v.Day(c.LoggedAt)), Title: v.memberName(c.City), About: v.sayCharge(c),
				Action: link{v.Say("desk.action.answer"), v.replyLink("decision", c)},
			})
		}
	}
	return v.show(http.StatusOK, "findings", v.Say("duties.findings"), p)
}

// findingTask describes the newest revision of a finding. said is the one that holds its claim.
func (v *visit) findingTask(ctx context.Context, view *index.View, rec *index.Record) (t task, said *index.Record, err error) {
	if said, err = finding.LastSaid(ctx, view, rec); err != nil {
		return t, nil, err
	}
	f := said.Body.GetFinding()
	if err := v.learnNames(ctx, view, keyAbout(f)); err != nil {
		return t, nil, err
	}
	t = task{
		When:   words.Plain(v.Day(said.LoggedAt)),
		Title:  v.sayFinding(f),
		About:  v.Say("office.findings.by", "name", v.memberName(rec.City)),
		Action: link{v.Say("office.verify"), v.Link("/findings/" + rec.Key())},
	}
	if t.Title == nil {
		t.Title = words.Plain(words.Capital(v.Kind(string(declaration.Finding))))
	}
	if rec.Operation == declaration.Withdraw {
		t.Why = v.Say("duties.findings.withdrawn", "text", v.Every(rec.Body.GetReason()))
	}
	return t, said, nil
}

// verifyPage is the data of templates/verify.html.
type verifyPage struct {
	About, When, Withdrawn words.Phrase

	Outcome words.Phrase
	False   bool
	Note    string // the author's own words, which are not checked
	Why     error
	Lines   []link // what the records give
	Talk    []words.Phrase
	Answers []link
	Concede string // the form that withdraws the finding, or ""
	Public  string
}

// verifyFinding counts a finding or a scorecard again, and leads to the answers to its disputes.
func (v *visit) verifyFinding() error {
	key := v.R.PathValue("city") + "/fin/" + v.R.PathValue("number")
	p := &verifyPage{Public: v.Public("/records/" + key)}
	var t task
	err := v.inRegister("", func(ctx context.Context, r *finding.Register) error {
		var said *index.Record
		err := r.Index.Read(ctx, "", func(view *index.View) error {
			rec, err := view.Record(ctx, key)
			if err != nil {
				return err
			}
			if t, said, err = v.findingTask(ctx, view, rec); err != nil {
				return err
			}
			return v.addDisputes(ctx, view, p, rec)
		})
		if err != nil {
			return err
		}
		c, err := r.Verify(ctx, said)
		if err == nil {
			v.describeVerification(p, c, said)
		}
		return err
	})
	if errors.Is(err, index.ErrNotFound) {
		return frame.ErrNotFound
	} else if err != nil {
		return err
	}
	p.About, p.When, p.Withdrawn = t.About, t.When, t.Why
	return v.show(http.StatusOK, "verify", t.Title, p)
}

func (v *visit) addDisputes(ctx context.Context, view *index.View, p *verifyPage, rec *index.Record) error {
	exchanges, err := view.Exchanges(ctx, rec)
	isOwn := rec.City == v.CityID() && rec.Operation != declaration.Withdraw
	for _, e := range exchanges {
		if e.Finding.ID != rec.ID && rec.Operation != declaration.Withdraw {
			p.Talk = append(p.Talk, v.Say("duties.findings.dispute.other", "name", v.memberName(e.Dispute.City), "version", v.Number(int(e.Finding.Revision))))
		}
		p.Talk = append(p.Talk, v.sayDispute(e.Dispute))
		for _, n := range e.Answers {
			p.Talk = append(p.Talk, v.Say("duties.findings.answer", "name", v.memberName(n.City), "date", v.Day(n.LoggedAt), "text", v.Every(n.Body.GetNotice().GetText())))
		}
		if isOwn && v.Oversees() && len(e.Answers) == 0 {
			text := v.Say("duties.decide.dispute", "city", v.memberName(e.Dispute.City))
			p.Answers = append(p.Answers, link{text, v.replyLink("decision", &charge{Record: e.Dispute})})
		}
	}
	if isOwn {
		p.Concede = v.changeLink(rec.Subject.String()) + "/withdraw"
	}
	return err
}

func (v *visit) describeVerification(p *verifyPage, c *finding.Verification, rec *index.Record) {
	f := rec.Body.GetFinding()
	id := "office.verify.unknown"
	switch p.Why, p.Note = c.Why, c.Note; c.Outcome {
	case finding.True:
		id = "office.verify.true"
	case finding.False:
		id, p.False = "office.verify.false", true
	case finding.AboutNode:
		id, p.Why = "office.verify.node", nil
		p.Lines = []link{{v.Say("office.checks"), v.Link("/checks")}}
	case finding.Unsettled:
		id = "office.verify.unsettled"
	default:
	}
	p.Outcome = v.Say(id, "date", v.Date(f.GetAsOf()))
	for _, m := range c.Marks {
		text := v.sayVerdict(m.Rule, v.EnumName("VERDICT_"+string(m.Verdict)))
		if m.DueOn != "" {
			text = slices.Concat(text, words.Plain(" · "), v.Say("duties.due", "date", v.Date(m.DueOn)))
		}
		p.Lines = append(p.Lines, link{text, v.Public("/rules/" + m.Rule + "?city=" + m.City + "&as_of=" + c.Report.Day)})
	}
	score := func(points int) words.Phrase {
		if points < 0 {
			return v.Say("duties.unranked")
		}
		return v.Say("duties.percent", "count", rulebook.Percent(points))
	}
	for _, d := range c.Differences {
		text := v.Say("office.verify.differs", "city", v.memberName(d.City), "theirs", score(d.Theirs), "ours", score(d.Ours))
		p.Lines = append(p.Lines, link{text, v.Public(secretariat.WhyScore(d.City, c.Report.Day))})
	}
	if f.GetScorecardSha256() != nil && c.Report != nil {
		p.Lines = append(p.Lines, link{v.Say("duties.findings.scorecard", "date", v.Date(c.Report.Day)), v.Link("/scores", "day", c.Report.Day)})
	}
}
