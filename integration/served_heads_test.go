package integration_test

import (
	"bytes"
	"io"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/peers/cosigning"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
)

// answersFirst lets a liar serve a final head at a path, before the honest nodes can.
func answersFirst(liar *member, hooks *sync.Map, path string, f *client.Final) {
	answer, err := f.Format()
	noError(liar.a.t, err)
	for _, m := range liar.a.all {
		hooks.Store(m.id, hook(func(w http.ResponseWriter, r *http.Request) bool {
			lies := m == liar && r.URL.Path == path
			if lies {
				_, _ = w.Write(answer)
			} else if strings.HasPrefix(r.URL.Path, "/final/") {
				time.Sleep(50 * time.Millisecond)
			}
			return lies
		}))
	}
}

func (m *member) servedFinal() *client.Final {
	web, err := client.NewWeb(m.url, client.HTTPOptions{Network: networkOf(m.machine)})
	noError(m.a.t, err)
	f, err := client.GetFinal(m.a.t.Context(), web, m.origin())
	noError(m.a.t, err)
	return f
}

// A server shows a true final head without one of its parts. That needs no private key.
func TestStrippedFinalHeadStopsNoCommand(t *testing.T) {
	inMemory(t, testStrippedFinalHeadStopsNoCommand)
}

func testStrippedFinalHeadStopsNoCommand(t *testing.T) {
	a, hooks := fronted(t)
	m := a.all[3]
	m.declare(0, patience)
	v, err := root.Parse(read(t, a.root))
	noError(t, err)
	whole := m.servedFinal()
	short, err := v.Trim(whole.Checkpoint, thiefOf(t, m.origin(), m.file("node/keys"))[0].Key())
	noError(t, err)
	for name, f := range map[string]*client.Final{"line": {Checkpoint: short, Authority: whole.Authority}, "authority": {Checkpoint: whole.Checkpoint}} {
		answersFirst(a.all[1], hooks, "/"+client.FinalPath(m.origin()), f)
		a.must(0, "dossier", m.id+"/not/1", "--out", a.file(name+".html"), "--root", a.root)
	}

	// The registry's node wins a tie, so it must have the latest signatures.
	hooks.Clear()
	time.Sleep(1100 * time.Millisecond)
	note, _, err := a.all[0].get(a.all[0], "/registry/log/final")
	noError(t, err)
	bare, err := checkpoint.OnlyBy(note, v.Log[:]...)
	noError(t, err)
	var asked []cosigning.Witness
	for _, w := range v.Witnesses {
		asked = append(asked, cosigning.Witness{Key: w.Key, URL: w.URL + "/witness"})
	}
	again, err := cosigning.New(clientOn(a.visitor), patience).Collect(t.Context(), asked, len(asked), cosigning.Head{Note: bare})
	noError(t, err)
	short, err = v.Trim(again.Notes[0], v.Log[0])
	noError(t, err)
	answersFirst(a.all[0], hooks, "/registry/"+client.FinalPath(registryLog), &client.Final{Checkpoint: short})
	a.must(0, "alliance", "next-root", "--root", a.root, "--out", a.file("next.json"))
}

// A false line by a future witness would make the receipt false one day.
func TestPaddedFinalHeadGetsIntoNoProof(t *testing.T) {
	inMemory(t, testPaddedFinalHeadGetsIntoNoProof)
}

func testPaddedFinalHeadGetsIntoNoProof(t *testing.T) {
	a, hooks := fronted(t)
	m := a.all[2]
	receipt := m.declare(0, patience)
	answer, err := m.servedFinal().Format()
	noError(t, err)
	answer = bytes.ReplaceAll(answer, []byte(`\n\n`), []byte(`\n\n— future.example/witness AAAAAAAA\n`)) // in both notes
	for _, w := range a.all {
		hooks.Store(w.id, hook(func(w http.ResponseWriter, r *http.Request) bool {
			if r.URL.Path != "/"+client.FinalPath(m.origin()) {
				return false
			}
			_, _ = w.Write(answer)
			return true
		}))
	}
	a.must(0, "receipt", "renew", "--root", a.root, receipt)
	a.must(0, "dossier", m.id+"/not/1", "--out", a.file("d.html"), "--root", a.root)
	for _, file := range []string{receipt, a.file("d.html")} {
		if a.verify(0, file); bytes.Contains(read(t, file), []byte("future.example")) {
			t.Errorf("%s has the liar's line", file)
		}
	}
}

