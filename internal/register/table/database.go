package table

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/cityproof/cityproof/internal/register/lazy"
)

const sqliteMagic = "SQLite format 3\x00"

// A database scans the tables of a SQLite file (sqlite.org/fileformat2.html). SQLite itself would
// make the package impure, and would run the views and expressions of a stranger's file. The first
// fault stays in err.
type database struct {
	data             []byte
	pageSize, usable int
	utf16            *charset // nil for UTF-8
	err              error

	// No page or byte belongs to two rows, which bounds the work of a scan.
	seen map[int]bool
	room int
}

// A dbTable is the root page of a table and its stored columns.
type dbTable struct {
	root    int
	columns []dbColumn
}

type dbColumn struct {
	name, kind string
	isKey      bool
	preset     string // of the rows that are older than the column
}

// A dbValue is a blob, or any other value as text.
type dbValue struct {
	text string
	blob []byte
}

func openDatabase(data []byte) *database {
	c := cursor{rest: data, bigEndian: true}
	db := &database{data: data, pageSize: c.skip(16).number(2)}
	if db.pageSize == 1 {
		db.pageSize = 1 << 16
	}
	db.usable = db.pageSize - c.skip(2).number(1)
	db.utf16 = map[int]*charset{2: utf16LE, 3: utf16BE}[c.skip(35).number(4)]
	db.check(!c.broken && db.usable >= 480 && len(data)%db.pageSize == 0)
	return db
}

// check reports whether the file is still sound.
func (db *database) check(ok bool) bool {
	if !ok && db.err == nil {
		db.err = damagedLayer("GeoPackage")
	}
	return db.err == nil
}

func (db *database) page(n int) cursor {
	if db.err != nil || !db.check(n >= 1 && n <= len(db.data)/db.pageSize && !db.seen[n]) {
		return cursor{broken: true}
	}
	db.seen[n] = true
	return cursor{rest: db.data[(n-1)*db.pageSize:][:db.usable], bigEndian: true}
}

// rows yields the rows of a table, in the order of their keys. Scans must not be nested.
func (db *database) rows(t dbTable) iter.Seq[[]dbValue] {
	return func(yield func([]dbValue) bool) {
		db.seen, db.room = map[int]bool{}, len(db.data)
		count, row := 0, make([]dbValue, len(t.columns))
		db.walk(t.root, 0, func(cell *cursor) bool {
			if count++; count > MaxRows {
				db.err = errRows
			}
			return db.record(cell, t.columns, row) && yield(row)
		})
	}
}

// walk visits the cells in the leaves of a b-tree, and reports whether to go on.
func (db *database) walk(n, depth int, visit func(*cursor) bool) bool {
	const interior, leaf, fileHeader = 5, 13, 100
	page := db.page(n)
	c := page
	if n == 1 {
		c.skip(fileHeader)
	}
	kind, cells, last := c.number(1), c.skip(2).number(2), 0
	if c.skip(3); kind == interior {
		last = c.number(4)
	}
	ok := db.check((kind == interior || kind == leaf) && depth < maxDepth && 2*cells <= len(c.rest))
	for i := 0; i < cells && ok; i++ {
		cell := page
		if cell.skip(c.number(2)); kind == leaf {
			ok = visit(&cell)
		} else {
			ok = db.walk(cell.number(4), depth+1, visit)
		}
	}
	return ok && (kind == leaf || db.walk(last, depth+1, visit))
}

func (c *cursor) varint() int {
	n := 0
	for range 8 {
		b := c.number(1)
		if n = n<<7 | b&0x7f; b < 0x80 {
			return n
		}
	}
	return n<<8 | c.number(1)
}

// payload joins the part of a row in its cell with the rest, which lies in a chain of pages.
func (db *database) payload(cell *cursor, size int) []byte {
	most, least := db.usable-35, (db.usable-12)*32/255-23
	if db.room -= size; !db.check(size >= 0 && db.room >= 0) || size <= most {
		return cell.take(size)
	}
	local := least + (size-least)%(db.usable-4)
	if local > most {
		local = least
	}
	out := append(make([]byte, 0, size), cell.take(local)...)
	for next := cell.number(4); len(out) < size && db.err == nil; {
		page := db.page(next)
		next = page.number(4)
		out = append(out, page.take(min(size-len(out), len(page.rest)))...)
	}
	return out
}

func (db *database) record(cell *cursor, columns []dbColumn, row []dbValue) bool {
	size, key := cell.varint(), cell.varint()
	body := cursor{rest: db.payload(cell, size), bigEndian: true}
	start := body
	types := cursor{rest: body.take(start.varint())}
	types.varint()
	for i, c := range columns {
		if len(types.rest) == 0 {
			row[i] = dbValue{text: c.preset}
		} else if row[i] = db.value(&body, types.varint()); c.isKey && c.kind == "INTEGER" && row[i].text == "" {
			row[i].text = strconv.Itoa(key)
		}
	}
	return db.check(!body.broken && !types.broken && len(types.rest)+len(body.rest) == 0)
}

