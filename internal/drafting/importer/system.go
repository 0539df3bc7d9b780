package importer

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/mapping"
	"github.com/cityproof/cityproof/internal/ground/lazy"
	"github.com/cityproof/cityproof/internal/register/cell"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/places"
	"github.com/cityproof/cityproof/internal/register/sighting"
	"github.com/cityproof/cityproof/internal/register/table"
)

// Limits of the fields that imports fill, in characters or items. A test compares them with the
// protos.
const (
	maxName    = 100
	maxSummary = 400
	maxText    = 5000
	maxParty   = 200
	maxParties = 12
	maxLabel   = 200
)

// minSentence is the fewest characters of a first sentence that sums up a text. "DOEL: 1." does not.
const minSentence = 15

// systems makes the drafts of a table whose rows are systems, data uses or services.
func (im *importer) systems(which []int) error {
	identify := im.identifier()
	var done []*row
	for _, i := range which {
		r := im.row(i)
		if !im.begin(r) {
			continue
		}
		id, nickname, ok := identify(r)
		if !ok {
			continue
		}
		isPrivate := r.leavePrivate()
		if isPrivate && im.opt.trace == nil {
			continue
		}
		if r.isService() {
			r.service()
		} else if r.deployment(); r.isDataUse() {
			r.standAlone()
		}
		r.claim(id, nickname)
		files := len(im.rep.Files)
		r.describe()
		r.loseTranslations()
		switch err := r.finish(r.ownSites()); {
		case errors.Is(err, errTooLong):
			if im.rep.Files = im.rep.Files[:files]; !isPrivate {
				r.leaveOut(TooLong, r.peek(mapping.Name), err.Error())
			}
			continue
		case err != nil:
			return err
		case !isPrivate:
			im.rep.Used++
		}
		if im.register != nil && im.register.finish != nil {
			done = append(done, r)
		}
	}
	if done != nil {
		im.register.finish(done)
	}
	return nil
}

var errTooLong = errors.New("its texts are too long for one record: shorten the longest cell, or leave a column unused")

// ownSites returns the places that a system's own row names. Other records have none.
func (r *row) ownSites() []*declarationv1.Site {
	if r.use == r.d || r.isService() {
		return nil
	}
	s, ok := r.site()
	if !ok {
		r.loseSite()
		return nil
	}
	r.places = r.tracePlaces(s, false)
	return s.sites()
}

// deployment gives the row a draft of a deployment.
func (r *row) deployment() {
	r.d, r.coded = r.im.newDraft(r.lang), map[valueKey]bool{}
	r.dep = &declarationv1.Deployment{}
	r.d.Body.Record = &declarationv1.Body_Deployment{Deployment: r.dep}
	if v := mapping.Type.EnumValue(r.im.Mapping.Type); v != nil {
		r.dep.Type = new(declarationv1.DeploymentType(v.Number()))
	}
	if v, ok := r.first(mapping.URL); ok {
		if u := r.url(v); u != "" {
			r.d.Body.ImportedFrom = []string{u}
		}
	}
	if r.im.isOSM && !slices.Contains(r.d.Body.ImportedFrom, sighting.OpenStreetMap) { // Its licence asks for a credit.
		r.d.Body.ImportedFrom = append(r.d.Body.ImportedFrom, sighting.OpenStreetMap)
	}
}

// describe fills all that the row says, but for its places.
func (r *row) describe() {
	if r.isService() {
		r.describeService()
		return
	}
	if r.use != r.d {
		r.texts()
	}
	if r.im.Mapping.Rows == mapping.DataUses {
		r.dataUseTexts()
	}
	r.accountable()
	r.vendors()
	if v, ok := r.first(mapping.Units); ok && r.use == r.d {
		r.notUnderstood(v, "a data use has no devices")
	} else if ok {
		if n, err := cell.Count(v.text); err != nil {
			r.notUnderstood(v, err.Error())
		} else {
			r.dep.Units = &n
		}
	}
	for _, f := range r.im.plain {
		r.setPlain(f)
	}
	if !r.im.opt.Quote {
		r.data()
	}
	r.notes()
}

