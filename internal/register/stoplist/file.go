package stoplist

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
)

// MaxBytes bounds a list's file.
const MaxBytes = 32 << 20

// ErrDamaged means that a file may have had more entries than could be read.
var ErrDamaged = errors.New("it is damaged")

// line is an entry as a file has it.
type line struct {
	Entry
	Settled  bool `json:"settled,omitempty"`
	Declined Sum  `json:"declined,omitzero"`
}

func firstLine(city string) string { return "cityproof-stop-list 1 " + city + "\n" }

func lastLine(entries int) string { return fmt.Sprintf("end %d\n", entries) }

// Format returns the list's file.
func (l *List) Format() []byte {
	out := []byte(firstLine(l.City))
	out = l.appendLines(out, l.All())
	return append(out, lastLine(l.Len())...)
}

// AppendToDamaged adds some of the list's entries to a damaged file, which stays damaged.
func (l *List) AppendToDamaged(file []byte, entries []Entry) []byte {
	return l.appendLines(append(file, '\n'), entries)
}

func (l *List) appendLines(out []byte, entries []Entry) []byte {
	for _, e := range entries {
		text, _ := json.Marshal(line{e, l.settled[e.ID], l.declined[e.ID]}) // It has only texts and numbers.
		out = fmt.Appendf(out, "%s %s\n", checksum(l.City, text), text)
	}
	return out
}

// checksum covers the city, so that a line of another city's list never counts.
func checksum(city string, text []byte) string {
	return fmt.Sprintf("%08x", crc32.Update(crc32.ChecksumIEEE([]byte(city)), crc32.IEEETable, text))
}

// Parse reads a city's file. With ErrDamaged it returns the entries whose lines are whole.
func Parse(city string, file []byte) (*List, error) {
	file = bytes.ReplaceAll(file, []byte("\r\n"), []byte("\n")) // Git does that to a folder on Windows.
	l, lines := New(city), 0
	for whole := range bytes.Lines(file) {
		lines++
		sum, text, _ := bytes.Cut(bytes.TrimSuffix(whole, []byte("\n")), []byte(" "))
		var one line
		if string(sum) != checksum(city, text) || json.Unmarshal(text, &one) != nil || one.Check() != nil {
			continue
		}
		l.Merge(one.Entry)
		if one.Settled {
			l.Settle(one.ID)
		}
		if one.Declined != (Sum{}) {
			l.declined[one.ID] = one.Declined
		}
	}
	isWhole := lines == l.Len()+2 && bytes.HasPrefix(file, []byte(firstLine(city))) && bytes.HasSuffix(file, []byte("\n"+lastLine(l.Len())))
	if !isWhole {
		return l, ErrDamaged
	}
	return l, nil
}
