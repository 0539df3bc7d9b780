package index

import (
	"context"
	"encoding/json"
)

// ChangesOf returns what one revision changed, in the order of changes.Explain. It leaves Affects
// empty, and its cost does not depend on the size of the register.
func (v *View) ChangesOf(ctx context.Context, r *Record) ([]Change, error) {
	stored := list[[]byte](ctx, v.conn, "SELECT json FROM main.difference WHERE id = ? AND shown NOT NULL ORDER BY n", r.ID)
	if len(stored) == 0 {
		return nil, v.err
	}
	out, redated := make([]Change, len(stored)), v.redated(ctx, r)
	for i, b := range stored {
		out[i] = Change{Record: r, Redated: redated}
		if json.Unmarshal(b, &out[i].Change) != nil {
			v.fail(errDamaged)
		}
	}
	return out, v.err
}

// Successors returns the revisions with which other records took the place of r's, oldest first.
// Such a record says that it replaces r's, or has the name that r's had when it was withdrawn.
func (v *View) Successors(ctx context.Context, r *Record) ([]*Record, error) {
	return v.records(ctx, `SELECT DISTINCT b.id FROM basis b CROSS JOIN main.difference d ON d.id = b.id CROSS JOIN record_revision n ON n.id = b.id
		WHERE b.subject = ?1 AND d.field = 'replaces' AND d.old = ?2 AND n.known_on <= ?3 ORDER BY b.id`, r.Key(), r.Subject.String(), v.upto)
}
