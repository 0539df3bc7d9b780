package desk

import (
	"net/http"
	"slices"
	"strconv"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/drafting/review"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/connect"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// checkPage is the data of templates/check.html and overview.html.
type checkPage struct {
	*file
	Name           words.Phrase
	Problems       []link
	Doubts         []link // answers that a system's own words contradict
	Remarks        []link
	Promises       []link // the commitments that the draft may break
	Effects        []effect
	Plot           *plot
	Previews       []*describe.Preview
	Folded         []*describe.Preview // the pages of the systems' data uses
	Unshown        []link              // the rows of a large table that say something else than all that are shown
	Sampled        bool                // some rows of a large table have no page here
	OwedBy         int                 // how many rows Owed is about, if not about all
	Count          int                 // of the records to sign
	Contents       []content
	Passed         []passedRule // stands for Contents and Previews
	Sections       []section
	Filled         []section // see addFacts
	Corrections    []correction
	Tallies        []answer  // of a table
	Varied         []section // its questions with too many different answers to list them openly
	Reason         *section  // of a change
	Pages, Details []link
	Owed           []task
	Told           words.Phrase // which other cities will see the report
	Suspends       []task       // the systems whose status a notice of suspension leaves as it is
	Shared         []words.Phrase
	Review         *draftReview   // nil unless it can be signed, and has rows or places from a table
	Signing        *frame.Signing // nil while the draft can't be signed

	reviewed         interview.Review
	erased           []office.Result // see findErased
	hasOpenQuestions bool
}

// section is the answers of one page.
type section struct {
	Title   words.Phrase
	Answers []answer
}

type answer struct {
	Question words.Phrase
	Values   []words.Phrase
	From     words.Phrase
	Href     string
}

type effect struct {
	Effect changes.Effect
	Text   words.Phrase
	Edit   *changes.Edit // of a table's own words
}

// effects leaves out what a table's rows only state, because its tallies have that.
func (f *file) effects(lines []changes.Line) []effect {
	return f.effectsOf(slices.DeleteFunc(lines, func(line changes.Line) bool {
		return f.IsTable() && line[0].Stated && line[0].Effect == changes.Neutral
	}))
}

func (v *visit) effectsOf(lines []changes.Line) (out []effect) {
	for _, line := range lines {
		out = append(out, effect{line[0].Effect, v.named(line).Sentence(v.Language, v.CityName()), line[0].WordsEdit()})
	}
	return out
}

func (f *file) section(p *interview.Page) section {
	s := section{Title: p.Title}
	for _, q := range p.Questions {
		s.Answers = append(s.Answers, f.answerTo(p, q))
	}
	return s
}

func (f *file) answerTo(p *interview.Page, q *interview.Question) answer {
	return answer{q.Label, f.Batch.Told(q), f.Batch.Source(q), f.Link("/ask/"+p.ID) + "#" + elementID(q.Name)}
}

// tallies lists the answers of a table's rows, because only a few rows are shown as pages. It returns apart those that the desk
// has filled in.
func (f *file) tallies() (given, assumed []answer) {
	const named = 4
	for _, t := range f.rows.Tallies() {
		first := strconv.Itoa(t.Rows[0])
		change := f.visit.Link("/drafts/"+f.name+"/table", "question", t.Name, "like", first)
		if len(t.Rows) == 1 {
			change = f.visit.Link("/drafts/"+f.name+"/ask/"+t.Page, "row", first) + "#" + elementID(t.Name)
		}
		if t.From != nil {
			assumed = append(assumed, answer{t.Question, t.Values, f.Say("desk.check.rows", "from", t.From, "count", strconv.Itoa(len(t.Rows))), change})
			continue
		}
		var names []words.Phrase
		for _, row := range t.Rows[:min(len(t.Rows), named)] {
			names = append(names, f.Batch.Name(f.rows[row].Drafts[0].Body))
		}
		if more := len(t.Rows) - named; more > 0 {
			names = append(names, f.Say("pages.more", "n", more))
		}
		given = append(given, answer{t.Question, t.Values, f.List(names...), change})
	}
	return given, assumed
}

// foldVaried moves the questions with many different answers, such as the rows' descriptions, from Tallies to Varied.
func (p *checkPage) foldVaried() {
	const most = 6
	all := p.Tallies
	p.Tallies = nil
	for len(all) > 0 {
		n := 1
		for n < len(all) && slices.Equal(all[n].Question, all[0].Question) {
			n++
		}
		if n > most {
			p.Varied = append(p.Varied, section{p.Say("desk.check.different", "question", all[0].Question, "count", strconv.Itoa(n)), all[:n]})
		} else {
			p.Tallies = append(p.Tallies, all[:n]...)
		}
		all = all[n:]
	}
}

// linkToPromises leads to each commitment that some notes remind of.
func (f *file) linkToPromises(notes []review.Note) (out []link) {
	for _, note := range notes {
		if note.Kind == review.Promise {
			out = append(out, link{note.Say(f.Language), f.visit.Link("/change/" + note.Other)})
		}
	}
	return slices.CompactFunc(out, func(a, b link) bool { return a.Href == b.Href })
}

// Shortened leads to the rows of a table that have a text which the import had to cut.
func (f *file) Shortened() (out []link) {
	for i, row := range f.rows {
		if row.IsShortened() {
			out = append(out, link{row.Name(row.Drafts[0].Body), f.visit.Link("/drafts/"+f.name+"/ask/"+row.Pages()[0].ID, "row", strconv.Itoa(i))})
		}
	}
	return out
}

func (f *file) newCheckPage() *checkPage {
	p := &checkPage{file: f, Name: f.Batch.Name(f.Batch.Drafts[0].Body), Shared: f.shared(), reviewed: f.Batch.ForReview()}
	p.Effects = f.effects(changes.Group(p.reviewed.Changes))
	p.Count = len(p.reviewed.Drafts)

	for i, d := range f.Batch.Drafts {
		if !f.Batch.Withdraws() && !f.IsTable() {
			p.Details = append(p.Details, link{f.Say("desk.page.details", "name", f.Batch.Name(d.Body)), f.Link("/ask/" + interview.DetailsID(i))})
		}
	}
	return p
}

// IsTable reports whether the request is about all rows of a table.
func (f *file) IsTable() bool { return f.rows != nil && f.row == "" }

// Table returns the address of the table that the request's row belongs to, or "".
func (f *file) Table() string {
	if f.rows == nil {
		return ""
	}
	return f.visit.Link("/drafts/" + f.name + "/table")
}

// Completes reports whether the draft makes an imported record the city's own.
func (f *file) Completes() bool { return slices.ContainsFunc(f.Batch.Drafts, f.Batch.Completes) }

// Stands reports whether the draft changes a published record that is not withdrawn.
func (f *file) Stands() bool { return f.Batch.Drafts[0].Operation == declaration.Amend }

// Returned reports whether the draft has just come back from the tray.
func (f *file) Returned() bool { return f.R.URL.Query().Has("returned") }

// IsSaved reports whether the draft has a file.
func (f *file) IsSaved() bool { return f.content != nil }

// overview lists what a published record says, with a link to change each answer.
func (f *file) overview() error {
	p := f.newCheckPage()
	if f.Completes() && !f.IsSaved() { // She has changed nothing, and the only effect would be a new date.
		p.Effects = nil
	}
	for _, page := range f.Batch.Pages() {
		if page.ID != interview.Why {
			p.Sections = append(p.Sections, f.section(page))
		}
	}
	return f.show(http.StatusOK, "overview", f.Say("desk.overview"), p)
}

// check shows what will be published, and signs it.
func (v *visit) check() error {
	name := v.R.PathValue("name")
	switch {
	case !workspace.IsDraftName(name):
		return frame.ErrNotFound
	case v.desk.folder().IsPublished(name):
		if _, sent := v.desk.final[name]; v.Posted() && !sent {
			if err := v.checkReceipt(name); err != nil {
				return err
			}
		}
		return v.GoTo(v.Link("/drafts/" + name + "/done"))
	case v.desk.folder().IsPending(name):
		return v.sendAgain(name)
	}
	f, err := v.open(name, atOnce)
	if err != nil {
		return err
	}
	if v.R.PostForm.Has("kept") {
		return f.markKept(v.R.PostFormValue("kept") == "yes")
	}
	if v.Posted() && f.IsFilingsOnly() { // The page is older than the mark.
		return v.GoTo(f.Link("/check"))
	}
	p, status := f.newCheckPage(), http.StatusOK
	if p.Count == 0 {
		return v.GoTo(f.Link(""))
	}
	if f.isReadyImport() { // Signed like this, its rows would count as incomplete.
		return v.GoTo(f.Link("/table"))
	}
	if p.findProblems(); p.Problems == nil && v.Offline() == nil && f.row == "" && !f.IsFilingsOnly() {
		if err := p.offerSigning(); err != nil {
			return err
		}
	}
	if v.Posted() {
		if v.R.PostForm.Has(tickField) {
			keepTicks(v, name)
		}
		if v.Offline() != nil { // The page advises a reload. Redirect, so that a reload can't sign.
			return v.GoTo(f.Link("/check") + "#offline")
		}
		signed, err := f.sign(p.Signing, p.Review)
		if err != nil {
			return err
		}
		if signed {
			return v.GoTo(f.Link("/check"))
		}
		status = http.StatusConflict
	}
	if err := p.describe(); err != nil {
		return err
	}
	if f.IsTable() && !v.Posted() { // This page changes no row, and signing comes next.
		f.keep(true)
	}
	return v.show(status, "check", p.title(), p)
}

// offerSigning adds the form that signs, with the review of the rows that come from a table.
func (p *checkPage) offerSigning() error {
	rows, err := readReview(p.file)
	if err != nil {
		return err
	}

	seal := p.seal()
	if rows != nil {
		seal = sealOf([]byte(seal + rows.Code()))
	}
	p.Signing = p.signing(seal)
	offerAllowing(p.visit, p.Signing, p.erased)
	if rows != nil && p.Signing != nil {
		p.Review = draftReviewOf(p.Language, p.CityName(), rows, ticksFor(p.visit, p.name, seal))
	}
	return nil
}

// TicksLink returns the address to which ticks.js sends her ticks.
func (p *checkPage) TicksLink() string { return p.visit.Link("/ticks", "of", p.name) }

// describe adds all that the officer should read before signing.
func (p *checkPage) describe() error {
	p.addReview()
	if p.Passed = metChecks(p.file); p.Passed != nil {
		p.Name = p.Say("office.checks")
		return nil
	}
	p.Contents = p.contents(p.Review != nil)
	p.Plot = p.plot()
	if p.IsTable() {
		var assumed []answer
		if p.Tallies, assumed = p.tallies(); assumed != nil {
			p.Sections = []section{{Answers: assumed}}
		}
		p.foldVaried()
	} else {
		p.addCorrections()
	}
	if texts := p.Batch.Page(interview.Texts); p.Corrections != nil && texts != nil {
		p.Pages = []link{{texts.Title, p.Link("/ask/" + texts.ID)}}
	}
	for _, page := range p.Batch.Pages() {
		if page.ID == interview.Why && p.Corrections == nil {
			p.Reason = new(p.section(page))
		} else if !p.IsTable() {
			p.Pages = append(p.Pages, link{page.Title, p.Link("/ask/" + page.ID)})
		}
	}
	if err := p.foresee(p.R.Context()); err != nil {
		return err
	}
	if !p.IsTable() && !p.Batch.Changes() {
		p.addFacts()
	}
	return addTold(p.R.Context(), p)
}

// Failing returns the checks that the city would fail once the draft is signed.
func (p *checkPage) Failing() []task {
	return slices.DeleteFunc(slices.Clone(p.Owed), func(t task) bool { return !t.Late })
}

// IsLong reports whether the page begins with a summary, and folds its records away.
func (p *checkPage) IsLong() bool { return p.IsTable() && len(p.rows) > fewRows }

// FoldsContents reports whether the list of all records is long, or has only what the review shows too.
func (p *checkPage) FoldsContents() bool {
	isTyped := func(d *draft.Draft) bool { return !namesRun(d) }
	saysMore := func(c content) bool { return c.More != nil }
	isReviewed := p.Review != nil && !slices.ContainsFunc(p.Batch.Drafts, isTyped)
	return p.Sampled || isReviewed && !slices.ContainsFunc(p.Contents, saysMore)
}

func (p *checkPage) title() words.Phrase {
	weakened := len(slices.DeleteFunc(slices.Clone(p.Effects), func(e effect) bool { return e.Effect != changes.Weakens }))
	switch {
	case p.IsFilingsOnly():
		return p.Say("desk.kept")
	case p.Problems != nil:
		return p.Say("desk.check.problems", "n", len(p.Problems))
	case weakened > 0:
		return p.Say("desk.check.weakens", "n", weakened)
	case p.Corrections != nil:
		return p.Say("desk.check.corrections")
	}
	return p.Say("desk.check")
}

// findProblems lists the open questions, or else what the stop list and the node's rules say.
func (p *checkPage) findProblems() {
	b := p.Batch
	if !p.IsTable() {
		for _, page := range b.Pages() {
			for _, q := range b.Open(page) {
				p.Problems = append(p.Problems, link{q.Label, p.Link("/ask/"+page.ID) + "#" + elementID(q.Name)})
			}
		}
	}
	p.hasOpenQuestions = p.Problems != nil
	if p.hasOpenQuestions {
		return
	}

	rowOf := p.rows.RowOf()
	findErased(p, rowOf)
	for _, problem := range b.Check() {
		// Of a table's many remarks, two kinds are shown: two rows may be one system, or a row has what the city denies.
		matters := !p.IsTable() || problem.Field == "deployment.name" || problem.Field == "deployment.capabilities"
		if problem.Blocks && len(p.Problems) < mostListed {
			p.Problems = append(p.Problems, p.linkTo(problem, rowOf))
		} else if !problem.Blocks && matters && len(p.Remarks) < mostListed {
			p.Remarks = append(p.Remarks, p.linkTo(problem, rowOf))
		}
	}
}

// addReview adds the notes of the review. They hold no signature up, so a request that signs does without them.
func (p *checkPage) addReview() {
	notes := review.Notes(p.reviewed.Batch)
	p.Promises = p.linkToPromises(notes)
	if p.hasOpenQuestions {
		return
	}

	lower, err := connect.CompareReports(p.reviewed.Drafts, p.yearFacts)
	p.addNotes(append(notes, lower...), p.rows.RowOf())
	if err != nil {
		p.Doubts = append(p.Doubts, link{p.Say("annual.uncompared"), p.Link("/check")})
	}
}

// mostListed bounds the page's lists of what many rows may have alike.
const mostListed = 20

// listedNotes returns every doubt, and the first notes of each other kind. Promises have a list of their own.
func listedNotes(notes []review.Note) (listed []review.Note) {
	count := map[review.Kind]int{}
	for _, note := range notes {
		count[note.Kind]++
		if note.Kind != review.Promise && (count[note.Kind] <= mostListed || note.Kind == review.Doubt || note.Kind == review.Lower) {
			listed = append(listed, note)
		}
	}
	return listed
}

func (p *checkPage) addNotes(notes []review.Note, rowOf []int) {
	for _, note := range listedNotes(notes) {
		if note.Kind == review.Remark {
			p.Remarks = append(p.Remarks, p.linkToNote(note, rowOf))
		} else {
			p.Doubts = append(p.Doubts, p.linkToNote(note, rowOf))
		}
	}
}

// linkToNote links to the answer that a note is about, or to its record if the file does not have that.
func (p *checkPage) linkToNote(note review.Note, rowOf []int) link {
	problem := interview.Problem{Record: p.reviewed.Place[note.Draft], Field: note.Field, Text: note.Say(p.Language)}
	if note.Other != "" {
		problem.Record = slices.IndexFunc(p.Batch.Drafts, func(d *draft.Draft) bool { return d.Target == note.Other })
	}
	if problem.Record < 0 {
		return link{p.Say("pages.pair", "name", p.nameOf(p.Batch.City(), note.Other), "value", problem.Text), p.visit.Link("/change/" + note.Other)}
	}

	to := p.linkTo(problem, rowOf)
	if note.Kind == review.Lower { // Its sentence names the system and the number.
		to.Text = problem.Text
	}
	return to
}

// linkTo links to the answer that has a problem. In a table, rowOf has the row of each record.
func (f *file) linkTo(problem interview.Problem, rowOf []int) link {
	b := f.Batch
	if f.IsTable() {
		row := rowOf[problem.Record]
		return link{f.Say("pages.pair", "name", f.rows[row].Name(f.rows[row].Drafts[0].Body), "value", problem.Text),
			f.visit.Link("/drafts/"+f.name+"/check", "row", strconv.Itoa(row))}
	}
	page, q := b.Where(problem)
	if q == nil {
		return link{problem.Text, f.Link("/ask/" + page.ID)}
	}
	return link{f.Say("pages.pair", "name", q.FullLabel(), "value", problem.Text), f.Link("/ask/"+page.ID) + "#" + elementID(q.Name)}
}
