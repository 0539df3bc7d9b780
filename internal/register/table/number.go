package table

import (
	"bytes"
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/ground/lazy"
)

// A numberFormat is the part of a cell's format that changes what its number means.
type numberFormat struct {
	year, month, day bool
	clock, elapsed   bool
	digits           int // to which a whole number is padded with zeros
}

// builtInFormat returns a format of ECMA-376, 18.8.30. Those from 27 on are East Asian and Thai.
func builtInFormat(id int) numberFormat {
	switch {
	case id == 17, id == 74:
		return numberFormat{year: true, month: true}
	case id == 46, id == 79:
		return numberFormat{elapsed: true}
	case id >= 18 && id <= 21, id == 32, id == 33, id == 45, id == 47, id == 75, id == 76, id == 78, id == 80:
		return numberFormat{clock: true}
	case id >= 14 && id <= 22, id >= 27 && id <= 36, id >= 50 && id <= 58, id >= 71 && id <= 81:
		return numberFormat{year: true, month: true, day: true}
	}
	return numberFormat{}
}

var (
	// literals are the parts of a format's code that show no part of the number.
	literals     = lazy.Regexp(`"[^"]*"|[\\_*].|\[[^\]]*\]|general|g/[^;]*|standaa?rd|am/pm|a/p|e[+-]`)
	elapsedToken = lazy.Regexp(`\[(h+|m+|s+)\]`)
)

func parseFormat(code string) numberFormat {
	code = strings.ToLower(code)
	if elapsedToken.MatchString(code) {
		return numberFormat{elapsed: true}
	}
	code, _, _ = strings.Cut(literals.ReplaceAllString(code, ""), ";")
	if len(code) > 1 && len(code) < 30 && strings.Trim(code, "0") == "" {
		return numberFormat{digits: len(code)}
	}
	f := numberFormat{clock: strings.ContainsAny(code, "hs")}
	if !f.clock && strings.ContainsAny(code, "0#?") {
		return numberFormat{} // a number with a unit that lacks its quotes
	}
	f.year = strings.ContainsAny(code, "yeb") // e and b are the years of Japan's and Buddha's eras
	f.day = strings.Contains(code, "d")
	f.month = strings.Contains(code, "m") && (f.year || f.day || !f.clock)
	return f
}

// moment writes a date. Its time is kept even if the format does not show it.
func (f numberFormat) moment(t time.Time) string {
	if f.year && !f.day && !f.clock {
		if f.month {
			return t.Format("2006-01")
		}
		return t.Format("2006")
	}
	return formatMoment(t)
}

func appendClock(out []byte, seconds int64) []byte {
	return fmt.Appendf(out, "%02d:%02d:%02d", seconds/3600, seconds/60%60, seconds%60)
}

// appendNumber writes a stored number as docs/reference/table-files.md says. What is no number stays as it is.
func (f numberFormat) appendNumber(out, text []byte, from1904 bool) []byte {
	n, err := strconv.ParseFloat(string(bytes.TrimSpace(text)), 64)
	if err != nil || math.IsInf(n, 0) || math.IsNaN(n) {
		return append(out, text...)
	}
	const lastDay, secondsInDay = 2958465, 24 * 60 * 60 // 9999-12-31
	isDate := f.year || f.month || f.day
	if (isDate || f.clock || f.elapsed) && n >= 0 && n <= lastDay {
		seconds := int64(math.Round(n * secondsInDay))
		if f.elapsed || !isDate && n < 1 {
			return appendClock(out, seconds)
		}
		epoch := time.Date(1899, 12, 30, 0, 0, 0, 0, time.UTC)
		if from1904 {
			epoch = time.Date(1904, 1, 1, 0, 0, 0, 0, time.UTC)
		} else if n < 61 {
			epoch = epoch.AddDate(0, 0, 1) // Excel counts a 29 February 1900
		}
		if n >= 1 || from1904 {
			return append(out, f.moment(time.Unix(epoch.Unix()+seconds, 0).UTC())...)
		}
	}
	if n == 0 {
		n = 0 // not -0
	}
	if n >= 0 && n == math.Trunc(n) && f.digits > 0 {
		return fmt.Appendf(out, "%0*.0f", f.digits, n)
	}
	// Excel shows 15 digits, and stores 17, of which the last are noise: 52.370000000000005.
	var buf [32]byte
	if short, err := strconv.ParseFloat(string(strconv.AppendFloat(buf[:0], n, 'e', 14, 64)), 64); err == nil {
		n = short
	}
	return strconv.AppendFloat(out, n, 'f', -1, 64)
}
