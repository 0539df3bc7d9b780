package interview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

// This file holds the interviews about systems, services and their data.

const (
	plates     = "LOCAL:licence_plate_recognition"
	keptPlates = "data_use.retention[of=derived]"
	access     = "data_use.government_access"
	policeLaw  = access + ".legal_basis"
)

var (
	usualRights = in("DTPR_RIGHT", "right_access right_correction right_object")
	watching    = in("DTPR_DEVICE_TECH", "video_camera microphone identifiable_wifi_sensor")
)

// in returns some terms of a scheme.
func in(scheme, codes string) (out []string) {
	for code := range strings.FieldsSeq(codes) {
		out = append(out, scheme+":"+code)
	}
	return out
}

func (b *Batch) isType(types ...string) bool {
	return slices.Contains(types, b.first("deployment.type"))
}

func (b *Batch) isCamera() bool { return b.isType("camera_system") }

func (b *Batch) senses() bool { return b.isType("camera_system", "sensor_network", "robot_or_drone") }

func (b *Batch) isWatching() bool {
	return b.has("deployment.senses_people") && b.first("deployment.senses_people") != "no"
}

func (b *Batch) isPlatform() bool { return b.isType("data_platform", "digital_twin", "virtual_city") }

func (b *Batch) isPersonal() bool {
	return slices.Contains([]string{"pseudonymous", "identifiable"}, b.first("data_use.identifiability"))
}

func when(condition bool, q *Question) *Question {
	if condition {
		return q
	}
	return nil
}

func (b *Batch) systemPages() []*Page {
	pages := []*Page{b.whatPage()}
	switch {
	case b.isCamera():
		if pages = append(pages, b.cameraPage()); b.hasPlatesPage() {
			q := b.kept(keptPlates)
			q.Label = b.l.Say("desk.q.kept.plates")
			pages = append(pages, b.page("plates", q))
		}
	case b.senses():
		pages = append(pages, b.sensorPage())
	default:
		pages = append(pages, b.softwarePage())
	}
	if b.has("data_use") {
		if !b.isCamera() {
			pages = append(pages, b.dataPage())
		}
		if pages = append(pages, b.accessPage()); b.isPersonal() || !b.isPlatform() || b.first("deployment.impact_class") == "high" {
			pages = append(pages, b.page("refuse", b.refusal(), b.assessed()))
		}
	}
	if b.holds([]string{writtenBefore}) && !b.imported() {
		pages = append(pages, b.reportPage())
	}
	office := b.group("office", b.ask("office.name", accountable+".name"), b.ask("office.contact", accountable+".contact"))
	vendor := b.ask("vendor", "deployment.parties[role=vendor].name").optional()
	// An algorithm is asked on its own page. Few other systems have a class, so a first declaration spares her that.
	mayBeClassed := !b.isType("algorithm_or_ai") && (b.Changes() || b.has("deployment.legal_class") || b.has("deployment.capabilities"))
	return append(pages, b.page(Facts, slices.Concat([]*Question{office, vendor}, b.dataFacts(), []*Question{
		when(!b.senses(), b.ask("senses", "deployment.senses_people")), when(!b.senses() && b.isWatching(), b.ask("tech", "deployment.tech", watching...)),
		b.ask("impact", "deployment.impact_class"), when(mayBeClassed, b.legalClass()),
		b.ask("space", "deployment.space"), b.ask("status", "deployment.status"),
		b.ask("sector", "deployment.sectors"), b.ask("review", "deployment.review_on").optional(),
		when(b.Changes(), b.ask("end", "deployment.ends_on").optional()),
	})...))
}

