package index_test

import (
	"context"
	"testing"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/testkit/testenv"
)

func TestGoAndSQLAgreeAroundAStartDate(t *testing.T) {
	testenv.Variant(t)
	const starts = `,"starts_on":"` + day2 + `"`
	for fields, want := range map[string][3]string{
		`"status":"STATUS_PLANNED"` + starts:   {"PLANNED", "IN_USE", "IN_USE"},
		`"status":"STATUS_PLANNED"`:            {"PLANNED", "PLANNED", "PLANNED"},
		`"status":"STATUS_SUSPENDED"` + starts: {"SUSPENDED", "SUSPENDED", "SUSPENDED"},
	} {
		w := newWorld(t)
		w.publish("dep/1", camera("Gate", "use/1", fields, `"capabilities":[`+faces+`]`))
		for range want {
			w.endDay()
		}
		w.update()
		for i, day := range []string{day1, day2, day3} {
			w.read(day, func(ctx context.Context, v *index.View) error {
				counts, err := v.Facets(ctx, index.Query{}, "status")
				must(t, err)
				w.want(day+" Facets", counts["status"], "[{"+want[i]+" 1}]")
				r, err := v.Record(ctx, kanaalstad+"/dep/1")
				must(t, err)
				answers, err := v.Answers(ctx, r)
				w.want(day+" Answers", answers["status"], "["+want[i]+"]")
				return err
			})
			for _, query := range []string{"status FROM deployment", "status FROM system", "value FROM facet WHERE facet = 'status'"} {
				w.wantSQL(day, "SELECT "+query, "[["+want[i]+"]]")
			}
			answer := index.NotRunning
			if want[i] == "IN_USE" {
				answer = index.Uses
			}
			w.wantSQL(day, "SELECT answer FROM watch WHERE records <> ''", "[["+string(answer)+"]]")
		}
	}
}
