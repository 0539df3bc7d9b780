package index

import (
	"context"
	"path/filepath"
	"slices"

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
		c.exec(ctx, "BEGIN; DELETE FROM purge;"+createViews(day, x.today())+"COMMIT")
		return c.err
	})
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
