package integration_test

import (
	"fmt"
	"math/rand/v2"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/inbox"
)

// largeTown is a town of a pilot, whose officer has a table of systems with long texts, and a desk.
type largeTown struct {
	*country
	id   string
	rows int
	// signing is what pressing the button has cost, until the receipts were final and the pilot had indexed them.
	signing effort

	desk        string // its address, without the last slash
	deskProcess *os.Process
	requests    atomic.Int64 // to the pilot
}

// effort is what some work has cost.
type effort struct {
	own, node time.Duration // processor time of the desk or the command, and of the pilot
	requests  int64
	peak      int64 // bytes of a command
}

// largeTable is the file of the town's systems, in its folder.
const largeTable = "systems.csv"

// emptyTown has its table and its desk, and has published nothing. It uses the programs in a folder, or
// those of this code if that is "".
func emptyTown(t testing.TB, programs string, rows int) *largeTown {
	t.Helper()
	town := &largeTown{country: &country{pilotServer: newPilot(t)}, rows: rows}
	if programs != "" {
		town.bin = programs
		town.program = filepath.Join(programs, "cityproof-node")
	}
	town.flags = append(town.flags, "--mail-to", "ops@pilot.example", "--mail-server", inbox.Start(t).Address) // for its reminders
	town.countRequests()
	town.start()

	invited := town.inviteTowns("Town 1,office@town.example\n")[0]
	town.id = invited.City
	town.run(town.id, "join-request", invited.Link.Invitation, "--name", invited.Name, "--plain", "--yes")
	town.write("cityproof.yaml", "language: en\ncountry: NL\naccountable: Town hall\ncontact: open@town.example\ncity: "+town.id+"\nnode: "+invited.Link.URL+"\n")
	town.write(largeTable, longSystems(rows))
	town.startDesk()
	return town
}

func (town *largeTown) signByCommand() {
	town.write("written.yaml", longSystemsMapping)
	town.byCommand("", "import", "table", largeTable, "--mapping", "written.yaml", "--update", "--yes")
}

func (town *largeTown) signAtDesk() {
	t := town.t
	columns := bring(t, town.desk, largeTable, longSystems(town.rows))
	check := columns.press("Continue", func(form url.Values) {
		form.Set("case", "other")
		for n := range columns.doc.Descendants() { // All rows are the town's, and may be public.
			for _, a := range n.Attr {
				if a.Key == "name" && strings.HasPrefix(a.Val, "rows.") {
					form.Set(a.Val, "yes")
				}
			}
		}
	}).press("No time", nil)
	town.signing = town.atDesk(func() {
		done := textOf(check.press("Sign and publish", nil).doc)
		if !strings.Contains(done, "It is public") || strings.Contains(done, "not final yet") {
			t.Fatalf("the table is not final: %s", done)
		}
		town.settle()
	})
}

// countRequests puts the pilot behind a proxy. Call it before start.
func (town *largeTown) countRequests() {
	behind, err := url.Parse(town.direct)
	noError(town.t, err)
	l, err := net.Listen("tcp", freePorts(town.t, 1)[0])
	noError(town.t, err)
	town.url = "http://" + l.Addr().String()
	town.flags = append(town.flags, "--http", behind.Host)

	server := &http.Server{ReadHeaderTimeout: patience, Handler: &httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) {
			town.requests.Add(1)
			r.SetURL(behind)
			r.Out.Host = r.In.Host
		},
		ErrorHandler: func(w http.ResponseWriter, _ *http.Request, _ error) { w.WriteHeader(http.StatusBadGateway) },
	}}
	go func() { _ = server.Serve(l) }() // It ends with Close.
	town.t.Cleanup(func() { _ = server.Close() })
}

func (town *largeTown) write(name, content string) {
	noError(town.t, os.WriteFile(filepath.Join(town.home, town.id, name), []byte(content), 0o600))
}

// officersCommand prepares cityproof in the town's folder, without the tests' settings of Go's runtime.
func (town *largeTown) officersCommand(args ...string) *exec.Cmd {
	own := &place{dir: filepath.Join(town.home, town.id)}
	cmd := own.command(town.t.Context(), filepath.Join(filepath.Dir(town.program), "cityproof"), args...)
	cmd.Env = append(cmd.Env, "GOGC=", "GOMAXPROCS=", "BROWSER=true")
	return cmd
}

func (town *largeTown) startDesk() {
	cmd := town.officersCommand("desk", ".")
	printed, err := cmd.StdoutPipe()
	noError(town.t, err)
	noError(town.t, cmd.Start())
	town.t.Cleanup(func() { _ = cmd.Wait() }) // The test's end kills it.
	town.desk = deskAddress(town.t, printed)
	town.deskProcess = cmd.Process
}

// atDesk measures some work of the desk, once the pilot is at rest.
func (town *largeTown) atDesk(work func()) effort {
	town.settle()
	own, node, requests := processorTime(town.t, town.deskProcess.Pid), town.used(), town.requests.Load()
	work()
	return effort{own: processorTime(town.t, town.deskProcess.Pid) - own, node: town.used() - node, requests: town.requests.Load() - requests}
}

// click opens a page of the desk, which must have a text.
func (town *largeTown) click(page, want string) effort {
	return town.atDesk(func() {
		if text := textOf(loadPage(town.t, http.MethodGet, town.desk+page, "", nil).doc); !strings.Contains(text, want) {
			town.t.Fatalf("%s lacks %q: %.2000s", page, want, text)
		}
	})
}

// byCommand measures a command that must print a text, with all that the pilot does because of it.
func (town *largeTown) byCommand(want string, args ...string) effort {
	town.settle()
	node, requests := town.used(), town.requests.Load()
	cmd := town.officersCommand(args...)
	out, err := cmd.CombinedOutput()
	if err != nil || !strings.Contains(string(out), want) {
		town.t.Fatalf("%q: %v, want %q in\n%.4000s", args, err, want, out)
	}

	town.settle()
	own := spentBy(cmd.ProcessState)
	return effort{own: own.cpu, node: town.used() - node, requests: town.requests.Load() - requests, peak: own.peak}
}

const longSystemsMapping = `rows: systems
ours: yes
public: yes
have: yes
columns:
  Name: name
  Description: summary
  Purpose: purpose
  Status: status
  Legal basis: legal_basis
`

// longSystems returns a table whose rows have about 2,400 bytes of invented prose each. A row becomes
// a system and a data use.
func longSystems(rows int) string {
	random := rand.New(rand.NewPCG(1, 2))
	syllables := strings.Fields("ba ke mo ri tu sa len dor vik pra")
	word := func() string {
		return syllables[random.IntN(len(syllables))] + syllables[random.IntN(len(syllables))] + syllables[random.IntN(len(syllables))]
	}
	prose := func(sentences int) string {
		all := make([]string, sentences)
		for i := range all {
			all[i] = "The"
			for range 12 {
				all[i] += " " + word()
			}
		}
		return strings.Join(all, ". ") + "."
	}

	var table strings.Builder
	table.WriteString("Name,Description,Purpose,Status,Legal basis\n")
	for i := range rows {
		fmt.Fprintf(&table, "Check %s %d,%s,%s,In use,%s\n", word(), i+1, prose(15), prose(6), prose(2))
	}
	return table.String()
}