func (db *database) value(c *cursor, serialType int) (v dbValue) {
	switch {
	case serialType <= 0:
	case serialType <= 6:
		size := max(serialType, 2*serialType-4)                                       // 1, 2, 3, 4, 6 or 8 bytes
		v.text = strconv.FormatInt(int64(c.bits(size))<<(64-8*size)>>(64-8*size), 10) //nolint:gosec // two's complement
	case serialType == 7:
		v.text = decimal(c.float())
	case serialType <= 9:
		v.text = strconv.Itoa(serialType - 8)
	case serialType%2 == 0:
		v.blob = c.take((serialType - 12) / 2)
	default:
		text, bad := c.take((serialType-13)/2), -1
		if db.utf16 != nil {
			text, bad = db.utf16.decode(text)
		}
		if v.text = string(text); bad >= 0 || !utf8.Valid(text) {
			db.err = cmp.Or(db.err, fmt.Errorf("the GeoPackage's text %q is not Unicode; export the layer again as UTF-8", clip(v.text)))
		}
	}
	return v
}

// table finds a table. Its root is 0 if there is none that stores its rows by their numbers.
func (db *database) table(name string) (t dbTable) {
	const longestSQL = 1 << 20
	for row := range db.rows(dbTable{1, make([]dbColumn, 5)}) { // type, name, table, root, SQL
		sql := row[4].text
		if row[0].text == "table" && strings.EqualFold(row[1].text, name) && db.check(len(sql) <= longestSQL) &&
			!strings.Contains(strings.ToUpper(sql[strings.LastIndexByte(sql, ')')+1:]), "ROWID") {
			t.root, _ = strconv.Atoi(row[3].text) // A virtual table has none.
			if t.columns = parseColumns(sql); len(t.columns) > MaxColumns {
				db.err = errColumns
			}
			break
		}
	}
	return t
}

func (t dbTable) column(name string) int {
	return slices.IndexFunc(t.columns, func(c dbColumn) bool { return strings.EqualFold(c.name, name) })
}

// texts returns some columns of a table that may be missing.
func (db *database) texts(name string, columns ...string) (out [][]string) {
	const widest = 64 // The tables that describe layers have about ten columns.
	t := db.table(name)
	if t.root == 0 || !db.check(len(t.columns) <= widest) {
		return nil
	}
	for row := range db.rows(t) {
		texts := make([]string, len(columns))
		for i, column := range columns {
			if col := t.column(column); col >= 0 {
				texts[i] = row[col].text
			}
		}
		out = append(out, texts)
	}
	return out
}

// sqlToken matches a comment, a quoted name, a word or a sign. What is left open runs to the end.
var sqlToken = lazy.Regexp(`--.*|(?s:/\*.*?(?:\*/|$))|(?:"[^"]*"?)+|(?:'[^']*'?)+|(?:\x60[^\x60]*\x60?)+|\[[^\]]*\]?|-?[\w$.[:^ascii:]]+|\S`)

func unquote(token string) string {
	if last := len(token) - 1; last > 0 && strings.Contains("\"'`[", token[:1]) {
		return strings.ReplaceAll(token[1:last], token[last:]+token[last:], token[last:])
	}
	return token
}

// parseColumns returns the stored columns of a CREATE TABLE statement.
func parseColumns(sql string) []dbColumn {
	var t dbTable
	var outer, inner []string // the tokens of one definition, and those in its brackets
	depth := 0
	for _, token := range sqlToken.FindAllString(sql, -1) {
		switch {
		case strings.HasPrefix(token, "--") || strings.HasPrefix(token, "/*") || len(t.columns) > MaxColumns:
		case token == "(":
			depth++
		case depth == 1 && (token == "," || token == ")") && outer != nil:
			t.define(outer, inner)
			outer, inner = nil, nil
		case token == ")":
			depth--
		case depth == 1:
			outer = append(outer, token)
		case depth > 1:
			inner = append(inner, token)
		}
	}
	return t.columns
}

func (t *dbTable) define(outer, inner []string) {
	at := func(word string) int {
		return slices.IndexFunc(outer, func(token string) bool { return strings.EqualFold(token, word) })
	}
	switch {
	case lists("CONSTRAINT PRIMARY UNIQUE CHECK FOREIGN", strings.ToUpper(outer[0])):
		if at("PRIMARY") >= 0 && inner != nil && t.column(unquote(inner[0])) >= 0 {
			t.columns[t.column(unquote(inner[0]))].isKey = !slices.Contains(inner, ",")
		}
	case at("AS") < 0 || at("STORED") > 0: // Other generated columns are not in the file.
		outer = append(outer, "")
		c := dbColumn{name: unquote(outer[0]), kind: strings.ToUpper(outer[1]), isKey: at("PRIMARY") > 0}
		if i := at("DEFAULT"); i > 0 && !lists("NULL NOT CHECK", strings.ToUpper(outer[i+1])) {
			c.preset = unquote(outer[i+1])
		}
		t.columns = append(t.columns, c)
	}
}
