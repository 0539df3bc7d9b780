package desk

import (
	"cmp"
	"net/http"
	"slices"

	"github.com/cityproof/cityproof/internal/desk/frame"
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/drafting/update"
	"github.com/cityproof/cityproof/internal/office/tables"
	"github.com/cityproof/cityproof/internal/office/workspace"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
)

// mayOpen reports whether a row that is held back can become a change of its record. It must not
// overwrite a change that the officer has begun, or bring an announced one forward.
func (u *updating) mayOpen(row update.Row) bool {
	if row.State == update.New || u.desk.folder().Exists(u.desk.changeOf(row.Subject.String())+workspace.ExtDraft) {
		return false
	}
	city := u.city(whileWriting)
	for name, key := range u.keys {
		if key != row.Key {
			continue
		}
		if r := city.Find(name); r != nil && (r.Statement.Postdated(city.Now) || r.Statement.Provenance == declaration.ImportedByOthers) {
			return false
		}
	}
	return true
}

// openHeld saves what the file says in a row that is held back as a change of its record, and leads
// to the first question that this leaves open.
func (u *updating) openHeld(key string) error {
	reason := u.page.Reason
	at := slices.IndexFunc(u.review.Rows, func(row update.ReviewedRow) bool { return row.Key == key })
	if at < 0 || !u.canOpen[key] {
		u.Trouble = &frame.Trouble{Text: u.Say("update.stale")}
		return u.show(http.StatusConflict)
	}
	out, err := draftsOf(u.plan, update.Choices{Reason: reason, Confirm: []string{key}})
	if err != nil {
		return err
	}
	var drafts []*draft.Draft
	for _, r := range out.Refused {
		if r.Row.Key == key {
			drafts = r.Drafts
		}
	}
	for _, d := range drafts {
		if reason == "" { // The draft asks for it.
			d.Body.Reason = nil
		}
		if d.Kind() != declaration.Assessment { // Like every change at the desk, it completes an import.
			d.Provenance, d.Unknown = declaration.CityOwn, nil
		}
	}
	f := u.changesOf(drafts, u.desk.changeOf(u.review.Rows[at].Subject.String()))
	if f == nil {
		return frame.ErrNotFound
	}
	if err := f.saveWith(namedBy(f.Batch.Drafts, out.Files), u.result.account); err != nil {
		var status int
		u.Trouble, status = u.saveTrouble(err)
		return u.show(status)
	}
	if f, err = u.openRow(f.name, "", whileWriting, true); err != nil {
		return err
	}
	for _, page := range f.Batch.Pages() {
		if len(f.Batch.Open(page)) > 0 {
			return u.GoTo(f.Link("/ask/" + page.ID))
		}
	}
	return u.GoTo(f.Link("/check"))
}

// noteRefused notes why some rows can't be published. out has a yes to every row.
func (u *updating) noteRefused(out *tables.Drafts) {
	u.keys, u.refused, u.canOpen = map[string]string{}, map[string][]words.Phrase{}, map[string]bool{}
	for _, r := range out.Refused {
		for _, d := range r.Drafts {
			for _, name := range append([]string{r.Row.Key, cmp.Or(d.Target, d.Nickname())}, declaration.DataUses(d.Body)...) {
				u.keys[name] = r.Row.Key
			}
		}
	}
	for _, r := range out.Refused {
		u.refused[r.Row.Key] = whyRefused(u.Language, u.all.Batch, r)
		u.canOpen[r.Row.Key] = u.mayOpen(r.Row)
	}
}

// whyRefused explains the problems of a row, whose drafts b has.
func whyRefused(l *words.Language, b *interview.Batch, r update.Refusal) (all []words.Phrase) {
	for _, problem := range r.Problems {
		why := l.Say("update.announced", "date", l.Date(problem.Value))
		if problem.Rule != "" {
			why = b.Explain(problem)
		}
		all = append(all, why)
	}
	return slices.CompactFunc(all, slices.Equal)
}
