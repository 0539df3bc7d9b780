package desk

import (
	"cmp"
	"errors"
	"net/http"
	"path"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/spelling"
	"github.com/cityproof/cityproof/internal/register/words"
)

// askPage is the data of templates/ask.html.
type askPage struct {
	*form
	Action  string
	Name    words.Phrase // of the record
	Step    words.Phrase
	Fields  []*field
	Steps   []step
	Effects []effect // on the page that asks why
	Shared  []words.Phrase
	Like    *link // an earlier record to start from
	Last    bool
	// Optional says that a page of a report needs no answer.
	Optional bool
	// Overview leads from the page of texts to all answers.
	Overview string
}

// step is one page in the list of all.
type step struct {
	Title  words.Phrase
	Page   string // empty if the officer can't go there from this one
	Number int
	State  string // "done", "now" or "later"
}

// begin shows the first page of a new draft. The draft gets its file when that page is sent.
func (v *visit) begin() error {
	name, q, city := v.R.PathValue("case"), v.R.URL.Query(), v.city(whileWriting)
	isReply := name == "dispute" || name == "decision"
	if !slices.Contains(interview.Cases(), name) && name != "response" && name != "sighting" && !isReply {
		return frame.ErrNotFound
	}
	wish := cmp.Or(spelling.Slug(q.Get("policy")), name)
	for _, kind := range []string{"deployment", "service", "data_use"} {
		wish = cmp.Or(spelling.Slug(v.R.PostFormValue(kind+".name")), wish)
	}
	if about := city.Find(q.Get("about")); about != nil {
		wish = about.Body.GetNickname() + "-" + name
	}
	if v.Posted() { // The file's name becomes the record's nickname, which no row of a table may have.
		wish = interview.Nickname(v.freeName(city, wish), "", v.taken(city, false))
	}
	f, err := &file{visit: v, name: v.freeName(city, wish)}, error(nil)
	if q.Get("like") != "" {
		f.whole, err = interview.Like(city, v.Language, q.Get("like"), f.name)
	} else {
		f.whole, err = interview.Start(city, v.Language, name, f.name, q.Get("about"), q.Get("ticket"))
	}
	if err != nil {
		return err
	}
	f.Batch = f.whole
	if name == "policy" {
		f.Batch.AnswerRequest(q.Get("policy"), q.Get("origin"), q.Get("template"))
	}
	if err := f.startFromSighting(q.Get("seen"), q.Get("ground")); err != nil {
		return err
	}
	page := f.Batch.Pages()[0]
	if isReply {
		if err := f.reply(page, name, q.Get("to")); err != nil {
			return err
		}
	}
	if name == "response" && q.Get("ticket") == "" {
		f.quoteAnswered(page, city.Find(q.Get("about")))
	}
	return f.ask(page, v.desk.base+v.Here())
}

// quoteAnswered shows above an answer the city's own notice that it is to. That record may be nil.
func (f *file) quoteAnswered(page *interview.Page, to *interview.Record) {
	if to == nil || to.Body.GetNotice().GetText() == nil {
		return
	}
	q, n := page.Questions[0], to.Body.GetNotice()
	if n.GetType() == declarationv1.NoticeType_NOTICE_TYPE_FORTHCOMING {
		q.Label, q.Hint = f.Say("settle.forthcoming"), nil
	}
	q.Hint = words.Join(" ", q.Hint, f.Say("pages.pair", "name", words.Capital(f.Enum(n.GetType())), "value", f.Every(n.GetText())))
}

// resume leads to where the officer left a draft.
func (v *visit) resume() error {
	return v.editing(func(f *file) error {
		switch {
		case f.Batch.Withdraws():
		case f.Batch.Changes() && f.rows == nil:
			return f.overview()
		case f.rows != nil && f.row == "":
			return v.GoTo(leadOf(f))
		}
		for _, p := range f.Batch.Pages() {
			if len(f.Batch.Open(p)) > 0 {
				return v.GoTo(f.Link("/ask/" + p.ID))
			}
		}
		return v.GoTo(f.Link("/check"))
	})
}

