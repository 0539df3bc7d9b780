package desk

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/importer"
	"github.com/cityproof/cityproof/internal/register/interview"
	"github.com/cityproof/cityproof/internal/register/mapping"
	"github.com/cityproof/cityproof/internal/register/shorthand"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

// bring takes a file: a colleague's draft, or a table of systems or of places.
func (v *visit) bring() error {
	status := http.StatusOK
	if v.posted() {
		err := v.take()
		if err == nil {
			return nil
		}
		v.Trouble, status = v.uploadTrouble(err)
	}
	return v.show(status, "bring", v.Say("desk.bring"), importer.MaxInput>>20)
}

func (v *visit) take() error {
	u := v.uploads["file"]
	if u.content == nil {
		return cmp.Or(u.err, errors.New("no file was chosen"))
	}
	if isDraftFile(u.name) {
		return v.takeDraft(u)
	}
	// The page has no fields format and only. A program may send them, and then needs no second page.
	format := v.r.PostFormValue("format")
	s, err := v.openSheet(u, cmp.Or(format, importer.Table), nil)
	if err != nil {
		return err
	}
	if format != "" {
		if err := s.chooseOrganisation(strings.TrimSpace(v.r.PostFormValue("only"))); err != nil {
			return err
		}
	}
	v.desk.sheet = s
	p := v.newColumnsPage(s)
	if format != "" && p.Lacks == nil {
		return p.finish()
	}
	return p.show(http.StatusOK)
}

var errNamesFile = errors.New("a draft from somebody else must name no file, because that would publish one of yours: ask for the draft without it, and attach the file yourself")

// noFiles is the folder of a draft that somebody else wrote.
type noFiles struct{}

func (noFiles) ReadFile(string) ([]byte, error) { return nil, errNamesFile }

func stemOf(name string) string { return strings.TrimSuffix(name, path.Ext(name)) }

func (v *visit) takeDraft(u upload) error {
	city := v.city(whileWriting)
	b, err := interview.Open(city, v.Language, u.name, u.content, noFiles{}, "")
	if err != nil {
		return err
	}
	if slices.ContainsFunc(b.Drafts, func(d *draft.Draft) bool { return len(d.Files) > 0 }) {
		return errNamesFile
	}
	name := v.freeName(city, stemOf(u.name))
	if m := changeName.FindStringSubmatch(stemOf(u.name)); m != nil {
		name = interview.Nickname("change-"+m[1]+"-"+m[2], "", func(n string) bool { return v.desk.exists(n + extDraft) })
	}
	if err := v.desk.writeFile(name+extDraft, u.content); err != nil {
		return err
	}
	return v.goTo(v.Link("/drafts/" + name))
}

// chooseOrganisation takes the rows of the register's one organisation that has some words in its name.
func (s *sheet) chooseOrganisation(words string) error {
	all := s.organisations()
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
		s.only = names[0]
	case slices.Contains(names, words):
		s.only = words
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
	entries, _ := os.ReadDir(d.opts.Folder) // Saving reports a folder that can't be read.
	for _, e := range entries {
		for _, attached := range []string{"-sites", "-recipients"} {
			if at := strings.LastIndex(e.Name(), attached); at > 0 {
				names[e.Name()[:at]] = true
			}
		}
		name, isDraft := strings.CutSuffix(e.Name(), extDraft)
		if !isDraft || !isDraftName(name) || d.isPublished(name) {
			continue
		}
		content, _ := d.readFile(e.Name(), draft.MaxSource)
		drafts, _ := shorthand.ParseUnfinished(e.Name(), content, city.Workspace, d) // A broken draft can't be signed.
		for _, other := range drafts {
			if all || other.Body.GetSourceId() != "" {
				names[other.Nickname()] = true
			}
		}
	}
	return func(nickname string) bool { return names[nickname] || city.Find(nickname) != nil }
}

// result is what a sheet gives with the choices that were made.
type result struct {
	account *account
	rows    interview.Table // unless the sheet holds the places of a draft
	files   []importer.File
	sites   siteList
	// namesake is a name in a list of places that a published system with other places has, or nil.
	namesake words.Phrase
}

