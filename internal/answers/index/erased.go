package index

import (
	"cmp"
	"context"
	"crypto/sha256"

	"github.com/cityproof/cityproof/internal/answers/paging"
	"github.com/cityproof/cityproof/internal/register/declaration"
)

// ErasedBodies returns the hashes that a city's erasure notices name, except those of bodies that the index holds because
// the notice is invalid. They include the bodies of entries that do not count.
func (v *View) ErasedBodies(ctx context.Context, city string) (map[[sha256.Size]byte]bool, error) {
	erased := map[[sha256.Size]byte]bool{}
	const held = " FROM record_revision WHERE subject > ?1 || '/' AND subject < ?1 || '0' AND body_state = 'HELD'"
	for _, id := range list[int64](ctx, v.conn, "SELECT id"+held+" AND kind = 'notice'", city) {
		v.Release()
		r := v.load(ctx, id)
		if e := (&declaration.Statement{Revision: r.Revision}).Erasure(r.Body); e != nil {
			erased[e.Body] = true
		}
	}
	for _, sum := range list[[]byte](ctx, v.conn, `SELECT body_sha256 FROM record_revision INDEXED BY record_erased
		WHERE erased_by IS NOT NULL AND city = ? AND length(body_sha256) = 32`, city) { // Log.Later has no row above.
		erased[[sha256.Size]byte(sum)] = true
	}
	for _, sum := range list[[]byte](ctx, v.conn, "SELECT body_sha256"+held+" AND length(body_sha256) = 32", city) {
		delete(erased, [sha256.Size]byte(sum))
	}
	return erased, v.err
}

// Erasures returns one page of the erased revisions, and the number of all. An empty city selects all cities.
func (v *View) Erasures(ctx context.Context, city string, c *paging.Cursor, offset, limit int) ([]*Record, int, error) {
	s := &selection{"record_revision INDEXED BY record_erased", "erased_by IS NOT NULL AND known_on <= ?1", []any{v.upto}}
	if city != "" {
		s.where += " AND city = " + s.arg(city)
	}
	total := v.count(ctx, s)
	query := "SELECT id" + s.String() + " ORDER BY (SELECT n.known_at FROM record_revision n WHERE n.id = record_revision.erased_by) DESC NULLS FIRST, id DESC"
	page, err := v.loadPart(ctx, query, s, c, offset, limit)
	return page, total, err
}

// ErasureNotice returns the notice that erased r, even if it is later than the view's day, or ErrNotFound.
func (v *View) ErasureNotice(ctx context.Context, r *Record) (*Record, error) {
	if r.ErasedBy.IsZero() {
		return nil, ErrNotFound
	}
	id := r.ID - signed(r.Index) + signed(r.ErasedAt)
	if r.ErasedLater {
		return v.laterNotice(ctx, id)
	}
	notice := v.load(ctx, id)
	return notice, v.err
}

// ErasedAbout returns the newest erased revision of another record whose notice of erasure names r or its data, or nil.
func (v *View) ErasedAbout(ctx context.Context, r *Record) (*Record, error) {
	all, err := v.loadAll(ctx, list[int64](ctx, v.conn, `SELECT e.id FROM record_revision e INDEXED BY record_erased
		CROSS JOIN link l ON l.id = e.erased_by AND l.field = 'about' AND +l.target IN `+itsOwn+`
		WHERE e.erased_by IS NOT NULL AND e.city = ?2 AND e.subject <> ?1 AND e.known_on <= ?3 ORDER BY e.id DESC LIMIT 1`, r.Key(), r.City, v.upto))
	return cmp.Or(all...), err
}
