package roster_test

import (
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

var (
	seven = proof.LeafHash([]byte("the root at size 7"))
	nine  = proof.LeafHash([]byte("the root at size 9"))
)

func TestAnchor(t *testing.T) {
	checkRules(t, map[string]rule{
		"the newest head": {func(_ *testing.T, a *alliancetest.Alliance) []byte { return a.RegistryHead() }, ""},
		"three of four witnesses are enough": {func(_ *testing.T, a *alliancetest.Alliance) []byte {
			return a.RegistryHead(a.Witnesses()[:3]...)
		}, ""},
		"two witnesses are too few": {func(_ *testing.T, a *alliancetest.Alliance) []byte {
			return a.RegistryHead(a.Witnesses()[:2]...)
		}, "not final"},
		"another root": {func(_ *testing.T, a *alliancetest.Alliance) []byte {
			return a.Final(a.Registry.City, a.Roster.Size(), seven)
		}, "which does not match this registry"},
		"a head that is larger than the registry": {func(_ *testing.T, a *alliancetest.Alliance) []byte {
			return a.Final(a.Registry.City, a.Roster.Size()+1, seven)
		}, "which does not match this registry"},
		"the anchor before": {func(_ *testing.T, a *alliancetest.Alliance) []byte {
			head := a.RegistryHead()
			a.Put(head)
			return head
		}, "does not cover the last anchor"},
		"a head by another key": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			thief := a.Registry.City.Renew(t, "", map[string]string{"log": "thief"})
			return a.Final(thief, a.Roster.Size(), a.Roster.TreeRoot())
		}, "is missing"},
	})
}

func TestEnd(t *testing.T) {
	const id = "nl-kanaalstad"
	stop := func(a *alliancetest.Alliance) *alliancetest.City {
		c := a.Cities[id].Edit(dropOfficer)
		a.Do(c, act.Change, id+" officer-1", id+" officer-2")
		return c
	}
	checkRules(t, map[string]rule{
		"a head after an anchor": {func(_ *testing.T, a *alliancetest.Alliance) []byte {
			c := stop(a)
			a.Anchor()
			return a.Final(c, 7, seven)
		}, ""},
		"a head in the anchor's second": {func(_ *testing.T, a *alliancetest.Alliance) []byte {
			c := stop(a)
			head := a.Final(c, 7, seven)
			a.Anchor()
			return head
		}, "0 witnesses signed the head after the registry's last anchor"},
		"no anchor at all": {func(_ *testing.T, a *alliancetest.Alliance) []byte {
			return a.Final(stop(a), 7, seven)
		}, "only after an anchor"},
		"an anchor from before the stop": {func(_ *testing.T, a *alliancetest.Alliance) []byte {
			a.Anchor()
			return a.Final(stop(a), 7, seven)
		}, "no key of " + id + " waits"},
		"an anchor that the stop overtook": {func(_ *testing.T, a *alliancetest.Alliance) []byte {
			head := a.RegistryHead()
			c := stop(a)
			a.Put(head)
			return a.Final(c, 7, seven)
		}, "no key of " + id + " waits"},
		"two witnesses signed both heads": {func(_ *testing.T, a *alliancetest.Alliance) []byte {
			c := stop(a)
			a.Put(a.RegistryHead(a.Witnesses()[:3]...))
			return a.Final(c, 7, seven, a.Witnesses()[1:]...)
		}, "2 witnesses signed the head after"},
		"no key waits": {func(_ *testing.T, a *alliancetest.Alliance) []byte {
			a.Anchor()
			return a.Final(a.Cities[id], 7, seven)
		}, "no key of " + id + " waits"},
		"the second END": {func(_ *testing.T, a *alliancetest.Alliance) []byte {
			c := stop(a)
			a.End(c, 7, seven)
			return a.Final(c, 9, nine)
		}, "no key of " + id + " waits"},
		"a head of nobody's log": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			a.Anchor()
			return a.Final(alliancetest.NewCity(t, "fr-lyon"), 7, seven)
		}, "which is no member's log"},
		"a head by a key that ended": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			old := a.Cities[id]
			a.Do(old.Renew(t, "", map[string]string{"log": "new log"}), act.Change, "root 1", "root 2", "root 3", "new log")
			a.End(old, 7, seven)
			return a.Final(old, 9, nine)
		}, "no key that " + id + " has for its log"},
	})
}

// move lets a city's log go on as log-2. end is the old log's, or nil.
func move(t *testing.T, a *alliancetest.Alliance, c *alliancetest.City, end *registryv1.LogHead, names map[string]string) []byte {
	t.Helper()
	next := c.Renew(t, act.Host(c.Origin)+"/log-2", names)
	signers := alliancetest.Holders()
	for _, n := range names {
		signers = append(signers, alliancetest.Key(n))
	}
	return next.ActWith(t, a.Roster, act.Move, func(m *registryv1.Act) { m.End = end }, signers...).Format()
}

