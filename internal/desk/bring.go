package desk

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"iter"
	"net/http"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/drafting/startingpoint"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

// bringPage is the data of templates/bring.html.
type bringPage struct {
	MiB        int  // that a file may have
	HasDropped bool // see Desk.hasDroppedTables
}

// bring takes a file: a colleague's draft, or a table of systems or of places.
func (v *visit) bring() error {
	status := http.StatusOK
	if v.Posted() {
		err := v.take()
		if err == nil {
			return nil
		}
		v.Trouble, status = v.uploadTrouble(err)
	}
	return showBring(v, status)
}

func showBring(v *visit, status int) error {
	limit := importer.MaxInput
	if v.Served != nil {
		limit = frame.MaxServedUpload
	}
	page := bringPage{MiB: limit >> 20, HasDropped: v.desk.hasDroppedTables}
	v.desk.hasDroppedTables = false
	return v.show(status, "bring", v.Say("desk.bring"), page)
}

func (v *visit) take() error {
	u := v.uploads["file"]
	if u.content == nil {
		return cmp.Or(u.err, errors.New("no file was chosen"))
	}
	if taken, err := v.takeAnswers(append(u.before, u)); taken {
		return err
	}
	if isDraftFile(u.name) {
		return v.takeDraft(u)
	}
	// The page has no fields format and only. A program may send them, and then needs no second page.
	format := v.R.PostFormValue("format")
	v.city(atOnce) // A colleague may have published the same table a moment ago.
	s, err := v.openSheet(u, cmp.Or(format, importer.Table), nil)
	if err != nil {
		return err
	}
	if format != "" {
		s.isFormatGiven = true
		s.leaveToProgram()
		if err := s.chooseOrganisation(strings.TrimSpace(v.R.PostFormValue("only"))); err != nil {
			return err
		}
	}
	v.desk.sheet = s
	return v.lead(s)
}

// lead shows the first page of a table that needs her.
func (v *visit) lead(s *sheet) error {
	p := v.newColumnsPage(s)
	isAsBefore := p.isUpdate() && s.IsFamiliar && !s.NeedsReview()
	switch {
	case p.needsPerson() && !s.isFormatGiven:
		p.IsBrief = isAsBefore && p.Continues != nil
	case isAsBefore:
		return p.showUpdate()
	case s.isFormatGiven && p.Lacks == nil:
		return p.finish()
	}
	return p.show(http.StatusOK)
}

var errNamesFile = errors.New("a draft from somebody else must name no file, because that would publish one of yours: ask for the draft without it, and attach the file yourself")

// noFiles is the folder of a draft that somebody else wrote.
type noFiles struct{}

func (noFiles) ReadFile(string) ([]byte, error) { return nil, errNamesFile }

func (v *visit) takeDraft(u upload) error {
	city := v.city(whileWriting)
	b, err := interview.Open(city, v.Language, u.name, u.content, noFiles{}, "")
	if err != nil {
		return err
	}
	if slices.ContainsFunc(b.Drafts, func(d *draft.Draft) bool { return len(d.Files) > 0 }) {
		return errNamesFile
	}
	if names, isUnread := startingpoint.IsFile(u.content); isUnread {
		return v.takeStartingPoint(u.content, names)
	}
	name := v.freeName(city, workspace.NameOf(u.name))
	if m := changeName.FindStringSubmatch(workspace.NameOf(u.name)); m != nil {
		name = interview.Nickname("change-"+m[1]+"-"+m[2], "", func(n string) bool { return v.desk.folder().Exists(v.desk.folder().File(n)) })
	}
	if workspace.IsMarkedFromFile(u.content) { // The next answer drops that comment.
		if err := v.desk.folder().Write(name+workspace.ExtAccount, []byte("[]")); err != nil {
			return err
		}
	}
	if err := v.desk.folder().Write(name+workspace.ExtDraft, u.content); err != nil {
		return err
	}
	return v.GoTo(v.Link("/drafts/" + name))
}

// chooseOrganisation takes the rows of the register's one organisation that has some words in its name.
func (s *sheet) chooseOrganisation(words string) error {
	all := s.Organisations()
	if len(all) < 2 {
		return nil
	}
	var names []string
	for _, o := range all {
		if strings.Contains(strings.ToLower(o.Name), strings.ToLower(words)) {
			names = append(names, o.Name)
		}
	}
	switch {
	case names == nil:
		return unknownOrganisation(words, all)
	case len(names) == 1:
		s.Options.Only = names[0]
	case slices.Contains(names, words):
		s.Options.Only = words
	}
	return nil
}

