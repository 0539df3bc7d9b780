package publish

import (
	"cmp"
	"fmt"
	"net/url"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file asks the person at the terminal about a table's rows and technologies. What she leaves
// open, publishing asks again.

func typed(p words.Phrase) string { return term.Line(words.Typed(p.String())) }

// prompt returns a line in small letters. The end of the input is no answer.
func prompt(a *app.App, text string) (string, error) {
	line, err := a.Ask(a.Out, text)
	return strings.ToLower(line), err
}

func yesOrNo(line string) (yes, isAnswer bool) {
	yes = line == "y" || line == "yes"
	return yes, yes || line == "n" || line == "no"
}

// askRow asks one question about the rows.
func (im *importing) askRow(a *app.App, q *tables.Question) (url.Values, error) {
	const few = 8
	var columns []tables.Choice
	if q.Rule != nil {
		columns = q.Rule.Columns
	}
	a.Note("")
	if q.Hint != nil {
		a.Note("%s\n", a.Fit(typed(q.Hint)))
	}
	a.Note("%s\n  y  %s\n  n  %s", a.Fit(typed(q.Label)), typed(q.Choices[0].Label), typed(q.Choices[1].Label))
	offersFile := q.Choices[len(q.Choices)-1].Value == tables.WholeFile
	if offersFile {
		a.Note("%s", term.Hang("  f  ", typed(q.Choices[len(q.Choices)-1].Label), a.Width()))
	}
	question := "Type y, n or press Enter to decide later. [y/n] "
	if columns != nil {
		a.Note("Or it depends on a column:")
		listColumns(a, columns, few)
		question = "Type y, n or a column's number, or press Enter to decide later. [y/n] "
	}
	for {
		line, err := prompt(a, question)
		if err != nil || line == "" {
			return nil, err
		}
		yes, isAnswer := yesOrNo(line)
		n, _ := strconv.Atoi(line) // What is no number is asked again.
		switch {
		case line == "more":
			listColumns(a, columns, len(columns))
		case line == "f" && offersFile:
			return url.Values{q.ID: {tables.WholeFile}}, nil
		case isAnswer:
			return answerOf(q, yes), nil
		case n >= 1 && n <= len(columns):
			return im.askRule(a, q, columns[n-1].Value)
		}
	}
}

// answerOf answers a question whose first choices are yes and no.
func answerOf(q *tables.Question, yes bool) url.Values {
	if yes {
		return url.Values{q.ID: {q.Choices[0].Value}}
	}
	return url.Values{q.ID: {q.Choices[1].Value}}
}

// askRule asks how an answer depends on a column.
func (im *importing) askRule(a *app.App, q *tables.Question, column string) (url.Values, error) {
	isRicher := false
	if q.Rule.Richer != nil {
		var err error
		isRicher, err = a.Agrees(typed(q.Rule.Richer) + " Is that so?")
		if err != nil {
			return nil, err
		}
	}
	if isRicher && q.ID == tables.RowsPrefix+string(mapping.Devices) { // Its cells are numbers then, and no marks.
		return tables.ByColumn(q.ID, column, nil, true), nil
	}
	values, err := askNewValues(a, im.ValuesOf(words.English(), q.ID, column))
	if values == nil {
		return nil, err
	}
	return tables.ByColumn(q.ID, column, values, isRicher), nil
}

// askNewValues asks about the values that no answer covers. It returns all that mean yes, or nil after Enter.
func askNewValues(a *app.App, q *tables.Question) ([]string, error) {
	values, fresh := []string{}, []tables.Choice{}
	var isInAll []bool
	a.Note("\n%s", a.Fit(typed(q.Label)))
	for _, c := range q.Choices {
		if c.IsNew {
			fresh, isInAll = append(fresh, c), append(isInAll, !c.IsPrivate)
			a.Note("%3d  %s%s", len(fresh), typed(c.Label), map[bool]string{true: ` (not in "all")`}[c.IsPrivate])
		} else if c.Chosen {
			values = append(values, c.Value)
		}
	}
	ticked, err := askTicks(a, `Type numbers such as "1 3-5", "all" or "none", or press Enter to decide later: `, isInAll)
	if ticked == nil {
		return nil, err
	}
	return append(values, tickedValues(fresh, ticked)...), nil
}

func tickedValues(choices []tables.Choice, ticked []bool) (values []string) {
	for i, c := range choices {
		if ticked[i] {
			values = append(values, c.Value)
		}
	}
	return values
}

// askTicks returns which items of a list were chosen, or nil after Enter. all is what "all" chooses.
func askTicks(a *app.App, question string, all []bool) ([]bool, error) {
	for {
		line, err := prompt(a, question)
		if err != nil || line == "" {
			return nil, err
		}
		if ticked := parseTicks(line, all); ticked != nil {
			return ticked, nil
		}
	}
}

func parseTicks(line string, all []bool) []bool {
	ticked := make([]bool, len(all))
	if line == "none" {
		return ticked
	}
	if rest, isAll := strings.CutPrefix(line, "all"); isAll {
		copy(ticked, all)
		line = rest
	}
	for part := range strings.FieldsSeq(strings.ReplaceAll(line, ",", " ")) {
		from, to, _ := strings.Cut(part, "-")
		first, _ := strconv.Atoi(from) // What is no number gives 0, which is refused.
		last, _ := strconv.Atoi(cmp.Or(to, from))
		if first < 1 || last < first || last > len(all) {
			return nil
		}
		for i := first; i <= last; i++ {
			ticked[i-1] = true
		}
	}
	return ticked
}

// askYesOrNo puts a question about what was assumed. isAnswer is false after Enter.
func askYesOrNo(a *app.App, q *tables.Question) (yes, isAnswer bool, err error) {
	if q.Hint != nil {
		a.Note("\n%s", term.Hang("The table says: ", typed(q.Hint), a.Width()))
	}
	for {
		line, err := prompt(a, a.Fit(typed(q.Label))+" [y/n] ")
		if err != nil {
			return false, false, err
		}
		if yes, isAnswer = yesOrNo(line); isAnswer || line == "" {
			return yes, isAnswer, nil
		}
	}
}

// askerAt returns an office.Office.Ask for the terminal.
func askerAt(a *app.App) func(*office.Source, assumption.Assumption) (bool, error) {
	var last *office.Source
	return func(s *office.Source, q assumption.Assumption) (bool, error) {
		if s != last {
			a.Note("%s comes from a table with open questions.", term.Line(s.File))
		}
		last = s
		yes, _, err := askYesOrNo(a, tables.AskAssumed(words.English(), q))
		return yes, err
	}
}

// assumed is an assumption in the JSON of import.
type assumed struct {
	assumption.Assumption
	Text string `json:"text"`
}

func (acc *tableAccount) assume(all []assumption.Assumption) {
	for _, q := range all {
		acc.Assumed = append(acc.Assumed, assumed{q, words.Typed(q.Say(words.English()).String())})
	}
}

func printAssumed(a *app.App, all []assumption.Assumption) {
	if len(all) == 0 {
		return
	}
	a.Say("Assumed, until you answer in a terminal, at the desk or in the mapping:")
	for _, q := range all[:min(len(all), term.MaxItems)] {
		a.Say("%s", term.Hang(fmt.Sprintf("  %-9s", q.Question), typed(q.Say(words.English())), a.Width()))
	}
	if more := len(all) - term.MaxItems; more > 0 {
		a.Say("  … and %d more", more)
	}
	a.Say("")
}
