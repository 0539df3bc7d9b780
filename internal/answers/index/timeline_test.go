package index_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/register/declaration"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

// readRow logs a row of a register as it was read on a day of May 2026.
func (w *world) readRow(subject string, op declaration.Operation, day int, organisation, status string) {
	body := w.body(fmt.Sprintf(`"source":{"register":"rows","reader":1,"said":[{"column":"organisatie","value":%q},{"column":"status","value":%q}]},
		"deployment":{"name":%s,"parties":[{"name":%[1]q,"role":"PARTY_ROLE_ACCOUNTABLE"}]}`, organisation, status, text(subject)))
	w.log.State(subject, op, body, "officer-1", func(s *declaration.Statement) {
		s.Provenance, s.EffectiveOn = declaration.ImportedByOthers, declaration.Date{Year: 2026, Month: 5, Day: day}
	})
}

// The timelines follow writes, anchors and erasures in memory. SQL on the same file is the oracle.
func TestTheTimelinesAgreeWithTheTables(t *testing.T) {
	testenv.Variant(t)
	w, random := newWorld(t), rand.New(rand.NewPCG(1, 2))
	w.opts.Replace = true
	w.reopen()
	var copies []int
	w.publish("use/1", video("video", "P7D"))
	for step := range 40 {
		switch n := len(copies); random.IntN(6) {
		case 0:
			w.amend("use/1", video("video", fmt.Sprintf("P%dD", 1+random.IntN(20))))
		case 1, 2:
			copies = append(copies, len(w.log.Entries))
			w.readRow(fmt.Sprint("dep/", n+1), declaration.Publish, 1+step/2, fmt.Sprint("Dorp ", n%3), "pilot")
		case 3:
			if n > 0 {
				w.readRow(fmt.Sprint("dep/", 1+random.IntN(n)), declaration.Amend, 1+step/2, fmt.Sprint("Dorp ", step%4), fmt.Sprint(step))
			}
		case 4:
			w.endDay()
		case 5:
			if n > 0 {
				w.erase(copies[random.IntN(n)])
			}
		}
		w.update()
		for _, day := range []string{"", "2026-05-09", day2} {
			w.wantTimelines(day)
		}
	}
}

func (w *world) wantTimelines(day string) {
	w.t.Helper()
	var changes, organisations, fresh [][]any
	w.read(day, func(ctx context.Context, v *index.View) error {
		for offset, total := 0, 1; offset < total; offset += 7 {
			page, n, err := v.Changes(ctx, index.ChangeQuery{Offset: offset, Limit: 7})
			must(w.t, err)
			total = n
			for _, c := range page {
				changes = append(changes, []any{c.Record.ID, c.Field})
			}
		}
		counts, err := v.ChangeFacets(ctx, index.ChangeQuery{})
		must(w.t, err)
		for _, c := range counts["organisation"] {
			organisations = append(organisations, []any{c.Value, c.N})
		}
		counts, err = v.NewsFacets(ctx, index.NewsQuery{What: index.New, WithFirst: true})
		for _, c := range counts["month"] {
			fresh = append(fresh, []any{c.Value, c.N})
		}
		return err
	})
	const changed = " FROM as_of, difference JOIN record_revision USING (id) WHERE known_on <= upto AND shown NOT NULL"
	w.wantSQL(day, "SELECT id, field"+changed+" ORDER BY known_at DESC, id DESC, n", fmt.Sprint(changes))
	w.wantSQL(day, "SELECT organisation, count(*)"+changed+" AND organisation IS NOT NULL GROUP BY 1 ORDER BY 2 DESC, 1", fmt.Sprint(organisations))
	w.wantSQL(day, `SELECT substr(min(known_on, day), 1, 7), count(*) FROM as_of, record_revision
		WHERE known_on <= upto AND revision = 1 GROUP BY 1 ORDER BY 2 DESC, 1`, fmt.Sprint(fresh))
}
