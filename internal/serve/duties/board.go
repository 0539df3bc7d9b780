package duties

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/chart"
	"github.com/cityproof/cityproof/internal/serve/describe"
	"github.com/cityproof/cityproof/internal/serve/listing"
)

const (
	// soonDays is how far ahead the board looks.
	soonDays = 30
	// boardRows limits each table of the board.
	boardRows = 40
)

// Board is the paper for a meeting of the members.
type Board struct {
	Title, Lede words.Phrase
	Since       string
	Round       describe.Related // its text is nil if there is no round
	Decisions   []decision
	Movements   []movement
	Overdue     []lateGroup
	MoreOverdue int
	Punctual    words.Phrase
	Undated     int // duties that are not met, but not overdue either
	Soon        []*Line
	Postponed   []*Line // the first that were overdue and got a later date
	Weakened    []*describe.Change
	AllWeakened words.Link
	Promises    []describe.RemarkedPromise
	Declared    []describe.Related // the newest systems since the last meeting
	AllDeclared int
	Membership  []describe.Related // the newest acts of the registry since the last meeting
	MoreActs    int
	Forks       []Fork
	Settled     []describe.Member // whose forks were settled since the last meeting
	Disputes    []*dispute
	Secretariat []SecretariatDuty
}

// decision is something that the meeting must decide.
type decision struct {
	words.Link
	Why words.Phrase
}

// movement is the overdue duties that are new, still open, postponed or settled.
type movement struct {
	Class  string
	Name   words.Phrase
	Blocks []struct{} // one for each duty
	Cities words.Phrase
}

// lateGroup is one overdue duty of one member, or of many that are equally late.
type lateGroup struct {
	*Line
	Member  describe.Member // zero for many
	Percent int
	New     bool // it was not overdue at the last meeting
	cleared bool // the secretariat has withdrawn its findings about it
}

// Fork is a member whose log signed two histories. Heads is nil if this site does not hold the proof.
type Fork struct {
	describe.Member
	Heads []evidence.SignedHead
}

// dispute is a city's objection that waits for an answer.
type dispute struct {
	*Duty
	Member  describe.Member
	Finding words.Link
	Says    words.Link
}

// SecretariatDuty says how the secretariat keeps one rule.
type SecretariatDuty struct {
	words.Link
	State  words.Phrase
	Failed bool
}

// BoardOf returns the paper for a meeting of the reader's group. earlier is the report of the last meeting's day.
func BoardOf(ctx context.Context, rv *Review, earlier *rulebook.Report) (*Board, error) {
	rv = &Review{Reader: rv.Reader, Report: ofGroup(rv.Reader, rv.Report)}
	earlier = ofGroup(rv.Reader, earlier)
	overdue := rv.Report.Overdue()
	moved := movesOf(rv.Report, earlier)
	data := &Board{Since: earlier.Day, Forks: Forks(rv.Reader)}
	data.Movements = []movement{movementOf(rv.Reader, "new", moved.fresh), movementOf(rv.Reader, "open", moved.open),
		movementOf(rv.Reader, "postponed", moved.postponed), movementOf(rv.Reader, "settled", moved.settled)}
	soon := slices.DeleteFunc(rv.Report.Duties(), func(m rulebook.Mark) bool {
		return m.Verdict == rulebook.Overdue || m.Rule == rulebook.DisputeRule || m.DueOn > rulebook.AddDays(rv.Day, soonDays)
	})
	var err error
	if data.Secretariat, err = SecretariatDuties(ctx, rv); err != nil {
		return nil, err
	}
	if data.Soon, _, err = Lines(ctx, rv, soon, listing.PageRows); err != nil {
		return nil, err
	}
	if data.Postponed, _, err = Lines(ctx, rv, moved.postponed, namedAlike); err != nil {
		return nil, err
	}
	if data.Promises, err = describe.RemarkedPromises(ctx, rv.Reader, rulebook.AddDays(data.Since, 1)); err != nil {
		return nil, err
	}
	if data.Round, err = roundLine(ctx, rv.Reader); err != nil {
		return nil, err
	}
	if err := cmp.Or(addWeakened(ctx, rv.Reader, data), addOverdue(ctx, rv, data, overdue), addDisputes(ctx, rv, data), addDeclared(ctx, rv.Reader, data)); err != nil {
		return nil, err
	}
	for i, g := range data.Overdue {
		data.Overdue[i].New = g.Cities == 1 && slices.ContainsFunc(moved.fresh, func(m rulebook.Mark) bool { return DebtKey(m) == DebtKey(g.Mark) })
	}
	data.Settled = slices.DeleteFunc(describe.GroupMembers(rv.Reader), func(m describe.Member) bool { return m.SettledOn <= data.Since })
	acts := membership(rv.Reader, data.Since)
	data.Membership, data.MoreActs = first(acts, boardRows), max(0, len(acts)-boardRows)
	data.Decisions = decisionsOf(rv.Reader, data)
	data.Title = rv.Say("duties.title.late", "n", len(Once(overdue)))
	data.Lede = rv.Say("duties.board.lede", "n", len(Once(earlier.Overdue())), "date", rv.Date(data.Since))
	return data, nil
}

