package mapping

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
)

// This file reads and writes what a person has decided about rows, technologies and columns:
//
//	ours: yes
//	public:
//	  column: Classification
//	  yes: [Public]
//	  no: [Secret, ""]
//	uses:
//	  face recognition:
//	    Gate helper: yes
//	undecided: [Remarks]

// The answers that stand for Mapping.AsksPublic and RowAnswer.IsFile.
const (
	ask       = "ask"
	wholeFile = "file"
)

func (p *parser) rowAnswer(m *Mapping, q RowQuestion) func(*draft.Node) {
	return func(n *draft.Node) {
		if q == Public && n.Shape != draft.Map && strings.EqualFold(n.Text, ask) {
			m.AsksPublic = true
			return
		}
		if q == Public && n.Shape != draft.Map && strings.EqualFold(n.Text, wholeFile) {
			m.AnswerRows(q, RowAnswer{All: true, IsFile: true})
			return
		}
		if n.Shape != draft.Map {
			if p.text(n) != "" {
				m.AnswerRows(q, RowAnswer{All: p.yes(n)})
			}
			return
		}
		a := RowAnswer{Values: map[string]bool{}}
		values := func(yes bool) func(*draft.Node) {
			return func(list *draft.Node) {
				for _, value := range p.literals(list) {
					if was, isListed := a.Values[value]; isListed && was != yes {
						p.fail(list.Line, value, "this value stands under both yes and no", nil)
					}
					a.Values[value] = yes
				}
			}
		}
		p.keys(n, map[string]func(*draft.Node){
			"column": func(head *draft.Node) { a.Column = head.Text },
			"yes":    values(true),
			"no":     values(false),
		})
		if a.Column == "" {
			p.fail(n.Line, string(q), "want yes, no, or a column with its values under yes and no", nil)
		}
		m.AnswerRows(q, a)
	}
}

// literals is like list, but a question mark stands for itself.
func (p *parser) literals(n *draft.Node) (texts []string) {
	items := n.Items
	if n.Shape != draft.List && !n.Absent {
		items = []*draft.Node{n}
	}
	for _, item := range items {
		texts = append(texts, cmp.Or(p.text(item), item.Text))
	}
	return texts
}

func (p *parser) uses(m *Mapping, n *draft.Node) {
	technologies := map[string]func(*draft.Node){}
	for _, watched := range vocabulary.WatchTerms() {
		technologies[watched.Name] = func(rows *draft.Node) {
			for _, row := range p.entries(rows) {
				if p.text(row.Value) != "" {
					m.AnswerUse(Use{watched.Name, row.Key}, p.yes(row.Value))
				}
			}
		}
	}
	p.keys(n, technologies)
}

// markUndecided takes the file's list. Whoever has given such a column a meaning has settled the
// doubt about leaving it out.
func (m *Mapping) markUndecided(heads []string) {
	for _, head := range heads {
		if c := m.Column(head); c != nil {
			c.Undecided = c.To == Unused
			c.Unsure = c.Unsure && c.Undecided
		}
	}
}

func yesOrNo(yes bool) string {
	if yes {
		return "yes"
	}
	return "no"
}

const publicHelp = "# A script publishes nothing until this is answered. Write file if anybody could be given the whole file.\n" +
	"# Otherwise write ask, or a rule such as {column: Marking, yes: [Open], no: [Secret]}, and a person reviews the rows.\n"

func (w *writer) rowAnswers(m *Mapping) {
	for _, q := range RowQuestions(Places) {
		if q == Public && m.AsksPublic && !m.Restricts(q) {
			fmt.Fprintf(w, "%s: %s\n", q, ask)
			continue
		}
		a, isAnswered := m.RowAnswers[q]
		if !isAnswered && q == Public && !m.IsCopy {
			fmt.Fprintf(w, "%s%s: %q\n", publicHelp, q, open)
		}
		if !isAnswered {
			continue
		}
		if a.IsFile {
			fmt.Fprintf(w, "%s: %s\n", q, wholeFile)
			continue
		}
		if a.Column == "" {
			fmt.Fprintf(w, "%s: %s\n", q, yesOrNo(a.All))
			continue
		}
		fmt.Fprintf(w, "%s:\n  column: %s\n", q, quote(a.Column))
		for _, yes := range []bool{true, false} {
			fmt.Fprintf(w, "  %s:\n", yesOrNo(yes))
			for _, value := range slices.Sorted(maps.Keys(a.Values)) {
				if a.Values[value] == yes {
					fmt.Fprintf(w, "    - %s\n", quote(value))
				}
			}
		}
	}
}

func (w *writer) uses(all map[Use]bool) {
	if len(all) > 0 {
		w.WriteString("uses:\n")
	}
	byTechnology := func(a, b Use) int { return cmp.Or(cmp.Compare(a.Technology, b.Technology), cmp.Compare(a.Row, b.Row)) }
	last := ""
	for _, u := range slices.SortedFunc(maps.Keys(all), byTechnology) {
		if u.Technology != last {
			fmt.Fprintf(w, "  %s:\n", quote(u.Technology))
		}
		last = u.Technology
		fmt.Fprintf(w, "    %s: %s\n", quote(u.Row), yesOrNo(all[u]))
	}
}

func (w *writer) undecided(columns []Column) {
	const title = "# Nobody has decided about these columns. To publish one as original text, give it the meaning\n" +
		"# text below. To keep it private, take it off this list.\nundecided:\n"
	before := title
	for _, c := range columns {
		if c.Undecided && c.To == Unused {
			fmt.Fprintf(w, "%s  - %s\n", before, quote(c.Head))
			before = ""
		}
	}
}
