package draft

import (
	"fmt"
	"strings"

	"github.com/cityproof/cityproof/internal/register/canonical"
)

// SourceError describes a mistake in a source file: its place, the problem, and the remedy.
type SourceError struct {
	File string
	Line int // from 1; 0 when it is about the whole file
	// Path names the field as it was written ("data[0].keeps[1]") or, in the long
	// form, as the model has it ("body.data_use.retention[1].mode").
	Path string
	// Value is the offending text, if any. Error cuts it to a readable length.
	Value   string
	Problem string // what is wrong, without a full stop
	Do      string // what to do; may be empty
	// Suggestions are what may have been meant, likeliest first.
	Suggestions []string
}

// Error gives file:line, path, problem and advice in one line. Text of the file is
// quoted, so that no control character of it reaches a terminal (T-43).
func (e *SourceError) Error() string {
	var b strings.Builder
	if e.File != "" {
		b.WriteString(printable(e.File))
		if e.Line > 0 {
			fmt.Fprintf(&b, ":%d", e.Line)
		}
		b.WriteString(": ")
	}
	if e.Path != "" {
		b.WriteString(printable(e.Path))
		b.WriteString(": ")
	}
	if e.Value != "" {
		fmt.Fprintf(&b, "%q: ", canonical.Clip(e.Value, maxShown))
	}
	b.WriteString(visible(e.Problem))
	if len(e.Suggestions) > 0 {
		b.WriteString("; did you mean ")
		b.WriteString(visible(strings.Join(e.Suggestions, " or ")))
		b.WriteString("?")
	}
	if e.Do != "" {
		b.WriteString("; ")
		b.WriteString(visible(e.Do))
	}
	return b.String()
}

// Problems is everything that is wrong with a file, in the order of its lines.
type Problems []*SourceError

// Error lists every problem, one a line.
func (p Problems) Error() string {
	lines := make([]string, len(p))
	for i, e := range p {
		lines[i] = e.Error()
	}
	return strings.Join(lines, "\n")
}

// Limited returns the first MaxProblems, followed by one that counts the rest. This bounds
// the output for a hostile file.
func (p Problems) Limited() Problems {
	if len(p) <= MaxProblems {
		return p
	}
	more := &SourceError{File: p[0].File, Problem: fmt.Sprintf("%d more problems are not listed", len(p)-MaxProblems)}
	return append(p[:MaxProblems:MaxProblems], more)
}

// Unwrap lets errors.As find a single *SourceError.
func (p Problems) Unwrap() []error {
	out := make([]error, len(p))
	for i, e := range p {
		out[i] = e
	}
	return out
}

// maxShown is how many bytes of input a message repeats.
const maxShown = 120

// printable clips s and escapes its hidden characters.
func printable(s string) string { return visible(canonical.Clip(s, maxShown)) }

// visible escapes control and invisible characters. Names and other programs' messages can
// contain them too.
func visible(s string) string {
	if !strings.ContainsFunc(s, IsHidden) {
		return s
	}
	var b strings.Builder
	for _, r := range s {
		if IsHidden(r) {
			fmt.Fprintf(&b, `\u%04x`, r)
		} else {
			b.WriteRune(r)
		}
	}
	return b.String()
}

// IsHidden reports whether r is a control character or directs the text around it.
func IsHidden(r rune) bool {
	return r < 0x20 || r >= 0x7f && r <= 0x9f || r == '\u2028' || r == '\u2029' || r == '\ufeff' || IsBidiControl(r)
}
