package rulebook

import (
	"fmt"
	"slices"
	"strings"
)

// OverallFile is the optional file of a book that names the rules of the overall score. It is no line of the
// ScoringFile, because earlier programs would overlook that, and call true scorecards false.
const OverallFile = "overall.sql"

// overall is what an OverallFile says. Without one, all rules count.
type overall struct {
	name  string
	rules []string
}

func parseOverall(files map[string]string) (o overall, err error) {
	var rules string
	if _, err := parseHeading(files[OverallFile], []headingLine{{"Name", &o.name}, {"Rules", &rules}}); err != nil {
		return o, err
	}
	o.rules = strings.Fields(rules)
	if len(o.rules) == 0 || files[ScoringFile] == "" {
		return o, fmt.Errorf("it needs at least one rule, and the file %s", ScoringFile)
	}
	for _, id := range o.rules {
		if !IsRuleID(id) || files[id+".sql"] == "" {
			return o, fmt.Errorf("the book has no rule %.40q", id)
		}
	}
	return o, nil
}

// RanksDuties reports whether only some rules give the rank, so that a city's Conduct must stand beside it.
func (b *Book) RanksDuties() bool { return b.overall.rules != nil }

// Ranks reports whether a rule is among those of the OverallFile.
func (b *Book) Ranks(rule string) bool { return slices.Contains(b.overall.rules, rule) }

// Counts reports whether a city lowers its overall score by failing a rule.
func (b *Book) Counts(rule string) bool {
	r := b.Rule(rule)
	return r != nil && r.Weight > 0 && (b.Ranks(rule) || !b.RanksDuties())
}

// Conduct counts what a city's systems and pledges show.
type Conduct struct {
	// Systems need an assessment, or have an exemption from it.
	Systems  int `json:"systems_to_assess"`
	Assessed int `json:"systems_assessed"`
	Missed   int `json:"pledges_missed"`
	// LateAnswers counts the complaints about one record from one day as one.
	LateAnswers    int `json:"complaint_deadlines_missed"`
	Contradictions int `json:"contradictions"`
	Erased         int `json:"texts_erased"`
}

// add leaves out a record that can't be read.
func (c *Conduct) add(m Mark) {
	switch {
	case m.Verdict == Unknown:
	case m.Rule == AssessmentRule:
		c.Systems++
		if m.Verdict == Met {
			c.Assessed++
		}
	case !m.Verdict.Failed():
	case m.Rule == PledgeRule:
		c.Missed++
	case m.Rule == ComplaintRule:
		c.LateAnswers++
	case m.Rule == DenialRule:
		c.Contradictions++
	}
}
