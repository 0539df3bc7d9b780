package precedent

import (
	"cmp"
	"strconv"
	"strings"
	"unicode"

	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/table"
)

// This file says what a cell would become under a meaning. It need not read all that the importer
// reads, because a cell that gives no code is published as it is written.

// keyOf returns the form in which texts are compared: only their letters and digits.
func keyOf(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return r
		}
		return -1
	}, table.Key(text))
}

// codesOf returns the codes, names and numbers that a cell may give in a column.
func (j *judge) codesOf(c *mapping.Column, text string) (codes []string) {
	switch f := c.To; {
	case f.IsDate():
		return j.datesOf(c, text)
	case f == mapping.Retention || f == mapping.KeptFor:
		period, _ := cell.Duration(text, cmp.Or(c.Unit, cell.UnitIn(c.Head))) // What is no period gives "".
		return []string{period}
	case f == mapping.Direction:
		degrees, _ := j.m.LetterO.Directions(text) // What is no direction gives none.
		for _, n := range degrees {
			codes = append(codes, strconv.Itoa(int(n)))
		}
		return codes
	case f == mapping.Units || f == mapping.SiteUnits || f == mapping.Pixels:
		if n, err := cell.Count(text); err == nil {
			return []string{strconv.Itoa(int(n))}
		}
		return nil
	case f.Enum() != nil:
		if value := f.EnumValue(c.Term(text, j.log.Language)); value != nil {
			codes = append(codes, string(value.Name()))
		}
		return append(codes, j.datesOf(c, text)...) // The cell of an assessment may have its day.
	case f.Vocabulary() != "":
		for _, item := range cell.Items(text) {
			term, _ := mapping.Code(f.Vocabulary(), item) // An unknown word stands for itself.
			codes = append(codes, cmp.Or(term.Code, item))
		}
		return codes
	case strings.HasSuffix(f.Path(), ".parties") || f == mapping.Recipients || f == mapping.LegalBasis:
		return cell.Items(text)
	}
	return nil
}

func (j *judge) datesOf(c *mapping.Column, text string) []string {
	day, err := cell.Date(text, cmp.Or(c.Dates, j.m.Dates))
	if err != nil {
		return nil
	}
	return []string{day.String()}
}

// waysToRead returns a column with a meaning, once for each setting that its cells may need. The
// first has no setting.
func waysToRead(header string, f mapping.Field) []mapping.Column {
	plain := mapping.Column{Head: header, To: f, Sure: true}
	ways := []mapping.Column{plain}
	if f.IsDate() {
		for _, order := range []cell.Order{cell.DayFirst, cell.MonthFirst} {
			way := plain
			way.Dates = order
			ways = append(ways, way)
		}
	}
	if f == mapping.Retention || f == mapping.KeptFor {
		for _, unit := range []cell.Unit{cell.Hours, cell.Days, cell.Weeks, cell.Months, cell.Years} {
			way := plain
			way.Unit = unit
			ways = append(ways, way)
		}
	}
	return ways
}