func TestMove(t *testing.T) {
	head := func(origin string) *registryv1.LogHead {
		return &registryv1.LogHead{Origin: &origin, Size: proto.Uint64(7), Root: seven[:]}
	}
	newLog := map[string]string{"log": "log 2"}
	checkRules(t, map[string]rule{
		"new keys, no end": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			return move(t, a, a.Cities["kr-busan"], nil, newLog)
		}, ""},
		"new keys, an end": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			return move(t, a, a.Cities["kr-busan"], head("busan.example/log"), newLog)
		}, ""},
		"another recovery key": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			next := a.Cities["kr-busan"].Renew(t, "busan.example/log-2", map[string]string{"log": "log 2", "recovery": "a thief's"})
			return next.Act(t, a.Roster, act.Move, append(alliancetest.Holders(), next.Keys("log", "recovery")...)...).Format()
		}, "can't change recovery_key"},
		"the end of another log": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			return move(t, a, a.Cities["kr-busan"], head("minato.example/log"), newLog)
		}, "names an end of minato.example/log"},
		"the old keys": {func(t *testing.T, a *alliancetest.Alliance) []byte { return move(t, a, a.Cities["kr-busan"], nil, nil) }, "needs new keys"},
		"an origin of the past": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			c := a.Cities["kr-busan"]
			a.Put(move(t, a, c, nil, newLog))
			back := c.Renew(t, "", map[string]string{"log": "log 3"})
			return back.Act(t, a.Roster, act.Move, append(alliancetest.Holders(), alliancetest.Key("log 3"))...).Format()
		}, "origin busan.example/log was used before"},
		"two officers": {func(t *testing.T, a *alliancetest.Alliance) []byte {
			next := a.Cities["kr-busan"].Renew(t, "busan.example/log-2", newLog)
			return next.Act(t, a.Roster, act.Move, alliancetest.Named("log 2", "kr-busan officer-1", "kr-busan officer-2")...).Format()
		}, "may not sign"},
	})
}

// moves signs that a log goes on under a last part of its name, and names the end of a log.
func moves(t *testing.T, a *alliancetest.Alliance, id, name string, end *registryv1.LogHead) error {
	t.Helper()
	c := a.Cities[id]
	next := c.Renew(t, act.Host(c.Origin)+"/"+name, map[string]string{"log": name})
	b := next.ActWith(t, a.Roster, act.Move, func(m *registryv1.Act) { m.End = end }, append(alliancetest.Holders(), alliancetest.Key(name))...).Format()
	_, err := a.Try(b)
	if err == nil {
		a.Cities[id] = next
	}
	return err
}

func endOf(origin string, size uint64, hash proof.Hash) *registryv1.LogHead {
	return &registryv1.LogHead{Origin: &origin, Size: &size, Root: hash[:]}
}

// What was final of a log stays in those that go on from it: a log that moved twice could begin anew, and an officer's key that had
// ended could count again.
func TestALogEndsBehindAllThatWasFinal(t *testing.T) {
	const id = "kr-busan"
	a := newAlliance(t)
	x := a.Cities[id]
	a.Do(x.Edit(dropOfficer), act.Change, id+" officer-1", id+" officer-2")
	a.End(x, 7, seven)
	if err := moves(t, a, id, "log-2", endOf(x.Origin, 6, nine)); err == nil || !strings.Contains(err.Error(), "can't end at size 6") {
		t.Errorf("MOVE to before the end of a key gives %v", err)
	}
	if err := moves(t, a, id, "log-2", nil); err != nil {
		t.Fatal(err)
	}
	a.End(x, 7, seven)
	y := a.Cities[id]
	if err := moves(t, a, id, "log-3", nil); err != nil {
		t.Fatal(err)
	}
	a.Anchor()
	if _, err := a.Try(a.Final(y, 0, proof.EmptyRoot())); err == nil || !strings.Contains(err.Error(), "does not cover all entries") {
		t.Errorf("a log that goes on from size 7 ends at size 0: %v", err)
	}
	a.Put(a.Final(y, 7, seven))
}

// No head of the old log gets a quorum any more, and MOVE did not say where it ends: another MOVE says it.
func TestMoveWithoutAnEndIsMended(t *testing.T) {
	const id = "kr-busan"
	a := newAlliance(t)
	x := a.Cities[id]
	if err := moves(t, a, id, "log-2", nil); err != nil {
		t.Fatal(err)
	}
	y := a.Cities[id]
	if err := moves(t, a, id, "log-3", endOf(y.Origin, 7, seven)); err == nil {
		t.Error("the end of a log that could not begin is named")
	}
	if err := moves(t, a, id, "log-3", endOf(x.Origin, 7, seven)); err != nil {
		t.Fatal(err)
	}
	m := a.Roster.Member(id)
	if len(m.Earlier) != 1 || m.Earlier[0].Origin != x.Origin || m.Earlier[0].End == nil || len(a.Roster.Waiting()) != 0 {
		t.Errorf("the log goes on from %+v, %d members wait for an END", m.Earlier, len(a.Roster.Waiting()))
	}
	for _, origin := range []string{x.Origin, y.Origin} {
		if n := signs(t, m, origin); n != 0 {
			t.Errorf("%d pairs of keys may sign %s", n, origin)
		}
	}
}

