package integration_test

import (
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/answers/rulebook"
	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/operate"
)

const (
	// scoredID is the folder of a pilot whose secretariat has signed a scorecard of rule book 3.
	scoredID = "xx-scored"
	// lateID is its town that has only promised a policy. hostedID has adopted it.
	lateID = "nl-veen"

	scoredRoot  = " --root ./pilot/secretariat/root.json"
	asSecretary = " --dir ./pilot/secretariat --key ./pilot/secretariat/keys/officer-1.key --workspace ./pilot/secretariat/cityproof.yaml --yes --final" + scoredRoot
	// scoredDays is long enough for a new member to be ranked, and to be late with a policy.
	scoredDays = 130
)

// playScored asks two towns for a policy, and signs a scorecard some months later. Then it invites a table of towns.
func playScored(t *testing.T, a *alliance, served map[string]frozenNode) *member {
	m, p := housePilot(t, a, scoredID)
	p.start()
	drafts := map[string]string{hostedID: adoptedPolicy, lateID: "pledge: adopt_policy\ntarget: dig_once\nstate: planned\ndue: $soon\nconsequence: none\n"}
	for _, id := range []string{hostedID, lateID} {
		c := newClerk(t, a.programs, p.addCity(id).dir)
		c.saves(p.root, "root.json")
		c.write("minutes.txt", "Adopted.")
		c.write("policy.yaml", drafts[id])
		c.write("systems.csv", systemsTable)
		c.write("public.yaml", allPublic)
		c.must(0, "cityproof import table systems.csv --mapping public.yaml --update --yes --key officer.key")
		c.must(0, "cityproof publish policy.yaml --yes --final --key officer.key")
	}
	p.asSecretariat(0, "policies", "ask", "dig_once", "--by", daysAgo(-scoredDays+10))

	n := &thawed{t: t, member: m}
	stop := p.stop
	for _, day := range []int{1, scoredDays - 2, scoredDays} {
		stop = n.skipTo(day, stop)
	}
	n.cityproof(0, "scores publish --as-of "+n.scoredDay()+asSecretary)
	noError(t, os.WriteFile(m.file("scores.json"), n.scoresAsJSON(), 0o600))
	noError(t, os.WriteFile(m.file("towns.csv"), []byte("name,mail,language\nDuin,office@duin.example,nl\n"), 0o600))
	n.invite("--table", m.file("towns.csv"), "--out", m.file("invitations.csv"), "--country", "nl", "--yes")

	record := recordNode(t, m, nil, "/nl-dorp/log", "/nl-veen/log")
	stop()
	record.At = n.now().UTC().Truncate(time.Second)
	served[m.id] = record
	return m
}

// skipTo restarts the pilot so many days from now, and waits until a new anchor of each log is final.
func (n *thawed) skipTo(days int, stop func()) (stopAgain func()) {
	sizes := map[string]uint64{}
	for _, log := range []string{"/log", "/nl-dorp/log", "/nl-veen/log"} {
		sizes[log] = n.head(log + "/checkpoint").Size
	}
	stop()
	n.setClock(time.Now().AddDate(0, 0, days))
	server := n.pilotNode()
	server.start()
	for log, size := range sizes {
		until(n.t, log+" has a new anchor", func() bool { return n.head(log+"/final").Size > size })
	}
	return server.stop
}

// scoredDay is the day of the scorecard.
func (n *thawed) scoredDay() string {
	return rulebook.AddDays(n.now().UTC().Format(time.DateOnly), -2)
}

func (n *thawed) scoresAsJSON() []byte {
	var out strings.Builder
	a := n.app(&out)
	a.Err = n.t.Output()
	if code := cli.Main(n.t.Context(), a, []string{"scores", "--json", "--as-of", n.scoredDay(), "--root", n.file("pilot/secretariat/root.json")}); code != 0 {
		n.t.Fatalf("cityproof scores: exit code %d", code)
	}
	return []byte(out.String())
}

func (n *thawed) invite(args ...string) string {
	n.t.Helper()
	var out strings.Builder
	if code := operate.Main(n.t.Context(), n.app(&out), append([]string{"invite", "--dir", n.file("pilot")}, args...)); code != 0 {
		n.t.Fatalf("cityproof-node invite %s: exit code %d\n%s", args, code, &out)
	}
	return out.String()
}

// leavesOf returns the values of a JSON text by their paths.
func leavesOf(t *testing.T, text []byte) map[string][]any {
	var v any
	noError(t, json.Unmarshal(text, &v))
	leaves := map[string][]any{}
	eachLeaf("", v, func(path string, value any) {
		switch value.(type) {
		case string, float64, bool:
			leaves[path] = append(leaves[path], value)
		}
	})
	return leaves
}

// scorecardReproduces counts the signed day again, and signs the next.
func scorecardReproduces(n *thawed) {
	t := n.t
	n.pilotNode().opensAlone()
	for _, id := range []string{hostedID, lateID} {
		n.awaitFinal(id)
	}
	n.cityproof(0, "findings verify xx-secretariat/fin/1"+scoredRoot)
	contains(t, n.cityproof(0, "scores --as-of "+n.scoredDay()+scoredRoot), "has the same scorecard")
	today := leavesOf(t, n.scoresAsJSON())
	for path, want := range leavesOf(t, read(t, n.file("scores.json"))) {
		if !slices.Equal(today[path], want) {
			t.Errorf("scores --json has %v at %s, want %v", today[path], path, want)
		}
	}
	contains(t, unwrap(n.cityproof(0, "policies dig_once"+scoredRoot)), "nl-dorp Written com/1", "OVERDUE")
	contains(t, n.invite("--list"), "nl-duin")
	n.cityproof(0, "scores publish --as-of "+rulebook.AddDays(n.scoredDay(), 1)+asSecretary)
}
