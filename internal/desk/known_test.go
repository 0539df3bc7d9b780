package desk_test

import (
	"context"
	"encoding/json"
	"net/http"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/cityproof/cityproof/internal/desk"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

func (o *workplace) desk() *desk.Desk {
	d, _ := desks.Load(o.home)
	return d.(*desk.Desk)
}

// requestsOf counts what the node is asked while f runs.
func (o *workplace) requestsOf(f func()) int32 {
	var n atomic.Int32
	o.asked.Store(new(func() { n.Add(1) }))
	defer o.asked.Store(nil)
	f()
	return n.Load()
}

func TestSecondClickAsksLittleAndMissesNothing(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := erasureTown(t, towntest.Cameras())
	o.tab()
	for _, page := range []string{"", "change/dep/1", "records"} {
		if n := o.requestsOf(func() { o.visit(page).lacks(say("desk.offline")) }); n == 0 || n > 5 {
			t.Errorf("the page /%s makes %d requests, want 1 to 5", page, n)
		}
	}

	const renamed = "amend: dep/1\nreason: Wrong.\nset:\n  name: Heron watch\n"
	o.ask("publish", write(t, o.dir, "a.yaml", []byte(renamed)), "--key", o.key, "--yes").exit(t, 0)
	o.tab().shows("Heron watch")
	o.cut.Store(true)
	o.tab().shows(say("desk.offline"), "Heron watch")
	o.cut.Store(false)
	o.tab().lacks(say("desk.offline"))
}

func TestErasedTextLeavesTheDesksMemory(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	const name = "Thistlewick"
	byCommand := func(o *workplace) {
		o.erasureByCommand("dep/1", "--all-revisions", "--keep-without", name).exit(o.t, 0)
	}
	for how, erase := range map[string]func(*workplace){
		"at the next page": func(o *workplace) { byCommand(o); o.visit("records") },
		"while it rests":   func(o *workplace) { byCommand(o); o.desk().Look(o.t.Context()) },
	} {
		t.Run(how, func(t *testing.T) {
			t.Parallel()
			o := erasureTown(t, strings.Replace(erasureCameras("At "+name), "Station", name, 1), erasureRecount)
			o.tab()
			o.visit("change/dep/1")
			o.upload("register.csv", ownRegister).fill("What kind of system", "camera").makeDrafts()
			if !o.desk().Holds(name) {
				t.Fatal("the desk has not read the text")
			}

			if erase(o); o.desk().Holds(name) {
				t.Error("the desk still has the text")
			}
		})
	}
}

// The desk remembers the names of the records that findings are about, apart from the city's records.
func TestErasedNameOfAFindingsRecordLeavesTheDesksMemory(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	const name = "Thistlewick"
	sum := strings.Repeat("a", 64)
	finding := "finding: obligation\nrule_id: O-10\nabout: {city: " + towntest.City + ", subject: dep/1}\nas_of: 2026-03-02\ndue_on: 2026-01-01\nverdict: overdue\n" +
		"note: It is overdue.\ntree_size: 1\nruleset_sha256: " + sum + "\ntree_root: " + sum + "\n"
	o := erasureTown(t, strings.Replace(towntest.Cameras(), "Station", name, 1), finding)
	o.visit("findings").shows(name)

	o.erasureByCommand("dep/1", "--all-revisions", "--keep-without", name).exit(t, 0)
	o.desk().Look(t.Context())
	if o.desk().Holds(name) {
		t.Error("the desk still has the record's name")
	}
	o.visit("findings").lacks(name)
}

func TestSigningShowsItsProgressAndOutlivesItsPage(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	signing := o.promise().pressing(say("desk.sign.button"))
	progress := func() (step struct{ Text string }) {
		if status, _, content := newTab(t).get(o.home+"progress", ""); status == http.StatusOK {
			must(t, json.Unmarshal(content, &step))
		}
		return step
	}

	// The node hangs once the desk begins to send.
	sent := say("desk.work.sent", "done", "0", "total", "1")
	hangs, goesOn := make(chan struct{}), make(chan struct{})
	hang := sync.OnceFunc(func() { close(hangs); <-goesOn })
	o.asked.Store(new(func() {
		if progress().Text == sent {
			hang()
		}
	}))
	ctx, closePage := context.WithCancel(t.Context())
	closed := make(chan error)
	go func() {
		answer, err := http.DefaultClient.Do(signing.WithContext(ctx))
		if err == nil {
			answer.Body.Close()
		}
		closed <- err
	}()
	select {
	case <-hangs:
	case err := <-closed:
		t.Fatal("the signing has ended without telling of it:", err)
	}

	// The bundler shortens some names of properties, and the script would then miss that key.
	var keys map[string]any
	_, _, step := newTab(t).get(o.home+"progress", "")
	must(t, json.Unmarshal(step, &keys))
	_, _, script := newTab(t).get(o.home+"static/once.js", "")
	for key := range keys {
		if !regexp.MustCompile(`\.` + key + `\b`).Match(script) {
			t.Errorf("once.js does not read %q", key)
		}
	}

	closePage()
	if err := <-closed; err == nil {
		t.Fatal("the signing has answered a page that was closed")
	}
	if b := o.tab().shows(say("desk.work.title"), sent, say("desk.work.goes_on")); b.status != http.StatusAccepted {
		t.Errorf("a page that waits for the signing has status %d", b.status)
	}
	_, header, _ := newTab(t).get(o.home+"bring", "")
	result := strings.TrimPrefix(header.Get("Refresh"), "1; url=")
	close(goesOn)
	b := o.visit("bring")
	for b.visit(result); b.status == http.StatusAccepted; { // as a browser would, for its Refresh
		b.visit(result)
	}
	b.shows(say("desk.done"))
	o.visit("records").shows("We publish every camera.")
	o.visit("drafts/unsigned/done?awaited=1").shows("Declare something new")
	if step := progress(); step.Text != "" {
		t.Errorf("the signing is over, and the desk says %q", step.Text)
	}
}
