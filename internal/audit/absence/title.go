package absence

import (
	"cmp"
	"strings"
	"unicode"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// maxTitle is the most characters of a title that a verdict shows.
const maxTitle = 100

// Title returns what a record calls itself, as Quotable returns it, or "". It prefers the language
// lang, if that is not empty, and then the record's own.
func Title(body *declarationv1.Body, lang string) string {
	texts := cmp.Or(declaration.Name(body), body.GetNotice().GetText()).GetTexts()
	if len(texts) == 0 {
		return ""
	}
	for _, wanted := range []string{lang, body.GetLanguage()} {
		for _, text := range texts {
			if wanted != "" && text.GetLang() == wanted {
				return Quotable(text.GetValue(), maxTitle)
			}
		}
	}
	return Quotable(texts[0].GetValue(), maxTitle)
}

// Quotable returns somebody's text as one line without double quotation marks, cut after a number of characters.
func Quotable(text string, most int) string {
	text = strings.Map(func(r rune) rune {
		switch {
		case unicode.In(r, unicode.Cc, unicode.Bidi_Control):
			return ' '
		case strings.ContainsRune(`"“”`, r):
			return '\''
		}
		return r
	}, text)
	characters := []rune(strings.Join(strings.Fields(text), " "))
	if len(characters) > most {
		return string(characters[:most]) + "…"
	}
	return string(characters)
}
