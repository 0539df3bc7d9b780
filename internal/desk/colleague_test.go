package desk_test

import (
	"bytes"
	"io"
	"mime/multipart"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// colleague fills in a workbook of questions.
type colleague struct {
	*testing.T
	*excelize.File
}

// askColleague downloads the workbook from the page "Ask a colleague".
func (b *tab) askColleague(t *testing.T) *colleague {
	t.Helper()
	answer, err := http.DefaultClient.Do(b.fill(say("colleague.ask.from"), "Privacy office").pressing(say("colleague.ask.button")))
	must(t, err)
	defer answer.Body.Close()
	f, err := excelize.OpenReader(answer.Body)
	must(t, err)
	t.Cleanup(func() { _ = f.Close() })
	return &colleague{t, f}
}

func (c *colleague) row(question string) int {
	c.Helper()
	rows, err := c.GetRows("Questions")
	must(c.T, err)
	i := slices.IndexFunc(rows, func(row []string) bool { return strings.HasSuffix(row[0], say(question)) && row[1] != "" })
	if i < 0 {
		c.Fatalf("the workbook does not ask %q", say(question))
	}
	return i + 1
}

// answers takes pairs of a question's message and a text for a column.
func (c *colleague) answers(column string, pairs ...string) *colleague {
	c.Helper()
	for pair := range slices.Chunk(pairs, 2) {
		must(c.T, c.SetCellStr("Questions", column+strconv.Itoa(c.row(pair[0])), pair[1]))
	}
	return c
}

func (c *colleague) saved() string {
	b, err := c.WriteToBuffer()
	must(c.T, err)
	return b.String()
}

// bringFiles chooses several files at once. It takes pairs of a name and a content.
func (o *workplace) bringFiles(pairs ...string) *tab {
	o.t.Helper()
	var body bytes.Buffer
	w := multipart.NewWriter(&body)
	for pair := range slices.Chunk(pairs, 2) {
		part, err := w.CreateFormFile("file", pair[0])
		must(o.t, err)
		_, _ = io.WriteString(part, pair[1])
	}
	must(o.t, w.Close())
	b := o.visit("bring")
	r := b.request(http.MethodPost, "", &body)
	r.Header.Set("Content-Type", w.FormDataContentType())
	r.Header.Set("Origin", "http://"+b.url.Host)
	return b.load(r)
}

func (o *workplace) draftSays(name string, want bool, texts ...string) {
	o.t.Helper()
	draft := string(read(o.t, filepath.Join(o.dir, name+".yaml")))
	for _, text := range texts {
		if strings.Contains(draft, text) != want {
			o.t.Fatalf("that the draft has %q is %t:\n%s", text, !want, draft)
		}
	}
}

func TestAColleagueAnswersInAWorkbook(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o, take := startDesk(t, false), say("colleague.take")
	c := o.visit("new/camera").fill(say("desk.q.name"), "Park").press(say("colleague.ask")).askColleague(t)
	c.answers("C", "desk.q.summary", "<b>They film the park.", "desk.q.purpose", "Safety and security", "desk.q.start", "some day",
		"desk.q.faces", say("desk.q.faces.visible"), "desk.q.kept", say("desk.q.kept.fixed"), "desk.q.kept.duration", "4 weeks",
		"desk.q.police", say("desk.q.police.judge"), "desk.q.police.law", "Their Act").answers("D", "desk.q.kept", "Ask the supplier.")
	must(t, c.SetRowVisible("Questions", c.row("desk.q.purpose"), false))
	o.visit("drafts/park/ask/access").choose(say("desk.q.police"), say("desk.q.police.written")).fill(say("desk.q.police.law"), "Our Act").press(say("desk.action.leave"))

	b := o.bringFiles("back.xlsx", c.saved()).shows("<b>They film the park.", "4 weeks", "some day", "Ask the supplier.", say("desk.q.can.nothing"),
		say("colleague.hidden"), say("colleague.open"), say("colleague.conflict.ours", "answer", "Our Act"))
	b.press(take).shows(say("desk.wrong.choose"))
	o.draftSays("park", false, "They film")
	b.choose(say("desk.q.police"), say("desk.q.police.judge")).choose(say("desk.q.police.law"), "Our Act").choose(say("desk.ask.hidden"), "No").
		press(take).shows(say("colleague.done"), "some day")
	o.draftSays("park", true, "They film the park.", "4 weeks", "court_order", "Our Act")
	o.draftSays("park", false, "Their Act", "safety_security")

	b = o.visit("drafts/park/workbook").press("back.xlsx").choose(say("desk.q.police.law"), "Our Act").choose(say("desk.ask.hidden"), "Yes")
	o.visit("drafts/park/ask/what").fill(say("desk.q.summary"), "Mine.").press(say("desk.action.leave"))
	b.press(take).shows(say("desk.error.changed")).choose(say("desk.q.summary"), "Mine.").choose(say("desk.ask.hidden"), "Yes").press(take)
	o.draftSays("park", true, "Mine.", "safety_security")

	second := o.visit("drafts/park/workbook").askColleague(t).answers("C", "desk.q.vendor", "Lens Ltd")
	must(t, second.SetRowVisible("Questions", second.row("desk.q.vendor"), false))
	o.bringFiles("first.xlsx", second.saved()).choose(say("desk.ask.hidden"), "Yes").press(take)
	o.bringFiles("second.xlsx", second.answers("C", "desk.q.vendor", "Optics Ltd").saved()).shows(say("colleague.hidden")).
		choose(say("desk.q.vendor"), "Optics Ltd").press(take)
	o.draftSays("park", true, "Optics Ltd")

	must(t, os.Rename(filepath.Join(o.dir, "park.yaml"), filepath.Join(o.dir, "park.yaml.discarded")))
	o.bringFiles("back.xlsx", c.saved()).shows(say("colleague.gone"), "4 weeks").press(say("colleague.restore")).press(say("colleague.remove"))
	if left, _ := filepath.Glob(filepath.Join(o.dir, ".cityproof-answers", "*")); left != nil {
		t.Errorf("the desk has kept %q", left)
	}
	o.bringFiles("a.csv", "name\na\n", "b.csv", "name\nb\n").shows(say("colleague.error.several"))
	o.bringFiles("back.csv", "Question,cityproof-questions-1 en park\n").shows(say("colleague.error.format", "file", "back.csv"))
}

func TestACellNamesOnlyADocumentThatCameWithIt(t *testing.T) {
	t.Parallel()
	o, take := startDesk(t, false), say("colleague.take")
	o.promise()
	write(t, o.dir, "minutes.txt", []byte("the officer's own"))
	c := o.visit("drafts/promise/check").press(say("colleague.ask")).askColleague(t)
	for _, name := range []string{"minutes.txt", "../../minutes.txt", filepath.Join(o.dir, "minutes.txt"), "workbook"} {
		o.bringFiles("back.xlsx", c.answers("C", "desk.q.evidence", name).saved()).shows(say("colleague.unsent")).press(take)
		o.draftSays("promise", false, "attachments")
	}
	back := c.answers("C", "desk.q.evidence", `C:\Files\Minutes; plan.pdf`).saved()
	o.bringFiles("minutes.txt", "theirs", "back.xlsx", back, "photo.png", "not named").shows("photo.png", say("colleague.unused")).
		attach("plan.pdf", "scan.pdf", "%PDF-1.4 the plan").press(take)
	o.bringFiles("back.xlsx", back, "minutes.txt", "theirs").shows(say("colleague.same"))
	o.draftSays("promise", true, "minutes-2.txt", "plan.pdf")
	o.draftSays("promise", false, "photo", "minutes.txt")
	if got := read(t, filepath.Join(o.dir, "minutes-2.txt")); string(got) != "theirs" {
		t.Errorf("the attachment is %q", got)
	}
	o.visit("drafts/promise/workbook").shows(say("colleague.ask.button"))
	o.visit("drafts/promise/check").sign()
}

func TestAnswersFollowTheirSystem(t *testing.T) {
	t.Parallel()
	const air, noise = "deployment: air\ntype: sensor_network\nname: Air\n", "deployment: noise\ntype: sensor_network\nname: Noise\n"
	o, take := startDesk(t, false), say("colleague.take")
	write(t, o.dir, "all.yaml", []byte(air+"---\n"+noise))
	c := o.visit("drafts/all/table").press(say("colleague.ask")).askColleague(t).answers("C", "desk.q.summary", "It measures.").answers("E", "desk.q.summary", "It listens.")
	write(t, o.dir, "all.yaml", []byte(air))
	write(t, o.dir, "all-part.yaml", []byte(noise))
	o.bringFiles("back.xlsx", c.saved()).shows(say("colleague.absent"), "It listens.").press(take).press("all-part").press(take)
	o.draftSays("all", true, "It measures.")
	o.draftSays("all-part", true, "It listens.")

	o.draftCameras()
	c = o.visit("drafts/station-square-cameras/workbook").askColleague(t)
	must(t, c.SetCellStr("Questions", "C"+strconv.Itoa(c.row("desk.q.vendor")), "Lens Ltd"))
	o.publishCameras()
	o.visit("change/dep/1")
	o.bringFiles("back.xlsx", c.saved()).shows(say("colleague.signed"), "Lens Ltd").press("Use the answers to change").press(take)
	o.draftSays("change-dep-1", true, "Lens Ltd")
}

func TestATypoCostsOnlyItsPartOfACell(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o, take := startDesk(t, false), say("colleague.take")
	c := o.visit("new/camera").fill(say("desk.q.name"), "Park").press(say("colleague.ask")).askColleague(t)
	back := c.answers("C", "desk.q.can", "Face recognition; Crowd countng, Traffic counting; magic", "desk.q.purpose", "Safty and security").saved()
	b := o.bringFiles("back.xlsx", back).shows(say("colleague.wrong.part", "text", "magic"),
		say("colleague.wrong.near", "text", "Crowd countng", "nearest", "Crowd counting"),
		say("colleague.wrong.near", "text", "Safty and security", "nearest", "Safety and security"))
	b.press("Take as the answer: Face recognition and Traffic counting")
	o.draftSays("park", false, "traffic_counting")
	b.press(take).shows(say("colleague.done"), say("colleague.same"))
	o.draftSays("park", true, "traffic_counting")
	o.draftSays("park", false, "crowd_counting", "safety_security")

	// A mend is an answer like any other, so it replaces the draft's only if the officer says so.
	b = o.bringFiles("back.xlsx", back).press("Take as the answer: Safety").press("Take as the answer: Face recognition, Crowd counting")
	b.choose(say("desk.q.can"), "Take your colleague").press(take)
	o.draftSays("park", true, "crowd_counting", "safety_security")
}