func (b *Batch) whatPage() *Page {
	purposes := "eligibility_benefits enforcement agency_interaction planning_decision_making"
	switch {
	case b.isCamera():
		purposes = "safety_security mobility entry enforcement"
	case b.senses():
		purposes = "mobility health safety_security planning_decision_making"
	}
	start := b.ask("start", "deployment.starts_on")
	start.unless = "deployment.start_unknown"
	start.Beside = []*Question{b.choose("start.unknown", "", option("unknown", "deployment.start_unknown=yes")).many().optional()}
	const why = "deployment.purpose_text" // It follows the summary, unless a file has given it other words.
	return b.page("what", b.ask("name", "deployment.name"), when(b.imported(), b.ask("", "deployment.type")), b.ask("summary", "deployment.summary"),
		when(b.imported() && b.has(why) && b.first(why) != b.first("deployment.summary"), b.ask("", why).optional()),
		b.ask("purpose", "deployment.purpose", in("DTPR_PURPOSE", purposes)...),
		when(b.senses(), b.sites()), when(b.senses(), b.ask("units", "deployment.units").optional()), start)
}

func (b *Batch) cameraPage() *Page {
	const sees = "data_use deployment.senses_people="
	small := sees + "incidentally deployment.tech=" + distant
	if b.Changes() { // In a new record, this is derived.
		small += " data_use.identifiability=" + b.distantLevel()
	}
	faces := b.choose("faces", "deployment.senses_people",
		option("visible", sees+"yes deployment.tech=DTPR_DEVICE_TECH:identifiable_video data_use.identifiability=identifiable"),
		option("blurred", sees+"yes deployment.tech="+blurred+" data_use.identifiability=identifiable"),
		option("small", small))
	can := b.ask("can", "deployment.capabilities", "DPV_AI:FaceRecognition", plates, "DPV_AI:EmotionRecognition", "LOCAL:crowd_counting", "LOCAL:traffic_counting")
	seen, kept := "data_use.retention[0].mode", b.retention()
	switch {
	case b.imported(): // A file may give the retention, which says nothing about recognising faces.
		seen = faces.path
	case b.Changes() || b.has("data_use") || !b.has(faces.path):
	case b.isWatching(): // A typed draft lacks its data use, which only an answer about faces makes.
		faces.path, faces.mends = "data_use", []string{faces.path, "deployment.data_uses"}
	default:
		seen, kept = faces.path, nil
	}
	return b.page("sees", slices.Concat([]*Question{faces, b.orNone(can, seen)}, kept)...)
}

func (b *Batch) sensorPage() *Page {
	tech := b.ask("tech", "deployment.tech", in("DTPR_DEVICE_TECH", "air_quality sound_level_meter microphone identifiable_wifi_sensor radar induction_loop")...)
	tells := b.choose("tells", "deployment.senses_people",
		option("apart", "data_use deployment.senses_people=yes data_use.identifiability=pseudonymous"),
		option("counts", "data_use deployment.senses_people=incidentally data_use.identifiability=none"),
		option("nobody", "deployment.senses_people=no"))
	if !b.has("data_use") {
		tells.mends = []string{"deployment.data_uses", "deployment.exemption"}
	}
	can := b.ask("can", "deployment.capabilities", in("LOCAL", "wifi_tracking gunshot_detection crowd_counting traffic_counting")...)
	return b.page("measures", tech, tells, b.orNone(can, "deployment.senses_people"))
}

