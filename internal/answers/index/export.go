package index

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	declarationv1 "github.com/cityproof/cityproof/api/cityproof/declaration/v1"
	"github.com/cityproof/cityproof/internal/register/spelling"
)

// Export writes a copy of the index that SQLite 3.40 can read, with its views set to a day. file must not exist or be empty.
func (x *Index) Export(ctx context.Context, day, file string) error {
	day, err := x.checkDay(day)
	if err != nil {
		return err
	}
	if file, err = filepath.Abs(file); err != nil { // SQLite would take a name like file:x for a URI.
		return err
	}
	return x.use(func() error {
		from, err := connect(ctx, x.path(), "ro")
		if err != nil {
			return err
		}
		from.exec(ctx, "VACUUM INTO ?", file)
		if from.close(); from.err != nil {
			return from.err
		}
		c, err := connect(ctx, file, "rw", "journal_mode(OFF)", "synchronous(0)")
		if err != nil {
			return err
		}
		defer c.close()
		body := func(id int64) *declarationv1.Body { return c.parse(c.rawBody(ctx, id)) }
		downgraded := []bool{
			c.downgrade(ctx, bodyText, func(id int64) string { return spelling.Tokens(wordsOfBody(body(id))) }),
			c.downgrade(ctx, nameText, func(id int64) string { return nameTokens(body(id)) }),
			c.downgrade(ctx, siteText, func(id int64) string { return c.listText(ctx, id).tokens }),
		}
		if slices.Contains(downgraded, true) {
			c.exec(ctx, "VACUUM")
		}
		x.addOrganisations(ctx, c, false)
		today := x.today()
		c.exec(ctx, "BEGIN; DELETE FROM purge")
		last := c.datePending(ctx, today)
		c.exec(ctx, strings.ReplaceAll(createViews(day, today), "'"+pending+"'", "'"+last+"'")+"COMMIT")
		return c.err
	})
}

// datePending gives today to what no anchor dates yet, because readers of a file would take pending
// for a day. Such an entry then still counts today and on no past day, which the day of its signing
// would change. It returns the last day of logging in the file, which an anchor can put after today.
func (c *conn) datePending(ctx context.Context, today string) (last string) {
	const columns = `SELECT t.name || ' ' || c.name FROM sqlite_schema t, pragma_table_info(t.name) c
		WHERE t.type = 'table' AND t.name NOT LIKE '%fields' AND c.name IN ('logged_on', 'gone_on', 'known_on', 'known_until')`
	last = today
	for _, both := range list[string](ctx, c, columns) {
		table, column, _ := strings.Cut(both, " ")
		c.exec(ctx, fmt.Sprintf("UPDATE OR REPLACE %s SET %s = ? WHERE %[2]s = ?", table, column), today, pending)
		last = max(last, value[string](ctx, c, fmt.Sprintf("SELECT ifnull(max(%s), '') FROM %s WHERE %[1]s < ?", column, table), pending))
	}
	return last
}

// downgrade fills a table anew if it needs that, and reports whether it did. After its first secure
// deletion, a table has a format that only SQLite 3.42 and later can read.
func (c *conn) downgrade(ctx context.Context, t textTable, tokens func(id int64) string) bool {
	if !c.hasDeleted(ctx, t) {
		return false
	}
	ids := list[int64](ctx, c, "SELECT id FROM "+string(t)+"_docsize")
	c.exec(ctx, "BEGIN; DROP TABLE "+string(t)+";"+t.create())
	for _, id := range ids {
		c.exec(ctx, t.insert(), id, tokens(id))
	}
	c.exec(ctx, "COMMIT")
	return true
}
