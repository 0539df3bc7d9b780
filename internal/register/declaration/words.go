package declaration

import (
	"iter"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

// WordsSchema is the first schema that has words.
const WordsSchema = 5

// maxPiece is the number of characters that one item of Body.words holds.
const maxPiece = 5000

// MaxPieces is the number of items that Body.words holds.
const MaxPieces = 200

// Cell is a whole cell of a city's table: the pieces of Body.words, joined.
type Cell struct {
	Head    string `json:"head"`
	Meaning string `json:"meaning"`
	Value   string `json:"value"`
}

// Words returns a body's cells in their order: those with one of the meanings, or all without any.
func Words(body *declarationv1.Body, meanings ...string) (cells []Cell) {
	for cell := range cellsOf(body) {
		if len(meanings) == 0 || slices.Contains(meanings, cell.Meaning) {
			cells = append(cells, cell)
		}
	}
	return cells
}

// cellsOf yields each cell with its pieces.
func cellsOf(body *declarationv1.Body) iter.Seq2[Cell, []*declarationv1.Cell] {
	return func(yield func(Cell, []*declarationv1.Cell) bool) {
		for rest := body.GetWords(); len(rest) > 0; {
			head, meaning := rest[0].GetHead(), rest[0].GetMeaning()
			var values []string
			for i := 0; i < len(rest) && rest[i].GetHead() == head && rest[i].GetMeaning() == meaning; i++ {
				values = append(values, rest[i].GetValue())
			}
			if !yield(Cell{head, meaning, strings.Join(values, "")}, rest[:len(values)]) {
				return
			}
			rest = rest[len(values):]
		}
	}
}

// Pieces returns the items of Body.words that hold the cell.
func (c Cell) Pieces() (pieces []*declarationv1.Cell) {
	for rest := []rune(c.Value); len(rest) > 0; {
		end := pieceEnd(rest)
		pieces = append(pieces, &declarationv1.Cell{Head: new(c.Head), Meaning: new(c.Meaning), Value: new(string(rest[:end]))})
		rest = rest[end:]
	}
	return pieces
}

// pieceEnd cuts so that each piece is a valid text by itself: none ends in a space, which a draft
// would lose, or begins with a mark.
func pieceEnd(text []rune) int {
	if len(text) <= maxPiece {
		return len(text)
	}
	for end := maxPiece; end > 0; end-- {
		if !unicode.IsSpace(text[end-1]) && !unicode.IsMark(text[end]) && norm.NFC.PropertiesString(string(text[end])).BoundaryBefore() {
			return end
		}
	}
	return maxPiece
}

// Path returns the field of the body's record that the cell speaks of, such as
// "data_use.retention". It is empty if the record has no such field.
func (c Cell) Path(body *declarationv1.Body) string {
	record := "deployment."
	if body.GetDataUse() != nil {
		record = "data_use."
	} else if body.GetService() != nil {
		record = "service."
	}
	for _, path := range PathsOf(c.Meaning) {
		if strings.HasPrefix(path, record) {
			return path
		}
	}
	return ""
}

// IsWithheld reports whether a body withholds any part of the cell's field. Nobody can tell which
// of the words would give that part away.
func (c Cell) IsWithheld(body *declarationv1.Body) bool {
	const most = 20 // The door refuses more, and a hostile body has thousands.
	all := body.GetWithheld()
	return slices.ContainsFunc(all[:min(len(all), most)], func(w *declarationv1.Withheld) bool {
		steps, _ := SplitPath(w.GetFieldPath())
		return len(steps) > 1 && within(c.Path(body), steps[0].Name+"."+steps[1].Name)
	})
}

// DropWords removes some cells from a body, and returns them. The details of its places take their
// file along.
func DropWords(body *declarationv1.Body, drop func(Cell) bool) (dropped []Cell) {
	var kept []*declarationv1.Cell
	for cell, pieces := range cellsOf(body) {
		if drop(cell) {
			dropped = append(dropped, cell)
		} else {
			kept = append(kept, pieces...)
		}
	}
	if dropped != nil {
		body.Words = kept
	}
	if slices.ContainsFunc(dropped, Cell.IsDetail) {
		body.Attachments = slices.DeleteFunc(body.Attachments, IsDetails)
	}
	return dropped
}

// WithoutWords returns a body without its cells, and without the meanings and terms of its source.
// If it has none of them, that is the body itself, and otherwise a copy.
func WithoutWords(body *declarationv1.Body) *declarationv1.Body {
	isRead := func(c *declarationv1.SourceCell) bool { return c.Meaning != nil || c.Term != nil }
	if len(body.GetWords()) == 0 && !slices.ContainsFunc(body.GetSource().GetSaid(), isRead) {
		return body
	}
	body = proto.CloneOf(body)
	DropWords(body, func(Cell) bool { return true })
	for _, c := range body.GetSource().GetSaid() {
		c.Meaning, c.Term = nil, nil
	}
	return body
}
