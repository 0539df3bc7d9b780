package integration_test

import (
	"crypto/tls"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	protocol "github.com/cityproof/cityproof/internal/peers/witness"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// What follows is what the members of an alliance declare, and what others find of it.

// final is the newest final head of the member's log.
func (m *member) final() checkpoint.Checkpoint { m.a.t.Helper(); return m.head("/log/final") }

// holds is the head of another's log that the member's mirror cosigned last.
func (m *member) holds(o *member) checkpoint.Checkpoint {
	m.a.t.Helper()
	return m.head(strings.TrimPrefix(m.copyOf(o), m.url) + "/checkpoint")
}

// signed is the head of another's log that the member's witness signed last.
func (m *member) signed(o *member) checkpoint.Checkpoint {
	m.a.t.Helper()
	return m.head(strings.TrimPrefix(client.WitnessURL(m.url, o.origin()), m.url) + "/checkpoint")
}

// cosigns shows the member's witness once more the head of another's log that it signed last, and returns its answer.
func (m *member) cosigns(o *member) (code int, answer string) {
	t := m.a.t
	t.Helper()
	note, code, err := m.get(m, strings.TrimPrefix(client.WitnessURL(m.url, o.origin()), m.url)+"/checkpoint")
	if err != nil || code != http.StatusOK {
		return code, string(note)
	}
	head, err := checkpoint.Unverified(note)
	if err != nil {
		t.Fatal(err)
	}
	return callBy(t, m.client, http.MethodPost, m.url+"/witness/add-checkpoint", (&protocol.Request{Old: head.Size, Note: note}).Format())
}

// declare publishes a new declaration, waits so long until it is final, and wants the exit code: 3 where it is not final in
// time. With a wait of 0 nothing needs to be final. It returns the receipt's file.
func (m *member) declare(want int, wait time.Duration) string {
	m.a.t.Helper()
	receipt, code, out := m.sign(m.file("officer.key"), wait)
	if code != want {
		m.a.t.Fatalf("%s declares: exit code %d, want %d\n%s", m.id, code, want, out)
	}
	return receipt
}

// takes reports whether the member's node takes what a key signs.
func (m *member) takes(key string) bool {
	m.a.t.Helper()
	_, code, _ := m.sign(key, 0)
	return code == 0
}

// sign publishes a new declaration by a key.
func (m *member) sign(key string, wait time.Duration) (receipt string, code int, out string) {
	m.a.t.Helper()
	return m.publish(key, wait, map[string]string{"notice.yaml": notice(fmt.Sprintf("Report %d.", m.a.n.Load()))}, "notice.yaml")
}

// publish publishes one of the files, and waits so long until it is final.
func (m *member) publish(key string, wait time.Duration, files map[string]string, name string) (receipt string, code int, out string) {
	a := m.a
	a.t.Helper()
	dir := filepath.Join(m.dir, fmt.Sprintf("declaration-%d", a.n.Add(1)))
	if err := os.Mkdir(dir, 0o700); err != nil {
		a.t.Fatal(err)
	}
	files["cityproof.yaml"] = m.workspace
	for name, content := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
			a.t.Fatal(err)
		}
	}
	args := []string{"publish", filepath.Join(dir, name), "--node", m.url, "--root", a.root, "--key", key, "--yes"}
	if wait > 0 {
		args = append(args, "--final", "--wait", wait.String())
	}
	out, code = a.on(m.machine, cityproof, args...)
	return filepath.Join(dir, strings.TrimSuffix(name, ".yaml")+".receipt"), code, out
}

// renew proves receipts anew by the witnesses of today, once they do that.
func (a *alliance) renew(receipts ...string) {
	a.t.Helper()
	until(a.t, "receipts are renewed", func() bool {
		_, code := a.on(a.visitor, cityproof, append([]string{"receipt", "renew", "--root", a.root}, receipts...)...)
		return code == 0
	})
	a.verify(0, receipts...)
}

