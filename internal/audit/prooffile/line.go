package prooffile

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/audit/absence"
)

// Line is one claim of a true file, or one limit. Its Kind says which values it has.
type Line struct {
	Kind string `json:"kind"`
	City string `json:"city,omitempty"`
	Term string `json:"term,omitempty"` // a technology's code
	Word string `json:"word,omitempty"`
	From string `json:"from,omitempty"` // RFC 3339
	Time string `json:"time,omitempty"` // RFC 3339
	// Records are versions, like "dep/17 v2".
	Records []string `json:"records,omitempty"`
	// Operator is the id of the member who runs the log.
	Operator string `json:"operator,omitempty"`
	// Titles has those of the Records, and the name of the Operator, where they are known.
	Titles map[string]string `json:"titles,omitempty"`
	// Standing is when the witnesses signed the registry that gives the city's standing, in RFC 3339.
	Standing string `json:"standing,omitempty"`
	// Coded counts the searched systems that list their technologies, and Uncoded the others.
	Coded   int `json:"coded,omitempty"`
	Uncoded int `json:"uncoded,omitempty"`
	// Words are those that were sought for the Term.
	Words []string `json:"words,omitempty"`
	// Text says it in English.
	Text string `json:"text"`
}

// maxNamed is the most records, entries or words that a sentence names.
const maxNamed = 20

// parts fills the parts of a wording with the line's values.
func (l Line) parts(wording string) []string { return fill(wording, l.values()) }

// values returns the line's values as a sentence has them. One that the line lacks is empty.
func (l Line) values() map[string]string {
	records := make([]string, len(l.Records))
	for i, record := range l.Records {
		records[i] = titled(l.Titles[record], record)
	}
	termName := ""
	if l.Term != "" {
		term, _ := absence.Resolve(l.Term) // The search has resolved it.
		termName = term.Label("en")
	}
	return map[string]string{
		"city": l.City, "operator": named(l.Titles[l.Operator], l.Operator), "term": termName, "word": oneLine(l.Word),
		"records": firstOf(records), "words": firstOf(l.Words), "coded": number(l.Coded), "uncoded": number(l.Uncoded),
		"from": moment(l.From), "time": moment(l.Time), "standing": moment(l.Standing),
	}
}

// fill returns the parts of a wording that have all their values.
func fill(wording string, values map[string]string) (parts []string) {
	for part := range strings.SplitSeq(wording, "\n") {
		pieces, isComplete := strings.Split(part, "{"), true
		for i := 1; i < len(pieces); i++ {
			name, rest, _ := strings.Cut(pieces[i], "}")
			pieces[i] = values[name] + rest
			isComplete = isComplete && values[name] != ""
		}
		if isComplete {
			parts = append(parts, strings.Join(pieces, ""))
		}
	}
	return parts
}

func named(name, id string) string {
	if name == "" {
		return id
	}
	return name + " (" + id + ")"
}

func titled(title, record string) string {
	if title == "" {
		return record
	}
	return named("“"+title+"”", record)
}

func firstOf(all []string) string {
	if len(all) <= maxNamed {
		return strings.Join(all, ", ")
	}
	return fmt.Sprintf("%s, … (+%d)", strings.Join(all[:maxNamed], ", "), len(all)-maxNamed)
}

func number(n int) string {
	if n == 0 {
		return ""
	}
	return strconv.Itoa(n)
}

func moment(rfc3339 string) string {
	return strings.Replace(strings.Replace(rfc3339, "T", " ", 1), "Z", " UTC", 1)
}

// oneLine makes one space of each run of white space, with which a text could seem to begin a new line.
func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

// worded returns the lines of some kinds in their order. Lines that differ only in their records become one.
func worded(lines []Line, wordings []Wording) []Line {
	out := []Line{}
	for _, w := range wordings {
		for _, l := range merged(lines, w.Kind) {
			l.Text = strings.Join(l.parts(w.Text), " ")
			out = append(out, l)
		}
	}
	return out
}

func merged(lines []Line, kind string) (out []Line) {
	places := map[[6]string]int{}
	for _, l := range lines {
		if l.Kind != kind {
			continue
		}
		values := [6]string{l.City, l.Term, l.Word, l.From, l.Time, l.Operator}
		if at, ok := places[values]; ok {
			out[at].Records = slices.Concat(out[at].Records, l.Records)
			out[at].Titles = mergedTitles(out[at].Titles, l.Titles)
			continue
		}
		places[values] = len(out)
		out = append(out, l)
	}
	for i := range out {
		out[i].Records = distinct(out[i].Records)
	}
	return out
}

// mergedTitles keeps the first title of a record that both have.
func mergedTitles(first, second map[string]string) map[string]string {
	if len(second) == 0 {
		return first
	}
	all := maps.Clone(second)
	maps.Copy(all, first)
	return all
}

func distinct(records []string) (out []string) {
	seen := map[string]bool{}
	for _, r := range records {
		if !seen[r] {
			out = append(out, r)
		}
		seen[r] = true
	}
	return out
}
