package spec

import (
	"slices"

	"github.com/cityproof/cityproof/internal/alliance/root"
	"github.com/cityproof/cityproof/internal/alliance/roster"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/tlog/proof"
)

// pilotsAnchor appends a head that the pilot's witness has signed on a day.
func (s *scene) pilotsAnchor(on int) *scene {
	return s.add(note(origin, s.entries, s.log[:1], witnesses(day(on), "xx-secretariat")))
}

// grow makes a real pilot that is sealed on the 3rd, when the city's log has a statement and an anchor.
func (u *suite) grow() {
	a := alliancetest.Found(u.t, u.cities("xx-secretariat")...)
	a.Admit(u.cities(city)[0])
	a.Now = day(3)
	sealed := roster.End{Size: 2, Root: proof.Hash(treeOf(u.newScene().pilotsAnchor(2).entries...).Hash())}
	a.Cross(a.DraftCrossing(map[string]roster.End{city: sealed}, u.cities(witnessIDs...)...))
	u.grown = a
	u.keepRegistry("keys/registry-grown.json", a)
}

func (u *suite) version(n int) string { return string(must(u.grown.Roster.Roots()[n-1].Format())) }

// crossed is a scene whose reader has confirmed the crossing.
func (s *scene) crossed() *scene {
	s.keys, s.standing = s.version(2), parse(string(s.grown.Roster.Prove(city).Standing))
	s.registry = logKeys(s.registryOrigin, "grown registry")[:1]
	return s
}

// afterCrossing encloses the pilot's version, and a third one whose new witnesses sign the receipt.
func (s *scene) afterCrossing(edit func(*root.Draft)) {
	s.crossed().succeeded(edit, alliancetest.GrownHolders()...)
	s.contents["dates"] = object{"roots": []string{s.version(1)}}
}

func (s *scene) grownWith(from, to string) {
	d := s.crossed().next(s.keys)
	s.keys = rootFile(replace(signedPart(d), from, to), alliancetest.GrownHolders()...)
}

func (u *suite) collectCrossings() {
	u.grow()
	u.collect("keys", cases{
		"K2 grown after its witnesses came": func(s *scene) { s.grownWith(`"grown":2`, `"grown":3`) },
		"K2 grown from the first version":   func(s *scene) { s.grownWith(`"grown":2`, `"grown":1`) },
		"K2 grown without a time":           func(s *scene) { s.grownWith(`,"sealed":"`+stamp(day(3))+`"`, "") },
		"K2 a time without grown":           func(s *scene) { s.grownWith(`"grown":2,`, "") },
		"K2 a pilot that has grown": func(s *scene) {
			s.inPilot()
			part := replace(signedPart(s.next(s.keys)), `"witnesses_since":1`, `"witnesses_since":2,"grown":2,"sealed":"`+stamp(day(3))+`"`)
			s.keys = rootFile(part, holders...)
		},
	})
	u.collect("version", cases{
		"true new witnesses of a grown alliance": func(s *scene) { s.afterCrossing(nil) },
		"A4 a pilot's receipt after the crossing": func(s *scene) {
			s.inPilot()
			s.keys, s.contents["keys"] = s.version(2), s.version(1)
		},
		"V5 a crossing that nobody has confirmed": func(s *scene) {
			s.crossed()
			s.keys, s.contents["keys"] = s.version(1), s.version(2)
		},
		"V5 grown is dropped":            func(s *scene) { s.afterCrossing(func(d *root.Draft) { d.Terms.Grown, d.Terms.Sealed = 0, "" }) },
		"V5 an earlier end of the pilot": func(s *scene) { s.afterCrossing(func(d *root.Draft) { d.Terms.Sealed = stamp(day(1)) }) },
		"V10 a pilot's root key comes back": func(s *scene) {
			s.afterCrossing(func(d *root.Draft) { d.Keys = append(slices.Clip(d.Keys), public("root 1")) })
		},
	})
	u.collect("date", cases{
		"true the witnesses of a grown alliance": func(s *scene) {
			s.crossed().anchor(4, 4, 4).dated(0).Date = stamp(day(4))
			s.contents["dates"] = object{"roots": []string{s.version(1)}}
		},
		"D7 a pilot's anchor under the new witnesses": func(s *scene) {
			s.crossed().pilotsAnchor(2).dated(0).Date = stamp(day(4))
			covered := proofFile(s.entries, 1, note(origin, s.entries, s.log[:1], witnesses(day(4), witnessIDs...)))
			s.contents["dates"] = object{"roots": []string{s.version(1)}, "proofs": object{b64(leaf(s.entries[1])): []string{covered}}}
		},
	})
	u.collect("log", cases{
		"C11 a pilot's anchor after the seal": func(s *scene) {
			s.crossed().pilotsAnchor(2).tell().pilotsAnchor(3).anchor(6, 6, 6).become("other counts other other")
			s.timed(2, 0)
			s.timed(6, 2)
		},
	})
}
