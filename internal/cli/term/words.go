package term

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/logtime"
)

// CountsOf lists counts by name, the largest first.
func CountsOf(m map[string]uint64) string {
	names := slices.SortedFunc(maps.Keys(m), func(x, y string) int {
		if m[x] != m[y] {
			return int(min(m[y], 1<<30)) - int(min(m[x], 1<<30))
		}
		return strings.Compare(x, y)
	})
	for i, name := range names {
		names[i] = fmt.Sprintf("%d %s", m[name], Line(name))
	}
	return strings.Join(names, ", ")
}

// MaxItems is how many items of a list are printed. --json prints up to 1,000.
const MaxItems = 20

// Clip cuts a text to at most n characters.
func Clip(s string, n int) string {
	r := []rune(s)
	if len(r) <= n {
		return s
	}
	return string(r[:n-1]) + "…"
}

// LightWord returns the name of a light in capitals.
func LightWord(l logtime.Light) string { return strings.ToUpper(string(l)) }

// Span formats a duration in at most two units.
func Span(d time.Duration) string {
	switch {
	case d < time.Minute:
		return fmt.Sprintf("%d s", d/time.Second)
	case d < time.Hour:
		return fmt.Sprintf("%d min", d/time.Minute)
	case d < 48*time.Hour:
		return fmt.Sprintf("%d h %d min", d/time.Hour, d%time.Hour/time.Minute)
	}
	return fmt.Sprintf("%d days", d/(24*time.Hour))
}

// Count returns n and the noun that fits it: "1 entry", "2 entries".
func Count[N int | uint64](n N, one, many string) string {
	return fmt.Sprintf("%d %s", n, Noun(n, one, many))
}

// Noun returns the form of a noun that goes with a number.
func Noun[N int | uint64](n N, one, many string) string {
	if n == 1 {
		return one
	}
	return many
}
