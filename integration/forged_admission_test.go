package integration_test

import (
	"crypto/ed25519"
	"net/http"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
)

// withWaitingCity is an alliance, and a lone city that has added root.json and waits for its admission.
func withWaitingCity(t *testing.T) (*alliance, *member) {
	a := fourWithoutAnchors(t)
	m := a.newMember("xx-lone", "lone.example")
	a.all = a.all[:4]
	m.must(0, cityproofNode, "publisher", "add", "--config", m.config(), strings.TrimSpace(m.must(0, cityproof, "keygen", m.file("officer.key"), "--public")))
	m.takesRoot()
	m.launch()
	noError(t, os.WriteFile(m.file("cityproof.yaml"), []byte(m.workspace), 0o600))
	return a, m
}

// namesake makes a node with a city's id and other keys, and its request to join.
func namesake(m *member, host string) *member {
	evil := &member{a: m.a, id: m.id, name: host, dir: m.a.file("evil"), workspace: m.workspace}
	evil.make("https://" + host)
	evil.must(0, cityproof, "join-request", "--config", evil.config(), "--alliance", registryLog, "--name", m.id, "--set", "kind=city",
		"--set", "address="+evil.url, "--set", "grpc="+evil.grpc, "--key", evil.file("officer.key"), "--key", evil.file("recovery.key"),
		"--plain", "--out", evil.request())
	return evil
}

// The secretariat admits a waiting city's id and origin with keys of its own.
func TestSecretariatTakesOverNoJoiningCity(t *testing.T) {
	inMemory(t, testSecretariatTakesOverNoJoiningCity)
}

func testSecretariatTakesOverNoJoiningCity(t *testing.T) {
	a, m := withWaitingCity(t)
	publish := func(text, key, trust string) (string, int) {
		noError(t, os.WriteFile(m.file(text+".yaml"), []byte(notice(text)), 0o600))
		return a.on(m.machine, cityproof, "publish", "--yes", "--node", m.url, "--key", key, "--trust", trust, m.file(text+".yaml"))
	}
	publishes := func(text string) bool {
		_, code := publish(text, m.file("officer.key"), m.file("node/trust.json"))
		return code == 0
	}
	until(t, "the city publishes while it waits", func() bool { return publishes("Before") })

	evil := namesake(m, m.name)
	trust, err := receipt.ParseTrust(read(t, m.file("node/trust.json")))
	noError(t, err)
	trust.Publishers = append(trust.Publishers, receipt.Publisher{Key: keyIn(t, evil.file("officer.key")).Public().(ed25519.PublicKey)})
	b, err := trust.Format()
	noError(t, err)
	noError(t, os.WriteFile(evil.file("trust.json"), b, 0o600))
	a.decide(0, []string{a.holder("secretariat-1"), a.holder("secretariat-2")}, "admit", evil.request())
	until(t, "the node says what is wrong", func() bool {
		why, code, _ := m.get(m, "/readyz")
		return code != http.StatusOK && strings.Contains(string(why), "with other keys than this node's")
	})
	if out, code := publish("Forged", evil.file("officer.key"), evil.file("trust.json")); code == 0 {
		t.Errorf("the city's node logs the secretariat's statement:\n%s", out)
	}

	m.stop()
	m.configure(func(text string) string { return regexp.MustCompile(`(?m)^ +root: .*\n`).ReplaceAllString(text, "") })
	m.start()
	if !publishes("Alone") {
		t.Error("the city can't go on alone")
	}
	m.must(0, cityproof, "audit", m.url, "--trust", m.file("node/trust.json"))
}

// The secretariat admits a waiting city's id with a log of its own, and publishes there.
func TestSecretariatWritesNothingOnACitysSite(t *testing.T) {
	inMemory(t, testSecretariatWritesNothingOnACitysSite)
}

func testSecretariatWritesNothingOnACitysSite(t *testing.T) {
	a, m := withWaitingCity(t)
	noError(t, os.WriteFile(m.file("n.yaml"), []byte(notice("GenuineWords")), 0o600))
	until(t, "the city publishes", func() bool {
		_, code := a.on(m.machine, cityproof, "publish", "--yes", "--node", m.url, "--key", m.file("officer.key"), "--trust", m.file("node/trust.json"), m.file("n.yaml"))
		return code == 0
	})
	page := func() string { b, _, _ := m.get(m, "/r/not/1"); return string(b) } // The address on a street sign.
	until(t, "its page shows the record", func() bool { return strings.Contains(page(), "GenuineWords") })

	evil := namesake(m, "lone.secretariat.example")
	evil.takesRoot()
	evil.start()
	a.admit(evil)
	if _, code, out := evil.publish(evil.file("officer.key"), patience, map[string]string{"n.yaml": notice("ForgedWords")}, "n.yaml"); code != 0 {
		t.Fatal(out)
	}
	until(t, "the city's node has a copy", func() bool { return m.head(client.MirrorURL("", evil.origin())+"/checkpoint").Size > 0 })
	time.Sleep(2 * time.Second) // The index follows within a second.
	if p := page(); strings.Contains(p, "ForgedWords") || !strings.Contains(p, "GenuineWords") {
		t.Errorf("the city's own page does not show the city's words:\n%s", p)
	}
}
