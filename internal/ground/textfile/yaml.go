package textfile

import (
	"bytes"
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/cityproof/cityproof/internal/ground/lazy"
)

// LineError names a character that an editor does not show, and that changes what YAML means.
type LineError struct {
	Line    int // from 1
	Problem string
	Do      string
}

func (e *LineError) Error() string { return fmt.Sprintf("line %d: %s; %s", e.Line, e.Problem, e.Do) }

// YAML is Decode for a YAML or JSON file. It returns a *LineError for a no-break space in the
// indentation or after the colon of a key, where web pages and mail programs put them, and where
// YAML would read it as a letter. One inside a text stays.
//
// A carriage return alone ends a line only in a file that has no other line ends. Among others it
// is an error, because a terminal would hide what stands before it.
func YAML(b []byte) ([]byte, error) {
	b = toUTF8(b)
	if !endsLinesWithCR(b) {
		number := 0
		for line := range bytes.Lines(b) {
			number++
			if bytes.Contains(bytes.TrimRight(line, "\r\n"), []byte("\r")) {
				return nil, &LineError{number, "a carriage return is not followed by a line feed", "remove it"}
			}
		}
	}
	b = unixLines(b)
	if !bytes.ContainsAny(b, noBreak) {
		return b, nil
	}
	s, number := scanner{textBeyond: -1}, 0
	for line := range strings.Lines(string(b)) {
		number++
		if space, where := s.misplaced(strings.TrimSuffix(line, "\n")); space != "" {
			r, _ := utf8.DecodeRuneInString(space)
			problem := fmt.Sprintf("a no-break space (U+%04X) stands %s", r, where)
			return nil, &LineError{number, problem, "replace it with an ordinary space"}
		}
	}
	return b, nil
}

// endsLinesWithCR reports whether carriage returns end the lines of a text. Another program may
// have put a few newlines around it.
func endsLinesWithCR(b []byte) bool {
	cr, lf := []byte("\r"), []byte("\n")
	return !bytes.Contains(bytes.TrimSpace(b), lf) && bytes.Count(b, cr) > bytes.Count(b, lf)
}

// noBreak holds the no-break space, the figure space and the narrow no-break space.
const noBreak = "\u00a0\u2007\u202f"

const (
	quoted = `"(?:[^"\\]|\\.)*"|'[^']*'`
	// word is a key as our formats spell them. "Note:" or "voir aussi:" begins a text instead.
	word  = `[a-z0-9][\w./-]*`
	space = `[ \t]*([` + noBreak + `])`
)

var (
	indentation = lazy.Regexp(`^[ \t]*(?:-(?:[ \t]+|$))*`)
	key         = lazy.Regexp(`^(?:` + quoted + `|[^"'{\[#].*?):(?:[ \t]+|$)`)
	quotedText  = lazy.Regexp(quoted + `|["'].*| #.*`)

	inIndentation = lazy.Regexp(`^-?` + space)
	afterKey      = lazy.Regexp(`^(?:` + quoted + `|` + word + `):` + space)
	afterFlowKey  = lazy.Regexp(`[{,][ \t` + noBreak + `]*(?:""|` + word + `):` + space)
)

// scanner tells the lines that continue a text from those that hold keys. A YAML parser can't do
// that for us, because it is the misplaced space that misleads it.
type scanner struct {
	textBeyond int  // a line that is indented further continues a text; -1 outside a text
	plain      bool // that text has neither quotes nor | or >, so it can't hold a key
}

// misplaced returns the first no-break space of the next line that is no part of a text, or "".
func (s *scanner) misplaced(line string) (space, where string) {
	content := strings.TrimLeft(line, " \t")
	if content == "" {
		return "", ""
	}
	inText := s.textBeyond >= 0 && len(line)-len(content) > s.textBeyond
	if inText && (!s.plain || !key.MatchString(content)) {
		return "", ""
	}
	s.textBeyond = -1
	indent := indentation.FindString(line)
	content = line[len(indent):]
	if m := inIndentation.FindStringSubmatch(content); m != nil {
		return m[1], "in the indentation"
	}
	if m := afterKey.FindStringSubmatch(content); m != nil {
		return m[1], "after a colon"
	}
	name := key.FindString(content)
	value := content[len(name):]
	switch {
	case value == "" || value[0] == '#' || line == "---":
	case value[0] == '{' || value[0] == '[':
		value = quotedText.ReplaceAllString(value, `""`)
		if m := afterFlowKey.FindStringSubmatch(value); m != nil && strings.Contains(value, "{") {
			return m[1], "after a colon"
		}
	default:
		s.plain = !strings.ContainsAny(value[:1], `"'|>`)
		s.textBeyond = textColumn(indent, name != "")
	}
	return "", ""
}

// textColumn returns the column beyond which a text goes on: that of its key or of its dash. A
// text on a line of its own goes on in the column where it began.
func textColumn(indent string, hasKey bool) int {
	if hasKey {
		return len(indent)
	}
	if dash := strings.LastIndexByte(indent, '-'); dash >= 0 {
		return dash
	}
	return len(indent) - 1
}
