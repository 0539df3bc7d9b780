package interview

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/drafting/importer"
	"github.com/cityproof/cityproof/internal/drafting/review"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/register/publication"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// cityWithCameras has published dep/1 with use/1.
func cityWithCameras(t *testing.T) *City {
	t.Helper()
	city := newCity()
	o := begin(t, city, "camera")
	o.say("sees", Form{"deployment.capabilities": {"LOCAL:crowd_counting"}})
	o.publish()
	return city
}

func TestEveryCaseEndsInRecordsThatTheNodeTakes(t *testing.T) {
	testenv.Variant(t)
	for _, name := range Cases() {
		t.Run(name, func(t *testing.T) { begin(t, cityWithCameras(t), name).publish() })
	}
}

// Some answers contradict each other. Then the officer must be led to a question, and never to a page of bare fields.
func TestAnyAnswersLeadSomewhere(t *testing.T) {
	testenv.Variant(t)
	for _, name := range Cases() {
		t.Run(name, func(t *testing.T) {
			city := cityWithCameras(t)
			for seed := range testenv.Pick[uint64](2, 16) {
				o := begin(t, city, name)
				o.random = rand.New(rand.NewPCG(seed, 1))
				if o.finish() != nil {
					continue // The mistake stands beside a question.
				}
				for _, p := range o.blocking() {
					if page, q := o.Where(p); q == nil || page.ID == DetailsID(p.Record) {
						t.Errorf("seed %d: no question mends %s: %s", seed, p.Field, p.Text)
					}
				}
			}
		})
	}
}

const keptFor = "data_use.retention[0]/fixed/data_use.retention[0].duration"

func TestSendingAPageUnchangedChangesNothing(t *testing.T) {
	testenv.Variant(t)
	cameras := cityWithCameras(t).Records
	for _, name := range Cases() {
		city, known := newCity(), len(cameras)
		city.Records = slices.Clone(cameras)
		begin(t, city, name).publish()
		for _, r := range city.Records[known:] {
			o := change(t, city, r.Statement.Subject.String())
			for _, p := range append(o.Pages(), o.Page(DetailsID(0))) {
				if o.Fill(p, o.shown(p), false); len(o.Format()) > 0 {
					t.Fatalf("%s, page %s:\n%s", name, p.ID, o.Format())
				}
			}
		}
	}
}

func TestALongerRetentionWeakensAndNeedsAReason(t *testing.T) {
	city := cityWithCameras(t)
	o := change(t, city, "dep/1")
	o.say("sees", Form{keptFor: {"28", "days"}})
	if e := o.Effects(); len(e) != 1 || e[0][0].Effect != changes.Weakens || len(o.Signed()) != 1 || len(o.Notices()) != 1 {
		t.Fatalf("effects %v of\n%s", e, o.Format())
	}
	if len(o.Open(o.Page(Why))) != 1 {
		t.Error("the reason is not asked")
	}
	o.publish()
	if got := city.Find("use/1").Body.GetDataUse().GetRetention()[0].GetDuration(); got != "P28D" {
		t.Errorf("kept for %s", got)
	}
}

func TestAChangeThatHoldsFromAFarDayIsQuestioned(t *testing.T) {
	city := cityWithCameras(t)
	for months, want := range map[int]bool{-13: true, -1: false, 2: false, 12: true} {
		o := change(t, city, "dep/1")
		o.say("sees", Form{keptFor: {"28", "days"}})
		o.say(Why, Form{"body.reason": {"Reports come late."}, effective: {city.Now.AddDate(0, months, 0).Format("2006-01-02")}})
		if got := slices.ContainsFunc(review.Notes(o.ForReview().Batch), func(n review.Note) bool { return n.Field == effective }); got != want {
			t.Errorf("%d months from today: warned %v, want %v", months, got, want)
		}
	}
}

func TestTwoOfficersShareADraft(t *testing.T) {
	o := begin(t, newCity(), "camera")
	o.finish()
	hers, his := o.shown(o.Page("what")), o.shown(o.Page("what"))
	hers["deployment.name"], his["deployment.summary"] = []string{"Her name"}, []string{"His summary"}
	o.send("what", hers)
	if mistakes := o.send("what", his); len(mistakes) > 0 || o.first("deployment.name") != "Her name" || o.first("deployment.summary") != "His summary" {
		t.Fatalf("%v\n%s", mistakes, o.Format())
	}
	his["deployment.name"] = []string{"His name"}
	if said := o.send("what", his)["deployment.name"].String(); !strings.Contains(said, "Her name") || o.first("deployment.name") != "Her name" {
		t.Errorf("both changed the name, and the desk says %q", said)
	}
}

