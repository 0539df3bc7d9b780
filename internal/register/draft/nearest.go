package draft

import (
	"cmp"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

// maxSuggestions bounds the suggestions of one error.
const maxSuggestions = 3

// Nearest returns up to 3 candidates that are close to word by edit distance, closest
// first. It ignores case and punctuation.
func Nearest(word string, candidates []string) []string {
	w := foldWord(word)
	if w == "" || len(w) > maxShown {
		return nil
	}
	type near struct {
		name string
		d    int
	}
	var found []near
	for _, c := range candidates {
		f := foldWord(c)
		if f == "" || len(f) > maxShown || slices.ContainsFunc(found, func(n near) bool { return n.name == c }) {
			continue
		}
		d := vocabulary.Distance(w, f, len(w))
		// A prefix of four or more letters counts as close.
		if len(w) >= 4 && (strings.HasPrefix(f, w) || strings.HasPrefix(w, f) && len(f) >= 4) {
			d = min(d, 1)
		}
		if d <= 1+len(w)/5 && d < len(w) {
			found = append(found, near{c, d})
		}
	}
	slices.SortStableFunc(found, func(a, b near) int { return cmp.Compare(a.d, b.d) })
	var out []string
	for _, n := range found[:min(maxSuggestions, len(found))] {
		out = append(out, n.name)
	}
	return out
}

func foldWord(s string) string {
	return strings.Map(func(r rune) rune {
		if r == '-' || r == '_' || r == ' ' || r == '.' {
			return -1
		}
		return r
	}, strings.ToLower(s))
}
