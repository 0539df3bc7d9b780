package integration_test

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/cli/operate"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/pilot"
)

// Two pilots have backed themselves up, and have then lost their disks.
const (
	// savedID had two cities, and served the desk of one.
	savedID = "xx-saved"
	// certifiedID had a certificate for certifiedHost.
	certifiedID   = "xx-certified"
	certifiedHost = "register.example"
)

// foundWithBackup founds a pilot that backs itself up into saved, and has its sheet in sheet.txt. The
// founding writes the folder's whole path into both the sheet and the settings, so that is taken out.
func (p *pilotServer) foundWithBackup(flags ...string) {
	founding := []string{"pilot", "--name", "Harbour towns", "--url", p.url, "--dir", p.dir, "--plain", "--backup", "saved", "--sheet", "sheet.txt", "--no-start"}
	p.must(0, cityproofNode, append(founding, flags...)...)
	p.flags = nil
	noError(p.t, config.Edit(p.config, map[string]any{"backup.folder": "../../saved"}))
	sheet := filepath.Join(p.home, "sheet.txt")
	noError(p.t, os.WriteFile(sheet, bytes.ReplaceAll(read(p.t, sheet), []byte(p.home+"/"), nil), 0o600))
}

// playSaved leaves the backup of a pilot in which a city has erased a text, published tables and made a dossier, and
// another has a draft at a served desk.
func playSaved(t *testing.T, a *alliance) *member {
	m, p := housePilot(t, a, savedID)
	desks := strings.Replace(p.url, frozenHost, "desks.localhost", 1)
	p.foundWithBackup("--desks", desks, "--serve-desks")
	p.start()
	town := p.addCity(hostedID)
	p.publish(0, town, "apples")
	p.publish(0, town, "pears")
	c := newClerk(t, a.programs, town.dir)
	c.saves(p.root, "root.json")
	c.must(0, "cityproof erase not/2 --ground personal_data --authority Council --reason Private. --key officer.key --yes --final")
	playPilotsCards(c)
	c.must(0, "cityproof dossier "+hostedID+"/not/1 --last-word --out ../dossier.html")
	copyAll(t, p.root, m.file("root.json"))

	officer := newGuest(t)
	officer.gate = desks
	officer.client.Transport = &http.Transport{DialContext: func(ctx context.Context, network, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, network, m.http)
	}}
	officer.joinAndDraft(p)
	p.awaitGoodBackup()
	p.stop()
	return m
}

// restoreFromSheet makes a pilot from nothing but the backup's folder and the sheet, and returns its
// node, which does not run yet.
func (n *thawed) restoreFromSheet() *thawed {
	n.t.Helper()
	var out bytes.Buffer
	args := []string{"restore", n.file("saved"), "--dir", n.file("pilot"), "--sheet", n.file("sheet.txt")}
	if code := operate.Main(n.t.Context(), n.app(&out), args); code != 0 {
		n.t.Fatalf("cityproof-node restore: exit code %d\n%s", code, &out)
	}
	return n.pilotNode()
}

func sheetRestores(n *thawed) {
	t := n.t
	contains(t, n.cityproof(0, "verify ./dossier.html ./nl-dorp/apples.receipt --root ./root.json"), "TRUE", "not/1")
	before := sumsIn(t, n.file("saved"))
	server := n.restoreFromSheet()

	// A gate of its own shows the desks, because not every system lets a pilot serve them.
	startGate(t, n.file("pilot/desks"), n.url)
	link := n.must(0, cityproof, "desks", "link", servedID, servedOfficer, "--dir", n.file("pilot/desks"))
	contains(t, newGuest(t).ask(http.MethodPost, strings.TrimSpace(link), nil), servedDraft)
	noError(t, config.Edit(server.config(), map[string]any{"desks_folder": nil}))

	server.start()
	for _, id := range []string{hostedID, servedID} {
		n.awaitFinal(id)
	}
	contains(t, n.cityproof(0, "audit nl-dorp nl-zee"+restoredRoot), "restored")
	found := n.cityproof(0, "search --city nl-dorp"+restoredRoot)
	if contains(t, found, "apples"); strings.Contains(found, "pears") {
		t.Errorf("the restore has brought an erased text back:\n%s", found)
	}
	n.cityproof(0, "receipt renew ./dossier.html ./nl-dorp/apples.receipt"+restoredRoot)
	contains(t, n.cityproof(0, "verify ./dossier.html"+restoredRoot), "TRUE")

	// The restored pilot goes on in the release's folder, for the same sheet.
	server.stop()
	if sumsIn(t, n.file("saved"))["list"] == before["list"] {
		t.Fatal("the restored pilot has added nothing to the backup")
	}
	noError(t, os.RemoveAll(server.dir))
	n.restoreFromSheet()
}

