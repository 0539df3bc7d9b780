package secretariat

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Checking is the checks of nodes that the desk has made today, and those that it is still to make.
type Checking struct {
	day     string
	waiting []string // cities
	total   int      // of the run that they belong to
	results map[string]checkResult
}

// checkResult is a check, or why there is none.
type checkResult struct {
	*finding.Check
	err error
}

var errJoinedToday = errors.New("it joined today, and a check compares a day that is over")

// checksPage is the data of templates/checks.html.
type checksPage struct {
	Rows            []checkRow // a pilot has only those that need the secretariat
	Part            frame.Part
	Cities, Checked int // Checked counts those with a published check of the last year
	Done, Total     int // of a run that is under way
	Passed          int // the cities whose results can be published at once
	// Common gives the one reason for which none of several nodes could be checked.
	Common    words.Phrase
	CommonErr error // one example
}

type checkRow struct {
	City       string
	Name, Last words.Phrase
	Due        bool
	Results    []words.Phrase
	Failed     bool
	Why        words.Phrase // it could not be checked
	Err        error
}

// todaysChecks forgets the results of an earlier day, which says nothing about today.
func (v *Visit) todaysChecks() *Checking {
	if c := v.Checking; c.day != v.today() {
		*c = Checking{day: v.today(), results: map[string]checkResult{}}
	}
	return v.Checking
}

// checkable returns the members whose nodes the secretariat checks.
func (v *Visit) checkable() []index.City {
	return finding.Checkable(v.Register.Members(), v.CityID())
}

// lastChecks returns the findings of the newest check of each city's node. They come from the
// desk's own log, which has them before they are final.
func (v *Visit) lastChecks() map[string][]*declarationv1.Finding {
	last := map[string][]*declarationv1.Finding{}
	for _, r := range v.Node.Records() {
		f := r.Body.GetFinding()
		if !r.Stands() || r.Statement.Revision != 1 || !finding.IsOfNode(f) { // The rules count no changed one.
			continue
		}
		city := f.GetAbout().GetCity()
		switch known := last[city]; {
		case known == nil || known[0].GetAsOf() < f.GetAsOf():
			last[city] = []*declarationv1.Finding{f}
		case known[0].GetAsOf() == f.GetAsOf():
			last[city] = append(known, f)
		}
	}
	return last
}

// isCheckDue reports whether a city's last check is more than a year old, or there is none.
func (v *Visit) isCheckDue(last []*declarationv1.Finding) bool {
	const year = 365
	return last == nil || rulebook.AddDays(last[0].GetAsOf(), year) < v.today()
}

// isNew reports whether a check says anything that the last published one does not.
func (r checkResult) isNew(last []*declarationv1.Finding) bool {
	return r.Check != nil && slices.ContainsFunc(r.Findings(""), func(b *declarationv1.Body) bool {
		for _, was := range slices.Backward(last) {
			if now := b.GetFinding(); was.GetRuleId() == now.GetRuleId() {
				return was.GetAsOf() != now.GetAsOf() || was.GetVerdict() != now.GetVerdict()
			}
		}
		return true
	})
}

// Checks lists when each member's node was last checked. A form only says which nodes to ask. Each
// view of the page then asks some of them, and has the browser load it again until all are done. A pilot
// has one server, so if all its cities pass, that leads straight to the page that signs.
func (v *Visit) Checks() error {
	if v.Posted() {
		return v.orderChecks()
	}
	c := v.todaysChecks()
	wasRunning := len(c.waiting) > 0
	if err := v.Register.Read("", v.askNodes); err != nil {
		c.waiting = nil
		return err
	}
	var p checksPage
	if len(c.waiting) > 0 {
		p.Done, p.Total = c.total-len(c.waiting), c.total
		v.W.Header().Set("Refresh", "1")
	}
	p.Common, p.CommonErr = v.commonReason()
	var troubled, others []checkRow
	last := v.lastChecks()
	for _, m := range v.checkable() {
		row := v.checkRow(m.ID, last[m.ID])
		if r := c.results[m.ID]; r.isNew(last[m.ID]) && !r.Failed() {
			p.Passed++
		}
		if p.Cities++; !row.Due {
			p.Checked++
		}
		if p.Common != nil {
			row.Why = nil
		}
		if row.Failed || row.Why != nil {
			troubled = append(troubled, row)
		} else if !v.Pilot() {
			others = append(others, row)
		}
	}
	if v.Pilot() && wasRunning && len(c.waiting) == 0 && troubled == nil && p.Common == nil {
		return v.draftPassed()
	}
	p.Rows, p.Part = frame.Cut(v.Visit, "page", append(troubled, others...))
	return v.show(http.StatusOK, "checks", v.Say("office.checks"), p)
}

// reason returns the id of the message that says why there is no check.
func (r checkResult) reason() string {
	switch {
	case errors.Is(r.err, errJoinedToday):
		return "office.checks.joined"
	case errors.Is(r.err, finding.ErrUnasked):
		return "office.checks.silent"
	}
	return otherReason
}

// otherReason leaves the cause to the details, which differ from city to city.
const otherReason = "office.checks.unasked"

