package integration_test

import (
	"crypto/ed25519"
	"net/http"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/audit/receipt"
)

// A lone city adds root.json and waits for its admission. The secretariat admits its id and origin with keys of its own.
func TestSecretariatTakesOverNoJoiningCity(t *testing.T) {
	a := fourWithoutAnchors(t)
	m := a.newMember("xx-lone", "lone.example")
	a.all = a.all[:4]
	m.must(0, cityproofNode, "publisher", "add", "--config", m.config(), strings.TrimSpace(m.must(0, cityproof, "keygen", m.file("officer.key"), "--public")))
	m.takesRoot()
	m.launch()
	noError(t, os.WriteFile(m.file("cityproof.yaml"), []byte(m.workspace), 0o600))
	publish := func(text, key, trust string) (string, int) {
		noError(t, os.WriteFile(m.file(text+".yaml"), []byte(notice(text)), 0o600))
		return a.on(m.machine, cityproof, "publish", "--yes", "--node", m.url, "--key", key, "--trust", trust, m.file(text+".yaml"))
	}
	publishes := func(text string) bool {
		_, code := publish(text, m.file("officer.key"), m.file("node/trust.json"))
		return code == 0
	}
	until(t, "the city publishes while it waits", func() bool { return publishes("Before") })

	evil := &member{a: a, id: m.id, name: m.name, dir: a.file("evil"), workspace: m.workspace}
	evil.make("https://" + m.name)
	evil.must(0, cityproof, "join-request", "--config", evil.config(), "--alliance", registryLog, "--name", m.id, "--set", "kind=city",
		"--set", "address="+m.url, "--set", "grpc="+m.grpc, "--key", evil.file("officer.key"), "--key", evil.file("recovery.key"),
		"--plain", "--out", evil.request())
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
