package desk

import (
	"cmp"
	"errors"
	"io/fs"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/drafting/filing"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file turns a filing's gaps into questions. The answers about published records go into one
// file of amendments, which is signed once. Those about a draft go into that draft's file.

// recordsPerPage is how many records' gaps a page asks for.
const recordsPerPage = 20

// gapSection is the gaps that one record can close.
type gapSection struct {
	Name    words.Phrase
	Gaps    []words.Phrase
	InTable bool   // some are in an attached list of places
	Assess  string // the address at which to write an assessment that is lacking, or ""
	Fields  []*field

	record    *filing.Record
	gaps      []*filing.Gap
	paths     []string
	file      *gapFile // nil if nothing can be asked
	questions []*interview.Question
	shown     []*interview.Question // the same, with the shared ones in a group
}

// key names the section in addresses and forms.
func (s *gapSection) key() string {
	if s.record.IsDraft() {
		return s.record.File + "#" + strconv.Itoa(s.record.Place)
	}
	return s.record.ID
}

// gapFile is a file that takes answers.
type gapFile struct {
	form      *form
	questions []*interview.Question
}

// gapSections returns a section for each record that has a gap, or a field that closes one.
func (p *filingPage) gapSections() (all []*gapSection) {
	byRecord := map[*filing.Record]*gapSection{}
	sectionOf := func(r *filing.Record, g *filing.Gap) *gapSection {
		s := byRecord[r]
		if s == nil {
			s = &gapSection{record: r}
			byRecord[r], all = s, append(all, s)
		}
		s.gaps = append(s.gaps, g)
		return s
	}
	for _, g := range p.Filing.Gaps {
		if slices.ContainsFunc(p.Filing.Names, func(n filing.Name) bool { return n.Item == g.Item }) {
			continue
		}
		for _, field := range g.Fields {
			s := sectionOf(field.Record, g)
			s.paths = append(s.paths, field.Path)
			if field.Path == "deployment.assessments" && !field.Record.IsDraft() {
				s.Assess = p.Link("/new/assessment", "about", field.Record.ID)
			}
		}
		if g.Fields == nil && g.Record != nil {
			s := sectionOf(g.Record, g)
			s.InTable = s.InTable || g.Reason != filing.Withheld && strings.HasSuffix(p.Filing.Kind.Rows, ".sites")
		}
	}
	// The order must not depend on which gaps are left, because the next page begins after a key.
	slices.SortFunc(all, func(a, b *gapSection) int { return compareKeys(a.key(), b.key()) })
	return all
}

// word fills in the name and the gaps of a section that is shown. A large town has thousands of others.
func (p *filingPage) word(s *gapSection) {
	s.Name = p.city.Name(s.record.Body, p.Language)
	if s.record.IsDraft() {
		s.Name = slices.Concat(words.Plain(p.Text("filing.draft")+" "), s.Name)
	}

	for _, g := range s.gaps {
		problem := g.Problem(p.Language)
		if !slices.ContainsFunc(s.Gaps, func(other words.Phrase) bool { return slices.Equal(other, problem) }) {
			s.Gaps = append(s.Gaps, problem)
		}
	}
}

// compareKeys puts use/9 before use/10.
func compareKeys(a, b string) int { return cmp.Or(len(a)-len(b), strings.Compare(a, b)) }

func (p *filingPage) findQuestions() error {
	after := p.R.URL.Query().Get("after")
	p.all = p.gapSections()
	all := slices.DeleteFunc(slices.Clone(p.all), func(s *gapSection) bool { return compareKeys(s.key(), after) <= 0 })
	p.Sections, p.More = all[:min(len(all), recordsPerPage)], len(all) > recordsPerPage
	if p.desk.folder().Exists(p.changesName() + workspace.ExtDraft) {
		p.Unsigned = p.Link("/drafts/" + p.changesName() + "/check")
	}
	if err := p.askSections(p.Sections); err != nil {
		return err
	}
	p.share()
	if slices.ContainsFunc(p.shared, func(q *sharedQuestion) bool { return p.isSent(q.Name) }) {
		return p.askSections(p.all) // The answer is for the records of the other pages too.
	}
	return nil
}

func (p *filingPage) askSections(sections []*gapSection) (err error) {
	for _, s := range sections {
		if s.paths == nil || s.file != nil {
			continue
		}
		if s.file, err = p.gapFile(s.record.File); err != nil {
			return err
		}
		if s.file == nil {
			continue
		}
		batch, place := s.file.form.Batch, s.record.Place
		if !s.record.IsDraft() {
			place = batch.Amend(s.record.ID)
		}
		if s.record.Body.GetNotice().GetReport() != nil { // The gaps come item by item, but she answers system by system.
			slices.SortStableFunc(s.paths, func(a, b string) int { return compareKeys(entryOf(a), entryOf(b)) })
		}
		s.questions = batch.AskFields(place, s.key(), s.paths)
		s.file.questions = append(s.file.questions, s.questions...)
	}
	return nil
}

// entryOf returns a path without its last field.
func entryOf(path string) string { return path[:max(0, strings.LastIndexByte(path, '.'))] }

// changesName returns the name of the draft that holds the answers about published records.
func (p *filingPage) changesName() string {
	return interview.Nickname("filing-"+p.Filing.Kind.Name, "", p.desk.folder().IsPublished)
}

// gapFile opens the file of a draft, or that of the changes for "". It returns nil for a file that the
// desk can't change, such as one that is signed already.
func (p *filingPage) gapFile(fileName string) (*gapFile, error) {
	if opened, ok := p.files[fileName]; ok {
		return opened, nil
	}
	path := cmp.Or(fileName, p.changesName()+workspace.ExtDraft)
	name := workspace.NameOf(path)
	if path != p.desk.folder().File(name) || !workspace.IsDraftName(name) || p.desk.folder().IsSigned(name) {
		return nil, nil
	}
	// It does not use visit.open, which may return the table that the desk keeps in memory. Answers
	// that are not saved must not stay there.
	f := &file{visit: p.visit, name: name, whole: interview.Of(p.city, p.Language, nil)}
	var err error
	if f.content, err = p.desk.folder().Read(p.desk.folder().File(name), draft.MaxSource); err == nil {
		f.whole, err = interview.Open(p.city, p.Language, name+workspace.ExtDraft, f.content, p.desk.folder(), "")
	}
	switch {
	case err != nil && fileName != "":
		return nil, nil // The filing has the draft all the same, and the page lists its gaps.
	case err != nil && !errors.Is(err, fs.ErrNotExist):
		return nil, err
	}
	f.Batch = f.whole
	p.files[fileName] = &gapFile{form: &form{file: f, page: interview.DetailsID(0)}}
	return p.files[fileName], nil
}

// takeAnswers saves the form, unless it has a mistake or asks for a search. A draft's answers would
// close their gaps, and the questions would be gone from the page that is shown again.
func (p *filingPage) takeAnswers() (isDone bool, status int) {
	why := func(language string) string {
		l := words.In(language)
		return l.Text("filing.reason", "title", p.Filing.Kind.Title.In(l.Tag()))
	}
	isDone, status = true, http.StatusOK
	answers, from := p.spread()
	mistakes := interview.Mistakes{}
	for _, q := range p.shared {
		isDone = isDone && !q.form.finds(&interview.Page{Questions: []*interview.Question{&q.Question}})
	}
	for _, f := range p.files {
		f.form.sent, f.form.unsaved, f.form.mistakes = interview.Form(p.R.PostForm), true, mistakes
		for name, mistake := range f.form.Batch.FillFields(f.questions, answers, why) {
			mistakes[cmp.Or(from[name], name)] = mistake
		}
		if len(mistakes) > 0 {
			isDone, status = false, http.StatusUnprocessableEntity
		} else if f.form.finds(&interview.Page{Questions: f.questions}) {
			isDone = false
		}
	}
	if !isDone {
		return false, status
	}
	err := p.saveNames()
	for _, name := range slices.Sorted(maps.Keys(p.files)) {
		if f := p.files[name]; err == nil && f.form.isAnswered(f.questions, answers) {
			err = f.form.save()
		}
	}
	if err != nil {
		p.Trouble, status = p.saveTrouble(err)
	}
	return err == nil, status
}

// isAnswered reports whether the officer has changed an answer. Saving any other file would only
// rewrite what somebody may have laid out by hand.
func (f *form) isAnswered(questions []*interview.Question, sent interview.Form) (is bool) {
	(&interview.Page{Questions: questions}).Each(func(q *interview.Question) {
		is = is || sent.Has(q) && f.Batch.Digest(q) != strings.Join(sent[interview.Shown+q.Name], "")
	})
	return is
}

// next returns where the officer goes once the answers are saved.
func (p *filingPage) next() string {
	switch {
	case p.R.PostFormValue("next") != "":
		return p.address("after", p.R.PostFormValue("next"))
	case p.desk.folder().Exists(p.changesName() + workspace.ExtDraft):
		return p.Link("/drafts/" + p.changesName() + "/check")
	}
	return p.address()
}

// Last returns the key of the page's last section.
func (p *filingPage) Last() string { return p.Sections[len(p.Sections)-1].key() }
