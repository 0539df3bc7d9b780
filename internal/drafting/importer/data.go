package importer

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"google.golang.org/protobuf/proto"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

// Limits of a data use. A test compares them with the protos.
const (
	maxRecipients = 200
	maxRetentions = 8
	maxBases      = 5
	maxCategories = 30
	maxCitation   = 500  // characters
	maxProhibited = 1000 // characters
)

// newPart makes the draft of a record that belongs to the row's system.
func (r *row) newPart(suffix string) *draft.Draft {
	d := r.im.newDraft(r.lang)
	d.Body.SourceId, d.Body.ImportedFrom = r.d.Body.SourceId, r.d.Body.ImportedFrom
	d.Body.Nickname = new(r.im.nickname(r.d.Nickname(), suffix))
	return d
}

// dataUse returns the system's data use, and makes it on the first call.
func (r *row) dataUse() *declarationv1.DataUse {
	if r.use == nil {
		r.use = r.newPart("data")
		r.use.Body.Record = &declarationv1.Body_DataUse{DataUse: &declarationv1.DataUse{}}
	}
	return r.use.Body.GetDataUse()
}

// parts finishes the system's data use and assessments, links them to it, and adds the words.
func (r *row) parts() (out []*draft.Draft) {
	if r.im.opt.Quote {
		return nil
	}
	if r.use == r.d {
		r.keepWords()
		return nil
	}
	if r.use != nil {
		r.use.Provenance = r.d.Provenance
		r.vet(r.use)
	}
	out = r.assessments()
	for _, d := range out {
		d.Provenance, d.EffectiveOn = r.d.Provenance, r.d.EffectiveOn
		r.vet(d)
		d.Body.GetAssessment().Covers = []string{r.d.Nickname()}
	}
	if r.keepWords(); r.use == nil { // Words alone make a data use too.
		return out
	}
	r.use.Provenance, r.use.EffectiveOn = r.d.Provenance, r.d.EffectiveOn
	r.dataUse().Name = cmp.Or(r.dataUse().Name, proto.CloneOf(r.dep.Name))
	r.dep.DataUses = []string{r.use.Nickname()}
	return slices.Insert(out, 0, r.use)
}

// data fills what the row says of the system's data.
func (r *row) data() {
	r.specialCategories()
	r.personalData()
	r.retention()
	r.legalBases()
	r.recipients()
	if v, text := r.joined(mapping.ProhibitedUses); text != "" {
		r.dataUse().ProhibitedUses = []*declarationv1.LocalizedText{r.local(r.fit(v, text, maxProhibited, v.To.Path()))}
	}
	r.filingFields()
}

// reassures reports whether a "no" or a "none" in a field is good news for a resident.
func reassures(f mapping.Field) bool {
	return slices.Contains([]mapping.Field{mapping.PersonalData, mapping.SpecialCategories, mapping.Recipients, mapping.Retention, mapping.Transfers}, f)
}

// isNarrowPeriod reports whether the head may say what is kept, as "Retention of backups" does.
func (c *column) isNarrowPeriod() bool {
	return c.To == mapping.Retention && c.isPartly && c.Unit == ""
}

// answer reads a yes, a no or a "none". A yes may have a remark, which no field holds.
func (r *row) answer(v value) (yes, ok bool) {
	yes, err := cell.YesNoIn(v.text, r.lang)
	if v.isPartly && !yes || err != nil && !r.isNone(v.text) {
		return false, false
	}
	if !hasRemark(v.text) {
		r.code(v)
	}
	return yes, true
}

// specialCategories takes a yes, or a kind of data that the law protects in particular. It takes a
// no only if no other cell says more.
func (r *row) specialCategories() {
	cells := r.values(mapping.SpecialCategories)
	has, lacks := false, cells != nil && !r.hasGaps(mapping.SpecialCategories)
	for _, v := range cells {
		yes, ok := r.answer(v)
		if !ok {
			names, _ := cell.Names(r.words(v))
			yes = !namesNobody(v.text) && slices.ContainsFunc(names, func(name string) bool {
				t, ok := mapping.Code(mapping.PersonalData.Vocabulary(), name)
				return ok && vocabulary.SpecialCategoryData(t.Scheme, t.Code)
			})
		}
		if !ok && !yes {
			r.notUnderstood(v, "it is neither yes nor no")
		}
		has, lacks = has || yes, lacks && ok
	}
	if has || lacks {
		r.dataUse().SpecialCategory = &has
	}
	if len(cells) > 1 || !has && !lacks {
		r.inPart(mapping.SpecialCategories)
	}
}