// boardCities returns the ids of the group's members, or nil if the board is the whole alliance's.
func boardCities(rd *describe.Reader) []string {
	if rd.Group.Members == nil {
		return nil
	}
	ids := []string{}
	for _, m := range describe.GroupMembers(rd) {
		ids = append(ids, m.ID)
	}
	return ids
}

func addWeakened(ctx context.Context, rd *describe.Reader, data *Board) (err error) {
	q := index.ChangeQuery{Effect: describe.Weakens, Copied: new(false), Since: rulebook.AddDays(data.Since, 1), Organisations: boardCities(rd)}
	if q.Organisations != nil && len(q.Organisations) == 0 { // The query would select all.
		return nil
	}
	total := 0
	data.Weakened, total, err = describe.NewestChanges(ctx, rd, q, boardRows)
	data.AllWeakened.Text = rd.Say("pages.changes.title", "n", total)
	if len(rd.Group.Sizes) == 0 { // The list of changes has no such filter.
		data.AllWeakened.Href = describe.GroupLink(rd, "/changes", "effect", describe.Weakens, "since", q.Since)
	}
	return err
}

// moves has the marks of the duties that have changed since a day, or are still overdue.
type moves struct{ fresh, open, postponed, settled []rulebook.Mark }

// movesOf calls a duty new only if no part of it was overdue before, and settled only if none is now.
func movesOf(now, earlier *rulebook.Report) (m moves) {
	fresh, open, settled := now.Since(earlier)
	m.postponed, settled = now.Postponed(settled)
	slices.SortFunc(m.postponed, rulebook.ByDate)
	m.fresh = without(fresh, open, earlier.Overdue())
	m.open = without(now.Overdue(), m.fresh)
	m.settled = without(settled, fresh, open, m.postponed)
	return m
}

// without returns the marks whose duties have no mark among some others.
func without(marks []rulebook.Mark, others ...[]rulebook.Mark) []rulebook.Mark {
	isOther := map[string]bool{}
	for _, m := range slices.Concat(others...) {
		isOther[DebtKey(m)] = true
	}
	return slices.DeleteFunc(slices.Clone(marks), func(m rulebook.Mark) bool { return isOther[DebtKey(m)] })
}

func movementOf(rd *describe.Reader, class string, marks []rulebook.Mark) movement {
	const maxBlocks, maxNames = 200, 8
	debts := Once(marks)
	var cities []words.Phrase
	for _, c := range index.CountBy(debts, func(d Debt) string { return d[0].City }) {
		cities = append(cities, words.Join("\u00a0", rd.CityName(c.Value), words.Plain("("+rd.Number(c.N)+")")))
	}
	blocks := make([]struct{}, min(len(debts), maxBlocks))
	return movement{class, rd.Say("duties.board."+class, "count", len(debts)), blocks, allOrCount(rd.Language, cities, maxNames)}
}

