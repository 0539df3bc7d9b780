package desk

import (
	"cmp"
	"errors"
	"io/fs"
	"maps"
	"net/http"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/drafting/questionnaire"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Names of the review's fields, or their prefixes.
const (
	choiceField   = "choice:"
	documentField = "document:"
	hiddenField   = "hidden"
	mendedField   = "mended" // in the address: the names of the chosen mends, with dots between them
)

// workbookReview is a returned workbook beside a draft, and the data of templates/returned.html. It is
// worked out anew for each request, so an answer that was taken shows as one that the draft has.
type workbookReview struct {
	*visit
	parcel parcel
	book   *questionnaire.Returned
	draft  string
	file   *file // nil if the draft is gone or signed

	About, Seal string
	Of          words.Phrase
	Warnings    []words.Phrase
	Done        bool   // the officer has just taken the answers
	Restorable  bool   // the draft was thrown away
	Next        string // the draft's address
	Elsewhere   []link // other drafts for systems that this one lacks
	Others      []link // other workbooks
	Notes       []questionnaire.Note
	Unused      []string // files that came along, and that no answer names

	lines     map[string][]*answerLine // by the names that the template asks for
	byText    map[string]*answerLine
	documents map[string]attachment // by the names in the cells
	attached  []string              // those that the draft now has
}

type attachment struct {
	saveAs, sentAs string
	content        []byte
}

// answerLine is an outcome that some systems share.
type answerLine struct {
	interview.Outcome
	Question words.Phrase
	Why      []words.Phrase
	Offers   []link // each shows the review with one of the Mends
	Href     string
	Systems  words.Phrase // nil unless there are several in the workbook
	Chosen   string
	names    []words.Phrase
}

// Lines returns the lines with a verdict. Those out of hidden cells are under "hidden" instead, if
// they would change the draft.
func (r *workbookReview) Lines(verdict string) []*answerLine { return r.lines[verdict] }

// Field returns the name of the field that uploads a missing document.
func (*answerLine) Field(document string) string { return documentField + document }

// CanTake reports whether the workbook can change the draft.
func (r *workbookReview) CanTake() bool {
	return r.hasLines("taken", "conflict", "unsent", hiddenField)
}

func (r *workbookReview) hasLines(verdicts ...string) bool {
	return slices.ContainsFunc(verdicts, func(verdict string) bool { return r.lines[verdict] != nil })
}

// returnedWorkbook shows what a workbook would do to a draft, and does it.
func (v *visit) returnedWorkbook() (err error) {
	r := &workbookReview{visit: v, parcel: parcel{v.desk, v.R.PathValue("id")}, draft: v.R.PathValue("name")}
	if !workspace.IsDraftName(r.draft) {
		return frame.ErrNotFound
	}
	if r.book, err = r.parcel.open(); err != nil {
		return err
	}
	switch {
	case !v.Posted():
		r.Done = v.R.FormValue("done") != ""
		return r.preview(http.StatusOK)
	case v.R.PostForm.Has("remove"):
		if err := r.parcel.remove(); err != nil {
			return err
		}
		return v.GoTo(v.Link("/"))
	case v.R.PostForm.Has("restore") && r.isRestorable():
		if err := v.desk.folder().Rename(r.draft+workspace.ExtDiscarded, r.draft+workspace.ExtDraft); err != nil {
			return err
		}
		return v.GoTo(r.address(r.draft))
	}
	return r.take()
}

func (r *workbookReview) address(draft string, query ...string) string {
	return r.Link("/drafts/"+draft+"/workbook/"+r.parcel.id, query...)
}

// mended returns the names of the mends that the officer has chosen.
func (r *workbookReview) mended() []string {
	return strings.FieldsFunc(r.R.URL.Query().Get(mendedField), func(c rune) bool { return c == '.' })
}

func (r *workbookReview) isMended(name string) bool { return slices.Contains(r.mended(), name) }

// explain says why a line was not understood, and offers what can be taken instead.
func (r *workbookReview) explain(line *answerLine) {
	own := func(text string) words.Phrase { return words.Own(text, r.book.Language.Tag()) }
	if line.Problem != "" && line.Unknown == nil {
		line.Why = append(line.Why, r.Say(line.Problem))
	}
	for _, u := range line.Unknown {
		if u.Nearest == "" {
			line.Why = append(line.Why, r.Say("colleague.wrong.part", "text", own(u.Text)))
		} else {
			line.Why = append(line.Why, r.Say("colleague.wrong.near", "text", own(u.Text), "nearest", own(u.Nearest)))
		}
	}
	for _, m := range line.Mends {
		var labels []words.Phrase
		for _, label := range m.Labels {
			labels = append(labels, own(label))
		}
		href := r.address(r.draft, mendedField, strings.Join(append(r.mended(), m.Name), "."))
		line.Offers = append(line.Offers, link{r.Say("colleague.mend", "answer", r.List(labels...)), href})
	}
}

func (r *workbookReview) isRestorable() bool {
	return r.desk.folder().Exists(r.draft+workspace.ExtDiscarded) && !r.desk.folder().Exists(r.desk.folder().File(r.draft))
}

// preview shows all that the workbook can do: hidden cells are used, and the colleague wins.
func (r *workbookReview) preview(status int) error {
	if err := r.apply(true, func(string) bool { return true }); err != nil {
		return err
	}
	r.Others = r.returnedLinks(r.draft, r.parcel.id)
	return r.show(status, "returned", r.Say("colleague.returned"), r)
}

// take writes the answers into the draft, as the officer has chosen.
func (r *workbookReview) take() error {
	form := r.R.PostForm
	for field, u := range r.uploads {
		if name, ok := strings.CutPrefix(field, documentField); ok {
			if err := r.parcel.keepDocument(name, u); err != nil {
				var status int
				r.Trouble, status = r.uploadTrouble(err)
				return r.preview(status)
			}
		}
	}
	// The page asks about hidden cells only if they are new answers. In a conflict it asks anyway.
	useHidden := form.Get(hiddenField) != "no"
	isUndecided, isUnseen := form.Has(interview.Shown+hiddenField) && form.Get(hiddenField) == "", false
	err := r.apply(useHidden, func(choice string) bool {
		isShown := form.Has(interview.Shown + choice)
		isUndecided = isUndecided || isShown && form.Get(choiceField+choice) == ""
		isUnseen = isUnseen || !isShown // One choice has brought up another.
		return form.Get(choiceField+choice) == "theirs"
	})
	switch {
	case err != nil:
		return err
	case r.file == nil || form.Get("seal") != r.Seal:
		r.Trouble = &frame.Trouble{Text: r.Say("desk.error.changed")}
		return r.preview(http.StatusConflict)
	case isUndecided:
		r.Trouble = &frame.Trouble{Text: r.Say("desk.wrong.choose")}
		return r.preview(http.StatusUnprocessableEntity)
	}
	if err := r.save(); err != nil {
		var status int
		r.Trouble, status = r.saveTrouble(err)
		return r.preview(status)
	}
	if r.hasLines("unread", "unsent", "unplaced") || r.Notes != nil || r.Unused != nil || !useHidden || isUnseen {
		return r.GoTo(r.address(r.draft, "done", "1", mendedField, strings.Join(r.mended(), ".")))
	}
	if err := r.parcel.remove(); err != nil {
		return err
	}
	return r.GoTo(r.Next)
}

// save writes the draft, after the documents that it names.
func (r *workbookReview) save() (err error) {
	var written []string
	for _, name := range r.attached {
		if a := r.documents[name]; err == nil && !slices.Contains(written, a.saveAs) {
			written, err = append(written, a.saveAs), r.desk.folder().Write(a.saveAs, a.content)
		}
	}
	if err == nil && r.CanTake() {
		err = r.file.save()
	}
	for _, name := range written {
		if err != nil {
			_ = r.desk.folder().Remove(name) // The first error says more.
		}
	}
	return err
}

// apply reads the draft, and gives it the workbook's answers in memory.
func (r *workbookReview) apply(useHidden bool, prefers func(choice string) bool) error {
	r.lines, r.byText, r.documents = map[string][]*answerLine{}, map[string]*answerLine{}, map[string]attachment{}
	r.attached, r.Warnings, r.Notes = nil, nil, r.book.Notes
	if err := r.openDraft(); err != nil {
		return err
	}
	var batches []*interview.Batch
	if r.file != nil {
		batches = r.file.batches()
	}
	rows := map[string]int{}
	for i, b := range batches {
		rows[questionnaire.IDOf(b)] = i
	}
	var absent []*questionnaire.System
	for _, s := range r.book.Systems {
		row, ok := rows[s.ID]
		if !ok || batches[row].IsCopied() {
			for _, reply := range s.Replies {
				r.add(interview.Outcome{Verdict: interview.Unplaced, Reply: reply}, s, -1)
			}
			if s.Replies != nil {
				absent = append(absent, s)
			}
			continue
		}
		if now := questionnaire.NameOf(batches[row]); now != s.Name {
			r.Warnings = append(r.Warnings, r.Say("colleague.renamed", "was", words.Own(s.Name, ""), "name", words.Own(now, "")))
		}
		replies := slices.DeleteFunc(slices.Clone(s.Replies), func(reply interview.Reply) bool { return reply.Hidden && !useHidden })
		for _, o := range batches[row].TakeReplies(replies, interview.Taking{Prefers: prefers, Mended: r.isMended, Document: r.document}) {
			if o.Verdict == interview.Taken || o.Verdict == interview.Conflict && prefers(o.Choice) {
				r.attached = append(r.attached, o.Documents...)
			}
			r.add(o, s, row)
		}
	}
	if absent != nil && r.file != nil {
		r.Warnings = append(r.Warnings, r.Say("colleague.absent"))
	}
	r.Elsewhere = r.homesOf(absent)
	r.sumUp()
	return nil
}

func (r *workbookReview) openDraft() (err error) {
	r.file, r.Restorable = nil, r.isRestorable() && !changeName.MatchString(r.draft)
	if r.desk.folder().IsSigned(r.draft) {
		r.Warnings = append(r.Warnings, r.Say("colleague.signed"))
		return nil
	}
	f, err := r.openIn(r.book.Language, r.draft, "")
	if errors.Is(err, fs.ErrNotExist) && !r.desk.folder().Exists(r.desk.folder().File(r.draft)) {
		r.Warnings = append(r.Warnings, r.Say("colleague.gone"))
		return nil
	}
	if err != nil {
		return err
	}
	r.file, r.Seal, r.Next, r.Of = f, sealOf(f.content), f.Link(""), r.titleOf(f)
	return nil
}

// document implements interview.Taking.Document.
func (r *workbookReview) document(name string) (saveAs string, content []byte) {
	a, known := r.documents[name]
	if !known {
		var ext string
		a.content, a.sentAs, ext = r.parcel.document(name)
		others := slices.Collect(maps.Values(r.documents))
		a.saveAs = interview.Nickname(strings.TrimSuffix(a.sentAs, path.Ext(a.sentAs)), "", func(stem string) bool {
			return r.desk.folder().Exists(stem+ext) || slices.ContainsFunc(others, func(o attachment) bool { return o.saveAs == stem+ext })
		}) + ext
		r.documents[name] = a
	}
	return a.saveAs, a.content
}

// add puts a system's outcome into the line that has the same. row is its place in the draft.
func (r *workbookReview) add(o interview.Outcome, s *questionnaire.System, row int) {
	part := string(o.Verdict)
	if o.Reply.Hidden && o.Verdict == interview.Taken {
		part = hiddenField
	}
	text := strings.Join(slices.Concat([]string{part, o.Reply.Key, o.Choice, o.Problem, r.List(o.Theirs...).String()}, o.Reply.Texts), "\x00")
	line := r.byText[text]
	if line == nil {
		line = &answerLine{Outcome: o, Question: words.Own(cmp.Or(o.Reply.Label, "…"), r.book.Language.Tag())}
		line.Chosen = r.R.PostFormValue(choiceField + o.Choice)
		r.explain(line)
		r.byText[text], r.lines[part] = line, append(r.lines[part], line)
	}
	line.names = append(line.names, words.Own(s.Name, ""))
	switch {
	case o.Page == "":
	case r.file.rows == nil:
		line.Href = r.Link("/drafts/" + r.draft + "/ask/" + o.Page)
	case len(line.names) == 1:
		line.Href = r.Link("/drafts/"+r.draft+"/ask/"+o.Page, "row", strconv.Itoa(row))
	default:
		line.Href = r.Link("/drafts/" + r.draft + "/table")
	}
}

// sumUp names the systems of each line, and finds the files that no answer names.
func (r *workbookReview) sumUp() {
	const mostNamed = 5
	// An answer for all is meant for the systems that have its question.
	r.lines["unplaced"] = slices.DeleteFunc(r.lines["unplaced"], func(l *answerLine) bool {
		return l.Reply.ForAll && l.Page == "" && r.Elsewhere == nil && r.isPlacedForAll(l.Reply.Key)
	})
	if len(r.lines["unplaced"]) == 0 {
		delete(r.lines, "unplaced")
	}
	for _, line := range r.byText {
		if n := len(line.names); n > mostNamed {
			line.Systems = r.List(append(line.names[:mostNamed-1], r.Say("pages.more", "n", n-mostNamed+1))...)
		} else if len(r.book.Systems) > 1 {
			line.Systems = r.List(line.names...)
		}
	}
	var sent []string
	r.About, sent = r.parcel.names()
	r.Unused = nil
	for _, name := range sent {
		isNamed := func(a attachment) bool { return a.content != nil && documentHash(a.sentAs) == documentHash(name) }
		if !slices.ContainsFunc(slices.Collect(maps.Values(r.documents)), isNamed) {
			r.Unused = append(r.Unused, name)
		}
	}
}

func (r *workbookReview) isPlacedForAll(key string) bool {
	for _, l := range r.byText {
		if l.Reply.ForAll && l.Reply.Key == key && l.Verdict != interview.Unplaced {
			return true
		}
	}
	return false
}

// homesOf returns a link for each other draft that has one of some systems, as when a table was
// finished in parts. For a published system, that is the draft which changes it.
func (r *workbookReview) homesOf(systems []*questionnaire.System) (links []link) {
	if systems == nil {
		return nil
	}
	city, wanted := r.city(whileWriting), map[string]bool{}
	for _, s := range systems {
		wanted[s.ID] = true
		if record := city.Find(s.ID); record != nil && record.Stands() {
			draft := path.Base(r.changeLink(record.Statement.Subject.String()))
			links = append(links, link{r.Say("colleague.use.change", "name", city.Name(record.Body, r.Language)), r.address(draft)})
		}
	}
	names, _ := r.desk.folder().Unpublished() // The draft was looked for there already.
	for _, name := range names {
		if name == r.draft || changeName.MatchString(name) || r.desk.folder().IsSigned(name) {
			continue
		}
		f, err := r.openRow(name, "", whileWriting, true)
		if err == nil && slices.ContainsFunc(f.batches(), func(b *interview.Batch) bool { return wanted[questionnaire.IDOf(b)] }) {
			links = append(links, link{r.Say("colleague.use.draft", "name", words.Own(name, "")), r.address(name)})
		}
	}
	return links
}

// Join is List for a template, which can't spread a slice.
func (r *workbookReview) Join(items []words.Phrase) words.Phrase { return r.List(items...) }
