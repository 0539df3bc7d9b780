package publish

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/drafting/review"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
)

// completeRows makes the table's imported records the city's own, by the answers in its mapping.
func (im *importing) completeRows(ctx context.Context, a *app.App, plan *tables.Plan) error {
	u := &im.update
	rows, err := im.incompleteRows(ctx, a, plan)
	if err != nil {
		return err
	}
	if len(rows) == 0 {
		a.Say("No published row of this table is left to complete.")
		return nil
	}
	a.Say("\nThat was the update. %s still to be completed.", term.Count(len(rows), "row is", "rows are"))
	open, err := rows.Answer(im.Mapping().AnswerTo)
	if err != nil {
		return app.Usage(err, "correct it under answers in the mapping. No record was completed")
	}
	if open != nil {
		return im.askInMapping(a, rows, open)
	}
	for _, t := range rows.Tallies() {
		if t.From != nil {
			a.Say("%s", term.Hang("Filled in: ", term.Line(words.Typed(fmt.Sprintf("%s %s (%s)", t.Question, words.Join(", ", t.Values...), t.From))), a.Width()))
		}
	}
	all := rows.Batch()
	drafts, err := all.Numbered()
	if u.dryRun || u.yes { // Otherwise Publish prints them.
		for _, note := range review.Doubts(review.Batch{Drafts: drafts, Records: all.City().Records, Now: all.City().Now}) {
			name := all.City().Name(note.Draft.Body, words.English())
			a.Say("%s", term.Hang("Check: ", typed(name)+": "+typed(note.Say(words.English())), a.Width()))
		}
	}
	if u.dryRun {
		a.Say("%s would be completed.", term.Count(len(rows), "row", "rows"))
		return nil
	}
	if err != nil {
		return err
	}
	for _, d := range drafts {
		if u.reason != "" && d.Body.Reason != nil {
			d.Body.Reason.Texts[0].Value = &u.reason
		}
	}
	u.hasShownChanges = false
	name := fmt.Sprintf("%s-%.4x", baseName(im.file), sha256.Sum256(draft.Format(drafts)))
	return u.Publish(ctx, a, office.Composed(".", "update", name, drafts...))
}

// incompleteRows returns the imported records of the table's rows. Ids repeat in other tables, and so do
// the names of lists.
func (im *importing) incompleteRows(ctx context.Context, a *app.App, plan *tables.Plan) (interview.Table, error) {
	drafts, err := plan.AllDrafts()
	if err != nil {
		return nil, err
	}
	if im.IsList() && im.as == "" { // The drafts have a nickname that no record has.
		for _, r := range plan.Continued() {
			drafts = append(drafts, &draft.Draft{Body: r.Body})
		}
	}
	published, err := office.ReadCity(ctx, im.update.client, nil)
	if err != nil {
		return nil, err
	}
	city := &interview.City{Workspace: im.update.ws, Now: a.Now(), Records: published.Records, Attachment: published.Attachment}
	m := im.Mapping()
	key := func(d *draft.Draft) [3]string {
		name, id := city.Name(d.Body, words.English()).String(), d.Body.GetSourceId()
		if m.Rows != mapping.Places && !m.Has(mapping.ID) { // A renamed row keeps the id that its first name gave it.
			id = ""
		}
		return [3]string{name, string(d.Kind()), id}
	}
	isRow, isName := map[[3]string]bool{}, map[string]bool{mapping.AllRows: true}
	for _, d := range drafts {
		isRow[key(d)], isName[key(d)[0]] = true, true
	}
	for _, answer := range m.Answers {
		for _, name := range slices.Sorted(maps.Keys(answer.ByRow)) {
			if !isName[name] { // That row would get the answer for all.
				return nil, app.Usage(fmt.Errorf("%s has an answer for %q, and the table has no such row", answer.Question, name), "correct or remove that line of the mapping")
			}
		}
	}
	return slices.DeleteFunc(interview.Completion(city, words.English()), func(row *interview.Batch) bool {
		return !isRow[key(row.Drafts[0])]
	}), nil
}

// askInMapping writes the open questions into the mapping, and returns the error that says so.
func (im *importing) askInMapping(a *app.App, rows interview.Table, open []interview.Column) error {
	m, file := im.Mapping(), cmp.Or(im.mapping, im.mappingPath())
	for _, c := range open {
		help := []string{c.Label.String()}
		for _, o := range c.Options {
			help = append(help, "- "+o.Code()+": "+o.Label.String())
		}
		for _, i := range slices.Sorted(maps.Keys(c.Rows)) {
			if said := rows[i].FileSays(c.Rows[i]); len(c.Rows) < len(rows) {
				help = append(help, strings.TrimSuffix("Asked of "+rows[i].Name(rows[i].Drafts[0].Body).String()+": "+said, ": "))
			}
		}
		at := slices.IndexFunc(m.Answers, func(given mapping.Answer) bool { return given.Question == c.Name })
		if at < 0 {
			at, m.Answers = len(m.Answers), append(m.Answers, mapping.Answer{Question: c.Name})
		}
		m.Answers[at].Help = words.Typed(strings.Join(help, "\n"))
		a.Say("%s", term.Hang("Open: ", term.Line(words.Typed(c.Label.String()))+" ("+term.Count(len(c.Rows), "row", "rows")+")", a.Width()))
	}
	cause := fmt.Errorf("no record was completed, because %s open", term.Count(len(open), "question is", "questions are"))
	if im.update.dryRun {
		return app.Usage(cause, "without --dry-run they are written into "+term.Line(file))
	}
	return cmp.Or(app.WriteFile(file, m.Format(nil)), app.Usage(cause, "answer at the end of "+term.Line(file)+", and run the command again"))
}
