package trillianstore

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"strings"
)

// maxConnections bounds a node's connections to the database. All of them stay open, because a new one costs more than a write.
const maxConnections = 8

// dialect holds what differs between PostgreSQL and MariaDB. All other SQL of this package runs on both.
// Statements number their arguments: $1, $2.
type dialect struct {
	schema []string
	tables []string // all that hold rows of a tree, except cityproof_log

	create       string // adds a log's row: epoch, origin, tree, root, writer
	fence        string // finds one row if the epoch is the tree's, and lets no takeover pass before the transaction ends
	putLast      string // stores a tree's last entries
	last         string // returns them
	putState     string // tree, name, value
	replaceFile  string // ends an INSERT. An attachment that comes back after its erasure belongs to its new entry.
	isReplicated string

	// bind rewrites a statement for the driver.
	bind func(query string, args []any) (string, []any)
	// list and scanList convert the last entries.
	list     func([][]byte) any
	scanList func(*[][]byte) sql.Scanner
	// commit returns nil only if the transaction survives the loss of this server.
	commit func(context.Context, *sql.Conn) error
	// lacksTable recognizes the error of a database without our schema.
	lacksTable func(error) bool
}

// session runs statements, alone or within a transaction.
type session struct {
	*dialect
	on interface {
		ExecContext(context.Context, string, ...any) (sql.Result, error)
		QueryContext(context.Context, string, ...any) (*sql.Rows, error)
		QueryRowContext(context.Context, string, ...any) *sql.Row
	}
}

// exec returns the number of rows that the statement found, whether it changed them or not.
func (s session) exec(ctx context.Context, query string, args ...any) (int64, error) {
	query, args = s.bind(query, args)
	result, err := s.on.ExecContext(ctx, query, args...)
	if err != nil {
		return 0, err
	}
	return result.RowsAffected()
}

func (s session) row(ctx context.Context, query string, args ...any) *sql.Row {
	query, args = s.bind(query, args)
	return s.on.QueryRowContext(ctx, query, args...)
}

// each scans one row after another into dest, as long as more returns true.
func (s session) each(ctx context.Context, query string, args, dest []any, more func() bool) error {
	query, args = s.bind(query, args)
	rows, err := s.on.QueryContext(ctx, query, args...)
	if err != nil {
		return err
	}
	defer func() { _ = rows.Close() }() // rows.Err has the error.
	for rows.Next() {
		if err := rows.Scan(dest...); err != nil || !more() {
			return err
		}
	}
	return rows.Err()
}

// database is a pool of connections.
type database struct {
	session
	pool *sql.DB
}

func openDatabase(address string) (*database, error) {
	d, connect := &postgres, connectPostgres
	if strings.HasPrefix(address, "mariadb://") {
		d, connect = &mariadb, connectMariaDB
	}
	connector, err := connect(address)
	if err != nil {
		return nil, err
	}
	pool := sql.OpenDB(connector)
	pool.SetMaxOpenConns(maxConnections)
	pool.SetMaxIdleConns(maxConnections)
	return &database{session{d, pool}, pool}, nil
}

// write runs one transaction. It does without sql.Tx, whose Commit takes no context and can wait for ever.
//
// Even a single statement gets a transaction. It then commits only after it holds its locks, so one that was given up can't
// land after a later one.
func (d *database) write(ctx context.Context, f func(session) error) (err error) {
	// A transfer of files may take minutes, but a connection that has fallen silent must not get that long.
	beginning, cancel := context.WithTimeout(ctx, LeaseTime)
	defer cancel()
	isBegun := false
	defer func() {
		if err != nil && !isBegun && errors.Is(beginning.Err(), context.DeadlineExceeded) {
			d.hangUp()
		}
	}()

	conn, err := d.pool.Conn(beginning)
	if err != nil {
		return err
	}
	defer func() {
		if err != nil {
			_ = conn.Raw(func(any) error { return driver.ErrBadConn }) // This ends the connection, and the server rolls back.
		}
		_ = conn.Close() // It fails only if the connection has ended.
	}()
	if _, err := conn.ExecContext(beginning, "BEGIN"); err != nil {
		return err
	}

	isBegun = true
	if err := f(session{d.dialect, conn}); err != nil {
		return err
	}
	return d.commit(ctx, conn)
}

// hangUp closes the idle connections. If one has fallen silent, each of them may cost a time-out.
func (d *database) hangUp() {
	d.pool.SetMaxIdleConns(0)
	d.pool.SetMaxIdleConns(maxConnections)
}
