package describe

import (
	"cmp"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/words"
)

type question struct {
	Answer
	Ask    words.Phrase
	Symbol string // an SVG path

	topic string // "record.open." and this is its name among the open questions
}

// The symbols that several questions share.
const (
	keptSymbol    = "M-9 0A9 9 0 0 0 9 0A9 9 0 0 0-9 0M0-6V0L4 3"
	accessSymbol  = "M-6-1H6V8H-6zM-4-1V-4a4 4 0 0 1 8 0V-1"
	purposeSymbol = "M-9 0H8M2-6l6 6-6 6"
	heldSymbol    = "M-6-9H3l4 4V9H-6zM-3-1H4M-3 4H4"
	eyeSymbol     = "M-10 0Q0-12 10 0Q0 12-10 0zM-2 0A2 2 0 0 0 2 0A2 2 0 0 0-2 0"
)

func questionsOf(rd *Reader, s *Summary, assessments []*index.Record) []question {
	explainIdentity(rd.Language, s)
	explainAccess(rd.Language, s)
	if why := TermNames(rd.Language, s.Body.GetDeployment().GetPurpose(), 3); why != nil {
		s.What.AddDetail(rd.Say("pages.pair", "name", rd.Say("pages.fact.why"), "value", rd.List(why...)))
	}
	device := "M-6-6H6V6H-6zM-2-6v-4M2-6v-4M-2 6v4M2 6v4M-6-2h-4M-6 2h-4M6-2h4M6 2h4"
	if s.Body.GetDeployment().GetType() == declarationv1.DeploymentType_DEPLOYMENT_TYPE_CAMERA_SYSTEM {
		device = "M-9-6H3V6H-9zM3-2l7-3V5L3 2"
	}
	identifies := question{s.Identifies, rd.Say("pages.facet.identifiable"), eyeSymbol, "identifies"}
	assessment := assessedQuestion(rd.Language, assessmentAnswer(rd, s, assessments))
	if !s.alone {
		return []question{
			{s.What, rd.Say("pages.what"), device, "what"}, identifies, {s.Kept, rd.Say("pages.facet.kept"), keptSymbol, "kept"},
			{s.Access, rd.Say("pages.facet.access"), accessSymbol, "access"}, assessment,
		}
	}
	// Few registers of data uses have a column for these questions.
	isSilent := func(q question) bool { return q.Code == index.NotSaid && !q.InWords && q.Href == "" }
	return append(useQuestions(rd.Language, s), slices.DeleteFunc([]question{identifies, assessment}, isSilent)...)
}

// historyOf answers what has changed. It returns nil if nothing has.
func historyOf(rd *Reader, s *Summary) []question {
	var changed Answer
	date := s.Record.KnownOn
	switch {
	case s.Change != nil:
		changed, date = Answer{Link: words.Link{Text: s.Change.Brief, Href: s.Change.Href}, Code: s.Change.Effect}, s.Change.Day
	case s.Revision > 1 || slices.ContainsFunc(s.Uses, func(r *index.Record) bool { return r.Revision > 1 }):
		changed.Link = words.Link{Text: rd.Say("pages.versions"), Href: rd.Link("/records/" + s.Key() + "/revisions")}
	default:
		return nil
	}
	if c := s.Change; c == nil || c.Stored.Dated(rd.Language, nil, rd.Day) == nil { // Otherwise its sentence has the day.
		changed.AddDetail(rd.Say("pages.since", "date", rd.Date(date)))
		if c != nil && !c.Copied && c.Stored.Record.EffectiveOn != date {
			changed.AddDetail(rd.Say("pages.since.stated", "date", rd.Date(c.Stored.Record.EffectiveOn)))
		}
	}
	told := []string{changed.Text.String()}
	for _, c := range s.weakenings {
		if !slices.Contains(told, c.Brief.String()) {
			told = append(told, c.Brief.String())
			changed.AddDetail(rd.Say("pages.pair", "name", rd.Date(c.Day), "value", c.Brief))
		}
	}
	if s.OlderWeakenings > 0 {
		changed.AddDetail(rd.Say("pages.changes.weakened", "n", s.OlderWeakenings+shownWeakenings))
	}
	return []question{{changed, rd.Say("pages.facet.field"), "M-8-3H6L2-7M8 3H-6L-2 7", "changed"}}
}

