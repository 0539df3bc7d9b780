package describe

import (
	"cmp"
	"context"
	"crypto/sha256"
	"strings"
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/tlog/policy"
)

// Register is an index, and what is known besides of those who keep its logs.
type Register struct {
	Index *index.Index
	// City is the member that shows the register. In an alliance it may be empty.
	City string
	// Root returns the alliance's newest founding file. It is nil for a lone city.
	Root func() *root.Root
	// Policy names the outside witnesses of a lone city. It may be nil.
	Policy *policy.Policy
	// Losses are those that a lone city has declared.
	Losses []root.Loss
	// Served says that a lone city has served desks.
	Served bool
	// Privacy is the address of the site's privacy statement, or empty.
	Privacy string
	// Roster returns the alliance's members with their keys. It may be nil.
	Roster func() *roster.Roster
	// Fork returns a proof that the log with an origin signed two histories, or nil. It may be nil.
	Fork func(origin string) *evidence.Finding
	// Mirrors reports whether the server at Base has an attachment in its copy of a log. It may be nil.
	Mirrors func(origin string, attachment [sha256.Size]byte) bool
	Now     func() time.Time

	Base     string // the path with which every link begins
	Archived bool   // the links are for a static copy, which has no server
	IsTrial  bool   // the records are only tried out, so there is no log and no receipt

	StagedFork string // the member whose log the demo forks, or empty
}

// Read calls f with a reader of the register on a day, or today if day is empty.
func (reg Register) Read(ctx context.Context, lang, day string, f func(*Reader) error) error {
	return reg.Index.Read(ctx, day, func(view *index.View) error {
		rd := &Reader{Language: words.In(lang), Register: reg, View: view, Day: view.Day, Today: reg.Now().UTC().Format(time.DateOnly)}
		if err := rd.LoadMembers(ctx); err != nil {
			return err
		}
		return f(rd)
	})
}

// Reader is the register in one language, as it stood on one day. It is not safe for concurrent use.
type Reader struct {
	*words.Language
	Register
	Day, Today string // Day is the one that is shown
	AsOf       string // the day that every link keeps; empty: today

	View       *index.View           // valid only during the index's Read
	Members    map[string]index.City // by id; see LoadMembers
	Group      Group
	Registers  []index.Register // those that members copy, if the caller has loaded them
	CopiesOnly bool             // there is one log, and all its systems are copied from others

	unsigned   bool                          // it is a preview, which must leave nothing out
	totals     map[string]index.Totals       // see LoadTotals
	registered map[string]string             // members' ids by the letters of their names; see nameOwner
	short      *shortNames                   // see shortNames
	lookedUp   map[string]index.Organisation // by the id or name that was asked for; see LookUp
}

// In returns the same reader in another language.
func (rd *Reader) In(l *words.Language) *Reader {
	other := *rd
	other.Language = l
	return &other
}

// LinkingTo returns the same reader with links that lead to another day, or to today for "".
func (rd *Reader) LinkingTo(day string) *Reader {
	other := *rd
	other.AsOf = day
	return &other
}

// Observatory reports whether the site is that of an observer outside any alliance. A log
// that only copies is one in effect, whatever it calls itself.
func (rd *Reader) Observatory() bool {
	return rd.CopiesOnly || rd.Lone() && rd.Members[rd.Register.City].Member.GetKind() == declarationv1.MemberKind_MEMBER_KIND_OBSERVER
}

// Lone reports whether the site belongs to no alliance.
func (rd *Reader) Lone() bool { return rd.Register.Root == nil }

// Outside returns the names of a lone city's outside witnesses, or "".
func (rd *Reader) Outside() string {
	var names []string
	if p := rd.Register.Policy; p != nil {
		for _, key := range p.Keys() {
			names = append(names, key.Key().Name)
		}
	}
	return strings.Join(names, ", ")
}

// Fingerprint returns the fingerprint of the alliance's founding file, or "" for a lone city.
func (rd *Reader) Fingerprint() string {
	if rd.Lone() {
		return ""
	}
	return rd.Register.Root().ID.String()
}

// SiteName returns the name of the alliance or of the lone city.
func (rd *Reader) SiteName() words.Phrase {
	if rd.Lone() {
		return rd.CityName(cmp.Or(rd.Register.City, "Cityproof"))
	}
	return words.Own(rd.Register.Root().Terms.Name, "")
}

// Pilot reports whether one operator runs the whole alliance, so that nobody independent witnesses it.
// That lasts until the new witnesses have signed the registry with the crossing.
func (rd *Reader) Pilot() bool {
	return !rd.Lone() && (rd.Register.Root().IsPilot() || rd.Register.Roster != nil && rd.Register.Roster().Root().IsPilot())
}

// GrownNotice says until when the alliance was a pilot, or is nil if it never was one.
func (rd *Reader) GrownNotice() words.Phrase {
	if rd.Lone() || rd.Pilot() || !rd.Register.Root().IsGrown() {
		return nil
	}
	return rd.Say("verdict.grown", "time", rd.Date(rd.Register.Root().Sealed().Format(time.DateOnly)))
}

// WasPilotAt reports whether a time in a grown alliance's log is only the word of the pilot's operator.
func (rd *Reader) WasPilotAt(t time.Time) bool {
	return rd.GrownNotice() != nil && !t.After(rd.Register.Root().Sealed())
}

// StartOfDay returns the start of the day that is shown.
func StartOfDay(rd *Reader) time.Time {
	t, _ := time.Parse(time.DateOnly, rd.Day)
	return t
}

// HasPassed reports whether a day, month or year ended before the day that is shown.
func HasPassed(rd *Reader, date string) bool {
	return date != "" && date < rd.Day[:min(len(date), len(rd.Day))]
}

// Losses returns the periods that restores have taken from the register.
func (rd *Reader) Losses() []root.Loss {
	if !rd.Lone() && rd.Register.Roster != nil {
		return root.Losses(rd.Register.Roster().Roots())
	}
	return rd.Register.Losses
}
