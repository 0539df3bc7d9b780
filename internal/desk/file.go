package desk

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// file is a draft's file while a request works on it.
type file struct {
	*visit
	name    string // without its extension
	content []byte // as read; nil if the file is new
	whole   *interview.Batch
	rows    interview.Table // nil unless the file is a table
	survey  *survey         // of the table, or nil; see surveyed
	row     string          // the number of the row that the request is about, or ""
	// Batch is what the request is about: the whole file, or one row.
	Batch *interview.Batch
	run   *update.Run // that has just made it of the changes in a table, or nil
}

// changeName matches the name of a file that changes a published record. So the desk knows the record before anything is changed.
var changeName = regexp.MustCompile(`^change-([a-z]{3})-([0-9]+)(-[0-9]+)?$`)

// errChanged says that a draft is no longer the one that a page was about.
var errChanged = errors.New("the draft has changed")

// saveTrouble says why a draft was not saved, and returns the status of the page. Only a fault of the
// disk is the desk's own.
func (v *visit) saveTrouble(err error) (*frame.Trouble, int) {
	if _, ok := errors.AsType[workspace.WriteError](err); ok {
		return v.TroubleOf("desk.error.unsaved", err), http.StatusInternalServerError
	}
	if errors.Is(err, errChanged) {
		return &frame.Trouble{Text: v.Say("desk.error.changed")}, http.StatusConflict
	}
	return v.TroubleOf("desk.error.unfit", err), http.StatusUnprocessableEntity
}

// freeName returns a name for a new file that no file and no published record has.
func (v *visit) freeName(city *interview.City, name string) string {
	isTaken := func(n string) bool {
		return !workspace.IsDraftName(n) || changeName.MatchString(n) || v.desk.folder().Exists(v.desk.folder().File(n)) || v.desk.folder().Exists(n+workspace.ExtReceipt) ||
			v.desk.folder().Exists(n+workspace.ExtAccount) || v.desk.folder().Exists(n+workspace.ExtDiscarded) || v.desk.folder().IsFilingsOnly(n) || city.Find(n) != nil
	}
	return interview.Nickname(name, "", isTaken)
}

// open reads a draft. age is how old the city's records may be.
func (v *visit) open(name string, age time.Duration) (*file, error) {
	return v.openRow(name, v.R.URL.Query().Get("row"), age, true)
}

// openRow is like open for a row, or for the whole file if row is "". Unless mustBeParsed is set, it
// may return a table as the last request left it.
func (v *visit) openRow(name, row string, age time.Duration, mustBeParsed bool) (f *file, err error) {
	if !workspace.IsDraftName(name) {
		return nil, frame.ErrNotFound
	}
	f, changing := &file{visit: v, name: name, row: row}, ""
	if m := changeName.FindStringSubmatch(name); m != nil {
		changing = m[1] + "/" + m[2]
	}
	if f.content, err = v.desk.folder().Read(v.desk.folder().File(name), draft.MaxSource); err != nil && (changing == "" || !errors.Is(err, fs.ErrNotExist)) {
		return nil, err
	}
	if city := v.city(age); !f.recall(city, mustBeParsed) {
		if f.whole, err = interview.Open(city, v.Language, name+workspace.ExtDraft, f.content, v.desk.folder(), changing); err != nil {
			return nil, err
		}
		f.rows = f.whole.Table()
	}
	f.Batch = f.whole
	if f.row != "" {
		i, err := strconv.Atoi(f.row)
		if err != nil || i < 0 || i >= len(f.rows) {
			return nil, frame.ErrNotFound
		}
		f.Batch = f.rows[i]
	}
	return f, nil
}

// editing calls edit with the draft in the address. A draft that is signed can't be changed any more.
func (v *visit) editing(edit func(*file) error) error {
	name := v.R.PathValue("name")
	if v.desk.folder().IsSigned(name) {
		if v.Posted() { // The next page would look as if these answers were published.
			return refuseSigned(v)
		}
		return v.GoTo(v.Link("/drafts/" + name + "/check"))
	}
	f, err := v.open(name, whileWriting)
	if err != nil {
		return err
	}
	return edit(f)
}

// Link returns the address of one of the draft's pages, for the same row.
func (f *file) Link(page string) string { return f.visit.Link("/drafts/"+f.name+page, "row", f.row) }

// save writes the draft. It never writes a file that it could not read again.
func (f *file) save() error {
	text, err := f.format()
	switch {
	case err != nil || bytes.Equal(text, f.content):
		return err
	case len(text) == 0:
		return f.desk.folder().Remove(f.desk.folder().File(f.name))
	}
	if err := f.writeMade(); err != nil {
		return err
	}
	city := f.whole.City()
	drafts, err := shorthand.ParseUnfinished(f.name+workspace.ExtDraft, text, city.Workspace, f.desk.folder())
	if err != nil {
		return err
	}
	if err := f.write(text); err != nil {
		return err
	}
	if f.rows != nil {
		again := &file{visit: f.visit, name: f.name, content: text, whole: interview.Of(city, f.Language, drafts)}
		if again.rows = again.whole.Table(); again.rows != nil {
			again.keep(true)
		}
	}
	return nil
}

// saveAnswers is save for a table that has taken some answers. Reading all rows again would take
// longer than answering them, so it reads only the examples, which must have each of those answers.
func (f *file) saveAnswers(examples interview.Table) error {
	text, err := f.format()
	if err != nil || bytes.Equal(text, f.content) {
		return err
	}
	if err := f.writeMade(); err != nil {
		return err
	}
	if examples != nil {
		if _, err := shorthand.ParseUnfinished(f.name+workspace.ExtDraft, examples.Batch().Format(), f.whole.City().Workspace, f.desk.folder()); err != nil {
			return err
		}
	}
	return f.write(text)
}

