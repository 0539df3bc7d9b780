package interview

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/vocabulary"
	"github.com/cityproof/cityproof/internal/register/words"
)

// derived is a value that follows from other answers, from the workspace or from an earlier record.
type derived struct {
	path   string
	values []string
	from   words.Phrase
}

type derivations []derived

// add keeps the first values that are given for a path.
func (all *derivations) add(from words.Phrase, path string, values ...string) {
	if firstOf(values) != "" && all.at(path).values == nil {
		*all = append(*all, derived{path, values, from})
	}
}

func (all derivations) at(path string) derived {
	if i := slices.IndexFunc(all, func(d derived) bool { return d.path == path }); i >= 0 {
		return all[i]
	}
	return derived{}
}

// settle fills in what a new record lacks, and what a new answer needs in a published one. A value that was derived before
// follows the answers; one that the officer gave stays.
//
// It returns what follows from the answers as they then stand.
func (b *Batch) settle(before derivations) derivations {
	const depth = 4 // of values that are derived from derived ones
	changed := true
	for round := 0; changed && round < depth; round++ {
		changed = false
		now := b.derive()
		for _, old := range before {
			next := now.at(old.path).values
			if !slices.Equal(next, old.values) && !b.wasPublished(old.path) && slices.Equal(b.get(old.path), old.values) && (next != nil || b.isNew(old.path)) {
				b.fillIn(old.path, now.at(old.path))
				changed = true
			}
		}
		for _, d := range now {
			isMissed := b.isNew(d.path) && d.path != "deployment.units" // Places need not be devices.
			if (isMissed || before.at(d.path).values == nil) && !b.has(d.path) {
				b.fillIn(d.path, d)
				changed = true
			}
		}
		before = now
	}
	b.dropUnsaidPolicies()
	for _, d := range b.Drafts {
		prune(recordOf(d.Body))
	}
	if changed {
		return b.derive()
	}
	return before
}

// isNew reports whether a path leads into a record that is not published yet, or is completed in a table.
func (b *Batch) isNew(path string) bool {
	first, _ := cutStep(path)
	d := b.draftAt(first.Name)
	return d != nil && (d.Operation == declaration.Publish || b.isCompletion())
}

func (b *Batch) derive() derivations {
	all := make(derivations, 0, 40) // A camera's are about that many.
	if b.IsCopied() {
		return all
	}
	switch b.Drafts[0].Kind() {
	case declaration.Deployment:
		b.deriveSystem(&all)
	case declaration.Service:
		b.deriveService(&all)
	default:
	}
	if d := b.draftAt("assessment"); d != nil && (d == b.Drafts[0] || !d.Provenance.Imported()) {
		b.deriveAssessment(&all)
	}
	if b.has("data_use") {
		b.deriveData(&all)
		b.deriveDataFacts(&all)
	}
	if b.has("data_use") && b.imported() {
		b.deriveFromCells(&all)
	}
	return all
}

// earlier returns the city's newest record of the same sort with its data uses, and the words that name it as a source.
// Without one, the batch is empty.
func (b *Batch) earlier() (*Batch, words.Phrase) {
	like, main := &Batch{city: b.city, l: b.l}, b.Drafts[0]
	if b.imported() { // Nobody reads each row of a table, so another record's law must not slip into it.
		return like, nil
	}
	for _, r := range slices.Backward(b.city.Records) {
		if s := r.Statement; r.Stands() && s.Subject.Kind == main.Kind() && !s.Provenance.Imported() && !b.Changes() &&
			r.Body.GetDeployment().GetType() == main.Body.GetDeployment().GetType() {
			_ = like.beginWith(s.Subject.String()) // This can't fail, because the record is readable.
			return like, b.l.Say("desk.from.earlier", "name", b.Name(r.Body))
		}
	}
	return like, nil
}

const (
	accountable = "deployment.parties[role=accountable]"
	blurred     = "DTPR_DEVICE_TECH:de_identified_video"
	distant     = "DTPR_DEVICE_TECH:non_identifiable_video"
)

