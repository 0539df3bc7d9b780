package mapping

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/sensitive"
	"github.com/cityproof/cityproof/internal/register/table"
	"github.com/cityproof/cityproof/internal/register/words"
)

// RowQuestion is something that only a person knows about the rows of her table. Its value is its
// key in the mapping's file.
type RowQuestion string

// The questions. An import that nobody attends assumes a yes to each but Public.
const (
	Ours    RowQuestion = "ours"    // the rows are the city's
	Public  RowQuestion = "public"  // they may be published
	Have    RowQuestion = "have"    // the city has or plans them
	Devices RowQuestion = "devices" // each place is one device
)

// RowQuestions lists the questions about such rows, in the order in which they are asked.
func RowQuestions(rows Rows) []RowQuestion {
	if rows == Places {
		return []RowQuestion{Ours, Public, Have, Devices}
	}
	return []RowQuestion{Ours, Public, Have}
}

// Richer returns the meaning of a column that says more than yes or no to the question, or "".
func (q RowQuestion) Richer() Field {
	return map[RowQuestion]Field{Ours: Accountable, Devices: SiteUnits}[q]
}

// RowAnswer is a person's answer to a RowQuestion. A column that decides it keeps its own meaning,
// so one column can answer several questions, and the names of the rows can answer any.
type RowAnswer struct {
	Column string // empty if the answer is the same for all rows
	All    bool   // that answer
	// IsFile adds to a yes under Public that anybody could be given the whole file, and that it is the town's whole list.
	IsFile bool
	// Values has the answer for each ValueKey of the column. A row with another value is held back.
	Values map[string]bool
}

// AnswerRows keeps an answer.
func (m *Mapping) AnswerRows(q RowQuestion, a RowAnswer) {
	if m.RowAnswers == nil {
		m.RowAnswers = map[RowQuestion]RowAnswer{}
	}
	m.RowAnswers[q] = a
}

// Restricts reports whether a question has another answer than a yes for all rows.
func (m *Mapping) Restricts(q RowQuestion) bool {
	a, isAnswered := m.RowAnswers[q]
	return isAnswered && !a.All
}

// RuleColumn returns the header of the column that keeps rows private. After a plain no to all rows, that is "".
func (m *Mapping) RuleColumn() (header string, hasRule bool) {
	if m.Restricts(Public) {
		return m.RowAnswers[Public].Column, true
	}
	if i := slices.IndexFunc(m.Columns, func(c Column) bool { return c.To == Publish }); i >= 0 {
		return m.Columns[i].Head, true
	}
	return "", false
}

// IsDecided reports whether somebody has said which rows may be public. Any other mapping is a suggestion.
func (m *Mapping) IsDecided() bool {
	_, isAnswered := m.RowAnswers[Public]
	return isAnswered || m.AsksPublic
}

// LimitsRows reports whether somebody has decided that not every row is public by itself.
func (m *Mapping) LimitsRows() bool { return m.AsksPublic || m.Restricts(Public) }

// AnsweringColumn returns the column whose certain meaning answers a question, or nil.
func (m *Mapping) AnsweringColumn(q RowQuestion) *Column {
	fields := map[RowQuestion][]Field{Ours: {Accountable}, Public: {Publish}, Have: {Status}, Devices: {SiteUnits, Units}}[q]
	c := m.first(fields...)
	if c == nil || c.Open || c.Unsure || c.To == Status && (len(c.Values) == 0 || c.UnknownValues() != nil) {
		return nil
	}
	return c
}

// UnknownValues lists the Values that have no term.
func (c *Column) UnknownValues() (unknown []string) {
	for value, term := range c.Values {
		if term == "" {
			unknown = append(unknown, value)
		}
	}
	slices.Sort(unknown)
	return unknown
}

// OpenRowQuestions lists the questions that neither a person nor a certain column has answered.
// No guessed column answers whether rows may be public.
func (m *Mapping) OpenRowQuestions() []RowQuestion {
	return slices.DeleteFunc(RowQuestions(m.Rows), func(q RowQuestion) bool {
		_, isAnswered := m.RowAnswers[q]
		return isAnswered || q != Public && m.AnsweringColumn(q) != nil
	})
}

