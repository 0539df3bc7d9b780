package tables

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"maps"
	"net/url"
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file has the one list of what an officer is asked about a table, and takes her answers. The
// desk shows the whole list on one page. A terminal asks those that are open, one after the other.

// Topic says what a question is about. The list has the topics in this order.
type Topic int

// The topics.
const (
	Which        Topic = iota // which of the town's tables the file is
	Reading                   // what the file does not settle, and whether to use what it hides
	Settings                  // how the file was read
	KindOfRows                // systems, data uses or places
	Naming                    // the column that names a row or a place
	Describing                // the type of the systems, and a list's name and purpose
	Owners                    // whose the rows are, by their own cells
	Terms                     // what the words of a column stand for
	Rows                      // see mapping.RowQuestion
	Columns                   // what becomes of each
	Technologies              // whether a row uses one that it names
)

// Kind says which answers a question takes.
type Kind string

// The kinds. Checkbox takes any number of its choices, and Tick its one choice or none. Hidden is not
// shown, and only carries an answer along.
const (
	Menu     Kind = "menu"
	Radio    Kind = "radio"
	Checkbox Kind = "checkbox"
	Tick     Kind = "tick"
	Text     Kind = "text"
	Number   Kind = "number"
	Hidden   Kind = "hidden"
)

// Question is something that an officer can say about her table.
type Question struct {
	// ID names it in Answer, and in the desk's form.
	ID          string
	Topic       Topic
	Kind        Kind
	Label, Hint words.Phrase
	Choices     []Choice
	Value       string // the present answer, if it is typed or about a column
	// Needed says that the desk makes no drafts until it is answered.
	Needed bool
	// IsOpen says that nobody has answered it, and that the plan has a use for the answer.
	IsOpen bool

	// Ambiguity is set if two readings of the file fit. No way in makes drafts until it is answered.
	Ambiguity *mapping.Question
	Column    *Column // set for the topics Terms and Columns
	Rule      *Rule   // set if the answer can depend on a column
	// Parts ask for the details of a column, or about each choice on its own.
	Parts []*Question

	take func(e *edit, values []string) error
}

// Choice is an answer that a question offers.
type Choice struct {
	Value       string
	Label, Hint words.Phrase
	Chosen      bool
	IsNew       bool // it is a value of a column about which nobody has decided
	// Group belongs to the meanings of a column.
	Group words.Phrase
	// IsPrivate says that a meaning publishes nothing, or that only its own tick chooses a value of a rule.
	IsPrivate bool
}

// asker makes the list of questions.
type asker struct {
	*Sheet
	l    *words.Language
	m    *mapping.Mapping // the sheet's, which it does not change
	plan *Plan
	all  []*Question
}

// Questions lists all that the officer can say about the sheet. plan is nil as long as the sheet
// gives none, and only what keeps it from that is open then. The questions about technologies come
// with the plan's Drafts.
func (s *Sheet) Questions(l *words.Language, plan *Plan) []*Question {
	a := &asker{Sheet: s, l: l, m: s.In.Mapping, plan: plan}
	a.askTable()
	a.askAmbiguities()
	if s.HasColumns() {
		a.askHidden()
		a.askSettings()
		a.askKindOfRows()
		a.askNaming()
		a.askType()
		a.askNameAndPurpose()
		a.askOrganisation()
		a.askOwners()
		a.askTerms()
		a.askAboutRows()
		a.askAboutColumns()
		a.askTechnologies()
	}
	s.asked, a.plan = nil, nil // The answers need no plan, and a large table's should not stay in memory.
	for _, q := range a.all {
		s.asked = append(append(s.asked, q), q.Parts...)
	}
	return a.all
}

// answerable returns the last Questions with their parts, unless an answer has outdated those.
func (s *Sheet) answerable() []*Question {
	if s.asked == nil {
		s.Questions(words.English(), nil)
	}
	return s.asked
}

func (a *asker) add(topic Topic, q *Question) *Question {
	q.Topic = topic
	for _, part := range q.Parts {
		part.Topic = topic
	}
	a.all = append(a.all, q)
	return q
}

// isFirstTime reports whether there is a plan, and it continues no published record.
func (a *asker) isFirstTime() bool { return a.plan != nil && a.plan.Known == 0 }

