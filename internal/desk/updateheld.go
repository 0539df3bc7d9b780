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

// canOpen reports whether a row that is held back can become a change of its record. It must not
// overwrite a change that the officer has begun, or bring an announced one forward.
func (p *updatePage) canOpen(row update.Row) bool {
	if p.held[row.Key] == nil || row.IsPlace || p.desk.folder().Exists(p.desk.changeOf(row.Subject.String())+workspace.ExtDraft) {
		return false
	}
	city := p.city(whileWriting)
	for name, key := range p.keys {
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
func (p *updatePage) openHeld(key string) error {
	at := slices.IndexFunc(p.Held.all, func(row update.Row) bool { return row.Key == key })
	if at < 0 || !p.canOpen(p.Held.all[at]) {
		p.Trouble = &frame.Trouble{Text: p.Say("update.stale")}
		return p.show(http.StatusConflict)
	}
	out, err := draftsOf(p.found, update.Choices{Reason: p.Reason, Confirm: []string{key}})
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
		if p.Reason == "" { // The draft asks for it.
			d.Body.Reason = nil
		}
		if d.Kind() != declaration.Assessment { // Like every change at the desk, it completes an import.
			d.Provenance, d.Unknown = declaration.CityOwn, nil
		}
	}
	f := p.changesOf(drafts, p.desk.changeOf(p.Held.all[at].Subject.String()))
	if f == nil {
		return frame.ErrNotFound
	}
	if err := f.saveWith(namedBy(f.Batch.Drafts, out.Files), p.result.account); err != nil {
		var status int
		p.Trouble, status = p.saveTrouble(err)
		return p.show(status)
	}
	if f, err = p.openRow(f.name, "", whileWriting, true); err != nil {
		return err
	}
	for _, page := range f.Batch.Pages() {
		if len(f.Batch.Open(page)) > 0 {
			return p.GoTo(f.Link("/ask/" + page.ID))
		}
	}
	return p.GoTo(f.Link("/check"))
}

// noteRefused notes why some changed rows can't be published. f has the drafts of all changed rows.
func (p *updatePage) noteRefused(f *file, out *tables.Drafts) {
	p.keys, p.held = map[string]string{}, map[string][]words.Phrase{}
	for _, d := range f.Batch.Drafts {
		key := out.RowOf(d)
		for _, name := range append([]string{key, cmp.Or(d.Target, d.Nickname())}, declaration.DataUses(d.Body)...) {
			p.keys[name] = key
		}
	}
	for _, r := range out.Refused {
		p.held[r.Row.Key] = p.whyRefused(f.Batch, r)
	}
}

// whyRefused explains the problems of a row, whose drafts b has.
func (p *updatePage) whyRefused(b *interview.Batch, r update.Refusal) (all []words.Phrase) {
	for _, problem := range r.Problems {
		why := p.Say("update.announced", "date", p.Date(problem.Value))
		if problem.Rule != "" {
			why = b.Explain(problem)
		}
		all = append(all, why)
	}
	return slices.CompactFunc(all, slices.Equal)
}