// personalData takes a yes, a no, or the kinds of data.
func (r *row) personalData() {
	const path = "data_use.identifiability"
	var kinds []value
	answers := map[bool]value{}
	cells := r.values(mapping.PersonalData)
	for _, v := range cells {
		if yes, ok := r.answer(v); ok {
			answers[yes] = v
		} else if namesNobody(v.text) || r.isNone(v.text) {
			r.notUnderstood(v, "it is neither a plain no nor a list of kinds of data")
		} else {
			kinds = append(kinds, v)
		}
	}
	isContested := r.use != nil && (r.dataUse().GetSpecialCategory() || r.dataUse().Identifiability != nil) || slices.Contains(r.unread, mapping.PersonalData)
	if _, ok := answers[false]; ok && (len(cells) > 1 || isContested) {
		r.inPart(mapping.PersonalData)
	}
	if yes, ok := answers[true]; ok {
		r.dataUse().Identifiability = cmp.Or(r.dataUse().Identifiability, new(declarationv1.Identifiability_IDENTIFIABILITY_IDENTIFIABLE))
		r.confirm(yes, path, "personal data are taken as identifiable, which is the stricter reading")
	} else if no, ok := answers[false]; ok && r.hasGaps(mapping.PersonalData) {
		r.notUnderstood(no, whyOfSome)
	} else if ok && kinds == nil && !isContested {
		r.dataUse().Identifiability = new(declarationv1.Identifiability_IDENTIFIABILITY_NONE)
	}
	if terms := r.termsOrOwn(mapping.PersonalData, vocabulary.DPVPD, kinds, maxCategories); terms != nil {
		r.dataUse().Categories = terms
	}
}

// retention takes each different period. The places of one system may keep their data for several.
// If one can't be read, it may be the longest, and a page would show a shorter one as the answer.
// So none is taken then.
func (r *row) retention() {
	var periods []cell.Kept
	var bare []value
	var first value
	isPartial, isUnread := false, false
	cells := r.values(mapping.Retention)
	for _, v := range cells {
		period, err := cell.Retention(v.text, v.Unit)
		// Of several columns, only the heads say what is kept. Places that differ have no words.
		if period.IsBare && len(cells) == 1 && !v.isNarrowPeriod() || err == nil && r.isList && (len(cells) > 1 || r.hasGaps(v.To)) {
			bare = append(bare, v)
		}
		period.IsBare = false
		switch {
		case errors.Is(err, cell.ErrZero):
			r.notUnderstood(v, "a retention of 0 is taken as not said")
		case err != nil:
			r.notUnderstood(v, "not taken as a retention: "+err.Error())
			isUnread = true
		case v.isPartly && period.Mode == declarationv1.RetentionMode_RETENTION_MODE_NOT_RETAINED,
			period.Mode != declarationv1.RetentionMode_RETENTION_MODE_FIXED && (len(cells) > 1 || r.hasGaps(v.To)):
			r.notUnderstood(v, "not taken as a retention: it may hold for only some of the data")
			isUnread = true
		case slices.Contains(periods, period):
			continue
		case len(periods) == maxRetentions:
			r.notUnderstood(v, "a data use has at most 8 periods")
			isUnread = true
		default:
			periods, first = append(periods, period), cmp.Or(first, v)
			continue
		}
		isPartial = true
	}
	if periods == nil {
		return
	}
	if isUnread {
		r.note(first, "data_use.retention", "left out, because another period of the same system was not understood and may be longer")
		return
	}
	isPartial = r.isList && (isPartial || len(periods) > 1 || r.hasGaps(mapping.Retention))
	if r.use != r.d {
		r.confirm(first, "data_use.retention", "the file doesn't say what is kept so long")
	}
	for _, v := range bare {
		r.code(v)
	}
	for _, period := range periods {
		r.dataUse().Retention = append(r.dataUse().Retention, r.keptEntry(first, period, isPartial))
	}
}

