package publish

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/office/tables"
)

// This file asks the person at the terminal, in one list, about the columns that are undecided or unsure.

const whichColumns = "Which of these columns do you publish in their own words? The others stay as shown. " +
	"People's names are not detected, so read a column before you publish it."

// openColumn is an item of that list.
type openColumn struct {
	head, text string
	isPrivate  bool // so far
	isInAll    bool
	doubts     []mapping.Doubt
}

// openColumns lists the undecided columns, and then the other unsure ones. about has the doubts about the whole file.
func (im *importing) openColumns() (all []openColumn, about []string) {
	for _, o := range im.Offers() {
		c := openColumn{head: o.Column, text: quoted(o.Column, 60) + " (private): " + strings.Join(o.Values, " | "), isPrivate: true, isInAll: !o.IsDelicate}
		all = append(all, c)
	}
	for _, u := range unsureOf(im.In.Mapping) {
		at := slices.IndexFunc(all, func(c openColumn) bool { return c.head == u.Column })
		switch {
		case u.IsCovered():
		case u.Column == "":
			about = append(about, u.Text)
		case at >= 0:
			all[at].text += " – " + u.Text
			all[at].doubts = append(all[at].doubts, u.Doubt)
		default:
			text := fmt.Sprintf("%s (%s, unsure): %s", quoted(u.Column, 60), u.Field, u.Text)
			all = append(all, openColumn{head: u.Column, text: text, isPrivate: u.Field == mapping.Unused, doubts: []mapping.Doubt{u.Doubt}})
		}
	}
	return all, about
}

func printColumns(a *app.App, columns []openColumn) {
	a.Note("\n%s", a.Fit(whichColumns))
	for i, c := range columns {
		text := term.Line(c.text)
		if !c.isInAll {
			text += ` (not in "all")`
		}
		a.Note("%s", term.Hang(fmt.Sprintf("%3d  ", i+1), text, a.Width()))
	}
	a.Note("%s", a.Fit(`First, you may type a number with "sure" if a guess is right, with "unused" to keep the column private, or with another meaning, `+
		`such as "1 site.units". If a column decides which rows go out, type "ours", "public" or "have".`))
}

// askColumns asks until she has said which columns are published in their own words. As at the desk,
// going on keeps an undecided column private, and vouches for no guess.
func (im *importing) askColumns(a *app.App) error {
	columns, about := im.openColumns()
	printDoubts(a, about)
	for columns != nil && len(im.In.Questions) == 0 {
		printColumns(a, columns)
		line, err := prompt(a, `Type numbers such as "1 3-5", "all" or "none", or press Enter to go on as shown: `)
		if err != nil {
			return err
		}
		var all []bool
		for _, c := range columns {
			all = append(all, c.isInAll)
		}
		if ticked := parseTicks(line, all); ticked != nil {
			im.decideColumns(columns, ticked)
			return nil
		}
		if err := im.settle(a, columns, line); err != nil {
			return err
		}
		columns, _ = im.openColumns()
	}
	return nil
}

func (im *importing) decideColumns(columns []openColumn, ticked []bool) {
	m := im.In.Mapping
	for i, c := range columns {
		switch was := m.Column(c.head); {
		case c.isPrivate:
			m.Decide(c.head, ticked[i])
		case ticked[i] && was.To != mapping.Text:
			im.Edits[c.head] = mapping.Text
			tables.Give(m, map[string]mapping.Field{c.head: mapping.Text})
		default:
			continue
		}
		im.isAnswered = true
	}
	im.Guess(m)
}

// settle takes a line that names a question about the rows, or gives one column a meaning.
func (im *importing) settle(a *app.App, columns []openColumn, line string) error {
	m := im.In.Mapping
	if q := mapping.RowQuestion(line); slices.Contains(mapping.RowQuestions(m.Rows), q) {
		return im.askRow(a, q)
	}
	number, meaning, _ := strings.Cut(line, " ")
	n, _ := strconv.Atoi(number) // What is no number gives 0, which is refused.
	fields := slices.DeleteFunc(im.Fields(), func(f mapping.Field) bool { return !f.Suits(m.Rows) })
	switch f := mapping.Field(strings.TrimSpace(meaning)); {
	case n < 1 || n > len(columns) || f != "sure" && !slices.Contains(fields, f):
		a.Note("%s", a.Fit(fmt.Sprintf("That is no number from the list with a meaning. The meanings are: %s", strings.Trim(fmt.Sprint(fields), "[]"))))
		return nil
	case f == "sure":
		for _, d := range columns[n-1].doubts {
			tables.Vouch(m, d)
		}
	default:
		head := columns[n-1].head
		if m.Column(head) == nil {
			m.Decide(head, false)
		}
		im.Edits[head] = f
		tables.Give(m, map[string]mapping.Field{head: f})
	}
	im.Guess(m)
	im.isAnswered = true
	return im.askReadings(a)
}
