package desk_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/prototext"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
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

const asker = "xx-office"

// roundWorld is an alliance in memory, as a desk reaches it whose own node is away.
type roundWorld struct {
	*alliancetest.Internet
	t       *testing.T
	index   *index.Index
	dir     string
	gaps    []error
	away    error  // of each reading
	doubted string // the city whose log is proved to have forked
}

func newRoundWorld(t *testing.T) *roundWorld {
	w := &roundWorld{Internet: alliancetest.NewInternet(t), t: t, dir: t.TempDir()}
	w.Admit(alliancetest.NewCity(t, asker).Edit(func(m *registryv1.Member) { m.Kind = registryv1.MemberKind_MEMBER_KIND_SECRETARIAT.Enum() }))
	w.index = index.Open(t.TempDir(), index.Options{Now: w.now})
	t.Cleanup(func() { _ = w.index.Close() })
	w.say("xx-secretariat", "mem/1", `member {id: "xx-secretariat" kind: MEMBER_KIND_OBSERVER}`)
	w.say("kr-busan", "mem/1", `member {id: "kr-busan" languages: "tlh" languages: "ko-KR" contact: "desk@busan.example" region: "Asia"}`)
	w.endDay()
	return w
}

func (w *roundWorld) now() time.Time { return w.Now }

func (w *roundWorld) Judge(_ context.Context, _ string, f func(*finding.Register) error) error {
	if w.away != nil {
		return w.away
	}
	return f(&finding.Register{Index: w.index, Judge: rulebook.New(w.index, rulebook.Options{}), Logs: &local.Logs{Gaps: w.gaps}, Now: w.now})
}

func (w *roundWorld) say(city, subject, text string) {
	body := &declarationv1.Body{}
	must(w.t, prototext.Unmarshal([]byte(`language: "en" `+text), body))
	body.Nonce = fmt.Appendf(nil, "%16d", len(w.Logs[city].Entries))
	w.Logs[city].State(subject, declaration.Publish, body, "officer-1")
}

func (w *roundWorld) endDay() {
	w.Beat(time.Minute)
	var logs []index.Log
	for id, log := range w.Logs {
		head, err := log.Checkpoint(w.t.Context())
		must(w.t, err)
		logs = append(logs, index.Log{City: id, Roster: w.Roster, Source: log, Checkpoint: head, InDoubt: id == w.doubted})
	}
	must(w.t, w.index.Update(w.t.Context(), logs))
	w.Now = w.Now.AddDate(0, 0, 1)
}

// deskOf starts a member's desk, and returns its address.
func (w *roundWorld) deskOf(member string) string {
	server := httptest.NewUnstartedServer(nil)
	workspace := shorthand.Workspace{City: member, Language: "en", Country: "CA", Node: "https://office.example"}
	d := desk.New(desk.Options{Host: server.Listener.Addr().String(), Folder: w.dir, Workspace: workspace, Access: officerWithoutNode(w.t), Now: w.now})
	d.JudgeBy(w.Judge)
	server.Config.Handler = d
	server.Start()
	w.t.Cleanup(server.Close)
	return d.URL()
}

