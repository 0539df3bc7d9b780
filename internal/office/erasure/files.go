package erasure

import (
	"bytes"
	"encoding/json/jsontext"
	"fmt"
	"regexp"
	"unicode/utf8"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/table"
)

// attachedFiles looks for a name in attached files. It reads each once, because most revisions keep their files.
type attachedFiles struct {
	sought name
	get    declaration.Getter
	read   map[string]attachedFile // by hash
}

// attachedFile is what a search has found in one file.
type attachedFile struct {
	// texts has those with the name or a part of it.
	texts []string
	// content is nil unless the file has the name, and is a text in UTF-8.
	content []byte
	isRead  bool
	err     error
}

// with returns the files of a body that have the name or a part of it, by their hashes. A file in parts goes by
// the hash of the whole. unread has the titles of the documents and pictures that no earlier call has met.
func (f *attachedFiles) with(body *declarationv1.Body) (found map[string]attachedFile, unread []string, _ error) {
	found = map[string]attachedFile{}
	for _, a := range declaration.Files(body) {
		file, isKnown := f.read[string(a.GetSha256())]
		if !isKnown {
			file = f.search(body, a)
			f.read[string(a.GetSha256())] = file
		}

		switch {
		case file.err != nil:
			return found, unread, fmt.Errorf("reading its file %q: %w", a.GetTitle(), file.err)
		case file.texts != nil:
			found[string(a.GetSha256())] = file
		case !file.isRead && !isKnown:
			unread = append(unread, a.GetTitle())
		}
	}
	return found, unread, nil
}

func (f *attachedFiles) search(body *declarationv1.Body, a *declarationv1.Attachment) (file attachedFile) {
	content, err := f.get.Content(body, a)
	if err != nil {
		return attachedFile{err: err}
	}

	hasName := false
	file.isRead = table.Texts(content, func(text string) {
		isWhole := f.sought.whole.MatchString(text)
		if isWhole || f.sought.placesIn(text) != nil {
			file.texts = append(file.texts, text)
		}
		hasName = hasName || isWhole
	})

	isUTF8 := utf8.Valid(content) && bytes.IndexByte(content, 0) < 0 // A workbook and UTF-16 have zeros.
	if hasName && isUTF8 {
		file.content = content
	}
	return file
}

func textsIn(files map[string]attachedFile) (texts []string) {
	for _, file := range files {
		texts = append(texts, file.texts...)
	}
	return texts
}

// textWithout returns a text in UTF-8 without a phrase, and how often that stood there. Of JSON it changes only the strings.
func textWithout(content []byte, phrase *regexp.Regexp) (rest []byte, count int) {
	done := 0
	isJSON := table.JSONStrings(content, func(value string, from, to int) {
		value, n, _ := withoutPhrase(value, phrase)
		if n > 0 {
			rest, _ = jsontext.AppendQuote(append(rest, content[done:from]...), value) // The decoder has checked its UTF-8.
			done = to
			count += n
		}
	})
	if isJSON {
		return append(rest, content[done:]...), count
	}

	text, count, _ := withoutPhrase(string(content), phrase)
	return []byte(text), count
}
