package desk_test

import (
	"bufio"
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"filippo.io/age"
	"filippo.io/age/armor"
	"github.com/spf13/pflag"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/memory"
	"github.com/cityproof/cityproof/internal/audit/remote"
	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/publish"
	"github.com/cityproof/cityproof/internal/desk"
	"github.com/cityproof/cityproof/internal/office/connect"
	"github.com/cityproof/cityproof/internal/office/profile"
	"github.com/cityproof/cityproof/internal/testkit/towntest"
)

func TestMain(m *testing.M) {
	debug.SetGCPercent(400) // Each test starts a node, whose buffers would otherwise start a collection.
	os.Exit(m.Run())
}

const passphrase = "twelve small ducks"

// workplace is a running "cityproof desk" with its city's node.
type workplace struct {
	t *testing.T
	*towntest.Town
	dir, key, home string
	cut            atomic.Bool            // the node can't be reached
	asked          atomic.Pointer[func()] // is called with each request to the node
}

func startDesk(t *testing.T, locked bool, setup ...towntest.Setup) *workplace {
	t.Helper()
	o := &workplace{t: t, Town: towntest.Start(t, setup...), dir: t.TempDir()}
	key := towntest.KeyFile(towntest.Officer())
	if locked {
		key = lock(t, key)
	}
	o.key = write(t, t.TempDir(), "officer.key", key)
	write(t, o.dir, "cityproof.yaml", []byte("language: en\ncountry: NL\nmap: "+o.URL+"/tiles/{z}/{x}/{y}.png\nnode: "+o.line()+"\n"))
	o.home = openDesk(t, t.TempDir(), o.dir, "--key", o.key, "--trust", o.Trust)
	return o
}

// lock encrypts a key file with the passphrase, and with so little work that each page can open it.
func lock(t *testing.T, key []byte) []byte {
	t.Helper()
	to, err := age.NewScryptRecipient(passphrase)
	must(t, err)
	to.SetWorkFactor(2)
	var b bytes.Buffer
	armored := armor.NewWriter(&b)
	w, err := age.Encrypt(armored, to)
	must(t, err)
	_, err = w.Write(key)
	must(t, errors.Join(err, w.Close(), armored.Close()))
	return b.Bytes()
}

// newOfficer returns an officer whose settings and cache are in a folder. Her warnings go to warn, unless that is nil.
func newOfficer(t testing.TB, settings string, opts connect.OfficerOptions, warn func(profile.Warning)) *connect.Officer {
	if warn == nil {
		warn = func(profile.Warning) {}
	}
	checks := new(connect.TrustChecks)
	user := &profile.Profile{
		Getenv: func(name string) string {
			return map[string]string{"HOME": settings, "XDG_CONFIG_HOME": settings, "XDG_CACHE_HOME": settings}[name]
		},
		Nodes: new(remote.Nodes), Now: time.Now, Rand: rand.Reader, LastRoot: new(profile.LastRoot),
		Warn: warn, Named: func(string) {}, UsedRoot: func(*root.Root) {}, UsedTrust: checks.Last.Store,
	}
	user.Nodes.Cache = memory.Cache(user.CacheFile(""))
	t.Cleanup(user.Nodes.Close)
	officer := connect.NewOfficer(&connect.Session{
		Profile: user, Checks: checks, Note: func(string) {}, Used: func(string) {}, UsedAlliance: func(*root.Root) {},
		Progress:     func(string) (func(done, total uint64), func()) { return func(_, _ uint64) {}, func() {} },
		ProofCommand: func(file string) string { return file },
	}, opts)
	t.Cleanup(officer.Close)
	return officer
}

func officerWithoutNode(t *testing.T) *connect.Officer {
	return newOfficer(t, t.TempDir(), connect.OfficerOptions{}, nil)
}

// desks has the desks of openDesk, by their addresses.
var desks sync.Map

// openDesk serves a desk until the test ends, and returns its address. It takes the arguments of "cityproof desk".
func openDesk(t *testing.T, settings string, args ...string) (home string) {
	t.Helper()
	var opts connect.OfficerOptions
	flags := pflag.NewFlagSet("desk", pflag.ContinueOnError)
	flags.StringVar(&opts.Key, "key", "", "")
	flags.StringVar(&opts.Trust, "trust", "", "")
	flags.StringVar(&opts.Root, "root", "", "")
	flags.BoolVar(&opts.Movable, "last", false, "")
	must(t, flags.Parse(args))
	var d *desk.Desk
	officer := newOfficer(t, settings, opts, func(w profile.Warning) { d.Warn(w) })
	folder, err := officer.OpenFolder(flags.Arg(0))
	must(t, err)
	server := httptest.NewUnstartedServer(nil)
	d = desk.New(desk.Options{
		Host: server.Listener.Addr().String(), Folder: folder.Path, Workspace: folder.Workspace, Movable: opts.Movable, Gone: folder.Remembered,
		Access: officer, Spell: publish.Spell, Close: func() { _ = server.Listener.Close() },
	})
	desks.Store(d.URL(), d)
	server.Config.Handler = d
	server.Start()
	t.Cleanup(func() {
		server.Close()
		desks.Delete(d.URL())
		must(t, d.Close())
	})
	return d.URL()
}

// runDeskCommand runs "cityproof desk" until the test ends, and returns its address.
func runDeskCommand(t *testing.T, settings string, args ...string) (home string) {
	t.Helper()
	return runDeskAt(t, time.Now, settings, args...)
}