func (v *visit) ask() error {
	return v.editing(func(f *file) error {
		page := f.Batch.Page(v.R.PathValue("page"))
		if page == nil {
			return v.GoTo(f.Link("")) // An answer has taken that page away.
		}
		return f.ask(page, f.Link("/ask/"+page.ID))
	})
}

// ask shows a page of the interview, or takes its answers. action is where its form goes.
func (f *file) ask(page *interview.Page, action string) error {
	form := &form{file: f, page: page.ID}
	if !f.Posted() {
		return form.show(http.StatusOK, page, action)
	}
	form.sent = interview.Form(f.R.PostForm)
	jump := f.Batch.Page(f.R.PostFormValue("step"))
	leaves, finds := f.R.PostForm.Has("leave") || f.R.PostForm.Has("colleague") || jump != nil, f.finds(page) && jump == nil
	places, err := f.openPlaces(page)
	form.mistakes = f.Batch.Fill(page, form.sent, !leaves && !finds && err == nil && places == nil)
	status := http.StatusUnprocessableEntity
	if err = cmp.Or(err, f.attach(page, form.mistakes)); err != nil {
		f.Trouble, status = f.uploadTrouble(err)
	}
	if err := f.save(); err != nil {
		f.Trouble, status = f.saveTrouble(err)
		form.unsaved = true
		return form.show(status, page, action)
	}
	if places != nil && len(form.mistakes) > 0 && f.Trouble == nil {
		f.Trouble = &frame.Trouble{Text: f.Say("desk.upload.again")}
	}
	switch {
	case len(form.mistakes) > 0 || f.Trouble != nil:
		return form.show(status, page, f.Link("/ask/"+page.ID))
	case places != nil:
		return f.askPlaces(places)
	case finds:
		return form.show(http.StatusOK, page, f.Link("/ask/"+page.ID))
	case jump != nil:
		return f.GoTo(f.Link("/ask/" + jump.ID))
	case f.R.PostForm.Has("colleague"):
		return f.GoTo(f.Link("/workbook"))
	case leaves:
		return f.GoTo(f.visit.Link("/"))
	}
	return f.GoTo(f.Link(f.after(page)))
}

// finds reports whether the officer wants to search. Enter in a search field presses the page's first button, so a search
// whose results were not shown yet counts too.
func (f *file) finds(page *interview.Page) (finds bool) {
	page.Each(func(q *interview.Question) {
		text := f.R.PostFormValue(searchField + q.Name)
		finds = finds || text != "" && text != f.R.PostFormValue(interview.Shown+searchField+q.Name)
	})
	return finds || f.R.PostForm.Has("find")
}

// after returns the page that follows one. It skips what is answered, so that a correction leads back to the check.
func (f *file) after(page *interview.Page) string {
	pages := f.Batch.Pages()
	switch {
	case f.Batch.Changes() && len(f.Batch.Signed()) == 0:
		return ""
	case f.row != "" && f.Batch.IsAnswered():
		return "/check"
	}
	at := slices.IndexFunc(pages, func(p *interview.Page) bool { return p.ID == page.ID })
	for i, p := range pages[at+1:] {
		// A page whose questions are all optional is still shown once, on the way to an open one.
		next := i == 0 && !f.Batch.Changes() && slices.ContainsFunc(pages[at+1:], func(p *interview.Page) bool { return p.ID != interview.Facts && len(f.Batch.Open(p)) > 0 })
		if next || len(f.Batch.Open(p)) > 0 {
			return "/ask/" + p.ID
		}
	}
	return "/check"
}

// questions returns those that a page shows. While a fact is missing, the facts that the desk has filled in are left out,
// because the check lists them next.
func (f *form) questions(page *interview.Page) []*interview.Question {
	b := f.Batch
	return slices.DeleteFunc(slices.Clone(page.Questions), func(q *interview.Question) bool {
		switch {
		case page.ID != interview.Facts:
			return false
		case f.sent != nil:
			return !f.sent.Has(q)
		}
		return b.Source(q) != nil && b.Open(page) != nil && b.Open(&interview.Page{Questions: []*interview.Question{q}}) == nil
	})
}

