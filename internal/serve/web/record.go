package web

import (
	"cmp"
	"context"
	"errors"
	"html/template"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/words"
)

// maxRelated is how many linked records, parties or rights a record's page lists.
const maxRelated = 20

type recordPage struct {
	*summary
	Caveats   []caveat
	Questions []question // none if the page shows only the record's fields
	Refusal   []words.Phrase
	Rights    []field
	Facts     []field
	Where     *where // nil if the record names no place
	Related   []related
	Report    *annualReport // nil for other records
	Details   []field
	Account   *account
	Receipt   download
	Short     string          // the address for print
	Today     string          // the address of all its versions up to today
	Sources   []*index.Record // the revisions that the page is made from, this one first

	LastWord   template.HTML // empty for a revision that was replaced
	Lineage    *lineage
	Complaints complaintBox
	HasSign    bool
	Withdrawn  bool
}

type question struct {
	answer
	Ask    words.Phrase
	Symbol string // an SVG path
}

// The symbols that several questions share.
const (
	keptSymbol    = "M-9 0A9 9 0 0 0 9 0A9 9 0 0 0-9 0M0-6V0L4 3"
	accessSymbol  = "M-6-1H6V8H-6zM-4-1V-4a4 4 0 0 1 8 0V-1"
	purposeSymbol = "M-9 0H8M2-6l6 6-6 6"
)

type related struct {
	Link link
	What words.Phrase
}

// namedRecord returns the newest revision of the record in the address.
func (v *visit) namedRecord(ctx context.Context) (*index.Record, error) {
	key := strings.Join(v.args, "/")
	if !isRecordKey(key) {
		return nil, v.notFound("pages.error.address")
	}
	r, err := v.view.Record(ctx, key)
	if errors.Is(err, index.ErrNotFound) && v.member(v.args[0]).Behind { // It may be in the part that is not read yet.
		return nil, index.ErrUnavailable
	}
	if errors.Is(err, index.ErrNotFound) {
		return nil, v.notFound("pages.error.record", "record", words.Own(key, ""), "date", v.Date(v.Day))
	}
	return r, err
}

// namedRevision returns the revision in the address, or else the newest.
func (v *visit) namedRevision(ctx context.Context, newest *index.Record) (*index.Record, error) {
	revision, err := v.number("revision", int(newest.Revision))
	if err != nil || revision == int(newest.Revision) {
		return newest, err
	}
	return v.view.Revision(ctx, newest.Key(), revision)
}

func (v *visit) record(ctx context.Context) (*page, error) {
	newest, err := v.namedRecord(ctx)
	if err != nil {
		return nil, err
	}
	r, err := v.namedRevision(ctx, newest)
	if err != nil {
		return nil, err
	}
	p := &recordPage{Receipt: v.receipt(r, "pages.receipt"), Short: v.Absolute(v.File("/r/" + r.Key())), Sources: []*index.Record{r},
		Withdrawn: r.Operation == declaration.Withdraw, Today: v.File("/" + v.Tag() + "/records/" + r.Key() + "/revisions")}
	if p.summary, err = v.summarise(ctx, r); err != nil {
		return nil, err
	}
	linked, assessments, err := v.neighbours(ctx, r)
	if err != nil {
		return nil, err
	}
	p.restsOn(assessments)
	p.alone = standsAlone(r, linked)
	if err := v.addRelated(ctx, p, linked); err != nil {
		return nil, err
	}
	if r == newest {
		p.Change, err = v.mainChange(ctx, r.Key())
	} else {
		p.Caveats, err = v.superseded(ctx, r, newest)
	}
	if err != nil {
		return nil, err
	}
	successors, err := v.succession(ctx, r)
	if err != nil {
		return nil, err
	}
	p.Caveats, p.Details = slices.Concat(p.Caveats, v.caveats(r), v.requestCaveats(r), successors), v.details(r, linked)
	if err := cmp.Or(v.addWarnings(ctx, p), v.addLaterWeakenings(ctx, p, linked), v.addOtherSide(ctx, p, newest), v.addGaps(ctx, p), v.addWhere(ctx, p)); err != nil {
		return nil, err
	}
	if isObserved(r) {
		if p.alone && r == newest && p.asksQuestions() {
			p.Questions = useQuestions(v.Language, p.summary)
		}
		return v.observedRecord(ctx, p, newest)
	}
	if p.Lineage, err = v.lineageOf(ctx, p, newest); err != nil {
		return nil, err
	}
	if err := v.addChanges(ctx, p); err != nil {
		return nil, err
	}
	if p.Complaints, err = v.complaintBox(ctx, r); err != nil {
		return nil, err
	}
	if p.Complaints.Systems, err = v.systemComplaints(ctx, r, linked); err != nil {
		return nil, err
	}
	if err := v.addToday(ctx, p, r, newest, assessments); err != nil {
		return nil, err
	}
	if r.Body.GetFinding() != nil && v.report != nil { // Its own text has ids, where readers want names.
		if p.Link, err = v.findingLink(ctx, r); err != nil {
			return nil, err
		}
	}
	lede := v.description(r.Body)
	if p.Questions != nil && repeats(p.Questions[0].Quotes, lede) {
		lede = nil
	}
	return &page{Template: "record", Title: p.Link.Text, Lede: lede, Crumbs: v.recordCrumbs(r), Data: p}, nil
}

