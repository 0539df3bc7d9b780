package publish

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file takes an update through its review: a person ticks rows, and a script gives a code.

// reviewRows adds to c what the flags and the officer say of the rows and records. It returns the plan that those
// choices are about, which is another one if she has renamed rows.
func (u *updating) reviewRows(a *app.App, im *importing, plan *tables.Plan, c *update.Choices, shown *updated) (_ *tables.Plan, err error) {
	if c.Confirm, err = confirmedKeys(plan, u.confirmed); err != nil {
		return nil, err
	}
	for im.HasPerson {
		renamed := len(im.Renamed)
		if err := u.tickRows(a, plan, c); err != nil {
			return nil, err
		}
		if len(im.Renamed) == renamed {
			break
		}
		if plan, err = im.planUpdate(); err != nil { // She has not seen what those rows change in their records.
			return nil, err
		}
	}
	if err := u.settleRecords(a, im, plan, c); err != nil {
		return nil, err
	}

	shown.why = plan.WhyReview(*c)
	if !im.HasPerson && !u.dryRun && shown.why != "" {
		if shown.review, err = plan.Review(words.English(), *c); err != nil {
			return nil, office.AdviseReview(err)
		}
		c.IsReviewed = slices.Contains(u.confirmed, shown.review.Code())
		return plan, nil
	}

	c.IsReviewed = true
	if u.dryRun && shown.why != "" && !plan.IsEmpty() {
		a.Say("%s", a.Fit("A person must read these rows before they are signed, because "+whyReview[shown.why]+"."))
	}
	if slices.ContainsFunc(u.confirmed, isCode) {
		a.NoteIdle("confirm", "this run needs no code")
	}
	return plan, nil
}

// isCode reports whether a value of --confirm is meant as a code. The key of each row has a slash.
func isCode(confirmed string) bool { return !strings.Contains(confirmed, "/") }

// confirmedKeys returns the keys among the values of --confirm.
func confirmedKeys(plan *tables.Plan, confirmed []string) ([]string, error) {
	keys := slices.DeleteFunc(slices.Clone(confirmed), isCode)
	for _, key := range keys {
		isUnsettled := slices.ContainsFunc(plan.Notes, func(n update.Note) bool { return n.Key == key && n.IsUnsettled })
		if !isUnsettled && !slices.ContainsFunc(slices.Concat(plan.Doubtful, plan.Rows), func(r update.Row) bool { return r.Key == key }) {
			return nil, app.Usage(fmt.Errorf("--confirm: no row that needs a yes has the key %q", key), "--dry-run shows those keys in brackets")
		}
	}
	return keys, nil
}

// tickRows shows a person the review. It asks for ticks if a row is new or waits, and the flags have given none.
// Otherwise her yes before the signature covers the changed rows.
func (u *updating) tickRows(a *app.App, plan *tables.Plan, c *update.Choices) error {
	withOffers := *c
	withOffers.AddWords = true
	review, err := plan.Review(words.English(), withOffers)
	if err != nil {
		return office.AdviseReview(err)
	}
	hasNews := slices.ContainsFunc(review.Rows, func(row update.ReviewedRow) bool { return row.Doubt != update.HeldBefore })
	if !hasNews && c.Confirm == nil {
		return nil
	}

	unpaired := plan.Unpaired()
	page := reviewPage{review: review, width: a.Width(), isNumbered: true, unpaired: unpaired}
	a.Say("%s", page)
	needsTick := func(row update.ReviewedRow) bool {
		isOfNewTable := plan.Known == 0 && row.IsPlain()
		return row.HasTick && row.Doubt != update.HeldBefore && !isOfNewTable && (row.State == update.New || row.Doubt != "")
	}
	if u.confirmed != nil || !slices.ContainsFunc(review.Rows, needsTick) {
		return nil
	}
	if unpaired != nil && plan.HasNewRows() {
		printUnpaired(a, unpaired)
	}

	rows := numberedRows(review)
	ticked, pairs, err := askForTicks(a, rows, plan.Rename)
	if err != nil || pairs != nil {
		return err
	}
	if err := askLists(a, rows, ticked); err != nil {
		return err
	}
	for i, row := range rows {
		c.Shown = append(c.Shown, row.Key)
		if ticked[i] {
			c.Confirm = append(c.Confirm, row.Key)
		}
	}
	return nil
}

