package desk

import (
	"cmp"
	"context"
	"net/http"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/ticket"
	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/duties"
)

// homePage is the data of templates/home.html.
type homePage struct {
	Late, Soon, Later, Costly, Drafts []task
	Unmet                             []task // like Costly, for the checks that no score counts
	Kept                              []task // the drafts that are only for filings
	Brought                           []task // the tables of which something is left to do
	Requests                          []task // of the secretariat for a yearly report
	Policies                          []task // that the secretariat has asked for
	Reported                          []task // by other cities, about systems like this one's
	Coming                            []rulebook.Coming
	Reports                           []link      // to write one unasked
	Findings                          []task      // of the secretariat about the city
	Forks                             []task      // this city's, or for the secretariat every member's
	Tray                              []link      // to the complaints and the changes that wait at the node
	TrayLocked                        bool        // only the passphrase tells whether there are any
	Lost                              int         // how many records with a receipt the log lacks
	Losses                            []root.Loss // of the last month
	HasEntries                        bool        // Records leaves most notices out.
	Complaints                        int         // how many wait, if the tray is locked
	Undeclared                        int         // how many sightings wait for an answer
	Common, Rare                      []string    // cases
	Records                           []published
	Count                             int // of all records
	Calendar                          string
	Others                            likeness
	Unknown                           error // why the duties are not known
}

// task is something that waits for the officer, with the button that begins it.
type task struct {
	When, Title, About words.Phrase
	Late               bool
	Action, Other      link         // Other is a form that settles it in another way, or empty
	Why                words.Phrase // the rule, for the first task of a list that has it
	Links              []link       // to what else it may call for
	Alike              []task       // further ones of the same duty
}

// Grouped folds the tasks of one duty under the first of them. After an import, each of its rows owes the same.
func (*homePage) Grouped(all []task) []task {
	return fold(all, func(a, b task) bool { return slices.Equal(a.Title, b.Title) })
}

// Once folds only the tasks that one button settles, such as the checks of many cities' nodes.
func (*homePage) Once(all []task) []task {
	return fold(all, func(a, b task) bool {
		return slices.Equal(a.Title, b.Title) && a.Action.Href == b.Action.Href && a.Other.Href == ""
	})
}

func fold(all []task, isAlike func(a, b task) bool) (out []task) {
	for _, t := range all {
		if i := slices.IndexFunc(out, func(first task) bool { return isAlike(first, t) }); i >= 0 {
			out[i].Alike = append(out[i].Alike, t)
		} else {
			out = append(out, t)
		}
	}
	return out
}

// published is a row in the list of the city's records.
type published struct {
	link
	Kind, Day    string
	Change, Sign string
	Correct      string // the page of its texts, or ""
	Withdrawn    bool
	Erase        string // empty for a colleague
}

func (v *visit) home() error {
	const common, newest = 8, 5
	city := v.city(atOnce)
	p := &homePage{Common: interview.Cases()[:common], Rare: interview.Cases()[common:]}
	p.HasEntries = len(city.Records) > 0
	p.Calendar = v.Public("/overdue.ics?city=" + v.CityID())
	var err error
	if p.Drafts, p.Kept, err = v.drafts(); err != nil {
		return err
	}
	p.Drafts = append(v.unfinishedOrders(), p.Drafts...)
	for _, t := range v.desk.broughtTables() {
		p.Brought = append(p.Brought, broughtTask(v.Language, t, v.Link))
	}
	o := &owed{}
	if p.Unknown = v.Offline(); p.Unknown == nil {
		o, p.Unknown = v.readOwed(city)
	}
	records := o.records
	if p.Unknown != nil {
		records = v.published(city)
	}
	p.Count = len(records)
	p.Records = records[:min(len(records), newest)]
	p.Others = o.others
	p.Reported = o.reported
	p.Coming = o.coming
	late := lateDuties(o.marks)
	marks := o.policies.addTasks(v, p, city, o.marks)
	p.Reports = v.reportLinks(0)
	for _, m := range v.addRequests(p, city, o.rounds, marks) {
		v.addDuty(p, city, m, o.taskOf(v, city, m))
	}
	if p.Unknown == nil {
		p.Findings, p.Forks = v.findings(), v.forks()
		v.Gaps = v.desk.unread // Those logs may hold reports.
		p.Losses = recentLosses(v.desk.losses, city.Now)
	}
	if v.Offline() == nil {
		lost, _ := findLost(v) // The duties say what is wrong with the node.
		p.Lost = len(lost)
		if list, err := v.openSightings(1); err == nil {
			p.Undeclared = list.Total
		}
	}
	if s := v.signing(""); s != nil && v.Offline() == nil && p.Count > 0 { // signing tells of a wrong key before the officer has done the work.
		p.Tray, p.TrayLocked = v.tray(s.Locked), s.Locked
		if s.Locked {
			p.countComplaints(v)
		}
	}
	title := v.Say("desk.home.late", "n", max(late, min(len(p.Late), 1)))
	if p.Unknown != nil {
		title = v.Say("desk.home")
	}
	return v.show(http.StatusOK, "home", title, p)
}