func (b *Batch) softwarePage() *Page {
	personal := b.choose("personal", "data_use",
		option("named", "data_use data_use.identifiability=identifiable"),
		option("coded", "data_use data_use.identifiability=pseudonymous"),
		option("nobody", "deployment.exemption.ground=no_personal_data", b.ask("nobody", "deployment.exemption.text")))
	if b.imported() && b.has("data_use") { // A file may speak of data, and not say whether they are about people.
		personal.path = "data_use.identifiability"
	}
	// People still ask who gets a platform's data, and a published data use has the table's words.
	if (b.isPlatform() && !b.imported() || b.wasPublished("data_use")) && b.first("deployment.exemption.ground") != "no_personal_data" {
		personal.Options[2] = option("other", "data_use data_use.identifiability=none")
		personal.Options[2].Label = b.say("desk.q.personal.other")
	}
	personal.set = func(b *Batch, values []string) { // The exemption belongs to a later question while there are data.
		q := *personal
		if firstOf(values) != "nobody" && b.first("deployment.exemption.ground") != "no_personal_data" {
			q.Options = slices.DeleteFunc(slices.Clone(q.Options), func(o *Option) bool { return o.Value == "nobody" })
		}
		b.applyOptions(&q, values)
	}
	if !b.has("data_use") {
		personal.mends = []string{"deployment.data_uses", "deployment.exemption.review_on"}
	}
	can := b.ask("can", "deployment.capabilities", "LOCAL:fraud_risk_scoring", "LOCAL:people_risk_scoring", "LOCAL:predictive_policing", "DPV_AI:FaceRecognition", "DPV_AI:ChatbotCapability")
	isAlgorithm := b.isType("algorithm_or_ai")
	return b.page("uses", when(isAlgorithm, b.orNone(can, "deployment.autonomy")), when(isAlgorithm, b.ask("autonomy", "deployment.autonomy")),
		b.feeds(), personal, when(isAlgorithm, b.legalClass()))
}

// feeds asks a platform for the systems that feed it, and is nil for other systems. It offers all
// of the city's systems, so it must not be built for each row of a table only to be dropped.
func (b *Batch) feeds() *Question {
	if !b.isPlatform() || b.published("deployment") == nil {
		return nil
	}
	return b.ask("feeds", "deployment.feeds").optional()
}

// legalClass asks for the city's own word, which nothing derives or suggests. It is a menu, because
// that can be emptied again.
func (b *Batch) legalClass() *Question {
	q := b.ask("legal_class", "deployment.legal_class").optional()
	q.Widget = Menu
	return q
}

func (b *Batch) dataPage() *Page {
	offer := in("DPV_PD", "Name PhysicalAddress EmailAddress Income Health Location")
	if b.senses() {
		offer = in("DPV_PD", "NonPersonalData MACAddress Location VoiceCommunicationRecording")
	} else if b.first("data_use.identifiability") == "none" {
		offer = in("DPV_PD", "NonPersonalData")
	}
	return b.page("data", slices.Concat([]*Question{
		b.ask("categories", "data_use.categories", offer...), when(!b.senses(), b.ask("source", "data_use.source")),
		when(b.isPlatform(), b.ask("collector", "data_use.collected_by")), when(b.isPlatform(), b.architecture()),
	}, b.retention())...)
}

func (b *Batch) readsPlates() bool { return slices.Contains(b.get("deployment.capabilities"), plates) }

// hasPlatesPage reports whether a page of its own asks how long licence plates are kept.
func (b *Batch) hasPlatesPage() bool {
	return b.isCamera() && b.has("data_use.retention[0].mode") && b.readsPlates() && !b.Changes()
}

// distantLevel returns how identifiable the data of a camera are that shows no faces. A licence plate still names somebody.
func (b *Batch) distantLevel() string {
	if b.readsPlates() {
		return "identifiable"
	}
	return "de_identified"
}

// kept asks for one retention period.
func (b *Batch) kept(at string) *Question {
	q := b.choose("kept", at+".mode",
		option("fixed", at+".mode=fixed", b.ask("kept.duration", at+".duration")),
		option("never", at+".mode=not_retained"),
		option("event", at+".mode=until_event", b.ask("kept.until", at+".event")),
		option("open", at+".mode=indeterminate"))
	q.Name = at
	return q
}

