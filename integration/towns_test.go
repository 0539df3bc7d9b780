package integration_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/office/invitees"
	"github.com/cityproof/cityproof/internal/testkit/testenv"

	"github.com/cityproof/cityproof/internal/node/config"
)

// inviteTowns invites these rows of a table, and returns all of them.
func (p *pilotServer) inviteTowns(rows string) (towns []invitees.Town) {
	p.t.Helper()
	noError(p.t, os.WriteFile(filepath.Join(p.home, "towns.csv"), []byte("name,mail\n"+rows), 0o600))
	out := p.must(0, cityproofNode, "invite", "--dir", p.dir, "--table", "towns.csv", "--country", "nl", "--yes", "--json")
	noError(p.t, json.Unmarshal([]byte(out[strings.Index(out, "["):]), &towns))
	return towns
}

func TestATableOfTownsJoinsWithoutTroublingTheOthers(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	p := newPilot(t)
	p.start()
	p.publish(0, p.addCity("nl-dorp"), "plums")
	before, _ := p.get("/nl-dorp/log/checkpoint")

	noError(t, os.WriteFile(filepath.Join(p.home, "bad.csv"), []byte("name,mail\nDuin,a@duin.example\nVeen,nobody\n"), 0o600))
	contains(t, p.invite(2, "--table", "bad.csv", "--country", "nl", "--yes"), "row 3", "nobody was invited")
	const rows = "Dorp,a@dorp.example\nDuin,a@duin.example\nGemeente Veen,a@veen.example\n"
	towns := p.inviteTowns(rows)
	if towns[0].Link != nil || towns[1].Link == nil || towns[2].Link == nil {
		t.Fatalf("the table gives %+v, want links for the last two", towns)
	}
	p.inviteTowns(rows)
	if links := read(t, filepath.Join(p.home, "invitations.csv")); bytes.Count(links, []byte("#")) != 2 {
		t.Errorf("after two runs the links are\n%s", links)
	}
	if !bytes.HasPrefix(read(t, filepath.Join(p.home, "invitations.csv")), []byte(invitees.Mark+"id,")) {
		t.Errorf("the file of links lacks the mark of UTF-8")
	}
	p.invite(0, "nl-veen", "--new-invitation", "--remind", "b@veen.example", "--lang", "nl")
	p.invite(0, "nl-veen", "--new-invitation", "--remind", "c@veen.example")
	contains(t, string(read(t, filepath.Join(p.dir, "cities", "nl-veen", "node.yaml"))), "c@veen.example", "language: nl")
	contains(t, string(read(t, filepath.Join(p.dir, "secretariat", invitees.MemoryFile))), "nl-duin,a@duin.example, nl-veen,c@veen.example,nl")
	laptop(t).useLink(0, towns[1].Link.Invitation)
	p.await("/nl-duin/log/final", "")
	contains(t, strings.Join(strings.Fields(p.must(0, cityproofNode, "invite", "--dir", p.dir, "--list")), " "), "nl-dorp published", "nl-duin joined", "nl-veen invited", "room for 995")
	if after, _ := p.get("/nl-dorp/log/checkpoint"); after != before || strings.Count(p.output(), "node is up") > 1 {
		t.Errorf("the invitations have reopened the pilot, or changed another town's head")
	}
	p.await("/nl-duin/en/records/nl-dorp/not/1", `<link rel="canonical" href="`+p.url+`/en/records/nl-dorp/not/1">`)
}

func TestOneTownsFolderStopsNobodyElse(t *testing.T) { inMemory(t, testOneTownsFolderStopsNobodyElse) }