// ValueKey returns a cell as an answer names it: on one line, short, and without a secret. Cells
// that differ in more than their spaces have different keys.
func ValueKey(text string) string {
	const longest = 150
	text = spaced(text)
	key := canonical.Clip(norm.NFC.String(strings.Map(printable, sensitive.Mask(text))), longest)
	if key == text {
		return key
	}
	return strings.TrimSpace(fmt.Sprintf("%s #%.4x", key, sha256.Sum256([]byte(text))))
}

// MaxValues is how many different values a person can tick for one question.
const MaxValues = 1000

// Tally is a column with its different values, the most frequent first.
type Tally struct {
	Head   string
	Values []Counted
}

// Counted is a ValueKey with its number of rows. That of an empty cell is empty.
type Counted struct {
	Value string
	Rows  int
}

// TallyOf counts the values of a column. It has none if there are more than MaxValues.
func TallyOf(t *table.Table, col int) Tally {
	tally := Tally{Head: t.Columns[col].Head}
	cells := map[string]int{}
	for _, row := range t.Rows {
		cells[row.Cell(col)]++
		if len(cells) > MaxValues {
			return tally
		}
	}
	keys := map[string]int{}
	for text, n := range cells {
		keys[ValueKey(text)] += n
	}
	for key, n := range keys {
		tally.Values = append(tally.Values, Counted{key, n})
	}
	slices.SortFunc(tally.Values, func(a, b Counted) int { return cmp.Or(b.Rows-a.Rows, cmp.Compare(a.Value, b.Value)) })
	return tally
}

// Deciders lists the columns on which an answer can depend. Those with few values come first, and
// those that say the same in every row last. An empty column is among them, because it may mark a later row.
func Deciders(t *table.Table) (all []Tally) {
	for col := range t.Columns {
		tally := TallyOf(t, col)
		if tally.Values != nil {
			all = append(all, tally)
		}
	}
	rank := func(t Tally) int { return cmp.Or(len(t.Values)-1, MaxValues) }
	slices.SortStableFunc(all, func(a, b Tally) int { return rank(a) - rank(b) })
	return all
}

// Say gives the first values with their counts: "Y (468), N (416)".
func (t Tally) Say(l *words.Language) words.Phrase {
	const most, longest = 4, 40
	var parts []words.Phrase
	for _, c := range t.Values[:min(len(t.Values), most)] {
		c.Value = canonical.Clip(c.Value, longest)
		parts = append(parts, c.Say(l))
	}
	if len(t.Values) > most {
		parts = append(parts, l.Say("pages.more", "n", len(t.Values)-most))
	}
	return words.Join(", ", parts...)
}

// Say gives the value with its count.
func (c Counted) Say(l *words.Language) words.Phrase {
	value := words.Own(c.Value, "")
	if c.Value == "" {
		value = l.Say("rows.empty")
	}
	return words.Join(" ", value, words.Plain("("+l.Number(c.Rows)+")"))
}

// NewValues lists the values of an answer's column about which nobody has decided.
func (a RowAnswer) NewValues(t *table.Table) []Counted {
	if a.Column == "" || t.Column(a.Column) < 0 {
		return nil
	}
	return slices.DeleteFunc(TallyOf(t, t.Column(a.Column)).Values, func(c Counted) bool {
		_, isDecided := a.Values[c.Value]
		return isDecided
	})
}

// Use names the question whether a row's system uses a watched technology.
type Use struct{ Technology, Row string }

// AnswerUse keeps an answer.
func (m *Mapping) AnswerUse(u Use, yes bool) {
	if m.Uses == nil {
		m.Uses = map[Use]bool{}
	}
	m.Uses[u] = yes
}

// Decide settles a column that fills no field: it is published in its own words, or stays private.
func (m *Mapping) Decide(head string, isPublic bool) {
	decided := Column{Head: head, To: Unused}
	if isPublic {
		decided.To = Text
	}
	if c := m.Column(head); c != nil {
		*c = decided
		return
	}
	m.Columns = append(m.Columns, decided)
}
