package index

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"iter"
	"net/url"
	"path/filepath"
	"slices"

	"modernc.org/sqlite"
	sqlite3 "modernc.org/sqlite/lib"
)

// conn is one connection to SQLite with its prepared statements. Like a bufio.Writer it keeps its first error, after
// which its methods do nothing. It is not safe for concurrent use.
type conn struct {
	db       *sql.DB
	sql      *sql.Conn
	prepared map[string]*sql.Stmt
	err      error
	parsing  bool // see checkSyntax
}

// maxPrepared limits the statements that a connection keeps between transactions.
const maxPrepared = 96

// connect opens a file in one of SQLite's modes: ro, rw, rwc or memory.
func connect(ctx context.Context, file, mode string, pragmas ...string) (*conn, error) {
	return connectWith(ctx, &sqlite.Driver{}, file, mode, pragmas...)
}

// connector opens connections with the functions of one driver, which the rest of the process does not get.
type connector struct {
	driver *sqlite.Driver
	name   string
}

// Connect implements driver.Connector.
func (c connector) Connect(context.Context) (driver.Conn, error) { return c.driver.Open(c.name) }

// Driver implements driver.Connector.
func (c connector) Driver() driver.Driver { return c.driver }

func connectWith(ctx context.Context, d *sqlite.Driver, file, mode string, pragmas ...string) (*conn, error) {
	query := url.Values{"mode": {mode}, "_pragma": append(pragmas, "busy_timeout(5000)", "trusted_schema(0)")}
	db := sql.OpenDB(connector{d, "file:" + (&url.URL{Path: filepath.ToSlash(file)}).EscapedPath() + "?" + query.Encode()})
	c, err := db.Conn(ctx)
	if err != nil {
		return nil, errors.Join(err, db.Close())
	}
	return &conn{db: db, sql: c, prepared: map[string]*sql.Stmt{}}, nil
}

// close drops errors: everything that matters was committed before.
func (c *conn) close() {
	if c != nil {
		c.unprepare()
		_ = c.sql.Close()
		_ = c.db.Close()
	}
}

func (c *conn) unprepare() {
	for _, s := range c.prepared {
		_ = s.Close()
	}
	clear(c.prepared)
}

func (c *conn) fail(err error) {
	if c.err == nil {
		c.err = err
	}
}

func (c *conn) prepare(ctx context.Context, query string) *sql.Stmt {
	s := c.prepared[query]
	if s == nil && c.err == nil {
		if s, c.err = c.sql.PrepareContext(ctx, query); c.err == nil {
			c.prepared[query] = s
		}
	}
	return s
}

func (c *conn) exec(ctx context.Context, query string, args ...any) {
	if s := c.prepare(ctx, query); c.err == nil {
		_, c.err = s.ExecContext(ctx, args...)
	}
}

// scanner copies a row into dest. It leaves dest alone after an error.
type scanner func(dest ...any)

// rows yields the rows of a query. The loop must not run the same query again.
func (c *conn) rows(ctx context.Context, query string, args ...any) iter.Seq[scanner] {
	return func(yield func(scanner) bool) {
		s := c.prepare(ctx, query)
		if c.err != nil {
			return
		}
		rows, err := s.QueryContext(ctx, args...)
		if err != nil {
			c.fail(err)
			return
		}
		defer func() { _ = rows.Close() }()
		scan := func(dest ...any) { c.fail(rows.Scan(dest...)) }
		for c.err == nil && rows.Next() {
			if !yield(scan) {
				break
			}
		}
		c.fail(rows.Err())
	}
}

// list returns the only column of a query.
func list[T any](ctx context.Context, c *conn, query string, args ...any) (out []T) {
	for scan := range c.rows(ctx, query, args...) {
		var v sql.Null[T]
		scan(&v)
		out = append(out, v.V)
	}
	return out
}

// value returns the only value of a query, or the zero value for NULL and for no row.
func value[T any](ctx context.Context, c *conn, query string, args ...any) (v T) {
	if all := list[T](ctx, c, query, args...); len(all) > 0 {
		return all[0]
	}
	return v
}

// transact runs f between begin and COMMIT. It rolls back after an error or a panic, and clears the connection's error.
func (c *conn) transact(ctx context.Context, begin string, f func() error) (err error) {
	ctx = context.WithoutCancel(ctx)
	if c.exec(ctx, begin); c.err == nil {
		c.fail(contain(f))
	}
	c.exec(ctx, "COMMIT")
	if err, c.err = c.err, nil; err != nil {
		_, _ = c.sql.ExecContext(ctx, "ROLLBACK") // SQLite may have rolled back already.
	}
	if len(c.prepared) > maxPrepared {
		c.unprepare()
	}
	return err
}

// update begins an UPDATE for which SQLite opens no savepoint, unless it calls a function such as
// min. At a savepoint it would copy pages, and the search tables would write out their words. After
// an error, transact undoes all anyway.
const update = "UPDATE OR FAIL "

// null turns the zero value into NULL.
func null[T comparable](v T) any {
	var zero T
	if v == zero {
		return nil
	}
	return v
}

// errDamaged means that a stored value is not the one that was written.
var errDamaged = errors.New("the index is damaged")

func hasCode(err error, codes ...int) bool {
	var e *sqlite.Error
	return errors.As(err, &e) && slices.Contains(codes, e.Code()&0xff)
}

// IsDamage reports whether an error means that the file was damaged. The next Step, or the next
// Open after Close, begins a new one.
func IsDamage(err error) bool {
	return errors.Is(err, errDamaged) || hasCode(err, sqlite3.SQLITE_CORRUPT, sqlite3.SQLITE_NOTADB)
}
