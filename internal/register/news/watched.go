package news

import (
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

// Watched returns the watch terms that a deployment uses by its codes.
func Watched(b *declarationv1.Body) (out []string) {
	terms := slices.Concat(b.GetDeployment().GetTech(), b.GetDeployment().GetCapabilities())
	for _, w := range vocabulary.WatchTerms() {
		if slices.ContainsFunc(terms, func(t *declarationv1.Term) bool { return w.Matches(schemeOf(t), t.GetCode()) }) {
			out = append(out, w.Name)
		}
	}
	return out
}

func schemeOf(t *declarationv1.Term) vocabulary.Scheme {
	return vocabulary.Scheme(strings.TrimPrefix(t.GetScheme().String(), "SCHEME_"))
}

// Mention is a sentence that names a watched technology. It may deny the use.
type Mention struct {
	vocabulary.Mention
	Language string // of the sentence
}

// MentionsIn returns the first sentence for each watched technology that a record names.
// The label of a code counts as a sentence, because pages show it.
func MentionsIn(b *declarationv1.Body) (out []Mention) {
	texts, languages := publication.Descriptions(b)
	if coded := Watched(b); coded != nil {
		for _, w := range vocabulary.WatchTerms() {
			if slices.Contains(coded, w.Name) {
				texts, languages = append(texts, w.Term.Label("en")), append(languages, "en")
			}
		}
	}
	for _, m := range vocabulary.Mentions(texts...) {
		out = append(out, Mention{m, languages[m.Text]})
	}
	return out
}

// IsWatched reports whether a record has the code of a watched technology, or names one.
func IsWatched(b *declarationv1.Body) bool { return Watched(b) != nil || MentionsIn(b) != nil }