// A member splits the witnesses and leaves, so that they can name no final head. Then it shows an old one.
func TestMemberRollsBackNothingUnnoticed(t *testing.T) {
	inMemory(t, testMemberRollsBackNothingUnnoticed)
}

func testMemberRollsBackNothingUnnoticed(t *testing.T) {
	a, hooks := fronted(t)
	m := a.admitFifth()
	m.declare(0, patience)
	old, err := m.servedFinal().Format()
	noError(t, err)
	m.declare(0, patience)
	e := impersonate(t, m, "")
	var lies atomic.Bool
	mirror, err := url.Parse(client.MirrorURL(a.all[0].url, m.origin()))
	noError(t, err)
	proxy := httputil.NewSingleHostReverseProxy(mirror)
	proxy.Transport = m.client.Transport
	honest, copied := e.server.Handler, http.StripPrefix("/log", proxy)
	e.server.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case lies.Load() && r.URL.Path == "/"+client.FinalPath(m.origin()):
			_, _ = w.Write(old)
		case lies.Load() && strings.HasPrefix(r.URL.Path, "/log/") && r.URL.Path != "/log/checkpoint":
			copied.ServeHTTP(w, r)
		default:
			honest.ServeHTTP(w, r)
		}
	})
	// Until the member has left, the two witnesses that sign would have the others sign too.
	var hindered atomic.Int64
	for _, w := range a.all[2:4] {
		hooks.Store(w.id, hook(func(w http.ResponseWriter, r *http.Request) bool {
			body, _ := io.ReadAll(r.Body)
			r.Body = io.NopCloser(bytes.NewReader(body))
			mends := strings.HasPrefix(r.URL.Path, "/witness/") && bytes.Contains(body, []byte("\n"+m.origin()+"\n"))
			if mends {
				hindered.Add(1)
				w.WriteHeader(http.StatusBadGateway)
			}
			return mends
		}))
	}
	e.show(e.show(e.branch(e.signed), "mirror", 2, a.all[:2]...), "witness", 2, a.all[:2]...)
	until(t, "a witness tries to mend the split", func() bool { return hindered.Load() > 0 })
	m.own(0, "member", "leave")
	for _, w := range a.all[:4] {
		until(t, w.id+" names no final head", func() bool {
			why, code, _ := w.get(w, "/"+client.FinalPath(m.origin()))
			return code == http.StatusServiceUnavailable && bytes.Contains(why, []byte("has left"))
		})
	}
	hooks.Clear()
	lies.Store(true)
	for _, args := range [][]string{{"search", "anything"}, {"audit", m.id}, {"watch", "--once", m.id}} {
		a.env = append(a.env, "XDG_STATE_HOME="+t.TempDir()) // Even a reader who remembers no larger head must notice.
		if out := a.must(3, append(args, "--root", a.root)...); !strings.Contains(unwrap(out), "too few witnesses confirm") {
			t.Errorf("%s does not say what is wrong:\n%s", args[0], out)
		}
	}
}

// A member withholds its bodies, and a witness withholds tiles. The reader asks about a third city.
func TestDossierGetsPastBadSources(t *testing.T) { inMemory(t, testDossierGetsPastBadSources) }

func testDossierGetsPastBadSources(t *testing.T) {
	a, hooks := fronted(t)
	liar, victim, other := a.all[1], a.all[2], a.all[3]
	for _, m := range []*member{liar, victim, victim, other, other, other, other} {
		m.declare(0, patience)
	}
	a.awaitEverywhere(a.sizes())
	var asked atomic.Int64
	hooks.Store(other.id, hook(func(w http.ResponseWriter, r *http.Request) bool {
		body := strings.HasPrefix(r.URL.Path, "/log/bodies/")
		if body {
			asked.Add(1)
			http.NotFound(w, r)
		}
		return body
	}))
	hooks.Store(liar.id, hook(func(w http.ResponseWriter, r *http.Request) bool {
		lies := strings.HasPrefix(r.URL.Path, "/log/tile/") || strings.HasPrefix(r.URL.Path, client.MirrorURL("", victim.origin())+"/tile/")
		if lies {
			http.NotFound(w, r)
		}
		return lies
	}))
	a.must(0, "dossier", victim.id+"/not/1", "--out", a.file("d.html"), "--root", a.root)
	if n := asked.Load(); n != 0 {
		t.Errorf("a dossier asked for %d bodies of another city, want none", n)
	}
	a.must(0, "search", "--root", a.root)
	if n := asked.Load(); n != 1 {
		t.Errorf("the member's node was asked for %d bodies, want only the first", n)
	}
}

