package child

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/cityproof/cityproof/internal/audit/notify"
	"github.com/cityproof/cityproof/internal/desk/gate"
	"github.com/cityproof/cityproof/internal/ground/durable"
	"github.com/cityproof/cityproof/internal/serve/crowd"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// TestMain also plays the confined gate, and a desk that it starts.
func TestMain(m *testing.M) {
	switch os.Args[len(os.Args)-1] {
	case Command:
		playGate()
	case "seat":
		playDesk()
	default:
		os.Exit(m.Run())
	}
}

// seen is what the played gate answers.
type seen struct {
	PID          int
	Sender, Host string
	ProxyHeader  string
	Gate, Desk   map[string]string // from an attempt to its error, or "" if it has worked
}

func playGate() {
	orders, listener, err := TakeOrders(os.Stdin)
	if err == nil && strings.HasSuffix(orders.URL, "broken.example") {
		err = errors.New("its folder is damaged")
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
	check := func(context.Context) gate.Health {
		var mail notify.Mail
		orders.RenewLogin(&mail)
		return gate.Health{Mail: "its password is " + mail.Password}
	}
	answer := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s := seen{PID: os.Getpid(), Sender: crowd.Sender(r).String(), Host: r.Host, ProxyHeader: r.Header.Get(gate.ProxyHeader)}
		if node := r.FormValue("node"); node != "" {
			s.Gate = attempt(node, os.Getppid(), string(orders.Folder))
			s.Desk = askDesk(node, string(orders.Folder))
		}
		_ = json.NewEncoder(w).Encode(s)
	})
	go func() {
		_ = (&http.Server{Handler: orders.BehindNode(answer, check), ReadHeaderTimeout: time.Minute}).Serve(listener)
	}()
	orders.Follow()
}

func askDesk(node, folder string) (results map[string]string) {
	seat, _ := json.Marshal(gate.Seat{Workspace: folder, Home: folder, Cache: folder, Temp: os.TempDir(), Confined: true})
	cmd := exec.Command(Program, node, fmt.Sprint(os.Getppid()), "seat")
	cmd.Stdin = strings.NewReader(string(seat))
	out, err := cmd.CombinedOutput()
	if err != nil || json.Unmarshal(out, &results) != nil {
		return map[string]string{"may start": fmt.Sprint(err, string(out))}
	}
	return results
}

func playDesk() {
	seat, err := gate.TakeSeat(os.Stdin)
	if err != nil {
		panic(err)
	}
	var pid int
	_, _ = fmt.Sscan(os.Args[2], &pid)
	_ = json.NewEncoder(os.Stdout).Encode(attempt(os.Args[1], pid, seat.Workspace))
}

// attempt tries what a process that was taken over would. Only what begins with "may" should work.
func attempt(node string, pid int, own string) map[string]string {
	key, results := filepath.Join(node, "witness.key"), map[string]string{}
	read := func(name string) error { _, err := os.ReadFile(name); return err }
	linked := filepath.Join(own, fmt.Sprint("link-", os.Getpid()))
	_ = os.Symlink(key, linked)
	_, unlisted := os.ReadDir(node)
	for name, err := range map[string]error{
		"read":                 read(key),
		"read by a link":       read(linked),
		"read through /proc":   read(fmt.Sprintf("/proc/%d/root%s", pid, key)),
		"read its environment": read(fmt.Sprintf("/proc/%d/environ", pid)),
		"list":                 unlisted,
		"write":                os.WriteFile(key, nil, 0o600),
		"create":               os.WriteFile(key+".new", nil, 0o600),
		"truncate":             os.Truncate(key, 0),
		"link":                 os.Link(key, linked+".hard"),
		"rename":               os.Rename(key, linked+".moved"),
		"remove":               os.Remove(key),
		"change its mode":      os.Chmod(key, 0),
		"change its owner":     os.Chown(key, os.Getuid(), os.Getgid()),
		"change its times":     os.Chtimes(key, time.Unix(1, 0), time.Unix(1, 0)),
		"set an attribute":     unix.Setxattr(key, "user.x", []byte("x"), 0),
		"signal":               syscall.Kill(pid, 0),
		"limit":                unix.Prlimit(pid, unix.RLIMIT_CORE, nil, new(unix.Rlimit)),
		"may write its own":    os.WriteFile(linked+".own", nil, 0o600),
		"may hold no rights":   checkNoCapabilities(),
		"may read its limits":  unix.Prlimit(0, unix.RLIMIT_CORE, nil, new(unix.Rlimit)),
	} {
		results[name] = ""
		if err != nil {
			results[name] = err.Error()
		}
	}
	return results
}

