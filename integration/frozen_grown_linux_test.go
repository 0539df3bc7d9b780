package integration_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/cityproof/cityproof/internal/node/pilot"
)

const (
	// grownID is the folder of a pilot that has become an alliance, with its partners' folders.
	grownID = "xx-grown"
	// followerID keeps a copy of the restored pilot, and is no partner.
	followerID = "nl-archive"
)

var partnerIDs = []string{"nl-library", "nl-newsroom", "nl-capital"}

// record returns what the follower serves of a pilot's logs.
func (f *follower) record(t *testing.T, of *member) frozenNode {
	asked := *of
	asked.url = f.url
	return recordNode(t, &asked, logsOfPilot(of))
}

// logsOfPilot asks a running pilot for the names of its logs, which a loss changes.
func logsOfPilot(m *member) (origins []string) {
	for _, path := range []string{"", "/registry", "/" + hostedID} {
		origins = append(origins, m.head(path+"/log/checkpoint").Origin)
	}
	return origins
}

// moveInto stops the follower, and puts its folder into a pilot's home as ID/node.
func (f *follower) moveInto(m *member) {
	f.stop()
	noError(f.t, os.Mkdir(m.file(f.id), 0o700))
	noError(f.t, os.Rename(f.dir, m.file(f.id+"/node")))
}

// followerNode returns the node of a thawed follower, which does not run yet.
func (n *thawed) followerNode(id string) *thawed {
	server := n.nodeIn(id)
	server.id = n.id + "/" + id
	server.url = n.want.Nodes[server.id].URL
	return server
}

// opensAlone starts a node as on a new machine, and has it serve all that the release served.
func (n *thawed) opensAlone() {
	n.t.Helper()
	n.operate("adopt", "--yes-the-other-copy-is-destroyed")
	n.launch()
	n.servesAll()
}

// followerGoesOn reads the copy while its pilot is off, and then has it follow the pilot again.
func followerGoesOn(n *thawed) {
	archive := n.followerNode(followerID)
	archive.opensAlone()
	awaitPage(n.t, archive.url+"/en/records/nl-dorp/not/1", "apples")
	awaitPage(n.t, archive.url+"/en/records/nl-dorp/not/100001", "plums")
	const notRecent = 3 // Only the pilot could confirm that there is nothing later.
	contains(n.t, n.cityproof(notRecent, "search --city nl-dorp --node "+archive.url+restoredRoot), "apples", "plums")

	n.pilotNode().opensAlone()
	n.awaitFinal(hostedID)
	noError(n.t, os.WriteFile(n.file("nl-dorp/figs.yaml"), []byte(notice("Report on figs.")), 0o600))
	n.cityproof(0, "publish ./nl-dorp/figs.yaml --key ./nl-dorp/officer.key --yes --final"+restoredRoot)
	awaitPage(n.t, archive.url+"/en/records?q=figs", "Report on figs")
}

// playGrown publishes one notice in a pilot, crosses with three partners, and publishes another.
func playGrown(t *testing.T, a *alliance, served map[string]frozenNode) *member {
	m, p := housePilot(t, a, grownID)
	p.start()
	town := p.addCity(hostedID)
	p.publish(0, town, "plums")
	copyAll(t, pilot.NewestRootFile(p.dir), m.file("pilot.json"))
	g := p.findPartners()
	g.draft(0)
	g.complete()
	p.publish(0, town, "pears")

	served[m.id] = recordNode(t, m, logsOfPilot(m), "/nl-dorp/log")
	for _, f := range g.partners {
		f.await("/en/records/nl-dorp/not/2", "pears")
		served[m.id+"/"+f.id] = f.record(t, m)
	}
	for _, f := range g.partners {
		f.moveInto(m)
		copyAll(t, filepath.Join(f.home, "root.key"), m.file(f.id+"/root.key"))
	}
	p.stop()
	return m
}

// grownGoesOn reads each node while it runs alone. Then all four witness one more notice.
func grownGoesOn(n *thawed) {
	const before, after = " --root ./pilot.json", " --root ./crossing.json"
	t := n.t
	contains(t, n.cityproof(0, "verify ./nl-dorp/plums.receipt"+before), "not/1")
	contains(t, n.cityproof(0, "verify ./nl-dorp/pears.receipt"+after), "not/2")
	n.cityproof(3, "verify ./nl-dorp/plums.receipt"+after)

	nodes := []*thawed{n.pilotNode()}
	for _, id := range partnerIDs {
		nodes = append(nodes, n.followerNode(id))
	}
	for _, node := range nodes {
		node.opensAlone()
		node.stop()
	}
	for _, node := range nodes {
		node.launch()
	}
	for _, node := range nodes {
		node.awaitReady()
	}
	n.awaitFinal(hostedID)
	noError(t, os.WriteFile(n.file("nl-dorp/figs.yaml"), []byte(notice("Report on figs.")), 0o600))
	n.cityproof(0, "publish ./nl-dorp/figs.yaml --key ./nl-dorp/officer.key --yes --final"+after)
	n.cityproof(0, "receipt renew ./nl-dorp/plums.receipt"+after)
	n.cityproof(0, "verify ./nl-dorp/plums.receipt ./nl-dorp/figs.receipt"+after)
	awaitPage(t, nodes[1].url+"/en/records/nl-dorp/not/3", "figs")
	contains(t, n.cityproof(0, "audit --json"+after), `"grown"`, "nl-capital")
}
