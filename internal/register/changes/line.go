package changes

import (
	"fmt"

	"github.com/cityproof/cityproof/internal/register/words"
)

// maxNamed is how many changes of one kind are told one by one.
const maxNamed = 3

// Line is one or more changes of one field and effect that a single sentence tells.
type Line []Change

// Group puts the changes of one city into lines, in the order of their first changes. A line
// holds the items that one list gains or loses, or many changes of one field in one record, or
// the same change in several records. A change that is given twice is told once.
func Group(all []Change) []Line {
	var distinct []Change
	seen, inRecord := map[string]bool{}, map[string]int{}
	for _, c := range all {
		if key := c.Record + c.kind() + c.values(); !seen[key] {
			seen[key] = true
			inRecord[c.Record+c.kind()]++
			distinct = append(distinct, c)
		}
	}
	var lines []Line
	position := map[string]int{}
	for _, c := range distinct {
		key := c.Record + c.kind()
		switch n := inRecord[key]; {
		case n > 1 && c.Listable():
			key += c.Item.String()
		case n <= maxNamed, c.InWords():
			key = c.kind() + c.values()
		}
		if _, ok := position[key]; !ok {
			position[key] = len(lines)
			lines = append(lines, nil)
		}
		lines[position[key]] = append(lines[position[key]], c)
	}
	return lines
}

func (c Change) kind() string {
	return fmt.Sprintln("", c.Field, c.Topic, c.shape(), c.Effect, c.Stated)
}

func (c Change) values() string {
	if !c.InWords() && !c.countsPlaces() { // Long cells and lists may differ only in their edits.
		c.Edits = nil
	}
	return fmt.Sprintf("%q%q%q%q%q%q", c.Of, c.Item, c.Old, c.New, c.Edits, c.Named)
}

// Listable reports whether c adds or removes an item that a sentence can list with others.
func (c Change) Listable() bool {
	if c.Field == "source.prohibited" || c.Field == "source.recipients" || c.Field == "data_use.government_access.ban" {
		return true
	}
	if c.countsPlaces() || c.InWords() {
		return false
	}
	path := fieldsOf(c.Field)
	return len(path) > 0 && path[len(path)-1].IsList() && c.shape() != "changed" && c.Field != "data_use.retention"
}

// Sentence tells the line in one sentence without a full stop. The line must not be empty.
func (line Line) Sentence(l *words.Language, city words.Phrase) words.Phrase {
	head, total := line[0], len(line)
	for _, c := range line {
		total += c.More
	}
	switch {
	case total == 1:
		return head.Sentence(l, city)
	case head.Record != line[len(line)-1].Record:
		return l.Say("change.line.records", "sentence", head.Sentence(l, city), "n", len(line)-1)
	case !head.Listable():
		return l.Say("change.line.alike", "sentence", head.Sentence(l, city), "n", total-1)
	}
	var named []words.Phrase
	for _, c := range first(line, maxNamed) {
		v := c.New
		if v.IsZero() {
			v = c.Old
		}
		named = append(named, c.inline(l, v))
	}
	if total > len(named) {
		named = append(named, l.Say("change.line.more", "n", total-len(named)))
	}
	return head.sentence(l, city, l.List(named...), l.List(named...))
}
