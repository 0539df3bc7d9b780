package desk

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// charge is a record of another member that calls for a reply. For a city that is a finding of the secretariat, and for the
// secretariat a city's dispute.
type charge struct {
	*index.Record
	origin    string           // of its log
	exchanges []index.Exchange // of a finding
}

// readCharges returns the secretariat's newest findings that a city was late, and the disputes that the marks want answered.
// A withdrawn finding stays for some days, so that the city hears of it.
func readCharges(ctx context.Context, view *index.View, cities []index.City, city string, marks []rulebook.Mark) (out []*charge, err error) {
	const newest, newsDays = 100, 30
	origins := map[string]string{}
	var records []*index.Record
	for _, c := range cities {
		if origins[c.ID] = c.Origin; c.Secretariat && c.ID != city {
			its, _, err := view.Findings(ctx, index.FindingQuery{About: city, By: c.ID, Limit: newest})
			if err != nil {
				return nil, err
			}
			records = append(records, its...)
		}
	}
	for _, r := range records {
		isNews := rulebook.DaysBetween(r.LoggedAt.UTC().Format(time.DateOnly), view.Day) <= newsDays
		if (r.Operation != declaration.Withdraw || isNews) && r.Body.GetFinding().GetVerdict() != declarationv1.Verdict_VERDICT_MET {
			exchanges, err := view.Exchanges(ctx, r)
			if err != nil {
				return nil, err
			}
			exchanges = slices.DeleteFunc(exchanges, func(e index.Exchange) bool { return e.Finding.ID != r.ID })
			out = append(out, &charge{r, origins[r.City], exchanges})
		}
	}
	for _, m := range marks {
		if key, _ := m.Record(); m.Rule == rulebook.DisputeRule && m.Verdict != rulebook.Met && m.Verdict != rulebook.NotMet {
			r, err := view.Record(ctx, key)
			if err != nil {
				return nil, err
			}
			out = append(out, &charge{Record: r, origin: origins[r.City]})
		}
	}
	return out, nil
}

// charge returns the finding or dispute with a key, or nil.
func (v *visit) charge(key string) *charge {
	if i := slices.IndexFunc(v.desk.charges, func(c *charge) bool { return c.Key() == key }); i >= 0 {
		return v.desk.charges[i]
	}
	return nil
}

// repliedTo returns the finding or dispute that a notice is about, or nil.
func (v *visit) repliedTo(n *declarationv1.Notice) *charge {
	if i := slices.IndexFunc(v.desk.charges, func(c *charge) bool { return slices.Equal(c.Leaf[:], n.GetAboutRef().GetLeaf()) }); i >= 0 {
		return v.desk.charges[i]
	}
	return nil
}

// sayCharge quotes a finding, or a dispute with the finding that it is about.
func (v *visit) sayCharge(c *charge) words.Phrase {
	if f := c.Body.GetFinding(); f != nil {
		return v.quoteFinding(f)
	}
	dispute := v.sayDispute(c.Record)
	if r := v.disputedFinding(c); r != nil {
		return slices.Concat(v.quoteFinding(r.Body.GetFinding()), words.Plain(" "), dispute)
	}
	return dispute
}

func (v *visit) sayDispute(r *index.Record) words.Phrase {
	return v.Say("duties.findings.dispute", "name", v.memberName(r.City), "date", v.Day(r.LoggedAt), "text", v.Every(r.Body.GetNotice().GetText()))
}

// findings lists what the secretariat has found about the city. Each can be disputed once.
func (v *visit) findings() (out []task) {
	for _, c := range v.desk.charges {
		f := c.Body.GetFinding()
		if f == nil {
			continue
		}
		t := task{When: words.Plain(v.Day(c.LoggedAt)), Title: v.ruleText(v.desk.book, f.GetRuleId(), false), About: v.sayCharge(c),
			Action: link{v.Say("desk.action.dispute"), v.replyLink("dispute", c)}}
		if f.GetNotifiedOn() != "" {
			t.Why = v.Say("desk.home.told", "date", v.Date(f.GetNotifiedOn()))
		}
		for _, e := range c.exchanges {
			t.Why, t.Action = v.Say("desk.home.disputed"), link{v.Say("desk.action.read"), v.Public("/records/" + c.Key())}
			t.Links = []link{{v.Say("settle.dispute.change"), v.Link("/change/" + e.Dispute.Subject.String())}}
			if len(e.Answers) > 0 {
				t.Why = v.Say("desk.home.answered", "text", v.Every(e.Answers[0].Body.GetNotice().GetText()))
			}
		}
		if c.Operation == declaration.Withdraw {
			t.Why, t.Action = v.Say("desk.home.withdrawn", "text", v.Every(c.Body.GetReason())), link{v.Say("desk.action.read"), v.Public("/records/" + c.Key())}
		}
		out = append(out, t)
	}
	return out
}

// disputedFinding returns the secretariat's own revision that a dispute is about, or nil if that is no longer the newest.
func (v *visit) disputedFinding(c *charge) *interview.Record {
	for i, r := range v.desk.known.records {
		if slices.Equal(r.Leaf[:], c.Body.GetNotice().GetAboutRef().GetLeaf()) {
			return &v.desk.known.records[i]
		}
	}
	return nil
}

// replyLink returns the address of the form that replies to c. It names the revision, so that the reply is about the words
// that the officer has read.
func (v *visit) replyLink(name string, c *charge) string {
	return v.Link("/new/"+name, "to", c.Key()+"@"+strconv.Itoa(int(c.Revision)))
}

// reply makes a new notice the dispute of a finding or the decision about a dispute, and quotes that record on the page.
func (f *file) reply(page *interview.Page, name, to string) error {
	key, revision, _ := strings.Cut(to, "@")
	if f.charge(key) == nil { // The desk may have been started since the link was shown.
		if _, err := f.duties(); err != nil {
			return err
		}
	}
	c := f.charge(key)
	if c == nil || c.Operation == declaration.Withdraw || strconv.Itoa(int(c.Revision)) != revision || (c.Body.GetFinding() != nil) != (name == "dispute") {
		return frame.ErrNotFound
	}
	f.Batch.Drafts[0].Body.GetNotice().AboutRef = &declarationv1.LeafRef{Origin: &c.origin, Leaf: c.Leaf[:]}
	q := page.Questions[0]
	q.Hint = slices.Concat(f.sayCharge(c), words.Plain(" "), q.Hint)
	return nil
}
