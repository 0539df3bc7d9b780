package integration_test

import (
	"context"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/node/admin"
	"github.com/cityproof/cityproof/internal/node/pilot"
)

// pilotServer is a server that runs cityproof-node pilot.
type pilotServer struct {
	t                 testing.TB
	home              string // where commands run
	dir, config, root string
	url               string
	direct            string        // the URL without any proxy
	flags, env        []string      // of the pilot, and of other commands
	program           string        // that runs the pilot
	bin               string        // if set, the folder from which must takes both programs
	clockLag          time.Duration // of the programs in bin
	machine           machine
	node              running // nil: it does not run

	freeAddress func() string // for a follower, or for gRPC
}

func newPilot(t testing.TB) *pilotServer {
	t.Helper()
	p := &pilotServer{t: t, machine: newMachine(t), program: cityproofNode, home: t.TempDir(), url: "http://" + freePorts(t, 1)[0], flags: []string{"--plain"}}
	p.dir, p.direct = filepath.Join(p.home, "pilot"), p.url
	p.freeAddress = func() string { return freePorts(t, 1)[0] }
	p.config, p.root = pilot.ConfigFile(p.dir), pilot.RootFile(p.dir)
	t.Cleanup(func() {
		p.kill()
		if t.Failed() {
			t.Logf("the pilot printed:\n%s", p.output())
		}
	})
	return p
}

// file is the full path of a name in the home folder. A command in memory has no working folder.
func (p *pilotServer) file(name string) string { return filepath.Join(p.home, name) }

// process is the node's, in a test that does not run in memory.
func (p *pilotServer) process() *os.Process { return p.node.(subprocess).Process }

// launch starts the node, and does not wait for it.
func (p *pilotServer) launch() {
	p.t.Helper()
	p.launchAs(append([]string{"pilot", "--name", "Harbour towns", "--url", p.url, "--dir", p.dir}, p.flags...))
}

func (p *pilotServer) launchAs(args []string) {
	p.t.Helper()
	out, err := os.Create(filepath.Join(p.home, "pilot.out"))
	noError(p.t, err)
	cmd := exec.Command(p.program, args...)
	cmd.Stdout, cmd.Stderr = out, out
	started, err := p.machine.spawn(cmd)
	noError(p.t, err)
	p.node = started
	noError(p.t, out.Close())
}

// start founds the pilot or goes on with it, and waits until the secretariat's log is final.
func (p *pilotServer) start() {
	p.t.Helper()
	p.launch()
	p.await("/log/final", "")
}

// await waits for a page with a text.
func (p *pilotServer) await(path, text string) {
	p.t.Helper()
	until(p.t, "the pilot serves "+path+" "+text, func() bool {
		body, code := p.get(path)
		return code == http.StatusOK && strings.Contains(body, text)
	})
}

// awaitFinal waits for the final head of a town that readers ask for. /log/final has one a moment
// earlier, and after a start it has the stored one at once.
func (p *pilotServer) awaitFinal(id string) {
	p.t.Helper()
	p.await("/"+id+"/log/final", "")
	note, _ := p.get("/" + id + "/log/final")
	origin, _, _ := strings.Cut(note, "\n")
	p.await("/"+client.FinalPath(origin), "")
}

// get returns the status 0 if there is no answer.
func (p *pilotServer) get(path string) (body string, status int) {
	ctx, cancel := context.WithTimeout(p.t.Context(), patience)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, p.direct+path, nil)
	noError(p.t, err)
	resp, err := clientOn(p.machine).Do(req)
	if err != nil {
		return "", 0
	}
	defer resp.Body.Close()
	b, _ := io.ReadAll(resp.Body)
	return string(b), resp.StatusCode
}

func (p *pilotServer) output() string {
	b, _ := os.ReadFile(filepath.Join(p.home, "pilot.out"))
	return string(b)
}

func (p *pilotServer) stop() {
	p.t.Helper()
	noError(p.t, p.node.signal(syscall.SIGTERM))
	code, err := p.node.wait()
	p.node = nil
	if err != nil || code != 0 {
		p.t.Fatalf("the node stops with exit code %d, %v", code, err)
	}
}

func (p *pilotServer) kill() {
	if p.node == nil {
		return
	}
	_ = p.node.signal(os.Kill) // It may have ended.
	if _, err := p.node.wait(); err != nil {
		p.t.Errorf("killing the node: %v", err)
	}
	p.node = nil
}

// must runs a program and wants its exit code. It returns what was printed.
func (p *pilotServer) must(want int, program string, args ...string) string {
	p.t.Helper()
	if p.bin != "" && filepath.IsAbs(program) {
		program = filepath.Join(p.bin, filepath.Base(program))
	}
	cmd := exec.CommandContext(p.t.Context(), program, args...)
	cmd.Dir = p.home
	cmd.Env = append(append(os.Environ(), "HOME="+p.home, "XDG_CONFIG_HOME="+filepath.Join(p.home, "settings")), p.env...)
	out, code := runOn(p.t, p.machine, cmd)
	if code != want {
		p.t.Fatalf("%s %q: exit code %d, want %d\n%s", filepath.Base(program), args, code, want, out)
	}
	return out
}

// pilotCity is a member of a pilot, with its officer's key and workspace.
type pilotCity struct{ id, url, key, dir string }

// addCity puts a city into the running pilot, and waits until it is admitted.
func (p *pilotServer) addCity(id string) pilotCity {
	p.t.Helper()
	c := pilotCity{id: id, url: p.url + "/" + id, dir: filepath.Join(p.home, id), key: filepath.Join(p.home, id, "officer.key")}
	noError(p.t, os.Mkdir(c.dir, 0o700))
	noError(p.t, os.WriteFile(filepath.Join(c.dir, "cityproof.yaml"), []byte("language: en\ncity: "+id+"\nnode: "+c.url+"\n"), 0o600))
	draft := filepath.Join(p.dir, "cities", ".draft")
	_, err := admin.Init(admin.InitOptions{City: id, URL: c.url, Dir: draft, Join: p.url, HostedBy: "xx-secretariat"})
	noError(p.t, err)
	noError(p.t, os.Rename(draft, filepath.Join(p.dir, "cities", id)))
	p.await("/"+id+"/log/checkpoint", "")
	_, host, _ := strings.Cut(p.url, "://")
	request := p.file(id + ".join.json")
	p.must(0, cityproof, "join-request", "--config", p.config, "--city", id, "--alliance", host+"/registry/log", "--name", "Town "+id,
		"--plain", "--key", c.key, "--key", filepath.Join(c.dir, "recovery.key"), "--out", request)
	p.must(0, cityproof, "alliance", "admit", request, "--root", p.root, "--yes",
		"--key", pilot.KeyFile(p.dir, "secretariat-1"), "--key", pilot.KeyFile(p.dir, "secretariat-2"))
	p.await("/"+id+"/log/final", "")
	return c
}

// publish signs a notice in a city's workspace, and waits until it is final.
func (p *pilotServer) publish(want int, c pilotCity, word string) string {
	p.t.Helper()
	file := filepath.Join(c.dir, word+".yaml")
	noError(p.t, os.WriteFile(file, []byte(notice("Report on "+word+".")), 0o600))
	return p.must(want, cityproof, "publish", file, "--root", p.root, "--key", c.key, "--yes", "--final")
}
