package integration_test

import (
	"context"
	"net"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/desk/child"
	"github.com/cityproof/cityproof/internal/node/condition"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/testkit/inbox"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// troubledPilot has desks, mail, a backup, one town with an officer, and a clock that can be set.
type troubledPilot struct {
	*pilotServer
	town    pilotCity
	mail    *inbox.Server
	officer *guest
	clock   string
}

func newTroubledPilot(t *testing.T) *troubledPilot {
	p := &troubledPilot{pilotServer: newPilot(t), mail: inbox.Start(t), officer: newGuest(t)}
	p.clock = filepath.Join(p.home, "clock")
	p.env = []string{"PATH=" + filepath.Dir(cityproof) + ":" + os.Getenv("PATH")}
	p.officer.gate = strings.Replace(p.url, "127.0.0.1", "desks.localhost", 1)
	p.officer.client.Transport = &http.Transport{DialContext: func(ctx context.Context, network, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, network, strings.TrimPrefix(p.url, "http://"))
	}}
	noError(t, os.WriteFile(filepath.Join(p.home, "login"), []byte("post@pilot.example\nfirst\n"), 0o600))
	p.flags = append(p.flags, "--desks", p.officer.gate, "--serve-desks", "--backup", filepath.Join(p.home, "saved"), "--sheet", filepath.Join(p.home, "sheet.txt"),
		"--mail-to", "ops@pilot.example", "--mail-server", p.mail.Address, "--mail-login-file", filepath.Join(p.home, "login"))
	p.start()
	p.town = p.addCity(servedID)
	p.stop()
	noError(t, app.SetClock(p.clock, 0))
	p.run()
	p.await("/log/final", "")
	p.must(0, cityproof, "desks", "link", servedID, servedOfficer, "--officer", "--dir", filepath.Join(p.dir, "desks"))
	return p
}

func (p *troubledPilot) run() {
	p.launchAs([]string{"run", "--config", p.config, "--clock", p.clock})
	until(p.t, "the node keeps its list", func() bool { return p.conditions().Running })
}

// logIn has the officer ask for a link, and follow it.
func (p *troubledPilot) logIn() {
	p.officer.submit("/login", url.Values{"address": {servedOfficer}})
	var link string
	for link == "" { // An alarm may come first.
		link = regexp.MustCompile(`http://\S+enter\S+`).FindString(p.mail.Next(p.t))
	}
	contains(p.t, p.officer.ask(http.MethodPost, link, nil), "/"+servedID+"/logout")
}

// awaitFault waits until status names a fault with these texts, and counts it against a promise, if
// one is given. It returns the fault's text.
func (p *pilotServer) awaitFault(promise condition.Promise, name condition.Name, texts ...string) string {
	p.t.Helper()
	found := p.awaitCondition(name, true)
	contains(p.t, found.Text, texts...)
	said := unwrap(p.must(1, cityproofNode, "status", "--dir", p.dir))
	contains(p.t, said, string(name)+": ")
	if promise != "" {
		contains(p.t, said, string(promise)+" has a fault")
	}
	return found.Text
}

// awaitAllWell waits until status says so, and vouches for these promises.
func (p *pilotServer) awaitAllWell(promises ...condition.Promise) {
	p.t.Helper()
	var s condition.Status
	isOpen := func(promise condition.Promise) bool {
		return !slices.ContainsFunc(s.Promises, func(is condition.Standing) bool { return is.Promise == promise && is.State == condition.Works })
	}
	for end := time.Now().Add(2 * patience); time.Now().Before(end); time.Sleep(time.Second / 2) {
		if s = p.conditions(); len(s.Conditions) == 0 && !s.Unsure && !slices.ContainsFunc(promises, isOpen) {
			contains(p.t, p.must(0, cityproofNode, "status", "--dir", p.dir), "all is well")
			return
		}
	}
	p.t.Fatalf("all is not well: %+v", s)
}

func TestStatusNamesEachBrokenPromise(t *testing.T) {
	testenv.Long(t)
	testenv.Require(t, "landlock", child.Check(nil) == nil, "Linux 6.12 with Landlock")
	t.Parallel()
	p := newTroubledPilot(t)
	p.must(0, cityproofNode, "status", "--dir", p.dir) // just after a start
	for _, step := range []struct {
		name         string
		breakAndMend func(*testing.T)
	}{
		{"nothing", func(*testing.T) {}},
		{"pages", p.loseIndex},
		{"publishing", p.cutLogKey},
		{"desks", p.cutPeople},
		{"mail", p.changePassword},
		{"backup", p.unmountBackup},
		{"certificates", letCertificateExpire},
		{"disk", shrinkDisk},
		{"clock", p.setClockBack},
	} {
		isMended := t.Run(step.name, func(sub *testing.T) {
			p.t, p.officer.t = sub, sub
			defer func() { p.t, p.officer.t = t, t }()
			step.breakAndMend(sub)
			p.awaitAllWell(condition.Pages, condition.Publishing, condition.Desks, condition.Mail, condition.Backup)
		})
		if !isMended {
			return
		}
	}
}

func (p *troubledPilot) loseIndex(t *testing.T) {
	cfg, err := config.LoadFile(p.config)
	noError(t, err)
	index := cfg.Members[0].Index
	p.stop()
	noError(t, os.RemoveAll(index))
	noError(t, os.WriteFile(index, nil, 0o600))
	p.run()
	p.awaitFault(condition.Pages, condition.PagesDown, "See that "+index+" is a folder")
	noError(t, os.Remove(index))
	p.await("/en/cities", servedID)
}