// lateDuties counts as the public pages and the secretariat do: a duty once, however many records it is about.
func lateDuties(marks []rulebook.Mark) int {
	return len(duties.Once(slices.DeleteFunc(slices.Clone(marks), func(m rulebook.Mark) bool { return m.Verdict != rulebook.Overdue })))
}

// addDuty puts a mark's task into its list, unless it asks for nothing.
func (v *visit) addDuty(p *homePage, city *interview.City, m rulebook.Mark, t task) {
	const soon = 30 // days
	today := city.Now.UTC().Format(time.DateOnly)
	lowersScore := v.desk.isScored && v.desk.book.Counts(m.Rule)
	list := &p.Unmet
	switch {
	case m.Verdict == rulebook.Overdue:
		list = &p.Late
	case m.Owed(today) && m.DueOn <= rulebook.AddDays(today, soon):
		list = &p.Soon
	case m.Owed(today):
		list = &p.Later
	case m.Verdict.Failed():
		t.When = words.Plain(words.Capital(v.EnumName("VERDICT_" + string(m.Verdict))))
		if lowersScore {
			list = &p.Costly
		}
	default:
		return
	}
	if !slices.ContainsFunc(*list, func(other task) bool { return slices.Equal(other.Title, t.Title) }) {
		if why := v.ruleText(v.desk.book, m.Rule, true); why.String() != t.About.String() {
			t.Why = v.Say("desk.duty", "rule", why)
		}
	}
	if m.Rule == "O-06" && t.Why != nil && strings.Contains(m.About, "/dep/") {
		t.Why = slices.Concat(t.Why, words.Plain(" "), v.Say("desk.duty.review", "question", v.Quote(v.Say("desk.q.review"))))
	}
	if m.Verdict == rulebook.NotMet && lowersScore && list != &p.Costly {
		t.About = v.Say("desk.home.counts", "about", t.About)
	}
	*list = append(*list, t)
}

// tray leads to what waits at the node, or may wait there. If the node can't be asked, those pages say why.
func (v *visit) tray(locked bool) (out []link) {
	complaints, waiting := link{v.Say("desk.complaints.read"), v.Link("/complaints")}, link{v.Say("desk.waiting"), v.Link("/waiting")}
	if locked {
		return []link{complaints, waiting}
	}
	ctx := v.R.Context()
	err := v.inOffice(ctx, func(o *office.Office) error {
		letters, err := o.Letters(ctx)
		letters = slices.DeleteFunc(letters, isAnswered)
		if err != nil {
			out = append(out, complaints)
		} else if len(letters) > 0 {
			out = append(out, link{v.Say("desk.complaints.open", "n", len(letters)), complaints.Href})
		}
		if batches, err := o.Waiting(ctx); err != nil || len(batches) > 0 {
			out = append(out, waiting)
		}
		return nil
	})
	if err != nil {
		return []link{complaints, waiting}
	}
	return out
}

// countComplaints puts their number in place of their link.
func (p *homePage) countComplaints(v *visit) {
	err := v.read(v.R.Context(), func(node *client.Client) (err error) {
		p.Complaints, err = node.OpenComplaints(v.R.Context())
		return err
	})
	if err == nil {
		p.Tray = p.Tray[1:]
	}
}

