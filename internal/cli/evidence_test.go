package cli_test

import (
	"encoding/hex"
	"encoding/json"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/evidence"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// A log that signed two histories is in doubt until its keys are changed and the root holders settle the proof.
func TestProofAgainstALogIsShownAndSettled(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	city := w.Cities["nl-kanaalstad"]
	keys, err := w.Roster.Member(city.ID).LogVerifiers()
	must(t, err)
	head := func(name string) evidence.Head {
		return evidence.Head{Note: city.Note(t, 9, proof.LeafHash([]byte(name)), alliancetest.FoundedAt), Key: keys[0]}
	}
	e, err := evidence.NewE1(head("one"), head("another"))
	must(t, err)
	file := write(t, w.dir, "fork.evidence", e.Format())
	torn := write(t, w.dir, "torn.evidence", e.Format()[:100])
	w.kept, err = json.Marshal(map[string]any{"evidence": []client.KnownEvidence{{Key: "3e09", Evidence: e.Format()}}})
	must(t, err)

	w.do("evidence", "verify", file).exit(t, 0, "PROVEN", "kanaalstad.example/log")
	w.do("evidence", "verify", write(t, w.dir, "evidence.json", w.kept)).exit(t, 0, "PROVEN", "kanaalstad.example/log")
	w.do("evidence", "verify", write(t, w.dir, "none.json", []byte(`{"evidence":[]}`))).exit(t, 1, "NOT PROVEN")
	w.do("evidence", "verify", file, torn).exit(t, 1, "NOT PROVEN", "ignore the proofs that fail")
	w.do("evidence", "list", "--node", w.url+"/jp-minato").exit(t, 0, "PROVEN: 3e09")
	w.do("evidence", "list", "--node", w.url+"/jp-minato", "--json").exit(t, 0, `"verdict": "proven"`)
	w.do("evidence", "list").exit(t, 0, "PROVEN", "kanaalstad.example/log")
	w.do("evidence", "show", "3e09").exit(t, 3, "keeps no proof") // That name is only the server's word.
	w.do("evidence", "show", "3e", "--node", w.url+"/jp-minato").exit(t, 0, string(e.Format()))
	w.do("evidence", "show", "4f", "--node", w.url+"/jp-minato").exit(t, 3, "keeps no proof 4f")

	// The fork comes first and in red, whether or not the registry has the proof.
	forkComesFirst := func() {
		t.Helper()
		w.columns = 80
		defer func() { w.columns = 0 }()
		if out := w.do("alliance", "status").out; !strings.HasPrefix(out, "\x1b[31mFORK: there is proof that the log kanaalstad.example/log") || strings.Contains(out, "All is well") {
			t.Errorf("status prints:\n%s", out)
		}
		w.do("watch", "--once").exit(t, 1, "\x1b[31m", "kanaalstad.example/log: RED")
	}
	forkComesFirst()
	w.do("alliance", "submit", file).exit(t, 0)
	forkComesFirst()
	if out := w.do("watch", "--once").out; strings.Index(out, city.ID+"    STATE") > strings.Index(out, "jp-minato") || strings.Contains(out, "\x1b") {
		t.Errorf("watch prints to a pipe:\n%s", out)
	}
	w.do("alliance", "show", city.ID).exit(t, 0, "IN DOUBT", "there is proof that the key", "What was final stays true")
	w.do("alliance", "status").exit(t, 0, "there is proof against nl-kanaalstad", "cityproof alliance show nl-kanaalstad")
	moved := nodeFolder(t, city.ID, "    log_name: log-2\n") + "/node.yaml"
	w.do("member", "change", "--config", moved).exit(t, 2, "a move must name the head", "/checkpoint")
	name := w.Roster.Member(city.ID).Doubts[0].Proof
	holders := []string{"--key", w.key("root 1", signingkey.Root), "--key", w.key("root 2", signingkey.Root), "--key", w.key("root 3", signingkey.Root)}
	settle := append([]string{"alliance", "restore", city.ID, "--settles", hex.EncodeToString(name[:4])}, holders...)
	w.do(settle...).exit(t, 1, "new log keys")

	dir := nodeFolder(t, city.ID, "")
	change := []string{"member", "change", "--city", city.ID, "--key", w.key("nl-kanaalstad officer-1", signingkey.Publisher), "--key", w.key("nl-kanaalstad officer-2", signingkey.Publisher), "--new", dir + "/keys/log-ed25519.key"}
	w.do(change...).exit(t, 2, "name both files")
	w.do(append(change, "--new", dir+"/keys/log-mldsa44.key")...).exit(t, 0, "Done")
	w.do(settle...).exit(t, 0, "settle proofs against nl-kanaalstad")
	w.do("alliance", "show", city.ID).exit(t, 0, "nl-kanaalstad: member and witness\n", "stopped")
	w.do("alliance", "status", "--json").exit(t, 0, `"forked": []`)
}

func TestCommandsNameWhoHeldTheKeysOfAForkedLog(t *testing.T) {
	t.Parallel()
	const town = "nl-kanaalstad"
	w := newWorld(t)
	w.Rehost(town, "xx-host")
	fork := w.Cities[town].TwoRoots(t, 9)
	w.Put(fork)
	w.Rehost(town, "xx-next")
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	for _, args := range [][]string{
		{"evidence", "verify", write(t, w.dir, "fork.evidence", fork)},
		{"alliance", "status"},
		{"alliance", "show", town},
		{"audit", town},
		{"watch", "--once"},
		{"search", "camera"},
		{"findings", "tell", town, "--rule", "O-21"},
	} {
		got := w.do(args...)
		said := strings.Join(strings.Fields(got.out+got.err), " ")
		if !strings.Contains(said, "keys were held by xx-host") || strings.Contains(said, "against "+town) {
			t.Errorf("%v does not lay the fork to the host: %+v", args, got)
		}
	}
}

// After lost keys or a fork a log goes on elsewhere: the city asks with its new node's keys, the root holders sign.
func TestLogGoesOnElsewhere(t *testing.T) {
	w := newWorld(t)
	w.do("use", w.url+"/jp-minato", "--yes").exit(t, 0)
	t.Chdir(t.TempDir())
	dir := nodeFolder(t, "nl-kanaalstad", "    log_name: log-2\n")
	end := write(t, w.dir, "last.checkpoint", w.Cities["nl-kanaalstad"].Note(t, 9, proof.LeafHash(nil), alliancetest.FoundedAt))
	w.do("member", "change", "--config", dir+"/node.yaml", "--end", end).exit(t, 0, "let the log of nl-kanaalstad go on elsewhere", "kanaalstad.example/log-2", "at size 9", "alliance sign nl-kanaalstad.move.json")
	w.do("member", "change", "--config", dir+"/node.yaml", "--key", w.key("nl-kanaalstad officer-1", signingkey.Publisher)).exit(t, 2, "leave out --key")
	request := read(t, "nl-kanaalstad.move.json")
	for _, verb := range []string{"move", "sign"} {
		w.do("alliance", verb, "nl-kanaalstad.move.json", "--key", w.key("root 1", signingkey.Root), "--yes").exit(t, 1, "can drop or replace final entries", "--accept-end")
	}
	if string(read(t, "nl-kanaalstad.move.json")) != string(request) {
		t.Fatal("a holder signed a named end without accepting it")
	}
	w.do("alliance", "move", "nl-kanaalstad.move.json", "--accept-end", "--key", w.key("root 1", signingkey.Root), "--key", w.key("root 2", signingkey.Root)).exit(t, 0, "2 of the root keys")
	w.do("alliance", "move", "nl-kanaalstad.move.json", "--accept-end", "--key", w.key("root 3", signingkey.Root)).exit(t, 0, "Done")
	w.do("alliance", "show", "nl-kanaalstad").exit(t, 0, "The root holders chose its end, at size 9")
	if got := w.Roster.Member("nl-kanaalstad"); got.Origin() != "kanaalstad.example/log-2" || got.Earlier[0].End.Size != 9 {
		t.Errorf("the log is %s, the earlier ones %+v", got.Origin(), got.Earlier)
	}
	w.do("alliance", "show", "nl-kanaalstad").exit(t, 0, "with which this one begins")

	// The new log never starts. Only a quorum's word for that makes the next move name an end.
	dir = nodeFolder(t, "nl-kanaalstad", "    log_name: log-3\n")
	w.do("member", "change", "--config", dir+"/node.yaml", "--out", w.in("named.json")).exit(t, 0, "at size 9")
	w.away["jp-minato"] = true
	if got := w.do("member", "change", "--config", dir+"/node.yaml", "--out", w.in("open.json")); got.code != 0 || strings.Contains(got.out, "at size 9") {
		t.Errorf("with two other witnesses: %+v", got)
	}
}
