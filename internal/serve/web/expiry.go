package web

import (
	"context"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/serve/describe"
)

// expiries is a list of a city's certificates or crisis powers.
type expiries struct {
	Title words.Phrase
	Rows  []expiry
	More  words.Link
}

type expiry struct {
	words.Link
	About, Until words.Phrase
	Passed       bool
}

// cityExpiries returns a city's standards and its crisis powers.
func cityExpiries(ctx context.Context, rd *describe.Reader, city string) ([]expiries, error) {
	more := func(total int, kind string) words.Link {
		if total <= describe.MaxRelated {
			return words.Link{}
		}
		return words.Link{Text: rd.Say("pages.more", "n", total-describe.MaxRelated), Href: rd.Link("/records", "city", city, "kind", kind)}
	}
	records, total, err := rd.View.Standards(ctx, city, describe.MaxRelated)
	if err != nil {
		return nil, err
	}
	standards := expiries{Title: rd.Say("city.standards"), More: more(total, "commitment")}
	for _, r := range records {
		standards.Rows = append(standards.Rows, standard(rd, describe.RecordLink(rd, r), r.Body.GetCommitment()))
	}
	records, total, err = rd.View.CrisisPowers(ctx, city, describe.MaxRelated)
	powers := expiries{Title: rd.Say("city.crisis"), More: more(total, "data_use")}
	for _, r := range records {
		powers.Rows = append(powers.Rows, crisisPower(rd, describe.RecordLink(rd, r), r.Body.GetDataUse().GetGovernmentAccess()))
	}
	return []expiries{standards, powers}, err
}

func standard(rd *describe.Reader, to words.Link, c *declarationv1.Commitment) expiry {
	by := c.GetConformity()
	e := expiry{Link: to, Passed: describe.HasPassed(rd, by.GetExpiresOn())}
	e.About = words.Shorten(words.Capitalised(words.Join(" · ", words.Plain(rd.Enum(c.GetState())), words.Plain(rd.Enum(by.GetKind())),
		words.Own(by.GetCertifier(), ""), words.Own(by.GetCertificateNo(), ""))), words.SentenceChars)
	if e.Passed {
		e.Until = rd.Say("city.standards.expired", "date", rd.Date(by.GetExpiresOn()))
	} else if by.GetExpiresOn() != "" {
		e.Until = rd.Say("city.standards.expires", "date", rd.Date(by.GetExpiresOn()))
	}
	e.Until = words.Shorten(e.Until, words.SentenceChars)
	return e
}

func crisisPower(rd *describe.Reader, to words.Link, g *declarationv1.GovernmentAccess) expiry {
	var levels []words.Phrase
	for _, level := range g.GetLevels() {
		levels = append(levels, words.Plain(rd.Enum(level)))
	}
	e := expiry{Link: to, About: words.Shorten(words.Capitalised(words.Join(" · ", words.Some(rd.Language, levels, 5), rd.Own(g.GetCrisisTrigger()))),
		words.SentenceChars)}
	id := "city.crisis.ends"
	switch {
	case g == nil:
		id = "pages.unreadable"
	case g.GetCircumstances() != declarationv1.Circumstances_CIRCUMSTANCES_CRISIS_ONLY:
		id = "city.crisis.always"
	case g.GetCrisisEndsOn() == "":
		id = "city.crisis.open"
	case describe.HasPassed(rd, g.GetCrisisEndsOn()):
		id, e.Passed = "city.crisis.passed", true
	}
	e.Until = words.Shorten(rd.Say(id, "date", rd.Date(g.GetCrisisEndsOn())), words.SentenceChars)
	return e
}
