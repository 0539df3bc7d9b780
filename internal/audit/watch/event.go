package watch

import (
	"time"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/news"
)

// Kind says what an event is about.
type Kind string

// The kinds of events.
const (
	State    Kind = "state"    // how things are, when watching begins
	Declared Kind = "declared" // something new
	Changed  Kind = "changed"  // a later revision in which no weakening was found
	Weakened Kind = "weakened" // a later revision that weakens what was said, or a promise that is contradicted, short or erased
	Overdue  Kind = "overdue"  // a commitment's date has passed; see Watcher.Tell
	Member   Kind = "member"   // the registry says something new of a member, or of its keys
	Root     Kind = "root"     // a new version of root.json, or its expiry
	Lag      Kind = "lag"      // a log fell silent, or lives again
	Away     Kind = "away"     // a city's node does not answer
	Back     Kind = "back"     // it answers again
	Trouble  Kind = "trouble"  // something could not be read, verified or counted
	Alarm    Kind = "alarm"    // an entry that breaks a rule, or too long a silence
	Evidence Kind = "evidence" // a proof of misbehaviour
)

// Kinds returns all kinds.
func Kinds() []Kind {
	return []Kind{State, Declared, Changed, Weakened, Overdue, Member, Root, Lag, Away, Back, Trouble, Alarm, Evidence}
}

// Grave reports whether the event needs a person's attention.
func (k Kind) Grave() bool { return k == Alarm || k == Evidence }

// Event is one thing that happened.
type Event struct {
	Time time.Time `json:"time"` // when it was seen here, in UTC
	City string    `json:"city"` // member id; empty for the whole alliance
	Kind Kind      `json:"kind"`
	// Text describes the event in plain words. It may contain untrusted text.
	Text string `json:"text"`

	// Of entries.
	Subject  string  `json:"subject,omitempty"`
	Title    string  `json:"title,omitempty"`
	Revision uint32  `json:"revision,omitempty"`
	Index    *uint64 `json:"index,omitempty"`
	// Erases names the record that loses a text by this notice.
	Erases string `json:"erases,omitempty"`
	// Changes of a later revision, or of a record that replaces another.
	Changes []changes.Change `json:"changes,omitempty"`
	// Texts has the SHA-256 of each body that the event may quote, in hexadecimal.
	Texts []string `json:"texts,omitempty"`

	// Size of a log, in a state.
	Size uint64 `json:"size,omitempty"`
	// Light of a log that fell silent or lives again, and of a state.
	Light logtime.Light `json:"light,omitempty"`
	// Loss is the period of a declared loss. Such an event passes every filter.
	Loss *root.Loss `json:"loss,omitempty"`
	// Crossing marks an event about a pilot that becomes an alliance. It passes every filter too.
	Crossing bool `json:"crossing,omitempty"`
	// Proof is the evidence itself.
	Proof []byte `json:"proof,omitempty"`

	// ID is 32 hexadecimal digits. All watchers give the same one to an entry, and to the proofs against a key.
	ID string `json:"id"`
	// CityName is that of the city or else of the alliance, and URL a page about the event. Either may be unknown.
	CityName string `json:"city_name,omitempty"`
	URL      string `json:"url,omitempty"`
	// Check is a command that leads to the evidence.
	Check string `json:"check,omitempty"`
	// Pilot is root.PilotNotice in a pilot. Text has it too, because mails and chats show only that.
	Pilot string `json:"pilot,omitempty"`

	name   string                // from which ID is made; empty for what may happen again
	bodies []*declarationv1.Body // in which Options.Words are looked for
	entry  changes.Entry         // that it tells of, or zero

	erased   news.Version // the revision of Erases
	audience audience
}

// audience says who gets an event. People get one message about an erasure, and programs an event for each of its entries.
type audience int

const (
	everybody audience = iota
	people
	programs
)

// Suits reports whether an event is for a channel that a program reads, or else for one that people read.
// Ask before storing the event, because its JSON does not say that.
func (e Event) Suits(isProgram bool) bool {
	if isProgram {
		return e.audience != people
	}
	return e.audience != programs
}

// mayWeaken reports whether the gravest of the event's changes is one that is not compared.
func (e Event) mayWeaken() bool {
	return len(e.Changes) > 0 && e.Changes[0].Effect == changes.NotCompared
}

// IsRoutine reports whether it is a declaration in which nothing is weakened or erased, as those of an import are.
func (e Event) IsRoutine() bool {
	return (e.Kind == Declared || e.Kind == Changed) && e.Erases == "" && !e.mayWeaken()
}

// IsUrgent implements notify.Item.
func (e Event) IsUrgent() bool { return e.Kind.Grave() }
