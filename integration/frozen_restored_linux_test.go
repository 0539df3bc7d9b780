package integration_test

import (
	"bytes"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli/operate"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/testkit/inbox"
)

// restoredID is the folder of a pilot that has gone on after a loss, with its backup and its gate.
const restoredID = "xx-restored"

const (
	restoredRoot = " --root ./pilot/secretariat/root.json"
	outboxFile   = "pilot/node/state/outbox.json"
	// deadMailServer is a port of the frozen host on which nothing listens.
	deadMailServer = frozenHost + ":17999"
)

// playRestored publishes three notices, and loses the second with the pilot's disk. Then a city
// joins at a served desk, and a reminder for it finds no mail server. A follower has seen it all.
func playRestored(t *testing.T, a *alliance, served map[string]frozenNode) *member {
	m, p := housePilot(t, a, restoredID)
	p.flags = append(p.flags, "--desks", frozenGate)
	p.start()
	town := p.addCity(hostedID)
	p.publish(0, town, "apples")
	p.must(0, cityproof, "dossier", hostedID+"/not/1", "--out", "dossier.html", "--root", p.root)
	p.backUp()
	library := p.follow(followerID)
	p.publish(0, town, "pears")
	library.await("/en/records/nl-dorp/not/2", "pears")
	p.loseDisk()
	p.must(0, cityproofNode, p.restoring("saved")...)
	noError(t, config.Edit(p.config, map[string]any{"alerts.mail.server": deadMailServer}))
	p.start()
	p.await("/nl-dorp/log/final", "")
	p.publish(0, town, "plums")
	p.must(0, cityproof, "receipt", "renew", "nl-dorp/apples.receipt", "dossier.html", "--root", p.root)

	playGate(t, p)
	now := time.Now().UTC()
	secretary := &place{t: t, dir: pilot.Workspace(p.dir)}
	request := fmt.Sprintf("notice: report_request\nrequested_year: %d\ndue_on: %s\ntext: Tell us.\n", now.Year(), now.AddDate(0, 0, 30).Format(time.DateOnly))
	p.must(0, cityproof, "publish", secretary.write("request.yaml", request), "--root", p.root, "--key", pilot.KeyFile(p.dir, "officer-1"), "--yes", "--final")
	until(t, "a reminder waits", func() bool {
		waiting, _ := os.ReadFile(m.file(outboxFile))
		return bytes.Contains(waiting, []byte("mail for "+servedID))
	})
	p.backUp()
	served[m.id] = recordNode(t, m, nil, "/nl-dorp/log", "/nl-zee/log")
	library.await("/en/records/nl-dorp/not/100001", "plums")
	library.await("/en/records/xx-secretariat/not/100001", "Tell us.")
	served[m.id+"/"+library.id] = library.record(t, m)
	library.moveInto(m)
	p.stop()
	return m
}

// pilotNode returns the node of a thawed pilot, which does not run yet.
func (n *thawed) pilotNode() *thawed { return n.nodeIn("pilot") }

func (n *thawed) nodeIn(folder string) *thawed {
	server := *n
	node := *n.member
	node.dir = n.file(folder)
	server.member = &node
	n.t.Cleanup(node.end)
	return &server
}

// operate runs cityproof-node on this node, by the thawed clock.
func (n *thawed) operate(args ...string) {
	n.t.Helper()
	var out bytes.Buffer
	if code := operate.Main(n.t.Context(), n.app(&out), append(args, "--config", n.config())); code != 0 {
		n.t.Fatalf("cityproof-node %s: exit code %d\n%s", args, code, &out)
	}
}

// awaitFinal waits for the head that readers ask for. After a start, /log/final has the stored head at
// once, while that one needs a round of the witnesses.
func (n *thawed) awaitFinal(id string) {
	n.t.Helper()
	until(n.t, "the log of "+id+" is final", func() bool {
		_, code, _ := n.get(n.member, "/"+client.FinalPath(n.head("/"+id+"/log/final").Origin))
		return code == http.StatusOK
	})
}

func restoredGoesOn(n *thawed) {
	t := n.t
	contains(t, n.cityproof(0, "verify ./dossier.html ./nl-dorp/apples.receipt ./nl-dorp/plums.receipt"+restoredRoot), "not/1", "not/100001")

	server := n.pilotNode()
	mail := inbox.Start(t)
	noError(t, config.Edit(server.config(), map[string]any{"alerts.mail.server": mail.Address}))
	_, waiting, _ := strings.Cut(string(read(t, n.file(outboxFile))), `"id":"`)
	messageID, _, found := strings.Cut(waiting, `"`)
	if !found {
		t.Fatal("no message waits in the frozen folder")
	}
	server.operate("adopt", "--yes-the-other-copy-is-destroyed")
	server.start()
	server.servesAll()
	mail.Next(t, "To: "+servedOfficer, messageID)

	n.awaitFinal(hostedID)
	contains(t, n.cityproof(0, "resend ./nl-dorp --key ./nl-dorp/officer.key --yes"+restoredRoot), "Published 1 record again")
	contains(t, n.cityproof(0, "audit nl-dorp"+restoredRoot), "restored")

	keys, err := filepath.Glob(n.file("desks/cities/nl-zee/homes/*/.config/cityproof/*.key"))
	if len(keys) != 1 {
		t.Fatalf("the gate keeps the keys %q, %v, want the officer's", keys, err)
	}
	noError(t, os.WriteFile(n.file("passphrase"), []byte(servedPassphrase), 0o600))
	const draft = "desks/cities/nl-zee/workspace/figs.yaml"
	noError(t, os.WriteFile(n.file(draft), []byte(notice("Report on figs.")), 0o600))
	n.cityproof(0, "publish ./"+draft+" --yes --final --passphrase-file ./passphrase --key "+keys[0]+restoredRoot)
	noError(t, saveLogs(t, server.machine, server.config(), n.file("saved"), n.now)) // It adds to the release's backup.
}

// backupRestores has only the release's backup and the safe copy of its keys.
func backupRestores(n *thawed) {
	server := n.pilotNode()
	noError(n.t, os.RemoveAll(server.dir))
	noError(n.t, os.Mkdir(server.dir, 0o700))
	server.must(0, "tar", "xf", n.file("keys.tar"), "-C", server.dir)
	server.operate("restore", n.file("saved"), "--after-loss")
	server.start()
	for _, id := range []string{hostedID, servedID} {
		n.awaitFinal(id)
	}
	contains(n.t, n.cityproof(0, "audit nl-dorp nl-zee"+restoredRoot), "restored")
	contains(n.t, n.cityproof(0, "search --city nl-dorp"+restoredRoot), "apples", "plums")
}