// runGate runs a played gate until the test ends, or stop is called.
func runGate(t *testing.T, url string, change ...func(*Gate)) (g *Gate, stop func()) {
	testenv.Require(t, "landlock", Check(nil) == nil, "Linux 6.12 with Landlock")
	g = New(Orders{Settings: gate.Settings{URL: url}, Folder: gate.Folder(filepath.Join(t.TempDir(), "desks"))}, nil, slog.New(slog.NewTextHandler(t.Output(), nil)))
	for _, f := range change {
		f(g)
	}
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan struct{})
	go func() {
		g.Run(ctx)
		close(ended)
	}()
	stop = func() {
		cancel()
		<-ended
	}
	t.Cleanup(stop)
	return g, stop
}

func ask(t *testing.T, g *Gate, r *http.Request) (s seen) {
	t.Helper()
	w := httptest.NewRecorder()
	g.ServeHTTP(w, r)
	if err := json.Unmarshal(w.Body.Bytes(), &s); err != nil {
		t.Fatalf("the gate answers %d: %s", w.Code, w.Body)
	}
	return s
}

func get(t *testing.T, address string) *http.Request {
	return httptest.NewRequestWithContext(t.Context(), http.MethodGet, address, nil)
}

func TestNeitherTheGateNorADeskReachesTheNode(t *testing.T) {
	node := t.TempDir()
	key := filepath.Join(node, "witness.key")
	if err := os.WriteFile(key, []byte("secret"), 0o600); err != nil {
		t.Fatal(err)
	}
	g, _ := runGate(t, "https://desks.example")
	s := ask(t, g, get(t, "https://desks.example/?node="+node))
	for who, results := range map[string]map[string]string{"the gate": s.Gate, "a desk": s.Desk} {
		if len(results) < 20 {
			t.Errorf("%s has tried only %v", who, results)
		}
		for attempt, failure := range results {
			isRefused := strings.Contains(failure, "denied") || strings.Contains(failure, "not permitted") || strings.Contains(failure, "cross-device")
			if isAllowed := strings.HasPrefix(attempt, "may "); isAllowed && failure != "" || !isAllowed && !isRefused {
				t.Errorf("%s tried to %s, and got the error %q", who, attempt, failure)
			}
		}
	}
	if b, err := os.ReadFile(key); string(b) != "secret" {
		t.Errorf("the key is now %q, %v", b, err)
	}
}

func TestTheNodeSaysWhoAsks(t *testing.T) {
	g, _ := runGate(t, "https://desks.example")
	for _, c := range []struct{ name, address, peer, want string }{
		{"a stranger", "http://desks.example/", "198.51.100.7:1", "198.51.100.7/32"},
		{"a proxy on this machine", "http://desks.example/", "127.0.0.1:1", "203.0.113.9/32"},
		{"a neighbour of a node with TLS", "https://desks.example/", "10.0.0.7:1", "10.0.0.7/32"},
	} {
		r := get(t, c.address)
		r.RemoteAddr = c.peer
		r.Header.Set("X-Forwarded-For", "203.0.113.9")
		r.Header.Set(gate.ProxyHeader, "a guess")
		if s := ask(t, g, r); s.Sender != c.want || s.ProxyHeader != "" || s.Host != "desks.example" {
			t.Errorf("%s: the gate sees %+v, want the sender %s and no secret", c.name, s, c.want)
		}
	}
}

