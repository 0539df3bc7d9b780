package describe

import (
	"cmp"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// standsAlone reports whether r is a data use that belongs to none of its neighbours.
func standsAlone(r *index.Record, neighbours []*index.Record) bool {
	return r.Body.GetDataUse() != nil && !slices.ContainsFunc(neighbours, func(n *index.Record) bool {
		return n.Subject.Kind == declaration.Deployment || n.Subject.Kind == declaration.Service
	})
}

// useQuestions asks of a data use that stands alone what is held, why, for how long, and who gets it.
func useQuestions(l *words.Language, s *Summary) []question {
	u, access := s.Body.GetDataUse(), s.Access
	var purposes, recipients []words.Phrase
	for _, p := range u.GetPurposes() {
		term, text := l.Term(p.GetTerm()), l.Own(p.GetText())
		if !startsWith(text.String(), term) {
			purposes = append(purposes, term)
		}
		purposes = append(purposes, text)
	}
	for _, to := range u.GetRecipients() {
		recipients = append(recipients, whoAndWhere(l, to.GetParty().GetName(), cmp.Or(to.GetCountry(), to.GetParty().GetCountry()), to.GetParty().GetTransferSafeguard()))
	}
	for _, p := range u.GetParties() {
		if isProcessor(p) {
			recipients = append(recipients, labelled(l, "enum."+p.GetRole().String(), whoAndWhere(l, p.GetName(), p.GetCountry(), p.GetTransferSafeguard())))
		}
	}
	access.quote(l, s.take("processor"))
	access.Details, access.Quotes = append(access.Details, recipients...), append(access.Quotes, s.take("transfers")...)
	if access.Code == index.NotSaid && recipients != nil {
		access.InWords = true
	}
	coded := whatIsHeld(l, s)
	held := s.answerOf(l, coded, s.take("personal_data", "recorded_items", "special_categories", "subjects", "summary"))
	return []question{
		{held, l.Say("quoted.held"), heldSymbol, "held"},
		{s.answerOf(l, purposes, s.take("purpose", "purpose_term")), l.Say("quoted.why"), purposeSymbol, "why"},
		{s.Kept, l.Say("pages.facet.kept"), keptSymbol, "kept"},
		{access, l.Say("quoted.who"), accessSymbol, "who"},
	}
}

func isProcessor(p *declarationv1.Party) bool {
	return p.GetRole() == declarationv1.PartyRole_PARTY_ROLE_DATA_PROCESSOR
}

// answerOf returns an answer of whole lines and cells. It leaves out a line that a cell repeats.
func (s *Summary) answerOf(l *words.Language, lines []words.Phrase, cells []quote) Answer {
	a := Answer{Quotes: cells, InWords: true}
	for _, line := range lines {
		if line.String() != "" && !repeats(cells, line) {
			a.Details = append(a.Details, words.Capitalised(line))
		}
	}
	if a.Details == nil && len(cells) == 0 {
		return s.unanswered(l)
	}
	return a
}

// repeats reports whether a text is only the start of one of the cells.
func repeats(cells []quote, text words.Phrase) bool {
	return slices.ContainsFunc(cells, func(q quote) bool { return startsWith(q.cell.Value, text) })
}

// startsWith reports whether a text begins with somebody's own words, which may have been cut short.
func startsWith(text string, start words.Phrase) bool {
	oneLine := func(s string) string { return strings.Join(strings.Fields(s), " ") }
	return len(start) == 1 && start[0].Own && strings.HasPrefix(oneLine(text), oneLine(strings.TrimSuffix(start[0].Text, "…")))
}

// codes lists terms. It puts "…" for those that only repeat parts of the cell with a meaning.
func (s *Summary) codes(l *words.Language, terms []*declarationv1.Term, meaning string) words.Phrase {
	var names []words.Phrase
	isQuoted := s.hasCell(meaning)
	for _, t := range terms {
		if t.GetOther() == nil || !isQuoted {
			names = append(names, l.Term(t))
		}
	}
	if names != nil && len(names) < len(terms) {
		names = append(names, words.Plain("…"))
	}
	return words.Join(" · ", names...)
}

func whatIsHeld(l *words.Language, s *Summary) []words.Phrase {
	u := s.Body.GetDataUse()
	whether := func(said *bool) words.Phrase {
		if said == nil {
			return nil
		}
		return l.Say(map[bool]string{true: "pages.yes", false: "pages.no"}[*said])
	}
	special := u.SpecialCategory
	if !u.GetSpecialCategory() && s.hasCell("special_categories") { // The no may be older than that cell.
		special = nil
	}
	return []words.Phrase{
		s.codes(l, u.GetCategories(), "personal_data"), l.Own(u.GetRecordedItems()),
		labelled(l, "field.subjects", s.codes(l, u.GetSubjects(), "subjects")),
		labelled(l, "field.special_category", whether(special)),
		labelled(l, "field.sensitive_by_local_law", whether(u.SensitiveByLocalLaw)),
	}
}

func whoAndWhere(l *words.Language, name, country string, safeguard *declarationv1.LocalizedText) words.Phrase {
	return words.Join(" · ", words.Own(name, ""), words.Plain(l.Country(country)), l.Own(safeguard))
}

// labelled puts a message before a value, unless that is empty.
func labelled(l *words.Language, id string, value words.Phrase) words.Phrase {
	if value == nil {
		return nil
	}
	return l.Say("pages.pair", "name", words.Capitalised(l.Say(id)), "value", value)
}
