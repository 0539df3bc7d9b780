package cli_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// nodeFolder makes the keys and the configuration of a node, as cityproof-node init does. more goes into the configuration.
func nodeFolder(t *testing.T, id, more string) (dir string) {
	t.Helper()
	dir = filepath.Join(t.TempDir(), id)
	for _, k := range []struct {
		file string
		role signingkey.Role
		alg  signingkey.Algorithm
	}{
		{"keys/log-ed25519.key", signingkey.Log, signingkey.Ed25519}, {"keys/log-mldsa44.key", signingkey.Log, signingkey.MLDSA44},
		{"registry/keys/log-ed25519.key", signingkey.Log, signingkey.Ed25519}, {"registry/keys/log-mldsa44.key", signingkey.Log, signingkey.MLDSA44},
		{"keys/witness.key", signingkey.Witness, signingkey.Ed25519}, {"keys/mirror.key", signingkey.Mirror, signingkey.Ed25519},
		{"keys/node.key", signingkey.Node, signingkey.Ed25519}, {"keys/tls.key", signingkey.TLS, signingkey.Ed25519},
	} {
		key, err := signingkey.Generate(k.role, "node", k.alg)
		must(t, err)
		file := filepath.Join(dir, k.file)
		must(t, os.MkdirAll(filepath.Dir(file), 0o700))
		must(t, signingkey.WriteFile(file, key.Format()))
	}
	_, name, _ := strings.Cut(id, "-")
	write(t, dir, "node.yaml", []byte("members:\n  - city: "+id+"\n    url: https://"+name+".example\n"+more+"grpc:\n  public: "+name+".example:9090\n"))
	return dir
}

// An alliance of four is founded with one command for each city, one for root.json, and one for who signs it.
func TestFoundingOfAnAlliance(t *testing.T) {
	testenv.Variant(t)
	alliance := "secretariat.example/registry/log"
	secretariat := nodeFolder(t, "xx-secretariat", "  - city: xx-secretariat\n    url: https://secretariat.example/registry\n    registry: true\n    root: root.json\n")
	folders := []string{secretariat, nodeFolder(t, "nl-kanaalstad", ""), nodeFolder(t, "jp-minato", ""), nodeFolder(t, "ke-mwambao", "")}
	t.Chdir(t.TempDir())
	join := func(dir string, args ...string) ran {
		return run(t, append([]string{"join-request", "--config", filepath.Join(dir, "node.yaml"), "--name", "A city", "--plain"}, args...)...)
	}
	join(secretariat).exit(t, 2, "which alliance?")
	init := []string{"alliance", "init", "--config", filepath.Join(secretariat, "node.yaml"), "--name", "Harbour alliance", "--make-keys", "keys"}
	var requests []string
	for _, dir := range folders {
		join(dir, "--alliance", alliance).exit(t, 0, "asks to join", "recovery.key", "cityproof alliance admit")
		requests = append(requests, filepath.Base(dir)+".join.json")
	}
	run(t, append(init, requests[:3]...)...).exit(t, 1, "at least 4 founders")
	run(t, append(init, requests...)...).exit(t, 0, "4, of which 3 must sign", "signed by 0 of its root keys; 3 must")
	run(t, append(init, requests...)...).exit(t, 2, "root.json exists already")
	run(t, "alliance", "sign", "root.json", "--key", "keys/root-1.key", "--key", "keys/root-2.key").exit(t, 0, "2 of its root keys; 3 must", "alliance sign root.json")
	run(t, "alliance", "sign", "root.json", "--key", "keys/secretariat-1.key").exit(t, 1, "no root key")
	run(t, "alliance", "sign", "root.json", "--key", "keys/root-5.key").exit(t, 0, "--root root.json --key SECRETARIAT.key")

	registry := &roster.Roster{}
	enter := func(file []byte) {
		t.Helper()
		entry, _, err := registry.Entry(file)
		must(t, err)
		_, err = registry.Apply(entry, file)
		must(t, err)
	}
	enter(read(t, "root.json"))
	for _, request := range requests {
		run(t, "alliance", "sign", request, "--key", "keys/secretariat-1.key", "--key", "keys/secretariat-3.key").exit(t, 0, "This would admit")
		enter(read(t, request))
	}
	if m := registry.Member("nl-kanaalstad"); m.Entry.GetHttp() != "https://kanaalstad.example" || m.Entry.GetPublishers()[0].GetLabel() != "officer-1" {
		t.Errorf("the entry is %v", m.Entry)
	}
}

