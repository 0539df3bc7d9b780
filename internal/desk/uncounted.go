package desk

import (
	"slices"

	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Uncounted warns of the notices that signing will refuse, and leads to what she can change.
func (p *checkPage) Uncounted() []link {
	if p.IsTable() || p.Problems != nil {
		return nil
	}
	return p.uncounted()
}

func (f *file) uncounted() (out []link) {
	if !slices.ContainsFunc(f.Batch.Drafts, func(d *draft.Draft) bool { return d.Body.GetNotice() != nil }) {
		return nil
	}
	city := f.Batch.City()
	drafts, err := f.Batch.Numbered()
	if err != nil { // The page that checks the draft says so.
		return nil
	}
	for _, r := range office.CheckNotices(drafts, city.Records, city.Now) {
		to := f.visit.Link("/change/" + r.Value)
		if r.Rule == office.TooSoonRule {
			to = f.Link("/ask/" + f.Batch.Pages()[0].ID)
		}
		out = append(out, link{f.sayUncounted(city, r), to})
	}
	return out
}

// sayUncounted words a result of office.CheckNotices.
func (v *visit) sayUncounted(city *interview.City, r office.Result) words.Phrase {
	if r.Rule == office.TooSoonRule {
		return v.Say("policy.ask.early", "date", v.Date(r.Value))
	}
	return v.Say("settle.repeated", "text", v.Quote(v.nameOf(city, r.Value)))
}
