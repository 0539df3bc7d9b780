package integration_test

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// observer runs cityproof observe against a node.
type observer struct {
	*place
	node *process
}

func newObserver(t *testing.T, from string) observer {
	t.Helper()
	p := newPlace(t)
	p.write("rows.json", "[]")
	p.must(0, cityproof, "observe", "add", "nl-algorithm-register", from, "--licence", "CC0-1.0", "--name", "De Stadskrant", "--contact", "info@stadskrant.example")
	return observer{p, p.start(true)}
}

func (o observer) says(want string, args ...string) {
	o.t.Helper()
	if out := o.must(0, cityproof, args...); !strings.Contains(strings.Join(strings.Fields(out), " "), want) {
		o.t.Fatalf("cityproof %q says\n%s\nwant %q in it", args, out, want)
	}
}

func (o observer) signs(want string, args ...string) {
	o.t.Helper()
	o.says(want, append(args, "--node", o.node.http, "--trust", o.trust, "--key", o.key, "--yes")...)
}

// reads runs the observer on a day on which the register has the first n rows.
func (o observer) reads(day, n int, assessed, want string) {
	o.t.Helper()
	var rows []string
	for i := range n {
		rows = append(rows, fmt.Sprintf(`{"id":"%d","title":"Teller","organisatie":"Dorp %[1]d","status":"in_gebruik","impactassessment":%q}`, i+1, assessed))
	}
	o.write("rows.json", fmt.Sprintf(`{"fetched_at":"2026-05-%02dT07:00:00Z","algoritmes":[%s]}`, day, strings.Join(rows, ",")))
	o.signs(want, "observe", "run")
}

func TestAnObserverFollowsARegister(t *testing.T) {
	t.Parallel()
	o := newObserver(t, "rows.json")
	o.reads(1, 4, "Ja", "In the log: 5 records")
	if err := os.RemoveAll(filepath.Join(o.dir, "observed")); err != nil {
		t.Fatal(err)
	}
	o.reads(2, 4, "Nee", "0 new. 0 changed. Held: 4 assessments")
	o.says("Ja → Nee Dorp 4: Teller", "observe", "held")
	o.must(2, cityproof, "observe", "pause")
	o.showsHeld(true)
	o.says("4 rows", "observe", "status")
	o.must(2, cityproof, "observe", "dismiss", "1")
	o.must(2, cityproof, "observe", "accept", "2")
	o.says("Accepted", "observe", "accept", "1")
	o.reads(2, 4, "Nee", "The register no longer mentions an impact assessment for “Teller” of Dorp 1")
	o.showsHeld(false)
	o.reads(3, 3, "Nee", "1 missing for the first time")
	o.reads(4, 3, "Nee", "1 gone")
	o.reads(5, 4, "Nee", "1 back")

	// The observer corrects one record, withdraws one and erases one. The next reading undoes none of that.
	o.write("cityproof.yaml", "language: nl\n")
	o.signs("In the log", "publish", o.write("fix.yaml", "amend: dep/1\nreason: We misread it.\nset: {status: pilot}\n"))
	o.says("Observer", "show", "dep/1", "--node", o.node.http, "--trust", o.trust)
	o.signs("In the log", "withdraw", "dep/2", "--reason", "It is a test row.")
	o.signs("In the log", "erase", "dep/3", "--revision", "2", "--ground", "court_order", "--emergency", "--authority", "Court", "--reason", "It names a person.")
	o.signs("In the log", "publish", o.write("answer.yaml", "notice: response\nin_reply_to: dep/1\ntext: We did assess it.\n"))
	o.reads(6, 4, "Nee", "0 new. 0 changed.")
	o.reads(7, 5, "Nee", "In the log: entry")
	o.reads(8, 5, "Ja", "Held: 3 assessments")
	o.showsHeld(true)
}

func (o observer) showsHeld(want bool) {
	o.t.Helper()
	for _, path := range []string{"/en", "/en/organisations/Dorp%201"} {
		until(o.t, path+" tells whether something waits", func() bool {
			code, page := callBy(o.t, http.DefaultClient, http.MethodGet, o.node.http+path, nil)
			return code == http.StatusOK && strings.Contains(string(page), "waiting for a person") == want
		})
	}
}

// TestTheDutchRegisterIsObservedAndBrowsable logs how long it takes, with -v.
func TestTheDutchRegisterIsObservedAndBrowsable(t *testing.T) {
	testenv.Long(t)
	o := newObserver(t, testenv.Shared(t, "nl-algoritmeregister"))
	const answer = "32 new. 4 changed. 3 published anew. Held: 21 assessments from Ja to Nee at 14 organisations, while the register's dates stood still."
	o.says(answer, "observe", "try", "--since", "2026-05-13")
	start := time.Now()
	o.signs(answer, "observe", "run")
	site, err := client.NewWeb(o.node.http, client.HTTPOptions{})
	if err != nil {
		t.Fatal(err)
	}
	defer site.Close()
	for path, want := range map[string]string{"en/records/" + city + "/dep/1463": "has not said this here", "en/organisations/IND": "The register has a new text"} {
		for deadline := time.Now().Add(patience); ; <-time.After(100 * time.Millisecond) {
			page, err := site.Get(t.Context(), path, 1<<20)
			if strings.Contains(string(page), want) {
				break
			}
			if time.Now().After(deadline) {
				t.Fatalf("%s does not say %q (%v)", path, want, err)
			}
		}
	}
	t.Logf("both files observed and browsable after %v", time.Since(start))
}
