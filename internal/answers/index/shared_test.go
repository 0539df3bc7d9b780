package index_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// system returns a system whose table says whether it was assessed, unless assessed is empty.
func system(name, status, assessed, purpose string) string {
	body := fmt.Sprintf(`"deployment":{"name":%s,"status":"STATUS_%s","purpose_text":%s}`, text(name), status, text(purpose))
	if assessed != "" {
		body += fmt.Sprintf(`,"words":[{"head":"impactassessment","meaning":"assessment","value":%q}]`, assessed)
	}
	return body
}

func (w *world) publishIn(city, subject, members string) {
	w.logs[city].State(subject, declaration.Publish, w.body(members), "officer-1")
}

func (w *world) wantShared(day, want string) {
	w.t.Helper()
	w.read(day, func(ctx context.Context, v *index.View) error {
		all, err := v.SharedNames(ctx)
		var lines []string
		for _, s := range all {
			lines = append(lines, fmt.Sprint(s.Name, " ", len(s.Cities), s.Systems, s.Yes, s.No, s.NotSaid))
		}
		w.want("Shared("+day+")", strings.Join(lines, "; "), want)
		return err
	})
}

func TestSharedKey(t *testing.T) {
	for _, same := range [][2]string{{"Balie-hulp", "BALIE HULP"}, {"Straße", "STRASSE"}, {"ＡＩ１", "ai1"}, {"cafe\u0301", "Café!"}} {
		if a, b := index.SharedKey(same[0]), index.SharedKey(same[1]); a != b {
			t.Errorf("SharedKey(%q) = %q, and of %q it is %q; want the same", same[0], a, same[1], b)
		}
	}
	for _, other := range [][2]string{{"cafe", "café"}, {"Scan 1", "Scan 2"}, {"कि", "की"}} {
		if key := index.SharedKey(other[0]); key == index.SharedKey(other[1]) {
			t.Errorf("%q and %q both have the key %q", other[0], other[1], key)
		}
	}
}

func TestNamesThatAnImportMadeUpJoinNoGroup(t *testing.T) {
	w := newWorld(t)
	list := func(name string) string {
		return fmt.Sprintf(`"source_id":"table:cams","nickname":"cams","deployment":{"name":%s,"type":"DEPLOYMENT_TYPE_CAMERA_SYSTEM","units":3}`, text(name))
	}
	for body, want := range map[string]string{
		list("Camera system"):                      "",
		list("Camerasysteem: Politie"):             "",
		list("Camera system (out of use)"):         "",
		list("Cams"):                               "",
		list("Harbour cameras"):                    "harbourcameras",
		system("Digital twin", "IN_USE", "", "A."): "digitaltwin",
		system("?!", "IN_USE", "", "A."):           "",
	} {
		if got := index.SharedKeyOf(w.body(body)); got != want {
			t.Errorf("SharedKeyOf(%s) = %q, want %q", body, got, want)
		}
	}
}

func TestSharedNamesFollowDaysAndErasures(t *testing.T) {
	w := newWorld(t)
	w.publishIn(minato, "dep/1", system("Desk help", "IN_USE", "yes", "Helps  at the\ndesk."))
	w.publishIn(minato, "dep/2", system("Sweeper", "IN_USE", "", "Sweeps."))
	w.publishIn(minato, "dep/3", system("Sweeper", "IN_USE", "", "Sweeps."))
	w.publishIn("fr-quai", "dep/1", system("Desk help", "RETIRED", "no", "Helped."))
	w.anchor(w.logs[minato])
	w.anchor(w.logs["fr-quai"])
	w.endDay()
	w.publish("dep/1", system("DESK-HELP", "IN_USE", "", "Helps at the desk."))
	entry := len(w.log.Entries) - 1
	w.endDay()
	w.wantShared(day1, "Desk help 2 2 1 1 0")
	w.wantShared("", "Desk help 3 3 1 1 1")
	w.read("", func(ctx context.Context, v *index.View) error {
		same, err := v.SameDescription(ctx, index.DescriptionKey(w.body(system("x", "IN_USE", "", "Helps at the desk."))))
		w.want("the cities with the description", len(same.Cities), "2")
		return err
	})

	w.erase(entry)
	w.endDay()
	w.wantShared(day2, "Desk help 2 2 1 1 0")
	if rows := index.Dump(t, w.x)["likeness"]; len(rows) != 4 {
		t.Errorf("after an erasure the keys are %v, want those of the other four systems", rows)
	}
	w.wantRebuilt()
}

// A city says no if any of its systems with the best status does, and yes if all of them do.
func TestACityCountsOnceByItsBestStatus(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	statuses, answers := []string{"IN_USE", "DEVELOPMENT", "RETIRED"}, []string{index.Yes, index.No, index.NotSaid}
	for range 500 {
		var systems []index.System
		said := map[string]map[string]bool{}
		for range 1 + random.IntN(5) {
			s := index.System{City: minato, Name: "x", Status: statuses[random.IntN(3)], Assessed: answers[random.IntN(3)]}
			if systems = append(systems, s); said[s.Status] == nil {
				said[s.Status] = map[string]bool{}
			}
			said[s.Status][s.Assessed] = true
		}
		var best map[string]bool
		for _, status := range statuses {
			if best == nil {
				best = said[status]
			}
		}
		want := index.NotSaid
		if best[index.No] {
			want = index.No
		} else if len(best) == 1 && best[index.Yes] {
			want = index.Yes
		}
		if got := index.ShareOf("x", systems); len(got.Cities) != 1 || got.Cities[0].Assessed != want {
			t.Fatalf("ShareOf(%v) has %v, want one city that says %s", systems, got.Cities, want)
		}
	}
}
