package publish

import (
	"cmp"
	"fmt"
	"slices"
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

// This file asks the person at the terminal about a table's rows and technologies. Enter
// leaves a question open, and publishing then asks it again.

// isAttended reports whether there is such a person.
func (im *importing) isAttended(a *app.App) bool {
	return a.Terminal && !im.asJSON && !im.update.yes && !im.update.dryRun && !im.isTrial && !im.byCity
}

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

// askRows asks the open questions about the rows.
func (im *importing) askRows(a *app.App) error {
	if slices.Contains(im.In.OpenRowQuestions(), mapping.Have) {
		if err := im.askStatuses(a); err != nil {
			return err
		}
	}
	for _, q := range im.In.OpenRowQuestions() {
		if err := im.askRow(a, q); err != nil {
			return err
		}
	}
	return nil
}

// askUnsettled asks about new values, and again where a column is gone.
func (im *importing) askUnsettled(a *app.App) error {
	for _, q := range im.Unsettled() {
		var err error
		if answer := im.In.Mapping.RowAnswers[q]; im.In.Lacks(answer) {
			a.Note("\nThe file no longer has the column %s.", quoted(answer.Column, 60))
			err = im.askRow(a, q)
		} else {
			_, err = im.askValues(a, q, answer)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (im *importing) askStatuses(a *app.App) error {
	const most = 12 // More are rather sentences than statuses.
	terms := mapping.Status.Terms()
	for _, c := range im.In.Mapping.Columns {
		if c.To != mapping.Status || len(c.UnknownValues()) > most {
			continue
		}
		for _, value := range c.UnknownValues() {
			a.Note("\nWhich status is %s?", quoted(value, 100))
			line := "?"
			for line != "" && !slices.Contains(terms, line) {
				var err error
				line, err = prompt(a, "Type "+strings.Join(terms, ", ")+", or press Enter for none: ")
				if err != nil {
					return err
				}
			}
			c.Values[value] = line
			im.isAnswered = im.isAnswered || line != ""
		}
	}
	return nil
}

func (im *importing) askRow(a *app.App, q mapping.RowQuestion) error {
	l, columns := words.English(), mapping.Deciders(im.In.Table)
	list := func(n int) {
		for i, c := range columns[:min(len(columns), n)] {
			a.Note("%s", term.Hang(fmt.Sprintf("%3d  ", i+1), quoted(c.Head, 60)+": "+typed(c.Say(l)), a.Width()))
		}
	}
	const few = 8
	a.Note("\n%s\n  y  Yes\n  n  %s\nOr it depends on a column:", typed(l.Say("rows."+string(q))), typed(l.Say("rows."+string(q)+".no")))
	list(few)
	if len(columns) > few {
		a.Note(`Type "more" to see all %d columns.`, len(columns))
	}
	for {
		line, err := prompt(a, "Type y, n or a column's number, or press Enter to decide later: ")
		if err != nil {
			return err
		}
		yes, isAnswer := yesOrNo(line)
		n, _ := strconv.Atoi(line) // What is no number is asked again.
		switch {
		case line == "":
			return nil
		case line == "more":
			list(len(columns))
		case isAnswer:
			im.AnswerRows(im.In.Mapping, q, mapping.RowAnswer{All: yes})
			im.isAnswered = true
			return nil
		case n >= 1 && n <= len(columns):
			return im.askColumn(a, q, columns[n-1].Head)
		}
	}
}

// askColumn asks how an answer depends on a column.
func (im *importing) askColumn(a *app.App, q mapping.RowQuestion, head string) error {
	m, answer := im.In.Mapping, mapping.RowAnswer{Column: head, Values: map[string]bool{}}
	isRicher := false
	if slices.Contains(im.Fields(), q.Richer()) {
		var err error
		isRicher, err = a.Agrees(typed(words.English().Say("rows."+string(q)+".richer")) + " Is that so?")
		if err != nil {
			return err
		}
	}
	if isRicher && q == mapping.Devices {
		im.AnswerRows(m, q, answer)
	} else if isTold, err := im.askValues(a, q, answer); !isTold {
		return err
	}
	if isRicher {
		im.Enrich(m, q)
		im.Guess(m)
		im.isAnswered = true
	}
	return nil
}

// askValues asks about the values that an answer does not cover, and reports whether it was told.
func (im *importing) askValues(a *app.App, q mapping.RowQuestion, answer mapping.RowAnswer) (bool, error) {
	l, values := words.English(), answer.NewValues(im.In.Table)
	a.Note("\n%s", a.Fit(typed(l.Say("rows."+string(q)+".tick", "column", l.Quote(words.Own(answer.Column, ""))))))
	for i, c := range values {
		a.Note("%3d  %s", i+1, typed(c.Say(l)))
	}
	ticked, err := askTicks(a, `Type numbers such as "1 3-5", "all" or "none", or press Enter to decide later: `, slices.Repeat([]bool{true}, len(values)))
	if ticked == nil {
		return false, err
	}
	for i, c := range values {
		answer.Values[c.Value] = ticked[i]
	}
	im.AnswerRows(im.In.Mapping, q, answer)
	im.isAnswered = true
	if said := im.SayOutgoing(l); said != nil {
		a.Note("%s", a.Fit(typed(said)))
	}
	return true, nil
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

// askAssumed puts one question. isAnswer is false after Enter.
func askAssumed(a *app.App, q assumption.Assumption) (yes, isAnswer bool, err error) {
	if q.Question == assumption.Uses {
		a.Note("\n%s", term.Hang("The table says: ", term.Line(q.Quote), a.Width()))
	}
	for {
		line, err := prompt(a, a.Fit(typed(q.Ask(words.English())))+" [y/n] ")
		if err != nil {
			return false, false, err
		}
		if yes, isAnswer = yesOrNo(line); isAnswer || line == "" {
			return yes, isAnswer, nil
		}
	}
}

// askSystems asks about the data uses that name a technology. One that uses it is a system too,
// because only a system can have its code.
func (im *importing) askSystems(a *app.App) error {
	m := im.In.Mapping
	for _, o := range im.In.Offers() {
		q := assumption.Assumption{Question: assumption.Uses, Row: o.Name, Technology: o.Technology, Quote: o.Sentence}
		if _, isAnswered := m.Uses[q.Use()]; isAnswered || slices.Contains(m.Systems, o.Name) {
			continue
		}
		yes, isAnswer, err := askAssumed(a, q)
		if err != nil {
			return err
		}
		if !isAnswer {
			continue
		}
		m.AnswerUse(q.Use(), yes)
		im.isAnswered = true
		if yes {
			m.Systems = append(m.Systems, o.Name)
		}
	}
	return nil
}

// askerAt returns an office.Office.Ask for the terminal.
func askerAt(a *app.App) func(*office.Source, assumption.Assumption) (bool, error) {
	var last *office.Source
	return func(s *office.Source, q assumption.Assumption) (bool, error) {
		if s != last {
			a.Note("%s comes from a table with open questions.", term.Line(s.File))
		}
		last = s
		yes, _, err := askAssumed(a, q)
		return yes, err
	}
}

// useAsker returns who asks about the technologies that new rows name, or nil if nobody attends.
func (im *importing) useAsker(a *app.App) tables.AskUse {
	if !im.isAttended(a) {
		return nil
	}
	return func(q assumption.Assumption) (bool, bool, error) {
		yes, isAnswer, err := askAssumed(a, q)
		im.isAnswered = im.isAnswered || isAnswer
		return yes, isAnswer, err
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