// finish hands over the row's drafts.
func (r *row) finish(sites []*declarationv1.Site) error {
	im := r.im
	r.dep.Sites = sites
	if im.register != nil && im.register.after != nil {
		im.register.after(r)
	}
	sites, r.dep.Sites = r.dep.Sites, nil
	if im.opt.Quote {
		r.d.Body.Source = r.source()
	}
	r.vet(r.d)
	drafts := append([]*draft.Draft{r.d}, r.parts()...)
	if !im.isLenient() && slices.ContainsFunc(drafts, isTooLong) {
		return errTooLong
	}
	r.ofPlaces = r.gatherDetails()
	if r.ofPlaces != nil {
		files, err := r.ofPlaces.Put(r.d, r.d.Nickname())
		if err != nil {
			return err
		}
		im.rep.Files = append(im.rep.Files, files...)
	}
	if sites != nil {
		files, err := places.Put(r.d, r.d.Nickname(), sites)
		if err != nil {
			return err
		}
		im.rep.Files = append(im.rep.Files, files...)
	}
	im.rep.addPlaces(sites)
	im.rep.Devices += int(r.dep.GetUnits())
	r.traceSystem(drafts)
	for _, d := range drafts {
		im.drafts = append(im.drafts, d)
		im.rep.Lines = append(im.rep.Lines, r.at.line)
	}
	return nil
}

// texts fills the name, the summary and the purpose. What is too long for the first two stands
// whole at the start of the third.
func (r *row) texts() {
	var long []string
	var last value
	var moved []mapping.Field
	if v, ok := r.first(mapping.Name); ok {
		name := r.line(v)
		short, isCut := shorten(name, maxName)
		r.dep.Name = r.local(short)
		r.translate(r.dep.Name, maxName, mapping.Name)
		if isCut {
			r.confirm(v, "deployment.name", "longer than 100 characters: shortened here, and whole at the start of purpose_text")
			r.problem(v, "the name is longer than 100 characters: shortened, and whole at the start of purpose_text")
			long, last, moved = append(long, name), v, append(moved, v.To)
		}
	}
	if v, summary := r.joined(mapping.Summary); !r.summary(v, summary) {
		long, last, moved = append(long, summary), v, append(moved, v.To)
	}
	parts := slices.Clone(moved)
	if v, purpose := r.joined(mapping.Purpose); purpose != "" {
		long, last = append(long, purpose), v
		parts = append(parts, mapping.Purpose)
		if !r.isList && r.im.columns[mapping.Summary] == nil {
			r.summary(v, purpose)
		}
	}
	r.dep.PurposeText = r.local(r.fit(last, strings.Join(long, "\n\n"), maxText, "deployment.purpose_text"))
	r.translate(r.dep.PurposeText, maxText, parts...)
	if long != nil && slices.Contains(r.partly, last.To) {
		r.partly = append(r.partly, moved...)
	}
}

// joined returns the texts of all cells of a field, and the first of these cells.
func (r *row) joined(f mapping.Field) (first value, text string) {
	var all []string
	for i, v := range r.values(f) {
		if i == 0 {
			first = v
		}
		if s := r.cleaned(v, !r.isList); s != "" {
			r.code(v)
			all = append(all, s)
		}
	}
	if !r.isList {
		return first, strings.Join(all, "\n\n")
	}
	if r.im.opt.Quote {
		slices.Sort(all) // The order of the rows must make no change.
	}
	return first, strings.Join(all, "; ")
}

// summary fills the deployment's summary with a text, or with its first sentence
// if only that fits. It reports whether the text went in whole.
func (r *row) summary(v value, s string) bool {
	path := string(r.d.Kind()) + ".summary"
	if utf8.RuneCountInString(s) <= maxSummary {
		r.setSummary(v, s)
		return true
	}
	first := firstSentence(s)
	switch n := utf8.RuneCountInString(first); {
	case n > maxSummary:
		r.note(v, path, "longer than 400 characters, and so is its first sentence: write a summary")
	case n < minSentence:
		r.note(v, path, "longer than 400 characters, and it begins with a heading: write a summary")
	default:
		r.setSummary(v, first)
		r.confirm(v, path, "only the first sentence fits into 400 characters")
	}
	return false
}

// setSummary fills the deployment's summary with a text from a cell, and with that cell's translations.
func (r *row) setSummary(v value, text string) {
	if r.dep.Summary = r.local(text); text != "" {
		r.translate(r.dep.Summary, maxSummary, v.To)
	}
}

// party adds an organisation.
func (r *row) party(v value, name string, role declarationv1.PartyRole) *declarationv1.Party {
	p := &declarationv1.Party{Name: new(r.fit(v, name, maxParty, "deployment.parties")), Role: &role}
	*r.parties() = append(*r.parties(), p)
	return p
}

