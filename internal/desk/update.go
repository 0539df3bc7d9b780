package desk

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/assumption"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/drafting/review"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file takes the form of templates/update.html. The differences become a draft's file only
// when the officer signs, so a look at them leaves nothing to throw away. From then on the file is
// sent, held for a colleague and resumed like any other.

// updating is a request about a sheet that continues published records.
type updating struct {
	*columnsPage
	*differences // nil if the file can't be compared, or an earlier update is pending
	page         *updatePage

	// all has the drafts that a yes to every row would give, or is nil if there are none.
	all  *file
	keys map[string]string // of changed rows, by the subjects and nicknames of their records
}

// update shows how the uploaded table differs from what it declared before, and signs that.
func (v *visit) update() error {
	if name := tables.SignedFrom(v.desk.folder(), v.R.PostFormValue("sheet")); name != "" { // The button was pressed twice.
		return v.GoTo(v.Link("/drafts/" + name + "/check"))
	}
	v.city(atOnce)
	s := currentSheet(v, v.R.FormValue("sheet"))
	if s == nil {
		return v.GoTo(v.Link("/bring"))
	}
	if v.R.PostFormValue("sheet") == s.state.ID {
		keepTicks(v, s.state.ID) // The node may be away.
	}

	columns := v.newColumnsPage(s)
	switch {
	case columns.isLocked || !s.state.IsSettled && !v.Posted():
		return v.lead(s)
	case !columns.isUpdate() || !s.state.IsSettled:
		return v.GoTo(v.Link("/columns"))
	}

	u, err := compare(columns)
	switch {
	case err != nil:
		return err
	case u.differences == nil:
		return u.show(http.StatusOK)
	case v.R.FormValue("all") != "":
		return v.Send(workspace.NameOf(s.Name)+"-differences.csv", formatDifferences(v.Language, u.differences))
	case !v.Posted():
		return u.show(http.StatusOK)
	case v.R.PostFormValue("seal") != u.page.Seal:
		v.Trouble = &frame.Trouble{Text: v.Say("update.stale")}
		return u.show(http.StatusConflict)
	}

	isRenamed, err := takeRenamed(s, u.plan, v.R.PostForm[sameField])
	if err != nil {
		v.Trouble = &frame.Trouble{Text: v.Say("renamed.twice")}
		return u.show(http.StatusUnprocessableEntity)
	}
	if isRenamed {
		return showRenamed(v, s, u.page)
	}
	return u.take()
}

// showUpdate is update for a request that has just read or settled the sheet.
func (p *columnsPage) showUpdate() error {
	p.sheet.state.IsSettled = true
	u, err := compare(p)
	if err != nil {
		return err
	}
	if u.differences == nil {
		return u.show(http.StatusOK)
	}

	out := p.result.drafts
	if !u.page.CanSign || u.plan.ChangesNothing() || out.Private != nil {
		if err := out.Commit(); err != nil {
			return err
		}
	}

	// An open key keeps her noes at once, because she may leave this page without signing. A locked one waits for its button.
	isLocked, _ := p.desk.locked()
	switch {
	case isLocked || !u.mayDecide():
	case u.page.HasDecision:
		return u.decide(out.Run, p.Link("/update"))
	case out.Run.OnlyNoes() != nil:
		return p.decline(out.Run, p.Link("/update"))
	}
	return u.show(http.StatusOK)
}

// compare holds a sheet that continues published records against them, and makes its page.
func compare(columns *columnsPage) (*updating, error) {
	u, s := &updating{columnsPage: columns, page: &updatePage{}}, columns.sheet
	if name := s.LastSigned().Draft; name != "" && u.desk.folder().IsPending(name) {
		u.page.Pending = u.Link("/drafts/" + name + "/check")
	}
	if u.page.Pending != "" || u.isUncompared {
		return u, nil
	}

	if err := u.readDifferences(); errors.Is(err, update.ErrLongReview) {
		return nil, errLongReview()
	} else if err != nil {
		return nil, err
	}
	s.state.Table = s.TableName()

	seal := u.seal()
	t := ticksFor(u.visit, s.state.ID, seal)
	u.page = updatePageOf(u.Language, u.differences, t)
	u.page.Seal = seal
	u.page.Reason = asReason(t.form.Get("reason"))
	if u.all != nil {
		u.page.Assumed = assumedOf(u.Language, u.all.Batch.Drafts, t.form, true)
	}

	run := u.result.drafts.Run
	isTownsMatter := u.plan.Known > 0 || run.IsAllPrivate()
	u.page.HasDecision = (u.plan.ChangesNothing() || !u.page.CanSign) && isTownsMatter && u.mayDecide() && run.Decides()
	s.isFinished = u.page.Same && !u.page.HasDecision
	if (u.page.CanSign || u.page.HasDecision) && u.Offline() == nil {
		u.page.Signing = u.signing(seal)
	}
	return u, nil
}

