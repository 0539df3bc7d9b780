package web

import (
	"maps"
	"slices"

	"github.com/cityproof/cityproof/internal/register/words"
)

// ignored tells a reader that a parameter of the address had no effect.
type ignored struct {
	Text  words.Phrase
	Meant words.Link // to this page with the nearest known parameter in its place, if there is one
}

// Ignored returns a notice for each unknown parameter. Without it, a whole list would pass for the
// result of a mistyped filter.
func (v *visit) Ignored() (notices []ignored) {
	for _, p := range v.unknown {
		n := ignored{Text: v.Say("address.ignored", "name", words.Own(p.Name, ""))}
		if p.Nearest != "" {
			query := maps.Clone(v.query)
			query.Del("page")
			query[p.Nearest] = slices.Concat(query[p.Nearest], first(p.Values, maxValues))
			n.Meant = words.Link{Text: v.Say("address.meant", "name", words.Own(p.Nearest, "")), Href: v.Address(v.Tag(), v.path+v.format, query)}
		}
		notices = append(notices, n)
	}
	return notices
}
