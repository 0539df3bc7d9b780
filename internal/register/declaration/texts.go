package declaration

import (
	"bytes"
	"crypto/sha256"
	"iter"
	"strconv"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

// TextPlace says where a text stands in a body.
type TextPlace struct {
	// Path is as in "deployment.sites[1].label". That of a table's cell is "words".
	Path string
	// Head is the header of a table's cell, or "".
	Head string
}

// Texts yields the texts of a body, as "Matching words" in docs/spec/README.md defines them. An erasure, the
// stop list and a proof of absence all search these. The cells of a table come first, and the nickname comes
// after the record, because the first place of a find is the one that people are told. body may be nil.
func Texts(body *declarationv1.Body) iter.Seq2[TextPlace, string] {
	return func(yield func(TextPlace, string) bool) {
		for cell := range cellsOf(body) {
			place := TextPlace{Path: "words", Head: cell.Head}
			if !yield(place, cell.Head) || !yield(place, cell.Value) {
				return
			}
		}
		yieldTexts("", protoreflect.ValueOfMessage(body.ProtoReflect()), yield)
	}
}

// yieldTexts yields those of a value, whose path begins with a dot. It reports whether more are wanted.
func yieldTexts(path string, value protoreflect.Value, yield func(TextPlace, string) bool) bool {
	switch v := value.Interface().(type) {
	case string:
		field, _, _ := strings.Cut(path[1:], ".texts[")
		return yield(TextPlace{Path: field}, v)
	case protoreflect.List:
		for i := range v.Len() {
			if !yieldTexts(path+"["+strconv.Itoa(i)+"]", v.Get(i), yield) {
				return false
			}
		}
	case protoreflect.Message:
		fields := v.Descriptor().Fields()
		for i := fields.Len() - 1; i >= 0; i-- {
			field := fields.Get(i)
			mayHaveTexts := field.Message() != nil && field.Name() != "words" || IsText(field)
			if mayHaveTexts && v.Has(field) && !yieldTexts(path+"."+string(field.Name()), v.Get(field), yield) {
				return false
			}
		}
	}
	return true
}

// IsText reports whether a field holds what a city says. The other strings tell a program how to read that.
func IsText(field protoreflect.FieldDescriptor) bool {
	switch field.Name() {
	case "lang", "language", "field_path", "media_type":
		return false
	case "meaning", "term":
		if parent := field.Parent().Name(); parent == "Cell" || parent == "SourceCell" {
			return false
		}
	}
	return field.Kind() == protoreflect.StringKind
}

// Files returns the attachments of a body that a node stores, and no links. A file in parts is one, as in Joined.
func Files(body *declarationv1.Body) (files []*declarationv1.Attachment) {
	for _, a := range Attachments(Joined(body)) {
		if len(a.GetSha256()) == sha256.Size && a.GetSize() > 0 {
			files = append(files, a)
		}
	}
	return files
}

// Content returns the bytes of one of a body's Files.
func (get Getter) Content(body *declarationv1.Body, file *declarationv1.Attachment) ([]byte, error) {
	parts := Parts(body, file.GetSha256())
	if parts == nil {
		return get.Fetch(file)
	}

	var content bytes.Buffer
	err := get.Join(&content, parts)
	return content.Bytes(), err
}
