package shorthand

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/places"
	"github.com/cityproof/cityproof/internal/register/table"
)

// mediaTypes maps file extensions to media types. The content is never sniffed, so it can't
// influence how a file is served.
var mediaTypes = map[string]string{
	".pdf": "application/pdf", ".txt": "text/plain", ".md": "text/markdown", ".csv": "text/csv",
	".json": "application/json", ".geojson": "application/geo+json", ".xml": "application/xml", ".yaml": "application/yaml",
	".odt": "application/vnd.oasis.opendocument.text", ".ods": "application/vnd.oasis.opendocument.spreadsheet",
	".docx": "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
	".xlsx": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
	".png":  "image/png", ".jpg": "image/jpeg", ".jpeg": "image/jpeg", ".zip": "application/zip",
	".html": "text/html", // for the standalone verifier
}

// read reads a file of sites next to the source file.
func (v value) read(name string) ([]byte, bool) {
	return v.readAtMost(name, table.MaxBytes, "divide it between several systems")
}

// readAtMost reads a file next to the source file. It refuses names that lead out of the folder
// (T-43). smaller says what to do with a file of more than limit bytes.
func (v value) readAtMost(name string, limit int64, smaller string) ([]byte, bool) {
	if !insideFolder(name) {
		v.fail("this is not a file in this folder", "write its name, or folder/name below this folder, with forward slashes")
		return nil, false
	}
	if v.rec.files == nil {
		v.fail("no files can be read here", "")
		return nil, false
	}
	b, size, err := readWithin(v.rec.files, name, limit)
	switch {
	case err != nil:
		v.fail("the file can't be read: "+err.Error(), "put it into the folder of this file")
	case size == 0:
		v.fail("the file is empty", "")
	case size > limit:
		v.fail(fmt.Sprintf("the file has %d bytes, more than the limit of %d MiB", size, limit>>20), smaller)
	default:
		return b, true
	}
	return nil, false
}

// readWithin returns a file and its size. It does not read a file of more than limit bytes if files
// can tell its size.
func readWithin(files Files, name string, limit int64) (content []byte, size int64, err error) {
	if sized, ok := files.(SizedFiles); ok {
		if size, err = sized.Size(name); err != nil || size > limit {
			return nil, size, err
		}
	}
	content, err = files.ReadFile(name)
	return content, int64(len(content)), err
}

// splitFiles stores each long file of a draft in parts, as draft.Draft.Split does. files and earlier
// may be nil.
func splitFiles(d *draft.Draft, files Files, earlier *declarationv1.Body) draft.Problems {
	err := d.Split(func(name string) ([]byte, error) {
		if files == nil || !insideFolder(name) {
			return nil, fmt.Errorf("%q is not a file in this folder", name)
		}
		content, size, err := readWithin(files, name, declaration.MaxFile)
		if err == nil && size > declaration.MaxFile {
			err = fmt.Errorf("%s has %d bytes, more than the limit of %d MiB", name, size, declaration.MaxFile>>20)
		}
		return content, err
	}, earlier)
	if err == nil {
		return nil
	}
	return draft.Problems{{File: d.File, Line: draft.Line(d, "files"), Path: "files", Problem: "the file can't be attached: " + err.Error()}}
}

// insideFolder reports whether a relative path with forward slashes names something
// below its folder on every system.
func insideFolder(name string) bool {
	for part := range strings.SplitSeq(name, "/") {
		if part == "" || part == "." || part == ".." {
			return false
		}
	}
	return !strings.ContainsAny(name, "\\:\x00")
}

// attach hashes a file into an attachment, and lists it for upload.
func (v value) attach(name string, m *declarationv1.Attachment) {
	media, ok := mediaTypes[strings.ToLower(path.Ext(name))]
	if !ok {
		v.fail("the media type of such a file is not known",
			"the extensions are "+strings.Join(slices.Sorted(maps.Keys(mediaTypes)), " "))
		return
	}
	b, ok := v.readAtMost(name, declaration.MaxFile, "make it smaller, or give only its url")
	if !ok {
		return
	}
	if err := v.rec.d.NameFile(m, name, b); err != nil {
		v.fail(err.Error(), "")
		return
	}
	m.MediaType = &media
	if m.Title == nil {
		m.Title = ptr(path.Base(name))
	}
	if l, ok := declaration.UnmarkedList(m); ok && l.Form == declaration.RawList && v.rec.d.Body.GetDeployment() != nil {
		if sites, _ := places.Parse(l, b); len(sites) > 0 {
			v.rec.lookalikes = append(v.rec.lookalikes, m)
		}
	}
}

// disownLookalikes marks the attached files that readers would take for a deployment's sites, although
// the officer has not called them that. It runs last, because a later key may give one another title.
func (r *reader) disownLookalikes() {
	for _, a := range r.lookalikes {
		if l, ok := declaration.UnmarkedList(a); ok && l.Form == declaration.RawList && a.GetSize() <= declaration.MaxAttachment {
			a.Places = ptr(uint32(0))
		}
	}
}

// readAttachmentFile reads an attachment's key "file". The key "title" may come before or
// after it.
func readAttachmentFile(v value, msg protoreflect.Message) {
	if !v.words("a file") {
		return
	}
	m := msg.Interface().(*declarationv1.Attachment)
	said := m.Title != nil
	v.attach(v.text, m)
	if !said {
		// Don't mark the title as set: a later "title" key replaces it.
		v.rec.d.Lines[joinPath(v.path, "title")] = v.n.Line
	}
}
