package integration_test

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"fmt"
	"net/http"
	"path"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/registry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/peers/cosigning"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

func noError(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// impostor is a hostile operator's server in place of a node. It signs any history of one small log, shows it to whom
// it likes, and keeps publishing its old checkpoint.
type impostor struct {
	*member
	t      *testing.T
	log    string // the origin
	keys   thief
	base   [][]byte // the entries from which it branches
	signed []byte   // the final head over base
	roster *roster.Roster
	server *http.Server
	asks   *http.Client // nil for the member's client
	shown  atomic.Pointer[alliancetest.Log]
	files  sync.Map    // by hexadecimal hash
	hangs  atomic.Bool // on requests for entries and files
}

// impersonate replaces a member's node. dir is "" for the city's log and "/registry" for the registry.
func impersonate(t *testing.T, m *member, dir string) *impostor {
	t.Helper()
	at := dir + "/log"
	e := &impostor{member: m, t: t, log: m.name + at, keys: thiefOf(t, m.name+at, m.file("node"+dir+"/keys")), roster: &roster.Roster{}}
	until(t, "the log is final and mirrored", func() bool {
		size := m.head(at + "/checkpoint").Size
		return m.head(at+"/final").Size == size && !slices.ContainsFunc(m.a.all, func(o *member) bool {
			return o != m && o.head(client.MirrorURL("", e.log)+"/checkpoint").Size < size
		})
	})
	web, err := client.NewWeb(m.url+at, client.HTTPOptions{Network: networkOf(m.machine)})
	noError(t, err)
	src, head := client.NewLogReader(web), m.head(at+"/final")
	old, _, err := m.get(m, at+"/final")
	noError(t, err)
	e.signed = old
	e.base, err = src.Bundle(t.Context(), 0, int(head.Size))
	noError(t, err)
	if e.log == registryLog {
		noError(t, registry.Replay(t.Context(), e.roster, src, head))
	}
	m.kill()
	e.branch()
	e.serve(at, old)
	return e
}

// serve serves the last branch below the path at, with the checkpoint old.
func (e *impostor) serve(at string, old []byte) {
	e.server = &http.Server{ReadHeaderTimeout: patience, Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		file, isFile := e.files.Load(path.Base(r.URL.Path))
		width, err := strconv.Atoi(strings.TrimPrefix(r.URL.Path, at+"/tile/entries/000.p/"))
		switch entries := e.shown.Load().Entries; {
		case r.URL.Path == at+"/checkpoint":
			_, _ = w.Write(old)
		case e.hangs.Load() && (isFile || err == nil):
			<-r.Context().Done()
		case isFile:
			http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(file.([]byte)))
		case err == nil && width <= len(entries):
			for _, b := range entries[:width] {
				framed, _ := tile.AppendEntry(nil, b)
				_, _ = w.Write(framed)
			}
		default:
			http.NotFound(w, r)
		}
	})}
	server, l := e.server, listenOn(e.t, e.machine, e.http)
	go func() { _ = server.Serve(l) }()
	e.t.Cleanup(func() { server.Close() })
}

// branch serves base with more entries, and signs that head.
func (e *impostor) branch(more ...[]byte) cosigning.Head {
	l := alliancetest.NewLog(e.t, alliancetest.NewCity(e.t, "xx-any"))
	for _, b := range slices.Concat(e.base, more) {
		l.Append(b)
	}
	e.shown.Store(l)
	size, hash := l.Head()
	note, err := checkpoint.Sign(checkpoint.Checkpoint{Origin: e.log, Size: size, Root: hash}, time.Now(), e.keys...)
	noError(e.t, err)
	return cosigning.Head{Note: note, Prover: tiles{l}}
}

// anchor branches with a valid anchor. An extra signature line makes it another one.
func (e *impostor) anchor(extra string) cosigning.Head {
	file := []byte(string(e.signed) + extra)
	b, _, err := e.roster.Entry(file)
	noError(e.t, err)
	e.files.Store(fmt.Sprintf("%x", sha256.Sum256(file)), file)
	return e.branch(b)
}

// goOn makes the last anchor part of base. h is the final head over it.
func (e *impostor) goOn(h cosigning.Head) {
	e.base = e.shown.Load().Entries
	_, err := e.roster.Apply(e.base[len(e.base)-1], e.signed)
	noError(e.t, err)
	e.signed = h.Held
}

// show shows a head to members in the role "mirror" or "witness", and wants so many signatures. It returns the head
// with their lines and the impostor's own.
func (e *impostor) show(h cosigning.Head, role string, want int, to ...*member) cosigning.Head {
	e.t.Helper()
	v, err := root.Parse(read(e.t, e.a.root))
	noError(e.t, err)
	var asked []cosigning.Witness
	for _, m := range to {
		w := v.Witness(m.id)
		asked = append(asked, map[string]cosigning.Witness{
			"mirror":  {Key: w.MirrorKey, URL: client.MirrorURL(w.URL, e.log)},
			"witness": {Key: w.Key, URL: w.URL + "/witness"},
		}[role])
	}
	collector := cosigning.New(cmp.Or(e.asks, e.client), patience)
	r, err := collector.Collect(e.t.Context(), asked, len(asked), h)
	// A mirror that is behind also follows the others by itself, and each of its steps costs the
	// collector one try. A node asks again in its next round, and so does the impostor.
	if err == nil && strings.Contains(fmt.Sprint(r.Missing), "reported a different size") {
		r, err = collector.Collect(e.t.Context(), asked, len(asked), h)
	}
	if err != nil || r.Signed != want {
		e.t.Fatalf("want %d %s signatures: %v, %v", want, role, err, r.Missing)
	}
	note, err := checkpoint.ParseNote(r.Notes[0])
	noError(e.t, err)
	h.Held = append(r.Notes[0], cosignature(e.cosigner(e.t, role), note, time.Now())...)
	return h
}

// cosigner reads a member's key of the role "mirror" or "witness".
func (m *member) cosigner(t *testing.T, role string) *checkpoint.Signer {
	key, err := signingkey.ReadFile(m.file("node/keys/"+role+".key"), nil)
	noError(t, err)
	s, err := checkpoint.NewSigner(m.name+"/"+role, checkpoint.TypeEd25519Cosignature, key.Signer())
	noError(t, err)
	return s
}

func cosignature(s *checkpoint.Signer, note *checkpoint.Note, at time.Time) []byte {
	sig, _ := s.Sign(note.Text, at)
	line, _ := checkpoint.FormatSignatures([]checkpoint.Signature{sig})
	return line
}
