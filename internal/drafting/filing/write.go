package filing

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/korean"

	"github.com/cityproof/cityproof/internal/drafting/spreadsheet"
)

// The outputs, by the endings of their files.
const (
	XLSX = "xlsx"
	HTML = "html"
	PDF  = "pdf" // a browser prints it from the HTML
	CSV  = "csv"
	JSON = "json"
)

const cp949 = "cp949"

// Write writes the filing as any output but PDF.
func (f *Filing) Write(w io.Writer, output string) error {
	switch output {
	case XLSX:
		return f.writeWorkbook(w)
	case HTML:
		return f.writePage(w)
	case CSV:
		return f.writeCSV(w)
	case JSON:
		return f.writeJSON(w)
	}
	return fmt.Errorf("a filing can't be written as %q", output)
}

func (f *Filing) writeCSV(w io.Writer) error {
	var keys []string
	for _, it := range f.Kind.Items {
		keys = append(keys, it.Key)
	}
	rows := make([][]any, len(f.Rows))
	for i, row := range f.Rows {
		for _, c := range row.Cells {
			rows[i] = append(rows[i], f.csvValue(c))
		}
	}
	if f.Kind.Encoding != cp949 {
		return spreadsheet.WriteAll(spreadsheet.NewCSV(w, keys, spreadsheet.ForSpreadsheets), rows)
	}
	var b strings.Builder
	if err := spreadsheet.WriteAll(spreadsheet.NewCSV(&b, keys, spreadsheet.ForPrograms), rows); err != nil {
		return err
	}
	encoded, _ := toCP949(b.String()) // Fill has reported what it lacks.
	_, err := w.Write(encoded)
	return err
}

// csvValue gives a negative number its type, because as a text it would get an apostrophe.
func (f *Filing) csvValue(c Cell) any {
	text := c.joined()
	if c.None {
		return f.Text(c)
	}
	if c.number && strings.HasPrefix(text, "-") {
		if n, err := strconv.ParseFloat(text, 64); err == nil {
			return n
		}
	}
	return text
}

// toCP949 encodes a text, with "?" for each character that the code page lacks. It returns the first
// of those too.
func toCP949(text string) (encoded []byte, lacking string) {
	encoder := korean.EUCKR.NewEncoder()
	if all, err := encoder.Bytes([]byte(text)); err == nil {
		return all, ""
	}
	for _, r := range text {
		b, err := encoder.Bytes(utf8.AppendRune(nil, r))
		if err != nil {
			if b = []byte("?"); lacking == "" {
				lacking = string(r)
			}
		}
		encoded = append(encoded, b...)
	}
	return encoded, lacking
}

// object is a JSON object whose keys keep the order of the items.
type object []Cell

func (o object) MarshalJSON() ([]byte, error) {
	var b bytes.Buffer
	out := json.NewEncoder(&b)
	out.SetEscapeHTML(false)
	b.WriteByte('{')
	for i, c := range o {
		if i > 0 {
			b.WriteByte(',')
		}
		if err := out.Encode(c.Item.Key); err != nil {
			return nil, err
		}
		b.WriteByte(':')
		if err := out.Encode(c.jsonValue()); err != nil {
			return nil, err
		}
	}
	return append(b.Bytes(), '}'), nil
}

func (c Cell) jsonValue() any {
	values := []any{}
	for _, cells := range c.objects {
		values = append(values, object(cells))
	}
	if c.objects == nil {
		for _, text := range c.Texts {
			if c.number {
				values = append(values, json.Number(text))
			} else {
				values = append(values, text)
			}
		}
	}
	switch {
	case c.Item.List || len(c.objects) > 1:
		return values
	case len(values) == 0:
		return nil
	case len(values) == 1:
		return values[0]
	}
	return c.joined()
}

var escapeHTML = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;")

// asHTML returns a row for a receiver that reads its texts as HTML. Those in lists and objects stay as they are.
func asHTML(cells []Cell) []Cell {
	cells = slices.Clone(cells)
	for i, c := range cells {
		if c.Texts == nil || c.number || c.Item.List || c.objects != nil {
			continue
		}
		text := escapeHTML.Replace(c.joined())
		if c.Item.Breaks {
			text = strings.ReplaceAll(text, "\n", "<br>")
		}
		cells[i].Texts = []string{text}
	}
	return cells
}

func (f *Filing) writeJSON(w io.Writer) error {
	rows := make([]object, len(f.Rows))
	for i, row := range f.Rows {
		rows[i] = row.Cells
		if f.Kind.Markup == HTML {
			rows[i] = asHTML(row.Cells)
		}
	}
	out := json.NewEncoder(w)
	out.SetEscapeHTML(false)
	out.SetIndent("", "  ")
	return out.Encode(rows)
}

// about returns what a filing says about itself to people.
func (f *Filing) about() []string {
	l := f.Language
	lines := []string{f.Kind.Disclaimer(l), f.Kind.Note.In(l.Tag())}
	if f.Today != "" {
		lines = append(lines, l.Text("filing.made", "date", l.Date(f.Today)))
	}
	if f.Drafts() > 0 {
		lines = append(lines, l.Text("filing.has_drafts", "mark", l.Text("filing.draft")))
	}
	return slices.DeleteFunc(lines, func(line string) bool { return line == "" })
}

func (f *Filing) gapLines() (lines []string) {
	for _, g := range f.Gaps {
		lines = append(lines, g.Line(f.Language))
	}
	return lines
}
