package integration_test

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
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
	testenv.Variant(t)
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
	o.reads(2, 4, "Nee", "The register now says that there is no impact assessment for “Teller” of Dorp 1")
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

func TestDailyReadingsPrintOnlyJSON(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	o := newObserver(t, "rows.json")
	o.reads(1, 1, "Ja", "In the log")
	ctx, stop := context.WithTimeout(t.Context(), patience)
	defer stop()
	var out bytes.Buffer
	cmd := o.command(ctx, cityproof, "observe", "run", "--daily", "07:30", "--json", "--node", o.node.http, "--trust", o.trust, "--key", o.key)
	cmd.Stdout = &out
	notes, err := cmd.StderrPipe()
	noError(t, err)
	noError(t, cmd.Start())
	waits := false
	for lines := bufio.NewScanner(notes); !waits && lines.Scan(); {
		waits = strings.HasPrefix(lines.Text(), "Next reading")
	}
	stop()
	if err := cmd.Wait(); !waits || !json.Valid(out.Bytes()) {
		t.Errorf("the run ended with %v, and printed\n%s\nwant one line of JSON, and the next reading on standard error", err, &out)
	}
}

func TestAnObserverFollowsATable(t *testing.T) {
	t.Parallel()
	p := newPlace(t)
	o := observer{p, p.start(true)}
	run := []string{"observe", "run", "--fail-on-held", "--node", o.node.http, "--trust", o.trust, "--key", o.key, "--yes"}
	const head, rows = "name,agency,status,start date\n", "Chatbot,Parks,Retired,03/04/2025\n,Parks,Pilot,\n"

	o.write("Tools 2026.csv", "colour,weight\nred,12\n")
	o.must(2, cityproof, "observe", "add", "table", "Tools 2026.csv")
	o.write("Tools 2026.csv", head+rows)
	if out := o.must(2, cityproof, "observe", "add", "table", "Tools 2026.csv"); !strings.Contains(out, "day-first") || !strings.Contains(out, "month-first") {
		t.Fatalf("add says\n%s\nwant both readings of the date", out)
	}
	asked, err := os.ReadFile(filepath.Join(o.dir, "tools-2026.mapping.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	o.write("tools-2026.mapping.yaml", strings.Replace(string(asked), `dates: "?"`, "dates: month-first", 1))
	o.says("line 3: it has no name", "observe", "add", "table", "Tools 2026.csv")
	o.says(`"rows":2,"rows_used":1,"rows_skipped":1`, "observe", "try", "--json")
	o.says("In the log: 2 records", run...)
	o.says("Starts on 2025-03-04", "show", "dep/1", "--node", o.node.http, "--trust", o.trust)

	// Another table of the same file name must not take the source over.
	o.write("tools-2026.json", `[{"name": "Planner"}]`)
	o.must(2, cityproof, "observe", "add", "table", "tools-2026.json")

	for _, reply := range []string{`{"error": "busy"}`, "[]", head} {
		o.write("Tools 2026.csv", reply)
		o.must(3, cityproof, run...)
	}
	o.write("Tools 2026.csv", "name,agency,start date\nChatbot,Parks,03/04/2025\nPlanner,Roads,\n")
	if out := o.must(4, cityproof, run...); !strings.Contains(out, "0 new. 0 changed. Held: the whole reading") {
		t.Fatalf("run says\n%s\nwant a held reading", out)
	}
	o.signs("Held", "observe", "run")
	o.says("Accepted", "observe", "accept", "1")
	o.says("1 new. 0 changed.", run...)
}

func TestAnObserverSeesAPlaceOfALongList(t *testing.T) {
	testenv.Variant(t)
	t.Parallel()
	p := newPlace(t)
	o := observer{p, p.start(true)}
	var rows []string
	for i := range 2100 {
		rows = append(rows, fmt.Sprintf("Kade %d,52.%04[1]d,4.9", i+1))
	}
	write := func() { o.write("poles.csv", "address,latitude,longitude\n"+strings.Join(rows, "\n")) }
	write()
	add := []string{"observe", "add", "table", "poles.csv", "--as", "poles"}
	o.says("again with --organisation NAME", add...)
	add = append(add, "--organisation", "Dorp")
	o.says("2100 places", add...)
	out := o.must(0, cityproof, append(add, "--json")...)
	if !strings.Contains(out, `"rows_used": 2100`) || strings.Contains(out, "names the owner") {
		t.Errorf("observe add --json lacks the account, or misses the owner:\n%s", out)
	}
	o.signs("In the log: 2 records", "observe", "run")
	o.says("2,100 rows", "observe", "status")
	slices.Reverse(rows)
	write()
	o.signs("0 new. 0 changed.", "observe", "run")
	rows = append(rows, "Markt 1,52.5,4.8", "Markt 2,52.6,4.8")
	write()
	o.signs("adds 2 places", "observe", "run")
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
