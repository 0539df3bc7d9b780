package cell

import (
	"errors"
	"strconv"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Order says how a column writes dates such as 03/04/2023; "" is not known.
type Order string

// The orders. YearFirst is for tables from China, Japan and Korea, where 23.04.03 is in 2023. No
// cell proves it.
const (
	DayFirst   Order = "day-first"
	MonthFirst Order = "month-first"
	YearFirst  Order = "year-first"
)

var (
	// ErrOrder is the error for a date that is two different days in the two orders.
	ErrOrder = errors.New("either its day or its month could be first")

	errDate      = errors.New("it is not a date")
	errNoDay     = errors.New("the calendar has no such date")
	errYear      = errors.New("its year is not between 1900 and 2099")
	errAgainst   = errors.New("its day and month are not in the column's order")
	errYearAsDay = errors.New("a day in 1905 or 1909 is a year that a spreadsheet took for a day")
	errTwoDates  = errors.New("it can be read in two ways")
)

// Date reads a year, a month or a day from 1900 to 2099. It may be in digits, have a month's name,
// count from an era, or be Excel's number of a day from 1950. A time behind it is dropped, and the
// day stays as written. Two-digit years below 50 are in this century.
//
// If the day and the month could change places and order is "", the error is [ErrOrder]. A date
// that fits only the other order is an error too.
func Date(s string, order Order) (declaration.Date, error) {
	d, err := readDate(s, order)
	if err != nil {
		return declaration.Date{}, err
	}
	// A spreadsheet that is told that 2018 is a date shows its 2,018th day, 10 July 1905, or
	// a day in 1909 if it counts from 1904.
	if (d.Year == 1905 || d.Year == 1909) && d.Day != 0 {
		return declaration.Date{}, errYearAsDay
	}
	return d, nil
}

// OrderOf tells what a cell shows of its column's order. It proves an order if it fits only that
// one, and needs one if it fits both with different days.
func OrderOf(s string) (proves Order, needs bool) {
	byDay, dayErr := Date(s, DayFirst)
	byMonth, monthErr := Date(s, MonthFirst)
	switch {
	case dayErr == nil && monthErr != nil:
		return DayFirst, false
	case dayErr != nil && monthErr == nil:
		return MonthFirst, false
	}
	return "", byDay != byMonth
}

func readDate(s string, order Order) (declaration.Date, error) {
	if len(s) > maxShort {
		return declaration.Date{}, errDate
	}
	s = trimTime(fold(s))
	if digits, rest := cutDigits(s); rest == "" || rest == ".0" {
		return compactDate(digits)
	}
	if parts, mark, ok := splitNumbers(s); ok {
		return numericDate(s, parts, mark, order)
	}
	if name, rest := cutLetters(strings.Replace(s, "元年", "1年", 1)); is("era", name) {
		return eraDate(words()["era"][name], strings.TrimSpace(rest))
	}
	if parts, ok := splitMarked(s); ok && len(parts[0]) == 4 {
		return dateOf(parts...)
	}
	return namedDate(s)
}

// dateOf checks a year, perhaps with a month and a day, each in digits.
func dateOf(parts ...string) (declaration.Date, error) {
	var n [3]int
	for i, part := range parts {
		var err error
		n[i], err = strconv.Atoi(part)
		if err != nil || (i > 0 && len(part) > 2) {
			return declaration.Date{}, errDate
		}
	}
	d := declaration.Date{Year: n[0], Month: n[1], Day: n[2]}
	switch {
	case d.Year < 1900 || d.Year > 2099:
		return d, errYear
	case len(parts) > 1 && (d.Month < 1 || d.Month > 12), len(parts) > 2 && d.First().Day() != d.Day:
		return d, errNoDay
	}
	return d, nil
}

// compactDate reads a date that is nothing but digits.
func compactDate(s string) (declaration.Date, error) {
	switch len(s) {
	case 4:
		return dateOf(s)
	case 5:
		return excelDate(s)
	case 6:
		if s >= "190100" && s < "191300" {
			return declaration.Date{}, errTwoDates // 190412 is more likely a day in 2019.
		}
		return dateOf(s[:4], s[4:])
	case 8, 14:
		return dateOf(s[:4], s[4:6], s[6:8])
	case 12, 13:
		// ArcGIS exports milliseconds since 1970. The range, from 1980 to 2049, leaves out 202304031030.
		if ms, err := strconv.ParseInt(s, 10, 64); err == nil && ms >= 315_532_800_000 && ms < 2_524_608_000_000 {
			return declaration.DateOf(time.UnixMilli(ms).UTC()), nil
		}
	}
	return declaration.Date{}, errDate
}

func excelDate(s string) (declaration.Date, error) {
	days, err := strconv.Atoi(s)
	d := declaration.DateOf(time.Date(1899, time.December, 30+days, 0, 0, 0, 0, time.UTC))
	switch {
	case err != nil || d.Year < 1950 || d.Year > 2099:
		return d, errDate
	case s[:4] >= "1970" && s[:4] < "2050":
		return d, errTwoDates // 20189 is more likely September 2018 than a day in 1955.
	}
	return d, nil
}

// splitNumbers splits two or three numbers that have the same mark between them. Korean dates have
// spaces and a last dot as well: "2023. 4. 3.".
func splitNumbers(s string) (parts []string, mark byte, ok bool) {
	parts = make([]string, 0, 3)
	for len(parts) < 3 {
		digits, rest := cutDigits(s)
		if digits == "" {
			break
		}
		parts = append(parts, digits)
		rest = strings.TrimPrefix(rest, " ")
		if rest == "" || rest == "." {
			return parts, mark, len(parts) > 1
		}
		if !strings.Contains("-/.", rest[:1]) || (mark != 0 && rest[0] != mark) {
			break
		}
		mark = rest[0]
		s = strings.TrimPrefix(rest[1:], " ")
	}
	return nil, 0, false
}

func numericDate(s string, parts []string, mark byte, order Order) (declaration.Date, error) {
	first, last := parts[0], parts[len(parts)-1]
	switch {
	case len(first) == 4:
		d, err := dateOf(parts...)
		// 2011/12 may be a financial year, and a spreadsheet shortens 2018.10 to 2018.1.
		if err == nil && d.Day == 0 && ((mark == '/' && len(last) == 2 && d.Month == d.Year%100+1) || s[4:] == ".1") {
			return d, errTwoDates
		}
		return d, err
	case len(parts) == 2 && len(last) == 4:
		return dateOf(last, first)
	case len(parts) == 2:
		return declaration.Date{}, errDate
	case order == YearFirst && len(first) == 2 && len(last) <= 2:
		return dateOf(fullYear(first), parts[1], last)
	case len(last) != 2 && len(last) != 4:
		return declaration.Date{}, errDate
	}
	byDay, dayErr := dateOf(fullYear(last), parts[1], first)
	byMonth, monthErr := dateOf(fullYear(last), first, parts[1])
	switch {
	case dayErr != nil && monthErr != nil:
		return byDay, dayErr
	case order == DayFirst && dayErr != nil, order == MonthFirst && monthErr != nil:
		return byDay, errAgainst
	case order == MonthFirst || dayErr != nil:
		return byMonth, nil
	case order == DayFirst || monthErr != nil || byDay == byMonth:
		return byDay, nil
	}
	return byDay, ErrOrder
}

func fullYear(s string) string {
	switch {
	case len(s) != 2:
		return s
	case s < "50":
		return "20" + s
	}
	return "19" + s
}

// splitMarked splits numbers that are each followed by their name, as in 2023年4月3日.
func splitMarked(s string) (parts []string, ok bool) {
	for _, want := range []string{"year", "month", "day"} {
		digits, rest := cutDigits(s)
		mark, rest := cutLetters(strings.TrimPrefix(rest, " "))
		if digits == "" || words()["mark"][mark] != want {
			break
		}
		parts = append(parts, digits)
		s = strings.TrimPrefix(rest, " ")
		if s == "" {
			return parts, true
		}
	}
	return nil, false
}

// eraDate reads what follows the name of an era that began on the given day.
func eraDate(began, s string) (declaration.Date, error) {
	parts, ok := splitMarked(s)
	if !ok {
		// H1/12 and S2-11 are halves of years.
		var mark byte
		parts, mark, ok = splitNumbers(s)
		ok = ok && (len(parts) == 3 || mark == '.')
	}
	first, err := declaration.ParseDate(began)
	if err != nil || !ok || len(parts[0]) > 3 {
		return declaration.Date{}, errDate
	}
	year, _ := strconv.Atoi(parts[0])
	parts[0] = strconv.Itoa(first.Year + year - 1)
	d, err := dateOf(parts...)
	if err == nil && d.Last().Before(first.First()) {
		return d, errNoDay
	}
	return d, err
}

// namedDate reads a date with the name of a month.
func namedDate(s string) (declaration.Date, error) {
	var shape string // M for the month, Y for four digits, D for one or two
	var parts []string
	for s != "" {
		digits, rest := cutDigits(s)
		word, after := cutLetters(rest)
		if second, behind := cutLetters(strings.TrimPrefix(after, " ")); is("month", word+" "+second) {
			word, after = word+" "+second, behind
		}
		switch {
		case len(digits) == 4:
			shape += "Y"
			parts = append(parts, digits)
		case len(digits) == 1 || len(digits) == 2:
			shape += "D"
			parts = append(parts, digits)
			if is("ordinal", word) {
				rest = after
			}
		case digits == "" && is("month", word):
			shape += "M"
			parts = append(parts, words()["month"][word])
			rest = after
		case digits == "" && is("filler", word):
			rest = after
		default:
			return declaration.Date{}, errDate
		}
		s = strings.TrimLeft(rest, " .,-/")
		if s == "" && rest != "" && rest != "." {
			return declaration.Date{}, errDate // "May 2020 -" is an open range.
		}
	}
	switch shape {
	case "MY":
		return dateOf(parts[1], parts[0])
	case "YM", "YMD":
		return dateOf(parts...)
	case "DMY", "DMD":
		return dateOf(fullYear(parts[2]), parts[1], parts[0])
	case "MDY":
		return dateOf(parts[2], parts[0], parts[1])
	case "MD", "DM":
		return declaration.Date{}, errTwoDates
	}
	return declaration.Date{}, errDate
}

// trimTime removes a time of day from the end of s. If more than a time follows, such as a second
// date, s comes back whole.
func trimTime(s string) string {
	head, tail, ok := strings.Cut(s, ":")
	date := strings.TrimRight(head, "0123456789")
	if hour := len(head) - len(date); !ok || hour < 1 || hour > 2 || !endsTime(tail) {
		return s
	}
	date = strings.TrimRight(date, " ")
	if before := strings.TrimRight(date, "t"); before != date && strings.TrimRight(before, "0123456789") != before {
		return before
	}
	if i := strings.LastIndexByte(date, ' '); i >= 0 && words()["before"][date[i+1:]] == "time" {
		date = date[:i]
	}
	return strings.TrimSuffix(date, ",")
}

// endsTime reports whether s is what may follow an hour and its colon: minutes, seconds and their
// fraction, words such as PM and UTC, and an offset.
func endsTime(s string) bool {
	minutes, s := cutDigits(s)
	for _, marks := range []string{":", ".,"} {
		if s != "" && strings.Contains(marks, s[:1]) {
			_, s = cutDigits(s[1:])
		}
	}
	if i := strings.IndexAny(s, "+-"); i >= 0 {
		offset := strings.Replace(strings.TrimSuffix(s[i+1:], " utc"), ":", "", 1)
		digits, rest := cutDigits(offset)
		if rest != "" || digits == "" || len(digits) > 4 || (len(digits) == 4 && digits > "1400") {
			return false
		}
		s = s[:i]
	}
	for word := range strings.FieldsSeq(s) {
		if words()["after"][word] != "time" {
			return false
		}
	}
	return len(minutes) == 2
}
