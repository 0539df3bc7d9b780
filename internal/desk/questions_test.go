package desk_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/net/html"

	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// closing collects a command's output, and ends a trial as soon as it is open.
type closing struct {
	*bytes.Buffer
	cancel context.CancelFunc
}

func (c closing) Write(b []byte) (int, error) {
	if bytes.Contains(b, []byte("Your trial is open")) {
		c.cancel()
	}
	return c.Buffer.Write(b)
}

// types runs a command in a terminal, and returns all that it has shown. answers has the reply to
// each question that holds some words, and the others get Enter.
func (o *workplace) types(answers map[string]string, args ...string) string {
	o.t.Helper()
	ctx, cancel := context.WithCancel(o.t.Context())
	defer cancel()
	out := closing{&bytes.Buffer{}, cancel}
	officer := &typist{shown: out.Buffer, answer: func(since string) string {
		for part, answer := range answers {
			if strings.Contains(since, part) {
				return answer
			}
		}
		return ""
	}}
	settings := map[string]string{"XDG_CONFIG_HOME": o.t.TempDir()}
	a := &app.App{In: officer, Terminal: true, Out: out, Err: out, Now: time.Now, Rand: rand.Reader, Getenv: func(name string) string { return settings[name] }}
	ran{cli.Main(ctx, a, args), out.String()}.exit(o.t, 0)
	return strings.Join(strings.Fields(out.String()), " ")
}

func TestTheThreeWaysInAskTheSameQuestions(t *testing.T) {
	testenv.Variant(t)
	o := startNamedDesk(t)
	t.Chdir(o.dir)
	t.Setenv("PATH", "") // No browser must open.
	for content, ids := range map[string][]string{
		"Xq,Latitude,Longitude\nMill bridge,52.31,4.81\nOld quay,52.32,4.82\n": {"desk.setting.rows", "ask.names.places", "desk.columns.case",
			"desk.q.name", "desk.q.purpose", "rows.ours", "rows.public", "rows.have", "rows.devices"},
		"Name,Description,Organisation\nGate,Counts.,Harbour Ltd\n": {"desk.ask.owners"},
		"Xq,Zq\nGate,Counts.\n": {"desk.setting.rows", "ask.names"},
	} {
		file, answers := write(t, t.TempDir(), "list.csv", []byte(content)), map[string]string{say("ask.names"): "1"}
		shown := map[string]string{"desk": o.upload("list.csv", content).text()}
		shown["try"] = o.types(answers, "try", file)
		o.empty()
		shown["import"] = o.types(answers, "import", "table", file)
		o.empty()
		for way, text := range shown {
			for _, id := range ids {
				if !strings.Contains(text, say(id)) && !strings.Contains(text, words.Typed(say(id))) {
					t.Errorf("%s does not ask %q of\n%s\nIt shows: %s", way, say(id), content, text)
				}
			}
		}
	}
}

const namedCameras = "Name,Latitude,Longitude\nMill bridge,52.31,4.81\nOld quay,52.32,4.82\n"

func TestAListWithoutAFlagKeepsItsNameAndPurpose(t *testing.T) {
	testenv.Variant(t)
	o := startNamedDesk(t)
	t.Chdir(o.dir)
	bring := func(content string) string {
		answers := map[string]string{"people call it": "River cameras", "What is it for": "They watch the water.", "Type y, n": "y", "Publish? [y/N]": "y", `without a "!"`: "all"}
		return o.types(answers, "import", "table", write(t, o.dir, "list.csv", []byte(content)), "--update", "--reason", "The review.", "--key", o.key, "--trust", o.Trust)
	}
	if shown := bring(namedCameras); !strings.Contains(shown, "--as river-cameras") {
		t.Errorf("she is not told the nickname: %s", shown)
	}
	o.empty()
	if shown := bring(namedCameras + "North gate,52.33,4.83\n"); strings.Contains(shown, "people call it") {
		t.Errorf("her successor is asked for the name of a published list: %s", shown)
	}
	o.ask("show", "dep/1", "--json").exit(t, 0, "River cameras", "They watch the water.", "North gate")
	if records := o.records(); strings.Contains(fmt.Sprint(records), "dep/2") {
		t.Errorf("the list is published twice: %v", records)
	}
}

func TestAPersonMakesNoListOfAScriptsSystems(t *testing.T) {
	testenv.Variant(t)
	o := startNamedDesk(t)
	t.Chdir(o.dir)
	args := []string{"import", "table", write(t, t.TempDir(), "list.csv", []byte(namedCameras)), "--update", "--key", o.key, "--trust", o.Trust}
	run(t, append(args, "--yes", "--mapping", o.allPublic(""))...).exit(t, 0, "add --as NICKNAME")
	o.empty()
	if shown := o.types(nil, args...); !strings.Contains(shown, "2 unchanged") {
		t.Errorf("the rows do not continue their systems: %s", shown)
	}
	o.empty()
	b := o.upload("list.csv", namedCameras)
	b.answerTheTable()
	b.shows(say("update.same"))
}

func TestAllRowsShowsEachPublicCellUncut(t *testing.T) {
	t.Parallel()
	long := strings.Repeat("It counts visitors. ", 30) + "Ask Mrs Oddleby."
	var rows strings.Builder
	rows.WriteString("Name,Description,Xq,Zq,Publish\nHushed,Hides.,a,b,no\n")
	for i := range 250 {
		fmt.Fprintf(&rows, "Gate %d.,%s,Shown %[1]d.,Drawer %[1]d.,yes\n", i, long)
	}
	b := startDesk(t, false).upload("list.csv", rows.String()).fill("Xq", "text").press(say("ask.all"))
	b.shows("Rows 1 to 200 of 250", "Gate 0.", "Shown 199.", long).lacks("Hushed", "Drawer", "Gate 200.")
	b.press(say("pages.list.next")).shows("Gate 200.", "Shown 249.").lacks("Gate 199.", say("pages.list.next"))
	b.press(say("ask.all.back")).chosen("Xq", "text", "Zq", "?")
}

func TestNextYearAsksOnlyAboutTheColumnThatGainedACell(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	const list = "Location,Latitude,Longitude,Xq,Zq\nMarket,52.31,4.81,Eastbound,\nQuay,52.32,4.82,Seaward,\n"
	o := startDesk(t, false)
	b := o.bringCameras(list).fill(say("desk.q.name"), "Town cameras", say("desk.q.purpose"), "They watch the streets.", "Xq", "text").makeDrafts()
	b.visit(o.home + "drafts/register/check").sign()

	b = o.upload("next.csv", edited(list, "Seaward,", "Landward,Ask Oddleby"))
	b.shows("published as “Town cameras”", "Ask Oddleby", "Quay").lacks(say("desk.q.name"), say("rows.ours"), say("desk.columns.case"))
	if menus := slices.DeleteFunc(elements(b.doc, "select"), func(n *html.Node) bool { return attr(n, "name") != "column" }); len(menus) != 1 {
		t.Errorf("the page has %d menus of columns, want one", len(menus))
	}
	b.press("Continue").because("It was turned.").sign()
	o.ask("show", "dep/1", "--json").exit(t, 0, "Town cameras", "They watch the streets.", "Landward", "Eastbound")
	o.hides("Oddleby")
}