func TestDerivedValuesFollowTheAnswersUntilTheOfficerChangesThem(t *testing.T) {
	o := begin(t, newCity(), "camera")
	o.finish()
	o.say("sees", Form{"deployment.capabilities": {none}})
	if got := o.first("data_use.special_category"); got != "no" {
		t.Errorf("without face recognition, special_category is %q", got)
	}
	o.say(Facts, Form{"deployment.review_on": {"2027-06-01"}})
	o.say("what", Form{"deployment.starts_on": {"2026"}})
	if status, review := o.first("deployment.status"), o.first("deployment.review_on"); status != "in_use" || review != "2027-06-01" {
		t.Errorf("status %s, review on %s", status, review)
	}
}

func TestWithdrawalKeepsDataThatAnotherSystemUses(t *testing.T) {
	city := cityWithCameras(t)
	o := change(t, city, "dep/1")
	if o.Withdraw(); len(o.Signed()) != 3 {
		t.Errorf("the data use or the assessment stays:\n%s", o.Format())
	}
	other := city.Records[slices.IndexFunc(city.Records, func(r Record) bool { return r.Body.GetDeployment() != nil })]
	other.Statement = new(*other.Statement)
	other.Statement.Subject.Number = 2
	city.Records = append(city.Records, other)
	if o.Withdraw(); slices.ContainsFunc(o.Signed(), func(d *draft.Draft) bool { return d.Target == "use/1" }) {
		t.Errorf("a shared data use goes:\n%s", o.Format())
	}
}

func TestAStatementAgainstTheCitysOwnRecordsIsRefused(t *testing.T) {
	city := newCity()
	begin(t, city, "camera").publish() // with face recognition
	mistakes := begin(t, city, "none").say("none", Form{"commitment.negative.term": {"DPV_AI:FaceRecognition"}})
	if said := mistakes["commitment.negative.term"].String(); !strings.Contains(said, "dep/1") {
		t.Errorf("the desk says %q", said)
	}
}

func TestAWrittenAssessmentIsPublishedWithItsSystem(t *testing.T) {
	city := cityWithCameras(t)
	o := begin(t, city, "camera")
	o.finish()
	const due = "assessed/later/deployment.exemption.review_on"
	if wrong := o.say("refuse", Form{"assessed": {"later"}, due: {"1 March 2017"}}); wrong[due] == nil {
		t.Errorf("the desk takes a promise for a day that is over: %v", wrong)
	}
	o.say("refuse", Form{"assessed": {"later"}, due: {"1 March 2027"}})
	if len(o.Drafts) != 2 || o.has("deployment.assessments") || o.Page("report") != nil {
		t.Fatalf("an assessment that is owed left a record:\n%s", o.Format())
	}
	o.say("refuse", Form{"assessed": {"written"}})
	if o.has("deployment.exemption") || o.has("assessment.outcome") || o.has("assessment.valid_until") {
		t.Fatalf("the desk keeps an exemption, or invents an outcome:\n%s", o.Format())
	}
	if wrong := o.say("report", Form{"assessment.completed_on": {"20 June 2099"}}); wrong["assessment.completed_on"] == nil {
		t.Errorf("the desk takes an assessment that is finished in the future: %v", wrong)
	}
	o.publish()
	named := city.Find("dep/2").Body.GetDeployment().GetAssessments()
	if len(named) != 1 || !slices.Equal(city.Find(named[0]).Body.GetAssessment().GetCovers(), []string{"dep/2"}) {
		t.Errorf("dep/2 names %v in\n%s", named, o.Format())
	}
}

func TestAGuidedAssessmentIsPublished(t *testing.T) {
	o := begin(t, cityWithCameras(t), "assessment")
	o.say("method", Form{"assessment.covers": {"dep/1"}, "method": {"desk"}})
	if o.publish(); !o.has("assessment.risks[0].mitigation") {
		t.Errorf("no risk was asked about:\n%s", o.Format())
	}
}

func TestAConditionIsAskedWhetherItIsMet(t *testing.T) {
	const at = "advice/conditions/assessment.conditions[0]"
	o := begin(t, cityWithCameras(t), "assessment")
	o.say("method", Form{"assessment.covers": {"dep/1"}, "method": {"report"}})
	o.finish()
	o.say("report", Form{"advice": {"conditions"}, at + ".text": {"Check for bias."}, at + ".due_on": {"2027"}, at + ".met": {yes}})
	if c := o.Drafts[0].Body.GetAssessment().GetConditions(); len(c) != 1 || !c[0].GetMet() || c[0].GetDueOn() != "2027-12-31" {
		t.Errorf("the conditions are %v, want one that is met and due at the end of 2027", c)
	}
}

