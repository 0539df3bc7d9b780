package index_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net/url"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// state signs a revision that names a day, as the city's own or as a copy.
func (w *world) state(subject string, op declaration.Operation, by declaration.Provenance, day, members string) {
	date, err := declaration.ParseDate(day)
	must(w.t, err)
	w.log.State(subject, op, w.body(members), "officer-1", func(s *declaration.Statement) { s.Provenance, s.EffectiveOn = by, date })
}

// listed is a system that an organisation answers for, with what its register says of an assessment.
func listed(organisation, assessment string) string {
	return fmt.Sprintf(`"deployment":{"name":%s,"parties":[{"role":"PARTY_ROLE_ACCOUNTABLE","name":%q}]},
		"source":{"read_at":"2026-05-13T00:00:00Z","said":[{"column":"impacttoetsen","value":%q}]}`, text("Scanner"), organisation, assessment)
}

const copied, own = declaration.ImportedByOthers, declaration.CityOwn

func TestOnlyACopyIsKnownFromItsReading(t *testing.T) {
	w := newWorld(t)
	w.state("dep/1", declaration.Publish, copied, "2026-05-13", listed("Gemeente Aa", "Ja"))
	w.state("dep/1", declaration.Amend, copied, "2026-06-12", listed("Gemeente Aa", "Nee"))
	w.state("dep/2", declaration.Publish, own, "2026-05-13", listed("Gemeente Aa", "Ja"))
	w.state("dep/3", declaration.Publish, declaration.ImportedByCity, "2026-05-13", listed("Gemeente Aa", "Ja"))
	w.state("dep/4", declaration.Publish, copied, "2031-01-01", listed("Gemeente Bb", "Ja"))
	w.endDay()
	w.state("dep/2", declaration.Withdraw, copied, "2026-05-14", listed("Gemeente Aa", "Ja"))
	w.endDay()

	w.wantRecords("2026-05-12", index.Query{}, "[]")
	w.wantRecords("2026-06-11", where("assessed", "YES"), "[dep/1@1]")
	w.wantRecords("2026-06-12", where("assessed", "NO", "organisation", "GEMEENTE AA."), "[dep/1@2]")
	w.wantRecords(day1, where("organisation", kanaalstad), "[dep/3@1 dep/2@1]")
	w.wantRecords(day1, where("organisation", "gemeentebb"), "[dep/4@1]")
	w.wantSQL("2026-06-12", "SELECT count(*) FROM deployment UNION ALL SELECT count(*) FROM facet", "[[0] [0]]")
	w.wantRebuilt()
}

// Whatever days a log states, a record's revisions follow each other without a gap, and what the
// city said itself is known from its log time.
func TestKnownDaysOfAnyHistoryAreInOrder(t *testing.T) {
	testenv.Variant(t)
	for seed := range uint64(6) {
		w, random := newWorld(t), rand.New(rand.NewPCG(seed, 1))
		seen := map[string]bool{}
		for range 40 {
			kind := []string{"dep", "dep", "use", "asm"}[random.IntN(4)]
			subject, op := fmt.Sprint(kind, "/", 1+random.IntN(2)), declaration.Amend
			if !seen[subject] {
				seen[subject], op = true, declaration.Publish
			}
			body := map[string]string{
				"dep": camera("Camera", "use/1", fmt.Sprintf(`"parties":[{"role":"PARTY_ROLE_ACCOUNTABLE","name":"Body %d"}]`, random.IntN(2))),
				"use": video("Video", fmt.Sprintf("P%dD", 1+random.IntN(40))),
				"asm": assessment([]string{"STARTED", "COMPLETED"}[random.IntN(2)], fmt.Sprint("dep/", 1+random.IntN(2))),
			}[kind]
			by := []declaration.Provenance{copied, copied, copied, copied, own}[random.IntN(5)]
			w.state(subject, op, by, w.Now.AddDate(0, 0, 5-random.IntN(30)).Format(time.DateOnly), body)
			if random.IntN(8) == 0 {
				w.endDay()
			}
		}
		w.update()
		w.wantSQL("", `SELECT subject, revision FROM record_revision r WHERE known_on > known_until OR known_on > logged_on
			OR known_until <> ifnull((SELECT known_on FROM record_revision WHERE id = r.next_id), '9999-12-31')
			OR provenance <> 'IMPORTED_BY_OTHERS' AND (known_on <> logged_on OR known_until <> gone_on OR organisation <> city)`, "[]")
		for back := range 40 {
			w.read(w.Now.AddDate(0, 0, -back).Format(time.DateOnly), func(ctx context.Context, v *index.View) error {
				ids, err := v.IDs(ctx, index.Query{})
				var want []int64
				must(t, v.Each(ctx, func(r *index.Record, _ []byte) error { want = append(want, r.ID); return nil }))
				if len(ids) != len(want) {
					t.Errorf("seed %d: on %s the list has %v, and the newest revisions are %v", seed, v.Day, ids, want)
				}
				return err
			})
		}
		w.wantRebuilt()
	}
}