// keptEntry words one period. "7 years after X" is an event without a duration, because V-23 refuses
// both together.
func (r *row) keptEntry(v value, period cell.Kept, isPartial bool) *declarationv1.Retention {
	l := words.In(r.lang)
	what := l.Text("import.kept")
	switch head, _ := clean(v.Head, false); {
	case !r.hasWords() && head != "": // The column's head is in the right language.
		what, _ = shorten(strings.TrimSpace(head+" "+period.Value), maxLabel)
	case isPartial:
		what = l.Text("import.kept.some", "period", l.Duration(period.Value))
	case r.use == r.d && v.isNarrowPeriod() && head != "":
		what, _ = shorten(head, maxLabel)
	case r.use == r.d:
		what = l.Text("import.kept.use")
	}
	entry := &declarationv1.Retention{What: r.local(what), Mode: &period.Mode}
	switch period.Mode {
	case declarationv1.RetentionMode_RETENTION_MODE_FIXED:
		entry.Duration = &period.Value
	case declarationv1.RetentionMode_RETENTION_MODE_UNTIL_DATE:
		entry.Until = &period.Value
	case declarationv1.RetentionMode_RETENTION_MODE_UNTIL_EVENT:
		entry.Event = r.local(r.line(v))
	}
	return entry
}

// legalBases takes a ground that the vocabulary has as its term, and any other text as the law's citation.
func (r *row) legalBases() {
	var grounds, laws []*declarationv1.LegalBasis
	for _, v := range r.values(mapping.LegalBasis) {
		var citations []string
		items := cell.Items(r.words(v))
		if slices.ContainsFunc(items, func(item string) bool { _, ok := mapping.Code(mapping.LegalBases, item); return !ok }) {
			items = splitAt(r.words(v), "\n;；") // A citation has commas of its own.
		}
		if len(items) == 1 || r.use != r.d {
			r.code(v)
		}
		for _, item := range items {
			if t, ok := mapping.Code(mapping.LegalBases, item); ok && !strings.Contains(item, "?") && len(grounds)+len(laws) < maxBases-1 {
				grounds = append(grounds, &declarationv1.LegalBasis{Term: termOf(t.Scheme, t.Code)})
				r.noteLabel(v, item, t.Label(r.lang))
			} else if !isNobody(item) && (r.use != r.d || strings.ContainsFunc(item, unicode.IsDigit)) { // "Under review" is no law.
				citations = append(citations, item)
			} else {
				r.inPart(v.To)
			}
		}
		switch {
		case citations == nil && grounds == nil:
			r.notUnderstood(v, "it is no known ground, and no certain citation of a law")
		case citations == nil:
		case len(grounds)+len(laws) == maxBases:
			r.notUnderstood(v, "a data use has at most 5 legal bases")
		default:
			laws = append(laws, &declarationv1.LegalBasis{Citation: new(r.fit(v, strings.Join(citations, "; "), maxCitation, v.To.Path()))})
		}
	}
	if len(grounds) == 1 && len(laws) == 1 {
		grounds[0].Citation, laws = laws[0].Citation, nil
	}
	for _, basis := range append(grounds, laws...) {
		r.dataUse().LegalBasis = append(r.dataUse().LegalBasis, basis)
	}
}

// thirdParties matches a head that states the role of its recipients. Others may be the city's own offices.
var thirdParties = lazy.Regexp(`(?i)(third|3rd).part|\bderden|\bà des tiers|terceros|terceiros|\bdritte\b|第三者|第三方|제3자`)

var onlyNumber = lazy.Regexp(`^[0-9., ]+$`)

