package stoplist

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/table"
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

// InBody searches the texts of a body, and none of its files.
func (s *Scanner) InBody(body *declarationv1.Body) (all Findings) {
	for place, text := range declaration.Texts(body) {
		s.note(&all, text, place.Path, place.Head)
	}
	return all
}

// InFile searches an attached text or workbook. Documents and pictures are not read.
func (s *Scanner) InFile(title string, content []byte) (all Findings) {
	table.Texts(content, func(text string) { s.note(&all, text, "attachments", title) })
	return all
}
