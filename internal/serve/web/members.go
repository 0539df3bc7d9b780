package web

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/cases"
	"golang.org/x/text/collate"
	"golang.org/x/text/language"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
)

// loadMembers loads what every page needs: the members, and the organisations that its address names.
func (v *visit) loadMembers(ctx context.Context) error {
	cities, err := v.view.Cities(ctx)
	v.members = make(map[string]index.City, len(cities))
	for _, c := range cities {
		v.members[c.ID] = c
	}
	if err != nil {
		return err
	}
	return v.readOrganisations(ctx)
}

func (v *visit) loadTotals(ctx context.Context) (err error) {
	v.totals, err = v.view.Totals(ctx)
	return err
}

// nameOwner returns the member that has a name in the registry, or "".
func (v *visit) nameOwner(name string) string {
	if v.registered == nil {
		v.registered = map[string]string{}
		for id, c := range v.members {
			letters := lettersOf(c.Name)
			v.registered[letters] = max(id, v.registered[letters])
		}
	}
	return v.registered[lettersOf(name)]
}

// member is a member of the alliance as pages name it.
type member struct {
	index.City
	index.Totals
	Link    link
	OwnName words.Phrase // its name in its own language, if that differs
}

// cityName returns the name that a member gives itself, unless the registry has that name for another member.
// It falls back on the registry's name, and then on the words of the id.
func (v *visit) cityName(id string) words.Phrase {
	c := v.members[id]
	name := shorten(v.Own(c.Member.GetNames()), nameChars)
	if s := name.String(); s != "" && (s == c.Name || cmp.Or(v.nameOwner(s), id) == id) {
		return name
	}
	if cmp.Or(c.Name, id) == id {
		return NameFromID(id)
	}
	return shorten(words.Own(c.Name, ""), nameChars)
}

// NameFromID names a city that has published no name: gb-eastmere is Eastmere.
func NameFromID(id string) words.Phrase {
	if _, slug, ok := strings.Cut(id, "-"); ok {
		id = cases.Title(language.Und).String(slug)
	}
	return shorten(words.Own(id, ""), nameChars)
}

func (v *visit) member(id string) member {
	m := member{City: v.members[id], Totals: v.totals[id], Link: link{v.cityName(id), v.Link("/cities/" + id)}}
	for _, t := range m.Member.GetNames().GetTexts() {
		if slices.Index(m.Member.GetLanguages(), t.GetLang()) == 0 && !strings.Contains(t.GetValue(), m.Link.Text.String()) {
			m.OwnName = shorten(words.Own(t.GetValue(), t.GetLang()), nameChars)
		}
	}
	return m
}

// checkCities returns an error unless every id is a member's.
func (v *visit) checkCities(ids ...string) error {
	for _, id := range ids {
		if _, ok := v.members[id]; !ok {
			return v.notFound("pages.error.city", "city", shorten(words.Own(id, ""), nameChars))
		}
	}
	return nil
}

// allMembers returns the members in the alphabetical order of the reader's language. Numbers sort by
// their value, and 's-Hertogenbosch stands under S.
func (v *visit) allMembers() []member {
	var all []member
	for id := range v.members {
		all = append(all, v.member(id))
	}
	alphabet := collate.New(language.Make(v.Tag()), collate.Numeric)
	name := func(m member) string { return strings.TrimLeftFunc(m.Link.Text.String(), unicode.IsPunct) }
	slices.SortFunc(all, func(a, b member) int {
		return cmp.Or(alphabet.CompareString(name(a), name(b)), cmp.Compare(a.ID, b.ID))
	})
	return all
}

// Unread reports whether the index lacks some of the member's log. Then what looks like silence may not be.
func (m member) Unread() bool {
	return len(m.Checkpoint) == 0 || m.Behind || m.Incomplete || m.Missing > 0
}

// kind is what a member says that it is, unless the registry has admitted it as the secretariat.
func (m member) kind() declarationv1.MemberKind {
	if m.Secretariat {
		return declarationv1.MemberKind_MEMBER_KIND_SECRETARIAT
	}
	return m.Member.GetKind()
}

// governs reports whether a member is a government, as opposed to a secretariat or a newsroom. One that has not said counts as one.
func (m member) governs() bool { return isGovernment(m.kind()) }

func isGovernment(kind declarationv1.MemberKind) bool {
	return kind <= declarationv1.MemberKind_MEMBER_KIND_NATIONAL_GOVERNMENT
}

// lettersOf returns the letters and digits of a name in lower case, so that spaces and punctuation don't make it another.
func lettersOf(name string) string {
	return strings.Join(strings.FieldsFunc(strings.ToLower(name), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }), "")
}