func (f *form) show(status int, page *interview.Page, action string) error {
	b := f.Batch
	p := &askPage{form: f, Action: action, Name: b.Name(b.Drafts[0].Body), Fields: f.fields(f.questions(page), false)}
	isNew := strings.Contains(action, "/new/")
	if isNew {
		p.Name, p.Like = f.Say("desk.case."+f.R.PathValue("case")), f.like()
	}
	pages := slices.DeleteFunc(b.Pages(), func(other *interview.Page) bool {
		return other.ID == interview.Facts && other.ID != page.ID && !b.Changes() && len(b.Open(other)) == 0
	})
	for i, other := range pages {
		s := step{other.Title, other.ID, i + 1, "done"}
		switch {
		case other.ID == page.ID:
			s.Page, s.State, p.Last = "", "now", i == len(pages)-1
			p.Step = f.Say("desk.step", "step", i+1) // Answers add pages, so a total would change on the way.
		case isNew:
			s.Page, s.State = "", "later"
		case len(b.Open(other)) > 0, b.Report() != nil && p.Step != nil && !b.IsAnswered(): // A report's pages are optional.
			s.State = "later"
		}
		p.Steps = append(p.Steps, s)
	}
	if len(pages) == 1 || b.Changes() {
		p.Steps, p.Step = nil, nil
	}
	if page.ID == interview.Why {
		p.Effects = f.effects(b.Effects())
	}
	if page.ID == interview.Texts {
		p.Last, p.Overview = true, f.Link("")
	}
	p.Optional = b.Report() != nil && !slices.ContainsFunc(page.Questions, func(q *interview.Question) bool { return q.Widget != interview.Group })
	p.Shared = f.shared()
	return f.visit.show(status, "ask", page.Title, p)
}

// like returns a link to begin with the answers of the city's newest system of the same type, or nil.
func (f *file) like() *link {
	kind := f.Batch.Drafts[0].Body.GetDeployment().GetType()
	for _, r := range slices.Backward(f.desk.known.records) {
		if kind != 0 && r.Stands() && r.Body.GetDeployment().GetType() == kind && !r.Statement.Provenance.Imported() && f.R.FormValue("like") == "" {
			return &link{f.Say("desk.like", "name", f.Batch.Name(r.Body)), f.visit.Link(f.R.URL.Path, "like", r.Statement.Subject.String(), "seen", f.R.FormValue("seen"))}
		}
	}
	return nil
}

// shared returns the names of other records whose data use the draft can change.
func (f *file) shared() (names []words.Phrase) {
	for _, d := range f.Batch.Drafts[1:] {
		// A file may change records that have nothing to do with its first.
		if !slices.Contains(declaration.DataUses(f.Batch.Drafts[0].Body), d.Target) {
			continue
		}
		for _, r := range f.Batch.SharedWith(d.Target) {
			names = append(names, f.Batch.Name(r.Body))
		}
	}
	return names
}

// attach saves uploaded attachments beside the draft. A question that gets one no longer lacks its answer.
func (f *file) attach(page *interview.Page, mistakes interview.Mistakes) (failure error) {
	page.Each(func(q *interview.Question) {
		if q.Widget != interview.File {
			return
		}
		u := f.uploads[uploadField+q.Name]
		name, content, err := u.name, u.content, u.err
		ext := strings.ToLower(path.Ext(name))
		switch {
		case content == nil:
		case !slices.Contains(attachable, ext):
			err = errors.New("the desk attaches only " + strings.Join(attachable, " "))
		default:
			name = interview.Nickname(strings.TrimSuffix(name, path.Ext(name)), "", func(n string) bool { return f.desk.folder().Exists(n + ext) }) + ext
			if err = f.desk.folder().Write(name, content); err == nil {
				wasEmpty := len(f.Batch.Answer(q)) == 0
				if err = f.Batch.Attach(q, name, content); err == nil && wasEmpty {
					delete(mistakes, q.Name)
				}
			}
		}
		failure = cmp.Or(failure, err)
	})
	return failure
}

// attachable leaves out the types that the command would take for declarations.
var attachable = strings.Fields(".pdf .odt .docx .ods .xlsx .csv .txt .png .jpg .jpeg")
