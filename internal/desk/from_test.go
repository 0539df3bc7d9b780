package desk_test

import (
	"context"
	"fmt"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/prototext"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/answers/finding"
	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/answers/local"
	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/desk"
	"github.com/cityproof/cityproof/internal/drafting/shorthand"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

const assessmentTemplate = `notice: template
text: For cameras in public space.
template:
  name: Assessment of street cameras
  author: Eyeworks
  assessment:
    kind: dpia
    state: planned
    method: ISO/IEC 29134
    lifecycle: [collection, transfer, storage, use, sharing, deletion]
    criteria: [{text: Signs stand at every entrance., result: met}]
    risks: [{harm: compromise_of_privacy, text: Staff look up a neighbour, likelihood: 2, mitigation: Eyeworks logs each look.}]
`

func TestDeskStartsFromATemplate(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.publishCameras()
	o.bring(assessmentTemplate)
	o.visit("drafts/theirs/check").press("Sign and publish").shows(say("desk.done"))

	b := o.visit("from").shows("Templates", "Written by Eyeworks").press("Assessment of street cameras").shows("The text still names Eyeworks")
	b.press("Continue").shows(say("follow.again"))
	b.choose("Are these", "I have read").press("Continue").shows(say("follow.again"))
	b.fill("Risks, number 1: ", "We log each look.").choose("Are these", "I have read").press("Continue")
	got := string(read(t, filepath.Join(o.dir, "assessment.yaml")))
	if !strings.Contains(got, "We log each look.") || !strings.Contains(got, "not/1") || strings.Contains(got, "Eyeworks") || strings.Contains(got, "result") {
		t.Errorf("the draft is\n%s", got)
	}
	b.choose("Which systems", "Station Square cameras").press("Continue")
	b.fill("Which problem", "Theft.", "What else did you try", "More light.").press("Continue").press("Continue")
	for _, criterion := range []string{"Signs stand", "It solves", "No way with", "People are told"} {
		b.choose(criterion, "Met")
	}
	b.press("Continue").press("Continue").shows("6 answers need") // No stage counts as assessed on another's word.
	for _, stage := range strings.Fields("collection transfer storage use sharing deletion") {
		b.choose(say("desk.q.stage."+stage), say("desk.option.none"))
	}
	b.press("Continue")
	b.choose("How often", "Hardly ever").choose("How bad", "annoying").choose("What is left", "small").press("Continue")
	b.choose("advise", "Go ahead").fill("Which office", "Privacy office").choose("Who is that", "same office").press("Continue")
	b.press("Check what").shows("Signs stand at every entrance.").sign()
	o.ask("show", "asm/1").exit(t, 0, "not/1")
}

func TestDeskStartsFromTheCitysOwnSystem(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	o.publishCameras()
	o.visit("new/camera").press("Much like").fill("What do people call it?", "Harbour").press("Save and leave")
	got := string(read(t, filepath.Join(o.dir, "harbour.yaml")))
	if !strings.Contains(got, "7 days") || !strings.Contains(got, "accountable") || strings.Contains(got, "Station") {
		t.Errorf("the draft is\n%s", got)
	}
}

// register is a desk's access to the index of an alliance, without a node.
type register struct {
	index *index.Index
}

func (r register) Judge(_ context.Context, _ string, f func(*finding.Register) error) error {
	return f(&finding.Register{Index: r.index, Judge: rulebook.New(r.index, rulebook.Options{}), Logs: &local.Logs{}})
}

func TestDeskListsTheRecordsOfOtherMembers(t *testing.T) {
	t.Parallel()
	own, other := alliancetest.NewCity(t, "nl-kanaalstad"), alliancetest.NewCity(t, "jp-tsukimi")
	a, log := alliancetest.Found(t, own, other, alliancetest.NewCity(t, "fr-quai"), alliancetest.NewCity(t, "pt-farol")), alliancetest.NewLog(t, other)
	a.Anchor()
	for subject, text := range map[string]string{
		"dep/1": `deployment {name {texts {lang: "en" value: "Shrine cameras"}}}`,
		"asm/1": `assessment {covers: "dep/1" method: "ISO/IEC 29134" criteria {text {texts {lang: "ja" value: "入口に掲示する"}}}
			risks {text {texts {lang: "en" value: "Staff of Tsukimi look up a neighbour"}}}}`,
		"com/1": `commitment {kind: COMMITMENT_KIND_NEGATIVE_STATEMENT text {texts {lang: "en" value: "No drones"}}}`,
	} {
		body := &declarationv1.Body{Nonce: make([]byte, 16)}
		must(t, prototext.Unmarshal([]byte(`language: "en" `+text), body))
		log.State(subject, declaration.Publish, body, "officer-1")
	}
	x := index.Open(t.TempDir(), index.Options{Now: func() time.Time { return a.Now }})
	t.Cleanup(func() { must(t, x.Close()) })
	size, root := log.Head()
	must(t, x.Update(t.Context(), []index.Log{{City: "jp-tsukimi", Roster: a.Roster, Source: log, Checkpoint: other.Note(t, size, root, a.Now)}}))
	server := httptest.NewUnstartedServer(nil)
	d := desk.New(desk.Options{Host: server.Listener.Addr().String(), Folder: t.TempDir(), Access: officerWithoutNode(t),
		Workspace: shorthand.Workspace{City: "nl-kanaalstad", Node: "https://kanaalstad.example", Language: "en"}})
	d.JudgeBy(register{index: x}.Judge)
	server.Config.Handler = d
	server.Start()
	t.Cleanup(server.Close)

	b := newTab(t).visit(d.URL()+"from").shows("Assessments", "Systems")
	if strings.Contains(b.text(), "No drones") {
		t.Error("the desk offers a statement that has no method")
	}
	b.press(say("desk.assessment.of", "name", "Shrine cameras")).shows("入口に掲示する", say("follow.foreign"), "The text still names")
	b.visit(d.URL() + "from?q=tram").shows("Nothing was found")
}

func TestDeskHasAForeignTextTranslatedBeforeItIsSigned(t *testing.T) {
	t.Parallel()
	o := startDesk(t, false)
	o.promise().press("Sign and publish")
	file := filepath.Join(t.TempDir(), "ours.yaml")
	o.ask("new", "--from", "nl-kanaalstad/com/1", file).exit(t, 0, "somebody else's")
	o.ask("new", "--from", "nl-kanaalstad/com/2").exit(t, 3, "has no record")
	o.ask("new", "--from", "cameras").exit(t, 2, "names no record")
	o.visit("from?q=nl-kanaalstad/com/2").shows("finds no record")

	b := o.bring(strings.Replace(string(read(t, file)), "en: We publish every camera.", "nl: Wij publiceren elke camera.", 1))
	b.shows(say("follow.foreign"), "Wij publiceren").fill("Text", "We list each camera.").choose("Are these", "I have read").press("Continue")
	b.fill("By when", inDays(30)).press("Check what").press("Sign and publish").shows(say("desk.done"))
	o.ask("show", "com/2").exit(t, 0, "We list each camera.", "com/1")
}

func TestDeskAsksForTheFactsOfASystemThatIsTakenOver(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	o.publishCameras()
	o.visit("from?q=nl-kanaalstad/use/1").shows(say("follow.unfit"))
	b := o.visit("from?q=https://city.example/en/records/nl-kanaalstad/dep/1").shows(say("follow.read.none")).press("Continue")
	b.fill("What do people call it?", "Harbour cameras", "What does it do?", "They film the quay.", "On which day", inDays(20)).press("Continue")
	b.choose("Can you make out", "Yes").choose("What else does it do?", "Nothing").choose("How long", "For a fixed time").fill("For how long?", "3").press("Continue")
	b.choose("police", "No, never").choose("Who else", "Nobody").press("Continue")
	b.choose("avoid", "No").choose("harm", "Not yet").fill("When will the assessment be public?", inDays(15)).press("Check what")
	b.press("Sign and publish").shows(say("desk.done"))
	o.ask("show", "use/2").exit(t, 0, "3 days")
}

func TestDeskFindsStartingPointsInALargeAlliance(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w := newRoundWorld(t)
	for i := range 40 {
		w.Admit(alliancetest.NewCity(t, fmt.Sprint("nl-town-", i)))
	}
	imported := &declarationv1.Body{Nonce: make([]byte, 16)}
	must(t, prototext.Unmarshal([]byte(`language: "en" deployment {name {texts {lang: "en" value: "Anonymiser of letters"}}}`), imported))
	w.Logs["nl-town-39"].Say(imported, "officer-1", func(s *declaration.Statement) { s.Provenance = declaration.ImportedByCity })
	for i := range index.MaxLimit + 1 { // The city's own must not crowd it out.
		w.say("nl-town-0", fmt.Sprint("dep/", i+1), `deployment {name {texts {lang: "en" value: "Anonymiser"}}}`)
	}
	w.endDay()
	b := newTab(t).visit(w.deskOf("nl-town-0")+"from?q=Anonymiser").shows("Anonymiser of letters").lacks("Nothing was found", say("follow.more"))
	b.press("Anonymiser of letters").shows(say("follow.read"))
	newTab(t).visit(w.deskOf("nl-town-39") + "from?q=Anonymiser").shows(say("follow.more")).lacks("of letters")
}
