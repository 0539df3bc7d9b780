package index

import (
	"context"
	"fmt"
	"math"
	"strings"

	"modernc.org/sqlite"
	sqlite3 "modernc.org/sqlite/lib"
)

// functions are those that a reader's SQL may call. None reads or writes a file.
const functions = ` abs avg bm25 ceil ceiling char coalesce concat concat_ws cos count cume_dist current_date date datetime dense_rank exp first_value
 floor format glob group_concat hex if ifnull iif instr json json_array json_array_length json_extract json_group_array json_group_object json_object
 json_quote json_type json_valid julianday lag last_value lead length like ln log lower ltrim match max min nth_value ntile nullif percent_rank pi
 pow printf quote radians rank replace round row_number rtrim sign sin sqrt strftime string_agg substr substring sum time total trim typeof unicode
 unixepoch upper -> ->> `

// authorize lets a statement only read. A read-only connection alone would still run ATTACH and VACUUM INTO, which create files.
func authorize(functions string, action sqlite.AuthorizerActionCode, first, second string) sqlite.AuthorizerReturnCode {
	switch {
	case action == sqlite.AuthSelect, action == sqlite.AuthRead, action == sqlite.AuthRecursive,
		action == sqlite.AuthPragma && (first == "table_info" || first == "data_version"), // FTS5 needs the second
		action == sqlite.AuthFunction && hasWord(functions, strings.ToLower(second)):
		return sqlite.AuthorizerOK
	}
	return sqlite.AuthorizerDeny
}

func hasWord(list, word string) bool {
	for w := range strings.FieldsSeq(list) {
		if w == word {
			return true
		}
	}
	return false
}

// Table is the result of a reader's SQL. A value is nil, an int64, a float64, a string or a []byte.
type Table struct {
	Columns []string
	Rows    [][]any
	// More says that rows were left out.
	More bool
}

// maxTable limits the estimated bytes of a Table.
const maxTable = 256 << 20

// Query runs a SELECT on the tables and on the views as of a day, and returns at most limit rows. It stops when ctx ends. A
// statement that is wrong or does more than read gives ErrBadQuery.
func (x *Index) Query(ctx context.Context, day, query string, limit int) (t *Table, err error) {
	if day, err = x.checkDay(day); err != nil {
		return nil, err
	}
	err = x.use(func() error {
		c, err := connect(ctx, x.path(), "ro")
		if err != nil {
			return err
		}
		defer c.close()
		x.addOrganisations(ctx, c, true)
		c.exec(ctx, temporaryViews(day, x.today())+"PRAGMA query_only = 1")
		c.confine(func(action sqlite.AuthorizerActionCode, first, second, _, _ string) sqlite.AuthorizerReturnCode {
			return authorize(functions, action, first, second)
		})
		if c.err != nil {
			return c.err
		}
		t, err = c.table(ctx, query, limit)
		return queryError(ctx, err)
	})
	return t, err
}

// temporaryViews is createViews for one connection.
func temporaryViews(day, today string) string {
	return strings.ReplaceAll(createViews(day, today), "CREATE ", "CREATE TEMP ")
}

// queryError turns the error of somebody else's SQL into ErrBadQuery, unless the index or the context is the cause.
func queryError(ctx context.Context, err error) error {
	switch {
	case err == nil || IsDamage(err):
		return err
	case ctx.Err() != nil:
		return ctx.Err()
	case hasCode(err, sqlite3.SQLITE_AUTH, sqlite3.SQLITE_READONLY):
		return fmt.Errorf("%w: only SELECT is allowed", ErrBadQuery)
	}
	return fmt.Errorf("%w: %s", ErrBadQuery, strings.TrimSuffix(strings.TrimPrefix(err.Error(), "SQL logic error: "), " (1)"))
}

func (c *conn) confine(authorize sqlite.AuthorizerFn) {
	for id, limit := range map[int]int{
		sqlite3.SQLITE_LIMIT_ATTACHED: 0, sqlite3.SQLITE_LIMIT_LENGTH: 1 << 20, sqlite3.SQLITE_LIMIT_SQL_LENGTH: 20_000,
		sqlite3.SQLITE_LIMIT_EXPR_DEPTH: 100, sqlite3.SQLITE_LIMIT_COMPOUND_SELECT: 20, sqlite3.SQLITE_LIMIT_VDBE_OP: 50_000,
		sqlite3.SQLITE_LIMIT_LIKE_PATTERN_LENGTH: 100, sqlite3.SQLITE_LIMIT_COLUMN: 200,
	} {
		_, err := sqlite.Limit(c.sql, id, limit)
		c.fail(err)
	}
	ask := func(action sqlite.AuthorizerActionCode, first, second, database, trigger string) sqlite.AuthorizerReturnCode {
		if c.parsing && action == sqlite.AuthSelect {
			return sqlite.AuthorizerIgnore
		}
		return authorize(action, first, second, database, trigger)
	}
	c.fail(c.sql.Raw(func(driver any) error { return driver.(sqlite.AuthorizerRegisterer).RegisterAuthorizer(ask) }))
}

// checkSyntax fails unless a query is a whole statement. A confined connection stops before it
// plans a SELECT, which is nearly all the work that a rule costs on a small log.
func (c *conn) checkSyntax(ctx context.Context, query string) {
	if c.err != nil {
		return
	}
	c.parsing = true
	s, err := c.sql.PrepareContext(ctx, query)
	c.parsing = false
	if err == nil {
		err = s.Close() // It would return no rows, so it is not kept.
	}
	c.fail(err)
}

func (c *conn) table(ctx context.Context, query string, limit int) (*Table, error) {
	// The driver heeds ctx only until the first row, so all rows must be computed before it. The query must be valid alone,
	// or it could close the brackets around it.
	wrapped := fmt.Sprintf("WITH all_rows AS MATERIALIZED (SELECT * FROM (%s\n) LIMIT %d) SELECT * FROM all_rows",
		strings.TrimRight(query, "; \t\r\n"), min(limit, math.MaxInt-1)+1)
	if c.prepared[wrapped] == nil {
		c.checkSyntax(ctx, query)
	}
	s := c.prepare(ctx, wrapped)
	if c.err != nil {
		return nil, c.err
	}
	rows, err := s.QueryContext(ctx)
	if err != nil {
		return nil, err
	}
	defer func() { _ = rows.Close() }()
	t := &Table{}
	if t.Columns, err = rows.Columns(); err != nil {
		return nil, err
	}
	for size := 0; rows.Next(); {
		if t.More = len(t.Rows) >= limit || size > maxTable; t.More {
			break
		}
		row, dest := make([]any, len(t.Columns)), make([]any, len(t.Columns))
		for i := range row {
			dest[i] = &row[i]
		}
		if err := rows.Scan(dest...); err != nil {
			return nil, err
		}
		for _, v := range row {
			text, _ := v.(string)
			blob, _ := v.([]byte)
			size += len(text) + len(blob) + 32
		}
		t.Rows = append(t.Rows, row)
	}
	return t, rows.Err()
}