// addOverdue adds each member's overdue duties, the longest overdue first. What the secretariat has
// withdrawn its findings about gets a row of its own, so that the paper says so.
func addOverdue(ctx context.Context, rv *Review, data *Board, overdue []rulebook.Mark) error {
	var standing, cleared []rulebook.Mark
	for _, m := range overdue {
		isWithdrawn, err := isCleared(ctx, rv, &m)
		switch {
		case err != nil:
			return err
		case isWithdrawn:
			cleared = append(cleared, m)
		default:
			standing = append(standing, m)
		}
	}
	for i, marks := range [][]rulebook.Mark{standing, cleared} {
		lines, leftOut, err := Lines(ctx, rv, marks, boardRows)
		if err != nil {
			return err
		}
		data.MoreOverdue += leftOut
		for _, line := range lines {
			g := lateGroup{Line: line, cleared: i == 1}
			g.Percent = chart.Percent(float64(rulebook.DaysBetween(line.DueOn, rv.Day)), float64(rulebook.DaysBetween(overdue[0].DueOn, rv.Day)))
			if line.Cities == 1 {
				g.Member = rv.Member(line.City)
			}
			data.Overdue = append(data.Overdue, g)
		}
	}
	addPunctual(rv, data)
	return nil
}

// addPunctual names the members that have nothing overdue, and counts what is missing without a date.
func addPunctual(rv *Review, data *Board) {
	const maxNames = 30
	var punctual []words.Phrase
	for _, m := range AskedMembers(rv.Reader) {
		if IsJudged(rv, m.ID) && rv.Report.Account(m.ID).Unranked != rulebook.Forked && rv.Report.Account(m.ID).Overdue == 0 {
			punctual = append(punctual, m.Link.Text)
		}
	}
	data.Punctual = allOrCount(rv.Language, punctual, maxNames)
	for _, a := range rv.Report.Accounts {
		for _, r := range rv.Report.Book.Rules {
			isLate := slices.ContainsFunc(a.Duties, func(m rulebook.Mark) bool { return m.Rule == r.ID && m.Verdict == rulebook.Overdue })
			if t := a.Tally(r.ID); t.Met < t.Checks && !isLate {
				data.Undated++
			}
		}
	}
}

func addDisputes(ctx context.Context, rv *Review, data *Board) error {
	waiting := slices.DeleteFunc(rv.Report.Duties(), func(m rulebook.Mark) bool {
		city, _, _ := strings.Cut(m.About, "/")
		return m.Rule != rulebook.DisputeRule || !rv.Group.Has(city)
	})
	rows, err := Describe(ctx, rv, first(waiting, boardRows))
	if err != nil {
		return err
	}
	for _, d := range rows {
		records, err := rv.View.ByID(ctx, d.Because...)
		if err != nil {
			return err
		}
		row := &dispute{Duty: d}
		for _, r := range records {
			if r.Key() == d.About {
				row.Member, row.Says = rv.Member(r.City), words.Link{Text: noticeText(rv.Language, r), Href: describe.RecordLink(rv.Reader, r).Href}
			} else if row.Finding, err = FindingLink(ctx, rv, r); err != nil {
				return err
			}
		}
		data.Disputes = append(data.Disputes, row)
	}
	return nil
}

func addDeclared(ctx context.Context, rd *describe.Reader, data *Board) error {
	const most = 10
	if cities := boardCities(rd); cities != nil && len(cities) == 0 {
		return nil
	}
	systems, total, err := rd.View.NewSystems(ctx, data.Since, most, boardCities(rd)...)
	for _, r := range systems {
		data.Declared = append(data.Declared, describe.Related{Link: describe.RecordLink(rd, r),
			What: words.Join(" · ", rd.CityName(r.City), words.Plain(rd.Date(r.KnownOn)))})
	}
	data.AllDeclared = total
	return err
}

