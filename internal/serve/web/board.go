package web

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/words"
)

const (
	// meetingDays is how far back the board looks unless the address names a day.
	meetingDays = 28
	// soonDays is how far ahead it looks.
	soonDays = 30
	// boardRows limits each table of the board.
	boardRows = 40
)

type boardPage struct {
	Since       string
	Round       related // its text is nil if there is no round
	Decisions   []decision
	Movements   []movement
	Overdue     []lateGroup
	MoreOverdue int
	Punctual    words.Phrase
	Undated     int // checks that are not met, but not overdue either
	Soon        []*duty
	Postponed   []*duty // the first that were overdue and got a later date
	Weakened    []*change
	AllWeakened link
	Beside      news
	Declared    []related // the newest systems since the last meeting
	AllDeclared int
	Membership  []related // the newest acts of the registry since the last meeting
	MoreActs    int
	Forks       []fork
	Settled     []member // whose forks were settled since the last meeting
	Disputes    []*dispute
	Secretariat []secretariatDuty
}

// decision is something that the meeting must decide.
type decision struct {
	link
	Why words.Phrase
}

// movement is the overdue duties that are new, still open, postponed or settled.
type movement struct {
	Class  string
	Name   words.Phrase
	Blocks []struct{} // one for each duty
	Cities words.Phrase
}

// lateGroup is one member's overdue duties under one rule.
type lateGroup struct {
	*duty   // the longest overdue
	Member  member
	Count   int
	Percent int
	New     bool // one of them was not overdue at the last meeting
	cleared bool // the secretariat has withdrawn its findings about them
}

// fork is a member whose log signed two histories. Heads is nil if this site does not hold the proof.
type fork struct {
	member
	Heads []evidence.SignedHead
}

// dispute is a city's objection that waits for an answer.
type dispute struct {
	*duty
	Member  member
	Finding link
	Says    link
}

type secretariatDuty struct {
	link
	State  words.Phrase
	Failed bool
}

func (v *visit) since() (string, error) {
	since := cmp.Or(v.Param("since"), rulebook.AddDays(v.Day, -meetingDays))
	if !isDay(since) {
		return "", v.badRequest("pages.error.date", "name", "since")
	}
	if since >= v.Day {
		return "", v.badRequest("duties.board.error", "date", v.Date(v.Day))
	}
	return since, nil
}

func (v *visit) prepareBoard(ctx context.Context) error {
	since, err := v.since()
	if err == nil {
		err = v.needReport(ctx)
	}
	if err == nil {
		v.earlier, err = v.reportOf(ctx, since, patience)
	}
	return err
}

func (v *visit) board(ctx context.Context) (*page, error) {
	if err := v.chooseGroup(); err != nil {
		return nil, err
	}
	v.report, v.earlier = v.ofGroup(v.report), v.ofGroup(v.earlier)
	overdue := v.report.Overdue()
	fresh, open, settled := v.report.Since(v.earlier)
	postponed, settled := v.report.Postponed(settled)
	data := &boardPage{Since: v.earlier.Day, Forks: v.forks()}
	data.Movements = []movement{v.movement("new", fresh), v.movement("open", open), v.movement("postponed", postponed), v.movement("settled", settled)}
	soon := slices.DeleteFunc(v.report.Duties(), func(m rulebook.Mark) bool {
		return m.Verdict == rulebook.Overdue || m.Rule == rulebook.DisputeRule || m.DueOn > rulebook.AddDays(v.Day, soonDays)
	})
	var err error
	if data.Secretariat, err = v.secretariatDuties(ctx); err != nil {
		return nil, err
	}
	if data.Soon, err = v.duties(ctx, first(soon, pageRows)); err != nil {
		return nil, err
	}
	if data.Postponed, err = v.duties(ctx, first(postponed, 5)); err != nil {
		return nil, err
	}
	if data.Round, err = v.roundLine(ctx); err != nil {
		return nil, err
	}
	if err := cmp.Or(v.addWeakened(ctx, data), v.addOverdue(ctx, data, overdue), v.addDisputes(ctx, data), v.addDeclared(ctx, data)); err != nil {
		return nil, err
	}
	for i, g := range data.Overdue {
		data.Overdue[i].New = slices.ContainsFunc(fresh, func(m rulebook.Mark) bool { return m.City == g.City && m.Rule == g.Rule })
	}
	data.Settled = slices.DeleteFunc(v.groupMembers(), func(m member) bool { return m.SettledOn <= data.Since })
	acts := v.membership(data.Since)
	data.Membership, data.MoreActs = first(acts, boardRows), max(0, len(acts)-boardRows)
	data.Decisions = v.decisions(data)
	lede := v.Say("duties.board.lede", "n", len(v.earlier.Overdue()), "date", v.Date(data.Since))
	return &page{Template: "board", Title: v.inGroupTitle(v.Say("duties.title.late", "n", len(overdue))), Lede: lede, Data: data}, nil
}

