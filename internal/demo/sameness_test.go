package demo_test

import (
	"bufio"
	"context"
	"crypto/ed25519"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/net/html"

	"github.com/cityproof/cityproof/internal/audit/watch"
	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/demo"
	"github.com/cityproof/cityproof/internal/node"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/register/changes"
	"github.com/cityproof/cityproof/internal/register/words"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// TestAChangeIsToldAlikeEverywhere gives each log a lone node. The quick run takes one city.
func TestAChangeIsToldAlikeEverywhere(t *testing.T) {
	testenv.Variant(t)
	testenv.SkipInRace(t)
	cities := demo.StoryCities()
	for _, city := range testenv.Pick(cities[:1], cities) {
		t.Run(city, func(t *testing.T) {
			n := startLone(t, city, demo.StoryToday.AddDate(-1, 0, 0))
			byDate, err := demo.WriteStory(city, n.file("story"), demo.StoryToday)
			n.must(err)
			for _, date := range slices.Sorted(maps.Keys(byDate)) {
				midnight, err := time.Parse(time.DateOnly, date)
				n.must(err)
				n.clock.Store(midnight.Add(10 * time.Hour).Unix())
				if files := slices.DeleteFunc(byDate[date], demo.IsErasure); len(files) > 0 {
					n.run(slices.Concat([]string{"publish", "--key", n.file("key"), "--yes"}, files)...)
				}
			}
			n.compare()
			if city == cities[0] && n.effects[changes.Weakens] == 0 {
				t.Error("the story has no weakening")
			}
		})
	}
	t.Run("the Dutch register", func(t *testing.T) {
		testenv.Long(t)
		files := testenv.Shared(t, "nl-algoritmeregister")
		n := startLone(t, "nl-stadskrant", demo.StoryToday)
		n.must(os.WriteFile(n.file("cityproof.yaml"), []byte("city: nl-stadskrant\nlanguage: en\nnode: "+n.url+"\n"), 0o600))
		t.Chdir(n.dir)
		n.ask("observe", "add", "nl-algorithm-register", files, "--licence", "CC0-1.0", "--name", "Stadskrant", "--contact", "data@krant.example")
		n.run("observe", "run", "--since", "2026-05-13", "--key", n.file("key"), "--yes")
		n.ask("observe", "accept", "1") // The assessments that went from "Ja" to "Nee" are held.
		n.run("observe", "run", "--key", n.file("key"), "--yes")
		n.compare()
		if n.effects[changes.Weakens] == 0 || n.edits == 0 {
			t.Errorf("the files have the effects %v and %d edits, want a weakening and an edit", n.effects, n.edits)
		}
	})
}

// loneNode is a node in this process, with a watch that has followed it from its start.
type loneNode struct {
	dir   string
	t     *testing.T
	url   string
	trust string
	clock atomic.Int64

	watched sync.Map // the watch.Event of each "SUBJECT REVISION"
	effects map[changes.Effect]int
	edits   int
	// effectOf has the effect of each sentence, and lists the pages that list changes.
	effectOf map[string]changes.Effect
	lists    map[string]bool
}

func startLone(t *testing.T, city string, now time.Time) *loneNode {
	n := &loneNode{t: t, effects: map[changes.Effect]int{}, effectOf: map[string]changes.Effect{}}
	n.lists = map[string]bool{"/en/": true, "/en/changes": true}
	n.dir = t.TempDir()
	n.clock.Store(now.Unix())
	n.must(os.WriteFile(n.file("key"), towntest.KeyFile(towntest.Officer()), 0o600))
	made, err := admin.Init(admin.InitOptions{
		City: city, URL: "https://town.example", Dir: n.file("node"), HTTP: "127.0.0.1:0", GRPC: "127.0.0.1:0",
		Publishers: []ed25519.PublicKey{towntest.Officer().Public().(ed25519.PublicKey)},
	})
	n.must(err)
	n.trust = made.Trust
	n.url = towntest.Run(t, made.Config, func(c *config.Config, _ *node.Options) { n.must(c.SetClock(n.now)) })

	ctx, stop := context.WithCancel(t.Context())
	events, out := io.Pipe()
	var running sync.WaitGroup
	t.Cleanup(func() {
		stop()
		running.Wait()
	})
	running.Go(func() {
		const kinds = "state,changed,weakened" // Without the new records, an update of a table is told record by record.
		cli.Main(ctx, n.app(out), []string{"watch", "--json", "--every", "100ms", "--kind", kinds, "--node", n.url, "--trust", n.trust})
		out.Close()
	})
	lines := bufio.NewScanner(events)
	lines.Buffer(nil, 1<<20)
	running.Go(func() {
		for lines.Scan() {
			var e watch.Event
			if err := json.Unmarshal(lines.Bytes(), &e); err == nil {
				n.watched.Store(fmt.Sprint(e.Subject, " ", e.Revision), e)
			}
		}
	})
	if state := n.event("", 0); state.Kind != watch.State {
		t.Fatalf("the watch begins with %+v", state)
	}
	return n
}

func (n *loneNode) file(name string) string { return filepath.Join(n.dir, name) }

func (n *loneNode) now() time.Time { return time.Unix(n.clock.Load(), 0) }

func (n *loneNode) app(out io.Writer) *app.App {
	a := app.Process()
	a.In, a.Out, a.Err, a.Terminal = strings.NewReader(""), out, out, false
	a.Now, a.Columns = n.now, 10_000
	a.Getenv = func(name string) string {
		return map[string]string{"XDG_CACHE_HOME": n.file("cache"), "XDG_CONFIG_HOME": n.file("config")}[name]
	}
	return a
}

func (n *loneNode) must(err error) {
	n.t.Helper()
	if err != nil {
		n.t.Fatal(err)
	}
}

// ask runs a command and returns what it prints, without remarks.
func (n *loneNode) ask(args ...string) string {
	n.t.Helper()
	var out, remarks strings.Builder
	a := n.app(&out)
	a.Err = &remarks
	if code := cli.Main(n.t.Context(), a, args); code != 0 {
		n.t.Fatalf("cityproof %s: exit code %d\n%s%s", args, code, &out, &remarks)
	}
	return out.String()
}

// run is ask for a command that reads or writes the log.
func (n *loneNode) run(args ...string) string {
	n.t.Helper()
	return n.ask(append(args, "--node", n.url, "--trust", n.trust)...)
}

func (n *loneNode) await(what string, done func() bool) {
	n.t.Helper()
	for start := time.Now(); !done(); time.Sleep(20 * time.Millisecond) {
		if time.Since(start) > 2*time.Minute {
			n.t.Fatalf("waited in vain for %s", what)
		}
	}
}

func (n *loneNode) event(subject string, revision int) (e watch.Event) {
	n.t.Helper()
	n.await("the watch to tell "+subject, func() bool {
		stored, _ := n.watched.Load(fmt.Sprint(subject, " ", revision))
		e, _ = stored.(watch.Event)
		return stored != nil
	})
	return e
}

func (n *loneNode) get(path string) (body string, ok bool) {
	n.t.Helper()
	request, err := http.NewRequestWithContext(n.t.Context(), http.MethodGet, n.url+path, nil)
	n.must(err)
	response, err := http.DefaultClient.Do(request)
	n.must(err)
	defer response.Body.Close()
	b, err := io.ReadAll(response.Body)
	n.must(err)
	return string(b), response.StatusCode == http.StatusOK
}

func (n *loneNode) page(path string) *html.Node {
	n.t.Helper()
	var body string
	n.await(path, func() (ok bool) { // The node's index may be behind.
		body, ok = n.get(path)
		return ok
	})
	doc, err := html.Parse(strings.NewReader(body))
	n.must(err)
	return doc
}

// toldRevision is a revision in the output of changes --json, and of show --json.
type toldRevision struct {
	Record          string
	Revision, Index int
	Changes         []struct {
		Effect   changes.Effect
		Sentence string
		Edits    changes.Edits
	}
}

// compare takes each revision that cityproof changes lists, and looks for its changes elsewhere.
func (n *loneNode) compare() {
	var all struct{ Revisions []toldRevision }
	n.must(json.Unmarshal([]byte(n.run("changes", "--json", "--limit", "0")), &all))
	for _, listed := range all.Revisions {
		n.compareRevision(listed)
	}
	marked := 0
	for path := range n.lists {
		for item := range n.page(path).Descendants() {
			if item.Data != "li" {
				continue
			}
			effect, isChange := n.effectOf[textOf(find(item, "class", "title"))]
			if !isChange {
				continue
			}
			marked++
			if find(item, "class", "mark "+strings.ToLower(string(effect))) == nil {
				n.t.Errorf("%s does not mark %q as %s", path, textOf(item), effect)
			}
		}
	}
	if marked == 0 && len(all.Revisions) > 0 {
		n.t.Error("no list has the sentence of any change")
	}
	n.t.Logf("%d revisions, effects %v, %d edits, %d lines in %d lists", len(all.Revisions), n.effects, n.edits, marked, len(n.lists))
}

func (n *loneNode) compareRevision(listed toldRevision) {
	_, subject, _ := strings.Cut(listed.Record, "/")
	number := fmt.Sprint(listed.Revision)
	var shown toldRevision
	n.must(json.Unmarshal([]byte(n.run("show", subject, "--lang", "en", "--revision", number, "--json")), &shown))
	event := n.event(subject, listed.Revision)
	if len(shown.Changes) != len(listed.Changes) || len(event.Changes) != len(listed.Changes) {
		n.t.Fatalf("%s, revision %s: changes has %+v, show %+v, and watch %+v", listed.Record, number, listed.Changes, shown.Changes, event.Changes)
	}
	commands := map[string]string{
		"show": squeeze(n.run("show", subject, "--lang", "en", "--revision", number)),
		"diff": squeeze(n.run("diff", listed.Record, "--revision", number)),
	}
	pages := n.accounts(listed)
	for i, c := range shown.Changes {
		n.effects[c.Effect]++
		n.effectOf[squeeze(c.Sentence)] = c.Effect
		has := func(where, text, want string) {
			// A command may break a line between two marks, where the text has no space.
			if !strings.Contains(strings.ReplaceAll(text, " ", ""), strings.Join(strings.Fields(want), "")) {
				n.t.Errorf("%s, revision %s: %s lacks %q:\n%.1500s", listed.Record, number, where, want, text)
			}
		}
		has("changes", squeeze(fmt.Sprint(listed.Changes[i].Effect, " ", listed.Changes[i].Sentence)), string(c.Effect)+" "+c.Sentence)
		has("watch", string(event.Changes[i].Effect), string(c.Effect))
		if len(changes.Group(event.Changes)) == len(event.Changes) { // Otherwise one sentence tells several.
			has("watch", squeeze(event.Text), c.Sentence)
		}
		edit := ""
		if e := c.Edits.In(words.English()); e != nil {
			edit = e.Marked()
			n.edits++
		}
		for name, text := range commands {
			has(name, text, string(c.Effect)+" "+c.Sentence)
			has(name, text, edit)
		}
		for name, text := range pages {
			has(name, text, words.English().Text("change.effect."+string(c.Effect))+" · "+c.Sentence)
			has(name, text, edit)
		}
	}
}

// accounts returns what a revision's pages say of changes. Their proof lines must list both versions, for "Save the proof".
func (n *loneNode) accounts(r toldRevision) map[string]string {
	out := map[string]string{}
	for _, query := range []string{fmt.Sprint("?revision=", r.Revision), fmt.Sprint("/revisions?entry=", r.Index)} {
		path := "/en/records/" + r.Record + query
		doc := n.page(path)
		out[path] = textOf(find(doc, "id", "account"))
		for revision := max(1, r.Revision-1); revision <= r.Revision; revision++ {
			if !strings.Contains(attribute(find(doc, "id", "proof"), "data-entries"), fmt.Sprintf(`"revision":%d,`, revision)) {
				n.t.Errorf("the proof of %s lacks revision %d", path, revision)
			}
		}
		for link := range doc.Descendants() {
			if href := attribute(link, "href"); strings.HasPrefix(href, "/en/organisations/") {
				n.lists[href] = true
			}
		}
	}
	return out
}

func squeeze(text string) string { return strings.Join(strings.Fields(text), " ") }

func attribute(n *html.Node, name string) string {
	for i := 0; n != nil && i < len(n.Attr); i++ {
		if n.Attr[i].Key == name {
			return n.Attr[i].Val
		}
	}
	return ""
}

func find(in *html.Node, name, value string) *html.Node {
	for n := range in.Descendants() {
		if attribute(n, name) == value {
			return n
		}
	}
	return nil
}

// textOf returns the text of an element, with del and ins marked as in a terminal. n may be nil.
func textOf(n *html.Node) string {
	if n == nil {
		return ""
	}
	var b strings.Builder
	for d := range n.Descendants() {
		if d.Type != html.TextNode {
			continue
		}
		run := changes.Run{Text: d.Data}
		if op := changes.Op(d.Parent.Data); op == changes.Deleted || op == changes.Inserted {
			run.Op = op
		}
		b.WriteString((&changes.Edit{Runs: []changes.Run{run}}).Marked())
	}
	return squeeze(b.String())
}
