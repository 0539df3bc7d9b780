package integration_test

import (
	"crypto/sha256"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/register/draft"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// moveInto moves a running node's logs into a store, and starts it there.
func (m *member) moveInto(e *engines) {
	m.a.t.Helper()
	m.stop()
	m.configure(func(text string) string { return text + e.settings })
	m.must(0, cityproofNode, "move-store", "--to", "trillian", "--config", m.config())
	m.start()
}

// another returns a second machine with the member's keys and settings, and nothing else.
func (m *member) another(name string) *member {
	m.a.t.Helper()
	o := &member{a: m.a, id: m.id, name: m.name, dir: m.a.file(name), workspace: m.workspace}
	m.a.house(o)
	m.a.t.Cleanup(o.end)
	copyAll(m.a.t, m.file("node/keys"), o.file("node/keys"))
	for _, file := range []string{"officer.key", "node/node.yaml", "node/trust.json", "node/root.json"} {
		if _, err := os.Stat(m.file(file)); err == nil {
			copyAll(m.a.t, m.file(file), o.file(file))
		}
	}
	o.listenOn(o.http, o.grpc)
	return o
}

func (m *member) listenOn(http, grpc string) {
	m.configure(func(text string) string {
		text = regexp.MustCompile(`http:\n  listen: .*`).ReplaceAllString(text, "http:\n  listen: "+http)
		return regexp.MustCompile(`grpc:\n  listen: .*`).ReplaceAllString(text, "grpc:\n  listen: "+grpc)
	})
}

func (m *member) adopt() {
	m.a.t.Helper()
	m.says("run cityproof-node adopt")
	m.must(0, cityproofNode, "adopt", "--config", m.config(), "--yes-the-other-copy-is-destroyed")
}

// served returns the status and the hash of everything that a node serves of its log.
func (m *member) served(more ...string) map[string]string {
	m.a.t.Helper()
	paths, size := append(more, "/checkpoint"), m.head("/log/checkpoint").Size
	for level := range 2 {
		for n := uint64(0); ; n++ {
			id, ok := tile.At(level, n, size)
			if !ok {
				break
			}
			if paths = append(paths, "/"+id.Path()); level == 0 {
				id.Entries = true
				paths = append(paths, "/"+id.Path(), "/bodies/bundle"+strings.TrimPrefix(id.Path(), "tile/entries"))
			}
		}
	}
	out := map[string]string{}
	for i, path := range paths {
		body, code, err := m.get(m, "/log"+path)
		if err != nil || i >= len(more) && code != http.StatusOK {
			m.a.t.Fatalf("%s: status %d, %v", path, code, err)
		}
		out[path] = fmt.Sprintf("%d %x", code, sha256.Sum256(body))
	}
	return out
}

// servesAs waits until the member has another's head, and compares all that they serve.
func (m *member) servesAs(want map[string]string, more ...string) {
	m.a.t.Helper()
	diff := "it serves no checkpoint"
	for end := time.Now().Add(patience); diff != "" && time.Now().Before(end); time.Sleep(100 * time.Millisecond) {
		if note, code, _ := m.get(m, "/log/checkpoint"); fmt.Sprintf("%d %x", code, sha256.Sum256(note)) == want["/checkpoint"] {
			diff = cmp.Diff(want, m.served(more...))
		}
	}
	if diff != "" {
		m.a.t.Fatalf("%s serves other bytes: %s", m.dir, diff)
	}
}

func TestStoreServesTheSameBytesThereAndBack(t *testing.T) {
	t.Parallel()
	e := startEngines(t, noStandby)
	movesThereAndBack(t, e, e.primary.Await)
}

func movesThereAndBack(t *testing.T, e *engines, await func(query string)) {
	m := lone(t)
	m.loneOfficer(1).declare(1300)
	files := []string{m.pledge("first", "open_data"), m.pledge("second", "dig_once")}
	m.erase("com/1")
	before := m.served(files...)
	m.moveInto(e)
	m.servesAs(before, files...)

	standby := m.another("standby")
	standby.launch()
	standby.servesAs(before, files...)
	standby.says("another machine is the writer")
	files = append(files, m.pledge("third", "privacy_impact_assessment"))
	m.erase("com/2")
	after := m.served(files...)
	if got := after[files[0]][:3] + after[files[1]][:3] + after[files[2]][:3]; got != "410410200" {
		t.Fatalf("the attachments answer %s", got)
	}
	standby.servesAs(after, files...)
	await("SELECT count(*) = 0 FROM cityproof_file WHERE position('second' IN content) > 0 OR position('first' IN content) > 0")
	late := m.another("late")
	late.loses("keys")
	late.launch()
	late.servesAs(after, files...)
	late.stop()
	late.must(0, cityproofNode, "fsck", "--deep", "--config", late.config())

	// The log comes back on the standby's disk, which never ran it.
	m.stop()
	standby.adopt()
	standby.awaitReady()
	standby.loneOfficer(2000).declare(1)
	last := standby.served(files...)
	standby.stop()
	standby.must(0, cityproofNode, "move-store", "--to", "embedded", "--config", standby.config())
	await("SELECT count(*) = 0 FROM cityproof_file")
	for _, o := range []*member{m, standby} {
		o.configure(func(text string) string { return strings.TrimSuffix(text, e.settings) })
	}
	standby.start()
	standby.servesAs(last, files...)
	standby.loneOfficer(2001).declare(1)
	standby.auditsClean()
	says(t, m.must(1, cityproofNode, "run", "--config", m.config()), "this disk may be behind")
}

// history checks what officers were told: no index is given twice, and no size has two roots.
type history struct {
	t       testing.TB
	mu      sync.Mutex
	entries map[uint64]string
	roots   map[uint64]checkpoint.Checkpoint
}

func newHistory(t testing.TB) *history {
	return &history{t: t, entries: map[uint64]string{}, roots: map[uint64]checkpoint.Checkpoint{}}
}

// publish sends a batch once or a few times, and reports whether it was acknowledged.
func (h *history) publish(o *officer, batch []draft.Submission) bool {
	out, err := o.client.Publish(h.t.Context(), batch)
	if err != nil {
		return false
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	for i, placed := range out.Placed {
		index := placed.Receipt().Proof.Index
		head, _ := checkpoint.Unverified(placed.Receipt().Proof.Checkpoint)
		if was, ok := h.roots[head.Size]; ok && was.Root != head.Root || h.entries[index] != "" && h.entries[index] != string(batch[i].Envelope) {
			h.t.Errorf("two histories at entry %d, size %d", index, head.Size)
		}
		h.entries[index], h.roots[head.Size] = string(batch[i].Envelope), head
	}
	return true
}

func (h *history) count() int {
	h.mu.Lock()
	defer h.mu.Unlock()
	return len(h.entries)
}

// isIn checks that a node's log extends every head that an officer got, and so holds every acknowledged entry.
func (h *history) isIn(m *member) {
	h.t.Helper()
	web, err := client.NewWeb(m.url+"/log", client.HTTPOptions{})
	if err != nil {
		h.t.Fatal(err)
	}
	now := m.head("/log/checkpoint")
	tree := tile.NewTree(client.NewLogReader(web), now.Size, now.Root)
	for _, head := range h.roots {
		if err := tree.VerifyPrefix(h.t.Context(), head.Size, head.Root); err != nil {
			h.t.Errorf("the acknowledged head of size %d is not in the log of size %d: %v", head.Size, now.Size, err)
		}
	}
}

func TestI1StoreLosesNothingWhenAnythingIsKilled(t *testing.T) {
	t.Parallel()
	e := startEngines(t, synchronous)
	losesNothing(t, e, e.failOver)
}

func losesNothing(t *testing.T, e *engines, killPrimary func()) {
	m := lone(t)
	m.moveInto(e)
	h, stop := newHistory(t), make(chan struct{})
	var officers sync.WaitGroup
	end := sync.OnceFunc(func() { close(stop); officers.Wait() })
	defer end()
	for i := range uint32(3) {
		o := m.loneOfficer(1 + i*100_000)
		officers.Go(func() {
			for batch := o.notices(5); ; {
				select {
				case <-stop:
					return
				case <-time.After(20 * time.Millisecond):
				}
				if h.publish(o, batch) {
					batch = o.notices(5)
				}
			}
		})
	}
	goesOn := func(after string) {
		t.Helper()
		n := h.count()
		until(t, "officers publish after "+after, func() bool { return h.count() > n+30 })
	}
	goesOn("the start")
	e.signer.kill()
	m.logged("check that exactly one trillian_log_signer runs")
	m.says("its store does not confirm writes")
	e.signer.start()
	goesOn("the signer's death")
	e.server.kill()
	e.server.start()
	goesOn("the log server's death")
	killPrimary()
	goesOn("the primary's death")
	m.kill()
	m.launch()
	goesOn("the writer's death")
	end()
	m.kill()
	m.loses("data")
	m.start()
	h.isIn(m)
	m.auditsClean()
	if size := m.head("/log/checkpoint").Size; size%5 != 0 {
		t.Errorf("the log has %d entries, so a batch is torn", size)
	}
}

// The writer is frozen with a batch that only its own disk has. It wakes up after another machine has taken over.
func TestI2TwoWritersMakeOneHistory(t *testing.T) {
	testenv.Deep(t)
	t.Parallel()
	e, m := startEngines(t, noStandby), lone(t)
	m.moveInto(e)
	second, h, first := m.another("second"), newHistory(t), m.loneOfficer(1)
	second.launch()
	h.publish(first, first.notices(3))
	e.primary.Exec(`CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE ''refused''; END';
		CREATE TRIGGER refuse BEFORE INSERT ON cityproof_file EXECUTE FUNCTION refuse()`)
	var late sync.WaitGroup
	late.Go(func() { h.publish(first, first.notices(4)) })
	m.says("its store does not confirm writes")
	noError(t, m.run.signal(syscall.SIGSTOP))
	e.primary.Exec("DROP TRIGGER refuse ON cityproof_file")
	second.adopt()
	second.awaitReady()
	other := second.loneOfficer(1000)
	if !h.publish(other, other.notices(4)) {
		t.Fatal("the second writer takes nothing")
	}
	noError(t, m.run.signal(syscall.SIGCONT))
	m.logged("this node is no longer the writer")
	m.logged("the copy on this disk is made again")
	m.servesAs(second.served())
	late.Wait()
	if h.isIn(second); h.count() != 7 {
		t.Errorf("%d entries were acknowledged, want 7", h.count())
	}
}

func TestI1WriterGivesBackWhatTheDatabaseLost(t *testing.T) {
	t.Parallel()
	e, m := startEngines(t, asynchronous), lone(t)
	m.moveInto(e)
	m.logged("the database has no synchronous standby")
	h, o := newHistory(t), m.loneOfficer(1)
	h.publish(o, o.notices(5))
	failOver := e.fallBehind()
	h.publish(o, o.notices(7))
	failOver()
	batch := o.notices(2)
	until(t, "the officer publishes again", func() bool { return h.publish(o, batch) })
	m.logged("the database has lost commits")
	fresh := m.another("fresh")
	fresh.launch()
	fresh.servesAs(m.served())
	if h.isIn(fresh); h.count() != 14 {
		t.Errorf("%d entries were acknowledged, want 14", h.count())
	}
}

// An operator adopts a lone log although the database has lost commits. The first machine keeps its history, and says so.
func TestFormerWriterKeepsTheHistoryThatTheDatabaseLost(t *testing.T) {
	t.Parallel()
	e, m := startEngines(t, asynchronous), lone(t)
	m.moveInto(e)
	failOver := e.fallBehind()
	m.loneOfficer(1).declare(3)
	own := m.served()
	m.kill()
	failOver()
	second := m.another("second")
	second.launch()
	second.adopt()
	second.awaitReady()
	second.loneOfficer(1000).declare(5)
	m.launch()
	m.logged("the store holds another history")
	m.servesAs(own)
}

// balance forwards a member's two addresses to whichever of its machines is the writer.
func balance(t testing.TB, front *member, machines ...*member) {
	for i, addr := range []string{front.http, front.grpc} {
		l, err := new(net.ListenConfig).Listen(t.Context(), "tcp", addr)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = l.Close() })
		go func() {
			for c, err := l.Accept(); err == nil; c, err = l.Accept() {
				go func() {
					defer c.Close()
					for _, m := range machines {
						if !listens(t.Context(), m.grpc) { // A standby does not open that port.
							continue
						}
						if back, err := m.dial(t.Context(), "tcp", []string{m.http, m.grpc}[i]); err == nil {
							defer back.Close()
							go func() { _, _ = io.Copy(back, c); _ = back.Close() }()
							_, _ = io.Copy(c, back)
						}
						return
					}
				}()
			}
		}()
	}
}

