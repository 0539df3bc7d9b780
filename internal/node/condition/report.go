package condition

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// maxText bounds a condition's text, in characters. It may quote what a peer has answered.
const maxText = 3000

// Source says what holds now. It is called every few seconds, so it must not wait for the network.
type Source func(*Report)

// Report collects what the sources say at one look.
type Report struct {
	// Found and Notes hold what Add and Note were given. A source does not write them itself.
	Found []Condition
	Notes []string

	unknown   []key // an empty subject stands for all
	standings []Standing
}

// Condition is something that a person must mend.
type Condition struct {
	Name Name `json:"name"`
	// Subject is what it is about, such as a town or a host. It is empty for the node as a whole.
	Subject string `json:"subject,omitempty"`
	// Stage is how far it has come. The operator is told of each new one.
	Stage string `json:"stage,omitempty"`
	// Text says in full sentences what is wrong, and the next step. A command stands on a line of its own,
	// after two spaces. Subjects with the same text are named together. A new text is no new condition.
	Text  string    `json:"text"`
	Since time.Time `json:"since"`
}

type key struct {
	name    Name
	subject string
}

func (c Condition) key() key { return key{c.Name, c.Subject} }

// Add says that a condition holds.
func (r *Report) Add(name Name, subject, text string) { r.AddAt(name, subject, "", text) }

// AddAt is Add for a condition that has stages.
func (r *Report) AddAt(name Name, subject, stage, text string) {
	r.Found = append(r.Found, Condition{Name: name, Subject: subject, Stage: stage, Text: fmt.Sprintf("%.*s", maxText, strings.TrimSpace(text))})
}

// Unknown says that the source can't tell yet, as after a start and before its first try. Conditions
// of that name which were told then do not end.
func (r *Report) Unknown(name Name) { r.UnknownOf(name, "") }

// UnknownOf is Unknown for one subject.
func (r *Report) UnknownOf(name Name, subject string) {
	r.unknown = append(r.unknown, key{name, subject})
}

func (r *Report) isUnknown(k key) bool {
	return slices.Contains(r.unknown, k) || slices.Contains(r.unknown, key{name: k.name})
}

// Note adds a sentence about something that was looked at and is well.
func (r *Report) Note(sentence string) { r.Notes = append(r.Notes, sentence) }

func ask(sources []Source) *Report {
	r := &Report{}
	for _, source := range sources {
		source(r)
	}
	return r
}

// Time formats a moment for a text.
func Time(t time.Time) string { return t.UTC().Format("2006-01-02 15:04 UTC") }