func (u *updating) mayDecide() bool {
	return u.canDecide() && u.Offline() == nil && (u.sheet.HasPerson || u.sheet.IsDecided())
}

// readDifferences makes the review, and finds the rows that the rules would refuse.
func (u *updating) readDifferences() (err error) {
	plan := u.result.plan
	d := &differences{plan: plan, drafted: map[int]string{}, wasAsked: u.result.wasAsked, renamed: u.sheet.Renamed, hides: u.sheet.Hides, cityName: u.CityName()}
	d.changeLink = func(subject string) string { return u.Link("/change/" + subject) }
	for line, name := range u.result.drafted {
		if name != "" {
			d.drafted[line] = u.Link("/drafts/" + name)
		}
	}

	shown := update.Choices{Yes: map[string]bool{}, AddWords: true}
	for _, n := range plan.Notes {
		shown.Yes[n.Key] = n.Why == update.Withdrawn || n.Why == update.Untold
	}
	if d.review, err = plan.Review(u.Language, shown); err != nil {
		return err
	}
	u.differences = d

	var every update.Choices
	for _, row := range plan.Doubtful {
		every.Confirm = append(every.Confirm, row.Key)
	}
	out, err := draftsOf(plan, every)
	if err != nil {
		return err
	}
	drafts := slices.Concat(out.Changed, out.New)
	for _, r := range out.Refused {
		drafts = append(drafts, r.Drafts...)
	}
	if u.all = u.changesOf(drafts, ""); u.all != nil {
		u.noteRefused(out)
	}
	return nil
}

// seal identifies the differences that a page shows, and the revisions that they are about.
func (u *updating) seal() string {
	city := u.city(whileWriting)
	all := fmt.Append(nil, u.sheet.state.ID, u.review.Code(), u.result.account.gist(), slices.Sorted(maps.Keys(u.refused)))
	add := func(key, name string, subject declaration.Subject) {
		all = fmt.Appendf(all, "%q%q", key, name)
		if r := city.Find(subject.String()); r != nil {
			all = append(all, r.Leaf[:]...)
		}
	}
	for _, row := range u.review.Rows {
		add(row.Key, row.Name, row.Subject)
	}
	for _, n := range u.plan.Notes {
		if n.IsUnsettled { // A note without a box may be told only once, and be gone when the form comes back.
			add(n.Key, n.Name, n.Subject)
		}
	}
	return sealOf(all)
}

// show adds what she only reads, which a request that signs does without, and sends the page.
func (u *updating) show(status int) error {
	p, s := u.page, u.sheet
	p.File, p.Sheet, p.Account = s.Name, s.state.ID, u.Account
	p.WasRenamed = !u.Posted() && u.R.FormValue("renamed") != ""
	p.IsRestored, s.isRestored = s.isRestored, false
	if u.isUncompared {
		status = http.StatusServiceUnavailable
	}
	if u.differences != nil {
		table, headers := u.plan.StillPublic()
		p.StillPublic = offerColumns(u.Link, table, headers)
	}
	if u.all != nil {
		u.addSummaries()
	}
	return u.visit.show(status, "update", u.Say("update.title"), p)
}

// addSummaries adds the map, the most telling changes, and the notes about all that the page can sign.
func (u *updating) addSummaries() {
	p, f, city := u.page, u.all, u.all.Batch.City()
	if p.Plot = f.plot(); p.Plot != nil {
		p.Plot.Source, u.sheet.plot = u.Link("/columns/places", "sheet", u.sheet.state.ID), p.Plot
	}
	if len(u.plan.Lists) == 0 && len(p.Changed) > fewChanges {
		isNew := func(d *draft.Draft) bool { return d.Operation == declaration.Publish }
		p.Telling = interview.Of(city, u.Language, slices.DeleteFunc(slices.Clone(f.Batch.Drafts), isNew)).Telling(u.Language)
	}

	batch := review.Batch{Drafts: f.Batch.Drafts, Records: city.Records, Now: city.Now}
	for _, row := range slices.Concat(u.plan.Rows, u.plan.Lists) {
		if row.State == update.Changed && u.refused[row.Key] == nil {
			batch.Changes = append(batch.Changes, row.Changes...)
		}
	}
	notes := review.Notes(batch)
	p.Promises = f.linkToPromises(notes)
	for _, note := range listedNotes(notes) {
		name := city.Name(note.Draft.Body, u.Language)
		if note.Other != "" {
			name = u.nameOf(city, note.Other)
		}
		p.Warnings = append(p.Warnings, u.Say("pages.pair", "name", name, "value", note.Say(u.Language)))
	}
}

