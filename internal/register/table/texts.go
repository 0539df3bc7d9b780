package table

import (
	"bytes"
	"encoding/json/jsontext"
	"errors"
	"io"
	"path"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/cityproof/cityproof/internal/ground/textfile"
)

// This file finds all that an attached file says, for those who search it for a name.

// Texts calls f with the texts of a file: the strings of JSON, the cells, comments and sheet names of a workbook,
// hidden ones too, or else the whole text. A text that is not Unicode comes once for each code page. It reports
// false for any other file, such as a PDF or a picture, and for a workbook that it could not read to its end.
func Texts(content []byte, f func(text string)) (isRead bool) {
	switch {
	case bytes.HasPrefix(content, []byte("PK\x03\x04")):
		return zippedBookTexts(content, f) == nil
	case bytes.HasPrefix(content, []byte(compoundMagic)):
		return xlsTexts(content, f) == nil
	case refuseBinary(content) != nil:
		return false
	}

	if bytes.HasPrefix(content, []byte(utf32LE.mark)) || bytes.HasPrefix(content, []byte(utf32BE.mark)) {
		content, _, _ = decode(content, Options{}) // A damaged one is empty, and so unread.
	}
	content = trimPadding(textfile.Decode(content))
	if len(content) == 0 || isBinary(content) {
		return false
	}

	stringsOrWhole(content, f)
	if !utf8.Valid(content) {
		for _, page := range codePages {
			text, _ := page.decode(content)
			stringsOrWhole(text, f)
		}
	}
	return true
}

// stringsOrWhole gives only the strings of JSON, because the number of a house would be found in its coordinates.
func stringsOrWhole(text []byte, f func(string)) {
	const mostKeys = 200
	isSeen := map[string]bool{} // Most strings of a list of places are a few keys.
	isJSON := JSONStrings(text, func(value string, _, _ int) {
		if !isSeen[value] {
			f(value)
		}
		if len(isSeen) < mostKeys {
			isSeen[value] = true
		}
	})
	if !isJSON {
		f(string(text))
	}
}

// JSONStrings calls f with each string of a JSON text in UTF-8, and with the offsets of its literal. It reports
// false, maybe after some calls, if the text is not JSON or JSON Lines.
func JSONStrings(text []byte, f func(value string, from, to int)) bool {
	body := bytes.TrimLeft(text, utf8Mark+jsonSpace)
	if len(body) == 0 || body[0] != '{' && body[0] != '[' {
		return false
	}

	start := len(text) - len(body)
	decoder := jsontext.NewDecoder(bytes.NewBuffer(body), jsontext.AllowDuplicateNames(true))
	for {
		before := start + int(decoder.InputOffset())
		token, err := decoder.ReadToken()
		if err != nil {
			return errors.Is(err, io.EOF)
		}
		if token.Kind() == '"' {
			f(token.String(), before+bytes.IndexByte(text[before:], '"'), start+int(decoder.InputOffset()))
		}
	}
}

var errNoBook = errors.New("the archive is no workbook")

// zippedBookTexts reads every part of an .xlsx or .ods file but those about its look and its program. Excel also
// keeps deleted cells among its shared strings, and copies of others for its pivot tables.
func zippedBookTexts(content []byte, f func(string)) error {
	a, err := openArchive(content)
	if err != nil {
		return err
	}
	kind, _ := a.read("mimetype") // Only OpenDocument has that part.
	if a.parts["xl/workbook.xml"] == nil && !bytes.Contains(kind, []byte("spreadsheet")) {
		return errNoBook
	}

	for _, name := range slices.Concat(a.byExtension[".xml"], a.byExtension[".rels"]) {
		if slices.Contains([]string{"app.xml", "styles.xml", "settings.xml"}, path.Base(name)) {
			continue
		}
		part := &partTexts{yield: f}
		if err := a.walk(name, visitor{start: part.start, text: part.text, end: part.end}); err != nil {
			return err
		}
	}
	return nil
}

// partTexts finds the texts in one XML part of a workbook.
type partTexts struct {
	yield func(string)
	read  []byte // of the text that has begun
	// depth counts the open elements of a cell or a paragraph, whose runs of letters make one text.
	depth int
	// isSkipped holds for the number of a shared string, and for the name of the program.
	isSkipped bool
}

// textAttributes names the attribute that has a text, by its element.
var textAttributes = map[string]string{
	"sheet": "name", "table": "name", "table-cell": "string-value", "a": "href", "hyperlink": "display", "person": "displayName", "s": "v",
}

func (p *partTexts) start(name string, attrs attributes) error {
	if text := attrs.get(textAttributes[name]); text != "" {
		p.yield(text)
	}
	if attrs.get("TargetMode") == "External" {
		p.yield(attrs.get("Target"))
	}

	switch name {
	case "c":
		p.isSkipped = attrs.get("t") == "s"
	case "generator":
		p.isSkipped = true
	case "s", "tab", "line-break", "br", "rPh":
		p.read = append(p.read, ' ')
	}
	if p.depth > 0 || slices.Contains([]string{"si", "is", "text", "p"}, name) {
		p.depth++
	}
	return nil
}

func (p *partTexts) text(text []byte) {
	isIndentation := len(bytes.TrimSpace(text)) == 0 && bytes.ContainsRune(text, '\n') && len(text) > len("\r\n")
	if !p.isSkipped && !isIndentation {
		p.read = append(p.read, text...)
	}
}

func (p *partTexts) end(name string) error {
	p.isSkipped = p.isSkipped && name != "c" && name != "generator"
	p.depth = max(0, p.depth-1)
	if p.depth > 0 {
		return nil
	}

	if text := strings.TrimSpace(string(p.read)); text != "" {
		p.yield(strings.ReplaceAll(text, "_x000D_", "")) // That is how Excel writes a carriage return.
	}
	p.read = p.read[:0]
	return nil
}

func xlsTexts(content []byte, f func(string)) error {
	stream, err := workbookStream(content)
	if err != nil {
		return err
	}
	r := readXLSSheets(stream)

	for _, text := range slices.Concat(r.shared, r.notes) {
		f(text)
	}
	for _, s := range r.sheets {
		f(s.name)
		for _, row := range s.rows {
			for _, text := range row.All() {
				f(text)
			}
		}
	}
	return r.err
}
