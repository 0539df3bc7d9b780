package stoplist

import (
	"bytes"
	"cmp"
	"encoding/json"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"google.golang.org/protobuf/reflect/protoreflect"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/ground/textfile"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Found is a field of a body, or an attached file, that has erased words.
type Found struct {
	Match
	// Path is as in "deployment.sites[1].label". Title is set too for a table's column or a file.
	Path, Title string
}

// Where names the field, the column or the file.
func (f Found) Where() string { return cmp.Or(f.Title, f.Path) }

// Findings has the first place of each erased phrase.
type Findings []Found

// Has reports whether the words of an entry were found.
func (all Findings) Has(e Entry) bool {
	return slices.ContainsFunc(all, func(f Found) bool { return f.Entry.ID == e.ID })
}

func (s *Scanner) note(all *Findings, text, path, title string) {
	found := s.Find(text)
	if strings.Contains(text, "%") {
		if link, err := url.PathUnescape(text); err == nil {
			found = append(found, s.Find(link)...)
		}
	}
	for _, m := range found {
		if !all.Has(m.Entry) {
			*all = append(*all, Found{m, path, title})
		}
	}
}

// InBody searches every text of a body, and none of its files.
func (s *Scanner) InBody(body *declarationv1.Body) (all Findings) {
	for _, c := range declaration.Words(body) { // A piece may end inside a name.
		s.note(&all, c.Head, "words", c.Head)
		s.note(&all, c.Value, "words", c.Head)
	}
	var visit func(path string, v protoreflect.Value)
	visit = func(path string, v protoreflect.Value) {
		switch x := v.Interface().(type) {
		case string:
			field, _, _ := strings.Cut(path[1:], ".texts[")
			s.note(&all, x, field, "")
		case protoreflect.List:
			for i := range x.Len() {
				visit(path+"["+strconv.Itoa(i)+"]", x.Get(i))
			}
		case protoreflect.Message:
			fields := x.Descriptor().Fields()
			for i := fields.Len() - 1; i >= 0; i-- { // The record is a better place to name than its nickname.
				if fd := fields.Get(i); x.Has(fd) && fd.Name() != "words" && fd.Name() != "lang" && fd.Name() != "language" {
					visit(path+"."+string(fd.Name()), x.Get(fd))
				}
			}
		}
	}
	visit("", protoreflect.ValueOfMessage(body.ProtoReflect()))
	return all
}

// Text returns a file as a text, and false if it is none. What is neither UTF-8 nor UTF-16 is read
// as Latin-1, which has most letters of the other old encodings of Western Europe.
func Text(content []byte) (string, bool) {
	content = textfile.Decode(content)
	if bytes.IndexByte(content, 0) >= 0 {
		return "", false
	}
	if utf8.Valid(content) {
		return string(content), true
	}
	var text strings.Builder
	for _, b := range content {
		text.WriteRune(rune(b))
	}
	return text.String(), true
}

// InFile searches an attached text. Of JSON it reads the strings, because a
// number of a house would otherwise be found in coordinates. Documents and pictures are not read.
func (s *Scanner) InFile(a *declarationv1.Attachment, content []byte) (all Findings) {
	text, isText := Text(content)
	switch {
	case !isText:
	case strings.HasSuffix(a.GetMediaType(), "json"):
		eachString(text, func(value string) { s.note(&all, value, "attachments", a.GetTitle()) })
	default:
		s.note(&all, text, "attachments", a.GetTitle())
	}
	return all
}

// eachString calls f with the strings of JSON, which may be cut off.
func eachString(text string, f func(string)) {
	isSeen := map[string]bool{} // Most of a list of places is a few keys.
	for {
		_, rest, has := strings.Cut(text, `"`)
		if !has {
			return
		}
		end, isEscaped := 0, false
		for ; end < len(rest) && rest[end] != '"'; end++ {
			if rest[end] == '\\' {
				end, isEscaped = end+1, true
			}
		}
		value := rest[:min(end, len(rest))]
		text = rest[min(end+1, len(rest)):]
		if isSeen[value] {
			continue
		}
		const few = 200
		if len(isSeen) < few {
			isSeen[value] = true
		}
		if isEscaped {
			_ = json.Unmarshal([]byte(`"`+value+`"`), &value) // What is no JSON is searched as it stands.
		}
		f(value)
	}
}
