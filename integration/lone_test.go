package integration_test

import (
	"crypto/sha256"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/audit/receipt"
)

// lone returns a city that is in no alliance, and whose node has run once.
func lone(t testing.TB) *member {
	t.Helper()
	return loneWith(t, "")
}

// loneWith is lone with the programs in a folder, such as those of a release.
func loneWith(t testing.TB, programs string) *member {
	t.Helper()
	a := onThisMachine(t, "")
	a.programs = programs
	m := &member{a: a, id: city, name: strings.TrimSuffix(origin, "/log"), dir: a.file(city)}
	a.house(m)
	t.Cleanup(m.end)
	if err := os.MkdirAll(m.dir, 0o700); err != nil {
		t.Fatal(err)
	}
	m.must(0, cityproof, "keygen", m.file("officer.key"), "--plain")
	officer := strings.TrimSpace(m.must(0, cityproof, "keygen", m.file("officer.key"), "--public"))
	m.must(0, cityproofNode, "init", "--city", city, "--url", "https://"+m.name, "--dir", m.file("node"), "--http", m.http, "--grpc", m.grpc, "--publisher", officer)
	m.configure(func(text string) string { return text + "limits:\n  statements_per_hour: 10000000\n" })
	m.start()
	return m
}

// loneOfficer connects to a lone city's node. next is the number of the next notice.
func (m *member) loneOfficer(next uint32) *officer {
	t := m.a.t
	t.Helper()
	trust, err := receipt.ParseTrust(read(t, m.file("node/trust.json")))
	noError(t, err)
	c, err := client.Dial(t.Context(), client.Options{Node: m.url, Trust: trust})
	noError(t, err)
	t.Cleanup(c.Close)
	return &officer{t: t, log: origin, city: city, next: next, client: c, signer: keyIn(t, m.file("officer.key"))}
}

func (o *officer) declare(n int) {
	o.t.Helper()
	if _, err := o.client.Publish(o.t.Context(), o.notices(n)); err != nil {
		o.t.Fatal(err)
	}
}

// pledge publishes a pledge with an attachment, and returns the attachment's path.
func (m *member) pledge(name, target string) string {
	m.a.t.Helper()
	files := map[string]string{
		"cityproof.yaml": "city: " + city + "\nlanguage: en\n", name + ".txt": name,
		name + ".yaml": fmt.Sprintf("pledge: adopt_policy\ntarget: %s\ntext: The %s words.\nstate: done\nattachments: [%[2]s.txt]\nconsequence: none\n", target, name),
	}
	for file, content := range files {
		if err := os.WriteFile(m.a.file(file), []byte(content), 0o600); err != nil {
			m.a.t.Fatal(err)
		}
	}
	m.loneCommand("publish", m.a.file(name+".yaml"))
	return fmt.Sprintf("/attachments/%x", sha256.Sum256([]byte(name)))
}

func (m *member) loneCommand(args ...string) {
	m.a.t.Helper()
	m.must(0, cityproof, append(args, "--node", m.url, "--trust", m.file("node/trust.json"), "--key", m.file("officer.key"), "--yes")...)
}

func (m *member) erase(subject string) {
	m.a.t.Helper()
	m.loneCommand("erase", subject, "--ground", "personal_data", "--authority", "The city", "--reason", "It had to go.")
}

func (m *member) auditsClean() {
	m.a.t.Helper()
	m.must(0, cityproof, "audit", m.url, "--trust", m.file("node/trust.json"))
}