var sectors = map[string]string{
	"safety_security": "safety_resilience_infrastructure", "enforcement": "safety_resilience_infrastructure", "fire_emergency": "safety_resilience_infrastructure",
	"mobility": "mobility_delivery", "logistics": "mobility_delivery", "entry": "mobility_delivery",
	"ecology": "environment", "health": "environment", "waste_management": "environment", "water_efficiency": "environment",
	"eligibility_benefits": "social_care", "agency_interaction": "government_services", "healthcare": "health",
	"energy_efficiency": "energy_lighting", "connectivity": "connectivity", "education": "education_culture_tourism", "arts_culture": "education_culture_tourism",
}

// ofSeveralSectors are the purposes whose entry in sectors is only the usual one.
var ofSeveralSectors = []string{"entry", "health"}

// anyTerm reports whether a term at a path has a property.
func (b *Batch) anyTerm(path string, is func(vocabulary.Scheme, string) bool) bool {
	return slices.ContainsFunc(b.get(path), func(value string) bool {
		t, _ := lookup(value)
		return is(t.Scheme, t.Code)
	})
}

// later returns the last day of a date, some months on.
func later(date string, months int) string {
	d, err := declaration.ParseDate(date)
	if err != nil {
		return ""
	}
	return d.First().AddDate(0, months, 0).Format(time.DateOnly)
}

func (b *Batch) deriveSystem(all *derivations) {
	answers, guess, usual := b.fromAnswers(), b.l.Say("complete.from.guess"), b.l.Say("desk.from.usual")
	all.add(nil, "deployment.purpose_text", b.first("deployment.summary"))
	if purpose, ok := lookup(b.first("deployment.purpose")); ok && !b.isFromTable() {
		all.add(guess, "deployment.sectors", cmp.Or(sectors[purpose.Code], "city_management"))
	} else if ok && !slices.Contains(ofSeveralSectors, purpose.Code) && !b.hasCell("sector") {
		all.add(guess, "deployment.sectors", sectors[purpose.Code])
	}
	start, end := b.first("deployment.starts_on"), b.first("deployment.ends_on")
	switch {
	case b.isFromTable() && (b.hasCell("status") || b.hasCell("end") || end != "" && end <= b.today()):
	case start > b.today():
		all.add(answers, "deployment.status", "planned")
	case start != "" || b.has("deployment.start_unknown"):
		all.add(guess, "deployment.status", "in_use") // It may have ended since.
	}
	if b.has("deployment.status") && !b.isFromTable() {
		review := min(later(max(start, b.today()), 12), later(b.today(), publication.MaxReviewMonths))
		all.add(b.l.Say("desk.from.year"), "deployment.review_on", review)
	}
	if n := devices(b.Drafts[0].Body.GetDeployment().GetSites()); n > 0 && b.attachedPlaces() == nil {
		all.add(nil, "deployment.units", strconv.Itoa(n))
	}
	if b.anyTerm("deployment.capabilities", vocabulary.HighRiskCapability) {
		all.add(answers, "deployment.impact_class", "high")
	}
	b.deriveOffice(all, accountable)
	all.add(answers, "deployment.parties[role=vendor].name", b.first("data_use.recipients[party.role=vendor].party.name"))
	if b.imported() { // Nobody will look at each of many rows, so these are asked.
		return
	}
	all.add(usual, "deployment.impact_class", "not_assessed")
	if b.senses() {
		all.add(usual, "deployment.space", "public_space")
	} else {
		all.add(usual, "deployment.space", map[bool]string{true: "online", false: "none"}[b.first("deployment.type") == "app"])
		all.add(usual, "deployment.senses_people", "no")
	}
}

// deriveOffice fills in a record's accountable party.
func (b *Batch) deriveOffice(all *derivations, party string) {
	like, earlier := b.earlier()
	ws, settings := b.city.Workspace, b.l.Say("desk.from.settings")
	for _, field := range [][2]string{{".name", ws.Accountable}, {".contact", ws.Contact}, {".country", ws.Country}} {
		path := party + field[0]
		all.add(settings, path, field[1])
		all.add(earlier, path, like.first(path))
	}
}

func (b *Batch) deriveService(all *derivations) {
	if !b.imported() { // A table may also list services that have ended.
		usual := b.l.Say("desk.from.usual")
		all.add(usual, "service.sectors", "government_services")
		all.add(usual, "service.status", "in_use")
	}
	all.add(nil, "service.competent_body.role", "accountable")
	b.deriveOffice(all, "service.competent_body")
}