// retention asks how long each kind of data is kept. It leaves out a raw image that is not kept.
func (b *Batch) retention() (out []*Question) {
	for i := 0; i == 0 || b.has(fmt.Sprintf("data_use.retention[%d]", i)); i++ {
		at := fmt.Sprintf("data_use.retention[%d]", i)
		if b.holds([]string{at + ".of=raw", at + ".mode=not_retained"}) && b.has("data_use.retention[1]") {
			continue
		}
		if b.hasPlatesPage() && b.first(at+".of") == "derived" {
			continue
		}
		q := b.kept(at)
		if like, _ := b.earlier(); like.has(at + ".duration") {
			q.Hint = b.l.Say("desk.q.kept.earlier", "name", b.Name(like.Drafts[0].Body), "time", b.l.Duration(like.first(at+".duration")))
		}
		switch what := b.first(at + ".what"); {
		case i == 0 && (!b.Changes() || b.isCompletion()):
		case what == b.own().Text("desk.text.data") || what == b.own().Text("import.kept") || what == "": // Nobody chose these words.
			q.Label = b.l.Say("settle.kept.data")
		default:
			q.Label = b.l.Say("desk.q.kept.what", "what", b.l.Quote(words.Own(what, b.own().Tag())))
		}
		out = append(out, q)
	}
	return out
}

func (b *Batch) accessPage() *Page {
	like, _ := b.earlier()
	sets := func(mode, circumstances, authorisation string) string {
		return fmt.Sprintf("%[1]s.levels=law_enforcement %[1]s.mode=%[2]s %[1]s.circumstances=%[3]s %[1]s.authorisation=%[4]s", access, mode, circumstances, authorisation)
	}
	law := func() *Question {
		return b.ask("police.law", policeLaw+".citation").suggest(like.first(policeLaw + ".citation"))
	}
	police := b.choose("police", access,
		option("written", sets("conditional", "both", "statutory_request"), law()),
		option("judge", sets("conditional", "both", "court_order"), law()),
		option("crisis", sets("conditional", "crisis_only", "statutory_request"), law(), b.ask("police.end", access+".crisis_ends_on")),
		option("always", sets("routine", "both", "none"), law()),
		option("never", access+".levels=law_enforcement "+access+".mode=none"))
	if b.Changes() && !b.isCompletion() && b.Answer(police) == nil && b.holds([]string{access + ".levels=law_enforcement"}) {
		police.Options = slices.Insert(police.Options, 0, b.presentAccess(law()))
	}
	police.set = func(b *Batch, values []string) {
		if b.applyOptions(police, values); firstOf(values) == "never" {
			b.set(policeLaw)
		}
	}
	isAlgorithm, others := b.isType("algorithm_or_ai"), b.orNone(b.recipients(like), access)
	if b.isCompletion() { // A first word on access would be a weakening, so it is asked only where V-24 wants it.
		others = nil
		police.Optional = b.first("deployment.space") != "public_space" && cmp.Or(b.first("data_use.collected_by"), "government") == "government"
	}
	return b.page("access", when(isAlgorithm, b.ask("decides", "data_use.automated_decision")),
		when(isAlgorithm, b.ask("oversight", "deployment.human_oversight").optional()), police, cmp.Or(b.roles(), others))
}

// presentAccess is the option for what a record says of the police, if no usual option says just that.
// Any of those would change a promise that the officer did not mean to touch.
func (b *Batch) presentAccess(law *Question) *Option {
	o := option("present", access+".levels=law_enforcement", law.optional())
	var said []string
	for _, path := range []string{access + ".mode", access + ".circumstances", access + ".authorisation"} {
		if value := b.first(path); value != "" {
			o.sets = append(o.sets, path+"="+value)
			said = append(said, b.valueLabel(b.describe(path), value).String())
		}
	}
	if o.Label = words.Plain(strings.Join(said, " · ")); b.first(access+".circumstances") == "crisis_only" {
		o.Then = append(o.Then, b.ask("police.end", access+".crisis_ends_on").optional())
	}
	return o
}