// asReason returns a typed text as a record can hold it.
func asReason(typed string) string { return norm.NFC.String(strings.Join(strings.Fields(typed), " ")) }

// chosen returns what the form says, with its button.
func (u *updating) chosen() update.Choices {
	c := u.page.choices(u.plan)
	switch form := u.R.PostForm; {
	case form.Has(keepAllField):
		c = update.Choices{Keep: u.plan.KeepAll().Keep, IsReviewed: true, Shown: c.Shown, Confirm: c.Confirm}
		c.Confirm = slices.DeleteFunc(c.Confirm, func(key string) bool { return c.Keep[key] })
	case form.Has(holdField):
		c = update.Choices{Keep: c.Keep, IsReviewed: true, Shown: c.Shown}
	}
	return c
}

// take does what the officer has pressed a button for.
func (u *updating) take() error {
	form, p := u.R.PostForm, u.page
	if form.Has("open") {
		return u.openHeld(form.Get("open"))
	}
	if form.Has(tickAllField) || form.Has(renameField) {
		return u.show(http.StatusOK)
	}

	c := u.chosen()
	out, err := draftsOf(u.plan, c)
	if err != nil {
		return err
	}
	name := u.freeName(u.city(whileWriting), workspace.NameOf(u.sheet.Name))
	f := u.changesOf(slices.Concat(out.Changed, u.offered(out)), name)
	isDecided := form.Has(holdField) || form.Has(keepAllField) || p.HasDecision || len(c.Keep)+len(form[settledField]) > 0

	switch refused := u.refusedTicks(out); {
	case refused != nil:
		u.Trouble = &frame.Trouble{Text: u.Say("desk.check.problems", "n", len(refused)), Items: refused}
	case f == nil && len(c.Confirm)+len(c.Yes) > 0 && p.lacksListsTick(u.review):
		u.Trouble = &frame.Trouble{Text: u.Say("update.ticks.whole")}
	case f == nil && isDecided:
		if err := out.Commit(); err != nil {
			return err
		}
		return u.decide(out.Run, u.Link("/update"))
	case f == nil:
		u.Trouble = &frame.Trouble{Text: u.Say("update.nothing")}
	case p.Reason == "" && len(out.Changed) > 0:
		p.LacksReason = true
	case p.Signing != nil:
		isSigned, err := u.sign(f, out)
		if err != nil {
			var status int
			u.Trouble, status = u.saveTrouble(err)
			return u.show(status)
		}
		if isSigned {
			return u.finish(name, out, c)
		}
	}
	return u.show(http.StatusUnprocessableEntity)
}

// offered returns the drafts of the new rows, but for those that the page has shown without a box: an unfinished draft
// has them, or the rules would refuse them.
func (u *updating) offered(out *tables.Drafts) (all []*draft.Draft) {
	isRefused := map[int]bool{}
	for _, row := range u.review.Rows {
		if row.State == update.New && !row.IsList && u.refused[row.Key] != nil {
			isRefused[row.Line] = true
		}
	}
	for i, d := range out.New {
		if line := out.Lines[i]; u.drafted[line] == "" && !isRefused[line] {
			all = append(all, d)
		}
	}
	return all
}

// refusedTicks says why the rules refuse what only her ticks have made, such as a withdrawal.
func (u *updating) refusedTicks(out *tables.Drafts) (all []words.Phrase) {
	for _, r := range out.Refused {
		if u.refused[r.Row.Key] != nil {
			continue
		}
		why := whyRefused(u.Language, interview.Of(u.city(whileWriting), u.Language, r.Drafts), r)
		all = append(all, u.Say("pages.pair", "name", words.Own(r.Row.Name, ""), "value", words.Join(" ", why...)))
	}
	return all
}