func testOneTownsFolderStopsNobodyElse(t *testing.T) {
	p := newPilot(t)
	p.start()
	dorp, duin := p.addCity("nl-dorp"), p.addCity("nl-duin")
	p.publish(0, duin, "dunes")
	folder := filepath.Join(p.dir, "cities", duin.id)
	noError(t, os.Mkdir(filepath.Join(p.dir, "cities", "lost+found"), 0o700))
	for i, name := range []string{"node.yaml", "trust.json", "keys/log-ed25519.key", "data/FORMAT"} {
		p.stop()
		if i == 0 {
			noError(t, os.CopyFS(folder+".old", os.DirFS(folder)))
		}
		file := filepath.Join(folder, name)
		whole := read(t, file)
		noError(t, os.WriteFile(file, []byte("{damaged"), 0o600))
		p.start()
		p.await("/readyz", "ready")
		p.publish(0, dorp, fmt.Sprint("plums", i))
		p.await("/en/records/nl-duin/not/1", "dunes")
		if body, status := p.get("/nl-duin/log/checkpoint"); status != http.StatusServiceUnavailable || !strings.Contains(body, "can't open the log of nl-duin") {
			t.Errorf("with a damaged %s, the town answers %d: %.200s", name, status, body)
		}
		contains(t, p.output(), "can't be opened", "it is a copy of")
		noError(t, p.saveLogs(p.file("saved")))
		noError(t, os.WriteFile(file, whole, 0o600))
	}
	p.await("/nl-duin/log/final", "") // It needs no restart.
	p.publish(0, duin, "again")
}

func TestTownWhoseSettingsWereNeverSavedStopsNoRestore(t *testing.T) {
	inMemory(t, testTownWhoseSettingsWereNeverSavedStopsNoRestore)
}

func testTownWhoseSettingsWereNeverSavedStopsNoRestore(t *testing.T) {
	p := newPilot(t)
	p.start()
	p.publish(0, p.addCity("nl-dorp"), "plums")
	p.publish(0, p.addCity("nl-duin"), "dunes")
	p.awaitFinal("nl-duin")
	noError(t, os.WriteFile(filepath.Join(p.dir, "cities", "nl-dorp", "node.yaml"), []byte("{damaged"), 0o600))
	noError(t, os.WriteFile(filepath.Join(p.dir, "cities", "nl-duin", "trust.json"), []byte("{damaged"), 0o600))

	saved, sheet := p.file("saved"), p.file("sheet.txt")
	contains(t, p.must(0, cityproofNode, "set-backup", saved, "--dir", p.dir, "--sheet", sheet), "all but what is damaged")
	p.awaitSavedLogs()
	p.stop()
	noError(t, os.RemoveAll(p.dir))

	contains(t, p.must(0, cityproofNode, "restore", saved, "--dir", p.dir, "--sheet", sheet), "damaged", "default")
	p.start()
	p.await("/nl-dorp/en/records/nl-dorp/not/1", "plums")
	p.await("/nl-duin/en/records/nl-duin/not/1", "dunes")
}

func TestOperatorLearnsWhichBackupIsNotGood(t *testing.T) {
	inMemory(t, testOperatorLearnsWhichBackupIsNotGood)
}

func testOperatorLearnsWhichBackupIsNotGood(t *testing.T) {
	p := newPilot(t)
	p.start()
	p.publish(0, p.addCity("nl-dorp"), "plums")
	check := func(code int, want ...string) {
		t.Helper()
		out := p.must(code, cityproofNode, "check-backups", "--dir", p.dir)
		contains(t, strings.Join(strings.Fields(out), " "), want...)
	}
	check(1, "keys missing", "set-backup", "logs missing")
	contains(t, p.must(2, cityproofNode, "backup", p.file("saved"), "--config", p.config), "set-backup")

	noError(t, os.MkdirAll(filepath.Join(p.home, "saved", "@eaDir"), 0o700))
	p.must(0, cityproofNode, "set-backup", p.file("saved"), "--dir", p.dir, "--sheet", p.file("sheet.txt"))
	p.awaitSavedLogs()
	p.stop()
	check(0, "keys good", "logs good")

	key := filepath.Join(p.dir, "node", "keys", "log-ed25519.key")
	noError(t, os.Rename(key, key+".lost"))
	check(1, "keys unchecked", "Keep your copy")
	noError(t, os.Rename(key+".lost", key))

	noError(t, config.Edit(p.config, map[string]any{"log.level": "debug"}))
	check(1, "keys incomplete")
	noError(t, os.RemoveAll(filepath.Join(p.home, "saved", "logs", "logs", "pebble")))
	check(1, "logs damaged")
}

// awaitSavedLogs waits until the pilot has saved its logs in the folder "saved" for the first time.
func (p *pilotServer) awaitSavedLogs() {
	p.t.Helper()
	until(p.t, "the logs are saved", func() bool {
		_, err := os.Stat(p.file("saved/logs/heads"))
		return err == nil
	})
}
