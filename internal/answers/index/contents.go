package index

import "context"

// Contents says which lists of the register have rows, so that no page leads to an empty one.
type Contents struct {
	Kinds   []Count // the standing records by kind; the caller must not modify it
	Places  bool    // some standing record has a site with a position
	Changes bool    // some revision differs from the one before it
}

// Contents costs a page nothing until the next write.
func (v *View) Contents(ctx context.Context) (Contents, error) {
	c := remember(v, "contents", func() (c Contents, size int) {
		counts, err := v.Facets(ctx, Query{}, "kind")
		v.fail(err)
		c.Kinds = counts["kind"]
		c.Places = value[bool](ctx, v.conn, `SELECT 1 FROM site_list l CROSS JOIN site_use u USING (list) CROSS JOIN record_revision r ON r.id = u.id
			WHERE l.located > 0 AND r.known_on <= ?1 AND r.known_until > ?1 AND r.operation <> 'WITHDRAW' LIMIT 1`, v.upto)
		c.Changes = value[bool](ctx, v.conn, `SELECT 1 FROM difference d CROSS JOIN record_revision r USING (id)
			WHERE d.shown IS NOT NULL AND r.known_on <= ?1 LIMIT 1`, v.upto)
		return c, 64 * len(c.Kinds)
	})
	return c, v.err
}
