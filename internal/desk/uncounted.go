package desk

import (
	"github.com/cityproof/cityproof/internal/drafting/interview"
	"github.com/cityproof/cityproof/internal/office"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Uncounted warns of the notices that signing will refuse, and leads to what she can change.
func (p *checkPage) Uncounted() (out []link) {
	if p.IsTable() || p.Problems != nil {
		return nil
	}
	city := p.Batch.City()
	drafts, err := p.Batch.Numbered()
	if err != nil { // Problems has it.
		return nil
	}
	for _, r := range office.CheckNotices(drafts, city.Records, city.Now) {
		to := p.visit.Link("/change/" + r.Value)
		if r.Rule == office.TooSoonRule {
			to = p.Link("/ask/" + p.Batch.Pages()[0].ID)
		}
		out = append(out, link{p.sayUncounted(city, r), to})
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