// accountable adds the body that answers for the system. Owners never mix: the city can't state
// what another body runs, so that body's system is marked as copied. A known register's rows are
// as the options say, because the city chooses its own with Only.
func (r *row) accountable() {
	im := r.im
	v, isNamed := r.first(mapping.Accountable)
	if !isNamed {
		v, isNamed = r.first(mapping.Office)
	}
	name := ""
	if isNamed {
		name = r.line(v)
	}
	mayBeOwn := im.Mapping.RowAnswers[mapping.Ours].Column != "" || !im.Mapping.Restricts(mapping.Ours)
	isOwn := mayBeOwn && name != "" && (v.To == mapping.Office || im.isOwn(name))
	if mayBeOwn && name == "" && im.register == nil && !im.Mapping.UnownedAreOthers {
		name, isOwn = im.opt.Accountable, true
		v = r.valueOf(im.headOf(mapping.Accountable), mapping.Accountable, name)
		if v.Head != "" && name != "" {
			r.confirm(v, "deployment.parties", "the row names no owner, and is taken as the city's; else write unowned: others into the mapping")
		}
	}
	if !isOwn && im.register == nil && r.d.Provenance != declaration.ImportedByOthers {
		r.d.Provenance = declaration.ImportedByOthers
		copied := r.valueOf(im.headOf(mapping.Accountable), mapping.Accountable, name)
		r.confirm(copied, "provenance", "not the city's, so marked as copied (IMPORTED_BY_OTHERS); the city's offices are listed under own in the mapping")
	}
	if name == "" {
		return
	}
	p := r.party(v, name, declarationv1.PartyRole_PARTY_ROLE_ACCOUNTABLE)
	if isOwn || im.register != nil {
		p.Country = optional(im.country)
	}
	if isOwn {
		p.MemberId, p.Contact = optional(im.opt.City), optional(im.opt.Contact)
	}
	if v, ok := r.first(mapping.Contact); ok {
		r.contact(v, p)
	}
}

// headOf returns the head of a field's first column, or "".
func (im *importer) headOf(f mapping.Field) string {
	if im.columns[f] == nil {
		return ""
	}
	return im.columns[f][0].Head
}

// mailbox matches the addresses that the publication rules accept.
var mailbox = lazy.Regexp(`^[A-Za-z0-9](?:[A-Za-z0-9._%+-]{0,62}[A-Za-z0-9])?@[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?(?:\.[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?)+$`)

// contact fills a party's contact with a mailbox, if it is an office's.
func (r *row) contact(v value, p *declarationv1.Party) {
	switch {
	case !mailbox.MatchString(v.text) || strings.Contains(v.text, "..") || len(v.text) > maxParty:
		r.notUnderstood(v, "not taken as a contact: want one mailbox of an office")
	case !roleMailbox(v.text):
		r.note(v, "deployment.parties", "not taken as a contact: the mailbox may be a person's")
		r.problem(v, string(mailRemoved))
		r.inPart(v.To)
	default:
		p.Contact = new(v.text)
	}
}

// nobody is what people write where a column asks for an organisation and there is none.
var nobody = []string{"none", "in-house", "in house", "inhouse", "internal", "self", "geen", "intern", "eigen beheer", "aucun", "interne",
	"ninguno", "interno", "nenhum", "keine", "keiner", "eigenentwicklung", "eigen ontwikkeling", "en interne", "desarrollo propio", "neant", "なし", "없음", "无", "لا يوجد"}

func isNobody(name string) bool {
	_, notAnswer := cell.YesNo(name)
	return notAnswer == nil || !cell.Said(name) || slices.Contains(nobody, table.Key(name))
}

// negations begin a sentence that names no organisation: "Not shared".
var negations = []string{"no", "not", "none", "nobody", "never", "geen", "niet", "niemand", "non", "pas", "aucun", "aucune",
	"ninguno", "ninguna", "nadie", "nao", "nenhum", "nenhuma", "kein", "keine", "nicht", "لا", "غير"}

// isDenial reports whether a text begins with a negation.
func isDenial(text string) bool {
	first, _, _ := strings.Cut(text, " ")
	return slices.Contains(negations, strings.TrimRight(table.Key(first), ",.:;"))
}

// namesNobody reports whether a cell that should name an organisation says that there is none.
func namesNobody(text string) bool {
	key := strings.TrimRight(table.Key(text), ".。")
	first, _, _ := strings.Cut(key, " ")
	return isNobody(key) || isDenial(key) || first == "only" || first == "alleen" || first == "nur" || strings.HasSuffix(key, " only") ||
		slices.ContainsFunc([]string{" in house", " in-house", " internally", "なし", "しない", "없음", "않음", "不提供", "不共享"}, func(end string) bool { return strings.HasSuffix(key, end) })
}

// isNone reports whether a cell plainly says that there is none.
func (r *row) isNone(text string) bool {
	yes, err := cell.YesNoIn(text, r.lang)
	return err == nil && !yes || slices.Contains(nobodyGets, strings.TrimRight(table.Key(text), "."))
}