// verify checks receipts by a root.json and nothing else, and wants the exit code.
func (a *alliance) verify(want int, receipts ...string) string {
	a.t.Helper()
	return a.must(want, append([]string{"verify", "--root", a.root}, receipts...)...)
}

// awaitFinal waits until all that the member's log holds now is final.
func (m *member) awaitFinal() {
	m.a.t.Helper()
	until(m.a.t, "the log of "+m.id+" has its first anchor", func() bool { return m.head("/log/checkpoint").Size > 0 })
	size := m.head("/log/checkpoint").Size
	until(m.a.t, "the log of "+m.id+" is final", func() bool { return m.final().Size >= size })
}

// sizes are the sizes of all logs now.
func (a *alliance) sizes() []uint64 {
	a.t.Helper()
	var out []uint64
	for _, m := range a.all {
		out = append(out, m.head("/log/checkpoint").Size)
	}
	return out
}

// awaitEverywhere waits until every other member's mirror holds every log up to a size.
func (a *alliance) awaitEverywhere(sizes []uint64) {
	a.t.Helper()
	for i, o := range a.all {
		for _, m := range a.all {
			if m != o {
				until(a.t, fmt.Sprintf("%s holds the log of %s up to size %d", m.id, o.id, sizes[i]), func() bool { return m.holds(o).Size >= sizes[i] })
			}
		}
	}
}

// evidence is what the member's node knows against others, as a person reads it.
func (m *member) evidence() string {
	m.a.t.Helper()
	return m.must(0, cityproof, "evidence", "list", "--node", m.url, "--root", m.a.root)
}

// standing is what the registry says of a member, as a person reads it.
func (m *member) standing() string {
	m.a.t.Helper()
	return unwrap(m.a.must(0, "alliance", "show", m.id, "--root", m.a.root))
}

// unwrap puts what was printed on one line: where a line ends depends on the width.
func unwrap(out string) string { return strings.Join(strings.Fields(out), " ") }

// audit has a visitor audit the logs of members, which must all be true.
func (a *alliance) audit(members ...*member) {
	a.t.Helper()
	code, out := a.audited(members...)
	if code != 0 {
		a.t.Fatalf("the audit: exit code %d\n%s", code, out)
	}
	for _, m := range members {
		contains(a.t, out, "TRUE "+m.id+":")
	}
}

// audited is what an audit of members' logs says, and its exit code.
func (a *alliance) audited(members ...*member) (code int, out string) {
	a.t.Helper()
	args := []string{"audit", "--root", a.root}
	for _, m := range members {
		args = append(args, m.id)
	}
	out, code = a.on(a.visitor, cityproof, args...)
	return code, out
}

// contains wants words in what was printed.
func contains(t testing.TB, out string, words ...string) {
	t.Helper()
	for _, w := range words {
		if !strings.Contains(unwrap(out), w) {
			t.Errorf("want %q in:\n%s", w, out)
		}
	}
}

// dialOfficer connects the officer of a member to its node.
func (m *member) dialOfficer() *officer {
	t := m.a.t
	t.Helper()
	key, err := signingkey.ReadFile(m.file("officer.key"), nil)
	if err != nil {
		t.Fatal(err)
	}
	scheme, _, _ := strings.Cut(m.url, "://")
	opts := client.Options{Node: scheme + "://" + m.reach(m.http), GRPC: m.reach(m.grpc), Network: networkOf(m.machine)}
	if scheme == "https" {
		opts.TLS = &tls.Config{RootCAs: m.a.authorities, MinVersion: tls.VersionTLS13}
	}
	c, err := client.Dial(t.Context(), opts)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.Close)
	next, err := c.NextNumber(t.Context(), declaration.Notice)
	if err != nil {
		t.Fatal(err)
	}
	return &officer{t: t, signer: key.Signer(), client: c, next: next, log: m.origin(), city: m.id}
}