// AddValue adds a value to the field with a name, unless the value is empty or there already.
func AddValue(fields []Field, name string, x words.Link) []Field {
	if x.Text.String() == "" {
		return fields
	}
	name, x.Text = words.Capital(name), words.Shorten(x.Text, words.SentenceChars)
	i := slices.IndexFunc(fields, func(f Field) bool { return f.Name == name })
	if i < 0 {
		return first(append(fields, Field{name, []Value{{Link: x}}}), MaxRelated)
	}
	if !slices.ContainsFunc(fields[i].Values, func(old Value) bool { return slices.Equal(old.Text, x.Text) }) {
		fields[i].Values = first(append(fields[i].Values, Value{Link: x}), MaxRelated)
	}
	return fields
}

// factsOf answers who runs the thing, why, and by what right.
func factsOf(rd *Reader, s *Summary) []Field {
	var out []Field
	d, service := s.Body.GetDeployment(), s.Body.GetService()
	parties := append(slices.Concat(d.GetParties(), service.GetParties(), s.Body.GetDataUse().GetParties()), service.GetCompetentBody())
	slices.SortStableFunc(parties, func(a, b *declarationv1.Party) int { return cmp.Compare(a.GetRole(), b.GetRole()) })
	for _, p := range parties {
		out = AddValue(out, rd.Enum(p.GetRole()), partyLink(rd, p.GetName()))
	}
	add := func(id string, text words.Phrase) {
		out = AddValue(out, rd.Text(id), words.Link{Text: words.Capitalised(text)})
	}
	if !s.hasSheet {
		add("pages.fact.why", rd.Purposes(rd.Own(d.GetPurposeText())))
	}
	add("pages.fact.start", words.Plain(rd.Date(cmp.Or(d.GetStartsOn(), service.GetStartsOn()))))
	if end := d.GetEndsOn(); end != "" && end <= rd.Day { // A reader who sees only the start takes it for running.
		add("pages.fact.end", words.Plain(rd.Date(end)))
	}
	for _, c := range first(service.GetChannels(), MaxRelated) {
		out = AddValue(out, rd.Enum(c.GetKind()), words.Link{Text: words.Join(" · ", rd.Own(c.GetPlace()), words.Own(c.GetUrl(), "")), Href: WebAddress(c.GetUrl())})
	}
	add("pages.fact.oversight", rd.Own(d.GetHumanOversight()))
	add("legal_class.fact", legalClassOf(rd.Language, s.Record))
	for _, r := range s.Uses {
		use := r.Body.GetDataUse()
		for _, p := range use.GetPurposes() {
			if !s.alone && (d == nil || p.GetSecondary()) {
				add("pages.fact.why", words.Join(" · ", rd.Term(p.GetTerm()), rd.Own(p.GetText())))
			}
		}
		for _, text := range use.GetProhibitedUses() {
			add("pages.fact.never", rd.Own(text))
		}
		for _, b := range use.GetLegalBasis() {
			add("pages.fact.law", basisInWords(rd.Language, b))
		}
		for _, at := range use.GetStorage() {
			add("pages.fact.stored", words.Join(" · ", words.Plain(rd.Enum(at.GetWhere())), words.Plain(rd.Country(at.GetCountry()))))
		}
		if s.alone {
			add("field.safeguards", s.codes(rd.Language, use.GetSafeguards(), "safeguards"))
			add("field.requests_address", words.Own(use.GetRequestsAddress(), ""))
		}
	}
	return quoteFacts(rd.Language, s, out)
}

// rightsOf returns what happens to a person who refuses, and what a person can ask for.
func rightsOf(l *words.Language, s *Summary) (refusal []words.Phrase, rights []Field) {
	var said Answer
	var contacts []string
	for _, r := range s.Uses {
		use := r.Body.GetDataUse()
		if f := use.GetRefusal(); f != nil {
			said.AddDetail(words.Join(" ", l.Sentence(words.Plain(l.Enum(f.GetConsequence()))), l.Own(f.GetText())))
		}
		for _, right := range use.GetRights() {
			how := l.Own(right.GetHow())
			if how == nil {
				how = l.Say("pages.yes")
			}
			rights, contacts = AddValue(rights, l.Term(right.GetTerm()).String(), words.Link{Text: how}), append(contacts, right.GetContact())
		}
	}
	for _, p := range slices.Concat(s.Body.GetDeployment().GetParties(), s.Body.GetDataUse().GetParties()) {
		contacts = append(contacts, p.GetContact())
	}
	for _, c := range contacts {
		rights = AddValue(rights, l.Text("pages.contact"), words.Link{Text: words.Own(c, ""), Href: ContactAddress(c)})
	}
	return said.Details, rights
}
