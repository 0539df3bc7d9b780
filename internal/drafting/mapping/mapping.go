package mapping

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/coordinates"
	"github.com/cityproof/cityproof/internal/register/table"
)

// Rows says what the rows of a table are.
type Rows string

// Each row is a system, a place of one system, a use of data, or a public service.
const (
	Systems  Rows = "systems"
	Places   Rows = "places"
	DataUses Rows = "data_uses"
	Services Rows = "services"
)

// AreRecords reports whether such rows are known to be a record each.
func (r Rows) AreRecords() bool { return r != "" && r != Places }

// Mixed is the order of a column that writes its dates in several ways. A date that fits both
// orders is then not understood.
const Mixed cell.Order = "mixed"

// Mapping says how a table is read, and what its columns mean. Guess completes what is empty.
type Mapping struct {
	// Table names the table, and so its card. Version is that of the card which this mapping may replace, or 0.
	Table   string
	Version uint64

	Rows Rows
	Type string // a term of the field Type, for the systems whose row does not say it
	// Name and Purpose are those of the system that a list of places becomes.
	Name, Purpose string
	// Systems names the rows of a table of data uses that are systems too.
	Systems []string

	Encoding string // of a text file that is not Unicode
	Sheet    string
	Header   int  // the header's line, from 1
	Hidden   bool // hidden rows, columns and sheets are used
	// Turned says that the table has a column for each record. It is nil if nobody has decided that.
	Turned *bool

	Dates       cell.Order // for the columns that have no order of their own
	Coordinates string     // for example EPSG:4326
	// Exchanged says that the two coordinates stand the other way round than their heads or their
	// notation say. It is nil if nobody has decided that.
	Exchanged *bool
	// LetterO is not in the file: Guess takes it from the language.
	LetterO coordinates.LetterO

	// Own lists the values of the column Accountable that are the city's own offices. The rows of
	// all others are marked as copied. It is nil if nobody has decided that.
	Own []string
	// OwnRows is an answer such as OwnAll, until Guess has made Own of it.
	OwnRows string
	// UnownedAreOthers says that a row without an owner is not the city's, as in OpenStreetMap.
	UnownedAreOthers bool

	// Columns are in order of preference: where several fill a field that has one value, the first
	// that says something counts. A column of the table that is not listed is unused.
	Columns []Column
	// Answers complete the published rows.
	Answers []Answer
	// RowAnswers and Uses have only what a person has said.
	RowAnswers map[RowQuestion]RowAnswer
	Uses       map[Use]bool
	// AsksPublic says that a later row may be public only after a yes of its own. The file has it as
	// "public: ask", in place of a plain yes, which is then unanswered when the file is read again.
	AsksPublic bool

	// IsCopy says that an observer reads the table, which is public already. It is not in the file.
	IsCopy bool
	// Doubts are not in the file. Guess finds them.
	Doubts []Doubt
}

// Column is the meaning of one column.
type Column struct {
	Head string
	To   Field
	// Label is the head under which its words are published, if that is not Head.
	Label string
	// Open says that another column fits the field as well, and that somebody must choose.
	Open bool
	// Sure says that a person vouches for the meaning, whatever the head says. See IsPartly.
	Sure bool
	// Unsure says that the meaning is a guess with a Doubt. The file has it as "sure: no".
	Unsure bool
	// Seen says that a person has accepted the guess with its doubt. It is not in the file.
	Seen bool
	// Undecided says that the column is Unused only because nobody has said what becomes of it.
	Undecided bool
	// Secrets says that its links may be published with their passwords and tokens.
	Secrets bool
	Unit    cell.Unit  // of a Retention that is a bare number
	Dates   cell.Order // of a date
	// Values has the term for each value of a field with Terms. An empty term means that the value
	// is not understood. A value that is not listed is looked up among the known words.
	Values map[string]string
	// Asked lists the Values for which somebody must give a term, or Unsaid.
	Asked []string
	// About and Why belong to a Note or a Text: the path that stays unsaid, and the reason.
	About, Why string
	// As is the field under whose question the words of a Text stand. They give it no code.
	As Field
}

// PublicHead returns the head under which the column's words are published.
func (c *Column) PublicHead() string { return cmp.Or(c.Label, c.Head) }

// Vouch notes that a person has checked the column's meaning.
func (c *Column) Vouch() { c.Sure, c.Unsure = true, false }

// IsShown reports whether a shipped mapping publishes the column because its register shows it.
func (c *Column) IsShown() bool { return c.To == Text && c.About != "" }

// Clone returns a deep copy. The copy of nil is an empty mapping.
func (m *Mapping) Clone() *Mapping {
	if m == nil {
		return &Mapping{}
	}
	out := *m
	out.Own, out.Systems = slices.Clone(m.Own), slices.Clone(m.Systems)
	out.Columns, out.Answers = slices.Clone(m.Columns), slices.Clone(m.Answers)
	for i := range out.Columns {
		out.Columns[i].Values = maps.Clone(m.Columns[i].Values)
	}
	out.Uses, out.RowAnswers = maps.Clone(m.Uses), nil
	for q, a := range m.RowAnswers {
		a.Values = maps.Clone(a.Values)
		out.AnswerRows(q, a)
	}
	return &out
}

// Column returns the column with that head, or nil.
func (m *Mapping) Column(head string) *Column {
	if i := slices.IndexFunc(m.Columns, func(c Column) bool { return c.Head == head }); i >= 0 {
		return &m.Columns[i]
	}
	return nil
}