// decide gives the town a run that has nothing to sign, with the passphrase of the page's own form.
func (u *updating) decide(run *update.Run, next string) error {
	err := u.inOffice(u.R.Context(), func(o *office.Office) error { return o.Decide(context.WithoutCancel(u.R.Context()), run) })
	if err == nil {
		u.sheet.NoteDecided(run)
		u.desk.warnOfKept(u.desk.brought().remove(ticksFile(u.sheet.state.ID)))
		return u.GoTo(next)
	}

	if errors.Is(err, signingkey.ErrPassphrase) && u.page.Signing != nil {
		u.page.Signing.Wrong = true
		return u.show(http.StatusForbidden)
	}
	if u.Trouble = u.tableTrouble(err); u.Trouble == nil {
		u.Trouble = u.TroubleOf("start.failed", err)
	}
	return u.show(http.StatusConflict)
}

// sign saves the drafts as a file, and signs what that says. If it is not signed, the file goes again, because the page
// still holds all that the officer has said.
func (u *updating) sign(f *file, out *tables.Drafts) (isSigned bool, err error) {
	d := u.desk
	attachments := namedBy(f.Batch.Drafts, out.Files)
	if err := f.saveWith(attachments, u.result.account); err != nil {
		return false, err
	}
	written := []string{d.folder().File(f.name), f.name + workspace.ExtAccount}
	for _, attached := range attachments {
		written = append(written, attached.Name)
	}
	defer func() {
		for _, name := range written {
			if !isSigned {
				err = errors.Join(err, d.folder().Remove(name))
			}
		}
	}()

	saved, err := u.openRow(f.name, "", whileWriting, true)
	if err != nil {
		return false, err
	}
	if problems := saved.Batch.Blocking(); problems != nil {
		u.Trouble = &frame.Trouble{Text: u.Say("desk.check.problems", "n", len(problems))}
		for _, problem := range problems[:min(len(problems), mostListed)] {
			name := saved.Batch.Name(saved.Batch.Drafts[problem.Record].Body)
			u.Trouble.Items = append(u.Trouble.Items, u.Say("pages.pair", "name", name, "value", problem.Text))
		}
		return false, nil
	}

	if err := out.Commit(); err != nil {
		return false, err
	}
	// A draft with new rows needs its run if it is sent again, or comes back from a colleague.
	if runFile := workspace.RunFile(out.Run.ID); slices.ContainsFunc(f.Batch.Drafts, namesRun) && !d.folder().Exists(runFile) {
		written = append(written, runFile)
		if err := d.folder().WriteRun(out.Run); err != nil {
			return false, err
		}
	}
	saved.run = out.Run
	return saved.sign(u.page.Signing, nil)
}

func namesRun(d *draft.Draft) bool {
	_, hasOrigin := assumption.OriginOf(d)
	return hasOrigin
}

// finish follows the signing of the draft with a name. If rows are left waiting, the file stays at hand under a new id.
func (u *updating) finish(name string, out *tables.Drafts, c update.Choices) error {
	s := u.sheet
	waiting := map[string]bool{}
	for _, row := range u.plan.Undecided(c) {
		waiting[row.Key] = true
	}
	for _, r := range out.Refused {
		waiting[r.Row.Key] = true
	}

	u.desk.dropSheet()
	if len(waiting) > 0 && s.HasPerson {
		if left, err := u.openSheet(upload{name: s.Name, content: s.content}, importer.Table, nil); err == nil {
			left.state.Table, left.state.SignedAs, left.state.Waiting = out.Run.Table, name, len(waiting)
			left.hasErasedWords = s.hasErasedWords
			u.desk.sheet = left
		}
	}

	if err := s.NoteSigned(out.Run.Table, tables.SignedUpdate{Draft: name, Sheet: s.state.ID}); err != nil {
		return fmt.Errorf("the changes are signed, but the folder could not note that: %w", err)
	}
	return u.GoTo(u.Link("/drafts/" + name + "/check"))
}

// changesOf returns some drafts of an update as the file of a draft, which is not saved. It returns nil if there are none.
func (v *visit) changesOf(changed []*draft.Draft, name string) *file {
	// The desk takes a file whose first record is withdrawn or new for one that does nothing else.
	rank := func(d *draft.Draft) int {
		return slices.Index([]declaration.Operation{declaration.Amend, declaration.Reinstate, declaration.Publish, declaration.Withdraw}, d.Operation)
	}
	drafts := slices.Clone(changed)
	slices.SortStableFunc(drafts, func(a, b *draft.Draft) int { return rank(a) - rank(b) })
	if len(drafts) == 0 {
		return nil
	}
	b := interview.Of(v.city(whileWriting), v.Language, drafts)
	return &file{visit: v, name: name, whole: b, Batch: b}
}
