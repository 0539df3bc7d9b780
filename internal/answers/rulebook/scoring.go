package rulebook

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// ScoringFile is the optional file of a book that says how marks become scores.
const ScoringFile = "scores.sql"

// needsPrefix begins the name of a needsFile.
const needsPrefix = "needs-schema-"

// needsFile names the newest schema whose records a book reads. A program that can't read those
// refuses the whole book, where it would otherwise mark a city down for what it can't see. The
// number is in the name, because programs that know no such file quote only that in their error.
var needsFile = lazy.Regexp(`^` + needsPrefix + `(\d{1,4})\.sql$`)

// checkNeeds returns an error if a book needs a newer program.
func checkNeeds(files map[string]string) error {
	newest := 0
	for name := range files {
		if match := needsFile.FindStringSubmatch(name); match != nil {
			n, _ := strconv.Atoi(match[1]) // It has at most four digits.
			newest = max(newest, n)
		}
	}
	if newest > declaration.Schema {
		return fmt.Errorf("it reads records of schema %d, which need a newer program", newest)
	}
	return nil
}

// scoring is what a ScoringFile says.
type scoring struct {
	given        bool // the book has that file
	columns      [Principles]string
	few          int      // see Book.Few
	onlyFailures []string // see dropPasses
}

func parseScoring(text string) (scoring, error) {
	s := scoring{given: true}
	var lines []headingLine
	for i := range s.columns {
		lines = append(lines, headingLine{"Column " + strconv.Itoa(i+1), &s.columns[i]})
	}
	var few, onlyFailures string
	lines = append(lines, headingLine{"Few checks", &few}, headingLine{"Only failures count", &onlyFailures})
	_, err := parseHeading(text, lines)
	if err != nil {
		return s, err
	}
	if s.few, err = strconv.Atoi(few); err != nil || s.few < 0 {
		return s, fmt.Errorf("few checks are %q, want a number from 0 on", few)
	}
	if onlyFailures != "none" {
		s.onlyFailures = strings.Fields(onlyFailures)
	}
	for _, id := range s.onlyFailures {
		if !IsRuleID(id) {
			return s, fmt.Errorf("%.40q is no rule; want ids such as O-22 O-28, or the word none", id)
		}
	}
	return s, nil
}

// Column returns the name that the book gives to the score of a principle, and the id of the message
// that may translate it (see Rule.TitleMessage). Both are empty if the book names none.
func (b *Book) Column(principle int) (message, name string) {
	if principle == 0 && b.RanksDuties() {
		return "rule.column.0", b.overall.name
	}
	if !b.scoring.given || principle < 1 || principle > Principles {
		return "", ""
	}
	return "rule.column." + strconv.Itoa(principle), b.scoring.columns[principle-1]
}

// Few reports whether a score rests on so few checks that it is shown as "1 of 2". A percentage
// would claim more than they tell.
func (b *Book) Few(s Score) bool { return s.Checks > 0 && s.Checks <= b.scoring.few }

// dropPasses takes the weight from rules that count only if they fail. Those apply only to the
// cities that the secretariat has checked, so a pass that earned points would cost all the others.
func (s *scoring) dropPasses(tallies []Tally) {
	for i, t := range tallies {
		if t.Met == t.Checks && slices.Contains(s.onlyFailures, t.Rule) {
			tallies[i].Weight = 0
		}
	}
}

// charge is what a finding says of a duty. The subject is without its city, and may be empty.
type charge struct{ rule, subject, dueOn string }

// concessions has the charges that a city disputed and the secretariat then withdrew, each with the
// id of the withdrawal.
type concessions map[charge]int64

// concessions returns those of the member that a session shows.
func (b *Book) concessions(ctx context.Context, s *index.Session) (concessions, error) {
	out := concessions{}
	if !b.scoring.given {
		return out, nil
	}
	t, err := s.Select(ctx, concededQuery, maxMarks)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", SharedFile, err)
	}
	for _, row := range t.Rows {
		var c charge
		c.rule, _ = row[0].(string)
		c.subject, _ = row[1].(string)
		c.dueOn, _ = row[2].(string)
		id, _ := row[3].(int64)
		out[c] = max(out[c], id)
	}
	return out, nil
}

// apply lifts the failed marks that were conceded. Only a date tells one failure from the next, so a
// mark without one stays: else one concession would excuse the city for ever.
func (c concessions) apply(marks []Mark) []Mark {
	for i := 0; i < len(marks) && len(c) > 0; i++ {
		m := &marks[i]
		key, _ := m.Record()
		withdrawal, ok := c[charge{m.Rule, strings.TrimPrefix(key, m.City+"/"), m.DueOn}]
		if ok && m.DueOn != "" && m.Verdict.Failed() {
			m.Verdict, m.DueOn = NotApplicable, ""
			m.Because = slices.Sorted(slices.Values(append(m.Because, withdrawal)))
		}
	}
	return marks
}

// voidForked takes rank and score from the cities that are in doubt, also if the proof came after
// the report's day: nobody knows which history was true then. Format keeps that day's own line,
// because a scorecard that was signed must stay true.
func (r *Report) voidForked(cities []index.City) {
	for i := range cities {
		a := r.Account(cities[i].ID)
		if !cities[i].InDoubt || a == nil || a.Unranked == Forked {
			continue
		}
		if r.beforeFork == nil {
			r.beforeFork = map[string]*Account{}
		}
		void := *a
		void.Unranked, void.NewUntil = Forked, ""
		r.beforeFork[a.City], r.Accounts[slices.Index(r.Accounts, a)] = a, &void
	}
}