// addRelated lists the linked records. A report shows its systems in a section of their own.
func (v *visit) addRelated(ctx context.Context, p *recordPage, linked []*index.Record) (err error) {
	if p.Report, err = v.annualReport(ctx, p.Record, linked); p.Report != nil {
		p.Link.Text = v.Say("pages.pair", "name", p.Member.Link.Text, "value", p.Link.Text)
		linked = slices.DeleteFunc(slices.Clone(linked), func(r *index.Record) bool { return r.Subject.Kind == declaration.Deployment })
	}
	for _, other := range first(linked, maxRelated) {
		p.Related = append(p.Related, v.relatedTo(p.Record, other))
	}
	return err
}

// addChanges tells the changes of the revision, and of the others that the page speaks of.
func (v *visit) addChanges(ctx context.Context, p *recordPage) (err error) {
	revisions := []*index.Record{p.Record}
	if p.Change != nil {
		if err := v.addProof(ctx, p.Change); err != nil {
			return err
		}
		p.Sources = append(p.Sources, p.Change.sources...)
		if p.weakenings, p.unlisted, err = v.weakenings(ctx, p.Key()); err != nil {
			return err
		}
		for _, c := range append(p.weakenings, p.Change) {
			revisions = append(revisions, c.from.Record)
		}
	}
	if p.Account, err = v.account(ctx, revisions...); err != nil {
		return err
	}
	p.Sources = append(p.Sources, p.Account.Sources...)
	return nil
}

// addToday adds the records that the page rests on, and what only the newest revision shows: the
// sign, overdue duties, and the answers to residents' questions.
func (v *visit) addToday(ctx context.Context, p *recordPage, r, newest *index.Record, assessments []*index.Record) error {
	gone, err := v.otherUses(ctx, r, p.uses)
	if err != nil {
		return err
	}
	if r == newest {
		if err := v.warnOfOverdue(ctx, p); err != nil {
			return err
		}
	}
	p.HasSign = r == newest && v.whyNoSign(p.summary, gone) == nil
	p.Sources = slices.Concat(p.Sources, p.uses, gone)
	if r == newest {
		p.LastWord = v.lastWordLine(ctx, p)
	}
	if r == newest && p.asksQuestions() {
		p.Sources = append(p.Sources, assessments...)
		if p.lacksUse(gone) {
			p.Caveats = append(p.Caveats, caveat{Text: v.Say("pages.record.use_gone")})
		}
		if p.conditions, err = v.lateConditions(ctx, p.City, assessments); err != nil {
			return err
		}
		v.addAnswers(p, assessments)
	}
	return nil
}

// otherUses returns the data uses that r names, withdrawn or not, and that are not among the known records.
// The proof line refuses a page that leaves one out.
func (v *visit) otherUses(ctx context.Context, r *index.Record, known []*index.Record) ([]*index.Record, error) {
	var out []*index.Record
	for _, subject := range first(declaration.DataUses(r.Body), maxRelated) {
		if slices.ContainsFunc(known, func(k *index.Record) bool { return k.Subject.String() == subject }) {
			continue
		}
		use, err := v.view.Record(ctx, r.City+"/"+subject)
		if err == nil {
			out = append(out, use)
		} else if !errors.Is(err, index.ErrNotFound) {
			return nil, err
		}
	}
	return out, nil
}

func (v *visit) recordCrumbs(r *index.Record) []link {
	return []link{{v.Say("pages.menu.records"), v.Link("/records")}, v.member(r.City).Link}
}

