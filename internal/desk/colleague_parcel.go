package desk

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"net/http"
	"path"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/questionnaire"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/register/words"
)

// parcelFolder keeps what colleagues have sent back, until all of it is in a draft or the officer
// removes it. Each workbook has a folder there:
//
//	DRAFT-CONTENT/workbook   as it came; DRAFT and CONTENT are hashes
//	DRAFT-CONTENT/names      what it was called, and then each document, one in a line
//	DRAFT-CONTENT/NAME.pdf   a document; NAME is the hash of its name
//
// A colleague's text reaches a path only as a hash. So no cell can name a file of the officer's.
const parcelFolder = ".cityproof-answers"

// parcel is a workbook that came back, with the documents that came beside it.
type parcel struct {
	desk *Desk
	id   string
}

var parcelID = lazy.Regexp(`^[0-9a-f]{16}-[0-9a-f]{16}$`)

func shortHash(data []byte) string { return fmt.Sprintf("%.8x", sha256.Sum256(data)) }

func (p parcel) path(name string) string { return path.Join(parcelFolder, p.id, name) }

func (p parcel) write(name string, content []byte) error {
	return p.desk.folder().Write(p.path(name), content)
}

// names returns what the workbook was called, and the names of the files that came with it.
func (p parcel) names() (workbook string, documents []string) {
	text, _ := p.desk.folder().Read(p.path("names"), formRoom) // They are only shown.
	all := strings.Split(string(text), "\n")
	return all[0], all[1:]
}

func (p parcel) writeNames(workbook string, documents []string) error {
	all := []string{workbook}
	for _, name := range documents {
		if !slices.Contains(all[1:], name) {
			all = append(all, name)
		}
	}
	return p.write("names", []byte(strings.Join(all, "\n")))
}

func (p parcel) open() (*questionnaire.Returned, error) {
	if !parcelID.MatchString(p.id) {
		return nil, frame.ErrNotFound
	}
	content, err := p.desk.folder().Read(p.path("workbook"), importer.MaxInput)
	if err != nil {
		return nil, err
	}
	return questionnaire.Read(content)
}

func (p parcel) remove() error { return p.desk.folder().Remove(p.path("")) }

// baseName returns a document's name without the quotes and folders that come with a pasted path.
func baseName(name string) string {
	return path.Base(strings.ReplaceAll(strings.Trim(name, `"“”`), `\`, "/"))
}

func documentHash(name string) string { return shortHash([]byte(table.Key(baseName(name)))) }

// keepDocument keeps a file as the document that a cell calls by a name.
func (p parcel) keepDocument(name string, u upload) error {
	ext := strings.ToLower(path.Ext(u.name))
	switch {
	case u.err != nil:
		return u.err
	case !slices.Contains(attachable, ext):
		return fmt.Errorf("%s: the desk attaches only %s", u.name, strings.Join(attachable, " "))
	case len(u.content) > declaration.MaxFile:
		return fmt.Errorf("%s: a document may have %d MiB", u.name, declaration.MaxFile>>20)
	}
	return p.write(documentHash(name)+ext, u.content)
}

// document returns the document that a cell names, or nil. Windows hides extensions, so the cell
// may lack it. sentAs is the name with which the document came.
func (p parcel) document(name string) (content []byte, sentAs, ext string) {
	for _, lacksExt := range []bool{false, true} {
		for _, ext = range attachable {
			if sentAs = baseName(name); lacksExt {
				sentAs += ext
			}
			if found, err := p.desk.folder().Read(p.path(documentHash(sentAs)+ext), declaration.MaxFile); err == nil {
				return found, sentAs, ext
			}
		}
	}
	return nil, "", ""
}

// returnedLinks lists the workbooks that have come back for a draft, except one.
func (v *visit) returnedLinks(draft, except string) (links []link) {
	entries, _ := v.desk.folder().List(parcelFolder) // Mostly there is no such folder.
	for _, e := range entries {
		if strings.HasPrefix(e.Name(), shortHash([]byte(draft))) && e.Name() != except {
			name, _ := parcel{v.desk, e.Name()}.names()
			if info, err := e.Info(); err == nil { // Two colleagues send back files of one name.
				name += " · " + info.ModTime().Format("2006-01-02 15:04")
			}
			links = append(links, link{words.Own(name, ""), v.Link("/drafts/" + draft + "/workbook/" + e.Name())})
		}
	}
	return links
}

// takeAnswers keeps the workbooks of questions that are among some uploads, with the other files as
// their documents, and leads to the first. It reports false if the upload is one file of another kind.
func (v *visit) takeAnswers(files []upload) (taken bool, err error) {
	var books, documents []upload
	for _, u := range files {
		switch {
		case u.err != nil:
			return true, u.err
		case !isDraftFile(u.name) && questionnaire.Is(u.content):
			books = append(books, u)
		default:
			documents = append(documents, u)
		}
	}
	refuse := func(id string, name string) (bool, error) {
		v.Trouble = &frame.Trouble{Text: v.Say(id, "file", words.Own(name, ""))}
		return true, showBring(v, http.StatusUnprocessableEntity)
	}
	if books == nil && len(files) > 1 {
		return refuse("colleague.error.several", "")
	}
	next := ""
	for _, u := range slices.Backward(books) {
		r, err := questionnaire.Read(u.content)
		switch {
		case errors.Is(err, questionnaire.ErrNoWorkbook):
			return refuse("colleague.error.format", u.name)
		case errors.Is(err, questionnaire.ErrNoCodes), errors.Is(err, questionnaire.ErrMixed), err == nil && !workspace.IsDraftName(r.Draft):
			return refuse("colleague.error.codes", u.name)
		case err != nil:
			return true, err
		}
		p := parcel{v.desk, shortHash([]byte(r.Draft)) + "-" + shortHash(u.content)}
		if err := p.keep(u, documents); err != nil {
			return true, err
		}
		next = v.Link("/drafts/" + r.Draft + "/workbook/" + p.id)
	}
	if next == "" {
		return false, nil
	}
	return true, v.GoTo(next)
}

// keep saves a workbook and its documents. One that can't be attached is only listed, so that it
// does not hold up the answers: the officer learns why when she is asked for it.
func (p parcel) keep(book upload, documents []upload) error {
	_, names := p.names()
	for _, u := range documents {
		if err := p.keepDocument(u.name, u); errors.As(err, new(workspace.WriteError)) {
			return err
		}
		names = append(names, u.name)
	}
	if err := p.write("workbook", book.content); err != nil {
		return err
	}
	return p.writeNames(book.name, names)
}
