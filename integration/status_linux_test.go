package integration_test

import (
	"encoding/json"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/testkit/inbox"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// conditions returns what status prints as JSON.
func (p *pilotServer) conditions() (s condition.Status) {
	out, _ := exec.CommandContext(p.t.Context(), cityproofNode, "status", "--dir", p.dir, "--json").Output() // Its code says whether all is well.
	noError(p.t, json.Unmarshal(out, &s))
	return s
}

// awaitCondition waits until status lists one of this name, or until it lists none.
func (p *pilotServer) awaitCondition(name condition.Name, holds bool) (c condition.Condition) {
	p.t.Helper()
	until(p.t, "status changes for "+string(name), func() bool {
		s := p.conditions()
		i := slices.IndexFunc(s.Conditions, func(c condition.Condition) bool { return c.Name == name })
		if i >= 0 {
			c = s.Conditions[i]
		}
		return s.Running && !s.Stale && i >= 0 == holds
	})
	return c
}

func mailTo(t *testing.T, configFile string) *inbox.Server {
	mail := inbox.Start(t)
	noError(t, config.Edit(configFile, map[string]any{"alerts.mail.server": mail.Address, "alerts.mail.to": []string{"it@pilot.example"}}))
	return mail
}

func TestExpiryIsToldWithCommandsThatEndIt(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	p := newPilot(t)
	p.dir = filepath.Join(p.home, "it's too long for a socket "+strings.Repeat("x", 80))
	p.config, p.root = pilot.ConfigFile(p.dir), pilot.RootFile(p.dir)
	p.env = []string{"PATH=" + filepath.Dir(cityproof) + ":" + os.Getenv("PATH")}
	p.start()
	p.stop()
	contains(t, p.must(1, cityproofNode, "status", "--dir", p.dir), "does not run")
	mail := mailTo(t, p.config)
	p.start()
	p.awaitCondition(condition.RootExpires, false)
	var said string
	until(t, "the node has looked at all its parts", func() bool {
		said = p.must(0, cityproofNode, "status", "--config", p.config)
		return strings.Contains(said, "all is well")
	})
	contains(t, said, "root.json is good until")

	p.must(0, cityproof, "alliance", "next-root", "--root", p.root, "--years", "0", "--out", "short.json")
	p.must(0, cityproof, "alliance", "sign", "short.json", "--root", p.root, "--key", pilot.KeyFile(p.dir, "root-1"), "--key", pilot.KeyFile(p.dir, "root-2"), "--yes")
	p.must(0, cityproof, "alliance", "submit", "short.json")
	told := mail.Next(t, "root.json needs its next version", "expired on")
	scores := p.must(3, cityproof, "scores", "--root", p.root)
	if !strings.Contains(scores, "warning: version 2 of root.json had expired") || strings.Contains(scores, "could be read") {
		t.Errorf("scores says\n%s", scores)
	}
	p.kill()
	contains(t, p.must(1, cityproofNode, "status", "--dir", p.dir), "does not run")
	p.start()
	p.awaitCondition(condition.RootExpires, true)
	contains(t, p.must(1, cityproofNode, "status", "--dir", p.dir), "root-expires")

	for line := range strings.Lines(told) {
		if command := strings.TrimSpace(line); strings.HasPrefix(command, "cityproof alliance sign") {
			p.must(0, "sh", "-c", command+" --yes") // There is no terminal to ask in.
		} else if strings.HasPrefix(command, "cityproof alliance") {
			p.must(0, "sh", "-c", command)
		}
	}
	mail.Next(t, "over: root.json needs its next version") // The kill has not made the first come again.
	contains(t, p.must(0, cityproofNode, "status", "--dir", p.dir), "Version 3 of root.json is good until")
}

func TestMailServerThatIsDownIsACondition(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	p := newPilot(t)
	p.start()
	p.stop()
	mail := mailTo(t, p.config)
	mail.Down.Store(true)
	broken := filepath.Join(p.dir, "cities", "nl-broken")
	noError(t, os.Mkdir(broken, 0o700))
	noError(t, os.WriteFile(filepath.Join(broken, "node.yaml"), []byte("nonsense"), 0o600))
	p.start()
	contains(t, p.awaitCondition(condition.CityClosed, true).Text, broken)
	contains(t, p.awaitCondition(condition.MessagesFail, true).Text, "mail server", "test-alerts")
}

// limitFiles lets no file of the process grow beyond a size, as on a full disk.
func (p *pilotServer) limitFiles(size uint64) {
	noError(p.t, unix.Prlimit(p.process().Pid, unix.RLIMIT_FSIZE, &unix.Rlimit{Cur: size, Max: unix.RLIM_INFINITY}, nil))
}

func (p *pilotServer) awaitReadiness(want int) {
	p.t.Helper()
	until(p.t, "/readyz answers "+http.StatusText(want), func() bool {
		_, status := p.get("/readyz")
		return status == want
	})
}

// awaitReopening gives the node's two looks for room their time.
func (p *pilotServer) awaitReopening() {
	p.t.Helper()
	for end := time.Now().Add(time.Minute + patience); time.Now().Before(end); time.Sleep(time.Second) {
		s := p.conditions()
		if s.Running && !s.Stale && !slices.ContainsFunc(s.Conditions, func(c condition.Condition) bool { return c.Name == condition.StorageHalted }) {
			p.awaitReadiness(http.StatusOK)
			return
		}
	}
	p.t.Fatal("the node has room again, and does not go on")
}

func TestT44NothingStaysHalfAliveAfterAFullDisk(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	p := newPilot(t)
	p.start()
	town := p.addCity("nl-dorp")
	f := p.follow("nl-library")
	f.stop()
	mail := mailTo(t, f.config)
	f.start()
	p.publish(0, town, "plums")
	f.await("/en/records/nl-dorp/not/1", "plums")

	f.limitFiles(0)
	p.publish(0, town, "pears")
	f.awaitReadiness(http.StatusServiceUnavailable)
	mail.Next(t, "storage has halted", "goes on by itself")
	until(t, "status sees the full disk", func() bool { return f.conditions().Stale })
	contains(t, f.must(3, cityproofNode, "status", "--dir", f.dir), "can't write")
	p.limitFiles(0)
	contains(t, p.publish(3, town, "figs"), "the disk is full", "goes on by itself")
	f.limitFiles(unix.RLIM_INFINITY)
	p.limitFiles(unix.RLIM_INFINITY)

	p.awaitReopening()
	p.publish(0, town, "figs")
	f.awaitReopening()
	f.await("/en/records/nl-dorp/not/3", "figs")
	mail.Next(t, "over: storage has halted")
}