// unknownOrganisation returns the error for a name that a register lacks. It lists the names that differ by a letter or two.
func unknownOrganisation(name string, all []importer.Organisation) error {
	const most = 2
	text := fmt.Sprintf("the file has no organisation %q", name)
	for _, o := range all {
		if vocabulary.Distance(strings.ToLower(name), strings.ToLower(o.Name), most) <= most {
			text += "\nDid you mean " + o.Name + "?"
		}
	}
	return errors.New(text)
}

// taken returns a test for the nicknames that a new record can't have: those of published records
// and of other drafts, and those after which a file in the folder is named. Without all, only the
// drafts count that were made of a table.
func (v *visit) taken(city *interview.City, all bool) func(string) bool {
	d, names := v.desk, map[string]bool{}
	entries, _ := d.folder().List(".") // Saving reports a folder that can't be read.
	for _, e := range entries {
		for _, attached := range []string{"-sites", "-recipients"} {
			if at := strings.LastIndex(e.Name(), attached); at > 0 {
				names[e.Name()[:at]] = true
			}
		}
	}
	for _, other := range d.unpublished(city) {
		if all || other.Body.GetSourceId() != "" {
			names[other.Nickname()] = true
		}
	}
	return func(nickname string) bool { return names[nickname] || city.Find(nickname) != nil }
}

// unpublished yields the records of the drafts that are not published, each with its draft's name.
func (d *Desk) unpublished(city *interview.City) iter.Seq2[string, *draft.Draft] {
	return func(yield func(string, *draft.Draft) bool) {
		names, _ := d.folder().Unpublished() // Saving reports a folder that can't be read.
		for _, name := range names {
			drafts, _ := d.folder().Parse(d.folder().File(name), city.Workspace) // A broken draft can't be signed.
			for _, record := range drafts {
				if !yield(name, record) {
					return
				}
			}
		}
	}
}

// getterOf finds the attachments that an import has made by their hashes.
func getterOf(files []importer.File) declaration.Getter {
	return func(sum [sha256.Size]byte) ([]byte, error) {
		for _, f := range files {
			if sha256.Sum256(f.Content) == sum {
				return f.Content, nil
			}
		}
		return nil, fs.ErrNotExist
	}
}

// namedBy returns the files that some drafts have as their attachments.
func namedBy(drafts []*draft.Draft, files []importer.File) []importer.File {
	named := map[string]bool{}
	for _, d := range drafts {
		for _, f := range d.Files {
			named[f.Name] = true
		}
	}
	return slices.DeleteFunc(slices.Clone(files), func(f importer.File) bool { return !named[f.Name] })
}

// finish saves what the sheet gives, and leads to the draft. If the sheet continues published
// records, it shows the differences instead.
func (p *columnsPage) finish() error {
	s, r := p.sheet, p.result
	if p.isUpdate() {
		return p.showUpdate()
	}
	if p.GivesNothing() {
		p.Trouble = &frame.Trouble{Text: p.Say("desk.columns.nothing")}
		return p.show(http.StatusUnprocessableEntity)
	}
	if s.IsTrial {
		return p.showTrial()
	}
	save := p.saveRows
	if s.target != nil {
		save = p.savePlaces
	}
	next, err := save()
	if err != nil {
		var status int
		p.Trouble, status = p.saveTrouble(err)
		return p.show(status)
	}
	p.desk.dropSheet()
	if err := r.drafts.Commit(); err != nil {
		return err
	}
	return p.GoTo(next)
}

// saveRows saves the rows of a first table under its file's name, or under a free one like it.
func (p *columnsPage) saveRows() (next string, err error) {
	r := p.result
	f := &file{visit: p.visit, name: p.freeName(p.city(whileWriting), workspace.NameOf(p.sheet.Name)), rows: r.rows}
	if err := p.desk.folder().WriteRun(r.drafts.Run); err != nil {
		return "", err
	}
	return f.Link(""), f.saveWith(namedBy(r.rows.Batch().Drafts, r.drafts.Files), r.account)
}

// saveWith saves a draft with its new attachments, and with the account of the file that they all
// come from. The draft is written last, so that it never stands without them.
func (f *file) saveWith(files []importer.File, a *account) (err error) {
	d := f.desk
	var written []string
	defer func() {
		for _, name := range written {
			if err != nil {
				_ = d.folder().Remove(name) // The first error says more.
			}
		}
	}()
	for _, attached := range files {
		if !workspace.IsDraftName(attached.Name) || d.folder().Exists(attached.Name) {
			return fmt.Errorf("the import would overwrite %s", attached.Name)
		}
		if err := d.folder().Write(attached.Name, attached.Content); err != nil {
			return err
		}
		written = append(written, attached.Name)
	}
	before, err := d.accounts(f.name)
	if err != nil {
		return err
	}
	if err := d.writeAccounts(f.name, append(before, a)); err != nil {
		return err
	}
	if err := f.save(); err != nil {
		return errors.Join(err, d.writeAccounts(f.name, before))
	}
	return nil
}
