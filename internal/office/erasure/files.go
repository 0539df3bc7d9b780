package erasure

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/stoplist"
)

// attachedFiles looks for a name in attached files. It reads each once, because most revisions keep their files.
type attachedFiles struct {
	sought name
	get    declaration.Getter
	read   map[string]attachedFile // by hash
}

type attachedFile struct {
	// text is empty unless the file has the name, or is a text with a part of it.
	text   string
	isText bool
	err    error
}

// with returns the texts of a body's files that have the name or a part of it, by their hashes. A file in parts goes by
// the hash of the whole. unread has the titles of the documents and pictures that no earlier call has met.
func (f *attachedFiles) with(body *declarationv1.Body) (texts map[string]string, unread []string, _ error) {
	texts = map[string]string{}
	for _, a := range declaration.Attachments(declaration.Joined(body)) {
		if len(a.GetSha256()) != sha256.Size || a.GetSize() == 0 { // It is only a link.
			continue
		}

		file, isKnown := f.read[string(a.GetSha256())]
		if !isKnown {
			file = f.search(body, a)
			f.read[string(a.GetSha256())] = file
		}

		switch {
		case file.err != nil:
			return texts, unread, fmt.Errorf("reading its file %q: %w", a.GetTitle(), file.err)
		case file.text != "":
			texts[string(a.GetSha256())] = file.text
		case !file.isText && !isKnown:
			unread = append(unread, a.GetTitle())
		}
	}
	return texts, unread, nil
}

func (f *attachedFiles) search(body *declarationv1.Body, whole *declarationv1.Attachment) attachedFile {
	parts := declaration.Parts(body, whole.GetSha256())
	if parts == nil {
		parts = []*declarationv1.Attachment{whole}
	}
	var content []byte
	for _, part := range parts {
		data, err := f.get([sha256.Size]byte(part.GetSha256()))
		if err != nil {
			return attachedFile{err: err}
		}
		content = append(content, data...)
	}

	text, isText := string(content), false
	if json.Valid(content) {
		text, isText = withPlainLetters(text), true
	} else if decoded, ok := stoplist.Text(content); ok && (strings.HasPrefix(whole.GetMediaType(), "text/") || utf8.Valid(content)) {
		text, isText = decoded, !strings.HasPrefix(decoded, "%PDF")
	}

	if f.sought.whole.MatchString(text) || isText && f.sought.placesIn(text) != nil {
		return attachedFile{text: text, isText: isText}
	}
	return attachedFile{isText: isText}
}

var jsonEscape = lazy.Regexp(`\\(?:u[0-9a-fA-F]{4}|.)`)

// withPlainLetters writes out the letters that JSON has as escapes, as many programs write all but ASCII.
func withPlainLetters(text string) string {
	return jsonEscape.ReplaceAllStringFunc(text, func(escape string) string {
		code, err := strconv.ParseInt(strings.TrimPrefix(escape, `\u`), 16, 32)
		if letter := rune(code); err == nil && (unicode.In(letter, unicode.L, unicode.M) || letter == '\'') {
			return string(letter)
		}
		return escape
	})
}
