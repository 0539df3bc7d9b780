package mapping

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/register/draft"
)

// AllRows stands in an Answer for the rows that have none of their own.
const AllRows = "all"

// Answer is what a person says to a question that no column answers.
type Answer struct {
	Question string
	ByRow    map[string][]string // by the row's name, or AllRows
	Help     string              // a comment in the file, which is not read back
}

// AnswerTo returns the answer that holds for a row, or nil.
func (m *Mapping) AnswerTo(question, row string) []string {
	for _, a := range m.Answers {
		if a.Question == question && a.ByRow[row] != nil {
			return a.ByRow[row]
		} else if a.Question == question {
			return a.ByRow[AllRows]
		}
	}
	return nil
}

func (p *parser) answers(n *draft.Node) (all []Answer) {
	for _, e := range p.entries(n) {
		a, rows := Answer{Question: e.Key, ByRow: map[string][]string{}}, e.Value.Entries
		if e.Value.Shape != draft.Map {
			rows = []draft.Entry{{Key: AllRows, Value: e.Value}}
		}
		for _, row := range rows {
			if values := p.list(row.Value); cmp.Or(values...) != "" {
				a.ByRow[row.Key] = values
			}
		}
		all = append(all, a)
	}
	return all
}

func (w *writer) answers(all []Answer) {
	if len(all) > 0 {
		w.WriteString("# For --complete. Replace each question mark. Below \"all\", a row's name gives that row its own answer.\nanswers:\n")
	}
	for _, a := range all {
		for line := range strings.Lines(a.Help) {
			fmt.Fprintf(w, "  # %s\n", strings.TrimSpace(strings.Map(printable, line)))
		}
		fmt.Fprintf(w, "  %s:\n", quote(a.Question))
		if a.ByRow[AllRows] == nil {
			fmt.Fprintf(w, "    %s: %s\n", AllRows, quote(open))
		}
		for _, row := range slices.Sorted(maps.Keys(a.ByRow)) {
			var values []string
			for _, value := range a.ByRow[row] {
				values = append(values, quote(value))
			}
			text := strings.Join(values, ", ")
			if len(values) > 1 {
				text = "[" + text + "]"
			}
			fmt.Fprintf(w, "    %s: %s\n", quote(row), text)
		}
	}
}