// deriveData describes the data of a system or a service.
func (b *Batch) deriveData(all *derivations) {
	own, answers, main := b.own(), b.fromAnswers(), b.Drafts[0].Kind()
	what := map[bool]string{true: "video", false: "data"}[b.isCamera()]
	if (main == declaration.Deployment || main == declaration.Service) && b.has("0.name") {
		all.add(nil, "data_use.name", clip(own.Text("desk.text.name."+what, "name", b.first("0.name")), 100))
		all.add(nil, "data_use.summary", b.first("0.summary"))
	}
	for i, purpose := range b.get("deployment.purpose") {
		all.add(nil, fmt.Sprintf("data_use.purposes[%d].term", i), purpose)
	}
	if main == declaration.Service {
		all.add(nil, "data_use.purposes[0].term", "DTPR_PURPOSE:agency_interaction")
	}
	all.add(nil, "data_use.retention[0].what", own.Text("desk.text."+what))
	if b.isCamera() && slices.Contains(b.get("deployment.tech"), blurred) { // The camera sees the faces before it blurs them.
		const raw = "data_use.retention[of=raw]"
		all.add(nil, "data_use.retention[0].identifiability", "de_identified")
		all.add(nil, raw, yes)
		all.add(nil, raw+".what", own.Text("desk.text.raw"))
		all.add(nil, raw+".identifiability", "identifiable")
		all.add(nil, raw+".mode", "not_retained")
	}
	if b.isCamera() && slices.Contains(b.get("deployment.tech"), distant) {
		all.add(nil, "data_use.identifiability", b.distantLevel())
		all.add(nil, "data_use.retention[0].identifiability", "de_identified")
	}
	all.add(nil, "data_use.retention[0].identifiability", b.first("data_use.identifiability"))
	for i := 1; b.imported() && i < b.count("data_use.retention"); i++ { // A list of places may have several periods.
		if at := fmt.Sprintf("data_use.retention[%d]", i); !b.has(at + ".of") {
			all.add(nil, at+".identifiability", b.first("data_use.retention[0].identifiability"))
		}
	}
	if b.isCamera() && b.has(keptPlates+".mode") {
		all.add(nil, keptPlates+".what", own.Text("desk.text.plates"))
		all.add(nil, keptPlates+".identifiability", "identifiable")
	}
	biometric := b.anyTerm("deployment.capabilities", vocabulary.HighRiskCapability)
	if b.isCamera() {
		categories := []string{"DPV_PD:Picture"}
		if b.readsPlates() {
			categories = append(categories, "DPV_PD:VehicalLicenseNumber")
		}
		if biometric {
			categories = append(categories, "DPV_PD:Biometric")
		}
		all.add(answers, "data_use.categories", categories...)
	}
	if b.imported() && b.first("data_use.identifiability") == "none" { // Or the answer for all rows would reach it.
		all.add(answers, "data_use.categories", "DPV_PD:NonPersonalData")
	}
	if b.senses() {
		all.add(nil, "data_use.source", "sensor")
	}
	if biometric || b.anyTerm("data_use.categories", vocabulary.SpecialCategoryData) {
		all.add(answers, "data_use.special_category", yes)
	} else if !b.isFromTable() { // A table offers only the usual kinds of data, so it must ask.
		all.add(b.l.Say("desk.from.usual"), "data_use.special_category", "no")
	}
}

// mayDecide reports whether systems like this one often decide about people, so that the desk must ask.
func (b *Batch) mayDecide() bool {
	return b.isType("algorithm_or_ai") || b.Drafts[0].Kind() == declaration.Service || b.readsPlates() ||
		b.anyTerm("deployment.capabilities", vocabulary.HighRiskCapability)
}