// recipients asks who else gets the data. An option stands for all recipients of one role, and asks
// for the name of the first.
func (b *Batch) recipients(like *Batch) *Question {
	recipient := func(value, role string, more ...*Question) *Option {
		at := "data_use.recipients[party.role=" + role + "]"
		return option(value, at, append([]*Question{b.ask("others.name", at+".party.name").suggest(like.first(at + ".party.name"))}, more...)...)
	}
	others := b.choose("others", "data_use.recipients", recipient("vendor", "vendor"), recipient("company", "third_party"),
		recipient("body", "data_controller", b.ask("others.level", "data_use.recipients[party.role=data_controller].level"))).many()
	if b.imported() { // A file does not say whether its recipients are companies.
		others.option("company").Label = b.valueLabel(b.describe("data_use.recipients[0].party.role"), "third_party")
	}
	others.set = func(b *Batch, values []string) {
		b.applyOptions(others, values)
		for _, o := range others.Options {
			for !slices.Contains(values, o.Value) && b.holds(o.sets) {
				b.put(o.sets[0], false)
			}
		}
		// An empty list says nothing, so the record states that nobody gets the data.
		b.put("data_use.no_recipients=yes", slices.Contains(values, none) && b.count("data_use.recipients") == 0)
	}
	others.more = (*Batch).furtherRecipients
	return others
}

// furtherRecipients names the recipients that no option asks for, each with its role.
func (b *Batch) furtherRecipients() (out []words.Phrase) {
	isAsked := map[string]bool{"vendor": true, "third_party": true, "data_controller": true}
	for i := range b.count("data_use.recipients") {
		party := fmt.Sprintf("data_use.recipients[%d].party", i)
		role := b.first(party + ".role")
		if isAsked[role] {
			isAsked[role] = false
			continue
		}
		if role != "" {
			out = append(out, b.valueLabel(b.describe(party+".role"), role))
		}
		out = append(out, words.Own(b.first(party+".name"), ""))
	}
	return out
}

func (b *Batch) refusal() *Question {
	const at = "data_use.refusal"
	cannot := option("impossible", at+".consequence=not_possible")
	if b.senses() {
		return b.choose("avoid", at, option("way", at+".consequence=alternative_offered", b.ask("avoid.how", at+".text")), cannot)
	}
	law := b.ask("refusal.law", at+".citation")
	const basis = "data_use.legal_basis[0].term" // A table's row is asked for its law only once.
	law.Optional = b.imported() && (b.isPersonal() && !b.has(basis) || b.anyTerm(basis, vocabulary.CitationLegalBasis))
	return b.choose("refusal", at, option("nothing", at+".consequence=none"),
		option("way", at+".consequence=alternative_offered", b.ask("refusal.how", at+".text")),
		option("denied", at+".consequence=service_denied", law), cannot)
}

func (b *Batch) assessed() *Question {
	const at = "deployment.exemption"
	if b.imported() && b.first("assessment.state") == "completed" { // The file has answered it.
		return nil
	}
	options := []*Option{
		option("written", writtenBefore),
		option("later", at+".ground=not_yet_assessed", b.ask("assessed.when", at+".review_on")),
		option("exempt", at+".ground=other", b.ask("assessed.law", at+".citation"), b.ask("review", at+".review_on")),
	}
	if len(b.published("assessment")) > 0 || b.has("deployment.assessments") {
		options = slices.Insert(options, 1, option("done", "deployment.assessments", b.ask("assessed.which", "deployment.assessments")))
	}
	if b.imported() || b.nicknames != nil { // A row of a table has no page for the report.
		return b.choose("assessed", at, options[1:]...)
	}
	q := b.choose("assessed", at, options...)
	if b.Changes() && !b.isCompletion() && b.Answer(q) == nil { // Rule V-10 names these fields when a change makes the data personal.
		q.mends = []string{"deployment.assessments", "data_use.identifiability"}
	}
	q.set = func(b *Batch, values []string) {
		b.useReport(false)
		b.applyOptions(q, values)
		b.useReport(firstOf(values) == "written")
	}
	return q
}

