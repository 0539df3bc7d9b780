package desk

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"iter"
	"net/http"
	"slices"
	"strings"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/startingpoint"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/spelling"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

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
	limit := importer.MaxInput
	if v.Served != nil {
		limit = frame.MaxServedUpload
	}
	return v.show(status, "bring", v.Say("desk.bring"), limit>>20)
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
		if err := s.chooseOrganisation(strings.TrimSpace(v.R.PostFormValue("only"))); err != nil {
			return err
		}
	}
	v.desk.sheet = s
	p := v.newColumnsPage(s)
	switch {
	case (p.Unsure != nil || p.isUnanswered || p.hasUndecided) && format == "":
	case p.isUpdate() && s.IsFamiliar && p.hidden() == nil:
		return p.showUpdate()
	case format != "" && p.Lacks == nil:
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

// result is what a sheet gives with the choices that were made.
type result struct {
	account *account
	sites   siteList                // if the sheet holds the places of a draft
	details *importer.Details       // of those places, or nil
	uses    []assumption.Assumption // the technologies that the new systems name
	rows    interview.Table         // the new systems
	files   []importer.File         // that the rows name
	// found is nil if the sheet holds the places of a draft, or the city's records can't be read.
	found *update.Result
	out   *update.Outcome
	// drafted names the drafts that have a new row of an update already, by the row's line.
	drafted map[int]string
}

// apply makes the drafts of a sheet, and saves nothing.
func (v *visit) apply(s *sheet) (*result, error) {
	city := v.city(whileWriting)
	opt := s.Options
	opt.City, opt.Now = city.Workspace.City, city.Now
	if s.target != nil {
		sites, report, err := s.In.Sites(opt)
		if err != nil {
			return nil, err
		}
		return &result{account: newAccount(s, report), sites: sites, details: report.Details, out: &update.Outcome{}}, nil
	}
	if s.In.Mapping.Rows == mapping.Places {
		opt.As = v.freeName(city, cmp.Or(spelling.Slug(s.In.Mapping.Name), workspace.NameOf(s.Name)))
	}
	if m := s.In.Mapping; opt.Accountable == "" && m.Has(mapping.Department, mapping.PostalAddress) && !m.Has(mapping.Accountable, mapping.Office) {
		opt.Accountable = v.CityName().String() // The table names no other body that they could be of.
	}
	opt.Taken = v.taken(city, true)
	r, err := v.readRows(s, city, opt)
	if err != nil {
		return nil, err
	}
	r.uses = assumption.Note(s.In, r.out.New)
	if len(r.out.New) > 0 {
		r.rows = interview.Of(city, v.Language, r.out.New).Table()
	}
	if r.isUpdate() {
		v.leaveDrafted(r, s, r.out.Lines)
	}
	for _, row := range r.rows {
		if !s.In.IsRegister() {
			row.Begin(opt.Taken)
		}
	}
	if r.rows != nil {
		r.files = namedBy(r.rows.Batch().Drafts, r.out.Files)
	}
	if !r.isUpdate() {
		r.account.count(r.rows)
	}
	return r, nil
}

// isUpdate reports whether the sheet continues published records or private drafts, or may do so.
func (r *result) isUpdate() bool {
	isFiled := func(row update.Row) bool { return row.State != update.New || len(r.out.New) == 0 }
	return r.found != nil && (r.found.Known > 0 || r.found.Doubtful != nil || slices.ContainsFunc(r.found.Private, isFiled))
}

// readRows returns the account of a sheet, and its new systems. Without the node, all rows of a
// table that the desk has never seen are new, so that the officer can go on writing.
func (v *visit) readRows(s *sheet, city *interview.City, opt importer.Options) (*result, error) {
	if v.Offline() != nil && s.WasBrought {
		return nil, errUncompared
	}
	if v.Offline() != nil || s.IsTrial {
		found, out, err := s.Import(opt)
		if err != nil {
			return nil, err
		}
		return &result{account: newAccount(s, found.Report), out: out}, nil
	}
	found, err := v.compare(s, city, opt)
	if err != nil {
		return nil, err
	}
	out, err := found.Drafts(update.Choices{Reason: anyReason, Confirm: v.R.PostForm["confirm"]})
	if err != nil {
		return nil, err
	}
	return &result{account: newAccount(s, found.Report), found: found, out: out}, nil
}

// leaveDrafted takes the new rows out of a result that an unfinished draft has from an earlier
// bringing. lines has the line of each of the rows' records.
func (v *visit) leaveDrafted(r *result, s *sheet, lines []int) {
	if r.rows == nil {
		return
	}
	city := v.city(whileWriting)
	keyOf := func(d *draft.Draft) string {
		name := city.Name(d.Body, v.Language).String()
		if s.In.Mapping.Rows == mapping.Places { // The id of a list comes from the name of its draft.
			return name
		}
		return name + "\n" + d.Body.GetSourceId()
	}
	drafts := map[string]string{}
	for name, d := range v.desk.unpublished(city) {
		if d.Operation == declaration.Publish && d.Kind() != declaration.Assessment && d.Body.GetSourceId() != "" {
			drafts[keyOf(d)] = name
		}
	}
	var rest interview.Table
	r.drafted = map[int]string{}
	for _, row := range r.rows {
		if name := drafts[keyOf(row.Drafts[0])]; name != "" {
			r.drafted[lines[0]] = name
		} else {
			rest = append(rest, row)
		}
		lines = lines[len(row.Drafts):]
	}
	r.rows = rest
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
	if len(r.rows) == 0 && len(r.sites) == 0 {
		p.Trouble = &frame.Trouble{Text: p.Say("desk.columns.nothing")}
		return p.show(http.StatusUnprocessableEntity)
	}
	if s.IsTrial {
		return p.showTrial()
	}
	save := func() (string, error) { return p.saveRows(workspace.NameOf(s.Name)) }
	if s.target != nil {
		save = p.savePlaces
	}
	next, err := save()
	if err != nil {
		var status int
		p.Trouble, status = p.saveTrouble(err)
		return p.show(status)
	}
	p.desk.sheet = nil
	if err := s.Remember(r.out); err != nil {
		return err
	}
	return p.GoTo(next)
}

// saveRows saves the new systems under a name, or under a free one like it.
func (p *columnsPage) saveRows(name string) (next string, err error) {
	f := &file{visit: p.visit, name: p.freeName(p.city(whileWriting), name), rows: p.result.rows}
	return f.Link("/table"), f.saveWith(p.result.files, p.result.account)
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

// errUncompared says that a table which was brought before can't be compared with the city's
// records. Going on would declare all of its rows a second time.
var errUncompared = errors.New("the city's records can't be read")

// compare returns how a sheet differs from what the city has published. If the node stops answering,
// it returns errUncompared, and the desk counts as offline.
func (v *visit) compare(s *sheet, city *interview.City, opt importer.Options) (*update.Result, error) {
	const patience = 5 * time.Minute
	ctx, cancel := context.WithTimeout(v.R.Context(), patience)
	defer cancel()
	d := v.desk
	log := update.Log{Records: city.Records, Attachment: city.Attachment, WasOwn: city.WasOwn, IsWordless: d.known.wordless}
	var node *client.Client // One connection serves all rows, and most files need none.
	defer func() {
		if node != nil {
			node.Close()
		}
	}()
	log.Revision = func(subject declaration.Subject, n uint32) (st *declaration.Statement, body *declarationv1.Body, err error) {
		if node == nil {
			node, err = d.opts.Access.Dial(ctx)
		}

		if err == nil {
			st, body, err = office.NewHistory(ctx, node).Revision(subject, n)
		}
		d.known.err = cmp.Or(d.hinted(err), d.known.err)
		return st, body, err
	}
	result, err := s.Compare(opt, log)
	if v.Offline() != nil {
		return nil, errUncompared
	}
	return result, err
}