// boardCities returns the ids of the group's members, or nil if the board is the whole alliance's.
func (v *visit) boardCities() []string {
	if v.group.members == nil {
		return nil
	}
	ids := []string{}
	for _, m := range v.groupMembers() {
		ids = append(ids, m.ID)
	}
	return ids
}

func (v *visit) addWeakened(ctx context.Context, data *boardPage) (err error) {
	q := index.ChangeQuery{Effect: weakens, Copied: new(false), Since: rulebook.AddDays(data.Since, 1), Organisations: v.boardCities()}
	if q.Organisations != nil && len(q.Organisations) == 0 { // The query would select all.
		return nil
	}
	if data.Beside, err = besideWeakenings(ctx, v, q, ""); err != nil {
		return err
	}
	total := 0
	data.Weakened, total, err = v.changeLines(ctx, q, boardRows)
	data.AllWeakened.Text = v.Say("pages.changes.title", "n", total)
	if !v.query.Has("size") { // The list of changes has no such filter.
		data.AllWeakened.Href = v.groupLink("/changes", "effect", weakens, "since", q.Since)
		data.Beside.All.Href = v.groupLink("/changes", "effect", notCompared, "since", q.Since)
	}
	return err
}

func (v *visit) movement(class string, marks []rulebook.Mark) movement {
	var cities []words.Phrase
	for _, c := range countBy(marks, func(m rulebook.Mark) string { return m.City }) {
		cities = append(cities, join("\u00a0", v.cityName(c.Value), words.Plain("("+v.Number(c.N)+")")))
	}
	const maxBlocks = 200
	return movement{class, v.Say("duties.board."+class, "count", len(marks)), make([]struct{}, min(len(marks), maxBlocks)), v.some(cities, 8)}
}

// addOverdue groups the overdue duties by member and rule. The member that is longest overdue comes first. Duties whose
// finding was withdrawn form their own group, so that the paper says so.
func (v *visit) addOverdue(ctx context.Context, data *boardPage, overdue []rulebook.Mark) (err error) {
	type key struct {
		city, rule string
		cleared    bool
	}
	var groups []key
	marks, order := map[key][]rulebook.Mark{}, map[string]int{}
	for _, m := range overdue {
		k := key{city: m.City, rule: m.Rule}
		if order[m.City] = cmp.Or(order[m.City], len(order)+1); order[m.City] <= boardRows { // Later members get no row.
			if k.cleared, err = v.isCleared(ctx, &m); err != nil {
				return err
			}
		}
		if marks[k] = append(marks[k], m); len(marks[k]) == 1 {
			groups = append(groups, k)
		}
	}
	data.MoreOverdue, groups = max(0, len(groups)-boardRows), first(groups, boardRows)
	slices.SortStableFunc(groups, func(a, b key) int { return order[a.city] - order[b.city] })
	for _, k := range groups {
		d, err := v.duty(ctx, marks[k][0])
		if err != nil {
			return err
		}
		share := percent(float64(rulebook.DaysBetween(d.DueOn, v.Day)), float64(rulebook.DaysBetween(overdue[0].DueOn, v.Day)))
		data.Overdue = append(data.Overdue, lateGroup{duty: d, Member: v.member(d.City), Count: len(marks[k]), Percent: share, cleared: k.cleared})
	}
	var punctual []words.Phrase
	for _, m := range v.groupMembers() {
		if v.isJudged(m.ID) && !m.Left && v.report.Account(m.ID).Unranked != rulebook.Forked && v.report.Account(m.ID).Overdue == 0 {
			punctual = append(punctual, m.Link.Text)
		}
	}
	data.Punctual = v.some(punctual, 30)
	for _, a := range v.report.Accounts {
		for _, t := range a.Tallies {
			data.Undated += t.Checks - t.Met
		}
		data.Undated -= a.Overdue
	}
	return nil
}

func (v *visit) addDisputes(ctx context.Context, data *boardPage) error {
	waiting := slices.DeleteFunc(v.report.Duties(), func(m rulebook.Mark) bool {
		city, _, _ := strings.Cut(m.About, "/")
		return m.Rule != rulebook.DisputeRule || !v.inGroup(city)
	})
	rows, err := v.duties(ctx, first(waiting, boardRows))
	if err != nil {
		return err
	}
	for _, d := range rows {
		records, err := v.view.ByID(ctx, d.Because...)
		if err != nil {
			return err
		}
		row := &dispute{duty: d}
		for _, r := range records {
			if r.Key() == d.About {
				row.Member, row.Says = v.member(r.City), link{v.noticeText(r), v.recordLink(r).Href}
			} else if row.Finding, err = v.findingLink(ctx, r); err != nil {
				return err
			}
		}
		data.Disputes = append(data.Disputes, row)
	}
	return nil
}

