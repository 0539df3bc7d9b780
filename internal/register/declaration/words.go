package declaration

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
)

// maxPiece is the number of characters that one item of Body.words holds.
const maxPiece = 5000

// Cell is a whole cell of a city's table: the pieces of Body.words, joined.
type Cell struct {
	Head    string `json:"head"`
	Meaning string `json:"meaning"`
	Value   string `json:"value"`
}

// Words returns a body's cells in their order: those with one of the meanings, or all without any.
func Words(body *declarationv1.Body, meanings ...string) (cells []Cell) {
	var last *declarationv1.Cell
	for _, piece := range body.GetWords() {
		switch {
		case len(meanings) > 0 && !slices.Contains(meanings, piece.GetMeaning()):
		case last != nil && last.GetHead() == piece.GetHead() && last.GetMeaning() == piece.GetMeaning():
			cells[len(cells)-1].Value += piece.GetValue()
		default:
			cells = append(cells, Cell{piece.GetHead(), piece.GetMeaning(), piece.GetValue()})
		}
		last = piece
	}
	return cells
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

// pieceEnd cuts between two letters or digits, so that each piece is a valid text by itself: none
// ends in a space, or begins with a mark.
func pieceEnd(text []rune) int {
	if len(text) <= maxPiece {
		return len(text)
	}
	for end := maxPiece; end > 0; end-- {
		if unicode.In(text[end-1], unicode.L, unicode.N) && unicode.In(text[end], unicode.L, unicode.N) &&
			norm.NFC.PropertiesString(string(text[end])).BoundaryBefore() {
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
	}
	for _, path := range PathsOf(c.Meaning) {
		if strings.HasPrefix(path, record) {
			return path
		}
	}
	return ""
}