// decisionsOf are chosen by rule, so that nobody picks them: proven forks, what needs a new root.json, the two cities that
// are longest overdue, overdue duties that got a later date, and the secretariat's own late answers.
func decisionsOf(rd *describe.Reader, data *Board) (out []decision) {
	for _, f := range data.Forks {
		why := words.Join(" ", rd.Say("duties.decide.fork.why"), f.HeldBy)
		out = append(out, decision{words.Link{Text: rd.Say("duties.decide.fork", "city", f.Link.Text), Href: "#fork-" + f.ID}, why})
	}
	out = append(out, rootDecisions(rd)...)
	out = append(out, reminders(rd, data.Overdue)...)
	for _, d := range data.Postponed {
		out = append(out, decision{words.Link{Text: rd.Say("duties.decide.postponed", "city", d.Who, "duty", d.Title), Href: d.Href},
			words.Join(" · ", d.Thing, rd.Say("duties.decide.postponed.why", "date", rd.Date(d.DueOn)))})
	}
	for _, d := range first(data.Disputes, 5) {
		if d.Late() {
			out = append(out, decision{words.Link{Text: rd.Say("duties.decide.dispute", "city", d.Member.Link.Text), Href: "#disputes"},
				words.Join(" · ", d.Says.Text, d.State)})
		}
	}
	return out
}

// reminders names the two cities that are longest overdue, and with them all that are as late.
func reminders(rd *describe.Reader, overdue []lateGroup) (out []decision) {
	const least = 2
	named, cities, lastDue := map[string]bool{}, 0, ""
	for _, g := range overdue {
		if cities >= least && g.DueOn != lastDue {
			break
		}
		if g.cleared || g.Member.Secretariat || named[g.Member.ID] {
			continue
		}
		named[g.Member.ID], cities, lastDue = g.Cities == 1, cities+g.Cities, g.DueOn
		id := "duties.decide.late"
		if g.Found != nil {
			id = "duties.decide.found"
		}
		out = append(out, decision{words.Link{Text: rd.Say(id, "city", g.Who, "duty", g.Title), Href: g.Href}, words.Join(" · ", g.Thing, g.State, g.Found)})
	}
	return out
}

// rootDecisions returns what the holders of the root keys must do. The site has only the newest root.json.
func rootDecisions(rd *describe.Reader) (out []decision) {
	if rd.Register.Root == nil {
		return nil
	}
	newest := rd.Register.Root()
	for _, w := range newest.Witnesses {
		if m := rd.Member(w.Member); m.Left {
			out = append(out, decision{words.Link{Text: rd.Say("duties.decide.witness", "city", m.Link.Text), Href: m.Link.Href}, rd.Say("duties.decide.witness.why")})
		}
	}
	if renewBy := newest.Expires.Add(-root.RenewBefore); renewBy.UTC().Format(time.DateOnly) <= rd.Day {
		out = append(out, decision{words.Link{Text: rd.Say("duties.decide.renew", "date", rd.Date(newest.Expires.UTC().Format(time.DateOnly))), Href: rd.Link("/about")},
			rd.Say("duties.decide.renew.why")})
	}
	return out
}

// Forks returns the members of the reader's group whose logs are in doubt.
func Forks(rd *describe.Reader) (out []Fork) {
	for _, m := range describe.GroupMembers(rd) {
		if !m.InDoubt {
			continue
		}
		f := Fork{Member: m}
		if rd.Register.Fork != nil {
			if proof := rd.Register.Fork(m.Origin); proof != nil {
				f.Heads = proof.Heads[:]
			}
		}
		out = append(out, f)
	}
	return out
}