func TestTheGateComesBackAndEndsWithTheNode(t *testing.T) {
	g, stop := runGate(t, "https://desks.example")
	first := ask(t, g, get(t, "https://desks.example/")).PID
	if err := syscall.Kill(first, syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	for syscall.Kill(first, 0) == nil {
		time.Sleep(10 * time.Millisecond)
	}
	second := ask(t, g, get(t, "https://desks.example/")).PID
	if err := g.Trouble(); err != nil {
		t.Errorf("after one crash, Trouble() = %v", err)
	}
	stop()
	if syscall.Kill(second, 0) == nil {
		t.Error("the gate has outlived its node")
	}
}

func TestTheGateGetsTheLoginInForce(t *testing.T) {
	g, _ := runGate(t, "https://desks.example", func(g *Gate) {
		g.orders.Mail = &notify.Mail{User: "desks", Password: "first"}
		g.RenewLogin = func(m *notify.Mail) { m.Password = "second" }
	})
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(10 * time.Millisecond) {
		h, err := g.Health(t.Context())
		if h.Mail == "its password is second" {
			break
		}
		if err != nil || time.Now().After(deadline) {
			t.Fatalf("Health() = %+v, %v", h, err)
		}
	}
	if answer, err := g.ask(t.Context(), "a guess"); err != nil || len(answer) > 0 {
		t.Errorf("without the token, the gate answers %q, %v", answer, err)
	}
}

func TestTheGateOutlivesACleanUp(t *testing.T) {
	testenv.Variant(t)
	g, _ := runGate(t, "https://desks.example")
	for _, part := range []string{"socket", "t", "."} {
		before := ask(t, g, get(t, "https://desks.example/")).PID
		temp := filepath.Dir(*g.socket.Load())
		if isLocked, err := durable.IsLocked(temp); !isLocked {
			t.Fatalf("systemd-tmpfiles would not spare %s: %v", temp, err)
		}
		if err := os.RemoveAll(filepath.Join(temp, part)); err != nil {
			t.Fatal(err)
		}
		for deadline := time.Now().Add(time.Minute); ; time.Sleep(10 * time.Millisecond) {
			w, now := httptest.NewRecorder(), seen{}
			g.ServeHTTP(w, get(t, "https://desks.example/"))
			if json.Unmarshal(w.Body.Bytes(), &now) == nil && now.PID != before {
				break
			}
			if time.Now().After(deadline) {
				t.Fatalf("no new gate answers after the loss of %q", part)
			}
		}
	}
}

func TestAFrozenGateIsReplaced(t *testing.T) {
	testenv.Variant(t)
	g, _ := runGate(t, "https://desks.example", func(g *Gate) { g.patience = 3 * time.Second })
	frozen := ask(t, g, get(t, "https://desks.example/")).PID
	if err := syscall.Kill(frozen, syscall.SIGSTOP); err != nil {
		t.Fatal(err)
	}
	for deadline := time.Now().Add(time.Minute); syscall.Kill(frozen, 0) == nil && time.Now().Before(deadline); {
		time.Sleep(10 * time.Millisecond)
	}
	if syscall.Kill(frozen, 0) == nil {
		t.Fatal("the frozen gate is still there")
	}
	ask(t, g, get(t, "https://desks.example/"))
}

func TestAGateThatKeepsEndingIsTrouble(t *testing.T) {
	g, _ := runGate(t, "https://broken.example")
	w := httptest.NewRecorder()
	for g.Trouble() == nil {
		time.Sleep(10 * time.Millisecond)
	}
	g.ServeHTTP(w, get(t, "https://broken.example/"))
	if err := g.Trouble(); w.Code != http.StatusServiceUnavailable || err.Error() != "its folder is damaged" {
		t.Errorf("a visitor gets %d, and Trouble() = %v", w.Code, err)
	}
}

func TestCheckRefusesFilesThatTheGateCouldRead(t *testing.T) {
	testenv.Require(t, "landlock", Check(nil) == nil, "Linux 6.12 with Landlock")
	dir := t.TempDir()
	if err := os.Symlink("/etc", filepath.Join(dir, "settings")); err != nil {
		t.Fatal(err)
	}
	for path, isRefused := range map[string]bool{
		"/etc/letsencrypt/live/privkey.pem": true, "/usr/share/pilot": true, dir + "/settings/new/key": true,
		dir + "/pilot": false, "/etcetera/pilot": false, "/var/lib/cityproof": false,
	} {
		if err := Check([]string{path}); (err != nil) != isRefused {
			t.Errorf("Check(%q) = %v", path, err)
		}
	}
}
