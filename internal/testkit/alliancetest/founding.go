package alliancetest

import (
	"crypto/ed25519"
	"crypto/sha256"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// FoundedAt is when alliances of tests are founded.
var FoundedAt = time.Date(2026, 11, 24, 0, 0, 0, 0, time.UTC)

// RegistryOrigin is the first registry of every alliance of tests.
const RegistryOrigin = "secretariat.example/registry/log"

// Names of keys: "root 1" to "root 5", three of which must sign, and "secretariat 1" to "secretariat 3", two of which must.
const (
	rootKeys, rootThreshold               = 5, 3
	secretariatKeys, secretariatThreshold = 3, 2
)

// Alliance is a founded alliance with its registry in memory.
type Alliance struct {
	Cities   map[string]*City // by id, as they are now
	Registry *Log
	Roster   *roster.Roster
	Root     *root.Root
	Now      time.Time // of cosignatures; Put moves it on by a second

	t testing.TB
}

// NewRegistry makes the keys of a registry that has this origin, as those of a city.
func NewRegistry(t testing.TB, origin string) *City {
	t.Helper()
	c := NewCity(t, "xx-secretariat")
	return c.Renew(t, origin, map[string]string{"log": "registry " + origin})
}

// Draft is the first root.json of an alliance in which these cities are the witnesses.
func Draft(t testing.TB, witnesses ...*City) root.Draft {
	t.Helper()
	registry := NewRegistry(t, RegistryOrigin)
	d := root.Draft{
		Version: 1, Expires: FoundedAt.AddDate(1, 0, 0), Threshold: rootThreshold,
		Terms: root.Terms{
			Alliance: RegistryOrigin, Name: "Alliance of the tests",
			Registry: root.Registry{Origin: RegistryOrigin, URL: "https://secretariat.example/registry", Operator: "xx-secretariat", VKeys: registry.Entry.GetLogVkeys()},
		},
	}
	for i := range rootKeys {
		d.Keys = append(d.Keys, Public(fmt.Sprintf("root %d", i+1)))
	}
	s := &d.Terms.Secretariat
	s.Threshold = secretariatThreshold
	for i := range secretariatKeys {
		s.Keys = append(s.Keys, Public(fmt.Sprintf("secretariat %d", i+1)))
	}
	slices.SortFunc(s.Keys, slices.Compare[[]byte])
	SetWitnesses(&d, witnesses...)
	return d
}

// SetWitnesses names the witnesses of a version.
func SetWitnesses(d *root.Draft, witnesses ...*City) {
	d.Terms.Witnesses, d.Terms.WitnessesSince, d.Terms.Quorum = nil, d.Version, root.Quorum(len(witnesses))
	for _, c := range witnesses {
		d.Terms.Witnesses = append(d.Terms.Witnesses, root.Party{
			Member: c.ID, Operator: c.Entry.GetOperator(), Name: c.Entry.GetName(), Witness: c.Entry.GetWitnessVkey(), Mirror: c.Entry.GetMirrorVkey(), URL: c.Entry.GetHttp(),
		})
	}
	root.SortWitnesses(d.Terms.Witnesses)
}

// SignRoot makes a version of what it shall say, signed by the keys of these names.
func SignRoot(t testing.TB, prev *root.Root, d root.Draft, names ...string) *root.Root {
	t.Helper()
	r, err := root.New(d)
	for _, n := range names {
		if err == nil {
			r, err = r.Sign(prev, ed25519.PrivateKey(Key(n)))
		}
	}
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// NextDraft is the version after one, saying the same, and good for a year longer.
func NextDraft(prev *root.Root) root.Draft {
	d := root.Draft{Version: prev.Version + 1, Expires: prev.Expires.AddDate(1, 0, 0), Keys: prev.Keys, Threshold: prev.Threshold, Terms: prev.Terms}
	d.Terms.Previous, d.Terms.Heads = prev.ID[:], nil
	return d
}

// Found founds an alliance of these cities, at least four of which are its witnesses: those whom witnesses counts, or all.
func Found(t testing.TB, cities ...*City) *Alliance {
	t.Helper()
	a := &Alliance{Cities: map[string]*City{}, Registry: NewLog(t, NewRegistry(t, RegistryOrigin)), Roster: &roster.Roster{}, Now: FoundedAt, t: t}
	a.Root = SignRoot(t, nil, Draft(t, cities[:min(len(cities), root.MaxWitnesses)]...), "root 1", "root 2", "root 3")
	a.Put(a.rootFile(a.Root))
	for _, c := range cities {
		a.Admit(c)
	}
	return a
}

func (a *Alliance) rootFile(r *root.Root) []byte {
	a.t.Helper()
	b, err := r.Format()
	if err != nil {
		a.t.Fatal(err)
	}
	return b
}

// Try enters a file into the registry, or says which rule it breaks.
func (a *Alliance) Try(file []byte) (roster.Event, error) {
	e, _, err := a.Roster.Entry(file)
	if err != nil {
		return roster.Event{}, err
	}
	out, err := a.Roster.Apply(e, file)
	if err != nil {
		a.t.Fatalf("an entry that the roster made is refused: %v", err)
	}
	a.Registry.Append(e, file)
	a.Now = a.Now.Add(time.Second)
	return out, nil
}

// Put enters a file into the registry.
func (a *Alliance) Put(file []byte) roster.Event {
	a.t.Helper()
	out, err := a.Try(file)
	if err != nil {
		a.t.Fatal(err)
	}
	return out
}

// Admit lets a city in.
func (a *Alliance) Admit(c *City) {
	a.t.Helper()
	a.Put(c.Act(a.t, a.Roster, act.Admit, append(c.AllKeys(), Secretariat()...)...).Format())
	a.Cities[c.ID] = c
}

// Do puts an act about a city into the registry, with its entry as it is in c.
func (a *Alliance) Do(c *City, kind act.Kind, signers ...string) {
	a.t.Helper()
	a.Put(c.Act(a.t, a.Roster, kind, Named(signers...)...).Format())
	a.Cities[c.ID] = c
}

// Next signs the next version of root.json and enters it.
func (a *Alliance) Next(edit func(*root.Draft)) {
	a.t.Helper()
	d := NextDraft(a.Root)
	edit(&d)
	next := SignRoot(a.t, a.Root, d, "root 1", "root 2", "root 3")
	a.Put(a.rootFile(next))
	a.Root = next
}

// Witnesses are the cities that root.json names.
func (a *Alliance) Witnesses() (out []*City) {
	for _, w := range a.Root.Witnesses {
		out = append(out, a.Cities[w.Member])
	}
	return out
}

// Final is a final head of a log now: signed by the log's Ed25519 key and by all witnesses, or those given.
func (a *Alliance) Final(log *City, size uint64, hash proof.Hash, by ...*City) []byte {
	a.t.Helper()
	return WithoutPQ(a.t, a.Signed(log, size, hash, by...), log)
}

// Signed is Final with the lines of both log keys, as nodes show it to each other.
func (a *Alliance) Signed(log *City, size uint64, hash proof.Hash, by ...*City) []byte {
	a.t.Helper()
	if by == nil {
		by = a.Witnesses()
	}
	return log.Note(a.t, size, hash, a.Now, by...)
}

// WithoutPQ is a note without the log's ML-DSA-44 line, as anchors have it: a note has room for 16 lines.
func WithoutPQ(t testing.TB, note []byte, log *City) []byte {
	t.Helper()
	n, err := checkpoint.ParseNote(note)
	if err != nil {
		t.Fatal(err)
	}
	pq := log.logPQ(t).Key()
	n.Sigs = slices.DeleteFunc(n.Sigs, func(s checkpoint.Signature) bool { return s.Name == pq.Name && s.KeyID == pq.ID() })
	b, err := checkpoint.FormatNote(n)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// RegistryHead is a final head of the registry as it is now.
func (a *Alliance) RegistryHead(by ...*City) []byte {
	a.t.Helper()
	return a.Final(a.Registry.City, a.Roster.Size(), a.Roster.TreeRoot(), by...)
}

// RegistryNote is RegistryHead with the lines of both log keys.
func (a *Alliance) RegistryNote(by ...*City) []byte {
	a.t.Helper()
	return a.Signed(a.Registry.City, a.Roster.Size(), a.Roster.TreeRoot(), by...)
}

// Anchor writes the registry's newest head into it.
func (a *Alliance) Anchor() {
	a.t.Helper()
	a.Put(a.RegistryHead())
}

// End has the head of a city's log end what was stopped, after an anchor.
func (a *Alliance) End(log *City, size uint64, hash proof.Hash) {
	a.t.Helper()
	a.Anchor()
	a.Put(a.Final(log, size, hash))
}

// Sum names a file of the registry.
func Sum(file []byte) []byte {
	sum := sha256.Sum256(file)
	return sum[:]
}
