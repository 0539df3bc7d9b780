package condition

import "time"

// Source says what holds now. It is called every few seconds, so it must not wait for the network.
type Source func(*Report)

// Report collects what the sources say at one look.
type Report struct {
	found   []Condition
	unknown []Name
	notes   []string
}

// Condition is something that a person must mend.
type Condition struct {
	Name Name `json:"name"`
	// Subject is what it is about, such as a town or a host. It is empty for the node as a whole.
	Subject string `json:"subject,omitempty"`
	// Text says in full sentences what is wrong, and the next step. A new text is no new condition.
	Text  string    `json:"text"`
	Since time.Time `json:"since"`
}

// Add says that a condition holds.
func (r *Report) Add(name Name, subject, text string) {
	r.found = append(r.found, Condition{Name: name, Subject: subject, Text: text})
}

// Unknown says that the source can't tell yet, as after a start and before its first try. Conditions
// of that name which were told then do not end.
func (r *Report) Unknown(name Name) { r.unknown = append(r.unknown, name) }

// Note adds a sentence about something that was looked at and is well.
func (r *Report) Note(sentence string) { r.notes = append(r.notes, sentence) }

// Time formats a moment for a text.
func Time(t time.Time) string { return t.UTC().Format("2006-01-02 15:04 UTC") }
