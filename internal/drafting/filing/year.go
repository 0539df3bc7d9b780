package filing

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// NoYearError means that a filing was asked for a year for which the city has no record.
type NoYearError struct {
	Year  int
	Years []int // those that it has, the newest first
}

func (e *NoYearError) Error() string {
	if e.Years == nil {
		return fmt.Sprintf("your city has no report for %d, nor for any other year", e.Year)
	}
	var years []string
	for _, year := range e.Years {
		years = append(years, strconv.Itoa(year))
	}
	return fmt.Sprintf("your city has no report for %d, only for %s", e.Year, strings.Join(years, ", "))
}

// chooseYear finds the years that the kind's records have, and takes the one that is wished for,
// or else the newest.
func (f *filler) chooseYear() error {
	if f.Kind.year == nil {
		return nil
	}
	for _, r := range f.city.Records {
		if year := f.yearOf(r); year != 0 && !slices.Contains(f.Years, year) {
			f.Years = append(f.Years, year)
		}
	}
	slices.Sort(f.Years)
	slices.Reverse(f.Years)
	switch f.Year = f.city.Year; {
	case f.Year == 0 && f.Years != nil:
		f.Year = f.Years[0]
	case f.Year != 0 && !slices.Contains(f.Years, f.Year):
		return &NoYearError{f.Year, f.Years}
	}
	return nil
}

// yearOf returns 0 if the kind is not for one year, or the record has none.
func (f *filler) yearOf(r *Record) int {
	if f.Kind.year == nil || r.kind() != f.Kind.record {
		return 0
	}
	found, _ := f.walk(recordNode(r), f.Kind.year)
	if len(found) == 0 {
		return 0
	}
	year, _ := wholeNumber(f.code(found[0]))
	return int(year)
}
