package desk

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"maps"
	"mime"
	"mime/multipart"
	"net/http"
	"net/url"
	"path"
	"strings"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/ground/userfile"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
)

const (
	// maxTyped bounds the bytes of a form without its files.
	maxTyped = 64 << 20
	// maxFields bounds the fields of a form without files.
	maxFields = 200_000
	// formRoom is more than a form needs around its file, unless somebody has pasted a book into it.
	formRoom = 1 << 20
	// maxRequest bounds a form with its files.
	maxRequest = importer.MaxInput + formRoom
)

// upload is a file that came with a form.
type upload struct {
	name    string
	content []byte
	err     error // why it has no content
	// before are the other files of a field in which several were chosen.
	before []upload
}

// limitOf returns how many bytes the file in a field may have.
func limitOf(field, name string) int64 {
	switch {
	case field == "file" && isDraftFile(name):
		return draft.MaxSource
	case field == "file" || strings.HasSuffix(field, ".sites"):
		return importer.MaxInput
	}
	return declaration.MaxFile
}

func isDraftFile(name string) bool {
	ext := strings.ToLower(path.Ext(name))
	return ext == ".yaml" || ext == ".yml"
}

// readForm fills r.PostForm, and returns the files by their fields. Nothing goes to the disk. A file
// that is too large is passed over, so that the answers behind it are not lost.
func readForm(w http.ResponseWriter, r *http.Request) (map[string]upload, error) {
	if !strings.HasPrefix(r.Header.Get("Content-Type"), "multipart/") {
		return nil, readPlainForm(w, r)
	}
	parts, err := r.MultipartReader()
	r.PostForm, r.Form = url.Values{}, r.URL.Query()
	if err != nil {
		return nil, err
	}
	files, typedRoom, fileRoom := map[string]upload{}, int64(maxTyped), int64(maxRequest)
	for {
		part, err := parts.NextPart()
		if errors.Is(err, io.EOF) {
			maps.Copy(r.Form, r.PostForm)
			return files, nil
		}
		if err != nil {
			return nil, err
		}
		field := part.FormName()
		if part.FileName() != "" {
			u := readUpload(part, r.ContentLength, fileRoom)
			if last, ok := files[field]; ok {
				u.before = append(last.before, last)
			}
			files[field] = u
			fileRoom -= int64(len(u.content))
			if u.err != nil && field == "file" { // Nothing else is on that form, so the answer need not wait.
				return files, nil
			}
			continue
		}
		text, err := io.ReadAll(io.LimitReader(part, typedRoom+1))
		if err != nil {
			return nil, err
		}
		typedRoom -= int64(len(field) + len(text) + 1)
		if typedRoom < 0 {
			return nil, &http.MaxBytesError{Limit: maxTyped}
		}
		r.PostForm.Add(field, string(text))
	}
}

// readPlainForm reads a form without files. ParseForm takes only 10,000 fields, and a review has one for each row.
func readPlainForm(w http.ResponseWriter, r *http.Request) error {
	r.PostForm, r.Form = url.Values{}, r.URL.Query()
	if kind, _, _ := mime.ParseMediaType(r.Header.Get("Content-Type")); kind != "application/x-www-form-urlencoded" {
		return nil
	}
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxTyped))
	if err != nil {
		return err
	}
	if bytes.Count(body, []byte("&")) >= maxFields {
		return fmt.Errorf("the form has more than %d fields", maxFields)
	}

	for field := range strings.SplitSeq(string(body), "&") {
		parsed, err := url.ParseQuery(field)
		if err != nil {
			return err
		}
		for name, values := range parsed {
			r.PostForm[name] = append(r.PostForm[name], values...)
		}
	}
	maps.Copy(r.Form, r.PostForm)
	return nil
}

// readUpload reads one file of a form that has length bytes in all, or -1 if that is not known. It
// holds at most room bytes.
func readUpload(part *multipart.Part, length, room int64) upload {
	u := upload{name: part.FileName()}
	limit := min(limitOf(part.FormName(), u.name), room)
	// A page of the interview may have several files, so its length says less about each.
	if length > maxRequest || part.FormName() == "file" && length > limit+formRoom {
		u.err = &userfile.TooLargeError{Name: u.name, Limit: limit}
		return u
	}
	u.content, u.err = userfile.ReadFrom(part, u.name, userfile.Exactly(limit))
	if u.err == nil && len(u.content) == 0 {
		u.content, u.err = nil, fmt.Errorf("%s is empty", u.name)
	}
	return u
}

// isTooLarge returns the limit that an error says was passed, or false.
func isTooLarge(err error) (limit int64, ok bool) {
	if e, ok := errors.AsType[*userfile.TooLargeError](err); ok {
		return e.Limit, true
	}
	if e, ok := errors.AsType[*http.MaxBytesError](err); ok {
		return e.Limit, true
	}
	return 0, false
}

// uploadTrouble says why a file could not be used, and returns the status of the page.
func (v *visit) uploadTrouble(err error) (*frame.Trouble, int) {
	if limit, ok := isTooLarge(err); ok {
		return &frame.Trouble{Text: v.Say("desk.error.large.help", "size", v.Number(int(limit>>20)))}, http.StatusRequestEntityTooLarge
	}
	return v.TroubleOf("desk.error.upload", err), http.StatusUnprocessableEntity
}