func (v *visit) addDeclared(ctx context.Context, data *boardPage) error {
	const most = 10
	if cities := v.boardCities(); cities != nil && len(cities) == 0 {
		return nil
	}
	systems, total, err := v.view.NewSystems(ctx, data.Since, most, v.boardCities()...)
	for _, r := range systems {
		data.Declared = append(data.Declared, related{v.recordLink(r), join(" · ", v.cityName(r.City), words.Plain(v.Date(dayOf(r))))})
	}
	data.AllDeclared = total
	return err
}

// decisions are chosen by rule, so that nobody picks them: proven forks, what needs a new root.json, the two cities that
// are longest overdue, overdue duties that got a later date, and the secretariat's own late answers.
func (v *visit) decisions(data *boardPage) (out []decision) {
	for _, f := range data.Forks {
		out = append(out, decision{link{v.Say("duties.decide.fork", "city", f.Link.Text), "#fork-" + f.ID}, v.Say("duties.decide.fork.why")})
	}
	out = append(out, v.rootDecisions()...)
	asked := map[string]bool{}
	for _, g := range data.Overdue {
		if len(asked) < 2 && !asked[g.City] && !g.Member.Secretariat && !g.cleared {
			asked[g.City] = true
			id := "duties.decide.late"
			if g.Found != nil {
				id = "duties.decide.found"
			}
			out = append(out, decision{link{v.Say(id, "city", g.Member.Link.Text, "duty", g.Title), g.Href}, join(" · ", g.Thing, g.State, g.Found)})
		}
	}
	for _, d := range data.Postponed {
		out = append(out, decision{link{v.Say("duties.decide.postponed", "city", v.cityName(d.City), "duty", d.Title), d.Href},
			join(" · ", d.Thing, v.Say("duties.decide.postponed.why", "date", v.Date(d.DueOn)))})
	}
	for _, d := range first(data.Disputes, 5) {
		if d.Late() {
			out = append(out, decision{link{v.Say("duties.decide.dispute", "city", d.Member.Link.Text), "#disputes"}, join(" · ", d.Says.Text, d.State)})
		}
	}
	return out
}

// rootDecisions returns what the holders of the root keys must do. The site has only the newest root.json.
func (v *visit) rootDecisions() (out []decision) {
	if v.site.opts.Root == nil {
		return nil
	}
	newest := v.site.opts.Root()
	for _, w := range newest.Witnesses {
		if m := v.member(w.Member); m.Left {
			out = append(out, decision{link{v.Say("duties.decide.witness", "city", m.Link.Text), m.Link.Href}, v.Say("duties.decide.witness.why")})
		}
	}
	if renewBy := newest.Expires.Add(-root.RenewBefore); renewBy.UTC().Format(time.DateOnly) <= v.Day {
		out = append(out, decision{link{v.Say("duties.decide.renew", "date", v.Date(newest.Expires.UTC().Format(time.DateOnly))), v.Link("/about")}, v.Say("duties.decide.renew.why")})
	}
	return out
}

func (v *visit) forks() (out []fork) {
	for _, m := range v.groupMembers() {
		if !m.InDoubt {
			continue
		}
		f := fork{member: m}
		if v.site.opts.Fork != nil {
			if proof := v.site.opts.Fork(m.Origin); proof != nil {
				f.Heads = proof.Heads[:]
			}
		}
		out = append(out, f)
	}
	return out
}

// secretariatDuties says how the secretariat keeps each of its rules.
func (v *visit) secretariatDuties(ctx context.Context) (out []secretariatDuty, err error) {
	for _, a := range v.report.Accounts {
		for _, r := range v.report.Book.Rules {
			t := a.Tally(r.ID)
			if !a.Secretariat || !a.Judged() || !r.ForSecretariat() && t.Met == t.Checks {
				continue
			}
			d := secretariatDuty{link{v.RuleTitle(r.ID), v.Link("/rules/"+r.ID, "city", a.City)}, v.Say("duties.kept", "count", t.Met, "total", t.Checks), t.Met < t.Checks}
			if t.Checks == 0 {
				d.State = v.Say("duties.kept.nothing")
			} else if t.Unknown > 0 {
				d.State = join(" · ", d.State, v.Say("duties.kept.unknown", "count", t.Unknown))
			}
			if r.ID == rulebook.TellRule && t.Met > 0 {
				d.State = join(" · ", d.State, v.Say("duties.kept.own_word"))
			}
			if r.ID == rulebook.TellRule { // The rule does not count a withdrawn finding, and the meeting should hear of it.
				_, n, err := v.view.Findings(ctx, index.FindingQuery{By: a.City, Withdrawn: true, Limit: 1})
				if err != nil {
					return nil, err
				}
				if n > 0 {
					d.State = join(" · ", d.State, v.Say("duties.kept.withdrawn", "count", n))
				}
			}
			out = append(out, d)
		}
	}
	return out, nil
}