// writeMade writes the lists that were made of a table which the draft's file named under sites.
// The text that the desk writes names those lists instead.
func (f *file) writeMade() error {
	for _, d := range f.whole.Drafts {
		for _, made := range d.Files {
			if made.Content == nil {
				continue
			}
			there, err := f.desk.folder().ReadFile(made.Name)
			if errors.Is(err, fs.ErrNotExist) && workspace.IsDraftName(made.Name) {
				err = f.desk.folder().Write(made.Name, made.Content)
			} else if err == nil && !bytes.Equal(there, made.Content) {
				err = fmt.Errorf("the list of places would overwrite %s: move that file away", made.Name)
			}
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// format returns the text of the draft's file.
func (f *file) format() ([]byte, error) {
	if f.rows != nil {
		f.whole = f.rows.Batch()
	}
	if n := len(f.whole.Drafts); n > draft.MaxDocuments {
		return nil, fmt.Errorf("the draft would have %d records, and a file holds %d: bring the rows in parts", n, draft.MaxDocuments)
	}
	text, err := workspace.Format(f.desk.folder().File(f.name), f.whole.Written(), f.whole.City().Workspace.Language)
	if len(text) > draft.MaxSource {
		return nil, fmt.Errorf("the draft would be larger than the %d MiB that a file holds: bring the rows in parts", draft.MaxSource>>20)
	}
	return text, err
}

func (f *file) write(text []byte) error {
	if err := f.desk.folder().Rewrite(f.desk.folder().File(f.name), f.content, text); err != nil {
		return err
	}
	f.content = text
	return nil
}

func (v *visit) download() error {
	name := v.R.PathValue("name")
	ext := filepath.Ext(v.desk.folder().File(name))
	if v.R.FormValue("receipt") != "" {
		ext = workspace.ExtReceipt
	}
	if !workspace.IsDraftName(name) {
		return frame.ErrNotFound
	}
	if v.R.FormValue("account") != "" {
		all, err := v.desk.accounts(name)
		if err != nil {
			return err
		}
		return v.sendAccounts(name, all)
	}
	if ext == workspace.ExtReceipt && v.Hosts() { // If that fails, she gets the receipt as it is.
		v.desk.opts.Access.AwaitWitnesses(v.R.Context(), []string{v.desk.folder().Path(name + ext)}, nil)
	}
	content, err := v.desk.folder().ReadFile(name + ext)
	if err != nil {
		return err
	}
	if ext == workspace.ExtDraft {
		content = v.desk.folder().MarkFromFile(name, content)
	}
	return v.Send(name+ext, content)
}

// discard renames a draft, so that a wrong click loses nothing.
func (v *visit) discard() error {
	d, name := v.desk, v.R.PathValue("name")
	if !workspace.IsDraftName(name) || d.folder().IsSigned(name) {
		return frame.ErrNotFound
	}
	if err := d.folder().Rename(d.folder().File(name), name+workspace.ExtDiscarded); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if changeName.MatchString(name) { // The next change of the record gets the same name.
		if err := errors.Join(d.writeAccounts(name, nil), d.folder().WriteMargins(name, nil)); err != nil {
			return err
		}
	}
	return v.GoTo(v.Link("/"))
}

// change leads to the open change of a published record, or to a new one.
func (v *visit) change() error {
	kind, number := v.R.PathValue("kind"), v.R.PathValue("number")
	if !changeName.MatchString("change-" + kind + "-" + number) {
		return frame.ErrNotFound
	}
	v.city(atOnce)
	if page := v.R.FormValue("page"); page == interview.Texts || page == noticePage {
		return v.GoTo(v.changeLink(kind+"/"+number) + "/ask/" + page)
	}
	return v.GoTo(v.changeLink(kind + "/" + number))
}

// changeLink returns the address of the draft that changes a published record, such as "dep/17".
func (v *visit) changeLink(subject string) string {
	return v.Link("/drafts/" + v.desk.changeOf(subject))
}

// changeOf returns the name of that draft.
func (d *Desk) changeOf(subject string) string {
	return interview.Nickname("change-"+strings.ReplaceAll(subject, "/", "-"), "", d.folder().IsPublished)
}

func (v *visit) withdraw() error {
	return v.editing(func(f *file) error {
		if !f.Batch.Changes() {
			return frame.ErrNotFound
		}
		f.Batch.Withdraw()
		if err := f.save(); err != nil {
			return err
		}
		return v.GoTo(f.Link("/ask/" + interview.Why))
	})
}

// IsFilingsOnly reports whether the officer keeps the draft only for filings. The desk does not sign it then.
func (f *file) IsFilingsOnly() bool { return f.desk.folder().IsFilingsOnly(f.name) }

// CanKeep reports whether the draft can get that mark.
func (f *file) CanKeep() bool {
	return f.IsSaved() && f.row == "" && !f.Batch.Changes() && !f.IsFilingsOnly()
}

// markKept sets the mark, or takes it away.
func (f *file) markKept(isKept bool) error {
	if err := f.desk.folder().SetFilingsOnly(f.name, isKept && (f.CanKeep() || f.IsFilingsOnly())); err != nil {
		return err
	}
	if f.IsFilingsOnly() {
		return f.declineDraft(f.Link("/check"))
	}
	return f.GoTo(f.Link("/check"))
}

func (d *Desk) folder() workspace.Folder { return workspace.Folder(d.opts.Folder) }