// askLists asks about each list that waits as a whole, if she has ticked only places of it. One that may be
// published already needs its own number, because "all" and a y must not double it.
func askLists(a *app.App, rows []update.ReviewedRow, ticked []bool) error {
	hasTickedPlace := map[string]bool{}
	for i, row := range rows {
		hasTickedPlace[row.List] = hasTickedPlace[row.List] || ticked[i] && row.IsPlace
	}
	for i, row := range rows {
		mayBePublished := row.State == update.New && (row.Doubt == update.Namesake || row.Doubt == update.MayBePrivate)
		if !row.IsList || ticked[i] || !hasTickedPlace[row.Name] || mayBePublished {
			continue
		}
		agrees, err := a.Agrees("The places that you ticked go out only with the other changes of " + nameOfRow(row.Row) + ". Take that list too?")
		if err != nil {
			return err
		}
		ticked[i] = agrees
	}
	return nil
}

// whyReview says why a script needs a code.
var whyReview = map[importer.WhyReview]string{
	importer.HidesCells:  "the workbook has a hidden row, column or sheet, so somebody works in it",
	importer.HasComment:  "the workbook has a comment, so somebody works in it",
	importer.HasRule:     "a column keeps some rows of the file private",
	importer.IsNotPublic: "nobody has said that the whole file may be public",
	importer.HasMargin:   "the table has, or has had, cells, comments or colours that are not published",
	update.Adopts:        "its records were published before the town kept a card for the table",
	update.IsUnsure:      "the table's card is from a backup, or an earlier release had doubts about its rows",
	update.IsDamaged:     "a line of the file has more cells than its header, or a stray quote",
	update.LosesMuch:     "the run would withdraw more than a fifth of the rows, or empty a column in so many, as a download does that was cut",
}

// stopForReview ends a script that lacks the code. Its noes count all the same.
func (u *updating) stopForReview(ctx context.Context, a *app.App, im *importing, out *tables.Drafts, shown *updated) error {
	if err := im.commit(out); err != nil {
		return fmt.Errorf("remembering the table: %w", err)
	}
	if err := u.office(a).Decline(ctx, out.Run); err != nil {
		return err
	}

	hint, err := u.offerReview(baseName(im.file), shown.review, &shown.Review)
	if err != nil {
		return err
	}
	if shown.why == importer.HasMargin || shown.why == importer.IsNotPublic {
		hint += "\n" + office.PublicFileAdvice + im.versionAdvice(out.Run) + ", and later runs need nobody"
	}
	return app.Usage(fmt.Errorf("%w, and %s", u.whyUnconfirmed(), whyReview[shown.why]), "nothing was published. "+hint)
}

// versionAdvice ends the advice to change a mapping, if the town's card has another.
func (im *importing) versionAdvice(run *update.Run) string {
	if !im.HasCard() {
		return ""
	}
	next := *run.Read
	if written := run.OnlyNoes(); written != nil { // That card was just written.
		next = *written
		next.Version++
	}
	return fmt.Sprintf(" with the line version: %d, give that once with --mapping", next.Edition())
}

// leaveWaiting ends a script that has published all that it may.
func (u *updating) leaveWaiting(im *importing, shown *updated, rows int) error {
	waits := fmt.Errorf("%s for a decision", term.Count(rows, "row waits", "rows wait"))
	switch {
	case shown.review == nil || len(shown.review.Rows) == 0:
		return app.Usage(waits, "nothing else waits. Decide as listed above, in a terminal, or at the desk")
	case shown.Published:
		return app.Usage(waits, "the rest is published. Run the command again for the review of what waits, or decide in a terminal or at the desk")
	}

	hint, err := u.offerReview(baseName(im.file), shown.review, &shown.Review)
	return cmp.Or(err, app.Usage(waits, hint+" and, for each row that waits, the flag that is named above"))
}

const confirmOne = "If one may be public, give --confirm KEY"

