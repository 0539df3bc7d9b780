package desk_test

import (
	"bytes"
	"crypto/rand"
	"encoding/base64"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/txtar"
	"golang.org/x/net/html"

	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/operate"
	"github.com/cityproof/cityproof/internal/demo"
	"github.com/cityproof/cityproof/internal/node"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// pilotMember is a member of a pilot, with its desk.
type pilotMember struct {
	dir, key, root, home string
	now                  func() time.Time
}

// startTownAndClerk runs a pilot with the town nl-dorp, and a desk for it and for the secretariat.
// It is noon there, on the day after the founding, because no node is checked on its first day.
func startTownAndClerk(t *testing.T) map[string]pilotMember {
	dir, office, clock := t.TempDir(), t.TempDir(), filepath.Join(t.TempDir(), "clock")
	noon := time.Now().UTC().Truncate(24 * time.Hour).Add(36 * time.Hour)
	must(t, app.SetClock(clock, time.Until(noon)))
	now, err := app.OpenClock(clock)
	must(t, err)
	ports, release, err := demo.FreePorts(1)
	must(t, err)
	t.Cleanup(release)
	address, made := "http://"+ports[0], filepath.Join(dir, "cities", ".new")
	await := func(path string) {
		eventually(t, path, func() bool {
			answer, err := http.Get(address + "/" + path)
			return err == nil && answer.Body.Close() == nil && answer.StatusCode == http.StatusOK
		})
	}

	var out bytes.Buffer
	a := &app.App{Out: &out, Err: &out, Now: now, Rand: rand.Reader, Getenv: func(string) string { return "" }}
	if operate.Main(t.Context(), a, []string{"pilot", "--name", "Harbour towns", "--url", address, "--dir", dir, "--plain", "--no-start"}) != 0 {
		t.Fatal(&out)
	}
	towntest.Run(t, pilot.ConfigFile(dir), func(cfg *config.Config, _ *node.Options) {
		cfg.Anchor.Interval = config.Duration(time.Second) // Its timer does not see the clock jump.
		must(t, cfg.SetClock(now))
	})
	await("log/final")
	_, err = admin.Init(admin.InitOptions{City: "nl-dorp", URL: address + "/nl-dorp", Dir: made, Join: address, HostedBy: "xx-secretariat"})
	must(t, err)
	must(t, os.Rename(made, filepath.Join(dir, "cities", "nl-dorp")))
	await("nl-dorp/log/checkpoint")

	town := pilotMember{dir: office, key: filepath.Join(t.TempDir(), "officer.key"), root: pilot.RootFile(dir), now: now}
	clerk := pilotMember{dir: pilot.Workspace(dir), key: pilot.KeyFile(dir, "officer-1"), root: town.root, now: now}
	request := filepath.Join(t.TempDir(), "request.json")
	runAt(t, now, "join-request", "--config", pilot.ConfigFile(dir), "--city", "nl-dorp", "--alliance", ports[0]+"/registry/log",
		"--name", "Dorp", "--plain", "--key", town.key, "--key", filepath.Join(t.TempDir(), "recovery.key"), "--out", request).exit(t, 0)
	runAt(t, now, "alliance", "admit", request, "--root", town.root, "--yes", "--key", pilot.KeyFile(dir, "secretariat-1"), "--key", pilot.KeyFile(dir, "secretariat-2")).exit(t, 0)
	await("nl-dorp/log/final")
	must(t, app.SetClock(clock, time.Until(noon.AddDate(0, 0, 1))))

	write(t, office, "cityproof.yaml", []byte("language: en\ncountry: NL\ncity: nl-dorp\nnode: "+address+"/nl-dorp\n"))
	town.home = runDeskAt(t, now, t.TempDir(), town.dir, "--root", town.root, "--key", town.key)
	clerk.home = runDeskAt(t, now, t.TempDir(), clerk.dir, "--root", clerk.root, "--key", clerk.key)
	return map[string]pilotMember{"town": town, "clerk": clerk}
}

func (m pilotMember) publish(t *testing.T, name, text string) ran {
	t.Helper()
	return runAt(t, m.now, "publish", write(t, m.dir, name, []byte(text)), "--workspace", filepath.Join(m.dir, "cityproof.yaml"), "--root", m.root, "--key", m.key, "--yes", "--final")
}

// listedDuty returns the button of a task whose title and text have some words, and its date.
func (b *tab) listedDuty(title, about string) (button *html.Node, when string) {
	for _, row := range elements(b.doc, "li") {
		if attr(row.Parent, "class") != "tasks" || !strings.Contains(textOf(elements(row, "h3")[0]), title) {
			continue
		}
		links, notes := elements(row, "a"), elements(row, "p")
		if about == "" || notes != nil && strings.Contains(textOf(notes[0]), about) {
			return links[len(links)-1], textOf(elements(row, "span")[0])
		}
		for _, alike := range elements(row, "li") {
			if strings.Contains(textOf(alike), about) {
				return elements(alike, "a")[0], textOf(elements(alike, "small")[0])
			}
		}
	}
	return nil, ""
}

var (
	relativeDay  = regexp.MustCompile(`\{[+-]\d+\}`)
	programsName = regexp.MustCompile(`\b(deployment|data_use|service|assessment|commitment|notice|finding)\.[a-z_]+|“[a-z]{3}/\d+”`)
)

// withDays writes the day that is N days ahead for {+N}.
func (m pilotMember) withDays(text string) string {
	return relativeDay.ReplaceAllStringFunc(text, func(match string) string {
		n, _ := strconv.Atoi(strings.Trim(match, "{}"))
		return m.now().UTC().AddDate(0, 0, n).Format(time.DateOnly)
	})
}

// follow takes the steps of one section of testdata/duties.txtar.
func (m pilotMember) follow(t *testing.T, steps string) {
	b, isSettled := newTab(t), func() bool { return true }
	for line := range strings.Lines(steps) {
		verb, rest, _ := strings.Cut(strings.TrimSpace(line), " ")
		what, value, _ := strings.Cut(rest, " = ")
		switch verb {
		case "", "#":
			continue
		case "duty", "past":
			var button *html.Node
			var when string
			b.awaitAt(m.home, func() bool { button, when = b.listedDuty(what, value); return button != nil })
			if isRule := strings.Contains(attr(button, "href"), "/rules/"); isRule != (verb == "past") {
				t.Fatalf("the button of %q leads to %s", what, attr(button, "href"))
			}
			if verb == "duty" {
				b.visit(attr(button, "href"))
				isSettled = func() bool {
					button, now := b.listedDuty(what, value)
					return !strings.Contains(b.text(), say("desk.home.unknown")) && (button == nil || now != when)
				}
			}
		case "visit":
			b.visit(m.home + rest)
		case "reload":
			b.awaitAt(b.url.String(), func() bool { return strings.Contains(b.text(), rest) })
		case "retry": // a button, until the next page says something
			b.awaitAt(b.url.String(), func() bool { return strings.Contains(b.press(what).text(), value) })
		case "press":
			b.press(rest)
		case "fill":
			b.fill(what, value)
		case "choose":
			b.choose(what, value)
		case "attach":
			b.attach(rest, "paper.txt", "The council has decided.")
		case "shows":
			b.shows(rest)
		case "lacks":
			b.lacks(rest)
		case "reason":
			b.fill("What is your reason?", "It was due.").press("Check what")
		case "sign":
			b.sign()
		default:
			t.Fatalf("%q is no step", line)
		}
		if name := programsName.FindString(b.text()); name != "" {
			t.Errorf("%s shows %s in place of words", b.url.Path, name)
		}
	}
	b.awaitAt(m.home, isSettled)
}

// awaitAt opens a page until it is as wanted. A record counts once the witness has signed it.
func (b *tab) awaitAt(address string, ok func() bool) {
	b.t.Helper()
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(200 * time.Millisecond) {
		if b.visit(address); ok() {
			return
		}
		if time.Now().After(deadline) {
			b.t.Fatalf("waited in vain at %s:\n%s", address, b.text())
		}
	}
}

func TestEveryDutysButtonLeadsToAFormThatDischargesIt(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	script, err := txtar.ParseFile("testdata/duties.txtar")
	must(t, err)
	members, covered := startTownAndClerk(t), strings.Fields(string(script.Comment))
	for _, f := range script.Files {
		who, name, _ := strings.Cut(f.Name, " ")
		if covered = append(covered, strings.Fields(name)...); strings.HasSuffix(name, ".yaml") {
			members[who].publish(t, name, members[who].withDays(string(f.Data))).exit(t, 0)
		} else {
			t.Run(name, func(t *testing.T) { members[who].follow(t, members[who].withDays(string(f.Data))) })
		}
	}
	for _, r := range rulebook.Third().Rules {
		if !slices.Contains(covered, r.ID) {
			t.Errorf("testdata/duties.txtar does not say what discharges %s", r.ID)
		}
	}
}

func TestAComplaintIsFollowedPastMidnightToItsAnswer(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	clock, dir := filepath.Join(t.TempDir(), "clock"), t.TempDir()
	midnight := time.Now().UTC().Truncate(24*time.Hour).AddDate(0, 0, 1)
	must(t, app.SetClock(clock, time.Until(midnight.Add(-time.Hour))))
	now, err := app.OpenClock(clock)
	must(t, err)
	town := towntest.Start(t, func(cfg *config.Config, _ *node.Options) { must(t, cfg.SetClock(now)) })
	key := write(t, t.TempDir(), "officer.key", towntest.KeyFile(towntest.Officer()))
	ask := func(args ...string) ran {
		return runAt(t, now, append(args, "--node", town.URL, "--trust", town.Trust)...)
	}
	write(t, dir, "cityproof.yaml", []byte("language: en\ncountry: NL\nnode: "+town.URL+"\n"))
	ask("publish", write(t, dir, "cameras.yaml", []byte(towntest.Cameras())), "--key", key, "--yes").exit(t, 0)
	officer, b := pilotMember{home: runDeskAt(t, now, t.TempDir(), dir, "--key", key, "--trust", town.Trust)}, newTab(t)
	record := town.URL + "/en/records/" + towntest.City + "/dep/1"

	resident := newTab(t).awaits(record, say("complaint.send")).shows(say("pages.as_of.change"))
	enter(elements(resident.doc, "textarea")[0], "It films my garden.")
	resident.press(say("complaint.send")).shows(say("complaint.ticket.title"))
	resident.lacks(say("pages.as_of.change"), say("pages.language")) // Either would load another page, and a ticket is shown only once.
	if base := elements(resident.doc, "base"); len(base) != 1 || attr(base[0], "target") != "_blank" {
		t.Error("the links of the ticket's page replace it")
	}
	_, saved, _ := strings.Cut(attr(resident.find(resident.doc, "a", say("complaint.ticket.save")), "href"), ",")
	content, err := base64.StdEncoding.DecodeString(saved)
	must(t, err)
	ticket := write(t, t.TempDir(), "my.ticket", content)
	b.visit(officer.home).shows("1 complaint waits").lacks(say("rule.O-13"))

	must(t, app.SetClock(clock, time.Until(midnight.Add(time.Hour))))
	newTab(t).awaits(record, "1 received, 0 answered, 0 late")
	officer.follow(t, `duty Answer complaints = Station Square cameras
		shows It films my garden.
		lacks no longer has it
		press Answer
		fill Your answer = We have turned the camera.
		press Check what
		sign`)
	newTab(t).awaits(record, "1 answered, 0 late").lacks("my garden")
	b.awaitAt(officer.home, func() bool { return !strings.Contains(b.text(), "complaint waits") })
	b.lacks(say("rule.O-13"))
	ask("complaint", "check", ticket).exit(t, 0, "not/1")

	// A complaint that the tray lacks can be answered all the same.
	b.visit(officer.home + "complaints?about=dep/1&received=2020-01-01").shows(say("settle.complaint.missing")).press("Answer").shows("Your answer")
}
