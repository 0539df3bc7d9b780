package integration_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

const (
	firstRelease = frozenDir + "/first-release"
	// firstReleaseLog is what that release's own fsck said of the frozen member.
	firstReleaseLog = "a log of size 16, root AEmnpBL/r1i1XJXZsOtKyu8LpbYwthW4Hp01hpq2QU8=; full tiles 0, bodies and attachments 7"
)

// firstReleaseMember puts the frozen member's folder on a machine, with the keys that it lacks. Only
// its ports change in node.yaml.
func (a *alliance) firstReleaseMember(t *testing.T) *member {
	t.Helper()
	m := &member{a: a, id: city, name: strings.TrimSuffix(origin, "/log"), dir: a.file(city)}
	m.workspace = "city: nl-kanaalstad\nlanguage: en\ncountry: NL\ncontact: open@kanaalstad.example\n"
	a.house(m)
	t.Cleanup(m.end)
	copyAll(t, firstRelease+"/member", m.file("node"))
	copyAll(t, firstRelease+"/library.receipt", m.file("library.receipt"))
	keys := map[string]*signingkey.Key{
		"officer.key":               frozenKey(t, signingkey.Publisher, "officer", signingkey.Ed25519),
		"node/keys/log-ed25519.key": frozenKey(t, signingkey.Log, "log", signingkey.Ed25519),
		"node/keys/log-mldsa44.key": frozenKey(t, signingkey.Log, "log", signingkey.MLDSA44),
	}
	for _, role := range []signingkey.Role{signingkey.Witness, signingkey.Mirror, signingkey.Node, signingkey.TLS} {
		keys[fmt.Sprintf("node/keys/%s.key", role)] = frozenKey(t, role, string(role), signingkey.Ed25519)
	}
	for _, dir := range []string{"keys", "state/witness/entries", "mirror/entries"} { // Git keeps no empty folder.
		noError(t, os.MkdirAll(m.file("node/"+dir), 0o700))
	}
	for file, key := range keys {
		if err := signingkey.WriteFile(m.file(file), key.Format()); err != nil {
			t.Fatal(err)
		}
	}
	m.configure(strings.NewReplacer("127.0.0.1:23402", m.http, "127.0.0.1:23403", m.grpc).Replace)
	m.must(0, cityproofNode, "adopt", "--config", m.config(), "--yes-the-other-copy-is-destroyed") // A copy signs nothing.
	return m
}

// wantWords fails unless a program's output has the words, however its lines are broken.
func wantWords(t *testing.T, out string, words ...string) {
	t.Helper()
	for _, w := range words {
		if !strings.Contains(strings.Join(strings.Fields(out), " "), w) {
			t.Errorf("the output lacks %q:\n%s", w, out)
		}
	}
}

func TestFirstReleasesMemberGoesOnAlone(t *testing.T) {
	t.Parallel()
	m := onThisMachine(t, quick).firstReleaseMember(t)
	trust := m.file("node/trust.json")
	untouched := map[string][32]byte{}
	for _, name := range []string{"node.yaml", "root.json", "trust.json", "mirror", "state/evidence"} {
		untouched[name] = sumOf(t, m.file("node/"+name))
	}
	wantWords(t, m.must(0, cityproofNode, "check", "--config", m.config()), "runs alone", "To join a new alliance")
	wantWords(t, m.must(0, cityproofNode, "fsck", "--deep", "--config", m.config()), firstReleaseLog)

	m.start()
	m.logged("To join a new alliance")
	m.must(0, cityproof, "audit", m.url, "--trust", trust, "--since", mustAbs(t, firstRelease+"/member/state/lastsigned"))
	m.must(0, cityproof, "show", "sluisplein-pia", "--node", m.url, "--trust", trust, "--attachments", m.file("files"))
	wantWords(t, m.must(0, cityproof, "search", "library", "--node", m.url, "--trust", trust), "svc/1")

	// The officer's file of that time has one-line forms.
	zoo := strings.ReplaceAll(string(read(t, firstRelease+"/library.yaml")), "library", "zoo")
	for name, text := range map[string]string{"zoo.yaml": zoo, "cityproof.yaml": m.workspace + "accountable: Kanaalstad\n"} {
		if err := os.WriteFile(m.file(name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	m.must(0, cityproof, "fmt", m.file("zoo.yaml"))
	out := m.must(0, cityproof, "publish", m.file("zoo.yaml"), "--node", m.url, "--trust", trust, "--key", m.file("officer.key"), "--yes")
	wantWords(t, out, "svc/4", "entry 16")
	m.must(0, cityproof, "verify", "--trust", trust, m.file("zoo.receipt"), m.file("library.receipt"))
	out = m.must(3, cityproof, "verify", "--root", m.file("node/root.json"), m.file("library.receipt"))
	wantWords(t, out, "no longer believed", "--trust")
	m.stop()
	for name, before := range untouched {
		if sumOf(t, m.file("node/"+name)) != before {
			t.Errorf("the node has changed %s", name)
		}
	}
}

func TestFirstReleasesMemberJoinsAnew(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	a := foundWithoutKanaalstad(t)
	m := a.firstReleaseMember(t)
	copyAll(t, a.root, m.file("node/new-root.json"))
	m.configure(strings.NewReplacer("root: root.json", "root: new-root.json\n    join: "+a.all[0].url).Replace)
	m.launch()
	wantWords(t, m.must(0, cityproofNode, "keys", "--config", m.config()), "https://kanaalstad.example/#")
	// Nobody reaches that address, so the request travels as a file.
	m.must(0, cityproof, "join-request", "--config", m.config(), "--alliance", registryLog, "--name", "Kanaalstad",
		"--set", "address="+m.url, "--key", m.file("officer.key"), "--key", m.file("recovery.key"), "--plain", "--out", m.request())
	a.admit(m)
	m.awaitReady()
	a.verify(0, m.declare(0, patience))

	old := m.file("library.receipt")
	wantWords(t, a.verify(3, old), "no longer believed", "cityproof receipt renew")
	a.renew(old)
	a.must(0, "audit", "--root", a.root, city)
	if tables, _ := filepath.Glob(m.file("node/mirror-layout-2/pebble/*.sst")); len(tables) == 0 {
		t.Error("the copies of the former alliance's logs are gone")
	}
	m.stop()
	m.start()
}

// foundWithoutKanaalstad is newAlliance with other founders.
func foundWithoutKanaalstad(t *testing.T) *alliance {
	t.Helper()
	a := onThisMachine(t, quick)
	a.root = a.file("root.json")
	found := []string{"alliance", "init", "--name", "The next alliance", "--make-keys", a.file("holders"), "--out", a.root}
	secretariat := a.newMember("xx-secretariat", "secretariat.example", "--registry")
	found = append(found, "--config", secretariat.config(), secretariat.request())
	for _, name := range []string{"north", "east", "west"} {
		found = append(found, a.newMember("xx-"+name, name+".example").request())
	}
	a.must(0, found...)
	a.must(0, "alliance", "sign", a.root, "--key", a.holder("root-1"), "--key", a.holder("root-2"), "--key", a.holder("root-3"))
	for _, m := range a.all {
		m.takesRoot()
	}
	a.begin()
	return a
}