// names returns the organisations that a cell lists. The public pages would show a sentence as one,
// so a sentence is only kept as words.
func (r *row) names(v value) []string {
	text := r.words(v)
	names, others := cell.Names(text)
	if at := slices.IndexFunc(names, isRemark); v.To == mapping.Vendor && v.isStrict && at > 0 {
		names, others = names[:at], append(others, names[at:]...)
	}
	if slices.ContainsFunc(others, func(s string) bool { return !namesNobody(s) }) {
		r.notUnderstood(v, "it is a sentence, and no list of names")
	} else if yes, _ := cell.YesNoIn(text, r.lang); yes {
		r.notUnderstood(v, "it says yes, and is no list of names")
	}
	items := len(names) + len(others)
	names = slices.DeleteFunc(names, namesNobody)
	// A comma may have stood within a longer name: "University of Eastport, North Campus".
	mayBeOne := strings.Contains(text, ",") && slices.ContainsFunc(names, func(s string) bool { return strings.Count(s, " ") > 1 })
	if len(names) == items && (items == 1 && names[0] == text || items > 1 && !mayBeOne && r.use != r.d) {
		r.code(v)
	}
	return names
}

// isRemark reports whether an item that follows a supplier's name goes on in small letters, as a
// sentence does.
func isRemark(item string) bool {
	first, _, hasMore := strings.Cut(item, " ")
	return hasMore && !strings.ContainsFunc(first, func(c rune) bool { return !unicode.IsLower(c) })
}

// addParty lists an organisation once.
func (r *row) addParty(list *[]*declarationv1.Party, v value, name string, role declarationv1.PartyRole) {
	switch {
	case slices.ContainsFunc(*list, func(p *declarationv1.Party) bool { return p.GetName() == name && p.GetRole() == role }):
	case len(*list) == maxParties:
		v.text = name
		r.notUnderstood(v, "a record has at most 12 parties")
	default:
		*list = append(*list, &declarationv1.Party{Name: &name, Role: &role})
	}
}

// vendors adds the suppliers. A known register's cell is one name, as it stands.
func (r *row) vendors() {
	for _, v := range r.values(mapping.Vendor) {
		if r.im.register == nil {
			for _, name := range r.names(v) {
				r.addParty(r.parties(), v, name, declarationv1.PartyRole_PARTY_ROLE_VENDOR)
			}
		} else if name := r.line(v); name != "" && (r.im.opt.Quote || !r.isNone(name)) {
			r.code(v)
			r.party(v, name, declarationv1.PartyRole_PARTY_ROLE_VENDOR)
		}
	}
}

// splitAt returns the parts of a text between some marks, without the empty ones.
func splitAt(text, marks string) (out []string) {
	for part := range strings.FieldsFuncSeq(text, func(c rune) bool { return strings.ContainsRune(marks, c) }) {
		if part = strings.TrimSpace(part); part != "" {
			out = append(out, part)
		}
	}
	return out
}

// notes keeps on the draft what the mapping wants the officer to see.
func (r *row) notes() {
	isNoted := func(c *column) bool { return c.To == mapping.Note || c.IsShown() }
	for _, v := range slices.Concat(r.said(mapping.Note), r.said(mapping.Text)) {
		if isNoted(v.column) {
			r.note(v, v.About, cmp.Or(v.Why, whyNoField))
		}
	}
	for _, c := range slices.Concat(r.im.columns[mapping.Note], r.im.columns[mapping.Text]) {
		if text := r.cells.Cell(c.index); isNoted(c) && !r.isList && !cell.Said(text) && r.cells.Has(c.index) {
			r.unsaid(value{c, r.at, text, 1})
		}
	}
}

// url returns a cell's address if the publication rules will take it, and else reports it.
func (r *row) url(v value) string {
	if err := checkURL(v.text); err != nil {
		r.notUnderstood(v, "not taken as a URL: "+err.Error())
		return ""
	}
	return v.text
}

// attach adds a file to a draft and to the report, from where the caller writes it beside the draft.
func (r *row) attach(d *draft.Draft, name, mediaType, title string, content []byte) {
	f := draft.File{Name: name, SHA256: sha256.Sum256(content), Size: uint32(len(content))} //nolint:gosec // the caller bounds it
	d.Files = append(d.Files, f)
	d.Body.Attachments = append(d.Body.Attachments, &declarationv1.Attachment{Title: &title, Sha256: f.SHA256[:], MediaType: &mediaType, Size: &f.Size})
	r.im.rep.Files = append(r.im.rep.Files, File{Name: name, Content: content})
}
