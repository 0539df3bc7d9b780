package integration_test

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/demo"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// An alliance is founded, a city joins it later, and what both declare is final. Whoever has root.json, and nothing else, verifies the
// receipts; while a city's node is gone the others prove them anew.
func TestReceiptsNeedOnlyRootJSON(t *testing.T) {
	t.Parallel()
	a := newAlliance(t, 3)
	newcomer := a.newMember("ke-mwambao", "mwambao.example")
	newcomer.takesRoot()
	newcomer.start()
	a.admit(newcomer)
	var receipts []string
	for _, m := range a.all {
		receipts = append(receipts, m.declare(0, patience))
	}
	// Fetched receipts are final too, by the command or by URL, and show names the witnesses.
	dir := t.TempDir()
	a.wants(here{}, 0, cityproof, "receipt", "not/1", "--node", newcomer.url, "--root", a.root, "--out", dir)
	shown := a.wants(here{}, 0, cityproof, "show", "not/1", "--node", newcomer.url, "--root", a.root)
	if _, witnesses, _ := strings.Cut(shown, "\nWitnesses"); !strings.Contains(witnesses, "saw") {
		t.Errorf("show names no witnesses:\n%s", shown)
	}
	index := regexp.MustCompile(`entry\s+(\d+)`).FindStringSubmatch(shown)[1]
	file, _, err := newcomer.get(newcomer, "/api/v1/receipts/"+index+".receipt")
	if err == nil {
		err = os.WriteFile(filepath.Join(dir, "web.receipt"), file, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	a.verify(0, filepath.Join(dir, "not-1.receipt"), filepath.Join(dir, "web.receipt"))
	early := newcomer.declare(0, 0) // not final yet
	newcomer.awaitFinal()
	a.audit(a.all...)
	newcomer.kill()
	a.renew(append(receipts, early)...)
	mirror := a.all[1]
	until(t, "a mirror serves the final receipt", func() bool {
		file, _, err = mirror.get(mirror, "/api/v1/receipts/ke-mwambao/"+index+".receipt")
		return err == nil && strings.Contains(string(file), `"authority":`)
	})
	receipts = append(receipts, filepath.Join(dir, "mirrored.receipt"))
	if err := os.WriteFile(receipts[len(receipts)-1], file, 0o600); err != nil {
		t.Fatal(err)
	}
	for _, path := range []string{"ke-mwambao/18446744073709551615.receipt", "ke-mwambao/-1.receipt", "ke-mwambao/0", "xx-nobody/0.receipt"} {
		if _, code, err := mirror.get(mirror, "/api/v1/receipts/"+path); code != 404 {
			t.Errorf("the receipt %s: status %d, %v, want 404", path, code, err)
		}
	}
	for _, m := range a.all {
		m.kill()
	}
	a.verify(0, append(receipts, early)...)
	if s := a.wants(here{}, 3, cityproof, "alliance", "status", "--root", a.root); !strings.Contains(s, "none of the 4 witnesses answers") {
		t.Errorf("the status while nobody is there: %s", s)
	}
}

// The demo leaves an alliance behind that goes on, and describes it for other programs.
func TestDemoGoesOn(t *testing.T) {
	testenv.Long(t)
	dir := filepath.Join(t.TempDir(), "demo")
	table := filepath.Join(t.TempDir(), "systems.csv")
	noError(t, os.WriteFile(table, []byte(systemsTable), 0o600))

	told := 0 // bytes of the story
	for _, words := range []string{"Founding an alliance", "Going on with the alliance"} {
		cmd := exec.Command(cityproofNode, "demo", "--once", "--cities", "3", "--dir", dir, "--import", "table="+table)
		cmd.Env = append(os.Environ(), thrifty...)
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("the demo: %v\n%s", err, out)
		}
		contains(t, string(out), words, "are true and final", "the others proved it")
		story, err := os.ReadFile(filepath.Join(dir, "story.txt"))
		if err != nil {
			t.Fatal(err)
		}
		contains(t, string(story), "The secretariat admits all who asked", "pothole-finder")
		contains(t, string(story[told:]), "all true and final", "FALSE:", "PROVEN:")
		told = len(story)
	}
	checkDemoHasAPast(t, dir)
	checkDemoOutlivesAFailedCheck(t, dir)
	var d demo.Description
	b, err := os.ReadFile(filepath.Join(dir, "demo.json"))
	if err == nil {
		err = json.Unmarshal(b, &d)
	}
	if err != nil || len(d.Nodes) != 4 || d.Nodes[0].Role != "secretariat" || d.Nodes[1].Role != "city" {
		t.Fatalf("demo.json: %+v, %v", d, err)
	}
	for _, n := range d.Nodes {
		host := strings.TrimSuffix(n.Origin, "/log")
		for vkey, name := range map[string]string{n.LogVKey: n.Origin, n.WitnessVKey: host + "/witness", n.MirrorVKey: host + "/mirror"} {
			if k, err := checkpoint.ParseVKey(vkey); err != nil || k.Name != name {
				t.Errorf("%s: the key %q is of %q, want %q: %v", n.Name, vkey, k.Name, name, err)
			}
		}
	}
}