// pair moves a member into a store, and gives it two machines behind its addresses. It returns the writer and the standby.
func (m *member) pair(e *engines) (writer, standby *member) {
	m.a.t.Helper()
	m.stop()
	writer = &member{a: m.a, id: m.id, name: m.name, dir: m.dir}
	m.a.house(writer)
	m.a.t.Cleanup(writer.kill)
	writer.listenOn(writer.http, writer.grpc)
	m.configure(func(text string) string {
		return strings.Replace(text, "grpc:\n  listen: "+writer.grpc+"\n", "grpc:\n  listen: "+writer.grpc+"\n  public: "+m.grpc+"\n", 1) + e.settings
	})
	m.must(0, cityproofNode, "move-store", "--to", "trillian", "--config", m.config())
	standby = m.another("standby")
	balance(m.a.t, m, writer, standby)
	writer.start()
	standby.launch()
	standby.says("another machine is the writer")
	return writer, standby
}

func TestStandbyTakesOverLogAndWitness(t *testing.T) {
	t.Parallel()
	e := startEngines(t, synchronous)
	a := newAlliance(t, 3)
	m, other := a.all[1], a.all[2]
	receipts := []string{m.declare(0, patience), other.declare(0, patience)}
	writer, standby := m.pair(e)
	receipts = append(receipts, m.declare(0, patience), other.declare(0, patience))
	witnessed := strings.TrimPrefix(client.WitnessURL(m.url, other.origin()), m.url) + "/checkpoint"
	until(t, "its witness has signed", func() bool { return m.head(witnessed).Size > 0 })
	before := m.head(witnessed)
	other.kill() // Only the store can tell the standby what the witness signed of that log.
	writer.kill()
	standby.says("Nothing is signed before a quorum has answered")
	if after := standby.head(witnessed); after.Size < before.Size {
		t.Errorf("the witness went back from size %d to %d", before.Size, after.Size)
	}
	other.start()
	standby.awaitReady()
	writer.launch()
	writer.says("another machine is the writer")
	a.all[3].stop() // Now nothing is final without the standby's witness and mirror.
	a.verify(0, append(receipts, m.declare(0, patience), other.declare(0, patience))...)
	for _, o := range append(a.all, standby) {
		if log := string(read(t, o.file("node.log"))); strings.Contains(log, "ALARM") {
			t.Errorf("%s:\n%s", o.dir, log)
		}
	}
}

