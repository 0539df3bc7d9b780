package verifier_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/authority"
	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/audit/receipt"
	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/checkpoint"
	"github.com/cityproof/cityproof/internal/tlog/proof"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

const city = "nl-kanaalstad"

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// world is an alliance of four witnesses. Kanaalstad's log has three entries, the last by officer-2.
type world struct {
	*alliancetest.Alliance
	t   *testing.T
	log *alliancetest.Log
}

func newWorld(t *testing.T) *world { return worldOf(t, alliancetest.NewInternet(t)) }

func worldOf(t *testing.T, n *alliancetest.Internet) *world {
	t.Helper()
	w := &world{n.Alliance, t, n.Logs[city]}
	w.log.Declare(2, "officer-1")
	w.log.Declare(1, "officer-2")
	return w
}

func (w *world) rootFile() string { return string(must(w.Root.Format())) }

func (w *world) trustFile() string {
	return string(must(must(receipt.TrustIn(w.Roster.Member(city))).Format()))
}

// policy returns the lines of a policy by which the first witness, and two of the other three, must sign.
func (w *world) policy() []string {
	var lines []string
	for i, witness := range w.Root.Witnesses {
		lines = append(lines, fmt.Sprintf("witness w%d %s", i, checkpoint.FormatVKey(witness.Key.Key())))
	}
	return append(lines, "group others 2 w1 w2 w3", "group both 2 w0 others", "quorum both")
}

// trustWith returns a trust file with any lines as its policy.
func (w *world) trustWith(policy []string) string {
	return strings.TrimSuffix(w.trustFile(), "}\n") + `,"witness_policy": ` + string(must(json.Marshal(policy))) + "}"
}

// seenBy returns a lone log's receipt that the witnesses have signed whose bits are set, in the order of policy.
func (w *world) seenBy(bits int) string {
	by := []*alliancetest.City{}
	for i, witness := range w.Root.Witnesses {
		if bits>>i&1 == 1 {
			by = append(by, w.Cities[witness.Member])
		}
	}
	return w.receipt(w.head(by...), nil)
}

// head returns the log's newest head, signed by these witnesses or by all.
func (w *world) head(by ...*alliancetest.City) []byte {
	if by == nil {
		by = w.Witnesses()
	}
	size, hash := w.log.Head()
	return w.log.City.Note(w.t, size, hash, w.Now, by...)
}

func (w *world) authority(by ...*alliancetest.City) *authority.Authority {
	return must(authority.New(w.Roster, city, w.RegistryHead(by...)))
}

// vouchFor returns an authority in which all witnesses sign any standing.
func (w *world) vouchFor(standing string) *authority.Authority {
	last := (&entry.Registry{Roster: proof.LeafHash([]byte(standing))}).Format()
	note := w.Final(w.Registry.City, 1, proof.LeafHash(last), w.Witnesses()...)
	return must(authority.Parse(must(canonical.MustCodec(&registryv1.Authority{}).Marshal(&registryv1.Authority{
		Registry: new(string(note)), Entry: new(string(last)), Standing: &standing, Place: new(uint64(0)), Members: new(uint64(1)),
	}))))
}

// file writes a receipt without the checks of Receipt.Format.
func (w *world) file(index uint64, body string, head []byte, by *authority.Authority) string {
	size, _ := w.log.Head()
	p := proof.TLogProof{Index: index, Path: must(tile.InclusionProof(w.t.Context(), w.log, index, size)), Checkpoint: head}
	s := `{"statement":` + string(w.log.Entries[index]) + ",\n"
	if body != "" {
		s += `"body":` + body + ",\n"
	}
	if by != nil {
		s += `"authority":` + string(must(by.Format())) + ",\n"
	}
	return s + `"tlog_proof":` + string(canonical.AppendString(nil, string(must(p.Format())))) + "}\n"
}

// receipt returns a receipt of entry 2.
func (w *world) receipt(head []byte, by *authority.Authority) string {
	return w.file(2, string(w.log.FileOf(2)), head, by)
}

