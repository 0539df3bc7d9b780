package desk_test

import (
	"net/http"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

// twoOfficers is a city with cameras whose node wants two signatures.
type twoOfficers struct {
	*workplace
	secondKey, colleague string // the second officer's key and desk
}

func startSecondDesk(t *testing.T) *twoOfficers {
	t.Helper()
	c := &twoOfficers{workplace: startDesk(t, false, towntest.TwoSignatures(t))}
	c.secondKey = write(t, t.TempDir(), "officer-2.key", towntest.KeyFile(towntest.Colleague()))
	c.publishCameras() // A new record needs one signature.
	dir := t.TempDir()
	write(t, dir, "cityproof.yaml", read(t, filepath.Join(c.dir, "cityproof.yaml")))
	c.colleague = openDesk(t, t.TempDir(), dir, "--key", c.secondKey, "--trust", c.Trust)
	return c
}

func (c *twoOfficers) amend(days string) ran {
	file := write(c.t, c.dir, "keep-"+days+".yaml", []byte("amend: use/1\nreason: The police ask for it.\nset:\n  keeps[video]: "+days+" days\n"))
	return c.ask("publish", file, "--key", c.key, "--yes")
}

func (c *twoOfficers) firstWaiting() string {
	c.t.Helper()
	list := c.ask("approve", "--key", c.secondKey)
	list.exit(c.t, 0, "Batch ")
	return regexp.MustCompile(`Batch (\w+)`).FindStringSubmatch(list.out)[1]
}

func TestDesksGiveTwoSignatures(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c := startSecondDesk(t)
	first := c.visit("change/dep/1").press("How long").fill("For how long?", "30").press("Continue").
		fill("What is your reason?", "We keep more.").press("Check what").press("Sign and publish").shows(say("desk.held"))
	c.tab().shows(say("desk.held")).visit("waiting").shows(say("desk.waiting.stuck"))
	colleague := func(page string) *tab { return newTab(t).visit(c.colleague + page) }
	first.press("See whether").shows(say("desk.held.still"))
	colleague("").press("Changes that wait").press("Reject it")
	first.press("See whether").shows(say("desk.held.returned"))
	colleague("waiting").shows(say("desk.waiting.none"))

	first.press("Sign and publish").press("Take it back").shows(say("desk.held.returned"))
	colleague("waiting").shows(say("desk.waiting.none"))

	first.press("Sign and publish")
	colleague("waiting").shows("30 days instead of 7", "We keep more.").press("Sign and publish").shows(say("desk.waiting.done"), say("desk.waiting.none"))
	first.press("Take it back").shows(say("desk.done")) // too late
}

// Only the node knows that another change waits, so the page could not warn of it.
func TestDeskListsTheRulesThatTheNodeFoundBroken(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	c := startSecondDesk(t)
	c.amend("60").exit(t, 3)
	write(t, c.dir, "gone.yaml", []byte("withdraw: dep/1\nreason: Gone.\n"))
	b := c.visit("drafts/gone/check").press(say("desk.sign.button")).shows(say("desk.error.refused"))
	alert := b.find(b.doc, "li", "Another change waits").Parent.Parent
	if attr(alert, "role") != "alert" || b.status != http.StatusConflict {
		t.Errorf("status %d, and the rule is not in the alert:\n%s", b.status, b.text())
	}
	b.lacks("Will publish", "to fix before", c.dir) // The command prints these.
}