// deriveDataFacts fills in what is usually the same for all data of a city.
func (b *Batch) deriveDataFacts(all *derivations) {
	like, earlier := b.earlier()
	if b.isFromTable() {
		b.inferHandling(all)
	} else {
		b.assumeHandling(all)
	}
	if blank := b.city.blankUse(); blank != nil {
		for _, path := range []string{"data_use.storage[0].where", "data_use.storage[0].country"} {
			all.add(b.l.Say("desk.from.settings"), path, blank.first(path))
			all.add(earlier, path, like.first(path))
		}
	}
	if where := b.first("data_use.storage[0].where"); where == "local" || where != "" && !b.isFromTable() {
		all.add(nil, "data_use.storage[0].country", b.city.Workspace.Country)
	}
	if b.has(policeLaw + ".citation") {
		all.add(nil, policeLaw+".jurisdiction", b.city.Workspace.Country)
	}
	if !b.isPersonal() {
		return
	}
	const law = "data_use.legal_basis[0]"
	if said := clean(b.Drafts[0].SourceSays(fileLaw)); len([]rune(said)) <= int(declaration.RulesOf(b.describe(law+".citation")).GetMaxChars()) {
		all.add(b.l.Say("desk.from.file"), law+".citation", said)
	}
	// One law covers a city's cameras of one purpose, but each algorithm has its own.
	if b.senses() && slices.Equal(b.get("deployment.purpose"), like.get("deployment.purpose")) {
		all.add(earlier, law+".term", like.first(law+".term"))
		if b.first(law+".term") == like.first(law+".term") {
			all.add(earlier, law+".citation", like.first(law+".citation"))
		}
	}
	for i := range b.count("data_use.legal_basis") {
		if at := fmt.Sprintf("data_use.legal_basis[%d]", i); b.has(at+".term") && (i == 0 || b.imported()) {
			all.add(nil, at+".jurisdiction", b.city.Workspace.Country)
		}
	}
	right := func(i int, field string) string { return fmt.Sprintf("data_use.rights[%d].%s", i, field) }
	var named []string
	for i := 0; b.has(right(i, "term")); i++ {
		named = append(named, b.first(right(i, "term")))
	}
	from, rights := b.l.Say("desk.from.usual"), usualRights
	if b.isFromTable() {
		from, rights = b.l.Say("desk.from.law"), rightsByLaw(b.city.Workspace.Country)
	}
	if named == nil || slices.Equal(named, rights) {
		for i, term := range rights {
			all.add(from, right(i, "term"), term)
		}
	}
	contact := cmp.Or(b.first(accountable+".contact"), b.first("service.competent_body.contact"), b.city.Workspace.Contact, b.first("data_use.rights[0].contact"))
	for i := range named {
		all.add(nil, right(i, "contact"), contact)
	}
}

// assumeHandling fills in who usually collects and holds data, and by what right the police get them.
func (b *Batch) assumeHandling(all *derivations) {
	usual := b.l.Say("desk.from.usual")
	if !b.mayDecide() {
		all.add(usual, "data_use.automated_decision", "none")
	}
	if !b.isPlatform() {
		all.add(usual, "data_use.collected_by", "government")
	}
	if !b.isPlatform() && b.first("data_use.collected_by") == "government" {
		all.add(usual, "data_use.architecture", "government_central")
	}
	if b.has(policeLaw + ".citation") {
		all.add(usual, policeLaw+".term", "DPV_LEGAL_BASIS:LegalObligation")
	}
}

func (b *Batch) deriveAssessment(all *derivations) {
	const threeYears = 36 // months
	const highRisk = 4    // on the scale from 1 to 5
	answers := b.l.Say("desk.from.answers")
	for _, id := range criteria {
		if at := "assessment.criteria[id=" + id + "]"; b.has(at) {
			all.add(nil, at+".text", b.own().Text("desk.criterion."+id))
		}
	}
	all.add(b.l.Say("desk.from.usual"), "assessment.kind", "pia")
	if b.has("assessment.completed_on") {
		all.add(nil, "assessment.state", "completed")
	}
	if b.has("assessment.assessor.party.name") {
		all.add(nil, "assessment.assessor.party.role", "auditor")
	}
	if b.holds([]string{writtenBefore}) { // Only the report knows its outcome, and how long it holds.
		return
	}
	all.add(b.l.Say("desk.from.three_years"), "assessment.valid_until", later(b.first("assessment.completed_on"), threeYears))
	outcome := "risks_acceptable"
	for _, r := range b.Drafts[0].Body.GetAssessment().GetRisks() {
		outcome = "risks_mitigated"
		if r.GetResidual() >= highRisk {
			outcome = "high_residual_risk"
			break
		}
	}
	all.add(answers, "assessment.outcome", outcome)
}
