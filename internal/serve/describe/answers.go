package describe

import (
	"cmp"
	"context"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Answer is the short answer to one of a resident's questions.
type Answer struct {
	words.Link
	Code    string // a facet's value or an effect; it picks the symbol
	Details []words.Phrase
	Late    []LateCondition // what is overdue in spite of this answer
	Quotes  []quote
	InWords bool // Details and Quotes are the answer, and Text is only for where they have no room

	said bool // Text is an answer, though the facet has no value for it
}

// Summary is a record with the answers that lists and its own page give first.
type Summary struct {
	*index.Record
	Link   words.Link
	Member Member
	What   Answer
	// HasData is false for kinds of record that the next three questions do not apply to.
	HasData                  bool
	Identifies, Kept, Access Answer
	Status, Assessed         Answer       // by the index's facets; without a code if the kind of record has none
	AlsoKept                 words.Phrase // a second period, for lists; see contrast
	Copied                   bool         // another register said it, not the member
	Change                   *Change      // its newest weakening or strengthening, if the list shows one
	Unplaced                 []quote      // the cells that no answer or fact has taken

	mentioned, watched []string // the technologies that its words name, and those that it declares

	hasSheet        bool            // its own page has the whole description above the answers
	alone           bool            // see standsAlone; set on its own page
	weakenings      []*Change       // the newest few, on its own page
	OlderWeakenings int             // further weakenings
	LateConditions  []LateCondition // of its assessments, the overdue ones; on its own page
	Uses            []*index.Record
	LastToApply     *index.Record // of the records that the answers come from, the one that takes effect last
	LongestKept     *declarationv1.Retention
	other           *declarationv1.Retention // see contrast
}

// Summarise gives the short answers about a revision.
func Summarise(ctx context.Context, rd *Reader, r *index.Record) (*Summary, error) {
	s := &Summary{Record: r, Link: RecordLink(rd, r), Member: rd.Member(r.City),
		What: whatItIs(rd.Language, r), Copied: r.Provenance == declaration.ImportedByOthers}
	s.LastToApply = r
	var err error
	switch {
	case r.Body.GetDataUse() != nil:
		s.Uses = []*index.Record{r}
	case r.Body.GetDeployment() != nil, r.Body.GetService() != nil:
		if s.Uses, err = rd.View.Linked(ctx, r, "data_uses"); err != nil {
			return nil, err
		}
	case r.Body.GetAssessment() != nil:
		linked, _, err := neighbours(ctx, rd.View, r)
		if i := slices.IndexFunc(linked, func(l *index.Record) bool { return l.Body.GetDeployment() != nil }); i >= 0 {
			s.Link.Text = rd.Say("pages.pair", "name", RecordName(rd.Language, linked[i]), "value", rd.Enum(r.Body.GetAssessment().GetKind()))
		}
		return s, err
	default:
		return s, nil
	}
	s.restsOn(s.Uses)
	facets, err := rd.View.Answers(ctx, r)
	if err != nil {
		return nil, err
	}
	s.mentioned, s.watched = facets["mentions"], facets["watch"]
	plain := func(facet string) Answer {
		code := cmp.Or(cmp.Or(facets[facet]...), index.NotSaid)
		if code == index.NotSaid {
			return s.unanswered(rd.Language)
		}
		return Answer{Link: words.Link{Text: FacetValue(rd, facet, code)}, Code: code}
	}
	s.HasData, s.Identifies, s.Kept, s.Access = true, plain("identifiable"), plain("kept"), plain("access")
	if r.Body.GetDataUse() == nil {
		s.Status = plain("status")
	}
	if r.Body.GetDeployment() != nil {
		s.Assessed = plain("assessed")
	}
	explainRetention(rd.Language, s)
	quoteAnswers(rd.Language, s)
	return s, nil
}

// restsOn notes further records from which the answers come.
func (s *Summary) restsOn(records []*index.Record) {
	for _, r := range records {
		if r.EffectiveOn > s.LastToApply.EffectiveOn {
			s.LastToApply = r
		}
	}
}

// notYetInForce warns of a record that has not taken effect yet, or returns nil. Answers come from the newest revision, so a city
// could otherwise show a distant plan as today's practice.
func notYetInForce(rd *Reader, s *Summary) words.Phrase {
	if s.LastToApply.EffectiveOn <= rd.Day {
		return nil
	}
	return rd.Say("pages.later", "date", rd.Date(s.LastToApply.EffectiveOn))
}

// RecordName returns a record's name. Kinds without a name are called by what they say.
func RecordName(l *words.Language, r *index.Record) words.Phrase {
	b := r.Body
	name := l.Own(cmp.Or(declaration.Name(b), b.GetNotice().GetText()))
	switch c := b.GetCommitment(); {
	case !changes.YearName(b).IsZero():
		name = changes.YearName(b).Say(l)
	case !r.Erases.IsZero():
		name = l.Say("pages.pair", "name", l.Say("gaps.erased.of", "record", words.Own(r.Erases.String(), ""), "version", r.ErasesRevision), "value", name)
	case c.GetNegative() != nil:
		name = l.Say("pages.name.negative", "term", l.Term(c.GetNegative().GetTerm()))
	case c.GetTarget() != nil && c.GetKind() != declarationv1.CommitmentKind_COMMITMENT_KIND_PLEDGE:
		name = words.Capitalised(l.Term(c.GetTarget()))
	case b.GetAssessment() != nil:
		name = words.Join(l.Text("format.comma"), words.Label(l.Enum(b.GetAssessment().GetKind())), words.Plain(l.Date(b.GetAssessment().GetCompletedOn())))
	case name == nil && l.RecordName(b) != nil:
		name = l.RecordName(b)
	case name.String() == "":
		name = words.Own(r.Name, "")
	}
	if name.String() == "" {
		name = l.Say("trend.record.numbered", "kind", words.Label(l.Kind(string(r.Subject.Kind))), "number", r.Subject.Number)
	}
	return words.Shorten(name, words.NameChars)
}

// OwnSummary returns the city's own short account of a record.
func OwnSummary(l *words.Language, b *declarationv1.Body) words.Phrase {
	return words.Shorten(l.Purposes(l.Own(summaryOf(b))), words.SentenceChars)
}

// WrittenIn returns the language in which a reader gets a record's own account, or else its name,
// without a region. It is empty if the record has neither.
func WrittenIn(l *words.Language, b *declarationv1.Body) string {
	text := l.Own(cmp.Or(summaryOf(b), b.GetDeployment().GetPurposeText(), declaration.Name(b)))
	if text == nil {
		return ""
	}
	tag, _, _ := strings.Cut(text[0].Lang, "-")
	return tag
}

func summaryOf(b *declarationv1.Body) *declarationv1.LocalizedText {
	return cmp.Or(b.GetDeployment().GetSummary(), b.GetDataUse().GetSummary(), b.GetService().GetSummary(), b.GetAssessment().GetPublicSummary())
}

func whatItIs(l *words.Language, r *index.Record) Answer {
	a := Answer{Link: words.Link{Text: words.Label(l.Kind(string(r.Subject.Kind)))}}
	switch d := r.Body.GetDeployment(); {
	case r.Body == nil:
		a.Text = WhyNoText(l, r)
	case r.Body.GetNotice() != nil:
		a.Text = words.Label(l.Enum(r.Body.GetNotice().GetType()))
	case IsAdoptedPolicy(r.Body):
		a.Text = l.Say("policy.adopted.one")
	case d != nil:
		a.Text = kindOfSystem(l, d)
		if d.Status != nil && d.GetStatus() != declarationv1.Status_STATUS_IN_USE {
			a.Text = words.Join(" · ", a.Text, words.Plain(l.Enum(d.GetStatus())))
		}
		a.AddDetail(words.Join(" · ", TermNames(l, slices.Concat(d.GetCapabilities(), d.GetTech()), 3)...))
		for _, p := range d.GetParties() {
			if p.GetRole() == declarationv1.PartyRole_PARTY_ROLE_ACCOUNTABLE && p.GetName() != "" { // An import may lack the name.
				a.AddDetail(l.Say("pages.what.accountable", "name", words.Own(p.GetName(), "")))
				break
			}
		}
	}
	return a
}

// kindOfSystem says what a system is, and of how many devices.
func kindOfSystem(l *words.Language, d *declarationv1.Deployment) words.Phrase {
	kind := words.Label(l.Kind(string(declaration.Deployment)))
	if d.Type != nil {
		kind = words.Label(l.Enum(d.GetType()))
	}
	if d.Units != nil {
		return l.Say("pages.what.devices", "what", kind, "n", d.GetUnits())
	}
	return kind
}

// WhyNoText says why a record has no text.
func WhyNoText(l *words.Language, r *index.Record) words.Phrase {
	if r.BodyState == index.Erased {
		return l.Say("pages.erased")
	}
	return l.Say("pages.unreadable")
}

// AddDetail appends a line to the answer's details, unless the line is empty or there already.
func (a *Answer) AddDetail(p words.Phrase) {
	p = words.Shorten(words.Capitalised(p), words.SentenceChars)
	if p.String() != "" && !slices.ContainsFunc(a.Details, func(d words.Phrase) bool { return slices.Equal(d, p) }) {
		a.Details = append(a.Details, p)
	}
}

// TermNames names the first different terms, and says how many more there are.
func TermNames(l *words.Language, terms []*declarationv1.Term, most int) []words.Phrase {
	var names []words.Phrase
	for _, t := range terms {
		names = append(names, l.Term(t))
	}
	return words.Few(l, names, most)
}

func explainIdentity(l *words.Language, s *Summary) {
	var categories []*declarationv1.Term
	var level declarationv1.Identifiability
	for _, r := range s.Uses {
		categories = append(categories, r.Body.GetDataUse().GetCategories()...)
		level = max(level, r.Body.GetDataUse().GetIdentifiability())
	}
	if level == declarationv1.Identifiability_IDENTIFIABILITY_DE_IDENTIFIED || level == declarationv1.Identifiability_IDENTIFIABILITY_PSEUDONYMOUS {
		s.Identifies.AddDetail(words.Plain(l.Enum(level)))
	}
	if !s.alone { // Otherwise they answer a question of their own.
		s.Identifies.AddDetail(words.Join(" · ", TermNames(l, categories, 3)...))
		s.Identifies.quote(l, s.take("personal_data"))
	}
	if kept := s.LongestKept.GetIdentifiability(); kept != 0 && kept != level {
		const day = 24 * 60 // "At first" would mislead if identifiable data stay longer.
		id := "pages.pair"
		if s.Identifies.Code == index.Yes && kept < declarationv1.Identifiability_IDENTIFIABILITY_PSEUDONYMOUS && index.KeptFor(s.other) <= day {
			s.Identifies.Text, id = l.Say("pages.identifies.first"), "pages.identifies.later"
		}
		s.Identifies.AddDetail(l.Say(id, "name", l.Own(s.LongestKept.GetWhat()), "value", l.Enum(kept)))
	}
}

// explainRetention answers with the period that the index sorts by, and lists the others under it.
func explainRetention(l *words.Language, s *Summary) {
	var all []*declarationv1.Retention
	for _, r := range s.Uses {
		periods := index.Retentions(r.Body.GetDataUse())
		if len(periods) > 0 && index.KeptFor(periods[0]) > index.KeptFor(s.LongestKept) {
			s.LongestKept = periods[0]
		}
		all = append(all, periods...)
	}
	if s.LongestKept == nil {
		return
	}
	s.Kept.Text = words.Capitalised(keptFor(l, s.LongestKept))
	what := l.Own(s.LongestKept.GetWhat())
	if what != nil && words.In(what[0].Lang).IsKeptStandIn(what.String()) { // An import's stand-in says nothing.
		what = nil
	}
	if what != nil && words.In(what[0].Lang).IsKeptOnSome(what.String(), s.LongestKept.GetDuration()) { // A list shows no details.
		s.Kept.Text = l.Say("pages.kept.some", "period", s.Kept.Text)
		what = nil
	}
	if len(all) == 1 || what == nil {
		s.Kept.AddDetail(what)
	} else { // A sign joins the lines, and "Video · Plates: 2 days" would misstate the video.
		s.Kept.AddDetail(l.Say("pages.pair", "name", what, "value", keptFor(l, s.LongestKept)))
	}
	if s.other = contrast(s.LongestKept, all); s.other != nil {
		s.Kept.Text = words.Join(" · ", s.Kept.Text, words.Plain(l.Enum(s.LongestKept.GetIdentifiability())))
		s.AlsoKept = words.Capitalised(l.Say("pages.pair", "name", l.Enum(s.other.GetIdentifiability()), "value", keptFor(l, s.other)))
	}
	const most = 8
	for _, k := range first(all, most) {
		if k != s.LongestKept {
			s.Kept.AddDetail(l.Say("pages.pair", "name", l.Own(k.GetWhat()), "value", keptFor(l, k)))
		}
	}
	if len(all) > most {
		s.Kept.AddDetail(l.Say("pages.more", "n", len(all)-most))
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

func keptFor(l *words.Language, k *declarationv1.Retention) words.Phrase {
	p := words.Plain(l.Enum(k.GetMode()))
	switch k.GetMode() {
	case declarationv1.RetentionMode_RETENTION_MODE_FIXED:
		p = words.Plain(l.Duration(k.GetDuration()))
	case declarationv1.RetentionMode_RETENTION_MODE_UNTIL_DATE:
		p = l.Say("pages.until", "end", l.Date(k.GetUntil()))
	case declarationv1.RetentionMode_RETENTION_MODE_UNTIL_EVENT:
		p = l.Say("pages.until", "end", l.Quote(l.Own(k.GetEvent())))
	default:
	}
	return words.Shorten(p, words.NameChars)
}

func explainAccess(l *words.Language, s *Summary) {
	for _, r := range s.Uses {
		g := r.Body.GetDataUse().GetGovernmentAccess()
		if g.GetMode() <= declarationv1.AccessMode_ACCESS_MODE_NONE {
			continue
		}
		var levels []words.Phrase
		for _, level := range g.GetLevels() {
			levels = append(levels, words.Plain(l.Enum(level)))
		}
		s.Access.AddDetail(accessTerms(l, words.Some(l, levels, 5), g))
		if g.LastPeriodRequests != nil {
			s.Access.AddDetail(l.Say("pages.access.requests", "n", g.GetLastPeriodRequests()))
		}
	}
	if !s.alone { // Otherwise the page lists them all.
		s.Access.AddDetail(sharedWith(l, s))
	}
}

// sharedWith names the recipients of a record's data, or returns nil if it has none.
func sharedWith(l *words.Language, s *Summary) words.Phrase {
	var recipients []words.Phrase
	for _, r := range s.Uses {
		for _, to := range r.Body.GetDataUse().GetRecipients() {
			recipients = append(recipients, words.Own(to.GetParty().GetName(), ""))
		}
	}
	if recipients == nil {
		return nil
	}
	return l.Say("pages.access.shared", "names", words.Some(l, recipients, 2))
}

// accessTerms says on which terms some authorities get the data.
func accessTerms(l *words.Language, who words.Phrase, g *declarationv1.GovernmentAccess) words.Phrase {
	parts := []words.Phrase{who}
	if g.Authorisation != nil {
		parts = append(parts, words.Plain(l.Enum(g.GetAuthorisation())))
	}
	if g.GetCircumstances() == declarationv1.Circumstances_CIRCUMSTANCES_CRISIS_ONLY {
		parts = append(parts, words.Plain(l.Enum(g.GetCircumstances())))
	}
	return words.Join(l.Text("format.comma"), parts...)
}

// assessmentAnswer answers from the assessment that has come furthest, or else from the deployment's exemption.
func assessmentAnswer(rd *Reader, r *Summary, assessments []*index.Record) Answer {
	a := r.unanswered(rd.Language)
	if r.Body.GetDataUse() != nil && !r.alone {
		a.Link = words.Link{Text: rd.Say("pages.assessed.elsewhere"), Href: relatedAnchor}
	}
	if e := r.Body.GetDeployment().GetExemption(); e != nil {
		a = Answer{Link: words.Link{Text: rd.Say("pages.no")}, Code: index.No}
		if e.GetGround() == declarationv1.ExemptionGround_EXEMPTION_GROUND_NOT_YET_ASSESSED {
			a.Text = rd.Say("pages.assessed.owed") // Officers also choose this ground for a report that is not public yet.
		} else if e.GetGround() == declarationv1.ExemptionGround_EXEMPTION_GROUND_NO_PERSONAL_DATA {
			a.Text = rd.Say("pages.assessed.needless")
		} else {
			a.AddDetail(words.Plain(rd.Enum(e.GetGround())))
		}
		a.AddDetail(words.Shorten(words.Own(e.GetCitation(), ""), words.NameChars))
		if HasPassed(rd, e.GetReviewOn()) {
			a.AddDetail(rd.Say("pages.assessed.review.passed", "date", rd.Date(e.GetReviewOn())))
		} else if e.ReviewOn != nil {
			a.AddDetail(rd.Say("pages.assessed.review", "date", rd.Date(e.GetReviewOn())))
		}
	}
	if len(assessments) == 0 && r.Assessed.Code == index.Yes && r.hasCell("assessment") {
		a = Answer{Link: words.Link{Text: rd.Say("quoted.assessed")}, Code: assessedCode}
	} else if a.Code == index.NotSaid && r.Assessed.Code == index.No {
		a = r.Assessed
	}
	if len(assessments) == 0 {
		a.quote(rd.Language, r.take("assessment"))
		return a
	}
	best := slices.MaxFunc(assessments, func(a, b *index.Record) int {
		x, y := a.Body.GetAssessment(), b.Body.GetAssessment()
		return cmp.Or(cmp.Compare(x.GetState(), y.GetState()), cmp.Compare(x.GetCompletedOn(), y.GetCompletedOn()))
	})
	a = verdictOf(rd, best, cmp.Or(r.weakenings...).weakensAfter(best), r.LateConditions)
	a.Href = RecordLink(rd, best).Href
	return a
}

// Summaries returns a part of the records that fit a query, and the number of all.
func Summaries(ctx context.Context, rd *Reader, q index.Query) ([]*Summary, int, error) {
	records, total, err := rd.View.Records(ctx, q)
	if err != nil {
		return nil, 0, err
	}
	rows := make([]*Summary, len(records))
	for i, r := range records {
		if rows[i], err = Summarise(ctx, rd, r); err != nil {
			return nil, 0, err
		}
	}
	return rows, total, nil
}

// MarkChanges gives each row its newest weakening or strengthening. A feed also gets the latest weakenings, because
// a record's next revision replaces its entry.
func MarkChanges(ctx context.Context, rd *Reader, rows []*Summary, forFeed bool) error {
	for _, s := range rows {
		if s.Revision == 1 && len(s.Body.GetReplaces()) == 0 && !slices.ContainsFunc(s.Uses, func(r *index.Record) bool { return r.Revision > 1 }) {
			continue
		}
		effects := []string{Strengthens, Weakens}
		if forFeed {
			effects = []string{Strengthens, NotCompared, Weakens}
		}
		c, err := newestChange(ctx, rd, s.Key(), effects...)
		if err != nil {
			return err
		}
		if c != nil && slices.Contains(effects, c.Effect) {
			s.Change = c
		}
		if forFeed && s.Change != nil {
			if s.weakenings, s.OlderWeakenings, err = weakenings(ctx, rd, s.Key()); err != nil {
				return err
			}
		}
	}
	return nil
}

// Speaker names whose record it is, and who copied it if it comes from another register.
func (rd *Reader) Speaker(s *Summary) words.Phrase {
	if s.Copied {
		return rd.Say("pages.copied.by", "name", OwnerLabel(rd, s.Record), "observer", s.Member.Link.Text)
	}
	return s.Member.Link.Text
}
