package index_test

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// history writes random entries into a world.
type history struct {
	*world
	random   *rand.Rand
	revised  map[string]bool // by key: whether the record stands
	erasable []int           // entries of Kanaalstad
}

func (h *history) one(of ...string) string { return of[h.random.IntN(len(of))] }

func (h *history) day(around int) string {
	return h.Now.AddDate(0, 0, h.random.IntN(2*around)-around).Format("2006-01-02")
}

func (h *history) state(city string) {
	name := h.one("Gate", "gate", "Élan", "Zoo", "Plaza")
	subject, members := "use/"+h.one("1", "2", "3"), video(name, h.one("P1D", "P7D", "P28D", "P90D"))
	if h.random.IntN(3) > 0 {
		party := func() string {
			return fmt.Sprintf(`{"name":%q,"role":"PARTY_ROLE_%s"}`, h.one("Zicht", "ZICHT.", "A | B", "Gemeente Dalfsen"), h.one("VENDOR", "ACCOUNTABLE"))
		}
		subject, members = fmt.Sprint("dep/", 1+h.random.IntN(8)), camera(name, subject,
			fmt.Sprintf(`"status":"STATUS_%s","starts_on":%q,"parties":[%s,%s]`, h.one("PLANNED", "PLANNED", "IN_USE"), h.day(20), party(), party()))
	}
	op := declaration.Amend
	switch stands, known := h.revised[city+subject]; {
	case !known:
		op = declaration.Publish
	case !stands:
		op = declaration.Reinstate
	case h.random.IntN(5) == 0:
		op = declaration.Withdraw
	}
	h.revised[city+subject] = op != declaration.Withdraw
	if city == kanaalstad {
		h.erasable = append(h.erasable, len(h.log.Entries))
	}
	body := h.body(members)
	body.Nonce = fmt.Appendf(nil, "%016x", h.random.Uint64())
	h.logs[city].State(subject, op, body, "officer-1", func(s *declaration.Statement) {
		if strings.HasSuffix(subject, "2") || strings.HasSuffix(subject, "5") {
			s.Provenance, s.EffectiveOn = declaration.ImportedByOthers, declaration.DateOf(h.Now.AddDate(0, 0, -h.random.IntN(60)))
		}
	})
}

func (h *history) step() {
	switch city := h.one(kanaalstad, kanaalstad, minato); h.random.IntN(12) {
	case 0, 1:
		h.anchor(h.logs[city])
	case 2:
		h.Now = h.Now.AddDate(0, 0, 1+h.random.IntN(9))
	case 3:
		if n := len(h.erasable); n > 0 {
			i := h.random.IntN(n)
			h.erase(h.erasable[i])
			h.erasable = slices.Delete(h.erasable, i, i+1)
		}
	default:
		h.state(city)
	}
}

// plainRecord is a standing record as SQL sees it.
type plainRecord struct {
	id, at, kept int64
	name         string // its key for sorting
	facets       map[string][]string
}

// plainRecords reads the standing records of a day from the tables, newest first.
func (h *history) plainRecords(ctx context.Context, v *index.View) (all []plainRecord) {
	upto := v.Day
	if v.IsToday() {
		upto = "9999-12-30"
	}
	table, err := h.x.Query(ctx, "", fmt.Sprintf(`SELECT a.id, a.known_at, a.kept, ifnull(hex(r.name_order), ''),
		iif(a.starts_on <= '%[1]s', replace(a.facets, '=PLANNED|', '=IN_USE|'), a.facets),
		substr(min('%[1]s', (SELECT known_on FROM record_revision WHERE subject = r.subject AND revision = 1)), 1, 7),
		(SELECT ifnull(group_concat(lower(role) || '=' || organisation || '|party=' || organisation, '|'), '') FROM party WHERE id = a.id)
		FROM answer a JOIN record_revision r USING (id) WHERE a.known_on <= '%[2]s' AND a.known_until > '%[2]s'
		ORDER BY a.known_at DESC, a.id DESC`, v.Day, upto), 1000)
	must(h.t, err)
	for _, row := range table.Rows {
		r := plainRecord{row[0].(int64), row[1].(int64), row[2].(int64), row[3].(string), map[string][]string{}}
		add := func(facet, value string) {
			if value != "" && !slices.Contains(r.facets[facet], value) {
				r.facets[facet] = append(r.facets[facet], value)
			}
		}
		for _, column := range []int{4, 6} {
			for p := range strings.SplitSeq(row[column].(string), "|") {
				if facet, value, _ := strings.Cut(p, "="); isParty(facet) == (column == 6) {
					add(facet, value)
				}
			}
		}
		o, _ := v.Organisation(ctx, cmp.Or(r.facets["organisation"]...))
		add("region", o.Region)
		add("organisation_kind", o.Kind)
		add("month", row[5].(string))
		all = append(all, r)
	}
	return all
}