func isAnswered(l ticket.Letter) bool { return l.AnsweredOn != "" }

// forkedLog is a member whose log is in doubt.
type forkedLog struct {
	index.City
	operators []words.Phrase // who held its keys, unless only the member did
}

// forks lists the logs that signed two histories. The public page of each has the proof, and says what to do.
func (v *visit) forks() (out []task) {
	for _, c := range v.desk.forked {
		name := words.Own(cmp.Or(c.Name, c.ID), "")
		t := task{When: words.Plain(v.Date(c.DoubtedOn)), Title: v.Say("duties.decide.fork", "city", name), About: v.Say("duties.decide.fork.why"),
			Late: true, Action: link{v.Say("desk.action.read"), v.Public("/board#fork-" + c.ID)}}
		if c.ID == v.CityID() {
			t.Title, t.About = name, v.Say("desk.home.forked.text")
		}
		t.About = words.Join(" ", t.About, finding.HeldBy(v.Language, c.operators))
		out = append(out, t)
	}
	return out
}

// indexPatience is how long a page waits for the index. That keeps what it has read, so the next
// visit gets further.
const indexPatience = 45 * time.Second

// duties returns the city's marks by their dates. Each of also reads the same register.
func (v *visit) duties(also ...func(context.Context, *index.View) error) ([]rulebook.Mark, error) {
	ctx, cancel := context.WithTimeout(v.R.Context(), indexPatience)
	defer cancel()
	marks, book, err := v.desk.opts.Access.Duties(ctx, v.CityID(), v.desk.tellIndexed, func(view *index.View, logs *local.Logs, marks []rulebook.Mark) error {
		v.desk.losses, v.desk.unread = logs.Losses(), logs.GapsOfOthers()
		v.desk.isWhole = len(logs.Gaps) == 0 && len(v.desk.unread) == 0
		v.desk.isScored = logs.Heads != nil
		cities, err := view.Cities(ctx)
		if err != nil {
			return err
		}
		for _, read := range also {
			if err := read(ctx, view); err != nil {
				return err
			}
		}
		v.desk.oversees = slices.ContainsFunc(cities, func(c index.City) bool { return c.ID == v.CityID() && c.Secretariat })
		v.desk.forked = nil
		for _, c := range cities {
			if c.InDoubt && !c.Left && (v.desk.oversees || c.ID == v.CityID()) {
				v.desk.forked = append(v.desk.forked, forkedLog{c, finding.OperatorNames(logs.ForkOperators(c.ID), cities)})
			}
		}
		if v.desk.charges, err = readCharges(ctx, view, cities, v.CityID(), marks); err != nil {
			return err
		}
		return v.learn(ctx, view)
	})
	if err != nil {
		return nil, v.desk.hinted(err)
	}
	v.desk.book = book
	for _, r := range v.desk.known.records {
		if r.Stands() {
			marks = v.addPromised(marks, r.Statement.Subject, r.Body)
		}
	}
	slices.SortFunc(marks, rulebook.ByDate)
	return marks, nil
}

// addPromised adds the assessment that a planned system promises. The rule book marks it only once the system is in use,
// but the officer must hear of it before.
func (v *visit) addPromised(marks []rulebook.Mark, subject declaration.Subject, body *declarationv1.Body) []rulebook.Mark {
	e := body.GetDeployment().GetExemption()
	m := rulebook.Mark{Rule: "O-01", City: v.CityID(), About: v.CityID() + "/" + subject.String(), Verdict: rulebook.NotApplicable, DueOn: e.GetReviewOn()}
	if e.GetGround() != declarationv1.ExemptionGround_EXEMPTION_GROUND_NOT_YET_ASSESSED || m.DueOn == "" || v.desk.known.assessments[subject.String()] != "" ||
		slices.ContainsFunc(marks, func(other rulebook.Mark) bool { return other.Key() == m.Key() }) {
		return marks
	}
	if m.DueOn < v.desk.opts.Now().UTC().Format(time.DateOnly) {
		m.Verdict = rulebook.Overdue
	}
	return append(marks, m)
}