// runDeskAt is runDeskCommand with a clock.
func runDeskAt(t *testing.T, now func() time.Time, settings string, args ...string) (home string) {
	t.Helper()
	ctx, stop := context.WithCancel(t.Context())
	printed, out := io.Pipe()
	code := make(chan int, 1)
	a := &app.App{In: strings.NewReader(""), Out: out, Err: out, Now: now, Rand: rand.Reader,
		Getenv: func(name string) string {
			return map[string]string{"HOME": settings, "XDG_CONFIG_HOME": settings, "XDG_CACHE_HOME": settings}[name]
		}}
	go func() {
		defer out.Close()
		code <- cli.Main(ctx, a, append([]string{"desk"}, args...))
	}()
	t.Cleanup(func() {
		if stop(); <-code != 0 {
			t.Error("the desk ended with an error")
		}
	})
	for lines := bufio.NewScanner(printed); !strings.HasPrefix(home, "http"); home = strings.TrimSpace(lines.Text()) {
		if !lines.Scan() {
			t.Fatal("the desk did not start:", home)
		}
	}
	go func() { _, _ = io.Copy(io.Discard, printed) }()
	return home
}

// line returns the address of a proxy in front of the node.
func (o *workplace) line() string {
	node, err := url.Parse(o.URL)
	must(o.t, err)
	proxy := httputil.NewSingleHostReverseProxy(node)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if asked := o.asked.Load(); asked != nil {
			(*asked)()
		}
		if o.cut.Load() {
			panic(http.ErrAbortHandler)
		}
		proxy.ServeHTTP(w, r)
	}))
	o.t.Cleanup(server.Close)
	return server.URL
}

// tab opens the desk's first page, which judges the city by the whole rule book.
func (o *workplace) tab() *tab {
	o.t.Helper()
	return o.visit("")
}

// visit opens one of the desk's pages in a new tab.
func (o *workplace) visit(page string) *tab {
	o.t.Helper()
	return newTab(o.t).visit(o.home + page)
}

func inDays(days int) string { return time.Now().UTC().AddDate(0, 0, days).Format("2 January 2006") }

// promise writes a promise, and returns the page that signs it.
func (o *workplace) promise() *tab {
	o.t.Helper()
	return o.visit("new/promise").fill("What will your city do", "We publish every camera.", "By when", inDays(90)).
		choose("The consequence", "None").press("Check what").shows(say("desk.check"), "We publish every camera.")
}

// draftCameras saves the draft that cameras would, without the interview. It returns its path.
func (o *workplace) draftCameras() string {
	return write(o.t, o.dir, "station-square-cameras.yaml", []byte(towntest.Cameras()))
}

// publishCameras publishes that draft as dep/1 and use/1.
func (o *workplace) publishCameras() {
	o.t.Helper()
	o.ask("publish", o.draftCameras(), "--key", o.key, "--yes").exit(o.t, 0)
}

// cameras answers the interview about cameras, and returns the page that signs them.
func (o *workplace) cameras() *tab {
	o.t.Helper()
	b := o.visit("new/camera")
	b.fill("What do people call it?", "Station Square cameras", "What does it do?", "They film the square.", "On which day", inDays(20)).
		choose("What is it for?", "Safety and security").press("Continue")
	b.choose("Can you make out", "Yes").choose("What else does it do?", "Nothing").choose("How long", "For a fixed time").fill("For how long?", "7").press("Continue")
	b.choose("police", "No, never").choose("Who else", "Nobody").press("Continue")
	b.choose("avoid", "No").choose("harm", "Not yet").fill("When will the assessment be public?", inDays(15)).press("Continue")
	return b.fill("The name of the office", "Public space office", "Where can people ask?", "privacy@city.example", "Which law and article?", "Municipalities Act, 151c").
		choose("On which ground?", "Official authority").choose("Who stores the data?", "cloud").press("Check what")
}

// ask runs a command against the desk's node, in this process.
func (o *workplace) ask(args ...string) ran {
	o.t.Helper()
	return run(o.t, append(args, "--node", o.URL, "--trust", o.Trust)...)
}

// ran is the exit code of a command, and all that it printed.
type ran struct {
	code int
	out  string
}

func run(t testing.TB, args ...string) ran {
	t.Helper()
	return runAt(t, time.Now, args...)
}

// runAt is run with a clock.
func runAt(t testing.TB, now func() time.Time, args ...string) ran {
	t.Helper()
	var out bytes.Buffer
	settings := map[string]string{"XDG_CONFIG_HOME": t.TempDir()}
	a := &app.App{Out: &out, Err: &out, Now: now, Rand: rand.Reader, Getenv: func(name string) string { return settings[name] }}
	code := cli.Main(t.Context(), a, args)
	return ran{code, out.String()}
}

// exit holds a run to its exit code and to what it prints.
func (r ran) exit(t testing.TB, code int, want ...string) {
	t.Helper()
	if r.code != code {
		t.Fatalf("exits %d, want %d\n%s", r.code, code, r.out)
	}
	for _, w := range want {
		if !strings.Contains(r.out, w) {
			t.Errorf("does not say %q:\n%s", w, r.out)
		}
	}
}

func write(t testing.TB, dir, name string, data []byte) string {
	t.Helper()
	path := filepath.Join(dir, name)
	if err := os.WriteFile(path, data, 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func read(t testing.TB, path string) []byte {
	t.Helper()
	b, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