// neighbours returns the records that r names or that name r, and the assessments among them.
func (v *visit) neighbours(ctx context.Context, r *index.Record) (all, assessments []*index.Record, err error) {
	to, err := v.view.Linked(ctx, r, "")
	if err != nil {
		return nil, nil, err
	}
	from, err := v.view.LinkedFrom(ctx, r, "")
	all = distinct(slices.Concat(to, from))
	for _, other := range all {
		if other.Subject.Kind == declaration.Assessment && other.Operation != declaration.Withdraw {
			assessments = append(assessments, other)
		}
	}
	return all, first(assessments, maxRelated), err
}

// distinct removes repeated revisions and keeps the order.
func distinct(records []*index.Record) []*index.Record {
	var out []*index.Record
	seen := map[int64]bool{}
	for _, r := range records {
		if !seen[r.ID] {
			seen[r.ID], out = true, append(out, r)
		}
	}
	return out
}

func (v *visit) questions(s *summary, assessments []*index.Record) []question {
	v.explainIdentity(s)
	v.explainAccess(s)
	if why := v.terms(s.Body.GetDeployment().GetPurpose(), 3); why != nil {
		s.What.add(v.Say("pages.pair", "name", v.Say("pages.fact.why"), "value", v.List(why...)))
	}
	changed := answer{link: link{Text: v.Say("pages.changed.nothing")}}
	date := dayOf(s.Record)
	switch {
	case s.Change != nil:
		changed, date = answer{link: link{s.Change.Brief, s.Change.Href}, Code: s.Change.Effect}, s.Change.Day
	case s.Revision > 1 || slices.ContainsFunc(s.uses, func(r *index.Record) bool { return r.Revision > 1 }):
		changed.link = link{v.Say("pages.versions"), v.Link(v.path + "/revisions")}
	}
	if c := s.Change; c == nil || c.from.Dated(v.Language, nil, v.Day) == nil { // Otherwise its sentence has the day.
		changed.add(v.Say("pages.since", "date", v.Date(date)))
		if c != nil && !c.Copied && c.from.Record.EffectiveOn != date {
			changed.add(v.Say("pages.since.stated", "date", v.Date(c.from.Record.EffectiveOn)))
		}
	}
	told := []string{changed.Text.String()}
	for _, c := range s.weakenings {
		if !slices.Contains(told, c.Brief.String()) {
			told = append(told, c.Brief.String())
			changed.add(v.Say("pages.pair", "name", v.Date(c.Day), "value", c.Brief))
		}
	}
	if s.unlisted > 0 {
		changed.add(v.Say("pages.changes.weakened", "n", s.unlisted+shownWeakenings))
	}
	assessed, tick := v.assessed(s, assessments), "M-7 0H7"
	assessed.Late = s.conditions
	if assessed.Code == "DONE" {
		tick = "M-7 0l5 5 9-10"
	}
	device := "M-6-6H6V6H-6zM-2-6v-4M2-6v-4M-2 6v4M2 6v4M-6-2h-4M-6 2h-4M6-2h4M6 2h4"
	if s.Body.GetDeployment().GetType() == declarationv1.DeploymentType_DEPLOYMENT_TYPE_CAMERA_SYSTEM {
		device = "M-9-6H3V6H-9zM3-2l7-3V5L3 2"
	}
	identifies := question{s.Identifies, v.Say("pages.facet.identifiable"), "M-10 0Q0-12 10 0Q0 12-10 0zM-2 0A2 2 0 0 0 2 0A2 2 0 0 0-2 0"}
	assessment := question{assessed, v.Say("pages.assessed"), tick}
	history := question{changed, v.Say("pages.facet.field"), "M-8-3H6L2-7M8 3H-6L-2 7"}
	if !s.alone {
		return []question{
			{s.What, v.Say("pages.what"), device}, identifies, {s.Kept, v.Say("pages.facet.kept"), keptSymbol},
			{s.Access, v.Say("pages.facet.access"), accessSymbol}, assessment, history,
		}
	}
	// Few registers of data uses have a column for these questions.
	isSilent := func(q question) bool { return q.Code == notSaid && !q.InWords && q.Href == "" }
	return append(useQuestions(v.Language, s), slices.DeleteFunc([]question{identifies, assessment, history}, isSilent)...)
}

