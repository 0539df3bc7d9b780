package desk_test

import (
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// seenCameras is somebody else's list. The town holds it in its own log, which saves a second node.
const seenCameras = `member: nl-kanaalstad
kind: local_government
membership: full
names: Kanaalstad
region: europe
languages: [en]
contact: office@city.example
responsible_roles: [{scope: privacy, title: Privacy officer}]
---
deployment: walk
provenance: imported_by_others
source_id: walk
name: Cameras that volunteers saw
type: camera_system
status: in use
parties: [{role: accountable, name: Kanaalstad, member_id: nl-kanaalstad}]
sites:
  - {id: "w&1", label: "<b>Mill</b> & \"Lane\"", point: {latitude: 52.1195001, longitude: 4.6048}}
  - {point: {latitude: 52.13, longitude: 4.62}}
  - {id: w3, label: Lime Walk, point: {latitude: 52.14, longitude: 4.63}}
`

// awaitSightings returns the page of sightings once the node's index counts n open ones.
func (o *workplace) awaitSightings(n int) *tab {
	o.t.Helper()
	want := say("sighting.open", "n", n)
	for deadline := time.Now().Add(30 * time.Second); ; time.Sleep(20 * time.Millisecond) {
		if b := o.visit("undeclared"); strings.Contains(b.text(), want) || time.Now().After(deadline) {
			return b.shows(want)
		}
	}
}

func TestDeskAnswersSightings(t *testing.T) {
	t.Parallel()
	const mill = `<b>Mill</b> & "Lane"`
	o := startDesk(t, false)
	o.ask("publish", write(t, o.dir, "walk.yaml", []byte(seenCameras)), "--key", o.key, "--yes").exit(t, 0)
	marks := o.ask("findings", "--show", "all", "--json").out
	o.awaitSightings(3)

	o.tab().press(say("sighting.open", "n", 3)).press("Not ours: "+mill).
		fill("What should residents know?", "It is the club's.").press("Check what").shows("Not ours", "w&1").sign()
	o.ask("show", "not/1", "--json").exit(t, 0, "SIGHTING_GROUND_NOT_OURS", "521195001", "dep/1")
	o.awaitSightings(2).press("Removed: 52.13000, 4.62000").
		fill("What should residents know?", "It went in May.").press("Check what").sign()
	o.ask("show", "not/2", "--json").exit(t, 0, "SIGHTING_GROUND_REMOVED")
	if after := o.ask("findings", "--show", "all", "--json").out; verdicts(after) != verdicts(marks) || verdicts(marks) == "" {
		t.Errorf("the answers changed the marks from\n%s\nto\n%s", marks, after)
	}

	o.awaitSightings(1).press("Declare it: Lime Walk").fill("What do people call it?", "Lime camera").press("Save and leave")
	if draft := string(read(t, o.dir+"/lime-camera.yaml")); !strings.Contains(draft, "label: Lime Walk") || !strings.Contains(draft, "52.14") {
		t.Errorf("the draft lacks the place:\n%s", draft)
	}

	for _, seen := range []string{"", "{", `{"record":"x"}`, `{"record":"nl-a/dep/1","latitude":91}`} {
		if b := o.visit("new/sighting?seen=" + url.QueryEscape(seen)); b.status != http.StatusNotFound {
			t.Errorf("an answer to %q has the status %d", seen, b.status)
		}
	}
}

// verdicts returns the lines of findings --json that hold a rule or a verdict.
func verdicts(marks string) (out string) {
	for line := range strings.Lines(marks) {
		if strings.Contains(line, `"rule"`) || strings.Contains(line, `"verdict"`) {
			out += line
		}
	}
	return out
}

func TestDeskSaysNothingOfSightingsThatItCannotRead(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := startDesk(t, false)
	node, err := url.Parse(o.URL)
	must(t, err)
	listless := http.NewServeMux()
	listless.Handle("/", httputil.NewSingleHostReverseProxy(node))
	listless.Handle("/en/undeclared.json", http.NotFoundHandler())
	server := httptest.NewServer(listless)
	t.Cleanup(server.Close)
	dir := t.TempDir()
	write(t, dir, "cityproof.yaml", []byte("language: en\nnode: "+server.URL+"\n"))
	home := openDesk(t, t.TempDir(), dir, "--key", o.key, "--trust", o.Trust)

	b := newTab(t).visit(home).shows(say("desk.records.none"))
	if text := b.text(); strings.Contains(text, "seen") || strings.Contains(text, "sighting") {
		t.Errorf("the first page speaks of sightings: %s", text)
	}
	b.visit(home + "undeclared").shows(say("sighting.unknown"))
}
