package integration_test

import (
	"os"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/ticket"
)

func TestListOfComplaintsIsMirroredAuditedAndRecovered(t *testing.T) {
	inMemory(t, testListOfComplaintsIsMirroredAuditedAndRecovered)
}

func testListOfComplaintsIsMirroredAuditedAndRecovered(t *testing.T) {
	a := onThisMachine(t, noAnchors) // An anchor that is lost before it is final would later prove two histories.
	a.found(4)
	a.begin()
	m, other, file := a.all[1], a.all[2], a.file("my.ticket")
	old := m.declare(0, patience)
	a.must(0, "complaint", "send", m.id+"/not/1", "--text", "This is wrong.", "--out", file, "--root", a.root)
	b, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	c, err := ticket.Parse(b)
	if err != nil {
		t.Fatal(err)
	}
	m.kill()
	tray := m.file("node/data-tray") + "/" // Renaming the day saves waiting for midnight.
	if err := os.Rename(tray+c.ReceivedOn(), tray+c.Day.AddDate(0, 0, -1).Format(time.DateOnly)); err != nil {
		t.Fatal(err)
	}
	m.start()
	until(t, "another node counts the complaint", func() bool {
		page, _, _ := other.get(other, "/en/records/"+m.id+"/not/1")
		return strings.Contains(string(page), "1 received, 0 answered, 0 late")
	})
	m.declare(0, patience)
	a.must(0, "complaint", "check", file, "--root", a.root, "--node", m.url)

	before := m.killFinal()
	m.loses("data", "state", "mirror", "data-index")
	m.start()
	m.same(before, old)
	if out := a.must(0, "audit", m.id, "--json", "--root", a.root); !strings.Contains(out, `"complaint_lists": 1,`) {
		t.Errorf("the audit does not count one list:\n%s", out)
	}
	m.stop()
	m.must(0, cityproofNode, "fsck", "--deep", "--config", m.config())
}