// dropsRequests drops requests to sign a log. It stands for a city that does not send them.
func dropsRequests(origin, part string) hook {
	return func(w http.ResponseWriter, r *http.Request) bool {
		if r.Method != http.MethodPost || !strings.Contains(r.URL.Path, part) {
			return false
		}
		b, _ := io.ReadAll(r.Body)
		r.Body = io.NopCloser(bytes.NewReader(b))
		if !bytes.Contains(b, []byte("\n"+origin+"\n")) {
			return false
		}
		w.WriteHeader(http.StatusServiceUnavailable)
		return true
	}
}

// A new member keeps its log from two mirrors, and shows them a false head. Their witnesses must not say that nothing is final.
func TestWitnessWithoutACopyConfirmsNoOldHead(t *testing.T) {
	inMemory(t, testWitnessWithoutACopyConfirmsNoOldHead)
}

func testWitnessWithoutACopyConfirmsNoOldHead(t *testing.T) {
	a, hooks := fronted(t)
	m := a.newMember("xx-fifth", "fifth.example")
	m.must(0, cityproofNode, "publisher", "add", "--config", m.config(), strings.TrimSpace(m.must(0, cityproof, "keygen", m.file("officer.key"), "--public")))
	m.takesRoot()
	m.start()
	var lie atomic.Pointer[[2][]byte]
	release := make(chan struct{})
	free := sync.OnceFunc(func() { close(release) })
	defer free()
	hooks.Store(m.id, hook(func(w http.ResponseWriter, r *http.Request) bool {
		if r.URL.Path == "/log/checkpoint" { // The mirrors' polls hang here.
			select {
			case <-release:
			case <-r.Context().Done():
			}
			if l := lie.Load(); l != nil {
				_, _ = w.Write(l[0])
			}
			return true
		}
		if l := lie.Load(); l != nil && r.URL.Path == "/"+client.FinalPath(m.origin()) {
			_, _ = w.Write(l[1])
			return true
		}
		return false
	}))
	for _, w := range a.all[2:4] {
		hooks.Store(w.id, dropsRequests(m.origin(), client.MirrorURL("", m.origin())))
	}
	a.admit(m)
	noError(t, os.WriteFile(m.file("cityproof.yaml"), []byte(m.workspace), 0o600))
	behind := &member{a: a, url: "http://" + m.http, client: m.client} // the node without the lying proxy
	publish := func(text string, final bool) {
		noError(t, os.WriteFile(m.file(text+".yaml"), []byte(notice(text)), 0o600))
		m.must(0, cityproof, "publish", "--yes", "--node", behind.url, "--key", m.file("officer.key"), "--trust", m.file("node/trust.json"), m.file(text+".yaml"))
		until(t, "it is signed", func() bool {
			size := behind.head("/log/checkpoint").Size
			if final { // The round ends with any three witnesses.
				return behind.head("/log/final").Size == size
			}
			return a.all[0].signed(m).Size == size && a.all[1].signed(m).Size == size
		})
	}
	publish("Shown", true)
	first := m.servedFinal()
	old, err := first.Format()
	noError(t, err)
	publish("Hidden", true)
	for _, w := range a.all[2:4] {
		hooks.Store(w.id, dropsRequests(m.origin(), "/"))
	}
	publish("Split", false)
	m.kill()
	for _, w := range a.all[2:4] {
		hooks.Delete(w.id)
	}
	m.own(0, "member", "leave")
	n, _ := checkpoint.ParseNote(first.Checkpoint)
	n.Sigs[0].Sig[40] ^= 1
	bad, _ := checkpoint.FormatNote(n)
	lie.Store(&[2][]byte{bad, old})
	free()
	for _, w := range a.all[2:4] {
		if _, code, _ := w.get(w, "/"+client.FinalPath(m.origin())); code == http.StatusNotFound && w.signed(m).Size > 0 {
			t.Errorf("%s has signed entries, and says that none is final", w.id)
		}
	}
	if out, code := a.on(a.visitor, cityproof, "search", "Hidden", "--root", a.root); code == 0 && !strings.Contains(out, "not/2") {
		t.Errorf("search leaves out a final record without a warning:\n%s", out)
	}
}
