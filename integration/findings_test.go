package integration_test

import (
	"encoding/json"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// In the demo, Mina al-Lulu is late with two reviews.
func TestSecretariatTellsCityDisputesSecretariatAnswers(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	const secretariat, late = "xx-secretariat", "om-mina-al-lulu"
	dir, p := t.TempDir(), newPlace(t)
	site := serveDemo(t, dir)
	ago := func(days int) string { return time.Now().UTC().AddDate(0, 0, -days).Format(time.DateOnly) }
	anybody := func(want int, args ...string) string {
		t.Helper()
		out, code := p.run(cityproof, append(args, "--root", dir+"/root.json")...)
		if code != want {
			t.Fatalf("cityproof %q: exit code %d, want %d\n%s", args, code, want, out)
		}
		return out
	}
	as := func(member string, want int, args ...string) string {
		t.Helper()
		folder := filepath.Join(dir, member)
		var settings struct{ Nodes []struct{ Name, HTTP string } }
		if err := json.Unmarshal(read(t, dir+"/demo.json"), &settings); err != nil {
			t.Fatal(err)
		}
		node := settings.Nodes[slices.IndexFunc(settings.Nodes, func(n struct{ Name, HTTP string }) bool { return n.Name == member })].HTTP
		return anybody(want, slices.Concat(args, []string{"--node", node, "--workspace", folder + "/declarations/cityproof.yaml", "--key", folder + "/officer-1.key", "--yes", "--final"})...)
	}
	contains(t, as(secretariat, 1, "findings", "publish", late, "--told", ago(13)), "would be void")
	contains(t, as(secretariat, 0, "findings", "publish", late, "--told", ago(14)), "Will publish 1 record") // The demo has published the other.
	contains(t, as(secretariat, 0, "findings", "publish", late, "--told", ago(14)), "Nothing new")
	const finding = secretariat + "/fin/6"
	contains(t, anybody(0, "findings", "verify", finding), "TRUE")
	contains(t, as(city, 1, "findings", "dispute", finding, "--text", "Not ours."), "not a finding about "+city)
	as(late, 0, "findings", "dispute", finding, "--text", "Tomorrow.")
	contains(t, as(late, 1, "findings", "dispute", finding, "--text", "Again."), "you have disputed it")
	awaitPage(t, site+"/en/board", "2 disputes wait")
	as(secretariat, 0, "withdraw", "fin/6", "--reason", "The city is right.")
	awaitPage(t, site+"/en/board", "1 dispute waits")
	contains(t, anybody(0, "findings", "tell", late), "The finding "+finding+" about this was withdrawn")
	contains(t, anybody(1, "audit", "--as-of", ago(2)), secretariat+"/fin/2 has the same scorecard") // The demo's fork makes the verdict false.
}
