package publication

import (
	"fmt"
	"strconv"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Level is the severity of a broken rule.
type Level int

// The levels.
const (
	Warn   Level = iota + 1 // accepted, and shown
	Reject                  // refused by the publishing node, marked by every verifier
)

func (l Level) String() string {
	switch l {
	case Warn:
		return "WARN"
	case Reject:
		return "REJECT"
	}
	return fmt.Sprintf("Level(%d)", int(l))
}

// Result describes a rule that a record breaks.
type Result struct {
	Rule  string // for example "V-11"
	Level Level
	// Field is the path of the field to change, for example "deployment.tech" or
	// "data_use.retention[1].duration"; of the statement's own fields only their
	// name ("declared_at"). Items count from 0.
	Field string
	// Value is the field's value, if any, cut to 60 characters. It is untrusted: quote it
	// before printing.
	Value string
	// Message says what is wrong and Hint what to do, in plain English for an
	// officer. Both are printable on one line.
	Message, Hint string
	// Incomplete says that the level would be Reject if the record were not
	// imported: it lists what an import still lacks.
	Incomplete bool
	// Chain is set if the statement does not follow its subject's newest revision. It gives
	// the loser of a race the revision to follow.
	Chain *declaration.ChainError
}

// Rejects reports whether any of the results refuses the record.
func Rejects(results []Result) bool {
	for i := range results {
		if results[i].Level == Reject {
			return true
		}
	}
	return false
}

// Record is a declaration as the rules see it.
type Record struct {
	Statement *declaration.Statement
	Body      *declarationv1.Body

	keys *keySet // of Body, where WithKeys has worked them out
}

// WithKeys returns the record with its body's keys precomputed for CheckLive and
// Memory.Apply, so that an auditor can compute them in parallel. The body must not change
// afterwards.
func (r Record) WithKeys() Record {
	keys := keysOf(r.Body)
	r.keys = &keys
	return r
}

func (r Record) keySet() keySet {
	if r.keys != nil {
		return *r.keys
	}
	return keysOf(r.Body)
}

// maxResults bounds the results of one record: a hostile body could break a rule in each of
// its items.
const maxResults = 100

// report collects what is wrong with one record.
type report struct {
	results []Result
	// imported turns missing fields into warnings.
	imported bool
	// withdrawn ignores missing fields: a withdrawal only repeats the last record.
	withdrawn bool
}

func newReport(s *declaration.Statement) report {
	return report{imported: s.Provenance.Imported(), withdrawn: s.Operation == declaration.Withdraw}
}

func (r *report) full() bool { return len(r.results) >= maxResults }

func (r *report) add(res Result) {
	if !r.full() {
		r.results = append(r.results, res)
	}
}

// wrong reports a malformed or contradictory value. Imports are refused too.
func (r *report) wrong(rule, field, value, message, hint string) {
	r.add(Result{Rule: rule, Level: Reject, Field: field, Value: shorten(value), Message: message, Hint: hint})
}

// absent reports a missing field. For an import it is only a warning (declarations, section
// 2.11), and for a withdrawal it is ignored.
func (r *report) absent(rule, field, value, message, hint string) {
	if r.withdrawn {
		return
	}
	res := Result{Rule: rule, Level: Reject, Field: field, Value: shorten(value), Message: message, Hint: hint}
	if r.imported && ruleByID(rule).Imports == ListAbsent {
		res.Level, res.Incomplete = Warn, true
	}
	r.add(res)
}

// warn adds a warning.
func (r *report) warn(rule, field, value, message, hint string) {
	r.add(Result{Rule: rule, Level: Warn, Field: field, Value: shorten(value), Message: message, Hint: hint})
}

const maxValue = 60

// shorten cuts a value to maxValue characters.
func shorten(s string) string {
	if len(s) <= maxValue {
		return s
	}
	n := 0
	for i := range s {
		if n == maxValue {
			return s[:i] + "…"
		}
		n++
	}
	return s
}

// quoted shortens and quotes a value for a message. Later rules also see values that the
// walk has refused, so they may hold control characters.
func quoted(s string) string {
	s = shorten(s)
	if _, problem := scan(s, false); problem != "" {
		return strconv.QuoteToASCII(s)
	}
	return s
}

// item is the path of a list's item.
func item(field string, i int) string { return fmt.Sprintf("%s[%d]", field, i) }

// words turns an enum value's name into what an officer writes:
// RETENTION_MODE_FIXED of RetentionMode is "fixed".
func words(name, enum string) string {
	return strings.ToLower(strings.TrimPrefix(name, upperSnakeCase(enum)+"_"))
}

// upperSnakeCase turns CamelCase into CAMEL_CASE.
func upperSnakeCase(s string) string {
	var b strings.Builder
	for i, c := range []byte(s) {
		if i > 0 && c >= 'A' && c <= 'Z' {
			b.WriteByte('_')
		}
		b.WriteByte(c)
	}
	return strings.ToUpper(b.String())
}

// hasText reports whether a text says anything.
func hasText(t *declarationv1.LocalizedText) bool {
	for _, x := range t.GetTexts() {
		if strings.TrimSpace(x.GetValue()) != "" {
			return true
		}
	}
	return false
}

func said(s string) bool { return strings.TrimSpace(s) != "" }

// firstText is a text's first language, for messages.
func firstText(t *declarationv1.LocalizedText) string {
	if len(t.GetTexts()) == 0 {
		return ""
	}
	return t.GetTexts()[0].GetValue()
}

// Concerns reports whether r is about a field whose value was skipped. The rules
// see such a field as absent, although the city has filled it in.
func (r Result) Concerns(skipped declaration.Unexplained) bool {
	for _, u := range skipped {
		// A term is reported as a whole, not by its scheme.
		if u.Value != "" && strings.TrimSuffix(u.Path, ".scheme") == withoutIndexes(r.Field) {
			return true
		}
	}
	return false
}
