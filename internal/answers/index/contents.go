package index

import (
	"context"
	"slices"

	"github.com/cityproof/cityproof/internal/register/declaration"
)

// Contents says which lists of the register have rows, so that no page leads to an empty one.
type Contents struct {
	Kinds   []declaration.Kind // of the standing records; the caller must not modify it
	Places  bool               // some standing record has a site with a position
	Changes bool               // some revision differs from the one before it
}

// Has reports whether a record of a kind stands.
func (c Contents) Has(kind declaration.Kind) bool { return slices.Contains(c.Kinds, kind) }

// HasNews reports whether a member has said anything but who it is.
func (c Contents) HasNews() bool {
	return c.Changes || slices.ContainsFunc(c.Kinds, func(k declaration.Kind) bool { return k != declaration.Member })
}

// Contents costs a page nothing until the next write.
func (v *View) Contents(ctx context.Context) (Contents, error) {
	ctx = context.WithoutCancel(ctx) // Each query ends at its first row.
	c := remember(v, "contents", func() (c Contents, size int) {
		for _, kind := range declaration.Kinds() {
			if value[bool](ctx, v.conn, "SELECT 1 FROM answer WHERE kind = ?1 AND known_on <= ?2 AND known_until > ?2 LIMIT 1", kind, v.upto) {
				c.Kinds = append(c.Kinds, kind)
			}
		}
		c.Places = value[bool](ctx, v.conn, `SELECT 1 FROM site_list l CROSS JOIN site_use u USING (list) CROSS JOIN record_revision r ON r.id = u.id
			WHERE l.located > 0 AND r.known_on <= ?1 AND r.known_until > ?1 AND r.operation <> 'WITHDRAW' LIMIT 1`, v.upto)
		c.Changes = value[bool](ctx, v.conn, `SELECT 1 FROM difference d CROSS JOIN record_revision r USING (id)
			WHERE d.shown IS NOT NULL AND r.known_on <= ?1 LIMIT 1`, v.upto)
		return c, 64 * len(c.Kinds)
	})
	return c, v.err
}

// HasCompanies reports whether a standing record names an organisation that is no member, in another
// role than that of the accountable one.
func (v *View) HasCompanies(ctx context.Context) (bool, error) {
	has := remember(v, "has companies", func() (bool, int) {
		return value[bool](ctx, v.conn, `SELECT 1 FROM party p CROSS JOIN answer a INDEXED BY answer_id ON a.id = p.id
			WHERE p.role IS NOT 'ACCOUNTABLE' AND +p.organisation <> '' AND +p.organisation NOT IN (SELECT city FROM city)
			AND a.known_on <= ?1 AND a.known_until > ?1 LIMIT 1`, v.upto), 0
	})
	return has, v.err
}

// ContentsOfCity is like Contents for the records of one member.
func (v *View) ContentsOfCity(ctx context.Context, city string) (c Contents, err error) {
	own := Query{Filter: map[string][]string{"city": {city}}}
	counts, err := v.Facets(ctx, own, "kind")
	if err != nil {
		return c, err
	}
	for _, kind := range counts["kind"] {
		c.Kinds = append(c.Kinds, declaration.Kind(kind.Value))
	}
	located, err := v.SitesByCity(ctx, own)
	if err != nil {
		return c, err
	}
	c.Places = len(located) > 0
	changed := &selection{"difference d CROSS JOIN record_revision r USING (id)", "d.shown IS NOT NULL AND r.known_on <= ?1", []any{v.upto}}
	changed.inCity("d.id", city)
	c.Changes = value[bool](ctx, v.conn, "SELECT 1"+changed.String()+" LIMIT 1", changed.args...)
	return c, v.err
}
