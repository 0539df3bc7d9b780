package integration_test

import (
	"net/http"
	"os"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/api/client"
)

// pilotID is the folder of a pilot with one city, and of all that its readers have kept.
const pilotID = "xx-pilot"

// frozenDossiers holds the arguments for a dossier of each kind, by the name of its file.
var frozenDossiers = map[string]string{
	"absent.html":      city + " --absent FaceRecognition",
	"absent-word.html": "xx-secretariat --absent-word zeppelin", // The city has erased a text.
	"last-word.html":   city + "/use/1 --last-word",
	"commitments.html": city + " --commitments",
}

// housePilot returns a pilot that does not run yet, and the member that stands for its home folder.
func housePilot(t *testing.T, a *alliance, id string) (*member, *pilotServer) {
	m := &member{a: a, id: id}
	a.house(m)
	p := newPilot(t)
	m.dir, p.url, p.direct = p.home, m.url, m.url
	p.freeAddress = func() string {
		var other member
		a.house(&other)
		return other.http
	}
	return m, p
}

// playPilot publishes three notices. A static copy has only the first. The monitor has told the
// second, and could not deliver the third. A reader and a program have seen them all.
func playPilot(t *testing.T, a *alliance) (*member, frozenNode) {
	m, p := housePilot(t, a, pilotID)
	p.start()
	town := p.addCity(hostedID)
	p.must(0, cityproofNode, "invite", "nl-zee", "--dir", p.dir)
	reader := newClerk(t, a.programs, m.dir)
	reader.saves(p.root, "root.json")
	const watch = "cityproof watch --once --state monitor --command "
	p.publish(0, town, "apples")
	reader.must(0, "cityproof archive older --lang en")
	reader.must(0, watch+"true")
	p.publish(0, town, "pears")
	reader.must(0, watch+"true")
	p.publish(0, town, "plums")
	reader.must(3, watch+"false")
	reader.must(0, "cityproof dossier "+hostedID+"/not/1 --last-word --out dossier.html")
	copyAll(t, reader.home+"/.local", m.file("memory"))
	_, position := followPilot(t, m, nil)
	noError(t, os.WriteFile(m.file("position.json"), position, 0o600))
	served := recordNode(t, m, []string{m.http + "/" + hostedID + "/log"})
	p.stop()
	for _, unkept := range []string{"older/en", "monitor/cache"} {
		noError(t, os.RemoveAll(m.file(unkept)))
	}
	return m, served
}

// followPilot returns the subjects that api/client finds after a position, and the next position.
func followPilot(t *testing.T, m *member, from []byte) (subjects string, to []byte) {
	log, err := client.New(client.Options{Node: m.url + "/" + hostedID, City: hostedID, Pilot: read(t, m.file("pilot/secretariat/root.json"))})
	noError(t, err)
	defer log.Close()
	to, err = log.Follow(t.Context(), from, func(e client.Entry) error {
		subjects += e.Subject
		return nil
	})
	noError(t, err)
	return subjects, to
}

func pilotGoesOn(n *thawed) {
	const root = " --root ./pilot/secretariat/root.json"
	t := n.t
	contains(t, n.cityproof(0, "verify ./dossier.html ./nl-dorp/plums.receipt"+root), "not/1", "not/3")
	copyAll(t, n.file("memory"), n.a.file(".local"))
	contains(t, n.cityproof(0, "search apples --node ./older"+root), "nl-dorp", "no source has the saved head")

	node := n.pilotNode()
	for _, id := range []string{"xx-secretariat", hostedID, "nl-zee"} {
		node.must(0, cityproofNode, "fsck", "--deep", "--config", node.config(), "--city", id)
	}
	node.must(0, cityproofNode, "adopt", "--config", node.config(), "--yes-the-other-copy-is-destroyed")
	node.start()
	node.servesAll()
	until(t, "the invited city has its log", func() bool {
		_, code, _ := n.get(n.member, "/nl-zee/log/checkpoint")
		return code == http.StatusOK
	})
	noError(t, os.WriteFile(n.file("nl-dorp/figs.yaml"), []byte(notice("Report on figs.")), 0o600))
	n.cityproof(0, "publish ./nl-dorp/figs.yaml --key ./nl-dorp/officer.key --yes --final"+root)

	noError(t, os.WriteFile(n.file("tell"), []byte("#!/bin/sh\ncat >>\"$0.json\"\n"), 0o700))
	n.cityproof(0, "watch --once --state ./monitor --command ./tell"+root)
	told := string(read(t, n.file("tell.json")))
	if contains(t, told, "not/3", "not/4"); strings.Contains(told, "not/2") {
		t.Errorf("the monitor repeats what it had told:\n%s", told)
	}
	if got, _ := followPilot(t, n.member, read(t, n.file("position.json"))); got != "not/4" {
		t.Errorf("Follow() from the saved position gave %q, want not/4", got)
	}

	// The keys of that release are enough for a restore.
	noError(t, saveLogs(t, node.machine, node.config(), n.file("saved"), n.now))
	node.kill()
	node.must(0, "bash", "-ec", `cd "$0"; tar cf ../keys.tar secretariat node/registry/keys {node,cities/*}/{keys,*.yaml,*.json}; rm -r ./*; tar xf ../keys.tar`, node.dir)
	node.operate("restore", n.file("saved"), "--after-loss")
	node.start()
	n.awaitFinal(hostedID)
	contains(t, n.cityproof(0, "audit nl-dorp"+root), "restored")
	contains(t, n.cityproof(0, "search plums"+root), "not/3")
}