// SecretariatDuties says how the secretariat keeps each of its rules.
func SecretariatDuties(ctx context.Context, rv *Review) (out []SecretariatDuty, err error) {
	for _, a := range rv.Report.Accounts {
		for _, r := range rv.Report.Book.Rules {
			t := a.Tally(r.ID)
			if !a.Secretariat || rv.Members[a.City].Left || !a.Judged() || !r.ForSecretariat() && t.Met == t.Checks {
				continue
			}
			d := SecretariatDuty{words.Link{Text: rv.RuleTitle(r.ID), Href: rv.Link("/rules/"+r.ID, "city", a.City)},
				rv.Say("duties.kept", "count", t.Met, "total", t.Checks), t.Met < t.Checks}
			if t.Checks == 0 {
				d.State = rv.Say("duties.kept.nothing")
			} else if t.Unknown > 0 {
				d.State = words.Join(" · ", d.State, rv.Say("duties.kept.unknown", "count", t.Unknown))
			}
			if r.ID == rulebook.TellRule && t.Met > 0 {
				d.State = words.Join(" · ", d.State, rv.Say("duties.kept.own_word"))
			}
			if r.ID == rulebook.TellRule { // The rule does not count a withdrawn finding, and the meeting should hear of it.
				_, n, err := rv.View.Findings(ctx, index.FindingQuery{By: a.City, Withdrawn: true, Limit: 1})
				if err != nil {
					return nil, err
				}
				if n > 0 {
					d.State = words.Join(" · ", d.State, rv.Say("duties.kept.withdrawn", "count", n))
				}
			}
			out = append(out, d)
		}
	}
	return out, nil
}

// membership lists what the registry has recorded after a day, the newest first.
func membership(rd *describe.Reader, since string) (out []describe.Related) {
	if rd.Register.Roster == nil {
		return nil
	}
	r := rd.Register.Roster()
	clock, found := r.Clock(), map[uint64]describe.Related{}
	add := func(index uint64, text words.Phrase, href string) {
		day := rd.Today // No anchor has dated it yet.
		if a, ok := clock.Of(index); ok {
			day = time.Unix(a.Time, 0).UTC().Format(time.DateOnly)
		}
		if since < day && day <= rd.Day {
			found[index] = describe.Related{Link: words.Link{Text: text, Href: href}, What: words.Plain(rd.Date(day))}
		}
	}
	for _, m := range describe.GroupMembers(rd) {
		for _, d := range r.Decisions(m.ID) {
			add(d.Index, rd.Say("duties.act."+act.Word(d.Kind), "name", m.Link.Text), m.Link.Href+"#log")
		}
	}
	for i, index := range r.RootIndexes() {
		add(index, rd.Say("duties.act.root", "version", i+1), rd.Link("/about")+"#founding-file")
	}
	for _, index := range slices.Backward(slices.Sorted(maps.Keys(found))) {
		out = append(out, found[index])
	}
	return out
}

// roundLine returns the board's line about the current round. Its text is nil if nobody has asked
// for reports, and there are none.
func roundLine(ctx context.Context, rd *describe.Reader) (describe.Related, error) {
	r, err := describe.RoundOf(ctx, rd, 0, nil)
	if err != nil || len(r.Rows) == 0 {
		return describe.Related{}, err
	}
	line := describe.Related{Link: words.Link{Text: r.Title, Href: describe.GroupLink(rd, "/reports", "year", strconv.Itoa(r.Year))}}
	if r.Request != nil {
		line.What = rd.Say("duties.due", "date", rd.Date(r.DueOn))
		if r.DueOn < rd.Day {
			line.What = rd.Say("duties.was_due", "date", rd.Date(r.DueOn))
		}
		line.What = words.Join(" · ", line.What, describe.SayLater(rd.Language, r.LaterDates()...))
	}
	return line, nil
}

// first returns up to n elements from the start of s.
func first[S ~[]E, E any](s S, n int) S { return s[:min(n, len(s))] }
