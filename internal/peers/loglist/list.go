package loglist

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

const (
	// MaxSize is the most bytes of a list, and so of the file of the logs that were taken over.
	MaxSize = 4 << 20
	// maxPerDay is the highest rate of one log: once a second.
	maxPerDay = 24 * 60 * 60

	header = "logs/v0"
)

// Entry is one log of a list.
type Entry struct {
	// Key is the log's Ed25519 or ML-DSA-44 key. Its name is the origin.
	Key checkpoint.VKey
	// PerDay is how often the log may ask, 1 to 86,400.
	PerDay int
}

// Parse reads a list. It returns the usable logs in order, and how many others it left out.
//
//	# comment
//	logs/v0
//
//	vkey example.org/log+e2d5a6b1+AUxQ…
//	origin none
//	qpd 100
//	contact somebody (at) example.org
//
// A vkey line begins a log. The lines after it may have any order, and unknown ones are ignored.
func Parse(b []byte) (logs []Entry, unusable int, err error) {
	if len(b) > MaxSize {
		return nil, 0, fmt.Errorf("parsing log list: more than %d bytes", MaxSize)
	}
	var begun, inLog bool
	var vkey, origin, perDay string
	end := func() {
		if e, ok := newEntry(vkey, origin, perDay); ok {
			logs = append(logs, e)
		} else if inLog {
			unusable++
		}
	}
	for line := range strings.Lines(string(b)) {
		line = strings.TrimSpace(line)
		key, value, _ := strings.Cut(line, " ")
		switch value = strings.TrimSpace(value); {
		case line == "" || line[0] == '#':
		case !begun && line != header:
			return nil, 0, errHeader
		case !begun:
			begun = true
		case key == "vkey":
			end()
			inLog, vkey, origin, perDay = true, value, "none", ""
		case key == "origin":
			origin = value
		case key == "qpd":
			perDay = value
		}
	}
	if !begun {
		return nil, 0, errHeader
	}
	end()
	return logs, unusable, nil
}

var errHeader = errors.New("parsing log list: it does not begin with " + header)

func newEntry(vkey, origin, perDay string) (Entry, bool) {
	n, err := strconv.ParseUint(perDay, 10, 31)
	if err != nil || n == 0 {
		return Entry{}, false
	}
	key, err := checkpoint.ParseVKey(vkey)
	ok := err == nil && (key.Type == checkpoint.TypeEd25519 || key.Type == checkpoint.TypeMLDSA44) && (origin == "none" || origin == key.Name)
	return Entry{key, min(int(n), maxPerDay)}, ok
}

// Format writes a list that Parse reads.
func Format(logs []Entry) []byte {
	b := []byte(header + "\n")
	for _, e := range logs {
		b = append(b, e.format()...)
	}
	return b
}

func (e Entry) format() string {
	return fmt.Sprintf("\nvkey %s\nqpd %d\n", checkpoint.FormatVKey(e.Key), e.PerDay)
}
