package rulebook

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/draft"
)

// Principles is the number of principles. They are those of the vocabulary GSCA_PRINCIPLE, counted from 1.
const Principles = 5

// Limits of a rule.
const (
	maxQueryLines = 40
	maxWeight     = 10
	maxHeading    = 300 // characters in a line of the heading
)

// Rule is one duty. An id that begins with "O-" is a city's, and one with "S-" the secretariat's.
type Rule struct {
	ID       string `json:"id"`
	Title    string `json:"title"`
	Sentence string `json:"sentence"`
	// Principle is 0 if the rule counts for none, or if its query names one for each mark.
	Principle int    `json:"principle"`
	Weight    int    `json:"weight"` // 0: it does not count in the score
	Source    string `json:"source"`
	Query     string `json:"query"`

	cases string
}

// ForSecretariat reports whether the secretariat owes the duty.
func (r *Rule) ForSecretariat() bool { return strings.HasPrefix(r.ID, "S-") }

// TitleMessage returns the id of the message that may translate the title. It does so only if its
// English text is the title, because an alliance can reword any rule.
func (r *Rule) TitleMessage() string {
	if first := Shipped().Rule(r.ID); first != nil && first.Title != r.Title {
		return "rule." + r.ID + ".second"
	}
	return "rule." + r.ID
}

// SentenceMessage is like TitleMessage, for the sentence.
func (r *Rule) SentenceMessage() string {
	if second := Second().Rule(r.ID); second != nil && second.Sentence != r.Sentence && Third().Rule(r.ID).Sentence == r.Sentence {
		return "rule." + r.ID + ".third.text"
	}
	if first := Shipped().Rule(r.ID); first != nil && first.Sentence != r.Sentence {
		return "rule." + r.ID + ".second.text"
	}
	return "rule." + r.ID + ".text"
}

var ruleFile = lazy.Regexp(`^[OS]-\d\d\.sql$`)

// IsRuleID reports whether a text has the form of one.
func IsRuleID(text string) bool { return ruleFile.MatchString(text + ".sql") }

func parseRule(name, text string) (*Rule, error) {
	if !ruleFile.MatchString(name) {
		return nil, errors.New("a rule's file is named like O-01.sql or S-01.sql")
	}
	r := &Rule{ID: strings.TrimSuffix(name, ".sql")}
	var principle, weight string
	text, err := parseHeading(text, []headingLine{
		{"Title", &r.Title}, {"Rule", &r.Sentence}, {"Principle", &principle}, {"Weight", &weight}, {"Source", &r.Source},
	})
	if err != nil {
		return nil, err
	}
	if r.Principle, err = strconv.Atoi(principle); err != nil || r.Principle < 0 || r.Principle > Principles {
		return nil, fmt.Errorf("the principle is %q, want 0 to %d", principle, Principles)
	}
	if r.Weight, err = strconv.Atoi(weight); err != nil || r.Weight < 0 || r.Weight > maxWeight {
		return nil, fmt.Errorf("the weight is %q, want 0 to %d", weight, maxWeight)
	}
	query, cases, _ := strings.Cut(text, "/* Cases\n")
	cases, closed := strings.CutSuffix(strings.TrimSpace(cases), "*/")
	if !closed {
		return nil, errors.New(`want test cases at the end, between "/* Cases" and "*/"`)
	}
	r.Query, r.cases = strings.TrimSpace(query), cases
	if lines := 1 + strings.Count(r.Query, "\n"); lines > maxQueryLines {
		return nil, fmt.Errorf("the query has %d lines, more than %d; move a part into %s", lines, maxQueryLines, SharedFile)
	}
	return r, nil
}

// headingLine is a line "-- NAME: VALUE" at the top of a file.
type headingLine struct {
	name  string
	value *string
}

// parseHeading fills in the values of the lines with which a file must begin, and returns the rest.
func parseHeading(text string, lines []headingLine) (string, error) {
	if !utf8.ValidString(text) || strings.ContainsFunc(text, func(r rune) bool { return r != '\n' && draft.IsHidden(r) }) {
		return "", errors.New("it has invisible characters; use spaces and Unix line ends")
	}
	for _, field := range lines {
		line, rest, _ := strings.Cut(text, "\n")
		value, ok := strings.CutPrefix(line, "-- "+field.name+": ")
		if !ok || value == "" || utf8.RuneCountInString(value) > maxHeading {
			return "", fmt.Errorf("want a line \"-- %s: …\" of at most %d characters, found %.40q", field.name, maxHeading, line)
		}
		*field.value, text = value, rest
	}
	return text, nil
}
