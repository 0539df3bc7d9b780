package publish

import (
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file puts one of a table's questions into a terminal's words.

// put asks a question, which is one of all. It returns no answers after Enter.
func (im *importing) put(a *app.App, q *tables.Question, all []*tables.Question) (url.Values, error) {
	var values []string
	var err error
	switch {
	case q.Topic == tables.Columns:
		return im.askColumns(a, all)
	case q.Topic == tables.Rows && (q.Rule == nil || q.Rule.Values == nil || q.Hint != nil):
		return im.askRow(a, q)
	case q.Topic == tables.Rows:
		if values, err = askNewValues(a, q.Rule.Values); values != nil {
			return tables.ByColumn(q.ID, q.Rule.Column, values, false), nil
		}
	case q.Topic == tables.Technologies:
		var yes, isAnswer bool
		if yes, isAnswer, err = askYesOrNo(a, q); isAnswer {
			return answerOf(q, yes), nil
		}
	case q.Kind == tables.Checkbox:
		values, err = askOwners(a, q)
	case q.Ambiguity != nil:
		values, err = askAmbiguity(a, *q.Ambiguity)
	case q.Topic == tables.Terms:
		values, err = askTerm(a, q)
	case q.Kind == tables.Text:
		values, err = askText(a, q)
	default:
		values, err = askOne(a, q)
	}
	if values == nil {
		return nil, err
	}
	return url.Values{q.ID: values}, nil
}

// showEffect says what some answers have done, where that is not plain.
func (im *importing) showEffect(a *app.App, answers url.Values) {
	if answers.Has(tables.OrganisationID) && im.Options.Only != "" {
		a.Note("%s", a.Fit("For an update or a script, give --only "+term.Line(app.ShellWord(im.Options.Only))+"."))
	}
	for id := range answers {
		if answers.Get(id) != tables.Some || !strings.HasPrefix(id, tables.RowsPrefix) {
			continue
		}
		if said := im.SayOutgoing(words.English()); said != nil {
			a.Note("%s", a.Fit(typed(said)))
		}
	}
}

func noteAmbiguity(a *app.App, q mapping.Question) {
	a.Note("\n%s", a.Fit("The file does not settle this: "+term.Line(q.String())+"."))
}

// askAmbiguity asks where two readings fit.
func askAmbiguity(a *app.App, q mapping.Question) ([]string, error) {
	prompt, ofEnter := "Type your answer or its number, or press Enter to answer in a file: ", ""
	if q.Setting == mapping.Encoding {
		ofEnter = q.Readings[0].Value
		prompt = "Which shows the file's words rightly? Type its number, or press Enter for " + ofEnter + ": "
		a.Note("\n%s", a.Fit(words.Capital(q.String())+"."))
		for i, r := range q.Readings {
			a.Note("%3d  %-9s  %s", i+1, r.Value, term.Line(r.Example))
		}
	} else {
		noteAmbiguity(a, q)
		for i, r := range q.Readings {
			a.Note("  %d  %s", i+1, term.Line(r.Value))
		}
	}

	for {
		line, err := a.Suggest(a.Err, prompt, ofEnter)
		if err != nil || line == "" {
			return nil, err
		}
		if n, _ := strconv.Atoi(line); n >= 1 && n <= len(q.Readings) {
			return []string{q.Readings[n-1].Value}, nil
		}
		if tables.HasReading(q, line) || q.Setting == mapping.Coordinates { // Any EPSG code may be right.
			return []string{line}, nil
		}
	}
}

// listChoices prints the first choices with their numbers, and says how to see the others.
func listChoices(a *app.App, choices []tables.Choice, most int, label func(tables.Choice) string) {
	for i, c := range choices[:min(len(choices), most)] {
		text := label(c)
		if c.Hint.String() != "" {
			text += ": " + term.Clip(typed(c.Hint), 200)
		}
		a.Note("%s", term.Hang(fmt.Sprintf("%3d  ", i+1), text, a.Width()))
	}
	if len(choices) > most {
		a.Note(`Type "more" to see all %d.`, len(choices))
	}
}

func labelOf(c tables.Choice) string { return typed(c.Label) }

// listColumns is listChoices for choices that are columns.
func listColumns(a *app.App, choices []tables.Choice, most int) {
	listChoices(a, choices, most, func(c tables.Choice) string { return quoted(c.Label.String(), 60) })
}

// manyChoices is how many choices a question lists unasked.
const manyChoices = 30

// askOne asks for one of some choices.
func askOne(a *app.App, q *tables.Question) ([]string, error) {
	// Only the desk can ask for the type of each row.
	choices := slices.DeleteFunc(slices.Clone(q.Choices), func(c tables.Choice) bool { return c.Value == "" || q.ID == tables.TypeID && c.Value == tables.Mixed })
	list := func(most int) { listChoices(a, choices, most, labelOf) }
	if q.Topic == tables.Naming {
		list = func(most int) { listColumns(a, choices, most) }
	}
	a.Note("\n%s", a.Fit(typed(q.Label)))
	list(manyChoices)
	enter := "to leave it open"
	switch chosen := slices.IndexFunc(choices, func(c tables.Choice) bool { return c.Chosen }); {
	case chosen >= 0:
		enter = fmt.Sprint("for ", chosen+1)
	case q.ID == tables.OrganisationID:
		enter = "to take the rows of every organisation"
	case q.Topic == tables.Naming && q.Needed:
		a.Note("%s", a.Fit(`If each column is one system, press Enter, write "turned: yes" into the mapping, and remove its columns.`))
		enter = "to give all columns their meanings in a file"
	}
	for {
		line, err := a.Ask(a.Out, "Type its number, or press Enter "+enter+": ")
		if err != nil || line == "" {
			return nil, err
		}
		n, _ := strconv.Atoi(line) // What is no number may be a choice itself.
		if n < 1 || n > len(choices) {
			n = 1 + slices.IndexFunc(choices, func(c tables.Choice) bool { return strings.EqualFold(c.Value, line) })
		}
		if n > 0 {
			return []string{choices[n-1].Value}, nil
		}
		if strings.EqualFold(line, "more") {
			list(len(choices))
		}
	}
}

// askText asks for some words. The question's choice is a suggestion.
func askText(a *app.App, q *tables.Question) ([]string, error) {
	a.Note("\n%s", a.Fit(typed(q.Label)+" "+typed(q.Hint)))
	listChoices(a, q.Choices, manyChoices, labelOf)
	question := "Type your answer, or press Enter to leave it open: "
	if q.Choices != nil {
		question = "Type your answer or its number, or press Enter to leave it open: "
	}
	line, err := a.Ask(a.Out, question)
	switch {
	case err != nil || line == "":
		return nil, err
	case line == "1" && q.Choices != nil:
		return []string{q.Choices[0].Value}, nil
	}
	return []string{line}, nil
}

// askOwners asks which owners are the city's own offices.
func askOwners(a *app.App, q *tables.Question) ([]string, error) {
	question := `Type numbers such as "1 3-5", or press Enter to leave it open: `
	if q.Ambiguity != nil {
		noteAmbiguity(a, *q.Ambiguity)
		question = `Type your answer or numbers such as "1 3-5", or press Enter to answer in a file: `
	} else {
		a.Note("")
	}
	a.Note("%s", a.Fit(typed(q.Label)+" "+typed(q.Hint)))
	listChoices(a, q.Choices, manyChoices, labelOf)
	for {
		line, err := prompt(a, question)
		switch {
		case err != nil || line == "":
			return nil, err
		case line == mapping.OwnAll || line == mapping.OwnUnnamed || line == mapping.OwnNone:
			return []string{line}, nil
		case line == "more":
			listChoices(a, q.Choices, len(q.Choices), labelOf)
		}
		if ticked := parseTicks(line, make([]bool, len(q.Choices))); slices.Contains(ticked, true) {
			return tickedValues(q.Choices, ticked), nil
		}
	}
}

// askTerm asks what a word of a column stands for.
func askTerm(a *app.App, q *tables.Question) ([]string, error) {
	value, terms := quoted(q.Label.String(), 100), q.Column.Field.Terms()
	if q.Column.Field == mapping.Status {
		a.Note("\nWhich status is %s?", value)
	} else {
		a.Note("\n%s", a.Fit(fmt.Sprintf("What does %s mean in the column %s?", value, quoted(q.Column.Head, 60))))
	}
	for {
		line, err := prompt(a, "Type "+strings.Join(terms, ", ")+", or press Enter for none: ")
		if err != nil || line == "" {
			return nil, err
		}
		if slices.Contains(terms, line) {
			return []string{line}, nil
		}
	}
}
