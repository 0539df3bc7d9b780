package desk

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/interview"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/web"
)

// checkPage is the data of templates/check.html and overview.html.
type checkPage struct {
	*file
	Name           words.Phrase
	Problems       []link
	Doubts         []link // answers that a system's own words contradict
	Remarks        []link
	Promises       []link // that a weakening or a new system may break
	Effects        []effect
	Previews       []*web.Preview
	Folded         []*web.Preview // of the data uses that a system's page tells of
	Later          []*web.Preview // of a table's other rows
	Count          int            // of the records to sign
	Contents       []content
	Sections       []section
	Tallies        []answer  // of a table
	Varied         []section // its questions with too many different answers to list them openly
	Reason         *section  // of a change
	Pages, Details []link
	Owed           []task
	Shared         []words.Phrase
	Signing        *signing // nil while the draft can't be signed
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
}

// signing is the data of the form that asks for the passphrase.
type signing struct {
	Seal   string
	Locked bool
	Wrong  bool
}

func (f *file) effects() []effect { return f.effectsOf(f.Batch.Effects()) }

func (v *visit) effectsOf(lines []changes.Line) (out []effect) {
	for _, line := range lines {
		out = append(out, effect{line[0].Effect, line.Sentence(v.Language, v.CityName())})
	}
	return out
}

