package describe

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"strings"
	"time"
	"unicode"

	"golang.org/x/text/cases"
	"golang.org/x/text/collate"
	"golang.org/x/text/language"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
)

// LoadMembers reads the members from the View. Nobody can be named before that.
func (rd *Reader) LoadMembers(ctx context.Context) (err error) {
	rd.Members, err = rd.View.CitiesByID(ctx)
	return err
}

// LoadTotals counts the members' records. Until then, the Totals of a Member are zero.
func (rd *Reader) LoadTotals(ctx context.Context) (err error) {
	rd.totals, err = rd.View.Totals(ctx)
	return err
}

// nameOwner returns the member that has a name in the registry, or "".
func (rd *Reader) nameOwner(name string) string {
	if rd.registered == nil {
		rd.registered = map[string]string{}
		for id, c := range rd.Members {
			letters := lettersOf(c.Name)
			rd.registered[letters] = max(id, rd.registered[letters])
		}
	}
	return rd.registered[lettersOf(name)]
}

// isNameOfOther reports whether the registry has a name for another member than the one with an id.
func (rd *Reader) isNameOfOther(id, name string) bool { return cmp.Or(rd.nameOwner(name), id) != id }

// Member is a member of the alliance as pages name it.
type Member struct {
	index.City
	index.Totals
	Link    words.Link
	OwnName words.Phrase // its name in its own language, if that differs
	HeldBy  words.Phrase // says who held the keys of its forked log, unless only the member did
	Staged  bool         // the demo has forked its log
}

// CityName returns a member's name. If that is in a script that the reader's language does not use,
// it returns the registry's name, or else the words of the id.
func (rd *Reader) CityName(id string) words.Phrase {
	name := rd.givenName(id)
	if isReadable(rd.Language, name.String()) {
		return name
	}
	if registered := rd.Members[id].Name; registered != "" && registered != id && isReadable(rd.Language, registered) {
		return words.Shorten(words.Own(registered, ""), words.NameChars)
	}
	if fromID := NameFromID(id); strings.ContainsFunc(fromID.String(), isLatin) { // An id may be only a number.
		return fromID
	}
	return name
}

// givenName returns the name that a member gives itself, unless the registry has that name for another member.
// It falls back on the registry's name, and then on the words of the id.
func (rd *Reader) givenName(id string) words.Phrase {
	c := rd.Members[id]
	name := words.Shorten(rd.Own(c.Member.GetNames()), words.NameChars)
	if s := name.String(); s != "" && (s == c.Name || !rd.isNameOfOther(id, s)) {
		return name
	}
	if cmp.Or(c.Name, id) == id {
		return NameFromID(id)
	}
	return words.Shorten(words.Own(c.Name, ""), words.NameChars)
}

// NameFromID names a city that has published no name: gb-eastmere is Eastmere.
func NameFromID(id string) words.Phrase {
	if _, slug, ok := strings.Cut(id, "-"); ok {
		id = cases.Title(language.Und).String(slug)
	}
	return words.Shorten(words.Own(id, ""), words.NameChars)
}

// Member returns the member with an id. An unknown one has only a Link.
func (rd *Reader) Member(id string) Member {
	m := Member{City: rd.Members[id], Totals: rd.totals[id], Link: words.Link{Text: rd.CityName(id), Href: rd.Link("/cities/" + id)}}
	if given := rd.givenName(id); given.String() != m.Link.Text.String() {
		m.OwnName = given
	}
	for _, t := range m.Member.GetNames().GetTexts() {
		if slices.Index(m.Member.GetLanguages(), t.GetLang()) == 0 && !strings.Contains(t.GetValue(), m.Link.Text.String()) {
			m.OwnName = words.Shorten(words.Own(t.GetValue(), t.GetLang()), words.NameChars)
		}
	}
	if m.InDoubt || m.DoubtedLater {
		m.HeldBy, m.Staged = heldBy(rd, id), id == rd.Register.StagedFork
	}
	return m
}

// heldBy names who held the keys of the fork that the reader's day shows, or is nil.
func heldBy(rd *Reader, id string) words.Phrase {
	if rd.Register.Roster == nil {
		return nil
	}
	day := rd.Day
	if day >= rd.Today { // Today includes what no anchor has dated yet.
		day = ""
	}
	var names []words.Phrase
	for _, operator := range rd.Register.Roster().ForkOperatorsOn(id, day) {
		names = append(names, rd.CityName(operator))
	}
	return finding.HeldBy(rd.Language, names)
}