// HeadOf returns the head in the table of the column whose words are published under a head.
func (m *Mapping) HeadOf(public string) string {
	if i := slices.IndexFunc(m.Columns, func(c Column) bool { return c.Label == public }); i >= 0 {
		return m.Columns[i].Head
	}
	return public
}

// Has reports whether a column fills one of the fields.
func (m *Mapping) Has(fields ...Field) bool { return m.first(fields...) != nil }

func (m *Mapping) first(fields ...Field) *Column {
	if i := slices.IndexFunc(m.Columns, func(c Column) bool { return slices.Contains(fields, c.To) }); i >= 0 {
		return &m.Columns[i]
	}
	return nil
}

// Setting is what a question is about. But for Choice, it is the key in the mapping's file.
type Setting string

// The settings that can be open.
const (
	Encoding    Setting = "encoding"
	Sheet       Setting = "sheet"
	Choice      Setting = "column" // which of several columns fills Field
	Dates       Setting = "dates"
	Unit        Setting = "unit"
	Coordinates Setting = "coordinates"
	Exchanged   Setting = "exchanged"
	Own         Setting = "own"
	Turned      Setting = "turned"
	Value       Setting = "values" // which term Question.Value stands for
)

// Unsaid answers that a value stands for no term.
const Unsaid = "unsaid"

// Question is a place where several readings fit. No draft is made until it is answered.
type Question struct {
	Setting Setting `json:"setting"`
	Column  string  `json:"column,omitempty"`
	Field   Field   `json:"field,omitempty"`
	Value   string  `json:"value,omitempty"` // a cell that shows the doubt
	// Readings are the answers that fit. Any EPSG code answers a question about Coordinates too,
	// which has no reading if we know no grid that fits.
	Readings []Reading `json:"readings"`
}

// ConcernsSites reports whether the question must be answered even if only a table's places are used.
func (q Question) ConcernsSites() bool {
	return q.Field == "" || q.Field.IsSite() || q.Field == Publish
}

// Reading is an answer to a question, with what the file then says.
type Reading struct {
	Value   string `json:"value"`
	Example string `json:"example,omitempty"`
}

// String says the doubt and all readings in one English sentence.
func (q Question) String() string {
	var readings []string
	for _, r := range q.Readings {
		text := r.Value
		if q.Setting == Choice || q.Setting == Sheet {
			text = fmt.Sprintf("%q", text)
		}
		if r.Example != "" {
			text += " (" + r.Example + ")"
		}
		readings = append(readings, text)
	}
	all := strings.Join(readings, " or ")
	switch {
	case q.Setting == Encoding:
		return table.NoEncodingText
	case q.Setting == Choice:
		return fmt.Sprintf("the column for %s could be %s", q.Field, all)
	case q.Setting == Dates:
		return fmt.Sprintf("in the column %q, the date %q could be %s", q.Column, q.Value, all)
	case q.Setting == Unit:
		return fmt.Sprintf("in the column %q, the number %q could be %s", q.Column, q.Value, all)
	case q.Setting == Exchanged:
		return fmt.Sprintf("latitude and longitude may be exchanged in %q: the answer could be %s", q.Column, all)
	case q.Setting == Coordinates && all == "":
		return fmt.Sprintf("the coordinates %q in %q are neither degrees nor of a grid that is usual in the workspace's country", q.Value, q.Column)
	case q.Setting == Coordinates:
		return fmt.Sprintf("the coordinates %q in %q could be %s, or in another grid, whose EPSG code the file's maker knows", q.Value, q.Column, all)
	case q.Setting == Own:
		return fmt.Sprintf("no owner in the column %q, such as %q, is the city by name: its own rows could be %s, unless the column means something else", q.Column, q.Value, all)
	case q.Setting == Turned:
		return fmt.Sprintf("the column %q holds what look like headers, so the table may have one system in each column: turned could be %s", q.Column, all)
	case q.Setting == Value && q.Field == Publish:
		return fmt.Sprintf("under %q, a row with %q could be public (%s) or private (%s)", q.Column, q.Value, Keep, LeaveOut)
	case q.Setting == Value:
		return fmt.Sprintf("in the column %q, %q is no known %s", q.Column, q.Value, q.Field)
	}
	return fmt.Sprintf("the file's %s could be %s", q.Setting, all)
}

// Answer settles a question with the Value of one of its readings.
func (m *Mapping) Answer(q Question, value string) {
	c := m.Column(q.Column)
	switch {
	case q.Setting == Encoding:
		m.Encoding = value
	case q.Setting == Sheet:
		m.Sheet = value
	case q.Setting == Coordinates:
		m.Coordinates = value
	case q.Setting == Exchanged:
		m.Exchanged = new(value == "yes")
	case q.Setting == Turned:
		m.Turned = new(value == "yes")
	case q.Setting == Own:
		m.Own, m.OwnRows = nil, value
	case q.Setting == Value && c != nil:
		c.Values[q.Value] = strings.TrimPrefix(value, Unsaid)
		c.Asked = slices.DeleteFunc(slices.Clone(c.Asked), func(text string) bool { return text == q.Value })
	case q.Setting == Dates && c != nil:
		c.Dates = cell.Order(value)
	case q.Setting == Unit && c != nil:
		c.Unit = cell.Unit(value)
	case q.Setting == Choice:
		if chosen := m.Column(value); chosen != nil {
			chosen.Open, chosen.Unsure = false, false
		}
	}
}
