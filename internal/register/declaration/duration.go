package declaration

import (
	"fmt"
	"strings"

	"github.com/cityproof/cityproof/internal/register/canonical"
)

// Duration is an ISO 8601 duration, largest unit first.
type Duration []DurationPart

// DurationPart is a number of one unit.
type DurationPart struct {
	Count int
	Unit  string // "years", "months", "weeks", "days", "hours" or "minutes"

	minutes int64 // in one unit
}

// ParseDuration reads an ISO 8601 duration in whole years, months, weeks, days, hours and
// minutes, such as "P1Y6M". A number has at most nine digits.
func ParseDuration(s string) (Duration, error) {
	var d Duration
	cut := func(s, letter, unit string, minutes int64) string {
		number, rest, found := strings.Cut(s, letter)
		n, ok := digits(number)
		if !found || !ok || number == "" || len(number) > 9 {
			return s
		}
		d = append(d, DurationPart{n, unit, minutes})
		return rest
	}
	const day = 24 * 60
	rest, ok := strings.CutPrefix(s, "P")
	date, clock, _ := strings.Cut(rest, "T")
	date = cut(date, "Y", "years", 365*day)
	date = cut(date, "M", "months", 365*day/12)
	date = cut(date, "W", "weeks", 7*day)
	date = cut(date, "D", "days", day)
	clock = cut(clock, "H", "hours", 60)
	clock = cut(clock, "M", "minutes", 1)
	if !ok || date != "" || clock != "" || len(d) == 0 || strings.HasSuffix(s, "T") {
		return nil, fmt.Errorf("%s is not a duration: want one like P28D", canonical.Quote(s))
	}
	return d, nil
}

// Minutes returns the length of d. A year counts as 365 days, and a month as a twelfth of that.
func (d Duration) Minutes() int64 {
	var total int64
	for _, p := range d {
		total += int64(p.Count) * p.minutes
	}
	return total
}