// assessmentsOf returns, by system, the subject of the newest assessment that covers it or that it names.
func assessmentsOf(records []interview.Record) map[string]string {
	namedBy := map[string][]string{}
	for _, r := range records {
		for _, assessment := range r.Body.GetDeployment().GetAssessments() {
			namedBy[assessment] = append(namedBy[assessment], r.Statement.Subject.String())
		}
	}

	newest := map[string]string{}
	for _, r := range records {
		if r.Stands() {
			subject := r.Statement.Subject.String()
			for _, system := range slices.Concat(r.Body.GetAssessment().GetCovers(), namedBy[subject]) {
				newest[system] = subject
			}
		}
	}
	return newest
}

// ruleText returns a rule's title or its sentence. An alliance's own wording has no translation.
func (v *visit) ruleText(book *rulebook.Book, id string, sentence bool) words.Phrase {
	r := book.Rule(id)
	if r == nil { // The alliance's book has dropped a rule that the desk names itself.
		return v.Say("rule." + id)
	}
	if sentence {
		return r.SaySentence(v.Language)
	}
	return r.SayTitle(v.Language)
}

// task says what to do about a mark.
func (v *visit) task(city *interview.City, book *rulebook.Book, m rulebook.Mark) task {
	t := task{When: words.Plain(v.Date(m.DueOn)), Title: v.ruleText(book, m.Rule, false), About: v.ruleText(book, m.Rule, true), Late: m.Verdict == rulebook.Overdue}
	if t.Late {
		t.When = v.Say("desk.late", "n", rulebook.DaysBetween(m.DueOn, city.Now.UTC().Format(time.DateOnly)))
	}
	key, _ := m.Record()
	subject := strings.TrimPrefix(key, v.CityID()+"/")
	record := city.Find(subject)
	if record != nil {
		t.About = city.Name(record.Body, v.Language)
	} else if key == "" && m.About != "" {
		t.About = v.thing(m.About)
	}
	if record != nil && m.Rule == rulebook.PledgeRule && lacksOnlyDocument(record.Body) {
		t.About = words.Join(" · ", t.About, v.Say("commitments.no_document", "rule", m.Rule))
	}
	if c := v.charge(key); m.Rule == rulebook.DisputeRule && c != nil {
		t.About, t.Action = v.sayCharge(c), link{v.Say("desk.action.answer"), v.replyLink("decision", c)}
		if r := v.disputedFinding(c); r != nil {
			t.Other = link{v.Say("desk.action.concede"), v.changeLink(r.Statement.Subject.String()) + "/withdraw"}
		}
		return t
	}
	if year, _ := strconv.Atoi(m.About); m.Rule == rulebook.ReportRule && year != 0 {
		t.About = v.reportName(year)
	} else if m.Rule == rulebook.CheckRule {
		t.About = v.memberName(m.About)
	}
	t.Action = v.action(city, m)
	return t
}

func lacksOnlyDocument(pledge *declarationv1.Body) bool {
	return pledge.GetCommitment().GetState() == declarationv1.CommitmentState_COMMITMENT_STATE_DONE && len(pledge.GetAttachments()) == 0
}

