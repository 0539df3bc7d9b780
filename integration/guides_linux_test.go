package integration_test

import (
	"bytes"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/testkit/console"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// TestGuidesOnTheDemo follows the README, and the guides that use its demo.
func TestGuidesOnTheDemo(t *testing.T) {
	r := newGuideReader(t)
	// The Go command finds the copies up to date if they were linked alike, and else links them anew.
	bin := t.TempDir()
	noError(t, exec.CommandContext(t.Context(), "cp", cityproof, cityproofNode, bin).Run())
	r.env = append(r.env, "PATH="+bin+":"+os.Getenv("PATH"))
	r.swap("go install", fmt.Sprintf("env XDG_CONFIG_HOME=%q XDG_CACHE_HOME=%q GOBIN=%q go -C %q install -ldflags=-w",
		os.Getenv("XDG_CONFIG_HOME"), os.Getenv("XDG_CACHE_HOME"), bin, testenv.Root(t)))
	r.ready = map[string]string{"cityproof-node demo --dir demo\n": "Its home page is"}
	// Twelve cities cost several times as much as three, so the guides show only lines about those three.
	r.swap("demo --dir demo", "demo --dir demo --cities 3")
	r.patience = 10 * patience
	r.follow(typedGuides.demo, nil)
	r.enter("the secretariat's commands", typed{script: `cityproof findings tell om-mina-al-lulu --root demo/root.json
		cityproof findings verify xx-secretariat/fin/1 --root demo/root.json
		cityproof scores --city nl-kanaalstad --root demo/root.json`}, "")
}

func TestGuidesOfADeveloper(t *testing.T) {
	t.Parallel()
	r := newGuideReader(t)
	_, err := exec.LookPath("curl")
	testenv.Require(t, "curl", err == nil, "the program curl")
	r.swap("localhost:8080", "localhost:"+strconv.Itoa(localPorts(t, 1)))
	r.follow(typedGuides.developer, nil)
}

// TestGuidesOfALoneCity follows the guides that go on from docs/operator.md.
func TestGuidesOfALoneCity(t *testing.T) {
	t.Parallel()
	r := newGuideReader(t)
	r.swap("localhost:8080", "localhost:"+strconv.Itoa(localPorts(t, 1)))
	r.swap("https://data.example/ai-inventory.csv", "ai-inventory.csv")
	portal, addCamera := newPortal(t)
	r.swap("https://data.example/traffic.csv", portal+"/traffic.csv")
	afterJob := slices.Index(typedGuides.lone, "docs/keeping-current.md") + 1
	r.follow(typedGuides.lone[:afterJob], nil)
	r.runTimers(addCamera)
	r.follow(typedGuides.lone[afterJob:], map[string]string{
		"docs/desk.md": "mkdir officer && cp cityproof.yaml node/trust.json officer && cd officer",
		"docs/observing.md": `cd .. && mkdir -p settings/cityproof
			cp node/trust.json settings/cityproof && cp officer-1.key settings/cityproof/publisher.key
			printf 'Name,Description,Owner\nTree survey,Finds sick trees on aerial photographs.,Province\n' >ai-inventory.csv`,
	})
}

// TestGuidesOfAnAlliance rehearses a founding. A fifth city then joins, changes its keys, and leaves.
func TestGuidesOfAnAlliance(t *testing.T) {
	t.Parallel()
	r := newGuideReader(t)
	_, err := exec.LookPath("curl")
	testenv.Require(t, "curl", err == nil, "the program curl")
	port := localPorts(t, 5)
	r.swap("8100", strconv.Itoa(port))
	r.swap("https://secretariat.example", fmt.Sprintf("http://localhost:%d", port))
	r.swap("https://skarhaven.example", fmt.Sprintf("http://localhost:%d", port+4))
	r.swap("/srv/cityproof", "no-skarhaven")
	r.swap("--grpc :9090", "")
	// Each use of a passphrase costs most of a second, so only key protect gives a key one.
	r.swap("--name Skarhaven", "--name Skarhaven --plain")
	r.swap("key request", "key request --plain")
	r.follow(typedGuides.alliance, map[string]string{
		"docs/joining.md": "cp keys/secretariat-?.key .",
		"docs/keys.md": `cp settings/cityproof/publisher.key officer-1.key && cp settings/cityproof/recovery.key .
			printf 'city: no-skarhaven\nlanguage: en\n' >cityproof.yaml`,
	})
}

// localPorts returns the first of n free ports in a row. A node with a localhost URL also listens
// 1010 above its port, so those are free too. All lie below the ports that freePorts hands out.
func localPorts(t *testing.T, n int) int {
	t.Helper()
	for first := 12000; first < 13000; first += 10 {
		held, err := net.ListenPacket("udp", "127.0.0.1:"+strconv.Itoa(first)) // Keeps other tests away.
		if err != nil {
			continue
		}
		t.Cleanup(func() { _ = held.Close() })
		free := true
		for i := range 2 * n {
			l, err := net.Listen("tcp", "127.0.0.1:"+strconv.Itoa(first+i/2+i%2*1010))
			free = err == nil && l.Close() == nil && free
		}
		if free {
			return first
		}
	}
	t.Fatal("the ports from 12000 on are taken")
	return 0
}

// guideReader does what a guide says, in one folder and with settings of its own.
type guideReader struct {
	t        *testing.T
	dir      string // the working directory, as the last command left it
	env      []string
	patience time.Duration
	swaps    []string          // pairs of a guide's example, and what stands for it here
	heard    map[string]string // the newest value of each placeholder
	ready    map[string]string // by script: a line to wait for that the guide does not show
	running  map[string]*terminal
}

// placeholders are the words of a guide that stand for something that an earlier command printed.
var placeholders = map[string]*regexp.Regexp{
	"NUMBER":     regexp.MustCompile(`\b\d{5}(?:[- ]\d{5}){5}\b`),
	"CODE":       regexp.MustCompile(`\b[0-9a-f]{16}\b`),
	"INVITATION": regexp.MustCompile(`http\S+/#\w+`),
}

func newGuideReader(t *testing.T) *guideReader {
	t.Helper()
	testenv.Long(t)
	dir := t.TempDir()
	return &guideReader{
		t: t, dir: dir, patience: 2 * patience,
		heard: map[string]string{}, running: map[string]*terminal{},
		env: append(append(os.Environ(), thrifty...), "PATH="+filepath.Dir(cityproof)+":"+os.Getenv("PATH"),
			"XDG_CONFIG_HOME="+filepath.Join(dir, "settings"), "XDG_CACHE_HOME="+filepath.Join(dir, "cache"),
			"XDG_STATE_HOME="+filepath.Join(dir, "state"),
			"DISPLAY=", "WAYLAND_DISPLAY=", "NO_COLOR=1"), // Without a display, no browser opens.
	}
}

func (r *guideReader) swap(example, here string) { r.swaps = append(r.swaps, example, here) }

func (r *guideReader) localise(text string) string {
	swaps := slices.Clone(r.swaps)
	for word, value := range r.heard {
		swaps = append(swaps, word, value)
	}
	return strings.NewReplacer(swaps...).Replace(text)
}

// follow runs the blocks of some guides in order. Before a guide it runs that guide's script in
// given, which makes the files that the guide expects a reader to have.
func (r *guideReader) follow(guides []string, given map[string]string) {
	for _, name := range guides {
		if script := given[name]; script != "" {
			r.enter("before "+name, typed{script: script}, "")
		}
		blocks, _ := readPage(r.t, name)
		for _, b := range blocks {
			if !b.isRun() {
				continue
			}
			steps := b.steps()
			for _, step := range steps[:len(steps)-1] {
				r.enter(b.where, step, "")
			}
			r.enter(b.where, steps[len(steps)-1], b.how)
		}
	}
}

// enter types one step into a new terminal, and checks its answer. how is the mark of its block.
func (r *guideReader) enter(where string, step typed, how string) {
	if r.running[step.script] != nil { // Two guides start the same demo.
		return
	}
	if strings.Contains(step.script, "cityproof-node fsck") { // The guide says to stop the node first.
		for _, term := range r.running {
			term.stop()
		}
	}
	script := r.localise(step.script)
	answer := append(slices.Clone(step.answer), r.ready[step.script])
	missing := func(out string) int {
		return slices.IndexFunc(answer, func(line string) bool { return !shows(out, r.localise(line)) })
	}
	lastDir := filepath.Join(r.t.TempDir(), "dir")
	term := openTerminal(r.t, r.dir, r.env, fmt.Sprintf("%s\npwd >%q", script, lastDir))
	keepsRunning := how == "keeps running"
	for deadline := time.Now().Add(r.patience); !term.ended(); time.Sleep(20 * time.Millisecond) {
		if keepsRunning && missing(term.output()) < 0 {
			r.running[step.script] = term
			break
		}
		if time.Now().After(deadline) {
			r.t.Fatalf("%s: still waiting for\n%s\nIt printed:\n%s", where, script, term.output())
		}
	}
	out := term.output()
	if want, _ := strconv.Atoi(strings.TrimPrefix(how, "exits ")); term.ended() && (keepsRunning || term.code != want) {
		r.t.Fatalf("%s: exit code %d from\n%s\nIt printed:\n%s", where, term.code, script, out)
	}
	if i := missing(out); i >= 0 {
		r.t.Errorf("%s: the guide shows the line\n%s\nbut\n%s\nprinted:\n%s", where, answer[i], script, out)
	}
	r.t.Logf("%s\n$ %s\n%s", where, script, out)
	for word, pattern := range placeholders {
		if value := pattern.FindString(oneLine(out)); value != "" {
			r.heard[word] = value
		}
	}
	if dir, err := os.ReadFile(lastDir); err == nil {
		r.dir = strings.TrimSpace(string(dir))
	}
}

// shows reports whether a command printed a line of a guide, however it was spaced and wrapped.
func shows(out, line string) bool {
	pattern := regexp.MustCompile(" ?… ?").ReplaceAllString(regexp.QuoteMeta(oneLine(line)), ".*")
	return regexp.MustCompile(pattern).MatchString(oneLine(out))
}

// terminal runs a script as a person would: the programs see a terminal, and so ask their questions.
type terminal struct {
	pid  int
	done chan struct{} // closed once the script has ended and all its output is read
	code int           // read it after done

	mu  sync.Mutex // guards out
	out []byte
}

func openTerminal(t *testing.T, dir string, env []string, script string) *terminal {
	t.Helper()
	keyboard, screen := console.Open(t)
	cmd := exec.Command("bash", "-ec", script)
	cmd.Dir, cmd.Env = dir, env
	cmd.Stdin, cmd.Stdout, cmd.Stderr = screen, screen, screen
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	noError(t, cmd.Start())
	term := &terminal{pid: cmd.Process.Pid, done: make(chan struct{})}
	t.Cleanup(term.stop)
	go func() {
		defer close(term.done)
		term.converse(keyboard)
		_ = cmd.Wait() // Its state says how it ended.
		_ = keyboard.Close()
		term.code = cmd.ProcessState.ExitCode()
	}()
	noError(t, screen.Close())
	return term
}

var (
	passphrasePrompt = regexp.MustCompile(`(?i)(passphrase[^\n]*|again): $`)
	yesOrNoPrompt    = regexp.MustCompile(`(\[y/N]|Type y, n .*]) $`)
	optionalPrompt   = regexp.MustCompile(`or press Enter (to leave it open|for \d+): $`)
)

// converse reads until no program has the terminal open. It confirms every question, leaves open what
// may stay so, and uses one passphrase for all keys.
func (term *terminal) converse(keyboard *os.File) {
	buf := make([]byte, 1<<16)
	for {
		n, err := keyboard.Read(buf)
		if err != nil {
			return
		}
		term.mu.Lock()
		term.out = append(term.out, buf[:n]...)
		line := string(term.out[bytes.LastIndexByte(term.out, '\n')+1:])
		term.mu.Unlock()
		if yesOrNoPrompt.MatchString(line) {
			fmt.Fprintln(keyboard, "y")
		} else if optionalPrompt.MatchString(line) {
			fmt.Fprintln(keyboard)
		} else if passphrasePrompt.MatchString(line) {
			fmt.Fprintln(keyboard, "four words for testing")
		}
	}
}

func (term *terminal) output() string {
	term.mu.Lock()
	defer term.mu.Unlock()
	return strings.ReplaceAll(string(term.out), "\r", "")
}

func (term *terminal) ended() bool {
	select {
	case <-term.done:
		return true
	default:
		return false
	}
}

// stop ends the script, and whatever it has left running in the background.
func (term *terminal) stop() {
	if term.pid == 0 {
		return
	}
	_ = syscall.Kill(-term.pid, syscall.SIGTERM)
	select {
	case <-term.done:
	case <-time.After(patience):
	}
	_ = syscall.Kill(-term.pid, syscall.SIGKILL)
	<-term.done
	term.pid = 0
}
