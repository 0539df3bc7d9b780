package web

import (
	"context"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/words"
)

// expiries is a list of a city's certificates or crisis powers.
type expiries struct {
	Title words.Phrase
	Rows  []expiry
	More  link
}

type expiry struct {
	link
	About, Until words.Phrase
	Passed       bool
}

// cityExpiries returns a city's standards and its crisis powers.
func (v *visit) cityExpiries(ctx context.Context, city string) ([]expiries, error) {
	more := func(total int, kind string) link {
		if total <= maxRelated {
			return link{}
		}
		return link{v.Say("pages.more", "n", total-maxRelated), v.Link("/records", "city", city, "kind", kind)}
	}
	records, total, err := v.view.Standards(ctx, city, maxRelated)
	if err != nil {
		return nil, err
	}
	standards := expiries{Title: v.Say("city.standards"), More: more(total, "commitment")}
	for _, r := range records {
		standards.Rows = append(standards.Rows, v.standard(v.recordLink(r), r.Body.GetCommitment()))
	}
	records, total, err = v.view.CrisisPowers(ctx, city, maxRelated)
	powers := expiries{Title: v.Say("city.crisis"), More: more(total, "data_use")}
	for _, r := range records {
		powers.Rows = append(powers.Rows, v.crisisPower(v.recordLink(r), r.Body.GetDataUse().GetGovernmentAccess()))
	}
	return []expiries{standards, powers}, err
}

func (v *visit) standard(to link, c *declarationv1.Commitment) expiry {
	by := c.GetConformity()
	e := expiry{link: to, Passed: v.hasPassed(by.GetExpiresOn())}
	e.About = shorten(capital(join(" · ", words.Plain(v.Enum(c.GetState())), words.Plain(v.Enum(by.GetKind())),
		words.Own(by.GetCertifier(), ""), words.Own(by.GetCertificateNo(), ""))), sentenceChars)
	if e.Passed {
		e.Until = v.Say("city.standards.expired", "date", v.Date(by.GetExpiresOn()))
	} else if by.GetExpiresOn() != "" {
		e.Until = v.Say("city.standards.expires", "date", v.Date(by.GetExpiresOn()))
	}
	e.Until = shorten(e.Until, sentenceChars)
	return e
}

func (v *visit) crisisPower(to link, g *declarationv1.GovernmentAccess) expiry {
	var levels []words.Phrase
	for _, level := range g.GetLevels() {
		levels = append(levels, words.Plain(v.Enum(level)))
	}
	e := expiry{link: to, About: shorten(capital(join(" · ", v.some(levels, 5), v.Own(g.GetCrisisTrigger()))), sentenceChars)}
	id := "city.crisis.ends"
	switch {
	case g == nil:
		id = "pages.unreadable"
	case g.GetCircumstances() != declarationv1.Circumstances_CIRCUMSTANCES_CRISIS_ONLY:
		id = "city.crisis.always"
	case g.GetCrisisEndsOn() == "":
		id = "city.crisis.open"
	case v.hasPassed(g.GetCrisisEndsOn()):
		id, e.Passed = "city.crisis.passed", true
	}
	e.Until = shorten(v.Say(id, "date", v.Date(g.GetCrisisEndsOn())), sentenceChars)
	return e
}