func (p *troubledPilot) cutLogKey(t *testing.T) {
	key := filepath.Join(p.dir, "cities", servedID, "keys", "log-ed25519.key")
	whole := read(t, key)
	p.stop()
	noError(t, os.Truncate(key, 40))
	p.run()
	p.awaitFault(condition.Publishing, condition.CityClosed, key, "Mend")
	noError(t, os.WriteFile(key, whole, 0o600))
	p.await("/"+servedID+"/log/final", "")
	p.publish(0, p.town, "plums")
}

func (p *troubledPilot) cutPeople(t *testing.T) {
	people := filepath.Join(p.dir, "desks", "cities", servedID, "people.json")
	copies := func() []string {
		all, _ := filepath.Glob(filepath.Join(p.home, "saved", "desks-*.age"))
		return all
	}
	good := copies()
	noError(t, os.Truncate(people, 40))
	advice := p.awaitFault(condition.Desks, condition.DesksDown, people+" is damaged")
	p.awaitFault(condition.Backup, condition.BackupFailed, people+" is damaged", "The last good copy stays")
	if now := copies(); len(good) == 0 || len(now) != len(good)+1 {
		t.Errorf("the copies of the desks were %q, and are %q, want one more beside the last good one", good, now)
	}
	for line := range strings.Lines(advice) {
		if strings.HasPrefix(line, "  ") {
			p.must(0, "sh", "-c", strings.Replace(line, "ADDRESS", servedOfficer, 1))
		}
	}
	p.logIn()
}

func (p *troubledPilot) changePassword(t *testing.T) {
	p.stop() // The gate may still hold a connection.
	p.run()
	p.awaitAllWell(condition.Mail, condition.Desks)
	p.mail.Password.Store(new("second"))
	p.officer.submit("/login", url.Values{"address": {servedOfficer}})
	advice := p.awaitFault(condition.Mail, condition.MessagesFail, "wrong password", "second line of")
	file := regexp.MustCompile(`second line of (\S+),`).FindStringSubmatch(advice)[1]
	noError(t, os.WriteFile(file, []byte("post@pilot.example\nsecond\n"), 0o600))
	p.must(0, cityproofNode, "status", "--dir", p.dir) // It waits for the node and the gate to try the new one.
	p.logIn()
}

func (p *troubledPilot) unmountBackup(t *testing.T) {
	saved, away := filepath.Join(p.home, "saved"), filepath.Join(p.home, "away")
	noError(t, os.Rename(saved, away))
	p.awaitFault(condition.Backup, condition.BackupFailed, "Mount its disk")
	noError(t, os.Rename(away, saved))
}

func (p *troubledPilot) setClockBack(t *testing.T) {
	noError(t, app.SetClock(p.clock, -2*time.Hour))
	p.awaitFault(condition.Publishing, condition.Clock, "timedatectl")
	contains(t, unwrap(p.publish(2, p.town, "pears")), "the node's clock says", "ask the node's operator")
	noError(t, app.SetClock(p.clock, 0))
	p.publish(0, p.town, "pears")
}

// startLoneNode starts a node with further settings. The pilot can't have these without a second server.
func startLoneNode(t *testing.T, settings map[string]any) *pilotServer {
	lone := newPlace(t)
	settings["backup.folder"] = config.NoBackup // Its address is public.
	noError(t, config.Edit(lone.config, settings))
	p := newPilot(t)
	p.dir = lone.nodeDir
	p.launchAs([]string{"run", "--config", lone.config})
	p.awaitAllWell(condition.Pages, condition.Publishing)
	return p
}

func letCertificateExpire(t *testing.T) {
	dir := t.TempDir()
	authority, file := newIssuer(t, filepath.Join(dir, "trusted.pem")), filepath.Join(dir, "node.pem")
	renew := func(until time.Time) {
		authority.cert.NotAfter = until
		authority.issue(file, net.IPv4(127, 0, 0, 1))
	}
	renew(time.Now().AddDate(0, 1, 0))
	p := startLoneNode(t, map[string]any{"tls.certificate": file, "tls.key": file})
	renew(time.Now().Add(-time.Minute))
	noError(t, p.process().Signal(syscall.SIGHUP))
	p.awaitFault(condition.Certificates, condition.Certificate, "expired", "Put a new one into "+file, "SIGHUP")
	renew(time.Now().AddDate(0, 1, 0))
	noError(t, p.process().Signal(syscall.SIGHUP))
	p.awaitAllWell(condition.Certificates)
}

// shrinkDisk keeps the index in memory, where a disk's size costs nothing and can be changed.
func shrinkDisk(t *testing.T) {
	disk := t.TempDir()
	testenv.Require(t, "netns", unix.Mount("tmpfs", disk, "tmpfs", 0, "size=3g") == nil, "the right to mount")
	t.Cleanup(func() { noError(t, unix.Unmount(disk, unix.MNT_DETACH)) })
	p := startLoneNode(t, map[string]any{"members.0.index": filepath.Join(disk, "index")})
	noError(t, unix.Mount("", disk, "", unix.MS_REMOUNT, "size=600m"))
	p.awaitFault("", condition.DiskLow, disk, "Enlarge it")
	noError(t, unix.Mount("", disk, "", unix.MS_REMOUNT, "size=3g"))
	p.awaitAllWell(condition.Pages)
}