// AllMembers returns the members in the order of their short names in the reader's language. Numbers
// sort by their value, and 's-Hertogenbosch stands under S.
func AllMembers(rd *Reader) []Member { return SomeMembers(rd, func(string) bool { return true }) }

// SomeMembers returns those of AllMembers for whose ids keep holds.
func SomeMembers(rd *Reader, keep func(id string) bool) []Member {
	var all []Member
	for id := range rd.Members {
		if keep(id) {
			all = append(all, rd.Member(id))
		}
	}
	if len(all) < 2 { // A collator is costly to make.
		return all
	}
	alphabet := collate.New(language.Make(rd.Tag()), collate.Numeric)
	var buffer collate.Buffer
	order := make(map[string][]byte, len(all))
	for _, m := range all {
		order[m.ID] = alphabet.KeyFromString(&buffer, strings.TrimLeftFunc(rd.shorten(m.ID, m.Link.Text).String(), unicode.IsPunct))
	}
	slices.SortFunc(all, func(a, b Member) int {
		return cmp.Or(bytes.Compare(order[a.ID], order[b.ID]), cmp.Compare(a.ID, b.ID))
	})
	return all
}

// Unread reports whether the index lacks some of the member's log. Then what looks like silence may not be.
func (m Member) Unread() bool {
	return len(m.Checkpoint) == 0 || m.Behind || m.Incomplete || m.Missing > 0
}

// Kind is what a member says that it is, unless the registry has admitted it as the secretariat. A silent partner is no city.
func (m Member) Kind() declarationv1.MemberKind {
	if m.Secretariat {
		return declarationv1.MemberKind_MEMBER_KIND_SECRETARIAT
	}
	if m.Partner {
		return cmp.Or(m.Member.GetKind(), declarationv1.MemberKind_MEMBER_KIND_INSTITUTION)
	}
	return m.Member.GetKind()
}

// Governs reports whether a member is a government, as opposed to a secretariat or a newsroom. One that has not said counts as one.
func (m Member) Governs() bool { return IsGovernment(m.Kind()) }

// IsGovernment reports whether a kind of member is a government, or is not given.
func IsGovernment(kind declarationv1.MemberKind) bool {
	return kind <= declarationv1.MemberKind_MEMBER_KIND_NATIONAL_GOVERNMENT
}

// lettersOf returns the letters and digits of a name in lower case, so that spaces and punctuation don't make it another.
func lettersOf(name string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return unicode.ToLower(r)
		}
		return -1
	}, name)
}

// LogState says in a few words what this node knows of a member's log.
func LogState(rd *Reader, m Member) words.Phrase {
	switch {
	case m.InDoubt:
		return rd.Say("pages.log.forked")
	case m.Left:
		return rd.Say("pages.log.left")
	case m.Void > 0:
		return rd.Say("pages.log.void")
	case m.Unread():
		return rd.Say("pages.log.behind")
	case rd.Pilot():
		return rd.Say("pilot.log")
	case m.Witnessed:
		return rd.Say("pages.log.witnessed")
	case rd.Register.Policy != nil:
		return rd.Say("pages.log.outside")
	}
	return rd.Say("pages.log.alone")
}

// Departure says that a member has left, with the reason that was signed. It is nil for any other.
func Departure(rd *Reader, id string) words.Phrase {
	if !rd.Members[id].Left {
		return nil
	}
	text := words.Join(" ", rd.Say("pages.left", "city", rd.CityName(id)), rd.Say("pages.left.on", "date", rd.Date(rd.Members[id].LeftOn)))
	if rd.Register.Roster == nil {
		return text
	}
	m := rd.Register.Roster().Member(id)
	if m == nil || m.Act.GetReason() == "" || rd.AsOf != "" && m.Act.GetDeclaredAt()[:len(time.DateOnly)] > rd.AsOf {
		return text
	}
	whose, ok := map[act.Kind]string{act.Leave: "pages.left.own", act.Remove: "pages.left.removed"}[m.Act.GetKind()]
	if !ok {
		return text
	}
	return words.Join(" ", text, rd.Say(whose, "reason", words.Own(m.Act.GetReason(), "")))
}