// useReport gives the first record a new assessment that is written already, or takes that away.
func (b *Batch) useReport(want bool) {
	links := b.get("0.assessments")
	if b.holds([]string{writtenBefore}) {
		report := b.draftAt("assessment")
		b.Drafts = slices.DeleteFunc(b.Drafts, func(d *draft.Draft) bool { return d == report })
		links = slices.DeleteFunc(links, func(name string) bool { return name == report.Nickname() })
	}
	if want {
		report := b.newPart("assessment", "-assessment")
		b.Drafts, links = append(b.Drafts, report), append(links, report.Nickname())
		b.put(writtenBefore, true)
		b.set("assessment.covers", cmp.Or(b.Drafts[0].Target, b.Drafts[0].Nickname()))
	}
	b.set("0.assessments", links...)
}

// dataFacts returns the questions about data that the desk answers itself where it can.
func (b *Batch) dataFacts() []*Question {
	if !b.has("data_use") {
		return nil
	}
	const store = "data_use.storage[0]"
	var rights []*Option
	for _, t := range vocabulary.Terms(vocabulary.DTPRRight) {
		if t.Code != vocabulary.Other {
			o := option(t.Code, "data_use.rights[term="+t.String()+"]")
			o.Label = plain(t.Label(b.l.Tag()))
			rights = append(rights, o)
		}
	}
	second := b.ask("operators.second", secondStore+".operator")
	second.mends = []string{"data_use.storage"}
	return slices.Concat(b.laws(), []*Question{
		when(b.has(policeLaw+".citation"), b.ask("police.basis", policeLaw+".term", in("DPV_LEGAL_BASIS", "LegalObligation OfficialAuthorityOfController PublicInterest")...)),
		b.group("stored", b.ask("stored.where", store+".where"), b.ask("stored.country", store+".country").suggest(b.city.Workspace.Country)),
		when(b.isPersonal(), b.choose("rights", "data_use.rights", rights...).many()),
		when(b.isPersonal() && b.Drafts[0].Body.GetDataUse() != nil, b.askAfter(b.ask("office.contact", "data_use.rights[0].contact"), "data_use.rights")),
		when(!b.isType("algorithm_or_ai"), b.ask("decides", "data_use.automated_decision")),
		b.ask("special", "data_use.special_category"),
		when(!b.isPlatform(), b.askAfter(b.ask("collector", "data_use.collected_by"), "data_use.source")),
		when(!b.isPlatform(), b.askAfter(b.architecture(), "data_use.collected_by", store+".where")),
		when(b.isShared(), b.group("operators", b.ask("operators.first", store+".operator"), second,
			b.ask("stored.where", secondStore+".where"), b.ask("stored.country", secondStore+".country").suggest(b.city.Workspace.Country))),
	}, b.abroad())
}

// laws asks for the legal basis of personal data, and completes each one that a record names. The
// rules want the law of a basis even where the data are not personal.
func (b *Batch) laws() (out []*Question) {
	for i := 0; i < b.count("data_use.legal_basis") || i == 0 && b.isPersonal(); i++ {
		law := fmt.Sprintf("data_use.legal_basis[%d]", i)
		basis := b.ask("law.basis", law+".term", in("DPV_LEGAL_BASIS", "OfficialAuthorityOfController LegalObligation PublicInterest Consent")...)
		citation := b.ask("law.citation", law+".citation")
		citation.Optional = !b.anyTerm(law+".term", vocabulary.CitationLegalBasis)
		consent := b.ask("law.withdrawal", law+".withdrawal")
		consent.After = "DPV_LEGAL_BASIS:Consent"
		// A table shows only what must be answered, and would leave each such row to be mended alone.
		consent.Optional = !b.imported() || b.first(law+".term") != consent.After
		basis.Optional = i > 0 || !b.isPersonal()
		q := b.group("law", basis, citation, consent)
		if i > 0 {
			q.Name = law
		}
		out = append(out, q)
	}
	return out
}

