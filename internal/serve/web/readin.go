package web

import (
	"cmp"
	"slices"

	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// otherLanguage is the dot of the template "read-in": a link to the same page in the language of its
// records. A browser offers to translate a page by the language of the whole, and not of its parts.
type otherLanguage struct{ Tag, Name, Href string }

// ReadIn returns that link if one city's records are written only in another of the site's languages,
// and else nil.
func (v *visit) ReadIn(records []*describe.Summary) *otherLanguage {
	written := ""
	for _, s := range records {
		tag := describe.WrittenIn(v.Language, s.Body)
		if written = cmp.Or(written, tag); s.City != records[0].City || tag != "" && tag != written {
			return nil
		}
	}
	if written == v.Tag() || !slices.Contains(words.Tags(), written) || v.framed {
		return nil
	}
	return &otherLanguage{written, v.LanguageName(written), v.HereIn(written)}
}

// ReadOneIn is ReadIn for one record.
func (v *visit) ReadOneIn(s *describe.Summary) *otherLanguage {
	return v.ReadIn([]*describe.Summary{s})
}
