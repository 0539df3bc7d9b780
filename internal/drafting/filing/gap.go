package filing

import (
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/register/words"
)

// Reason says what is wrong with an item. The message "filing.gap.REASON" has it in words.
type Reason string

// The reasons.
const (
	Missing    Reason = "missing"    // it was not said
	Partial    Reason = "partial"    // something was said, but not all that the item needs
	Withheld   Reason = "withheld"   // the city knows it and does not show it
	Unfit      Reason = "unfit"      // a value has no counterpart in the filing, and is left out
	Several    Reason = "several"    // the item takes one value, and the records give several
	TooLong    Reason = "too_long"   // it is written, although the filing takes fewer characters
	Foreign    Reason = "foreign"    // it is written, although it is not in the filing's language
	Unwritable Reason = "unwritable" // the file's encoding lacks a character, which becomes "?"
	NoRows     Reason = "no_rows"    // the record lists none of the entries that would be its rows
	Undecided  Reason = "undecided"  // the record is left out, but does not say what would decide that
	Replaces   Reason = "replaces"   // sent under this id, the row replaces a record that may have more
)

// Gap is an item that is not as the filing wants it, in one or more rows of a record.
type Gap struct {
	// Record is nil for an item of the head.
	Record *Record
	// Item is nil if the gap is about all rows of the record.
	Item   *Item
	Reason Reason
	// Rows is the number of rows that have this gap.
	Rows int
	// Value is the first value at fault, if the reason is about one.
	Value string
	// Fields are what to ask for, at most MaxFields. It is empty if no question can close the gap.
	Fields []Field
}

// MaxFields is how many fields a gap names. A long list of sites is mended in its table.
const MaxFields = 30

// Field is a field of a record.
type Field struct {
	Record *Record
	// Path starts at the body, and may lead through entries that do not exist yet:
	// "data_use.parties[role=data_controller].department".
	Path string
}

// Problem says what is wrong, without naming the record.
func (g *Gap) Problem(l *words.Language) words.Phrase {
	var limit int
	if g.Item != nil {
		limit = g.Item.limit()
	}
	message := "filing.gap." + string(g.Reason)
	if g.Reason == Missing && g.Item.isByHand() {
		message = "filing.gap.by_hand"
	}
	problem := l.Say(message, "value", l.Quote(words.Own(g.Value, "")), "limit", limit)
	if g.Rows > 1 {
		problem = l.Say("filing.gap.rows", "problem", problem, "count", g.Rows)
	}
	if g.Item == nil {
		return problem
	}
	return l.Say("pages.pair", "name", words.Own(g.Item.LabelIn(l.Tag()), ""), "value", problem)
}

// Line says what is wrong, and in which record.
func (g *Gap) Line(l *words.Language) string {
	if g.Record == nil {
		return g.Problem(l).String()
	}
	line := g.Record.Name(l) + " · " + g.Problem(l).String()
	if g.Record.IsDraft() {
		return l.Text("filing.draft") + " " + line
	}
	return line
}

// CountUndecided returns how many of the gaps are records that the filing leaves out, because they do
// not say whether they belong in it.
func (f *Filing) CountUndecided() (n int) {
	for _, g := range f.Gaps {
		if g.Reason == Undecided {
			n++
		}
	}
	return n
}

// CountOpen returns how many of the gaps are in what the filing has.
func (f *Filing) CountOpen() int { return len(f.Gaps) - f.CountUndecided() }

type gapKey struct {
	record *Record
	item   *Item
	reason Reason
}

// report notes a gap in the row that is being filled.
func (f *filler) report(it *Item, reason Reason, value string, fields []Field) {
	key := gapKey{f.record, it, reason}
	g := f.gaps[key]
	if g == nil {
		g = &Gap{Record: f.record, Item: it, Reason: reason, Value: value}
		f.gaps[key], f.Gaps = g, append(f.Gaps, g)
	}
	g.Rows++
	for _, field := range fields {
		if len(g.Fields) < MaxFields && !slices.Contains(g.Fields, field) {
			g.Fields = append(g.Fields, field)
		}
	}
}

// checkReplaced names the keys in which a row may say less than the record that it replaces. Nobody can
// tell that from the log, because an import may have read only a part of that record.
func (f *filler) checkReplaced(cells []Cell) {
	isEmpty := func(c Cell) bool { return c.Texts == nil }
	for _, id := range cells {
		if id.Item.Replaces == nil || isEmpty(id) {
			continue
		}
		var keys []string
		for _, c := range cells {
			if isEmpty(c) || slices.Contains(id.Item.Replaces, c.Item.Key) || slices.ContainsFunc(slices.Concat(c.objects...), isEmpty) {
				keys = append(keys, c.Item.Key)
			}
		}
		if keys != nil {
			f.report(id.Item, Replaces, strings.Join(keys, ", "), nil)
		}
	}
}

// questions returns the fields in which paths found nothing.
func (f *filler) questions(at node, paths []*path) (out []Field) {
	for _, p := range paths {
		_, stops := f.walk(at, p)
		out = append(out, questionsAt(stops)...)
	}
	return out
}

func questionsAt(stops []stop) (out []Field) {
	for _, s := range stops {
		if field, ok := s.question(); ok {
			out = append(out, field)
		}
	}
	return out
}

// fieldsOf returns the fields that hold some values.
func fieldsOf(values []value) (out []Field) {
	for _, v := range values[:min(len(values), MaxFields)] {
		if v.field != nil && !v.attached && !v.record.withdrawn {
			out = append(out, Field{v.record, v.at})
		}
	}
	return out
}