// The writer's machine and the database's primary are lost together, and both standbys were behind.
func TestI2WitnessesCorrectAStandbyThatWasBehind(t *testing.T) {
	testenv.Deep(t)
	t.Parallel()
	e := startEngines(t, asynchronous)
	a := onThisMachine(t, noAnchors)
	a.found(3)
	a.begin()
	m := a.all[1]
	writer, standby := m.pair(e)
	standby.stop()
	failOver := e.fallBehind()
	acknowledged := m.declare(0, patience)
	m.awaitFinal()
	before := m.head("/log/checkpoint")
	writer.kill()
	failOver()
	standby.start()
	standby.logged("the log is back and signs again")
	if now := standby.head("/log/checkpoint"); now.Size < before.Size {
		t.Errorf("the standby goes on from size %d, and %d was final", now.Size, before.Size)
	}
	a.verify(0, acknowledged, m.declare(0, patience))
	writer.launch()
	writer.says("another machine is the writer")
	e.standby.Await(fmt.Sprintf("SELECT size > %d FROM cityproof_log", before.Size))
}

func TestLastWriterOutlivesItsStore(t *testing.T) {
	t.Parallel()
	e, m := startEngines(t, noStandby), lone(t)
	m.moveInto(e)
	m.loneOfficer(1).declare(3)
	before := m.served()
	e.primary.Crash()
	m.says("its database does not answer")
	m.servesAs(before)
	m.stop()
	m.configure(func(text string) string { return strings.TrimSuffix(text, e.settings) })
	m.must(0, cityproofNode, "adopt", "--config", m.config(), "--yes-the-other-copy-is-destroyed")
	m.start()
	m.servesAs(before)
	m.moveInto(startEngines(t, noStandby))
	m.loneOfficer(4).declare(1)
	m.auditsClean()
}