// addValue adds a value to the field with a name, unless the value is empty or there already.
func addValue(fields []field, name string, x link) []field {
	if x.Text.String() == "" {
		return fields
	}
	name, x.Text = words.Capital(name), shorten(x.Text, sentenceChars)
	i := slices.IndexFunc(fields, func(f field) bool { return f.Name == name })
	if i < 0 {
		return first(append(fields, field{name, []value{{link: x}}}), maxRelated)
	}
	if !slices.ContainsFunc(fields[i].Values, func(old value) bool { return slices.Equal(old.Text, x.Text) }) {
		fields[i].Values = first(append(fields[i].Values, value{link: x}), maxRelated)
	}
	return fields
}

// facts answers who runs the thing, why, and by what right.
func (v *visit) facts(s *summary) []field {
	var out []field
	d, service := s.Body.GetDeployment(), s.Body.GetService()
	parties := append(slices.Concat(d.GetParties(), service.GetParties(), s.Body.GetDataUse().GetParties()), service.GetCompetentBody())
	slices.SortStableFunc(parties, func(a, b *declarationv1.Party) int { return cmp.Compare(a.GetRole(), b.GetRole()) })
	for _, p := range parties {
		out = addValue(out, v.Enum(p.GetRole()), v.organisationLink(p.GetName()))
	}
	add := func(id string, text words.Phrase) { out = addValue(out, v.Text(id), link{Text: capital(text)}) }
	add("pages.fact.why", v.Own(d.GetPurposeText()))
	add("pages.fact.start", words.Plain(v.Date(cmp.Or(d.GetStartsOn(), service.GetStartsOn()))))
	for _, c := range first(service.GetChannels(), maxRelated) {
		out = addValue(out, v.Enum(c.GetKind()), link{join(" · ", v.Own(c.GetPlace()), words.Own(c.GetUrl(), "")), webAddress(c.GetUrl())})
	}
	add("pages.fact.oversight", v.Own(d.GetHumanOversight()))
	for _, r := range s.uses {
		use := r.Body.GetDataUse()
		for _, p := range use.GetPurposes() {
			if !s.alone && (d == nil || p.GetSecondary()) {
				add("pages.fact.why", join(" · ", v.Term(p.GetTerm()), v.Own(p.GetText())))
			}
		}
		for _, text := range use.GetProhibitedUses() {
			add("pages.fact.never", v.Own(text))
		}
		for _, b := range use.GetLegalBasis() {
			add("pages.fact.law", join(" · ", v.Term(b.GetTerm()), words.Own(b.GetCitation(), "")))
		}
		for _, at := range use.GetStorage() {
			add("pages.fact.stored", join(" · ", words.Plain(v.Enum(at.GetWhere())), words.Plain(v.Country(at.GetCountry()))))
		}
		if s.alone {
			add("field.safeguards", s.codes(v.Language, use.GetSafeguards(), "safeguards"))
			add("field.requests_address", words.Own(use.GetRequestsAddress(), ""))
		}
	}
	return quoteFacts(v.Language, s, out)
}

// rights returns what happens to a person who refuses, and what a person can ask for.
func (v *visit) rights(s *summary) (refusal []words.Phrase, rights []field) {
	var said answer
	var contacts []string
	for _, r := range s.uses {
		use := r.Body.GetDataUse()
		if f := use.GetRefusal(); f != nil {
			said.add(join(" ", v.Sentence(words.Plain(v.Enum(f.GetConsequence()))), v.Own(f.GetText())))
		}
		for _, right := range use.GetRights() {
			how := v.Own(right.GetHow())
			if how == nil {
				how = v.Say("pages.yes")
			}
			rights, contacts = addValue(rights, v.Term(right.GetTerm()).String(), link{Text: how}), append(contacts, right.GetContact())
		}
	}
	for _, p := range slices.Concat(s.Body.GetDeployment().GetParties(), s.Body.GetDataUse().GetParties()) {
		contacts = append(contacts, p.GetContact())
	}
	for _, c := range contacts {
		rights = addValue(rights, v.Text("pages.contact"), link{words.Own(c, ""), contactAddress(c)})
	}
	return said.Details, rights
}

// lacksUse reports whether a data use of the record is gone or can't be read.
func (s *summary) lacksUse(gone []*index.Record) bool {
	return len(gone) > 0 || slices.ContainsFunc(s.uses, func(use *index.Record) bool { return use.Body == nil })
}