func assessment(state, covers string) string {
	return fmt.Sprintf(`"assessment":{"kind":"ASSESSMENT_KIND_DPIA","state":"ASSESSMENT_STATE_%s","covers":[%q]}`, state, covers)
}

func TestAssessedFollowsTheAssessments(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	w.publish("dep/1", camera("Covered", "use/1"))
	w.publish("dep/2", camera("Names one", "use/1", `"assessments":["asm/1"]`))
	w.publish("dep/3", camera("Silent", "use/1"))
	w.publish("dep/4", camera("Exempt", "use/1", `"exemption":{"ground":"EXEMPTION_GROUND_NOT_YET_ASSESSED"}`))
	w.publish("asm/1", assessment("STARTED", "dep/1"))
	w.state("asm/2", declaration.Publish, copied, day1, assessment("COMPLETED", "dep/3"))
	w.endDay()
	w.amend("asm/1", assessment("COMPLETED", "dep/1"))
	completed := len(w.log.Entries) - 1
	w.endDay()
	const answers = "SELECT group_concat(value ORDER BY id) FROM facet WHERE facet = 'assessed'"
	w.wantSQL(day1, answers, "[[NO,NO,NOT_SAID,NO]]")
	w.wantSQL(day2, answers, "[[YES,YES,NOT_SAID,NO]]")
	w.erase(completed)
	w.update()
	w.wantSQL(day2, answers, "[[NOT_SAID,NOT_SAID,NOT_SAID,NO]]")
	w.wantRebuilt()
}

func TestAssessedReadsARegistersCell(t *testing.T) {
	testenv.Variant(t)
	w := newWorld(t)
	cells := [][2]string{
		{"Ja", "YES"}, {"yes", "YES"}, {"Data Protection Impact Assessment (DPIA)", "NOT_SAID"}, {"2024-03-01", "YES"}, {"https://example.org/dpia.pdf", "YES"},
		{"Nee", "NO"}, {"in progress", "NO"}, {"Geen DPIA uitgevoerd", "NOT_SAID"}, {"Not public", "NOT_SAID"}, {"2031-01-01", "NOT_SAID"},
		{"Onbekend", "NOT_SAID"}, {"n.v.t.", "NOT_SAID"}, {"De DPIA wordt nog uitgevoerd", "NOT_SAID"}, {"Vraag het de leverancier", "NOT_SAID"},
	}
	for i, c := range cells {
		w.state(fmt.Sprint("dep/", i+1), declaration.Publish, copied, day1, listed("Gemeente Aa", c[0]))
	}
	w.update()
	for i, c := range cells {
		w.wantSQL("", fmt.Sprintf("SELECT value FROM facet JOIN deployment USING (id) WHERE facet = 'assessed' AND subject = '%s/dep/%d' -- %s", kanaalstad, i+1, c[0]), "[["+c[1]+"]]")
	}
}

func TestPartsOfACopiedSystemFollowItsOrganisation(t *testing.T) {
	w := newWorld(t)
	w.state("use/1", declaration.Publish, copied, day1, video("Video", "P7D"))
	w.state("dep/1", declaration.Publish, copied, day1, camera("Camera", "use/1", `"parties":[{"role":"PARTY_ROLE_ACCOUNTABLE","name":"Sole Trader"}]`))
	system := len(w.log.Entries) - 1
	w.state("asm/1", declaration.Publish, copied, day1, assessment("COMPLETED", "dep/1"))
	w.update()
	const about = "SELECT count(*) FROM record_revision WHERE organisation = 'soletrader' UNION ALL SELECT count(DISTINCT id) FROM answer WHERE instr(facets, 'soletrader')"
	w.wantSQL("", about, "[[3] [3]]")
	w.erase(system)
	w.update()
	w.wantSQL("", about, "[[0] [0]]")
}

func TestOrganisationID(t *testing.T) {
	groups := [][]string{
		{"Clear Systems Ltd", "CLEAR SYSTEMS LTD.", " clear  systems\u00a0ltd..", "ClearSystems Ltd"},
		{"C Ltd"}, {"C++ Ltd"}, {"A/B"}, {"A-B"}, {"report.csv"}, {"..."}, {"nl-kanaalstad"}, {"月見市", "月見 市。"}, {"Straße", "STRASSE"},
	}
	taken := map[string]string{}
	for _, names := range groups {
		id := index.OrganisationID(names[0])
		for _, name := range names {
			if got := index.OrganisationID(name); got != id {
				t.Errorf("OrganisationID(%q) = %q, want %q", name, got, id)
			}
		}
		if taken[id] != "" || declaration.CheckMemberID(id) == nil || id[0] < 0x80 && url.QueryEscape(id) != id {
			t.Errorf("OrganisationID(%q) = %q, which is that of %q, a member's id, or unfit for an address", names[0], id, taken[id])
		}
		taken[id] = names[0]
	}
}
