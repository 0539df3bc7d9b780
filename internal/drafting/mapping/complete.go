package mapping

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strings"
	"unicode"

	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/cell"
)

// choices asks for the fields that several columns still claim.
func (g *guesser) choices() {
	for _, f := range Fields() {
		var claims []*Column
		isChosen := false
		for i := range g.m.Columns {
			if c := &g.m.Columns[i]; c.To == f && c.Open {
				claims = append(claims, c)
			} else if c.To == f {
				isChosen = true
			}
		}
		q := Question{Setting: Choice, Field: f}
		for _, c := range claims {
			switch {
			case isChosen:
				c.To, c.Open, c.Undecided = Unused, false, !g.hints.IsCopy
			case len(claims) == 1:
				c.Open = false
			default:
				q.Readings = append(q.Readings, Reading{c.Head, g.example(g.t.Column(c.Head))})
			}
		}
		if q.Readings != nil {
			g.questions = append(g.questions, q)
		}
	}
}

// maxExample is how many bytes of a cell a question shows.
const maxExample = 60

func (g *guesser) example(col int) string {
	for _, row := range g.t.Rows {
		if text := row.Cell(col); cell.Said(text) {
			return canonical.Clip(text, maxExample)
		}
	}
	return ""
}

// complete finds what a column's field needs beside its head.
func (g *guesser) complete(c *Column) {
	col := g.t.Column(c.Head)
	switch {
	case c.To.IsDate() && c.Dates == "" && g.m.Dates == "":
		g.order(c, col)
	case (c.To == Retention || c.To == KeptFor) && c.Unit == "":
		g.unit(c, col)
	case c.To.Terms() != nil:
		g.values(c, col)
	}
}

// shortYear matches a date whose year could stand at either end.
var shortYear = lazy.Regexp(`^[0-9]{2}[-/.] ?[0-9]{1,2}[-/.] ?[0-9]{1,2}\.?$`)

// order looks in the whole column for a date that proves the order of day and month.
func (g *guesser) order(c *Column, col int) {
	proven, doubtful := map[cell.Order]bool{}, ""
	isYearFirst := cell.OrderIn(g.hints.Country) == cell.YearFirst
	for _, row := range g.t.Rows {
		// Where people write the year first, 23.04.03 is in 2023, though it looks like a proof of day-first.
		if text := row.Cell(col); isYearFirst && shortYear.MatchString(text) && passes(cell.Date(text, cell.YearFirst)) {
			c.Dates = cell.YearFirst
			return
		}
		proves, needs := cell.OrderOf(row.Cell(col))
		proven[proves] = true
		if needs && doubtful == "" {
			doubtful = row.Cell(col)
		}
	}
	switch {
	case proven[cell.DayFirst] && proven[cell.MonthFirst]:
		c.Dates = Mixed
	case proven[cell.DayFirst]:
		c.Dates = cell.DayFirst
	case proven[cell.MonthFirst]:
		c.Dates = cell.MonthFirst
	case doubtful == "":
	case g.m.Rows == Places: // The days of single devices are not signed, so they hold nothing up.
	default:
		q := Question{Setting: Dates, Column: c.Head, Field: c.To, Value: canonical.Clip(doubtful, maxExample)}
		for _, order := range []cell.Order{cell.DayFirst, cell.MonthFirst} {
			day, _ := cell.Date(doubtful, order) // It fits both.
			q.Readings = append(q.Readings, Reading{string(order), day.String()})
		}
		g.questions = append(g.questions, q)
	}
}

// unit finds the unit of a column of periods, if some are bare numbers.
func (g *guesser) unit(c *Column, col int) {
	c.Unit = cmp.Or(cell.UnitIn(c.Head), cell.UnitIn(g.t.Columns[col].Unit))
	for _, row := range g.t.Rows {
		if _, err := cell.Duration(row.Cell(col), c.Unit); errors.Is(err, cell.ErrUnit) {
			q := Question{Setting: Unit, Column: c.Head, Field: c.To, Value: canonical.Clip(row.Cell(col), maxExample)}
			for _, unit := range units {
				q.Readings = append(q.Readings, Reading{Value: unit})
			}
			g.questions = append(g.questions, q)
			return
		}
	}
}

// values lists each value of a column with its term, so that a person answers once for all rows.
// It leaves out what can't be a term: long texts, addresses, and all beyond a page of values.
func (g *guesser) values(c *Column, col int) {
	const most, longest = 60, 200
	for _, row := range g.t.Rows {
		text := row.Cell(col)
		if _, listed := c.Values[text]; listed || !cell.Said(text) || len(text) > longest || len(c.Values) >= most {
			continue
		}
		if strings.Contains(text, "://") || strings.Contains(text, "@") || strings.ContainsFunc(text, unicode.IsControl) {
			continue
		}
		if c.To == Assessment && isDate(text) {
			continue
		}
		if c.Values == nil {
			c.Values = map[string]string{}
		}
		term := c.Term(text, g.hints.Language)
		if c.Values[text] = term; !g.hints.IsCopy && !g.hints.IsRegister && Reassures(c.To, term) && IsHedged(c.To, text) {
			c.Values[text] = ""
		}
		if c.To == Publish && g.doubtsYes(c) && passes(cell.YesNoIn(text, g.hints.Language)) {
			c.Values[text] = ""
			c.Asked = append(c.Asked, text)
		}
		if c.To == Filter {
			c.Values[text] = cmp.Or(c.Values[text], Keep)
		}
	}
}

// askValues asks what the unknown types of a new list mean, and its statuses if several are
// unknown. Their rows would otherwise be one system, in which removed devices count with the others.
func (g *guesser) askValues(c *Column, isNew bool) {
	if isNew && g.m.Rows == Places && !g.hints.IsUnattended && (c.To == Status || c.To == Type) {
		unknown := slices.DeleteFunc(slices.Sorted(maps.Keys(c.Values)), func(text string) bool { return c.Values[text] != "" })
		if len(unknown) > 1 || c.To == Type {
			c.Asked = unknown
		}
	}
	for _, text := range c.Asked {
		q := Question{Setting: Value, Column: c.Head, Field: c.To, Value: text}
		for _, term := range append(c.To.Terms(), Unsaid) {
			q.Readings = append(q.Readings, Reading{Value: term})
		}
		g.questions = append(g.questions, q)
	}
}