func TestASystemThatStartsInYearsIsReviewedSooner(t *testing.T) {
	o := begin(t, newCity(), "camera")
	o.finish()
	o.say("what", Form{"deployment.starts_on": {"2031"}})
	o.publish()
}

// An officer signs assumptions too, so the desk makes none that the answers put in doubt.
func TestDoubtfulFactsAreAsked(t *testing.T) {
	const decides, held = "data_use.automated_decision", "data_use.architecture"
	o := begin(t, newCity(), "camera")
	o.say("sees", Form{"deployment.capabilities": {"LOCAL:crowd_counting"}})
	if !o.has(decides) || !o.has(held) {
		t.Fatal("nothing is assumed for a plain camera")
	}
	if o.say("sees", Form{"deployment.capabilities": {plates}}); o.has(decides) {
		t.Error("a camera that reads plates is assumed to decide nothing")
	}
	if o.say(Facts, Form{"data_use.collected_by": {"company"}}); o.has(held) {
		t.Error("data that a company collects are assumed to be with the government")
	}
	o = begin(t, newCity(), "platform")
	if o.say("uses", Form{"personal": {"named"}}); !o.has("data_use") || o.has(held) {
		t.Error("a platform's data are assumed to be with the government")
	}
	if o.finish(); !o.isShared() || !o.has(secondStore+".operator") {
		t.Fatalf("the first option names no second operator:\n%s", o.Format())
	}
	if o.say("data", Form{held: {"single_operator"}}); o.has(secondStore) {
		t.Error("the second operator stays when there is only one")
	}
}

func TestRulesSpeakTheOfficersLanguage(t *testing.T) {
	french := words.In("fr")
	for _, r := range publication.Rules() {
		if !french.Has("desk.rule." + r.ID) {
			t.Errorf("%s has no message", r.ID)
		}
	}
	o := begin(t, newCity(), "camera")
	o.finish()
	o.Drafts[0].Body.GetDeployment().EndsOn = new("1999")
	o.l = french
	if !slices.ContainsFunc(o.Check(), func(p Problem) bool { return strings.HasPrefix(p.Text.String(), "Une date contredit les autres") }) {
		t.Errorf("an end before the start gives %v", o.Check())
	}
}

func TestTheDeskCatchesSlipsOfThePen(t *testing.T) {
	o := begin(t, newCity(), "camera")
	o.finish()
	if o.say("what", Form{"deployment.starts_on": {"2052"}})["deployment.starts_on"] == nil {
		t.Error("a start in 25 years passes")
	}
	o.say(Facts, Form{"deployment.parties[role=vendor].name": {"Verkehrstechnik Süd GmbH"}})
	o.say("access", Form{"others": {"vendor"}, "others/vendor/data_use.recipients[party.role=vendor].party.name": {"Verkehrstechnik Sued GmbH"}})
	notes := review.Notes(o.ForReview().Batch)
	if !slices.ContainsFunc(notes, func(n review.Note) bool { return strings.Contains(n.Say(o.l).String(), "Sued") }) {
		t.Errorf("two spellings pass: %v", notes)
	}
	can := o.Page("sees").Questions[1]
	o.Search(can, "lisence plate recognition")
	if hint := can.Options[len(can.Options)-1].Hint.String(); !strings.Contains(hint, can.option(plates).Label.String()) {
		t.Errorf("beside the misspelt words stands %q", hint)
	}
}

func TestAPlatformWithoutPersonalDataSaysWhoGetsThem(t *testing.T) {
	o := begin(t, newCity(), "platform")
	o.say("uses", Form{"personal": {"other"}})
	o.publish()
	if use := o.city.Find("use/1").Body.GetDataUse(); len(use.GetRecipients()) == 0 || o.first("data_use.identifiability") != "none" || o.Page("refuse") != nil {
		t.Errorf("it is published as\n%s", o.Format())
	}
}

func TestACameraThatReadsPlatesIdentifiesPeopleWithoutTheirFaces(t *testing.T) {
	for capability, want := range map[string]string{plates: "identifiable", "LOCAL:traffic_counting": "de_identified"} {
		o := begin(t, newCity(), "camera")
		o.say("sees", Form{"faces": {"small"}, "deployment.capabilities": {capability}})
		o.publish()
		use := o.first("data_use.identifiability")
		if video := o.first("data_use.retention[0].identifiability"); use != want || video != "de_identified" {
			t.Errorf("with %s, the data are %s and the video is %s", capability, use, video)
		}
	}
}