func TestJoinRequestTakesKeysThatAreThere(t *testing.T) {
	dir := nodeFolder(t, "nl-kanaalstad", "")
	t.Chdir(dir)
	join := []string{"join-request", "--config", "node.yaml", "--alliance", "secretariat.example/registry/log", "--name", "Kanaalstad", "--plain"}
	run(t, join[:len(join)-1]...).exit(t, 2, "--plain") // new keys, and nobody to choose a passphrase
	run(t, append(join, "--key", "clerk.key", "--key", "dpo.key", "--key", "recovery.key", "--set", "region=eu-west", "--set", "address=https://log.kanaalstad.example")...).exit(t, 0, "Made clerk.key", "Made recovery.key")
	first := read(t, "recovery.key")
	run(t, append(join, "--key", "clerk.key", "--key", "recovery.key")...).exit(t, 0)
	if string(read(t, "recovery.key")) != string(first) {
		t.Error("a key was made anew")
	}
	run(t, append(join, "--set", "mayor=me")...).exit(t, 2, "has an unknown field or value")
	a, err := act.Parse(read(t, "nl-kanaalstad.join.json"))
	must(t, err)
	if a.Member.Entry.GetPublishers()[0].GetLabel() != "officer-1" || a.VerifyPossession(nil) != nil {
		t.Errorf("the entry is %v", a.Member.Entry)
	}
}

// Whoever signs a version of root.json sees whose keys come and go, not only how many there are.
func TestHoldersSeeWhatTheySign(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	out, args := w.in("root.3.json"), []string{"alliance", "next-root", "--out", w.in("root.3.json")}
	for i := range 5 {
		key := w.key(fmt.Sprintf("thief %d", i+1), signingkey.Root)
		args = append(args, "--root-key", strings.TrimSpace(run(t, "keygen", key, "--public").out))
	}
	w.do(args...).exit(t, 0, "from now on", "The old keys count until")
	holder := w.key("root 1", signingkey.Root)
	w.do("alliance", "sign", out, "--key", holder).exit(t, 0, "It changes version 2", "until now", "root key", "from now on")
	run(t, "alliance", "sign", out, "--key", holder).exit(t, 2, "can't be shown", "name version 2 with --root", "cityproof use")
}

func TestSignFetchesTheVersionsThatAHolderLacks(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	old, err := w.Root.Format()
	must(t, err)
	must(t, os.WriteFile(w.in("old.json"), old, 0o600))
	w.Next(func(d *root.Draft) { d.Terms.Name = "Renamed" })
	next, holder := w.in("next.json"), w.key("root 1", signingkey.Root)
	run(t, "alliance", "next-root", "--root", w.in("old.json"), "--out", next).exit(t, 0)
	run(t, "alliance", "sign", next, "--key", holder, "--root", w.in("old.json")).exit(t, 0, "It changes version 3")
	w.do("alliance", "sign", next, "--key", w.key("root 2", signingkey.Root)).exit(t, 0, "It changes version 3")
}

func TestStatusTellsWhoIsSilent(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	w.away["ke-mwambao"] = true
	w.do("alliance", "status").exit(t, 0, "the node of ke-mwambao does not answer")
	w.do("key", "request", "--label", "officer-1", "--city", "jp-minato", "--key", w.in("new.key")).exit(t, 2, "has an officer officer-1 already")
	if _, err := os.Stat(w.in("new.key")); err == nil {
		t.Error("a key was made that can't be used")
	}
}