// recipients lists the organisations that get the data. A record holds 200. Of a longer list the
// first 200 are recipients, and the whole list is an attachment.
func (r *row) recipients() {
	const path = "data_use.recipients"
	if r.saysNoRecipients() {
		r.dataUse().NoRecipients = new(true)
		if r.use != r.d { // Beside a processor, a filing and a page can only quote it.
			r.code(r.said(mapping.Recipients)[0])
		}
		return
	}
	var names []string
	var last value
	seen, roles := map[string]bool{}, map[string]*declarationv1.PartyRole{}
	for _, v := range r.values(mapping.Recipients) {
		text := r.cleaned(v, r.im.register == nil)
		if onlyNumber.MatchString(text) || namesNobody(text) || len(text) > declaration.MaxAttachment/2 {
			r.notUnderstood(v, "it is no list of the organisations' names")
			continue
		}
		var items []string
		if last = v; r.im.register == nil {
			items = r.names(v)
		} else { // A program has joined these names.
			items = changes.SplitList(text)
			r.code(v)
		}
		for _, v.text = range items {
			if !seen[v.text] {
				seen[v.text], names = true, append(names, v.text)
				if r.im.register != nil || thirdParties.MatchString(v.Head) {
					roles[v.text] = new(declarationv1.PartyRole_PARTY_ROLE_THIRD_PARTY)
				}
			} else if !r.isList {
				r.problem(v, "listed again: taken once (or its name holds a comma, and was cut there)")
			}
		}
	}
	for _, name := range names[:min(len(names), maxRecipients)] {
		r.dataUse().Recipients = append(r.dataUse().Recipients, &declarationv1.Recipient{Party: &declarationv1.Party{
			Name: new(r.fit(last, name, maxParty, path)), Role: roles[name]}})
	}
	if len(names) <= maxRecipients {
		return
	}
	last.text = fmt.Sprint(len(names))
	const why = "more organisations than a record lists: the first 200 are recipients, all are in the attachment"
	r.note(last, path, why)
	r.problem(last, why)
	r.attach(r.use, r.use.Nickname()+"-recipients.txt", "text/plain",
		fmt.Sprint("All ", len(names), recipientsTitle), []byte(strings.Join(names, "\n")+"\n"))
}

// assessmentKinds has the kinds by the words for them in a column's head.
var assessmentKinds = map[string]declarationv1.AssessmentKind{
	"dpia": declarationv1.AssessmentKind_ASSESSMENT_KIND_DPIA, "aipd": declarationv1.AssessmentKind_ASSESSMENT_KIND_DPIA,
	"eipd": declarationv1.AssessmentKind_ASSESSMENT_KIND_DPIA, "dsfa": declarationv1.AssessmentKind_ASSESSMENT_KIND_DPIA,
	"geb": declarationv1.AssessmentKind_ASSESSMENT_KIND_DPIA, "pia": declarationv1.AssessmentKind_ASSESSMENT_KIND_PIA,
	"iama": declarationv1.AssessmentKind_ASSESSMENT_KIND_IAMA, "fria": declarationv1.AssessmentKind_ASSESSMENT_KIND_FRIA,
}

// assessments makes a draft for each cell that tells of an assessment: by a word, by the day on
// which it was completed, or by the address of its report.
func (r *row) assessments() (out []*draft.Draft) {
	const most = 10
	for _, v := range r.values(mapping.Assessment) {
		a := &declarationv1.Assessment{State: new(declarationv1.AssessmentState_ASSESSMENT_STATE_COMPLETED)}
		term := v.term(v.text)
		day, notDate := r.date(v)
		switch {
		case term == mapping.NotAssessed:
			r.note(v, v.To.Path(), "the file says that none was made, not why or by when: add an exemption with its date")
			continue
		case r.isList && (r.hasGaps(v.To) || slices.ContainsFunc(r.said(v.To), func(o value) bool { return o.column == v.column && o.term(o.text) != term })):
			r.notUnderstood(v, whyOfSome)
			continue
		case term == "" && v.isPartly:
			r.notUnderstood(v, whyUnlisted)
			continue
		case len(out) == most:
			r.notUnderstood(v, "a system has at most 10 assessments")
			continue
		case term != "":
			a.State = new(declarationv1.AssessmentState(mapping.Assessment.EnumValue(term).Number()))
		case notDate == nil && (r.im.opt.Now.IsZero() || day.String() <= declaration.DateOf(r.im.opt.Now).String()):
			a.CompletedOn = new(day.String())
		case strings.Contains(v.text, "://"):
			if r.url(v) == "" {
				continue
			}
			head, _ := clean(v.Head, false)
			title, _ := shorten(cmp.Or(head, "?"), maxLabel)
			a.Report = &declarationv1.Attachment{Title: &title, Url: new(v.text)}
		default:
			r.notUnderstood(v, whyUnlisted)
			continue
		}
		for word := range strings.SplitSeq(slug(v.Head), "-") {
			if kind, ok := assessmentKinds[word]; ok {
				a.Kind = &kind
			}
		}
		if term == "" || !hasRemark(v.text) {
			r.code(v)
		}
		d := r.newPart("assessment")
		d.Body.Record = &declarationv1.Body_Assessment{Assessment: a}
		out = append(out, d)
	}
	return out
}