// apply makes the drafts of a sheet, and saves nothing.
func (v *visit) apply(s *sheet) (*result, error) {
	city := v.city(whileWriting)
	opt := s.options(city)
	if s.target != nil {
		sites, report, err := s.in.Sites(opt)
		if err != nil {
			return nil, err
		}
		return &result{account: newAccount(s.name, report), sites: sites}, nil
	}
	isPlaces := s.in.Mapping.Rows == mapping.Places
	if isPlaces {
		opt.As = v.freeName(city, cmp.Or(interview.Slug(s.in.Mapping.Name), stemOf(s.name)))
	}
	opt.Taken = v.taken(city, true)
	drafts, report, err := s.in.Apply(opt)
	if err != nil {
		return nil, err
	}
	r := &result{account: newAccount(s.name, report)}
	if len(drafts) == 0 {
		return r, nil
	}
	first := 0 // the place of a row's first draft
	isPublished := city.PublishedNames()
	for _, row := range interview.Of(city, v.Language, drafts).Table() {
		line := report.Lines[first]
		first += len(row.Drafts)
		// A file that is brought twice would otherwise declare everything twice. The name of a list is
		// typed or made up, so only its places can tell.
		var same *interview.Record
		if isPlaces {
			same = row.AtSamePlaces(getterOf(report.Files))
		}
		switch {
		case same != nil:
			r.account.Published++
			r.account.found = append(r.account.found, v.Quote(row.Name(same.Body)))
			continue
		case !isPublished(row):
		case isPlaces:
			r.namesake = or(r.namesake, row.Name(row.Drafts[0].Body))
		default:
			r.account.addPublished(line, row.Name(row.Drafts[0].Body).String())
			continue
		}
		if !s.in.IsRegister() {
			row.Begin(opt.Taken)
		}
		r.rows = append(r.rows, row)
	}
	if isPlaces && r.account.Published > 0 { // Leaving out a whole system would drop rows that count as used.
		r.rows, r.namesake = nil, nil
	}
	r.account.count(r.rows)
	r.files = slices.DeleteFunc(report.Files, func(f importer.File) bool { return !r.names(f.Name) })
	return r, nil
}

// getterOf finds the attachments that an import has made by their hashes.
func getterOf(files []importer.File) declaration.Getter {
	return func(sum [sha256.Size]byte) ([]byte, error) {
		for _, f := range files {
			if sha256.Sum256(f.Content) == sum {
				return f.Content, nil
			}
		}
		return nil, os.ErrNotExist
	}
}

// names reports whether a row has a file as its attachment.
func (r *result) names(file string) bool {
	return slices.ContainsFunc(r.rows, func(row *interview.Batch) bool {
		return slices.ContainsFunc(row.Drafts, func(d *draft.Draft) bool {
			return slices.ContainsFunc(d.Files, func(f draft.File) bool { return f.Name == file })
		})
	})
}

// finish saves what the sheet gives, and leads to the draft.
func (p *columnsPage) finish() error {
	s, r := p.sheet, p.result
	if len(r.rows) == 0 && len(r.sites) == 0 {
		p.Trouble = &trouble{Text: p.Say("desk.columns.nothing")}
		if r.account.Published > 0 {
			p.Trouble.Text = p.sayPublished(r.account)
			return p.show(http.StatusConflict)
		}
		return p.show(http.StatusUnprocessableEntity)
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
	p.desk.sheet = nil
	if err := p.desk.remember(s); err != nil {
		return err
	}
	return p.goTo(next)
}

func (p *columnsPage) saveRows() (next string, err error) {
	f := &file{visit: p.visit, name: p.freeName(p.city(whileWriting), stemOf(p.sheet.name)), rows: p.result.rows}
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
				_ = os.Remove(d.path(name)) // The first error says more.
			}
		}
	}()
	for _, attached := range files {
		if !isDraftName(attached.Name) || d.exists(attached.Name) {
			return fmt.Errorf("the import would overwrite %s", attached.Name)
		}
		if err := d.writeFile(attached.Name, attached.Content); err != nil {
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
