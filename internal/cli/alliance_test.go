package cli_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// T-11: what is kept at first contact is signed, and kept only if a person says that it is the right one. Later versions are taken
// by themselves, each proven by the one before, never back.
func TestT11FirstContact(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	host := w.url + "/jp-minato"
	w.do("use", w.url+"/nowhere").exit(t, 3, "has no root.json", "hint:")
	w.do("use", "http://127.0.0.1:1").exit(t, 3, "hint:")
	w.do("alliance", "status").exit(t, 2, "which alliance?", "cityproof use HOST")
	w.do("use", host).exit(t, 2, "needs a terminal", "--yes")
	w.ask("n\n", "use", host).exit(t, 1, "not confirmed", "nothing was kept")
	w.ask("y\n", "use", host).exit(t, 0, w.Root.ID.String(), "Alliance of the tests", "Kept as")
	w.do("use", host).exit(t, 0, "You know it", "version 2")

	if first, err := root.Parse(read(t, filepath.Join(w.settings, "cityproof", "root.1.json"))); err != nil || !w.Root.Follows(first) {
		t.Errorf("version 1 is not kept: %v", err)
	}
	kept := func(name string) []byte { return read(t, filepath.Join(w.settings, "cityproof", name)) }
	second := kept("root.json")
	w.mu.Lock()
	w.Next(func(d *root.Draft) { d.Terms.Name = "Renamed" })
	w.mu.Unlock()
	w.do("alliance", "status").exit(t, 0, "Renamed: root.json version 3")
	if !bytes.Equal(kept("root.2.json"), second) || !bytes.Equal(kept("root.json"), kept("root.3.json")) || bytes.Equal(kept("root.json"), second) {
		t.Error("the profile does not hold every version, and the newest as root.json")
	}

	other := newWorld(t)
	other.settings = w.settings
	other.do("use", other.url+"/jp-minato").exit(t, 0, "version 3") // it is behind
	other.Next(func(d *root.Draft) { d.Terms.Name = "Not the same" })
	other.do("use", other.url+"/jp-minato").exit(t, 1, "two versions 3 of root.json", "tell other cities")
	w.do("use", host).exit(t, 0, "Renamed")
}

func TestOfficersKeyComesInByTwoSignaturesAndGoesByTwo(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	one, two := w.key("nl-kanaalstad officer-1", signingkey.Publisher), w.key("nl-kanaalstad officer-2", signingkey.Publisher)
	file := w.in("officer-3.json")
	w.do("key", "request", "--label", "officer-3", "--plain").exit(t, 2, "which city?")
	w.do("key", "request", "--label", "officer-3", "--city", "nl-nowhere", "--plain").exit(t, 2, "is no member")
	w.do("key", "request", "--label", "officer-3", "--city", "nl-kanaalstad", "--plain", "--out", file).exit(t, 0, "officer-3, key ", "cityproof key approve "+file)
	w.do("key", "request", "--label", "officer-4", "--city", "nl-kanaalstad").exit(t, 2, "is labelled officer-3")
	w.do("key", "doctor").exit(t, 1, "does not know this publisher key")
	w.ask("n\n", "key", "approve", file, "--key", one).exit(t, 1, "Ask the city", "nothing was signed")
	w.do("key", "approve", file, "--key", one).exit(t, 0, "1 of the member's keys")
	w.do("key", "approve", file, "--key", one).exit(t, 0, "1 of the member's keys") // again: it counts once
	w.do("key", "approve", file, "--key", w.key("jp-minato officer-1", signingkey.Publisher)).exit(t, 1, "may not sign this")
	w.do("key", "approve", file, "--key", two).exit(t, 0, "Done, as entry", "change the entry of nl-kanaalstad")
	w.do("key", "doctor").exit(t, 0, "officer-3 of nl-kanaalstad")
	w.do("key", "approve", file, "--key", one).exit(t, 1, "does not follow the last one about nl-kanaalstad")

	w.do("key", "retire", "officer-9", "--city", "nl-kanaalstad", "--key", one).exit(t, 2, "has no officer", "alliance show")
	w.do("key", "retire", "officer-3", "--city", "nl-kanaalstad", "--key", one, "--key", w.key("nl-kanaalstad recovery", signingkey.Recovery), "--reason", "a stolen laptop").exit(t, 0, "Done, as entry")
	w.do("alliance", "show", "nl-kanaalstad").exit(t, 0, "stopped", "a stolen laptop")
	w.do("key", "doctor").exit(t, 1, "or it was retired")
	w.do("alliance", "status").exit(t, 0, "a stopped key of nl-kanaalstad has no end yet")
}

