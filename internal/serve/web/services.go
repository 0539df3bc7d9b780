package web

import (
	"context"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

type servicesPage struct {
	*results
	Services []service
	// These say which columns the services on the page have.
	HasData, HasAutomated bool
}

// service is a service with the data that it uses.
type service struct {
	*describe.Summary
	Given, LookedUp []words.Phrase
	Automated       words.Phrase
	Speaker         words.Phrase // the city, and its office
	Opening         words.Phrase
}

func (v *visit) services(ctx context.Context) (*page, error) {
	found, err := v.search(ctx, filter{"kind": {"service"}}, "life_event", "organisation_kind", "region", "city", "organisation", "category", "identifiable")
	if err != nil {
		return nil, err
	}
	data := servicesPage{results: found}
	for _, s := range found.Rows {
		var given, lookedUp []*declarationv1.Term
		var automated declarationv1.AutomatedDecision
		for _, r := range s.Uses {
			use := r.Body.GetDataUse()
			if use.GetSource() == declarationv1.DataSource_DATA_SOURCE_DATA_SUBJECT {
				given = append(given, use.GetCategories()...)
			} else {
				lookedUp = append(lookedUp, use.GetCategories()...)
			}
			automated = max(automated, use.GetAutomatedDecision())
		}
		data.Services = append(data.Services, service{
			Summary:   s,
			Given:     describe.TermNames(v.Language, given, 8),
			LookedUp:  describe.TermNames(v.Language, lookedUp, 8),
			Automated: words.Label(v.Enum(automated)),
			Speaker:   words.Join(" · ", v.Speaker(s), describe.Office(s)),
			Opening:   describe.Opening(v.Language, s.Record),
		})
		data.HasData = data.HasData || len(given)+len(lookedUp) > 0
		data.HasAutomated = data.HasAutomated || automated != 0
	}

	title := v.Say("pages.services.title", "n", found.list.Total)
	lede := sayIdentifying(v.Language, found)
	if data.HasData {
		lede = words.Join(" ", lede, v.Say("pages.services.lede"))
	}
	return &page{Template: "services", Title: title, Lede: lede, List: found.list, Data: data}, nil
}
