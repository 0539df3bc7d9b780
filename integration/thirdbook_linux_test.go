package integration_test

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// skipTo dates all records, and goes on some days before today.
func (c *country) skipTo(days int) {
	c.restart()
	c.stop()
	c.startEarlier(days)
	c.restart()
}

// quietCountry starts a pilot some days ago, whose reminders reach no mail server.
func quietCountry(t testing.TB, days, towns int, flags ...string) *country {
	c := &country{pilotServer: newPilot(t)}
	c.flags = append(c.flags, flags...)
	c.startEarlier(days)
	c.grow(towns)
	noError(t, config.Edit(c.config, map[string]any{"alerts.mail.server": freePorts(t, 1)[0]}))
	c.flags = nil
	return c
}

func TestPilotAdoptsTheThirdBookAndAsksForAPolicy(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	c, old := quietCountry(t, 140, 3, "--book", "2"), filepath.Join(buildRelease(t, "da2ef304"), "cityproof")
	read := func(args ...string) string { return unwrap(c.must(0, cityproof, append(args, "--root", c.root)...)) }
	ask := []string{"policies", "ask", "dig_once", "--by", daysAgo(5)}
	contains(t, c.asSecretariat(1, ask...), "next-root --book 3")
	read("watch", "--once", "--state", "state")
	contains(t, read("alliance", "next-root", "--book", "3", "--from", daysAgo(45), "--out", "next.json"), "Programs of 0.5.0")
	read("alliance", "sign", "next.json", "--yes", "--key", pilot.KeyFile(c.dir, "root-1"), "--key", pilot.KeyFile(c.dir, "root-2"))
	read("alliance", "submit", "next.json")
	const changed = "A promise counts as a missing policy."
	c.await("/en/rules", changed)
	contains(t, read("rules"), changed)
	contains(t, read("watch", "--once", "--state", "state"), changed)

	c.skipTo(46)
	c.skipTo(44)
	c.asSecretariat(0, "scores", "publish", "--as-of", daysAgo(46))
	c.asSecretariat(0, ask...)
	contains(t, c.asSecretariat(1, ask...), "asks for that policy already")
	officer := &place{t: t, dir: filepath.Join(c.home, "nl-town-1")}
	officer.write("minutes.txt", "Adopted.")
	c.run("nl-town-1", "publish", officer.write("policy.yaml", "pledge: adopt_policy\ntarget: dig_once\nstate: done\nattachments: minutes.txt\nconsequence: none\n"), "--yes", "--final")

	c.skipTo(2)
	c.skipTo(0)
	contains(t, read("policies", "dig_once"), "nl-town-1 Written com/1", "nl-town-2 Not mentioned "+daysAgo(5)+" OVERDUE")
	late := &place{t: t, dir: filepath.Join(c.home, "nl-town-2")}
	awaitPage(t, openDesk(late, late.dir, "--root", c.root)+"/", "A promise is not enough.")
	contains(t, read("findings", "tell", "--all", "letters", "--rule", "O-34"), "Wrote 2 letters")
	contains(t, c.asSecretariat(0, "scores", "publish", "--as-of", daysAgo(2)), "Duties of membership", "1 nl-town-1", "2 (2) nl-town-2")
	contains(t, read("scores", "--as-of", daysAgo(46)), "Overall", "has the same scorecard")

	reader := laptop(t)
	reader.must(0, old, "findings", "verify", "xx-secretariat/fin/1", "--root", c.root)
	reader.must(0, old, "audit", "--root", c.root)
	for _, question := range []string{"findings verify xx-secretariat/fin/2", "scores --as-of " + daysAgo(2)} {
		contains(t, reader.must(3, old, append(strings.Fields(question), "--root", c.root)...), "overall.sql")
	}
	officer.must(0, old, "publish", officer.write("news.yaml", notice("News.")), "--yes", "--final")
	officer.must(0, old, "verify", "news.receipt")

	officer.must(0, cityproof, "erase", "com/1", "--ground", "personal_data", "--authority", "The town", "--reason", "It names a person.", "--final", "--yes")
	c.await("/en/scores?as_of="+daysAgo(2), "This table is a recount")
	c.await("/en/scores?as_of="+daysAgo(2), ">37%<")
}

// Every witness and mirror runs the last release that does not know book 3.
func TestReleasedNodesWitnessAndMirrorUnderTheThirdBook(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	a, old := onThisMachine(t, quick), buildRelease(t, "da2ef304")
	a.founding = []string{"--book", "3"}
	a.found(3)
	a.programs = old
	a.begin()
	var receipts []string
	for _, m := range a.all {
		receipts = append(receipts, m.declare(0, patience))
	}
	a.awaitEverywhere(a.sizes())
	for _, a.programs = range []string{old, ""} {
		a.verify(0, receipts...)
		a.audit(a.all...)
	}
}
