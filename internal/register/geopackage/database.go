package geopackage

import (
	"context"
	"database/sql"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"modernc.org/sqlite"

	"github.com/cityproof/cityproof/internal/register/canonical"
	"github.com/cityproof/cityproof/internal/register/table"
)

// A database is a SQLite file in memory.
type database struct {
	pool *sql.DB
	conn *sql.Conn
}

func openDatabase(ctx context.Context, data []byte) (*database, error) {
	const header, walMode = 100, 2 // sqlite.org/fileformat2.html
	if len(data) < header {
		return nil, errDamaged
	}
	pageSize := int(binary.BigEndian.Uint16(data[16:]))
	if pageSize == 1 {
		pageSize = 1 << 16
	}
	if pageSize == 0 || len(data)%pageSize != 0 { // SQLite would fill a cut page with zeros.
		return nil, errDamaged
	}
	if data[18] == walMode || data[19] == walMode { // SQLite has no write-ahead log in memory.
		data = slices.Clone(data)
		copy(data[18:], "\x01\x01")
	}

	connector, err := sqlite.NewConnector(":memory:?_defensive=1&_pragma=trusted_schema(0)")
	if err != nil {
		return nil, err
	}
	db := &database{pool: sql.OpenDB(connector)}
	if db.conn, err = db.pool.Conn(ctx); err != nil {
		return nil, errors.Join(err, db.pool.Close())
	}
	if err := db.load(ctx, data); err != nil {
		db.close()
		return nil, damaged(err)
	}
	return db, nil
}

func (db *database) load(ctx context.Context, data []byte) error {
	err := db.conn.Raw(func(conn any) error {
		loader, ok := conn.(interface{ Deserialize([]byte) error })
		if !ok {
			panic("the driver of SQLite can't load a database from memory")
		}
		return loader.Deserialize(data)
	})
	if err != nil {
		return err
	}
	_, err = db.conn.ExecContext(ctx, "PRAGMA query_only=1; PRAGMA cell_size_check=1; PRAGMA ignore_check_constraints=1")
	return err
}

// close drops errors, because nothing was written.
func (db *database) close() {
	_ = db.conn.Close()
	_ = db.pool.Close()
}

// each visits the rows of a query. The visitor must not keep its argument.
func (db *database) each(ctx context.Context, query string, visit func(row []any) error, args ...any) error {
	rows, err := db.conn.QueryContext(ctx, query, args...)
	if err != nil {
		return damaged(err)
	}
	defer rows.Close() //nolint:errcheck // It only reads, and rows.Err has any fault.
	columns, err := rows.Columns()
	if err != nil {
		return damaged(err)
	}

	row, targets := make([]any, len(columns)), make([]any, len(columns))
	for i := range row {
		targets[i] = &row[i]
	}
	for rows.Next() {
		if err := rows.Scan(targets...); err != nil {
			return damaged(err)
		}
		if err := visit(row); err != nil {
			return err
		}
	}
	return damaged(rows.Err())
}

// texts returns the rows of a query about the file's own description.
func (db *database) texts(ctx context.Context, query string, args ...any) ([][]string, error) {
	var all [][]string
	size := 0
	err := db.each(ctx, query, func(row []any) error {
		texts := make([]string, len(row))
		for i, value := range row {
			var err error
			if texts[i], err = textOf(value); err != nil {
				return err
			}
			size += len(texts[i])
		}
		if all = append(all, texts); len(all) > table.MaxRows || size > table.MaxBytes {
			return errDamaged
		}
		return nil
	}, args...)
	return all, err
}

// fields returns the stored columns of a table, after SQLite has checked its pages. A view or a virtual
// table has none, because reading one would run what the file says.
func (db *database) fields(ctx context.Context, name string) ([]table.Field, error) {
	found, err := db.texts(ctx, "SELECT 1 FROM sqlite_schema WHERE type = 'table' AND rootpage > 0 AND name = ? COLLATE NOCASE", name)
	if err != nil || found == nil {
		return nil, err
	}
	faults, err := db.texts(ctx, "PRAGMA quick_check("+quote(name)+")")
	if err != nil {
		return nil, err
	}
	if len(faults) != 1 || faults[0][0] != "ok" {
		return nil, errDamaged
	}

	const nameAt, typeAt, hiddenAt, computed = 1, 2, 6, "2"
	columns, err := db.texts(ctx, "PRAGMA table_xinfo("+quote(name)+")")
	var fields []table.Field
	for _, c := range columns {
		if c[hiddenAt] != computed {
			fields = append(fields, table.Field{Name: c[nameAt], Type: strings.ToUpper(c[typeAt])})
		}
	}
	return fields, err
}

// columns returns some columns of a table that may be missing. A column that it lacks is empty.
func (db *database) columns(ctx context.Context, name string, columns ...string) ([][]string, error) {
	fields, err := db.fields(ctx, name)
	if err != nil || fields == nil {
		return nil, err
	}
	return db.texts(ctx, selectAll(name, fields, columns))
}

// selectAll returns the query for some columns of all rows, in the order of their keys. A plus hides
// a column's type from the driver, which would parse dates.
func selectAll(name string, fields []table.Field, columns []string) string {
	terms := make([]string, len(columns))
	for i, column := range columns {
		terms[i] = "NULL"
		if indexOf(fields, column) >= 0 {
			terms[i] = "+" + quote(column)
		}
	}
	return "SELECT " + strings.Join(terms, ", ") + " FROM " + quote(name) + " NOT INDEXED"
}

func indexOf(fields []table.Field, name string) int {
	return slices.IndexFunc(fields, func(f table.Field) bool { return strings.EqualFold(f.Name, name) })
}

func quote(name string) string { return `"` + strings.ReplaceAll(name, `"`, `""`) + `"` }

// textOf returns a value as a cell. A blob, such as a photograph, is empty.
func textOf(value any) (string, error) {
	switch v := value.(type) {
	case int64:
		return strconv.FormatInt(v, 10), nil
	case float64:
		return decimal(v), nil
	case string:
		if !utf8.ValidString(v) {
			return "", fmt.Errorf("the GeoPackage's text %q is not Unicode; export the layer again as UTF-8", clip(v))
		}
		return v, nil
	}
	return "", nil
}

// decimal writes a number with the fewest digits that give it back.
func decimal(n float64) string { return strconv.FormatFloat(n, 'f', -1, 64) }

func clip(text string) string { return canonical.Clip(strings.ToValidUTF8(text, "\ufffd"), 100) }