// drafts lists the files that are not published, the newest first, and apart those that are only for filings.
func (v *visit) drafts() (out, kept []task, err error) {
	names, err := v.desk.folder().Unpublished()
	modified := map[string]time.Time{}
	for _, name := range names {
		info, err := os.Stat(v.desk.folder().Path(v.desk.folder().File(name))) //nolint:gosec // The folder has listed this name.
		if err != nil {
			continue
		}
		t := task{When: words.Plain(v.Day(info.ModTime())), Title: words.Own(info.Name(), ""), Action: link{v.Say("desk.action.continue"), v.Link("/drafts/" + name)}}
		switch f, err := v.open(name, whileWriting); {
		case err != nil:
			t.About = v.Say("desk.draft.unreadable")
		case f.rows.DataUses() > 0:
			t.Title, t.About = f.rowNames(), v.Say("desk.check.records", "n", len(f.rows))
		case f.rows != nil:
			t.Title, t.About = f.rowNames(), v.Say("desk.draft.table", "n", len(f.rows))
		default:
			t.Title, t.About = f.Batch.Name(f.Batch.Drafts[0].Body), f.progress()
		}
		if v.desk.folder().IsPending(name) {
			t.About, t.Late = v.Say(v.desk.unfinished(name)), true
		} else if v.desk.folder().IsFilingsOnly(name) {
			t.About, t.Action.Href, t.Action.Text = nil, v.Link("/drafts/"+name+"/check"), v.Say("desk.action.read")
			kept = append(kept, t)
			continue
		}
		modified[t.Action.Href], out = info.ModTime(), append(out, t)
	}
	slices.SortFunc(out, func(a, b task) int { return modified[b.Action.Href].Compare(modified[a.Action.Href]) })
	return out, kept, err
}

// rowNames names the first systems of a table.
func (f *file) rowNames() words.Phrase {
	const most = 3
	var names []words.Phrase
	for _, row := range f.rows[:min(len(f.rows), most)] {
		names = append(names, row.Name(row.Drafts[0].Body))
	}
	if more := len(f.rows) - most; more > 0 {
		names = append(names, f.Say("pages.more", "n", more))
	}
	return f.List(names...)
}

func (f *file) progress() words.Phrase {
	if refused := f.uncounted(); refused != nil {
		return refused[0].Text
	}
	if f.Batch.Changes() {
		return f.Say("desk.draft.change")
	}
	return f.Say("desk.draft.open", "n", openQuestions(f.Batch))
}

// published lists the records that an officer may want to change, the last changed first.
func (v *visit) published(city *interview.City) (out []published) {
	var offices []string
	for _, r := range slices.Backward(city.Records) {
		s, n := r.Statement, r.Body.GetNotice()
		if r.Body == nil || s.Subject.Kind == declaration.Finding && r.Body.GetFinding().GetDueOn() == "" || n != nil && n.GetConsultation() == nil && n.GetIncidentStatus() == 0 && n.GetReport() == nil {
			continue
		}
		page := v.Public("/records/" + s.City + "/" + s.Subject.String())
		row := published{link{city.Name(r.Body, v.Language), page}, words.Capital(v.Kind(string(s.Subject.Kind))), v.Day(s.DeclaredAt), v.Link("/change/" + s.Subject.String()), "", "", !r.Stands(), ""}
		if !v.Served.IsColleague() {
			row.Erase = v.Link("/erase/" + s.Subject.String())
		}
		if r.Stands() && !s.Provenance.Imported() { // A change of an imported record must complete it.
			row.Correct = v.Link("/change/"+s.Subject.String(), "page", interview.Texts)
		}
		if r.Stands() && r.Body.GetDeployment().GetSensesPeople() > 1 {
			row.Sign = page + "/sign"
		}
		out, offices = append(out, row), append(offices, city.Office(r.Body))
	}
	namesakes := map[[2]string]int{}
	for _, row := range out {
		namesakes[[2]string{row.Kind, row.Text.String()}]++
	}
	for i, row := range out {
		if namesakes[[2]string{row.Kind, row.Text.String()}] > 1 && offices[i] != "" {
			out[i].Text = slices.Concat(row.Text, words.Plain(" · "), words.Own(offices[i], ""))
		}
	}
	return out
}

// thing names a policy or a watched technology that a mark is about.
func (v *visit) thing(about string) words.Phrase {
	t, ok := vocabulary.Lookup(vocabulary.GSCAPolicy, about)
	for _, w := range vocabulary.WatchTerms() {
		if w.Name == about {
			t, ok = w.Term, true
		}
	}
	if !ok {
		return words.Own(about, "")
	}
	if gloss := t.Gloss(v.Tag()); gloss != "" && t.Scheme == vocabulary.GSCAPolicy { // "Dig once" says little.
		return v.Say("pages.pair", "name", t.Label(v.Tag()), "value", gloss)
	}
	return words.Plain(t.Label(v.Tag()))
}
