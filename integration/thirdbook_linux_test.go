package integration_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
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
func quietCountry(t testing.TB, days, towns int) *country {
	c := &country{pilotServer: newPilot(t)}
	c.startEarlier(days)
	c.growQuietly(towns)
	return c
}

func (c *country) growQuietly(towns int) {
	c.grow(towns)
	noError(c.t, config.Edit(c.config, map[string]any{"alerts.mail.server": freePorts(c.t, 1)[0]}))
	c.flags = nil
}

// secondBookCountry is like quietCountry, for a pilot that an earlier release has founded with book 2.
func secondBookCountry(t *testing.T, days, towns int) *country {
	c := &country{pilotServer: newPilot(t)}
	c.setClockBack(days)
	c.must(0, cityproofNode, "pilot", "--name", "Harbour towns", "--url", c.url, "--dir", c.dir, "--plain", "--no-start")

	var holders []*signingkey.Key
	for _, name := range []string{"root-1", "root-2"} {
		key, err := signingkey.ReadFile(pilot.KeyFile(c.dir, name), nil)
		noError(t, err)
		holders = append(holders, key)
	}
	rules, err := rulebook.Second().Terms(daysAgo(days))
	noError(t, err)
	signed := withRules(t, c.root, rules, holders...)
	for _, file := range []string{c.root, filepath.Join(pilot.Workspace(c.dir), "root.json")} {
		noError(t, os.WriteFile(file, signed, 0o600))
	}

	c.start()
	c.growQuietly(towns)
	return c
}

func TestPilotAdoptsTheThirdBookAndAsksForAPolicy(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	c := secondBookCountry(t, 140, 3)
	read := func(args ...string) string { return unwrap(c.must(0, cityproof, append(args, "--root", c.root)...)) }
	ask := []string{"policies", "ask", "dig_once", "--by", daysAgo(5)}
	contains(t, c.asSecretariat(1, ask...), "next-root --book 3")
	read("watch", "--once", "--state", "state")
	contains(t, read("alliance", "next-root", "--book", "3", "--from", daysAgo(45), "--out", "next.json"), "it is book 3")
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

	erased := officer.must(0, cityproof, "erase", "com/1", "--ground", "personal_data", "--authority", "The town", "--reason", "It names a person.", "--final", "--yes")
	contains(t, erased, "no longer count as met")
	c.await("/en/scores?as_of="+daysAgo(2), "This table is a recount")
	c.await("/en/scores?as_of="+daysAgo(2), ">37%<")
}
