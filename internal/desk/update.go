package desk

import (
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file takes the form of templates/update.html. The differences become a draft's file only
// when the officer signs, so a look at them leaves nothing to throw away. From then on the file is
// sent, held for a colleague and resumed like any other.

// newSuffix ends the name of the draft that holds the new systems of an update.
const newSuffix = "-new"

const (
	settledField = "settled"  // the key of each note whose published value still holds
	keepAllField = "keep-all" // the button that leaves the records of an earlier release as they are
)

// update shows how the uploaded table differs from what it declared before, and signs that.
func (v *visit) update() error {
	d, s := v.desk, v.desk.sheet
	if name := tables.SignedFrom(d.folder(), v.R.PostFormValue("sheet")); name != "" { // The button was pressed twice.
		return v.GoTo(v.Link("/drafts/" + name + "/check"))
	}
	if s == nil {
		return v.GoTo(v.Link("/bring"))
	}
	v.city(atOnce)
	columns := v.newColumnsPage(s)
	if !columns.isUpdate() || !s.isSettled {
		return v.GoTo(v.Link("/columns"))
	}
	p, err := columns.newUpdatePage()
	switch {
	case err != nil:
		return err
	case v.R.FormValue("all") != "" && p.found != nil:
		return p.sendDifferences()
	case !v.Posted() || p.found == nil:
		return p.show(http.StatusOK)
	case v.R.PostFormValue("sheet") != s.id || v.R.PostFormValue("seal") != p.Seal:
		v.Trouble = &frame.Trouble{Text: v.Say("update.stale")}
		p.untick()
		return p.show(http.StatusConflict)
	}
	isRenamed, err := p.takeRenamed()
	if err != nil {
		v.Trouble = &frame.Trouble{Text: v.Say("renamed.twice")}
		return p.show(http.StatusUnprocessableEntity)
	}
	if !isRenamed {
		return p.take()
	}
	if p, err = v.newColumnsPage(s).newUpdatePage(); err != nil {
		return err
	}
	return p.show(http.StatusOK)
}

// showUpdate is update for a request that has just read or settled the sheet.
func (p *columnsPage) showUpdate() error {
	p.sheet.isSettled = true
	page, err := p.newUpdatePage()
	if err != nil {
		return err
	}
	if page.found == nil {
		return page.show(http.StatusOK)
	}

	out := p.result.drafts
	isDone := page.found.ChangesNothing() || !page.CanSign && !page.HasNew()
	if isDone || out.Private != nil {
		if err := out.Commit(); err != nil {
			return err
		}
	}

	mayDecide := p.canDecide() && (p.sheet.HasPerson || p.sheet.IsDecided())
	isTownsMatter := page.found.Known > 0 || out.Run.IsAllPrivate() && p.Offline() == nil
	if isDone && mayDecide && isTownsMatter && out.Run.Decides() { // No button would keep what she has said about the columns and rows.
		return p.decide(p.sheet, out.Run)
	}
	if mayDecide && out.Run.OnlyNoes() != nil { // She may leave this page without signing.
		return p.decline(out.Run, p.Link("/update"))
	}
	return page.show(http.StatusOK)
}

// seal identifies the differences that a page shows, and the revisions that they are about. f holds
// what is signed without any yes, or is nil.
func (p *updatePage) seal(f *file) string {
	city := p.city(whileWriting)
	all := fmt.Append(nil, p.result.account.gist(), slices.Sorted(maps.Keys(p.held)))
	add := func(key, name string, subject declaration.Subject) {
		all = fmt.Appendf(all, "%q%q", key, name)
		if r := city.Find(subject.String()); r != nil {
			all = append(all, r.Leaf[:]...)
		}
	}
	for _, row := range p.found.Rows {
		if row.State != update.New || row.IsPlace {
			add(row.Key, row.Name, row.Subject)
		}
	}
	for _, row := range p.found.Doubtful {
		add(fmt.Sprint(row.Line, row.Doubt), row.Name, row.Subject)
	}
	for _, row := range p.found.Offers {
		add(row.Key, fmt.Sprint(row.Cells), row.Subject)
	}
	for _, n := range p.found.Notes {
		// Only these can be ticked. Another may be told only once, and be gone when the form comes back.
		if n.Why == update.Untold || n.Why == update.Withdrawn || n.IsUnsettled {
			add(n.Key, n.Name, n.Subject)
		}
	}
	if f != nil {
		all = append(all, f.seal()...)
	}
	return sealOf(all)
}

// choices returns what the form says. A row that has no box on the page gets no yes of its own.
func (p *updatePage) choices() update.Choices {
	form := p.R.PostForm
	c := update.Choices{Reason: p.Reason, Yes: map[string]bool{}, Keep: map[string]bool{}, Confirm: p.result.ticked, AddWords: p.AddWords}
	if p.sheet.HasPerson {
		for _, row := range p.result.offered {
			c.Shown = append(c.Shown, row.Key)
		}
	}
	if form.Has(keepAllField) {
		c.Keep = p.found.KeepAll().Keep
		return c
	}

	for _, row := range slices.Concat(p.Missing.First, p.Missing.Folded, p.Notes) {
		switch {
		case row.Box == nil || !row.Box.Chosen:
		case row.Box.Name == settledField:
			c.Confirm = append(slices.Clip(c.Confirm), row.Key)
		default:
			c.Yes[row.Key] = true
		}
	}
	for _, row := range p.Missing.all {
		c.Yes[row.Key] = c.Yes[row.Key] || form.Has("all-missing")
	}
	for _, row := range slices.Concat(p.Changed.First, p.Changed.Folded, p.Lists.First, p.Lists.Folded) {
		c.Keep[row.Key] = row.Box != nil && row.Box.Chosen
	}
	p.keepUnticked(c)
	maps.DeleteFunc(c.Yes, func(_ string, yes bool) bool { return !yes })
	maps.DeleteFunc(c.Keep, func(_ string, keep bool) bool { return !keep })
	return c
}

// keepUnticked keeps the missing rows that she has seen, and signs without a tick. A row that has turned
// private goes on waiting, because its record should hardly stay.
func (p *updatePage) keepUnticked(c update.Choices) {
	if !p.sheet.HasPerson || p.R.PostForm.Has("new") {
		return
	}
	wasKept := map[string]bool{}
	for _, row := range p.Missing.all {
		wasKept[row.Key] = row.IsKept
	}
	for _, row := range slices.Concat(p.Missing.First, p.Missing.Folded) {
		c.Keep[row.Key] = !c.Yes[row.Key] && !wasKept[row.Key] && !p.hasTurnedPrivate(row.Key)
	}
}

// typedReason returns the form's reason as a record can hold it.
func (v *visit) typedReason() string {
	return norm.NFC.String(strings.Join(strings.Fields(v.R.PostFormValue("reason")), " "))
}

// take does what the officer has pressed a button for.
func (p *updatePage) take() error {
	if p.R.PostForm.Has("open") {
		return p.openHeld(p.R.PostFormValue("open"))
	}
	if p.R.PostForm.Has(tickAllField) || p.R.PostForm.Has(renameField) {
		return p.show(http.StatusOK)
	}
	c := p.choices()
	out, err := draftsOf(p.found, c)
	if err != nil {
		return err
	}
	p.result.take(p.visit, out)
	name := p.freeName(p.city(whileWriting), workspace.NameOf(p.sheet.Name), newSuffix)
	f := p.changesOf(out.Changed, name)
	refused := p.refusedTicks(out, c)
	switch {
	case refused != nil:
		p.Trouble = &frame.Trouble{Text: p.Say("desk.check.problems", "n", len(refused)), Items: refused}
	case p.R.PostForm.Has("new") && len(p.result.rows) == 0 && p.Ticks != nil:
		p.Trouble = &frame.Trouble{Text: p.Say("update.nothing")}
	case p.R.PostForm.Has("new") || f == nil && len(p.result.rows) > 0:
		return p.goOnWithNew(name, out)
	case f == nil && len(c.Confirm)+len(c.Yes) > 0 && p.lacksListsTick():
		p.Trouble = &frame.Trouble{Text: p.Say("update.ticks.whole")}
	case f == nil && len(c.Keep)+len(p.R.PostForm[settledField]) > 0 || p.R.PostForm.Has(holdField):
		if err := out.Commit(); err != nil {
			return err
		}
		return p.decide(p.sheet, out.Run)
	case f == nil:
		p.Trouble = &frame.Trouble{Text: p.Say("update.nothing")}
	case p.Reason == "":
		p.LacksReason = true
	case p.Signing != nil:
		signed, err := p.sign(f, out)
		if err != nil {
			var status int
			p.Trouble, status = p.saveTrouble(err)
			return p.show(status)
		}
		if signed {
			return p.finish(name)
		}
	}
	return p.show(http.StatusUnprocessableEntity)
}

// refusedTicks says why the rules refuse some of the withdrawals and reinstatements that she has ticked.
func (p *updatePage) refusedTicks(out *tables.Drafts, c update.Choices) (all []words.Phrase) {
	for _, r := range out.Refused {
		if p.held[r.Row.Key] != nil || len(c.Yes) == 0 {
			continue
		}
		why := p.whyRefused(interview.Of(p.city(whileWriting), p.Language, r.Drafts), r)
		all = append(all, p.Say("pages.pair", "name", words.Own(r.Row.Name, ""), "value", words.Join(" ", why...)))
	}
	return all
}

// sign saves the changes as a draft, and signs what that file says. If it is not signed, the file
// goes again, because the page still holds all that the officer has said.
func (p *updatePage) sign(f *file, out *tables.Drafts) (signed bool, err error) {
	d := p.desk
	attachments := namedBy(f.Batch.Drafts, out.Files)
	if err := f.saveWith(attachments, p.result.account); err != nil {
		return false, err
	}
	defer func(name string) {
		if signed {
			return
		}
		err = errors.Join(err, d.folder().Remove(d.folder().File(name)), d.writeAccounts(name, nil))
		for _, attached := range attachments {
			err = errors.Join(err, d.folder().Remove(attached.Name))
		}
	}(f.name)
	saved, err := p.openRow(f.name, "", whileWriting, true)
	if err != nil {
		return false, err
	}
	if problems := saved.Batch.Blocking(); problems != nil {
		p.Trouble = &frame.Trouble{Text: p.Say("desk.check.problems", "n", len(problems))}
		for _, problem := range problems[:min(len(problems), shownRows)] {
			name := saved.Batch.Name(saved.Batch.Drafts[problem.Record].Body)
			p.Trouble.Items = append(p.Trouble.Items, p.Say("pages.pair", "name", name, "value", problem.Text))
		}
		return false, nil
	}
	if err := out.Commit(); err != nil {
		return false, err
	}
	saved.run = out.Run
	return saved.sign(p.Signing)
}

// finish follows the signing of the draft with a name.
func (p *updatePage) finish(name string) error {
	p.desk.sheet = nil
	err := p.sheet.NoteSigned(p.result.drafts.Run.Table, tables.SignedUpdate{Draft: name, Sheet: p.sheet.id})
	if err == nil && len(p.result.rows) > 0 {
		_, err = p.saveRows(name + newSuffix)
	}
	if err != nil {
		return fmt.Errorf("the changes are signed, but bring the file again for the rest: %w", err)
	}
	return p.GoTo(p.Link("/drafts/" + name + "/check"))
}

// goOnWithNew saves the new systems as a draft, and leads to its questions.
func (p *updatePage) goOnWithNew(name string, out *tables.Drafts) error {
	if len(p.result.rows) == 0 { // The button was pressed twice.
		return p.GoTo(p.Link("/"))
	}
	next, err := p.saveRows(name + newSuffix)
	if err == nil {
		err = out.Commit()
	}
	if err != nil {
		var status int
		p.Trouble, status = p.saveTrouble(err)
		return p.show(status)
	}
	return p.decline(out.Run, next)
}

// afterUpdate returns the task of finishing the new systems that came with a signed draft, if there
// are any.
func (v *visit) afterUpdate(name string) []task {
	name += newSuffix
	if !v.desk.folder().Exists(v.desk.folder().File(name)) || !v.desk.folder().Exists(name+workspace.ExtAccount) || v.desk.folder().IsSigned(name) {
		return nil
	}
	return []task{{Title: v.Say("update.new.go"), Action: link{v.Say("desk.action.continue"), v.Link("/drafts/" + name)}}}
}

// changesOf returns the drafts that change published records as the file of a draft, which is not
// saved. It returns nil if there are none.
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