func (a *asker) quote(text string) words.Phrase { return a.l.Quote(words.Own(text, "")) }

// AwaitsAnswer reports whether it is still open how the file is read, or whose its rows are. A plan
// would then be of no use to a person.
func (s *Sheet) AwaitsAnswer() bool {
	if len(s.In.Questions) > 0 {
		return true
	}
	return s.HasColumns() && (s.Options.Only == "" && !s.takesAll && len(s.Organisations()) > 1 || s.lacksOwners(s.Owners()))
}

// edit collects what some answers change.
type edit struct {
	m       *mapping.Mapping // a copy of the sheet's
	answers url.Values
	rereads bool              // the file must be read again
	labels  map[string]string // the public headings by head, which outlast another reading
}

// Answer takes the answer to one of the last Questions. A value that the question does not offer
// changes nothing.
func (s *Sheet) Answer(id string, values ...string) error {
	if !slices.ContainsFunc(s.answerable(), func(q *Question) bool { return q.ID == id }) {
		return fmt.Errorf("the table has no question %q", id)
	}
	return s.AnswerAll(url.Values{id: values})
}

// AnswerAll takes answers that were given together, by their ids. It passes over an id that is not
// among the last Questions. Nothing else lets a front end change the mapping.
func (s *Sheet) AnswerAll(answers url.Values) error {
	before, asked := s.MappingText(), s.answerable()
	s.asked = nil
	if name, isOther := s.pickedIn(answers); isOther { // Her other answers were about the other table.
		return s.pick(name)
	}

	e := &edit{m: s.In.Mapping.Clone(), answers: answers, labels: map[string]string{}}
	// The answers about rows come last, because they may give their column a meaning.
	for _, isAboutRows := range []bool{false, true} {
		for _, q := range asked {
			values, isGiven := answers[q.ID]
			if !isGiven || (q.Topic == Rows) != isAboutRows {
				continue
			}
			if err := q.take(e, values); err != nil {
				return err
			}
		}
	}
	if err := s.apply(e); err != nil {
		return err
	}
	s.IsAnswered = s.IsAnswered || !bytes.Equal(before, s.MappingText())
	return nil
}

// apply makes an edited mapping the sheet's, and finds what is left to ask.
func (s *Sheet) apply(e *edit) (err error) {
	was := s.In.Mapping
	switch {
	case !s.HasColumns() && s.isForCommand:
		return s.openAs(e.m)
	case !s.HasColumns():
		return s.Read(e.m)
	case e.rereads:
		s.dropEditsUnlessFor(e.m.Rows)
		err = s.Read(e.m)
		if !s.isPicked && e.m.Rows == was.Rows && (e.m.Sheet != was.Sheet || e.m.Header != was.Header) {
			s.identity = identity{cards: s.cards} // It may be another table now.
		}
	default:
		s.OwnersSaid = s.OwnersSaid && e.m.Own != nil
		s.Guess(e.m)
	}
	for head, label := range e.labels {
		if c := s.In.Mapping.Column(head); c != nil && c.To == mapping.Text {
			c.Label = label
		}
	}
	return err
}

// dropEditsUnlessFor prepares for another kind of rows. A head means something else for a place than
// for a system, so only the meanings that she has just changed count then. What she keeps private stays so.
func (s *Sheet) dropEditsUnlessFor(rows mapping.Rows) {
	if rows == s.In.Mapping.Rows {
		return
	}
	maps.DeleteFunc(s.Edits, func(head string, f mapping.Field) bool {
		shown := s.In.Mapping.Column(head)
		return f != mapping.Unused && (shown == nil || shown.To == f || !f.Suits(rows))
	})
}

// one adapts a function that takes a single value, and can't fail.
func one(take func(e *edit, value string)) func(*edit, []string) error {
	return func(e *edit, values []string) error {
		take(e, first(values))
		return nil
	}
}

func first(values []string) string {
	if len(values) == 0 {
		return ""
	}
	return values[0]
}

// idOf makes an id of texts that may hold any character, such as heads.
func idOf(name string) string {
	sum := sha256.Sum256([]byte(name))
	return fmt.Sprintf("q%x", sum[:5])
}
