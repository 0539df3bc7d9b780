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

// This file asks the person at the terminal, in one list, about the columns that are undecided or unsure.

const whichColumns = "Which of these columns do you publish in their own words? The others stay as shown. " +
	"People's names are not detected, so read a column before you publish it."

// askColumns lists the open ones of all questions about columns, and takes one line. As at the desk,
// going on keeps an undecided column private, and vouches for no guess.
func (im *importing) askColumns(a *app.App, all []*tables.Question) (url.Values, error) {
	var undecided, unsure []*tables.Question
	for _, q := range all {
		switch {
		case q.Topic != tables.Columns || !q.IsOpen:
		case q.Column.Offer != nil:
			undecided = append(undecided, q)
		default:
			unsure = append(unsure, q)
		}
	}
	open := slices.Concat(undecided, unsure)
	isInAll := printColumns(a, open)
	line, err := prompt(a, `Type numbers such as "1 3-5", "all" or "none", or press Enter to go on as shown: `)
	if err != nil {
		return nil, err
	}
	ticked := parseTicks(line, isInAll)
	for _, q := range open {
		im.wasAsked[q.ID] = ticked != nil // After any other line the list comes again.
	}
	if ticked != nil {
		return tickedColumns(open, ticked, line == ""), nil
	}
	if i := slices.IndexFunc(all, func(q *tables.Question) bool { return q.Topic == tables.Rows && q.ID == tables.RowsPrefix+line }); i >= 0 {
		return im.askRow(a, all[i])
	}
	return typedMeaning(a, open, line), nil
}

// printColumns returns which of the columns "all" means.
func printColumns(a *app.App, open []*tables.Question) (isInAll []bool) {
	a.Note("\n%s", a.Fit(whichColumns))
	for i, q := range open {
		c, state := q.Column, string(q.Column.Field)+", unsure"
		var said []string
		if c.Offer != nil {
			state, said = "private", []string{strings.Join(c.Offer.Values, " | ")}
		}
		for _, d := range c.Doubts {
			said = append(said, textOfDoubt(d))
			if d.Why == mapping.DoubtLabel {
				said[len(said)-1] += " " + typed(words.English().Say("ask.names.offer"))
			}
		}
		text := fmt.Sprintf("%s (%s): %s", quoted(c.Head, 60), state, term.Line(strings.Join(said, " – ")))
		isInAll = append(isInAll, c.Offer != nil && !c.Offer.IsDelicate)
		if !isInAll[i] {
			text += ` (not in "all")`
		}
		a.Note("%s", term.Hang(fmt.Sprintf("%3d  ", i+1), text, a.Width()))
	}
	a.Note("%s", a.Fit(`First, you may type a number with "sure" if a guess is right, with "unused" to keep the column private, or with another meaning, `+
		`such as "1 site.units". If a column decides which rows go out, type "ours", "public" or "have".`))
	return isInAll
}

// tickedColumns publishes the ticked columns in their own words. isEnter says that she has only gone on.
func tickedColumns(open []*tables.Question, ticked []bool, isEnter bool) url.Values {
	var answers url.Values
	for i, q := range open {
		value := tables.ColumnName(mapping.Unused)
		switch {
		case ticked[i]:
			value = tables.ColumnName(mapping.Text)
		case q.Column.Field != mapping.Unused:
			continue
		case isEnter:
			value = q.Value
		}
		if answers == nil {
			answers = url.Values{}
		}
		answers.Set(q.ID, value)
	}
	return answers
}

// typedMeaning takes a line that gives one column a meaning. If the line is none, it says so.
func typedMeaning(a *app.App, open []*tables.Question, line string) url.Values {
	number, meaning, _ := strings.Cut(line, " ")
	meaning = strings.TrimSpace(meaning)
	n, _ := strconv.Atoi(number) // What is no number gives 0, which is refused.
	isListed := n >= 1 && n <= len(open)
	if isListed && meaning == tables.Sure {
		return url.Values{open[n-1].ID: {tables.Sure}}
	}
	var meanings []string
	for _, c := range open[0].Choices {
		if !strings.HasSuffix(c.Value, tables.OpenMark) {
			meanings = append(meanings, string(tables.FieldNamed(c.Value)))
		}
	}
	if isListed && slices.Contains(meanings, meaning) {
		return url.Values{open[n-1].ID: {tables.ColumnName(mapping.Field(meaning))}}
	}
	a.Note("%s", a.Fit("That is no number from the list with a meaning. The meanings are: "+strings.Join(meanings, " ")))
	return nil
}
