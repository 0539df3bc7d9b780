package publish

import (
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// shownRows is how many rows of one state are printed. Those that weaken are printed beyond it.
const shownRows = 50

// updated is what import --update prints.
type updated struct {
	tableAccount
	Known       int                   `json:"systems_known"`
	New         int                   `json:"new"`
	Changed     int                   `json:"changed"`
	Missing     int                   `json:"missing"`
	Unchanged   int                   `json:"unchanged"`
	Differing   int                   `json:"differing"`
	Offers      []*difference         `json:"words_offered"`
	Differences []*difference         `json:"differences"`
	Lists       []*difference         `json:"lists"`
	Notes       []updateNote          `json:"notes"`
	Problems    []importer.RowProblem `json:"problems"`
	Refused     []refusal             `json:"set_apart"`
	Private     []*difference         `json:"private"`
	Unconfirmed []*difference         `json:"unconfirmed"`
	Undecided   []*difference         `json:"undecided"`
	Drafts      int                   `json:"drafts"`
	Published   bool                  `json:"published"`

	// Review is set if a script has written one.
	Review *reviewJSON `json:"review,omitempty"`

	review *update.Review // of a script, if it needs one
	why    importer.WhyReview
	// isDiscreet says that a script has a working file. Its log may be public, so it gets no cell that is not signed.
	isDiscreet bool
	stay       int // missing rows without a yes
}

type difference struct {
	Key          string           `json:"key"`
	State        update.State     `json:"state"`
	Line         int              `json:"line,omitempty"`
	Sheet        string           `json:"sheet,omitempty"`
	Name         string           `json:"name"`
	PlaceOf      string           `json:"place_of,omitempty"`
	Subject      string           `json:"subject,omitempty"`
	Weakens      bool             `json:"weakens"`
	Sentences    []string         `json:"sentences,omitempty"`
	Changes      []changes.Change `json:"changes,omitempty"`
	Fields       []string         `json:"fields,omitempty"`
	Cells        []update.Cell    `json:"cells,omitempty"`
	Overrides    bool             `json:"replaces_correction,omitempty"`
	Translations bool             `json:"has_translations,omitempty"`
	Withdraw     bool             `json:"withdraw,omitempty"`
	Doubt        update.Doubt     `json:"why,omitempty"`
	IsKept       bool             `json:"kept,omitempty"`
	Like         string           `json:"like,omitempty"` // the record that a new row may continue
}

type updateNote struct {
	Key     string     `json:"key"`
	Why     update.Why `json:"why"`
	Line    int        `json:"line,omitempty"`
	Sheet   string     `json:"sheet,omitempty"`
	Name    string     `json:"name"`
	Subject string     `json:"subject"`
	Fields  []string   `json:"fields,omitempty"`
}

// refusal is a row that the rules would refuse.
type refusal struct {
	Key      string   `json:"key"`
	Line     int      `json:"line,omitempty"`
	Name     string   `json:"name"`
	Problems []string `json:"problems"`
}

func newUpdated(im *importing, r *update.Result) *updated {
	u := &updated{tableAccount: newTableAccount(im.Sheet), Known: r.Known, Unchanged: r.Unchanged, Notes: []updateNote{}}
	u.add(r.Report)
	u.Problems, u.Refused = append([]importer.RowProblem{}, r.Report.Problems...), []refusal{}
	u.New, u.Changed, u.Missing = r.Count(update.New), r.Count(update.Changed), r.Count(update.Missing)
	u.Differences, u.Lists = differences(r.Rows), differences(r.Lists)
	unpaired := r.Unpaired()
	for _, d := range u.Differences {
		if d.State == update.New {
			like, _ := update.MostAlike(d.Name, unpaired)
			d.Like = like.Key
		}
	}
	u.Differing, u.Offers = r.Differing, differences(r.Offers)
	u.Private, u.Unconfirmed, u.Undecided = differences(r.Private), differences(nil), differences(nil)
	for _, n := range r.Notes {
		u.Notes = append(u.Notes, updateNote{n.Key, n.Why, n.Line, n.Sheet, n.Name, n.Subject.String(), n.Fields})
	}
	return u
}

func differences(rows []update.Row) []*difference {
	out := make([]*difference, len(rows))
	for i, r := range rows {
		d := &difference{Key: r.Key, State: r.State, Line: r.Line, Sheet: r.Sheet, Name: r.Name, PlaceOf: r.List, Weakens: r.Weakens(),
			Changes: r.Changes, Fields: r.Fields, Cells: r.Cells, Overrides: r.Overrides, Translations: r.Translations, Doubt: r.Doubt, IsKept: r.IsKept, Like: r.Like}
		if !r.Subject.IsZero() {
			d.Subject = r.Subject.String()
		}
		for _, line := range linesOf(r) {
			d.Sentences = append(d.Sentences, sentenceOf(line))
		}
		out[i] = d
	}
	return out
}

// decide notes the answers, and says what they leave.
func (u *updated) decide(a *app.App, c update.Choices, drafts int) {
	u.Drafts = drafts
	isOpen := false
	for _, d := range u.Differences {
		if d.Withdraw = c.Yes[d.Key]; d.State == update.Missing && !d.Withdraw {
			u.stay++
			isOpen = isOpen || !d.IsKept && !c.Keep[d.Key]
		}
	}
	if u.stay > 0 {
		text := term.Count(u.stay, "missing row stays", "missing rows stay") + " published. To withdraw one, give --withdraw KEY; for all, --withdraw-missing."
		if isOpen {
			text += " If its record still holds, give --keep KEY."
		}
		a.Say("%s", term.Hang("", text, a.Width()))
	}
}

// refuse notes and prints the rows that are set apart.
func (u *updated) refuse(a *app.App, all []update.Refusal) {
	if len(all) > 0 {
		a.Say("Set apart, because the rules would refuse them; correct the row, or use cityproof amend (%d):", len(all))
	}
	for i, r := range all {
		item := refusal{Key: r.Row.Key, Line: r.Row.Line, Name: r.Row.Name}
		for _, p := range r.Problems {
			item.Problems = append(item.Problems, strings.TrimSpace(strings.Join([]string{p.Rule, p.Field, p.Message, p.Hint}, " ")))
		}
		if u.isDiscreet { // A rule's message may quote the cell.
			item = refusal{Line: r.Row.Line}
			for _, p := range r.Problems {
				item.Problems = append(item.Problems, strings.TrimSpace(p.Rule+" "+p.Field+" "+p.Hint))
			}
		}
		if u.Refused = append(u.Refused, item); i >= shownRows {
			continue
		}
		a.Say("%s", term.Hang("  ", u.sayRow(r.Row), a.Width()))
		for _, text := range item.Problems {
			a.Say("%s", term.Hang("    ", term.Line(text), a.Width()))
		}
	}
	if more := len(all) - shownRows; more > 0 {
		a.Say("  … and %d more (--json)", more)
	}
}

func (u *updated) print(a *app.App, im *importing, r *update.Result) {
	if !u.isDiscreet {
		printMapping(a, im.Sheet)
		u.tableAccount.print(a, false)
	}
	a.Say("\n%d new, %d changed, %d missing, %d unchanged", u.New, u.Changed, u.Missing, u.Unchanged)
	if u.Differing > 0 {
		a.Say("%s from what is published: see below.", term.Count(u.Differing, "more row differs", "more rows differ"))
	}
	if u.Known == 0 && r.HasNewRows() && u.Missing == 0 && len(r.Notes) == 0 {
		a.Say("No published record comes from this file.")
	}
	printStillPublic(a, r)
	if u.isDiscreet {
		printMissingRecords(a, r)
		printNoteCounts(a, r.Notes)
		return
	}
	if !im.HasPerson { // She gets the review instead.
		printDifferences(a, r)
	}
	printPrivate(a, r.Private)
	printNotes(a, r.Notes)
	printOmission(a, importer.Doubts(u.Problems))
	a.Say("")
}

func printDifferences(a *app.App, r *update.Result) {
	for _, state := range []update.State{update.New, update.Changed, update.Missing} {
		rows := slices.DeleteFunc(slices.Clone(r.Rows), func(row update.Row) bool { return row.State != state })
		printRows(a, words.Capital(string(state)), rows)
	}
	printRenamable(a, r)

	title := "The lists as a whole"
	if r.Count(update.Missing) > 0 {
		title += ", if the missing places are withdrawn"
	}
	if slices.ContainsFunc(r.Doubtful, func(row update.Row) bool { return row.State == update.New }) {
		title += ", with all new places"
	}
	printRows(a, title, r.Lists)
	printRows(a, "Original text that the records lack; check that nobody left it out on purpose", r.Offers)
}

func printRows(a *app.App, title string, rows []update.Row) {
	if len(rows) > 0 {
		a.Say("\n%s (%d):", title, len(rows))
	}
	more := 0
	for i, r := range rows {
		if i >= shownRows && !r.MayWeaken() && r.Erased == nil {
			more++
			continue
		}
		head := lineOf(r.Sheet, r.Line) + nameOfRow(r)
		if r.State != update.New { // At the end of a line, the key would be broken in two.
			head = "[" + r.Key + "] " + head
		}
		switch {
		case r.IsKept:
			head += " (kept before)"
		case r.IsBack:
			head += " (comes back)"
		case r.State == update.Missing && r.Line > 0 && r.Subject.Kind != declaration.Assessment:
			head += " (now private)"
		}
		a.Say("%s", term.Hang("  ", head, a.Width()))
		if r.State != update.Missing || r.Weakens() {
			printRowChanges(a, r)
		}
	}
	if more > 0 {
		a.Say("  … and %d more (--json)", more)
	}
}

func printRowChanges(a *app.App, r update.Row) {
	const indent = "    "
	say := func(lead, text string) {
		a.Say("%s", term.Hang(fmt.Sprintf(indent+"%-13s", lead), term.Line(text), a.Width()))
	}
	for _, line := range linesOf(r) {
		say(string(line[0].Effect), sentenceOf(line))
		c := line[0]
		isToldWhole := strings.HasSuffix(c.Field, ".name") && len(c.New.Texts) < 2 // Its sentence has the values of one language.
		if isReworded(c) && len(line) == 1 && !isToldWhole {
			for _, inLanguage := range c.ByLanguage() {
				say("", rewordingOf(inLanguage))
			}
		}
	}
	if slices.Contains(r.Fields, update.FieldAssessments) {
		say("", "An assessment is published as a record of its own.")
	} else if len(r.Changes) == 0 && len(r.Fields) > 0 {
		say(string(changes.Neutral), "It changes "+labelsOf(r.Fields))
	}
	for _, c := range r.Cells {
		if r.State == "" {
			say("", c.Column+": "+c.Value)
			continue
		}
		say("", fmt.Sprintf("Its cell of %s is published as %s", quoted(c.Column, 100), quoted(c.Value, 200)))
	}
	if r.State == update.Changed {
		for _, warning := range tables.SayDoubts(words.English(), r) {
			say("", typed(warning))
		}
	}
	if r.State == update.New {
		for _, warning := range tables.SayErased(words.English(), r) {
			say("", typed(warning))
		}
	}
	if r.Overrides {
		say("", "This replaces a value that somebody had entered by hand. To keep that: --keep "+r.Key)
	}
	if r.Translations {
		say("", "The translations of a changed text stay as they are. Check them.")
	}
}

// linesOf groups a row's changes. A data use is named after its system, so one new name is told once.
func linesOf(r update.Row) []changes.Line {
	return changes.Group(slices.DeleteFunc(slices.Clone(r.Changes), func(c changes.Change) bool {
		return c.Field == "data_use.name" && slices.ContainsFunc(r.Changes, func(system changes.Change) bool {
			return system.Field == "deployment.name" && system.New.Say(words.English()).String() == c.New.Say(words.English()).String()
		})
	}))
}

// isReworded reports whether a change needs its texts beside its sentence. That of a short cell has them.
func isReworded(c changes.Change) bool {
	const short = 60 // bytes
	if c.InWords() {
		return !c.Old.IsZero() && len(c.New.Say(words.English()).String()) > short
	}
	return c.Topic == changes.TopicWording
}

// rewordingOf shows two short texts whole, and of long ones the words that differ.
func rewordingOf(c changes.Change) string {
	const short = 120 // bytes of each
	l := words.English()
	old, new := c.Old.Say(l).String(), c.New.Say(l).String()
	if edit := c.Edits.In(l); edit != nil && max(len(old), len(new)) > short {
		return edit.Marked()
	}
	return fmt.Sprintf("from %s to %s", quoted(old, 200), quoted(new, 200))
}

func lineOf(sheet string, line int) string {
	switch {
	case line == 0:
		return ""
	case sheet != "":
		return fmt.Sprintf("%s, line %d: ", quoted(sheet, 40), line)
	}
	return fmt.Sprintf("line %d: ", line)
}

func nameOfRow(r update.Row) string {
	switch name := quoted(r.Name, 100); {
	case r.IsPlace:
		return name + " of " + quoted(r.List, 100)
	case r.Subject.Kind == declaration.Assessment:
		return "the assessment of " + name
	default:
		return name
	}
}

func labelsOf(fields []string) string {
	var labels []string
	for _, f := range fields {
		labels = append(labels, quoted(changes.Change{Field: f}.Label(words.English()).String(), 100))
	}
	return strings.Join(slices.Compact(labels), ", ")
}

var noteTitles = []struct {
	why   update.Why
	title string
}{
	{update.Private, "Private, but published already; the record stays as it is until you withdraw or erase it"},
	{update.Withdrawn, "Still in the file, and withdrawn; cityproof reinstate brings one back"},
	{update.Erased, "Still in the file, and erased; take these rows out of it"},
	{update.Omitted, "Not updated, because the cell may still have words that were erased; write […] for them in the file, and use cityproof amend for other changes"},
	{update.Lookalike, "Words were erased here that a new row may have, so that row waits; write […] for them in the file, or give --confirm KEY"},
	{update.Withheld, "Not updated, because the value is withheld; use cityproof amend"},
	{update.Unread, "Changed in the file and not understood, so the published value stays. A hidden column counts as that; correct the cell, show its column, or use cityproof amend"},
	{update.Coded, "The new original text was not understood, so the earlier value stays beside it; if it no longer holds, use cityproof amend"},
	{update.Dropped, "Kept, because the file lacks a column that it had, has it empty, or keeps it private now; take a value out with cityproof amend, or give a renamed header its meaning in a mapping"},
	{update.Needed, "Taken out of the file and kept, because a complete record needs the value"},
	{update.Shared, "Not updated, because the system shares its data use or has several; use cityproof amend"},
	{update.Unseen, "Not missing, because the row is hidden, filtered or can't be read"},
	{update.Untold, "In no row, and perhaps from another table; if one is gone, give --withdraw KEY"},
	{update.Corrected, "The record differs from cells that have not changed, and stays as it is"},
}

// printMissingRecords lists the missing rows for a job's log, by the names that are published.
func printMissingRecords(a *app.App, r *update.Result) {
	var lines []string
	for _, row := range r.Rows {
		if row.State == update.Missing && !row.IsKept {
			lines = append(lines, "["+row.Key+"] "+nameOfRow(row))
		}
	}
	if lines != nil {
		a.Say("Published, and no longer among the file's public rows (%d):", len(lines))
		printSome(a, lines, "--json")
	}
}

// printNoteCounts is printNotes for a job's log. It names the records, which are public, and no row.
func printNoteCounts(a *app.App, all []update.Note) {
	for _, kind := range noteTitles {
		var keys []string
		for _, n := range all {
			if n.Why == kind.why && !n.Subject.IsZero() {
				keys = append(keys, n.Subject.String())
			}
		}
		if keys != nil {
			a.Say("%s", term.Hang("", fmt.Sprintf("%s (%d): %s", kind.title, len(keys), strings.Join(firstTexts(slices.Compact(keys)), ", ")), a.Width()))
		}
	}
}

func printNotes(a *app.App, all []update.Note) {
	for _, kind := range noteTitles {
		notes := slices.DeleteFunc(slices.Clone(all), func(n update.Note) bool { return n.Why != kind.why })
		if len(notes) > 0 {
			a.Say("\n%s", term.Hang("", fmt.Sprintf("%s (%d):", kind.title, len(notes)), a.Width()))
		}
		for i, n := range notes {
			if i == term.MaxItems {
				a.Say("  … and %d more (--json)", len(notes)-i)
				break
			}
			text := "[" + n.Key + "] " + lineOf(n.Sheet, n.Line) + quoted(n.Name, 100)
			if n.Fields != nil {
				text += ": " + labelsOf(n.Fields)
			}
			a.Say("%s", term.Hang("  ", text, a.Width()))
		}
	}
}
