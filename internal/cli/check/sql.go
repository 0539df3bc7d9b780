package check

import (
	"bytes"
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/cityproof/cityproof/internal/answers/index"
	"github.com/cityproof/cityproof/internal/cli/app"
	"github.com/cityproof/cityproof/internal/cli/term"
	"github.com/cityproof/cityproof/internal/drafting/spreadsheet"
)

func queryCommand(a *app.App) *cobra.Command {
	var (
		r       app.Register
		limit   int
		timeout time.Duration
		asJSON  bool
		asCSV   bool
	)
	cmd := &cobra.Command{
		Use:   "query SQL",
		Short: "Ask the register of all cities in SQL",
		Long: `Runs one SELECT in SQLite's dialect. It can't write or open other files.

These views answer for one day:
  deployment, data_use, assessment, commitment, service, notice, member, finding
                 the standing records; with _history, all their revisions
  record         every revision of every kind, withdrawals included
  change, watch  what changed, with its effect; who uses what
  facet, uses, assessed
These tables join them by id:
  party, site, flow, retention, tag, link, body, search (by rowid)
The table city has the heads. To list the columns of a view:
  SELECT name FROM pragma_table_info('deployment')` + app.AboutIndex,
		Example: `  cityproof query "SELECT city, answer FROM watch WHERE term LIKE 'face%'"
  cityproof query --as-of 2026-06-30 "SELECT city, name FROM deployment"`,
		Args: cobra.ExactArgs(1),
	}
	r.SkipIdle = true
	r.Flags(cmd)
	cmd.Flags().IntVar(&limit, "limit", 10_000, "show at most `n` rows; 0 for all")
	cmd.Flags().DurationVar(&timeout, "timeout", 10*time.Second, "stop the query after this `time`")
	cmd.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	cmd.Flags().BoolVar(&asCSV, "csv", false, "print CSV; a text that looks like a formula gets an apostrophe")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return r.Use(cmd.Context(), a, func(x *index.Index) error {
			ctx, cancel := context.WithTimeout(cmd.Context(), timeout)
			defer cancel()
			t, err := x.Query(ctx, r.AsOf, args[0], rowLimit(limit))
			switch {
			case errors.Is(err, context.DeadlineExceeded):
				return app.Unknown(fmt.Errorf("the query did not end within %v", timeout), "check its joins, or raise --timeout")
			case err != nil:
				return err
			case asJSON:
				return a.PrintResult(map[string]any{"columns": t.Columns, "rows": append([][]any{}, t.Rows...), "more": t.More})
			case asCSV:
				err = printCSV(a, t)
			default:
				printTable(a, t)
			}
			if t.More {
				a.Note("warning: only the first %s shown; raise --limit", term.Count(len(t.Rows), "row is", "rows are"))
			}
			return err
		})
	}
	return cmd
}

func printCSV(a *app.App, t *index.Table) error {
	for _, row := range t.Rows {
		for i, value := range row {
			if blob, ok := value.([]byte); ok {
				row[i] = hex.EncodeToString(blob)
			}
		}
	}
	var out bytes.Buffer
	if err := spreadsheet.WriteAll(spreadsheet.NewCSV(&out, t.Columns, spreadsheet.ForPrograms), t.Rows); err != nil {
		return err
	}
	return a.Exact(out.Bytes())
}

func printTable(a *app.App, t *index.Table) {
	rows := make([][]string, 1+len(t.Rows))
	for _, name := range t.Columns {
		rows[0] = append(rows[0], term.Line(name))
	}
	for i, row := range t.Rows {
		for j, value := range row {
			var cell string
			switch value := value.(type) {
			case nil:
			case []byte:
				cell = hex.EncodeToString(value)
			default:
				cell = term.Line(fmt.Sprint(value))
			}
			if j < len(row)-1 { // Every row is padded to the widest one.
				cell = term.Clip(cell, 100)
			}
			rows[i+1] = append(rows[i+1], cell)
		}
	}
	term.Columns(a.Out, rows)
}
