package web

import (
	"github.com/cityproof/cityproof/internal/register/words"
)

// PilotOperator returns the name that a pilot's operator has given, or nil.
func (f frame) PilotOperator() words.Phrase {
	if f.Lone() {
		return nil
	}
	if name := f.Register.Root().OperatorName(); name != "" {
		return words.Own(name, "")
	}
	return nil
}

// linkRow is a line of the foot: the links of one who answers for the site.
type linkRow struct {
	Whose words.Phrase
	Links []words.Link
}

// LinkRows returns the links of the city that serves the pages, and then those that it inherits from
// its host. Every page has them, because the statements are about the site, whomever a page is about.
func (f frame) LinkRows() (rows []linkRow) {
	l := f.site.opts.Look
	own, inherited := l.Own(), l.Inherited
	own.Licence, inherited.Licence = "", "" // It does not hold on every page; see Licence.
	if links := own.Say(f.Language); len(links) > 0 {
		rows = append(rows, linkRow{f.Say("look.served", "name", f.lookName()), links})
	}
	if l.Host == "" {
		return rows
	}
	host, links := f.PilotOperator(), inherited.Say(f.Language)
	if host == nil && len(links) == 0 {
		return rows
	}
	if host == nil {
		host = f.CityName(l.Host)
	}
	return append(rows, linkRow{f.Say("operator.links", "name", host), links})
}
