package review

import (
	"slices"

	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Kind says where a front end shows a note.
type Kind string

// The kinds of notes.
const (
	Secret    Kind = "secret"    // a password or a token, which is signed only if a person allows it
	Sensitive Kind = "sensitive" // something else that is seldom meant to be public
	Doubt     Kind = "doubt"     // two statements of the city that may not both be true
	Remark    Kind = "remark"    // what may be a slip of the pen
	Promise   Kind = "promise"   // a commitment that the draft may break; no rule can tell whether it does
	Lower     Kind = "lower"     // a number in a report that is lower than the log's; see connect.CompareReports
)

// FieldEffective is the Field of a note about the day from which a draft holds.
const FieldEffective = "effective"

// Note is one thing to read before signing.
type Note struct {
	Kind  Kind
	Draft *draft.Draft
	// Other is the subject of the published record that has Field, or of a Promise. It is empty if the draft has Field.
	Other string
	// Field is a path such as "deployment.summary". It may be empty.
	Field string
	// Message is the id of a message. Args are its arguments as words.Language.Say takes them, but a
	// value may be a Wording. A note without a Message has all its words in one Wording.
	Message string
	Args    []any
}

// Wording is an argument that depends on the reader's language.
type Wording = func(*words.Language) words.Phrase

// Say words the note.
func (n Note) Say(l *words.Language) words.Phrase {
	args := slices.Clone(n.Args)
	for i, arg := range args {
		if say, ok := arg.(Wording); ok {
			args[i] = say(l)
		}
	}

	if n.Message == "" {
		return args[0].(words.Phrase)
	}
	return l.Say(n.Message, args...)
}

func quote(text words.Phrase) Wording {
	return func(l *words.Language) words.Phrase { return l.Quote(text) }
}

var listIndex = lazy.Regexp(`\[[^]]*\]`)

// SayWhere names the column with a head, or without one the field at a path such as "deployment.parties[1].name".
func SayWhere(l *words.Language, head, path string) words.Phrase {
	if head != "" {
		return words.Own(head, "")
	}
	return changes.Change{Field: listIndex.ReplaceAllString(path, "")}.Label(l)
}
