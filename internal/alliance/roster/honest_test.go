package roster_test

import (
	"cmp"
	"crypto/ed25519"
	"fmt"
	"maps"
	"slices"
	"testing"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// signatures makes the files of the model, each once: the search comes to the same ones in many states.
type signatures struct {
	t        *testing.T
	made     map[string][]byte
	acts     map[string][]file             // of thieves
	edited   map[string]*alliancetest.City // by them
	public   map[string]ed25519.PublicKey
	cities   map[string]*alliancetest.City // as they were founded, and the straw city
	registry *alliancetest.City
	founding []file
}

func newSignatures(t *testing.T, a *alliancetest.Alliance) *signatures {
	x := &signatures{t: t, made: map[string][]byte{}, acts: map[string][]file{}, edited: map[string]*alliancetest.City{}, public: map[string]ed25519.PublicKey{}, cities: maps.Clone(a.Cities), registry: a.Registry.City}
	x.cities[straw] = alliancetest.NewCity(t, straw)
	for i := range a.Registry.Entries {
		x.founding = append(x.founding, file{what: fmt.Sprintf("entry %d", i), b: a.Registry.FileOf(i)})
	}
	return x
}

// has reports whether the key of this name is among others.
func (x *signatures) has(keys []ed25519.PublicKey, name string) bool {
	if x.public[name] == nil {
		x.public[name] = alliancetest.Public(name)
	}
	return slices.ContainsFunc(keys, func(k ed25519.PublicKey) bool { return k.Equal(x.public[name]) })
}

func (x *signatures) once(name string, make func() []byte) []byte {
	b, ok := x.made[name]
	if !ok {
		b = make()
		x.made[name] = b
	}
	return b
}

// act makes an act about a city, which has that entry after it.
func (x *signatures) act(s *scene, what string, kind act.Kind, c *alliancetest.City, edit func(*registryv1.Act), signers ...string) file {
	last := act.Hash{}
	if m := s.r.Member(c.ID); m != nil {
		last = m.LastAct
	}
	return file{what: what, city: c, b: x.once(fmt.Sprint(what, last, signers), func() []byte {
		return c.ActWith(x.t, s.r, kind, edit, alliancetest.Named(signers...)...).Format()
	})}
}

// head is a head of a log as all witnesses sign it at a time; those in late at another.
func (x *signatures) head(s *scene, what string, log *alliancetest.City, size uint64, hash proof.Hash, at int64, late map[string]int64) file {
	return file{what: what, b: x.once(fmt.Sprint(log.Entry.GetLogVkeys()[0], size, hash, at, late, len(s.r.Roots())), func() []byte {
		var by []alliancetest.Cosignature
		for _, w := range s.r.Root().Witnesses {
			by = append(by, alliancetest.Cosignature{By: x.cities[w.Member], At: cmp.Or(late[w.Member], at)})
		}
		return log.Cosigned(x.t, size, hash, by...)
	})}
}

// honest are the files that honest people may enter next. All of them must come in, whatever a thief did before.
func (x *signatures) honest(s *scene) []file {
	c, m := s.cities[victim], s.r.Member(victim)
	none := func(*registryv1.Act) {}
	holders := []string{"root 1", "root 2", "root 3"}
	out := x.registryFiles(s)
	if m.Left {
		return append(out, x.act(s, "the root holders take the city back", act.Restore, c, none, holders...))
	}
	if m.Has(act.Key{Role: act.RolePublisher, Raw: alliancetest.Public(victim + " officer-1")}) {
		signers := []string{victim + " officer-2", victim + " officer-3", victim + " recovery"}
		out = append(out, x.act(s, "two keys of the city replace officer-1", act.Change, c.WithOfficer("officer-1", "officer-3"), none, signers...))
	}
	if slices.Equal(m.Log[0].Key, alliancetest.Public(victim+" log")) {
		next := c.Renew(x.t, "", map[string]string{"log": "log 2"})
		out = append(out, x.act(s, "the root holders replace the log's keys", act.Change, next, none, append(holders, "log 2")...))
	}
	if len(m.Earlier) == 0 {
		next := c.Renew(x.t, "kanaalstad.example/log-2", map[string]string{"log": "log 3"})
		what, end := "the root holders move the log", none
		if m.InDoubt() { // nobody knows by itself which of two histories ends
			size := sizeAt(s.step())
			what = fmt.Sprintf("the root holders move the log, which ends at %d", size)
			end = func(a *registryv1.Act) {
				root, origin := rootAt(size), m.Origin()
				a.End = &registryv1.LogHead{Origin: &origin, Size: &size, Root: root[:]}
			}
		}
		out = append(out, x.act(s, what, act.Move, next, end, append(holders, "log 3")...))
	}
	if len(m.Doubts) > 0 && (len(s.r.Roots()) > 1 || m.Doubts[0].Key.Equal(m.Log[0])) {
		next := c.Renew(x.t, "", map[string]string{"log": "log 4", "witness": "witness 2"})
		settle := func(a *registryv1.Act) {
			for _, d := range m.Doubts {
				a.Settled = append(a.Settled, d.Proof[:])
			}
			slices.SortFunc(a.Settled, slices.Compare[[]byte])
		}
		out = append(out, x.act(s, fmt.Sprintf("the root holders settle proofs against %v", doubted(m)), act.Restore, next, settle, append(holders, "log 4", "witness 2")...))
	}
	return append(out, x.act(s, "the root holders remove the city", act.Remove, c, none, holders...))
}

// registryFiles are an anchor, an END and a version of root.json, where there is a need for them.
func (x *signatures) registryFiles(s *scene) (out []file) {
	if len(s.r.Roots()) == 1 {
		out = append(out, file{what: "the root holders replace the city as a witness", b: x.once("version 2", func() []byte {
			d := alliancetest.NextDraft(s.r.Root())
			alliancetest.SetWitnesses(&d, x.cities["xx-secretariat"], x.cities["jp-minato"], x.cities[busan], x.cities["fr-lyon"])
			return x.format(alliancetest.SignRoot(x.t, s.r.Root(), d, "root 1", "root 2", "root 3"))
		})})
	}
	if len(s.r.Waiting()) == 0 {
		return out
	}
	if a := s.r.Anchor(); a == nil || a.Head.Size <= s.needs {
		return append(out, x.head(s, "the registry anchors itself", x.registry, s.r.Size(), s.r.TreeRoot(), timeAt(s.step())+1, nil))
	}
	log := s.cities[victim]
	if e := s.r.Member(victim).Earlier; len(e) > 0 && e[0].End == nil {
		log = s.old
	}
	size := sizeAt(s.step())
	return append(out, x.head(s, "END at the newest head of "+log.Origin, log, size, rootAt(size), timeAt(s.step()), nil))
}

// doubted are the keys that are accused.
func doubted(m *roster.Member) (out []string) {
	for _, d := range m.Doubts {
		out = append(out, d.Key.Name)
	}
	return out
}