func TestADataUseHasEveryPurposeOfItsSystem(t *testing.T) {
	o := begin(t, newCity(), "camera")
	for _, purposes := range [][]string{{"DTPR_PURPOSE:safety_security", "DTPR_PURPOSE:mobility"}, {"DTPR_PURPOSE:mobility"}} {
		o.say("what", Form{"deployment.purpose": purposes})
		if got := o.draftAt("data_use").Body.GetDataUse().GetPurposes(); len(got) != len(purposes) {
			t.Errorf("a system for %v has data for %v", purposes, got)
		}
	}
}

func TestAServiceIsAskedWhetherItDecidesByMachine(t *testing.T) {
	o := begin(t, newCity(), "service")
	o.say("reach", Form{"identity": {yes}})
	if !o.has("data_use") || o.has("data_use.automated_decision") {
		t.Errorf("the draft is\n%s", o.Format())
	}
	o.publish()
}

func TestImportKeepsEachRowsLaw(t *testing.T) {
	const file = `{"algoritmes": [
		{"id": "1", "title": "Bijstand", "organisatie": "Gemeente Kanaalstad", "impactassessment": "Ja", "juridische_basis": "Participatiewet", "doel": "DOEL: 1. LONG"},
		{"id": "2", "title": "Stemmen", "organisatie": "Gemeente Kanaalstad", "impactassessment": "Onbekend", "juridische_basis": "NA"}]}`
	city := newCity()
	in, err := importer.Open("nl-algorithm-register", []byte(strings.Replace(file, "LONG", strings.Repeat("Veel woorden ", 40), 1)), importer.Options{})
	if err != nil {
		t.Fatal(err)
	}
	drafts, _, err := in.Apply(importer.Options{})
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, row := range Of(city, words.English(), drafts).Table() {
		personal := slices.DeleteFunc(Table{row}.Columns(), func(c Column) bool { return c.id != "personal" })
		Table{row}.Take(personal, func(Cell) []string { return []string{"named"} })
		got = append(got, row.first("data_use.legal_basis[0].citation"), row.FileSays(row.assessed()), row.first("deployment.summary"))
	}
	if want := []string{"Participatiewet", "Ja", "", "", "", ""}; !slices.Equal(got, want) {
		t.Errorf("the rows' laws, assessments and summaries are %q, want %q", got, want)
	}
}

func TestTextsThatNameAWatchedTechnology(t *testing.T) {
	for _, c := range [][3]string{
		{"en", "Facial Recognition Technology", "FaceRecognition"}, {"en", "With facial recogniton at the station.", "FaceRecognition"},
		{"en", "Two drones", "unmanned_aircraft_system"},
		{"en", "ANPR-cameras", "licence_plate_recognition"}, {"nl", "Proef met gezichtsherkenningssoftware", "FaceRecognition"},
		{"zh", "无人机巡查", "unmanned_aircraft_system"}, {"en", "A small print shop on the padrone's square", ""},
	} {
		got := ""
		for _, term := range newCity().watched.Unticked(&declarationv1.Deployment{Summary: localized(c[1], c[0])}) {
			got += term.Code
		}
		if got != c[2] {
			t.Errorf("%q names %q, want %q", c[1], got, c[2])
		}
	}
	ticked := &declarationv1.Deployment{Name: localized("ANPR", "en"), Capabilities: []*declarationv1.Term{parseTerm(plates, "en")}}
	if got := newCity().watched.Unticked(ticked); got != nil {
		t.Errorf("a system that declares it lacks %v", got)
	}
}

func TestAssessmentOfAnotherSystemIsNoPartOfARow(t *testing.T) {
	for covered, want := range map[string]bool{"row-0": true, "dep/1": false} {
		b := tableOf(t, cityWithCameras(t), "algorithm").Batch()
		b.Drafts = append(b.Drafts, b.newPart("assessment", "-assessment"))
		if b.set("assessment.covers", covered); (b.Table() != nil) != want {
			t.Errorf("with an assessment of %s the file is a table: %v, want %v", covered, !want, want)
		}
	}
}

func TestATypedCameraWithoutADataUseIsAskedEachQuestionOnce(t *testing.T) {
	for senses, records := range map[string]int{"no": 1, "incidentally": 2, "yes": 2} {
		o := &officer{T: t, Batch: &Batch{city: newCity()}}
		o.open([]byte("deployment: weir\ntype: camera_system\nsenses_people: " + senses + "\n"))
		if mistakes := o.finish(); len(mistakes) > 0 || len(o.Drafts) < records || records == 1 && o.has("data_use") {
			t.Errorf("senses_people: %s: mistakes %v in\n%s", senses, mistakes, o.Format())
		}
	}
}