func TestCityChangesItsEntryAndLeaves(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w := newWorld(t)
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	one, recovery := w.key("jp-minato officer-1", signingkey.Publisher), w.key("jp-minato recovery", signingkey.Recovery)
	change := func(args ...string) ran {
		return w.do(append([]string{"member", "change", "--city", "jp-minato", "--out", w.in("change.json")}, args...)...)
	}
	change("--key", one).exit(t, 2, "would change nothing")
	change("--key", one, "--set", "mayor=Somebody").exit(t, 2, "--set mayor=Somebody")
	change("--key", one, "--set", "address=ftp://x").exit(t, 2, "without TLS only for an address in private space")
	change("--key", one, "--new", w.key("another root", signingkey.Root)).exit(t, 2, "alliance next-root")
	change("--key", one, "--new", w.key("one log", signingkey.Log)).exit(t, 2, "changed together")
	change("--key", one, "--set", "grpc=new.minato.example:9090", "--new", w.key("new tls", signingkey.TLS)).exit(t, 0, "until now", "from now on", "new.minato.example:9090", "key approve", "into the place of the tls key")
	w.do("key", "approve", w.in("change.json"), "--key", recovery).exit(t, 0, "Done")
	if m := w.Roster.Member("jp-minato"); m.Entry.GetGrpc() != "new.minato.example:9090" || !bytes.Equal(m.Entry.GetTlsKey(), alliancetest.Public("new tls")) {
		t.Errorf("the entry is %v", m.Entry)
	}
	w.do("member", "leave", "--city", "jp-minato", "--key", one, "--key", recovery).exit(t, 0, "end the membership of jp-minato")
	w.do("alliance", "status").exit(t, 0, "has left", "admit another member", "cityproof alliance next-root")
}

func TestRootHoldersDecideOfflineOneAfterAnother(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	t.Chdir(w.dir)
	w.do("alliance", "remove", "ke-mwambao", "--reason", "no city any more", "--key", w.key("root 1", signingkey.Root)).exit(t, 0, "too few", "cityproof alliance sign ke-mwambao.remove.json", "cityproof alliance submit ke-mwambao.remove.json")
	w.do("alliance", "submit", "ke-mwambao.remove.json").exit(t, 1, "too few", "hint:")
	w.away["ke-mwambao"] = true
	for _, name := range []string{"root 2", "root 3"} {
		run(t, "alliance", "sign", "ke-mwambao.remove.json", "--key", w.key(name, signingkey.Root)).exit(t, 0, "remove ke-mwambao from the alliance", "no city any more")
	}
	w.do("alliance", "submit", "ke-mwambao.remove.json").exit(t, 0, "The registry has it")
	w.do("alliance", "restore", "ke-mwambao", "--key", "root-1.key", "--key", "root-2.key", "--key", "root-3.key").exit(t, 0, "take ke-mwambao back")
	w.do("alliance", "restore", "ke-mwambao", "--settles", "3e09", "--key", "root-1.key").exit(t, 2, "no open proof against ke-mwambao")
	w.do("alliance", "admit", "ke-mwambao.remove.json", "--key", "root-1.key").exit(t, 1, "it would remove ke-mwambao")
}

func TestShowTellsAllOfAMemberIn80Columns(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w := newWorld(t)
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	for _, args := range [][]string{{"alliance", "show", "nl-kanaalstad"}, {"alliance", "status"}} {
		r := w.do(args...)
		r.exit(t, 0, "nl-kanaalstad")
		for line := range strings.Lines(r.out) {
			if n := len([]rune(strings.TrimSuffix(line, "\n"))); n > 80 {
				t.Errorf("%v prints %d columns: %s", args, n, line)
			}
		}
	}
	r := w.do("alliance", "show", "nl-kanaalstad", "--json")
	var standing map[string]any
	if err := json.Unmarshal([]byte(r.out), &standing); err != nil || standing["entry"] == nil {
		t.Errorf("JSON: %v\n%s", err, r.out)
	}
	var status struct{ Members map[string]string }
	if err := json.Unmarshal([]byte(w.do("alliance", "status", "--json").out), &status); err != nil || len(status.Members) != 4 {
		t.Errorf("JSON: %v %v", err, status)
	}
	w.do("alliance", "show", "nl-nowhere").exit(t, 2, "is no member", "alliance status")
}

