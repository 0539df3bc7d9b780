package describe

import (
	"cmp"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/spelling"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Office names the body that answers for a member's own record. It returns nil if that is the
// member itself, and for a copy, whose owner a list names anyway.
func Office(s *Summary) words.Phrase {
	office := accountableOf(s.Body)
	if office == "" || s.Copied {
		return nil
	}

	ownNames := []string{s.Member.Name, NameFromID(s.City).String()}
	for _, name := range s.Member.Member.GetNames().GetTexts() {
		ownNames = append(ownNames, name.GetValue())
	}
	key := nameKey(office)
	if slices.ContainsFunc(ownNames, func(name string) bool { return name == office || nameKey(name) == key }) {
		return nil
	}
	return words.Shorten(words.Own(office, ""), words.NameChars)
}

// accountableOf returns the name of the body that answers for a record, or "".
func accountableOf(b *declarationv1.Body) string {
	return cmp.Or(changes.Organisation(b), b.GetService().GetCompetentBody().GetName())
}

// nameKey is the same for the names by which a city calls itself: "Leeds", "City of Leeds" and
// "Leeds City Council".
func nameKey(name string) string {
	name = strings.TrimPrefix(strings.ToLower(name), "the ")
	for _, title := range index.CityTitles() {
		name = strings.TrimPrefix(name, strings.ToLower(title))
	}
	for _, title := range []string{" council", " city", " town", " borough"} {
		name = strings.TrimSuffix(name, title)
	}
	return spelling.Keys(name)[0]
}
