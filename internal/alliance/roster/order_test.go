package roster_test

import (
	"slices"
	"testing"

	"github.com/cityproof/cityproof/internal/alliance/act"
	"github.com/cityproof/cityproof/internal/testkit/alliancetest"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// What END relies on: an officer's key was stopped, and a small head of the log is to end it, though a large one was final before.
// Three of the four witnesses are honest. Each may have signed the small head, the large one and the registry's head over the stop
// in any order in which logs only grow, or not at all, and its clock may be wrong but never goes back. The fourth signs anything at
// any time. The test tries all of it, and lets the roster judge.

// signing is what a witness did: whether it signed the large head before the stop, and when the registry's head and the small one
// last; 0 for never.
type signing struct {
	large           bool
	registry, small int64
}

// honestSignings are all that an honest witness can have done.
func honestSignings() (out []signing) {
	var goOn func(s signing, stopped, grown bool)
	goOn = func(s signing, stopped, grown bool) {
		if !slices.Contains(out, s) {
			out = append(out, s)
		}
		if !stopped {
			goOn(s, true, grown)
		}
		if !grown {
			goOn(signing{!stopped, s.registry, s.small}, stopped, true)
		}
		last := max(s.registry, s.small)
		for _, now := range []int64{max(last, 1), last + 1} { // in the same second, or later
			if stopped && s.registry == 0 {
				goOn(signing{s.large, now, s.small}, stopped, grown)
			}
			if !grown && s.small == 0 {
				goOn(signing{s.large, s.registry, now}, stopped, grown)
			}
		}
	}
	goOn(signing{}, false, false)
	return out
}

func TestNoKeyEndsBelowAFinalHead(t *testing.T) {
	testenv.Variant(t)
	testenv.SkipInRace(t)
	a := newAlliance(t)
	a.Do(a.Cities[victim].Edit(dropOfficer), act.Change, victim+" officer-1", victim+" officer-2")
	judged := map[[4][2]int64]bool{}
	ends := func(all [4]signing) bool {
		var times [4][2]int64
		for i, s := range all {
			times[i] = [2]int64{s.registry, s.small}
		}
		if _, ok := judged[times]; !ok {
			judged[times] = endsSmall(t, a, times)
		}
		return judged[times]
	}
	honest, ended := honestSignings(), 0
	for i, first := range honest {
		for j, second := range honest[i:] {
			for _, third := range honest[i+j:] {
				for _, liar := range []signing{{registry: 1, small: 1}, {registry: 1, small: 99}, {registry: 99, small: 99}} {
					all := [4]signing{first, second, third, liar}
					large := 1 // the liar has signed it too
					for _, s := range all[:3] {
						if s.large {
							large++
						}
					}
					switch end := ends(all); {
					case end && large >= a.Root.Terms.Quorum:
						t.Fatalf("the small head ends the key, and the large one was final before the stop: %+v", all)
					case end:
						ended++
					}
				}
			}
		}
	}
	t.Logf("%d ways to sign, %d pairs of heads, %d ends", len(honest), len(judged), ended)
	if ended == 0 {
		t.Error("no small head ever ends a key: the test says nothing")
	}
}

// endsSmall reports whether the small head ends the key after the registry's head became an anchor.
func endsSmall(t *testing.T, a *alliancetest.Alliance, times [4][2]int64) bool {
	clocks := [4]int64{0, 5000, -3000, 0} // by how many seconds they are wrong
	var registry, small []alliancetest.Cosignature
	for i, at := range times {
		now := alliancetest.FoundedAt.Unix() + clocks[i]
		if at[0] != 0 {
			registry = append(registry, alliancetest.Cosignature{By: a.Witnesses()[i], At: now + at[0]})
		}
		if at[1] != 0 {
			small = append(small, alliancetest.Cosignature{By: a.Witnesses()[i], At: now + at[1]})
		}
	}
	if len(registry) < 3 || len(small) < 3 {
		return false // neither is final
	}
	r := a.Roster.Clone()
	anchor := a.Registry.City.Cosigned(t, r.Size(), r.TreeRoot(), registry...)
	e, _, err := r.Entry(anchor)
	if err == nil {
		_, err = r.Apply(e, anchor)
	}
	if err != nil {
		return false
	}
	_, _, err = r.Entry(a.Cities[victim].Cosigned(t, 7, seven, small...))
	return err == nil
}