// abroad asks for the legal basis of each store and recipient in another country (rule O-09).
func (b *Batch) abroad() (out []*Question) {
	home, _, _ := strings.Cut(strings.ToUpper(b.city.Workspace.City), "-")
	for _, list := range []string{"storage", "recipients"} {
		for i := 0; b.has(fmt.Sprintf("data_use.%s[%d]", list, i)); i++ {
			at := fmt.Sprintf("data_use.%s[%d]", list, i)
			country := b.first(at + ".country")
			if country == "" && list == "recipients" {
				country = b.first(at + ".party.country")
			}
			if country == "" || country == cmp.Or(home, b.city.Workspace.Country) {
				continue
			}
			basis := b.ask("law.basis", at+".legal_basis.term", in("DPV_LEGAL_BASIS", "LegalObligation PublicInterest Contract Consent")...).optional()
			citation := b.ask("law.citation", at+".legal_basis.citation").optional()
			q := b.group("", basis, citation)
			q.Label = b.l.Say("desk.q.abroad", "country", b.l.Country(country))
			if b.imported() { // A table shows only what must be answered, and the rule would then fail in public.
				b.offer(basis, in("DPV_LEGAL_BASIS", "A45-3 A46-2-c A46-2-b"))
				basis.Optional = false
				basis.Label = b.l.Say("complete.abroad")
				citation.Optional = !b.anyTerm(at+".legal_basis.term", vocabulary.CitationLegalBasis)
			}
			out = append(out, q)
		}
	}
	return out
}

const secondStore = "data_use.storage[1]"

// isShared reports whether several operators hold the data. The record must then name two.
func (b *Batch) isShared() bool {
	return b.first("data_use.architecture") == "decentralised_multi_operator"
}

func (b *Batch) architecture() *Question {
	q := b.ask("architecture", "data_use.architecture")
	if b.isShared() && !b.Changes() { // Another answer hides the second store's questions, so their answers go too.
		q.set = func(b *Batch, values []string) {
			if b.set(q.path, values...); !b.isShared() {
				b.set(secondStore)
			}
		}
	}
	return q
}

func (b *Batch) dataUsePages() []*Page {
	what := b.page("what", b.ask("name", "data_use.name"), b.ask("summary", "data_use.summary"),
		b.ask("purpose", "data_use.purposes[0].term", in("DTPR_PURPOSE", "agency_interaction planning_decision_making safety_security")...),
		b.ask("identifiability", "data_use.identifiability"))
	return []*Page{what, b.dataPage(), b.accessPage(), b.page("refuse", b.refusal()), b.page(Facts, b.dataFacts()...)}
}

func (b *Batch) servicePages() []*Page {
	var ways []*Option
	for _, kind := range []string{"web", "app", "phone", "counter", "post"} {
		at := "service.channels[kind=" + kind + "]"
		o := option(kind, at, b.ask("channel.place", at+".place"))
		if kind == "web" || kind == "app" {
			o.Then = []*Question{b.ask("", at+".url"), b.ask("channel.accessibility", at+".accessibility")}
		}
		o.Label = b.valueLabel(b.describe(at+".kind"), kind)
		ways = append(ways, o)
	}
	identity := b.choose("identity", "service.identity_needed",
		option(yes, "data_use service.identity_needed=yes data_use.identifiability=identifiable"), option("no", "service.identity_needed=no"))
	pages := []*Page{
		b.page("what", b.ask("name", "service.name"), b.ask("summary", "service.summary"), b.ask("life", "service.life_event")),
		b.page("reach", b.choose("channels", "service.channels", ways...).many(), b.ask("offline", "service.offline_alternative"), identity),
	}
	if b.has("data_use") {
		pages = append(pages, b.dataPage(), b.accessPage(), b.page("refuse", b.refusal()))
	}
	office := b.group("office", b.ask("office.name", "service.competent_body.name"), b.ask("office.contact", "service.competent_body.contact"))
	return append(pages, b.page(Facts, slices.Concat([]*Question{office}, b.dataFacts(), []*Question{b.ask("status", "service.status"), b.ask("sector", "service.sectors")})...))
}
