package roster_test

import (
	"crypto/sha256"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/entry"
	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// The first federation fell to these attacks. Each test makes one of them against the new one, and names what is attacked.

const busan = "kr-busan"

// refused reports a file that must not come in and does.
func refused(t *testing.T, a *alliancetest.Alliance, what string, file []byte) {
	t.Helper()
	if e, err := a.Try(file); err == nil {
		t.Errorf("%s comes in as %+v", what, e)
	}
}

// The secretariat and the registry's keys invented a roster in which a city had the forger's keys. Witnesses signed it unread.
func TestAttackInventedRoster(t *testing.T) {
	a := newAlliance(t)
	forged := a.Cities[busan].Renew(t, "", map[string]string{"log": "thief"})
	b, err := (&roster.Member{Member: member(t, forged.Entry)}).Format()
	if err != nil {
		t.Fatal(err)
	}
	file := a.RegistryHead()
	e := &entry.Registry{File: sha256.Sum256(file), Roster: proof.LeafHash(b)}
	size := a.Roster.Size()
	if _, err := a.Roster.Apply(e.Format(), file); err == nil || a.Roster.Size() != size {
		t.Errorf("an entry with an invented roster gives %v", err)
	}
	refused(t, a, "an admission of a member", admission(t, a, forged))
}

func member(t *testing.T, m *registryv1.Member) *act.Member {
	t.Helper()
	out, err := act.NewMember(m)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

// Two keys of the secretariat said that a log had ended at a head that never was. Its witnesses signed nothing more.
func TestAttackEndThatNeverWas(t *testing.T) {
	a := newAlliance(t)
	c := a.Cities[busan]
	end := &registryv1.LogHead{Origin: &c.Origin, Size: proto.Uint64(1 << 62), Root: seven[:]}
	next := c.Renew(t, "busan.example/log-2", map[string]string{"log": "log 2"})
	signers := append(alliancetest.Secretariat(), alliancetest.Key("log 2"))
	refused(t, a, "MOVE by the secretariat", next.ActWith(t, a.Roster, act.Move, func(m *registryv1.Act) { m.End = end }, signers...).Format())
	a.Do(c.Edit(dropOfficer), act.Change, busan+" officer-1", busan+" officer-2")
	a.Anchor()
	refused(t, a, "a head that one witness signed", a.Final(c, 1<<62, seven, a.Cities["xx-secretariat"]))
}

// A colleague's key was ended at an older head, so what had been final for weeks counted for nothing.
func TestAttackBackdatedEnd(t *testing.T) {
	a := newAlliance(t)
	c := a.Cities[busan]
	old := a.Final(c, 7, seven)
	newest := a.Final(c, 9, nine)
	a.Do(c.Edit(dropOfficer), act.Change, busan+" officer-1", busan+" recovery")
	a.Anchor()
	refused(t, a, "an old head", old)
	refused(t, a, "the newest head from before the stop", newest)
	// One witness is corrupt, and signs the old head as if it were new.
	now := a.Now.Unix()
	by := []alliancetest.Cosignature{{By: a.Cities["xx-secretariat"], At: now + 9}}
	for _, id := range []string{"nl-kanaalstad", "jp-minato", busan} {
		by = append(by, alliancetest.Cosignature{By: a.Cities[id], At: alliancetest.FoundedAt.Unix()})
	}
	refused(t, a, "an old head that a corrupt witness dates forward", c.Cosigned(t, 7, seven, by...))
	a.Put(a.Final(c, 9, nine))
	m := a.Roster.Member(busan)
	id := declaration.KeyIDOf(alliancetest.Public(busan + " officer-2"))
	if _, ok := m.Publisher(id, 8); !ok {
		t.Error("the officer's last final entry does not count any more")
	}
	if _, ok := m.Publisher(id, 9); ok {
		t.Error("the officer's key signs on")
	}
}

// A thief of one officer's key stopped the colleagues' keys, or ended the membership, and nobody could undo it.
func TestAttackOneOfficerAgainstTheCity(t *testing.T) {
	a := newAlliance(t)
	c := a.Cities[busan]
	thief := alliancetest.Named(busan + " officer-2")
	refused(t, a, "CHANGE by one officer", c.Edit(func(m *registryv1.Member) { m.Publishers = m.Publishers[1:] }).Act(t, a.Roster, act.Change, thief...).Format())
	refused(t, a, "LEAVE by one officer", c.Act(t, a.Roster, act.Leave, thief...).Format())

	// With a second key the thief has all of it, and leaves the alliance. The root holders give the city its place back.
	a.Do(c.WithOfficer("officer-1", "thief-1").WithOfficer("officer-2", "thief-2"), act.Change, busan+" officer-1", busan+" officer-2", busan+" thief-1", busan+" thief-2")
	a.Do(a.Cities[busan], act.Leave, busan+" thief-1", busan+" thief-2")
	back := c.WithOfficer("officer-1", "officer-3").WithOfficer("officer-2", "officer-4")
	a.Put(restore(t, a, back, nil, busan+" officer-3", busan+" officer-4"))
	if m := a.Roster.Member(busan); m.Left || !slices.Equal(m.Officers()[0], alliancetest.Public(busan+" officer-3")) {
		t.Errorf("after RESTORE %s has left: %t", busan, m.Left)
	}
}

// The secretariat took back whom the root holders had put out, by evidence that it made against itself.
func TestAttackSecretariatUndoesTheRootHolders(t *testing.T) {
	a := newAlliance(t)
	c := a.Cities["xx-secretariat"]
	a.Do(c, act.Remove, "root 1", "root 2", "root 3")
	a.Put(c.TwoRoots(t, 7))
	refused(t, a, "RESTORE by the secretariat", c.Act(t, a.Roster, act.Restore, append(alliancetest.Secretariat(), c.Keys("officer-1", "officer-2")...)...).Format())
	refused(t, a, "ADMIT once more", admission(t, a, c))
	if !a.Roster.Member(c.ID).Left {
		t.Error("a removed member is back")
	}
}

// Keys of honest witnesses were revoked, and log time that had been was not any more.
func TestAttackLogTimeIsUnsaid(t *testing.T) {
	a := newAlliance(t)
	a.Admit(alliancetest.NewCity(t, "fr-lyon"))
	c := a.Cities[busan]
	anchor := a.Final(c, 7, seven)
	was, err := a.Roster.Heartbeat(a.Roster.Member(busan), 8, anchor)
	if err != nil {
		t.Fatal(err)
	}
	minato := a.Cities["jp-minato"]
	a.Do(minato.Renew(t, "", map[string]string{"witness": "new"}), act.Change, "jp-minato officer-1", "jp-minato officer-2", "new")
	a.Next(func(d *root.Draft) {
		alliancetest.SetWitnesses(d, c, a.Cities["fr-lyon"], a.Cities["jp-minato"], a.Cities["nl-kanaalstad"])
	})
	if now, err := a.Roster.Heartbeat(a.Roster.Member(busan), 8, anchor); err != nil || now != was {
		t.Errorf("an anchor that gave %+v gives %+v, %v under other witnesses", was, now, err)
	}
}

// One liar among the witnesses dated an anchor back.
func TestAttackOneWitnessDatesBack(t *testing.T) {
	a := newAlliance(t)
	now := a.Now.Unix()
	var by []alliancetest.Cosignature
	for i, w := range a.Witnesses()[:3] {
		by = append(by, alliancetest.Cosignature{By: w, At: now - int64(i/2)*20*86400})
	}
	a.Put(a.Registry.City.Cosigned(t, a.Roster.Size(), a.Roster.TreeRoot(), by...))
	if got := a.Roster.Anchor().Time(); got != now {
		t.Errorf("the anchor's time is %d, %d seconds before that of the honest witnesses", got, now-got)
	}
}

// After one incident was settled, no later fork of the same log was taken up.
func TestAttackSettledOnceImmuneForever(t *testing.T) {
	a := newAlliance(t)
	c := a.Cities[busan]
	first := c.TwoRoots(t, 7)
	a.Put(first)
	next := c.Renew(t, "", map[string]string{"log": "log 2"})
	a.Put(restore(t, a, next, [][]byte{first}, "log 2"))
	if a.Roster.Member(busan).InDoubt() {
		t.Fatal("a settled proof is still open")
	}
	refused(t, a, "the settled proof", first)
	a.Put(next.TwoRoots(t, 7))
	if !a.Roster.Member(busan).InDoubt() {
		t.Error("the log forked again, and nobody doubts it")
	}
}

// A member vetoed what the root holders signed offline, for an act names the one before it.
func TestAttackMemberVetoesItsRemoval(t *testing.T) {
	a := newAlliance(t)
	c := a.Cities[busan]
	ceremony := c.Act(t, a.Roster, act.Remove, alliancetest.Holders()...).Format() // takes the holders a week
	a.Do(c.WithOfficer("officer-1", "officer-3"), act.Change, busan+" officer-1", busan+" officer-2", busan+" officer-3")
	a.Do(a.Cities[busan].Renew(t, "", map[string]string{"log": "log 2"}), act.Change, busan+" officer-3", busan+" officer-2", "log 2")
	if _, err := a.Try(ceremony); err != nil {
		t.Fatalf("the city escapes: %v", err)
	}
	m := a.Roster.Member(busan)
	if !m.Left || !m.Log[0].Equal(a.Cities[busan].Log(t)[0].Key()) {
		t.Errorf("REMOVE leaves the log key %v, left: %t", m.Log[0], m.Left)
	}
	a.Put(restore(t, a, a.Cities[busan], nil))
	refused(t, a, "the same REMOVE after RESTORE", ceremony)
}

// A REMOVE that its holders signed and thought better of lies in somebody's drawer.
func TestAttackForgottenRemoval(t *testing.T) {
	a := newAlliance(t)
	drawer := a.Cities[busan].Act(t, a.Roster, act.Remove, alliancetest.Holders()...).Format()
	a.Do(a.Cities[busan].Edit(dropOfficer), act.Change, "root 1", "root 2", "root 3")
	refused(t, a, "a REMOVE from before the last act by root holders", drawer)
}

// The holders sign a version, the old witnesses see it and sign nothing more. If a member could make it invalid now, the alliance
// would stand still for ever.
func TestAttackMemberVetoesRootJSON(t *testing.T) {
	officers := []string{busan + " officer-1", busan + " officer-2"}
	for name, veto := range map[string]func(t *testing.T, a *alliancetest.Alliance, c *alliancetest.City){
		"a witness leaves": func(_ *testing.T, a *alliancetest.Alliance, c *alliancetest.City) { a.Do(c, act.Leave, officers...) },
		"a witness changes its key": func(t *testing.T, a *alliancetest.Alliance, c *alliancetest.City) {
			a.Do(c.Renew(t, "", map[string]string{"witness": "new"}), act.Change, append(officers, "new")...)
		},
		"a witness changes its operator": func(_ *testing.T, a *alliancetest.Alliance, c *alliancetest.City) {
			a.Do(c.Edit(func(m *registryv1.Member) { m.Operator = proto.String("jp-minato") }), act.Change, officers...)
		},
		"a new root holder gives the key to a city": func(t *testing.T, a *alliancetest.Alliance, c *alliancetest.City) {
			a.Do(c.Renew(t, "", map[string]string{"recovery": "root 6"}), act.Change, append(officers, "root 6")...)
		},
	} {
		t.Run(name, func(t *testing.T) {
			a := newAlliance(t)
			next := version(t, a, func(d *root.Draft) { d.Keys = append(d.Keys[:4:4], alliancetest.Public("root 6")) })
			veto(t, a, a.Cities[busan])
			if _, err := a.Try(next); err != nil {
				t.Errorf("version 2 can't come in any more: %v", err)
			}
		})
	}
}
