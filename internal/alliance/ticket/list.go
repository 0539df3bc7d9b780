package ticket

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
)

// MaxItems is the most complaints in a list. It keeps a list below the size limit of an entry.
const MaxItems = 500

// listHeader has spaces, so no origin and no anchor can begin like it.
const listHeader = "cityproof complaints v1\n"

// List is an entry of a city's log: the complaints of one day. It needs no signature besides that of the log's head.
type List struct {
	Day   time.Time // as in Ticket
	Items []Item
}

// IsList reports whether an entry has the header of a list.
func IsList(b []byte) bool { return bytes.HasPrefix(b, []byte(listHeader)) }

// Format writes the entry. It sorts the lines, which hides the order of arrival.
func (l *List) Format() []byte {
	var lines []string
	for _, it := range l.Items {
		lines = append(lines, fmt.Sprintln(it.About, it.Hash))
	}
	slices.Sort(lines)
	return []byte(listHeader + l.Day.Format(time.DateOnly) + "\n" + strings.Join(slices.Compact(lines), ""))
}

// ParseList reads a list of 1 to MaxItems complaints. It accepts exactly what Format writes.
func ParseList(b []byte) (*List, error) {
	day, lines, _ := strings.Cut(strings.TrimPrefix(string(b), listHeader), "\n")
	if lines == "" || strings.Count(lines, "\n") > MaxItems {
		return nil, fmt.Errorf("reading a list of complaints: want 1 to %d of them", MaxItems)
	}
	start, err := time.Parse(time.DateOnly, day)
	if err != nil {
		return nil, errors.New("reading a list of complaints: its second line is no day")
	}
	l := &List{Day: start}
	for line := range strings.Lines(lines) {
		subject, hash, _ := strings.Cut(strings.TrimSuffix(line, "\n"), " ")
		it, err := parseItem(subject, hash)
		if err != nil {
			return nil, fmt.Errorf("reading a list of complaints: %w", err)
		}
		l.Items = append(l.Items, it)
	}
	if !bytes.Equal(l.Format(), b) {
		return nil, fmt.Errorf("reading a list of complaints: %w", errSpelling)
	}
	return l, nil
}
