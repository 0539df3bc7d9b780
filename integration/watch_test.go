package integration_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit/watch"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// watcher is a running cityproof watch.
type watcher struct {
	t   *testing.T
	run running
	err bytes.Buffer // standard error; read after the end

	mu     sync.Mutex // guards events and rest
	events []watch.Event
	rest   []byte // of the output, after its last whole line

	past int // how many of the first events no longer count for want
}

func (a *alliance) watch(t *testing.T, args ...string) *watcher {
	t.Helper()
	w := &watcher{t: t}
	cmd := a.command(cityproof, append([]string{"watch", "--root", a.root, "--json", "--every", "200ms"}, args...)...)
	cmd.Env = append(cmd.Env, "HOME="+t.TempDir(), "XDG_CACHE_HOME=")
	cmd.Stdout, cmd.Stderr = w, &w.err
	var err error
	w.run, err = a.visitor.spawn(cmd)
	noError(t, err)
	t.Cleanup(func() {
		_ = w.run.signal(os.Kill) // It may have ended.
		_, _ = w.run.wait()
	})
	return w
}

// Write takes the standard output, which has one event in each line.
func (w *watcher) Write(p []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.rest = append(w.rest, p...)
	for {
		line, rest, isWhole := bytes.Cut(w.rest, []byte("\n"))
		if !isWhole {
			return len(p), nil
		}
		var e watch.Event
		if err := json.Unmarshal(line, &e); err != nil {
			w.t.Errorf("watch prints %q: %v", line, err)
		}
		w.events, w.rest = append(w.events, e), rest
	}
}

// want waits for an event of a kind about a city whose text has some words.
func (w *watcher) want(city string, kind watch.Kind, words string) watch.Event {
	w.t.Helper()
	i := w.find(city, kind, words)
	return w.told()[i]
}

// pass is like want, and from then on only later events count.
func (w *watcher) pass(city string, kind watch.Kind, words string) {
	w.t.Helper()
	w.past = w.find(city, kind, words) + 1
}

func (w *watcher) find(city string, kind watch.Kind, words string) int {
	w.t.Helper()
	for deadline := time.Now().Add(patience); ; time.Sleep(50 * time.Millisecond) {
		all := w.told()
		for i := w.past; i < len(all); i++ {
			if e := all[i]; e.City == city && e.Kind == kind && strings.Contains(e.Text, words) {
				return i
			}
		}
		if time.Now().After(deadline) {
			w.t.Fatalf("watch does not tell of %s, %s, %q, but\n%+v", city, kind, words, all[w.past:])
		}
	}
}

// told returns all events so far.
func (w *watcher) told() []watch.Event {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.events
}

// count is how many events of a kind there were about a city.
func (w *watcher) count(city string, kind watch.Kind) (n int) {
	for _, e := range w.told() {
		if e.City == city && e.Kind == kind {
			n++
		}
	}
	return n
}

// interrupt presses Ctrl-C and wants a clean end.
func (w *watcher) interrupt() {
	w.t.Helper()
	noError(w.t, w.run.signal(os.Interrupt))
	late := time.AfterFunc(patience, func() { _ = w.run.signal(os.Kill) })
	defer late.Stop()
	if code, err := w.run.wait(); code != 0 || err != nil {
		w.t.Errorf("watch ends with exit code %d, %v\n%s", code, err, w.err.String())
	}
}

// T-14, T-16, T-23: whoever watches is told of what is declared and weakened, of silence, and of a lie.
func TestWatchTellsOfDeclarationsWeakeningsAndLies(t *testing.T) {
	inMemory(t, testWatchTellsOfDeclarationsWeakeningsAndLies)
}

func testWatchTellsOfDeclarationsWeakeningsAndLies(t *testing.T) {
	a := newAlliance(t, 3)
	m := a.all[1]
	w := a.watch(t, "--amber", "8s", "--red", "10m")
	w.want("", watch.State, "4 members")
	for _, o := range a.all {
		w.want(o.id, watch.State, o.origin())
	}
	m.declare(0, patience)
	if e := w.want(m.id, watch.Declared, "not/1"); e.Index == nil || e.Subject != "not/1" {
		t.Errorf("a declaration: %+v", e)
	}
	publish := func(text string) {
		t.Helper()
		if _, code, out := m.publish(m.file("officer.key"), 0, map[string]string{"air.yaml": text}, "air.yaml"); code != 0 {
			t.Fatal(out)
		}
	}
	publish(strings.Replace(fmt.Sprintf(sensors, time.Now().Format(time.DateOnly)), "mode: endless", "mode: fixed, duration: 14 days", 1))
	publish("amend: air-measurements\nreason: It takes longer.\nset:\n  keeps[quarter hour values]: 60 days\n")
	if e := w.want(m.id, watch.Weakened, "60 days instead of 14"); len(e.Changes) != 1 {
		t.Errorf("what was weakened: %+v", e)
	}
	// Anchors are further apart than --amber, so the light changes by itself. Only a change is
	// told, so the node must be killed while it is green.
	w.past = len(w.told())
	w.pass(m.id, watch.Lag, "lives again")
	m.kill()
	w.want(m.id, watch.Away, "does not answer")
	w.pass(m.id, watch.Lag, "silent (amber)")
	m.start()
	w.want(m.id, watch.Back, "answers again")
	w.want(m.id, watch.Lag, "lives again")
	if n := w.count(m.id, watch.Away); n != 1 {
		t.Errorf("it was told %d times that the city is away", n)
	}
	thiefOf(t, m.origin(), m.file("node/keys")).fork(a.all[2], func() checkpoint.Checkpoint { return a.all[2].signed(m) })
	w.want(m.id, watch.Evidence, m.origin()+" signed two different histories")
	w.interrupt()
	contains(t, a.must(1, "watch", "--root", a.root, "--once"), "EVIDENCE")
	a.must(2, "watch", "--root", a.root, "nl-nowhere")
	for _, o := range a.all {
		o.kill()
	}
	contains(t, a.must(3, "watch", "--root", a.root, "--once"), "can't be read anywhere")
	w = a.watch(t) // Ctrl-C ends it also while nobody answers
	w.want("", watch.Away, "can't be read anywhere")
	w.interrupt()
}
