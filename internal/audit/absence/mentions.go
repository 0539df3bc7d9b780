package absence

import (
	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/spelling"
)

// Mentions reports whether a body has one of some words, in a text or in the label of a term.
func Mentions(body *declarationv1.Body, words *spelling.Finder) bool {
	texts, labels := textsOf(body)
	return words.In(texts...) || words.In(labels...)
}