// playCertified leaves the backup of a pilot with a certificate that lasts a century, because the
// pilot judges it by the real clock. certificate.pem is a copy of what the pilot has shown.
func playCertified(t *testing.T, a *alliance) *member {
	m, p := housePilot(t, a, certifiedID)
	var authority member
	a.house(&authority)
	dir := t.TempDir()
	newIssuer(t, dir+"/trusted.pem").issue(dir+"/pebble.pem", net.ParseIP(frozenHost).To4())
	const settings = `{"pebble": {"listenAddress": %q, "certificate": %q, "privateKey": %[2]q, "certificateValidityPeriod": %d}}`
	const century = 100 * 365 * 24 * 60 * 60
	noError(t, os.WriteFile(dir+"/pebble.json", fmt.Appendf(nil, settings, authority.http, dir+"/pebble.pem", century), 0o600))
	startService(t, authority.http, "env", "PEBBLE_VA_NOSLEEP=1", "PEBBLE_VA_ALWAYS_VALID=1", "PEBBLE_WFE_NONCEREJECT=0",
		installed(t, "proxies", "pebble"), "-config", dir+"/pebble.json")

	// These are the settings of --https, which itself would need the name to be in the DNS.
	p.url = strings.Replace(m.url, "http://"+frozenHost, "https://"+certifiedHost, 1)
	p.foundWithBackup("--http", m.http)
	noError(t, config.Edit(pilot.ConfigFile(p.dir), map[string]any{
		"tls.autocert.own_hosts": true, "tls.autocert.cache": "certificates", "tls.autocert.directory": "https://" + authority.http + "/dir",
	}))
	server := (&thawed{t: t, member: m}).pilotNode()
	server.env = []string{"SSL_CERT_FILE=" + dir + "/trusted.pem"}
	server.launch()
	shown := awaitCertificate(t, m.url)
	noError(t, os.WriteFile(m.file("certificate.pem"), pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: shown.Raw}), 0o600))
	p.awaitGoodBackup()
	server.stop()
	return m
}

// awaitCertificate returns the certificate for certifiedHost that the node at a member's URL shows.
func awaitCertificate(t *testing.T, url string) (shown *x509.Certificate) {
	t.Helper()
	dialer := tls.Dialer{Config: &tls.Config{ServerName: certifiedHost, InsecureSkipVerify: true}} //nolint:gosec // The caller compares it.
	until(t, "the pilot shows a certificate", func() bool {
		conn, err := dialer.DialContext(t.Context(), "tcp", strings.TrimPrefix(url, "http://"))
		if err != nil {
			return false
		}
		defer conn.Close()
		shown = conn.(*tls.Conn).ConnectionState().PeerCertificates[0]
		return true
	})
	return shown
}

// certificateComesBack has no authority, so the pilot can show only the certificate that it had.
func certificateComesBack(n *thawed) {
	n.restoreFromSheet().launch()
	want, _ := pem.Decode(read(n.t, n.file("certificate.pem")))
	if got := awaitCertificate(n.t, n.url); !bytes.Equal(got.Raw, want.Bytes) {
		n.t.Errorf("the restored pilot shows certificate %v, want that of certificate.pem", got.SerialNumber)
	}
}