// details returns the error, unless the reason says it all.
func (r checkResult) details() error {
	if errors.Is(r.err, errJoinedToday) {
		return nil
	}
	return r.err
}

// commonReason says why today's checks gave no result, if there were several and all have one reason.
// It also returns the details of the first.
func (v *Visit) commonReason() (why words.Phrase, example error) {
	members := v.checkable()
	var results []checkResult
	for _, m := range members {
		if r, isAsked := v.Checking.results[m.ID]; isAsked {
			results = append(results, r)
		}
	}
	differs := func(r checkResult) bool { return r.reason() == otherReason || r.reason() != results[0].reason() }
	if len(results) < 2 || slices.ContainsFunc(results, differs) {
		return nil, nil
	}
	count := v.Say("office.checks.none", "count", len(results), "total", len(members))
	return words.Join(" ", count, v.Say(results[0].reason())), results[0].details()
}

func (v *Visit) checkRow(city string, last []*declarationv1.Finding) checkRow {
	r := v.Checking.results[city]
	row := checkRow{City: city, Name: v.Register.MemberName(city), Last: v.Say("office.checks.never"), Due: v.isCheckDue(last), Err: r.details()}
	if r.err != nil {
		row.Why = v.Say(r.reason())
	}
	if last != nil {
		row.Last = v.Say("office.checks.last", "date", v.Date(last[0].GetAsOf()))
	}
	if r.isNew(last) {
		row.Failed = r.Failed()
		for _, result := range r.Results {
			row.Results = append(row.Results, v.Register.SayVerdict(result.Rule, v.EnumName("VERDICT_"+string(result.Verdict()))))
		}
	}
	return row
}

// askNodes checks waiting nodes for a few seconds, and at least one.
func (v *Visit) askNodes(ctx context.Context, r *finding.Register) error {
	const stretch = 5 * time.Second
	c := v.Checking
	for start := time.Now(); len(c.waiting) > 0 && time.Since(start) < stretch; c.waiting = c.waiting[1:] {
		result := v.askNode(ctx, r, c.waiting[0])
		if v.R.Context().Err() != nil { // The officer has left the page, which is no fault of that node.
			break
		}
		c.results[c.waiting[0]] = result
	}
	return nil
}

// askNode checks one node, unless its answers would be held against a part of its log.
func (v *Visit) askNode(ctx context.Context, r *finding.Register, city string) (result checkResult) {
	if result.err = errors.Join(v.Gaps[city]...); result.err == nil {
		result.Check, result.err = r.Check(ctx, city)
	}
	if errors.Is(result.err, index.ErrNotFound) {
		result.err = errJoinedToday
	}
	return result
}

// orderChecks does what a button of the list asks for.
func (v *Visit) orderChecks() error {
	c := v.todaysChecks()
	if v.R.PostForm.Has("publish") {
		return v.draftPassed()
	}
	c.waiting = nil
	for _, m := range v.checkable() {
		if v.R.PostForm.Has("all") || v.R.PostFormValue("city") == m.ID {
			c.waiting = append(c.waiting, m.ID)
			delete(c.results, m.ID)
		}
	}
	c.total = len(c.waiting)
	return v.GoTo(v.Link("/checks"))
}

// draftPassed drafts the results of the nodes that lack nothing.
func (v *Visit) draftPassed() error {
	v.Node.Reload()
	var bodies []*declarationv1.Body
	last := v.lastChecks()
	for _, m := range v.checkable() {
		if r := v.Checking.results[m.ID]; r.isNew(last[m.ID]) && !r.Failed() {
			bodies = append(bodies, r.Findings("")...)
		}
	}
	if bodies == nil {
		return v.GoTo(v.Link("/checks"))
	}
	return v.draftFindings("checks-"+v.today(), bodies)
}

// FailedCheck shows the letter to a city whose node has failed today's check. Like any finding
// against a city, the result is published only after the city's time to reply.
func (v *Visit) FailedCheck() error {
	city := v.R.PathValue("city")
	v.Node.Reload()
	result := v.todaysChecks().results[city]
	if !result.isNew(v.lastChecks()[city]) || !result.Failed() {
		if v.R.PostForm.Has("seal") {
			_, err := v.keepOne(nil, nil, city, finding.NodeTopic(city), v.Link("/checks"))
			return err
		}
		return v.GoTo(v.Link("/checks"))
	}
	return v.followUp(matter{
		city: city, topic: finding.NodeTopic(city), back: "/checks", draft: "checks-" + city,
		letter: func(ctx context.Context, r *finding.Register, in *words.Language) (*finding.Letter, error) {
			return r.NodeLetter(ctx, result.Check, v.CityID(), in)
		},
		findings: func(_ context.Context, _ *finding.Register, told string) ([]*declarationv1.Body, error) {
			return result.Findings(told), nil
		},
	})
}

// Unchecked returns how many members' nodes have no check of the last year.
func (v *Visit) Unchecked() (n int) {
	last := v.lastChecks()
	for _, m := range v.checkable() {
		if v.isCheckDue(last[m.ID]) {
			n++
		}
	}
	return n
}