func TestSecretariatAsksForReports(t *testing.T) {
	t.Parallel()
	w := newRoundWorld(t)
	newTab(t).visit(w.deskOf("kr-busan") + "round").lacks("Ask all members")
	home := w.deskOf(asker)
	b := newTab(t).visit(home + "round").shows("Ask all members for their report on 2026")
	for typed, want := range map[string]string{
		"":                 say("desk.wrong.date"),
		"30 February 2027": say("desk.wrong.date"),
		"3/4/2027":         "Do you mean",
		"25 November 2026": say("round.ask.past"),
		"2072":             say("desk.wrong.far"),
	} {
		b.fill("By when", typed).press("Check what").shows(want)
	}
	b.fill("By when", "March 2027", "What do you want", " ").press("Check what").shows(say("desk.wrong.missing"), "31 March 2027")
	newTab(t).visit(home + "round?year=2026&date:due=1+May+2027").shows("1 May 2027")
	if got := newTab(t).visit(home + "round?year=2027").status; got != http.StatusNotFound {
		t.Errorf("a year that has not begun gives the status %d", got)
	}
	b.fill("What do you want", "Tell us: #1 of all.").press("Check what")

	const name = "request-for-reports-2026"
	drafted := string(read(t, filepath.Join(w.dir, name+".yaml")))
	o := startDesk(t, false) // A real node takes the draft. Its clock is the machine's.
	write(t, o.dir, name+".yaml", []byte(drafted))
	o.visit("drafts/"+name+"/check").shows("Tell us: #1 of all.", "31 March 2027").sign()
	o.visit("round?year=2026").shows(say("round.ask.change"))
}

func TestSecretariatRemindsTheSilentAndPrintsTheYear(t *testing.T) {
	t.Parallel()
	w := newRoundWorld(t)
	const text = `text {texts {lang: "en" value: "We mended the quay."}}`
	w.say(asker, "not/1", `notice {type: NOTICE_TYPE_REPORT_REQUEST requested_year: 2026 due_on: "2027-01-31" `+text+`}`)
	w.endDay()
	w.Now = w.Now.AddDate(0, 3, 0)
	for _, city := range []string{"jp-minato", "nl-kanaalstad"} {
		w.say(city, "not/1", `notice {type: NOTICE_TYPE_REPORT report {year: 2026} `+text+`}`)
	}
	w.endDay()
	home := w.deskOf(asker)
	b := newTab(t).visit(home + "round").shows("2 of 3 received")
	b.press("Write a reminder").shows("A reminder to City of busan", "desk@busan.example", "담당자님께", "https://office.example/ko/reports?year=2026", "Dear colleagues")
	b.press("I sent it today").shows("You sent a reminder on 27 February 2027.")
	if told, err := finding.ToldOn(w.dir, "kr-busan"); err != nil || len(told) > 0 {
		t.Errorf("a reminder counts as the letter before a finding: %v, %v", told, err)
	}
	newTab(t).visit(home + "round/remind/2026/jp-minato").lacks("A reminder to")

	b.press("Open it to print").shows("What members did", "“We mended the quay.”", "Reports received, by region")
	if file := b.press("Save it as a file").text(); !strings.Contains(file, "We mended the quay.") {
		t.Errorf("the file lacks the members' words: %s", file)
	}
	newTab(t).visit(home+"round/report/2026").press("members.csv").shows("log_root", "We mended the quay.")
	newTab(t).visit(home + "round/report/2025").shows("had no members")

	w.gaps = []error{&index.LogError{City: "kr-busan", Err: errors.New("cut off")}}
	newTab(t).visit(home+"round").shows("2 of 2 received", say("round.state.unknown")).lacks(say("round.remind"))
	newTab(t).visit(home+"round/report/2026").shows(say("round.paper.gaps")).lacks("What members did").
		press(say("round.paper.partial")).shows("What members did", "Nothing is known about what City of busan owes").lacks(say("round.state.overdue")).
		press("Save it as a file").shows("Nothing is known about what City of busan owes")
}

func TestSecretariatHasADraftOnTheFirstDayOfAllianceAndYear(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w := newRoundWorld(t)
	home := w.deskOf(asker)
	w.Now = w.Now.AddDate(0, 0, -1)
	newTab(t).visit(home+"round").shows("Ask all members").press("Open it to print").shows("Draft: ", "What members did")
	w.Now = time.Date(2027, 1, 1, 9, 0, 0, 0, time.UTC)
	newTab(t).visit(home+"round/report/2027").shows("Draft: ", "up to 1 January 2027")
	newTab(t).visit(home + "round/report/2026").shows("up to 31 December 2026").lacks("Draft: ")
}