func (f *file) section(p *interview.Page) section {
	s := section{Title: p.Title}
	for _, q := range p.Questions {
		s.Answers = append(s.Answers, answer{q.Label, f.Batch.Told(q), f.Batch.Source(q), f.Link("/ask/"+p.ID) + "#" + elementID(q.Name)})
	}
	return s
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

// promises lists the promises that a draft may break, in the city's own words. No rule can tell whether it does. A table
// also gets what the city says that it does not use, because nobody has looked at each of its rows.
func (f *file) promises() (out []link) {
	for _, r := range f.Batch.City().Records {
		c, subject := r.Body.GetCommitment(), r.Statement.Subject.String()
		if r.Stands() && (c.GetText() != nil || c.GetNegative() != nil && f.IsTable()) && c.GetState() != declarationv1.CommitmentState_COMMITMENT_STATE_ABANDONED && subject != f.Batch.Drafts[0].Target && f.touches(c.GetScope()) {
			out = append(out, link{f.Batch.Name(r.Body), f.visit.Link("/change/" + subject)})
		}
	}
	return out
}

// touches reports whether the draft changes one of these records, or its data. An empty scope stands for all records.
func (f *file) touches(scope []string) bool {
	city, covered := f.Batch.City(), slices.Clone(scope)
	for _, subject := range scope {
		if r := city.Find(subject); r != nil {
			covered = append(covered, declaration.DataUses(r.Body)...)
		}
	}
	return len(scope) == 0 || slices.ContainsFunc(f.Batch.Signed(), func(d *draft.Draft) bool {
		r := city.Find(d.Target)
		return d.Target != "" && r != nil && slices.Contains(covered, r.Statement.Subject.String())
	})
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

// addsSystem reports whether the draft declares a new system or a new use of data.
func (f *file) addsSystem() bool {
	return slices.ContainsFunc(f.Batch.Signed(), func(d *draft.Draft) bool {
		return d.Operation == declaration.Publish && (d.Body.GetDeployment() != nil || d.Body.GetDataUse() != nil)
	})
}

func (f *file) newCheckPage() *checkPage {
	p := &checkPage{file: f, Name: f.Batch.Name(f.Batch.Drafts[0].Body), Effects: f.effects(), Shared: f.shared(), Count: len(f.Batch.Signed())}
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

// Stands reports whether the draft changes a published record that is not withdrawn.
func (f *file) Stands() bool { return f.Batch.Drafts[0].Operation == declaration.Amend }

// Returned reports whether the draft has just come back from the tray.
func (f *file) Returned() bool { return f.r.URL.Query().Has("returned") }

// IsSaved reports whether the draft has a file.
func (f *file) IsSaved() bool { return f.content != nil }

// overview lists what a published record says, with a link to change each answer.
func (f *file) overview() error {
	p := f.newCheckPage()
	for _, page := range f.Batch.Pages() {
		if page.ID != interview.Why {
			p.Sections = append(p.Sections, f.section(page))
		}
	}
	return f.show(http.StatusOK, "overview", f.Say("desk.overview"), p)
}

// check shows what will be published, and signs it.
func (v *visit) check() error {
	name := v.r.PathValue("name")
	switch {
	case !isDraftName(name):
		return errNotFound
	case v.desk.isPublished(name):
		if _, sent := v.desk.final[name]; v.posted() && !sent {
			if err := v.checkReceipt(name); err != nil {
				return err
			}
		}
		return v.goTo(v.Link("/drafts/" + name + "/done"))
	case v.desk.exists(name + extPending):
		return v.sendAgain(name)
	}
	f, err := v.open(name, atOnce)
	if err != nil {
		return err
	}
	p, status := f.newCheckPage(), http.StatusOK
	if p.Count == 0 {
		return v.goTo(f.Link(""))
	}
	if f.isReadyImport() { // Signed like this, its rows would count as incomplete.
		return v.goTo(f.Link("/table"))
	}
	if p.findProblems(); p.Problems == nil && v.Offline() == nil && f.row == "" {
		p.Signing = v.signing(f.seal())
	}
	if v.posted() {
		if status = http.StatusConflict; v.Offline() != nil {
			return v.goTo(f.Link("/check") + "#offline") // That advises a reload, which must not sign.
		} else if p.Signing == nil || v.r.PostFormValue("seal") != p.Signing.Seal {
			v.Trouble = &trouble{Text: v.Say("desk.error.changed")}
		} else if shown, err := f.Batch.Numbered(); err != nil {
			return err
		} else if v.publish(name, f.content, shown, p.Signing) || v.desk.exists(name+extPending) {
			return v.goTo(f.Link("/check"))
		}
	}
	p.Contents = f.contents()
	if err := p.foresee(v.r.Context()); err != nil {
		return err
	}
	if facts := f.Batch.Page(interview.Facts); facts != nil && !f.Batch.Changes() && !f.IsTable() {
		p.Sections = []section{f.section(facts)}
	} else if f.IsTable() {
		var assumed []answer
		if p.Tallies, assumed = f.tallies(); assumed != nil {
			p.Sections = []section{{Answers: assumed}}
		}
		p.foldVaried()
	}
	if f.addsSystem() || slices.ContainsFunc(p.Effects, func(e effect) bool { return e.Effect == changes.Weakens }) {
		p.Promises = f.promises()
	}
	for _, page := range f.Batch.Pages() {
		if page.ID == interview.Why {
			p.Reason = new(f.section(page))
		} else if !f.IsTable() {
			p.Pages = append(p.Pages, link{page.Title, f.Link("/ask/" + page.ID)})
		}
	}
	return v.show(status, "check", p.title(), p)
}

// checkReceipt returns an error unless the city's log has what a draft says. A receipt beside the draft may be another record's.
func (v *visit) checkReceipt(name string) error {
	f, err := v.open(name, atOnce)
	switch {
	case v.Offline() != nil:
		return fmt.Errorf("the draft has a receipt, but the node does not answer, so look under Published later: %w", v.Offline())
	case err != nil || slices.ContainsFunc(f.Batch.Signed(), f.isUnpublished):
		return fmt.Errorf("nothing was signed: the file %s%s is not this draft's receipt, so remove it", name, extReceipt)
	}
	return nil
}

func (f *file) isUnpublished(d *draft.Draft) bool {
	city := f.Batch.City()
	if d.Target == "" && d.Nickname() == "" { // Only its name can find such a record.
		return !slices.ContainsFunc(city.Records, func(r interview.Record) bool {
			return r.Stands() && r.Statement.Subject.Kind == d.Kind() && slices.Equal(f.Batch.Name(r.Body), f.Batch.Name(d.Body))
		})
	}
	r := city.Find(cmp.Or(d.Target, d.Nickname()))
	return r == nil || d.Operation == declaration.Amend || r.Stands() == (d.Operation == declaration.Withdraw)
}

func (p *checkPage) title() words.Phrase {
	weakened := len(slices.DeleteFunc(slices.Clone(p.Effects), func(e effect) bool { return e.Effect != changes.Weakens }))
	switch {
	case p.Problems != nil:
		return p.Say("desk.check.problems", "n", len(p.Problems))
	case weakened > 0:
		return p.Say("desk.check.weakens", "n", weakened)
	}
	return p.Say("desk.check")
}

// seal identifies all that the officer is shown before signing.
func (f *file) seal() string {
	all := slices.Concat(f.content, draft.Format(f.Batch.Signed()))
	for _, d := range f.Batch.Drafts {
		for _, name := range d.References() {
			for _, r := range f.Batch.City().Records {
				if r.IsCalled(name) {
					all = append(all, r.Leaf[:]...)
				}
			}
		}
	}
	return fmt.Sprintf("%x", sha256.Sum256(all))
}

func (v *visit) signing(seal string) *signing {
	locked, err := v.desk.opts.Office.Locked()
	if err != nil {
		v.Trouble = v.troubleOf("desk.error.key", err)
		return nil
	}
	return &signing{Seal: seal, Locked: locked}
}

// findProblems lists the open questions, or else the rules that the node would refuse the draft by.
func (p *checkPage) findProblems() {
	const most = 20
	b := p.Batch
	for _, page := range b.Pages() {
		for _, q := range b.Open(page) {
			if !p.IsTable() {
				p.Problems = append(p.Problems, link{q.Label, p.Link("/ask/"+page.ID) + "#" + elementID(q.Name)})
			}
		}
	}
	if p.Problems != nil {
		return
	}
	for _, problem := range b.Mentions() {
		p.Doubts = append(p.Doubts, p.linkTo(problem))
	}
	for _, problem := range b.Check() {
		// Of a table's many remarks, two kinds are shown: two rows may be one system, or a row has what the city denies.
		matters := !p.IsTable() || problem.Field == "deployment.name" || problem.Field == "deployment.capabilities"
		if problem.Blocks && len(p.Problems) < most {
			p.Problems = append(p.Problems, p.linkTo(problem))
		} else if !problem.Blocks && matters && len(p.Remarks) < most {
			p.Remarks = append(p.Remarks, p.linkTo(problem))
		}
	}
}

// linkTo leads to where a problem can be mended.
func (f *file) linkTo(problem interview.Problem) link {
	b := f.Batch
	if f.IsTable() {
		row := slices.IndexFunc(f.rows, func(r *interview.Batch) bool { return slices.Contains(r.Drafts, b.Drafts[problem.Record]) })
		return link{f.Say("pages.pair", "name", b.Name(f.rows[row].Drafts[0].Body), "value", problem.Text),
			f.visit.Link("/drafts/"+f.name+"/check", "row", strconv.Itoa(row))}
	}
	page, q := b.Where(problem)
	if q == nil {
		return link{problem.Text, f.Link("/ask/" + page.ID)}
	}
	return link{f.Say("pages.pair", "name", q.Label, "value", problem.Text), f.Link("/ask/"+page.ID) + "#" + elementID(q.Name)}
}

// publish signs and sends a draft, and reports whether it is in the log. If not, it says why in Trouble or in s.
func (v *visit) publish(name string, content []byte, shown []*draft.Draft, s *signing) bool {
	const patience = 10 * time.Minute
	ctx, cancel := context.WithTimeout(context.WithoutCancel(v.r.Context()), patience) // Closing the page must not stop it halfway.
	defer cancel()
	d := v.desk
	final, err := d.opts.Office.Publish(ctx, d.path(name+extDraft), content, shown, v.r.PostFormValue("passphrase"))
	d.known.at = time.Time{}
	if d.isPublished(name) {
		d.final[name] = final
	}
	if s.Wrong = errors.Is(err, ErrPassphrase); err != nil && !s.Wrong && !errors.Is(err, ErrWaiting) {
		v.Trouble = v.troubleOf("desk.error.refused", err)
	}
	return d.isPublished(name)
}

// donePage is the data of templates/done.html.
type donePage struct {
	Entry         uint64
	Final         bool
	Page, Receipt string
	Next          []task
}

func (v *visit) done() error {
	name := v.r.PathValue("name")
	if !isDraftName(name) || !v.desk.isPublished(name) {
		return errNotFound
	}
	content, err := v.desk.ReadFile(name + extReceipt)
	if err != nil {
		return err
	}
	r, err := receipt.Parse(content)
	if err != nil {
		return err
	}
	signed, err := declaration.ParseSigned(r.Statement)
	if err != nil {
		return err
	}
	city, subject := v.city(whileWriting), signed.Statement.Subject.String()
	if m := changeName.FindStringSubmatch(name); m != nil { // The receipt may be that of its data use.
		subject = m[1] + "/" + m[2]
	}
	key := signed.Statement.City + "/" + subject
	p := donePage{r.Proof.Index, v.desk.final[name], v.Public("/records/" + key), v.Link("/drafts/"+name+"/file", "receipt", "1"), nil}
	if record := city.Find(subject); record != nil && record.Stands() {
		d := record.Body.GetDeployment()
		if d.GetSensesPeople() > 1 {
			sign := task{Title: v.Say("desk.done.sign"), Action: link{v.Say("desk.action.print"), p.Page + "/sign"}}
			if from := max(d.GetStartsOn(), signed.Statement.EffectiveOn.String()); from > city.Now.UTC().Format(time.DateOnly) {
				sign.When = words.Plain(v.Date(from))
			}
			p.Next = append(p.Next, sign)
		}
		for _, m := range v.addPromised(nil, record.Statement.Subject, record.Body) {
			p.Next = append(p.Next, v.task(city, v.desk.book, m))
		}
	}
	return v.show(http.StatusOK, "done", v.Say("desk.done"), p)
}
