package desk_test

import (
	"crypto/rand"
	"io"
	"regexp"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/operate"
	"github.com/cityproof/cityproof/internal/demo"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// startPilot runs a pilot in a folder. await waits until it serves a path.
func startPilot(t testing.TB, dir string, flags ...string) (await func(path string)) {
	ports, release, err := demo.FreePorts(1)
	must(t, err)
	t.Cleanup(release)
	address, down := "http://"+ports[0], make(chan int, 1)
	a := &app.App{Out: io.Discard, Err: io.Discard, Now: time.Now, Rand: rand.Reader, Getenv: func(string) string { return "" }}
	go func() {
		down <- operate.Main(t.Context(), a, append([]string{"pilot", "--name", "Harbour towns", "--url", address, "--dir", dir, "--plain"}, flags...))
	}()
	t.Cleanup(func() { <-down })
	web, err := client.NewWeb(address, client.HTTPOptions{})
	must(t, err)
	return func(path string) {
		for deadline := time.Now().Add(time.Minute); ; time.Sleep(50 * time.Millisecond) {
			if _, err := web.Get(t.Context(), path, 1<<20); err == nil || time.Now().After(deadline) {
				must(t, err)
				return
			}
		}
	}
}

func TestACityJoinsAPilotFromDeskToDesk(t *testing.T) {
	t.Parallel()
	testenv.Long(t)
	dir := t.TempDir()
	await := startPilot(t, dir)
	await("log/final")
	home := openDesk(t, t.TempDir(), pilot.Workspace(dir), "--root", pilot.RootFile(dir), "--key", pilot.KeyFile(dir, "officer-1"))
	s := newTab(t).visit(home).shows(say("invite.text"))
	invite := func(id string) *tab {
		return s.visit(home+"admit").fill(say("invite.id"), id).press(say("invite.button"))
	}
	link := regexp.MustCompile(`http\S+/#\w{16}`)
	invite("xx-secretariat").shows(say("invite.refused.taken"))
	lost := link.FindString(invite("nl-dorp").text())
	await("nl-dorp/api/v1/log")
	invite("nl-dorp").shows(say("invite.refused.waiting")).tick(say("invite.replace")).press(say("invite.button"))

	b := newTab(t).visit(openDesk(t, t.TempDir(), t.TempDir()))
	b.fill(say("start.address"), lost).press("Continue").shows(say("hosted.invitation.replaced"), "cityproof-node invite nl-dorp")
	b.fill(say("start.address"), link.FindString(s.text())).press("Continue").shows(say("invite.host")).lacks(say("hosted.steps"))
	b.fill("What is your city called?", "Dorp", "Passphrase", passphrase, "Once more", passphrase).press("Ask to join")
	b.press(say("start.sheet.done")).shows("Dorp is a member", say("invite.compare")).lacks(say("desk.join.call"))
	b.tick(say("invite.compared")).press("Continue").shows("My desk").lacks(say("start.unaccepted"))
	await("nl-dorp/log/final")
}

func TestTheDeskInvitesATableOfTownsOnce(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	dir := t.TempDir()
	startPilot(t, dir)("log/final")
	home := openDesk(t, t.TempDir(), pilot.Workspace(dir), "--root", pilot.RootFile(dir), "--key", pilot.KeyFile(dir, "officer-1"))
	s := newTab(t).visit(home)
	bring := func(rows string) *tab {
		s.visit(home+"admit?towns=all").fill(say("invite.towns.country"), "nl")
		return s.attach(say("invite.towns.file"), "towns.csv", "name,mail\n"+rows).press(say("invite.towns.read"))
	}
	const rows = "Dorp,a@dorp.example\nDuin,a@duin.example\n"
	bring(rows+"Veen,nobody\n").shows(say("invite.towns.bad"), "row 4")
	s.visit(home+"admit").fill(say("invite.id"), "zz-dorp").press(say("invite.button")).shows(say("invite.refused.country"))
	bring("Frysl\xe2n,a@fryslan.example\n").shows(say("desk.ask.encoding"), "Fryslвn").press(say("invite.towns.read")).shows("Fryslân", "nl-fryslan")
	bring(rows).shows("nl-duin").press(say("invite.towns.button")).shows(say("invite.towns.save"))
	bring(rows).press(say("invite.towns.button")).lacks(say("invite.towns.save"))
	s.visit(home + "admit?towns=all").press(say("invite.towns.list")).shows(say("invite.state.invited") + " (2)")
}