func TestNextRootSaysTheSameForAnotherYear(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	out := w.in("root.3.json")
	w.do("alliance", "next-root", "--out", out).exit(t, 0, "version 3", "signed by 0 of its root keys; 3 must", "cityproof alliance sign")
	w.do("alliance", "next-root", "--out", out).exit(t, 2, "exists already")
	next, err := root.Parse(read(t, out))
	must(t, err)
	if err := w.Root.CheckNext(next); err != nil || next.Terms.WitnessesSince != 1 {
		t.Errorf("CheckNext = %v, witnesses since %d", err, next.Terms.WitnessesSince)
	}
	for _, name := range []string{"root 1", "root 2", "root 3"} {
		w.do("alliance", "sign", out, "--key", w.key(name, signingkey.Root)).exit(t, 0, next.ID.String(), "of the version before")
	}
	w.do("alliance", "submit", out).exit(t, 0)
	w.do("alliance", "status").exit(t, 0, "version 3")

	fifth := alliancetest.NewCity(t, "kr-busan")
	w.mu.Lock() // a request of the last command may still be answered
	w.Admit(fifth)
	w.mu.Unlock()
	w.do("alliance", "next-root", "--out", w.in("4"), "--witness", "jp-minato", "--witness", "nl-kanaalstad", "--witness", "kr-busan").exit(t, 1, "3 witnesses")
	w.do("alliance", "next-root", "--out", w.in("4"), "--witness", "jp-minato", "--witness", "nl-kanaalstad", "--witness", "kr-busan", "--witness", "ke-mwambao", "--heads").exit(t, 0, "last head", "kanaalstad.example/log at size 0")
	if next, err = root.Parse(read(t, w.in("4"))); err != nil || next.Terms.WitnessesSince != 4 || next.Witness("kr-busan") == nil {
		t.Errorf("terms %+v, %v", next.Terms, err)
	}
	w.do("alliance", "next-root", "--out", w.in("5"), "--witness", "nl-nowhere").exit(t, 2, "is no member")
}

func TestRenewalKeepsTheWitnesses(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.mu.Lock()
	old := w.Witnesses()[0]
	changed := old.Renew(t, old.Origin, map[string]string{"mirror": "new mirror"})
	w.Put(changed.Act(t, w.Roster, act.Change, changed.Keys("officer-1", "recovery", "mirror")...).Format())
	w.mu.Unlock()
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	for since, args := range map[int64][]string{1: nil, 3: {"--update", old.ID}} {
		out := w.in(fmt.Sprint(since))
		w.do(append([]string{"alliance", "next-root", "--out", out}, args...)...).exit(t, 0)
		next, err := root.Parse(read(t, out))
		must(t, err)
		if next.Terms.WitnessesSince != since {
			t.Errorf("next-root %v: witnesses since %d, want %d", args, next.Terms.WitnessesSince, since)
		}
	}
}

func TestSecretariatAdmitsSeveralAtOnce(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w := newWorld(t)
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	var files []string
	for _, id := range []string{"kr-busan", "fr-lyon"} {
		c := alliancetest.NewCity(t, id)
		files = append(files, write(t, w.dir, id+".join.json", c.Act(t, w.Roster, act.Admit, c.AllKeys()...).Format()))
	}
	admit := append([]string{"alliance", "admit"}, files...)
	w.do(append(admit, "--key", w.key("secretariat 1", signingkey.Secretariat))...).exit(t, 0, "1 of the secretariat's keys", "alliance admit "+files[1])
	w.do(append(admit, "--key", w.key("secretariat 2", signingkey.Secretariat))...).exit(t, 0, "admit kr-busan", "admit fr-lyon", "Ask the city")
	if w.Roster.Member("fr-lyon") == nil {
		t.Error("fr-lyon is no member")
	}
	c := alliancetest.NewCity(t, "kr-bu-san").Edit(func(m *registryv1.Member) { m.Name = proto.String("A trap") })
	trap := write(t, w.dir, "trap.json", c.Act(t, w.Roster, act.Admit, c.AllKeys()...).Format())
	w.do("alliance", "admit", trap, "--key", w.in("secretariat-1.key"), "--key", w.in("secretariat-2.key")).exit(t, 1, "can be taken for kr-busan", "nothing was entered")
}

func TestAuditAndWatchAnAlliance(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	w := newWorld(t)
	w.kept = []byte(`{"evidence": []}`)
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	w.do("audit", "--alliance").exit(t, 3, "COULD NOT TELL  the registry: 6 entries", "no anchor", "TRUE            nl-kanaalstad")
	w.mu.Lock()
	w.Anchor()
	w.mu.Unlock()
	w.do("audit", "nl-kanaalstad", "--json").exit(t, 0, `"id": "nl-kanaalstad"`)
	w.do("audit", "nl-nowhere").exit(t, 2, "alliance status")
	w.do("watch", "--once").exit(t, 0, "registry of 7 entries", "nl-kanaalstad")
	w.away["jp-minato"] = true
	w.do("watch", "--once", "jp-minato").exit(t, 3, "AWAY")
}

func TestNextRootWarnsOfARemovedWitness(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.Do(w.Cities["ke-mwambao"], act.Remove, "root 1", "root 2", "root 3")
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	w.do("alliance", "next-root", "--out", w.in("next")).exit(t, 0, "ke-mwambao has left, was removed or is in doubt, but stays a witness")
}

func TestStatusNamesANodeThatIsNotReady(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.Anchor()
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	w.unready = "ke-mwambao"
	if out := w.do("alliance", "status").out; strings.Count(out, "is not ready") != 1 || !strings.Contains(out, "ke-mwambao/readyz") {
		t.Errorf("status does not name that node, and only that one:\n%s", out)
	}
}
