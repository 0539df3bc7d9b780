package tablelives_test

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// This file makes canaries, which are values that only one cell was ever given, and finds them in any text.

// canaries is a set of them, in small letters and without decimal points.
type canaries map[string]bool

// canaryPattern finds a word, a latitude or a longitude. A record has its coordinates as whole numbers, padded with zeros.
var canaryPattern = regexp.MustCompile(`(?i)(q(?:[bdfgklmnprstvz][aeiou]){5})|\b(52\.?3\d{3}7|4\.?8\d{3}3)0*\b`)

func canariesIn(texts ...string) canaries {
	found := canaries{}
	for _, match := range canaryPattern.FindAllStringSubmatch(strings.Join(texts, "\n"), -1) {
		found[strings.ToLower(match[1])+strings.ReplaceAll(match[2], ".", "")] = true
	}
	return found
}

func (c canaries) add(other canaries) { maps.Copy(c, other) }

func (c canaries) without(other canaries) canaries {
	rest := maps.Clone(c)
	maps.DeleteFunc(rest, func(canary string, _ bool) bool { return other[canary] })
	return rest
}

func (c canaries) within(other canaries) canaries { return c.without(c.without(other)) }

func (c canaries) touches(other canaries) bool { return len(c.within(other)) > 0 }

func (c canaries) String() string { return strings.Join(slices.Sorted(maps.Keys(c)), " ") }

func (l *life) newWord() string {
	letters := []byte("Q")
	for range 5 {
		letters = append(letters, "bdfgklmnprstvz"[l.draw.IntN(14)], "aeiou"[l.draw.IntN(5)])
	}
	return string(letters)
}

// newPoint returns one that is at least 10 m from each other.
func (l *life) newPoint() (latitude, longitude string) {
	l.points++
	return fmt.Sprintf("52.3%03d7", l.points), fmt.Sprintf("4.8%03d3", l.points)
}