func (w *world) final() string { return w.receipt(w.head(), w.authority()) }

func (w *world) stopOfficer() {
	w.Do(w.Cities[city].Edit(func(m *registryv1.Member) { m.Publishers = m.Publishers[:1] }), act.Change, city+" officer-1", city+" recovery")
}

func (w *world) replaceLogKeys() {
	w.Do(w.Cities[city].Renew(w.t, "", map[string]string{"log": "log 2"}), act.Change, city+" officer-1", city+" officer-2", "log 2")
}

// move lets the log go on under another origin, and returns it.
func (w *world) move() *alliancetest.Log {
	next := w.Cities[city].Renew(w.t, "kanaalstad.example/log-2", map[string]string{"log": "log 3"})
	w.Do(next, act.Move, "root 1", "root 2", "root 3", "log 3")
	return w.log.GoOn(next, 3)
}

func (w *world) end(size uint64) {
	w.End(w.log.City, size, must(tile.Root(w.t.Context(), w.log, size)))
}

// situations are receipts whose signatures are all genuine.
var situations = map[string]func(*world) string{
	"final":           (*world).final,
	"three of four":   func(w *world) string { return w.receipt(w.head(w.Witnesses()[1:]...), w.authority()) },
	"two of four":     func(w *world) string { return w.receipt(w.head(w.Witnesses()[2:]...), w.authority()) },
	"registry by two": func(w *world) string { return w.receipt(w.head(), w.authority(w.Witnesses()[2:]...)) },
	"both heads by two": func(w *world) string {
		return w.receipt(w.head(w.Witnesses()[1:]...), w.authority(w.Witnesses()[:3]...))
	},
	"no authority": func(w *world) string { return w.receipt(w.head(), nil) },
	"no ML-DSA": func(w *world) string {
		return w.receipt(alliancetest.WithoutPQ(w.t, w.head(), w.log.City), w.authority())
	},
	"erased":              func(w *world) string { return w.file(2, "", w.head(), w.authority()) },
	"officer stopped":     func(w *world) string { w.stopOfficer(); return w.final() },
	"officer ends after":  func(w *world) string { w.stopOfficer(); w.end(3); return w.final() },
	"officer ends before": func(w *world) string { w.stopOfficer(); w.end(2); return w.final() },
	"log keys stopped":    func(w *world) string { w.replaceLogKeys(); return w.final() },
	"log keys end after":  func(w *world) string { w.replaceLogKeys(); w.end(3); return w.final() },
	"log keys end before": func(w *world) string { w.replaceLogKeys(); w.end(2); return w.final() },
	"moved, old head":     func(w *world) string { w.move(); return w.final() },
	"moved, no end":       func(w *world) string { w.log = w.move(); return w.final() },
	"moved after":         func(w *world) string { next := w.move(); w.end(3); w.log = next; return w.final() },
	"moved before":        func(w *world) string { next := w.move(); w.end(2); w.log = next; return w.final() },
	"in doubt":            func(w *world) string { w.Put(w.log.City.TwoRoots(w.t, 1)); return w.final() },
	"expired":             func(w *world) string { w.Now = w.Root.Expires.AddDate(0, 0, 1); return w.final() },
	"left": func(w *world) string {
		w.Do(w.Cities[city], act.Leave, city+" officer-1", city+" officer-2")
		return w.final()
	},
	"registry signed earlier": func(w *world) string {
		old := w.authority()
		w.Now = w.Now.Add(time.Second)
		return w.receipt(w.head(), old)
	},
	"authority of another city": func(w *world) string {
		return w.receipt(w.head(), must(authority.New(w.Roster, "kr-busan", w.RegistryHead())))
	},
	"log keys of a thief": func(w *world) string {
		w.log = w.log.GoOn(w.log.City.Renew(w.t, "", map[string]string{"log": "thief"}), 3)
		return w.final()
	},
}
