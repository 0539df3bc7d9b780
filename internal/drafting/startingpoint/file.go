package startingpoint

import (
	"bytes"
	"strings"
	"unicode"

	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// The comments with which a file begins. By the first the desk knows that nobody has read it yet.
const (
	firstLine = "# A starting point. Its texts are somebody else's: read each before you sign it."
	nameLine  = "# A text names: "
)

// NamedIn returns the names of the original that the texts of a draft still have.
func (o *Original) NamedIn(d *draft.Draft) []string {
	var all []string
	for _, t := range Texts(d.Body) {
		for _, v := range t.Versions {
			all = append(all, v.GetValue())
		}
	}
	return Named(strings.Join(all, "\n"), o.Names())
}

// Format writes the result of Drafts in shorthand. Each text is marked with its language, so the
// file means the same in every workspace.
func (o *Original) Format(drafts []*draft.Draft) []byte {
	head := firstLine + "\n"
	for _, name := range o.NamedIn(drafts[0]) {
		head += nameLine + strings.Join(strings.FieldsFunc(name, isBreak), " ") + "\n"
	}
	return append([]byte(head), shorthand.Format(drafts, "")...)
}

// isBreak reports whether a character could end a comment, or hide a part of it.
func isBreak(r rune) bool { return unicode.IsSpace(r) || !unicode.IsGraphic(r) }

// IsFile reports whether Format wrote a file, and returns the names that its comments point out.
func IsFile(content []byte) (names []string, ok bool) {
	for line := range bytes.Lines(content) {
		text := strings.TrimSpace(strings.TrimPrefix(string(line), "\ufeff"))
		if !strings.HasPrefix(text, "#") {
			break
		}
		if name, isName := strings.CutPrefix(text, nameLine); isName {
			names = append(names, name)
		}
		ok = ok || text == firstLine
	}
	return names, ok
}
