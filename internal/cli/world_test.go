package cli_test

import (
	"bytes"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/authority"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/cli"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/ledger/signingkey"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// world is an alliance of four whose nodes answer over HTTP, with a folder for files and another for one person's settings.
type world struct {
	*alliancetest.Alliance
	t             testing.TB
	url           string
	dir, settings string
	cache         string                       // that person's folder for the cache and the memory; empty: none
	columns       int                          // of the terminal; 0: none
	days          int                          // by which the commands' clock is ahead
	logs          map[string]*alliancetest.Log // of cities, by origin

	mu   sync.Mutex // guards what the nodes serve
	away map[string]bool
	// unready is a member whose node says that it is not ready.
	unready string
	kept    []byte                                // the proofs of misbehaviour that each node tells
	lie     func(node, path string) *client.Final // what a node tells in place of the truth; nil: the truth
	// restored is a log that only its own node serves, and that no witness signs.
	restored *alliancetest.Log
}

// newWorld founds an alliance. Its registry's address is in version 2 of root.json.
func newWorld(t *testing.T) *world { return witnessedWorld(t, 4) }

// witnessedWorld makes the first n of its four members witnesses. With one it is a pilot.
func witnessedWorld(t *testing.T, n int) *world {
	t.Helper()
	w := &world{t: t, dir: t.TempDir(), settings: t.TempDir(), logs: map[string]*alliancetest.Log{}, away: map[string]bool{}}
	server := httptest.NewServer(w)
	t.Cleanup(server.Close)
	w.url = server.URL
	var cities []*alliancetest.City
	for _, id := range []string{"xx-secretariat", "nl-kanaalstad", "jp-minato", "ke-mwambao"} {
		cities = append(cities, w.city(id))
	}
	w.Alliance = alliancetest.Found(t, cities[:n]...)
	for _, c := range cities[n:] {
		w.Admit(c)
	}
	w.Next(func(d *root.Draft) { d.Terms.Registry.URL = w.url + "/registry" })
	return w
}

// city makes a city whose node answers here.
func (w *world) city(id string) *alliancetest.City {
	c := alliancetest.NewCity(w.t, id)
	address := w.url + "/" + id
	c.Entry.Http = &address
	w.logs[c.Origin] = alliancetest.NewLog(w.t, c)
	return c
}

// ServeHTTP answers as the nodes of all members do, and as the registry.
func (w *world) ServeHTTP(rw http.ResponseWriter, r *http.Request) {
	w.mu.Lock()
	defer w.mu.Unlock()
	id, path, _ := strings.Cut(strings.TrimPrefix(r.URL.Path, "/"), "/")
	if w.away[id] || id == w.unready && path == "readyz" {
		http.Error(rw, "away", http.StatusForbidden)
		return
	}
	if id == "registry" && path == "submit" {
		w.take(rw, r)
		return
	}
	if c := w.Cities[id]; c != nil && path == "witness/confirm-checkpoint" {
		c.Confirm(w.t, rw, r, w.Now)
		return
	}
	b, err := w.file(id, path)
	if lie := w.lie; lie != nil && err == nil {
		if f := lie(id, path); f != nil {
			b, err = f.Format()
		}
	}
	if err != nil {
		http.NotFound(rw, r)
		return
	}
	_, _ = rw.Write(b)
}

func (w *world) take(rw http.ResponseWriter, r *http.Request) {
	file, err := io.ReadAll(r.Body)
	if err != nil {
		return
	}
	event, err := w.Try(file)
	if err != nil {
		http.Error(rw, err.Error(), http.StatusUnprocessableEntity)
		return
	}
	_ = json.NewEncoder(rw).Encode(client.Submitted{Index: w.Roster.Size() - 1, What: event.What, Member: event.Member})
}

// file is what the node of a member serves under a path.
func (w *world) file(id, path string) ([]byte, error) {
	if w.Cities[id] == nil && id != "registry" {
		return nil, errors.New("no such node")
	}
	if path == "api/v1/evidence" {
		return w.kept, nil
	}
	if below, ok := strings.CutPrefix(path, "log/"); ok && w.restored != nil && w.restored.City.ID == id {
		return w.fileOf(w.restored, below)
	}
	var version int64
	roots := w.Roster.Roots()
	if path == client.RootPath(0) {
		return roots[len(roots)-1].Format()
	}
	if _, err := fmt.Sscanf(path, "roots/%d.json", &version); err == nil && version >= 1 && int(version) <= len(roots) {
		return roots[version-1].Format()
	}
	if "/"+path == client.WitnessURL("", w.Registry.City.Origin)+"/checkpoint" {
		return w.fileOf(w.Registry, "checkpoint")
	}
	logs := []*alliancetest.Log{w.Registry}
	for _, l := range w.logs {
		logs = append(logs, l)
	}
	for _, l := range logs {
		if path == client.FinalPath(l.City.Origin) {
			return w.final(l, w.Now).Format()
		}
		mirror := strings.TrimPrefix(client.MirrorURL("", l.City.Origin), "/") + "/"
		if below, ok := strings.CutPrefix(path, mirror); ok && l.City.ID != id {
			return w.fileOf(l, below)
		}
		if below, ok := strings.CutPrefix(path, "log/"); ok && l.City.ID == id && l != w.Registry || ok && id == "registry" && l == w.Registry {
			return w.fileOf(l, below)
		}
	}
	return nil, errors.New("no such file")
}

// final is the newest final head of a log, as a node tells it, signed at a time.
func (w *world) final(l *alliancetest.Log, now time.Time) *client.Final {
	size, hash := l.Head()
	out := &client.Final{Checkpoint: w.head(l.City, size, hash, now, w.Witnesses())}
	if l != w.Registry {
		registry := w.head(w.Registry.City, w.Roster.Size(), w.Roster.TreeRoot(), w.Now, w.Witnesses())
		var err error
		out.Authority, err = authority.New(w.Roster, l.City.ID, alliancetest.WithoutPQ(w.t, registry, w.Registry.City))
		must(w.t, err)
	}
	return out
}

// heads holds each head that a world has signed. The keys of all worlds are the same, and every
// command asks each node for several heads, so signing them anew would be most of a test's work.
var heads sync.Map

// head returns a log's head, signed by the log and by some witnesses at a time.
func (w *world) head(log *alliancetest.City, size uint64, hash proof.Hash, now time.Time, witnesses []*alliancetest.City) []byte {
	key := fmt.Sprint(log.Origin, log.Entry.GetLogVkeys(), size, hash, now)
	for _, c := range witnesses {
		key += c.Entry.GetWitnessVkey()
	}
	note, ok := heads.Load(key)
	if !ok {
		note = log.Note(w.t, size, hash, now, witnesses...)
		heads.Store(key, note)
	}
	return bytes.Clone(note.([]byte))
}

func (w *world) fileOf(l *alliancetest.Log, path string) ([]byte, error) {
	ctx := w.t.Context()
	if path == "checkpoint" {
		size, hash := l.Head()
		return w.head(l.City, size, hash, alliancetest.FoundedAt, nil), nil
	}
	if dir, name, _ := strings.Cut(path, "/"); dir == "bodies" || dir == "attachments" {
		sum, err := hex.DecodeString(name)
		if err != nil || len(sum) != sha256.Size {
			return nil, errors.New("no hash")
		}
		return l.File(ctx, [sha256.Size]byte(sum))
	}
	id, err := tile.ParsePath(path)
	if err != nil {
		return nil, err
	}
	if !id.Entries {
		hashes, err := l.Tile(ctx, id.Level, id.Index, id.Width)
		return tile.AppendTile(nil, hashes), err
	}
	entries, err := l.Bundle(ctx, id.Index, id.Width)
	var b []byte
	for _, e := range entries {
		if b, err = tile.AppendEntry(b, e); err != nil {
			return nil, err
		}
	}
	return b, err
}

// key writes the key of a name ("nl-kanaalstad officer-1") as a file.
func (w *world) key(name string, role signingkey.Role) string {
	w.t.Helper()
	label := name[strings.LastIndexByte(name, ' ')+1:]
	text := fmt.Sprintf("cityproof-key 1\nrole %s\nlabel %s\nalgorithm ed25519\nseed %s\n", role, label,
		base64.StdEncoding.EncodeToString(alliancetest.Key(name).Seed()))
	return write(w.t, w.dir, strings.ReplaceAll(name, " ", "-")+".key", []byte(text))
}

// ask runs the command as one person, whose settings stay. answer is what the person types, if one is there.
func (w *world) ask(answer string, args ...string) ran {
	w.t.Helper()
	var out, errs bytes.Buffer
	a := &app.App{
		In: strings.NewReader(answer), Out: &out, Err: &errs, Terminal: answer != "", Columns: w.columns, Rand: rand.Reader,
		Now: func() time.Time { return alliancetest.FoundedAt.AddDate(0, 0, w.days) },
		Getenv: func(name string) string {
			return map[string]string{"XDG_CONFIG_HOME": w.settings, "XDG_CACHE_HOME": w.cache, "XDG_STATE_HOME": w.cache}[name]
		},
	}
	code := cli.Main(w.t.Context(), a, args)
	return ran{code, out.String(), errs.String()}
}

// do runs the command in the alliance that the person uses.
func (w *world) do(args ...string) ran {
	w.t.Helper()
	return w.ask("", args...)
}

// in is a file in the world's folder.
func (w *world) in(name string) string { return filepath.Join(w.dir, name) }
