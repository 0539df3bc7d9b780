package desk_test

import (
	"bufio"
	"bytes"
	"cmp"
	"crypto/rand"
	"errors"
	"fmt"
	"net/http"
	"net/http/cookiejar"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/net/html"
	"golang.org/x/sync/errgroup"

	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/operate"
	"github.com/cityproof/cityproof/internal/demo"
	"github.com/cityproof/cityproof/internal/desk/gate"
	"github.com/cityproof/cityproof/internal/node/config"
	"github.com/cityproof/cityproof/internal/node/pilot"
	"github.com/cityproof/cityproof/internal/testkit/inbox"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// servedPilot is a pilot with the real program as its gate.
type servedPilot struct {
	t                              testing.TB
	program, pilot, dir, url, node string
	await                          func(path string)
	mail                           *inbox.Server
	process                        *exec.Cmd
}

func newGate(t testing.TB) *servedPilot {
	testenv.SkipInRace(t)
	ports, release, err := demo.FreePorts(1)
	must(t, err)
	t.Cleanup(release)
	g := &servedPilot{t: t, program: filepath.Join(t.TempDir(), "cityproof"), dir: t.TempDir(), url: "http://" + ports[0], mail: inbox.Start(t)}
	if out, err := exec.Command("go", "build", "-ldflags=-w", "-o", g.program, "../../cmd/cityproof").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return g
}

func servePilot(t testing.TB, flags ...string) *servedPilot {
	testenv.Require(t, "landlock", gate.CheckConfinement() == nil, "a kernel with Landlock")
	g := newGate(t)
	g.pilot = t.TempDir()
	g.await = startPilot(t, g.pilot, append(flags, "--desks", g.url)...)
	g.await("log/final")
	cfg, err := config.Load(pilot.ConfigFile(g.pilot))
	must(t, err)
	g.node = cfg.Members[0].URL
	g.start("--pilot", g.node)
	return g
}

// launch runs the program until the test ends, and returns the first address that it prints.
func (g *servedPilot) launch(home string, args ...string) (*exec.Cmd, string) {
	cmd := exec.Command(g.program, args...)
	cmd.Stderr, cmd.Env = g.t.Output(), []string{"HOME=" + home}
	out, err := cmd.StdoutPipe()
	must(g.t, errors.Join(err, cmd.Start()))
	g.t.Cleanup(func() { end(cmd) })
	for lines := bufio.NewScanner(out); lines.Scan(); {
		if address := anAddress.FindString(lines.Text()); address != "" {
			return cmd, address
		}
	}
	g.t.Fatal("it has not started:", args)
	return nil, ""
}

func end(cmd *exec.Cmd) {
	_ = cmd.Process.Signal(os.Interrupt)
	_ = cmd.Wait()
}

var anAddress = regexp.MustCompile(`http://\S+`)

func (g *servedPilot) start(flags ...string) {
	g.process, _ = g.launch(g.dir, append([]string{"desks", "--url", g.url, "--dir", g.dir, "--mail-from", "desks@pilot.example", "--mail-server", g.mail.Address}, flags...)...)
}

// desks returns the ids of the gate's child processes.
func (g *servedPilot) desks() (pids []int) {
	all, _ := filepath.Glob("/proc/[0-9]*/status")
	for _, file := range all {
		if b, _ := os.ReadFile(file); bytes.Contains(b, fmt.Appendf(nil, "PPid:\t%d\n", g.process.Process.Pid)) {
			pid, _ := strconv.Atoi(filepath.Base(filepath.Dir(file)))
			pids = append(pids, pid)
		}
	}
	return pids
}

func browser(t testing.TB) *tab {
	jar, _ := cookiejar.New(nil)
	b := newTab(t)
	b.client = &http.Client{Jar: jar}
	return b
}

// by returns the same browser for another test.
func (b *tab) by(t testing.TB) *tab { return &tab{t: t, client: b.client, url: b.url} }

func (g *servedPilot) invite(city string) string {
	var out bytes.Buffer
	a := &app.App{Out: &out, Err: &out, Now: time.Now, Rand: rand.Reader, Getenv: func(string) string { return "" }}
	code := operate.Main(g.t.Context(), a, []string{"invite", city, "--dir", g.pilot})
	ran{code, out.String()}.exit(g.t, 0)
	g.await(city + "/api/v1/log")
	return regexp.MustCompile(`http\S+/#\w{16}`).FindString(out.String())
}

// pressAndReload presses a button that shows sheets, and sends its form again as a reload does. The codes must stay.
func (b *tab) pressAndReload(button string) *tab {
	b.t.Helper()
	reload := b.pressing(button)
	printed := b.press(button).codes()
	if shown := b.load(reload).codes(); !slices.Equal(shown, printed) {
		b.t.Errorf("after a reload the codes are %q, want %q", shown, printed)
	}
	return b
}

// join takes an officer from the invitation to her desk. It returns the codes of her key and of the spare key.
func (g *servedPilot) join(city string) (*tab, []string) {
	link := g.invite(city)
	b := browser(g.t).visit(link).press(say("served.open")).fill("Mail address", "Officer@"+city+".example", "Your invitation", link).press("Continue")
	b.shows(say("served.warning")).lacks("this computer", say("invite.steps"))
	codes := b.fill("What is your city called?", "Town "+city, "Passphrase", passphrase, "Once more", passphrase).pressAndReload("Ask to join").codes()
	b.press(say("start.sheet.done")).lacks(g.dir, say("desk.join.recovery"))
	if len(g.desks()) == 1 { // A new desk goes on where this one was.
		end(g.process)
		g.start("--pilot", g.node)
	}
	b.tick(say("invite.compared")).press("Continue").shows("My desk")
	g.await(city + "/log/final")
	return b, codes
}

func (b *tab) codes() []string {
	return regexp.MustCompile(`([0-9A-Z]{4} ){14}`).FindAllString(b.text(), -1)
}

// add has the officer of nl-dorp add a colleague, who logs in.
func (g *servedPilot) add(officer *tab, address string) *tab {
	officer.visit("/nl-dorp/people").fill("Mail address", address).press(say("served.add")).shows(say("served.people.mailed", "address", address))
	return g.enter(officer.t, address)
}

func (g *servedPilot) enter(t testing.TB, address string) *tab {
	return browser(t).visit(anAddress.FindString(g.mail.Next(t, address))).press("Log in")
}

// typeInto fills the fields with some ids.
func (b *tab) typeInto(pairs ...string) *tab {
	fields := elements(b.doc, "input")
	for pair := range slices.Chunk(pairs, 2) {
		enter(fields[slices.IndexFunc(fields, func(n *html.Node) bool { return attr(n, "id") == pair[0] })], pair[1])
	}
	return b
}

func (b *tab) draftPromise(desk, text string) *tab {
	return b.visit(desk+"new/promise").fill("What will your city do", text, "By when", inDays(90)).choose("The consequence", "None").press("Check what")
}

func eventually(t testing.TB, what string, ok func() bool) {
	t.Helper()
	for deadline := time.Now().Add(2 * time.Minute); !ok(); time.Sleep(100 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("waited in vain for", what)
		}
	}
}