// whyWaiting has the doubts in the order in which they are listed.
var whyWaiting = []struct {
	doubt       update.Doubt
	why, advice string
}{
	{update.HeldBefore, "the town has kept these rows private", confirmOne},
	{update.MayBePrivate, "these rows may hold text that was erased", confirmOne},
	{update.HasErased, "these rows have words that were erased", "Write […] for them in the file. If they mean somebody else, give --allow-erased"},
	{update.Namesake, "another record has the name or the place of these rows", "Give --same KEY=RECORD, or --confirm KEY if one is something else"},
	{update.MayBeWithheld, "the town has withheld or taken out some places or a value, which these rows may have", confirmOne},
	{update.Conflict, "these rows would undo or withdraw what somebody has corrected or completed", "Give --confirm KEY to follow the file, or --keep KEY"},
	{update.Marked, "these rows have something rare beside their published cells", confirmOne},
	{update.Unticked, "you have left these changes without a tick", "They are shown again the next time"},
	{update.Unanswered, "the mapping has no answer for a value in these rows", "Add it to the rule, or answer in a terminal"},
	{update.Unsettled, "these records have a value that the file no longer has", "Correct the cell, use cityproof amend, or give --confirm KEY if the value still holds"},
}

// noteWaiting adds the rows that some choices leave out or undecided.
func (u *updated) noteWaiting(plan *tables.Plan, c update.Choices) {
	u.Unconfirmed, u.Undecided = differences(plan.Unconfirmed(c)), differences(plan.Undecided(c))
}

// printWaiting lists those rows, but for the ones that are only missing.
func (u *updated) printWaiting(a *app.App, plan *tables.Plan, c update.Choices) {
	all := slices.DeleteFunc(plan.Unconfirmed(c), func(row update.Row) bool { return row.Doubt != update.HeldBefore })
	all = append(all, plan.Undecided(c)...)
	for _, kind := range whyWaiting {
		rows := slices.DeleteFunc(slices.Clone(all), func(r update.Row) bool { return r.Doubt != kind.doubt })
		if len(rows) == 0 {
			continue
		}
		lead, advice := "Not published", kind.advice
		if kind.doubt == update.Unsettled {
			lead = "Undecided"
		}
		if u.isDiscreet && kind.doubt == update.HeldBefore {
			advice += ", which --dry-run shows"
		}
		a.Say("%s", term.Hang("", fmt.Sprintf("%s, because %s. %s (%d):", lead, kind.why, advice, len(rows)), a.Width()))
		for _, r := range rows {
			a.Say("  %s", u.sayRow(r))
		}
	}
}

// sayRow names a row with its key. A job's log gets only its line and its record.
func (u *updated) sayRow(r update.Row) string {
	text := lineOf(r.Sheet, r.Line) + nameOfRow(r)
	switch {
	case u.isDiscreet && r.Subject.IsZero():
		return fmt.Sprint("line ", r.Line)
	case u.isDiscreet:
		return strings.TrimPrefix(fmt.Sprintf("line %d, of %s", r.Line, r.Subject), "line 0, of ")
	case r.Doubt == update.Unanswered: // No flag takes its key.
		return text
	case r.IsList:
		text = "the whole list " + nameOfRow(r)
	}
	if r.Like != "" {
		text += ", see " + r.Like
	}
	return "[" + r.Key + "] " + text
}

// dropUnsigned takes all cells out of the JSON of a job that has a working file, but for those of the rows that it has signed.
func (u *updated) dropUnsigned() {
	if !u.isDiscreet {
		return
	}
	isWaiting := map[string]bool{}
	for _, d := range slices.Concat(u.Unconfirmed, u.Undecided, u.Private, u.Offers) {
		isWaiting[d.Key] = true
	}
	isPartial := len(isWaiting)+len(u.Refused) > 0
	for _, d := range slices.Concat(u.Differences, u.Lists, u.Unconfirmed, u.Undecided, u.Private, u.Offers) {
		if u.Published && len(u.Refused) == 0 && !isWaiting[d.Key] && !(isPartial && slices.Contains(u.Lists, d)) {
			continue
		}
		bare := difference{State: d.State, Line: d.Line, Subject: d.Subject, Weakens: d.Weakens, Withdraw: d.Withdraw, Doubt: d.Doubt, IsKept: d.IsKept, Like: d.Like}
		if !strings.HasPrefix(d.Key, "new/") { // Such a key is made of the row's name.
			bare.Key = d.Key
		}
		*d = bare
	}
	u.Problems = []importer.RowProblem{}
	u.tableAccount.dropCells()
}
