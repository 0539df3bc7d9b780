package rulebook

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Verdict says whether a duty is kept.
type Verdict string

// The verdicts.
const (
	Met           Verdict = "MET"
	NotMet        Verdict = "NOT_MET"
	Overdue       Verdict = "OVERDUE"        // its date has passed, and it can still be done
	NotApplicable Verdict = "NOT_APPLICABLE" // also: not due yet
	Unknown       Verdict = "UNKNOWN"        // the city's records don't say; it counts as not met
)

// Verdicts returns all verdicts, the worst first.
func Verdicts() []Verdict { return []Verdict{Overdue, NotMet, Unknown, Met, NotApplicable} }

// Failed reports whether the verdict costs points.
func (v Verdict) Failed() bool { return v != Met && v != NotApplicable }

// Mark is one rule's verdict on one thing.
type Mark struct {
	City string `json:"city"`
	Rule string `json:"rule"`
	// About is the key of a record, perhaps with "#" and a part of it; or a name, such as a watched technology; or empty for
	// the member itself.
	About   string  `json:"about"`
	Verdict Verdict `json:"verdict"`
	// DueOn is when something falls due, or when it should have been done. It is empty for a duty that was done in time.
	DueOn     string `json:"due_on,omitempty"`
	Principle int    `json:"principle"`
	// Because has the ids of the entries that the verdict rests on, in ascending order. See index.View.ByID.
	Because []int64 `json:"-"`
}

// Record splits About into the key of a record and the part of it. The key is empty if the mark is about no record.
func (m *Mark) Record() (key, part string) {
	key, part, _ = strings.Cut(m.About, "#")
	_, subject, _ := strings.Cut(key, "/")
	if _, err := declaration.ParseSubject(subject); err != nil {
		return "", ""
	}
	return key, part
}

// Key identifies the duty that the mark is about.
func (m *Mark) Key() string { return m.City + " " + m.Rule + " " + m.About }

// Owed reports whether the duty is overdue on a day, or falls due on it or later.
func (m *Mark) Owed(day string) bool { return m.Verdict == Overdue || m.DueOn >= day }

// IsPast reports whether a failed mark is about something that was done too late, which no change of
// a record makes up for.
func (m *Mark) IsPast() bool {
	if m.Verdict != NotMet {
		return false
	}
	wasAnsweredLate := m.DueOn != "" && slices.Contains([]string{ComplaintRule, ReportRule, DisputeRule, "O-31"}, m.Rule)
	return wasAnsweredLate || slices.Contains([]string{"O-03", "O-12", "O-23", "O-24", "O-27", "S-01"}, m.Rule)
}

// ByUrgency orders marks by verdict, the worst first, and then by their dates.
func ByUrgency(a, b Mark) int {
	return cmp.Or(slices.Index(Verdicts(), a.Verdict)-slices.Index(Verdicts(), b.Verdict), ByDate(a, b))
}

// ByDate orders marks by their dates. Those without one come last.
func ByDate(a, b Mark) int {
	return cmp.Or(cmp.Compare(cmp.Or(a.DueOn, "~"), cmp.Or(b.DueOn, "~")), cmp.Compare(a.City, b.City), cmp.Compare(a.Rule, b.Rule),
		cmp.Compare(len(a.About), len(b.About)), cmp.Compare(a.About, b.About))
}

// Limits of a rule's result for one member.
const (
	maxMarks   = 100_000
	maxBecause = 20
	maxAbout   = 200 // bytes
)

var markColumns = []string{"city", "about", "verdict", "due_on", "because", "principle"}

// marks runs the rule for the member that the session shows. They are sorted by About.
func (r *Rule) marks(ctx context.Context, s *index.Session, city string) ([]Mark, error) {
	t, err := s.Select(ctx, r.Query, maxMarks)
	switch {
	case err != nil:
	case t.More:
		err = fmt.Errorf("%w: more than %d marks", errTooMuch, maxMarks)
	case !slices.Equal(t.Columns, markColumns) && !slices.Equal(t.Columns, markColumns[:5]):
		err = fmt.Errorf("%w: the columns are %v, want %v and perhaps principle", index.ErrBadQuery, t.Columns, markColumns[:5])
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", r.ID, err)
	}
	out := make([]Mark, len(t.Rows))
	for i, row := range t.Rows {
		if out[i], err = r.parseMark(row); err == nil && out[i].City != city {
			err = fmt.Errorf("it gives %.70q a mark while judging %s", out[i].City, city)
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w: %w", r.ID, index.ErrBadQuery, err)
		}
	}
	slices.SortFunc(out, func(a, b Mark) int { return cmp.Compare(a.About, b.About) })
	for i := 1; i < len(out); i++ {
		if out[i].About == out[i-1].About {
			return nil, fmt.Errorf("%s: %w: two marks are about %q", r.ID, index.ErrBadQuery, out[i].About)
		}
	}
	return out, nil
}

func (r *Rule) parseMark(row []any) (Mark, error) {
	text := func(column int) string {
		if column >= len(row) || row[column] == nil {
			return ""
		}
		if s, ok := row[column].(string); ok {
			return s
		}
		return fmt.Sprint(row[column])
	}
	m := Mark{City: text(0), Rule: r.ID, About: text(1), Verdict: Verdict(text(2)), DueOn: text(3), Principle: r.Principle}
	if !slices.Contains(Verdicts(), m.Verdict) || len(m.About) > maxAbout {
		return m, fmt.Errorf("%.40q is no verdict, or %.40q is too long", m.Verdict, m.About)
	}
	if !IsDay(m.DueOn) { // A city's malformed date must not stop the judging of its other records.
		if m.DueOn = ""; m.Verdict == Overdue {
			m.Verdict = NotMet
		}
	}
	for id := range strings.FieldsFuncSeq(text(4), func(r rune) bool { return r == ',' }) {
		n, err := strconv.ParseInt(id, 10, 64)
		if err != nil {
			return m, fmt.Errorf("because has %.40q, which is no id", id)
		}
		m.Because = append(m.Because, n)
	}
	slices.Sort(m.Because)
	m.Because = slices.Compact(m.Because)
	m.Because = slices.Clone(m.Because[:min(len(m.Because), maxBecause)])
	if len(row) == len(markColumns) {
		var err error
		if m.Principle, err = strconv.Atoi(text(5)); err != nil || m.Principle < 1 || m.Principle > Principles {
			return m, fmt.Errorf("%.40q is no principle", text(5))
		}
	}
	return m, nil
}
