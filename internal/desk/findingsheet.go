package desk

import (
	"html/template"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// findingSheet is the preview of a finding, or of a reply to one. Its fields are ids and hashes, and the index behind a
// preview has only the author's own log, so the desk says in words whom and what it is about.
type findingSheet struct {
	Title words.Phrase
	Facts []words.Phrase
	Full  template.HTML // all that is signed
}

// FindingSheets returns what stands for the previews of a draft that has only findings, or replies
// to what the desk lists. It returns nil for any other.
func (p *checkPage) FindingSheets() (out []findingSheet) {
	drafts := p.Batch.Signed()
	if len(drafts) != len(p.Previews) {
		return nil
	}
	for i, d := range drafts {
		if to := p.repliedTo(d.Body.GetNotice()); to != nil && d.Operation != declaration.Withdraw {
			about := p.Say("pages.pair", "name", words.Capital(p.Text("field.about")), "value", p.sayCharge(to))
			out = append(out, findingSheet{p.Previews[i].Title, []words.Phrase{about, p.Every(d.Body.GetNotice().GetText())}, p.Previews[i].Body})
			continue
		}
		f := d.Body.GetFinding()
		if f == nil || d.Operation == declaration.Withdraw {
			return nil
		}
		sheet := findingSheet{Title: p.quoteFinding(f), Full: p.Previews[i].Body}
		for _, fact := range [][2]string{{"field.due_on", f.GetDueOn()}, {"field.notified_on", f.GetNotifiedOn()}, {"field.as_of", f.GetAsOf()}} {
			if fact[1] != "" {
				sheet.Facts = append(sheet.Facts, p.Say("pages.pair", "name", words.Capital(p.Text(fact[0])), "value", p.Date(fact[1])))
			}
		}
		out = append(out, sheet)
	}
	return out
}