func isParty(facet string) bool {
	return facet == "party" || facet == "vendor" || facet == "accountable"
}

// narrow returns a random query, and those of the records that fit it.
func (h *history) narrow(all []plainRecord) (index.Query, []plainRecord) {
	q := where()
	for range min(len(all), h.random.IntN(4)) {
		facets := all[h.random.IntN(len(all))].facets
		facet := h.one(slices.Sorted(maps.Keys(facets))...)
		q.Filter[facet] = append(q.Filter[facet], h.one(facets[facet]...))
	}
	return q, slices.DeleteFunc(slices.Clone(all), func(r plainRecord) bool {
		for facet, wanted := range q.Filter {
			if !slices.ContainsFunc(r.facets[facet], func(value string) bool { return slices.Contains(wanted, value) }) {
				return true
			}
		}
		return false
	})
}

func (h *history) wantFacets(ctx context.Context, v *index.View, q index.Query, fitting []plainRecord) {
	counts, err := v.Facets(ctx, q, index.FacetNames()...)
	must(h.t, err)
	got, want := map[string]int{}, map[string]int{}
	for facet, values := range counts {
		for _, c := range values {
			if isParty(facet) {
				c.Value = index.OrganisationID(c.Value)
			}
			got[facet+"="+c.Value] = c.N
		}
	}
	for _, r := range fitting {
		for facet, values := range r.facets {
			for _, value := range values {
				want[facet+"="+value]++
			}
		}
	}
	h.want(fmt.Sprintf("Facets(%s, %v)", v.Day, q), got, fmt.Sprint(want))
}

func (h *history) wantPages(ctx context.Context, v *index.View, q index.Query, fitting []plainRecord) {
	idsOf := func(records []plainRecord) (ids []int64) {
		for _, r := range records {
			ids = append(ids, r.id)
		}
		return ids
	}
	ids, err := v.IDs(ctx, q)
	must(h.t, err)
	h.want(fmt.Sprintf("IDs(%s, %v)", v.Day, q), ids, fmt.Sprint(slices.Sorted(slices.Values(idsOf(fitting)))))
	others := func(r plainRecord) int { return -slices.Index(r.facets["kind"], "deployment") }
	for order, compare := range []func(a, b plainRecord) int{
		index.Newest:      func(_, _ plainRecord) int { return 0 },
		index.Best:        func(a, b plainRecord) int { return others(a) - others(b) },
		index.KeptLongest: func(a, b plainRecord) int { return cmp.Compare(b.kept, a.kept) },
		index.ByName:      func(a, b plainRecord) int { return cmp.Compare(cmp.Or(a.name, "none"), cmp.Or(b.name, "none")) },
	} {
		q.Order, q.Offset, q.Limit = index.Order(order), h.random.IntN(4), 1+h.random.IntN(4)
		page, total, err := v.Records(ctx, q)
		must(h.t, err)
		ids = nil
		for _, r := range page {
			ids = append(ids, r.ID)
		}
		want := idsOf(slices.SortedStableFunc(slices.Values(fitting), compare))
		want = want[min(q.Offset, len(want)):min(q.Offset+q.Limit, len(want))]
		h.want(fmt.Sprintf("Records(%s, %v)", v.Day, q), []any{total, ids}, fmt.Sprint([]any{len(fitting), want}))
	}
}

func (h *history) check() {
	h.update()
	for _, day := range []string{"", h.day(30)} {
		h.read(day, func(ctx context.Context, v *index.View) error {
			all := h.plainRecords(ctx, v)
			h.wantFacets(ctx, v, where(), all)
			for range 3 {
				q, fitting := h.narrow(all)
				h.wantFacets(ctx, v, q, fitting)
				h.wantPages(ctx, v, q, fitting)
			}
			return nil
		})
	}
}

