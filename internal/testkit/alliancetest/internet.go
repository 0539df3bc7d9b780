package alliancetest

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"net"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/authority"
	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/audit/client"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Internet is an alliance whose nodes answer from memory: each shows its own log, copies of all others with its cosignature, and
// final heads.
type Internet struct {
	*Alliance
	Logs    map[string]*Log   // of the members, by id
	Away    map[string]bool   // addresses of nodes that do not answer
	Instead map[string][]byte // by URL: what is served instead; nil: not found

	t testing.TB

	mu    sync.Mutex        // guards notes
	notes map[string][]byte // that were signed
}

// RegistryURL is where the registry's node answers.
const RegistryURL = "https://secretariat.example/registry"

// NewInternet founds an alliance of four, which are its witnesses. The members' logs are empty.
func NewInternet(t testing.TB) *Internet { return newInternet(t, 0) }

// NewPilot founds a pilot of the same four members, whose secretariat is the only witness.
func NewPilot(t testing.TB) *Internet { return newInternet(t, 3) }

func newInternet(t testing.TB, firstWitness int) *Internet {
	t.Helper()
	n := &Internet{Logs: map[string]*Log{}, Away: map[string]bool{}, Instead: map[string][]byte{}, notes: map[string][]byte{}, t: t}
	var cities []*City
	for _, id := range []string{"jp-minato", "kr-busan", "nl-kanaalstad", "xx-secretariat"} {
		cities = append(cities, NewCity(t, id))
		n.Logs[id] = NewLog(t, cities[len(cities)-1])
	}
	n.Alliance = Found(t, cities[firstWitness:]...)
	for _, c := range cities[:firstWitness] {
		n.Alliance.Admit(c)
	}
	return n
}

// Admit lets a city in, whose log is empty.
func (n *Internet) Admit(c *City) {
	n.t.Helper()
	n.Alliance.Admit(c)
	n.Logs[c.ID] = NewLog(n.t, c)
}

// Beat lets time pass. Then every log, the registry too, writes its newest final head into itself.
func (n *Internet) Beat(after time.Duration) {
	n.t.Helper()
	n.Now = n.Now.Add(after)
	for _, m := range n.Roster.Members() {
		n.BeatOf(m.ID())
	}
	n.Anchor()
}

// BeatOf has one member's log write its newest final head into itself.
func (n *Internet) BeatOf(id string) {
	n.t.Helper()
	log := n.Logs[id]
	size, root := log.Head()
	log.Append(n.Final(log.City, size, root))
}

// Lie is a head of another history, signed by a log's keys now, and by these witnesses.
func (n *Internet) Lie(log *City, size uint64, by ...*City) []byte {
	n.t.Helper()
	return log.Note(n.t, size, proof.LeafHash([]byte("another history")), n.Now, by...)
}

// Open is how a node is reached.
func (n *Internet) Open(base string) (client.Getter, error) { return page{n, base}, nil }

type page struct {
	n    *Internet
	base string
}

func (p page) String() string { return p.base }

// Get implements client.Getter.
func (p page) Get(ctx context.Context, path string, limit int) ([]byte, error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	url := p.base + "/" + path
	node, log := p.n.node(url)
	if node == "" || p.n.Away[node] {
		return nil, &net.OpError{Op: "dial", Err: errors.New("connection refused")}
	}
	b, ok := p.n.Instead[url]
	if !ok {
		b = p.n.file(log, strings.TrimPrefix(url, node+"/"))
	}
	if b == nil {
		return nil, &client.NotFoundError{From: p.base, Path: path}
	}
	if len(b) > limit {
		return nil, &client.DamagedError{From: p.base, Path: path, Err: errors.New("too large")}
	}
	return b, nil
}

// node finds the address of the node that serves a URL, and its own log.
func (n *Internet) node(url string) (base string, log *Log) {
	if strings.HasPrefix(url, RegistryURL+"/") {
		return RegistryURL, n.Registry
	}
	for _, l := range n.Logs {
		if base := l.City.Entry.GetHttp(); strings.HasPrefix(url, base+"/") {
			return base, l
		}
	}
	return "", nil
}

// file is what a node serves.
func (n *Internet) file(own *Log, path string) []byte {
	n.t.Helper()
	if path == "api/v1/evidence" {
		return []byte(`{"evidence":[]}`)
	}
	for _, v := range n.Roster.Roots() {
		if path == client.RootPath(v.Version) {
			return n.rootFile(v)
		}
	}
	if file, ok := strings.CutPrefix(path, "log/"); ok {
		return n.logFile(own, file)
	}
	for _, l := range append([]*Log{n.Registry}, n.members()...) {
		hash := fmt.Sprintf("%x", sha256.Sum256([]byte(l.City.Origin)))
		if path == client.FinalPath(l.City.Origin) {
			final := &client.Final{Checkpoint: n.note(l, n.Witnesses()...)}
			if l != n.Registry { // It stays nil if a test has put something into the registry that the roster refuses.
				final.Authority, _ = authority.New(n.Roster, l.City.ID, n.note(n.Registry, n.Witnesses()...))
			}
			b, err := final.Format()
			n.must(err)
			return b
		}
		if path == "witness/"+hash+"/checkpoint" && own != n.Registry {
			return n.note(l, own.City)
		}
		if file, ok := strings.CutPrefix(path, "mirror/"+hash+"/"); ok && l != own {
			return n.logFile(l, file)
		}
	}
	return nil
}

func (n *Internet) members() (out []*Log) {
	for _, l := range n.Logs {
		out = append(out, l)
	}
	return out
}

func (n *Internet) must(err error) {
	n.t.Helper()
	if err != nil {
		n.t.Fatal(err)
	}
}

// note is the newest head of a log, signed now.
func (n *Internet) note(log *Log, witnesses ...*City) []byte {
	n.t.Helper()
	size, root := log.Head()
	key := fmt.Sprint(log.City.Origin, size, root, n.Now)
	for _, w := range witnesses {
		key += " " + w.ID
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.notes[key] == nil {
		n.notes[key] = log.City.Note(n.t, size, root, n.Now, witnesses...)
	}
	return n.notes[key]
}

// logFile is a file of a log, as c2sp.org/tlog-tiles has it, or a file that its entries commit to.
func (n *Internet) logFile(log *Log, path string) []byte {
	n.t.Helper()
	if path == "checkpoint" {
		return n.note(log)
	}
	path, files := strings.CutPrefix(path, "bodies/bundle/")
	if files {
		path = "tile/entries/" + path
	}
	if sum, ok := strings.CutPrefix(path, "bodies/"); ok {
		raw, err := hex.DecodeString(sum)
		n.must(err)
		return log.Files[[sha256.Size]byte(raw)]
	}
	id, err := tile.ParsePath(path)
	n.must(err)
	if !id.Entries {
		hashes, err := log.Tile(n.t.Context(), id.Level, id.Index, id.Width)
		if err != nil {
			return nil
		}
		return tile.AppendTile(nil, hashes)
	}
	entries, err := log.Bundle(n.t.Context(), id.Index, id.Width)
	if err != nil {
		return nil
	}
	if files {
		return entry.Bundled(entries, func(f entry.File) []byte { return log.Files[f.Sum] })
	}
	var b []byte
	for _, e := range entries {
		b, err = tile.AppendEntry(b, e)
		n.must(err)
	}
	return b
}
