package web

import (
	"cmp"
	"context"
	"slices"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Values of the index's facets.
const (
	yes     = "YES"
	no      = "NO"
	notSaid = index.NotSaid
)

// answer is the short answer to one of a resident's questions.
type answer struct {
	link
	Code    string // a facet's value or an effect; it picks the symbol
	Details []words.Phrase
	Late    []answer // what is overdue in spite of this answer
	Quotes  []quote
	InWords bool // Details and Quotes are the answer, and Text is only for where they have no room

	said bool // Text is an answer, though the facet has no value for it
}

// summary is a record with the answers that lists and its own page give first.
type summary struct {
	*index.Record
	Link   link
	Member member
	What   answer
	// HasData is false for kinds of record that the next three questions do not apply to.
	HasData                  bool
	Identifies, Kept, Access answer
	Status, Assessed         answer       // by the index's facets; without a code if the kind of record has none
	AlsoKept                 words.Phrase // a second period, for lists; see contrast
	Copied                   bool         // another register said it, not the member
	Change                   *change      // its newest weakening or strengthening, if the list shows one
	Unplaced                 []quote      // the cells that no answer or fact has taken

	alone      bool      // see standsAlone; set on its own page
	weakenings []*change // the newest few, on its own page
	unlisted   int       // further weakenings
	conditions []answer  // of its assessments, the overdue ones; on its own page
	uses       []*index.Record
	last       *index.Record // of the records that the answers come from, the one that takes effect last
	longest    *declarationv1.Retention
	other      *declarationv1.Retention // see contrast
}

func (v *visit) summarise(ctx context.Context, r *index.Record) (*summary, error) {
	s := &summary{Record: r, Link: v.recordLink(r), Member: v.member(r.City), What: v.what(r), Copied: r.Provenance == declaration.ImportedByOthers}
	s.last = r
	var err error
	switch {
	case r.Body.GetDataUse() != nil:
		s.uses = []*index.Record{r}
	case r.Body.GetDeployment() != nil, r.Body.GetService() != nil:
		if s.uses, err = v.view.Linked(ctx, r, "data_uses"); err != nil {
			return nil, err
		}
	case r.Body.GetAssessment() != nil:
		linked, _, err := v.neighbours(ctx, r)
		if i := slices.IndexFunc(linked, func(l *index.Record) bool { return l.Body.GetDeployment() != nil }); i >= 0 {
			s.Link.Text = v.Say("pages.pair", "name", v.recordName(linked[i]), "value", v.Enum(r.Body.GetAssessment().GetKind()))
		}
		return s, err
	default:
		return s, nil
	}
	s.restsOn(s.uses)
	facets, err := v.view.Answers(ctx, r)
	if err != nil {
		return nil, err
	}
	plain := func(facet string) answer {
		code := cmp.Or(cmp.Or(facets[facet]...), notSaid)
		return answer{link: link{Text: v.facetValue(facet, code)}, Code: code}
	}
	s.HasData, s.Identifies, s.Kept, s.Access = true, plain("identifiable"), plain("kept"), plain("access")
	if r.Body.GetDataUse() == nil {
		s.Status = plain("status")
	}
	if r.Body.GetDeployment() != nil {
		s.Assessed = plain("assessed")
	}
	v.explainRetention(s)
	quoteAnswers(v.Language, s)
	return s, nil
}

// restsOn notes further records from which the answers come.
func (s *summary) restsOn(records []*index.Record) {
	for _, r := range records {
		if r.EffectiveOn > s.last.EffectiveOn {
			s.last = r
		}
	}
}

// Later warns of a record that has not taken effect yet, or returns nil. Answers come from the newest revision, so a city
// could otherwise show a distant plan as today's practice.
func (v *visit) Later(s *summary) words.Phrase {
	if s.last.EffectiveOn <= v.Day {
		return nil
	}
	return v.Say("pages.later", "date", v.Date(s.last.EffectiveOn))
}

// recordName returns a record's name. Kinds without a name are called by what they say.
func (v *visit) recordName(r *index.Record) words.Phrase {
	b := r.Body
	name := v.Own(cmp.Or(declaration.Name(b), b.GetNotice().GetText()))
	switch c := b.GetCommitment(); {
	case !changes.YearName(b).IsZero():
		name = changes.YearName(b).Say(v.Language)
	case c.GetNegative() != nil:
		name = v.Say("pages.name.negative", "term", v.Term(c.GetNegative().GetTerm()))
	case c.GetTarget() != nil && c.GetKind() != declarationv1.CommitmentKind_COMMITMENT_KIND_PLEDGE:
		name = capital(v.Term(c.GetTarget()))
	case b.GetAssessment() != nil:
		name = join(v.Text("format.comma"), label(v.Enum(b.GetAssessment().GetKind())), words.Plain(v.Date(b.GetAssessment().GetCompletedOn())))
	case name == nil && v.RecordName(b) != nil:
		name = v.RecordName(b)
	case name.String() == "":
		name = words.Own(r.Name, "")
	}
	if name.String() == "" {
		name = v.Say("trend.record.numbered", "kind", label(v.Kind(string(r.Subject.Kind))), "number", r.Subject.Number)
	}
	return shorten(name, nameChars)
}

// description returns the city's own short account of a record.
func (v *visit) description(b *declarationv1.Body) words.Phrase {
	return shorten(v.Own(cmp.Or(b.GetDeployment().GetSummary(), b.GetDataUse().GetSummary(), b.GetService().GetSummary(),
		b.GetAssessment().GetPublicSummary())), sentenceChars)
}

func (v *visit) what(r *index.Record) answer {
	a := answer{link: link{Text: label(v.Kind(string(r.Subject.Kind)))}}
	switch d := r.Body.GetDeployment(); {
	case r.Body == nil:
		a.Text = v.absence(r)
	case r.Body.GetNotice() != nil:
		a.Text = label(v.Enum(r.Body.GetNotice().GetType()))
	case d != nil:
		a.Text = v.kindOfSystem(d)
		if d.Status != nil && d.GetStatus() != declarationv1.Status_STATUS_IN_USE {
			a.Text = join(" · ", a.Text, words.Plain(v.Enum(d.GetStatus())))
		}
		a.add(join(" · ", v.terms(slices.Concat(d.GetCapabilities(), d.GetTech()), 3)...))
		for _, p := range d.GetParties() {
			if p.GetRole() == declarationv1.PartyRole_PARTY_ROLE_ACCOUNTABLE && p.GetName() != "" { // An import may lack the name.
				a.add(v.Say("pages.what.accountable", "name", words.Own(p.GetName(), "")))
				break
			}
		}
	}
	return a
}

// kindOfSystem says what a system is, and of how many devices.
func (v *visit) kindOfSystem(d *declarationv1.Deployment) words.Phrase {
	kind := label(v.Kind(string(declaration.Deployment)))
	if d.Type != nil {
		kind = label(v.Enum(d.GetType()))
	}
	if d.Units != nil {
		return v.Say("pages.what.devices", "what", kind, "n", d.GetUnits())
	}
	return kind
}

// absence says why a record has no text.
func (v *visit) absence(r *index.Record) words.Phrase {
	if r.BodyState == index.Erased {
		return v.Say("pages.erased")
	}
	return v.Say("pages.unreadable")
}

// add appends a line to the answer's details, unless the line is empty or there already.
func (a *answer) add(p words.Phrase) {
	p = shorten(capital(p), sentenceChars)
	if p.String() != "" && !slices.ContainsFunc(a.Details, func(d words.Phrase) bool { return slices.Equal(d, p) }) {
		a.Details = append(a.Details, p)
	}
}

func (v *visit) terms(terms []*declarationv1.Term, most int) []words.Phrase {
	var names []words.Phrase
	for _, t := range terms {
		names = append(names, v.Term(t))
	}
	return v.few(names, most)
}

func (v *visit) explainIdentity(s *summary) {
	var categories []*declarationv1.Term
	var level declarationv1.Identifiability
	for _, r := range s.uses {
		categories = append(categories, r.Body.GetDataUse().GetCategories()...)
		level = max(level, r.Body.GetDataUse().GetIdentifiability())
	}
	if level == declarationv1.Identifiability_IDENTIFIABILITY_DE_IDENTIFIED || level == declarationv1.Identifiability_IDENTIFIABILITY_PSEUDONYMOUS {
		s.Identifies.add(words.Plain(v.Enum(level)))
	}
	if !s.alone { // Otherwise they answer a question of their own.
		s.Identifies.add(join(" · ", v.terms(categories, 3)...))
		s.Identifies.quote(v.Language, s.take("personal_data"))
	}
	if kept := s.longest.GetIdentifiability(); kept != 0 && kept != level {
		const day = 24 * 60 // "At first" would mislead if identifiable data stay longer.
		id := "pages.pair"
		if s.Identifies.Code == yes && kept < declarationv1.Identifiability_IDENTIFIABILITY_PSEUDONYMOUS && index.KeptFor(s.other) <= day {
			s.Identifies.Text, id = v.Say("pages.identifies.first"), "pages.identifies.later"
		}
		s.Identifies.add(v.Say(id, "name", v.Own(s.longest.GetWhat()), "value", v.Enum(kept)))
	}
}

// explainRetention answers with the period that the index sorts by, and lists the others under it.
func (v *visit) explainRetention(s *summary) {
	var all []*declarationv1.Retention
	for _, r := range s.uses {
		periods := index.Retentions(r.Body.GetDataUse())
		if len(periods) > 0 && index.KeptFor(periods[0]) > index.KeptFor(s.longest) {
			s.longest = periods[0]
		}
		all = append(all, periods...)
	}
	if s.longest == nil {
		return
	}
	s.Kept.Text = capital(v.period(s.longest))
	what := v.Own(s.longest.GetWhat())
	if what != nil && what.String() == words.In(what[0].Lang).Text("import.kept.use") { // An import's stand-in says nothing.
		what = nil
	}
	if len(all) == 1 || what == nil {
		s.Kept.add(what)
	} else { // A sign joins the lines, and "Video · Plates: 2 days" would misstate the video.
		s.Kept.add(v.Say("pages.pair", "name", what, "value", v.period(s.longest)))
	}
	if s.other = contrast(s.longest, all); s.other != nil {
		s.Kept.Text = join(" · ", s.Kept.Text, words.Plain(v.Enum(s.longest.GetIdentifiability())))
		s.AlsoKept = capital(v.Say("pages.pair", "name", v.Enum(s.other.GetIdentifiability()), "value", v.period(s.other)))
	}
	const most = 8
	for _, k := range first(all, most) {
		if k != s.longest {
			s.Kept.add(v.Say("pages.pair", "name", v.Own(k.GetWhat()), "value", v.period(k)))
		}
	}
	if len(all) > most {
		s.Kept.add(v.Say("pages.more", "n", len(all)-most))
	}
}

// contrast returns the period without which the main one would mislead, or nil. Beside de-identified data, that is the longest
// for data that can identify somebody. Beside "not kept", it is the longest for anything else. Logs of who looked don't count.
func contrast(main *declarationv1.Retention, all []*declarationv1.Retention) (other *declarationv1.Retention) {
	level := main.GetIdentifiability()
	for _, k := range all {
		if level == 0 || k.GetIdentifiability() == 0 || k.GetOf() == declarationv1.RetentionOf_RETENTION_OF_LOGS || index.KeptFor(k) <= index.KeptFor(other) {
			continue
		}
		const identifying = declarationv1.Identifiability_IDENTIFIABILITY_PSEUDONYMOUS
		if level < identifying && k.GetIdentifiability() >= identifying || index.KeptFor(main) == 0 && index.KeptFor(k) > 0 {
			other = k
		}
	}
	return other
}

func (v *visit) period(k *declarationv1.Retention) words.Phrase {
	p := words.Plain(v.Enum(k.GetMode()))
	switch k.GetMode() {
	case declarationv1.RetentionMode_RETENTION_MODE_FIXED:
		p = words.Plain(v.Duration(k.GetDuration()))
	case declarationv1.RetentionMode_RETENTION_MODE_UNTIL_DATE:
		p = v.Say("pages.until", "end", v.Date(k.GetUntil()))
	case declarationv1.RetentionMode_RETENTION_MODE_UNTIL_EVENT:
		p = v.Say("pages.until", "end", v.Quote(v.Own(k.GetEvent())))
	default:
	}
	return shorten(p, nameChars)
}

func (v *visit) explainAccess(s *summary) {
	for _, r := range s.uses {
		g := r.Body.GetDataUse().GetGovernmentAccess()
		if g.GetMode() <= declarationv1.AccessMode_ACCESS_MODE_NONE {
			continue
		}
		var levels []words.Phrase
		for _, level := range g.GetLevels() {
			levels = append(levels, words.Plain(v.Enum(level)))
		}
		s.Access.add(v.accessTerms(v.some(levels, 5), g))
		if g.LastPeriodRequests != nil {
			s.Access.add(v.Say("pages.access.requests", "n", g.GetLastPeriodRequests()))
		}
	}
	if !s.alone { // Otherwise the page lists them all.
		s.Access.add(v.sharedWith(s))
	}
}

// sharedWith names the recipients of a record's data, or returns nil if it has none.
func (v *visit) sharedWith(s *summary) words.Phrase {
	var recipients []words.Phrase
	for _, r := range s.uses {
		for _, to := range r.Body.GetDataUse().GetRecipients() {
			recipients = append(recipients, words.Own(to.GetParty().GetName(), ""))
		}
	}
	if recipients == nil {
		return nil
	}
	return v.Say("pages.access.shared", "names", v.some(recipients, 2))
}

// accessTerms says on which terms some authorities get the data.
func (v *visit) accessTerms(who words.Phrase, g *declarationv1.GovernmentAccess) words.Phrase {
	parts := []words.Phrase{who}
	if g.Authorisation != nil {
		parts = append(parts, words.Plain(v.Enum(g.GetAuthorisation())))
	}
	if g.GetCircumstances() == declarationv1.Circumstances_CIRCUMSTANCES_CRISIS_ONLY {
		parts = append(parts, words.Plain(v.Enum(g.GetCircumstances())))
	}
	return join(v.Text("format.comma"), parts...)
}

// assessed answers from the assessment that has come furthest, or else from the deployment's exemption.
func (v *visit) assessed(r *summary, assessments []*index.Record) answer {
	a := answer{link: link{Text: v.Say("pages.not_said")}, Code: notSaid}
	if r.Body.GetDataUse() != nil && !r.alone {
		a.link = link{v.Say("pages.assessed.elsewhere"), "#related"}
	}
	if e := r.Body.GetDeployment().GetExemption(); e != nil {
		a = answer{link: link{Text: v.Say("pages.no")}, Code: no}
		if e.GetGround() == declarationv1.ExemptionGround_EXEMPTION_GROUND_NOT_YET_ASSESSED {
			a.Text = v.Say("pages.assessed.owed") // Officers also choose this ground for a report that is not public yet.
		} else if e.GetGround() == declarationv1.ExemptionGround_EXEMPTION_GROUND_NO_PERSONAL_DATA {
			a.Text = v.Say("pages.assessed.needless")
		} else {
			a.add(words.Plain(v.Enum(e.GetGround())))
		}
		a.add(shorten(words.Own(e.GetCitation(), ""), nameChars))
		if v.hasPassed(e.GetReviewOn()) {
			a.add(v.Say("pages.assessed.review.passed", "date", v.Date(e.GetReviewOn())))
		} else if e.ReviewOn != nil {
			a.add(v.Say("pages.assessed.review", "date", v.Date(e.GetReviewOn())))
		}
	}
	if len(assessments) == 0 {
		a.quote(v.Language, r.take("assessment"))
		return a
	}
	best := slices.MaxFunc(assessments, func(a, b *index.Record) int {
		x, y := a.Body.GetAssessment(), b.Body.GetAssessment()
		return cmp.Or(cmp.Compare(x.GetState(), y.GetState()), cmp.Compare(x.GetCompletedOn(), y.GetCompletedOn()))
	})
	x := best.Body.GetAssessment()
	a = answer{link: link{label(v.Enum(x.GetState())), v.recordLink(best).Href}, Code: no}
	switch {
	case x == nil:
		a.Text, a.Code = v.absence(best), notSaid
	case x.GetState() != declarationv1.AssessmentState_ASSESSMENT_STATE_COMPLETED:
	case x.GetThresholdOnly() || x.GetKind() == declarationv1.AssessmentKind_ASSESSMENT_KIND_PRE_SCAN:
		a.Text = v.Say("pages.assessed.screened")
	case v.hasPassed(x.GetValidUntil()):
		a.Text = v.Say("pages.assessed.lapsed")
	case cmp.Or(r.weakenings...).weakensAfter(best):
		a.Text = v.Say("pages.assessed.before")
	default:
		a.Text, a.Code = v.Say("pages.assessed.done"), "DONE"
	}
	a.add(v.recordName(best))
	if x.GetOutcome() != 0 {
		a.add(words.Plain(v.Enum(x.GetOutcome())))
	}
	if until := x.GetValidUntil(); v.hasPassed(until) {
		a.add(v.Say("pages.assessed.expired", "date", v.Date(until)))
	}
	return a
}

// hasPassed reports whether a day, month or year ended before the day that is shown.
func (v *visit) hasPassed(date string) bool {
	return date != "" && date < v.Day[:min(len(date), len(v.Day))]
}