// signs says whose log keys may sign the next head of an origin.
func signs(t *testing.T, m *roster.Member, origin string) int {
	t.Helper()
	keys, _, err := m.SigningKeys(origin)
	if err != nil {
		t.Fatal(err)
	}
	return len(keys)
}

func TestAMovedLogEnds(t *testing.T) {
	const id, old = "kr-busan", "busan.example/log"
	a := newAlliance(t)
	c := a.Cities[id]
	a.Put(move(t, a, c, nil, map[string]string{"log": "log 2"}))
	m := a.Roster.Member(id)
	if m.Earlier[0].End != nil || m.Stopped[0].End != nil || signs(t, m, old) != 1 {
		t.Fatalf("before END the old log has the end %v and its key %v", m.Earlier[0].End, m.Stopped[0].End)
	}
	if got := a.Roster.Waiting(); len(got) != 1 || got[0] != m {
		t.Errorf("%d members wait for an END, want %s", len(got), id)
	}
	a.End(c, 7, seven)
	m = a.Roster.Member(id)
	if e := m.Earlier[0].End; e == nil || *e != (roster.End{Size: 7, Root: seven}) || *m.Stopped[0].End != 7 || signs(t, m, old) != 0 {
		t.Errorf("after END the old log has the end %v and its key %v", e, m.Stopped[0].End)
	}
	if len(a.Roster.Waiting()) != 0 {
		t.Error("somebody still waits for an END")
	}
}

// A key of the log that was stopped before it moved must not let the old log grow beyond the end that MOVE names.
func TestANamedEndEndsAllKeysOfTheLog(t *testing.T) {
	const id, old = "kr-busan", "busan.example/log"
	a := newAlliance(t)
	a.Do(a.Cities[id].Renew(t, "", map[string]string{"log": "log 2"}), act.Change, "root 1", "root 2", "root 3", "log 2")
	end := &registryv1.LogHead{Origin: proto.String(old), Size: proto.Uint64(7), Root: seven[:]}
	a.Put(move(t, a, a.Cities[id], end, map[string]string{"log": "log 3"}))
	m := a.Roster.Member(id)
	if n := signs(t, m, old); n != 0 || len(m.Stopped) != 2 {
		t.Errorf("%d of %d stopped keys still sign the log that ended", n, len(m.Stopped))
	}
}

// The old log's last head says nothing about entries that an officer signed in the new one.
func TestAnOldLogEndsNoOfficerOfTheNewOne(t *testing.T) {
	const id = "kr-busan"
	a := newAlliance(t)
	c := a.Cities[id]
	a.Put(move(t, a, c, nil, map[string]string{"log": "log 2"}))
	a.End(c, 7, seven)
	moved := c.Renew(t, "busan.example/log-2", map[string]string{"log": "log 2"}).Edit(dropOfficer)
	a.Do(moved, act.Change, id+" officer-1", id+" recovery")
	a.Anchor()
	if _, err := a.Try(a.Final(c, 7, seven)); err == nil {
		t.Errorf("officer-2 ends at %d, where the old log ended", *a.Roster.Member(id).Stopped[1].End)
	}
	a.Put(a.Final(moved, 9, nine))
	if end := a.Roster.Member(id).Stopped[1].End; end == nil || *end != 9 {
		t.Errorf("officer-2 ends at %v, want 9", end)
	}
}

// Nine of thirteen witnesses signed an anchor and a head that ends a key. When a new version comes in before that head, its witnesses
// sign both anew: the order of heads is only told by one group.
func TestNewWitnessesEndKeysAfterTheirOwnAnchor(t *testing.T) {
	var cities []*alliancetest.City
	for _, name := range []string{"ab", "eb", "fb", "gb", "hb", "kb", "pb", "qb", "sb", "tb", "ub", "xb", "zb"} {
		cities = append(cities, alliancetest.NewCity(t, "fr-"+name))
	}
	a := alliancetest.Found(t, cities...)
	few := cities[:9]
	c := cities[12].Edit(dropOfficer)
	a.Do(c, act.Change, c.ID+" officer-1", c.ID+" officer-2")
	a.Anchor()
	head := a.Final(c, 7, seven, few...)
	if _, _, err := a.Roster.Entry(head); err != nil {
		t.Fatalf("nine of thirteen witnesses end no key: %v", err)
	}
	a.Next(func(d *root.Draft) { alliancetest.SetWitnesses(d, few...) })
	if _, err := a.Try(head); err == nil {
		t.Error("a head and an anchor by the witnesses before end a key")
	}
	a.Anchor()
	a.Put(a.Final(c, 9, nine))
}