func TestListsAgreeWithSQLOverRandomHistories(t *testing.T) {
	testenv.Variant(t)
	for seed := range uint64(testenv.Size(2, testenv.Pick(2, 12))) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			h := &history{world: newWorld(t), random: rand.New(rand.NewPCG(seed, 0)), revised: map[string]bool{}}
			h.opts.Replace = true
			h.opts.NoSearch = seed%4 == 3 // Then readers pack the segments.
			h.reopen()
			for round := range 10 {
				for range 20 {
					h.step()
				}
				for round == 5 && len(h.log.Entries) < 510 { // What follows lies in two segments.
					h.log.Append([]byte("void"))
				}
				h.check()
			}
			h.wantRebuilt()
			// Another history takes the place of Kanaalstad's log.
			size := len(h.log.Entries)
			h.log = h.log.GoOn(h.log.City, 30)
			for h.logs[kanaalstad] = h.log; len(h.log.Entries) < size; {
				h.log.Append([]byte("other"))
			}
			h.check()
		})
	}
}

func TestAnAnchorGivesLaterRevisionsTheirMonth(t *testing.T) {
	w := newWorld(t)
	w.publish("dep/1", camera("Plaza", "use/1"))
	size, root := w.log.Head()
	for range 512 {
		w.log.Append([]byte("void"))
	}
	w.amend("dep/1", camera("Square", "use/1"))
	w.update()
	w.log.Append(w.Final(w.log.City, size, root))
	w.Now = w.Now.AddDate(0, 1, 0)
	w.update()
	w.wantRecords("", where("month", day1[:7]), "[dep/1@2]")
}

func TestCountsAreThoseOfTheReadersSnapshot(t *testing.T) {
	w := plaza(t)
	count := func(ctx context.Context, v *index.View) string { return fmt.Sprint(v.Facets(ctx, where(), "kind")) }
	w.read("", func(ctx context.Context, before *index.View) error {
		w.publish("dep/2", camera("Gate", "use/1"))
		w.update()
		w.read("", func(ctx context.Context, after *index.View) error {
			w.want("after the write", count(ctx, after), "map[kind:[{deployment 2} {data_use 1}]] <nil>")
			return nil
		})
		w.want("before the write", count(ctx, before), "map[kind:[{data_use 1} {deployment 1}]] <nil>")
		return nil
	})
}

func TestADamagedSegmentGivesNoAnswer(t *testing.T) {
	w := plaza(t)
	index.Exec(t, w.x, "UPDATE segment SET data = x'ff'")
	err := w.x.Read(t.Context(), "", func(v *index.View) error {
		_, err := v.IDs(t.Context(), where())
		return err
	})
	w.want("the error", err, "the index is not available now: the index is damaged")
	w.update()
	w.wantRecords("", where("kind", "deployment"), "[dep/1@1]")
}

func TestAnIndexIsBehindUntilEachLogHasHadItsTurn(t *testing.T) {
	w := newWorld(t)
	var behind []bool
	ask := func(context.Context, time.Duration, uint64) {
		w.read("", func(ctx context.Context, v *index.View) error {
			behind = append(behind, v.IsBehind(ctx))
			return nil
		})
	}
	w.opts.Worked = ask
	w.reopen()
	ask(t.Context(), 0, 0)
	w.update()
	w.want("IsBehind at first and after each of four logs", behind, "[true true true true false]")
}

// FTS5 writes out its words at each savepoint, and SQLite opens one for some kinds of statement.
func TestNewRecordsReachTheSearchTableOnceInATurn(t *testing.T) {
	w := newWorld(t)
	for n := range 10 {
		w.publish(fmt.Sprint("use/", n+1), video("Video", "P7D"))
		w.amend(fmt.Sprint("use/", n+1), video("Video", "P9D"))
		w.anchor(w.log)
	}
	turns := 0
	w.opts.Worked = func(_ context.Context, _ time.Duration, entries uint64) { turns += int(min(entries, 1)) }
	w.reopen()
	w.update()
	w.wantSQL("", "SELECT count(DISTINCT segid) FROM search_idx", fmt.Sprintf("[[%d]]", turns))
}
