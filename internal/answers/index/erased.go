package index

import (
	"context"
	"crypto/sha256"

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
	for _, sum := range list[[]byte](ctx, v.conn, "SELECT body_sha256"+held+" AND length(body_sha256) = 32", city) {
		delete(erased, [sha256.Size]byte(sum))
	}
	return erased, v.err
}
