package index

import (
	"context"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cityproof/cityproof/internal/audit"
	"github.com/cityproof/cityproof/internal/tlog/tile"
)

// Dump returns the sorted rows of the tables that depend only on the logs.
func Dump(t testing.TB, x *Index) map[string][]string {
	out := map[string][]string{}
	for _, name := range strings.Fields("record_revision heartbeat body ignored tag likeness link party site_use site_row site_list site_awaited flow retention difference answer deployment_fields data_use_fields search_word search_docsize search_name_docsize search_site_docsize") {
		table, err := x.w.table(t.Context(), "SELECT * FROM "+name, math.MaxInt)
		if err != nil {
			t.Fatal(err)
		}
		out[name] = nil
		for _, row := range table.Rows {
			out[name] = append(out[name], fmt.Sprintln(row[max(0, slices.Index(table.Columns, "id")):]))
		}
		slices.Sort(out[name])
	}
	return out
}

// Exec runs SQL on the writer's connection.
func Exec(t testing.TB, x *Index, query string) {
	if _, err := x.w.sql.ExecContext(t.Context(), query); err != nil {
		t.Fatal(err)
	}
}

// Forget empties the memo.
func Forget(x *Index) { x.memo.clear() }

// HeldTrees returns the number of trees of sites in memory.
func HeldTrees(x *Index) int { return len(x.trees.byHash) }

// RowsWritten returns how many rows the writer has changed so far.
func RowsWritten(t testing.TB, x *Index) int {
	return value[int](t.Context(), x.w, "SELECT total_changes()")
}

// UpdateInTurns is Update with turns of a given length. With 0, each takes about two entries.
func UpdateInTurns(ctx context.Context, x *Index, logs []Log, turn time.Duration) error {
	_, err := x.step(ctx, logs, pace{turn: turn, bodies: 1 << 20, whole: true})
	return err
}

// SkippedAnchors returns how many of a log's anchors are not verified. All its entries must be anchors of its tree.
func SkippedAnchors(l Log, anchors [][]byte) (n int) {
	s := anchorSieve{log: &l}
	trust, _ := l.trust()
	for i, note := range anchors {
		e := &checkedEntry{Entry: tile.Entry{Index: uint64(i), Bytes: note}, valid: true}
		e.Checked = audit.Check(trust, l.Roster, e.Entry)
		for _, ready := range s.add(e, i+1 == len(anchors)) {
			if ready.anchor == nil {
				n++
			}
		}
	}
	return n
}
