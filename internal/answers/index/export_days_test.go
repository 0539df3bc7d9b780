package index_test

import (
	"database/sql"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func TestAnExportHasRealDaysAndCountsPendingEntriesOnlyToday(t *testing.T) {
	w := newWorld(t)
	w.publish("use/1", video("video", "P7D"))
	w.endDay()
	w.amend("use/1", video("video", "P28D"))
	w.publish("dep/1", camera("Plaza", "use/1"))
	w.update()
	signed := w.Now.UTC().Format(time.DateOnly)
	w.Now = w.Now.AddDate(0, 0, 2)
	file := filepath.Join(t.TempDir(), "register.sqlite")
	must(t, w.x.Export(t.Context(), "", file))
	db, err := sql.Open("sqlite", file)
	must(t, err)
	defer db.Close()
	ask := func(query string) (answer string) {
		t.Helper()
		must(t, db.QueryRowContext(t.Context(), query).Scan(&answer))
		return answer
	}
	const tables = `SELECT group_concat(name) FROM sqlite_schema WHERE type IN ('table', 'view') AND name NOT LIKE 'search%'`
	for name := range strings.SplitSeq(ask(tables), ",") {
		columns := ask(`SELECT group_concat('"' || name || '"') FROM pragma_table_xinfo('` + name + `')`)
		w.want("far days in "+name, ask(fmt.Sprintf("SELECT count(*) FROM %s WHERE '9999-12-30' IN (%s)", name, columns)), "0")
	}
	const kept = "SELECT group_concat(days) || ' ' || (SELECT count(*) FROM deployment) FROM data_use JOIN retention USING (id)"
	w.want("today", ask(kept), "28 1")
	_, err = db.ExecContext(t.Context(), "UPDATE as_of SET day = ?", signed)
	must(t, err)
	w.want("the day of signing", ask(kept), "7 0")
}
