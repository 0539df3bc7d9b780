package spec

import (
	"encoding/hex"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	registryv1 "github.com/cityproof/cityproof/api/cityproof/registry/v1"
	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/alliance/logtime"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

const pilotsWitness = "xx-secretariat"

// collectAnchors adds a vector for each clause of C11, and for a crossing that has no seal.
func (u *suite) collectAnchors() {
	u.collect("log", anchorCases)
	u.collect("log", sealCases)
	u.collect("keys", cases{"true a crossing without heads": func(s *scene) {
		crossing := s.ownPilot().pilot.DraftCrossing(nil, s.cities(witnessIDs...)...)
		crossing.Terms.Heads = nil
		s.crossed().keys = rootFile(signedPart(crossing.Draft), alliancetest.GrownHolders()...)
	}})
}

// signedAnchor appends a head with these lines. The first one gives its origin.
func (s *scene) signedAnchor(by ...[]line) *scene {
	return s.add(note(by[0][0].name, s.entries, by...))
}

func byPilot(on int) []line { return witnesses(day(on), pilotsWitness) }

func byQuorum(on int) []line { return witnesses(day(on), witnessIDs[:3]...) }

func byLog(key string) []line { return logKeys(origin, key)[:1] }

// countOn says that all statements count, with log times on these days. 0 stands for none.
func (s *scene) countOn(days ...int) {
	s.Entries = slices.Repeat([]string{"other"}, len(s.entries))
	for i, entry := range s.entries {
		if !strings.HasPrefix(entry, "{") {
			continue
		}
		s.Entries[i] = "counts"
		if days[0] != 0 {
			s.timed(days[0], i)
		}
		days = days[1:]
	}
}

var anchorCases = cases{
	"C11 a stranger's key": func(s *scene) { s.allied().signedAnchor(byLog("stranger"), byQuorum(2)).anchor(4, 4, 4).countOn(4, 4) },
	"C11 a forged line of the log": func(s *scene) {
		s.allied().signedAnchor(byLog(city+" log!forged"), byQuorum(2)).anchor(4, 4, 4).countOn(4, 4)
	},
	"true a forged line of the second key": func(s *scene) {
		s.allied().signedAnchor(s.log[:1], logKeys(origin, city+" log!forged")[1:], byQuorum(2)).countOn(2, 2)
	},
	"true the newest version decides": func(s *scene) {
		s.crossed().pilotsAnchor(2).tell().signedAnchor(s.log[:1], byPilot(3), byQuorum(4)).countOn(2, 4)
	},
	// If the anchor at index 2 gave a time, no later time could be before the 3rd.
	"C11 a pilot's anchor at the sealed size": func(s *scene) {
		s.crossed().pilotsAnchor(2).pilotsAnchor(3).tell().anchor(2, 2, 2).countOn(2, 2)
	},
}

var sealCases = cases{
	"true a pilot that has not grown": func(s *scene) {
		s.pilotsAnchor(2).ownPilot().admit(origin, city+" log").finish().countOn(2)
	},
	"C11 a pilot's anchor a second too late": func(s *scene) {
		s.pilotsAnchor(3).tell().signedAnchor(s.log[:1], witnesses(day(3).Add(time.Second), pilotsWitness))
		s.ownPilot().admit(origin, city+" log").seal().finish().anchor(6, 6, 6).countOn(3, 6)
	},
	"C11 a member that came after the crossing": func(s *scene) {
		s.ownPilot().seal().admit(origin, city+" log").finish().pilotsAnchor(2).anchor(6, 6, 6).countOn(6)
	},
	"true former witnesses": func(s *scene) { s.withSuccessors().anchor(4, 4, 4).countOn(4) },
	"C11 unsound by a newer version": func(s *scene) {
		forged := witnesses(day(4), successorIDs[0])
		forged[0].key += "!forged"
		s.withSuccessors().signedAnchor(s.log[:1], byQuorum(4), forged).anchor(6, 6, 6).countOn(6)
	},
	"C11 a key that came after the crossing": func(s *scene) {
		old := byLog("old log")
		s.signedAnchor(s.log[:1], byPilot(1)).signedAnchor(old, byPilot(2)).tell()
		s.signedAnchor(s.log[:1], byLog("old log!forged"), byPilot(2)).signedAnchor(s.log[:1], old, byPilot(3))
		s.ownPilot().admit(origin, "old log").seal().replaceKeys().finish().countOn(2, 3)
	},
	// The first anchor's size is the key's end. That end does not limit the anchors of the next key.
	"C11 a key beyond its end": func(s *scene) {
		p := s.ownPilot().admit(origin, "old log").replaceKeys()
		s.signedAnchor(byLog("old log"), byPilot(1)).tell().signedAnchor(byLog("old log"), byPilot(2)).pilotsAnchor(3)
		p.seal().finish().countOn(1, 3)
	},
	"true moves before and after the crossing": func(s *scene) { s.movedTwice().countOn(1, 2, 0) },
	"C11 a pilot's anchor at the sealed log's end": func(s *scene) {
		s.movedTwice().pilotsAnchor(3).anchor(6, 6, 6).countOn(1, 2, 6)
	},
	"C10 an anchor of the sealed log at its end": func(s *scene) {
		s.movedTwice().signedAnchor(logKeys(formerOrigin, "old log")[:1], byPilot(3)).anchor(6, 6, 6).countOn(1, 2, 6)
		s.Entries[5] = "void"
	},
}

// withSuccessors has other witnesses follow those of the crossing.
func (s *scene) withSuccessors() *scene {
	p := s.ownPilot().admit(origin, city+" log").seal()
	next := alliancetest.NextDraft(p.pilot.Root)
	alliancetest.SetWitnesses(&next, s.cities(successorIDs...)...)
	p.pilot.Put([]byte(rootFile(signedPart(next), alliancetest.GrownHolders()...)))
	return p.finish()
}

// movedTwice has a log move at size 2, be sealed at size 6, and then move again with five entries.
func (s *scene) movedTwice() *scene {
	const firstOrigin = "first.example/log"
	p := s.ownPilot().admit(firstOrigin, "first log")
	s.entries = nil
	s.tell("log", firstOrigin).signedAnchor(logKeys(firstOrigin, "first log")[:1], byPilot(1))
	p.move(formerOrigin, "old log", holders)
	s.tell("log", formerOrigin).signedAnchor(logKeys(formerOrigin, "old log")[:1], byPilot(2))
	s.tell("log", formerOrigin).add(complaints)
	p.seal()
	s.entries = s.entries[:5]
	p.move(origin, city+" log", alliancetest.GrownHolders())
	return p.finish()
}

// pilotScene is a scene with a registry of its own, whose seal and ends are heads of the scene's log.
type pilotScene struct {
	*scene
	pilot      *alliancetest.Alliance
	atCrossing object // the city's standing, if it was a member then
}

func (s *scene) ownPilot() *pilotScene {
	return &pilotScene{scene: s, pilot: alliancetest.Found(s.t, s.cities(pilotsWitness)...)}
}

func (p *pilotScene) cityWith(origin, key string) *alliancetest.City {
	return p.cities(city)[0].Renew(p.t, origin, map[string]string{"log": key})
}

func (p *pilotScene) end() roster.End {
	return roster.End{Size: uint64(len(p.entries)), Root: proof.Hash(treeOf(p.entries...).Hash())}
}

func (p *pilotScene) admit(origin, key string) *pilotScene {
	signers := alliancetest.Secretariat()
	if p.pilot.Root.IsGrown() {
		signers = alliancetest.Named("admits 1", "admits 2")
	}
	c := p.cityWith(origin, key)
	p.pilot.Put(c.Act(p.t, p.pilot.Roster, act.Admit, append(c.AllKeys(), signers...)...).Format())
	p.pilot.Cities[city] = c
	return p
}

// seal ends the pilot on the 3rd.
func (p *pilotScene) seal() *pilotScene {
	p.pilot.Now = day(3)
	p.pilot.Cross(p.pilot.DraftCrossing(map[string]roster.End{city: p.end()}, p.cities(witnessIDs...)...))
	if p.pilot.Roster.Member(city) != nil {
		p.atCrossing = parse(string(p.pilot.Roster.Prove(city).Standing))
	}
	return p
}

// replaceKeys ends the log's keys here, and enters those that sign the scene's head.
func (p *pilotScene) replaceKeys() *pilotScene {
	next := p.cityWith(origin, city+" log")
	p.pilot.Do(next, act.Change, officer, city+" recovery", city+" log")
	p.pilot.End(next, p.end().Size, p.end().Root)
	return p
}

// move has the root holders end the log here.
func (p *pilotScene) move(to, key string, by []string) {
	old, next, end := p.pilot.Cities[city], p.cityWith(to, key), p.end()
	nameEnd := func(a *registryv1.Act) {
		a.End = &registryv1.LogHead{Origin: proto.String(old.Origin), Size: proto.Uint64(end.Size), Root: end.Root[:]}
	}
	signers := append(alliancetest.Named(by...), next.Keys("log")...)
	p.pilot.Put(next.ActWith(p.t, p.pilot.Roster, act.Move, nameEnd, signers...).Format())
	p.pilot.Cities[city] = next
	if len(p.pilot.Roster.Waiting()) > 0 {
		p.pilot.End(old, end.Size, end.Root)
	}
}

// finish gives the reader the newest version and standing, and names the registry in the vector.
func (p *pilotScene) finish() *scene {
	newest := p.pilot.Roster.Root()
	p.keys = string(must(newest.Format()))
	p.standing = parse(string(p.pilot.Roster.Prove(city).Standing))
	p.seen = nil
	for _, w := range newest.Witnesses {
		p.seen = append(p.seen, witnesses(day(10), w.Member)...)
	}
	registry := "keys/registry-" + hex.EncodeToString(sum(p.pilot.Roster.TreeRoot().String())[:3]) + ".json"
	p.keepRegistry(registry, p.pilot)
	p.tamper = func(text string) string {
		file := parse(text)
		file["registry"] = registry
		if p.atCrossing != nil && canonical(p.atCrossing) != canonical(p.standing) {
			file["standing_at_crossing"] = p.atCrossing
		}
		return indented(file)
	}
	return p.scene
}

// checkTimesWithoutC10 judges anchors by C11 and C12 alone. Like audit.Tail, it does not compare
// their origins. Only then does the end of a sealed log decide anything by itself.
func checkTimesWithoutC10(t *testing.T, members *roster.Roster, entries [][]byte, fates []string) {
	t.Helper()
	var clock logtime.Clock
	for i, entry := range entries {
		if anchor, err := members.Heartbeat(members.Member(city), uint64(i), entry); err == nil {
			_ = clock.Add(anchor) // One that fails C12 leaves the clock as it is.
		}
	}
	for i, want := range fates {
		got := "counts"
		if anchor, ok := clock.Of(uint64(i)); ok {
			got += " " + stamp(time.Unix(anchor.Time, 0).UTC())
		}
		if strings.HasPrefix(want, "counts") && got != want {
			t.Errorf("without C10, entry %d %s, want %q", i, got, want)
		}
	}
}