func (b *tab) awaits(address, text string) *tab {
	b.t.Helper()
	eventually(b.t, address+" to say "+text, func() bool { return strings.Contains(b.visit(address).text(), text) })
	return b
}

// memoryOf adds up a line of the processes' smaps_rollup, in MiB.
func memoryOf(line string, pids ...int) (total float64) {
	for _, pid := range pids {
		b, _ := os.ReadFile(fmt.Sprintf("/proc/%d/smaps_rollup", pid))
		_, rest, _ := strings.Cut(string(b), "\n"+line+":")
		var kib float64
		_, _ = fmt.Sscan(rest, &kib)
		total += kib / 1024
	}
	return total
}

// BenchmarkGate compares a gate with 20 cities and one local desk, and lets ten officers sign at once.
//
//	go test ./internal/desk -run NONE -bench Gate -benchtime 100x
func BenchmarkGate(b *testing.B) {
	g := servePilot(b)
	var officers []*tab
	for i := range testenv.Size(1, 20) {
		officer, _ := g.join(fmt.Sprint("nl-town-", i))
		officers = append(officers, officer)
	}
	end(g.process)
	g.start("--pilot", g.node)
	var signing errgroup.Group
	signers := officers[:testenv.Size(1, 10)]
	for _, o := range signers {
		o.draftPromise(o.url.Path, "We publish every camera.").typePassphrase(passphrase)
	}
	for _, o := range signers {
		signing.Go(func() error { o.sign(); return nil })
	}
	var signed atomic.Bool
	go func() { _ = signing.Wait(); signed.Store(true) }()
	peak, begun := 0.0, time.Now()
	for all := append(g.desks(), g.process.Process.Pid); !signed.Load(); time.Sleep(50 * time.Millisecond) {
		peak = max(peak, memoryOf("Pss", all...))
	}
	waited := time.Since(begun)
	if peak > 1024 {
		b.Errorf("signing took %.0f MiB, and the manual promises 1 GiB", peak)
	}

	homes, _ := filepath.Glob(g.dir + "/cities/nl-town-0/homes/*")
	local, address := g.launch(homes[0], "desk", g.dir+"/cities/nl-town-0/workspace")
	pages, took := []string{"", "records", "new/camera"}, map[string]float64{}
	round := func() {
		for _, page := range pages {
			for _, base := range []string{address, g.url + "/nl-town-0/"} {
				begun := time.Now()
				if status, _, _ := officers[0].get(base+page, ""); status != http.StatusOK {
					b.Fatal(base+page, status)
				}
				took[base+page] += time.Since(begun).Seconds()
			}
		}
	}
	round()
	clear(took)
	oneDesk := memoryOf("Rss", local.Process.Pid)
	for b.Loop() {
		round()
	}
	for _, page := range pages {
		name := path.Base(cmp.Or(page, "home"))
		b.ReportMetric(took[g.url+"/nl-town-0/"+page]/took[address+page], name+"-served/local")
		b.ReportMetric(1000*took[address+page]/float64(b.N), name+"-local-ms")
	}
	// The gate alone is what remains once its desks have ended.
	b.ReportMetric(memoryOf("Rss", g.process.Process.Pid)/oneDesk, "gate/desk-memory")
	b.ReportMetric(oneDesk, "desk-MiB")
	b.ReportMetric(peak, "signing-MiB")
	b.ReportMetric(waited.Seconds(), "signing-s")
}

// BenchmarkPageOfTwentyTowns compares the whole gate, with all that it has started for that page, and one served desk.
//
//	go test ./internal/desk -run NONE -bench TwentyTowns -benchtime 20x
func BenchmarkPageOfTwentyTowns(b *testing.B) {
	const address = "privacy@region.example"
	g := servePilot(b)
	for i := range testenv.Size(2, 20) {
		city := fmt.Sprint("nl-town-", i)
		g.join(city)
		must(b, gate.Folder(g.dir).Appoint(b.Context(), city, address))
	}
	end(g.process)
	g.start("--pilot", g.node)
	browser(b).visit(g.url).fill("Mail address", address).press(say("served.login.mail"))
	she, page := g.enter(b, address), 0.0
	for b.Loop() {
		she.visit("/").shows("Town nl-town-1").lacks("unknown")
		page = max(page, memoryOf("Rss", append(g.desks(), g.process.Process.Pid)...))
	}
	b.ReportMetric(float64(len(g.desks())), "desks-started")
	she.visit("/nl-town-0/")
	b.ReportMetric(page, "page-MiB")
	b.ReportMetric(page/memoryOf("Rss", g.desks()...), "page/desk-memory")
}
